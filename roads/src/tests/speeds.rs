//! Tests how the positions of couriers change travel times.

use super::Town;
use crate::{LiveSpeeds, Sighting, TravelTimes};
use domain::courier::Vehicle;
use domain::ids::CourierId;
use domain::time::{MINUTE_MS, Timestamp};

/// Noon of an arbitrary day. Speeds are measured per period of the day, and one begins then.
const NOON_MS: i64 = 20_000 * 24 * 60 * MINUTE_MS + 12 * 60 * MINUTE_MS;

struct Traffic {
    town: Town,
    times: TravelTimes,
    speeds: LiveSpeeds,
    /// Time at which each ride begins.
    start_ms: i64,
}

impl Traffic {
    /// A straight road that a bicycle passes in 240 s, and a way around it of 336 s.
    fn new() -> Self {
        let mut town = Town::new();
        town.way(&[(0, 0), (1_000, 0)], "");
        town.way(&[(0, 0), (0, 200), (1_000, 200), (1_000, 0)], "");
        Self { times: town.times(), town, speeds: LiveSpeeds::default(), start_ms: NOON_MS }
    }

    /// Reports a position of a courier every five seconds.
    fn ride(&mut self, courier: u8, spots: impl Iterator<Item = (i32, i32)>) {
        for (tick, spot) in (0..).zip(spots) {
            let (position, at) = (self.town.at(spot), Timestamp(self.start_ms + tick * 5_000));
            let (courier, vehicle) = (CourierId([courier; 16]), Vehicle::Bicycle);
            self.speeds.observe(&self.times, Sighting { courier, vehicle, position, at });
        }
    }

    /// Applies the measured speeds some minutes after noon. Returns the travel times along the test
    /// road in seconds, eastwards and westwards.
    fn seconds_after(&mut self, minutes: i64, vehicle: Vehicle) -> [u32; 2] {
        let changed = self.speeds.apply(&self.times, Timestamp(NOON_MS + minutes * MINUTE_MS));
        self.times = changed.unwrap_or_else(|| self.times.clone());
        let (west, east) = (self.town.at((0, 0)), self.town.at((1_000, 0)));
        [(west, east), (east, west)].map(|(from, to)| self.times.seconds(from, to, vehicle))
    }
}

/// Positions of a ride to the east at 7.2 km/h.
fn crawling() -> impl Iterator<Item = (i32, i32)> {
    (10..40).map(|step| (step * 10, 4))
}

#[test]
fn routes_avoid_a_jam_only_after_three_couriers_were_slow_in_it() {
    let mut traffic = Traffic::new();
    traffic.ride(1, crawling());
    traffic.ride(2, crawling());
    assert_eq!(traffic.seconds_after(3, Vehicle::Bicycle), [240, 240]);
    let before = traffic.times.clone();
    assert_eq!(before.version(), 1);
    traffic.ride(3, crawling());
    assert_eq!(traffic.seconds_after(3, Vehicle::Bicycle), [336, 240]);
    assert_eq!(traffic.seconds_after(4, Vehicle::Car), [180, 180]);
    assert_eq!((traffic.times.version(), traffic.times.measured_arcs()), (2, 1));
    let stops = [(0, 0), (1_000, 0)].map(|spot| traffic.town.at(spot));
    let metres = |times: &TravelTimes| times.route(&stops, Vehicle::Bicycle).distance_m().round();
    assert_eq!((metres(&before), metres(&traffic.times)), (1_000.0, 1_400.0));
}

#[test]
fn measured_speed_fades_with_age_and_applies_only_at_its_time_of_day() {
    let mut traffic = Traffic::new();
    // 10.8 km/h instead of 15 take 1.4 times as long.
    (1..=3).for_each(|courier| traffic.ride(courier, (10..40).map(|step| (step * 15, 0))));
    let day = 24 * 60;
    let seconds = [5, 30, 180, day, 8 * day + 30];
    let seconds = seconds.map(|minutes| traffic.seconds_after(minutes, Vehicle::Bicycle)[0]);
    assert_eq!(seconds, [336, 288, 240, 288, 240]);
}

#[test]
fn recent_jam_still_counts_briefly_after_the_next_period_of_the_day_begins() {
    let mut traffic = Traffic { start_ms: NOON_MS - 4 * MINUTE_MS, ..Traffic::new() };
    (1..=3).for_each(|courier| traffic.ride(courier, crawling()));
    let seconds = [1, 20].map(|minutes| traffic.seconds_after(minutes, Vehicle::Bicycle)[0]);
    assert_eq!(seconds, [336, 240]);
}

#[test]
fn waiting_gps_jumps_and_positions_off_the_road_do_not_change_travel_times() {
    let mut traffic = Traffic::new();
    for courier in 1..=3 {
        let waiting = (0..34).map(|tick| (100 + tick % 3, 0));
        traffic.ride(courier, waiting.chain((1..20).map(|step| (100 + step * 21, 0))));
        traffic.ride(courier + 10, (0..20).map(|tick| (100 + tick % 2 * 700, 0)));
        traffic.ride(courier + 20, crawling().map(|(east, _)| (east, 60)));
    }
    assert_eq!(traffic.seconds_after(5, Vehicle::Bicycle), [240, 240]);
}
