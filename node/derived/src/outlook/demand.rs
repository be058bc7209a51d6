//! Estimates the orders of an hour from the same local hour of earlier weeks or days.

use api::shifts::DemandBasis;
use domain::calendar::{LocalDate, local_minute};
use domain::ids::RestaurantId;
use domain::time::Timestamp;
use std::collections::BTreeMap;

/// Days back to the same weekday, each with its weight.
const WEEKS: [(i64, f64); 4] = [(7, 4.0), (14, 3.0), (21, 2.0), (28, 1.0)];
/// Number of earlier days that stand in for a weekday that the city has not had yet.
const DAYS: i64 = 6;
/// Share of a mean day's orders that the opening day must have. Earlier days had trial orders.
const OPENING_SHARE: f64 = 0.25;

/// An hour as the city's clocks show it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LocalHour {
    date: LocalDate,
    hour: u16,
}

impl LocalHour {
    pub(super) fn of(at: Timestamp, zone: &str) -> Option<Self> {
        Some(Self { date: LocalDate::of(at, zone)?, hour: local_minute(at, zone) / 60 })
    }
}

/// A delivery order that stands for `weight` orders.
#[derive(Clone, Copy, Debug)]
pub(super) struct SampledOrder {
    /// Hour in which it was placed, or of its time slot.
    pub hour: LocalHour,
    pub restaurant: RestaurantId,
    pub is_scheduled: bool,
    pub weight: f64,
}

/// Mean numbers of delivery orders in one hour.
#[derive(Clone, Debug, Default)]
pub(super) struct UsualDemand {
    pub basis: DemandBasis,
    /// Orders without a time slot.
    pub immediate: f64,
    /// Orders with a time slot in this hour.
    pub scheduled: f64,
    /// Orders of both kinds by restaurant, the busiest first.
    pub restaurants: Vec<(RestaurantId, f64)>,
}

/// Orders of the complete hours since the city opened.
#[derive(Debug, Default)]
pub(super) struct DemandMemory {
    hours: BTreeMap<LocalHour, Vec<SampledOrder>>,
    /// First hour that is not complete. `None` before any order was read.
    end: Option<LocalHour>,
}

impl DemandMemory {
    pub(super) fn of<'a>(orders: impl Iterator<Item = &'a SampledOrder>, end: LocalHour) -> Self {
        let mut hours: BTreeMap<LocalHour, Vec<SampledOrder>> = BTreeMap::new();
        let mut days: BTreeMap<LocalDate, f64> = BTreeMap::new();
        for order in orders.filter(|order| order.hour < end) {
            hours.entry(order.hour).or_default().push(*order);
            *days.entry(order.hour.date).or_default() += order.weight;
        }
        let enough = OPENING_SHARE * days.values().sum::<f64>() / days.len() as f64;
        let opened = days.into_iter().find(|(_, orders)| *orders >= enough);
        hours.retain(|hour, _| opened.is_some_and(|(date, _)| hour.date >= date));
        Self { hours, end: Some(end) }
    }

    pub(super) fn usual(&self, at: Timestamp, zone: &str) -> UsualDemand {
        let usual = LocalHour::of(at, zone).and_then(|hour| {
            let by_days = || self.mean(hour, (1..=DAYS).map(|back| (back, 1.0)), DemandBasis::Days);
            self.mean(hour, WEEKS.into_iter(), DemandBasis::Weeks).or_else(by_days)
        });
        usual.unwrap_or_default()
    }

    /// Weighted mean of this hour on earlier days. `None` if none of them is remembered.
    fn mean(
        &self,
        hour: LocalHour,
        days_back: impl Iterator<Item = (i64, f64)>,
        basis: DemandBasis,
    ) -> Option<UsualDemand> {
        let known = *self.hours.keys().next()?..self.end?;
        let earlier = days_back.filter_map(|(back, weight)| {
            let then = LocalHour { date: hour.date.plus_days(-back)?, ..hour };
            known.contains(&then).then_some((then, weight))
        });
        let earlier: Vec<(LocalHour, f64)> = earlier.collect();
        let weights: f64 = earlier.iter().map(|(_, weight)| weight).sum();
        let mut usual = UsualDemand { basis, ..UsualDemand::default() };
        let mut restaurants: BTreeMap<RestaurantId, f64> = BTreeMap::new();
        for (then, weight) in &earlier {
            for order in self.hours.get(then).into_iter().flatten() {
                let orders = order.weight * weight / weights;
                *restaurants.entry(order.restaurant).or_default() += orders;
                if order.is_scheduled {
                    usual.scheduled += orders;
                } else {
                    usual.immediate += orders;
                }
            }
        }
        usual.restaurants = restaurants.into_iter().collect();
        usual.restaurants.sort_by(|one, other| other.1.total_cmp(&one.1));
        (!earlier.is_empty()).then_some(usual)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ZONE: &str = "Europe/Lisbon";

    /// Returns the estimate for an hour of UTC in 2026, at its start, after these orders.
    fn estimate(orders: &[(&str, u32)], hour: &str) -> (DemandBasis, u32) {
        let at = |hour: &str| format!("2026-{hour}:00:00.000Z").parse::<Timestamp>().unwrap();
        let orders = orders.iter().map(|(hour, count)| SampledOrder {
            hour: LocalHour::of(at(hour), ZONE).unwrap(),
            restaurant: RestaurantId([1; 16]),
            is_scheduled: false,
            weight: f64::from(*count),
        });
        let orders: Vec<SampledOrder> = orders.collect();
        let memory = DemandMemory::of(orders.iter(), LocalHour::of(at(hour), ZONE).unwrap());
        let usual = memory.usual(at(hour), ZONE);
        (usual.basis, usual.immediate.round() as u32)
    }

    #[test]
    fn first_week_uses_earlier_days_and_later_ones_the_weekday() {
        let orders = [("02-02T19", 10), ("02-03T19", 20), ("02-09T19", 17)];
        assert_eq!(estimate(&orders, "02-02T20"), (DemandBasis::Nothing, 0));
        assert_eq!(estimate(&orders, "02-04T19"), (DemandBasis::Days, 15));
        assert_eq!(estimate(&orders, "02-09T19"), (DemandBasis::Weeks, 10));
        assert_eq!(estimate(&orders, "02-11T19"), (DemandBasis::Weeks, 0));
        assert_eq!(estimate(&orders, "02-16T19"), (DemandBasis::Weeks, 14));
    }

    #[test]
    fn demand_keeps_its_local_hour_when_summer_time_begins() {
        let orders = [("03-27T19", 10)];
        assert_eq!(estimate(&orders, "04-03T18"), (DemandBasis::Weeks, 10));
        assert_eq!(estimate(&orders, "04-03T19"), (DemandBasis::Weeks, 0));
    }

    #[test]
    fn trial_order_weeks_before_the_opening_does_not_lower_the_estimate() {
        let orders = [("01-15T10", 1), ("02-02T19", 12)];
        assert_eq!(estimate(&orders, "02-03T19"), (DemandBasis::Days, 12));
    }
}
