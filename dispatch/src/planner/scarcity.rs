//! Puts a price on the time of couriers when there are too few of them.
//!
//! A plan knows only the orders that have been placed. In a rush, each minute that a courier works
//! also delays the orders that come next. With a price on that minute, plans have more bundles and
//! fewer empty rides, end nearer to the restaurants, and give long rides to couriers whose shift
//! ends. With enough couriers the price is zero, because it would only make customers wait.

use super::Planner;
use super::fleet::{Area, METRES_PER_SECOND};
use super::input::{PlaceId, Travel};

/// Seconds from now at which couriers on duty are counted, to decide whether they are scarce. Most
/// known deliveries are picked up by then.
const AHEAD_S: i32 = 1_200;
/// A busy courier still counts as available if they become free at most this many seconds after the
/// moment at which couriers are counted ([`AHEAD_S`]).
const BUSY_S: i32 = 600;
/// Number of deliveries per 100 couriers above which couriers are scarce, and the planner adds a
/// cost for their working time. The cost reaches its maximum at 100 deliveries more.
const SCARCE_FROM: i64 = 65;
/// In this many seconds before the last shift ends, the working time of couriers costs
/// [`CLOSING_FACTOR`] times as much, because an order that finds no courier then is never
/// delivered.
const CLOSING_S: i32 = 5_400;
const CLOSING_FACTOR: i64 = 3;
/// Maximum number of restaurants that are sampled to estimate a courier's way back to the next
/// pick-up.
const SAMPLE: usize = 12;

impl Planner {
    /// Sets the cost of a second of a courier's work from how scarce couriers are. Also estimates
    /// the travel time back to the restaurants from each place at which a route can end. The last
    /// shift ends at `closes`.
    pub(super) fn price_work(&mut self, closes: i32, travel: &impl Travel) {
        let then = self.now + AHEAD_S;
        let starts = self.field.starts.iter().zip(&self.open);
        let on_duty = starts.filter(|(start, open)| {
            **open && start.free <= then + BUSY_S && start.shift_end >= then
        });
        let coming = self
            .coming
            .iter()
            .filter(|shift| self.seconds(shift.from) <= then && self.seconds(shift.until) >= then);
        let load = self.jobs.len() as i64 * 100 / (on_duty.count() + coming.count()).max(1) as i64;
        let share = if self.expects_orders { (load - SCARCE_FROM).clamp(0, 100) } else { 0 };
        let share = if closes - self.now <= CLOSING_S { share * CLOSING_FACTOR } else { share };
        self.field.work_permille = self.field.weights.rush_work_permille * share / 100;
        if self.field.work_permille == 0 {
            return;
        }
        let area = |place: PlaceId| self.fleet.area(travel.position(place));
        let sample = self.jobs.iter().step_by(self.jobs.len().div_ceil(SAMPLE));
        let counters: Vec<Area> = sample.map(|job| area(job.pickup)).collect();
        let mut ways = Vec::new();
        // The next order will come from one of the nearer restaurants.
        let mut back = |place: PlaceId| {
            let from = area(place);
            ways.clear();
            ways.extend(counters.iter().map(|counter| from.metres_to(counter)));
            ways.sort_unstable();
            let nearer = &ways[..ways.len().div_ceil(2)];
            let metres = nearer.iter().sum::<i64>() / nearer.len() as i64;
            (metres / METRES_PER_SECOND).min(86_400) as i32
        };
        for load in &mut self.field.loads {
            load.back = back(load.drop);
        }
        for start in &mut self.field.starts {
            start.back = back(start.place);
        }
    }
}
