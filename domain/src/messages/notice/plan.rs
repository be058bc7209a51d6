//! Plans notifications: decides for each event which people are notified of what.
//!
//! Reads the current state, so that a late event causes no call about an order that was answered
//! meanwhile. The sender finds the people behind a `RecipientGroup` and their channels.

use super::{NoticeKind, is_wanted};
use crate::Rule;
use crate::correction::MessageParty;
use crate::delivery::pass::is_quiet_offer;
use crate::event::Event;
use crate::fraud::{CaseAbout, CaseStatus};
use crate::ids::{AccountId, CourierId, OrderId, RefundId, RestaurantId};
use crate::level::Level;
use crate::money::Money;
use crate::order::{AlertStep, CancelReason, Fulfilment, Order, SubstitutionAnswer};
use crate::quality::MeasureLevel;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use crate::webhook::OffReason;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Ids and figures for the text of a notification. Contains no personal data.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct NoticeDetails {
    pub order_id: Option<OrderId>,
    pub restaurant_id: Option<RestaurantId>,
    pub amount: Option<Money>,
    /// Time named in the text, such as a delivery time or a deadline.
    pub moment: Option<Timestamp>,
    /// Decision whose link the message contains.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decision_id: Option<crate::ids::DecisionId>,
}

/// Group of recipients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecipientGroup {
    Customer(AccountId),
    /// A single person.
    Person(AccountId),
    /// Everybody who works at a restaurant. Calls go to its alert phone first.
    Kitchen(RestaurantId),
    /// Managers and owners of a restaurant.
    Deciders(RestaurantId),
    Courier(CourierId),
    /// All operators.
    Operators,
}

/// A planned notification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlannedNotice {
    pub kind: NoticeKind,
    pub whom: RecipientGroup,
    pub about: NoticeDetails,
}

/// Plans the notifications for an event. Most events cause none.
///
/// # Errors
/// If the state cannot be read.
pub fn planned(city: &impl View, event: &Event) -> Result<Vec<PlannedNotice>, Unreadable> {
    let order = match event.order_id() {
        Some(order_id) => city.order(order_id)?,
        None => None,
    };
    let mut plan = NoticePlanner { order, said: Vec::new() };
    plan.of_order(city, event)?;
    if matches!(event, Event::OrderPlaced { .. }) && Level::of(city)?.has(Rule::PhoneNotices) {
        plan.customer(NoticeKind::OrderConfirmed);
    }
    plan.of_other_events(event);
    plan.of_payments(city, event)?;
    plan.of_fraud_cases(city, event)?;
    plan.of_measures(event);
    plan.of_corrections(event);
    plan.of_payouts(city, event)?;
    plan.of_shops(city, event)?;
    plan.said.extend(crate::joining::notice::planned(city, event)?);
    Ok(plan.said)
}

struct NoticePlanner {
    order: Option<Arc<Order>>,
    said: Vec<PlannedNotice>,
}

impl NoticePlanner {
    fn about(&self) -> NoticeDetails {
        let order = self.order.as_deref();
        NoticeDetails {
            order_id: order.map(|order| order.id),
            restaurant_id: order.map(|order| order.restaurant_id),
            ..NoticeDetails::default()
        }
    }

    fn say(&mut self, whom: RecipientGroup, kind: NoticeKind, about: NoticeDetails) {
        if self.order.as_deref().is_none_or(|order| is_wanted(kind, order)) {
            self.said.push(PlannedNotice { kind, whom, about });
        }
    }

    fn customer(&mut self, kind: NoticeKind) {
        self.customer_with(kind, self.about());
    }

    fn customer_with(&mut self, kind: NoticeKind, about: NoticeDetails) {
        let Some(order) = &self.order else { return };
        let whom = RecipientGroup::Customer(order.customer_id);
        if !order.is_for_guest() {
            self.say(whom, kind, about);
        } else if let Some(kind) = kind.for_guest(order) {
            let about = match kind == NoticeKind::GuestPay {
                true => NoticeDetails { amount: Some(order.receipt.total), ..about },
                false => NoticeDetails { restaurant_id: None, ..about },
            };
            self.say(whom, kind, about);
        }
    }

    fn kitchen(&mut self, restaurant_id: RestaurantId, kind: NoticeKind) {
        self.say(RecipientGroup::Kitchen(restaurant_id), kind, self.about());
    }

    fn of_shops(&mut self, city: &impl View, event: &Event) -> Result<(), Unreadable> {
        let about = |id, amount| NoticeDetails { restaurant_id: Some(id), amount, ..self.about() };
        if let Event::InvoiceOverdue { restaurant_id: id, amount } = *event {
            let about = about(id, Some(amount));
            self.say(RecipientGroup::Deciders(id), NoticeKind::InvoiceOverdue, about);
        } else if let Event::StandingFailed { restaurant_id: id, standing_id } = *event
            && city.standing_list(id)?.is_some_and(|it| it.leads_failures(standing_id))
        {
            self.say(RecipientGroup::Kitchen(id), NoticeKind::StandingFailed, about(id, None));
        }
        Ok(())
    }

    fn operators(&mut self, kind: NoticeKind) {
        self.say(RecipientGroup::Operators, kind, self.about());
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "most facts are not worth a word")]
    fn of_order(&mut self, city: &impl View, event: &Event) -> Result<(), Unreadable> {
        match *event {
            Event::OrderPlaced { restaurant_id, accept_by, .. } => {
                let about = NoticeDetails { moment: Some(accept_by), ..self.about() };
                self.say(RecipientGroup::Kitchen(restaurant_id), NoticeKind::KitchenNew, about);
            }
            Event::OrderAlerted { restaurant_id, step, .. } => self.alert(restaurant_id, step),
            Event::OrderKitchenDue { restaurant_id, .. } => {
                self.kitchen(restaurant_id, NoticeKind::KitchenDue);
            }
            Event::OrderAccepted { ready_at, .. } => {
                let about = NoticeDetails { moment: Some(ready_at), ..self.about() };
                self.customer_with(NoticeKind::OrderAccepted, about);
            }
            Event::OrderDelayed { ready_at, .. } => {
                let about = NoticeDetails { moment: Some(ready_at), ..self.about() };
                self.customer_with(NoticeKind::OrderDelayed, about);
            }
            Event::OrderRejected { .. } => self.customer(NoticeKind::OrderRejected),
            Event::OrderExpired { .. } => self.customer(NoticeKind::OrderExpired),
            Event::OrderCancelled { restaurant_id, reason, .. } => {
                self.cancelled(restaurant_id, reason);
            }
            Event::OrderNoShow { .. } => self.customer(NoticeKind::OrderNoShow),
            Event::OrderReady { .. } => self.ready(city)?,
            Event::DeliveryPickedUp { .. } => self.customer(NoticeKind::OrderPickedUp),
            Event::CourierAtDoor { .. } => self.customer(NoticeKind::CourierAtDoor),
            Event::CustomerContacted { .. } if Level::of(city)?.has(Rule::PhoneNotices) => {
                self.customer(NoticeKind::CourierCalling);
            }
            Event::DeliveryDelivered { .. } => self.customer(NoticeKind::OrderDelivered),
            Event::DeliveryFailed { .. } => self.operators(NoticeKind::OperatorsFailed),
            Event::DeliveryStranded { .. } => self.operators(NoticeKind::OperatorsStranded),
            Event::CourierMissing { .. } => self.operators(NoticeKind::OperatorsNoCourier),
            Event::DeliveryOffered { delivery_id, courier_id, expires_at, fence, .. }
                if !is_quiet_offer(city, delivery_id, courier_id, (fence, expires_at))? =>
            {
                let about = NoticeDetails { moment: Some(expires_at), ..self.about() };
                self.say(RecipientGroup::Courier(courier_id), NoticeKind::CourierOffer, about);
            }
            Event::DeliveryUnassigned { courier_id, .. } => {
                self.say(
                    RecipientGroup::Courier(courier_id),
                    NoticeKind::CourierReleased,
                    self.about(),
                );
            }
            Event::SubstitutionProposed { answer_by, .. } => {
                let about = NoticeDetails { moment: Some(answer_by), ..self.about() };
                self.customer_with(NoticeKind::SubstitutionProposed, about);
            }
            Event::SubstitutionAnswered { restaurant_id, answer, .. } => match answer {
                // The kitchen is notified of the cancellation instead.
                SubstitutionAnswer::CancelOrder => {}
                SubstitutionAnswer::Accept
                | SubstitutionAnswer::Refuse
                | SubstitutionAnswer::CancelLine => {
                    self.kitchen(restaurant_id, NoticeKind::KitchenAnswered);
                }
            },
            _ => {}
        }
        Ok(())
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "most facts are not worth a word")]
    fn of_other_events(&mut self, event: &Event) {
        let is = |test: fn(&Order) -> bool| self.order.as_deref().is_some_and(test);
        let with = |amount| NoticeDetails { amount: Some(amount), ..self.about() };
        match *event {
            Event::OrderPending { .. } if is(Order::is_for_guest) => {
                self.customer(NoticeKind::GuestPay)
            }
            Event::OrderHandedOff { .. } if is(Order::is_own_delivery) => {
                self.customer(NoticeKind::OrderPickedUp)
            }
            Event::OrderCompleted { .. } if is(Order::is_own_delivery) => {
                self.customer(NoticeKind::OrderDelivered)
            }
            Event::OwnDeliveryOverdue { restaurant_id, .. } => {
                self.kitchen(restaurant_id, NoticeKind::KitchenOverdue)
            }
            Event::PaymentFailed { .. } => self.customer(NoticeKind::PaymentDeclined),

            Event::PaymentStuck { .. } => self.operators(NoticeKind::OperatorsMoney),
            Event::PaymentDisputed { amount, .. } => {
                self.say(RecipientGroup::Operators, NoticeKind::OperatorsDispute, with(amount));
            }
            Event::DifferenceFound { .. } => self.operators(NoticeKind::OperatorsDifference),
            Event::WebhookTurnedOff { why: OffReason::RightEnded, restaurant_id, .. } => {
                let whom =
                    restaurant_id.map_or(RecipientGroup::Operators, RecipientGroup::Deciders);
                let about = NoticeDetails { restaurant_id, ..NoticeDetails::default() };
                self.say(whom, NoticeKind::WebhookEnded, about);
            }
            Event::WebhookTurnedOff { account_id, .. } => {
                self.say(RecipientGroup::Person(account_id), NoticeKind::WebhookOff, self.about());
            }

            Event::DebtAdded { amount, .. } => {
                self.customer_with(NoticeKind::DebtAdded, with(amount));
            }
            Event::ClaimMade { restaurant_id, .. } => {
                self.say(
                    RecipientGroup::Deciders(restaurant_id),
                    NoticeKind::KitchenClaim,
                    self.about(),
                );
            }
            Event::ClaimSettled { amount, .. } => {
                self.customer_with(NoticeKind::ClaimSettled, with(amount));
            }
            Event::ClaimRefused { .. } => self.customer(NoticeKind::ClaimRefused),
            _ => {}
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "few events are about payouts")]
    fn of_payouts(&mut self, city: &impl View, event: &Event) -> Result<(), Unreadable> {
        let mut about = self.about();
        let (whom, kind) = match *event {
            Event::RefundByHand { refund_id, amount, .. } => {
                if city.refund(refund_id)?.is_some_and(|refund| refund.is_owed) {
                    about.amount = Some(amount);
                    self.customer_with(NoticeKind::RefundOwed, about);
                }
                return Ok(());
            }
            Event::RestaurantAccountSet { restaurant_id } => {
                about.restaurant_id = Some(restaurant_id);
                (RecipientGroup::Deciders(restaurant_id), NoticeKind::KitchenAccountSet)
            }
            Event::AccountRestricted { restaurant_id, is_restricted: true } => {
                about.restaurant_id = Some(restaurant_id);
                (RecipientGroup::Deciders(restaurant_id), NoticeKind::KitchenRestricted)
            }
            Event::CourierAccountSet { courier_id } => {
                (RecipientGroup::Courier(courier_id), NoticeKind::CourierAccountSet)
            }
            Event::CompanyAccountSet { .. } => {
                (RecipientGroup::Operators, NoticeKind::OperatorsAccountSet)
            }
            Event::TransferRefused { amount, attempt: 1, .. } => {
                about.amount = Some(amount);
                (RecipientGroup::Operators, NoticeKind::OperatorsPayout)
            }
            // Operators know of the failures that they have recorded themselves.
            Event::PayoutFailed { payout_id, amount, .. } => {
                let payout = city.payout(payout_id)?;
                if !payout.is_some_and(|it| it.details.as_ref().is_some_and(|it| it.is_transfer()))
                {
                    return Ok(());
                }
                about.amount = Some(amount);
                (RecipientGroup::Operators, NoticeKind::OperatorsPayout)
            }
            _ => return Ok(()),
        };
        self.say(whom, kind, about);
        Ok(())
    }

    fn of_payments(&mut self, city: &impl View, event: &Event) -> Result<(), Unreadable> {
        // Every local payment needs a confirmation, and its customer is on the way there.
        if let Event::PaymentActionRequired { payment_id, .. } = *event
            && city.payment(payment_id)?.is_none_or(|it| it.method.local().is_none())
        {
            self.customer(NoticeKind::PaymentAction);
        }
        let Event::RefundDone { refund_id, amount, .. } = *event else { return Ok(()) };
        let Some(order) = &self.order else { return Ok(()) };
        let unused = order.attempts.iter().find(|id| {
            RefundId::of_unowed(**id) == refund_id
                && (**id != order.payment_id || !order.was_placed())
        });
        let unused = unused.map(|id| city.payment(*id)).transpose()?.flatten();
        let kind = if unused.is_some_and(|it| it.method.is_at_once()) {
            NoticeKind::PaymentReturned
        } else {
            NoticeKind::RefundDone
        };
        self.customer_with(kind, NoticeDetails { amount: Some(amount), ..self.about() });
        Ok(())
    }

    /// Notifies operators of an order that waits for a fraud review. A denied order needs no
    /// review.
    fn of_fraud_cases(&mut self, city: &impl View, event: &Event) -> Result<(), Unreadable> {
        let Event::FraudCaseOpened { case_id } = *event else { return Ok(()) };
        let Some(case) = city.fraud_case(case_id)? else { return Ok(()) };
        if let CaseStatus::Open { decide_by } = case.status {
            let CaseAbout::Order { order_id, .. } = case.about;
            self.order = city.order(order_id)?;
            let about = NoticeDetails { moment: Some(decide_by), ..self.about() };
            self.say(RecipientGroup::Operators, NoticeKind::OperatorsReview, about);
        }
        Ok(())
    }

    /// Notifies restaurants and couriers of quality measures and their duration.
    fn of_measures(&mut self, event: &Event) {
        if let Event::CourierMeasured { courier_id, until, .. } = *event {
            let about = NoticeDetails { moment: until, ..NoticeDetails::default() };
            self.say(RecipientGroup::Courier(courier_id), NoticeKind::CourierMeasured, about);
        }
        let Event::RestaurantMeasured { restaurant_id, step, until, by_hand } = *event else {
            return;
        };
        let kind = match step {
            None => NoticeKind::KitchenFreed,
            Some(MeasureLevel::Warn) => NoticeKind::KitchenWarned,
            Some(MeasureLevel::Limit) => NoticeKind::KitchenLimited,
            Some(MeasureLevel::Pause | MeasureLevel::Hide) => NoticeKind::KitchenPaused,
        };
        let about = NoticeDetails {
            restaurant_id: Some(restaurant_id),
            moment: until,
            ..NoticeDetails::default()
        };
        self.say(RecipientGroup::Deciders(restaurant_id), kind, about);
        if kind == NoticeKind::KitchenPaused && !by_hand {
            self.say(RecipientGroup::Operators, NoticeKind::OperatorsPaused, about);
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "few events are corrections")]
    fn of_corrections(&mut self, event: &Event) {
        let mut about = self.about();
        let (for_customer, for_courier) = match *event {
            Event::MessageSent { recipient, .. } => match recipient {
                MessageParty::Customer => (Some(NoticeKind::OrderMessage), None),
                MessageParty::Courier => (None, Some(NoticeKind::CourierMessage)),
                MessageParty::Desk => return self.operators(NoticeKind::OperatorsMessage),
            },
            Event::OrderChanged { .. } => {
                (Some(NoticeKind::OrderChanged), Some(NoticeKind::CourierChanged))
            }
            Event::DeliveredCorrected { .. } => {
                (Some(NoticeKind::OrderUnderWay), Some(NoticeKind::CourierChanged))
            }
            Event::ReadyUndone { ready_at, .. } => {
                about.moment = Some(ready_at);
                let collects = self.order.as_ref().is_some_and(|it| it.delivery_id.is_none());
                (collects.then_some(NoticeKind::OrderDelayed), Some(NoticeKind::CourierChanged))
            }
            Event::ChangeProposed { total, .. } => {
                about.amount = Some(total);
                (Some(NoticeKind::ChangeProposed), None)
            }
            Event::CashRaised { amount, .. } => {
                about.amount = Some(amount);
                (None, Some(NoticeKind::CourierCash))
            }
            Event::AdditionAnswered { accepted: false, .. } => {
                (Some(NoticeKind::AdditionRefused), None)
            }
            Event::TicketChanged { restaurant_id, .. } => {
                return self.kitchen(restaurant_id, NoticeKind::KitchenChanged);
            }
            // An order keeps its coupon only if a refund has returned a share to a voucher.
            Event::CouponReturned { amount, .. }
                if self.order.as_ref().is_some_and(|it| it.holds.coupon.is_some()) =>
            {
                about.amount = Some(amount);
                (Some(NoticeKind::VoucherGiven), None)
            }
            Event::VoucherGiven { account_id, amount, .. } => {
                about.amount = Some(amount);
                return self.say(
                    RecipientGroup::Customer(account_id),
                    NoticeKind::VoucherGiven,
                    about,
                );
            }
            _ => return,
        };
        for_customer.into_iter().for_each(|kind| self.customer_with(kind, about));
        if let Some((id, kind)) = event.courier_id().zip(for_courier) {
            self.say(RecipientGroup::Courier(id), kind, about);
        }
    }

    /// Notifies a restaurant of an unanswered order.
    fn alert(&mut self, restaurant_id: RestaurantId, step: AlertStep) {
        match step {
            AlertStep::Push => self.kitchen(restaurant_id, NoticeKind::KitchenAgain),
            AlertStep::Sms => self.kitchen(restaurant_id, NoticeKind::KitchenSms),
            AlertStep::Call => self.kitchen(restaurant_id, NoticeKind::KitchenCall),
            AlertStep::Operators => self.operators(NoticeKind::OperatorsAlert),
        }
    }

    /// Notifies the other parties of a cancellation. A kitchen that never saw the order is not
    /// notified.
    fn cancelled(&mut self, restaurant_id: RestaurantId, reason: CancelReason) {
        match reason {
            CancelReason::CustomerChangedMind
            | CancelReason::WrongAddress
            | CancelReason::TooSlow => {}
            CancelReason::NoCourier => self.customer(NoticeKind::NoCourier),
            CancelReason::OutOfStock
            | CancelReason::RestaurantClosed
            | CancelReason::PaymentFailed
            | CancelReason::Fraud
            | CancelReason::Undeliverable
            | CancelReason::Duplicate
            | CancelReason::Operator => self.customer(NoticeKind::OrderCancelled),
        }
        let was_shown = self.order.as_ref().is_some_and(|order| order.was_placed());
        if was_shown {
            self.kitchen(restaurant_id, NoticeKind::KitchenCancelled);
        }
    }

    /// Notifies the courier or the pickup customer that the food is ready.
    fn ready(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let Some(order) = self.order.clone() else { return Ok(()) };
        if order.fulfilment == Fulfilment::Pickup {
            self.customer(NoticeKind::OrderReady);
        }
        let delivery = match order.delivery_id {
            Some(id) => city.delivery(id)?,
            None => None,
        };
        if let Some(courier_id) = delivery.and_then(|delivery| delivery.status.holder()) {
            self.say(RecipientGroup::Courier(courier_id), NoticeKind::CourierReady, self.about());
        }
        Ok(())
    }
}
