//! Removes custom sections from a WebAssembly program.

use anyhow::{Result, bail};
use wasmparser::{BinaryReader, CustomSectionReader};

/// The magic number and the version.
const HEADER_BYTES: usize = 8;
/// The ID of custom sections.
const CUSTOM: u8 = 0;

/// Returns the program without the custom sections whose names are unwanted. All other bytes stay as they are.
pub fn without_sections(wasm: &[u8], is_unwanted: fn(&str) -> bool) -> Result<Vec<u8>> {
    if !wasmparser::Parser::is_core_wasm(wasm) {
        bail!("it isn’t a WebAssembly module");
    }
    let mut reader = BinaryReader::new(wasm, 0);
    let mut kept = reader.read_bytes(HEADER_BYTES)?.to_vec();
    while !reader.eof() {
        let start = reader.current_position();
        let (id, content) = (reader.read_u8()?, reader.read_reader()?);
        if id != CUSTOM || !is_unwanted(CustomSectionReader::new(content)?.name()) {
            kept.extend(&wasm[start..reader.current_position()]);
        }
    }
    Ok(kept)
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEADER: &[u8] = b"\0asm\x01\0\0\0";
    /// No types. Its length has five bytes, as the linker writes it.
    const TYPES: &[u8] = b"\x01\x81\x80\x80\x80\0\0";
    const LINKING: &[u8] = b"\0\x09\x07linking\x02";
    const NAMES: &[u8] = b"\0\x05\x04name";

    #[test]
    fn only_unwanted_custom_sections_are_removed() {
        let wasm = [HEADER, LINKING, TYPES, NAMES].concat();
        assert_eq!(without_sections(&wasm, |name| name == "linking").ok(), Some([HEADER, TYPES, NAMES].concat()));
        assert_eq!(without_sections(&wasm, |_| true).ok(), Some([HEADER, TYPES].concat()));
    }

    #[test]
    fn a_broken_program_is_rejected() {
        for broken in [&b"<!doctype html>"[..], &HEADER[..6], &[HEADER, &LINKING[..5]].concat()] {
            assert!(without_sections(broken, |_| true).is_err(), "{broken:?}");
        }
    }
}
