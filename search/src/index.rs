//! Search index for readers.

use crate::clause::{Clause, Conditions};
use crate::collect::Matches;
use crate::combine::WHOLE_NAME;
use crate::concept_words::title_word;
use crate::error::SearchError;
use crate::expand::{Expander, Expansion, Lookup, Step};
use crate::ladder::{Ladder, Outcome};
use crate::nearby::{Location, Nearby};
use crate::postings::TextIndex;
use crate::query::{
    Answer, DishHit, Hit, MAX_DEPTH, MAX_PAGE, Query, Section, Weights, WordMeaning, Worth,
};
use crate::rank::Best;
use crate::schema::{DishFields, RestaurantFields};
use crate::spelling::Speller;
use crate::suggest::{Phrases, Suggestion};
use crate::text::question;
use arc_swap::ArcSwap;
use std::cell::Cell;
use std::sync::Arc;

/// Work after which a brief search gives up. Scoring one document is one step.
const BRIEF_STEPS: usize = 10_000;
/// Number of documents in an index for which looking up a word is one step of work.
const DOCUMENTS_A_STEP: usize = 512;

/// Text indexes of restaurants and of their dishes.
pub(crate) struct Texts {
    pub(crate) restaurants: Arc<TextIndex>,
    pub(crate) dishes: Arc<TextIndex>,
}

/// Version of the index that queries read. It never changes: a commit replaces it with a new one.
pub(crate) struct View {
    pub(crate) texts: Texts,
    /// Ids and places of the restaurants by their numbers.
    pub(crate) locations: Arc<Vec<Location>>,
    pub(crate) covers: u64,
}

/// One query's access to a version of the index.
pub(crate) struct Access<'a, 'q> {
    pub(crate) texts: &'a Texts,
    pub(crate) nearby: &'a Nearby<'a, 'q>,
    weights: &'a Weights,
    /// Steps of work that the query may still take.
    steps_left: Cell<usize>,
}

/// Weights of fields and matches, with their version number.
#[derive(Debug, Default)]
pub(crate) struct VersionedWeights {
    pub(crate) version: u64,
    pub(crate) weights: Weights,
}

/// Data that readers share with the writer.
pub(crate) struct Shared {
    pub(crate) view: ArcSwap<View>,
    pub(crate) phrases: ArcSwap<Phrases>,
    pub(crate) weighed: ArcSwap<VersionedWeights>,
}

/// Search index for readers. Clones are cheap, and searches never wait for the writer.
#[derive(Clone)]
pub struct MenuIndex {
    pub(crate) shared: Arc<Shared>,
}

impl std::fmt::Debug for MenuIndex {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("MenuIndex").field("covers", &self.covers()).finish_non_exhaustive()
    }
}

/// Size of the search index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stats {
    /// Number of restaurants that can be found.
    pub restaurants: u64,
    /// Number of dishes that can be found.
    pub dishes: u64,
    /// Number of segments that each query searches.
    pub segments: usize,
    /// Number of lists of documents that queries have decoded since the last change.
    pub decoded: usize,
    /// Size of these lists, in bytes.
    pub decoded_bytes: usize,
    /// Index of the last log entry whose changes are in the search index.
    pub covers: u64,
    /// Version of the weights. It rises with each change.
    pub weights_version: u64,
}

impl MenuIndex {
    /// Returns the index of the last log entry whose changes are in the search index.
    pub fn covers(&self) -> u64 {
        self.shared.view.load().covers
    }

    /// Returns the number of documents, and the size of the decoded lists.
    pub fn stats(&self) -> Stats {
        let view = self.shared.view.load();
        let [restaurants, dishes] = view.texts.both().map(|it| &it.searcher);
        let decoded = || view.texts.both().into_iter().flat_map(TextIndex::decoded_bytes);
        Stats {
            restaurants: restaurants.num_docs(),
            dishes: dishes.num_docs(),
            segments: restaurants.segment_readers().len() + dishes.segment_readers().len(),
            decoded: decoded().count(),
            decoded_bytes: decoded().sum(),
            covers: view.covers,
            weights_version: self.shared.weighed.load().version,
        }
    }

    /// Returns the approximate size of the index in memory, in bytes, without the suggestions.
    pub fn bytes(&self) -> u64 {
        self.shared.view.load().texts.both().into_iter().map(TextIndex::bytes).sum()
    }

    /// Sets the weights of fields and matches for all later searches.
    pub fn weigh(&self, weights: Weights) {
        self.shared.weighed.rcu(|before| {
            let is_same = before.weights == weights;
            let version = before.version + u64::from(!is_same);
            Arc::new(VersionedWeights { version, weights: weights.clone() })
        });
    }

    /// Finds restaurants and dishes. A text without words has no results, because lists of nearby
    /// restaurants do not need a text index.
    ///
    /// # Errors
    /// [`SearchError::TooDeep`] beyond [`MAX_DEPTH`]; [`SearchError::Broken`].
    pub fn search(&self, query: &Query<'_>) -> Result<Answer, SearchError> {
        self.search_on(query, &|_, _| false)
    }

    /// Finds the next page. It contains only results that the user has not seen yet, even if the
    /// order has changed since the previous page. `seen` returns whether the user has seen a
    /// restaurant in a section.
    ///
    /// # Errors
    /// As [`Self::search`].
    pub fn search_on(
        &self,
        query: &Query<'_>,
        seen: &dyn Fn(Section, u32) -> bool,
    ) -> Result<Answer, SearchError> {
        self.answer(query, seen, usize::MAX)
    }

    /// Searches like [`Self::search_on`], but gives up after a fraction of a millisecond.
    ///
    /// # Errors
    /// [`SearchError::NotBrief`] if it gives up; otherwise as [`Self::search`].
    pub fn search_briefly(
        &self,
        query: &Query<'_>,
        seen: &dyn Fn(Section, u32) -> bool,
    ) -> Result<Answer, SearchError> {
        self.answer(query, seen, BRIEF_STEPS)
    }

    fn answer(
        &self,
        query: &Query<'_>,
        seen: &dyn Fn(Section, u32) -> bool,
        steps: usize,
    ) -> Result<Answer, SearchError> {
        let limit = query.limit.min(MAX_PAGE);
        let depth = query.offset.saturating_add(limit);
        if depth > MAX_DEPTH {
            return Err(SearchError::TooDeep { limit: MAX_DEPTH });
        }
        let (view, weighed) = (self.shared.view.load(), self.shared.weighed.load());
        let (texts, nearby) = (&view.texts, &Nearby::of(query, &view.locations));
        let access = Access { texts, nearby, weights: &weighed.weights, steps_left: steps.into() };
        let terms = Speller { texts, nearby }.terms(query.reading)?;
        let Outcome {
            mut restaurants,
            mut dishes,
            rung,
            mut left_out,
            similar,
            did_you_mean,
            elsewhere,
            mut counted,
        } = Ladder::run(&access, query, &terms)?;
        let guessed = terms.iter().zip(&query.reading.terms).filter(|(_, read)| !read.is_known());
        let overruled = guessed.filter(|(term, read)| {
            term.senses != read.senses || term.is_on_menu && term.corrections.is_empty()
        });
        left_out.dedup();
        left_out.extend(query.reading.ignored(query.filters));
        counted.sort_unstable();
        counted.dedup_by_key(|counted| counted.number);
        for (section, found) in
            [(Section::Restaurants, &mut restaurants), (Section::Dishes, &mut dishes)]
        {
            found.best.retain(|best| !seen(section, best.number));
            found.sort(depth);
        }
        let page = |best: Vec<Best>| best.into_iter().skip(query.offset).take(limit);
        Ok(Answer {
            restaurants_found: restaurants.best.len(),
            dishes_found: dishes.best.iter().filter(|best| best.related == 0).count(),
            truncated: restaurants.truncated || dishes.truncated,
            restaurants: page(restaurants.best).map(hit).collect(),
            dishes: page(dishes.best).filter_map(dish_hit).collect(),
            rung,
            similar,
            left_out,
            did_you_mean,
            overruled: overruled.map(|(term, _)| term.place).collect(),
            elsewhere,
            counted,
            covers: view.covers,
        })
    }

    /// Returns the words that match the text of a query, including typos.
    ///
    /// # Errors
    /// [`SearchError::Broken`].
    pub fn explain(&self, query: &Query<'_>) -> Result<Vec<WordMeaning>, SearchError> {
        let (view, weighed) = (self.shared.view.load_full(), self.shared.weighed.load_full());
        let (texts, nearby) = (&view.texts, &Nearby::of(query, &view.locations));
        let terms = Speller { texts, nearby }.terms(query.reading)?;
        let lookup = Lookup { reading: query.reading, terms: &terms, step: Step::AllTypos };
        let mut all = Vec::new();
        for section in [Section::Restaurants, Section::Dishes] {
            for term in &terms {
                let expansion = texts.expander(section, &weighed.weights).expand(&lookup, term)?;
                all.extend(expansion.words.into_iter().map(|word| WordMeaning {
                    typed: term.word.clone(),
                    section,
                    field: word.field.name,
                    word: word.text.into_owned(),
                    way: word.way,
                    documents: word.documents.into(),
                    weight: word.weight,
                }));
            }
        }
        Ok(all)
    }

    /// Suggests phrases in which a word begins with the typed text. Phrases of open restaurants
    /// come first, then those that can be ordered later. In both groups the most common come first.
    /// Phrases without a visible restaurant are left out. `worth` returns the availability of a
    /// restaurant, by its number.
    pub fn suggest(
        &self,
        typed: &str,
        limit: usize,
        worth: &dyn Fn(u32) -> Worth,
    ) -> Vec<Suggestion> {
        self.suggest_by_dish(typed, limit, &|restaurant, _| worth(restaurant))
    }

    /// Suggests phrases like [`Self::suggest`]. For the title of a dish, `worth` also gets the
    /// number of that dish, so that it can apply filters.
    pub fn suggest_by_dish(
        &self,
        typed: &str,
        limit: usize,
        worth: &dyn Fn(u32, Option<u32>) -> Worth,
    ) -> Vec<Suggestion> {
        self.shared.phrases.load().suggest(&question(typed), limit, worth)
    }
}

fn hit(best: Best) -> Hit {
    let Best { number, id: restaurant, score, text, .. } = best;
    Hit { number, restaurant, score, text }
}

fn dish_hit(best: Best) -> Option<DishHit> {
    let Best { number, id: restaurant, score, text, dish, matches, related, .. } = best;
    let is_related = related > 0;
    Some(DishHit { number, restaurant, dish: dish?, score, text, more: matches - 1, is_related })
}

impl Access<'_, '_> {
    /// Returns the matches of a lookup.
    pub(crate) fn matches(
        &self,
        section: Section,
        lookup: &Lookup<'_>,
    ) -> Result<Matches, SearchError> {
        let expander = self.texts.expander(section, self.weights);
        let index = expander.index;
        let collect = |conditions: &Conditions<'_>| {
            let looking_up = lookup.terms.len() * index.size() / DOCUMENTS_A_STEP;
            let may_score = |documents| self.spend(documents);
            let matches = self
                .spend(looking_up)
                .then(|| Matches::of(index, conditions, self.nearby, may_score));
            matches.flatten().ok_or(SearchError::NotBrief)
        };
        match (lookup.step, section) {
            (Step::WholeName, Section::Restaurants) => {
                return collect(&Conditions::of_name(expander.whole_name(&lookup.reading.text)?));
            }
            (Step::WholeName, Section::Dishes) => {
                let titled = index.read_concept(&title_word(&lookup.reading.text))?;
                return collect(&Conditions::of_name(Clause::Has(&titled, WHOLE_NAME)));
            }
            _ => {}
        }
        let expansions = lookup.terms.iter().map(|term| expander.expand(lookup, term));
        let expansions: Vec<Expansion<'_>> = expansions.collect::<Result<_, _>>()?;
        let mut matches = collect(&expander.combine(lookup, &expansions)?)?;
        for (term, Expansion { mut facts, .. }) in lookup.terms.iter().zip(expansions) {
            // With one correction there is nothing to choose.
            let has_choice = term.corrections.len() > 1 && !matches.nearby().is_empty();
            for correction in term.corrections.iter().filter(|_| has_choice && lookup.corrects()) {
                let having = expander.in_own_texts(&correction.word)?.bits(index.size());
                let found = matches.nearby().iter().filter(|it| having.has(it.document));
                facts.corrected.push(found.count());
            }
            matches.words.push(facts);
        }
        Ok(matches)
    }

    /// Counts steps of work. Returns whether they are allowed.
    fn spend(&self, steps: usize) -> bool {
        self.steps_left.set(self.steps_left.get().saturating_sub(steps));
        self.steps_left.get() > 0
    }
}

impl Texts {
    /// Returns the index of restaurants, and that of dishes.
    pub(crate) fn both(&self) -> [&TextIndex; 2] {
        [&self.restaurants, &self.dishes]
    }

    fn expander<'a>(&'a self, section: Section, weights: &'a Weights) -> Expander<'a> {
        let (index, fields) = match section {
            Section::Restaurants => (&self.restaurants, RestaurantFields::searched(weights)),
            Section::Dishes => (&self.dishes, DishFields::searched(weights)),
        };
        Expander { index, section, fields, weights }
    }
}
