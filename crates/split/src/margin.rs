//! Adds code that a recording can miss although it's likely to run, because it depends on timing or on the screen's size.

use crate::{module::Module, part::Part};

/// Functions whose names contain one of these have rare cases that any visit can run into, such as a tree that has to be
/// rebalanced.
const UNPREDICTABLE: [&str; 21] = [
    // Memory and collections.
    "dlmalloc",
    "drop_in_place",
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
