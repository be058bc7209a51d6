//! Precomputed pickup and delivery time estimates of a restaurant, for lists and search results.

use crate::supply::{Availability, NOBODY_MS};
use domain::order::ASAP_WINDOW_MS;

/// A restaurant's time estimates in lists are updated only if one changes by more than this, since
/// lists show whole minutes.
const NOTICED_MS: f32 = 30_000.0;
/// Sample distance at which old and new delivery time estimates are compared to detect a change.
const COMPARED_AT_M: u32 = 3_000;

/// Time estimates for a restaurant's average order, each as an early, likely and late value. They
/// exclude the extra time that a busy restaurant adds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pace {
    /// Time until the food is ready.
    pub pickup_ms: [f32; 3],
    /// Time until an order is delivered over a distance of 0 metres.
    pub delivery_ms: [f32; 3],
    /// Additional delivery time per metre of straight-line distance.
    pub ms_per_m: [f32; 3],
    pub couriers: CourierCover,
}

/// Couriers for the deliveries of a restaurant.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CourierCover {
    pub availability: Availability,
    /// Distance of a door beyond which none of these couriers goes. `None` for no limit.
    pub range_m: Option<u32>,
}

impl Pace {
    /// Says whether a courier can bring an order over this straight distance now.
    pub fn availability(&self, distance_m: u32) -> Availability {
        if self.is_beyond(distance_m) { Availability::Nobody } else { self.couriers.availability }
    }

    fn is_beyond(&self, distance_m: u32) -> bool {
        self.couriers.range_m.is_some_and(|range_m| distance_m > range_m)
    }

    /// Likely time until a delivery over this distance, or until pickup for `None`.
    pub(crate) fn likely_ms(&self, distance_m: Option<u32>) -> i64 {
        self.ms(1, distance_m) as i64
    }

    /// Time range that customers see for a delivery over this distance, or for pickup if it is
    /// `None`.
    pub(crate) fn window_ms(&self, distance_m: Option<u32>) -> [i64; 2] {
        widened(self.ms(0, distance_m) as i64, self.ms(2, distance_m) as i64, 0)
    }

    /// Returns whether customers would notice the difference between these time estimates and
    /// `other`.
    pub(crate) fn differs_from(&self, other: &Self) -> bool {
        self.couriers != other.couriers
            || [None, Some(0), Some(COMPARED_AT_M)].into_iter().any(|distance_m| {
                (0..3).any(|it| {
                    (self.ms(it, distance_m) - other.ms(it, distance_m)).abs() > NOTICED_MS
                })
            })
    }

    fn ms(&self, quantile: usize, distance_m: Option<u32>) -> f32 {
        match distance_m {
            Some(metres) => {
                let wait_ms = if self.is_beyond(metres) { NOBODY_MS as f32 } else { 0.0 };
                self.delivery_ms[quantile] + self.ms_per_m[quantile] * metres as f32 + wait_ms
            }
            None => self.pickup_ms[quantile],
        }
    }
}

/// Widens a time range on both sides to the minimum length that customers see. Does not move its
/// start to before `now`.
pub(crate) fn widened(early: i64, late: i64, now: i64) -> [i64; 2] {
    let missing = ASAP_WINDOW_MS.saturating_sub(late.saturating_sub(early)).max(0);
    let from = early.saturating_sub(missing / 2).max(now).min(early);
    [from, late.max(from.saturating_add(ASAP_WINDOW_MS))]
}
