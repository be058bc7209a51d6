//! Keeps all restaurants in memory, by id and by number, for lists and searches.

mod paces;

use super::cards::Cards;
use super::door::{Door, Occasion};
use super::offers::Offers;
use super::opening::{OpenPeriod, Opening, state};
use super::pieces;
use super::stars::rating;
use super::table::Table;
use super::trip::Departure;
use crate::lists::pace::Pace;
use api::hours::OpenState;
use arc_swap::{ArcSwap, ArcSwapOption};
use cluster_config::Boundary;
use domain::city::{CityTerms, ScheduledValue, SearchWeights};
use domain::ids::RestaurantId;
use domain::money::Money;
use domain::order::Fulfilment;
use domain::restaurant::{AvailabilityMode, Restaurant};
use domain::time::Timestamp;
use geo_index::Area;
use node_process::clock;
use parking_lot::{Mutex, RwLock};
use search::Filters;
use std::collections::{BTreeSet, HashMap, VecDeque};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::{Notify, watch};

/// Time for which earlier states of restaurants stay in memory. For this long, somebody who reads a
/// list page by page sees it in the same order.
const REMEMBERED: Duration = Duration::from_secs(15 * 60);
/// Maximum number of earlier states of restaurants in memory.
const CHANGES: usize = 10_000;
/// Time limit for one round of recomputing the opening times of restaurants.
const RENEWED_FOR: Duration = Duration::from_millis(20);

/// All restaurants of the city, in memory. Updated from the event feed. Readers never wait.
#[derive(Debug)]
pub struct Kitchens {
    pub(crate) area: Area,
    boundary: ArcSwapOption<Boundary>,
    /// IANA time zone of the opening hours.
    pub time_zone: String,
    /// Currency of all amounts.
    pub(super) currency: String,
    /// Slug for the URLs of pictures. `None` for a city that runs alone.
    pub(crate) slug: Option<String>,
    pub(super) table: ArcSwap<Table>,
    /// Number of each restaurant. A number is never reused while the process runs.
    numbers: RwLock<HashMap<RestaurantId, u32>>,
    changes: RwLock<VecDeque<Change>>,
    /// Replaced time estimates of restaurants, oldest first. They keep the order of a list sorted
    /// by delivery time stable between pages.
    pace_changes: RwLock<VecDeque<PaceChange>>,
    /// Lock for writers. Held while one replaces the table of restaurants.
    writing: Mutex<WriterState>,
    /// Requests that everything derived from the event feed is built again from the database.
    pub rebuild: Notify,
    /// Index of the last log entry whose changes of names and menus are searchable. It lags behind
    /// the restaurants in memory while the search index is being written.
    pub searchable: watch::Sender<u64>,
}

#[derive(Debug, Default)]
struct WriterState {
    /// Number of the restaurant whose opening hours are checked next.
    next: u32,
    /// Whether a menu's prices changed since the price levels were computed.
    other_prices: bool,
}

/// A restaurant in memory, with data that is computed in advance for lists and searches. It
/// repeats the values that a row of results needs, since following a pointer misses the processor's
/// cache.
#[derive(Clone, Debug)]
pub struct Kitchen {
    pub id: RestaurantId,
    /// Number of the restaurant in lists and in the search index.
    pub number: u32,
    /// The restaurant as the database contains it.
    pub restaurant: Arc<Restaurant>,
    /// Serialized part of the restaurant's search result entry that is the same for every request,
    /// see [`pieces::card`].
    pub card: Arc<str>,
    /// Public rating in stars. `None` if the restaurant has too few ratings.
    pub stars: Option<f64>,
    /// Pickup and delivery time estimates. `None` until they are first computed.
    pub pace: Option<Pace>,
    /// Median price of the restaurant's dishes. `None` if no dish has a price.
    pub(super) usual_price: Option<Money>,
    /// Cuisines of the restaurant, as numbers that the table of restaurants assigns.
    pub(super) cuisines: Box<[u16]>,
    /// Opening times for delivery and for pickup.
    openings: Arc<[Opening; 2]>,
    /// Present state for delivery and for pickup, taken from `openings`.
    present: [Option<OpenPeriod>; 2],
    /// `None` for a busy kitchen, whose times depend on the moment.
    departure: Option<Departure>,
    cards: Option<Arc<Cards>>,
    /// Number of changes of menu or stock that this node has seen.
    pub(crate) menu_changes: u64,
    /// Number of these changes that `cards` includes.
    changes_in_cards: u64,
}

/// State of a restaurant before a log entry changed it.
#[derive(Debug)]
struct Change {
    seen: Instant,
    index: u64,
    before: Arc<Kitchen>,
}

/// Pickup and delivery time estimates of a restaurant before they were replaced.
#[derive(Debug)]
struct PaceChange {
    seen: Instant,
    /// Index of the last log entry at the time when the estimates were replaced.
    index: u64,
    number: u32,
    before: Option<Pace>,
}

impl Kitchen {
    /// Search result entries of the restaurant's dishes. `None` if they are missing or outdated.
    pub fn cards(&self) -> Option<&Cards> {
        self.cards.as_deref().filter(|_| self.changes_in_cards == self.menu_changes)
    }

    /// Search result entries of the restaurant's dishes, even if they are outdated.
    pub fn cards_so_far(&self) -> Option<&Arc<Cards>> {
        self.cards.as_ref()
    }

    /// Photo of a dish that stands for the restaurant while it has no picture of its own.
    pub fn dish_picture(&self, slug: Option<&str>) -> Option<api::images::Picture> {
        pieces::dish_picture(slug, &self.restaurant, self.cards.as_deref())
    }

    pub(super) fn departure(&self, at: Timestamp) -> Departure {
        self.departure.unwrap_or_else(|| Departure::of(&self.restaurant, at))
    }

    /// Computes whether the restaurant is open from a moment on.
    pub(super) fn settle(&mut self, now: Timestamp) {
        self.present = self.openings.each_ref().map(|opening| opening.lasting(now));
    }

    pub(super) fn opening(&self, by: Fulfilment) -> &Opening {
        let [delivery, pickup] = &*self.openings;
        match by {
            Fulfilment::Delivery => delivery,
            Fulfilment::Pickup => pickup,
        }
    }

    /// Whether the restaurant takes orders at a moment. Computed in advance for the next days, and
    /// read from the calendar for other moments.
    pub(super) fn state(
        &self,
        by: Fulfilment,
        at: Timestamp,
        (time_zone, terms): (&str, Option<&CityTerms>),
    ) -> OpenState {
        let present = self.present[usize::from(by == Fulfilment::Pickup)];
        let present = present.filter(|it| (it.from..it.until).contains(&at));
        if let Some(holding) = present.or_else(|| self.opening(by).at(at)) {
            return holding.state;
        }
        let none = BTreeSet::new();
        let holidays = terms.map_or(&none, |terms| terms.holidays.at(at));
        state(&self.restaurant, by, at, time_zone, holidays)
    }
}

fn openings(
    restaurant: &Restaurant,
    now: Timestamp,
    context: (&str, Option<&CityTerms>),
) -> Arc<[Opening; 2]> {
    let by = [Fulfilment::Delivery, Fulfilment::Pickup];
    Arc::new(by.map(|by| Opening::of(restaurant, by, now, context)))
}

impl Kitchens {
    /// Creates an empty collection of restaurants. The time zone is an IANA name.
    pub fn new(area: Area, time_zone: String, currency: String, slug: Option<String>) -> Self {
        Self {
            area,
            boundary: ArcSwapOption::empty(),
            time_zone,
            currency,
            slug,
            table: ArcSwap::default(),
            numbers: RwLock::default(),
            changes: RwLock::default(),
            pace_changes: RwLock::default(),
            writing: Mutex::default(),
            rebuild: Notify::new(),
            searchable: watch::Sender::new(0),
        }
    }

    /// Area that the city map covers. Restaurants outside are not found.
    pub fn area(&self) -> Area {
        self.area
    }

    /// Boundary of the uploaded map. `None` without one, and if the configuration names a file.
    pub fn boundary(&self) -> Option<Arc<Boundary>> {
        self.boundary.load_full()
    }

    /// Replaces [`Self::boundary`].
    pub fn set_boundary(&self, boundary: Boundary) {
        self.boundary.store(Some(Arc::new(boundary)));
    }

    /// Adds or replaces a restaurant.
    pub fn put(&self, restaurant: Arc<Restaurant>) {
        self.put_at(restaurant, clock::now());
    }

    /// Adds or replaces a restaurant and precomputes its opening times from `now` on.
    pub(super) fn put_at(&self, restaurant: Arc<Restaurant>, now: Timestamp) {
        let id = restaurant.id;
        if !self.area.contains(restaurant.profile.position) {
            // The restaurant can still be read by id, but no list or search contains it.
            tracing::warn!(%id, "a restaurant lies outside of the city's map");
        }
        let writing = self.writing.lock();
        let mut table = Table::clone(&self.table.load());
        let known = self.number(id);
        let before = known.and_then(|number| table.kitchen(number)).cloned();
        let same = before.as_ref().filter(|before| {
            opens_alike(&before.restaurant, &restaurant) && !before.openings[0].is_old(now)
        });
        let openings = same.map_or_else(
            || openings(&restaurant, now, (&*self.time_zone, table.terms.as_deref())),
            |same| Arc::clone(&same.openings),
        );
        let cards = before.as_ref().and_then(|before| before.cards.clone());
        let is_busy = matches!(restaurant.availability.mode, AvailabilityMode::Busy { .. });
        let kitchen = Kitchen {
            id,
            number: known.unwrap_or(table.len() as u32),
            card: pieces::card(&self.currency, self.slug.as_deref(), &restaurant, cards.as_deref()),
            stars: rating(restaurant.rating_sum, restaurant.rating_count),
            pace: before.as_ref().and_then(|before| before.pace),
            usual_price: before.as_ref().and_then(|before| before.usual_price),
            cuisines: table.number_cuisines(&restaurant.profile.cuisines),
            openings,
            present: [None; 2],
            departure: (!is_busy).then(|| Departure::of(&restaurant, now)),
            cards,
            menu_changes: before.as_ref().map_or(0, |before| before.menu_changes),
            changes_in_cards: before.as_ref().map_or(0, |before| before.changes_in_cards),
            restaurant,
        };
        if let Some(before) = before.filter(|it| !stand_alike(&it.restaurant, &kitchen.restaurant))
        {
            self.remember(before, kitchen.restaurant.revision);
        }
        let number = kitchen.number;
        table.put(kitchen, &self.area, now);
        self.table.store(Arc::new(table));
        if known.is_none() {
            self.numbers.write().insert(id, number);
        }
        drop(writing);
    }

    /// Changes the data that is computed in advance for a restaurant.
    fn change(&self, id: RestaurantId, change: impl FnOnce(&mut Kitchen, &mut WriterState)) {
        let mut writing = self.writing.lock();
        let mut table = Table::clone(&self.table.load());
        let found = self.number(id).and_then(|number| table.kitchen(number));
        let Some(mut kitchen) = found.map(|found| Kitchen::clone(found)) else { return };
        change(&mut kitchen, &mut writing);
        table.put(kitchen, &self.area, clock::now());
        self.table.store(Arc::new(table));
    }

    /// Stores the search result entries of a restaurant's dishes. `menu_changes` is
    /// [`Kitchen::menu_changes`] from before the menu was read.
    pub(crate) fn put_cards(&self, id: RestaurantId, cards: Cards, menu_changes: u64) {
        self.change(id, |kitchen, writing| {
            let price = cards.usual_price();
            writing.other_prices |= price != kitchen.usual_price;
            kitchen.usual_price = price;
            if kitchen.cards.as_ref().and_then(|before| before.cover) != cards.cover {
                kitchen.card = pieces::card(
                    &self.currency,
                    self.slug.as_deref(),
                    &kitchen.restaurant,
                    Some(&cards),
                );
            }
            (kitchen.cards, kitchen.changes_in_cards) = (Some(Arc::new(cards)), menu_changes);
        });
    }

    /// Marks the search result entries of a restaurant's dishes as outdated, after a change of menu
    /// or stock. Until new ones are stored, searches read the dishes from the database.
    pub(crate) fn dishes_changed(&self, id: RestaurantId) {
        self.change(id, |kitchen, _| kitchen.menu_changes += 1);
    }

    /// The restaurant's number in lists and in the search index.
    pub fn number(&self, id: RestaurantId) -> Option<u32> {
        self.numbers.read().get(&id).copied()
    }

    /// A restaurant with its data for lists and searches, by its id.
    pub fn kitchen(&self, id: RestaurantId) -> Option<Arc<Kitchen>> {
        self.table.load().kitchen(self.number(id)?).cloned()
    }

    /// The record of a restaurant.
    pub fn get(&self, id: RestaurantId) -> Option<Arc<Restaurant>> {
        self.kitchen(id).map(|kitchen| Arc::clone(&kitchen.restaurant))
    }

    /// Stores the terms that operators set for the whole city.
    pub(crate) fn put_terms(&self, terms: Option<Arc<CityTerms>>) {
        let _writing = self.writing.lock();
        let mut table = Table::clone(&self.table.load());
        let none = ScheduledValue::just(BTreeSet::new());
        let holidays =
            |terms: Option<&Arc<CityTerms>>| terms.map_or(&none, |terms| &terms.holidays).clone();
        let is_same = holidays(table.terms.as_ref()) == holidays(terms.as_ref());
        table.terms = terms;
        if !is_same {
            // Until `renew` has computed the opening times again, each request reads the calendar.
            let all: Vec<_> = table.all().map(|(_, kitchen)| Kitchen::clone(kitchen)).collect();
            for mut kitchen in all {
                kitchen.openings = Arc::default();
                table.put(kitchen, &self.area, clock::now());
            }
        }
        self.table.store(Arc::new(table));
    }

    /// The public coupons of the city.
    pub fn offers(&self) -> Arc<Offers> {
        Arc::clone(&self.table.load().offers)
    }

    /// Replaces the public coupons of the city.
    pub(crate) fn put_offers(&self, offers: Offers) {
        let _writing = self.writing.lock();
        let mut table = Table::clone(&self.table.load());
        table.offers = Arc::new(offers);
        self.table.store(Arc::new(table));
    }

    /// The weights by which searches rank their results at a moment.
    pub(crate) fn search_weights(&self, now: Timestamp) -> SearchWeights {
        self.table.load().search_weights(now)
    }

    /// Updates the price levels if the usual price of a restaurant has changed.
    pub(crate) fn set_levels(&self) {
        let mut writing = self.writing.lock();
        if std::mem::take(&mut writing.other_prices) {
            let mut table = Table::clone(&self.table.load());
            table.set_levels();
            self.table.store(Arc::new(table));
        }
    }

    /// Updates opening times that were computed long ago. Stops after a short time and returns
    /// whether work is left.
    pub(crate) fn renew(&self, now: Timestamp) -> bool {
        let (began, mut writing) = (Instant::now(), self.writing.lock());
        let old = self.table.load_full();
        let mut table = Table::clone(&old);
        let (count, mut changed, mut more) = (old.len() as u32, false, false);
        let context = (&*self.time_zone, old.terms.as_deref());
        for step in 0..count {
            let number = (writing.next + step) % count;
            let spot = old.spot(number).filter(|spot| spot.reach_m >= 0.0 && !spot.holds_at(now));
            let Some(kitchen) = spot.and_then(|_| old.kitchen(number)) else { continue };
            if began.elapsed() > RENEWED_FOR {
                (writing.next, more) = (number, true);
                break;
            }
            let mut kitchen = Kitchen::clone(kitchen);
            if kitchen.openings[0].is_old(now) {
                kitchen.openings = openings(&kitchen.restaurant, now, context);
            }
            table.put(kitchen, &self.area, now);
            changed = true;
        }
        if changed {
            self.table.store(Arc::new(table));
        }
        more
    }

    /// Returns the ids of the restaurants that meet a condition.
    pub fn ids_where(&self, wanted: impl Fn(&Restaurant) -> bool) -> Vec<RestaurantId> {
        let table = self.table.load();
        let found = table.all().filter(|(_, kitchen)| wanted(&kitchen.restaurant));
        found.map(|(_, kitchen)| kitchen.restaurant.id).collect()
    }

    /// The number of restaurants.
    pub(crate) fn len(&self) -> usize {
        self.table.load().len()
    }

    /// The number of restaurants that take orders now, for delivery or pickup, and the number that
    /// wait for approval.
    pub fn open_and_unapproved(&self, now: Timestamp) -> (usize, usize) {
        let table = self.table.load();
        let context = (&*self.time_zone, table.terms.as_deref());
        let is_open = |kitchen: &Kitchen| {
            let by = [Fulfilment::Delivery, Fulfilment::Pickup];
            by.into_iter().any(|by| kitchen.state(by, now, context).open)
        };
        let open = table.all().filter(|(_, kitchen)| is_open(kitchen)).count();
        let unapproved = table.all().filter(|(_, kitchen)| kitchen.restaurant.awaits_approval());
        (open, unapproved.count())
    }

    /// Finds the restaurants that serve the address in `question` and match the filters.
    pub fn door<'a>(&'a self, question: Occasion, filters: &'a Filters) -> Door<'a> {
        Door::open(self, self.table.load_full(), question, filters)
    }

    /// Number of changes of restaurants that [`Self::as_of`] has to undo for the log entry `index`.
    pub(super) fn changes_since(&self, index: u64) -> usize {
        self.changes.read().iter().rev().take_while(|change| change.index > index).count()
    }

    /// Returns, by restaurant number, the state at the log entry `index` of each restaurant that
    /// has changed since then. Empty if that entry is too old.
    pub(super) fn as_of(&self, index: u64) -> HashMap<u32, Arc<Kitchen>> {
        let changes = self.changes.read();
        let later = changes.iter().rev().take_while(|change| change.index > index);
        // Sorted from newest to oldest, so that the oldest change after the entry wins.
        later.map(|change| (change.before.number, Arc::clone(&change.before))).collect()
    }

    /// Returns, by restaurant number, the time estimates as of the log entry `index`, for each
    /// restaurant whose estimates have changed since then.
    pub(super) fn paces_as_of(&self, index: u64) -> HashMap<u32, Option<Pace>> {
        let changes = self.pace_changes.read();
        let later = changes.iter().rev().take_while(|change| change.index > index);
        later.map(|change| (change.number, change.before)).collect()
    }

    fn remember(&self, before: Arc<Kitchen>, index: u64) {
        let (now, mut changes) = (Instant::now(), self.changes.write());
        let old = |change: &Change| now.duration_since(change.seen) > REMEMBERED;
        while changes.len() >= CHANGES || changes.front().is_some_and(old) {
            changes.pop_front();
        }
        changes.push_back(Change { seen: now, index, before });
    }
}

/// Whether two versions of a restaurant have the same opening times.
fn opens_alike(one: &Restaurant, other: &Restaurant) -> bool {
    one.availability == other.availability
        && one.approved == other.approved
        && one.ban == other.ban
        && one.measure == other.measure
        && one.dated_hours == other.dated_hours
        && one.profile.last_order_minutes == other.profile.last_order_minutes
        && one.profile.hours == other.profile.hours
        && one.profile.pickup_hours == other.profile.pickup_hours
        && one.profile.holiday_hours == other.profile.holiday_hours
}

/// Whether two versions of a restaurant's record would be sorted to the same place in every list.
fn stand_alike(one: &Restaurant, other: &Restaurant) -> bool {
    let rating = |it: &Restaurant| (it.rating_sum, it.rating_count);
    opens_alike(one, other)
        && rating(one) == rating(other)
        && one.profile == other.profile
        && one.shop == other.shop
}

/// Rounds a distance up to whole metres.
pub fn metres(distance_m: f64) -> u32 {
    if distance_m >= f64::from(u32::MAX) { u32::MAX } else { distance_m.max(0.0).ceil() as u32 }
}
