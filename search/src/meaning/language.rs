//! Languages of the data files, and the endings of their words.

/// Set of languages as bits, because a word can belong to several.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Languages(pub(super) u8);

impl Languages {
    pub(super) const EN: Self = Self(1);
    pub(super) const DE: Self = Self(2);
    pub(super) const ES: Self = Self(4);
    pub(super) const PT: Self = Self(8);
    pub(super) const FR: Self = Self(16);
    pub(super) const IT: Self = Self(32);
    pub(super) const ALL: Self = Self(63);

    /// Set of languages for BCP 47 tags such as "pt-BR". Unknown languages are ignored.
    pub(super) fn of(tags: &[&str]) -> Self {
        let one = |tag: &&str| match tag.get(..2).map(str::to_ascii_lowercase).as_deref() {
            Some("en") => Self::EN.0,
            Some("de") => Self::DE.0,
            Some("es") => Self::ES.0,
            Some("pt") => Self::PT.0,
            Some("fr") => Self::FR.0,
            Some("it") => Self::IT.0,
            _ => 0,
        };
        Self(tags.iter().map(one).fold(0, |all, one| all | one))
    }

    pub(super) fn shares(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }

    pub(super) fn both(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }
}

const EN: u8 = 1;
const DE: u8 = 2;
const ES: u8 = 4;
const PT: u8 = 8;
const FR: u8 = 16;
const IT: u8 = 32;

/// Endings of inflected words. Each row has the ending, its replacement in the base form, and the
/// languages in which it occurs. Accents have been removed before, so "Würste" is "wurste".
const ENDINGS: &[(&str, &str, u8)] = &[
    // Adjectives and nationalities: "vegana", "mexicanos", "italienne".
    ("a", "o", ES | PT | IT),
    ("as", "o", ES | PT),
    ("a", "", ES | PT),
    ("as", "", ES | PT),
    ("e", "", DE | FR),
    ("ne", "", FR),
    ("nes", "", FR),
    // German cases.
    ("er", "", DE),
    ("em", "", DE),
    ("ern", "er", DE),
];

/// Endings of diminutives in the singular: "sopita", "cafecito", "franguinho", "Süppchen". The
/// columns are the same as in [`ENDINGS`].
const DIMINUTIVES: &[(&str, &str, u8)] = &[
    ("ito", "o", ES),
    ("ito", "e", ES),
    ("ito", "", ES),
    ("ita", "a", ES),
    ("ita", "e", ES),
    ("cito", "", ES),
    ("cito", "z", ES),
    ("cita", "", ES),
    ("cita", "za", ES),
    ("quito", "co", ES),
    ("guito", "go", ES),
    ("guita", "ga", ES),
    ("inho", "o", PT),
    ("inho", "e", PT),
    ("inho", "", PT),
    ("inha", "a", PT),
    ("inha", "e", PT),
    ("zinho", "", PT),
    ("zinha", "", PT),
    ("quinho", "co", PT),
    ("guinho", "go", PT),
    ("chen", "", DE),
    ("chen", "e", DE),
];

/// Endings of plurals. The columns are the same as in [`ENDINGS`].
const PLURALS: &[(&str, &str, u8)] = &[
    ("s", "", EN | DE | ES | PT | FR),
    ("es", "", EN | DE | ES | PT | FR),
    ("ies", "y", EN),
    ("ces", "z", ES),
    ("x", "", FR),
    ("aux", "al", FR),
    ("n", "", DE),
    ("en", "", DE),
    ("en", "a", DE),
    // Portuguese plurals: "pães", "limões", "pastéis", "sais", "hambúrgueres", "atuns".
    ("oes", "ao", PT),
    ("aes", "ao", PT),
    ("eis", "el", PT),
    ("ais", "al", PT),
    ("ois", "ol", PT),
    ("ns", "m", PT),
    // Italian plurals.
    ("i", "o", IT),
    ("i", "e", IT),
    ("e", "a", IT),
    ("che", "ca", IT),
    ("chi", "co", IT),
    ("ghe", "ga", IT),
    ("ghi", "go", IT),
];

/// Minimum length of a word whose ending is removed. "Tes" is not a plural of "te".
const MIN_LETTERS: usize = 3;
/// Minimum length of a diminutive. "Frito" is none.
const MIN_DIMINUTIVE: usize = 6;

/// Calls `found` with each possible base form of a word, and the languages in which it is possible.
pub(super) fn first_forms(word: &str, mut found: impl FnMut(&str, Languages)) {
    bend(word, PLURALS, &mut found);
    bend(word, ENDINGS, &mut found);
    diminutives(word, found);
}

/// Calls `found` with each word of which this one may be a diminutive.
pub(super) fn diminutives(word: &str, mut found: impl FnMut(&str, Languages)) {
    if word.len() >= MIN_DIMINUTIVE {
        bend(word.strip_suffix('s').unwrap_or(word), DIMINUTIVES, &mut found);
    }
}

/// Calls `found` with each possible singular of a word. This is for words that the data files
/// contain as plurals.
pub(super) fn singulars(word: &str, mut found: impl FnMut(&str, Languages)) {
    bend(word, PLURALS, &mut found);
}

fn bend(word: &str, endings: &[(&str, &str, u8)], found: &mut impl FnMut(&str, Languages)) {
    let (mut form, last) = (String::new(), word.bytes().next_back());
    for (ending, instead, languages) in endings {
        if ending.bytes().next_back() != last {
            continue;
        }
        let Some(stem) = word.strip_suffix(*ending) else { continue };
        if stem.len() + instead.len() >= MIN_LETTERS {
            form.clear();
            form.push_str(stem);
            form.push_str(instead);
            found(&form, Languages(*languages));
        }
    }
}

/// Converts "doener" to "doner", which is "döner" without its accent. `None` if the word has no
/// such letters.
pub(super) fn without_umlauts(word: &str) -> Option<String> {
    let has = ["ae", "oe", "ue"].iter().any(|pair| word.contains(pair));
    has.then(|| word.replace("ae", "a").replace("oe", "o").replace("ue", "u"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn word_forms_lead_to_base_form() {
        for (word, first, languages) in [
            ("pizzas", "pizza", Languages::EN),
            ("pizzen", "pizza", Languages::DE),
            ("pizze", "pizza", Languages::IT),
            ("curries", "curry", Languages::EN),
            ("indisches", "indisch", Languages::DE),
            ("wurste", "wurst", Languages::DE),
            ("mexicanas", "mexicano", Languages::ES),
            ("japonesa", "japones", Languages::PT),
            ("nueces", "nuez", Languages::ES),
            ("pasteis", "pastel", Languages::PT),
            ("limoes", "limao", Languages::PT),
            ("italienne", "italien", Languages::FR),
            ("funghi", "fungo", Languages::IT),
            ("hamburguesitas", "hamburguesa", Languages::ES),
            ("cervecita", "cerveza", Languages::ES),
            ("franguinho", "frango", Languages::PT),
            ("suppchen", "suppe", Languages::DE),
        ] {
            let mut forms = Vec::new();
            first_forms(word, |form, of| forms.push((form.to_owned(), of)));
            let found = forms.iter().any(|(form, of)| form == first && of.shares(languages));
            assert!(found, "{word}: {forms:?}");
        }
    }

    #[test]
    fn language_tags_with_region_count_as_their_language() {
        assert_eq!(Languages::of(&["pt-BR", "PT", "xx", "e"]), Languages::PT);
        assert_eq!(Languages::of(&["de-AT", "en"]), Languages(3));
    }
}
