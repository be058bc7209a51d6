//! Full-text search for restaurants and dishes. It handles typos, incomplete words and missing
//! accents.
//!
//! The index is derived data. A node fills it from the change feed and from storage, and again
//! after each restart. It contains only text, ids and places. The caller passes all data that
//! changes often with each query, as a factor for each restaurant: open, paused, sold out or
//! distance. So these data are never outdated. Delivery areas are not part of this crate.
//!
//! The caller assigns a number to each restaurant, and uses it to look up the data that changes
//! often.
//!
//! - [`MenuIndex`] answers queries. Clones are cheap, and it never waits for the writer.
//! - [`MenuWriter`] is the only writer. It replaces and removes restaurants, commits changes, and
//!   rebuilds the index.
//! - [`Query`] and [`Answer`]: a search and its results. An answer names the last log entry whose
//!   changes it includes. [`Filters`] restrict the results, and a [`Reading`] is the text with its
//!   meaning.
//! - [`PlaceTree`] lets searches and lists begin near the user, and stop when the page is full.
//! - [`Suggestion`]: phrases that complete the typed text.
//!
//! The index uses [Tantivy](https://docs.rs/tantivy) in memory. No public type depends on it.
//!
//! # A search
//!
//! `GET /v1/search` runs on any node and without the log: `node/src/http/restaurants/search.rs`
//! asks `index.rs`. The meaning of a text and the matches of its words are cached, and a change of
//! a menu removes only the matches that it affects (`cache.rs`). For a new text, `expand.rs` finds
//! the words that it may mean in Tantivy's dictionary, and `clause.rs` intersects their lists of
//! documents, which `postings.rs` keeps decoded. Texts that are equal after their corrections share
//! the result. `rank.rs` visits the most promising restaurants first, and stops when no other can
//! reach the page. `node/derived/src/lib.rs` describes how a node updates the index and turns
//! results into a page.

mod cache;
mod clause;
mod collect;
mod combine;
mod concept_words;
mod dictionary;
mod doc;
mod error;
mod expand;
mod filters;
mod index;
mod ladder;
pub mod meaning;
mod place_tree;
mod postings;
mod query;
mod rank;
mod reading;
mod schema;
mod suggest;
mod text;
mod writer;

pub use doc::{
    DishDoc, MAX_CUISINES, MAX_DESCRIPTION_LETTERS, MAX_DISHES, MAX_NAME_LETTERS, RestaurantDoc,
};
pub use error::SearchError;
pub use filters::{Allergens, Diets, DishFacts, Filters, allergens_against};
pub use index::{MenuIndex, Stats};
pub use place_tree::{PlaceTree, Placed};
pub use query::{
    Answer, DishHit, DishState, Elsewhere, Hit, Horizon, MAX_DEPTH, MAX_PAGE, MAX_VISITED, Order,
    Query, Rung, Section, Standing, Way, Weights, WordMeaning, Worth,
};
pub use rank::Counted;
pub use reading::Reading;
pub use suggest::{MAX_SUGGESTIONS, PhraseKind, Suggestion};
pub use text::{MAX_LETTERS, MAX_WORDS, normalise};
pub use writer::{MenuWriter, Settings};

#[cfg(test)]
mod tests;
