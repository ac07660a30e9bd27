//! Adds code that a recording can miss although it's likely to run, because it depends on timing or on the screen's size.

use std::collections::BTreeSet;

use crate::{module::Module, part::Part};

/// Functions whose names contain one of these have rare cases that any visit can run into, such as a tree that has to be
/// rebalanced.
const UNPREDICTABLE: [&str; 21] = [
    // Memory and collections.
    "dlmalloc",
    "drop_glue",
    "raw_vec",
    "vec_deque",
    "btree::node",
    "btree::remove",
    "hashbrown",
    "indexmap",
    "::sort",
    // Numbers and text.
    "compiler_builtins",
    "hypot",
    "flt2dec",
    "bignum",
    "fmt::float",
    "str::pattern",
    "memchr",
    // What the pointer is over.
    "stage::focus",
    // The order in which components are rendered, and how much they have changed.
    "yew::scheduler",
    "yew::dom_bundle",
    "PartialEq",
    "yew::virtual_dom::vcomp",
];

/// If any code of an unpredictable function has run, treats all of it as if it had, and also the unpredictable functions
/// that it calls.
pub fn add_margin(module: &mut Module) {
    add_hash_table_callbacks(module);
    let parts = (0..).zip(&module.functions).filter_map(|(index, function)| Some((index, function.code.first()?.part)));
    let mut next: Vec<(u32, Part)> = parts.collect();
    while let Some((index, part)) = next.pop() {
        let function = &mut module.functions[index as usize];
        let is_unpredictable = UNPREDICTABLE.iter().any(|name| function.name.contains(name));
        if is_unpredictable && function.code.iter().any(|op| !part.can_use(op.part)) {
            function.code.iter_mut().for_each(|op| op.part = op.part.union(part));
            next.extend(function.callees().map(|callee| (callee, part)));
        }
    }
}

/// A hash table compares keys when their hashes happen to collide, and it calls that code through a pointer. So all of
/// its closures go into the core, with everything that they call except for panics.
fn add_hash_table_callbacks(module: &mut Module) {
    let is_callback = |name: &str| name.contains("hashbrown") && name.contains("{closure");
    let mut next: Vec<usize> =
        (0..module.functions.len()).filter(|&at| is_callback(module.functions[at].name)).collect();
    let mut seen = BTreeSet::new();
    while let Some(index) = next.pop() {
        let function = &mut module.functions[index];
        if !function.name.contains("panic") && seen.insert(index) {
            function.code.iter_mut().for_each(|op| op.part = Part::CORE);
            next.extend(function.callees().map(|callee| callee as usize));
        }
    }
}

#[cfg(test)]
mod tests {
    use wasm_encoder::Instruction::Call;

    use super::*;
    use crate::module::Function;

    #[test]
    fn a_key_comparison_is_in_the_core_even_if_no_hashes_collided() {
        let calls =
            [("hashbrown::raw::find::{closure#0}", 1), ("same_key", 2), ("core::panicking::panic", 3), ("other", 0)];
        let functions = calls.map(|(name, callee)| Function { name, ..Function::new(0, [Call(callee)]) });
        let mut module = Module { functions: functions.into(), ..Module::default() };
        add_margin(&mut module);
        let in_core: Vec<bool> = module.functions.iter().map(|function| function.code[0].part == Part::CORE).collect();
        assert_eq!(in_core, [true, true, false, false]);
    }
}
