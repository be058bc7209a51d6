//! Compares the planner's search for nearby couriers with checking every courier, in cities with
//! real coordinates.

use super::cities::{courier, job, minute, snapshot, who};
use super::optimum::cheapest_of_all;
use crate::planner::random::Random;
use crate::planner::{Courier, PlaceId, Planner, Snapshot, StraightLines, Travel, Weights};
use domain::courier::Vehicle;
use domain::position::Position;
use std::cell::Cell;

/// Centres of cities: in Portugal, in the far north, and on the date line.
const CENTRES: [[i64; 2]; 3] =
    [[411_456_000, -86_109_000], [696_500_000, 189_600_000], [-168_000_000, 1_799_900_000]];

/// City of about 11 km from north to south, with 12 deliveries and 250 couriers.
fn city(centre: [i64; 2]) -> (Snapshot, StraightLines) {
    let (mut random, mut lines) = (Random::new(3), StraightLines::default());
    let mut place = |random: &mut Random| {
        let [lat, lng] = centre.map(|middle| middle - 500_000 + random.below(1_000_000) as i64);
        let lng = if lng > 1_800_000_000 { lng - 3_600_000_000 } else { lng };
        lines.place(Position { lat_e7: lat as i32, lng_e7: lng as i32 })
    };
    let jobs: Vec<_> =
        (0..12).map(|n| job(n, place(&mut random), place(&mut random), i64::from(n) * 2)).collect();
    let vehicles = [Vehicle::Foot, Vehicle::Bicycle, Vehicle::Scooter, Vehicle::Car];
    let mut couriers: Vec<_> = (0..250)
        .map(|n| Courier {
            vehicle: vehicles[random.below(4)],
            free_at: minute(random.below(3) as i64 * 5),
            ..courier(n, place(&mut random))
        })
        .collect();
    couriers[7].place = jobs[0].pickup;
    (snapshot(2, &jobs, &couriers), lines)
}

#[test]
fn couriers_are_ranked_by_their_arrival_time_at_the_restaurant() {
    for centre in CENTRES {
        let (city, lines) = city(centre);
        let mut planner = Planner::new(1, Weights::default());
        planner.sync(&city, &lines);
        for job in 0..12 {
            let counter = planner.field.loads[job as usize].pickup;
            let mut all: Vec<_> =
                (0..250).map(|who| planner.field.at_counter(who, counter, &lines)).collect();
            all.sort_unstable();
            let ranked =
                (0..).map_while(|at| planner.fleet.ranked(job, at, &planner.field, &lines));
            assert_eq!(ranked.map(|(there, _)| there).collect::<Vec<_>>(), all, "{centre:?}");
        }
    }
}

#[test]
fn cheapest_of_many_couriers_with_different_vehicles_is_found() {
    let (city, lines) = city(CENTRES[0]);
    let mut planner = Planner::new(1, Weights::default());
    planner.sync(&city, &lines);
    for job in 0..12 {
        let best = planner.best(job, i64::MAX, &lines);
        assert_eq!(Some(best.delta), cheapest_of_all(&planner, job, &lines));
        planner.put(job, &best);
    }
}

/// Travel time estimator that counts its calls.
struct Counted(StraightLines, Cell<usize>);

impl Travel for Counted {
    fn seconds(&self, from: PlaceId, to: PlaceId, vehicle: Vehicle) -> i32 {
        self.1.set(self.1.get() + 1);
        self.0.seconds(from, to, vehicle)
    }

    fn position(&self, place: PlaceId) -> Option<Position> {
        self.0.position(place)
    }

    fn top_speed_m_per_h(&self, vehicle: Vehicle) -> i64 {
        self.0.top_speed_m_per_h(vehicle)
    }
}

#[test]
fn planner_computes_no_travel_times_for_distant_couriers() {
    let (city, lines) = city(CENTRES[0]);
    let counted = Counted(lines, Cell::new(0));
    let mut planner = Planner::new(1, Weights::default());
    planner.sync(&city, &counted);
    planner.insert_open(&counted);
    assert_eq!(planner.unplanned().count(), 0);
    assert!(!(0..250).all(|number| planner.plan(who(number), &counted.0).is_empty()));
    assert!(counted.1.get() < 12 * 250 / 5, "{} travel times", counted.1.get());
}
