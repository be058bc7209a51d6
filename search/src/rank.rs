//! Ranks the matches of a query for one user. It visits each restaurant at most once, the most
//! promising ones first, and stops when the others cannot reach the page.

use crate::collect::{Location, Matched, MatchedDish, Matches};
use crate::filters::{Diets, DishFacts, Filters};
use crate::query::{DishState, Order, Query, Section, Standing, Worth};
use domain::ids::RestaurantId;
use domain::money::Money;
use std::cmp::Ordering;

/// Best match in one restaurant, with its rank.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Best {
    pub(crate) number: u32,
    pub(crate) id: RestaurantId,
    /// Whether it can be ordered only later. It then comes after all that can be ordered now.
    later: bool,
    /// 0 if the result matches the search text. Above 0 for a related dish that only fills a short
    /// list: the higher, the less related.
    pub(crate) related: u8,
    /// Whether it was found by a corrected typo. Such results come after exact ones.
    by_typo: bool,
    /// Whether it matches much worse than the best dish of the city. Being near does not make up
    /// for that.
    weak: bool,
    pub(crate) score: f32,
    /// Score for the matching words alone, without the restaurant's ranking factor.
    pub(crate) text: f32,
    /// Number of the dish. `None` in the index of restaurants.
    pub(crate) dish: Option<u32>,
    /// Number of matching dishes.
    pub(crate) matches: u32,
}

impl Best {
    /// Sorts by availability, then exact matches before corrected typos and related dishes, then
    /// strong before weak ones, then the higher score, then the lower id.
    fn compare(&self, other: &Self) -> Ordering {
        let by_score = || other.score.total_cmp(&self.score);
        (self.later, self.related, self.by_typo, self.weak)
            .cmp(&(other.later, other.related, other.by_typo, other.weak))
            .then_with(by_score)
            .then_with(|| self.id.cmp(&other.id))
    }
}

/// Restaurant that matches the search text, with the user's filters that it fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Counted {
    /// Number that identifies the restaurant in the index, as in `RestaurantDoc`.
    pub number: u32,
    /// Filters that the restaurant does not match, as in [`Standing::fails`].
    pub fails: u8,
}

/// Results in one section.
#[derive(Debug, Default)]
pub(crate) struct Ranking {
    /// Results in no particular order, until [`Self::sort`] is called.
    pub(crate) best: Vec<Best>,
    /// Whether the search stopped early, because it reached the limit of visited matches.
    pub(crate) truncated: bool,
}

/// Settings for ranking one set of matches, either restaurants or dishes.
pub(crate) struct Pass<'a, 'q> {
    pub(crate) section: Section,
    pub(crate) query: &'a Query<'q>,
    /// Filters that dishes must match.
    pub(crate) filters: &'a Filters,
    /// Diets that the matching titles claim. A dish whose data contradict its title is left out.
    pub(crate) claimed: Diets,
    /// Ids and places of the restaurants by their numbers.
    pub(crate) locations: &'a [Location],
    /// True if these matches were found by correcting typos in the query.
    pub(crate) by_typo: bool,
    /// Number of best results that the pass must find. `None` if it must find all.
    pub(crate) needed: Option<usize>,
    /// Returns whether a restaurant was shown on an earlier page. Such a restaurant does not count
    /// towards the number of results to find.
    pub(crate) seen: &'a dyn Fn(Section, u32) -> bool,
}

/// The match that is shown for a restaurant in the results, such as its best dish.
#[derive(Clone, Copy)]
struct Choice {
    dish: Option<u32>,
    text: f32,
    state: DishState,
    /// Number of matching dishes.
    count: u32,
}

/// Default for a match without data about its price and availability: on sale, at a price of zero.
const ON_SALE: DishState = DishState { price: Money::ZERO, sold: true };

impl Ranking {
    /// Adds visible matches, except for restaurants that are in the results already.
    pub(crate) fn add(&mut self, matches: &Matches, pass: &Pass<'_, '_>, all: &mut Vec<Counted>) {
        self.truncated |= matches.truncated;
        let (before, available) = (self.best.len(), matches.restaurants.items().len());
        let needed = pass.needed.filter(|needed| *needed < available).unwrap_or(0);
        self.best.sort_unstable_by_key(|best| best.number);
        self.best.reserve(available.min(4 * needed));
        let from = pass.query.horizon.map_or([0.0; 2], |horizon| horizon.from);
        let promise = |distance_m, text| pass.promise(distance_m, text, matches);
        // Merits of the best new results that can be ordered now, the highest first.
        let mut top: Vec<f32> = Vec::with_capacity(needed);
        for (promise, group) in matches.restaurants.best_first(from, promise) {
            if top.len() == needed && top.last().is_some_and(|lowest| promise < *lowest) {
                return;
            }
            for matched in group {
                let earlier = &self.best[..before];
                if earlier.binary_search_by_key(&matched.number, |best| best.number).is_ok() {
                    continue;
                }
                let Some(best) = pass.best(matched, matches, all) else { continue };
                self.best.push(best);
                let merit = merit(best.weak, best.score);
                let place = top.partition_point(|other| *other >= merit);
                if place < needed && !best.later && !(pass.seen)(pass.section, best.number) {
                    top.truncate(needed - 1);
                    top.insert(place, merit);
                }
            }
        }
    }

    /// Whether all results can be ordered now.
    pub(crate) fn are_all_available(&self) -> bool {
        self.best.iter().all(|best| !best.later)
    }

    /// Marks the results from index `places.start` on as related dishes, which rank after earlier
    /// results. Keeps only the best that fit into the range `places`.
    pub(crate) fn keep_as_related(&mut self, places: std::ops::Range<usize>, stage: u8) {
        self.best[places.start..].sort_unstable_by(Best::compare);
        self.best.truncate(places.end);
        for best in &mut self.best[places.start..] {
            best.related = stage;
        }
    }

    /// Removes the results that were found by corrected typos.
    pub(crate) fn remove_typos(&mut self) {
        self.best.retain(|best| !best.by_typo);
    }

    /// Sorts the first results, for one page. The rest follows them without an order.
    pub(crate) fn sort(&mut self, first: usize) {
        if first == 0 {
            return;
        }
        if first < self.best.len() {
            self.best.select_nth_unstable_by(first, Best::compare);
        }
        let first = first.min(self.best.len());
        self.best[..first].sort_unstable_by(Best::compare);
    }
}

/// Returns the factor of the restaurant, and whether it opens only later. `None` if it is hidden.
fn factor(worth: Worth) -> Option<(f32, bool)> {
    let (factor, later) = match worth {
        Worth::Now(factor) => (factor, false),
        Worth::Later(factor) => (factor, true),
        Worth::Nothing => return None,
    };
    (factor.is_finite() && factor > 0.0).then_some((factor, later))
}

/// Converts the score of a match to a number that is lower for weak matches than for all others, as
/// in [`Best::compare`].
fn merit(weak: bool, score: f32) -> f32 {
    if weak { -1.0 / score } else { score }
}

impl Pass<'_, '_> {
    fn is_weak(&self, text: f32, matches: &Matches) -> bool {
        // An order that the user has chosen by a parameter has no exceptions.
        self.query.order != Order::Worth && text < matches.weak_below
    }

    fn score(&self, text: f32, factor: f32, price: Money) -> f32 {
        match self.query.order {
            Order::Cheapest if self.section == Section::Dishes => 1.0 / (1.0 + price.0 as f32),
            Order::Fit | Order::Cheapest => text * factor,
            Order::Worth | Order::FitThenWorth => factor,
        }
    }

    /// Upper limit for the [`merit`] of matches that are at least so far away and have at most this
    /// text score. `None` if they are all hidden.
    fn promise(&self, distance_m: f32, text: f32, matches: &Matches) -> Option<f32> {
        let Some(horizon) = self.query.horizon else { return Some(f32::INFINITY) };
        let factor = (horizon.highest_factor)(distance_m)?;
        Some(merit(self.is_weak(text, matches), self.score(text, factor, Money::ZERO)))
    }

    /// Ranks one restaurant. `None` if it is hidden or does not match the filters.
    fn best(&self, matched: &Matched, matches: &Matches, all: &mut Vec<Counted>) -> Option<Best> {
        let (number, by_typo) = (matched.number, self.by_typo);
        let Standing { worth, dishes, fails } = (self.query.standing)(number);
        let (factor, closed) = factor(worth)?;
        let Choice { dish, text, state, count } = match self.section {
            Section::Restaurants => {
                let itself = Choice { dish: None, text: matched.score, state: ON_SALE, count: 1 };
                self.filters.fit_one_of(dishes).then_some(itself)?
            }
            Section::Dishes => {
                self.best_dish(number, matches.dishes(matched), dishes, matches.weak_below)?
            }
        };
        if self.query.count {
            all.push(Counted { number, fails });
        }
        let id = self.locations.get(number as usize).filter(|_| fails == 0)?.id;
        let (later, weak) = (closed || !state.sold, self.is_weak(text, matches));
        let score = self.score(text, factor, state.price);
        Some(Best {
            number,
            id,
            later,
            related: 0,
            by_typo,
            weak,
            score,
            text,
            dish,
            matches: count,
        })
    }

    /// Chooses the best of a restaurant's matching dishes that pass the filters. A dish that is on
    /// sale now is preferred, unless it matches the text weakly and an unavailable one matches
    /// well.
    fn best_dish(
        &self,
        restaurant: u32,
        matches: &[MatchedDish],
        facts: &[DishFacts],
        weak_below: f32,
    ) -> Option<Choice> {
        let filters = self.filters;
        let choice = |dish: &MatchedDish, state, count| Choice {
            dish: Some(dish.number),
            text: dish.score,
            state,
            count,
        };
        if facts.is_empty() {
            let first = matches.first().filter(|_| !filters.ask_for_dishes())?;
            return Some(choice(first, ON_SALE, matches.len() as u32));
        }
        let by_price = self.query.order == Order::Cheapest;
        let key = |it: &Choice| {
            (it.text < weak_below, !it.state.sold, by_price.then_some(it.state.price))
        };
        let (mut best, mut count): (Option<Choice>, u32) = (None, 0);
        let fits = |it: &&DishFacts| filters.fit(it) && it.diets.has_all(self.claimed);
        for dish in matches {
            let Some(fact) = facts.get(dish.number as usize).filter(fits) else {
                continue;
            };
            // The state of a dish with hours needs the calendar, so it is read only if it matters.
            let is_settled = !by_price && best.is_some_and(|best| best.state.sold);
            let needs_state = !is_settled || filters.highest_price.is_some();
            let state = match fact.varies && needs_state {
                true => (self.query.dish_state)(restaurant, dish.number),
                false => DishState { price: fact.price, sold: true },
            };
            let is_too_dear = filters.highest_price.is_some_and(|highest| state.price > highest);
            if is_too_dear {
                continue;
            }
            count += 1;
            let next = choice(dish, state, 0);
            if best.is_none_or(|best| !is_settled && key(&next) < key(&best)) {
                best = Some(next);
            }
        }
        best.map(|best| Choice { count, ..best })
    }
}
