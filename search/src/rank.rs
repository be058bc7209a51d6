//! Ranks the matches of a query for one user, with the best one of each restaurant.

use crate::collect::{Match, Matches, Tier};
use crate::filters::{Diets, DishFacts, Filters};
use crate::nearby::Nearby;
use crate::query::{DishState, Order, Query, Section, Standing};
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
    /// Quality of the match, as far as the sort order respects it.
    tier: Tier,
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
    /// the better tier, then the higher score, then the lower id.
    fn compare(&self, other: &Self) -> Ordering {
        let by_score = || other.score.total_cmp(&self.score);
        (self.later, self.related, self.by_typo, self.tier)
            .cmp(&(other.later, other.related, other.by_typo, other.tier))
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
    pub(crate) nearby: &'a Nearby<'a, 'q>,
    /// True if these matches were found by correcting typos in the query.
    pub(crate) by_typo: bool,
}

/// The match that is shown for a restaurant in the results, such as its best dish.
#[derive(Clone, Copy)]
struct Choice {
    dish: Option<u32>,
    text: f32,
    tier: Tier,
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
        let before = self.best.len();
        self.best.sort_unstable_by_key(|best| best.number);
        for found in matches.restaurants() {
            let earlier = &self.best[..before];
            if earlier.binary_search_by_key(&found[0].restaurant, |best| best.number).is_err() {
                self.best.extend(pass.best(found, all));
            }
        }
    }

    /// Returns whether a result is what the text names, and does not only mention it.
    pub(crate) fn has_meant(&self) -> bool {
        self.best.iter().any(|best| best.tier != Tier::Mentioned)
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

impl Pass<'_, '_> {
    /// Returns the tier by which a match is sorted. An order that the user has chosen has few
    /// exceptions, and one from a parameter only for dishes that are something else.
    fn tier(&self, tier: Tier) -> Tier {
        match (self.query.order, tier) {
            (Order::Fit, _) | (_, Tier::Mentioned) => tier,
            (Order::Cheapest | Order::FitThenWorth, Tier::Weak) => tier,
            (_, Tier::Whole | Tier::Literal | Tier::Meant | Tier::Weak) => Tier::Literal,
        }
    }

    fn score(&self, text: f32, factor: f32, price: Money) -> f32 {
        match self.query.order {
            Order::Cheapest if self.section == Section::Dishes => 1.0 / (1.0 + price.0 as f32),
            Order::Fit | Order::Cheapest => text * factor,
            Order::Worth | Order::FitThenWorth => factor,
        }
    }

    /// Ranks one restaurant by its matches. `None` if it does not match the filters.
    fn best(&self, found: &[Match], all: &mut Vec<Counted>) -> Option<Best> {
        let (Match { restaurant: number, score, tier, .. }, by_typo) = (found[0], self.by_typo);
        let Standing { worth, dishes, fails } = self.nearby.standing(number)?;
        let (factor, closed) = worth.factor()?;
        let Choice { dish, text, tier, state, count } = match self.section {
            Section::Restaurants => {
                let itself = Choice { dish: None, text: score, tier, state: ON_SALE, count: 1 };
                self.filters.fit_one_of(dishes).then_some(itself)?
            }
            Section::Dishes => self.best_dish(number, found, dishes)?,
        };
        if self.query.count {
            all.push(Counted { number, fails });
        }
        let id = self.nearby.locations.get(number as usize).filter(|_| fails == 0)?.id;
        let (later, tier) = (closed || !state.sold, self.tier(tier));
        let score = self.score(text, factor, state.price);
        Some(Best {
            number,
            id,
            later,
            related: 0,
            by_typo,
            tier,
            score,
            text,
            dish,
            matches: count,
        })
    }

    /// Chooses the best of a restaurant's matching dishes that pass the filters. A dish that is on
    /// sale now is preferred, unless it matches the text weakly and an unavailable one matches
    /// well.
    fn best_dish(&self, restaurant: u32, matches: &[Match], facts: &[DishFacts]) -> Option<Choice> {
        let filters = self.filters;
        let choice = |found: &Match, state, count| Choice {
            dish: Some(found.dish),
            text: found.score,
            tier: found.tier,
            state,
            count,
        };
        if facts.is_empty() {
            let first = matches.first().filter(|_| !filters.ask_for_dishes())?;
            return Some(choice(first, ON_SALE, matches.len() as u32));
        }
        let by_price = self.query.order == Order::Cheapest;
        let key = |it: &Choice| {
            (it.tier > Tier::Meant, !it.state.sold, by_price.then_some(it.state.price))
        };
        let (mut best, mut count): (Option<Choice>, u32) = (None, 0);
        let fits = |it: &&DishFacts| filters.fit(it) && it.diets.has_all(self.claimed);
        for found in matches {
            let Some(fact) = facts.get(found.dish as usize).filter(fits) else {
                continue;
            };
            // The state of a dish with hours needs the calendar, so it is read only if it matters.
            let is_settled = !by_price && best.is_some_and(|best| best.state.sold);
            let needs_state = !is_settled || filters.highest_price.is_some();
            let state = match fact.varies && needs_state {
                true => (self.query.dish_state)(restaurant, found.dish),
                false => DishState { price: fact.price, sold: true },
            };
            let is_too_dear = filters.highest_price.is_some_and(|highest| state.price > highest);
            if is_too_dear {
                continue;
            }
            count += 1;
            let next = choice(found, state, 0);
            if best.is_none_or(|best| !is_settled && key(&next) < key(&best)) {
                best = Some(next);
            }
        }
        best.map(|best| Choice { count, ..best })
    }
}
