//! Lexicon of all data files: the concepts, their relations, and a tree of the words that name
//! them.

use super::data::{self, Condition, Entry, Kind};
use super::grammar::{Small, Words};
use super::language::{Languages, singulars};
use super::nearest::Outlines;
use super::tokens::tokens;
use domain::menu::Allergen;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::LazyLock;

/// Maximum number of words in the name of a concept.
const NAME_WORDS: usize = 8;
/// Weight with which a dish gets the cuisine of its kind as a concept, such as Italian for a pizza.
const ITS_CUISINE: f32 = 0.8;
/// Weight with which a dish gets a meal that suits its kind as a concept, such as breakfast.
const ITS_MEAL: f32 = 0.8;
/// Weight of an ingredient among the concepts of a dish, if that kind of dish always contains it.
const ITS_INGREDIENT: f32 = 0.5;

#[derive(Debug)]
pub(super) struct Record {
    pub(super) name: String,
    pub(super) kind: Kind,
    /// All names, normalised.
    pub(super) words: Vec<String>,
    /// Title of the concept in each language, as shown to users.
    pub(super) titles: BTreeMap<&'static str, String>,
    /// The concept itself, and all its families, cuisines, meals and ingredients. Each has a value
    /// from 0 to 1.
    pub(super) reach: Vec<(u16, f32)>,
    /// Families to which the concept belongs directly.
    pub(super) parents: Vec<u16>,
    pub(super) ingredients: Vec<u16>,
    /// Concepts that stand in for this one if nobody sells it, the closest first.
    pub(super) like: Vec<u16>,
    /// Cuisines in `reach`, without the concept itself.
    pub(super) cuisines: Vec<u16>,
    /// Families, cuisines, meals and ingredients that the concept's entry in the data files lists
    /// directly.
    own: Vec<(u16, f32)>,
    pub(super) asked: Option<Condition>,
    pub(super) allergen: Option<Allergen>,
    /// Allergen that the concept is, and those that it contains.
    pub(super) brings: BTreeSet<Allergen>,
    pub(super) without: Option<u16>,
    pub(super) main_dishes: bool,
}

/// End of a name in the tree: the concept, and the languages of the name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct End {
    pub(super) concept: u16,
    pub(super) languages: Languages,
}

/// Node in the tree of names.
#[derive(Debug, Default)]
pub(super) struct Node {
    pub(super) next: Vec<u32>,
    pub(super) ends: Vec<End>,
}

#[derive(Debug)]
pub(super) struct Lexicon {
    pub(super) records: Vec<Record>,
    names: HashMap<String, u16>,
    /// Concepts by `cuisine=` value.
    values: HashMap<String, u16>,
    pub(super) words: HashMap<String, u32>,
    /// Singulars of plurals in the data files: "rollito" for "rollitos".
    pub(super) singulars: HashMap<String, (u32, Languages)>,
    /// Spelling of each word, by its number.
    pub(super) spelled: Vec<String>,
    /// Numbers of all words in alphabetical order.
    pub(super) sorted: Vec<u32>,
    /// Letters of all words, for finding those that are similar to a typed one.
    pub(super) outlines: Outlines,
    /// Languages of each word.
    pub(super) languages: Vec<Languages>,
    /// Whether a word exists only because this module has joined two others, as in "hotdogbun".
    pub(super) joined: Vec<bool>,
    /// Whether the word names food or a drink.
    is_thing: Vec<bool>,
    pub(super) nodes: Vec<Node>,
    /// Next node in the tree of names. The key is the current node and the next word.
    ways: HashMap<(u32, u32), u32>,
    pub(super) small: Words,
    pub(super) said: data::Phrases,
}

/// Lexicon of this program. It cannot fail in a release, because a test reads the files.
pub(super) static LEXICON: LazyLock<Lexicon> =
    LazyLock::new(|| Lexicon::read().expect("the files in search/meaning are right"));

impl Lexicon {
    pub(super) fn read() -> Result<Self, String> {
        let grammar = data::grammar()?;
        let mut lexicon = Self {
            records: Vec::new(),
            names: HashMap::new(),
            values: HashMap::new(),
            words: HashMap::new(),
            singulars: HashMap::new(),
            spelled: Vec::new(),
            sorted: Vec::new(),
            outlines: Outlines::default(),
            languages: Vec::new(),
            joined: Vec::new(),
            is_thing: Vec::new(),
            nodes: vec![Node::default()],
            ways: HashMap::new(),
            small: Words::new(&grammar)?,
            said: grammar.said,
        };
        let mut entries = Vec::new();
        for (file, kind, text) in data::files() {
            for (name, entry) in data::entries(file, text)? {
                let number = u16::try_from(entries.len()).map_err(|error| error.to_string())?;
                if lexicon.names.insert(name.clone(), number).is_some() {
                    return Err(format!("search/meaning/{file}: there is another [{name}]"));
                }
                entries.push((file, kind, name, entry));
            }
        }
        for (file, kind, name, entry) in &entries {
            let record = lexicon.record(*kind, name, entry);
            let record =
                record.map_err(|problem| format!("search/meaning/{file}: [{name}] {problem}"))?;
            lexicon.records.push(record);
        }
        for number in 0..lexicon.records.len() {
            lexicon.close(number);
        }
        for (number, (_, kind, name, entry)) in entries.iter().enumerate() {
            lexicon.add_names(number as u16, *kind, name, entry);
        }
        // Wishes are left out, because filters are never guessed: "vega" must not become "vegan".
        let things = lexicon.spelled.iter().enumerate();
        for (number, word) in things.filter(|(number, _)| lexicon.is_thing[*number]) {
            let of_word = lexicon.languages[number];
            singulars(word, |form, languages| {
                if languages.shares(of_word) && !lexicon.words.contains_key(form) {
                    let one = (number as u32, languages.both(of_word));
                    lexicon.singulars.entry(form.to_owned()).or_insert(one);
                }
            });
        }
        lexicon.sorted = (0..lexicon.spelled.len() as u32).collect();
        let spelled = &lexicon.spelled;
        lexicon.sorted.sort_by_key(|word| &spelled[*word as usize]);
        Ok(lexicon)
    }

    pub(super) fn named(&self, name: &str) -> Option<u16> {
        self.names.get(name).copied()
    }

    /// Concept of a `cuisine=` value. `None` if the value is unknown.
    pub(super) fn of_value(&self, value: &str) -> Option<u16> {
        let value = value.trim().to_lowercase().replace([' ', '-'], "_");
        self.values.get(&value).or_else(|| self.names.get(&value)).copied()
    }

    fn list(&self, names: &str) -> Result<Vec<u16>, String> {
        let one =
            |name| self.named(name).ok_or_else(|| format!("names `{name}`, which is nowhere"));
        names.split_whitespace().map(one).collect()
    }

    fn record(&self, kind: Kind, name: &str, entry: &Entry) -> Result<Record, String> {
        let mut titles = BTreeMap::new();
        for (tag, _, words) in spoken(entry) {
            let [shared, own] = [entry.any.as_str(), words].map(first_word);
            // The first shared word of "beer" may be a brand, but that of "pizza" is its name.
            let is_name = |word: &&str| name.contains(&crate::normalise(word).replace(' ', "_"));
            let title = shared.filter(is_name).or(own).or_else(|| first_word(&entry.en)).or(shared);
            titles.extend(title.map(|title| (tag, title.to_owned())));
        }
        let mut own = Vec::new();
        for (list, worth) in [
            (&entry.is, 1.0),
            (&entry.of, ITS_CUISINE),
            (&entry.at, ITS_MEAL),
            (&entry.with, ITS_INGREDIENT),
        ] {
            own.extend(self.list(list)?.into_iter().map(|concept| (concept, worth)));
        }
        let mut brings: BTreeSet<_> = data::allergens(&entry.contains)?.into_iter().collect();
        brings.extend(entry.allergen);
        Ok(Record {
            name: name.to_owned(),
            kind,
            words: Vec::new(),
            titles,
            reach: Vec::new(),
            parents: self.list(&entry.is)?,
            ingredients: self.list(&entry.with)?,
            like: self.list(&entry.like)?,
            cuisines: Vec::new(),
            own,
            asked: entry.filter,
            allergen: entry.allergen,
            brings,
            without: self.list(&entry.without)?.first().copied(),
            main_dishes: entry.main_dishes,
        })
    }

    /// Collects everything that a concept inherits from its families.
    fn close(&mut self, number: usize) {
        let mut reach: BTreeMap<u16, f32> = BTreeMap::new();
        let mut open = vec![(number as u16, 1.0_f32)];
        while let Some((concept, worth)) = open.pop() {
            let known = reach.entry(concept).or_insert(0.0);
            if *known < worth {
                *known = worth;
                let own = &self.records[concept as usize].own;
                open.extend(own.iter().map(|(next, its)| (*next, worth.min(*its))));
            }
        }
        let is_cuisine = |concept: &u16| {
            *concept as usize != number && self.records[*concept as usize].kind == Kind::Cuisine
        };
        let cuisines = reach.keys().copied().filter(is_cuisine).collect();
        self.records[number].cuisines = cuisines;
        self.records[number].reach = reach.into_iter().collect();
    }

    /// Allergens that a concept contains.
    pub(super) fn brings(&self, concept: u16) -> impl Iterator<Item = Allergen> {
        let reach = self.records[concept as usize].reach.iter();
        reach.flat_map(move |(concept, _)| self.records[*concept as usize].brings.iter().copied())
    }

    /// Next node in the tree of names after a word. `None` if no name continues with it.
    pub(super) fn after(&self, node: usize, word: u32) -> Option<usize> {
        self.ways.get(&(node as u32, word)).map(|node| *node as usize)
    }

    fn add_names(&mut self, concept: u16, kind: Kind, name: &str, entry: &Entry) {
        self.values.entry(name.to_owned()).or_insert(concept);
        for value in entry.also.split(',').map(str::trim).filter(|value| !value.is_empty()) {
            self.values.entry(value.replace('-', "_")).or_insert(concept);
        }
        let any = ("", Languages::ALL, entry.any.as_str());
        for (_, languages, phrases) in std::iter::once(any).chain(spoken(entry)) {
            for phrase in phrases.split(',') {
                self.add_name(End { concept, languages }, kind, phrase);
            }
        }
    }

    fn add_name(&mut self, end: End, kind: Kind, phrase: &str) {
        let mut tokens = tokens(phrase, NAME_WORDS);
        // Small words may be left out or differ. But names such as "to go" and "para llevar"
        // consist of them, and "pão de ló" is more than "pão".
        let is_small = |token: &_| {
            let roles = [Small::Link, Small::With, Small::And];
            roles.iter().any(|role| self.small.is(token, *role))
        };
        if kind != Kind::Wish && tokens.iter().filter(|token| !is_small(token)).count() > 1 {
            tokens.retain(|token| !is_small(token));
        }
        let name: Vec<&str> = tokens.iter().map(|token| token.text.as_str()).collect();
        let (name, names) = (name.join(" "), &mut self.records[end.concept as usize].words);
        if !name.is_empty() && !names.contains(&name) {
            names.push(name);
        }
        let languages = end.languages;
        let words = tokens.iter().map(|token| self.word(&token.text, languages, false));
        let words: Vec<u32> = words.collect();
        for word in &words {
            self.is_thing[*word as usize] |= kind != Kind::Wish;
        }
        self.add_path(&words, end);
        if let [first, second] = tokens.as_slice() {
            let joined = self.word(&format!("{}{}", first.text, second.text), languages, true);
            self.add_path(&[joined], end);
        }
    }

    fn word(&mut self, text: &str, languages: Languages, joined: bool) -> u32 {
        if let Some(known) = self.words.get(text).copied() {
            self.languages[known as usize].0 |= languages.0;
            self.joined[known as usize] &= joined;
            return known;
        }
        let number = self.spelled.len() as u32;
        self.spelled.push(text.to_owned());
        self.outlines.add(text, number);
        self.languages.push(languages);
        self.joined.push(joined);
        self.is_thing.push(false);
        self.words.insert(text.to_owned(), number);
        number
    }

    fn add_path(&mut self, words: &[u32], end: End) {
        if words.is_empty() {
            return;
        }
        let mut node = 0;
        for word in words {
            let new = self.nodes.len() as u32;
            let next = *self.ways.entry((node, *word)).or_insert(new);
            if next == new {
                self.nodes[node as usize].next.push(new);
                self.nodes.push(Node::default());
            }
            node = next;
        }
        let ends = &mut self.nodes[node as usize].ends;
        match ends.iter_mut().find(|known| known.concept == end.concept) {
            Some(known) => known.languages.0 |= end.languages.0,
            None => ends.push(end),
        }
    }
}

/// First of the words in a list. `None` if the list is empty or begins with an emoji.
fn first_word(words: &str) -> Option<&str> {
    words.split(',').next().map(str::trim).filter(|word| word.contains(char::is_alphanumeric))
}

fn spoken(entry: &Entry) -> [(&'static str, Languages, &str); 6] {
    [
        ("en", Languages::EN, entry.en.as_str()),
        ("de", Languages::DE, entry.de.as_str()),
        ("es", Languages::ES, entry.es.as_str()),
        ("pt", Languages::PT, entry.pt.as_str()),
        ("fr", Languages::FR, entry.fr.as_str()),
        ("it", Languages::IT, entry.it.as_str()),
    ]
}
