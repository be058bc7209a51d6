//! Keeps deliveries from being stranded before the pick-up, with either method of dispatch. Frees
//! couriers and food, ends pauses, and alerts operators. Works from feature level 3 on.

use super::CAUGHT_UP_WITHIN;
use super::candidates::Candidates;
use super::holders::{Approach, Holder};
use super::late_kitchens::Relief;
use super::planning::propose;
use super::roster::all_working;
use crate::LeaderContext;
use crate::time::JumpWatch;
use dispatch::fleet::RoundDeliveries;
use domain::Unreadable;
use domain::delivery::{Delivery, DeliveryPairing, DispatchCommand, PassReason};
use domain::ids::CourierId;
use domain::time::{MINUTE_MS, SECOND_MS, Timestamp};
use domain::{Command, Cursor, Event, Level, Rule};
use futures_util::future::join_all;
use node_process::ticks::Ticks;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use storage::{CityView, Error};
use tokio_util::sync::CancellationToken;

/// Pause between two rounds.
const EVERY: Duration = Duration::from_secs(3);
/// Time that phones get to reach a new leader before it concludes anything from their silence.
const WARM_UP_MS: i64 = 30 * SECOND_MS;
/// Most commands of each of the three kinds in one round.
const COMMANDS: usize = 32;
/// Most pages of events in one round, and the events on each.
const PAGES: (usize, usize) = (200, 500);
/// Time before the food is ready from which operators are told that there is no courier.
const ALERT_AHEAD_MS: i64 = 30 * MINUTE_MS;
/// Time for which the start of a shift ends the courier's pauses.
const NEW_SHIFT_MS: i64 = 10 * MINUTE_MS;

/// Memory from one round to the next. A new leader begins without it.
#[derive(Debug, Default)]
struct DeliveryWatch {
    /// Start of this node's leadership.
    began: Timestamp,
    /// Last event that was read. `None` if the couriers must be read anew.
    cursor: Option<Cursor>,
    /// Couriers who may have something to pick up.
    holders: BTreeMap<CourierId, Approach>,
    /// Starts of recent shifts.
    shifts: BTreeMap<CourierId, Timestamp>,
}

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    stop.run_until_cancelled(desk.city.read_barrier(CAUGHT_UP_WITHIN)).await;
    let fresh = || DeliveryWatch { began: desk.clock.now(), ..DeliveryWatch::default() };
    let (mut watch, mut pacer) = (fresh(), desk.clock.pacer());
    let mut ticks = Ticks::from_now(EVERY, desk.city.applied_watch());
    let mut jump = JumpWatch::default();
    while stop.run_until_cancelled(pacer.wait(ticks.next(true))).await.is_some() {
        let time = jump.look(&desk);
        if jump.is_recent(&time) {
            // Every courier would seem silent, and every kitchen late.
            watch = fresh();
            continue;
        }
        let context = desk.clone();
        let round = tokio::task::spawn_blocking(move || (watch.round(&context), watch));
        let due;
        (due, watch) = round.await.unwrap_or_else(|panic| (Err(Unreadable(panic.into())), fresh()));
        match due {
            Ok(due) => {
                let commands = due.into_iter().map(|it| Command::Dispatch(Box::new(it)));
                join_all(commands.map(|command| propose(&desk, command))).await;
            }
            Err(error) => tracing::error!(%error, "deliveries cannot be watched"),
        }
    }
}

impl DeliveryWatch {
    /// Returns the commands that are due.
    fn round(&mut self, desk: &LeaderContext) -> Result<Vec<DispatchCommand>, Unreadable> {
        let applied = desk.city.applied();
        let view = desk.reader.view();
        if !Level::of(&view)?.has(Rule::StrandedDeliveries) {
            return Ok(Vec::new());
        }
        let city = Candidates::new(desk, &view)?;
        let due = self.catch_up(&view, applied).and_then(|()| self.due(&city));
        due.map_err(|error| Unreadable(error.into()))
    }

    /// Learns from the feed who has accepted a delivery or started a shift. The view has all
    /// entries up to `applied`.
    fn catch_up(&mut self, view: &CityView, applied: u64) -> Result<(), Error> {
        let oldest = view.feed_oldest()?;
        let Some(mut cursor) = self.cursor.filter(|cursor| *cursor >= oldest) else {
            for id in all_working(view)? {
                self.holders.entry(id).or_default();
            }
            self.cursor = Some(Cursor::after_entry(applied));
            return Ok(());
        };
        for _ in 0..PAGES.0 {
            let page = view.feed(cursor, PAGES.1)?;
            if page.events.is_empty() {
                break;
            }
            for told in &page.events {
                if let Event::DeliveryAssigned { courier_id, .. } = told.event {
                    self.holders.entry(courier_id).or_default();
                } else if let Event::CourierWentOnline { courier_id } = told.event {
                    self.shifts.insert(courier_id, told.at);
                }
            }
            cursor = page.next;
        }
        self.cursor = Some(cursor);
        Ok(())
    }

    fn due(&mut self, city: &Candidates<'_>) -> Result<Vec<DispatchCommand>, Error> {
        self.shifts.retain(|_, at| city.now.ms_since(*at) < NEW_SHIFT_MS);
        let first = |most| city.desk.reader.open_deliveries(most);
        let open = RoundDeliveries::choose(city.now, first)?.open;
        let mut due = self.ended_pauses(city.view, &open)?;
        if !self.holders.is_empty() {
            due.extend(self.of_holders(city, &open)?);
        }
        if city.now.ms_since(self.began) >= WARM_UP_MS {
            let missing = open.iter().filter(|it| {
                let is_due = it.fence > 0 || it.ready_at.ms_since(city.now) <= ALERT_AHEAD_MS;
                is_due && it.missing_at.is_some() && !city.has_unasked(it)
            });
            due.extend(
                missing.take(COMMANDS).map(|it| DispatchCommand::ReportMissing(it.order_id)),
            );
        }
        Ok(due)
    }

    /// Ends the pauses of couriers in a new shift, and those from before feature level 3, which
    /// have no end.
    fn ended_pauses(
        &self,
        view: &CityView,
        open: &[Arc<Delivery>],
    ) -> Result<Vec<DispatchCommand>, Error> {
        let paused = open.iter().flat_map(|it| it.declined_by.iter().map(move |id| (it, *id)));
        let ended = paused.filter(|(delivery, id)| {
            delivery.pass_of(*id).is_none_or(|pass| {
                let is_new = self.shifts.get(id).is_some_and(|began| *began > pass.at);
                is_new && pass.reason != PassReason::Removed
            })
        });
        let mut due = Vec::new();
        for (delivery, id) in ended.take(COMMANDS) {
            let pairing = view.courier(id)?.map(|courier| DeliveryPairing::of(delivery, &courier));
            due.extend(pairing.map(DispatchCommand::AskAgain));
        }
        Ok(due)
    }

    /// Returns at most one command for each courier, since it changes their record.
    fn of_holders(
        &mut self,
        city: &Candidates<'_>,
        open: &[Arc<Delivery>],
    ) -> Result<Vec<DispatchCommand>, Error> {
        let (timing, led_ms) = (city.desk.plans.timing(), city.now.ms_since(self.began));
        let mut relief = Relief::new(city, &timing, open)?;
        let (mut due, mut done) = (Vec::new(), Vec::new());
        for (id, approach) in &mut self.holders {
            let Some(holder) = Holder::read(city, *id)? else {
                done.push(*id);
                continue;
            };
            let lost = holder.judge(city, &timing, approach, led_ms);
            let freed = lost.filter(|_| led_ms >= WARM_UP_MS).or_else(|| relief.free(&holder));
            due.extend(freed.or_else(|| holder.extension(city.now)));
            if due.len() >= COMMANDS {
                break;
            }
        }
        for id in done {
            self.holders.remove(&id);
        }
        Ok(due)
    }
}
