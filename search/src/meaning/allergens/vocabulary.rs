//! Words of `search/meaning/allergens.toml`, together with the ingredients of the lexicon.
//!
//! Dishes of the lexicon are left out. Their names are grouped for finding similar food, so a corn
//! tortilla would have the gluten of bread.

use crate::meaning::concept::Concept;
use crate::meaning::data::Kind;
use crate::meaning::language::{Languages, first_forms, singulars, without_umlauts};
use crate::meaning::lexicon::LEXICON;
use crate::meaning::tokens::{Before, Token, tokens};
use domain::menu::{Allergen, Diet};
use serde::Deserialize;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::LazyLock;

/// Length from which every word also counts inside a longer one.
const LONG_WORD: usize = 7;
/// Number of first letters by which the parts of compound words are looked up.
const STEM_KEY: usize = 4;

/// Set of allergens with one bit for each.
pub(super) type Bits = u16;

pub(super) const fn bit(allergen: Allergen) -> Bits {
    1 << allergen as u16
}

/// Phrases of a list in the data file, each as its normalised words, by their first word.
#[derive(Debug, Default, Deserialize)]
#[serde(from = "String")]
pub(super) struct PhraseList(HashMap<String, Vec<Vec<String>>>);

impl From<String> for PhraseList {
    fn from(list: String) -> Self {
        let mut all = Self::default();
        for phrase in list.split(',') {
            let words: Vec<_> = tokens(phrase, usize::MAX).into_iter().map(|it| it.text).collect();
            if let Some(first) = words.first() {
                all.0.entry(first.clone()).or_default().push(words);
            }
        }
        all
    }
}

impl PhraseList {
    /// End of the longest phrase that starts at a token. `None` if none starts there.
    pub(super) fn end(&self, tokens: &[Token], at: usize) -> Option<usize> {
        let follows = |(word, at): (&String, usize)| {
            tokens.get(at).is_some_and(|it| it.text == *word && it.before == Before::Nothing)
        };
        let phrases = self.0.get(&tokens.get(at)?.text)?.iter();
        let found = phrases.filter(|words| words.iter().zip(at..).skip(1).all(follows));
        found.map(|words| at + words.len()).max()
    }

    fn has(&self, word: &str) -> bool {
        self.0.contains_key(word)
    }

    fn phrases(&self) -> impl Iterator<Item = &Vec<String>> {
        self.0.values().flatten()
    }
}

/// Contents of the data file, which explains each list.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WordFile {
    harmless: PhraseList,
    stems: PhraseList,
    allergens: BTreeMap<Allergen, AllergenWords>,
    only: BTreeMap<String, PhraseList>,
    substitutes: Vec<Substitute>,
    diets: BTreeMap<Diet, PhraseList>,
    grammar: MenuGrammar,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct AllergenWords {
    names: PhraseList,
    words: PhraseList,
    #[serde(default)]
    usual: PhraseList,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Substitute {
    foods: PhraseList,
    made_of: PhraseList,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct MenuGrammar {
    of: PhraseList,
    pub(super) without: PhraseList,
    pub(super) free_from: PhraseList,
    pub(super) between: PhraseList,
    pub(super) free: PhraseList,
    pub(super) not_free: PhraseList,
    pub(super) nor: PhraseList,
    pub(super) share_free: PhraseList,
    pub(super) with: PhraseList,
    pub(super) doubts: PhraseList,
    pub(super) choices: PhraseList,
    pub(super) plain: PhraseList,
}

/// Meaning of a word or phrase. The default is that of a harmless word.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct WordSense {
    /// Allergens that the food contains.
    pub(super) contains: Bits,
    /// Allergens that the food contains unless it is a special version, as gluten in bread.
    pub(super) usual: Bits,
    /// Allergens whose own name this is. "No nuts" says more than "no walnuts".
    pub(super) name_of: Bits,
    /// Diet that the word states.
    pub(super) diet: Option<Diet>,
    /// Diet that the word states if it is negated.
    pub(super) diet_without: Option<Diet>,
    /// Language in which the word has this meaning. `None` for all.
    only: Option<Languages>,
}

pub(super) struct Vocabulary {
    /// Further words and meaning of each phrase, by its first word.
    phrases: HashMap<String, Vec<(Vec<String>, WordSense)>>,
    /// Parts of compound words by their first letters, the longest first.
    stems: HashMap<String, Vec<String>>,
    substitutes: Vec<Substitute>,
    pub(super) allergens: Vec<Allergen>,
    pub(super) grammar: MenuGrammar,
}

pub(super) static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(|| {
    let file = toml::from_str(include_str!("../../../meaning/allergens.toml"));
    Vocabulary::new(file.expect("a test reads search/meaning/allergens.toml"))
});

impl WordFile {
    fn senses(&self) -> BTreeMap<Vec<String>, WordSense> {
        let mut all: BTreeMap<Vec<String>, WordSense> = BTreeMap::new();
        let mut change = |list: &PhraseList, change: &dyn Fn(&mut WordSense)| {
            for words in list.phrases() {
                let words = words.iter().filter(|word| !self.grammar.of.has(word));
                change(all.entry(words.cloned().collect()).or_default());
            }
        };
        change(&self.harmless, &|_| ());
        for (allergen, lists) in &self.allergens {
            let own = bit(*allergen);
            change(&lists.names, &|it| it.name_of |= own);
            change(&lists.names, &|it| it.contains |= own);
            change(&lists.words, &|it| it.contains |= own);
            change(&lists.usual, &|it| it.usual |= own);
        }
        for (diet, list) in &self.diets {
            change(list, &|it| it.diet = Some(*diet));
        }
        for (allergen, diet) in
            [(Allergen::Gluten, Diet::GlutenFree), (Allergen::Milk, Diet::LactoseFree)]
        {
            change(&self.allergens[&allergen].names, &|it| it.diet_without = Some(diet));
        }
        for concept in Concept::all().filter(|it| it.kind() == Kind::Ingredient) {
            let contains = LEXICON.brings(concept.0).fold(0, |all, it| all | bit(it));
            let diet_without = concept.record().without.and_then(|wish| Concept(wish).diet());
            let sense = WordSense { contains, diet_without, ..WordSense::default() };
            for name in concept.words().filter(|_| contains != 0) {
                let singular = name.strip_suffix('s').filter(|it| it.len() >= LONG_WORD);
                for name in singular.into_iter().chain([name]) {
                    all.entry(name.split(' ').map(str::to_owned).collect()).or_insert(sense);
                }
            }
        }
        for (tag, list) in &self.only {
            for words in list.phrases() {
                all.entry(words.clone()).or_default().only = Some(Languages::of(&[tag]));
            }
        }
        all
    }
}

impl Vocabulary {
    fn new(file: WordFile) -> Self {
        let mut phrases: HashMap<_, Vec<_>> = HashMap::new();
        let sources = file.substitutes.iter().flat_map(|it| it.made_of.phrases());
        let listed = [&file.stems, &file.harmless, &file.grammar.free];
        let listed = listed.into_iter().flat_map(PhraseList::phrases);
        let listed = listed.chain(sources.filter(|words| words[0].len() >= LONG_WORD));
        let mut parts: BTreeSet<_> =
            listed.filter(|words| words.len() == 1).map(|words| words[0].clone()).collect();
        for (mut words, sense) in file.senses() {
            let first = words.remove(0);
            if words.is_empty() && first.len() >= LONG_WORD && sense.diet.is_none() {
                parts.insert(first.clone());
            }
            phrases.entry(first).or_default().push((words, sense));
        }
        let mut stems: HashMap<String, Vec<String>> = HashMap::new();
        for part in parts {
            let key = part.get(..STEM_KEY).expect("a stem has at least four letters");
            stems.entry(key.to_owned()).or_default().push(part);
        }
        stems.values_mut().for_each(|all| all.sort_by_key(|stem| Reverse(stem.len())));
        let allergens = file.allergens.into_keys().collect();
        Self { phrases, stems, allergens, substitutes: file.substitutes, grammar: file.grammar }
    }

    /// Splits a text into words, and compound words into their parts.
    pub(super) fn tokens(&self, text: &str) -> Vec<Token> {
        let mut all = Vec::new();
        for token in tokens(text, usize::MAX) {
            let Some(parts) = self.parts(&token.text) else {
                all.push(token);
                continue;
            };
            let mut before = token.before;
            for text in parts {
                let before = std::mem::replace(&mut before, Before::Nothing);
                all.push(Token { text, before, number: None, word: token.word });
            }
        }
        all
    }

    fn knows(&self, word: &str) -> bool {
        forms(word).iter().any(|form| self.phrases.contains_key(form))
    }

    /// Parts of a compound word. `None` if the word is known as a whole, or no part of it is.
    fn parts(&self, word: &str) -> Option<Vec<String>> {
        if word.len() <= STEM_KEY || !word.is_ascii() || self.knows(word) {
            return None;
        }
        if let Some(food) = word.strip_suffix("less").filter(|food| self.knows(food)) {
            return Some(vec![food.to_owned(), "free".to_owned()]);
        }
        let spellings = without_umlauts(word).into_iter().chain([word.to_owned()]);
        let (known, parts) = spellings.map(|it| self.split(&it)).max_by_key(|(known, _)| *known)?;
        (known > 0).then_some(parts)
    }

    /// Cuts the longest stems out of a word. Returns the number of their letters, and all parts.
    fn split(&self, word: &str) -> (usize, Vec<String>) {
        let (mut parts, mut known, mut rest, mut at) = (Vec::new(), 0, 0, 0);
        while let Some(key) = word.get(at..at + STEM_KEY) {
            let mut stems = self.stems.get(key).into_iter().flatten();
            // "Frei" negates only at the end: not in "Eierfreitag".
            let fits = |stem: &&String| match word[at..].strip_prefix(stem.as_str()) {
                Some(after) => after.is_empty() || !self.grammar.free.has(stem),
                None => false,
            };
            let Some(stem) = stems.find(fits) else {
                at += 1;
                continue;
            };
            // A single letter only joins two parts: "Krabbensalat".
            parts.extend((at > rest + 1).then(|| word[rest..at].to_owned()));
            parts.push(stem.clone());
            known += stem.len();
            at += stem.len();
            rest = at;
        }
        parts.extend((word.len() > rest + 1).then(|| word[rest..].to_owned()));
        (known, parts)
    }

    /// End and meaning of the longest phrase that starts at a token. `None` if none starts there.
    pub(super) fn find(
        &self,
        tokens: &[Token],
        at: usize,
        language: Languages,
    ) -> Option<(usize, WordSense)> {
        let mut best: Option<(usize, WordSense)> = None;
        let mut consider = |form: &str, only_diets: bool| {
            for (rest, sense) in self.phrases.get(form).into_iter().flatten() {
                let counts = sense.only.is_none_or(|only| only.shares(language))
                    && (!only_diets || sense.diet.is_some());
                let end = rest.iter().try_fold(at + 1, |next, word| {
                    let next = self.next_word(tokens, next)?;
                    forms(&tokens[next].text).contains(word).then_some(next + 1)
                });
                if counts && end > best.map(|(end, _)| end) {
                    best = end.map(|end| (end, *sense));
                }
            }
        };
        forms(&tokens[at].text).iter().for_each(|form| consider(form, false));
        // Diets are adjectives. Such endings would turn a burrito into butter, and Vegas into veg.
        first_forms(&tokens[at].text, |form, _| {
            if form.len() > STEM_KEY {
                consider(form, true);
            }
        });
        best.filter(|(end, _)| *end > at + 1 || !self.is_substitute(tokens, at))
    }

    /// Position of the next word other than "of". `None` if punctuation comes first.
    fn next_word(&self, tokens: &[Token], from: usize) -> Option<usize> {
        let mut joined =
            (from..tokens.len()).take_while(|at| tokens[*at].before == Before::Nothing);
        joined.find(|at| !self.grammar.of.has(&tokens[*at].text))
    }

    /// Returns whether a food is made of something else, as in "oat milk" or "leche de coco".
    fn is_substitute(&self, tokens: &[Token], at: usize) -> bool {
        let before = at.checked_sub(1).filter(|_| tokens[at].before == Before::Nothing);
        let after = self.next_word(tokens, at + 1).filter(|next| *next == at + 2);
        self.substitutes.iter().filter(|it| it.foods.has(&tokens[at].text)).any(|it| {
            let is_source = |word: &String| it.made_of.has(word);
            before.is_some_and(|at| is_source(&tokens[at].text))
                || after.is_some_and(|at| forms(&tokens[at].text).iter().any(is_source))
        })
    }
}

/// Returns a word, and its forms without a plural ending, "ue" for "ü" or a footnote number.
fn forms(word: &str) -> Vec<String> {
    let mut all = vec![word.to_owned()];
    let letters = word.trim_matches(|it: char| it.is_ascii_digit());
    all.extend((letters != word).then(|| letters.to_owned()));
    all.extend(without_umlauts(letters));
    singulars(letters, |form, _| all.push(form.to_owned()));
    all
}
