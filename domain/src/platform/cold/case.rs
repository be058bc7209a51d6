//! The records of one order that move together, and the condition for moving them.

use super::{BlockPlace, ColdId, ColdStub, ListedStub, stub_of};
use crate::account::erase_orders::{clear_delivery, clear_order, square};
use crate::claim::{Claim, ClaimState};
use crate::delivery::{Delivery, DeliveryState};
use crate::ids::OrderId;
use crate::image::ImageHash;
use crate::level::Level;
use crate::money::Money;
use crate::order::Order;
use crate::order::case::inconsistent;
use crate::payment::{Payment, PaymentStatus};
use crate::refund::{Refund, RefundStatus};
use crate::time::{DAY_MS, Timestamp};
use crate::view::{RecordResult, Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Age up to which an order stays for a kitchen that has not confirmed its cancellation.
const UNSEEN_MS: i64 = 30 * DAY_MS;

/// An order with its payments, delivery and refunds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ColdCase {
    pub order: Order,
    /// All attempts and tips.
    pub payments: Vec<Payment>,
    pub delivery: Option<Delivery>,
    pub refunds: Vec<Refund>,
}

/// Returns an order if it is in the state. `None` if it has moved or is unknown.
///
/// # Errors
/// If the state cannot be read.
pub fn hot_order(city: &impl View, id: OrderId) -> RecordResult<Order> {
    match stub_of(city, ColdId::Order(id))? {
        Some(_) => Ok(None),
        None => city.order(id),
    }
}

fn part<T: Clone>(found: RecordResult<T>) -> Result<T, Unreadable> {
    found?.map(Arc::unwrap_or_clone).ok_or_else(|| inconsistent("an order has lost a record"))
}

impl ColdCase {
    /// Loads the records of an order. `None` if it has moved or is unknown.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn load(city: &impl View, id: OrderId) -> Result<Option<Self>, Unreadable> {
        let Some(order) = hot_order(city, id)? else { return Ok(None) };
        let payments = order.attempts.iter().chain(&order.tips).chain([&order.payment_id]);
        let payments = BTreeSet::from_iter(payments).into_iter().map(|id| part(city.payment(*id)));
        let refunds = order.refunds.iter().map(|id| part(city.refund(*id)));
        Ok(Some(Self {
            payments: payments.collect::<Result<_, _>>()?,
            delivery: order.delivery_id.map(|id| part(city.delivery(id))).transpose()?,
            refunds: refunds.collect::<Result<_, _>>()?,
            order: Arc::unwrap_or_clone(order),
        }))
    }

    /// Loads the claims about the order. They stay in the state when it moves, until an erasure.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn claims(&self, city: &impl View) -> Result<Vec<Claim>, Unreadable> {
        let claims = self.order.claims.iter().filter_map(|id| city.claim(*id).transpose());
        claims.map(|claim| claim.map(Arc::unwrap_or_clone)).collect()
    }

    /// Returns true if the order has ended, and nobody waits for anything about it.
    pub(super) fn is_settled(&self, claims: &[Claim]) -> bool {
        let order = &self.order;
        let is_paid_out = |it: &Refund| it.status != RefundStatus::Pending && !it.is_owed;
        let is_decided = |claim: &Claim| match claim.status.state() {
            ClaimState::Settled | ClaimState::Refused => true,
            ClaimState::Open | ClaimState::Contested => false,
        };
        order.status.state().is_terminal()
            && order.unanswered_at.is_none()
            && order.held_until.is_none()
            && self.delivery.iter().all(has_ended)
            && self.payments.iter().all(is_at_rest)
            && self.refunds.iter().all(is_paid_out)
            && claims.iter().all(is_decided)
    }

    /// Returns true if the order is settled, and its kitchen has seen its end or had time to.
    pub fn may_move(&self, claims: &[Claim], now: Timestamp) -> bool {
        let is_seen = !self.order.end_unseen || now.ms_since(self.order.placed_at) >= UNSEEN_MS;
        is_seen && self.order.question_after_end().is_none() && self.is_settled(claims)
    }

    /// Log index of the last change to any of the records.
    pub(super) fn revision(&self, claims: &[Claim]) -> u64 {
        let payments = self.payments.iter().map(|it| it.revision);
        let others = payments.chain(self.delivery.iter().map(|it| it.revision));
        let others = others.chain(self.refunds.iter().map(|it| it.revision));
        others.chain(claims.iter().map(|it| it.revision)).fold(self.order.revision, u64::max)
    }

    /// Rounds the door to a square kilometre, and drops messages and card tokens, since an erasure
    /// rewrites no file.
    pub fn prepare_for_file(&mut self) {
        self.payments.iter_mut().for_each(Payment::forget_payer);
        self.order.corrections.messages.clear();
        self.order.destination.iter_mut().for_each(|to| to.position = square(to.position));
        self.delivery.iter_mut().for_each(|delivery| delivery.drop = square(delivery.drop));
    }

    /// Removes what an erasure removes, if the customer is erased. Returns whether they are.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn clear_if_erased(&mut self, city: &impl View) -> Result<bool, Unreadable> {
        let customer = city.account(self.order.customer_id)?;
        let is_erased = customer.is_some_and(|account| account.erased.is_some());
        if is_erased {
            let level = Level::of(city)?;
            clear_order(&mut self.order, level);
            if level.has(crate::Rule::FullErasure) {
                self.payments.iter_mut().for_each(Payment::forget_payer);
                self.refunds.iter_mut().for_each(|refund| refund.reason.clear());
            }
            self.delivery.iter_mut().for_each(clear_delivery);
        }
        Ok(is_erased)
    }

    /// Ids of all records, the order first.
    pub fn ids(&self) -> impl Iterator<Item = ColdId> {
        let payments = self.payments.iter().map(|it| ColdId::Payment(it.id));
        let delivery = self.delivery.iter().map(|it| ColdId::Delivery(it.id));
        let refunds = self.refunds.iter().map(|it| ColdId::Refund(it.id));
        [ColdId::Order(self.order.id)].into_iter().chain(payments).chain(delivery).chain(refunds)
    }

    /// Photo and signature of the delivery.
    pub(super) fn proofs(&self) -> Vec<ImageHash> {
        self.delivery.iter().flat_map(|delivery| delivery.proven.pictures()).collect()
    }

    /// Creates the stubs of all records.
    pub(super) fn stubs(&self, place: BlockPlace, level: Level) -> impl Iterator<Item = ColdStub> {
        let Order { customer_id, restaurant_id, placed_at, status, .. } = self.order;
        let (state, proofs) = (status.state(), self.proofs());
        let is_withheld = !self.order.counts_for_the_kitchen(level);
        let mut listed = Some(ListedStub::Order {
            customer_id,
            restaurant_id,
            state,
            placed_at,
            proofs,
            is_withheld,
        });
        self.ids().map(move |id| ColdStub { id, place, listed: listed.take() })
    }
}

fn has_ended(delivery: &Delivery) -> bool {
    match delivery.status.state() {
        DeliveryState::Delivered
        | DeliveryState::Returned
        | DeliveryState::Disposed
        | DeliveryState::Cancelled
        | DeliveryState::Lost => true,
        DeliveryState::Waiting
        | DeliveryState::Unassigned
        | DeliveryState::Offering
        | DeliveryState::Assigned
        | DeliveryState::AtStore
        | DeliveryState::PickedUp
        | DeliveryState::AtDoor
        | DeliveryState::Failed
        | DeliveryState::Returning => false,
    }
}

/// Returns true if a payment of an ended order changes only by a later refund or dispute.
fn is_at_rest(payment: &Payment) -> bool {
    let has_ended = match payment.status {
        PaymentStatus::None
        | PaymentStatus::CashDue
        | PaymentStatus::CashCollected
        | PaymentStatus::Failed
        | PaymentStatus::Captured
        | PaymentStatus::Voided
        | PaymentStatus::Lost => true,
        PaymentStatus::Authorizing
        | PaymentStatus::ActionRequired
        | PaymentStatus::Authorized
        | PaymentStatus::Capturing
        | PaymentStatus::Voiding
        | PaymentStatus::Disputed => false,
    };
    has_ended
        && payment.work.is_none()
        && payment.waiting.is_empty()
        && payment.stuck_at.is_none()
        && payment.refunding == Money::ZERO
        && payment.dispute.as_ref().is_none_or(|dispute| dispute.closed.is_some())
}
