//! Corrects typos: finds the known words that are most similar to a typed one.

use super::lexicon::{LEXICON, Lexicon};
use quick_cache::sync::Cache;
use std::borrow::Cow;
use std::collections::HashMap;
use std::sync::OnceLock;

/// Minimum length of a word in which one typo is corrected. Too many words differ from "tea" by one
/// letter.
const MIN_ONE_TYPO: usize = 4;
/// Minimum length of an incomplete word in which a typo is corrected.
const MIN_TYPO_IN_BEGINNING: usize = 5;
/// Minimum length of a word in which two typos are corrected.
const MIN_TWO_TYPOS: usize = 7;
/// Cost of a wrong letter.
pub(super) const LETTER: u32 = 10;
/// Cost of a common mistake: "piza", "chiken", "hamburgueza", "spageti".
const LIKELY: u32 = 6;
/// Cost of a word that is written as it sounds: "kapuzino", "elado".
const BY_EAR: u32 = 5;
/// Maximum amount by which a word's edit distance may exceed that of the most similar word. Less
/// similar words are ignored.
pub(crate) const BESIDE: u32 = 3;
/// Maximum number of similar words that are returned.
const KEPT: usize = 4;
/// Maximum length of an ending, as in "hamburguesas" or "tailandesa".
const ENDING: usize = 2;
/// Maximum length of words that are compared.
const LONGEST: usize = 24;
/// Maximum number of typed words whose similar words are cached.
const CACHED: usize = 8_192;

/// Numbers of known words, each with the cost of the correction.
type SimilarWords = Vec<(u32, u32)>;

/// Letters of the known words, by length. They show quickly that most words are not similar to a
/// typed one.
#[derive(Debug, Default)]
pub(super) struct Outlines {
    by_length: [Vec<Outline>; LONGEST + 1],
    /// Number of the first word with each [`sound`].
    by_sound: HashMap<Vec<u8>, u32>,
    /// Similar words of typed ones. One search asks for them several times.
    similar: OnceLock<Cache<String, SimilarWords>>,
}

#[derive(Clone, Copy, Debug)]
struct Outline {
    /// Number of the word in the lexicon.
    word: u32,
    letters: u32,
    first: u8,
}

impl Outlines {
    /// Adds a word with its number in the lexicon, unless its length rules out corrections.
    pub(super) fn add(&mut self, text: &str, word: u32) {
        let letters = text.as_bytes();
        if (MIN_ONE_TYPO..=LONGEST).contains(&letters.len()) {
            let outline = Outline { word, letters: mask(letters), first: letters[0] };
            self.by_length[letters.len()].push(outline);
            self.by_sound.entry(sound(letters)).or_insert(word);
        }
    }
}

/// Known words that a mistyped one may mean, the most likely first, each with the cost of the
/// correction. Empty for a known word.
pub(crate) fn corrections(typed: &str) -> Vec<(&'static str, u32)> {
    let near = if is_known_word(typed) { Vec::new() } else { nearest(&LEXICON, typed) };
    let mistyped = Mistyped::of(typed);
    let with_cost = |(word, of_stem): (u32, u32)| {
        let word = LEXICON.spelled[word as usize].as_str();
        (word, mistyped.as_ref().and_then(|it| it.cost(word)).unwrap_or(of_stem + LETTER))
    };
    near.into_iter().map(with_cost).collect()
}

/// Length and set of letters of a word. They show quickly that most words are not similar to a
/// typed one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Shape {
    letters: u32,
    length: u32,
}

impl Shape {
    pub(crate) fn of(word: &str) -> Self {
        let letters = one_byte_each(word);
        Self { letters: mask(&letters), length: letters.len() as u32 }
    }
}

/// Typed word in any script that is compared with the words of menus.
#[derive(Debug)]
pub(crate) struct Mistyped {
    letters: Vec<u8>,
    sound: Vec<u8>,
    shape: Shape,
    typos: u32,
}

impl Mistyped {
    /// Cost of a correction that also completes the word. It is higher than that of any other.
    const BEGUN: u32 = 4 * LETTER;

    /// `None` if the length of the word rules out corrections.
    pub(crate) fn of(word: &str) -> Option<Self> {
        let letters = one_byte_each(word).into_owned();
        let typos = if letters.len() < MIN_TWO_TYPOS { 1 } else { 2 };
        let (shape, sound) = (Shape::of(word), sound(&letters));
        let is_corrected = (MIN_ONE_TYPO..=LONGEST).contains(&letters.len());
        is_corrected.then_some(Self { letters, sound, shape, typos })
    }

    /// Returns false if [`Self::cost`] need not be asked for a word of this shape.
    pub(crate) fn may_be(&self, other: Shape) -> bool {
        let own = self.shape;
        own.length.abs_diff(other.length) <= self.typos
            && has_at_most(other.letters & !own.letters, self.typos)
            && has_at_most(own.letters & !other.letters, self.typos)
    }

    /// Cost of the correction to a word. `None` if they differ too much.
    pub(crate) fn cost(&self, word: &str) -> Option<u32> {
        let word = Some(one_byte_each(word)).filter(|it| (1..=LONGEST).contains(&it.len()))?;
        if sound(&word) == self.sound {
            return Some(BY_EAR);
        }
        let start = if word[0] == self.letters[0] { 0 } else { LIKELY };
        Some(start + distance(&self.letters, &word, self.typos * LETTER)?)
    }

    /// Cost of the correction to a longer word whose beginning was typed with one typo. `None` if
    /// it was not.
    pub(crate) fn cost_as_beginning(&self, word: &str) -> Option<u32> {
        let (word, length) = (one_byte_each(word), self.letters.len());
        let is_long = (MIN_TYPO_IN_BEGINNING..LONGEST).contains(&length);
        let may_be = is_long && has_at_most(self.shape.letters & !mask(&word), 1);
        let ends = (length - 1..=length + 1).filter(|end| may_be && *end < word.len());
        let costs = ends.filter_map(|end| distance(&self.letters, &word[..end], LETTER));
        costs.min().map(|cost| Self::BEGUN + cost)
    }

    /// Returns whether a correction of this cost leaves the word as complete as it was typed.
    pub(crate) fn is_whole(cost: u32) -> bool {
        cost < Self::BEGUN
    }

    /// Returns whether a word is the typed one in another spelling: it sounds the same, or is long
    /// and has the same letters.
    pub(crate) fn is_spelling_of(&self, word: &str) -> bool {
        let (mut own, mut other) = (self.letters.clone(), one_byte_each(word).into_owned());
        let sounds_alike = sound(&other) == self.sound;
        own.sort_unstable();
        other.sort_unstable();
        sounds_alike || own.len() >= MIN_TWO_TYPOS && own == other
    }
}

/// Converts a word to one byte for each letter. The letters of one alphabet stay distinct.
fn one_byte_each(word: &str) -> Cow<'_, [u8]> {
    let byte = |letter: char| u32::from(letter) as u8 | if letter.is_ascii() { 0 } else { 0x80 };
    if word.is_ascii() { word.as_bytes().into() } else { word.chars().map(byte).collect() }
}

/// Whether a normalised word is part of the name of a concept.
pub(crate) fn is_known_word(word: &str) -> bool {
    LEXICON.words.contains_key(word)
}

/// Cost of correcting a typed word to a known one with the same first letter. Words of three
/// letters count too. `None` if they differ too much.
pub(super) fn typo_cost(typed: &str, known: &str) -> Option<u32> {
    let (typed, known) = (typed.as_bytes(), known.as_bytes());
    let typos = if typed.len() < MIN_TWO_TYPOS { 1 } else { 2 };
    let may_be = [typed, known].iter().all(|it| (MIN_ONE_TYPO - 1..=LONGEST).contains(&it.len()))
        && typed[0] == known[0]
        && typed.len().abs_diff(known.len()) <= typos as usize;
    may_be.then(|| distance(typed, known, typos * LETTER)).flatten()
}

/// Number of typos that the cost of a correction stands for.
pub(crate) fn typos(cost: u32) -> u8 {
    if cost > LETTER { 2 } else { 1 }
}

/// Most similar words, each with the cost of the correction, the lowest first. If there are none,
/// the word is tried without its ending: "burers" becomes "burger".
pub(super) fn nearest(lexicon: &Lexicon, typed: &str) -> Vec<(u32, u32)> {
    let mut stem = typed;
    loop {
        let found = nearest_to(lexicon, stem);
        let shorter = stem.strip_suffix(['a', 'e', 'n', 's']);
        match shorter.filter(|shorter| found.is_empty() && shorter.len() + ENDING >= typed.len()) {
            Some(shorter) => stem = shorter,
            None => return found,
        }
    }
}

fn nearest_to(lexicon: &Lexicon, typed: &str) -> Vec<(u32, u32)> {
    let letters = typed.as_bytes();
    if !typed.is_ascii() || letters.len() < MIN_ONE_TYPO || letters.len() > LONGEST {
        return Vec::new();
    }
    let cache = lexicon.outlines.similar.get_or_init(|| Cache::new(CACHED));
    if let Some(known) = cache.get(typed) {
        return known;
    }
    let typos = if letters.len() < MIN_TWO_TYPOS { 1 } else { 2 };
    let (mask, limit) = (mask(letters), typos * LETTER);
    let mut found: Vec<(u32, u32)> = Vec::new();
    let lengths = letters.len() - typos as usize..=(letters.len() + typos as usize).min(LONGEST);
    for outline in lexicon.outlines.by_length[lengths].iter().flatten() {
        // The first letter is rarely wrong, so a difference there costs as much as another typo.
        let (start, others) = if outline.first == letters[0] { (0, typos) } else { (LIKELY, 1) };
        let may_be = (start == 0 || typos > 1)
            && has_at_most(outline.letters & !mask, others)
            && has_at_most(mask & !outline.letters, others);
        if may_be {
            let word = lexicon.spelled[outline.word as usize].as_bytes();
            let cost = distance(letters, word, limit - start);
            found.extend(cost.map(|cost| (start + cost, outline.word)));
        }
    }
    if let Some(word) = lexicon.outlines.by_sound.get(&sound(letters)) {
        found.retain(|(_, other)| other != word);
        found.push((BY_EAR, *word));
    }
    found.sort_unstable();
    let best = found.first().map_or(0, |(cost, _)| *cost);
    found.retain(|(cost, _)| *cost <= best + BESIDE);
    found.truncate(KEPT);
    let found = Vec::from_iter(found.iter().map(|&(cost, word)| (word, cost)));
    cache.insert(typed.to_owned(), found.clone());
    found
}

/// Reduces a word to its sounds, so that spellings which sound alike in Spanish, Portuguese or
/// German are equal: "ceviche" and "sebiche", "pollo" and "poyo".
fn sound(mut letters: &[u8]) -> Vec<u8> {
    let mut sounds = Vec::with_capacity(letters.len());
    loop {
        let (heard, length) = match letters {
            [] => return sounds,
            [b's', b'c', b'h', ..] => (Some(b'x'), 3),
            [b'c' | b's', b'h', ..] => (Some(b'x'), 2),
            [b'p', b'h', ..] => (Some(b'f'), 2),
            [b'l', b'l', b'a' | b'o', ..] => (Some(b'i'), 2),
            [b'q', b'u', ..] => (Some(b'k'), 2),
            [b'c', b'c', ..] | [b'h', ..] => (None, 1),
            [b'c', b'e' | b'i', ..] | [b'z', ..] => (Some(b's'), 1),
            [b'c' | b'q', ..] => (Some(b'k'), 1),
            [b'g', b'e' | b'i', ..] => (Some(b'j'), 1),
            [b'n', b'b' | b'p', ..] => (Some(b'm'), 1),
            [b'v', ..] => (Some(b'b'), 1),
            [b'y', ..] => (Some(b'i'), 1),
            [letter, ..] => (Some(*letter), 1),
        };
        if let Some(heard) = heard.filter(|heard| sounds.last() != Some(heard)) {
            sounds.push(heard);
        }
        letters = &letters[length..];
    }
}

/// Set of letters in a word, as bits. It excludes most words before the slow comparison.
const fn mask(mut letters: &[u8]) -> u32 {
    let mut bits = 0;
    while let [letter, rest @ ..] = letters {
        bits |= 1_u32 << (*letter & 31);
        letters = rest;
    }
    bits
}

/// Returns whether a set has at most one bit or, if `count` is higher, at most two.
fn has_at_most(bits: u32, count: u32) -> bool {
    let rest = bits & bits.wrapping_sub(1);
    rest == 0 || count > 1 && rest.is_power_of_two()
}

/// Cost of turning one word into the other by wrong, missing, additional and swapped letters.
/// `None` if it exceeds the limit.
fn distance(from: &[u8], to: &[u8], limit: u32) -> Option<u32> {
    let mut rows = [[0_u32; LONGEST + 1]; 3];
    for column in 1..=to.len() {
        rows[0][column] = rows[0][column - 1] + extra(to, column - 1);
    }
    for line in 1..=from.len() {
        let [before, last, now] = [(line + 1) % 3, (line + 2) % 3, line % 3];
        rows[now][0] = rows[last][0] + extra(from, line - 1);
        for column in 1..=to.len() {
            let (a, b) = (from[line - 1], to[column - 1]);
            let mut cost = rows[last][column - 1] + wrong(a, b);
            cost = cost.min(rows[last][column] + extra(from, line - 1));
            cost = cost.min(rows[now][column - 1] + extra(to, column - 1));
            if line > 1 && column > 1 && a == to[column - 2] && b == from[line - 2] && a != b {
                cost = cost.min(rows[before][column - 2] + LETTER - 2);
            }
            rows[now][column] = cost;
        }
        // A swap skips one row, so two rows in a row must be above the limit.
        if [last, now].iter().all(|row| rows[*row][..=to.len()].iter().all(|cost| *cost > limit)) {
            return None;
        }
    }
    Some(rows[from.len() % 3][to.len()]).filter(|cost| *cost <= limit)
}

/// Cost of a letter that only one of the words has. It is lower for doubled and silent letters.
fn extra(word: &[u8], at: usize) -> u32 {
    let doubles = at > 0 && word[at - 1] == word[at] || word.get(at + 1) == Some(&word[at]);
    if doubles || matches!(word[at], b'h' | b'u') { LIKELY } else { LETTER }
}

fn wrong(a: u8, b: u8) -> u32 {
    /// Groups of letters that sound alike, each as a set of [`mask`].
    const ALIKE: [u32; 8] = [
        mask(b"aeiou"),
        mask(b"bvw"),
        mask(b"ckq"),
        mask(b"sz"),
        mask(b"iy"),
        mask(b"gj"),
        mask(b"mn"),
        mask(b"dt"),
    ];
    let both = mask(&[a, b]);
    if a == b {
        0
    } else if ALIKE.iter().any(|group| group & both == both) {
        LIKELY + 1
    } else {
        LETTER
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typo_is_corrected_to_intended_word() {
        for (typed, meant) in [
            ("piza", "pizza"),
            ("shushi", "sushi"),
            ("hamburgesa", "hamburguesa"),
            ("spaghtti", "spaghetti"),
            ("schnizel", "schnitzel"),
            ("brokkolli", "brokkoli"),
            ("feijoda", "feijoada"),
            ("tirmaisu", "tiramisu"),
            ("lasanga", "lasagna"),
            ("kapuzino", "cappuccino"),
            ("elado", "helado"),
            ("poyo", "pollo"),
        ] {
            let found = nearest(&LEXICON, typed);
            let words: Vec<_> =
                found.iter().map(|(word, _)| &LEXICON.spelled[*word as usize]).collect();
            assert!(words.iter().any(|word| *word == meant), "{typed}: {words:?}");
        }
    }

    #[test]
    fn short_or_unknown_word_is_not_corrected() {
        for typed in ["", "tae", "xqzwvk", "ラーメン屋", "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"] {
            assert!(nearest(&LEXICON, typed).is_empty(), "{typed}");
        }
    }
}
