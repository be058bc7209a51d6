//! Commands that carry out the leader's plan: offers, additions, withdrawals and exchanges.
//!
//! A plan may be outdated, or come from a node that no longer leads. So each command names the
//! fencing number of its delivery and the revision of its courier's record, and is rejected if
//! either has changed.

use super::choice::{CONSIDERED_COURIERS, ChoiceKind, ConsideredCourier, CourierChoice};
use super::offer::{is_offered_so, may_be_asked};
use super::pass::ask_again;
use super::release::{ReleaseCourier, extend_deadline, release_courier};
use super::rescue::{RescueDelivery, rescue_delivery};
use super::search::report_nobody_left;
use super::take::{TakeDelivery, take_delivery};
use super::{Delivery, DeliveryState, DeliveryStatus};
use crate::Rule;
use crate::authority::require_system;
use crate::city::DispatchTerms;
use crate::command_table::{commands, text};
use crate::courier::Courier;
use crate::courier::rules::{SetCourierRules, set_courier_rules};
use crate::courier::shift::{SetCourierShift, set_courier_shift};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{CourierId, DeliveryId, OrderId, RestaurantId};
use crate::level::Level;
use crate::order::case::OrderCase;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

commands! {
    /// Commands that carry out the dispatcher's plan. Only the leader may send them, except those
    /// with which couriers choose their own work, and `Rescue`.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum DispatchCommand {
        /// Offers a delivery to a courier, and stores the reasons.
        Offer(c: PlannedDelivery) = "offer_planned_delivery", login Any, since Level::TWO,
            about text(c.pairing.delivery_id) => offer(city, stamp, c);
        /// Assigns a delivery without asking. The courier's rules must allow it, and the courier
        /// must be due at the same restaurant for another delivery.
        Join(c: PlannedDelivery) = "join_delivery", login Any, since Level::TWO,
            about text(c.pairing.delivery_id) => join(city, stamp, c);
        /// Ends an open offer. Unlike after a decline, the courier may be asked again.
        Withdraw(c: DeliveryPairing) = "withdraw_offer", login Any, since Level::TWO,
            about text(c.delivery_id) => withdraw(city, stamp, c);
        /// Exchanges two accepted deliveries of one restaurant before their pick-up. The rules of
        /// both couriers must allow it. Each pairing names what a courier gives away.
        Swap(c: [DeliveryPairing; 2]) = "swap_deliveries", login Any, since Level::TWO,
            about text(c[0].delivery_id) => swap(city, stamp, c);
        /// Changes what a courier accepts without being asked.
        Rules(c: SetCourierRules) = "set_courier_rules", login Any, since Level::TWO,
            about text(c.courier_id) => set_courier_rules(city, stamp, actor, c);
        /// Changes the times of a courier's shifts.
        Shift(c: SetCourierShift) = "set_courier_shift", login Any, since c.since(),
            about text(c.courier_id) => set_courier_shift(city, stamp, actor, c);
        /// Assigns a waiting delivery to the courier who sends the command.
        Take(c: TakeDelivery) = "take_delivery", login Any, since Level::THREE,
            about text(DeliveryId::of(c.order_id)) => take_delivery(city, stamp, actor, c);
        /// Takes a delivery from its courier before the pick-up.
        Release(c: ReleaseCourier) = "release_courier", login Any, since Level::THREE,
            about text(c.pairing.delivery_id) => release_courier(city, stamp, c);
        /// Gives a courier who is on the way more time to reach the restaurant.
        Extend(c: DeliveryPairing) = "extend_pickup_deadline", login Any, since Level::THREE,
            about text(c.delivery_id) => extend_deadline(city, stamp, c);
        /// Ends the pause of a courier who has passed on a delivery.
        AskAgain(c: DeliveryPairing) = "ask_courier_again", login Any, since Level::THREE,
            about text(c.delivery_id) => ask_again(city, stamp, c);
        /// Alerts operators that nobody is left to ask for the delivery of this order.
        ReportMissing(c: OrderId) = "report_missing_courier", login Any, since Level::THREE,
            about text(DeliveryId::of(*c)) => report_nobody_left(city, stamp, c);
        /// Takes a delivery from its courier after the pick-up. For operators.
        Rescue(c: RescueDelivery) = "rescue_delivery", login Any, since Level::THREE,
            about text(c.delivery_id), because &*c.reason => rescue_delivery(city, stamp, actor, c);
    }

    /// Id of the delivery or courier that the command changes, for the audit chain.
    pub(crate) fn subject(&self) -> String;
    pub(crate) fn reason(&self) -> Option<&str>;
    fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}

/// A delivery and a courier, with the versions that their records had when the plan was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeliveryPairing {
    pub delivery_id: DeliveryId,
    pub fence: u32,
    pub courier_id: CourierId,
    /// Revision of the courier's record.
    pub version: u64,
}

/// A delivery for a courier, with the reasons for that courier.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedDelivery {
    pub pairing: DeliveryPairing,
    /// Couriers who were compared for the delivery, the chosen one first.
    pub candidates: Vec<ConsideredCourier>,
}

pub(crate) fn apply_dispatch(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: DispatchCommand,
) -> Result<Outcome, Stop> {
    if !matches!(
        command,
        DispatchCommand::Rules(_)
            | DispatchCommand::Shift(_)
            | DispatchCommand::Take(_)
            | DispatchCommand::Rescue(_)
    ) {
        require_system(actor)?;
    }
    command.decide(city, stamp, actor)
}

impl DeliveryPairing {
    /// Pairs a delivery with a courier, as their records are now.
    pub fn of(delivery: &Delivery, courier: &Courier) -> Self {
        let (delivery_id, fence) = (delivery.id, delivery.fence);
        Self { delivery_id, fence, courier_id: courier.id, version: courier.revision }
    }

    pub(super) fn load(&self, city: &impl View) -> Result<(Arc<Delivery>, Arc<Courier>), Stop> {
        let delivery = city.delivery(self.delivery_id)?.ok_or(Rejection::DeliveryUnknown)?;
        let courier = city.courier(self.courier_id)?.ok_or(Rejection::CourierUnknown)?;
        Ok((delivery, courier))
    }

    /// Returns whether both the delivery and the courier are unchanged since the plan was made.
    pub(super) fn is_current(&self, delivery: &Delivery, courier: &Courier) -> bool {
        delivery.fence == self.fence && courier.revision == self.version
    }

    /// Returns whether this command was already carried out: the courier has the delivery, and its
    /// fencing number is one higher than in the plan.
    fn went_to(&self, delivery: &Delivery, courier_id: CourierId) -> bool {
        delivery.status.holder() == Some(courier_id)
            && self.fence.checked_add(1) == Some(delivery.fence)
    }
}

impl PlannedDelivery {
    /// Checks that the delivery is free and that the courier may get it. Returns the order's
    /// records, with the reasons stored in the delivery.
    fn open(
        self,
        city: &impl View,
        stamp: &Stamp,
        kind: ChoiceKind,
        (delivery, courier): (&Delivery, &Courier),
    ) -> Result<OrderCase, Stop> {
        let Self { pairing, candidates } = self;
        if candidates.len() > CONSIDERED_COURIERS {
            return Err(field::invalid("/candidates", "at most 5 couriers").into());
        }
        let free =
            delivery.status == DeliveryStatus::Unassigned && delivery.may_ask(courier.id, stamp.at);
        let fits =
            DispatchTerms::at(city, stamp.at)?.misfit(city, courier, delivery, None)?.is_none();
        if !free || !fits || !pairing.is_current(delivery, courier) || !may_be_asked(courier) {
            return Err(Rejection::NotOfferable.into());
        }
        let mut case =
            OrderCase::load(city, stamp, delivery.order_id)?.ok_or(Rejection::DeliveryUnknown)?;
        let choice = CourierChoice { fence: delivery.fence + 1, at: stamp.at, kind, candidates };
        case.change_delivery(|delivery| delivery.choice = Some(Box::new(choice)));
        Ok(case)
    }
}

fn offer(city: &impl View, stamp: &Stamp, planned: PlannedDelivery) -> Result<Outcome, Stop> {
    let (delivery, courier) = planned.pairing.load(city)?;
    if is_offered_so(&delivery, courier.id, planned.pairing.fence) {
        return Ok(Outcome::unchanged(delivery.revision));
    }
    let mut case = planned.open(city, stamp, ChoiceKind::Offer, (&delivery, &courier))?;
    case.offer_to(Arc::unwrap_or_clone(courier));
    Ok(case.yes())
}

fn join(city: &impl View, stamp: &Stamp, planned: PlannedDelivery) -> Result<Outcome, Stop> {
    let (delivery, courier) = planned.pairing.load(city)?;
    if planned.pairing.went_to(&delivery, courier.id) {
        return Ok(Outcome::unchanged(delivery.revision));
    }
    if !courier.auto_accept || !is_due_at(city, &courier, delivery.restaurant_id)? {
        return Err(Rejection::NotOfferable.into());
    }
    let mut case = planned.open(city, stamp, ChoiceKind::Join, (&delivery, &courier))?;
    let courier_id = courier.id;
    case.replace_courier(Arc::unwrap_or_clone(courier));
    case.assign_unasked(courier_id);
    Ok(case.yes())
}

/// Whether the courier has accepted a delivery from this restaurant and not picked it up yet.
fn is_due_at(city: &impl View, courier: &Courier, at: RestaurantId) -> Result<bool, Unreadable> {
    for id in &courier.carrying {
        if city.delivery(*id)?.is_some_and(|it| it.restaurant_id == at && awaits_pickup(&it)) {
            return Ok(true);
        }
    }
    Ok(false)
}

pub(super) fn awaits_pickup(delivery: &Delivery) -> bool {
    matches!(delivery.status.state(), DeliveryState::Assigned | DeliveryState::AtStore)
}

fn withdraw(city: &impl View, stamp: &Stamp, pairing: DeliveryPairing) -> Result<Outcome, Stop> {
    let (delivery, courier) = pairing.load(city)?;
    if delivery.status == DeliveryStatus::Unassigned && delivery.fence == pairing.fence {
        return Ok(Outcome::unchanged(delivery.revision));
    }
    if courier.offered != Some(delivery.id) || !pairing.is_current(&delivery, &courier) {
        return Err(Rejection::OfferClosed.into());
    }
    let mut case =
        OrderCase::load(city, stamp, delivery.order_id)?.ok_or(Rejection::DeliveryUnknown)?;
    case.withdraw_offer();
    Ok(case.yes())
}

fn swap(city: &impl View, stamp: &Stamp, sides: [DeliveryPairing; 2]) -> Result<Outcome, Stop> {
    let loaded = [sides[0].load(city)?, sides[1].load(city)?];
    let [(first, one), (second, other)] = &loaded;
    if sides[0].went_to(first, other.id) && sides[1].went_to(second, one.id) {
        return Ok(Outcome::unchanged(first.revision));
    }
    let may_give = |side: usize| {
        let ((delivery, giver), (_, taker)) = (&loaded[side], &loaded[1 - side]);
        sides[side].is_current(delivery, giver)
            && delivery.status.holder() == Some(giver.id)
            && awaits_pickup(delivery)
            && taker.auto_accept
            && taker.online
            && taker.may_carry()
            && !delivery.declined_by.contains(&taker.id)
    };
    let meet = one.id != other.id && first.restaurant_id == second.restaurant_id;
    if !meet || !may_give(0) || !may_give(1) {
        return Err(Rejection::NotOfferable.into());
    }
    // Both couriers lose a delivery before either gets one, so that no event shows a courier above
    // their capacity.
    let mut changes = Changes::new(stamp);
    for (delivery, giver) in &loaded {
        let (delivery_id, order_id, courier_id) = (delivery.id, delivery.order_id, giver.id);
        changes.event(Event::DeliveryUnassigned { delivery_id, order_id, courier_id });
    }
    for (taken, given, taker) in [(first, second, other), (second, first, one)] {
        let mut taker = Courier::clone(taker);
        taker.carrying.remove(&given.id);
        let misfit = DispatchTerms::at(city, stamp.at)?.misfit(city, &taker, taken, None)?;
        if stamp.level.has(Rule::VehicleLimits) && misfit.is_some() {
            return Err(Rejection::NotOfferable.into());
        }
        let courier_id = taker.id;
        let mut case = OrderCase::of_courier(city, changes, taken.id, taker)?;
        case.take_over(courier_id, given.at_store_at);
        let (written, mut taker) = case.save_but_courier()?;
        changes = written;
        taker.revision = stamp.index;
        changes.write(Write::Courier(Arc::new(taker)));
    }
    Ok(changes.yes())
}

impl OrderCase {
    /// Assigns the order's delivery to a courier without asking them. Emits the events of an offer
    /// that is accepted at once, so readers of the feed see no new kind of event.
    fn assign_unasked(&mut self, courier_id: CourierId) {
        let Some(delivery) = self.delivery() else { return };
        let (fence, expires_at) = (delivery.fence + 1, self.offer_expiry());
        self.assign(courier_id, fence, expires_at);
    }

    /// Assigns the delivery like [`Self::assign_unasked`], with this fencing number and expiry.
    pub(super) fn assign(&mut self, courier_id: CourierId, fence: u32, expires_at: Timestamp) {
        let Some(delivery) = self.delivery() else { return };
        let (delivery_id, order_id) = (delivery.id, delivery.order_id);
        self.turn_to(courier_id);
        self.fix_pay();
        self.change_delivery(|delivery| delivery.fence = fence);
        self.end_search_with(courier_id);
        self.event(Event::DeliveryOffered { delivery_id, order_id, courier_id, expires_at, fence });
        self.event(Event::DeliveryAssigned { delivery_id, order_id, courier_id, fence });
    }

    /// Moves an accepted delivery to the courier who is loaded with this order. `at_store_at` is
    /// the time since which that courier has been at the restaurant, or `None` if they have not
    /// arrived.
    fn take_over(&mut self, courier_id: CourierId, at_store_at: Option<Timestamp>) {
        // Must come first: the deadlines are named by the old fence.
        self.move_delivery(DeliveryStatus::Unassigned);
        self.assign_unasked(courier_id);
        let at = self.at();
        self.change_delivery(|delivery| {
            let (fence, kind) = (delivery.fence, ChoiceKind::Swap);
            let choice = CourierChoice { fence, at, kind, candidates: Vec::new() };
            delivery.choice = Some(Box::new(choice));
            delivery.last_step_at = None;
            delivery.at_store_at = at_store_at;
        });
        if let (Some(_), Some(delivery_id)) = (at_store_at, self.order().delivery_id) {
            let order_id = self.order().id;
            self.move_delivery(DeliveryStatus::AtStore { courier_id });
            self.event(Event::CourierAtStore { delivery_id, order_id, courier_id });
        }
    }
}
