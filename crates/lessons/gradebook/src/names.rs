//! Compares people's names, as they type them and as course systems write them.

use std::collections::BTreeMap;

/// The most words of a name that are compared.
const WORDS_MAX: usize = 8;
/// The most people with one spelling that a search looks at.
const NAMESAKES_MAX: usize = 50;
/// Latin letters with accents. Unicode's tables would be too large for the page.
const ACCENTS: [(&str, &str); 21] = [
    ("a", "àáâãäåāăąǎạảấầẩẫậắằẳẵặ"),
    ("ae", "æ"),
    ("c", "çćĉċč"),
    ("d", "ďđð"),
    ("e", "èéêëēĕėęěẹẻẽếềểễệ"),
    ("g", "ĝğġģ"),
    ("h", "ĥħ"),
    ("i", "ìíîïĩīĭįıǐỉị"),
    ("k", "ķ"),
    ("l", "ĺļľł"),
    ("n", "ñńņň"),
    ("o", "òóôõöøōŏőơǒọỏốồổỗộớờởỡợ"),
    ("oe", "œ"),
    ("r", "ŕŗř"),
    ("s", "śŝşšș"),
    ("ss", "ß"),
    ("t", "ţťț"),
    ("u", "ùúûüũūŭůűųưǔǖǘǚǜụủứừửữự"),
    ("w", "ŵ"),
    ("y", "ýÿŷỳỵỷỹ"),
    ("z", "źżž"),
];

pub(super) fn words(name: &str) -> Vec<String> {
    name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

/// Whether two names are the same, except for case, punctuation, order, and a middle name that only one has.
pub fn is_same_person(one: &str, other: &str) -> bool {
    let contains = |long: &[String], short: &[String]| {
        // Chinese names have no space.
        let is_joined = [long.concat(), long.iter().rev().cloned().collect()].contains(&short.concat());
        !short.is_empty() && is_joined || short.len() > 1 && short.iter().all(|word| long.contains(word))
    };
    let (one, other) = (words(one), words(other));
    contains(&one, &other) || contains(&other, &one)
}

/// Whether only one of two names has Latin letters, such as a name in pinyin and the same one in Chinese.
pub fn is_other_script(one: &str, other: &str) -> bool {
    let is_latin = |name: &str| name.contains(|c: char| c.is_ascii_alphabetic());
    is_latin(one) != is_latin(other) && [one, other].iter().all(|name| name.contains(char::is_alphabetic))
}

/// A name without case, accents and punctuation.
pub(super) struct Name {
    words: Vec<String>,
    /// The words without spaces, starting with each of them. Canvas writes `lovelaceada`.
    whole: Vec<String>,
    /// The same with only the first and the last word.
    short: Vec<String>,
}

impl Name {
    pub fn new(name: &str) -> Self {
        let name = name.split_once(',').map_or_else(|| name.to_owned(), |(last, first)| format!("{first} {last}"));
        let mut plain = String::new();
        for c in name.to_lowercase().chars().filter(|c| !('\u{300}'..='\u{36f}').contains(c)) {
            match ACCENTS.iter().find(|(_, accented)| !c.is_ascii() && accented.contains(c)) {
                Some((letters, _)) => plain.push_str(letters),
                None => plain.push(c),
            }
        }
        let mut words = words(&plain);
        words.truncate(WORDS_MAX);
        let whole = (0..words.len()).map(|at| words[at..].concat() + &words[..at].concat()).collect();
        let short = match &words[..] {
            [first, _, .., last] => vec![format!("{first}{last}"), format!("{last}{first}")],
            _ => Vec::new(),
        };
        Self { words, whole, short }
    }

    fn spellings(&self) -> impl Iterator<Item = &String> {
        self.whole.iter().chain(&self.short)
    }

    fn is_exactly(&self, other: &Self) -> bool {
        self.whole.iter().any(|spelling| other.whole.contains(spelling))
    }

    /// Whether the names are the same, except for a middle name that only one has.
    fn is(&self, other: &Self) -> bool {
        [(self, other), (other, self)].iter().any(|(one, other)| one.spellings().any(|it| other.whole.contains(it)))
    }

    /// Whether one name is the other or a part of it, such as a first name.
    pub fn fits(&self, other: &Self) -> bool {
        let is_part = |part: &Self, all: &Self| match &all.words[..] {
            [joined] => {
                part.spellings().any(|it| it.len() > 1 && (joined.starts_with(&**it) || joined.ends_with(&**it)))
            }
            words => !part.words.is_empty() && part.words.iter().all(|word| words.contains(word)),
        };
        self.is(other) || is_part(self, other) || is_part(other, self)
    }
}

/// Finds people by name.
pub(super) struct NameIndex {
    names: Vec<Name>,
    places: BTreeMap<String, Vec<usize>>,
}

impl NameIndex {
    pub fn new(names: &mut dyn Iterator<Item = &str>) -> Self {
        let (names, mut places) = (names.map(Name::new).collect::<Vec<_>>(), BTreeMap::<_, Vec<_>>::new());
        for (place, name) in names.iter().enumerate() {
            name.spellings().for_each(|spelling| places.entry(spelling.clone()).or_default().push(place));
        }
        Self { names, places }
    }

    /// The indexes of the people with exactly this name, or else with a middle name more or less.
    pub fn find(&self, name: &Name) -> Vec<usize> {
        let mut found = Vec::new();
        for place in name.spellings().filter_map(|it| self.places.get(it)).flatten().take(NAMESAKES_MAX) {
            if !found.contains(place) && self.names[*place].is(name) {
                found.push(*place);
            }
        }
        if found.iter().any(|place| self.names[*place].is_exactly(name)) {
            found.retain(|place| self.names[*place].is_exactly(name));
        }
        found
    }

    /// Whether `typed` can be the name of the person called `own`, and isn't rather somebody else's.
    pub fn allows(&self, typed: &Name, own: &Name) -> bool {
        let found = self.find(typed);
        typed.fits(own) && (found.is_empty() || found.iter().any(|place| self.names[*place].is_exactly(own)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_has_several_spellings() {
        for (one, other) in
            [("ada  lovelace", "Lovelace, Ada"), ("Ada Lovelace", "Ada King Lovelace"), ("王芳", "芳 王")]
        {
            assert!(is_same_person(one, other), "{one}");
        }
        for (one, other) in [("Ada", "Ada Lovelace"), ("Ada Byron", "Ada Lovelace"), ("", "Ada"), ("-", "")] {
            assert!(!is_same_person(one, other), "{one}");
        }
    }

    #[test]
    fn a_part_of_a_name_counts_unless_it_is_a_classmates_name() {
        let class = ["lovelaceada", "liwei", "liweiming", "Nguyễn, Đức Anh", "García López, María", "丙 学生"];
        let index = NameIndex::new(&mut class.into_iter());
        for (typed, expected) in [
            ("Ada King Lovelace", &[0][..]),
            ("Ada", &[0]),
            ("Ada Byron", &[]),
            ("Wei Li", &[1]),
            ("Wei-Ming Li", &[2]),
            ("duc nguyen", &[3]),
            ("Mari\u{301}a Garci\u{301}a", &[4]),
            ("学生丙", &[5]),
            ("-", &[]),
        ] {
            let allowed = (0..class.len()).filter(|own| index.allows(&Name::new(typed), &Name::new(class[*own])));
            assert_eq!(allowed.collect::<Vec<_>>(), expected, "{typed}");
        }
    }
}
