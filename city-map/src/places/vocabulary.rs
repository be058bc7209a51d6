//! Words of addresses and their short forms, from the files in `city-map/words`. All languages
//! apply in every city, because people mix them.
//!
//! A line is `role: group, group`. A group is a word, followed by its short forms. In
//! `translations.txt` it is an English word and a local one.

use std::collections::HashMap;

const LANGUAGES: [&str; 8] = [
    include_str!("../../words/de.txt"),
    include_str!("../../words/en.txt"),
    include_str!("../../words/es.txt"),
    include_str!("../../words/fr.txt"),
    include_str!("../../words/it.txt"),
    include_str!("../../words/nl.txt"),
    include_str!("../../words/pt.txt"),
    include_str!("../../words/translations.txt"),
];

/// Function of a word in an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    /// Type of a street: "avenue".
    Street,
    /// Title of a person, which people often leave out: "doctor".
    Title,
    /// Any other word of a name.
    Name,
    /// Article or preposition.
    Filler,
    /// Announces a house number: "no".
    Sign,
    /// Ending of an ordinal number: "th".
    Ordinal,
    /// Part of a house number: "bis".
    Suffix,
    /// Announces a number that is not that of the house: "flat".
    Unit,
    /// Stands before or after the number of a floor.
    Floor,
    /// Follows the number of a floor: "left".
    Side,
    /// Part of a house that has no number: "basement".
    Part,
    /// Joins the two streets of a corner: "at".
    And,
    /// Announces a corner, before its streets or between them.
    Corner,
}

const ROLES: [(&str, Role); 13] = [
    ("street", Role::Street),
    ("title", Role::Title),
    ("name", Role::Name),
    ("filler", Role::Filler),
    ("sign", Role::Sign),
    ("ordinal", Role::Ordinal),
    ("suffix", Role::Suffix),
    ("unit", Role::Unit),
    ("floor", Role::Floor),
    ("side", Role::Side),
    ("part", Role::Part),
    ("and", Role::And),
    ("corner", Role::Corner),
];

/// Set of the roles that a word can have.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Roles(u16);

impl Roles {
    pub(super) const SUFFIX: Self = Self(1 << Role::Suffix as u16);

    pub(super) fn has(self, role: Role) -> bool {
        self.0 & (1 << role as u16) != 0
    }
}

/// Known words of all languages, normalized.
#[derive(Debug)]
pub(super) struct Vocabulary {
    pub(super) normalise: fn(&str) -> String,
    words: HashMap<String, (Roles, Vec<String>)>,
}

impl Vocabulary {
    pub(super) fn new(normalise: fn(&str) -> String) -> Self {
        let mut words: HashMap<String, (Roles, Vec<String>)> = HashMap::new();
        for line in LANGUAGES.iter().flat_map(|file| file.lines()) {
            let (role, groups) = line.split_once(':').expect("each line begins with a role");
            let (_, role) = ROLES.iter().find(|it| it.0 == role).expect("each role is known");
            for group in groups.split(',').map(normalise) {
                for word in group.split(' ') {
                    let (roles, forms) = words.entry(word.to_owned()).or_default();
                    roles.0 |= 1 << *role as u16;
                    forms.extend(group.split(' ').filter(|it| *it != word).map(str::to_owned));
                    forms.sort_unstable();
                    forms.dedup();
                }
            }
        }
        Self { normalise, words }
    }

    pub(super) fn roles(&self, word: &str) -> Roles {
        self.words.get(word).map(|(roles, _)| *roles).unwrap_or_default()
    }

    /// Other forms of a word, longer and shorter ones.
    pub(super) fn forms(&self, word: &str) -> &[String] {
        self.words.get(word).map_or(&[], |(_, forms)| forms)
    }

    /// Counts the letters of a word before a type of street: 6 for "lindenstr", 0 for "avenue".
    pub(super) fn stem_letters(&self, word: &str) -> usize {
        let is_type = |end: &str| end.len() > 2 && self.roles(end).has(Role::Street);
        word.char_indices().take_while(|(at, _)| !is_type(&word[*at..])).count()
    }

    /// Other forms of a word that ends with a type of street: "lindenstrasse" for "lindenstr".
    pub(super) fn compound_forms(&self, word: &str) -> Vec<String> {
        let cuts = word.char_indices().skip(3).map(|(at, _)| word.split_at(at));
        cuts.filter(|(_, end)| end.len() > 1 && self.roles(end).has(Role::Street))
            .flat_map(|(stem, end)| {
                let forms = self.forms(end).iter().filter(|form| form.len() > 1);
                forms.map(move |form| format!("{stem}{form}"))
            })
            .collect()
    }
}

/// Spells accented letters with two letters, as in "Muenchen". `None` if the text has none.
pub(super) fn with_two_letters(text: &str) -> Option<String> {
    let pairs = [('ä', "ae"), ('ö', "oe"), ('ü', "ue"), ('ø', "oe"), ('å', "aa")];
    let text = text.to_lowercase();
    text.contains(pairs.map(|(one, _)| one))
        .then(|| pairs.iter().fold(text, |text, (one, two)| text.replace(*one, two)))
}
