//! Decides which part each piece of code and each constant goes to.

use wasm_encoder::Instruction;

use crate::{
    flow::{Flow, Locals},
    module::{Function, Module, Op},
    outline::Region,
    part::Part,
    symbols::Symbols,
};

/// A function of up to this many bytes is smaller than the code that would load it.
const TINY_BYTES: usize = 32;
/// A region moves if it has this many bytes, and three more for each local or label that it shares with its function. With
/// a lower limit, the first parts get a little smaller, but the whole program grows, and visitors miss code more often.
const REGION_BYTES_MIN: usize = 60;

/// Gives each function a part. Each instruction has to say which part needs it.
pub fn assign_code(module: &mut Module, symbols: &Symbols) {
    for function in &mut module.functions {
        let refers_to_others =
            function.callees().next().is_some() || function.constants().any(|number| symbols.is_constant(number));
        function.part =
            if refers_to_others || bytes(&function.code) > TINY_BYTES { function.code[0].part } else { Part::CORE };
    }
    // This adds functions, which can have regions of their own.
    let mut index = 0;
    while index < module.functions.len() {
        outline_regions(module, index);
        index += 1;
    }
}

/// Turns the larger regions of a function into functions, if they belong to another part.
fn outline_regions(module: &mut Module, index: usize) {
    let function = &mut module.functions[index];
    let (part, signature) = (function.part, &module.types[function.type_index as usize]);
    let locals = [signature.params(), &function.locals].concat();
    if locals.len() > Locals::BITS as usize || part == Part::REST {
        return;
    }
    let old = std::mem::take(&mut function.code);
    let flow = Flow::of(&old, !signature.results().is_empty());
    let is_worth_it =
        |region: &Region| bytes(&old[region.range.clone()]) >= REGION_BYTES_MIN + 3 * region.connections();
    let (mut code, mut at) = (Vec::new(), 0);
    while at < old.len() {
        let region = if old[at].part == part { None } else { Region::starting_at(at, &old, &flow) };
        if let Some(region) = region.filter(is_worth_it) {
            let type_index = module.type_index(region.signature(&locals));
            let outlined = module.add(Function { part: old[at].part, ..region.function(type_index, &old, &locals) });
            code.extend(region.replacement(Instruction::Call(outlined)).into_iter().map(Op::from));
            at = region.range.end;
        }
        code.push(old[at].clone());
        at += 1;
    }
    module.functions[index].code = code;
}

/// Moves each constant from the core to the part of the code that can read it. It leaves zeros behind, which take no room
/// after compression.
pub fn move_constants(modules: &mut [Module; 4], symbols: &Symbols) {
    let numbers = |module: &Module| -> Vec<u32> {
        module.used_functions().into_iter().flat_map(|index| module.functions[index as usize].constants()).collect()
    };
    let parts = symbols.parts(Part::ALL.into_iter().zip(modules.iter().map(numbers)));
    let [core, ..] = modules;
    for (address, mut content) in std::mem::take(&mut core.data) {
        let part_at = |at: usize| parts.get(address as usize + at).copied().unwrap_or(Part::CORE);
        let mut start = 0;
        while start < content.len() {
            let part = part_at(start);
            let end = (start..content.len()).find(|&at| part_at(at) != part).unwrap_or(content.len());
            if part != Part::CORE {
                modules[part.position()].data.push((address + start as u32, content[start..end].to_vec()));
                content[start..end].fill(0);
            }
            start = end;
        }
        modules[0].data.push((address, content));
    }
}

fn bytes(code: &[Op]) -> usize {
    code.iter().map(|op| op.bytes).sum()
}
