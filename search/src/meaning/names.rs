//! Finds names of concepts in a text: exact, inflected, joined, incomplete or with typos.

use super::grammar::Small;
use super::language::{Languages, diminutives, first_forms, without_umlauts};
use super::lexicon::{End, Lexicon};
use super::nearest::{nearest, typos};
use super::tokens::{Before, Token};

/// Kind of match between a typed word and a known one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum How {
    /// The word was typed completely, possibly in an inflected form.
    Written,
    /// Only the beginning of the word was typed.
    Begun,
    /// The word was typed with this number of typos.
    Mistyped(u8),
}

/// Weight of an inflected word, compared with an exact match.
const BENT: f32 = 0.97;
/// Weight of a word of which only the beginning was typed.
const BEGUN: f32 = 0.7;
/// Weight of a word that was typed with one typo.
const ONE_TYPO: f32 = 0.5;
/// Weight of a word that was typed with two typos.
const TWO_TYPOS: f32 = 0.3;
/// Factor for the weight of a correction that is not the most likely one: "dinner" for "dönner".
const LESS_LIKELY: f32 = 0.6;

/// Concept that a text names, and the position of the name.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Name {
    pub(super) concept: u16,
    pub(super) from: usize,
    pub(super) to: usize,
    pub(super) how: How,
    /// Probability that the text means this concept, up to 1.
    pub(super) worth: f32,
    pub(super) languages: Languages,
    /// Whether the name matches letter by letter.
    pub(super) exact: bool,
}

/// Known word that one or two words of the text may mean.
#[derive(Clone, Copy, Debug)]
struct Step {
    word: u32,
    tokens: usize,
    how: How,
    worth: f32,
    languages: Languages,
    exact: bool,
}

/// Maximum number of known words that complete one typed prefix.
const MAX_BEGUN: usize = 40;
/// Minimum length of a prefix. Shorter ones match too many words.
const MIN_BEGUN: usize = 2;
/// Maximum length of a known word that is also tried as the beginning of a longer one, such as
/// "ham" for "hamburger".
const MAX_KNOWN_BEGUN: usize = 4;
/// Minimum length of two joined words. "Te a" must not become a word.
const MIN_JOINED: usize = 6;

/// Whether a typed word may be incomplete or contain typos.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Guess {
    Yes,
    No,
}

pub(super) struct Names<'a> {
    lexicon: &'static Lexicon,
    tokens: &'a [Token],
    guess: Guess,
    steps: Vec<Vec<Step>>,
}

impl<'a> Names<'a> {
    pub(super) fn new(lexicon: &'static Lexicon, tokens: &'a [Token], guess: Guess) -> Self {
        let mut names = Self { lexicon, tokens, guess, steps: Vec::with_capacity(tokens.len()) };
        for at in 0..tokens.len() {
            let steps = names.steps_at(at);
            names.steps.push(steps);
        }
        names
    }

    /// Returns the names of concepts that start at this word of the text.
    pub(super) fn at(&self, from: usize) -> Vec<Name> {
        let mut found = Vec::new();
        let begin = Name {
            concept: 0,
            from,
            to: from,
            how: How::Written,
            worth: 1.0,
            languages: Languages::ALL,
            exact: true,
        };
        self.follow(0, begin, &mut found);
        // "The" is the French word for tea, but it is ignored among other words.
        let is_link = self.tokens.len() > 1
            && self.tokens.get(from).is_some_and(|token| self.lexicon.small.is(token, Small::Link));
        found.retain(|name| !is_link || name.to > from + 1);
        found
    }

    fn follow(&self, node: usize, so_far: Name, found: &mut Vec<Name>) {
        let Name { from, to, .. } = so_far;
        if to > from {
            let ends = &self.lexicon.nodes[node].ends;
            self.end(ends, so_far, found);
            let is_last = to == self.tokens.len();
            let may_go_on = self.guess == Guess::Yes && (so_far.exact || so_far.how == How::Begun);
            if is_last && ends.is_empty() && may_go_on {
                // The text ends within a name: "spring" matches "spring rolls".
                let (how, worth) = (so_far.how.max(How::Begun), so_far.worth * BEGUN);
                for next in &self.lexicon.nodes[node].next {
                    let ends = &self.lexicon.nodes[*next as usize].ends;
                    self.end(ends, Name { how, worth, exact: false, ..so_far }, found);
                }
            }
        }
        let mut at = to;
        while at < self.tokens.len() && (to == from || self.tokens[at].before != Before::Break) {
            for step in &self.steps[at] {
                let languages = so_far.languages.both(step.languages);
                let next = self.lexicon.after(node, step.word);
                if let Some(next) = next.filter(|_| languages.0 != 0) {
                    let how = so_far.how.max(step.how);
                    let exact = so_far.exact && step.exact;
                    let to = at + step.tokens;
                    let worth = so_far.worth * step.worth;
                    let name = Name { to, how, worth, languages, exact, ..so_far };
                    self.follow(next, name, found);
                }
            }
            // Small words within a name may differ: "arroz con marisco" and "arroz de marisco".
            let small = [Small::Link, Small::With, Small::And];
            let is_small = small.iter().any(|role| self.lexicon.small.is(&self.tokens[at], *role));
            if to == from || !is_small {
                break;
            }
            at += 1;
        }
    }

    fn end(&self, ends: &[End], name: Name, found: &mut Vec<Name>) {
        for end in ends.iter().filter(|end| end.languages.shares(name.languages)) {
            let languages = end.languages.both(name.languages);
            found.push(Name { concept: end.concept, languages, ..name });
        }
    }

    fn steps_at(&self, at: usize) -> Vec<Step> {
        let text = self.tokens[at].text.as_str();
        let mut steps = Vec::new();
        self.forms(text, 1, &mut steps);
        if steps.is_empty()
            && let Some(plain) = without_umlauts(text)
        {
            self.forms(&plain, 1, &mut steps);
        }
        let goes_on = self.tokens.get(at + 1).is_some_and(|next| next.word == self.tokens[at].word);
        if steps.is_empty()
            && goes_on
            && let Some(word) = with_final_e(self.lexicon, text)
        {
            self.forms(&word, 1, &mut steps);
        }
        let may_join = |next: &&Token| {
            next.before != Before::Break
                && next.word != self.tokens[at].word
                && text.len() + next.text.len() >= MIN_JOINED
        };
        if let Some(next) = self.tokens.get(at + 1).filter(may_join) {
            self.forms(&format!("{text}{}", next.text), 2, &mut steps);
            // The "e" of "glúten e lactose" is no ending.
            steps.retain(|step| step.tokens == 1 || step.exact || next.text.len() >= MIN_FIRST);
        }
        let is_known = !steps.is_empty() || self.lexicon.small.knows(&self.tokens[at]);
        let is_number = self.tokens[at].number.is_some();
        // A short rest of a compound word resembles too many words.
        let is_rest = at > 0 && self.tokens[at - 1].word == self.tokens[at].word;
        if self.guess == Guess::No || is_number || is_rest && text.len() < MIN_SECOND_ALONE {
            return steps;
        }
        let is_last = at + 1 == self.tokens.len();
        let may_be_begun = is_last && !is_rest && text.len() >= MIN_BEGUN;
        if may_be_begun && (!is_known || text.len() <= MAX_KNOWN_BEGUN) {
            let plain = without_umlauts(text).filter(|_| !is_known);
            self.begun(text, &mut steps);
            plain.iter().for_each(|plain| self.begun(plain, &mut steps));
        }
        if !is_known {
            let mut near = nearest(self.lexicon, text);
            if let Some(plain) = without_umlauts(text).filter(|_| near.is_empty()) {
                near = nearest(self.lexicon, &plain);
            }
            if near.is_empty() {
                diminutives(text, |form, _| near.extend(nearest(self.lexicon, form)));
                near.sort_unstable_by_key(|(word, cost)| (*cost, *word));
            }
            let least = near.first().map_or(0, |(_, cost)| *cost);
            for (word, cost) in near {
                let typos = typos(cost);
                let worth = if typos == 1 { ONE_TYPO } else { TWO_TYPOS };
                let worth = if cost > least { worth * LESS_LIKELY } else { worth };
                // The corrected word may be an inflected one, such as "tailandesa".
                let (how, mut forms) = (How::Mistyped(typos), Vec::new());
                self.forms(&self.lexicon.spelled[word as usize], 1, &mut forms);
                steps
                    .extend(forms.iter().map(|form| self.step(form.word, how, worth * form.worth)));
            }
        }
        steps
    }

    /// Creates a match of one typed word with a known word that is guessed from a prefix or a typo.
    fn step(&self, word: u32, how: How, worth: f32) -> Step {
        Step { word, tokens: 1, how, worth, languages: Languages::ALL, exact: false }
    }

    fn forms(&self, text: &str, tokens: usize, steps: &mut Vec<Step>) {
        let written = |word, languages| {
            let (how, worth) = (How::Written, BENT);
            Step { word, tokens, how, worth, languages, exact: false }
        };
        if let Some(word) = self.lexicon.words.get(text) {
            steps.push(Step { worth: 1.0, exact: true, ..written(*word, Languages::ALL) });
        }
        if let Some((word, languages)) = self.lexicon.singulars.get(text) {
            steps.push(written(*word, *languages));
        }
        first_forms(text, |form, languages| {
            let word = self.lexicon.words.get(form).copied();
            let fits = |word: &u32| self.lexicon.languages[*word as usize].shares(languages);
            steps.extend(word.filter(fits).map(|word| written(word, languages)));
        });
    }

    /// Adds words that begin with a text.
    fn begun(&self, text: &str, steps: &mut Vec<Step>) {
        let sorted = &self.lexicon.sorted;
        let spelled = |word: &u32| self.lexicon.spelled[*word as usize].as_str();
        let from = sorted.partition_point(|word| spelled(word) <= text);
        let words = sorted[from..].iter().take_while(|word| spelled(word).starts_with(text));
        for word in words.filter(|word| !self.lexicon.joined[**word as usize]).take(MAX_BEGUN) {
            // The weight is higher if fewer letters are missing.
            let share = text.len() as f32 / spelled(word).len() as f32;
            steps.push(self.step(*word, How::Begun, BEGUN * (0.5 + share / 2.0)));
        }
    }
}

/// Splits compound words: "Thunfischpizza" is a pizza, and "nussfrei" means free of nuts.
pub(super) fn take_apart(lexicon: &Lexicon, tokens: Vec<Token>, guess: Guess) -> Vec<Token> {
    let mut parts = Vec::with_capacity(tokens.len() + 2);
    for mut token in tokens {
        let start = parts.len();
        // The first part may be a compound word too: "Tomatencremesuppe".
        while let Some(at) = cut(lexicon, &token, guess) {
            let text = token.text.split_off(at);
            parts.insert(start, Token { text, before: Before::Nothing, ..token.clone() });
        }
        parts.insert(start, token);
    }
    parts
}

/// Minimum length of a word that is split.
const MIN_CUT: usize = 6;
const MIN_FIRST: usize = 3;
/// Minimum length of an excluded thing in a compound word: "Ei" in "eifrei".
const MIN_EXCLUDED: usize = 2;
const MIN_SECOND: usize = 4;
/// Words that end compound words although they are shorter than [`MIN_SECOND`]: "Vanilleeis".
const SHORT_NOUNS: [&str; 2] = ["eis", "tee"];
/// Minimum length of the second part of a compound word whose first part is unknown: "pizza" in
/// "Riesenpizza".
const MIN_SECOND_ALONE: usize = 5;
const MIN_FIRST_ALONE: usize = 4;

fn cut(lexicon: &Lexicon, token: &Token, guess: Guess) -> Option<usize> {
    let text = token.text.as_str();
    if !text.is_ascii() || text.len() < MIN_CUT || is_known(lexicon, text) {
        return None;
    }
    if lexicon.small.knows(token) {
        return None;
    }
    let places = MIN_FIRST..=text.len() - MIN_SECOND;
    let whole = (MIN_EXCLUDED..=text.len() - MIN_FIRST).find(|at| {
        let (first, second) = text.split_at(*at);
        let is_free = second.len() >= MIN_SECOND && lexicon.small.has(second, Small::Free);
        let is_short_noun = || SHORT_NOUNS.contains(&second);
        let is_noun = (second.len() >= MIN_SECOND || is_short_noun()) && is_alone(lexicon, second);
        let is_start = |first: &str| is_alone(lexicon, first);
        (is_noun && *at >= MIN_FIRST || is_free)
            && (is_start(first)
                || is_start(first.trim_end_matches(['n', 's']))
                || with_final_e(lexicon, first).is_some_and(|word| is_start(&word)))
    });
    // "Cheesburger" is a typo, not a burger with "chees".
    let is_mistyped = || guess == Guess::Yes && !nearest(lexicon, text).is_empty();
    if whole.is_some() || is_mistyped() {
        return whole;
    }
    let mut seconds = places.clone().filter(|at| text.len() - at >= MIN_SECOND_ALONE);
    // A filter is never guessed from one part of an unknown word.
    let is_food = |part: &str| is_alone(lexicon, part) && !is_filter(lexicon, part);
    let is_noun = |at: usize| {
        let second = &text[at..];
        is_food(second) || at >= MIN_FIRST_ALONE && lexicon.small.has(second, Small::Filler)
    };
    let second = seconds.find(|at| is_noun(*at));
    // If only the first part is known, it counts: "Lachsfilet" is salmon.
    let mut firsts = places.rev().filter(|at| *at >= MIN_FIRST_ALONE);
    let first = second.or_else(|| firsts.find(|at| is_food(&text[..*at])));
    first.or_else(|| cut_incomplete(lexicon, text).filter(|_| guess == Guess::Yes))
}

/// Finds the end of the first part of a German compound word that is still being typed: "Lammcu".
fn cut_incomplete(lexicon: &Lexicon, text: &str) -> Option<usize> {
    let mut places = (MIN_FIRST_ALONE..text.len()).rev().take(MIN_SECOND - 1);
    let is_food = |it| is_german(lexicon, it) && is_alone(lexicon, it) && !is_filter(lexicon, it);
    let at = places.find(|at| is_food(&text[..*at]))?;
    let spelled = |word: &u32| lexicon.spelled[*word as usize].as_str();
    let next = lexicon.sorted.get(lexicon.sorted.partition_point(|word| spelled(word) < text));
    next.is_none_or(|word| !spelled(word).starts_with(text)).then_some(at)
}

/// Returns whether a word by itself, or its base form, names a filter or a sort order.
fn is_filter(lexicon: &Lexicon, text: &str) -> bool {
    let is = |form: &str| {
        let node = lexicon.words.get(form).and_then(|word| lexicon.after(0, *word));
        let mut ends = node.into_iter().flat_map(|node| &lexicon.nodes[node].ends);
        ends.any(|end| lexicon.records[end.concept as usize].asked.is_some())
    };
    let mut filter = is(text);
    first_forms(text, |form, _| filter |= is(form));
    filter
}

/// Returns whether a word is in the lexicon as a German one, and not as an English one.
fn is_german(lexicon: &Lexicon, word: &str) -> bool {
    let languages = lexicon.words.get(word).map(|word| lexicon.languages[*word as usize]);
    languages.is_some_and(|of| of.shares(Languages::DE) && !of.shares(Languages::EN))
}

/// Restores the "e" that German words lose within a compound word: "Erdbeer" in "Erdbeerkuchen".
/// `None` unless that gives a German word, since the "chees" of "cheesburger" is a typo.
fn with_final_e(lexicon: &Lexicon, first: &str) -> Option<String> {
    Some(format!("{first}e")).filter(|word| is_german(lexicon, word))
}

fn is_known(lexicon: &Lexicon, text: &str) -> bool {
    let mut known = lexicon.words.contains_key(text) || lexicon.singulars.contains_key(text);
    first_forms(text, |form, _| known |= lexicon.words.contains_key(form));
    known || without_umlauts(text).is_some_and(|plain| is_known(lexicon, &plain))
}

/// Whether a word by itself names a concept in English or German, the languages whose compound
/// words are split.
fn is_alone(lexicon: &Lexicon, text: &str) -> bool {
    let joins = Languages(Languages::EN.0 | Languages::DE.0);
    let is = |form: &str| {
        let singular = || {
            let long = lexicon.singulars.get(form).filter(|_| form.len() >= MIN_SECOND_ALONE);
            long.map(|(word, _)| word)
        };
        let word = lexicon.words.get(form).or_else(singular);
        let node = word.and_then(|word| lexicon.after(0, *word));
        let ends = node.map(|node| &lexicon.nodes[node].ends);
        ends.is_some_and(|ends| ends.iter().any(|end| end.languages.shares(joins)))
    };
    let mut alone = is(text);
    first_forms(text, |form, of| alone |= of.shares(joins) && text.len() > 4 && is(form));
    alone || without_umlauts(text).is_some_and(|plain| is_alone(lexicon, &plain))
}
