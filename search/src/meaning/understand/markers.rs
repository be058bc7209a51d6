//! Corrects mistyped words that mark an exclusion. Otherwise "withot nuts" and "nut alergy" would
//! search for nuts.

use crate::meaning::concept::Concept;
use crate::meaning::grammar::Small;
use crate::meaning::lexicon::LEXICON;
use crate::meaning::nearest::{LETTER, is_known_word, typo_cost};
use crate::meaning::tokens::{Before, Token, tokens};
use std::sync::LazyLock;

/// Beginnings of the words for an allergy in all languages, with usual misspellings.
const ALLERGY: [&str; 8] =
    ["allerg", "alerg", "alerj", "allegy", "intoler", "intoller", "unvertr", "anaphyla"];
/// Words that are corrected if an unknown word is one typo away.
const MARKERS: [&str; 7] =
    ["without", "ohne", "keine", "allergy", "allergic", "allergie", "alergia"];
/// Endings of compound words such as "nussfreies".
const FREE: [&str; 6] = ["free", "frei", "freie", "freier", "freies", "freien"];

pub(super) fn is_allergy(token: &Token) -> bool {
    ALLERGY.iter().any(|start| token.text.starts_with(start))
}

/// Returns whether a text may exclude something. It is much faster than interpreting the text.
pub fn may_exclude(text: &str) -> bool {
    tokens(text, super::MAX_WORDS).iter().any(|token| {
        [Small::Without, Small::Free].iter().any(|role| LEXICON.small.is(token, *role))
            || FREE.iter().chain(&["less"]).any(|ending| token.text.ends_with(ending))
    })
}

/// Returns the allergens, or things that a diet avoids, whose names an unknown word resembles most.
pub(super) fn resembled(word: &str) -> Vec<Concept> {
    static NAMES: LazyLock<Vec<(&str, Concept)>> = LazyLock::new(|| {
        let avoided = Concept::all().filter(|it| it.is_avoided() || it.name() == "pork");
        avoided.flat_map(|it| it.words().map(move |name| (name, it))).collect()
    });
    let costs = NAMES.iter().filter_map(|(name, it)| Some((typo_cost(word, name)?, *it)));
    let costs: Vec<_> = costs.collect();
    let least = costs.iter().map(|(cost, _)| *cost).min();
    costs.into_iter().filter(|(cost, _)| Some(*cost) == least).map(|(_, it)| it).collect()
}

/// Replaces mistyped markers by known ones, and splits them off compound words.
pub(super) fn corrected(tokens: Vec<Token>) -> Vec<Token> {
    let is_food = |word: &str| is_known_word(word) || !resembled(word).is_empty();
    let mut all: Vec<Token> = Vec::with_capacity(tokens.len());
    for mut token in tokens {
        let text = token.text.as_str();
        let follows_w = all.last().is_some_and(|last| ["w", "with"].contains(&last.text.as_str()));
        let is_short = text == "out" || text == "o" && token.before == Before::Break;
        let marker = if follows_w && is_short {
            token.before = Before::Nothing;
            Some((0, "without"))
        } else if LEXICON.small.knows(&token) || is_known_word(text) {
            None
        } else if let Some(at) = ALLERGY.iter().find_map(|start| text.find(start)) {
            Some((at, "allergy"))
        } else if let Some((food, free)) =
            FREE.iter().find_map(|it| Some((text.strip_suffix(it)?, *it)))
        {
            // "Zuckerfreie" is a form of a known word.
            (is_food(food) && !is_known_word(&format!("{food}frei"))).then_some((food.len(), free))
        } else {
            let is_near = |it: &&str| typo_cost(text, it).is_some_and(|cost| cost <= LETTER);
            MARKERS.into_iter().find(is_near).map(|marker| (0, marker))
        };
        if let Some((at, marker)) = marker {
            if at > 0 {
                all.push(Token { text: token.text[..at].to_owned(), ..token.clone() });
                token.before = Before::Nothing;
            }
            marker.clone_into(&mut token.text);
        }
        all.push(token);
    }
    all
}
