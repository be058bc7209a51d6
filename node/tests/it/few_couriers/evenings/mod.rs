//! Plays seeded evenings with 1 to 5 unreliable couriers through real nodes, in a new city each.
//! Nobody works at the desk. `FD_EVENINGS=6..26` plays other seeds, and lists each order.

mod courier;
mod figures;
mod orders;
mod replays;

use super::town::{Place, Town, away};
use crate::city::CitySetup;
use courier::UnreliableCourier;
use figures::Figures;
use orders::EveningOrder;
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng, SeedableRng};
use std::ops::Range;

const STEP_S: i64 = 15;
/// Time by which each order of an evening must have ended.
const CLOSING_S: i64 = 6 * 3_600;
/// Longest time for which ready food may have neither an offer nor a task while a courier is free.
const STRANDED_S: i64 = 180;
/// Shortest time between two killed leaders.
const KILL_EVERY_S: i64 = 12 * 60;

/// Seeded random numbers.
struct Dice(Pcg64);

impl Dice {
    /// Creates independent numbers, so that one person's choices do not change another's.
    fn split(&mut self) -> Self {
        Self(Pcg64::seed_from_u64(self.0.next_u64()))
    }

    fn between(&mut self, least: f64, most: f64) -> f64 {
        least + (most - least) * f64::from(self.0.next_u32()) / 2f64.powi(32)
    }

    fn seconds(&mut self, range: Range<i64>) -> i64 {
        self.between(range.start as f64, range.end as f64) as i64
    }

    fn chance(&mut self, share: f64) -> bool {
        self.between(0.0, 1.0) < share
    }

    /// Chooses a place within these metres of the town's centre.
    fn place(&mut self, radius_m: f64) -> Place {
        let (east, north) = self.between(0.0, std::f64::consts::TAU).sin_cos();
        let metres = radius_m * self.between(0.0, 1.0).sqrt();
        away(east * metres, north * metres)
    }
}

struct Evening {
    seed: u64,
    town: Town,
    couriers: Vec<UnreliableCourier>,
    orders: Vec<EveningOrder>,
    /// Seconds since the opening.
    now_s: i64,
    /// Last log entry that the couriers have seen.
    seen_index: u64,
}

impl Evening {
    /// Opens a town whose customers order for `open_s`. Seeds 1 to 5 have as many couriers, and so on.
    async fn open(seed: u64, nodes: usize, open_s: i64) -> Self {
        let town = Town::open(CitySetup::default(), nodes).await;
        let mut dice = Dice(Pcg64::seed_from_u64(seed));
        let (count, mut couriers) = ((seed + 4) % 5 + 1, Vec::new());
        for _ in 0..count {
            couriers.push(UnreliableCourier::hire(&town, dice.split()).await);
        }
        // One leaves without notice. In a town of one or two, they come back.
        let leaves_s = dice.seconds(open_s / 3..open_s);
        let absent_s = if count > 2 { CLOSING_S } else { dice.seconds(300..900) };
        couriers[0].absence_s = leaves_s..leaves_s + absent_s;
        let an_hour = count as f64 * dice.between(1.8, 3.0);
        let orders = orders::draw(&town, &mut dice, an_hour, open_s).await;
        Self { seed, town, couriers, orders, now_s: 0, seen_index: 0 }
    }

    /// Moves the clock, and checks what everybody sees then. Returns false after the last order.
    async fn step(&mut self) -> bool {
        self.now_s += STEP_S;
        self.town.short_step(STEP_S).await;
        if self.town.city.applied() > self.seen_index {
            self.town.run_tasks().await;
            self.seen_index = self.town.city.applied();
            for courier in &mut self.couriers {
                courier.look(&self.town).await;
            }
        }
        let when = format!("seed {}, second {}", self.seed, self.now_s);
        let has_free = self.couriers.iter().any(|courier| courier.is_free(self.now_s));
        for order in self.orders.iter_mut().filter(|order| order.is_open()) {
            let id = &order.id;
            assert!(self.now_s < CLOSING_S, "{when}: {}", self.town.status(id).await);
            let holders = self.couriers.iter().filter(|it| it.has("deliveries", id)).count();
            assert!(holders <= 1, "{when}: {holders} couriers hold {id}");
            let is_offered = self.couriers.iter().any(|it| it.has("offers", id));
            let waits = order.is_ready() && has_free && holders == 0 && !is_offered;
            let is_stranded = waits && self.town.task(id).await.is_none();
            order.stranded_s = if is_stranded { order.stranded_s + STEP_S } else { 0 };
            order.longest_stranded_s = order.longest_stranded_s.max(order.stranded_s);
            if order.stranded_s > STRANDED_S {
                let plans = self.town.desk().get("/v1/admin/plans").await.text();
                panic!("{when}: {id} is stranded; {plans}");
            }
        }
        !self.orders.iter().all(EveningOrder::has_ended)
    }

    async fn act(&mut self) {
        for order in &mut self.orders {
            order.act(&self.town, self.now_s).await;
        }
        for courier in &mut self.couriers {
            courier.act(&self.town, &mut self.orders, self.now_s).await;
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn no_delivery_is_stranded_and_promises_hold() {
    let chosen = std::env::var("FD_EVENINGS").ok();
    let (first, end) = chosen.as_deref().unwrap_or("1..6").split_once("..").expect("FIRST..END");
    let mut all = Vec::new();
    for seed in first.parse().unwrap()..end.parse().unwrap() {
        let mut evening = Evening::open(seed, 1, 150 * 60).await;
        while evening.step().await {
            evening.act().await;
        }
        if chosen.is_some() {
            evening.orders.iter().for_each(|order| eprintln!("  {order}"));
        }
        let couriers = evening.couriers.len();
        eprintln!("seed {seed}, {couriers} couriers: {}", Figures::of(&evening.orders));
        all.extend(evening.orders);
        evening.town.city.end().await;
    }
    let figures = Figures::of(&all);
    eprintln!("all: {figures}");
    // Runs of a seed differ a little, and one courier alone may not get through a rush.
    assert!(figures.cancelled * 50 <= all.len(), "{figures}");
    assert!(figures.in_time >= 0.8 && figures.median_width <= 20.0, "{figures}");
    assert!(figures.error < figures.constant_error, "{figures}");
}

#[tokio::test(flavor = "multi_thread")]
async fn no_delivery_has_two_holders_when_leaders_are_killed_during_offers() {
    let mut evening = Evening::open(4, 3, 45 * 60).await;
    evening.couriers.iter_mut().for_each(|courier| courier.takes_waiting = true);
    let mut kills = 0;
    while evening.step().await {
        let is_due = kills < 3 && evening.now_s > kills * KILL_EVERY_S;
        if is_due && evening.couriers.iter().any(UnreliableCourier::is_asked) {
            let leader = evening.town.city.leader().await;
            evening.town.city.kill_node(leader).await;
            evening.town.city.leader().await;
            evening.act().await;
            evening.town.city.start_node(leader).await;
            kills += 1;
        } else {
            evening.act().await;
        }
    }
    assert!(kills >= 2, "only {kills} leaders were killed");
    assert_eq!(Figures::of(&evening.orders).cancelled, 0);
    evening.town.city.end().await;
}
