//! Stores the restaurants of a city in arrays by number, for queries that scan all of them.
//!
//! A table never changes. A writer replaces it with a new one, in which it copies only the block of
//! the changed restaurant. So readers never wait and never see half a change.

use super::kitchens::Kitchen;
use super::offers::Offers;
use crate::place_tree::PlaceTree;
use domain::city::{CityTerms, SearchWeights};
use domain::money::Money;
use domain::order::Fulfilment;
use domain::time::Timestamp;
use geo_index::Area;
use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::{Arc, OnceLock};

/// Number of restaurants in one block of the table. A change copies only the block that it touches.
const BLOCK: usize = 64;
/// Minimum number of restaurants with prices. With fewer, no price levels are computed.
const LEVELS_FROM: usize = 20;
/// Maximum number of different cuisines for which restaurants are counted.
const CUISINES: usize = 10_000;

/// A compact summary of a restaurant, 32 bytes long, that searches check first. Most restaurants
/// can be skipped without reading more.
#[derive(Clone, Copy, Debug)]
pub(super) struct Spot {
    /// Metres east of the centre of the map.
    pub(super) east_m: f32,
    /// Metres north of the centre of the map.
    pub(super) north_m: f32,
    /// Delivery radius in metres. Negative for a restaurant that searches must not find.
    pub(super) reach_m: f32,
    /// Period in which this summary's flags "open for delivery" and "open for pickup" are valid, in
    /// seconds since 1970. The end is exclusive.
    holds: [u32; 2],
    flags: u16,
    /// Rating in hundredths of a star. 0 if the restaurant has too few ratings.
    pub(super) stars: u16,
    /// Cuisines of the restaurant, one bit for each. Different cuisines may share a bit.
    pub(super) cuisines: u64,
}

/// Flag: the restaurant is open for delivery.
const DELIVERS: u16 = 1;
/// Flag: the restaurant is open for pickup.
const HANDS_OVER: u16 = 2;
/// Flag: the restaurant has a delivery area in addition to its delivery radius.
const HAS_AREA: u16 = 4;
/// Flag: price or availability of a dish varies.
const DISHES_VARY: u16 = 8;

#[derive(Clone, Debug, Default)]
struct Block {
    spots: Vec<Spot>,
    kitchens: Vec<Arc<Kitchen>>,
}

/// All restaurants as of one moment.
#[derive(Clone, Debug, Default)]
pub(super) struct Table {
    blocks: Vec<Arc<Block>>,
    /// Delivery terms that operators set for the whole city. `None` if there are none.
    pub(super) terms: Option<Arc<CityTerms>>,
    pub(super) offers: Arc<Offers>,
    /// Upper limits of the price levels 1, 2 and 3, as median prices of a restaurant's dishes.
    levels: Option<[Money; 3]>,
    cuisines: Arc<Cuisines>,
    /// Spatial index of the restaurants' numbers. It is rebuilt on first use after a restaurant was
    /// added or has moved.
    by_place: Arc<OnceLock<PlaceTree<u32>>>,
    /// Upper limit of all delivery radii, in metres.
    pub(super) longest_reach_m: f32,
    /// Upper limit of all ratings, in hundredths of a star.
    pub(super) most_stars: u16,
}

/// Assigns numbers to cuisines, so that restaurants can be counted for each.
#[derive(Clone, Debug, Default)]
struct Cuisines {
    names: Vec<Arc<str>>,
    numbers: HashMap<Arc<str>, u16>,
}

impl Spot {
    /// Computes the compact summary of a restaurant that searches check first. A restaurant that
    /// may not sell or lies outside the map gets a negative radius, so that searches do not find
    /// it.
    pub(super) fn of(kitchen: &Kitchen, area: &Area, now: Timestamp) -> Self {
        let restaurant = &kitchen.restaurant;
        let profile = &restaurant.profile;
        let [east_m, north_m] = area.metres(profile.position);
        let may_be_found = restaurant.is_listed() && area.contains(profile.position);
        let reach_m = if may_be_found { profile.delivery_radius_m as f32 } else { -1.0 };
        let mut flags = if profile.delivery_area.is_some() { HAS_AREA } else { 0 };
        flags |= if kitchen.cards_so_far().is_some_and(|it| it.varies) { DISHES_VARY } else { 0 };
        let mut holds = [0, u32::MAX];
        for (by, flag) in [(Fulfilment::Delivery, DELIVERS), (Fulfilment::Pickup, HANDS_OVER)] {
            let Some(holding) = kitchen.opening(by).at(now) else {
                // The time is not covered, so no moment is valid and each request reads the
                // calendar.
                holds = [1, 0];
                break;
            };
            flags |= if holding.state.open { flag } else { 0 };
            // Both ends are rounded to seconds within the valid time.
            let from = seconds(holding.from.plus_ms(999));
            let until = seconds(holding.until.min(kitchen.opening(by).old_from()));
            holds = [holds[0].max(from), holds[1].min(until)];
        }
        let stars = kitchen.stars.map_or(0, |stars| (stars * 100.0).round() as u16);
        let cuisines = cuisine_bits(profile.cuisines.iter().map(String::as_str));
        Self { east_m, north_m, reach_m, holds, flags, stars, cuisines }
    }

    /// Returns whether the restaurant takes orders at a moment. `None` if this was not precomputed
    /// for that moment.
    pub(super) fn is_open(&self, by: Fulfilment, at: Timestamp) -> Option<bool> {
        let flag = match by {
            Fulfilment::Delivery => DELIVERS,
            Fulfilment::Pickup => HANDS_OVER,
        };
        self.holds_at(at).then_some(self.flags & flag != 0)
    }

    fn place(&self) -> [f32; 2] {
        [self.east_m, self.north_m]
    }

    pub(super) fn holds_at(&self, at: Timestamp) -> bool {
        (self.holds[0]..self.holds[1]).contains(&seconds(at))
    }

    /// Whether the restaurant has a delivery area in addition to its delivery radius.
    pub(super) fn has_area(&self) -> bool {
        self.flags & HAS_AREA != 0
    }

    /// Whether price or availability of one of the restaurant's dishes varies.
    pub(super) fn dishes_vary(&self) -> bool {
        self.flags & DISHES_VARY != 0
    }
}

/// Converts a time to whole seconds since 1970. This suffices until 2106.
fn seconds(at: Timestamp) -> u32 {
    u32::try_from(at.0.div_euclid(1_000).max(0)).unwrap_or(u32::MAX)
}

/// Encodes cuisines as bits. Two restaurants without a common bit have no common cuisine.
pub(super) fn cuisine_bits<'a>(names: impl IntoIterator<Item = &'a str>) -> u64 {
    let bit = |name: &str| {
        let mut hasher = DefaultHasher::new();
        name.hash(&mut hasher);
        1_u64 << (hasher.finish() % 64)
    };
    names.into_iter().fold(0, |bits, name| bits | bit(name))
}

impl Table {
    /// The number of restaurants.
    pub(super) fn len(&self) -> usize {
        let last = self.blocks.last().map_or(0, |block| block.spots.len());
        self.blocks.len().saturating_sub(1) * BLOCK + last
    }

    /// A restaurant by its number.
    pub(super) fn kitchen(&self, number: u32) -> Option<&Arc<Kitchen>> {
        let number = number as usize;
        self.blocks.get(number / BLOCK)?.kitchens.get(number % BLOCK)
    }

    /// Returns the compact summary that searches check first, for the restaurant with this number.
    pub(super) fn spot(&self, number: u32) -> Option<&Spot> {
        let number = number as usize;
        self.blocks.get(number / BLOCK)?.spots.get(number % BLOCK)
    }

    /// All restaurants in the order of their numbers.
    pub(super) fn all(&self) -> impl Iterator<Item = (&Spot, &Arc<Kitchen>)> {
        self.blocks.iter().flat_map(|block| block.spots.iter().zip(&block.kitchens))
    }

    /// Returns a spatial index of all restaurants, which maps positions to their numbers in this
    /// table.
    pub(super) fn by_place(&self) -> &PlaceTree<u32> {
        self.by_place.get_or_init(|| {
            let all = self.all().zip(0..);
            PlaceTree::new(all.map(|((spot, _), number)| (spot.place(), number)).collect())
        })
    }

    /// Returns whether [`Self::by_place`] returns at once.
    pub(super) fn knows_places(&self) -> bool {
        self.by_place.get().is_some()
    }

    /// Adds or replaces a restaurant. A new one must have the next free number.
    pub(super) fn put(&mut self, mut kitchen: Kitchen, area: &Area, now: Timestamp) {
        kitchen.settle(now);
        let (number, spot) = (kitchen.number as usize, Spot::of(&kitchen, area, now));
        if self.spot(kitchen.number).is_none_or(|old| old.place() != spot.place()) {
            self.by_place = Arc::default();
        }
        self.longest_reach_m = self.longest_reach_m.max(spot.reach_m);
        self.most_stars = self.most_stars.max(spot.stars);
        if number / BLOCK == self.blocks.len() {
            self.blocks.push(Arc::default());
        }
        let Some(block) = self.blocks.get_mut(number / BLOCK) else { return };
        let block = Arc::make_mut(block);
        let (place, kitchen) = (number % BLOCK, Arc::new(kitchen));
        if place == block.spots.len() {
            block.spots.push(spot);
            block.kitchens.push(kitchen);
        } else if let (Some(old), Some(old_kitchen)) =
            (block.spots.get_mut(place), block.kitchens.get_mut(place))
        {
            (*old, *old_kitchen) = (spot, kitchen);
        }
    }

    /// Converts names of cuisines to numbers. New names get the next free numbers.
    pub(super) fn number_cuisines(&mut self, names: &[String]) -> Box<[u16]> {
        let mut numbers = Vec::with_capacity(names.len());
        for name in names {
            if let Some(number) = self.cuisines.numbers.get(name.as_str()) {
                numbers.push(*number);
            } else if self.cuisines.names.len() < CUISINES {
                let cuisines = Arc::make_mut(&mut self.cuisines);
                let (number, name) = (cuisines.names.len() as u16, Arc::<str>::from(&**name));
                cuisines.names.push(Arc::clone(&name));
                cuisines.numbers.insert(name, number);
                numbers.push(number);
            }
        }
        numbers.sort_unstable();
        numbers.dedup();
        numbers.into()
    }

    /// The weights by which searches rank their results at a moment.
    pub(super) fn search_weights(&self, now: Timestamp) -> SearchWeights {
        self.terms.as_ref().map(|terms| *terms.search.at(now)).unwrap_or_default()
    }

    /// The names of all cuisines, by number.
    pub(super) fn cuisines(&self) -> &[Arc<str>] {
        &self.cuisines.names
    }

    /// Price level of a restaurant compared with all others, from 1 to 4. `None` if it is unknown.
    pub(super) fn price_level(&self, kitchen: &Kitchen) -> Option<u8> {
        let (levels, price) = (self.levels.as_ref()?, kitchen.usual_price?);
        Some(1 + levels.iter().filter(|level| price > **level).count() as u8)
    }

    /// Divides the restaurants into four price levels by their median prices.
    pub(super) fn set_levels(&mut self) {
        let prices = self.all().filter(|(spot, _)| spot.reach_m >= 0.0);
        let mut prices: Vec<Money> = prices.filter_map(|(_, it)| it.usual_price).collect();
        prices.sort_unstable();
        let count = prices.len();
        let quarter = |quarters: usize| prices[(count * quarters / 4).min(count - 1)];
        self.levels = (count >= LEVELS_FROM).then(|| [1, 2, 3].map(quarter));
    }
}
