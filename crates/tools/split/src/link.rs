//! Turns a module whose functions belong to different parts into one module per part.
//!
//! The core has the memory, the tables and the globals, and the other parts import them. A part also imports the functions
//! of the parts that are always loaded before it. It calls all other functions through the table, where each part fills
//! its own slots. If a slot is still empty, the caller first passes it to the import `parts.load`.

use std::collections::BTreeMap;

use wasm_encoder::{BlockType, ExportKind, FuncType, Instruction, ValType};

use crate::{
    module::{Function, Module, Op, shared_name},
    part::Part,
};

/// Returns the modules in the order of [`Part::ALL`]. The core has all of the data.
pub fn link(module: Module) -> [Module; 4] {
    let mut linker = Linker::new(module);
    linker.redirect_calls();
    linker.redirect_exports();
    separate(&linker.module)
}

struct Linker<'a> {
    module: Module<'a>,
    /// The slot of each function that's in the table.
    slots: BTreeMap<u32, u32>,
    /// For each type, a function that takes a slot as one more argument, makes sure that it's filled, and calls it.
    dispatchers: BTreeMap<u32, u32>,
    /// The import `parts.load`.
    load: u32,
}

impl<'a> Linker<'a> {
    fn new(mut module: Module<'a>) -> Self {
        let type_index = module.type_index(FuncType::new([ValType::I32], []));
        let load = module.add(Function::imported(type_index, "parts", "load"));
        let slots = module.slots.iter().map(|(&slot, &function)| (function, slot)).collect();
        Self { module, slots, dispatchers: BTreeMap::new(), load }
    }

    /// Changes the calls of functions that may not be loaded yet.
    fn redirect_calls(&mut self) {
        for index in 0..self.module.functions.len() {
            let part = self.module.functions[index].part;
            let mut code = Vec::new();
            for op in std::mem::take(&mut self.module.functions[index].code) {
                match op.instruction {
                    Instruction::Call(callee) if !part.can_use(self.part_of(callee)) => {
                        code.extend(self.call(callee).map(Op::from))
                    }
                    Instruction::CallIndirect { type_index, .. } if part != Part::REST => {
                        code.push(self.dispatch(type_index).into())
                    }
                    _ => code.push(op),
                }
            }
            self.module.functions[index].code = code;
        }
    }

    /// The core has all exports, so it needs a stub for those that are in another part.
    fn redirect_exports(&mut self) {
        for at in 0..self.module.exports.len() {
            let (_, kind, function) = self.module.exports[at];
            if kind == ExportKind::Func && self.part_of(function) != Part::CORE {
                let type_index = self.module.functions[function as usize].type_index;
                let code = self.arguments(type_index).chain(self.call(function)).chain([Instruction::End]);
                self.module.exports[at].2 = self.module.add(Function::new(type_index, code));
            }
        }
    }

    /// Returns the code that calls a function through the table.
    fn call(&mut self, function: u32) -> [Instruction<'a>; 2] {
        let slot = *self.slots.entry(function).or_insert_with(|| self.module.add_slot(function));
        [Instruction::I32Const(slot.cast_signed()), self.dispatch(self.module.functions[function as usize].type_index)]
    }

    /// Returns the replacement for `call_indirect`.
    fn dispatch(&mut self, type_index: u32) -> Instruction<'a> {
        Instruction::Call(self.dispatchers.get(&type_index).copied().unwrap_or_else(|| self.add_dispatcher(type_index)))
    }

    fn add_dispatcher(&mut self, type_index: u32) -> u32 {
        use Instruction::{Call, CallIndirect, End, If, LocalGet, RefIsNull, TableGet};
        let signature = self.module.types[type_index as usize].clone();
        let slot = signature.params().len() as u32;
        let with_slot = FuncType::new([signature.params(), &[ValType::I32]].concat(), signature.results().to_vec());
        let own_type = self.module.type_index(with_slot);
        let mut code =
            vec![LocalGet(slot), TableGet(0), RefIsNull, If(BlockType::Empty), LocalGet(slot), Call(self.load), End];
        code.extend(self.arguments(own_type).chain([CallIndirect { type_index, table_index: 0 }, End]));
        let dispatcher = self.module.add(Function::new(own_type, code));
        self.dispatchers.insert(type_index, dispatcher);
        dispatcher
    }

    fn arguments(&self, type_index: u32) -> impl Iterator<Item = Instruction<'a>> + use<'a> {
        (0..self.module.types[type_index as usize].params().len() as u32).map(Instruction::LocalGet)
    }

    fn part_of(&self, function: u32) -> Part {
        self.module.functions[function as usize].part
    }
}

fn separate<'a>(whole: &Module<'a>) -> [Module<'a>; 4] {
    let mut modules = Part::ALL.map(|part| only(part, whole));
    // A part's exports depend on the parts after it, and they add to what it has to import itself.
    for position in (1..modules.len()).rev() {
        for index in modules[position].used_functions() {
            let owner = whole.functions[index as usize].part;
            if owner.position() != position {
                let name = modules[owner.position()].export(index);
                modules[position].functions[index as usize].import = Some((owner.name(), name));
            }
        }
    }
    modules[0].exports.extend(whole.state().map(|(kind, index, _)| (shared_name(kind, index), kind, index)));
    modules
}

/// A module with only one part's code. The other functions are empty, so that all keep their indexes.
fn only<'a>(part: Part, whole: &Module<'a>) -> Module<'a> {
    let mut module = whole.clone();
    module.slots.retain(|_, function| whole.functions[*function as usize].part == part);
    module
        .functions
        .iter_mut()
        .filter(|function| function.part != part)
        .for_each(|function| function.code = Vec::new());
    if part == Part::CORE {
        return module;
    }
    Module { shares_with: Some(Part::CORE.name()), exports: Vec::new(), data: Vec::new(), ..module }
}
