//! Computes distance, delivery fee and time from a restaurant to an address, as in a price quote.

use super::kitchens::metres;
use crate::lists::pace::Pace;
use domain::city::{CityTerms, Fees, ZoneFound};
use domain::money::Money;
use domain::order::{ASAP_WINDOW_MS, Fulfilment, travel_ms};
use domain::position::Position;
use domain::pricing::TripFee;
use domain::restaurant::{Profile, Restaurant};
use domain::time::{MINUTE_MS, Timestamp};
use geo_index::haversine_m;

/// Distance from a restaurant to a customer's address, with the delivery fee and time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trip {
    /// Great-circle distance in metres.
    pub distance_m: u32,
    /// Delivery fee for an order of the minimum amount.
    pub fee: Money,
    /// True if the fee is that of the straight line, and may be higher by road.
    pub is_lowest_fee: bool,
    /// Order subtotal from which delivery is free. `None` if it never is.
    pub free_from: Option<Money>,
    /// Minutes until an order is delivered or ready for pickup. `None` if nobody delivers there.
    pub minutes: Option<i64>,
    /// Range of minutes that customers see as the estimated time. [`Self::with_window`] computes
    /// it, only for restaurants that are shown.
    pub window_minutes: Option<[i64; 2]>,
}

/// Everything that a [`Trip`] needs to know about a restaurant at one moment.
#[derive(Clone, Copy, Debug)]
pub struct Departure {
    pub(super) position: Position,
    delivery_fee: Money,
    /// Minimum amount of an order.
    pub(super) minimum: Money,
    preparation_ms: i64,
    /// Additional time while the kitchen is busy.
    busy_ms: i64,
    /// Time to any door. `None` if the city delivers.
    pub(super) own_ride_ms: Option<i64>,
}

impl Departure {
    pub fn of(restaurant: &Restaurant, at: Timestamp) -> Self {
        let Profile { position, delivery_fee, minimum, preparation_ms, .. } = restaurant.profile;
        Self {
            position,
            delivery_fee,
            minimum,
            preparation_ms,
            busy_ms: restaurant.busy_ms_at(at),
            own_ride_ms: restaurant.own_ride_ms(),
        }
    }

    /// Adds the extra time of a disruption.
    #[must_use]
    pub fn later(self, extra_ms: i64) -> Self {
        Self { busy_ms: self.busy_ms + extra_ms, ..self }
    }
}

/// Distance in metres between a restaurant and an address, as in a price quote.
pub(super) fn distance_m(restaurant: Position, place: Position) -> u32 {
    metres(haversine_m(restaurant, place))
}

/// Delivery terms of the city for an address. `None` if the address lies outside all delivery
/// zones. `now` is the time of the request, and `at` the time for which the customer orders.
pub fn way_to(
    terms: Option<&CityTerms>,
    place: Position,
    now: Timestamp,
    at: Timestamp,
    time_zone: &str,
) -> Option<TripFee> {
    let Some(terms) = terms else {
        return Some(TripFee::new(&Fees::default(), None, at, time_zone));
    };
    let zone = match terms.zone_of(place, now) {
        ZoneFound::NoZones => None,
        ZoneFound::Inside(zone) => Some(zone),
        ZoneFound::Outside => return None,
    };
    Some(
        TripFee::new(terms.fees.at(now), zone, at, time_zone)
            .by_road(has_road_fees(Some(terms), now)),
    )
}

/// True if the city's fees and radii count the way by road.
pub fn has_road_fees(terms: Option<&CityTerms>, now: Timestamp) -> bool {
    terms.is_some_and(|terms| terms.dispatch.at(now).road_fees)
}

/// Whether the address lies in the restaurant's own delivery radius and area.
pub fn delivers(restaurant: &Restaurant, place: Position) -> bool {
    let profile = &restaurant.profile;
    distance_m(profile.position, place) <= profile.delivery_radius_m
        && profile.delivery_area.as_ref().is_none_or(|area| area.contains(place))
}

impl Trip {
    /// Computes distance, delivery fee and time from a restaurant to an address. Pickup has no fee.
    /// Without `way`, the city's terms for the address, the restaurant's own fee applies. Without
    /// `pace`, the estimates from past orders, the restaurant's stated preparation time is used.
    pub fn of(
        from: &Departure,
        pace: Option<&Pace>,
        place: Position,
        fulfilment: Fulfilment,
        way: Option<&TripFee>,
    ) -> Self {
        let distance_m = distance_m(from.position, place);
        if let Some(ride_ms) = from.own_ride_ms.filter(|_| fulfilment == Fulfilment::Delivery) {
            return Self {
                fee: from.delivery_fee,
                ..Self::of(&from.later(ride_ms), None, place, Fulfilment::Pickup, None)
            };
        }
        let fee = match fulfilment {
            Fulfilment::Pickup => Money::ZERO,
            // If the fee cannot be computed, every quote is rejected. The list shows the
            // restaurant's own fee.
            Fulfilment::Delivery => way
                .and_then(|way| way.fee(from.minimum, distance_m, from.delivery_fee))
                .unwrap_or(from.delivery_fee),
        };
        // Estimated as for an order.
        let ride_m = (fulfilment == Fulfilment::Delivery).then_some(distance_m);
        let minutes = (ride_m.is_none() || way.is_some()).then(|| {
            let stated = || from.preparation_ms.saturating_add(ride_m.map_or(0, travel_ms));
            let ms = pace.map_or_else(stated, |pace| pace.likely_ms(ride_m));
            whole_minutes(ms.saturating_add(from.busy_ms))
        });
        let free_from = way.and_then(TripFee::free_from);
        let is_lowest_fee = ride_m.and(way).is_some_and(|way| way.may_rise_by_road(from.minimum));
        Self { distance_m, fee, is_lowest_fee, free_from, minutes, window_minutes: None }
    }

    /// Replaces the fee of a delivery with that for these metres by road, if they are known.
    pub fn by_road(self, from: &Departure, way: Option<&TripFee>, road_m: Option<u32>) -> Self {
        let way = way.filter(|_| from.own_ride_ms.is_none());
        let fee = way.and_then(|way| way.fee(from.minimum, road_m?, from.delivery_fee));
        fee.map_or(self, |fee| Self { fee, is_lowest_fee: false, ..self })
    }

    /// Adds the range of minutes that customers see as the estimated time. The arguments must be
    /// those that were passed to [`Self::of`].
    pub fn with_window(
        self,
        from: &Departure,
        pace: Option<&Pace>,
        fulfilment: Fulfilment,
    ) -> Self {
        let ride_m = (fulfilment == Fulfilment::Delivery).then_some(self.distance_m);
        let pace = pace.filter(|_| ride_m.and(from.own_ride_ms).is_none());
        let with_busy = |ms: i64| whole_minutes(ms.saturating_add(from.busy_ms));
        let window_minutes = self.minutes.map(|minutes| match pace {
            Some(pace) => pace.window_ms(ride_m).map(with_busy),
            None => [minutes, minutes + ASAP_WINDOW_MS / MINUTE_MS],
        });
        Self { window_minutes, ..self }
    }
}

/// Rounds a time up to minutes.
fn whole_minutes(ms: i64) -> i64 {
    ms.saturating_add(MINUTE_MS - 1) / MINUTE_MS
}
