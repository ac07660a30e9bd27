//! Finds the constants that some code can't read. Only the linker knows where a constant ends and what points to it, so
//! this reads its [relocations](https://github.com/WebAssembly/tool-conventions/blob/main/Linking.md).

use std::{collections::BTreeMap, ops::Range};

use anyhow::{Result, ensure};
use wasmparser::{KnownCustom, Linking, Parser, Payload, RelocationType, SymbolInfo};

use crate::{part::Part, read::address};

/// Where a program's constants are, and what points to them.
#[derive(Default)]
pub struct Symbols {
    /// The addresses of each read-only symbol. The range is empty for all other symbols.
    constants: Vec<Range<u32>>,
    /// The symbols that a number in the code can stand for. The number can be outside of them, as in `table[i - 1]`.
    in_code: BTreeMap<u32, Vec<u32>>,
    /// The symbol that the pointer at each address points to.
    pointers: BTreeMap<u32, u32>,
    /// The addresses of the data that can change.
    variables: Vec<Range<u32>>,
}

impl Symbols {
    /// Reads a program that was linked with `--emit-relocs`.
    pub fn read(linked: &[u8]) -> Result<Self> {
        let mut symbols = Self::default();
        // Each segment's address, and where its content is in the data section.
        let mut segments: Vec<(u32, Range<u32>)> = Vec::new();
        let mut addresses = Vec::new();
        for payload in Parser::new(0).parse_all(linked) {
            match payload? {
                Payload::DataSection(section) => {
                    for segment in section.clone() {
                        let segment = segment?;
                        let end = (segment.range.end - section.range().start) as u32;
                        segments.push((address(&segment.kind)?, end - segment.data.len() as u32..end));
                    }
                }
                Payload::CustomSection(section) => match section.as_known() {
                    KnownCustom::Linking(linking) => addresses = symbols.read_table(linking, &segments)?,
                    KnownCustom::Reloc(relocations) => {
                        for entry in relocations.entries() {
                            let entry = entry?;
                            let Some(&Some(target)) = addresses.get(entry.index as usize) else { continue };
                            match entry.ty {
                                RelocationType::MemoryAddrLeb | RelocationType::MemoryAddrSleb => {
                                    let number = u32::wrapping_add(target, entry.addend as u32);
                                    symbols.in_code.entry(number).or_default().push(entry.index);
                                }
                                RelocationType::MemoryAddrI32 if section.name() == "reloc.DATA" => {
                                    let around = segments.iter().filter(|(_, content)| content.contains(&entry.offset));
                                    let places =
                                        around.map(|(address, content)| address + entry.offset - content.start);
                                    symbols.pointers.extend(places.map(|place| (place, entry.index)));
                                }
                                _ => {}
                            }
                        }
                    }
                    _ => {}
                },
                _ => {}
            }
        }
        ensure!(!symbols.in_code.is_empty(), "it has no relocations. Link it with --emit-relocs");
        Ok(symbols)
    }

    /// Reads the symbol table, and returns the address of each symbol that's data.
    fn read_table(
        &mut self,
        linking: wasmparser::LinkingSectionReader,
        segments: &[(u32, Range<u32>)],
    ) -> Result<Vec<Option<u32>>> {
        let (mut places, mut is_constant) = (Vec::new(), Vec::new());
        for subsection in linking {
            match subsection? {
                Linking::SymbolTable(table) => {
                    for symbol in table {
                        places.push(if let SymbolInfo::Data { symbol, .. } = symbol? { symbol } else { None });
                    }
                }
                Linking::SegmentInfo(infos) => {
                    for info in infos {
                        is_constant.push(info?.name.starts_with(".rodata"));
                    }
                }
                _ => {}
            }
        }
        let changing = segments.iter().zip(&is_constant).filter(|(_, is_constant)| !**is_constant);
        self.variables = changing.map(|((address, content), _)| *address..address + content.len() as u32).collect();
        let addresses = places.iter().map(|place| {
            let place = place.filter(|place| is_constant.get(place.index as usize) == Some(&true));
            let address = place.map(|place| segments[place.index as usize].0 + place.offset);
            self.constants.push(place.zip(address).map_or(0..0, |(place, address)| address..address + place.size));
            address
        });
        Ok(addresses.collect())
    }

    /// Whether a number in the code can be the address of a constant.
    pub(crate) fn is_constant(&self, number: u32) -> bool {
        self.in_code.contains_key(&number)
    }

    /// Returns the part for each address, given the numbers in each part's code. Only constants can be outside of the core.
    pub(crate) fn parts(&self, numbers: impl Iterator<Item = (Part, Vec<u32>)>) -> Vec<Part> {
        let pointed_to = |range: &Range<u32>| self.pointers.range(range.clone()).map(|(_, symbol)| *symbol);
        let mut next: Vec<(u32, Part)> =
            self.variables.iter().flat_map(pointed_to).map(|symbol| (symbol, Part::CORE)).collect();
        for (part, numbers) in numbers {
            next.extend(
                numbers.iter().filter_map(|number| self.in_code.get(number)).flatten().map(|&symbol| (symbol, part)),
            );
        }
        let mut readers = vec![Part::REST; self.constants.len()];
        while let Some((symbol, reader)) = next.pop() {
            let known = &mut readers[symbol as usize];
            if !reader.can_use(*known) {
                *known = known.union(reader);
                next.extend(pointed_to(&self.constants[symbol as usize]).map(|symbol| (symbol, reader)));
            }
        }
        // Constants can overlap, such as a text and its last word.
        let mut parts = vec![None; self.constants.iter().map(|range| range.end as usize).max().unwrap_or(0)];
        for (range, reader) in self.constants.iter().zip(readers) {
            for part in &mut parts[range.start as usize..range.end as usize] {
                *part = Some(reader.union(part.unwrap_or(Part::REST)));
            }
        }
        parts.into_iter().map(|part| part.unwrap_or(Part::CORE)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_constant_is_in_the_part_of_all_code_that_can_reach_it() {
        let symbols = Symbols {
            // The fourth overlaps the third, and nothing refers to the last.
            constants: vec![0..2, 2..4, 4..7, 6..7, 7..8, 9..10],
            // The second number is outside of its constant.
            in_code: [(0, vec![0]), (5, vec![3])].into(),
            pointers: [(1, 1), (2, 2), (3, 0), (20, 4)].into(),
            variables: vec![20..22, 30..31],
        };
        let parts =
            symbols.parts([(Part::HOME, vec![0]), (Part::LESSON, vec![5, 9]), (Part::REST, vec![0])].into_iter());
        let names: Vec<_> = parts.into_iter().map(Part::name).collect();
        assert_eq!(names, ["home", "home", "home", "home", "home", "home", "bg", "bg", "bg", "rest"]);
    }
}
