//! Offers ready food while a courier is free, even if the plan would let it wait.

use super::commands::DueCommands;
use super::{CourierWork, Fleet, FleetMember, Job};
use crate::planner::StopKind;
use domain::Level;
use domain::delivery::{Delivery, DeliveryState, PassReason};
use domain::ids::{CourierId, DeliveryId};
use domain::position::metres_between;
use domain::time::{MINUTE_MS, SECOND_MS, Timestamp};
use std::collections::BTreeSet;

/// Time for which ready food waits for its planned courier while another one is free. It applies
/// only with few couriers. Among many, somebody far away is always free.
const PATIENCE_MS: i64 = 2 * MINUTE_MS;
/// Most waiting deliveries that one round looks at. The oldest come first.
const WAITING: usize = 32;
/// Number of nearest free couriers whose travel times are compared.
const COMPARED: usize = 5;
/// Highest fence at which a missed delivery keeps its place in the plan. It counts the offers, so
/// one that couriers ignore on purpose does not hold up the others for long.
const KEPT_UP_TO_FENCE: u32 = 6;

impl FleetMember {
    fn is_free(&self) -> bool {
        self.is_present && self.work.jobs.is_empty()
    }
}

impl Fleet {
    /// Offers ready food that has no plan, or has waited too long for it, while a courier is free.
    pub(super) fn offer_waiting_food(
        &mut self,
        now: Timestamp,
        level: Level,
        due: &mut DueCommands,
    ) {
        for id in self.waiting_food(now) {
            let planned = self.planner.courier_of(id);
            // This round's command may be the offer. If not, the next round sees the food again.
            if planned.is_some_and(|courier| due.used.contains(&courier)) {
                continue;
            }
            let Some(job) = self.jobs.get(&id) else { continue };
            let Some(free) = self.free_courier(job, now, due) else { continue };
            let courier = planned.filter(|it| self.comes_next(*it, job)).unwrap_or(free);
            due.keep(&[courier], self.give(courier, id, level, false));
        }
    }

    /// Couriers for whom a delivery is not planned. One who has only missed it stays in the plan
    /// while nobody else is free. Otherwise they would leave with a later order before their pause
    /// ends, and the food would wait for a whole trip.
    pub(super) fn barred(&self, delivery: &Delivery, now: Timestamp) -> BTreeSet<CourierId> {
        let mut barred = delivery.barred(now);
        let could_take = |it: &FleetMember| it.is_free() && self.suits(it, delivery, now);
        if !barred.is_empty()
            && delivery.status.state() == DeliveryState::Unassigned
            && delivery.fence <= KEPT_UP_TO_FENCE
            && self.has_few_couriers()
            && !self.members.values().any(could_take)
        {
            let reason = |id| delivery.pass_of(id).map(|pass| pass.reason);
            barred.retain(|id| reason(*id) != Some(PassReason::Missed));
        }
        barred
    }

    /// Returns whether a free courier with a recent position could be asked for an open delivery.
    /// Those whose phone must be woken come after them.
    pub(super) fn has_courier_awake(&self, delivery: &Delivery, now: Timestamp) -> bool {
        let could_take =
            |it: &FleetMember| it.is_free() && !it.must_be_woken && self.suits(it, delivery, now);
        delivery.status.state() == DeliveryState::Unassigned
            && self.members.values().any(could_take)
    }

    fn waiting_food(&self, now: Timestamp) -> Vec<DeliveryId> {
        let are_few = self.has_few_couriers();
        let patience_ms = self.places.timing.scaled_ms(PATIENCE_MS);
        let open = self.jobs.values().filter(|job| job.state() == DeliveryState::Unassigned);
        let waiting = open.filter(|job| match self.planner.courier_of(job.delivery.id) {
            Some(_) => are_few && now.ms_since(job.ready.likely) >= patience_ms,
            None => job.ready.likely <= now,
        });
        let mut waiting: Vec<_> = waiting.map(|job| (job.ready.likely, job.delivery.id)).collect();
        waiting.sort_unstable();
        waiting.into_iter().take(WAITING).map(|(_, id)| id).collect()
    }

    /// Finds the free courier who delivers soonest, of those who were asked longest ago or never.
    /// Their shift may end before the pickup: they can decline.
    fn free_courier(&self, job: &Job, now: Timestamp, due: &DueCommands) -> Option<CourierId> {
        let delivery = &job.delivery;
        let asked_at = |work: &CourierWork| delivery.pass_of(work.record.id).map(|pass| pass.at);
        let lets_sleep = self.has_courier_awake(delivery, now);
        let free = self.members.iter().filter(|(id, member)| {
            member.is_free() && !due.used.contains(id) && self.suits(member, delivery, now)
        });
        let free = free.filter(|(_, member)| !(lets_sleep && member.must_be_woken));
        let mut free: Vec<_> = free.map(|(_, member)| &member.work).collect();
        free.sort_by_cached_key(|work| {
            (asked_at(work), work.position().map(|from| metres_between(from, delivery.pickup)))
        });
        let near = free.into_iter().take(COMPARED);
        let best = near.min_by_key(|work| (asked_at(work), self.door_at(work, job)))?;
        Some(best.record.id)
    }

    /// True if a courier fetches this delivery right after the food in their bag, and can be asked
    /// for it already.
    fn comes_next(&self, courier: CourierId, job: &Job) -> bool {
        let Some(FleetMember { work, .. }) = self.members.get(&courier) else { return false };
        let next = self.planner.plan(courier, &self.places).into_iter().next().map(|it| it.kind);
        matches!(next, Some(StopKind::PickUp(trip)) if trip.contains(&job.delivery.id))
            && work.jobs.iter().all(Job::is_in_bag)
            && work.can_add(&job.delivery, &self.terms)
            && job.delivery.pass_of(courier).is_none()
    }

    /// True if a courier may be asked for a delivery, and their empty vehicle can bring it.
    fn suits(&self, member: &FleetMember, delivery: &Delivery, now: Timestamp) -> bool {
        let (record, from) = (&member.work.record, member.work.position());
        let limits = self.terms.vehicle(record.vehicle);
        delivery.may_ask(record.id, now)
            && limits.misfit(delivery.size, from, delivery.pickup, delivery.drop).is_none()
    }

    /// Time at which a free courier would bring ready food. `None` without a position.
    pub(super) fn door_at(&self, work: &CourierWork, job: &Job) -> Option<Timestamp> {
        let (timing, delivery) = (&self.places.timing, &job.delivery);
        let ride_s = |from, to| timing.ride_s(from, to, work.record.vehicle);
        let weights = &timing.weights;
        let seconds = ride_s(work.position()?, delivery.pickup)
            + weights.walk_in_s
            + weights.hand_over_s
            + ride_s(delivery.pickup, delivery.drop)
            + weights.door_in_s;
        Some(self.planned_at?.plus_ms(i64::from(seconds) * SECOND_MS))
    }
}
