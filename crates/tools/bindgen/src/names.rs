//! Names each function after its generic source. The build orders functions by name, so the copies of one function
//! end up next to each other for gzip.

/// Replaces each name with its path, and a number that keeps the copies in the order of their types.
pub fn shorten(mut names: Vec<&mut String>) {
    names.sort();
    for (rank, name) in names.into_iter().enumerate() {
        *name = format!("{} {rank:06}", path(name));
    }
}

/// A name without its generic arguments and its crates' hashes. Other brackets, as in `<[u8] as Clone>`, stay.
fn path(name: &str) -> String {
    let (mut kept, mut depth, mut last) = (String::new(), 0, ' ');
    for sign in name.chars() {
        let follows_word = last.is_alphanumeric() || "_:".contains(last);
        match sign {
            '<' | '[' if depth > 0 || follows_word => depth += 1,
            '>' | ']' if depth > 0 && last != '-' => depth -= 1,
            _ if depth == 0 => kept.push(sign),
            _ => {}
        }
        last = sign;
    }
    kept
}

#[test]
fn a_path_has_no_types_and_no_hashes() {
    let name = "<alloc[e55a]::vec::Vec<fn() -> [u8; 2]> as core[6a51]::clone::Clone>::clone::<u8>::{closure#0}";
    assert_eq!(path(name), "<alloc::vec::Vec as core::clone::Clone>::clone::::{closure#0}");
    assert_eq!(path("<[u8]>::to_vec"), "<[u8]>::to_vec");
}
