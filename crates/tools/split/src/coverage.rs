//! Finds out which code runs. Each basic block gets a probe, which sets one byte in a memory of its own.

use wasm_encoder::{ExportKind, Instruction, MemArg, MemArgTarget, MemoryType};

use crate::{
    module::{Function, Module, Op},
    part::Part,
};

const PAGE_BYTES: u64 = 65_536;

/// Adds the probes, and exports their memory as `coverage`.
pub fn add_probes(module: &mut Module) {
    let memory_index = module.memories.len() as u32;
    let mut probes = 0;
    for function in &mut module.functions {
        let mut code = Vec::new();
        for (op, has_probe) in function.code.iter().zip(block_starts(function)) {
            if has_probe {
                let store = Instruction::I32Store8(MemArg {
                    offset: probes,
                    align: 0,
                    target: MemArgTarget::Memory(memory_index),
                    ordering: None,
                });
                code.extend([Instruction::I32Const(0), Instruction::I32Const(1), store].map(Op::from));
                probes += 1;
            }
            code.push(op.clone());
        }
        function.code = code;
    }
    let minimum = probes.div_ceil(PAGE_BYTES);
    module.memories.push(MemoryType { minimum, maximum: None, memory64: false, shared: false, page_size_log2: None });
    module.exports.push(("coverage".into(), ExportKind::Memory, memory_index));
}

/// Gives each instruction of a module without probes the part that `part_of` returns for its probe.
pub fn assign_parts(module: &mut Module, part_of: impl FnMut(usize) -> Part) {
    let mut probes = (0..).map(part_of);
    let mut part = Part::REST;
    for function in &mut module.functions {
        let has_probe: Vec<bool> = block_starts(function).collect();
        for (op, has_probe) in function.code.iter_mut().zip(has_probe) {
            if has_probe {
                part = probes.next().expect("the range has no end");
            }
            op.part = part;
        }
    }
}

/// Says for each instruction whether it starts a basic block. A loop's start doesn't count, because it always runs.
fn block_starts(function: &Function) -> impl Iterator<Item = bool> {
    use Instruction::{BrIf, Else, End, If};
    let after_branches = function.code.iter().map(|op| matches!(op.instruction, BrIf(_) | If(_) | Else | End));
    [true].into_iter().chain(after_branches).take(function.code.len())
}
