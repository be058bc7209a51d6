//! Compares the search with an exhaustive one.

use super::cities::{Grid, any_city, courier, job, planner, snapshot};
use crate::planner::price::Field;
use crate::planner::random::Random;
use crate::planner::route::{Leg, Route};
use crate::planner::{NOBODY, PlaceId, Planner, Travel};
use proptest::prelude::*;

/// Returns all routes that result from adding one delivery to a route.
fn with_one_more(field: &Field, route: Route, job: u32) -> Vec<Route> {
    let mut ways = Vec::new();
    let mut first = 0;
    for trip in route.trips() {
        let mut before = route;
        before.insert(first, Leg { job, opens: true });
        ways.push(before);
        if field.load(trip[0]).pickup == field.loads[job as usize].pickup {
            ways.extend((first..=first + trip.len()).map(|door| {
                let mut joined = route;
                joined.join(first, door, job);
                joined
            }));
        }
        first += trip.len();
    }
    let mut last = route;
    last.insert(first, Leg { job, opens: true });
    ways.push(last);
    ways
}

/// Whether all trips with offered or accepted deliveries come before the other trips of the route.
fn in_order(field: &Field, route: &Route) -> bool {
    let open = |trip: &&[Leg]| !trip.iter().any(|leg| field.load(*leg).held);
    route.trips().skip_while(|trip| !open(trip)).all(|trip| open(&trip))
}

/// Lowest additional cost of a delivery, over all couriers and all positions in their routes.
pub(super) fn cheapest_of_all(planner: &Planner, job: u32, travel: &impl Travel) -> Option<i64> {
    let field = &planner.field;
    let suited = (0..planner.couriers.len() as u32)
        .filter(|who| planner.suits(*who, job, travel) && field.reaches(*who, job, travel));
    let deltas = suited.flat_map(|who| {
        let ways = with_one_more(field, planner.routes[who as usize], job);
        let prices = ways.into_iter().filter(move |route| in_order(field, route));
        let cost = planner.costs[who as usize];
        prices.filter_map(move |route| Some(field.price(who, &route, travel)? - cost))
    });
    deltas.min()
}

proptest! {
    #[test]
    fn search_finds_the_same_cheapest_insertion_as_brute_force(city in any_city(7, 5)) {
        let mut planner = planner();
        planner.sync(&city, &Grid);
        planner.insert_open(&Grid);
        for job in planner.movable.clone() {
            let mut planner = planner.clone();
            planner.loose.retain(|loose| *loose != job);
            planner.take(job, &Grid);
            let best = planner.best(job, i64::MAX, &Grid);
            let found = (best.courier != NOBODY).then_some(best.delta);
            prop_assert_eq!(found, cheapest_of_all(&planner, job, &Grid));
        }
    }
}

/// Cost of the cheapest possible plan. It tries every position for each delivery.
fn optimum(field: &Field, routes: &mut [Route], jobs: &[u32]) -> i64 {
    let Some((job, rest)) = jobs.split_first() else {
        let prices = (0_u32..).zip(&*routes).map(|(who, route)| field.price(who, route, &Grid));
        return prices.sum::<Option<i64>>().unwrap_or(i64::MAX);
    };
    let mut least = i64::MAX;
    for courier in 0..routes.len() {
        let old = routes[courier];
        for route in with_one_more(field, old, *job) {
            routes[courier] = route;
            least = least.min(optimum(field, routes, rest));
        }
        routes[courier] = old;
    }
    least
}

#[test]
fn small_plans_cost_at_most_2_percent_more_than_optimum() {
    let mut random = Random::new(7);
    let mut place = || PlaceId((random.below(900) * 10_000 + random.below(900)) as u32);
    let (mut ours, mut best, mut optimal) = (0, 0, 0);
    for _ in 0..60 {
        let counters = [place(), place()];
        let jobs: Vec<_> = (0..5_u8)
            .map(|n| job(n, counters[usize::from(n % 2)], place(), 5 + i64::from(n) * 3))
            .collect();
        let couriers = [courier(0, place()), courier(1, place())];
        let mut planner = planner();
        planner.sync(&snapshot(0, &jobs, &couriers), &Grid);
        planner.insert_open(&Grid);
        while planner.improve(&Grid, 1_000) {}
        let least = optimum(&planner.field, &mut [Route::default(); 2], &[0, 1, 2, 3, 4]);
        assert!(planner.cost() >= least, "cheaper than possible");
        optimal += usize::from(planner.cost() == least);
        (ours, best) = (ours + planner.cost(), best + least);
    }
    let above_permille = (ours - best) * 1_000 / best;
    assert!(optimal >= 45 && above_permille <= 20, "{optimal} of 60, {above_permille} permille");
}
