//! Connects a compiled program to JavaScript. wasm-bindgen's own command does the same, but it has a test runner and a
//! web server too, and takes several times as long to compile.

mod names;

use anyhow::{Result, bail};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let [kind, program, out] = &arguments[..] else { bail!("usage: quorum-bindgen page|worker PROGRAM.wasm FOLDER") };
    let mut bindgen = Bindgen::new();
    // A worker loads its program with `importScripts`, which doesn't know modules.
    if kind == "worker" {
        bindgen.no_modules(true)?;
    } else {
        bindgen.web(true)?;
    }
    let mut output = bindgen.input_path(program).typescript(false).omit_default_module_path(false).generate_output()?;
    names::shorten(output.wasm_mut().funcs.iter_mut().filter_map(|function| function.name.as_mut()).collect());
    output.emit(out)
}
