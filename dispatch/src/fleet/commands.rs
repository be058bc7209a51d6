//! Turns the due actions of a plan into commands, as far as the city's feature level and the
//! couriers' settings allow them.

use super::{Fleet, Job, Suggestion};
use crate::planner::{self, FencedDelivery, Intent, PlannerVerdict, StopKind};
use domain::delivery::{
    CONSIDERED_COURIERS, ChoiceVerdict, ConsideredCourier, DeliveryPairing, DeliveryState,
    DispatchCommand, OfferDelivery, PlannedDelivery,
};
use domain::ids::{CourierId, DeliveryId};
use domain::time::{MINUTE_MS, SECOND_MS, Timestamp};
use domain::{Command, Level, Rule};
use std::collections::BTreeSet;

/// Age up to which an offer may be withdrawn. Later the courier is probably reading it.
const UNSEEN_MS: i64 = 3 * SECOND_MS;
/// Time for which a waiting place is suggested.
const SUGGESTED_MS: i64 = 8 * MINUTE_MS;

/// Commands of one round.
#[derive(Debug, Default)]
pub(super) struct DueCommands {
    commands: Vec<Command>,
    /// Couriers whom the commands change.
    pub(super) used: BTreeSet<CourierId>,
}

impl DueCommands {
    /// Adds a command, unless one of its couriers already has one.
    pub(super) fn keep(&mut self, couriers: &[CourierId], command: Option<Command>) {
        if couriers.iter().all(|courier| !self.used.contains(courier))
            && let Some(command) = command
        {
            self.used.extend(couriers);
            self.commands.push(command);
        }
    }
}

impl Fleet {
    /// Couriers who were compared for a delivery in the last round, the planned one first. Empty if
    /// the delivery was not part of it.
    pub fn explain(&mut self, delivery: DeliveryId) -> Vec<ConsideredCourier> {
        let candidates = self.planner.explain(delivery, &self.places).into_iter();
        let considered = candidates.take(CONSIDERED_COURIERS).map(|candidate| {
            let (verdict, dearer_by_s) = match candidate.verdict {
                PlannerVerdict::Chosen => (ChoiceVerdict::Chosen, 0),
                PlannerVerdict::Dearer { by_s } => (ChoiceVerdict::Dearer, by_s.max(0)),
                PlannerVerdict::NoPlace => (ChoiceVerdict::NoPlace, 0),
                PlannerVerdict::Declined => (ChoiceVerdict::Declined, 0),
                PlannerVerdict::Unfit => (ChoiceVerdict::Unfit, 0),
            };
            let (courier_id, door_at) = (candidate.courier, candidate.door_at);
            ConsideredCourier { courier_id, door_at, verdict, dearer_by_s }
        });
        considered.collect()
    }

    /// Returns the commands that are due, at most one for each courier. A command changes the
    /// version of its couriers, so a second one for the same courier would be rejected.
    pub(super) fn commands(&mut self, now: Timestamp, level: Level) -> Vec<Command> {
        let mut due = DueCommands::default();
        for (courier, delivery) in self.additions() {
            due.keep(&[courier], self.give(courier, delivery, level, true));
        }
        for intent in self.planner.due(&self.places) {
            match intent {
                // The other deliveries of the trip follow as additions once this one is accepted.
                Intent::Offer(planner::Offer { courier, deliveries, .. }) => {
                    let Some((first, _)) = deliveries.first() else { continue };
                    due.keep(&[courier], self.give(courier, *first, level, false));
                }
                Intent::Swap(swap) if level.has(Rule::PlannedDispatch) => {
                    due.keep(&[swap.sides[0].0, swap.sides[1].0], self.swap(&swap));
                }
                Intent::Withdraw(withdraw) if level.has(Rule::PlannedDispatch) => {
                    due.keep(&[withdraw.courier], self.withdraw(&withdraw, now));
                }
                Intent::Suggest(suggest) => self.suggest(&suggest, now),
                // `additions` has found the joins.
                Intent::Join(_) | Intent::Swap(_) | Intent::Withdraw(_) => {}
            }
        }
        self.offer_waiting_food(now, level, &mut due);
        due.commands
    }

    /// Finds open deliveries that the plan adds to a trip that a courier has accepted. They are due
    /// at once: a courier who learns of them later may have left with the first delivery.
    fn additions(&self) -> Vec<(CourierId, DeliveryId)> {
        let state = |id: &DeliveryId| self.jobs.get(id).map(Job::state);
        let going = self.members.iter().filter(|(_, member)| {
            self.terms.has_room(&member.work.record)
                && member.work.jobs.iter().any(Job::awaits_pickup)
        });
        let added = going.filter_map(|(courier, _)| {
            let first = self.planner.plan(*courier, &self.places).into_iter().next()?;
            let StopKind::PickUp(trip) = first.kind else { return None };
            let accepted = trip.iter().any(|id| self.jobs.get(id).is_some_and(Job::awaits_pickup));
            let open = trip.iter().find(|id| state(id) == Some(DeliveryState::Unassigned))?;
            accepted.then_some((*courier, *open))
        });
        added.collect()
    }

    /// Creates the command that gives a delivery to a courier. Normally that is an offer. A
    /// delivery that is added to an accepted trip is assigned directly if the courier has
    /// `auto_accept` on. `None` if the courier has an open offer or no room.
    pub(super) fn give(
        &mut self,
        courier_id: CourierId,
        delivery_id: DeliveryId,
        level: Level,
        is_addition: bool,
    ) -> Option<Command> {
        let work = &self.members.get(&courier_id)?.work;
        let delivery = &self.jobs.get(&delivery_id)?.delivery;
        let may_ask = delivery.may_ask(courier_id, self.planned_at?);
        if !may_ask || !work.can_add(delivery, &self.terms) {
            return None;
        }
        let fence = delivery.fence;
        if !level.has(Rule::PlannedDispatch) {
            let wish = OfferDelivery { delivery_id, courier_id, fence, key: None };
            return Some(Command::OfferDelivery(wish));
        }
        let unasked = is_addition && work.record.auto_accept;
        let pairing = pairing(courier_id, work.record.revision, (delivery_id, fence));
        let candidates = match self.planner.courier_of(delivery_id) == Some(courier_id) {
            true => self.explain(delivery_id),
            false => {
                let door_at = self.door_at(work, self.jobs.get(&delivery_id)?)?;
                let verdict = ChoiceVerdict::Chosen;
                vec![ConsideredCourier { courier_id, door_at, verdict, dearer_by_s: 0 }]
            }
        };
        let planned = PlannedDelivery { pairing, candidates };
        Some(command(match unasked {
            true => DispatchCommand::Join(planned),
            false => DispatchCommand::Offer(planned),
        }))
    }

    fn swap(&self, swap: &planner::Swap) -> Option<Command> {
        let [one, other] = swap.sides.each_ref().map(|(courier, version, gives)| {
            let allowed = self.members.get(courier)?.work.record.auto_accept;
            let [delivery] = gives.as_slice() else { return None };
            allowed.then(|| pairing(*courier, *version, *delivery))
        });
        Some(command(DispatchCommand::Swap([one?, other?])))
    }

    /// Creates the command that withdraws an offer. `None` if the offer is older than `UNSEEN_MS`,
    /// was made by an operator, or is for ready food, which may have been offered against the plan.
    fn withdraw(&self, withdraw: &planner::Withdraw, now: Timestamp) -> Option<Command> {
        let job = self.jobs.get(&withdraw.delivery.0).filter(|job| job.ready.likely > now)?;
        let delivery = &job.delivery;
        let choice = delivery.choice.as_ref().filter(|choice| choice.fence == delivery.fence)?;
        let pairing = pairing(withdraw.courier, withdraw.version, withdraw.delivery);
        (now.ms_since(choice.at) <= UNSEEN_MS).then(|| command(DispatchCommand::Withdraw(pairing)))
    }

    fn suggest(&mut self, suggest: &planner::Suggest, now: Timestamp) {
        let Some((restaurant, position)) = self.places.restaurant_at(suggest.place) else { return };
        let until = now.plus_ms(self.places.timing.scaled_ms(SUGGESTED_MS));
        let suggestion = Suggestion { version: suggest.version, restaurant, position, until };
        self.suggestions.insert(suggest.courier, suggestion);
    }
}

fn pairing(courier_id: CourierId, version: u64, delivery: FencedDelivery) -> DeliveryPairing {
    let (delivery_id, fence) = delivery;
    DeliveryPairing { delivery_id, fence, courier_id, version }
}

fn command(command: DispatchCommand) -> Command {
    Command::Dispatch(Box::new(command))
}
