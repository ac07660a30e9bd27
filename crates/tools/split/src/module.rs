//! A WebAssembly module in a form that's easy to change. It only has the features that rustc and wasm-bindgen use.

use std::collections::BTreeMap;

use wasm_encoder::{
    ConstExpr, EntityType, ExportKind, FuncType, GlobalType, Instruction, MemoryType, TableType, ValType,
};

use crate::part::Part;

#[derive(Clone, Default)]
pub struct Module<'a> {
    pub types: Vec<FuncType>,
    /// Imported and defined functions can be in any order.
    pub functions: Vec<Function<'a>>,
    pub tables: Vec<TableType>,
    pub memories: Vec<MemoryType>,
    pub globals: Vec<(GlobalType, ConstExpr)>,
    /// If this names a module, the tables, memories and globals are imported from it. See [`shared_name`].
    pub shares_with: Option<&'a str>,
    pub exports: Vec<(String, ExportKind, u32)>,
    /// The functions that it puts into table 0, by slot.
    pub slots: BTreeMap<u32, u32>,
    /// Content for memory 0, and its address.
    pub data: Vec<(u32, Vec<u8>)>,
}

#[derive(Clone)]
pub struct Function<'a> {
    /// Its name in Rust, if it has one.
    pub name: &'a str,
    pub part: Part,
    pub type_index: u32,
    /// The module and name that it's imported from. Such a function has no code.
    pub import: Option<(&'a str, String)>,
    /// The types of its locals, without the parameters.
    pub locals: Vec<ValType>,
    pub code: Vec<Op<'a>>,
}

/// An instruction, and what was known about it when it was read.
#[derive(Clone)]
pub struct Op<'a> {
    pub instruction: Instruction<'a>,
    pub bytes: usize,
    /// The entry pages that have run it.
    pub part: Part,
    /// Its constant or memory offset, which can be an address.
    pub constant: Option<u32>,
    /// Whether the innermost block has no values on the stack before it.
    pub is_stack_empty: bool,
    /// Whether the instruction before it can continue here.
    pub is_reachable: bool,
}

impl<'a> From<Instruction<'a>> for Op<'a> {
    fn from(instruction: Instruction<'a>) -> Self {
        Self { instruction, bytes: 0, part: Part::REST, constant: None, is_stack_empty: false, is_reachable: true }
    }
}

impl<'a> Function<'a> {
    pub fn new(type_index: u32, code: impl IntoIterator<Item = Instruction<'a>>) -> Self {
        Self {
            name: "",
            part: Part::CORE,
            type_index,
            import: None,
            locals: Vec::new(),
            code: code.into_iter().map(Op::from).collect(),
        }
    }

    pub fn imported(type_index: u32, from: &'a str, name: &str) -> Self {
        Self { import: Some((from, name.to_owned())), ..Self::new(type_index, []) }
    }

    pub fn constants(&self) -> impl Iterator<Item = u32> {
        self.code.iter().filter_map(|op| op.constant)
    }

    pub fn callees(&self) -> impl Iterator<Item = u32> {
        self.code
            .iter()
            .filter_map(|op| if let Instruction::Call(callee) = op.instruction { Some(callee) } else { None })
    }
}

impl<'a> Module<'a> {
    /// Returns the index of a type, and adds the type if it's new.
    pub fn type_index(&mut self, wanted: FuncType) -> u32 {
        let known = self.types.iter().position(|known| *known == wanted);
        known.unwrap_or_else(|| {
            self.types.push(wanted);
            self.types.len() - 1
        }) as u32
    }

    /// Adds a function, and returns its index.
    pub fn add(&mut self, function: Function<'a>) -> u32 {
        self.functions.push(function);
        self.functions.len() as u32 - 1
    }

    /// Puts a function into a new slot of the table, and returns that slot.
    pub fn add_slot(&mut self, function: u32) -> u32 {
        let table = &mut self.tables[0];
        let slot = table.minimum as u32;
        table.minimum += 1;
        table.maximum = Some(table.minimum);
        self.slots.insert(slot, function);
        slot
    }

    /// Exports a function if it isn't exported yet, and returns its name.
    pub fn export(&mut self, function: u32) -> String {
        let known = self.exports.iter().find(|export| (export.1, export.2) == (ExportKind::Func, function));
        known.map(|export| export.0.clone()).unwrap_or_else(|| {
            let name = self.exports.len().to_string();
            self.exports.push((name.clone(), ExportKind::Func, function));
            name
        })
    }

    /// The tables, memories and globals, each with its index.
    pub fn state(&self) -> impl Iterator<Item = (ExportKind, u32, EntityType)> {
        let tables = (0..).zip(&self.tables).map(|(index, &table)| (ExportKind::Table, index, table.into()));
        let memories = (0..).zip(&self.memories).map(|(index, &memory)| (ExportKind::Memory, index, memory.into()));
        let globals = (0..).zip(&self.globals).map(|(index, global)| (ExportKind::Global, index, global.0.into()));
        tables.chain(memories).chain(globals)
    }

    /// The functions that are exported or in the table, and those that they call, directly or not.
    pub fn used_functions(&self) -> Vec<u32> {
        let exported = self.exports.iter().filter(|export| export.1 == ExportKind::Func).map(|export| export.2);
        let mut next: Vec<u32> = self.slots.values().copied().chain(exported).collect();
        let mut is_used = vec![false; self.functions.len()];
        while let Some(index) = next.pop() {
            if !std::mem::replace(&mut is_used[index as usize], true) {
                next.extend(self.functions[index as usize].callees());
            }
        }
        (0..).zip(is_used).filter_map(|(index, is_used)| is_used.then_some(index)).collect()
    }
}

/// The name under which one module exports a table, a memory or a global to another.
pub fn shared_name(kind: ExportKind, index: u32) -> String {
    format!("{kind:?}{index}")
}
