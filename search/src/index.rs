//! Search index for readers, with a cache for the matches of queries.

use crate::cache::{CachedMatches, Commit, MatchCache};
use crate::clause::Conditions;
use crate::collect::{Location, Matches, collect};
use crate::error::SearchError;
use crate::expand::{Expander, Expansion, Lookup, Step};
use crate::ladder::{Ladder, Outcome, RARE_DOCUMENTS};
use crate::meaning::READ_LETTERS;
use crate::postings::{Postings, TextIndex};
use crate::query::{
    Answer, DishHit, Hit, MAX_DEPTH, MAX_PAGE, Query, Section, Weights, WordMeaning, Worth,
};
use crate::rank::Best;
use crate::reading::Reading;
use crate::schema::{DishFields, RestaurantFields};
use crate::suggest::{Phrases, Suggestion};
use crate::text::question;
use arc_swap::ArcSwap;
use quick_cache::sync::Cache;
use std::sync::Arc;

/// Share of the best score below which a dish is a weak match for a query with concepts.
const WEAK_BELOW: f32 = 0.72;

/// Maximum number of search texts whose meaning is kept in memory.
pub(crate) const READINGS: usize = 16_384;
/// Number of words from which the expansion of a term may have been cut off.
const MANY_WORDS: usize = 20;

/// Text indexes of restaurants and of their dishes.
pub(crate) struct Texts {
    pub(crate) restaurants: Arc<TextIndex>,
    pub(crate) restaurant_fields: RestaurantFields,
    pub(crate) dishes: Arc<TextIndex>,
    pub(crate) dish_fields: DishFields,
}

/// Version of the index that queries read. It never changes: a commit replaces it with a new one.
pub(crate) struct View {
    pub(crate) texts: Texts,
    /// Ids and places of the restaurants by their numbers.
    pub(crate) locations: Arc<Vec<Location>>,
    pub(crate) covers: u64,
    pub(crate) cache: Arc<MatchCache>,
    /// Commits since the cache was created, the oldest first.
    pub(crate) commits: Vec<Arc<Commit>>,
}

/// One query's access to a version of the index.
pub(crate) struct Access<'a> {
    view: &'a View,
    /// Ids and places of the restaurants by their numbers.
    pub(crate) locations: &'a [Location],
    /// True if the query may only use the cache.
    is_brief: bool,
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
    /// Meanings of earlier search texts, by currency and text.
    pub(crate) readings: Cache<String, Arc<Reading>>,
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

/// Number of entries in the search index, and size of its cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stats {
    /// Number of restaurants that can be found.
    pub restaurants: u64,
    /// Number of dishes that can be found.
    pub dishes: u64,
    /// Number of segments that each query searches.
    pub segments: usize,
    /// Number of queries whose matches are in the cache.
    pub cached: usize,
    /// Size of the cache, in bytes.
    pub cache_bytes: u64,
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

    /// Returns the number of documents, and the size of the cache.
    pub fn stats(&self) -> Stats {
        let view = self.shared.view.load();
        let Texts { restaurants, dishes, .. } = &view.texts;
        let (restaurants, dishes) = (&restaurants.searcher, &dishes.searcher);
        let segments = [restaurants, dishes].map(|it| it.segment_readers().len());
        Stats {
            restaurants: restaurants.num_docs(),
            dishes: dishes.num_docs(),
            segments: segments.iter().sum(),
            cached: view.cache.len(),
            cache_bytes: view.cache.weight(),
            covers: view.covers,
            weights_version: self.shared.weighed.load().version,
        }
    }

    /// Sets the weights of fields and matches for all later searches.
    pub fn weigh(&self, weights: Weights) {
        self.shared.weighed.rcu(|before| {
            let is_same = before.weights == weights;
            let version = before.version + u64::from(!is_same);
            Arc::new(VersionedWeights { version, weights: weights.clone() })
        });
    }

    /// Interprets a text like [`Reading::of`], and remembers the result.
    pub fn reading(&self, text: &str, currency: &str) -> Arc<Reading> {
        self.known_reading(text, currency).unwrap_or_else(|| {
            let reading = Arc::new(Reading::of(text, currency));
            self.shared.readings.insert(reading_key(text, currency), Arc::clone(&reading));
            reading
        })
    }

    /// Returns an earlier result of [`Self::reading`]. `None` if there is none in memory.
    pub fn known_reading(&self, text: &str, currency: &str) -> Option<Arc<Reading>> {
        self.shared.readings.get(&reading_key(text, currency))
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
        self.answer(query, seen, false)
    }

    /// Searches like [`Self::search_on`], but only ranks matches that are in the cache.
    ///
    /// # Errors
    /// [`SearchError::NotBrief`] if they are not; [`SearchError::TooDeep`].
    pub fn search_briefly(
        &self,
        query: &Query<'_>,
        seen: &dyn Fn(Section, u32) -> bool,
    ) -> Result<Answer, SearchError> {
        self.answer(query, seen, true)
    }

    fn answer(
        &self,
        query: &Query<'_>,
        seen: &dyn Fn(Section, u32) -> bool,
        is_brief: bool,
    ) -> Result<Answer, SearchError> {
        let limit = query.limit.min(MAX_PAGE);
        let depth = query.offset.saturating_add(limit);
        if depth > MAX_DEPTH {
            return Err(SearchError::TooDeep { limit: MAX_DEPTH });
        }
        let (view, weighed) = (self.shared.view.load(), self.shared.weighed.load());
        let access = Access { view: &view, locations: &view.locations, is_brief };
        let Outcome {
            mut restaurants,
            mut dishes,
            rung,
            mut left_out,
            similar,
            did_you_mean,
            elsewhere,
            mut counted,
        } = Ladder::run(&access, &weighed, query, depth, seen)?;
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
            elsewhere,
            counted,
            covers: view.covers,
        })
    }

    /// Returns the words that match a text, including typos.
    ///
    /// # Errors
    /// [`SearchError::Broken`].
    pub fn explain(&self, reading: &Reading) -> Result<Vec<WordMeaning>, SearchError> {
        let (view, weighed) = (self.shared.view.load_full(), self.shared.weighed.load_full());
        let lookup = Lookup { reading, terms: &reading.terms, step: Step::AllTypos };
        let mut all = Vec::new();
        for section in [Section::Restaurants, Section::Dishes] {
            let (_, expansions) = view.texts.expand(section, &lookup, &weighed.weights)?;
            for (term, expansion) in reading.terms.iter().zip(expansions) {
                all.extend(expansion.words.into_iter().map(|word| WordMeaning {
                    typed: term.word.clone(),
                    section,
                    field: word.field.name,
                    word: word.text,
                    way: word.way,
                    documents: word.documents,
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

impl Access<'_> {
    /// Returns the matches of a lookup, from the cache if no commit since has changed them.
    pub(crate) fn matches(
        &self,
        section: Section,
        lookup: &Lookup<'_>,
        weighed: &VersionedWeights,
    ) -> Result<Arc<Matches>, SearchError> {
        let (View { cache, commits, .. }, weights) = (self.view, &weighed.weights);
        let key = key(section, lookup, weighed.version);
        // Queries on a newer version of the index use the same cache.
        let known = cache.get(&key).filter(|known| known.commits <= commits.len());
        let matches = match known {
            Some(known) if known.commits == commits.len() => return Ok(known.matches),
            _ if self.is_brief => return Err(SearchError::NotBrief),
            Some(known) if self.is_current(&known, section, lookup, weights)? => known.matches,
            Some(_) | None => Arc::new(self.find(section, lookup, weights)?),
        };
        cache.insert(key, CachedMatches { commits: commits.len(), matches: Arc::clone(&matches) });
        Ok(matches)
    }

    /// Returns whether no restaurant that changed since the matches were found was among them, or
    /// would be among them now.
    fn is_current(
        &self,
        known: &CachedMatches,
        section: Section,
        lookup: &Lookup<'_>,
        weights: &Weights,
    ) -> Result<bool, SearchError> {
        let (matches, later) = (&known.matches, &self.view.commits[known.commits..]);
        let items = matches.restaurants.items();
        if matches.truncated || later.iter().any(|it| items.iter().any(|was| it.has(was.number))) {
            return Ok(false);
        }
        for commit in later {
            let texts = commit.texts()?;
            let (expander, expansions) = texts.expand(section, lookup, weights)?;
            // A rare word with more documents changes which typos are tried and suggested.
            let changes_word = expansions.iter().zip(&matches.words).any(|(new, old)| {
                let is_rare = old.documents < RARE_DOCUMENTS;
                new.words.len() >= if is_rare { 1 } else { MANY_WORDS }
            });
            let query = expander.combine(lookup, &expansions)?;
            let found = query.and_then(|query| query.matching(expander.index.size).next());
            if changes_word || found.is_some() {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Finds all matches of a lookup. Many texts are the same query once their typos are corrected
    /// or words are left out, so these share their matches.
    fn find(
        &self,
        section: Section,
        lookup: &Lookup<'_>,
        weights: &Weights,
    ) -> Result<Matches, SearchError> {
        let View { texts, cache, commits, .. } = self.view;
        let (expander, expansions) = texts.expand(section, lookup, weights)?;
        let rarity = |word: &Postings| expander.rarity(word);
        let all = |query: &Conditions| {
            collect(expander.index, (query, &rarity), section == Section::Dishes, self.locations)
        };
        let mut matches = match expander.combine(lookup, &expansions)? {
            None => Matches::default(),
            Some(query) if lookup.is_as_typed() => all(&query),
            Some(query) => {
                // The key of a lookup begins with a version of the weights, which is never so high.
                let mut key = [&u64::MAX.to_le_bytes()[..], &[section as u8]].concat();
                query.write_key(&rarity, &mut key);
                let known = cache.get(&key).filter(|known| known.commits == commits.len());
                let shared = known.unwrap_or_else(|| {
                    let new = CachedMatches { commits: commits.len(), matches: all(&query).into() };
                    cache.insert(key, new.clone());
                    new
                });
                Matches::clone(&shared.matches)
            }
        };
        if section == Section::Dishes && lookup.has_concepts() {
            matches.weak_below = matches.best * WEAK_BELOW;
        }
        matches.words = expansions.into_iter().map(|expansion| expansion.facts).collect();
        Ok(matches)
    }
}

impl Texts {
    fn expand<'a>(
        &'a self,
        section: Section,
        lookup: &Lookup<'_>,
        weights: &'a Weights,
    ) -> Result<(Expander<'a>, Vec<Expansion>), SearchError> {
        let (index, fields) = match section {
            Section::Restaurants => (&self.restaurants, self.restaurant_fields.searched(weights)),
            Section::Dishes => (&self.dishes, self.dish_fields.searched(weights)),
        };
        let mut expander = Expander::new(index, section, fields, weights);
        let terms = if lookup.step == Step::WholeName { 0 } else { lookup.terms.len() };
        let expansions = (0..terms).map(|place| expander.expand(lookup, place));
        let expansions = expansions.collect::<Result<_, _>>()?;
        Ok((expander, expansions))
    }
}

/// Creates the cache key of a lookup. Lookups with the same key have the same matches. The
/// separators are safe, because words contain no punctuation and the text comes last.
fn key(section: Section, lookup: &Lookup<'_>, version: u64) -> Vec<u8> {
    let mut key = Vec::with_capacity(64 + 2 * lookup.reading.text.len());
    key.extend(version.to_le_bytes());
    key.extend([section as u8, lookup.step as u8]);
    let mut add = |part: &str| key.extend_from_slice(part.as_bytes());
    for term in lookup.terms {
        let concept = term.senses.first().map_or("", |sense| sense.concept.name());
        [" ", &term.word, "=", concept].into_iter().for_each(&mut add);
    }
    ["|", &lookup.reading.text].into_iter().for_each(add);
    key
}

/// Creates the cache key of a search text, from the part of the text that is read.
fn reading_key(text: &str, currency: &str) -> String {
    let read = text.char_indices().nth(READ_LETTERS).map_or(text, |(end, _)| &text[..end]);
    [currency, " ", read].concat()
}
