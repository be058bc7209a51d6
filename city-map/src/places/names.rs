//! Finds the names of streets and places in a typed address.
//!
//! A name is a run of tokens. Its words may be shortened, joined, split, left out or in another
//! order. Each difference has a [cost](super::cost).

use super::cost;
use super::tokens::{Gap, Token, bits, split};
use super::vocabulary::{Role, Vocabulary, with_two_letters};
use crate::gazetteer::GazetteerEntry;
use crate::word_index::WordIndex;
use std::cmp::Reverse;
use std::ops::Range;

/// Minimum length of words in which typing errors are corrected. Too many words are similar to
/// "sol".
const SLIP_LETTERS: usize = 4;
/// Minimum length of words in which two typing errors are corrected, without the type of street.
const TWO_SLIPS_LETTERS: usize = 8;
/// Maximum number of names that are compared with the text in detail.
const LOOKED_AT: usize = 200;
/// Maximum number of words that are found when written as one.
const JOINED: usize = 3;

/// One name of a street or place. Its words are sorted into sets of bits.
#[derive(Debug, Default)]
struct IndexedName {
    entry: usize,
    is_other: bool,
    fillers: u32,
    types: u32,
    titles: u32,
    /// All other words. They tell one street from another.
    telling: u32,
    numbers: u32,
}

/// A word of a name, or several written as one.
#[derive(Debug)]
struct NamePiece {
    name: usize,
    words: u32,
    /// Number of bytes before its last word. A typed beginning must be longer.
    head: usize,
}

/// Typed tokens, and words of the index that they can mean.
struct Spelling {
    tokens: Range<usize>,
    bytes: usize,
    keys: Range<usize>,
    cost: u32,
}

/// A name that was found in the text.
#[derive(Clone, Debug)]
pub(super) struct NameMatch {
    pub(super) entry: usize,
    pub(super) tokens: Range<usize>,
    pub(super) cost: u32,
    pub(super) slips: u32,
    /// Whether all words were typed, apart from fillers and titles.
    pub(super) is_whole: bool,
    /// Whether more was typed than "street" or a number.
    pub(super) is_telling: bool,
}

/// Index of all names of a map.
#[derive(Debug)]
pub(super) struct NameIndex {
    names: Vec<IndexedName>,
    pieces: Vec<NamePiece>,
    keys: WordIndex,
}

impl NameIndex {
    pub(super) fn new(entries: &[GazetteerEntry], vocabulary: &Vocabulary) -> Self {
        let (mut names, mut pieces, mut keys) = (Vec::new(), Vec::new(), Vec::new());
        for (entry, GazetteerEntry { name, others, .. }) in entries.iter().enumerate() {
            // Bilingual towns write "Rue Haute - Hoogstraat".
            let halves = name.split(" - ").flat_map(|half| half.split(" / "));
            let others = halves.chain(others.split(';')).filter(|it| it != name && !it.is_empty());
            let texts = std::iter::once(name.as_str()).chain(others);
            let texts = texts.flat_map(|text| [Some(text.to_owned()), with_two_letters(text)]);
            for (place, text) in texts.flatten().enumerate() {
                let words = split(&text, vocabulary);
                for run in runs(&words) {
                    let key = joined(&words[run.clone()]);
                    let head = key.len() - words[run.end - 1].text.len();
                    pieces.push(NamePiece { name: names.len(), words: bits(run), head });
                    keys.push(key);
                }
                names.push(IndexedName { entry, is_other: place > 0, ..IndexedName::of(&words) });
            }
        }
        Self { names, pieces, keys: WordIndex::of((0..).zip(keys.iter().map(String::as_str))) }
    }

    /// Finds names in a text. If there are too many, those of the entries with the fewest `metres`.
    pub(super) fn find(
        &self,
        typed: &[Token],
        vocabulary: &Vocabulary,
        slips: bool,
        metres: impl Fn(usize) -> u32,
    ) -> Vec<NameMatch> {
        let spellings: Vec<_> =
            runs(typed).flat_map(|run| self.spellings(typed, run, vocabulary, slips)).collect();
        let chosen = self.likely_names(&spellings, metres);
        let mut places = vec![usize::MAX; self.names.len()];
        chosen.iter().enumerate().for_each(|(place, name)| places[*name] = place);
        let mut links = vec![Vec::new(); chosen.len()];
        self.each_piece(&spellings, |spelling, piece| {
            if let Some(links) = links.get_mut(places[piece.name]) {
                links.push((spelling, piece.words));
            }
        });
        let mut found = Vec::new();
        for (name, links) in chosen.into_iter().zip(links) {
            let starts = links.chunk_by(|one, next| one.0.tokens.start == next.0.tokens.start);
            let read = |start| self.names[name].read(typed, start, &links);
            found.extend(starts.map(|same| read(same[0].0.tokens.start)));
        }
        // "Rua de" is the beginning of a name only at the end of the text.
        found.retain(|name| name.is_telling || name.tokens.end == typed.len());
        found.retain(|name| name.tokens.len() > 1 || !is_house_letter(typed, name.tokens.start));
        found
    }

    fn each_piece<'a>(&self, all: &'a [Spelling], mut visit: impl FnMut(&'a Spelling, &NamePiece)) {
        for spelling in all {
            for number in self.keys.numbers(spelling.keys.clone()) {
                let piece = &self.pieces[*number as usize];
                if piece.head < spelling.bytes {
                    visit(spelling, piece);
                }
            }
        }
    }

    /// Selects the names of which most was typed.
    fn likely_names(&self, spellings: &[Spelling], metres: impl Fn(usize) -> u32) -> Vec<usize> {
        // For each name: words that were typed completely, words that were begun, and their tokens.
        let (mut seen, mut found) = (vec![[0_u32; 3]; self.names.len()], Vec::new());
        self.each_piece(spellings, |spelling, piece| {
            let [exact, begun, tokens] = &mut seen[piece.name];
            if *tokens == 0 {
                found.push(piece.name);
            }
            *tokens |= bits(spelling.tokens.clone());
            if spelling.cost <= cost::FORM {
                *exact |= piece.words;
            }
            if spelling.cost <= cost::FORM || spelling.bytes > 2 {
                *begun |= piece.words;
            }
        });
        if found.len() <= LOOKED_AT {
            return found;
        }
        let rank = |number: usize| {
            let (name, [exact, begun, tokens]) = (&self.names[number], seen[number]);
            let worth = |words: u32| {
                2 * (words & name.telling).count_ones() + 4 * u32::from(name.telling & !words == 0)
            };
            (Reverse(worth(exact) + worth(begun) + tokens.count_ones()), metres(name.entry), number)
        };
        let mut ranked: Vec<_> = found.into_iter().map(rank).collect();
        ranked.select_nth_unstable(LOOKED_AT).0.iter().map(|(_, _, name)| *name).collect()
    }

    /// Lists the words of the index that a run of tokens can mean.
    fn spellings(
        &self,
        typed: &[Token],
        run: Range<usize>,
        vocabulary: &Vocabulary,
        slips: bool,
    ) -> Vec<Spelling> {
        let (words, next) = (&typed[run.clone()], typed.get(run.end));
        let (text, last) = (joined(words), &typed[run.end - 1]);
        let mut all = Vec::new();
        let mut add = |keys: Range<usize>, bytes: usize, cost: u32| {
            let cost = if words.len() > 1 { cost.max(cost::FORM) } else { cost };
            all.push(Spelling { tokens: run.clone(), bytes, keys, cost });
        };
        add(self.keys.exactly(&text), text.len(), 0);
        // A number is incomplete only where no house can be meant, as in "Straße des 1".
        if let [.., before, _] = typed
            && (before.is(Role::Filler) || (before.is(Role::Street) && typed.len() == 2))
            && last.number.is_some()
            && next.is_none()
        {
            add(self.keys.begin_with(&text), text.len(), cost::BEGINNING);
        }
        // The "n" of "n 12" is not "north", and the 2 of "Rua Dom João 2" is not "II".
        let is_sign = last.is(Role::Sign) && next.is_some_and(|it| it.number.is_some());
        let goes_on = next.is_some_and(|it| it.gap == Gap::Space && !it.is_indoors());
        if (is_sign && !next.is_some_and(|it| it.is_ordinal))
            || (last.number.is_some() && !last.is_ordinal && !goes_on)
        {
            return all;
        }
        for form in vocabulary.forms(&text).iter().chain(&vocabulary.compound_forms(&text)) {
            add(self.keys.exactly(form), form.len(), cost::FORM);
        }
        let is_filler = last.is(Role::Filler) && !last.has_dot && next.is_some();
        if last.number.is_some() || is_filler {
            return all;
        }
        add(self.keys.begin_with(&text), text.len(), cost::BEGINNING);
        if slips && words.len() == 1 && last.has_dot && !last.is(Role::Street) {
            for key in self.keys.contracted_to(&text) {
                add(key..key + 1, 1, cost::SLIP);
            }
        }
        let is_long = words.iter().all(|word| word.text.len() > 2);
        if slips && is_long && text.chars().count() >= SLIP_LETTERS {
            for key in self.misspelled(words, vocabulary) {
                add(key..key + 1, text.len() - 1, cost::SLIP);
            }
        }
        all
    }

    /// Lists the words of the index that differ from these joined words by a typing error, or else
    /// by two.
    fn misspelled(&self, words: &[Token], vocabulary: &Vocabulary) -> Vec<usize> {
        let text = joined(words);
        let mut keys = self.keys.nearly(&text, 1);
        let has_type = matches!(words, [_, last] if last.is(Role::Street));
        if !keys.is_empty() || (words.len() > 1 && !has_type) {
            return keys;
        }
        // Short forms with an error are the beginning of too many words.
        let mut forms = if has_type { vocabulary.compound_forms(&text) } else { Vec::new() };
        forms.retain(|form| form.len() > words[0].text.len() + SLIP_LETTERS);
        keys.extend(forms.iter().flat_map(|form| self.keys.nearly(form, 1)));
        if keys.is_empty() && vocabulary.stem_letters(&words[0].text) >= TWO_SLIPS_LETTERS {
            return self.keys.nearly(&text, 2);
        }
        keys
    }
}

/// Checks for the letter of a house number, as in "Lindenstr. 3 a". It begins no name.
fn is_house_letter(typed: &[Token], at: usize) -> bool {
    let [.., number, letter] = &typed[..=at] else { return false };
    let is_attached = letter.gap == Gap::Joined || number.gap != Gap::Comma;
    number.number.is_some() && letter.is_letter() && letter.text.is_ascii() && is_attached
}

impl IndexedName {
    fn of(words: &[Token]) -> Self {
        let mut name = Self::default();
        for (place, word) in words.iter().enumerate() {
            let set = match word {
                // "Avenue A"
                _ if word.is_letter() && !word.has_dot && place + 1 == words.len() => {
                    &mut name.telling
                }
                _ if word.is(Role::Filler) => &mut name.fillers,
                _ if word.is(Role::Street) => &mut name.types,
                _ if word.is(Role::Title) => &mut name.titles,
                _ => &mut name.telling,
            };
            *set |= 1 << place;
            name.numbers |= u32::from(word.number.is_some()) << place;
        }
        // "Rua do Campo"
        if name.telling == 0 {
            let is_first = words.len() > 1 && words[0].is(Role::Street);
            name.telling = bits(usize::from(is_first)..words.len());
            if name.telling & !name.fillers != 0 {
                name.telling &= !name.fillers;
            }
        }
        name
    }

    /// Whether `words` may be typed after `used`. Only numbers must keep their place in a name.
    fn may_follow(&self, used: u32, words: u32) -> bool {
        let fixed = if words & self.numbers != 0 { !self.fillers } else { self.numbers };
        used & words == 0 && (words & !self.fillers == 0 || used & fixed < words)
    }

    /// Reads as much of the name as possible, from the token `start` on. Each link is a spelling
    /// with the words of this name that it means.
    fn read(&self, typed: &[Token], start: usize, links: &[(&Spelling, u32)]) -> NameMatch {
        let (mut at, mut end, mut used, mut slips, mut skipped) = (start, start, 0, 0, 0);
        let mut sum = if self.is_other { cost::OTHER_NAME } else { 0 };
        while let Some(token) = typed.get(at) {
            let is_apart = at > start && token.gap == Gap::Comma;
            let fitting = links.iter().filter(|(it, words)| {
                it.tokens.start == at && self.may_follow(used, *words) && !(is_apart && it.cost > 0)
            });
            let best = fitting.min_by_key(|(it, words)| {
                (it.cost.min(cost::BEGINNING), Reverse(it.tokens.end), it.cost, *words)
            });
            if let Some((spelling, words)) = best {
                sum += spelling.cost.max(cost::FORM * u32::from(words.count_ones() > 1));
                sum += std::mem::take(&mut skipped) + cost::APART * u32::from(is_apart);
                slips += u32::from(spelling.cost == cost::SLIP);
                used |= words;
                (at, end) = (spelling.tokens.end, spelling.tokens.end);
            } else if !is_apart && (token.is(Role::Filler) || token.is(Role::Title)) {
                skipped += if token.is(Role::Filler) { cost::FORM } else { cost::TITLE };
                at += 1;
            } else {
                break;
            }
        }
        let lacks = |words: u32| u32::from(words & !used != 0);
        sum += lacks(self.fillers) * cost::FORM + lacks(self.titles) * cost::TITLE;
        sum += lacks(self.types) * cost::NO_TYPE + lacks(self.telling) * cost::INCOMPLETE;
        let is_whole = lacks(self.types | self.telling) == 0;
        let is_telling = is_whole || used & self.telling & !self.numbers != 0;
        NameMatch { entry: self.entry, tokens: start..end, cost: sum, slips, is_whole, is_telling }
    }
}

/// Lists each token, and each run of words that could be written as one.
fn runs(tokens: &[Token]) -> impl Iterator<Item = Range<usize>> {
    (0..tokens.len()).flat_map(move |start| {
        let joins = |pair: &&[Token]| {
            pair[1].gap != Gap::Comma && pair.iter().all(|token| token.number.is_none())
        };
        let more = tokens[start..].windows(2).take(JOINED - 1).take_while(joins).count();
        (0..=more).map(move |more| start..start + 1 + more)
    })
}

fn joined(words: &[Token]) -> String {
    words.iter().map(|word| word.text.as_str()).collect()
}
