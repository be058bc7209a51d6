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
//! - [`Suggestion`]: phrases that complete the typed text.
//!
//! The index uses [Tantivy](https://docs.rs/tantivy) in memory. No public type depends on it.
//!
//! # A search
//!
//! `GET /v1/search` runs on any node and without the log: `node/src/http/restaurants/search.rs`
//! asks `index.rs`. No result is cached.
//!
//! 1. `reading.rs` finds the concepts and filters of the text.
//! 2. `spelling.rs` corrects each unknown word once, to at most four words of the menus or the word
//!    lists. A word that stands on a nearby menu stays.
//! 3. `expand.rs` and `combine.rs` turn the words into clauses, and `clause.rs` intersects their
//!    documents, which `postings.rs` reads from Tantivy.
//! 4. `collect.rs` scores only the matches of restaurants that serve the user (`nearby.rs`), and
//!    gives each a tier. `rank.rs` applies filters and chooses a dish for each restaurant.
//! 5. Without results, `ladder.rs` repeats steps 3 and 4 with typos, then with fewer words.
//!
//! `node/derived/src/lib.rs` describes how a node updates the index and turns results into a page.

mod bits;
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
mod nearby;
mod postings;
mod query;
mod rank;
mod reading;
mod schema;
mod spelling;
mod suggest;
mod text;
mod writer;

pub use doc::{
    DishDoc, MAX_CUISINES, MAX_DESCRIPTION_LETTERS, MAX_DISHES, MAX_NAME_LETTERS, RestaurantDoc,
};
pub use error::SearchError;
pub use filters::{Allergens, Diets, DishFacts, Filters, allergens_against};
pub use index::{MenuIndex, Stats};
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
