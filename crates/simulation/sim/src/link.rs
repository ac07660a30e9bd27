//! Links to a recording, which is part of the address after `#/run/` or `#/lesson/ID/`.
//!
//! A payload starts with one character for the version of this format. The rest is the recording's JSON, compressed
//! with DEFLATE without a header (RFC 1951) and encoded as base64url without padding (RFC 4648, section 5). Compression
//! needs the `pack` feature. The page doesn't use it, because browsers can compress by themselves.

use quorum_kernel::Text;

/// The version of the link format, which is the first character of a payload.
pub const LINK_VERSION: char = '1';
/// The longest payload that can be read, in characters.
pub const PAYLOAD_MAX: usize = 256 << 10;
/// The longest address that gets no warning, in characters. Some mail programs already cut off links at 1,024.
pub const ADDRESS_SAFE: usize = 8_000;
/// The longest lesson ID in an address.
const ID_MAX: usize = 100;

const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// The recording or lesson that a link opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkTarget<'a> {
    /// The ID of the lesson that the run belongs to, if any.
    pub lesson: Option<&'a str>,
    /// The compressed recording, for [`unframe`].
    pub payload: &'a str,
}

/// Why a payload can't be unpacked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadLink {
    /// It's longer than [`PAYLOAD_MAX`]. Contains its length.
    TooLong(usize),
    /// It doesn't start with a version that can be read. Contains the first character, or `None` if the payload is
    /// empty.
    Version(Option<char>),
    /// It contains a character that isn't allowed.
    Character {
        /// The character that isn't allowed.
        found: char,
        /// Its position, from 0.
        at: usize,
    },
    /// Its end is missing.
    Cut,
    /// The compressed data is incomplete or was changed.
    Damaged,
    /// The unpacked text is longer than a recording can be.
    UnpacksTooLarge,
}

impl BadLink {
    /// The error message for people.
    pub fn text(&self) -> Text {
        match self {
            BadLink::TooLong(length) => Text::new("link-too-long").with("length", *length).with("max", PAYLOAD_MAX),
            BadLink::Version(None) => Text::new("link-empty"),
            BadLink::Version(Some(found)) => {
                Text::new("link-version").with("found", found.to_string()).with("reads", LINK_VERSION.to_string())
            }
            BadLink::Character { found, at } => {
                Text::new("link-character").with("found", found.to_string()).with("at", *at + 1)
            }
            BadLink::Cut => Text::new("link-cut"),
            BadLink::Damaged => Text::new("link-damaged"),
            BadLink::UnpacksTooLarge => Text::new("link-bomb").with("max", crate::RECORDING_BYTES_MAX),
        }
    }
}

/// Returns the run that an address links to, or `None` if it doesn't link to one. `address` can also be just the part
/// after `#/`.
pub fn linked(address: &str) -> Option<LinkTarget<'_>> {
    let (_, route) = address.split_once("#/").unwrap_or(("", address));
    if let Some(payload) = route.strip_prefix("run/") {
        return Some(LinkTarget { lesson: None, payload });
    }
    let (id, payload) = route.strip_prefix("lesson/")?.split_once('/')?;
    (1..=ID_MAX).contains(&id.len()).then_some(LinkTarget { lesson: Some(id), payload })
}

/// Returns the part of an address after `#` that opens a run, in its lesson if it has one.
pub fn route(lesson: Option<&str>, payload: &str) -> String {
    match lesson {
        Some(id) => format!("/lesson/{id}/{payload}"),
        None => format!("/run/{payload}"),
    }
}

/// Encodes a compressed recording as a payload.
pub fn frame(deflated: &[u8]) -> String {
    let mut payload = String::with_capacity(1 + deflated.len().div_ceil(3) * 4);
    payload.push(LINK_VERSION);
    for chunk in deflated.chunks(3) {
        let bits = chunk.iter().fold(0_u32, |bits, byte| bits << 8 | u32::from(*byte)) << (8 * (3 - chunk.len()));
        for place in 0..=chunk.len() {
            payload.push(char::from(ALPHABET[(bits >> (18 - 6 * place)) as usize & 63]));
        }
    }
    payload
}

/// Decodes a payload to a compressed recording.
///
/// # Errors
/// If the payload has another version, or if characters are missing or not allowed.
pub fn unframe(payload: &str) -> Result<Vec<u8>, BadLink> {
    if payload.len() > PAYLOAD_MAX {
        return Err(BadLink::TooLong(payload.len()));
    }
    // Mail programs wrap and quote a long link, and a browser's address bar turns the line breaks into spaces.
    let payload = ["%20", "%0D", "%0A", "%3E"].iter().fold(payload.to_owned(), |payload, gap| payload.replace(gap, ""));
    let mut characters = payload.char_indices().filter(|(_, found)| !found.is_whitespace() && *found != '>');
    let version = characters.next().map(|(_, version)| version);
    if version != Some(LINK_VERSION) {
        return Err(BadLink::Version(version));
    }
    let mut bytes = Vec::with_capacity(payload.len() * 3 / 4);
    let (mut bits, mut count) = (0_u32, 0);
    for (at, found) in characters {
        let value = ALPHABET.iter().position(|known| char::from(*known) == found);
        let value = value.ok_or(BadLink::Character { found, at })?;
        bits = (bits << 6 | u32::try_from(value).expect("64 of them")) & 0xff_ffff;
        count += 6;
        if count >= 8 {
            count -= 8;
            bytes.push((bits >> count) as u8);
        }
    }
    // The remaining bits only fill up the last character: there are fewer than six, and they're all zero.
    if count >= 6 || bits & ((1 << count) - 1) != 0 { Err(BadLink::Cut) } else { Ok(bytes) }
}

/// Packs a recording's JSON into a payload.
#[cfg(feature = "pack")]
pub fn pack(json: &str) -> String {
    use std::io::Write;

    let mut deflater = flate2::write::DeflateEncoder::new(Vec::new(), flate2::Compression::best());
    let deflated = deflater.write_all(json.as_bytes()).and_then(|()| deflater.finish());
    frame(&deflated.expect("nothing fails in memory"))
}

/// Unpacks a payload to a recording's JSON. Stops as soon as it's longer than a recording can be.
///
/// # Errors
/// If the payload isn't valid, is damaged, or is too long when unpacked.
#[cfg(feature = "pack")]
pub fn unpack(payload: &str) -> Result<String, BadLink> {
    use std::io::Read;

    let deflated = unframe(payload)?;
    let mut json = Vec::new();
    let bound = crate::RECORDING_BYTES_MAX as u64 + 1;
    let inflater = flate2::read::DeflateDecoder::new(&deflated[..]);
    inflater.take(bound).read_to_end(&mut json).map_err(|_| BadLink::Damaged)?;
    if json.len() > crate::RECORDING_BYTES_MAX {
        return Err(BadLink::UnpacksTooLarge);
    }
    String::from_utf8(json).map_err(|_| BadLink::Damaged)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_payload_is_a_version_and_then_base64url() {
        // The examples in section 10 of RFC 4648, with the alphabet of section 5 and without padding.
        for (bytes, text) in
            [("", ""), ("f", "Zg"), ("fo", "Zm8"), ("foo", "Zm9v"), ("foob", "Zm9vYg"), ("fooba", "Zm9vYmE")]
        {
            assert_eq!(frame(bytes.as_bytes()), format!("1{text}"));
        }
        assert_eq!(frame(&[0xfb, 0xef, 0xff]), "1--__");
        for length in 0..200_u8 {
            let bytes: Vec<u8> = (0..length).map(|byte| byte.wrapping_mul(73)).collect();
            assert_eq!(unframe(&frame(&bytes)).as_ref(), Ok(&bytes));
        }
    }

    #[test]
    fn a_wrapped_payload_is_whole() {
        for wrapped in ["1Zm9v\r\nYmE\n", "1Zm\n> 9vYmE", "1Zm9v%20%3E%20Ym%0D%0AE"] {
            assert_eq!(unframe(wrapped), Ok(b"fooba".to_vec()));
        }
    }

    #[test]
    fn a_damaged_payload_says_what_is_wrong_with_it() {
        assert_eq!(unframe(""), Err(BadLink::Version(None)));
        assert_eq!(unframe("2Zg"), Err(BadLink::Version(Some('2'))));
        assert_eq!(unframe("1Zm9v+A"), Err(BadLink::Character { found: '+', at: 5 }));
        assert_eq!(unframe("1Zm9v…"), Err(BadLink::Character { found: '…', at: 5 }));
        assert_eq!(unframe("1Zm9vZ"), Err(BadLink::Cut), "one character isn't enough for a byte");
        assert_eq!(unframe("1Zh"), Err(BadLink::Cut), "the leftover bits aren't zero");
        assert_eq!(unframe(&"1".repeat(PAYLOAD_MAX + 1)), Err(BadLink::TooLong(PAYLOAD_MAX + 1)));
    }

    #[test]
    fn an_address_names_a_run_or_a_run_in_a_lesson() {
        let run = |address| linked(address).map(|linked| (linked.lesson, linked.payload));
        assert_eq!(run("https://example.org/lab/#/run/1abc"), Some((None, "1abc")));
        assert_eq!(run("#/lesson/raft-election/1abc"), Some((Some("raft-election"), "1abc")));
        for lesson in [None, Some("raft-election")] {
            let address = format!("https://example.org/#{}", route(lesson, "1abc"));
            assert_eq!(linked(&address), Some(LinkTarget { lesson, payload: "1abc" }));
        }
        for nothing in ["", "#/", "#/lesson/raft-election", "#/lesson//1abc", "#/sandbox", "1abc"] {
            assert_eq!(run(nothing), None, "{nothing}");
        }
    }
}
