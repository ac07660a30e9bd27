//! Interned texts: each is stored once and has a number. Appending doesn't copy any text.

use std::{collections::BTreeMap, sync::Arc};

use hashbrown::HashTable;

use crate::parts::summand;

/// The base of a polynomial digest: text `a` followed by `b` has the digest `a * BASE^len(b) + b`.
const BASE: u64 = 0x9e37_79b9_7f4a_7c15;

/// Stands for a key without a value. No text has this number.
pub const NOTHING: u32 = 0;

/// A text: an earlier text, followed by a piece.
#[derive(Debug)]
struct Text {
    /// The number of the earlier text, or [`NOTHING`].
    before: u32,
    piece: Arc<str>,
    digest: u64,
    /// `BASE` to the power of this text's length.
    power: u64,
}

/// The texts in one part of a history. Their numbers start at 1.
#[derive(Debug, Default)]
pub struct Texts {
    texts: Vec<Text>,
    /// The texts' numbers, by their digests. Texts with the same digest can still differ, so they're compared.
    numbers: HashTable<u32>,
    /// The results of [`Texts::append`], by its arguments.
    appended: BTreeMap<(u32, u32), u32>,
}

impl Texts {
    /// Returns the number of a text.
    pub fn number(&mut self, text: &Arc<str>) -> u32 {
        let (mut digest, mut power) = (0_u64, 1_u64);
        for byte in text.bytes() {
            // Add 1, because leading zeros wouldn't change the digest.
            digest = digest.wrapping_mul(BASE).wrapping_add(u64::from(byte) + 1);
            power = power.wrapping_mul(BASE);
        }
        self.intern(Text { before: NOTHING, piece: text.clone(), digest, power })
    }

    /// Returns the number of `text` followed by `end`.
    pub fn append(&mut self, text: u32, end: u32) -> u32 {
        if text == NOTHING {
            return end;
        }
        if let Some(known) = self.appended.get(&(text, end)) {
            return *known;
        }
        let (begin, behind) = (self.text(text), self.text(end));
        let longer = Text {
            before: text,
            piece: behind.piece.clone(),
            digest: begin.digest.wrapping_mul(behind.power).wrapping_add(behind.digest),
            power: begin.power.wrapping_mul(behind.power),
        };
        let number = self.intern(longer);
        self.appended.insert((text, end), number);
        number
    }

    fn text(&self, number: u32) -> &Text {
        &self.texts[number as usize - 1]
    }

    /// Returns the number of a text, and adds the text if it's new.
    fn intern(&mut self, text: Text) -> u32 {
        // The digests of similar texts only differ in a few bits.
        let hash = |text: &Text| summand(text.digest, 0);
        let is_same =
            |other: &Text| other.digest == text.digest && self.reversed_bytes(other).eq(self.reversed_bytes(&text));
        if let Some(same) = self.numbers.find(hash(&text), |other| is_same(self.text(*other))) {
            return *same;
        }
        let number = u32::try_from(self.texts.len() + 1).expect("fewer texts than steps, which are fewer");
        self.numbers.insert_unique(hash(&text), number, |other| hash(&self.texts[*other as usize - 1]));
        self.texts.push(text);
        number
    }

    /// The bytes of a text, in reverse.
    fn reversed_bytes<'a>(&'a self, text: &'a Text) -> impl Iterator<Item = u8> + 'a {
        let before = |text: &&'a Text| (text.before != NOTHING).then(|| self.text(text.before));
        core::iter::successors(Some(text), before).flat_map(|text| text.piece.bytes().rev())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_texts_have_the_same_number() {
        let mut texts = Texts::default();
        let mut number = |text: &str| texts.number(&text.into());
        let (whole, ab, a, b, c, bc, empty) =
            (number("abc"), number("ab"), number("a"), number("b"), number("c"), number("bc"), number(""));
        assert_eq!(texts.append(ab, c), whole);
        assert_eq!(texts.append(a, bc), whole);
        let twice = texts.append(a, b);
        assert_eq!((twice, texts.append(twice, c)), (ab, whole));
        assert_eq!(
            (texts.append(NOTHING, whole), texts.append(whole, empty), texts.append(empty, whole)),
            (whole, whole, whole)
        );
        assert_ne!(empty, NOTHING);
        assert_ne!(texts.append(b, a), ab);
        let new = texts.append(whole, a);
        assert_eq!(texts.number(&"abca".into()), new);
    }
}
