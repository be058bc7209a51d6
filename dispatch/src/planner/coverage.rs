//! Estimates how long the food of future orders will wait, given where couriers are.
//!
//! If food takes ten minutes to prepare, it does not wait for a courier who needs eight. So the
//! value of a courier at a place is the waiting time that it saves, over all restaurants that may
//! get an order soon.
//!
//! The loops index plain lists of 16-bit numbers, which the compiler turns into vector
//! instructions. Without link-time optimisation, it does not do that with zipped iterators.

use super::input::{PlaceId, Weights};

/// Number of nearest couriers that count for each restaurant. The later ones matter if the nearer
/// ones are taken by other orders.
const DEEP: usize = 5;
/// Longest travel time in the table of waiting times, in minutes. Longer ones count as this long.
const MINUTES: usize = 63;
/// Unit of waiting times, in milliseconds.
const UNIT_MS: i64 = 250;
/// Waiting time if a restaurant has too few couriers. It is one hour.
const LONGEST: i16 = 14_400;
/// Fixed-point value of 100 % for the restaurants' shares of the expected orders: all shares add up
/// to it.
const ALL_ORDERS: i64 = 30_000;

/// Expected orders of a restaurant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KitchenDemand {
    /// Counter of the restaurant.
    pub place: PlaceId,
    /// Number of orders expected in the next hour, in thousandths.
    pub orders_permille: u32,
    /// Preparation time in seconds, as eight equally likely values.
    pub cooking_s: [i32; 8],
}

/// For one courier, the expected time that ready food would wait at each restaurant if this courier
/// had to fetch it.
pub(super) type Waits = Vec<i16>;

/// The shortest waiting times of food that a set of couriers achieves at each restaurant. List 0
/// has each restaurant's shortest time, list 1 the second shortest, and so on. One extra list is
/// kept, so that a courier can be removed.
#[derive(Clone)]
pub(super) struct Coverage([Waits; DEEP + 1]);

impl Coverage {
    pub(super) fn of<'a>(kitchens: usize, couriers: impl Iterator<Item = &'a Waits>) -> Self {
        let mut levels: [Waits; DEEP + 1] = std::array::from_fn(|_| vec![LONGEST; kitchens]);
        let mut carried = Waits::new();
        for waits in couriers {
            carried.clone_from(waits);
            for level in &mut levels {
                let (known, new) = (&mut level[..kitchens], &mut carried[..kitchens]);
                for at in 0..kitchens {
                    (known[at], new[at]) = (known[at].min(new[at]), known[at].max(new[at]));
                }
            }
        }
        Self(levels)
    }

    /// Sets `self` to the coverage `all` without one courier, whose waiting times are `courier`.
    pub(super) fn leave_out(&mut self, all: &Self, courier: &[i16]) {
        let count = courier.len();
        for (depth, level) in self.0[..DEEP].iter_mut().enumerate() {
            let (same, next) = (&all.0[depth][..count], &all.0[depth + 1][..count]);
            let level = &mut level[..count];
            for at in 0..count {
                let (same, next) = (same[at], next[at]);
                level[at] = if same < courier[at] { same } else { next };
            }
        }
    }
}

/// Expected orders of all restaurants.
pub(super) struct Demand {
    /// Expected waiting time of food. Indexed by restaurant, then by a courier's travel time in
    /// minutes.
    waits: Vec<[i16; MINUTES + 1]>,
    shares: Vec<i16>,
    /// For each n, the probability that the n-th nearest courier gets an order, minus the
    /// probability that the next nearest gets it. In thousandths.
    steps: [i64; DEEP],
    /// Number of orders expected in the next hour, in thousandths.
    pub(super) orders_permille: i64,
}

impl Demand {
    pub(super) fn new(kitchens: &[&KitchenDemand], weights: &Weights) -> Self {
        let waits = kitchens.iter().map(|kitchen| {
            let mut sums = [0; MINUTES + 1];
            for cooks in kitchen.cooking_s {
                let mut waits = weights.walk_in_s - cooks.clamp(0, 86_400);
                for sum in &mut sums {
                    *sum += waits.max(0);
                    waits += 60;
                }
            }
            sums.map(|sum| (sum / (8 * UNIT_MS / 1_000) as i32).min(i32::from(LONGEST)) as i16)
        });
        let orders = kitchens.iter().map(|kitchen| i64::from(kitchen.orders_permille));
        let all: i64 = orders.clone().sum();
        let taken = weights.taken_permille.clamp(0, 1_000);
        let gets = |level: usize| match level {
            DEEP => 0,
            _ => (0..level).fold(1_000 - taken, |share, _| share * taken / 1_000),
        };
        Self {
            waits: waits.collect(),
            shares: orders.map(|orders| (orders * ALL_ORDERS / all.max(1)) as i16).collect(),
            steps: std::array::from_fn(|level| gets(level) - gets(level + 1)),
            orders_permille: all,
        }
    }

    /// Waiting time of food at a restaurant for a courier who needs this many seconds to get there.
    #[inline]
    pub(super) fn wait(&self, kitchen: usize, way: i32) -> i16 {
        self.waits[kitchen][(way.unsigned_abs().div_ceil(60) as usize).min(MINUTES)]
    }

    /// Waiting time that one more courier saves, in milliseconds for each expected order.
    pub(super) fn saved_ms(&self, others: &Coverage, courier: &[i16]) -> i64 {
        let count = courier.len();
        let mut all = 0;
        for depth in 0..DEEP {
            let (known, shares) = (&others.0[depth][..count], &self.shares[..count]);
            let mut saved = 0;
            for at in 0..count {
                saved += i32::from((known[at] - courier[at]).max(0)) * i32::from(shares[at]);
            }
            all += i64::from(saved) * self.steps[depth];
        }
        all * UNIT_MS / (ALL_ORDERS * 1_000)
    }
}
