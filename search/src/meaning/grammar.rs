//! Words of all languages that have a grammatical role and name no food: conjunctions, negations,
//! and words before an amount.

use super::data::Grammar;
use super::tokens::Token;
use std::collections::{HashMap, HashSet};

/// Grammatical role of a word such as "with" or "under". A word may have several roles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Small {
    Link = 1,
    With = 2,
    And = 4,
    Or = 8,
    Without = 16,
    Free = 32,
    Filler = 64,
    UpTo = 128,
    Than = 256,
    OrLess = 512,
    Minutes = 1024,
    Over = 2048,
    Counted = 4096,
    Undecided = 8192,
    Anything = 16_384,
    But = 32_768,
    Towards = 65_536,
}

#[derive(Debug)]
pub(super) struct Words {
    small: HashMap<String, u32>,
    numbers: HashMap<String, u32>,
    currencies: HashMap<String, Vec<String>>,
    places: HashSet<String>,
}

impl Words {
    pub(super) fn new(grammar: &Grammar) -> Result<Self, String> {
        let mut words = Self {
            small: HashMap::new(),
            numbers: HashMap::new(),
            currencies: HashMap::new(),
            places: grammar.places.names.split_whitespace().map(crate::normalise).collect(),
        };
        for (list, role) in [
            (&grammar.links, Small::Link),
            (&grammar.with, Small::With),
            (&grammar.and, Small::And),
            (&grammar.or, Small::Or),
            (&grammar.without, Small::Without),
            (&grammar.free, Small::Free),
            (&grammar.towards, Small::Towards),
            (&grammar.fillers, Small::Filler),
            (&grammar.up_to, Small::UpTo),
            (&grammar.over, Small::Over),
            (&grammar.than, Small::Than),
            (&grammar.or_less, Small::OrLess),
            (&grammar.minutes, Small::Minutes),
            (&grammar.counted, Small::Counted),
            (&grammar.undecided, Small::Undecided),
            (&grammar.anything, Small::Anything),
            (&grammar.but, Small::But),
        ] {
            for word in list.split_whitespace() {
                *words.small.entry(word.to_owned()).or_default() |= role as u32;
            }
        }
        for (number, list) in &grammar.numbers {
            let number: u32 =
                number.parse().map_err(|_| format!("grammar.toml: `{number}` is no number"))?;
            words.numbers.extend(list.split_whitespace().map(|word| (word.to_owned(), number)));
        }
        for (code, list) in &grammar.currencies {
            for word in list.split_whitespace() {
                words.currencies.entry(word.to_owned()).or_default().push(code.clone());
            }
        }
        Ok(words)
    }

    pub(super) fn is(&self, token: &Token, role: Small) -> bool {
        self.has(&token.text, role)
    }

    /// Whether the text, which can be a part of a longer word, has this role.
    pub(super) fn has(&self, text: &str, role: Small) -> bool {
        self.small.get(text).is_some_and(|roles| roles & role as u32 != 0)
    }

    /// Whether the word has any grammatical role or names a currency. Such words are never
    /// corrected as typos.
    pub(super) fn knows(&self, token: &Token) -> bool {
        self.small.contains_key(&token.text) || self.currencies.contains_key(&token.text)
    }

    /// Number in hundredths, from digits or a written number.
    pub(super) fn number(&self, token: &Token) -> Option<u32> {
        token.number.or_else(|| self.numbers.get(&token.text).map(|number| number * 100))
    }

    /// Whether the word names this currency. `None` if it names no currency.
    pub(super) fn currency(&self, token: &Token, code: &str) -> Option<bool> {
        let codes = self.currencies.get(&token.text)?;
        Some(codes.iter().any(|known| known == code))
    }

    /// Whether the word is a German place name that may also be a dish.
    pub(super) fn is_place(&self, token: &Token) -> bool {
        self.places.contains(&token.text)
    }
}
