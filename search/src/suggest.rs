//! Suggests phrases for the typed text: dishes, restaurants and cuisines.
//!
//! A sorted list contains every phrase from each of its first words on. The matches of the typed
//! text are one range of this list. A tree of maxima finds the best phrases of a range without
//! visiting all of them. This matters for the first letter, which matches a tenth of the city.

use crate::doc::{MAX_DISHES, MAX_NAME_LETTERS, RestaurantDoc};
use crate::query::Worth;
use crate::text::indexed;
use std::cmp::Reverse;
use std::collections::{BTreeSet, BinaryHeap, HashMap};
use std::ops::Range;

/// Maximum number of suggestions.
pub const MAX_SUGGESTIONS: usize = 20;
/// Number of a phrase's first words at which the typed text may begin to match it.
const MAX_STARTS: usize = 4;
/// Number of phrases that are checked for each requested suggestion, because some belong only to
/// hidden restaurants.
const LOOKED_AT: usize = 32;
/// Number of restaurants with a suggested phrase that are checked to find one that is open now.
/// After that many, one that opens later is enough.
const ASKED: usize = 64;
/// Factor for the rank of phrases that begin with the typed text, compared with phrases in which a
/// later word begins with it.
const FIRST_WORD_FACTOR: u32 = 4;
/// Minimum length of a text in which one typo is corrected, if nothing begins with it as typed. In
/// a text of this length the first letter must be right.
const MIN_TYPO_LETTERS: usize = 3;
/// Maximum number of letters that are tried at one position of a mistyped text.
const MAX_OTHER_LETTERS: usize = 64;

/// Kind of a phrase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PhraseKind {
    /// Name of a dish. Several restaurants may use it.
    Dish,
    /// Name of one or more restaurants.
    Restaurant,
    /// Cuisine.
    Cuisine,
}

/// Phrase that completes the typed text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    /// Text as on the menu.
    pub text: String,
    /// Kind of the phrase.
    pub kind: PhraseKind,
    /// Number of restaurants with this phrase.
    pub restaurants: u32,
}

/// Phrases of a city for suggestions, in the changeable form that the writer of the index keeps.
#[derive(Debug, Default)]
pub(crate) struct PhraseBook {
    phrases: Vec<Phrase>,
    by_text: HashMap<(PhraseKind, String), u32>,
    /// Numbers of each restaurant's phrases, with those of their dishes.
    by_restaurant: HashMap<u32, Vec<(u32, Option<u32>)>>,
}

#[derive(Debug)]
struct Phrase {
    kind: PhraseKind,
    /// Normalised text.
    text: String,
    /// Text on the first menu that contains the phrase.
    shown: String,
    sources: BTreeSet<Source>,
}

/// Number of a restaurant with a phrase, and that of the dish if the phrase is its title.
type Source = (u32, Option<u32>);

impl PhraseBook {
    pub(crate) fn replace(&mut self, restaurant: &RestaurantDoc) {
        let of = restaurant.number;
        self.remove(of);
        self.add((of, None), PhraseKind::Restaurant, &restaurant.name);
        for cuisine in &restaurant.cuisines {
            self.add((of, None), PhraseKind::Cuisine, &cuisine.replace('_', " "));
        }
        for dish in restaurant.dishes.iter().take(MAX_DISHES) {
            for name in dish.name.lines() {
                self.add((of, Some(dish.number)), PhraseKind::Dish, name);
            }
        }
    }

    /// Removes the phrases of a restaurant, by its number.
    pub(crate) fn remove(&mut self, number: u32) {
        for (phrase, dish) in self.by_restaurant.remove(&number).unwrap_or_default() {
            self.phrases[phrase as usize].sources.remove(&(number, dish));
        }
    }

    fn add(&mut self, (restaurant, dish): Source, kind: PhraseKind, shown: &str) {
        let text = indexed(shown, MAX_NAME_LETTERS);
        if text.is_empty() {
            return;
        }
        let next = self.phrases.len() as u32;
        let number = *self.by_text.entry((kind, text.clone())).or_insert(next);
        if number == next {
            let shown = shown.trim().to_owned();
            self.phrases.push(Phrase { kind, text, shown, sources: BTreeSet::new() });
        }
        self.phrases[number as usize].sources.insert((restaurant, dish));
        self.by_restaurant.entry(restaurant).or_default().push((number, dish));
    }

    /// Creates the sorted list of all phrases that at least one restaurant has.
    pub(crate) fn phrases(&self) -> Phrases {
        let mut entries = Vec::new();
        let mut starts = Vec::new();
        for phrase in self.phrases.iter().filter(|phrase| !phrase.sources.is_empty()) {
            let sources: Vec<Source> = phrase.sources.iter().copied().collect();
            let entry = Entry {
                kind: phrase.kind,
                text: phrase.text.clone(),
                shown: phrase.shown.clone(),
                restaurants: sources.chunk_by(|one, next| one.0 == next.0).count() as u32,
                sources,
            };
            let number = entries.len() as u32;
            let words = entry.text.match_indices(' ').map(|(space, _)| space + 1);
            for at in std::iter::once(0).chain(words).take(MAX_STARTS) {
                starts.push(Start { phrase: number, at: at as u32 });
            }
            entries.push(entry);
        }
        starts.sort_by(|a, b| a.text(&entries).cmp(b.text(&entries)));
        let ranks = starts.iter().map(|start| start.rank(&entries)).collect();
        Phrases { ranks: Maxima::new(ranks), entries, starts }
    }
}

/// Phrases of a city for readers, sorted.
#[derive(Debug, Default)]
pub(crate) struct Phrases {
    entries: Vec<Entry>,
    starts: Vec<Start>,
    ranks: Maxima,
}

#[derive(Debug)]
struct Entry {
    kind: PhraseKind,
    text: String,
    shown: String,
    /// Number of restaurants that have this phrase.
    restaurants: u32,
    sources: Vec<Source>,
}

/// Position in a phrase at which one of its words begins. Typed text can match from there on.
#[derive(Clone, Copy, Debug)]
struct Start {
    phrase: u32,
    at: u32,
}

impl Start {
    fn text(self, entries: &[Entry]) -> &str {
        &entries[self.phrase as usize].text[self.at as usize..]
    }

    fn rank(self, entries: &[Entry]) -> u32 {
        let restaurants = entries[self.phrase as usize].restaurants;
        if self.at == 0 { restaurants.saturating_mul(FIRST_WORD_FACTOR) } else { restaurants }
    }
}

impl Phrases {
    pub(crate) fn suggest(
        &self,
        words: &[String],
        limit: usize,
        worth: &dyn Fn(u32, Option<u32>) -> Worth,
    ) -> Vec<Suggestion> {
        let limit = limit.min(MAX_SUGGESTIONS);
        let typed = words.join(" ");
        if limit == 0 || typed.is_empty() {
            return Vec::new();
        }
        let as_typed = self.beginning(0..self.starts.len(), &typed);
        let found = self.best(std::iter::once(as_typed), limit, worth);
        if found.is_empty() && typed.chars().count() >= MIN_TYPO_LETTERS {
            return self.best(self.with_one_typo(&typed).into_iter(), limit, worth);
        }
        found
    }

    /// Returns the part of a range of the list that begins with a text.
    fn beginning(&self, within: Range<usize>, text: &str) -> Range<usize> {
        let starts = &self.starts[within.clone()];
        let from = starts.partition_point(|start| start.text(&self.entries) < text);
        let many =
            starts[from..].partition_point(|start| start.text(&self.entries).starts_with(text));
        within.start + from..within.start + from + many
    }

    /// Returns the ranges of the list that begin with the typed text if one letter is added,
    /// removed or replaced, or two are swapped.
    fn with_one_typo(&self, typed: &str) -> Vec<Range<usize>> {
        let (mut ranges, mut same) = (Vec::new(), 0..self.starts.len());
        let keeps_first = typed.chars().count() == MIN_TYPO_LETTERS;
        for (at, letter) in typed.char_indices().skip(usize::from(keeps_first)) {
            let (head, tail) = (&typed[..at], &typed[at + letter.len_utf8()..]);
            same = self.beginning(same, head);
            ranges.push(self.beginning(same.clone(), &format!("{head}{tail}")));
            if let Some(next) = tail.chars().next() {
                let swapped = format!("{head}{next}{letter}{}", &tail[next.len_utf8()..]);
                ranges.push(self.beginning(same.clone(), &swapped));
            }
            // Visits each letter that follows the head in some phrase.
            let mut from = same.start;
            for _ in 0..MAX_OTHER_LETTERS {
                let others = &self.starts[from..same.end];
                let ended = others.partition_point(|start| start.text(&self.entries).len() == at);
                let text = others.get(ended).map(|start| start.text(&self.entries));
                let Some(other) = text.and_then(|text| text[at..].chars().next()) else { break };
                let group = self.beginning(from..same.end, &format!("{head}{other}"));
                ranges.push(self.beginning(group.clone(), &format!("{head}{other}{tail}")));
                ranges.push(self.beginning(group.clone(), &format!("{head}{other}{letter}{tail}")));
                from = group.end;
            }
        }
        ranges.retain(|range| !range.is_empty());
        ranges
    }

    /// Returns the most common phrases in some ranges of the list, those of open restaurants first.
    fn best(
        &self,
        ranges: impl Iterator<Item = Range<usize>>,
        limit: usize,
        worth: &dyn Fn(u32, Option<u32>) -> Worth,
    ) -> Vec<Suggestion> {
        let mut seen = BTreeSet::new();
        let best = self.ranks.best(ranges).filter_map(|place| {
            let phrase = self.starts[place].phrase;
            // A phrase appears once for each of its matching words.
            seen.insert(phrase).then_some(&self.entries[phrase as usize])
        });
        let (mut now, mut later) = (Vec::new(), Vec::new());
        for entry in best.take(limit * LOOKED_AT) {
            match entry.worth(worth) {
                Worth::Now(_) => now.push(entry),
                Worth::Later(_) => later.push(entry),
                // The phrase would have no results.
                Worth::Nothing => {}
            }
            if now.len() == limit {
                break;
            }
        }
        now.extend(later);
        now.truncate(limit);
        now.into_iter().map(Entry::suggestion).collect()
    }
}

impl Entry {
    /// Best availability among the restaurants with this phrase.
    fn worth(&self, worth: &dyn Fn(u32, Option<u32>) -> Worth) -> Worth {
        let mut best = Worth::Nothing;
        for (asked, (restaurant, dish)) in self.sources.iter().enumerate() {
            match worth(*restaurant, *dish) {
                now @ Worth::Now(_) => return now,
                later @ Worth::Later(_) => best = later,
                Worth::Nothing => {}
            }
            if asked >= ASKED && best != Worth::Nothing {
                break;
            }
        }
        best
    }

    fn suggestion(&self) -> Suggestion {
        Suggestion { text: self.shown.clone(), kind: self.kind, restaurants: self.restaurants }
    }
}

/// Tree that finds the highest rank in any range of the list of phrases.
#[derive(Debug, Default)]
struct Maxima {
    len: usize,
    /// Full binary tree. The leaves start at `len`, and each inner node has the higher of its two
    /// children. A node consists of the rank and the position in the list. Of equal ranks, the
    /// lower position wins.
    tree: Vec<(u32, Reverse<usize>)>,
}

impl Maxima {
    fn new(ranks: Vec<u32>) -> Self {
        let len = ranks.len();
        let nothing = (0, Reverse(usize::MAX));
        let mut tree = vec![nothing; len];
        tree.extend(ranks.into_iter().enumerate().map(|(place, rank)| (rank, Reverse(place))));
        for node in (1..len).rev() {
            tree[node] = tree[2 * node].max(tree[2 * node + 1]);
        }
        Self { len, tree }
    }

    /// Highest rank in a range. The range must not be empty.
    fn highest(&self, range: Range<usize>) -> Option<(u32, Reverse<usize>)> {
        let (mut low, mut high) = (range.start + self.len, range.end + self.len);
        let mut best = None;
        while low < high {
            if low % 2 == 1 {
                best = best.max(Some(self.tree[low]));
                low += 1;
            }
            if high % 2 == 1 {
                high -= 1;
                best = best.max(Some(self.tree[high]));
            }
            (low, high) = (low / 2, high / 2);
        }
        best
    }

    /// Returns the positions in some ranges of the sorted phrases, the most common phrase first.
    fn best(&self, within: impl Iterator<Item = Range<usize>>) -> impl Iterator<Item = usize> {
        let mut ranges = BinaryHeap::new();
        let push = |ranges: &mut BinaryHeap<_>, range: Range<usize>| {
            if let Some(highest) = self.highest(range.clone()) {
                ranges.push((highest, range.start, range.end));
            }
        };
        for range in within {
            push(&mut ranges, range);
        }
        std::iter::from_fn(move || {
            let ((_, Reverse(place)), start, end) = ranges.pop()?;
            push(&mut ranges, start..place);
            push(&mut ranges, place + 1..end);
            Some(place)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn positions_in_range_are_returned_by_descending_rank(
            ranks in prop::collection::vec(0u32..9, 0..60), cut in (0usize..60, 0usize..60),
        ) {
            let (from, to) = (cut.0.min(ranks.len()), cut.1.min(ranks.len()));
            let range = from.min(to)..from.max(to);
            let mut expected: Vec<usize> = range.clone().collect();
            expected.sort_by_key(|place| (Reverse(ranks[*place]), *place));
            let maxima = Maxima::new(ranks);
            prop_assert_eq!(maxima.best(std::iter::once(range)).collect::<Vec<_>>(), expected);
        }
    }
}
