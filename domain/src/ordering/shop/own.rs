//! Orders that a restaurant delivers itself. They have no delivery record, so dispatch and its
//! forecasts never see them.

use super::{CourierHire, DeliveredBy};
use crate::authority::is_system;
use crate::deadline::{Deadline, Due};
use crate::delivery::{FailReason, ProofNeeded};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{OrderId, RestaurantId};
use crate::limits::ABSENT_WAIT_MS;
use crate::order::case::OrderCase;
use crate::order::ending::OrderEnding;
use crate::order::kitchen::order_of_kitchen;
use crate::order::pin::PinCheck;
use crate::order::place::new_delivery;
use crate::order::{CancelReason, Fault, OrderState, OrderStatus, PinKind, Situation, StepKind};
use crate::outcome::{Outcome, Stop, Write};
use crate::payment::Method;
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::{DAY_MS, MINUTE_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Time from the expected arrival until the kitchen is reminded.
const REMIND_MS: i64 = 15 * MINUTE_MS;
/// Time from the reminder until an order that is out counts as delivered.
const COMPLETE_MS: i64 = 45 * MINUTE_MS;

/// Times of a restaurant's own delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnRide {
    /// Stated time from the kitchen to the door.
    pub ride_ms: i64,
    /// Time of the deadline `OwnDeliveryDue`. `None` if there is none.
    pub due_at: Option<Timestamp>,
    pub reminded: bool,
}

/// Step of a restaurant's own delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OwnStep {
    Out,
    Delivered,
    Failed(FailReason),
}

/// Reports a step. Allowed for staff, and for a node that has checked the order's link. A wrong PIN
/// is accepted, and only counted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdvanceOwnDelivery {
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
    pub step: OwnStep,
    /// Keyed hash of the PIN at the door. Staff may leave it out.
    pub pin: Option<Digest>,
}

/// Hires a courier of the city for an order that the restaurant was to deliver. Allowed for staff.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassToCity {
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
}

pub(super) fn advance(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    wish: AdvanceOwnDelivery,
) -> Result<Outcome, Stop> {
    let AdvanceOwnDelivery { order_id, restaurant_id, step, pin } = wish;
    let mut case = if is_system(actor) {
        OrderCase::load(city, stamp, order_id)?
            .filter(|it| it.order().is_own_delivery())
            .ok_or(Rejection::OrderUnknown)?
    } else {
        order_of_kitchen(city, stamp, actor, restaurant_id, order_id)?
    };
    let state = case.order().status.state();
    if case.order().kind.own.is_none()
        || case.holder().is_some()
        || (case.delivery().is_some() && state == OrderState::HandedOff)
    {
        return Err(
            field::invalid("/status", "for an order that no courier of the city has").into()
        );
    }
    if matches!(
        (step, state),
        (OwnStep::Out, OrderState::HandedOff)
            | (OwnStep::Delivered, OrderState::Completed)
            | (OwnStep::Failed(_), OrderState::NoShow | OrderState::Cancelled)
    ) {
        return Ok(Outcome::unchanged(case.order().revision));
    }
    if let OwnStep::Failed(reason) = step {
        case.require_attempt(reason)?;
    } else if state != OrderState::HandedOff {
        case.go_out(city)?;
    }
    match step {
        OwnStep::Out => {}
        OwnStep::Delivered => {
            if case.order().pins.door.is_some() && (pin.is_some() || is_system(actor)) {
                let pin =
                    pin.ok_or_else(|| Rejection::ProofMissing { needed: vec![ProofNeeded::Pin] })?;
                match case.say(PinKind::Door, pin)? {
                    PinCheck::Right => {}
                    PinCheck::Wrong => return Ok(case.yes()),
                    PinCheck::Again => return Ok(Outcome::unchanged(case.order().revision)),
                }
            }
            case.end(city, OrderEnding::Completed, Situation::Completed)?;
        }
        OwnStep::Failed(reason) => case.fail_own(city, reason)?,
    }
    Ok(case.yes())
}

pub(super) fn pass_to_city(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    PassToCity { order_id, restaurant_id }: PassToCity,
) -> Result<Outcome, Stop> {
    let mut case = order_of_kitchen(city, stamp, actor, restaurant_id, order_id)?;
    let order = case.order();
    if order.delivery_id.is_some() {
        return Ok(Outcome::unchanged(order.revision));
    }
    let shop = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    let door =
        order.destination.as_ref().filter(|_| shop.shop.delivered_by != DeliveredBy::Restaurant);
    let door = door.ok_or_else(|| {
        field::invalid("/order_id", "a delivery of a restaurant with `delivered_by` both")
    })?;
    case.require_in_kitchen()?;
    let (before, ready_at) = (order.clone(), order.ready_at.unwrap_or(stamp.at));
    let delivery = new_delivery(stamp, order.customer_id, order_id, &shop, door, ready_at);
    let fee = case.price_hire(city, stamp)?;
    case.order_mut().kind.hire = Some(Box::new(CourierHire { fee, parcel: None }));
    case.take_credit(city)?;
    case.watch_own(None, false);
    case.set_delivery(Some(delivery));
    case.guard_hire(
        city,
        stamp,
        crate::authority::person(actor).as_slice(),
        crate::money::Money::ZERO,
    )?;
    case.measure_delivery(city)?;
    case.fix_pay();
    if !case.order().kitchen_awaited {
        case.open_search();
    }
    case.report_change(&before, actor, crate::order::ChangedBy::Restaurant);
    Ok(case.yes())
}

/// Reminds the kitchen of an order that should have arrived, and later completes it.
pub(crate) fn own_delivery_due(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    order_id: OrderId,
) -> Result<Outcome, Stop> {
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::NotDue)?;
    let ride = case
        .order()
        .kind
        .own
        .filter(|it| it.due_at == Some(deadline.due_at))
        .ok_or(Rejection::NotDue)?;
    let is_out = case.order().status == OrderStatus::HandedOff;
    if ride.reminded && !is_out {
        // The customer is not charged for food that nobody has reported as out.
        case.fail_own(city, FailReason::Lost)?;
    } else if ride.reminded {
        case.end(city, OrderEnding::Completed, Situation::Completed)?;
    } else {
        case.watch_own(Some(stamp.at.plus_ms(if is_out { COMPLETE_MS } else { DAY_MS })), true);
        case.event(Event::OwnDeliveryOverdue {
            order_id,
            restaurant_id: case.order().restaurant_id,
        });
    }
    Ok(case.yes())
}

impl OrderCase {
    /// Replaces the deadline of an own delivery.
    pub(crate) fn watch_own(&mut self, due_at: Option<Timestamp>, reminded: bool) {
        let Some(ride) = self.order().kind.own else { return };
        let due = Due::OwnDeliveryDue(self.order().id);
        ride.due_at.into_iter().for_each(|at| self.drop_deadline(at, due));
        due_at.into_iter().for_each(|at| self.set_deadline(at, due));
        self.order_mut().kind.own = Some(OwnRide { due_at, reminded, ..ride });
    }

    /// Plans the reminder for an own delivery that leaves at this time.
    pub(crate) fn expect_own(&mut self, leaves_at: Timestamp) {
        let Some(ride) = self.order().kind.own.filter(|_| self.delivery().is_none()) else {
            return;
        };
        let arrival = leaves_at.plus_ms(ride.ride_ms).max(self.order().promised.to);
        self.watch_own(Some(arrival.plus_ms(REMIND_MS)), false);
    }

    /// Rejects a failure of food that is not out, and blame for a customer before it can be there.
    fn require_attempt(&self, reason: FailReason) -> Result<(), Stop> {
        let order = self.order();
        let out =
            order.timeline.iter().rfind(|it| it.what == StepKind::Order(OrderState::HandedOff));
        let from = out
            .filter(|_| order.ended_at.is_none())
            .ok_or_else(|| self.moved_on())?
            .at
            .plus_ms(ABSENT_WAIT_MS);
        if blames_customer(reason) && self.at() < from {
            Err(Rejection::TooEarly { from }.into())
        } else {
            Ok(())
        }
    }

    fn go_out(&mut self, city: &impl View) -> Result<(), Stop> {
        let (order_id, restaurant_id) = (self.order().id, self.order().restaurant_id);
        self.require_in_kitchen()?;
        if self.order().awaits_answer() {
            return Err(Rejection::ProposalOpen.into());
        }
        crate::order::start::check_start_time(self.order(), self.at())?;
        // The restaurant takes back an order for which the city has found no courier yet.
        if let Some(delivery_id) = self.order().delivery_id {
            self.restart_delivery();
            self.set_delivery(None);
            self.write(Write::DropDelivery(delivery_id));
            self.event(Event::DeliveryCancelled { delivery_id, order_id });
            self.order_mut().kind.hire = None;
            self.fix_pay();
        }
        self.leave_early(city)?;
        self.move_order(OrderStatus::HandedOff);
        self.event(Event::OrderHandedOff { order_id, restaurant_id });
        self.expect_own(self.at());
        Ok(())
    }

    pub(crate) fn fail_own(
        &mut self,
        city: &impl View,
        reason: FailReason,
    ) -> Result<(), Unreadable> {
        if !blames_customer(reason) {
            let ending = OrderEnding::Cancelled(CancelReason::Undeliverable, Fault::Restaurant);
            return self.end(city, ending, Situation::Restaurant { assigned: false });
        }
        // The restaurant's word alone makes no debt. It bears the risk of cash, and its score
        // counts the failure, since a false one would save it the commission.
        let is_cash = self.payment().method == Method::Cash;
        self.end(
            city,
            OrderEnding::NoShow,
            if is_cash {
                Situation::Restaurant { assigned: false }
            } else {
                Situation::PickupNoShow
            },
        )
    }
}

fn blames_customer(reason: FailReason) -> bool {
    matches!(reason, FailReason::CustomerAbsent | FailReason::WrongAddress | FailReason::Refused)
}
