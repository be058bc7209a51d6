//! Collects all matches of the query's words, grouped by restaurant.
//!
//! The result depends only on the index, not on the user, the place or the time. So it is cached
//! for everybody who searches for the same words.

use crate::clause::{Conditions, Rarity};
use crate::place_tree::PlaceTree;
use crate::postings::TextIndex;
use crate::query::MAX_VISITED;
use domain::ids::RestaurantId;
use std::mem::size_of;
use std::sync::Arc;

/// Factor for the score of a dish that has every word of the text, and not only their meaning.
const LITERAL: f32 = 2.0;

/// Id and place of a restaurant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Location {
    pub(crate) id: RestaurantId,
    pub(crate) place_m: [i32; 2],
}

/// Restaurants and dishes of one index that match the words of a query.
/// Clones share the lists.
#[derive(Clone, Debug, Default)]
pub(crate) struct Matches {
    /// Matching restaurants, in a tree that finds them by location and score.
    pub(crate) restaurants: Arc<PlaceTree<Matched>>,
    /// Matching dishes, grouped by restaurant. The best of each group comes first.
    dishes: Arc<[MatchedDish]>,
    /// Highest score without the factor for literal words, which must make no other dish weak.
    pub(crate) best: f32,
    /// Score below which a dish is a weak match. 0 if none is.
    pub(crate) weak_below: f32,
    /// Statistics of each word of the query in this index.
    pub(crate) words: Vec<WordFacts>,
    /// Whether the search stopped early, because it reached the limit [`MAX_VISITED`].
    pub(crate) truncated: bool,
}

/// Matches in one restaurant.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Matched {
    pub(crate) number: u32,
    /// Score of the best match.
    pub(crate) score: f32,
    first: u32,
    count: u32,
}

/// Matching dish.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MatchedDish {
    /// Number of the dish in its restaurant.
    pub(crate) number: u32,
    pub(crate) score: f32,
}

/// Statistics of a typed word in one index.
#[derive(Clone, Debug, Default)]
pub(crate) struct WordFacts {
    /// Number of documents that contain the word exactly as typed.
    pub(crate) documents: u64,
    /// Highest score that the word can give to a document. It is higher for rare words.
    pub(crate) telling: f32,
    /// Most common word of the index that differs from the typed one only by typos, and the number
    /// of documents that contain it.
    pub(crate) nearest: Option<(String, u64)>,
}

impl Matches {
    /// Returns the matching dishes of a restaurant.
    pub(crate) fn dishes(&self, of: &Matched) -> &[MatchedDish] {
        let first = of.first as usize;
        self.dishes.get(first..first + of.count as usize).unwrap_or_default()
    }

    /// Approximate size in memory, in bytes.
    pub(crate) fn bytes(&self) -> usize {
        size_of::<Self>()
            + self.restaurants.bytes()
            + self.dishes.len() * size_of::<MatchedDish>()
            + self.words.capacity() * 2 * size_of::<WordFacts>()
    }
}

/// Scores the documents that match, at most [`MAX_VISITED`].
pub(crate) fn collect(
    index: &TextIndex,
    (conditions, rarity): (&Conditions, Rarity<'_>),
    with_dishes: bool,
    locations: &[Location],
) -> Matches {
    let mut matching = conditions.matching(index.size);
    let documents = Vec::from_iter(matching.by_ref().take(MAX_VISITED));
    let scores = conditions.scores(&documents, rarity);
    let best = scores.iter().copied().fold(0.0, f32::max);
    let rows = documents.iter().zip(scores).zip(conditions.are_literal(&documents));
    let rows = rows.map(|((document, score), is_literal)| {
        let score = if is_literal { score * LITERAL } else { score };
        let (restaurant, number) = index.numbers(*document);
        (restaurant, MatchedDish { number, score })
    });
    let truncated = matching.next().is_some();
    Matches { truncated, best, ..by_restaurant(rows.collect(), with_dishes, locations) }
}

fn by_restaurant(
    mut rows: Vec<(u32, MatchedDish)>,
    with_dishes: bool,
    locations: &[Location],
) -> Matches {
    // Restaurants are indexed in the order of their numbers, so the list is nearly sorted already.
    rows.sort_by_key(|(restaurant, _)| *restaurant);
    let (mut dishes, mut placed) = (Vec::new(), Vec::new());
    for group in rows.chunk_by_mut(|one, other| one.0 == other.0) {
        // The order of segments is random. So dishes with equal scores are sorted by number.
        group.sort_unstable_by(|(_, one), (_, other)| {
            other.score.total_cmp(&one.score).then(one.number.cmp(&other.number))
        });
        let (number, best) = group[0];
        let Some(location) = locations.get(number as usize) else { continue };
        let first = dishes.len() as u32;
        if with_dishes {
            dishes.extend(group.iter().map(|(_, dish)| *dish));
        }
        let count = dishes.len() as u32 - first;
        let matched = Matched { number, score: best.score, first, count };
        placed.push((location.place_m.map(|metres| metres as f32), best.score, matched));
    }
    let restaurants = Arc::new(PlaceTree::new(placed));
    Matches { restaurants, dishes: dishes.into(), ..Matches::default() }
}
