//! Finds waiting places for idle couriers, and what each courier is worth by staying free.

use super::Planner;
use super::coverage::{Coverage, Demand, KitchenDemand, Waits};
use super::due_actions::Suggest;
use super::input::{PlaceId, Travel};
use domain::courier::Vehicle;
use std::cmp::Reverse;

/// Maximum number of restaurants that are considered. Those with the most orders count.
const KITCHENS: usize = 512;
/// Maximum number of waiting places that one search suggests.
const MOVES: usize = 24;
/// Maximum number of couriers that one search checks. The next search continues with others.
const LOOKED_AT: usize = 100;
/// Minimum time until the end of the shift for a courier to count, in seconds.
const SHIFT_LEFT_S: i32 = 480;
/// Typical time until the next order, in seconds. A courier who is free by then is as good as idle.
const NEXT_ORDER_S: i32 = 180;
/// Travel time to a waiting place, in seconds, at which the benefit of going there counts only
/// half. A courier is of less use while on the way.
const FADES_IN_S: i64 = 600;

/// Courier who could be at a restaurant soon.
struct AvailableCourier {
    courier: u32,
    idle: bool,
    waits: Waits,
}

/// Restaurants that are considered as waiting places for idle couriers, with their expected orders.
struct Kitchens {
    places: Vec<PlaceId>,
    demand: Demand,
}

impl Planner {
    /// Finds waiting places for idle couriers. The next call of [`due`](Self::due) returns them.
    /// From the next snapshot on, plans also spare the couriers whom future orders need most.
    pub fn foresee(&mut self, kitchens: &[KitchenDemand], travel: &impl Travel) {
        let mut busiest: Vec<&KitchenDemand> = kitchens.iter().collect();
        busiest.sort_by_key(|kitchen| (Reverse(kitchen.orders_permille), kitchen.place));
        busiest.truncate(KITCHENS);
        let kitchens = Kitchens {
            places: busiest.iter().map(|kitchen| kitchen.place).collect(),
            demand: Demand::new(&busiest, &self.field.weights),
        };
        self.expects_orders = kitchens.demand.orders_permille > 0;
        let available = self.available(&kitchens, travel);
        self.value_couriers(&kitchens, &available, travel);
        self.suggestions = self.approaches(travel);
        self.suggest_places(&kitchens, available, travel);
    }

    /// Expected time that food would wait at each restaurant for a courier who can leave `place`
    /// after `delay` seconds.
    fn waits_from(
        &self,
        (place, delay, vehicle): (PlaceId, i32, Vehicle),
        kitchens: &Kitchens,
        travel: &impl Travel,
    ) -> Waits {
        let delay = (delay - NEXT_ORDER_S).max(0);
        let mut waits = Waits::with_capacity(kitchens.places.len());
        for (at, to) in kitchens.places.iter().enumerate() {
            waits.push(
                kitchens.demand.wait(at, delay + self.field.way(place, *to, vehicle, travel)),
            );
        }
        waits
    }

    /// Whether a courier who is free after `delay` seconds can take an order that comes soon.
    fn counts(&self, courier: u32, delay: i32) -> bool {
        self.open[courier as usize]
            && self.field.starts[courier as usize].shift_end >= self.now + SHIFT_LEFT_S
            && delay <= self.field.weights.soon_free_s
    }

    /// Couriers whose plan ends soon, or who have none.
    fn available(&self, kitchens: &Kitchens, travel: &impl Travel) -> Vec<AvailableCourier> {
        let available = (0_u32..).zip(&self.routes).filter_map(|(courier, route)| {
            let vehicle = self.field.starts[courier as usize].vehicle;
            let end = self.field.walk(courier, route, travel, |_| ())?;
            let delay = end.free - self.now;
            self.counts(courier, delay).then(|| AvailableCourier {
                courier,
                idle: route.is_empty() && delay == 0,
                waits: self.waits_from((end.place, delay, vehicle), kitchens, travel),
            })
        });
        available.collect()
    }

    /// Calculates the waiting time that each courier would save future orders in an hour. Trips
    /// that are only planned are ignored, so that the result does not favour the current plan.
    fn value_couriers(
        &mut self,
        kitchens: &Kitchens,
        available: &[AvailableCourier],
        travel: &impl Travel,
    ) {
        let planned = (0_u32..).zip(&self.routes).filter_map(|(courier, route)| {
            let start = &self.field.starts[courier as usize];
            let delay = start.free - self.now;
            let free = !self.field.load(*route.legs().first()?).held && self.counts(courier, delay);
            let from = (start.place, delay, start.vehicle);
            free.then(|| (courier, self.waits_from(from, kitchens, travel)))
        });
        let planned: Vec<(u32, Waits)> = planned.collect();
        let unplanned = available.iter().filter(|who| self.routes[who.courier as usize].is_empty());
        let all = unplanned
            .map(|who| (who.courier, &who.waits))
            .chain(planned.iter().map(|(courier, waits)| (*courier, waits)));
        let coverage = Coverage::of(kitchens.places.len(), all.clone().map(|(_, waits)| waits));
        let mut others = coverage.clone();
        let worth = all.map(|(courier, waits)| {
            others.leave_out(&coverage, waits);
            let saved = kitchens.demand.saved_ms(&others, waits);
            let hourly = saved.saturating_mul(kitchens.demand.orders_permille) / 1_000;
            (self.couriers[courier as usize].id, hourly)
        });
        self.worth = worth.collect();
        self.worth.sort_unstable();
    }

    /// Sends idle couriers, one after the other, to the restaurant at which they save the most
    /// waiting time, if that is worth the ride.
    fn suggest_places(
        &mut self,
        kitchens: &Kitchens,
        mut available: Vec<AvailableCourier>,
        travel: &impl Travel,
    ) {
        let count = kitchens.places.len();
        let cover = |all: &[AvailableCourier]| Coverage::of(count, all.iter().map(|it| &it.waits));
        let mut coverage = cover(&available);
        let mut others = coverage.clone();
        // Waiting times for each vehicle from each restaurant, calculated when first needed.
        let mut from_kitchen: Vec<[Option<Waits>; 4]> = vec![Default::default(); count];
        let mut idle: Vec<usize> = (0..available.len()).filter(|at| available[*at].idle).collect();
        self.random.shuffle(&mut idle);
        let most = self.suggestions.len() + MOVES;
        for at in idle.into_iter().take(LOOKED_AT) {
            let (who, weights) = (&available[at], &self.field.weights);
            let start = &self.field.starts[who.courier as usize];
            others.leave_out(&coverage, &who.waits);
            let here = kitchens.demand.saved_ms(&others, &who.waits);
            let mut least = weights.move_gain_ms.max(0);
            let mut best = None;
            for (place, known) in kitchens.places.iter().zip(&mut from_kitchen) {
                let way = self.field.way(start.place, *place, start.vehicle, travel);
                if !(1..=weights.longest_move_s).contains(&way) {
                    continue;
                }
                let waits = known[start.vehicle as usize].get_or_insert_with(|| {
                    self.waits_from((*place, 0, start.vehicle), kitchens, travel)
                });
                let gain = kitchens.demand.saved_ms(&others, waits) - here;
                let gain = gain * FADES_IN_S / (FADES_IN_S + i64::from(way));
                if gain > least {
                    (least, best) = (gain, Some((*place, way)));
                }
            }
            let Some((place, way)) = best else { continue };
            let courier = &self.couriers[who.courier as usize];
            self.suggestions.push(Suggest { courier: courier.id, version: courier.version, place });
            if self.suggestions.len() >= most {
                break;
            }
            available[at].waits = self.waits_from((place, way, start.vehicle), kitchens, travel);
            coverage = cover(&available);
        }
    }

    /// Suggests that idle couriers move to the restaurant of their next planned trip shortly before
    /// they must leave. They stay free for other deliveries.
    fn approaches(&self, travel: &impl Travel) -> Vec<Suggest> {
        let near = self.couriers.iter().enumerate().filter_map(|(at, courier)| {
            let (spare, place) = self.spare(at as u32, travel)?;
            let soon = (1..=self.field.weights.approach_s).contains(&spare);
            let there = self.field.starts[at].place == place;
            let (courier, version) = (courier.id, courier.version);
            (soon && !there).then_some(Suggest { courier, version, place })
        });
        near.collect()
    }

    /// Returns the time that a courier without accepted deliveries has until leaving for the next
    /// trip, and the place where it starts. `None` if the courier is busy or has no next trip.
    fn spare(&self, courier: u32, travel: &impl Travel) -> Option<(i32, PlaceId)> {
        let start = &self.field.starts[courier as usize];
        let trip = self.routes[courier as usize].trips().next()?;
        if start.free > self.now || trip.iter().any(|leg| self.field.load(*leg).held) {
            return None;
        }
        let ready = trip.iter().map(|leg| self.field.load(*leg).ready).max()?;
        let counter = self.field.load(trip[0]).pickup;
        let way = self.field.way(start.place, counter, start.vehicle, travel);
        Some((ready - self.field.weights.walk_in_s - way - self.now, counter))
    }
}
