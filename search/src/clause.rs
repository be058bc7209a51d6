//! Conditions on the words of documents, with their scores.
//!
//! Matches are found first, with one bit for each document, and only they are scored. The unions of
//! Tantivy score every document of every word, which takes several times as long.

use crate::bits::Bits;
use crate::postings::Postings;
use std::cmp::Ordering;

/// Score of a document that does not match.
const NO_MATCH: f32 = f32::NEG_INFINITY;

/// Condition that gives a score to each document that meets it.
#[derive(Clone, Debug)]
pub(crate) enum Clause<'a> {
    /// One word in a field. Its score is this factor, and higher in a short text.
    Word(&'a Postings, f32),
    /// One word in a field, with this score for all its documents.
    Has(&'a Postings, f32),
    /// All matches get the same score.
    Fixed(Box<Self>, f32),
    /// All must match, and their scores are added. Nothing matches an empty list.
    All(Vec<Self>),
    /// One must match, and the best score counts.
    Any(Vec<Self>),
}

/// Whole query of a text index.
#[derive(Debug, Default)]
pub(crate) struct Conditions<'a> {
    /// Clauses that a document must all match in order to have the meaning of the text.
    pub(crate) required: Vec<Clause<'a>>,
    /// Clauses that a document must all match in order to have every word of the text itself.
    pub(crate) literal: Vec<Clause<'a>>,
    /// Clauses for the words of the text that no document needs, such as "large".
    pub(crate) fillers: Vec<Clause<'a>>,
    /// Whether `literal` counts only together with these words.
    pub(crate) needs_fillers: bool,
    /// Clauses that only add to the score.
    pub(crate) bonuses: Vec<Clause<'a>>,
    pub(crate) excluded: Vec<Clause<'a>>,
    /// Whether concepts decide the scores, so that a low one marks a weak match.
    pub(crate) has_concepts: bool,
    /// Whether the text names a dish, which a document may only mention.
    pub(crate) names_dish: bool,
}

impl<'a> Conditions<'a> {
    /// Creates a query for a whole name, whose matches have every word.
    pub(crate) fn of_name(clause: Clause<'a>) -> Self {
        let [required, literal, fillers] = [(); 3].map(|()| vec![clause.clone()]);
        Self { required, literal, fillers, ..Self::default() }
    }

    /// Returns the documents of an index of this size that have the meaning of the text, those that
    /// have its words, and those that have its fillers too.
    pub(crate) fn matching(&self, size: usize) -> [Bits; 3] {
        let mut excluded = Bits::default();
        self.excluded.iter().for_each(|clause| clause.set(size, &mut excluded));
        let [meant, literal, mut whole] =
            [&self.required, &self.literal, &self.fillers].map(|it| {
                let mut bits = all_bits(it, size);
                bits.remove(&excluded);
                bits
            });
        // A text without terms has only fillers, which must not bring a drink in place of food.
        whole.keep(if self.literal.is_empty() { &meant } else { &literal });
        [meant, if self.needs_fillers { whole.clone() } else { literal }, whole]
    }

    /// Returns the score of each of these matching documents.
    pub(crate) fn scores(&self, documents: &[u32]) -> Vec<f32> {
        let mut sums = vec![0.0; documents.len()];
        for clause in self.required.iter().chain(&self.bonuses) {
            clause.add_to(&mut sums, 0.0, documents);
        }
        sums
    }
}

impl Clause<'_> {
    /// Gives all matches the same score.
    pub(crate) fn scored(self, score: f32) -> Self {
        match self {
            Self::Word(postings, _) | Self::Has(postings, _) => Self::Has(postings, score),
            Self::Fixed(clause, _) => Self::Fixed(clause, score),
            Self::All(_) | Self::Any(_) => Self::Fixed(Box::new(self), score),
        }
    }

    /// Returns the matching documents of an index of this size.
    pub(crate) fn bits(&self, size: usize) -> Bits {
        let mut bits = Bits::default();
        self.set(size, &mut bits);
        bits
    }

    /// Adds each matching document to a set.
    fn set(&self, size: usize, bits: &mut Bits) {
        match self {
            Self::Word(postings, _) | Self::Has(postings, _) => match &postings.bits {
                Some(common) => bits.add(common),
                None => bits.insert(size, &postings.documents),
            },
            Self::Fixed(clause, _) => clause.set(size, bits),
            Self::Any(clauses) => clauses.iter().for_each(|clause| clause.set(size, bits)),
            Self::All(clauses) => bits.add(&all_bits(clauses, size)),
        }
    }

    /// Adds each document's score to its sum, or `otherwise` if it does not match.
    fn add_to(&self, sums: &mut [f32], otherwise: f32, documents: &[u32]) {
        let mut best = vec![NO_MATCH; documents.len()];
        self.raise(&mut best, documents);
        for (sum, best) in sums.iter_mut().zip(best) {
            *sum += if best > NO_MATCH { best } else { otherwise };
        }
    }

    /// Raises the score of each of these documents to that of its best way to match.
    fn raise(&self, best: &mut [f32], documents: &[u32]) {
        let mut found = |place: usize, score: f32| best[place] = best[place].max(score);
        match self {
            Self::Word(postings, factor) => {
                in_both(documents, &postings.documents, |place, own| {
                    found(place, factor * postings.scores[own]);
                })
            }
            Self::Has(Postings { bits: Some(bits), .. }, score) => {
                for (place, document) in documents.iter().enumerate() {
                    found(place, if bits.has(*document) { *score } else { NO_MATCH });
                }
            }
            Self::Has(postings, score) => {
                in_both(documents, &postings.documents, |place, _| found(place, *score));
            }
            Self::Fixed(clause, score) => {
                let mut own = vec![NO_MATCH; documents.len()];
                clause.raise(&mut own, documents);
                let matching = own.into_iter().enumerate().filter(|(_, own)| *own > NO_MATCH);
                matching.for_each(|(place, _)| found(place, *score));
            }
            Self::Any(clauses) => clauses.iter().for_each(|it| it.raise(best, documents)),
            Self::All(clauses) if clauses.is_empty() => {}
            Self::All(clauses) => {
                let mut sums = vec![0.0; documents.len()];
                clauses.iter().for_each(|it| it.add_to(&mut sums, NO_MATCH, documents));
                sums.into_iter().enumerate().for_each(|(place, sum)| found(place, sum));
            }
        }
    }
}

/// Returns the documents that match all clauses.
fn all_bits(clauses: &[Clause<'_>], size: usize) -> Bits {
    let Some((first, others)) = clauses.split_first() else { return Bits::default() };
    let mut kept = first.bits(size);
    for clause in others {
        if kept.is_empty() {
            break;
        }
        kept.keep(&clause.bits(size));
    }
    kept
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
