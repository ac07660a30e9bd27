//! Lets a worker compile a part's functions before the page runs them.
//!
//! Chromium compiles a function when it's first called, which blocks a starting page.
//! Compiled code is shared with workers. So a worker makes its own instance, and calls the export `warm_up`. That calls
//! every function once, after setting a flag that makes them return at once.

use wasm_encoder::{BlockType, ConstExpr, ExportKind, FuncType, GlobalType, Instruction, ValType};

use crate::module::{Function, Module, Op};

/// Adds the flag to the whole program, and returns its index.
pub fn add_flag(module: &mut Module) -> u32 {
    let flag = GlobalType { val_type: ValType::I32, mutable: true, shared: false };
    module.globals.push((flag, ConstExpr::i32_const(0)));
    module.globals.len() as u32 - 1
}

/// Adds `warm_up` to one part.
pub fn add_export(part: &mut Module, flag: u32) {
    use Instruction::{Call, End, GlobalGet, GlobalSet, I32Const, If, Return};
    let mut calls = vec![I32Const(1), GlobalSet(flag)];
    for index in part.used_functions() {
        let function = &mut part.functions[index as usize];
        if function.import.is_some() {
            continue;
        }
        let signature = &part.types[function.type_index as usize];
        let guard = [GlobalGet(flag), If(BlockType::Empty)].into_iter().chain(zeros(signature.results()));
        function.code.splice(..0, guard.chain([Return, End]).map(Op::from));
        calls.extend(zeros(signature.params()).chain([Call(index)]));
        calls.extend(signature.results().iter().map(|_| Instruction::Drop));
    }
    let type_index = part.type_index(FuncType::new([], []));
    let warm_up = part.add(Function::new(type_index, calls.into_iter().chain([End])));
    part.exports.push(("warm_up".to_owned(), ExportKind::Func, warm_up));
}

fn zeros<'a>(types: &[ValType]) -> impl Iterator<Item = Instruction<'a>> {
    types.iter().map(|value| match value {
        ValType::I32 => Instruction::I32Const(0),
        ValType::I64 => Instruction::I64Const(0),
        ValType::F32 => Instruction::F32Const(0.0.into()),
        ValType::F64 => Instruction::F64Const(0.0.into()),
        ValType::V128 => Instruction::V128Const(0),
        ValType::Ref(reference) => Instruction::RefNull(reference.heap_type),
    })
}
