//! Turns a projected arrival into percentiles, by the errors of this node's earlier projections.

use crate::supply::{Load, MINUTE};
use domain::order::ASAP_WINDOW_MS;
use std::collections::VecDeque;

/// Number of errors that are remembered for each stage.
const ERRORS: usize = 200;
/// Shares of the orders that arrive before the early, likely, late and promised time.
const SHARES: [f64; 4] = [0.2, 0.5, 0.8, 0.9];
/// Errors at these shares until some are known, in units of the usual error.
const ASSUMED: [f64; 4] = [-0.8, 0.0, 0.95, 2.2];
/// Number of known errors that weigh as much as the assumed ones. It falls to 0 at [`ERRORS`].
const ASSUMED_COUNT: f64 = 25.0;
/// Usual error of a ride, and of a wait behind other orders, as shares of their time.
const RIDE_ERROR: f64 = 0.15;
const WAIT_ERROR: f64 = 0.25;
/// Usual error of the stops.
const STOP_ERROR_MS: f64 = 0.8 * MINUTE;
/// Usual error if no other courier can step in for one who declines or gets another order first.
const ONLY_COURIER_MS: f64 = 5.0 * MINUTE;
/// Usual delay from the same causes. It fades up to a wait of [`LONG_QUEUE_MS`], since later orders
/// also bring shared trips and shorter ways.
const SLIP_MS: f64 = 3.0 * MINUTE;
const LONG_QUEUE_MS: f64 = 60.0 * MINUTE;
/// Wait behind other orders from which an order counts as queued.
const QUEUED_MS: f64 = 5.0 * MINUTE;
/// Longest window that customers see, unless the late time would lie outside.
const WIDEST_MS: f64 = 20.0 * MINUTE;
/// Part of the longest window that lies before the likely time.
const LEAD_MS: f64 = 2.5 * MINUTE;

/// Situation of an order. Each has errors of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    Planned,
    Queued,
    Assigned,
    OnTheWay,
}

/// Arrival by the projection or by a courier's route.
#[derive(Clone, Copy, Debug)]
pub(super) struct ProjectedArrival {
    /// `None` if no courier is in sight, so that earlier errors say nothing.
    pub stage: Option<Stage>,
    pub door: f64,
    /// Usual error of `door`.
    pub error_ms: f64,
}

impl ProjectedArrival {
    /// Arrival of an order without a courier. `onward_ms` is its direct way from the counter to the
    /// customer, `wait_ms` all time that it loses, and `spare` the number of other free couriers.
    pub(super) fn planned(
        load: &Load,
        now: f64,
        [wait_ms, onward_ms]: [f64; 2],
        spare: usize,
    ) -> Self {
        let tempo = load.durations.tempo;
        let stage = if wait_ms > QUEUED_MS * tempo { Stage::Queued } else { Stage::Planned };
        let alone = tempo / (1.0 + spare as f64).sqrt();
        let slip_ms = SLIP_MS * alone * (1.0 - wait_ms / tempo / LONG_QUEUE_MS).max(0.0);
        let alone_ms = ONLY_COURIER_MS * alone;
        let error_ms = own_error_ms(load, onward_ms).hypot(WAIT_ERROR * wait_ms).hypot(alone_ms);
        Self {
            stage: Some(stage),
            door: load.ready.max(now) + wait_ms + slip_ms + onward_ms,
            error_ms,
        }
    }

    /// Arrival of an order on the route of its courier.
    pub(super) fn routed(load: &Load, now: f64, door: f64, is_in_bag: bool) -> Self {
        let stage = if is_in_bag { Stage::OnTheWay } else { Stage::Assigned };
        Self { stage: Some(stage), door, error_ms: own_error_ms(load, door - load.ready.max(now)) }
    }
}

fn own_error_ms(load: &Load, ride_ms: f64) -> f64 {
    load.ready_error_ms.hypot(RIDE_ERROR * ride_ms).hypot(STOP_ERROR_MS * load.durations.tempo)
}

/// Errors of earlier projections, by stage.
#[derive(Clone, Debug, Default)]
pub(super) struct Margins([StageErrors; 4]);

#[derive(Clone, Debug, Default)]
struct StageErrors {
    newest: VecDeque<f64>,
    sorted: Vec<f64>,
}

impl Margins {
    /// Adds the real arrival of a projected one.
    pub(super) fn learn(&mut self, projected: &ProjectedArrival, door: f64) {
        let Some(stage) = projected.stage else { return };
        let StageErrors { newest, sorted } = &mut self.0[stage as usize];
        let error = (door - projected.door) / projected.error_ms;
        newest.push_back(error);
        sorted.insert(sorted.partition_point(|it| *it < error), error);
        if newest.len() > ERRORS
            && let Some(oldest) = newest.pop_front()
        {
            sorted.remove(sorted.partition_point(|it| *it < oldest));
        }
    }

    /// Early, likely, late and promised moment of an arrival. None of them is before `now`.
    pub(super) fn around(&self, projected: &ProjectedArrival, now: f64) -> [f64; 4] {
        let known = projected.stage.map_or(&[][..], |stage| &self.0[stage as usize].sorted[..]);
        let count = known.len() as f64;
        let trust = count / (count + ASSUMED_COUNT * (1.0 - count / ERRORS as f64));
        std::array::from_fn(|it| {
            let learnt = known.get((count * SHARES[it]) as usize).unwrap_or(&0.0);
            let error = ASSUMED[it] + trust * (learnt - ASSUMED[it]);
            (projected.door + error * projected.error_ms).max(now)
        })
    }
}

/// Window that customers see until the food is on its way, for the result of [`Margins::around`].
pub(super) fn window([early, likely, late, promised]: [f64; 4], now: f64) -> [f64; 2] {
    let (shortest, start) = (ASAP_WINDOW_MS as f64, early.max(likely - LEAD_MS).floor());
    let to = promised.min(start + WIDEST_MS).max(late).floor();
    let from = early.clamp(to - WIDEST_MS, to - shortest).min(start).max(now).floor();
    [from, to.max(from + shortest)]
}
