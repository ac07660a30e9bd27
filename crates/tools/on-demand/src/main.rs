//! Moves the code that the page loads on demand into files of its own. It runs between the linker and wasm-bindgen.

use std::{fs, path::Path};

use eyre::{OptionExt, Result, bail};
use wasm_encoder::{ElementSection, Module, RawSection};
use wasm_split_cli_support::{Options, transform};
use wasmparser::{DataKind, ElementItems, Parser, Payload};

const USAGE: &str = "usage: quorum-on-demand LINKED.wasm PLAYER.wasm FOLDER
  LINKED  the page as the linker wrote it, with relocations
  PLAYER  where to write the page without that code
  FOLDER  where to write that code and its loader. It has to be next to wasm-bindgen's script.";

fn main() -> Result<()> {
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let [linked, player, folder] = &arguments[..] else { bail!(USAGE) };
    let (player, folder) = (Path::new(player), Path::new(folder));
    let programs = folder.parent().ok_or_eyre(USAGE)?;
    let loader = format!("./{}/loader.js", folder.file_name().ok_or_eyre(USAGE)?.display());
    let script = format!("../{}.js", player.file_stem().ok_or_eyre(USAGE)?.display());
    fs::create_dir_all(folder)?;

    let input = toggle_data_address(fs::read(linked)?)?;
    let mut options = Options::new(&input);
    (options.output_dir, options.main_out_path) = (programs, player);
    (options.link_name, options.main_module) = (&loader, &script);
    for file in transform(options)?.split_modules {
        fs::write(folder.join(file.file_name().unwrap_or_default()), toggle_data_address(fs::read(&file)?)?)?;
        fs::remove_file(file)?;
    }
    fs::write(player, without_empty_slots(&toggle_data_address(fs::read(player)?)?)?)?;
    let loader = programs.join(loader);
    Ok(fs::write(&loader, include_str!("fetch.js").to_owned() + &fs::read_to_string(&loader)?)?)
}

/// Makes the address of the first data segment negative, or undoes that.
///
/// `crates/tools/split` finds constants at the linker's addresses. wasm-split has no option to leave them there, but it
/// does so if it can't tell where a segment is.
fn toggle_data_address(mut wasm: Vec<u8>) -> Result<Vec<u8>> {
    /// In the last byte of a signed LEB128 number.
    const SIGN_BIT: u8 = 0x40;
    let segments = Parser::new(0).parse_all(&wasm).find_map(|payload| match payload {
        Ok(Payload::DataSection(segments)) => Some(segments),
        _ => None,
    });
    let first = segments.and_then(|segments| segments.into_iter().next()).ok_or_eyre("the program has no data")??;
    let DataKind::Active { offset_expr, .. } = first.kind else { bail!("the first data segment has no address") };
    // The instruction `end` follows the number.
    let last_byte = usize::try_from(offset_expr.get_binary_reader().range().end)? - 2;
    wasm[last_byte] ^= SIGN_BIT;
    Ok(wasm)
}

/// Removes the element segments that fill the other files' slots with nulls. Those slots start out empty anyway, and
/// `crates/tools/split` only reads lists of functions.
fn without_empty_slots(wasm: &[u8]) -> Result<Vec<u8>> {
    let bytes = |range: std::ops::Range<u64>| &wasm[range.start as usize..range.end as usize];
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ElementSection(segments) => {
                let mut kept = ElementSection::new();
                for segment in segments {
                    let segment = segment?;
                    if matches!(segment.items, ElementItems::Functions(_)) {
                        kept.raw(bytes(segment.range));
                    }
                }
                module.section(&kept);
            }
            other => {
                if let Some((id, range)) = other.as_section() {
                    module.section(&RawSection { id, data: bytes(range) });
                }
            }
        }
    }
    Ok(module.finish())
}
