//! Compares the offered time slots with a model that marks each open minute of a kitchen.

use crate::calendar::{DatedHours, LocalDate, Range, WeeklyHours};
use crate::city::CityTerms;
use crate::ids::{CityNumber, ClosingId};
use crate::level::Level;
use crate::money::Money;
use crate::order::Fulfilment;
use crate::restaurant::{AvailabilityMode, Restaurant};
use crate::script::Script;
use crate::slot::{SlotQuery, free_slots};
use crate::time::{MINUTE_MS, Timestamp};
use crate::view::View;
use proptest::prelude::*;

/// Length of the modelled period.
const MINUTES: usize = 3 * 1440;
/// Time zones with a moment shortly before their clocks change.
const PLACES: [(&str, &str); 7] = [
    ("Europe/Berlin", "2026-03-27T20:00:00Z"),
    ("Europe/Berlin", "2026-10-23T20:00:00Z"),
    ("America/Havana", "2026-03-07T00:00:00Z"),
    ("America/Havana", "2026-10-31T00:00:00Z"),
    ("Australia/Lord_Howe", "2026-04-03T10:00:00Z"),
    ("Australia/Lord_Howe", "2026-10-02T10:00:00Z"),
    ("America/Santiago", "2026-04-03T20:00:00Z"),
];

fn ranges() -> impl Strategy<Value = Vec<Range>> {
    let minute = || prop_oneof![0u16..1440, (0u16..8).prop_map(|it| it * 30)];
    prop::collection::vec((minute(), minute()).prop_map(|(from, to)| Range { from, to }), 0..4)
}

fn later(now: Timestamp, minutes: usize) -> Timestamp {
    now.plus_ms(i64::try_from(minutes).unwrap() * MINUTE_MS)
}

/// Marks the minutes from `now` on in which the kitchen is open, by reading a local clock.
fn open_minutes(kitchen: &Restaurant, now: Timestamp, zone: &str) -> Vec<bool> {
    let zone = jiff::tz::TimeZone::get(zone).unwrap();
    let local = |minute| {
        let at = later(now, minute).0;
        let offset = zone.to_offset(jiff::Timestamp::from_millisecond(at).unwrap());
        at / MINUTE_MS + i64::from(offset.seconds() / 60)
    };
    let clock = Vec::from_iter((0..MINUTES).map(local));
    let mut open = vec![false; MINUTES];
    for day in clock[0] / 1440 - 1..=clock[0] / 1440 + 4 {
        let date = LocalDate::EPOCH.plus_days(day).unwrap();
        let dated = kitchen.dated_hours.iter().find(|it| it.from == date);
        for range in dated.map_or(&kitchen.profile.hours.0[date.weekday()], |it| &it.ranges) {
            let from = day * 1440 + i64::from(range.from);
            let to = (day + i64::from(range.to <= range.from)) * 1440 + i64::from(range.to);
            let opens = clock.iter().position(|it| *it >= from).unwrap_or(MINUTES);
            let shown = clock.iter().rposition(|it| *it == to);
            let closes = shown.or(clock.iter().position(|it| *it > to)).unwrap_or(MINUTES);
            open[opens..closes].fill(true);
        }
    }
    open
}

proptest! {
    #[test]
    fn slots_are_offered_exactly_if_the_kitchen_is_open_and_not_paused_from_the_cooking_on(
        week in prop::array::uniform7(ranges()),
        dated in prop::collection::btree_map(-1i64..4, prop_oneof![Just(vec![]), ranges()], 0..3),
        ((zone, day), minute) in (prop::sample::select(&PLACES[..]), 0usize..1440),
        (cooking, ride) in (1usize..90, prop_oneof![Just(0usize), 3usize..45]),
        pause in prop_oneof![Just(0usize), 1usize..2000],
        last_order in prop_oneof![Just(0u16), 1u16..60],
    ) {
        let mut script = Script::new();
        script.run("12:00 open r1");
        let (id, now) = (script.restaurant_id("r1"), later(day.parse().unwrap(), minute));
        let mut kitchen = Restaurant::clone(&script.city.restaurants[&id]);
        kitchen.profile.hours = WeeklyHours(week);
        kitchen.profile.preparation_ms = later(now, cooking).ms_since(now);
        kitchen.profile.last_order_minutes = last_order;
        for (days, ranges) in dated {
            let from = LocalDate::of_entry(now, zone).plus_days(days).unwrap();
            let id = ClosingId::derive(CityNumber(1), &[&days.to_be_bytes()]);
            kitchen.dated_hours.push(DatedHours { id, from, to: from, ranges, reason: None });
        }
        kitchen.availability.mode = AvailabilityMode::Paused;
        kitchen.availability.until = Some(later(now, pause));
        let mut founded = (*script.city.city().unwrap().unwrap()).clone();
        founded.time_zone = zone.to_owned();
        let sought = SlotQuery { door: None,
            fulfilment: if ride == 0 { Fulfilment::Pickup } else { Fulfilment::Delivery },
            way_ms: later(now, ride).ms_since(now),
            dishes: 1,
            money: Money::ZERO,
            now,
            from: now,
            to: later(now, MINUTES - 60),
            at_most: MINUTES,
            looks: MINUTES,
        };
        let terms = CityTerms::founding(&founded);
        let offered = free_slots(&script.city, &founded, &terms, &kitchen, &sought).unwrap();

        let mut open = open_minutes(&kitchen, now, zone);
        open[..pause].fill(false);
        let last = usize::from(last_order);
        let possible = ((cooking + ride).max(30)..MINUTES - 60)
            .filter(|at| (minute + at) % 15 == 0)
            .filter(|at| !open[at - cooking - ride..=at + last].contains(&false));
        prop_assert_eq!(offered, Vec::from_iter(possible.map(|at| later(now, at))));
    }
}

#[test]
fn level_three_keeps_its_first_slot_and_its_pause_until_midnight() {
    for (level, is_taken) in [(Level::THREE, true), (Level::FOUR, false)] {
        let mut script = Script::of_level(level);
        script.run("12:00 open r1 from 18:00 to 02:00");
        let first = script.run("12:01 place o1 at r1 by alice slot 18:00: 1 ramen");
        script.run("19:00 pause r1 today");
        for answer in [first, script.run("24:25 place o2 at r1 by alice: 1 ramen")] {
            assert_eq!(answer.contains("yes"), is_taken, "{answer}");
        }
    }
}
