//! Tests of how the planner chooses between equally fast couriers: by their guaranteed pay, and by
//! expected future orders.

use super::cities::{Grid, at, courier, job, minute, plan, snapshot, who};
use crate::planner::{Courier, KitchenDemand, PlaceId, Planner, PlannerJob, Weights};
use std::collections::BTreeSet;

fn quick_kitchen(place: PlaceId) -> KitchenDemand {
    KitchenDemand { place, orders_permille: 4_000, cooking_s: [180; 8] }
}

/// Number of stops in the plan of each courier.
fn stops(planner: &mut Planner, jobs: &[PlannerJob], couriers: &[Courier]) -> Vec<usize> {
    plan(planner, &snapshot(0, jobs, couriers));
    couriers.iter().map(|courier| planner.plan(courier.id, &Grid).len()).collect()
}

/// Planner that expects orders at one restaurant.
fn expecting(place: PlaceId, couriers: &[Courier]) -> Planner {
    let mut planner = Planner::new(1, Weights::default());
    planner.sync(&snapshot(0, &[], couriers), &Grid);
    planner.foresee(&[quick_kitchen(place)], &Grid);
    planner
}

#[test]
fn courier_below_guaranteed_pay_is_preferred_only_if_the_delivery_is_no_later() {
    let couriers = [courier(0, at(0, 60)), courier(1, at(0, 600))];
    for (ready, preferred, expected) in [(20, 0, [2, 0]), (20, 1, [0, 2]), (5, 1, [2, 0])] {
        let mut planner = Planner::new(1, Weights::default());
        planner.prefer(BTreeSet::from([who(preferred)]));
        assert_eq!(
            stops(&mut planner, &[job(0, at(0, 0), at(300, 0), ready)], &couriers),
            expected
        );
    }
}

#[test]
fn sole_courier_near_expected_orders_is_kept_free_if_another_can_deliver_in_time() {
    let mut couriers = vec![courier(0, at(0, 0))];
    couriers.extend((1..7).map(|number| courier(number, at(0, 1_200))));
    let jobs = [job(0, at(0, 500), at(300, 500), 20)];
    assert_eq!(stops(&mut Planner::new(1, Weights::default()), &jobs, &couriers)[0], 2);
    let stops = stops(&mut expecting(at(0, 0), &couriers), &jobs, &couriers);
    assert_eq!((stops[0], stops.iter().sum()), (0, 2));
}

#[test]
fn when_couriers_are_scarce_the_long_ride_goes_to_the_one_whose_shift_ends_soon() {
    let jobs = [job(0, at(0, 0), at(0, 120), 5), job(1, at(0, 0), at(1_500, 0), 5)];
    for leaves in 0..2 {
        let mut couriers = [courier(0, at(0, 0)), courier(1, at(0, 0))];
        couriers[leaves].shift_end = minute(15);
        let mut planner = expecting(at(0, 0), &couriers);
        assert_eq!(stops(&mut planner, &jobs, &couriers), [2, 2]);
        assert_eq!(planner.plan(couriers[leaves].id, &Grid)[1].place, at(1_500, 0));
    }
}
