//! Scores the matches of a query in the restaurants that serve the user, grouped by restaurant.

use crate::bits::Bits;
use crate::clause::Conditions;
use crate::nearby::Nearby;
use crate::postings::TextIndex;
use crate::query::MAX_VISITED;

/// Share of the best score below which a dish is a weak match for a query with concepts.
const WEAK_BELOW: f32 = 0.72;
/// Factor by which a dish with every word of the text may score lower before it is a weak match.
const LITERAL: f32 = 2.0;

/// Quality of a match, the best first. A high score or a short way does not make up for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tier {
    /// The dish has every word of the text, also those such as "large" that none needs.
    Whole,
    /// It has every other word.
    Literal,
    /// It has the meaning of the words, or words that begin with them.
    Meant,
    /// It has every word, but is not the dish that they name: a chicken wrap with salad for
    /// "chicken salad".
    Mentioned,
    /// It matches the meaning much worse than the best dish nearby.
    Weak,
}

/// Restaurants or dishes that match the words of a query.
#[derive(Debug, Default)]
pub(crate) struct Matches {
    /// Matches that the user may see, by restaurant. The best of each restaurant comes first.
    nearby: Vec<Match>,
    /// Matching documents of the whole city.
    pub(crate) everywhere: Bits,
    /// Statistics of each word of the query in this index.
    pub(crate) words: Vec<WordFacts>,
    /// Whether the search stopped early, because it reached the limit [`MAX_VISITED`].
    pub(crate) truncated: bool,
}

/// Matching restaurant or dish.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Match {
    pub(crate) restaurant: u32,
    /// Number of the dish in its restaurant. 0 in the index of restaurants.
    pub(crate) dish: u32,
    pub(crate) document: u32,
    pub(crate) score: f32,
    pub(crate) tier: Tier,
}

/// Statistics of a typed word in one index.
#[derive(Clone, Debug, Default)]
pub(crate) struct WordFacts {
    /// Number of documents that contain the word exactly as typed.
    pub(crate) documents: u32,
    /// Highest score that the word can give to a document. It is higher for rare words.
    pub(crate) telling: f32,
    /// For each correction of the word, the number of matches that contain it.
    pub(crate) corrected: Vec<usize>,
}

impl Matches {
    /// Returns all matches that the user may see.
    pub(crate) fn nearby(&self) -> &[Match] {
        &self.nearby
    }

    /// Returns the matches of each restaurant.
    pub(crate) fn restaurants(&self) -> impl Iterator<Item = &[Match]> {
        self.nearby.chunk_by(|one, next| one.restaurant == next.restaurant)
    }

    /// Scores the nearby documents that match, at most [`MAX_VISITED`]. `may_score` gets their
    /// number first, and ends the search with `None` if that is too much work.
    pub(crate) fn of(
        index: &TextIndex,
        conditions: &Conditions<'_>,
        nearby: &Nearby<'_, '_>,
        may_score: impl FnOnce(usize) -> bool,
    ) -> Option<Self> {
        let [meant, literal, whole] = conditions.matching(index.size());
        let mut everywhere = meant.clone();
        everywhere.add(&literal);
        let (mut documents, mut from) = (Vec::new(), 0);
        while let Some(next) = everywhere.next_from(from).filter(|_| documents.len() < MAX_VISITED)
        {
            let owner = index.owners[next as usize];
            from = owner.end;
            if nearby.has(owner.restaurant) {
                documents.push(next);
                from = next + 1;
            }
        }
        let scores = may_score(documents.len()).then(|| conditions.scores(&documents))?;
        let of_meant = documents.iter().zip(&scores).filter(|(it, _)| meant.has(**it));
        let best = of_meant.map(|(_, score)| *score).fold(0.0, f32::max);
        let weak_below = if conditions.has_concepts { best * WEAK_BELOW } else { 0.0 };
        let mut all = Vec::from_iter(documents.iter().zip(scores).map(|(&document, score)| {
            let first = if whole.has(document) { Tier::Whole } else { Tier::Literal };
            let tier = match (literal.has(document), meant.has(document)) {
                (true, true) if score * LITERAL >= weak_below => first,
                (true, _) if conditions.names_dish => Tier::Mentioned,
                (true, _) => first,
                (false, _) if score >= weak_below => Tier::Meant,
                (false, _) => Tier::Weak,
            };
            let owner = index.owners[document as usize];
            Match { restaurant: owner.restaurant, dish: owner.dish, document, score, tier }
        }));
        // Restaurants are indexed in the order of their numbers, so the list is nearly sorted.
        all.sort_by_key(|it| it.restaurant);
        for menu in all.chunk_by_mut(|one, next| one.restaurant == next.restaurant) {
            // The order of segments is random. So dishes with equal scores are sorted by number.
            menu.sort_unstable_by(|one, other| {
                let by_score = other.score.total_cmp(&one.score);
                one.tier.cmp(&other.tier).then(by_score).then(one.dish.cmp(&other.dish))
            });
        }
        let truncated = documents.len() == MAX_VISITED;
        Some(Self { nearby: all, everywhere, words: Vec::new(), truncated })
    }

    /// Returns the numbers of the nearest restaurants with a match, including hidden ones.
    pub(crate) fn nearest(
        &self,
        index: &TextIndex,
        nearby: &Nearby<'_, '_>,
        most: usize,
    ) -> Vec<u32> {
        let (mut all, mut from) = (Vec::new(), 0);
        while let Some(next) = self.everywhere.next_from(from) {
            let owner = index.owners[next as usize];
            all.push((nearby.squared_distance(owner.restaurant).to_bits(), owner.restaurant));
            from = owner.end;
        }
        all.sort_unstable();
        all.dedup();
        all.into_iter().take(most).map(|(_, number)| number).collect()
    }
}
