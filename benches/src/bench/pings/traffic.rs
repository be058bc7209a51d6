//! Positions that simulated couriers send, and the times at which they send them. fd and Redis get
//! the same positions at the same pace.

use std::ops::Range;
use std::time::{Duration, Instant};

use anyhow::{Result, bail};
use api::pings::BATCH_POSITIONS;
use api::wire::Point;
use domain::position::Position;

use crate::random::Random;
use crate::world::travel;

/// Speed of a courier in metres per second.
pub(super) const SPEED_MPS: f32 = 5.0;
/// Number of positions after which a courier is back at the start.
pub(super) const STEPS: u64 = 16;
/// Number of batches that a fleet sends before it waits for the first answer.
pub(super) const BATCHES_IN_FLIGHT: usize = 2;
/// Largest distance of a courier from the centre, in metres.
const WITHIN_M: f64 = 3_000.0;
/// Units of 1e-7 degrees of latitude in one metre.
const METRE_E7: f64 = 89.8;
/// Distance between two positions of a courier in batches, in 1e-7 degrees. It is short, because
/// each courier has many positions a second, but Redis still sees a change: it rounds to 26.
const BATCH_STEP_E7: i32 = 30;
/// Pause of the sender when nothing is due.
const TICK: Duration = Duration::from_millis(1);
/// Number of messages after which the sender lets other tasks run.
const BURST: u64 = 64;
/// Longest delay that the sender makes up for, in seconds. Older messages are never sent.
const CATCH_UP_S: f64 = 0.1;

/// Routes of all couriers. Each rides north and back again, from a random place in the city.
#[derive(Clone, Debug)]
pub(super) struct Routes {
    starts: Vec<Position>,
}

/// Distance from the start after `step` steps, on a route that turns back after half of `steps`.
pub(super) fn there_and_back(step: u64, steps: u64) -> i32 {
    let step = step % steps;
    step.min(steps - step) as i32
}

/// Length of a step in 1e-7 degrees, for a courier with this number of positions per second.
pub(super) fn step_e7(per_second: f64) -> i32 {
    (f64::from(SPEED_MPS) * METRE_E7 / per_second) as i32
}

impl Routes {
    /// Places the couriers around the centre, at the same places in each run.
    pub(super) fn around(centre: Point, couriers: usize) -> Self {
        let mut random = Random::new(4);
        let start = |_| {
            let Point { lat, lng } = travel::near(centre, WITHIN_M, &mut random);
            Position { lat_e7: (lat * 1e7) as i32, lng_e7: (lng * 1e7) as i32 }
        };
        Self { starts: (0..couriers).map(start).collect() }
    }

    /// First position of a courier.
    pub(super) fn start(&self, courier: usize) -> Position {
        self.starts[courier]
    }

    /// Position of a courier after `step` steps of `step_e7` each.
    pub(super) fn position(&self, courier: usize, step: u64, step_e7: i32) -> Position {
        let start = self.start(courier);
        Position { lat_e7: start.lat_e7 + there_and_back(step, STEPS) * step_e7, ..start }
    }

    /// Returns full batches that a fleet with these couriers can send in an endless loop. Each
    /// entry is the number of a courier with the next position.
    pub(super) fn batches(&self, fleet: Range<usize>) -> Vec<Vec<(usize, Position)>> {
        let count = (fleet.len() * STEPS as usize / BATCH_POSITIONS).max(1);
        let entry = |number: usize| {
            let (courier, step) = (fleet.start + number % fleet.len(), number / fleet.len());
            (courier, self.position(courier, step as u64, BATCH_STEP_E7))
        };
        let numbers = |batch: usize| batch * BATCH_POSITIONS..(batch + 1) * BATCH_POSITIONS;
        (0..count).map(|batch| numbers(batch).map(&entry).collect()).collect()
    }
}

/// Divides the numbers of the couriers into at most `fleets` ranges of nearly equal size.
pub(super) fn fleets_of(couriers: usize, fleets: usize) -> impl Iterator<Item = Range<usize>> {
    let ranges = (0..fleets).map(move |n| n * couriers / fleets..(n + 1) * couriers / fleets);
    ranges.filter(|range| !range.is_empty())
}

/// Calls `send` for one connection after the other, `per_second` times a second in total, until it
/// fails. Its arguments are the number of the connection and the number of that connection's turn.
pub(super) async fn paced(
    connections: usize,
    per_second: f64,
    mut send: impl FnMut(usize, u64) -> Result<()>,
) -> Result<()> {
    let start = Instant::now();
    let (mut sent, mut passed) = (0_u64, 0_u64);
    loop {
        let due = (start.elapsed().as_secs_f64() * per_second) as u64;
        passed = passed.max(due.saturating_sub(BURST + (per_second * CATCH_UP_S) as u64));
        for _ in 0..(due - passed).min(BURST) {
            send((sent % connections as u64) as usize, sent / connections as u64)?;
            (sent, passed) = (sent + 1, passed + 1);
        }
        match passed < due {
            true => tokio::task::yield_now().await,
            false => tokio::time::sleep(TICK).await,
        }
    }
}

/// Runs an endless sender for as long as `work` takes, and returns the result of `work`.
///
/// # Errors
/// One of the two fails.
pub(in crate::bench) async fn while_sending<T>(
    sender: impl Future<Output = Result<()>>,
    work: impl Future<Output = Result<T>>,
) -> Result<T> {
    tokio::select! {
        done = work => done,
        ended = sender => {
            ended?;
            bail!("the sender of positions has ended early")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_position_in_repeated_batches_is_a_short_step_from_the_previous_one() {
        let routes = Routes::around(Point { lat: 43.55, lng: -5.92 }, 800);
        let batches = routes.batches(100..800);
        assert!(batches.iter().all(|batch| batch.len() == BATCH_POSITIONS));
        let mut last = std::collections::BTreeMap::new();
        for (courier, position) in batches.iter().chain(&batches).flatten() {
            if let Some(before) = last.insert(*courier, position.lat_e7) {
                let step = (position.lat_e7 - before).abs();
                assert!((BATCH_STEP_E7..=2 * BATCH_STEP_E7).contains(&step), "{courier}: {step}");
            }
        }
        assert!(last.keys().copied().eq(100..800));
    }

    #[test]
    fn each_courier_belongs_to_one_fleet_and_no_fleet_is_empty() {
        assert_eq!(fleets_of(10, 4).collect::<Vec<_>>(), [0..2, 2..5, 5..7, 7..10]);
        assert_eq!(fleets_of(2, 4).collect::<Vec<_>>(), [0..1, 1..2]);
    }

    #[tokio::test]
    async fn paced_sender_gives_each_connection_one_turn_before_the_next_round() {
        let mut turns = Vec::new();
        let ended = paced(2, 1_000.0, |connection, turn| {
            turns.push((connection, turn));
            anyhow::ensure!(turns.len() < 5, "enough");
            Ok(())
        });
        assert!(ended.await.is_err());
        assert_eq!(turns, [(0, 0), (1, 0), (0, 1), (1, 1), (0, 2)]);
    }
}
