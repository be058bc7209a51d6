//! Interprets search texts and menus. The words are in `search/meaning`, and
//! `docs/develop/search-words.md` explains how to edit them.
//!
//! - [`understand`] reads a query. [`Meaning`] has the wanted concepts, the filters, and the words
//!   that stay plain text.
//! - [`concepts_of`] reads a dish. [`Concepts`] has everything that the dish is and contains.
//! - [`MenuWording`] finds the allergens and diets that the texts of a menu name.
//! - A [`Concept`] is a dish, a cuisine, an ingredient or a wish. Queries and dishes share them.
//!
//! All functions here are pure. They use data that is read once, and do not depend on the index.

mod allergens;
mod amount;
mod concept;
mod data;
mod describe;
mod grammar;
mod language;
mod lexicon;
mod names;
mod nearest;
mod say;
mod tokens;
mod understand;

pub(crate) use allergens::diets_of_title;
pub use allergens::{MenuWording, allergens_named_by_dish, diet_in_words};
pub use concept::{Concept, Concepts};
pub use data::Kind;
pub use describe::{concepts_of, concepts_of_restaurant};
pub use names::How;
pub(crate) use nearest::{BESIDE, Mistyped, Shape, corrections, is_known_word, typos};
pub(crate) use understand::READ_LETTERS;
pub use understand::{Filter, MAX_WORDS, Meaning, Part, Sense, Sort, may_exclude, understand};

#[cfg(test)]
mod tests;
