//! Recommends dishes: popular ones, those that go well with a basket, and a customer's own.
//! `candidates.rs` says which dishes may be shown, and `model.rs` ranks them by past orders.

mod cache;
mod candidates;
mod history;
pub mod model;

pub use cache::{BASKET_DEPTH, OrderHistories};

use self::history::OwnDishes;
use crate::lists::door::{ListPosition, Occasion, Sorting};
use crate::lists::kitchens::{Kitchen, Kitchens};
use api::recommendations::{Recommendation, RecommendationReason as Reason};
use domain::ids::{AccountId, DishId};
use domain::order::Fulfilment;
use domain::position::Position;
use domain::time::Timestamp;
use node_process::clock;
use node_process::facts::CityFacts;
use search::Filters;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use storage::CityView;

/// Most dishes of one restaurant that are put first because the customer has ordered them.
const OWN_DISHES: usize = 3;
/// Number of orders below which the menu's categories complete a basket better than popularity.
const FEW_ORDERS: usize = 30;
/// Most of the nearest restaurants whose orders are evaluated for the home page.
const NEAREST: usize = 40;
/// Most restaurants on the home page for each reason.
const HOME_RESTAURANTS: usize = 8;

/// Computes the recommendations of one request.
#[derive(Debug)]
pub struct Recommender<'a> {
    pub histories: &'a OrderHistories,
    pub view: &'a CityView,
    pub facts: &'a CityFacts,
    /// Diets and avoided allergens.
    pub filters: Filters,
    pub fulfilment: Fulfilment,
    /// Time at which the dishes must be on sale.
    pub at: Timestamp,
    /// `None` for a guest.
    pub customer: Option<AccountId>,
    /// Most dishes in the answer.
    pub limit: usize,
}

impl Recommender<'_> {
    /// Recommends dishes of one restaurant for a basket, which may be empty.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn for_basket(
        &self,
        kitchen: &Kitchen,
        mut basket: BTreeSet<DishId>,
    ) -> Result<Vec<Recommendation>, storage::Error> {
        let menu = self.view.menu(kitchen.id)?;
        basket.retain(|id| menu.as_ref().is_some_and(|menu| menu.dish_ids.contains(id)));
        let mut dishes = self.candidates(kitchen, &basket)?;
        let evidence = self.histories.evidence(kitchen.id, &basket)?;
        let own = self.own_dishes()?;
        let of = |id: DishId| evidence.scores.get(&id).copied().unwrap_or_default();
        let needs_pair = !basket.is_empty() && evidence.orders < FEW_ORDERS;
        let is_offered =
            |id: &DishId| basket.is_empty() && dishes.iter().any(|it| it.dish_id == *id);
        let first: Vec<DishId> =
            own.iter().map(|(_, id)| *id).filter(is_offered).take(OWN_DISHES).collect();
        dishes.sort_by_cached_key(|dish| {
            let place = first.iter().position(|id| *id == dish.dish_id).unwrap_or(OWN_DISHES);
            let found = of(dish.dish_id);
            let score = if needs_pair && !found.is_paired { 0.0 } else { found.score };
            // Scores are never negative, so their bits sort as they do.
            (place, Reverse(score.to_bits()))
        });
        dishes.truncate(self.limit);
        for dish in &mut dishes {
            if of(dish.dish_id).is_paired {
                dish.reason = Reason::GoesWell;
            } else if own.contains(&(kitchen.id, dish.dish_id)) {
                dish.reason = Reason::OrderAgain;
            } else if evidence.popular.contains(&dish.dish_id) {
                dish.reason = Reason::Popular;
            }
        }
        Ok(dishes)
    }

    /// Recommends dishes of the open restaurants that serve a place: the customer's own, then
    /// popular ones. `index` is the last log entry that `kitchens` includes.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn for_place(
        &self,
        kitchens: &Kitchens,
        place: Position,
        index: u64,
    ) -> Result<Vec<Recommendation>, storage::Error> {
        let (fulfilment, at) = (self.fulfilment, self.at);
        let sample = self.facts.blocks_samples().then_some(false);
        let filters = Filters { open: true, sample, ..self.filters.clone() };
        let door = kitchens.door(Occasion { place, fulfilment, now: clock::now(), at }, &filters);
        let (own, mut visited, mut rows) = (self.own_dishes()?, BTreeSet::new(), Vec::new());
        let restaurants = own.iter().filter(|(id, _)| visited.insert(*id));
        let listings = restaurants.filter_map(|(id, _)| door.see(kitchens.number(*id)?));
        for listing in listings.filter(|it| it.state.open).take(HOME_RESTAURANTS) {
            let ids = own.iter().map(|(_, id)| *id);
            rows.push(self.pick(listing.kitchen, ids, Reason::OrderAgain)?);
        }
        let mut dishes = in_turns(rows, self.limit.div_ceil(2));
        let start = ListPosition { index, at, after: None };
        let mut rows = Vec::new();
        for (_, listing) in door.list(Sorting::Distance, &start, NEAREST).0 {
            let evidence = self.histories.evidence(listing.kitchen.id, &BTreeSet::new())?;
            let mut popular = evidence.popular.clone();
            popular.retain(|id| dishes.iter().all(|it| it.dish_id != *id));
            if !popular.is_empty() {
                rows.push(self.pick(listing.kitchen, popular.into_iter(), Reason::Popular)?);
            }
            if rows.len() == HOME_RESTAURANTS {
                break;
            }
        }
        dishes.extend(in_turns(rows, self.limit - dishes.len()));
        Ok(dishes)
    }

    /// Returns those of these dishes that the restaurant may recommend, in the same order.
    fn pick(
        &self,
        kitchen: &Kitchen,
        ids: impl Iterator<Item = DishId>,
        reason: Reason,
    ) -> Result<Vec<Recommendation>, storage::Error> {
        let offered = self.candidates(kitchen, &BTreeSet::new())?;
        let found = ids.filter_map(|id| offered.iter().find(|it| it.dish_id == id));
        Ok(found.take(self.limit).map(|it| Recommendation { reason, ..it.clone() }).collect())
    }

    fn own_dishes(&self) -> Result<OwnDishes, storage::Error> {
        self.customer.map_or_else(|| Ok(OwnDishes::default()), |id| self.histories.own_dishes(id))
    }
}

/// Takes the first dish of each row, then the second of each, up to `limit` dishes.
fn in_turns(rows: Vec<Vec<Recommendation>>, limit: usize) -> Vec<Recommendation> {
    let mut all: Vec<_> = rows.into_iter().flat_map(|row| row.into_iter().enumerate()).collect();
    all.sort_by_key(|(turn, _)| *turn);
    all.into_iter().take(limit).map(|(_, dish)| dish).collect()
}
