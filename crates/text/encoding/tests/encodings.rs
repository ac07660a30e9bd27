//! Text in the encodings and with the line endings that people's programs save.

use encoding_rs::{GBK, SHIFT_JIS, UTF_8, WINDOWS_1251, WINDOWS_1252};
use quorum_encoding::decode;
use quorum_kernel::text;

#[test]
fn excels_encodings_are_read() {
    for (encoding, text) in [
        (WINDOWS_1252, "Name;ID\r\nMüller, Jürgen;1"),
        (WINDOWS_1252, "Name,ID\r\nJosé García,1\r\nRené,2"),
        (WINDOWS_1252, "It’s “done”"),
        (GBK, "姓名,学号\r\n张伟,1"),
        (SHIFT_JIS, "氏名,学籍番号\r\n山田,3"),
        (WINDOWS_1251, "Имя;Фамилия\r\nИван"),
        (UTF_8, "Name,ID\r\nJosé,1\r\n张伟,2"),
    ] {
        assert_eq!(decode(&encoding.encode(text).0).as_deref(), Ok(text));
    }
}

#[test]
fn a_byte_order_mark_names_the_encoding() {
    let marked = "\u{feff}{\"名\": \"é😀\"}\r\n";
    let utf16 = |bytes: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(bytes).collect::<Vec<_>>();
    for bytes in [marked.as_bytes(), &utf16(u16::to_le_bytes), &utf16(u16::to_be_bytes)] {
        assert_eq!(decode(bytes).as_deref(), Ok(&marked[3..]));
    }
}

#[test]
fn every_kind_of_line_ending_is_read() {
    for ending in ["\n", "\r\n", "\r", "\r\r\n"] {
        let text = ["a", "", "b", ""].join(ending);
        assert_eq!(Vec::from_iter(decode(text.as_bytes()).expect("text").lines()), ["a", "", "b"], "{ending:?}");
    }
}

#[test]
fn other_files_are_named() {
    for (bytes, why) in [
        (&b"%PDF-1.7"[..], text!("saved-pdf")),
        (b"PK\x03\x04", text!("saved-zip")),
        (b"{\\rtf1", text!("saved-rich-text")),
        (b"\x89PNG\r\n\x1a\n\0", text!("saved-binary")),
        (b"\xef\xbb\xbfa\nb\ncaf\xe9", text!("saved-encoding", line = 3_usize)),
        (b"\xff\xfe{", text!("saved-encoding", line = 1_usize)),
    ] {
        assert_eq!(decode(bytes), Err(why));
    }
}
