//! The task of each node that keeps the tracked couriers in line with the database, deletes the
//! positions of couriers who do not work, and proposes arrivals, trails and quarantines.
//!
//! A proposal is never tracked. If it has had no effect some seconds later, it is made again.

use super::geofence::Geofence;
use super::leg::{self, Leg, Stage};
use super::spoofing::Device;
use super::{Chore, Duty, PROPOSE_AGAIN_MS, STALE_POSITION_MS, TrackedCourier, Tracking, trail};
use domain::courier::Courier;
use domain::decision::next_quarantine;
use domain::delivery::{Delivery, DeliveryState};
use domain::ids::{CourierId, DeliveryId, OrderId};
use domain::time::{MINUTE_MS, SECOND_MS, Timestamp};
use domain::tracking::{ArrivalPlace, SetQuarantine, StoreTrail, TrackingCommand};
use domain::{Actor, Command, Proposal, Rule};
use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use node_people::vault::Vault;
use node_process::clock::{self, Clock};
use node_process::memory::budget;
use node_process::metrics::Metrics;
use node_process::ticks::Ticks;
use raft::CityHandle;
use std::collections::{BTreeSet, HashMap, HashSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;
use storage::{CityView, Error, Reader};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

/// Interval of the work that is due at a time.
const TICK: Duration = Duration::from_secs(1);
/// Number of couriers that are read before other tasks get their turn.
const COURIERS_AT_ONCE: usize = 128;
/// Time for which the position of a courier who does not work stays in memory, unseen. This node
/// may hear of a new shift after its first position.
const OFF_SHIFT_KEPT: Duration = Duration::from_secs(30);
/// Maximum number of positions that are deleted in one tick.
const FORGOTTEN_AT_ONCE: usize = 4_096;
/// Time after the end of an order in which a phone can still send positions for the trail. Then
/// the node that has received them stores the trail, and after twice this time the leader.
const TRAIL_OPEN_MS: i64 = MINUTE_MS;
/// Time after the end of an order at which a node forgets its door, and a trail that is not stored.
const ENDED_KEPT_MS: i64 = 10 * MINUTE_MS;
/// Maximum number of trails in memory: 256 MiB of them. The oldest ones are given up.
const TRAILS: usize = (256 << 20) / trail::MEMORY_BYTES;
/// Interval at which the quarantine of a suspected courier is checked.
const QUARANTINE_EVERY_MS: i64 = 2 * SECOND_MS;
/// Maximum number of commands that wait to be proposed, and of those that wait for their result.
const WAITING_COMMANDS: usize = 8_192;
const PROPOSED_AT_ONCE: usize = 64;
/// Timeout for the result of a command.
const VERDICT_WITHIN: Duration = Duration::from_secs(5);

/// Background task of [`Tracking`].
#[derive(Debug)]
pub struct TrackingKeeper {
    tracking: Tracking,
    city: CityHandle,
    reader: Reader,
    vault: Vault,
    clock: Clock,
    metrics: Metrics,
    /// Couriers to read now.
    changed: BTreeSet<CourierId>,
    /// Couriers to read later, by the city's time, and that time for each of them.
    agenda: BTreeSet<(Timestamp, CourierId)>,
    planned: HashMap<CourierId, Timestamp>,
    /// Couriers who do not work, with the time at which their position is deleted.
    off_shift: VecDeque<(Instant, CourierId)>,
    /// Courier of each order that has a leg.
    carriers: HashMap<OrderId, CourierId>,
    /// Legs that have a trail, oldest first.
    trails: BTreeSet<(Timestamp, CourierId, OrderId)>,
    /// Working couriers whose positions seem faked.
    suspected: HashSet<CourierId>,
    /// Start of the last shift of each courier, by the clock of positions.
    shifts: HashMap<CourierId, Timestamp>,
    commands: VecDeque<TrackingCommand>,
}

/// Stored facts about a delivery that a courier has or has finished.
struct DeliveryFacts {
    delivery: Arc<Delivery>,
    ended_at: Option<Timestamp>,
    /// True if the trail is stored, or belongs to a person who was erased.
    is_trail_settled: bool,
}

impl TrackingKeeper {
    pub fn of(
        tracking: &Tracking,
        city: &CityHandle,
        reader: &Reader,
        vault: &Vault,
        clock: &Clock,
        metrics: &Metrics,
    ) -> Self {
        Self {
            tracking: tracking.clone(),
            city: city.clone(),
            reader: reader.clone(),
            vault: vault.clone(),
            clock: clock.clone(),
            metrics: metrics.clone(),
            changed: BTreeSet::new(),
            agenda: BTreeSet::new(),
            planned: HashMap::new(),
            off_shift: VecDeque::new(),
            carriers: HashMap::new(),
            trails: BTreeSet::new(),
            suspected: HashSet::new(),
            shifts: HashMap::new(),
            commands: VecDeque::new(),
        }
    }

    /// Works until `stop`.
    pub async fn run(mut self, stop: CancellationToken) {
        let shared = Arc::clone(&self.tracking.shared);
        let mut proposals = FuturesUnordered::new();
        let mut ticks = Ticks::from_now(TICK, self.city.applied_watch());
        loop {
            let is_idle =
                self.agenda.is_empty() && self.off_shift.is_empty() && self.trails.is_empty();
            tokio::select! {
                () = stop.cancelled() => return,
                () = shared.has_chores.notified() => self.take_chores(),
                () = ticks.next(!is_idle) => self.tick(),
                Some(()) = proposals.next() => {}
                () = tokio::task::yield_now(), if !self.changed.is_empty() => {}
            }
            if let Err(error) = self.read_changed() {
                tracing::error!(%error, "a tracked courier cannot be read");
            }
            while proposals.len() < PROPOSED_AT_ONCE
                && let Some(command) = self.commands.pop_front()
            {
                if self.may_propose().unwrap_or(false) {
                    proposals.push(propose(self.city.clone(), self.metrics.clone(), command));
                }
            }
        }
    }

    fn take_chores(&mut self) {
        let chores = std::mem::take(&mut *self.tracking.shared.chores.lock());
        for chore in chores {
            match chore {
                Chore::Courier(id) => self.changed.extend([id]),
                Chore::Order(id) => self.changed.extend(self.carriers.get(&id)),
                Chore::Everybody => self.changed.extend(self.tracking.shared.numbers.read().keys()),
                Chore::ShiftBegan(id, at) => {
                    let ago_ms = self.clock.now().ms_since(at).max(0);
                    let began = at.min(clock::now().plus_ms(-ago_ms));
                    // Tracker apps report whole seconds.
                    self.shifts.insert(id, began.plus_ms(-(began.0 % SECOND_MS)));
                    self.changed.insert(id);
                }
                Chore::OffShift(id) => self.forget_later(id),
                Chore::Arrival(wish) => self.ask(TrackingCommand::Arrive(wish)),
            }
        }
    }

    fn tick(&mut self) {
        let now = self.clock.now();
        while let Some(&(_, id)) = self.agenda.first().filter(|(at, _)| *at <= now) {
            self.plan(id, None);
            self.changed.insert(id);
        }
        let due = self.off_shift.partition_point(|(at, _)| *at <= Instant::now());
        for (_, id) in self.off_shift.drain(..due.min(FORGOTTEN_AT_ONCE)) {
            let Some(mut courier) = self.tracking.entry_of(id).map(|it| it.lock()) else {
                continue;
            };
            if courier.duty == Duty::OffWithPosition {
                forget(&self.tracking, id, &mut courier);
            }
        }
        while self.trails.len() > budget().scaled(TRAILS)
            && let Some((_, id, order_id)) = self.trails.pop_first()
            && let Some(entry) = self.tracking.entry_of(id)
        {
            if let Some(leg) = entry.lock().legs.iter_mut().find(|leg| leg.order_id == order_id) {
                leg.trail = None;
            }
        }
        self.metrics.tracked(self.trails.len(), self.suspected.len());
    }

    fn read_changed(&mut self) -> Result<(), Error> {
        if self.changed.is_empty() {
            return Ok(());
        }
        let (view, tracking) = (self.reader.view(), self.tracking.clone());
        for _ in 0..COURIERS_AT_ONCE {
            let Some(id) = self.changed.pop_first() else { break };
            let Some(entry) = tracking.entry_of(id) else { continue };
            // Only this task adds and removes legs, so the database can be read without the lock.
            let known: Vec<_> = entry.lock().legs.iter().map(|leg| leg.order_id).collect();
            let record = view.courier(id)?;
            let deliveries = match &record {
                Some(record) => deliveries_of(&view, record, &known)?,
                None => Vec::new(),
            };
            self.update(id, &mut entry.lock(), record.as_deref(), &deliveries);
        }
        Ok(())
    }

    /// Brings a courier's entry up to date, and plans when to look at the courier again.
    fn update(
        &mut self,
        id: CourierId,
        courier: &mut TrackedCourier,
        record: Option<&Courier>,
        deliveries: &[DeliveryFacts],
    ) {
        courier.shift_began = self.shifts.get(&id).copied();
        if self
            .tracking
            .newest_fix(id, clock::now())
            .is_some_and(|it| courier.is_before_shift(it.at))
        {
            self.tracking.shared.couriers.forget(id);
            courier.suspicion.forget_position();
        }
        for leg in &courier.legs {
            self.trails.remove(&(leg.began_at, id, leg.order_id));
            if self.carriers.get(&leg.order_id) == Some(&id) {
                self.carriers.remove(&leg.order_id);
            }
        }
        update_legs(&self.tracking, id, &mut courier.legs, deliveries);
        let (now, mut next_looks) = (self.clock.now(), Vec::new());
        if let Some(record) = record {
            courier.legs.retain_mut(|leg| {
                let facts = deliveries.iter().find(|it| it.delivery.order_id == leg.order_id);
                let Some(ended_at) = facts.and_then(|facts| facts.ended_at) else { return true };
                let next_look = self.finish(record, leg, ended_at, now);
                next_looks.extend(next_look);
                next_look.is_some()
            });
            next_looks.extend(self.judge(record, courier, now));
        }
        for leg in &courier.legs {
            self.trails.extend(leg.trail.as_ref().map(|_| (leg.began_at, id, leg.order_id)));
            self.carriers.insert(leg.order_id, id);
        }
        match (record.is_some_and(Courier::is_working), courier.duty) {
            (true, _) => courier.duty = Duty::Working,
            (false, Duty::Working) => forget(&self.tracking, id, courier),
            (false, Duty::Unknown) => {
                courier.duty = Duty::OffWithPosition;
                self.forget_later(id);
            }
            (false, Duty::Unseen | Duty::Off | Duty::OffWithPosition) => {}
        }
        self.plan(id, next_looks.into_iter().min());
    }

    /// Stores the trail of an ended order when it is this node's turn. Returns when to look at the
    /// leg again, or `None` if the leg is no longer needed.
    fn finish(
        &mut self,
        record: &Courier,
        leg: &mut Leg,
        ended_at: Timestamp,
        now: Timestamp,
    ) -> Option<Timestamp> {
        let kept_until = Some(ended_at.plus_ms(ENDED_KEPT_MS)).filter(|until| now < *until)?;
        let waited_ms = now.ms_since(ended_at);
        if waited_ms < TRAIL_OPEN_MS {
            return Some(ended_at.plus_ms(TRAIL_OPEN_MS));
        }
        let points = leg.trail.as_ref().map(trail::LiveTrail::points);
        let Some(points) = points.filter(|points| points.len() > 1) else {
            leg.trail = None;
            return (!leg.has_left_door).then_some(kept_until);
        };
        let has_turn = leg.is_direct || (waited_ms >= 2 * TRAIL_OPEN_MS && self.leads());
        // Encrypting fails while the courier's key has not reached this node.
        if has_turn
            && leg.proposed_at.is_none_or(|at| now.ms_since(at) >= PROPOSE_AGAIN_MS)
            && let Ok(points) = self.vault.seal_bytes(record.account_id, &trail::encode(points))
        {
            leg.proposed_at = Some(now);
            let wish = StoreTrail { order_id: leg.order_id, courier_id: record.id, points };
            self.ask(TrackingCommand::StoreTrail(wish));
        }
        Some(now.plus_ms(PROPOSE_AGAIN_MS))
    }

    /// Reports a suspected courier, and on the leader begins or ends the quarantine. Returns when
    /// to look at the courier again, or `None` if no quarantine can be due.
    fn judge(
        &mut self,
        record: &Courier,
        courier: &mut TrackedCourier,
        now: Timestamp,
    ) -> Option<Timestamp> {
        if record.quarantined && !courier.is_quarantined {
            courier.suspicion.adopt();
        }
        courier.is_quarantined = record.quarantined;
        let (courier_id, score) = (record.id, courier.suspicion.score());
        let is_suspected = courier.suspicion.is_suspected();
        if !(is_suspected && record.is_working()) {
            self.suspected.remove(&courier_id);
        } else if self.suspected.insert(courier_id) {
            tracing::info!(%courier_id, score, "the positions of a courier seem faked");
        }
        let quarantined = is_suspected && self.tracking.shared.settings.quarantine;
        if quarantined == record.quarantined || !record.is_working() {
            return None;
        }
        let waits = || {
            quarantined && matches!(next_quarantine(&self.reader.view(), courier_id, now), Ok(None))
        };
        if self.leads() && !waits() {
            self.ask(TrackingCommand::Quarantine(SetQuarantine { courier_id, quarantined, score }));
        }
        Some(now.plus_ms(QUARANTINE_EVERY_MS))
    }

    fn forget_later(&mut self, id: CourierId) {
        self.off_shift.push_back((Instant::now() + OFF_SHIFT_KEPT, id));
    }

    /// Replaces the time at which a courier is read again without an event.
    fn plan(&mut self, id: CourierId, at: Option<Timestamp>) {
        if let Some(before) = self.planned.remove(&id) {
            self.agenda.remove(&(before, id));
        }
        if let Some(at) = at {
            self.planned.insert(id, at);
            self.agenda.insert((at, id));
        }
    }

    fn ask(&mut self, command: TrackingCommand) {
        if self.commands.len() < WAITING_COMMANDS {
            self.commands.push_back(command);
        }
    }

    fn leads(&self) -> bool {
        self.city.leadership().borrow().leads
    }

    /// Returns whether the city has the feature level for these commands, and is not closed by a
    /// restore.
    fn may_propose(&self) -> Result<bool, Error> {
        let view = self.reader.view();
        let is_closed = view.city()?.and_then(|city| city.restored).is_some_and(|it| it.closed);
        Ok(!is_closed && view.has_rule(Rule::StoredTracking)?)
    }
}

/// Reads the deliveries that a courier has, and those of the known orders that they have finished.
fn deliveries_of(
    view: &CityView,
    courier: &Courier,
    known: &[OrderId],
) -> Result<Vec<DeliveryFacts>, Error> {
    let mut ids = courier.carrying.clone();
    ids.extend(known.iter().map(|order_id| DeliveryId::of(*order_id)));
    let mut found = Vec::new();
    for id in ids {
        let held = view.delivery(id)?.filter(|it| it.status.holder() == Some(courier.id));
        let Some(delivery) = held else { continue };
        let (mut ended_at, mut is_trail_settled) = (None, false);
        if !courier.carrying.contains(&id) {
            ended_at = view.order(delivery.order_id)?.and_then(|order| order.ended_at);
            if ended_at.is_none() {
                continue;
            }
            is_trail_settled = view.trail(delivery.order_id)?.is_some();
            for person in [delivery.customer_id, courier.account_id] {
                is_trail_settled |= view.account(person)?.is_none_or(|it| it.erased.is_some());
            }
        }
        found.push(DeliveryFacts { delivery, ended_at, is_trail_settled });
    }
    Ok(found)
}

/// Removes the legs of deliveries that a courier has lost, adds new ones, and updates the others.
fn update_legs(
    tracking: &Tracking,
    id: CourierId,
    legs: &mut Vec<Leg>,
    deliveries: &[DeliveryFacts],
) {
    let (now, area) = (clock::now(), tracking.shared.area);
    let newest = tracking.newest_fix(id, now);
    // An order that was reopened begins a new leg.
    legs.retain(|leg| {
        let mut own = deliveries.iter().filter(|it| it.delivery.order_id == leg.order_id);
        own.any(|it| it.ended_at.is_some() || leg.ended_at().is_none())
    });
    for DeliveryFacts { delivery, ended_at, is_trail_settled } in deliveries {
        let known = legs.iter().position(|leg| leg.order_id == delivery.order_id);
        let number = known.unwrap_or_else(|| {
            let ids = (delivery.order_id, delivery.customer_id);
            let mailbox = tracking.shared.mailboxes.of(delivery.order_id);
            let mut leg = Leg::new(ids, area.metres(delivery.drop), now, mailbox);
            if let Some(fix) = newest.filter(|fix| now.ms_since(fix.at) <= STALE_POSITION_MS) {
                leg.record(&fix, false);
            }
            legs.push(leg);
            legs.len() - 1
        });
        let leg = &mut legs[number];
        if *is_trail_settled {
            leg.trail = None;
        }
        if let Some(ended_at) = ended_at {
            if leg.ended_at().is_none() {
                // The city's time may be ahead of the clock that positions are measured by.
                leg.end(now.min(*ended_at));
            }
            continue;
        }
        leg.fence = delivery.fence;
        let door = area.metres(delivery.drop);
        if leg.door != door {
            (leg.door, leg.next_stop) = (door, None);
        }
        leg.stage = stage_of(delivery.status.state());
        let has_food = leg.stage != Stage::BeforePickUp;
        leg.target = area.metres(if has_food { delivery.drop } else { delivery.pickup });
        let expected = ArrivalPlace::expected(delivery);
        if leg.next_stop.map(|(place, _)| place) != expected {
            let geofence = Geofence::around(leg.target);
            (leg.next_stop, leg.proposed_at) = (expected.map(|place| (place, geofence)), None);
        }
    }
    if let Some(fix) = &newest {
        leg::show(legs, fix);
    }
}

/// Stage of a delivery that a courier still has.
fn stage_of(state: DeliveryState) -> Stage {
    if matches!(state, DeliveryState::Assigned | DeliveryState::AtStore) {
        Stage::BeforePickUp
    } else if state == DeliveryState::AtDoor {
        Stage::AtDoor
    } else {
        Stage::Carrying
    }
}

/// Deletes the position of a courier who does not work.
fn forget(tracking: &Tracking, id: CourierId, courier: &mut TrackedCourier) {
    tracking.shared.couriers.forget(id);
    courier.suspicion.forget_position();
    courier.device = Device::default();
    courier.duty = Duty::Off;
}

async fn propose(city: CityHandle, metrics: Metrics, command: TrackingCommand) {
    let name = command.name();
    let command = Command::Tracking(Box::new(command));
    let proposal = Proposal { actor: Actor::System, request_id: "tracking".to_owned(), command };
    let result = match city.propose(&proposal, VERDICT_WITHIN).await.map(|it| it.verdict) {
        Ok(domain::Verdict::Yes { .. }) => "accepted",
        Ok(domain::Verdict::No(_)) => "rejected",
        Err(_) => "unknown",
    };
    metrics.tracking_proposed(name, result);
}
