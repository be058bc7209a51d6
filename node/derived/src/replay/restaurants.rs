//! Divides couriers' time among the orders that they held, and sums it by restaurant and hour.

use super::figures::tenths;
use super::past::{self, PastOrder, PastTrip};
use super::{PastError, PastPeriod};
use api::couriers::worked::{DeliveryCosts, HourCosts, RestaurantCost, RestaurantCosts};
use domain::calendar::local_minute;
use domain::ids::RestaurantId;
use domain::ledger::Holder;
use domain::money::Money;
use domain::time::{HOUR_MS, MINUTE_MS, Timestamp};
use node_process::facts::CityFacts;
use std::collections::BTreeMap;
use tokio_util::sync::CancellationToken;

/// Times in milliseconds, and the margin in minor units.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Share {
    deliveries: u32,
    all: f64,
    riding: f64,
    waiting: f64,
    margin: f64,
}

impl Share {
    fn add(&mut self, other: &Self) {
        self.deliveries += other.deliveries;
        self.all += other.all;
        self.riding += other.riding;
        self.waiting += other.waiting;
        self.margin += other.margin;
    }

    fn shown(&self, facts: &CityFacts) -> DeliveryCosts {
        let [courier_minutes, riding_minutes, waiting_minutes] =
            [self.all, self.riding, self.waiting].map(|ms| tenths(ms / MINUTE_MS as f64));
        let hours = self.all.max(MINUTE_MS as f64) / HOUR_MS as f64;
        let [margin, margin_per_courier_hour] =
            [self.margin, self.margin / hours].map(|it| facts.money(Money(it.round() as i64)));
        DeliveryCosts {
            deliveries: self.deliveries,
            courier_minutes,
            riding_minutes,
            waiting_minutes,
            margin,
            margin_per_courier_hour,
        }
    }
}

/// Sums the time and margin of the deliveries whose food was ready in a period.
///
/// # Errors
/// If the period has too many orders, or the database cannot be read.
pub fn restaurant_costs(
    period: &PastPeriod<'_>,
    stop: &CancellationToken,
) -> Result<RestaurantCosts, PastError> {
    let (view, facts, orders) = (period.view, period.facts, past::read(period, stop)?);
    let mut sums = BTreeMap::<RestaurantId, BTreeMap<u16, Share>>::new();
    for (courier_id, trips) in
        past::by_courier(&orders).into_iter().take_while(|_| !stop.is_cancelled())
    {
        let courier = view.courier(courier_id)?;
        for ((order, trip), mut share) in trips.iter().zip(shares(&trips)) {
            let entries = view.ledger_of_order(order.id)?;
            let postings = entries.iter().flat_map(|entry| &entry.postings);
            let own = postings.filter(|it| it.holder == Holder::Platform);
            let rate = courier.as_ref().and_then(|it| it.hourly_cost(trip.assigned));
            let rate = rate.filter(|_| trip.by_employee).unwrap_or_default();
            share.margin = -own.map(|it| it.amount.0).sum::<i64>() as f64
                - share.all / HOUR_MS as f64 * rate.0 as f64;
            let hour = local_minute(trip.picked_up, &facts.time_zone) / 60;
            sums.entry(order.restaurant_id).or_default().entry(hour).or_default().add(&share);
        }
    }
    let mut restaurants = Vec::new();
    for (restaurant_id, hours) in sums {
        let name = view.restaurant(restaurant_id)?.map(|it| it.profile.name.clone());
        let mut total = Share::default();
        hours.values().for_each(|share| total.add(share));
        let hours =
            hours.iter().map(|(hour, it)| HourCosts { hour: *hour, costs: it.shown(facts) });
        let (name, total) = (name.unwrap_or_default(), total.shown(facts));
        restaurants.push(RestaurantCost { restaurant_id, name, total, hours: hours.collect() });
    }
    restaurants.sort_by_key(|it| std::cmp::Reverse(it.total.deliveries));
    Ok(RestaurantCosts { from: period.days.0, to: period.days.1, restaurants })
}

/// Divides one courier's time. A stop counts for the orders that cause it, and a ride for all that
/// the courier holds.
fn shares(trips: &[(&PastOrder, PastTrip)]) -> Vec<Share> {
    let mut moments = Vec::<(Timestamp, usize)>::new();
    for (number, (order, trip)) in trips.iter().enumerate() {
        let steps = [trip.assigned, order.stated_ready, order.ready, trip.picked_up, trip.ended];
        let steps = steps.into_iter().chain(trip.at_store).chain(trip.at_door);
        moments.extend(steps.map(|at| (at.clamp(trip.assigned, trip.ended), number)));
    }
    moments.sort_unstable();
    let mut shares = vec![Share { deliveries: 1, ..Share::default() }; trips.len()];
    let mut held = std::collections::BTreeSet::new();
    for (&(from, number), &(to, _)) in moments.iter().zip(&moments[1..]) {
        held.insert(number);
        held.retain(|it| from < trips[*it].1.ended);
        let cause = |number: &usize| {
            let (order, trip) = &trips[*number];
            let at_counter = trip.at_store.is_some_and(|at| (at..trip.picked_up).contains(&from));
            match at_counter && from < order.ready {
                true if from >= order.stated_ready => Cause::LateFood,
                true => Cause::Food,
                false if at_counter || trip.at_door.is_some_and(|at| at <= from) => Cause::Stop,
                false => Cause::Ride,
            }
        };
        let Some(main) = held.iter().map(cause).max() else { continue };
        let causing: Vec<usize> = held.iter().filter(|it| cause(it) == main).copied().collect();
        let ms = to.ms_since(from) as f64 / causing.len() as f64;
        for number in causing {
            shares[number].all += ms;
            shares[number].riding += if main == Cause::Ride { ms } else { 0.0 };
            shares[number].waiting += if main == Cause::LateFood { ms } else { 0.0 };
        }
    }
    shares
}

/// Reason for which an order takes a courier's time. A later one overrides an earlier one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Cause {
    Ride,
    Stop,
    Food,
    LateFood,
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::calendar::LocalDate;
    use domain::ids::{CourierId, OrderId};
    use domain::position::Position;

    /// Minutes: accepted, at the counter, stated, ready, picked up, at the door, handed over.
    fn order(minutes: [i64; 7]) -> PastOrder {
        let [assigned, at_store, stated_ready, ready, picked_up, at_door, ended] =
            minutes.map(|it| Timestamp(it * MINUTE_MS));
        let (at_store, at_door, courier_id) = (Some(at_store), Some(at_door), CourierId([1; 16]));
        let place = Position { lat_e7: 0, lng_e7: 0 };
        let by_employee = false;
        PastOrder {
            id: OrderId([2; 16]),
            date: LocalDate::EPOCH,
            restaurant_id: RestaurantId([3; 16]),
            pickup: place,
            drop: place,
            size: 1,
            waits_from: None,
            known_at: assigned,
            stated_ready,
            ready,
            promised: ended,
            given_up: ended,
            pay: Money::ZERO,
            trip: Some(PastTrip {
                courier_id,
                by_employee,
                assigned,
                at_store,
                picked_up,
                at_door,
                ended,
            }),
        }
    }

    #[test]
    fn shared_trip_is_split_and_late_food_bears_its_own_wait() {
        // Two orders of one trip, of which the second is 6 minutes late, and a later trip.
        let orders =
            [[0, 4, 4, 4, 14, 20, 22], [0, 4, 6, 12, 14, 26, 28], [60, 65, 50, 55, 66, 70, 71]]
                .map(order);
        let trips = past::by_courier(&orders).into_values().next().unwrap();
        let minutes = shares(&trips).into_iter().map(|it| [it.all, it.riding, it.waiting]);
        let minutes: Vec<_> = minutes.map(|it| it.map(|ms| ms / MINUTE_MS as f64)).collect();
        assert_eq!(minutes, [[8.0, 5.0, 0.0], [20.0, 9.0, 6.0], [11.0, 9.0, 0.0]]);
    }
}
