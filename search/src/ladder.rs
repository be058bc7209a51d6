//! Relaxes a query step by step until it has results: loose matches, typos, fewer words, and at
//! last similar dishes.

use crate::collect::Matches;
use crate::error::SearchError;
use crate::expand::{Lookup, Step};
use crate::filters::{Diets, Filters};
use crate::index::Access;
use crate::meaning::{Concept, How, Kind};
use crate::query::{Elsewhere, Order, Query, Rung, Section};
use crate::rank::{Counted, Pass, Ranking};
use crate::reading::{Role, Term};
use std::cmp::Reverse;

/// Number of documents below which a word counts as rare. A rare word may be a typo, so similar
/// words are searched too.
pub(crate) const RARE_DOCUMENTS: u32 = 20;
/// Number of results that is enough: if the words as typed have as many, no other spelling is
/// tried.
const ENOUGH_AS_TYPED: usize = 20;
/// Factor by which a similar spelling must have more results than the typed one to be used.
const BETTER_BY: usize = 5;
/// Minimum number of dishes in the results. A shorter list is filled up with related dishes.
const SHORT_LIST: usize = 3;
/// Letters that a mistyped word needs for each typo, and once more, so that similar dishes are
/// searched for it. A shorter word may mean something else.
const CLEAR_TYPO: usize = 3;
/// Maximum number of restaurants in each list of [`Elsewhere`].
const ELSEWHERE: usize = 200;

/// Results of a query, and how far the query had to be relaxed to find them.
#[derive(Debug, Default)]
pub(crate) struct Outcome {
    pub(crate) restaurants: Ranking,
    pub(crate) dishes: Ranking,
    pub(crate) rung: Rung,
    pub(crate) left_out: Vec<String>,
    pub(crate) similar: Option<Concept>,
    pub(crate) did_you_mean: Option<String>,
    pub(crate) elsewhere: Elsewhere,
    pub(crate) counted: Vec<Counted>,
}

/// Matches of the same words in both indexes: restaurants, then dishes.
type Both = [Matches; 2];

/// Query whose conditions are relaxed until it has results.
pub(crate) struct Ladder<'a, 'q> {
    view: &'a Access<'a, 'q>,
    query: &'a Query<'q>,
    /// Terms of the text, with their corrections.
    terms: &'a [Term],
    outcome: Outcome,
}

impl<'a, 'q> Ladder<'a, 'q> {
    /// Searches for a query, and relaxes it step by step if necessary.
    pub(crate) fn run(
        view: &'a Access<'a, 'q>,
        query: &'a Query<'q>,
        terms: &'a [Term],
    ) -> Result<Outcome, SearchError> {
        let mut ladder = Self { view, query, terms, outcome: Outcome::default() };
        ladder.descend()?;
        Ok(ladder.outcome)
    }

    /// Number of results so far, restaurants and dishes together. It omits restaurants that a
    /// filter hides, even if they are counted for that filter.
    fn found(&self) -> usize {
        self.outcome.restaurants.best.len() + self.outcome.dishes.best.len()
    }

    fn descend(&mut self) -> Result<(), SearchError> {
        let (reading, terms) = (self.query.reading, self.terms);
        if reading.has_other_words() {
            self.take(terms, Step::WholeName)?;
        }
        if terms.is_empty() && !reading.asks_for_anything() {
            return Ok(());
        }
        // The known part of a word is a guess, which counts only if no name has the whole word.
        if let Some(word) = reading.partly_known() {
            self.take(&[word], Step::Close)?;
            if self.found() > 0 {
                return Ok(());
            }
        }
        let close = self.all_words(terms)?;
        self.each_dish(terms)?;
        if self.found() > 0 || terms.is_empty() {
            return self.fill(terms);
        }
        if let Some(brand) = reading.brand.filter(|_| !terms.iter().any(Term::is_known)) {
            return self.stand_in(brand);
        }
        self.outcome.rung = Rung::Typos;
        let widest = self.take_typos(terms, Step::AllTypos)?;
        if self.found() > 0 {
            return self.fill(terms);
        }
        let rest = self.leave_out(&widest)?;
        if self.found() > 0 {
            return self.fill(&rest);
        }
        if self.only_filters(&rest)? {
            return Ok(());
        }
        // No step had results, so the answer describes the original query.
        self.outcome.left_out.clear();
        let is_known = close.iter().any(|it| !it.everywhere.is_empty());
        let [restaurants, dishes] = if is_known { close } else { widest };
        let Access { texts, nearby, .. } = self.view;
        self.outcome.elsewhere = Elsewhere {
            with_dish: dishes.nearest(&texts.dishes, nearby, ELSEWHERE),
            restaurants: restaurants.nearest(&texts.restaurants, nearby, ELSEWHERE),
        };
        self.similar(&rest)
    }

    /// Searches with all terms of the query: close matches first, and loose ones only if there are
    /// none. Returns the close matches, including those hidden from this user.
    fn all_words(&mut self, terms: &[Term]) -> Result<Both, SearchError> {
        let close = self.take(terms, Step::Close)?;
        let is_rare = |(place, term): (usize, &Term)| {
            term.is_doubtful() && close.iter().all(|it| it.words[place].documents < RARE_DOCUMENTS)
        };
        // Open restaurants come first, so other spellings would push a closed one off the page.
        let Outcome { restaurants, dishes, .. } = &self.outcome;
        let are_open = restaurants.are_all_available() && dishes.are_all_available();
        let may_add = are_open || terms.iter().any(|term| term.is_doubtful() && !term.is_on_menu);
        if self.found() < ENOUGH_AS_TYPED && may_add && terms.iter().enumerate().any(is_rare) {
            self.take_typos(terms, Step::RareTypos)?;
        }
        if self.found() == 0 {
            self.take(terms, Step::Loose)?;
        }
        Ok(close)
    }

    /// Searches for each dish of a text such as "sushi or ramen" by itself, if no dish matches the
    /// whole text.
    fn each_dish(&mut self, terms: &[Term]) -> Result<(), SearchError> {
        let has_several = terms.iter().any(|term| term.dish > 0);
        let are_concepts = terms.iter().all(|term| term.role != Role::Plain);
        if !has_several || !are_concepts || self.outcome.dishes.has_meant() {
            return Ok(());
        }
        let mut missing = Vec::new();
        for dish in terms.chunk_by(|one, next| one.dish == next.dish) {
            let matches = self.take(dish, Step::Close)?;
            if matches.iter().all(|it| it.nearby().is_empty()) {
                missing.extend(dish.iter().map(|term| term.word.clone()));
            }
        }
        if self.found() > 0 && !missing.is_empty() {
            (self.outcome.rung, self.outcome.left_out) = (Rung::FewerWords, missing);
        }
        Ok(())
    }

    /// Removes terms one by one until the query has results, and returns the remaining ones. Words
    /// that match nothing go first, then guessed ones, then those with the least important role,
    /// then those that add least to the score. Of equal words, the later one is removed first.
    fn leave_out(&mut self, widest: &Both) -> Result<Vec<Term>, SearchError> {
        let importance = |(place, term): (usize, &Term)| {
            let telling = widest.iter().map(|it| it.words[place].telling).fold(0.0, f32::max);
            let by_score = if term.role == Role::Plain { telling } else { 0.0 };
            // A guess may be a usual word that only resembles a dish.
            let is_guess = term.role > Role::Plain && !term.is_known();
            // A drink that nobody sells may be an ingredient: "hake in cider".
            let is_drink = term.senses.first().is_some_and(|it| it.concept.kind() == Kind::Drink);
            let is_doubtful = is_guess || is_drink && telling <= 0.0;
            let role = if is_doubtful { term.role.min(Role::Ingredient) } else { term.role };
            // A dish that nobody sells stays to the end, so that a similar one is found.
            let counts = telling > 0.0 && (term.role != Role::Plain || term.is_on_menu)
                || term.is_known() && term.role >= Role::Dish;
            (counts, role, !is_guess, telling > 0.0, by_score.to_bits(), Reverse(place))
        };
        let mut terms = self.terms.to_vec();
        let mut order: Vec<_> = terms.iter().enumerate().map(importance).collect();
        order.sort_unstable();
        for (.., place) in order {
            let least = &self.terms[place.0];
            let goes = |term: &Term| (term.name, term.role) == (least.name, least.role);
            if self.found() > 0 || terms.iter().all(goes) {
                break;
            }
            if !terms.iter().any(goes) {
                continue;
            }
            self.outcome.rung = Rung::FewerWords;
            self.outcome.left_out.extend(terms.extract_if(.., |it| goes(it)).map(|it| it.word));
            for step in [Step::Close, Step::RareTypos, Step::Loose, Step::AllTypos] {
                let is_new = matches!(step, Step::Close | Step::Loose)
                    || terms.iter().any(Term::is_doubtful);
                if self.found() == 0 && is_new {
                    self.take(&terms, step)?;
                }
            }
        }
        Ok(terms)
    }

    /// Leaves out the last terms too if they name no food and the text has filters, as in "vegan
    /// goodies". Returns whether that has results.
    fn only_filters(&mut self, rest: &[Term]) -> Result<bool, SearchError> {
        let reading = self.query.reading;
        let has_filters = reading.filters().next().is_some() || reading.sort().is_some();
        if !has_filters || rest.iter().any(|term| term.is_known() && term.role > Role::Plain) {
            return Ok(false);
        }
        self.take(&[], Step::Close)?;
        if self.found() > 0 {
            self.outcome.rung = Rung::FewerWords;
            self.outcome.left_out.extend(rest.iter().map(|term| term.word.clone()));
        }
        Ok(self.found() > 0)
    }

    /// Fills a short list of dishes with related ones: other salads after the only Caesar salad.
    /// Related dishes must come last, so none is added if a result can be ordered only later, or if
    /// the user has chosen a sort order.
    fn fill(&mut self, terms: &[Term]) -> Result<(), SearchError> {
        let (query, dishes) = (self.query, &self.outcome.dishes);
        let is_short = (1..SHORT_LIST).contains(&dishes.best.len()) && dishes.are_all_available();
        // A word without a concept may name a restaurant, and then nothing else is wanted.
        let are_concepts = terms.iter().all(|term| term.role != Role::Plain);
        let main = terms.iter().rev().max_by_key(|term| term.role);
        let Some(main) = main.filter(|_| is_short && are_concepts) else { return Ok(()) };
        let Some(sense) = main.senses.first().filter(|_| query.order != Order::Worth) else {
            return Ok(());
        };
        let step = if main.role == Role::Cuisine { Step::Loose } else { Step::Close };
        for (stage, concept) in (1..).zip(std::iter::once(sense.concept).chain(sense.concept.kin()))
        {
            let before = self.outcome.dishes.best.len();
            if before >= SHORT_LIST {
                break;
            }
            let lookup =
                Lookup { reading: query.reading, terms: &[Term::of_concept(concept)], step };
            let matches = self.view.matches(Section::Dishes, &lookup)?;
            let pass = Pass {
                section: Section::Dishes,
                query,
                filters: query.filters,
                claimed: Diets::default(),
                nearby: self.view.nearby,
                by_typo: false,
            };
            self.outcome.dishes.add(&matches, &pass, &mut Vec::new());
            self.outcome.dishes.keep_as_related(before..SHORT_LIST, stage);
        }
        Ok(())
    }

    /// Looks for the family or the cuisine of a dish that nobody offers here.
    fn similar(&mut self, terms: &[Term]) -> Result<(), SearchError> {
        let is_clear = |term: &&Term| match term.how() {
            Some(How::Written) => true,
            Some(How::Mistyped(typos)) => term.word.len() >= CLEAR_TYPO * usize::from(typos + 1),
            Some(How::Begun) | None => false,
        };
        let sense = terms.first().filter(is_clear).and_then(|term| term.senses.first());
        sense.map_or(Ok(()), |sense| self.stand_in(sense.concept))
    }

    /// Looks for the closest concept that can stand in for one without results.
    fn stand_in(&mut self, concept: Concept) -> Result<(), SearchError> {
        for similar in concept.stand_ins() {
            self.take(&[Term::of_concept(similar)], Step::Close)?;
            if self.found() > 0 {
                (self.outcome.rung, self.outcome.similar) = (Rung::Similar, Some(similar));
                break;
            }
        }
        Ok(())
    }

    /// Searches at one level of strictness, and adds the matches that the user may see to the
    /// results. Returns all matches, including hidden ones.
    fn take(&mut self, terms: &[Term], step: Step) -> Result<Both, SearchError> {
        let (query, outcome) = (self.query, &mut self.outcome);
        let lookup = Lookup { reading: query.reading, terms, step };
        let restaurants = self.view.matches(Section::Restaurants, &lookup)?;
        let dishes = self.view.matches(Section::Dishes, &lookup)?;
        let (by_typo, nearby) = (lookup.corrects(), self.view.nearby);
        // A name such as "Nut free brownie" does not prove that an allergen is absent.
        let of_names = Filters { without: query.filters.without, ..query.name_filters.clone() };
        let (filters, claimed) = match step == Step::WholeName {
            true => (&of_names, query.reading.title_diets),
            false => (query.filters, Diets::default()),
        };
        let pass = |section| Pass { section, query, filters, claimed, nearby, by_typo };
        // A pizzeria that sells vegan water is no result for "vegan pizza", so only dishes are.
        let only_dishes =
            step != Step::WholeName && !terms.is_empty() && query.reading.filters_dishes();
        // A name that was typed correctly is not mixed with similar ones.
        let has_name = by_typo && !outcome.restaurants.best.is_empty();
        if !only_dishes && !has_name {
            let pass = pass(Section::Restaurants);
            outcome.restaurants.add(&restaurants, &pass, &mut outcome.counted);
        }
        outcome.dishes.add(&dishes, &pass(Section::Dishes), &mut outcome.counted);
        Ok([restaurants, dishes])
    }

    /// Adds the results for similar spellings if there are many more of them than for the words as
    /// typed, and suggests that spelling.
    fn take_typos(&mut self, terms: &[Term], step: Step) -> Result<Both, SearchError> {
        let (as_typed, counted) = (self.found(), self.outcome.counted.len());
        let matches = self.take(terms, step)?;
        let by_typo = self.found() - as_typed;
        // Words of the menus have no corrections but their usual spellings, which mean the same.
        let is_same_text = terms.iter().all(|term| !term.is_doubtful() || term.is_on_menu);
        if by_typo < BETTER_BY * as_typed && !is_same_text {
            self.outcome.restaurants.remove_typos();
            self.outcome.dishes.remove_typos();
            self.outcome.counted.truncate(counted);
        } else if by_typo > 0 {
            self.outcome.did_you_mean = self.corrected(terms, &matches);
        }
        Ok(matches)
    }

    /// Returns the whole text with its typos corrected, each to the closest word that the results
    /// have. `None` if no word changes.
    fn corrected(&self, terms: &[Term], matches: &Both) -> Option<String> {
        let typed = self.query.reading.words();
        let mut meant = typed.to_vec();
        for (place, term) in terms.iter().enumerate().filter(|(_, term)| !term.is_on_menu) {
            let found =
                |at| matches.iter().filter_map(|it| it.words[place].corrected.get(at)).sum();
            let best = term.corrections.iter().enumerate().min_by_key(|(at, it)| {
                let found: usize = found(*at);
                (found == 0, it.cost, Reverse(found))
            });
            if let Some(((_, best), word)) = best.zip(meant.get_mut(term.place)) {
                word.clone_from(&best.word);
            }
        }
        (meant != typed).then(|| meant.join(" "))
    }
}
