//! Reads one sentence of a menu: the allergens that it names or negates, and the diets that it
//! states. If a sentence can be read in two ways, the allergen counts as named.

use super::vocabulary::{Bits, PhraseList, VOCABULARY, WordSense, bit};
use super::{ANIMAL, Statement, TextKind, absent_in};
use crate::filters::Diets;
use crate::meaning::grammar::Small;
use crate::meaning::language::Languages;
use crate::meaning::lexicon::LEXICON;
use crate::meaning::tokens::{Before, Token};
use domain::menu::{Allergen, Diet};
use std::ops::Range;

/// Maximum distance in words between "vegan" or "gluten free" and the food that it describes.
const NEAR: usize = 6;

/// Known word or phrase in a sentence.
#[derive(Clone, Copy)]
struct Mention {
    from: usize,
    to: usize,
    sense: WordSense,
}

/// Separator between two items of a negated list.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Separator {
    Nor,
    And,
    Comma,
}

pub(super) struct Sentence {
    tokens: Vec<Token>,
    kind: TextKind,
    language: Languages,
    mentions: Vec<Mention>,
    /// Ranges of tokens between punctuation marks.
    clauses: Vec<Range<usize>>,
    /// For each token, whether its clause has words such as "not" or "on request".
    doubted: Vec<bool>,
    /// For each token, whether it is part of a claim such as "no nuts", "egg free" or "vegan".
    claimed: Vec<bool>,
}

impl Sentence {
    pub(super) fn read(text: &str, kind: TextKind, language: Languages) -> Statement {
        let tokens = VOCABULARY.tokens(text);
        let (mut mentions, mut at) = (Vec::new(), 0);
        while at < tokens.len() {
            let found = VOCABULARY.find(&tokens, at, language);
            mentions.extend(found.map(|(to, sense)| Mention { from: at, to, sense }));
            at = found.map_or(at + 1, |(to, _)| to);
        }
        if mentions.is_empty() {
            return Statement::default();
        }
        let (doubted, claimed) = (vec![false; tokens.len()], vec![false; tokens.len()]);
        let clauses = Vec::new();
        let mut sentence = Self { tokens, kind, language, mentions, clauses, doubted, claimed };
        sentence.find_clauses();
        sentence.find_doubts();
        sentence.find_claims();
        sentence.statement()
    }

    fn has(&self, at: usize, list: &PhraseList) -> bool {
        list.end(&self.tokens, at).is_some()
    }

    fn is(&self, at: usize, role: Small) -> bool {
        self.tokens.get(at).is_some_and(|token| LEXICON.small.is(token, role))
    }

    fn before(&self, at: usize) -> Before {
        self.tokens.get(at).map_or(Before::Break, |token| token.before)
    }

    fn is_and(&self, at: usize) -> bool {
        self.before(at) == Before::And || self.is(at, Small::And)
    }

    fn is_with(&self, at: usize) -> bool {
        !self.claimed[at] && (self.is(at, Small::With) || self.has(at, &VOCABULARY.grammar.with))
    }

    fn mention_at(&self, at: usize) -> Option<Mention> {
        self.mentions.binary_search_by_key(&at, |it| it.from).ok().map(|it| self.mentions[it])
    }

    fn find_clauses(&mut self) {
        let mut from = 0;
        for at in 1..=self.tokens.len() {
            // The hyphen of "gluten- und laktosefrei" ends nothing.
            if self.before(at) == Before::Break && !self.is(at, Small::And) {
                self.clauses.push(from..at);
                from = at;
            }
        }
    }

    fn find_doubts(&mut self) {
        let grammar = &VOCABULARY.grammar;
        for clause in self.clauses.clone() {
            let is_heading = clause.start == 0 && self.kind != TextKind::Description;
            let doubts = |at: usize| {
                self.end_of_doubt(at).is_some()
                    || !is_heading && self.has(at, &grammar.choices)
                    || clause.len() == 1 && self.has(at, &grammar.without) && clause.start > 0
            };
            if !clause.clone().any(doubts) {
                continue;
            }
            // A clause without a subject of its own refers to the others: "vegan (on request)".
            let is_bare =
                clause.clone().all(|at| doubts(at) || LEXICON.small.knows(&self.tokens[at]));
            let range = if is_bare { 0..self.tokens.len() } else { clause };
            self.doubted[range].fill(true);
        }
    }

    /// End of a phrase such as "on request". `None` also for the "not" of "does not contain".
    fn end_of_doubt(&self, at: usize) -> Option<usize> {
        let grammar = &VOCABULARY.grammar;
        let end = grammar.doubts.end(&self.tokens, at);
        end.filter(|_| end > grammar.without.end(&self.tokens, at))
    }

    fn find_claims(&mut self) {
        let grammar = &VOCABULARY.grammar;
        for at in 0..self.tokens.len() {
            if self.doubted[at] {
                continue;
            }
            if let Some(next) = grammar.free_from.end(&self.tokens, at) {
                self.negate_list(at, next, true);
            } else if let Some(next) = grammar.without.end(&self.tokens, at)
                && self.before(next) == Before::Nothing
                && !(next == at + 1 && self.is_article(at))
            {
                self.negate_list(at, next, false);
            }
        }
        for (number, Mention { from, to, sense }) in self.mentions.clone().into_iter().enumerate() {
            let is_free = self.before(to) == Before::Nothing
                && self.has(to, &grammar.free)
                && !self.has(to, &grammar.not_free);
            if self.doubted[from] || !is_free && sense.diet.is_none() {
                continue;
            }
            // "Non vegan" and "no gluten free" claim nothing.
            let holds = from == 0 || !(self.claimed[from] && self.claimed[from - 1]);
            self.claimed[from..to + usize::from(is_free)].fill(holds);
            if is_free && holds {
                self.share_free(number);
            }
        }
    }

    /// Returns whether a "no" is the Portuguese "in the", as in "bife no pão".
    fn is_article(&self, at: usize) -> bool {
        let word = LEXICON.words.get(&self.tokens[at + 1].text);
        let node = word.and_then(|word| LEXICON.after(0, *word));
        let names = node.into_iter().flat_map(|node| &LEXICON.nodes[node].ends);
        let of_word = names.map(|name| name.languages.0).reduce(|all, it| all | it);
        let of_word = of_word.map_or(Languages::ALL, Languages);
        self.is(at, Small::Link)
            && of_word.shares(Languages::PT)
            && (self.language == Languages::PT || !of_word.shares(Languages::EN))
    }

    /// Marks the negation at `start` and the things from `at` on that it surely refers to.
    fn negate_list(&mut self, start: usize, mut at: usize, takes_list: bool) {
        let grammar = &VOCABULARY.grammar;
        let (mut separator, mut has_comma, mut all_names) = (Separator::Nor, false, true);
        loop {
            while self.has(at, &grammar.between) && self.before(at + 1) == Before::Nothing {
                at += 1;
            }
            let Some(first) = self.tokens.get(at) else { return };
            let mention = self.mention_at(at);
            let parts = self.tokens[at..].iter().take_while(|it| it.word == first.word).count();
            let end = mention.map_or(0, |it| it.to).max(at + parts);
            let sense = mention.map(|it| it.sense).unwrap_or_default();
            let next = self.separator(end);
            all_names &= sense.name_of != 0 || sense.diet_without.is_some();
            let is_item = all_names && (next.is_some() || separator == Separator::Nor);
            // "Sin gluten y nueces" may be a cake with nuts.
            let is_sure_and = sense.diet_without.is_some()
                || ["and", "und"].contains(&self.tokens[at - 1].text.as_str());
            let is_negated = match separator {
                Separator::Nor => !has_comma || is_item,
                Separator::And => is_item && (takes_list || !has_comma && is_sure_and),
                Separator::Comma => is_item && takes_list,
            };
            if is_negated {
                self.claimed[start..end].fill(true);
            }
            let Some((kind, after)) = next.filter(|_| is_negated || is_item) else { return };
            has_comma |= kind == Separator::Comma;
            (separator, at) = (kind, after);
        }
    }

    /// Separator at a position, and the position after it. `None` if the same item goes on.
    fn separator(&self, at: usize) -> Option<(Separator, usize)> {
        match self.before(at) {
            _ if self.has(at, &VOCABULARY.grammar.nor) => Some((Separator::Nor, at + 1)),
            _ if self.is(at, Small::And) => Some((Separator::And, at + 1)),
            Before::And => Some((Separator::And, at)),
            Before::Break => Some((Separator::Comma, at)),
            Before::Nothing => None,
        }
    }

    /// Extends the "free" after a mention to the list before it: "egg, nut and dairy free".
    fn share_free(&mut self, last: usize) {
        let Mention { from: end, to: free, .. } = self.mentions[last];
        let (mut next, mut all_share) = (end, true);
        for number in (0..last).rev() {
            let Mention { from, to, sense } = self.mentions[number];
            let is_listed = self.separator(to).is_some_and(|(kind, after)| {
                after == next && (next < end || kind == Separator::And)
            });
            let shares = self.has(from, &VOCABULARY.grammar.share_free);
            if !is_listed || !shares && sense.name_of == 0 || (0..from).any(|at| self.is_with(at)) {
                return;
            }
            all_share &= shares;
            // "Egg and gluten free toast" has an egg.
            if all_share || from == 0 && self.before(free + 1) == Before::Break {
                self.claimed[from..end].fill(true);
            }
            next = from;
        }
    }

    fn statement(&self) -> Statement {
        let mut all = Statement::default();
        let length = self.tokens.len();
        let first_with = (0..length).find(|at| self.is_with(*at)).unwrap_or(length);
        let is_mixed = self.kind == TextKind::Category && self.is_mixed(first_with);
        for mention in self.mentions.iter().filter(|it| !is_mixed || it.from > first_with) {
            let Mention { from, sense, .. } = *mention;
            if !self.claimed[from] {
                let (contains, usual) = self.allergens(mention);
                all.contains |= contains;
                *(if from > first_with { &mut all.beside } else { &mut all.usual }) |= usual;
            } else if self.describes_dish(mention, first_with) {
                all.free_of |= free_of(sense);
                all.diets = all.diets.and(Diets::from_iter(sense.diet.or(sense.diet_without)));
            }
        }
        all
    }

    /// Returns whether a category also has dishes that its words do not describe: "Meat and fish".
    fn is_mixed(&self, end: usize) -> bool {
        let cuts = (1..end).filter(|at| self.is_and(*at) || self.is(*at, Small::Or));
        let cuts: Vec<_> = std::iter::once(0).chain(cuts).chain([end]).collect();
        let is_plain = |cut: &[usize]| (cut[0]..cut[1]).all(|at| self.mention_at(at).is_none());
        cuts.len() > 2 && cuts.windows(2).any(is_plain)
    }

    /// Sure and usual allergens of a food, without those that a claim beside it takes away, as in
    /// "vegan cheese" or "pan sin gluten".
    fn allergens(&self, food: &Mention) -> (Bits, Bits) {
        let WordSense { mut contains, mut usual, diet, .. } = food.sense;
        if diet == Some(Diet::GlutenFree) {
            // "Not for coeliacs".
            contains |= bit(Allergen::Gluten);
        }
        let near = food.from.saturating_sub(NEAR)..food.to + NEAR;
        for claim in near.filter_map(|at| self.mention_at(at)).filter(|it| self.claimed[it.from]) {
            let gap = claim.to.min(food.to)..claim.from.max(food.from);
            let divides = |at: usize| {
                let is_inside_claim = self.claimed[at] && self.claimed[at - 1];
                let is_word = self.is_with(at) || self.is_and(at) || self.is(at, Small::Or);
                !is_inside_claim && (is_word || self.before(at) == Before::Break)
            };
            let is_before = claim.from < food.from;
            let is_for_next =
                self.before(claim.to) == Before::Nothing && self.mention_at(claim.to).is_some();
            if (gap.start..=gap.end).any(divides) || !is_before && is_for_next {
                continue;
            }
            usual &= !free_of(claim.sense);
            let joins = |at: usize| self.claimed[at] || is_before && self.mention_at(at).is_some();
            if gap.clone().all(joins) {
                contains &= !(free_of(claim.sense) & ANIMAL);
            }
        }
        (contains, usual)
    }

    /// Returns whether a claim is about the whole dish. It must stand alone, or in the main part of
    /// a title, so "with vegan mayonnaise" does not count.
    fn describes_dish(&self, claim: &Mention, first_with: usize) -> bool {
        let number = self.clauses.partition_point(|clause| clause.end <= claim.from);
        let clause = self.clauses[number].clone();
        let is_plain = |at: usize| {
            self.claimed[at] || self.is(at, Small::And) || self.has(at, &VOCABULARY.grammar.plain)
        };
        let is_list = |at: usize| at > 0 && (self.is_and(at) || self.before(at) == Before::Break);
        let follows_food = (0..=claim.from).any(is_list) && !(0..claim.from).all(is_plain);
        // In "chicken and veg" it means vegetables.
        let is_vegetable = ["veg", "veggie"].contains(&self.tokens[claim.from].text.as_str());
        let is_choice = clause.clone().any(|at| self.is(at, Small::Or) && !self.claimed[at]);
        let is_shared = self.kind == TextKind::Category && (0..self.tokens.len()).any(is_list);
        // "Patty, bun (gluten free)" may mean the bun. Meat beside "vegan" is found later.
        let may_mean_part = self.kind == TextKind::Description
            && !matches!(claim.sense.diet, Some(Diet::Vegan | Diet::Vegetarian));
        let is_ingredient = is_vegetable && self.is_and(claim.to);
        if follows_food && (is_vegetable || may_mean_part) || is_ingredient || is_shared {
            return false;
        }
        let is_in_title = self.kind != TextKind::Description
            && (number == 0 || !follows_food)
            && claim.from < first_with
            && !is_choice
            && (!follows_food || (claim.to..clause.end).all(is_plain));
        is_in_title || clause.clone().all(is_plain)
    }
}

/// Allergens that a diet or a negated word claims to be absent.
fn free_of(sense: WordSense) -> Bits {
    sense.name_of | sense.diet.map_or(0, absent_in)
}
