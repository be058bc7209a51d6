//! Finds the restaurants that serve one address, with distance and delivery fee, and sorts them.
//!
//! Distances, delivery areas and fees are the same as in a price quote for an order.

mod counts;
mod list;
mod times;

use super::kitchens::{Kitchen, Kitchens};
use super::offers::Offer;
use super::stars::MEAN_MILLI;
use super::table::{Spot, Table, cuisine_bits};
use super::trip::{Trip, distance_m, way_to};
use api::hours::OpenState;
use domain::ids::RestaurantId;
use domain::money::Money;
use domain::order::Fulfilment;
use domain::position::Position;
use domain::pricing::TripFee;
use domain::time::Timestamp;
use search::{DishState, Filters, Horizon, Standing, Worth};
use std::cell::Cell;
use std::hint::black_box;
use std::sync::Arc;

/// Maximum distance to a restaurant for pickup orders, in metres.
const PICKUP_RADIUS_M: f32 = 20_000.0;
/// Maximum relative error of distances that are computed on a flat map instead of the globe.
const PLANE_IS_TRUE: f32 = 0.05;
/// Upper limit of the sort values (fees, minutes, minimum orders) that a search score
/// distinguishes. Larger ones count as equal, since the score is an `f32`. The smaller the value,
/// the more precision is left for breaking ties by distance.
const LARGEST: i64 = 1 << 20;
/// Steps of work after which a brief read gives up. Looking at one restaurant is one step.
const BRIEF_STEPS: usize = 3_500;
/// Steps of work for the exact distance, the fee and the time of a restaurant, or for the test of
/// its delivery area, or for the state of a dish.
const DETAIL_STEPS: usize = 4;
/// Cost of reading a restaurant's calendar for a time that was not computed in advance, relative
/// to looking at one restaurant. It counts towards [`BRIEF_STEPS`].
const CALENDAR_STEPS: usize = 20;
/// Number of dishes that are compared with filters in one step of work.
const DISHES_A_STEP: usize = 16;
/// Size of a line of the processor's cache, in bytes.
const CACHE_LINE: usize = 64;

/// Amount of work that a search or a list may take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effort {
    /// A fraction of a millisecond, without the database.
    Brief,
    Unlimited,
}

/// Bit flags for the filters that a restaurant does not match. The count of restaurants next to
/// each choice of a filter ignores the flag of that filter.
pub(crate) mod fails {
    /// The restaurant has none of the chosen cuisines.
    pub(crate) const CUISINE: u8 = 1;
    /// The restaurant has none of the chosen price levels.
    pub(crate) const PRICE_LEVEL: u8 = 2;
    /// The restaurant's rating is too low.
    pub(crate) const STARS: u8 = 4;
    /// The restaurant has no offer.
    pub(crate) const OFFER: u8 = 8;
    /// The restaurant is a sample and a real one is wanted, or the reverse.
    pub(crate) const SAMPLE: u8 = 16;
}

/// Request for restaurants: the customer's address, the time, and delivery or pickup.
#[derive(Clone, Copy, Debug)]
pub struct Occasion {
    /// Delivery address, or the customer's position for pickup.
    pub place: Position,
    /// Delivery or pickup.
    pub fulfilment: Fulfilment,
    /// Time of the request.
    pub now: Timestamp,
    /// Time at which the restaurant must be open.
    pub at: Timestamp,
}

/// Restaurants that serve one customer's address, as of one moment. Reading takes no locks.
#[derive(Debug)]
pub struct Door<'a> {
    kitchens: &'a Kitchens,
    table: Arc<Table>,
    question: Occasion,
    filters: &'a Filters,
    /// Cuisines that the customer filters by, as a bit set with the encoding of [`Spot::cuisines`].
    cuisine_bits: u64,
    /// The customer's address, in metres east and north of the map's centre.
    here: [f32; 2],
    /// Delivery terms for the customer's address. `None` for pickup, and if no restaurant delivers
    /// there.
    way: Option<TripFee>,
    disruptions: domain::city::Disruptions,
    /// Whether a search needs prices, diets and allergens of all dishes.
    needs_dishes: bool,
    /// Distance in metres at which a restaurant's search score is half of that at distance 0.
    half_score_m: f32,
    /// Share of a search score that depends on the rating.
    rating_share: f32,
    /// Steps of work that are still allowed. At 0 no more restaurants are found.
    steps_left: Cell<usize>,
}

/// A restaurant as one customer sees it, with distance and fee for their address.
#[derive(Clone, Debug)]
pub struct Listing<'a> {
    /// The restaurant, with its data for lists and searches.
    pub kitchen: &'a Kitchen,
    /// Whether the restaurant takes orders, and until when.
    pub state: OpenState,
    /// Distance, delivery fee and time to the customer's address.
    pub to: Trip,
    /// Price level of the restaurant compared with the others, from 1 to 4. `None` if it is
    /// unknown.
    pub price_level: Option<u8>,
    /// Public coupon that the restaurant accepts. `None` if there is none.
    pub offer: Option<&'a Offer>,
}

/// Sort order of a list of restaurants. Open restaurants always come before closed ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Sorting {
    /// Distance, nearest first.
    #[default]
    Distance,
    /// Rating, best first.
    Rating,
    /// Delivery fee, lowest first.
    DeliveryFee,
    /// Estimated minutes until delivery or pickup, fastest first.
    Minutes,
    /// Minimum amount of an order, lowest first.
    Minimum,
}

/// Sort key of a restaurant in a list. Lower keys come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rank {
    /// Whether the restaurant is closed. Open ones come first.
    pub closed: bool,
    /// Value that the list is sorted by, such as the delivery fee. Lower values come first.
    pub by: i64,
    /// Distance, nearest first.
    pub distance_m: u32,
    /// Restaurant id, lowest first.
    pub id: RestaurantId,
}

/// Position of a reader in a list of restaurants that is read page by page. All pages use the order
/// that the list had at first, so a restaurant that opens or closes in between is neither repeated
/// nor skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ListPosition {
    /// Index of the log entry as of which the list is sorted.
    pub index: u64,
    /// Time at which the customer wants to order. All pages use the time of the first page.
    pub at: Timestamp,
    /// Last restaurant that was returned. `None` on the first page.
    pub after: Option<Rank>,
}

impl<'a> Door<'a> {
    pub(super) fn open(
        kitchens: &'a Kitchens,
        table: Arc<Table>,
        question: Occasion,
        filters: &'a Filters,
    ) -> Self {
        let Occasion { place, fulfilment, now, at } = question;
        let way = match fulfilment {
            Fulfilment::Pickup => None,
            Fulfilment::Delivery => {
                way_to(table.terms.as_deref(), place, now, at, &kitchens.time_zone)
            }
        };
        let disruptions =
            table.terms.as_ref().map(|it| it.disruptions_for(fulfilment, Some(place), now));
        let cuisine_bits = cuisine_bits(filters.cuisines.iter().map(String::as_str));
        let here = kitchens.area.metres(place);
        let needs_dishes = filters.ask_for_dishes();
        let weights = table.search_weights(now);
        let half_score_m = weights.half_score_m as f32;
        let rating_share = weights.rating_millionths as f32 / 1e6;
        Self {
            kitchens,
            table,
            question,
            filters,
            cuisine_bits,
            here,
            way,
            disruptions: disruptions.unwrap_or_default(),
            needs_dishes,
            half_score_m,
            rating_share,
            steps_left: Cell::new(usize::MAX),
        }
    }

    /// Limits the work of lists and searches. Their results count only unless [`Self::gave_up`].
    pub fn with_effort(self, effort: Effort) -> Self {
        if effort == Effort::Brief {
            self.steps_left.set(BRIEF_STEPS);
        }
        self
    }

    /// Returns whether a list or search needed more work than it may take, so that its results are
    /// incomplete.
    pub fn gave_up(&self) -> bool {
        self.steps_left.get() == 0
    }

    /// Announces work that only a read without a limit may do. Returns whether it is allowed.
    pub fn may_take_long(&self) -> bool {
        self.spend(BRIEF_STEPS);
        !self.gave_up()
    }

    fn spend(&self, steps: usize) {
        self.steps_left.set(self.steps_left.get().saturating_sub(steps));
    }

    /// Loads the texts of some restaurants, each perhaps with one dish, into the processor's cache.
    /// In this short loop the processor fetches many at once. While it writes rows, it would wait
    /// for them one by one.
    pub fn prefetch(&self, rows: impl Iterator<Item = (u32, Option<u32>)>) {
        let load = |text: &str| text.bytes().step_by(CACHE_LINE).fold(0, |all, byte| all ^ byte);
        let mut loaded = 0;
        for (number, dish) in rows {
            let Some(kitchen) = self.table.kitchen(number) else { continue };
            let dish = dish.and_then(|dish| kitchen.cards()?.get(dish));
            loaded ^= load(&kitchen.card) ^ dish.map_or(0, |dish| load(&dish.text));
        }
        black_box(loaded);
    }

    /// Makes [`Self::standing`] return the prices of dishes even if no filter needs them.
    pub fn with_prices(self) -> Self {
        Self { needs_dishes: true, ..self }
    }

    /// Price and availability of a dish, looked up by the restaurant's number and the dish's
    /// number.
    pub fn dish_state(&self, restaurant: u32, dish: u32) -> DishState {
        self.spend(DETAIL_STEPS);
        let Occasion { fulfilment, at, .. } = self.question;
        let card = self.kitchen(restaurant).and_then(|kitchen| kitchen.cards_so_far()?.get(dish));
        let now = card.map(|card| card.at(fulfilment, at, &self.kitchens.time_zone));
        let (price, sold) = now.map_or((Money::ZERO, false), |now| (now.price, now.sold));
        DishState { price, sold }
    }

    /// Address, time and kind of order that the restaurants were selected for.
    pub fn question(&self) -> Occasion {
        self.question
    }

    /// Returns whether the city refuses deliveries that no courier can bring.
    pub(crate) fn refuses_without_courier(&self) -> bool {
        let terms = self.table.terms.as_ref();
        terms.is_some_and(|it| it.dispatch.at(self.question.now).refuse_without_courier)
    }

    /// Scores a restaurant for a search, by distance and rating or by the given sort order. One
    /// that does not match the filters gets no score.
    pub fn standing(&self, number: u32, sorting: Option<Sorting>) -> Standing<'_> {
        let nothing = Standing::of(Worth::Nothing);
        let found = self.table.spot(number).zip(self.table.kitchen(number));
        let Some((spot, kitchen)) = found.filter(|_| !self.gave_up()) else { return nothing };
        let Some(about_m) = self.reaches(spot, kitchen) else { return nothing };
        let open = self.is_open(spot, kitchen, self.question.at);
        if self.filters.open && !open {
            return nothing;
        }
        let near = self.nearness(about_m);
        let usual = near * self.rating_factor(spot.stars);
        let needs_way = self.filters.highest_fee.is_some()
            || self.filters.longest_minutes.is_some()
            || sorting.is_some();
        let worth = if needs_way {
            self.spend(DETAIL_STEPS);
            let to = self.to(kitchen);
            if !self.is_way_wanted(&to) {
                return nothing;
            }
            sorting.map_or(usual, |sorting| worth_by(sorting, kitchen, &to, near))
        } else {
            usual
        };
        let worth = if open { Worth::Now(worth) } else { Worth::Later(worth) };
        let needs_dishes = self.needs_dishes || spot.dishes_vary();
        let cards = if needs_dishes { kitchen.cards_so_far() } else { None };
        let dishes = cards.map_or(&[][..], |cards| cards.facts());
        self.spend(dishes.len() / DISHES_A_STEP);
        Standing { worth, dishes, fails: self.fails(spot, kitchen) }
    }

    /// Circle around the customer's address, outside which no restaurant serves it.
    pub fn horizon(&self) -> Horizon {
        Horizon { from: self.here, within_m: self.farthest_m() }
    }

    /// Search score of a distance: 1 at the customer's address, and less further away.
    fn nearness(&self, about_m: f32) -> f32 {
        1.0 / (1.0 + about_m / self.half_score_m)
    }

    /// Converts a rating, in hundredths of a star, to a factor of the search score. A restaurant
    /// without a public rating has 0 stars and counts as an average one.
    fn rating_factor(&self, stars: u16) -> f32 {
        let stars = if stars == 0 { (MEAN_MILLI / 10) as f32 } else { f32::from(stars) };
        1.0 - self.rating_share * (1.0 - stars / 500.0)
    }

    /// Approximate distance beyond which no restaurant serves the address, in metres.
    fn farthest_m(&self) -> f32 {
        let most_m = match self.question.fulfilment {
            Fulfilment::Pickup => PICKUP_RADIUS_M,
            Fulfilment::Delivery => self.table.longest_reach_m,
        };
        most_m / (1.0 - PLANE_IS_TRUE)
    }

    /// The restaurant with this number.
    pub fn kitchen(&self, number: u32) -> Option<&Arc<Kitchen>> {
        self.table.kitchen(number)
    }

    /// The restaurant with this number, as the customer sees it. `None` if it does not serve the
    /// customer's address.
    pub fn see(&self, number: u32) -> Option<Listing<'_>> {
        let (spot, kitchen) = (self.table.spot(number)?, self.table.kitchen(number)?);
        self.reaches(spot, kitchen)?;
        Some(self.seen(kitchen))
    }

    fn seen<'k>(&'k self, kitchen: &'k Kitchen) -> Listing<'k> {
        let Occasion { place, fulfilment, at, .. } = self.question;
        let (from, pace) = (self.departure(kitchen, at), kitchen.pace.as_ref());
        let to = Trip::of(&from, pace, place, fulfilment, self.way.as_ref());
        Listing {
            kitchen,
            state: self.state(kitchen, at),
            to: to.with_window(&from, pace, fulfilment),
            price_level: self.table.price_level(kitchen),
            offer: self.offer(kitchen),
        }
    }

    fn offer(&self, kitchen: &Kitchen) -> Option<&Offer> {
        let Occasion { fulfilment, at, .. } = self.question;
        // The city's offers of free delivery do not apply where the restaurant delivers.
        let by = kitchen.departure(at).own_ride_ms.map_or(fulfilment, |_| Fulfilment::Pickup);
        self.table.offers.of(kitchen.id, by, (at, &self.kitchens.time_zone))
    }

    fn to(&self, kitchen: &Kitchen) -> Trip {
        let Occasion { place, fulfilment, at, .. } = self.question;
        let (from, pace) = (self.departure(kitchen, at), kitchen.pace.as_ref());
        Trip::of(&from, pace, place, fulfilment, self.way.as_ref())
    }

    /// Approximate distance from the customer to a restaurant, in metres. `None` if the restaurant
    /// does not serve the address, whether it is open or not.
    fn reaches(&self, spot: &Spot, kitchen: &Kitchen) -> Option<f32> {
        self.spend(1);
        if spot.reach_m < 0.0 {
            return None;
        }
        let (most_m, has_area) = match self.question.fulfilment {
            Fulfilment::Pickup => (PICKUP_RADIUS_M, false),
            Fulfilment::Delivery
                if self.way.is_none() && kitchen.restaurant.own_ride_ms().is_none() =>
            {
                return None;
            }
            Fulfilment::Delivery => (spot.reach_m, spot.has_area()),
        };
        let [east_m, north_m] = [spot.east_m - self.here[0], spot.north_m - self.here[1]];
        let about_m = (east_m * east_m + north_m * north_m).sqrt();
        // The exact distance is slower to compute and matters only near the limit.
        if about_m * (1.0 - PLANE_IS_TRUE) > most_m {
            return None;
        }
        let Occasion { place, at, .. } = self.question;
        let is_near = about_m * (1.0 + PLANE_IS_TRUE) < most_m;
        if !is_near && distance_m(kitchen.departure(at).position, place) > most_m as u32 {
            return None;
        }
        if has_area {
            self.spend(DETAIL_STEPS);
            let area = kitchen.restaurant.profile.delivery_area.as_ref();
            return area.is_none_or(|area| area.contains(place)).then_some(about_m);
        }
        Some(about_m)
    }

    /// Filters that a restaurant does not match, as flags of the module [`fails`].
    fn fails(&self, spot: &Spot, kitchen: &Kitchen) -> u8 {
        let mut all = 0;
        let Filters { cuisines, price_levels, least_stars, .. } = self.filters;
        if !cuisines.is_empty() {
            // The exact comparison is rarely needed, since few cuisines share a bit.
            let own = &kitchen.restaurant.profile.cuisines;
            let cooks = spot.cuisines & self.cuisine_bits != 0
                && own.iter().any(|cuisine| cuisines.contains(cuisine));
            all |= if cooks { 0 } else { fails::CUISINE };
        }
        if !price_levels.is_empty() {
            let level = self.table.price_level(kitchen);
            let is_wanted = level.is_some_and(|level| price_levels.contains(&level));
            all |= if is_wanted { 0 } else { fails::PRICE_LEVEL };
        }
        if let Some(least) = least_stars {
            let is_wanted = f64::from(spot.stars) >= (least * 100.0).round();
            all |= if is_wanted { 0 } else { fails::STARS };
        }
        if self.filters.offers && self.offer(kitchen).is_none() {
            all |= fails::OFFER;
        }
        if self.filters.sample.is_some_and(|wanted| wanted != kitchen.restaurant.profile.sample) {
            all |= fails::SAMPLE;
        }
        all
    }

    fn is_way_wanted(&self, to: &Trip) -> bool {
        let Filters { highest_fee, longest_minutes, .. } = self.filters;
        highest_fee.is_none_or(|highest| to.fee <= highest)
            && longest_minutes
                .is_none_or(|longest| to.minutes.is_some_and(|minutes| minutes <= longest))
    }

    fn are_dishes_wanted(&self, kitchen: &Kitchen) -> bool {
        if !self.filters.ask_for_dishes() {
            return true;
        }
        let dishes = kitchen.cards_so_far().map_or(&[][..], |cards| cards.facts());
        self.spend(DETAIL_STEPS + dishes.len() / DISHES_A_STEP);
        self.filters.fit_one_of(dishes)
    }

    /// Whether a restaurant matches all filters that have no flag in [`fails`].
    fn is_wanted(&self, spot: &Spot, kitchen: &Kitchen) -> bool {
        let needs_way =
            self.filters.highest_fee.is_some() || self.filters.longest_minutes.is_some();
        (!self.filters.open || self.is_open(spot, kitchen, self.question.at))
            && (!needs_way || self.is_way_wanted(&self.to(kitchen)))
            && self.are_dishes_wanted(kitchen)
    }
}

/// Computes a search score from a sort order: restaurants that come earlier in that order score
/// higher. `near` orders equal ones by distance.
fn worth_by(sorting: Sorting, kitchen: &Kitchen, to: &Trip, near: f32) -> f32 {
    let by = match sorting {
        Sorting::Distance => return near,
        Sorting::Rating => 500 - kitchen.stars.map_or(0, |stars| (stars * 100.0).round() as i64),
        Sorting::DeliveryFee => to.fee.0,
        Sorting::Minutes => to.minutes.unwrap_or(LARGEST),
        Sorting::Minimum => kitchen.restaurant.profile.minimum.0,
    };
    worth_of(by, near)
}

/// Converts a sort value, such as a fee, to a search score: lower values score higher. `near`
/// breaks ties by distance.
fn worth_of(by: i64, near: f32) -> f32 {
    1.0 / (by.clamp(0, LARGEST) as f32 + 1.0 - near / 2.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lists::cards::Cards;
    use crate::lists::opening::state;
    use crate::lists::pace::Pace;
    use crate::lists::stars::rating;
    use crate::lists::trip::{Departure, delivers};
    use domain::area::Polygon;
    use domain::calendar::{Range, WeeklyHours};
    use domain::city::CityTerms;
    use domain::restaurant::{Availability, AvailabilityMode, Restaurant};
    use domain::script::Script;
    use domain::time::{DAY_MS, MINUTE_MS};
    use geo_index::{Area, MAX_HALF_SIDE_M};
    use proptest::prelude::*;
    use std::collections::BTreeSet;
    use std::sync::LazyLock;

    /// Filters without any condition: every restaurant matches.
    static ANYTHING: LazyLock<Filters> = LazyLock::new(Filters::default);

    /// Test restaurants in a line to the north of an address.
    struct Street {
        kitchens: Kitchens,
        /// Template from which all test restaurants are copied. Its position is the customer's
        /// address.
        first: Restaurant,
        now: Timestamp,
        /// Index of the last log entry that changed a restaurant.
        index: u64,
    }

    impl Street {
        /// Creates this number of restaurants, 100 m apart and always open.
        fn with(count: u8) -> Self {
            let mut script = Script::new();
            script.run("12:00 open r1");
            let id = script.restaurant_id("r1");
            let first = Restaurant::clone(&script.city.restaurants[&id]);
            let area = Area::around(first.profile.position, MAX_HALF_SIDE_M).unwrap();
            let kitchens = Kitchens::new(area, "Europe/Lisbon".to_owned(), "EUR".to_owned(), None);
            let mut street = Self { kitchens, first, now: script.city.at, index: 0 };
            (1..=count).for_each(|number| street.put(number, |_| {}));
            street
        }

        fn put(&mut self, number: u8, change: impl FnOnce(&mut Restaurant)) {
            let id = RestaurantId([number; 16]);
            let mut kitchen = match self.kitchens.get(id) {
                Some(known) => Restaurant::clone(&known),
                None => {
                    let mut new = Restaurant { id, ..self.first.clone() };
                    new.profile.position.lat_e7 += i32::from(number) * 9_000;
                    new
                }
            };
            self.index += 1;
            kitchen.revision = self.index;
            change(&mut kitchen);
            self.kitchens.put_at(Arc::new(kitchen), self.now);
        }

        fn pauses(&mut self, number: u8) {
            let until = Some(self.now.plus_ms(60 * MINUTE_MS));
            let availability =
                Availability { mode: AvailabilityMode::Paused, until, ..Availability::default() };
            self.put(number, |kitchen| kitchen.availability = availability);
        }

        fn door(&self, fulfilment: Fulfilment) -> Door<'_> {
            let (place, now) = (self.first.profile.position, self.now);
            self.kitchens.door(Occasion { place, fulfilment, now, at: now }, &ANYTHING)
        }

        fn number(&self, of: u8) -> u32 {
            self.kitchens.number(RestaurantId([of; 16])).unwrap_or(u32::MAX)
        }

        fn reader(&self) -> ListPosition {
            ListPosition { index: self.index, at: self.now, after: None }
        }

        /// Reads the next page of a list, with two restaurants. Returns their numbers and whether
        /// they are open.
        fn page(&self, sorting: Sorting, reader: &mut ListPosition) -> Vec<(u8, bool)> {
            let door = self.door(Fulfilment::Delivery);
            let (found, _) = door.list(sorting, reader, 2);
            reader.after = found.last().map(|(rank, _)| *rank).or(reader.after);
            found.iter().map(|(rank, seen)| (rank.id.0[0], seen.state.open)).collect()
        }
    }

    #[test]
    fn closed_restaurants_come_last_and_show_when_they_open() {
        let mut street = Street::with(4);
        street.pauses(1);
        street.pauses(3);
        let mut reader = street.reader();
        let mut page = || street.page(Sorting::Distance, &mut reader);
        assert_eq!(page(), [(2, true), (4, true)]);
        assert_eq!(page(), [(1, false), (3, false)]);
        assert!(page().is_empty());
        let door = street.door(Fulfilment::Delivery);
        let paused = door.see(street.number(1)).unwrap();
        let opens = paused.state.next_open.map(|at| at.0);
        assert_eq!(opens, Some(street.now.plus_ms(60 * MINUTE_MS)));
        let only_open = Filters { open: true, ..Filters::default() };
        let strict = street.kitchens.door(door.question(), &only_open);
        let worth = |door: &Door<'_>, of| door.standing(street.number(of), None).worth;
        assert!(matches!(worth(&door, 1), Worth::Later(_)));
        assert!(matches!(worth(&strict, 1), Worth::Nothing));
        assert!(matches!(worth(&strict, 2), Worth::Now(_)));
        assert!(matches!(worth(&door, 9), Worth::Nothing), "there is no such restaurant");
    }

    #[test]
    fn pages_neither_skip_nor_repeat_restaurants_that_change() {
        for sorting in [Sorting::Distance, Sorting::Rating, Sorting::DeliveryFee] {
            let mut street = Street::with(9);
            street.pauses(4);
            let mut reader = street.reader();
            let mut met = street.page(sorting, &mut reader);
            // A restaurant that was shown and the next one close. A closed one opens. The farthest
            // one becomes the best rated and cheapest.
            street.pauses(1);
            street.pauses(3);
            street.put(4, |kitchen| kitchen.availability = Availability::default());
            street.put(9, |kitchen| {
                (kitchen.rating_sum, kitchen.rating_count) = (5_000, 1_000);
                kitchen.profile.delivery_fee = Money::ZERO;
            });
            street.now = street.now.plus_ms(5 * MINUTE_MS);
            loop {
                let page = street.page(sorting, &mut reader);
                if page.is_empty() {
                    break;
                }
                met.extend(page);
            }
            let expected = [1, 2, 3, 5, 6, 7, 8, 9, 4].map(|number| (number, number != 3));
            assert_eq!(met, expected, "{sorting:?}");
        }
    }

    #[test]
    fn list_is_sorted_by_the_chosen_value_then_by_distance() {
        let mut street = Street::with(4);
        street.put(3, |kitchen| (kitchen.rating_sum, kitchen.rating_count) = (500, 100));
        street.put(4, |kitchen| (kitchen.rating_sum, kitchen.rating_count) = (100, 100));
        street.put(4, |kitchen| kitchen.profile.delivery_fee = Money(100));
        for (sorting, expected) in [
            (Sorting::Distance, [1, 2, 3, 4]),
            (Sorting::Rating, [3, 4, 1, 2]),
            (Sorting::DeliveryFee, [4, 1, 2, 3]),
        ] {
            let mut reader = street.reader();
            let both = [street.page(sorting, &mut reader), street.page(sorting, &mut reader)];
            let found: Vec<u8> = both.concat().iter().map(|(number, _)| *number).collect();
            assert_eq!(found, expected, "{sorting:?}");
        }
    }

    #[test]
    fn restaurant_is_listed_only_within_its_delivery_radius() {
        let mut street = Street::with(1);
        let far = |metres: i32, radius_m: u32| {
            move |kitchen: &mut Restaurant| {
                kitchen.profile.position.lat_e7 += metres * 90;
                kitchen.profile.delivery_radius_m = radius_m;
            }
        };
        street.put(2, far(30_000, 40_000));
        street.put(3, far(30_000, 20_000));
        street.put(4, far(10_000, 1_000));
        let found = |fulfilment| {
            let door = street.door(fulfilment);
            let (found, more) = door.list(Sorting::Distance, &street.reader(), 9);
            assert!(!more);
            let fees = found.iter().map(|(_, seen)| seen.to.fee);
            let fees: Vec<Money> = fees.collect();
            (found.iter().map(|(rank, _)| rank.id.0[0]).collect::<Vec<_>>(), fees)
        };
        let fee = street.first.profile.delivery_fee;
        assert_eq!(found(Fulfilment::Delivery), (vec![1, 2], vec![fee; 2]));
        // Pickup has no fee and is limited to 20 km.
        assert_eq!(found(Fulfilment::Pickup), (vec![1, 4], vec![Money::ZERO; 2]));
    }

    #[test]
    fn estimated_minutes_include_preparation_and_travel() {
        let mut street = Street::with(2);
        let minutes = |street: &Street, number, fulfilment| {
            street.door(fulfilment).see(street.number(number)).unwrap().to.minutes
        };
        // Preparation takes 15 minutes, both handovers together 3 minutes, and travel 25 s for each
        // 100 m.
        assert_eq!(minutes(&street, 1, Fulfilment::Delivery), Some(19));
        assert_eq!(minutes(&street, 2, Fulfilment::Delivery), Some(19));
        assert_eq!(minutes(&street, 2, Fulfilment::Pickup), Some(15));
        let mode = AvailabilityMode::Busy { extra_ms: 20 * MINUTE_MS };
        street.put(2, |it| it.availability = Availability { mode, ..Availability::default() });
        assert_eq!(minutes(&street, 2, Fulfilment::Pickup), Some(35));
    }

    /// Creates time estimates for a kitchen that needs about this many minutes, and 5 more for a
    /// delivery.
    fn pace(minutes: f32) -> Pace {
        let around = |likely: f32| [0.5 * likely, likely, 1.5 * likely];
        Pace {
            couriers: Default::default(),
            pickup_ms: around(minutes * 60_000.0),
            delivery_ms: around((minutes + 5.0) * 60_000.0),
            ms_per_m: around(300.0),
        }
    }

    #[test]
    fn listed_minutes_come_from_past_orders_once_known_and_grow_while_a_kitchen_is_busy() {
        let mut street = Street::with(1);
        let shown = |street: &Street, fulfilment| {
            let to = street.door(fulfilment).see(street.number(1)).unwrap().to;
            (to.minutes.unwrap(), to.window_minutes.unwrap())
        };
        assert_eq!(shown(&street, Fulfilment::Pickup), (15, [15, 25]));
        street.kitchens.put_paces(street.index, |_| Some(pace(8.0)));
        assert_eq!(shown(&street, Fulfilment::Pickup), (8, [3, 13]), "widened to 10 minutes");
        assert_eq!(shown(&street, Fulfilment::Delivery), (14, [7, 21]));
        let mode = AvailabilityMode::Busy { extra_ms: 20 * MINUTE_MS };
        street.put(1, |it| it.availability = Availability { mode, ..Availability::default() });
        assert_eq!(shown(&street, Fulfilment::Pickup), (28, [23, 33]));
    }

    #[test]
    fn list_sorted_by_delivery_time_keeps_its_order_when_estimates_change_between_pages() {
        let street = Street::with(4);
        let mut reader = street.reader();
        assert_eq!(street.page(Sorting::Minutes, &mut reader), [(1, true), (2, true)]);
        let index = street.index + 1;
        street.kitchens.put_paces(index, |it| Some(pace(40.0 - 10.0 * it.number as f32)));
        assert_eq!(street.page(Sorting::Minutes, &mut reader), [(3, true), (4, true)]);
        let mut next = ListPosition { index, ..street.reader() };
        assert_eq!(street.page(Sorting::Minutes, &mut next), [(4, true), (3, true)]);
    }

    #[test]
    fn list_for_a_later_time_shows_restaurants_that_are_open_then() {
        let mut street = Street::with(2);
        street.pauses(1);
        let (place, now) = (street.first.profile.position, street.now);
        let at = now.plus_ms(DAY_MS);
        let question = Occasion { place, fulfilment: Fulfilment::Delivery, now, at };
        let door = street.kitchens.door(question, &ANYTHING);
        let reader = ListPosition { at, ..street.reader() };
        let (found, _) = door.list(Sorting::Distance, &reader, 2);
        let found: Vec<_> =
            found.iter().map(|(rank, seen)| (rank.id.0[0], seen.state.open)).collect();
        assert_eq!(found, [(1, true), (2, true)], "its break is over by then");
    }

    #[test]
    fn change_of_city_holidays_affects_restaurant_lists_at_once() {
        let mut street = Street::with(3);
        street.put(2, |kitchen| kitchen.profile.holiday_hours = Some(Vec::new()));
        let mut script = Script::new();
        script.run("12:00 open r1");
        let mut terms = CityTerms::founding(script.city.city.as_deref().unwrap());
        let today = domain::calendar::LocalDate::of(street.now, "Europe/Lisbon").unwrap();
        terms.holidays.now = std::iter::once(today).collect();
        street.kitchens.put_terms(Some(Arc::new(terms)));
        let open = |street: &Street| {
            [1, 2, 3].map(|of| {
                street.door(Fulfilment::Delivery).see(street.number(of)).unwrap().state.open
            })
        };
        assert_eq!(open(&street), [true, false, true]);
        while street.kitchens.renew(street.now) {}
        assert_eq!(open(&street), [true, false, true]);
        let table = street.kitchens.table.load();
        assert!(table.all().all(|(spot, _)| spot.holds_at(street.now)), "no calendar is asked");
        // On the next day `renew` computes the hours again without a request.
        street.now = street.now.plus_ms(DAY_MS);
        while street.kitchens.renew(street.now) {}
        assert_eq!(open(&street), [true; 3]);
    }

    #[test]
    fn brief_list_is_complete_or_gives_up() {
        let street = Street::with(200);
        let list = |effort, sorting, at| {
            let question = Occasion { at, ..street.door(Fulfilment::Pickup).question() };
            let door = street.kitchens.door(question, &ANYTHING).with_effort(effort);
            let (found, _) = door.list(sorting, &ListPosition { at, ..street.reader() }, 3);
            let ranks: Vec<Rank> = found.iter().map(|(rank, _)| *rank).collect();
            (!door.gave_up()).then_some(ranks)
        };
        let (now, far_ahead) = (street.now, street.now.plus_ms(30 * DAY_MS));
        assert_eq!(list(Effort::Brief, Sorting::Distance, now), None, "no spatial index yet");
        let whole = list(Effort::Unlimited, Sorting::Distance, now);
        assert_eq!(whole.as_ref().map(Vec::len), Some(3));
        assert_eq!(list(Effort::Brief, Sorting::Distance, now), whole);
        assert_eq!(list(Effort::Brief, Sorting::Minutes, far_ahead), None, "200 calendars");
        assert!(list(Effort::Unlimited, Sorting::Minutes, far_ahead).is_some());
    }

    #[test]
    fn dishes_stay_outdated_if_the_menu_changes_while_they_are_prepared() {
        let (street, id) = (Street::with(1), RestaurantId([1; 16]));
        let kitchen = || street.kitchens.kitchen(id).unwrap();
        street.kitchens.dishes_changed(id);
        let read_at = kitchen().menu_changes;
        street.kitchens.dishes_changed(id);
        street.kitchens.put_cards(id, Cards::default(), read_at);
        assert!(kitchen().cards().is_none());
        street.kitchens.put_cards(id, Cards::default(), kitchen().menu_changes);
        assert!(kitchen().cards().is_some());
    }

    /// A random restaurant near the address.
    #[derive(Clone, Debug)]
    struct RandomKitchen {
        east_m: i32,
        north_m: i32,
        radius_m: u32,
        /// Delivery fee, minimum order and preparation minutes.
        numbers: (i64, i64, i64),
        /// Opening time in minutes after midnight, and minutes until it closes.
        hours: (u16, u16),
        stars: u64,
        pause_minutes: Option<i64>,
        cuisine: usize,
        in_the_east_only: bool,
    }

    const CUISINES: [&str; 3] = ["thai", "pizza", "grill"];

    fn any_kitchen() -> impl Strategy<Value = RandomKitchen> {
        let place = (-6_000i32..6_000, -6_000i32..6_000, 500u32..7_000);
        let numbers = (0i64..4, 0i64..3, 5i64..40);
        let hours = (0u16..1_440, 60u16..1_440);
        let more = (0u64..6, prop::option::of(1i64..300), 0usize..3, any::<bool>());
        (place, numbers, hours, more).prop_map(|(place, numbers, hours, more)| RandomKitchen {
            east_m: place.0,
            north_m: place.1,
            radius_m: place.2,
            numbers: (numbers.0 * 100, numbers.1 * 500, numbers.2),
            hours,
            stars: more.0,
            pause_minutes: more.1,
            cuisine: more.2,
            in_the_east_only: more.3,
        })
    }

    /// Creates time estimates for two of every three restaurants, unrelated to the preparation
    /// times that they state.
    fn learnt(restaurant: &Restaurant) -> Option<Pace> {
        let number = restaurant.id.0[0];
        (!number.is_multiple_of(3)).then(|| pace(f32::from(number % 37) + 1.0))
    }

    fn wishes() -> impl Strategy<Value = Filters> {
        let cuisines = prop::collection::vec(prop::sample::select(CUISINES.to_vec()), 0..3);
        let numbers =
            (prop::option::of(0i64..400), prop::option::of(10i64..60), prop::option::of(1u8..5));
        (any::<bool>(), cuisines, numbers).prop_map(|(open, cuisines, numbers)| Filters {
            open,
            cuisines: cuisines.into_iter().map(str::to_owned).collect(),
            highest_fee: numbers.0.map(Money),
            longest_minutes: numbers.1,
            least_stars: numbers.2.map(f64::from),
            ..Filters::default()
        })
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 60, ..ProptestConfig::default() })]
        /// Compares the results of the fast lists and searches with a simple scan of all restaurant
        /// records.
        #[test]
        fn lists_and_searches_match_a_scan_of_all_records(
            kitchens in prop::collection::vec(any_kitchen(), 1..90), filters in wishes(),
            (by, minutes) in (any::<bool>(), 0i64..9_000),
            sorting in prop::sample::select(vec![
                Sorting::Distance, Sorting::Rating, Sorting::DeliveryFee, Sorting::Minutes,
                Sorting::Minimum,
            ]),
        ) {
            let mut street = Street::with(0);
            let door = street.first.profile.position;
            for (number, any) in kitchens.iter().enumerate() {
                let (now, position) = (street.now, Position {
                    lat_e7: door.lat_e7 + any.north_m * 90,
                    lng_e7: door.lng_e7 + any.east_m * 119,
                });
                street.put(number as u8 + 1, |kitchen| {
                    let profile = &mut kitchen.profile;
                    (profile.position, profile.delivery_radius_m) = (position, any.radius_m);
                    profile.delivery_fee = Money(any.numbers.0);
                    profile.minimum = Money(any.numbers.1);
                    profile.preparation_ms = any.numbers.2 * MINUTE_MS;
                    let to = (any.hours.0 + any.hours.1) % 1_440;
                    let range = Range { from: any.hours.0, to };
                    profile.hours = WeeklyHours(std::array::from_fn(|_| vec![range]));
                    profile.cuisines = vec![CUISINES[any.cuisine].to_owned()];
                    (kitchen.rating_sum, kitchen.rating_count) = (any.stars * 100, 100);
                    if let Some(minutes) = any.pause_minutes {
                        let until = Some(now.plus_ms(minutes * MINUTE_MS));
                        let mode = AvailabilityMode::Paused;
                        kitchen.availability =
                            Availability { mode, until, ..Availability::default() };
                    }
                    let corner = |lat, lng| Position {
                        lat_e7: door.lat_e7 + lat, lng_e7: door.lng_e7 + lng,
                    };
                    let east = vec![
                        corner(-900_000, 1), corner(-900_000, 900_000), corner(900_000, 900_000),
                        corner(900_000, 1),
                    ];
                    profile.delivery_area = any.in_the_east_only.then_some(Polygon(east));
                });
            }
            street.kitchens.put_paces(street.index, |kitchen| learnt(&kitchen.restaurant));
            let fulfilment = if by { Fulfilment::Delivery } else { Fulfilment::Pickup };
            let at = street.now.plus_ms(minutes * MINUTE_MS);
            let question = Occasion { place: door, fulfilment, now: street.now, at };
            let seen = street.kitchens.door(question, &filters);
            let reader = ListPosition { at, ..street.reader() };

            let none = BTreeSet::new();
            let way = by.then(|| way_to(None, door, street.now, at, "Europe/Lisbon").unwrap());
            let mut expected = Vec::new();
            for number in 1..=kitchens.len() as u8 {
                let restaurant = street.kitchens.get(RestaurantId([number; 16])).unwrap();
                let profile = &restaurant.profile;
                let pace = learnt(&restaurant);
                let from = Departure::of(&restaurant, at);
                let to = Trip::of(&from, pace.as_ref(), door, fulfilment, way.as_ref())
                    .with_window(&from, pace.as_ref(), fulfilment);
                let reaches =
                    if by { delivers(&restaurant, door) } else { to.distance_m <= 20_000 };
                let state = state(&restaurant, fulfilment, at, "Europe/Lisbon", &none);
                let stars = rating(restaurant.rating_sum, restaurant.rating_count);
                let fits = reaches
                    && (state.open || !filters.open)
                    && (filters.cuisines.is_empty()
                        || filters.cuisines.contains(&profile.cuisines[0]))
                    && filters.highest_fee.is_none_or(|most| to.fee <= most)
                    && filters.longest_minutes.is_none_or(|most| to.minutes.unwrap() <= most)
                    && filters.least_stars.is_none_or(|least| stars.unwrap_or(0.0) >= least);
                let by = match sorting {
                    Sorting::Distance => 0,
                    Sorting::Rating => -(stars.unwrap_or(0.0) * 100.0).round() as i64,
                    Sorting::DeliveryFee => to.fee.0,
                    Sorting::Minutes => to.minutes.unwrap(),
                    Sorting::Minimum => profile.minimum.0,
                };
                let numbered = street.number(number);
                let Standing { worth, fails, .. } = seen.standing(numbered, None);
                let (spot, kitchen) = seen.table.all().nth(numbered as usize).unwrap();
                let about_m = seen.reaches(spot, kitchen);
                prop_assert!(about_m.is_none_or(|it| it <= seen.horizon().within_m));
                let is_shown = worth != Worth::Nothing && fails == 0;
                prop_assert_eq!(is_shown, fits, "{:?}", restaurant);
                if fits {
                    prop_assert_eq!(matches!(worth, Worth::Now(_)), state.open);
                    let (closed, distance_m) = (!state.open, to.distance_m);
                    let rank = Rank { closed, by, distance_m, id: restaurant.id };
                    let times = (state.until.map(|t| t.0), state.next_open.map(|t| t.0));
                    expected.push((rank, to, times));
                }
            }
            expected.sort_by_key(|(rank, ..)| *rank);
            let (mut found, mut reader) = (Vec::new(), reader);
            loop {
                let (page, more) = seen.list(sorting, &reader, 7);
                reader.after = page.last().map(|(rank, _)| *rank);
                found.extend(page.iter().map(|(rank, it)| {
                    let times = (it.state.until.map(|t| t.0), it.state.next_open.map(|t| t.0));
                    (*rank, it.to, times)
                }));
                if !more {
                    break;
                }
            }
            prop_assert_eq!(found, expected);
        }
    }
}
