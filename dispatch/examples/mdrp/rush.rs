//! Plays the rush of a generated large city, and the same orders and couriers as five cities.

use crate::day::{self, DayConditions};
use crate::files::InstanceFiles;
use crate::instance::Instance;
use crate::report::quantile;
use crate::stopwatch::{Tick, spread};
use dispatch::simulation::DayResults;
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng, SeedableRng};

/// Number of districts, which lie side by side.
const DISTRICTS: u64 = 5;
/// Minutes in which orders come, and in which couriers work.
const ORDERS_FOR: u64 = 45;
const SHIFT: u64 = 100;
/// Orders of the whole rush for each restaurant, and for each courier.
const ORDERS_A_RESTAURANT: u64 = 11;
const ORDERS_A_COURIER: f64 = 1.5;
/// Area for each restaurant, in square metres.
const AREA_M2: u64 = 400_000;
/// Largest offset north or east from a restaurant to its customer, in metres.
const DOOR_M: u64 = 2_000;

/// Results of one or several cities.
#[derive(Debug, Default)]
pub struct RushFigures {
    /// Minutes from order to door of each delivered order.
    pub to_door: Vec<f64>,
    /// Minutes for which each ready order has waited for an offer.
    pub unoffered: Vec<f64>,
    pub undelivered: usize,
    /// Most orders between their placing and the door at one time, added up over the cities.
    peak: usize,
    ticks: Vec<Tick>,
}

/// Parses a number of orders a minute.
pub fn rate(text: &str) -> Result<u64, String> {
    let rate = text.parse().ok().filter(|rate| (5..=1_000).contains(rate));
    rate.ok_or("write the orders of a minute, from 5 to 1000".to_owned())
}

/// Plays the rush as one city and as five, and returns a table.
pub fn measure(orders_a_minute: u64, world: &DayConditions) -> Result<String, String> {
    let mut table = "cities  open orders  to door   p90  undelivered  unoffered > 1 min  longest  \
                     round in ms: p50   p99  worst\n"
        .to_owned();
    for (cities, figures) in [1, DISTRICTS].iter().zip(play(orders_a_minute, world)?) {
        let RushFigures { to_door, unoffered, undelivered, peak, ticks } = figures;
        let (mean, p90) =
            (to_door.iter().sum::<f64>() / to_door.len() as f64, quantile(&to_door, 0.9));
        let (late, longest) =
            (unoffered.iter().filter(|it| **it > 1.0).count(), quantile(&unoffered, 1.0));
        let [_, [p50, p99, worst]] = spread(&ticks);
        table += &format!(
            "{cities:>6} {peak:>12} {mean:>8.2} {p90:>5.0} {undelivered:>12} {late:>18} \
             {longest:>8.0} {p50:>17.0} {p99:>5.0} {worst:>6.0}\n"
        );
    }
    Ok(table)
}

/// Returns the figures of the whole city, and those of its districts as cities of their own.
pub fn play(orders_a_minute: u64, world: &DayConditions) -> Result<[RushFigures; 2], String> {
    let orders = orders_a_minute * ORDERS_FOR / DISTRICTS;
    let districts = Vec::from_iter((0..DISTRICTS).map(|it| district(it, orders, world.day.seed)));
    let whole = [InstanceFiles::merged(&districts)?];
    let mut both = [RushFigures::default(), RushFigures::default()];
    for (figures, cities) in both.iter_mut().zip([&whole[..], &districts]) {
        for files in cities {
            let files = if world.half { files.with_half_of_the_couriers()? } else { files.clone() };
            let instance = Instance::parse(&files)?;
            figures.add(&instance, day::play(&instance, world));
        }
    }
    Ok(both)
}

impl RushFigures {
    fn add(&mut self, instance: &Instance, (diary, ticks): (DayResults, Vec<Tick>)) {
        let orders = || instance.orders.iter().zip(&diary.delivered);
        for ((order, delivered), offered) in orders().zip(&diary.offered) {
            self.to_door.extend(delivered.map(|it| f64::from(it.door - order.placed)));
            self.undelivered += usize::from(delivered.is_none());
            self.unoffered.push(f64::from(offered.unwrap_or(SHIFT as i32) - order.ready).max(0.0));
        }
        let open_at = |now: i32| {
            let placed = orders().filter(|(order, _)| order.placed <= now);
            placed.filter(|(_, end)| end.is_none_or(|it| it.door > now)).count()
        };
        self.peak += (0..=ORDERS_FOR as i32).map(open_at).max().unwrap_or(0);
        self.ticks.extend(ticks);
    }
}

/// Generates a square district east of the one before. Its food takes 8 to 29 minutes.
fn district(number: u64, orders: u64, seed: u64) -> InstanceFiles {
    let mut random = Pcg64::seed_from_u64(seed * DISTRICTS + number);
    let mut below = |end: u64| random.next_u64() % end;
    let (mut files, count) = (InstanceFiles::without_rows(), orders.div_ceil(ORDERS_A_RESTAURANT));
    let side = (count * AREA_M2).isqrt();
    let (west, mut kitchens) = (DOOR_M + number * side, Vec::new());
    for id in 0..count {
        let (x, y) = (west + below(side), DOOR_M + below(side));
        files.texts[0] += &format!("r{id}\t{x}\t{y}\n");
        kitchens.push((x, y, 8 + below(13)));
    }
    for id in 0..orders {
        let (kitchen, placed) = (below(count), below(ORDERS_FOR));
        let (x, y, cooks) = kitchens[kitchen as usize];
        let [x, y] = [x, y].map(|at| at + below(2 * DOOR_M) - DOOR_M);
        let ready = placed + cooks + below(10);
        files.texts[1] += &format!("o{id}\t{x}\t{y}\t{placed}\tr{kitchen}\t{ready}\n");
    }
    for id in 0..(orders as f64 / ORDERS_A_COURIER) as u64 {
        let (x, y) = (west + below(side), DOOR_M + below(side));
        files.texts[2] += &format!("c{id}\t{x}\t{y}\t0\t{SHIFT}\n");
    }
    files.texts[3] += "320\t4\t4\t40\t90\t10\t15\n";
    files
}
