//! Computes in advance when a restaurant takes orders in the next days.
//!
//! Reading a restaurant's calendar takes microseconds, and a search checks a thousand restaurants.
//! So [`Opening`] stores the result of [`state`] for each moment of these days.

use api::hours::{ClosedReason, OpenState};
use api::wire::Time;
use domain::calendar::{Calendar, DayRule, LocalDate};
use domain::city::CityTerms;
use domain::city::Disruptions;
use domain::ids::RestaurantId;
use domain::order::Fulfilment;
use domain::quality::MeasureLevel;
use domain::restaurant::{AvailabilityMode, Restaurant, UnavailableReason};
use domain::time::{DAY_MS, HOUR_MS, Timestamp};
use std::collections::BTreeSet;

/// Maximum time ahead for which customers see the next opening or closing, in milliseconds.
const SOON_MS: i64 = 8 * DAY_MS;
/// Time ahead for which opening times are computed, in milliseconds. Customers can order for any
/// day of the next week.
const AHEAD_MS: i64 = 8 * DAY_MS;
/// Period before the present for which opening times are also computed, in milliseconds. It is
/// needed because all pages of a list use the time of the first page.
const BACK_MS: i64 = HOUR_MS;
/// Age in milliseconds at which opening times are computed again, so that they always cover the
/// next days.
const RENEWED_MS: i64 = DAY_MS;

/// Computes from its calendar whether a restaurant takes orders at a moment, by the same rules as
/// for an order. `holidays` are those of the city, and `time_zone` is an IANA name.
pub fn state(
    restaurant: &Restaurant,
    fulfilment: Fulfilment,
    at: Timestamp,
    time_zone: &str,
    holidays: &BTreeSet<LocalDate>,
) -> OpenState {
    let closed = |next_open: Option<Timestamp>, reason| {
        let soon = next_open.filter(|next| next.ms_since(at) <= SOON_MS);
        let (until, next_open) = (soon.map(Time), next_open.map(Time));
        OpenState { open: false, until, next_open, reason: Some(reason) }
    };
    let calendar = restaurant.calendar(fulfilment, time_zone, holidays);
    match restaurant.taking_orders(at, fulfilment, time_zone, holidays) {
        Ok(()) => {
            let until = calendar.state_at(at).until.map(Time);
            OpenState { open: true, until, next_open: None, reason: None }
        }
        Err(UnavailableReason::NotApproved) => closed(None, ClosedReason::NotApproved),
        Err(UnavailableReason::FulfilmentOff) => closed(None, ClosedReason::Off),
        Err(UnavailableReason::Paused { until }) => {
            let after = calendar.state_at(until);
            let next_open = if after.open { Some(until) } else { after.next_open };
            closed(next_open, ClosedReason::Paused)
        }
        Err(UnavailableReason::Closed { next_open }) => {
            let why = match calendar.state_at(at).rule {
                DayRule::Closing(_) => ClosedReason::Closing,
                DayRule::Special(_) => ClosedReason::Special,
                DayRule::Holiday => ClosedReason::Holiday,
                DayRule::Week => ClosedReason::Closed,
            };
            closed(next_open, why)
        }
    }
}

/// Applies the desk's pauses to the states that a restaurant has by itself.
pub fn with_pauses(
    disruptions: &Disruptions,
    id: RestaurantId,
    at: Timestamp,
    own: impl Fn(Timestamp) -> OpenState,
) -> OpenState {
    let opens = |at| {
        let state = own(at);
        if state.open { Some(at) } else { state.next_open.map(|it| it.0) }
    };
    let state = own(at);
    if disruptions.0.is_empty() {
        return state;
    }
    let (first, mut next) = (opens(at), opens(at));
    while let Some(end) = next.and_then(|at| disruptions.paused_until(id, at)) {
        next = opens(end);
    }
    if next == first {
        return state;
    }
    let reason = if state.open { Some(ClosedReason::Paused) } else { state.reason };
    OpenState { reason, ..OpenPeriod::closed(next, at, at, at).state }
}

/// Times at which a restaurant takes orders for delivery or for pickup, from an hour ago until
/// eight days ahead. They are computed again when the restaurant or the city's holidays change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Opening {
    /// Start of the period that these opening times cover.
    from: Timestamp,
    /// End of the period that these opening times cover, exclusive.
    to: Timestamp,
    /// Whether the restaurant offers delivery or pickup, whichever these opening times are for.
    offered: bool,
    /// Pauses that have begun: the restaurant's own, and one imposed by the platform.
    breaks: [Option<Break>; 2],
    /// Start and end of each time in which the restaurant is open. Sorted and without overlaps.
    spans: Box<[(Timestamp, Timestamp)]>,
    /// First opening time after the precomputed open periods, if it is known.
    beyond: Option<Timestamp>,
}

/// A pause of a restaurant that has begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Break {
    until: Timestamp,
    /// First time after the pause at which the restaurant is open by its calendar.
    next_open: Option<Timestamp>,
}

/// Whether a restaurant is open at a moment, and for how long that is valid.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OpenPeriod {
    /// Whether the restaurant takes orders, without the reason if it does not.
    pub state: OpenState,
    /// Start of the period in which the restaurant stays open or closed.
    pub from: Timestamp,
    /// End of the period in which the restaurant stays open or closed, exclusive.
    pub until: Timestamp,
}

impl Opening {
    /// Computes the opening times of a restaurant from `now` on. A restaurant that may not sell
    /// gets none, and [`Self::at`] returns `None` for it.
    pub(crate) fn of(
        restaurant: &Restaurant,
        fulfilment: Fulfilment,
        now: Timestamp,
        (time_zone, terms): (&str, Option<&CityTerms>),
    ) -> Self {
        if !restaurant.may_sell() {
            return Self::default();
        }
        let (mut from, mut to) = (now.plus_ms(-BACK_MS), now.plus_ms(AHEAD_MS));
        let none = BTreeSet::new();
        let holidays = terms.map_or(&none, |terms| terms.holidays.at(now));
        match terms.and_then(|terms| terms.holidays.next.as_ref()) {
            Some((others, _)) if *others > now => to = to.min(*others),
            Some((others, _)) => from = from.max(*others),
            None => {}
        }
        let calendar = restaurant.calendar(fulfilment, time_zone, holidays);
        let breaks = breaks(restaurant).map(|until| {
            let until = until.filter(|until| *until > from)?;
            let then = calendar.state_at(until);
            Some(Break { until, next_open: if then.open { Some(until) } else { then.next_open } })
        });
        let offered = match fulfilment {
            Fulfilment::Delivery => restaurant.availability.delivery,
            Fulfilment::Pickup => restaurant.availability.pickup,
        };
        let (spans, beyond) = spans(&calendar, from, to);
        Self { from, to, offered, breaks, spans: spans.into(), beyond }
    }

    /// Whether the opening times must be computed again.
    pub(crate) fn is_old(&self, now: Timestamp) -> bool {
        !(self.from..self.old_from()).contains(&now)
    }

    /// Time from which on the opening times must be computed again.
    pub(crate) fn old_from(&self) -> Timestamp {
        self.to.min(self.from.plus_ms(RENEWED_MS))
    }

    /// The state at a moment, with a period from then on in which [`Self::at`] returns exactly the
    /// same state. `None` if no such period is known.
    pub(crate) fn lasting(&self, from: Timestamp) -> Option<OpenPeriod> {
        let OpenPeriod { state, until, .. } = self.at(from)?;
        let until = until.min(self.old_from());
        // A change that is many days away is left out of the state at first.
        let last = self.at(until.plus_ms(-1))?.state;
        let is_same =
            (last.open, last.until, last.next_open) == (state.open, state.until, state.next_open);
        is_same.then_some(OpenPeriod { state, from, until })
    }

    /// Whether the restaurant is open at a moment. `None` if these opening times do not cover the
    /// moment.
    pub(crate) fn at(&self, at: Timestamp) -> Option<OpenPeriod> {
        if !(self.from..self.to).contains(&at) {
            return None;
        }
        let breaks = self.breaks.iter().flatten();
        let over = breaks.clone().map(|it| it.until).filter(|until| *until <= at).max();
        let from = over.unwrap_or(self.from);
        if let Some(longest) = breaks.filter(|it| it.until > at).max_by_key(|it| it.until) {
            return Some(OpenPeriod::closed(longest.next_open, at, from, longest.until));
        }
        if !self.offered {
            return Some(OpenPeriod::closed(None, at, from, self.to));
        }
        let next = self.spans.partition_point(|(_, until)| *until <= at);
        let from = next.checked_sub(1).map_or(from, |before| from.max(self.spans[before].1));
        Some(match self.spans.get(next) {
            Some((opens, until)) if *opens <= at => {
                let told = Some(*until).filter(|until| until.ms_since(at) <= SOON_MS);
                let until_told = told.map(Time);
                let state =
                    OpenState { open: true, until: until_told, next_open: None, reason: None };
                OpenPeriod { state, from: from.max(*opens), until: self.to.min(*until) }
            }
            Some((opens, _)) => OpenPeriod::closed(Some(*opens), at, from, self.to.min(*opens)),
            None => OpenPeriod::closed(self.beyond, at, from, self.to),
        })
    }
}

impl OpenPeriod {
    fn closed(next: Option<Timestamp>, at: Timestamp, from: Timestamp, until: Timestamp) -> Self {
        let soon = next.filter(|next| next.ms_since(at) <= SOON_MS);
        let (told, next_open) = (soon.map(Time), next.map(Time));
        let state = OpenState { open: false, until: told, next_open, reason: None };
        Self { state, from, until }
    }
}

/// End of the restaurant's own pause, and of a pause imposed by the platform. `None` if there is no
/// such pause.
fn breaks(restaurant: &Restaurant) -> [Option<Timestamp>; 2] {
    let own = match restaurant.availability.mode {
        AvailabilityMode::Paused => restaurant.availability.until,
        AvailabilityMode::Open | AvailabilityMode::Busy { .. } => None,
    };
    let held = restaurant.measure.as_ref().filter(|measure| measure.step >= MeasureLevel::Pause);
    [own, held.and_then(|measure| measure.until)]
}

/// Opening times of a calendar between two moments, and the next opening after them.
fn spans(
    calendar: &Calendar<'_>,
    from: Timestamp,
    to: Timestamp,
) -> (Vec<(Timestamp, Timestamp)>, Option<Timestamp>) {
    let (mut spans, mut at) = (Vec::new(), from);
    while at < to {
        let state = calendar.state_at(at);
        if state.open {
            let until = closes(calendar, at, state.until, to);
            spans.push((at, until));
            at = until;
            continue;
        }
        match state.next_open {
            Some(next) if next < to && next > at => at = next,
            next => return (spans, next),
        }
    }
    (spans, None)
}

/// Closing time of a restaurant that is open at `at`. A calendar looks only eight days ahead, so it
/// is read again until the closing time is found or `to` is reached.
fn closes(
    calendar: &Calendar<'_>,
    at: Timestamp,
    mut until: Option<Timestamp>,
    to: Timestamp,
) -> Timestamp {
    let mut look = at;
    while until.is_none() && look < to {
        look = look.plus_ms(SOON_MS);
        until = calendar.state_at(look).until;
    }
    until.unwrap_or(Timestamp(i64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::calendar::{DatedHours, Range, WeeklyHours};
    use domain::city::ScheduledValue;
    use domain::ids::{CityNumber, ClosingId};
    use domain::restaurant::Availability;
    use domain::script::Script;
    use domain::time::MINUTE_MS;
    use proptest::prelude::*;

    /// A restaurant that is always open, and the time of its last change: Monday noon.
    fn kitchen() -> (Restaurant, Timestamp) {
        let mut script = Script::new();
        script.run("12:00 open r1");
        let id = script.restaurant_id("r1");
        (Restaurant::clone(&script.city.restaurants[&id]), script.city.at)
    }

    #[test]
    fn paused_restaurant_reopens_at_the_exact_millisecond_when_its_pause_ends() {
        let (mut kitchen, noon) = kitchen();
        let break_ends = noon.plus_ms(20_000);
        kitchen.availability = Availability {
            mode: AvailabilityMode::Paused,
            until: Some(break_ends),
            ..Availability::default()
        };
        for fulfilment in [Fulfilment::Delivery, Fulfilment::Pickup] {
            let opening = Opening::of(&kitchen, fulfilment, noon, ("Europe/Lisbon", None));
            for ms in [0, 1, 19_999, 20_000, 20_001, 59_999, 60_000, 3_600_000] {
                let at = noon.plus_ms(ms);
                let said = opening.at(at).unwrap().state;
                assert_eq!(said.open, at >= break_ends, "{fulfilment:?} after {ms} ms");
                let next = said.next_open.map(|next| next.0);
                assert_eq!(next, (at < break_ends).then_some(break_ends), "after {ms} ms");
            }
            assert!(opening.at(noon.plus_ms(AHEAD_MS)).is_none(), "nobody has looked so far");
            assert!(!opening.is_old(noon) && opening.is_old(noon.plus_ms(RENEWED_MS)));
        }
    }

    fn ranges() -> impl Strategy<Value = Vec<Range>> {
        let minute = || prop_oneof![Just(0u16), Just(90), Just(1439), 0u16..1440];
        let range = (minute(), prop_oneof![Just(1440u16), minute()]);
        prop::collection::vec(range.prop_map(|(from, to)| Range { from, to }), 0..3)
    }

    fn week() -> impl Strategy<Value = WeeklyHours> {
        let any = prop::array::uniform7(ranges()).prop_map(WeeklyHours);
        prop_oneof![3 => any, 1 => Just(WeeklyHours::always())]
    }

    /// Generates closed days and days with special hours, as numbers of days after the tested date.
    fn dated() -> impl Strategy<Value = Vec<(i64, i64, Vec<Range>)>> {
        prop::collection::vec((-3i64..20, 0i64..12, ranges()), 0..3)
    }

    proptest! {
        /// Compares the computed times with the calendar in several time zones, also on days when
        /// the clocks change.
        #[test]
        fn computed_opening_times_match_the_calendar(
            (hours, pickup_hours) in (week(), prop::option::of(week())),
            (holiday_hours, last_order_minutes) in (prop::option::of(ranges()), 0u16..90),
            (dated, holidays) in (dated(), prop::collection::btree_set(-2i64..12, 0..3)),
            (own, held) in (prop::option::of(-90i64..20_000), prop::option::of(-90i64..20_000)),
            (delivers, others_in) in (any::<bool>(), prop::option::of(0i64..9_000)),
            zone in prop::sample::select(vec![
                "Europe/Lisbon", "America/New_York", "America/Havana", "Australia/Lord_Howe",
                "Asia/Kathmandu", "Africa/Cairo",
            ]),
            day in prop::sample::select(vec![
                "2026-03-07T12:00:00Z", "2026-03-28T20:00:00Z", "2026-10-24T21:00:00Z",
                "2026-11-01T03:30:00Z", "2026-04-04T10:00:00Z", "2026-07-01T00:00:00Z",
            ]),
            moments in prop::collection::vec(-59i64..11_519, 1..40),
        ) {
            let now: Timestamp = day.parse().unwrap();
            let today = LocalDate::of(now, zone).unwrap();
            let (mut kitchen, _) = kitchen();
            let profile = &mut kitchen.profile;
            (profile.hours, profile.pickup_hours) = (hours, pickup_hours);
            profile.holiday_hours = holiday_hours;
            profile.last_order_minutes = last_order_minutes;
            let dated = dated.into_iter().enumerate().map(|(number, (from, days, ranges))| {
                let from = today.plus_days(from).unwrap();
                let id = ClosingId::derive(CityNumber(1), &[&[number as u8]]);
                DatedHours { id, from, to: from.plus_days(days).unwrap(), ranges, reason: None }
            });
            kitchen.dated_hours = dated.collect();
            if let Some(minutes) = own {
                let until = Some(now.plus_ms(minutes * MINUTE_MS + 7));
                let mode = AvailabilityMode::Paused;
                kitchen.availability = Availability { mode, until, ..Availability::default() };
            }
            kitchen.availability.delivery = delivers;
            kitchen.measure = held.map(|minutes| domain::quality::Measure {
                step: MeasureLevel::Pause,
                at: now,
                until: Some(now.plus_ms(minutes * MINUTE_MS)),
                by: None,
                reason: String::new(),
            });
            let mut script = Script::new();
            script.run("12:00 open r1");
            let founded = script.city.city.as_deref().unwrap();
            let mut terms = CityTerms::founding(founded);
            let days = |shift: i64| -> BTreeSet<LocalDate> {
                holidays.iter().map(|day| today.plus_days(day + shift).unwrap()).collect()
            };
            terms.holidays = ScheduledValue {
                now: days(0),
                next: others_in.map(|minutes| (now.plus_ms(minutes * MINUTE_MS), days(1))),
            };
            for fulfilment in [Fulfilment::Delivery, Fulfilment::Pickup] {
                let opening = Opening::of(&kitchen, fulfilment, now, (zone, Some(&terms)));
                for minutes in &moments {
                    let at = now.plus_ms(minutes * MINUTE_MS + 11);
                    let Some(OpenPeriod { state: said, from, until }) = opening.at(at) else {
                        // Only times after a change of holidays are not covered.
                        prop_assert!(terms.holidays.next.as_ref().is_some_and(|next| at >= next.0));
                        continue;
                    };
                    let exact = |at| state(&kitchen, fulfilment, at, zone, terms.holidays.at(at));
                    let told = |it: OpenState| {
                        (it.open, it.until.map(|t| t.0), it.next_open.map(|t| t.0))
                    };
                    prop_assert_eq!(told(said), told(exact(at)), "{:?} at {}", fulfilment, at);
                    prop_assert!(from <= at && at < until);
                    for then in [from, until.plus_ms(-1)] {
                        let open = exact(then).open;
                        prop_assert_eq!(open, said.open, "{:?} at {}", fulfilment, then);
                    }
                }
            }
        }
    }
}
