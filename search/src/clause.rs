//! Conditions on the words of documents, with their scores.
//!
//! Matches are found first, with one bit for each document, and only they are scored. The unions of
//! Tantivy score every document of every word, which takes several times as long.

use crate::postings::Postings;
use std::cmp::Ordering;
use std::slice::from_ref;
use std::sync::Arc;

/// Score of a document that does not match.
const NO_MATCH: f32 = f32::NEG_INFINITY;

/// Returns the factor for the scores of a word, which is higher for a rare one.
pub(crate) type Rarity<'a> = &'a dyn Fn(&Postings) -> f32;

/// Condition that gives a score to each document that meets it.
#[derive(Clone, Debug)]
pub(crate) enum Clause {
    /// One word in a field, scored by how rare the word and how short the text is.
    Word(Arc<Postings>),
    /// All matches get the same score.
    Fixed(Box<Self>, f32),
    /// Scores are multiplied by a factor.
    Weighted(Box<Self>, f32),
    /// All must match, and their scores are added. Nothing matches an empty list.
    All(Vec<Self>),
    /// One must match, and the best score counts.
    Any(Vec<Self>),
}

/// Whole query of a text index.
#[derive(Debug, Default)]
pub(crate) struct Conditions {
    pub(crate) required: Vec<Clause>,
    /// Clauses that only add to the score.
    pub(crate) bonuses: Vec<Clause>,
    pub(crate) excluded: Vec<Clause>,
    /// Clauses that a document must all match in order to have every word of the text itself.
    pub(crate) literal: Vec<Clause>,
}

impl Conditions {
    /// Creates a query that has only one required clause.
    pub(crate) fn of(clause: Clause) -> Self {
        Self { required: vec![clause], ..Self::default() }
    }

    /// Returns the numbers of the matching documents in an index of this size, in rising order.
    pub(crate) fn matching(&self, size: u32) -> impl Iterator<Item = u32> + use<> {
        let length = size.div_ceil(u64::BITS) as usize;
        let mut bits = all_bits(&self.required, length);
        for clause in &self.excluded {
            bits.iter_mut().zip(clause.bits(length)).for_each(|(kept, gone)| *kept &= !gone);
        }
        (0..).zip(bits).flat_map(|(place, mut bits): (u32, u64)| {
            std::iter::from_fn(move || {
                let lowest = (bits != 0).then(|| bits.trailing_zeros())?;
                bits &= bits - 1;
                Some(place * u64::BITS + lowest)
            })
        })
    }

    /// Returns for each of these matching documents whether it has every word of the text itself.
    pub(crate) fn are_literal(&self, documents: &[u32]) -> Vec<bool> {
        let mut all = vec![false; documents.len()];
        Clause::All(self.literal.clone()).visit(documents, &|_| 1.0, &mut |at, _| all[at] = true);
        all
    }

    /// Appends a cache key. In one version of an index, equal keys have equal matches and scores.
    pub(crate) fn write_key(&self, rarity: Rarity<'_>, key: &mut Vec<u8>) {
        for clauses in [&self.required, &self.bonuses, &self.excluded, &self.literal] {
            clauses.iter().for_each(|clause| clause.write_key(rarity, key));
            key.push(b';');
        }
    }

    /// Returns the score of each of these matching documents.
    pub(crate) fn scores(&self, documents: &[u32], rarity: Rarity<'_>) -> Vec<f32> {
        let mut sums = vec![0.0; documents.len()];
        for clause in &self.required {
            if let Clause::Fixed(_, score) = clause {
                sums.iter_mut().for_each(|sum| *sum += score);
            } else {
                clause.add_to(&mut sums, 0.0, documents, rarity);
            }
        }
        self.bonuses.iter().for_each(|bonus| bonus.add_to(&mut sums, 0.0, documents, rarity));
        sums
    }
}

impl Clause {
    /// Gives all matches the same score.
    pub(crate) fn scored(self, score: f32) -> Self {
        Self::Fixed(Box::new(self), score)
    }

    /// Multiplies the scores by a factor.
    pub(crate) fn weighted(self, factor: f32) -> Self {
        Self::Weighted(Box::new(self), factor)
    }

    fn write_key(&self, rarity: Rarity<'_>, key: &mut Vec<u8>) {
        let (kind, number, parts) = match self {
            Self::Word(word) => (b'w', rarity(word), &[][..]),
            Self::Fixed(clause, score) => (b'=', *score, from_ref(&**clause)),
            Self::Weighted(clause, factor) => (b'*', *factor, from_ref(&**clause)),
            Self::All(clauses) => (b'&', 0.0, &clauses[..]),
            Self::Any(clauses) => (b'|', 0.0, &clauses[..]),
        };
        key.push(kind);
        key.extend(number.to_le_bytes());
        if let Self::Word(word) = self {
            key.push(word.term.field().field_id() as u8);
            key.extend(word.term.serialized_value_bytes());
        }
        parts.iter().for_each(|part| part.write_key(rarity, key));
        // No word has this byte, since it is not UTF-8.
        key.push(u8::MAX);
    }

    fn bits(&self, length: usize) -> Vec<u64> {
        let mut bits = vec![0; length];
        self.set(&mut bits);
        bits
    }

    /// Sets the bit of each matching document.
    fn set(&self, bits: &mut [u64]) {
        match self {
            Self::Word(postings) => {
                for document in &postings.documents {
                    bits[(document / u64::BITS) as usize] |= 1 << (document % u64::BITS);
                }
            }
            Self::Fixed(clause, _) | Self::Weighted(clause, _) => clause.set(bits),
            Self::Any(clauses) => clauses.iter().for_each(|clause| clause.set(bits)),
            Self::All(clauses) => {
                let more = all_bits(clauses, bits.len());
                bits.iter_mut().zip(more).for_each(|(bits, more)| *bits |= more);
            }
        }
    }

    /// Adds each document's score to its sum, or `otherwise` if it does not match.
    fn add_to(&self, sums: &mut [f32], otherwise: f32, documents: &[u32], rarity: Rarity<'_>) {
        let mut best = vec![NO_MATCH; documents.len()];
        self.visit(documents, rarity, &mut |place, score| best[place] = best[place].max(score));
        for (sum, best) in sums.iter_mut().zip(best) {
            *sum += if best > NO_MATCH { best } else { otherwise };
        }
    }

    /// Calls `found` with a document's place in `documents` and a score, for each way in which it
    /// matches.
    fn visit(&self, documents: &[u32], rarity: Rarity<'_>, found: &mut dyn FnMut(usize, f32)) {
        match self {
            Self::Word(postings) => {
                let factor = rarity(postings);
                in_both(documents, &postings.documents, |place, own| {
                    found(place, factor * postings.scores[own]);
                });
            }
            Self::Fixed(clause, score) => {
                clause.visit(documents, &|_| 1.0, &mut |place, _| found(place, *score));
            }
            Self::Weighted(clause, factor) => {
                clause.visit(documents, rarity, &mut |place, score| found(place, score * factor));
            }
            Self::Any(clauses) => clauses.iter().for_each(|it| it.visit(documents, rarity, found)),
            Self::All(clauses) if clauses.is_empty() => {}
            Self::All(clauses) => {
                let mut sums = vec![0.0; documents.len()];
                clauses.iter().for_each(|it| it.add_to(&mut sums, NO_MATCH, documents, rarity));
                let matching = sums.into_iter().enumerate().filter(|(_, sum)| *sum > NO_MATCH);
                matching.for_each(|(place, sum)| found(place, sum));
            }
        }
    }
}

/// Returns the bits of the documents that match all clauses.
fn all_bits(clauses: &[Clause], length: usize) -> Vec<u64> {
    let both = |mut kept: Vec<u64>, next: Vec<u64>| {
        kept.iter_mut().zip(next).for_each(|(kept, next)| *kept &= next);
        kept
    };
    clauses.iter().map(|clause| clause.bits(length)).reduce(both).unwrap_or_default()
}

/// Calls `found` with the places of each number that both sorted lists have.
fn in_both(left: &[u32], right: &[u32], mut found: impl FnMut(usize, usize)) {
    let (mut at_left, mut at_right) = (0, 0);
    while let (Some(one), Some(other)) = (left.get(at_left), right.get(at_right)) {
        match one.cmp(other) {
            Ordering::Less => at_left += count_below(&left[at_left..], *other),
            Ordering::Greater => at_right += count_below(&right[at_right..], *one),
            Ordering::Equal => {
                found(at_left, at_right);
                (at_left, at_right) = (at_left + 1, at_right + 1);
            }
        }
    }
}

/// Counts the numbers of a sorted list that are below a limit. It is fastest if they are few.
fn count_below(numbers: &[u32], limit: u32) -> usize {
    let mut end = 16;
    while numbers.get(end).is_some_and(|number| *number < limit) {
        end *= 4;
    }
    numbers[..end.min(numbers.len())].partition_point(|number| *number < limit)
}

#[cfg(test)]
mod tests;
