//! Decides whether a notification about an order is still of use.

use super::NoticeKind;
use crate::order::{Order, OrderState};

/// True if a notification still fits the order's state. False for a call about an order that was
/// answered meanwhile.
pub fn is_wanted(kind: NoticeKind, order: &Order) -> bool {
    is_wanted_in(
        kind,
        order,
        order.status.state(),
        order.alert.is_some() || order.unanswered_at.is_some(),
    )
}

/// Decides by kind. `waits` is true while the kitchen has not answered.
fn is_wanted_in(kind: NoticeKind, order: &Order, state: OrderState, waits: bool) -> bool {
    match kind {
        NoticeKind::KitchenNew if order.is_courier_request() => false,
        NoticeKind::KitchenNew | NoticeKind::KitchenDue => !state.is_terminal(),
        NoticeKind::KitchenAgain | NoticeKind::KitchenSms | NoticeKind::KitchenCall => {
            waits && order.seen_at.is_none()
        }
        NoticeKind::OperatorsAlert => waits,
        NoticeKind::OrderMessage | NoticeKind::CourierMessage | NoticeKind::OperatorsMessage => {
            !state.is_terminal() || !order.corrections.messages.is_empty()
        }
        NoticeKind::CourierChanged
        | NoticeKind::CourierCash
        | NoticeKind::KitchenChanged
        | NoticeKind::OrderChanged
        | NoticeKind::AdditionRefused
        | NoticeKind::GuestAccepted
        | NoticeKind::GuestUnderWay
        | NoticeKind::KitchenOverdue
        | NoticeKind::OrderUnderWay => !state.is_terminal(),
        // A finished order has a notification of its own.
        NoticeKind::GuestPay | NoticeKind::PaymentDeclined => state == OrderState::Pending,
        NoticeKind::SubstitutionProposed => order.substitution.is_some(),
        NoticeKind::ChangeProposed => order.proposed_change().is_some(),
        NoticeKind::OperatorsReview => order.held_until.is_some(),
        NoticeKind::CourierCalling => state == OrderState::HandedOff,
        NoticeKind::OrderAccepted
        | NoticeKind::OrderConfirmed
        | NoticeKind::OrderRejected
        | NoticeKind::OrderExpired
        | NoticeKind::OrderCancelled
        | NoticeKind::NoCourier
        | NoticeKind::OrderDelayed
        | NoticeKind::OrderReady
        | NoticeKind::OrderPickedUp
        | NoticeKind::CourierAtDoor
        | NoticeKind::OrderDelivered
        | NoticeKind::OrderNoShow
        | NoticeKind::PaymentAction
        | NoticeKind::RefundDone
        | NoticeKind::DebtAdded
        | NoticeKind::ClaimSettled
        | NoticeKind::ClaimRefused
        | NoticeKind::KitchenCancelled
        | NoticeKind::KitchenAnswered
        | NoticeKind::KitchenClaim
        | NoticeKind::KitchenWarned
        | NoticeKind::KitchenLimited
        | NoticeKind::KitchenPaused
        | NoticeKind::KitchenFreed
        | NoticeKind::KitchenApproved
        | NoticeKind::KitchenRejected
        | NoticeKind::CourierApproved
        | NoticeKind::CourierRejected
        | NoticeKind::RefundOwed
        | NoticeKind::KitchenAccountSet
        | NoticeKind::KitchenRestricted
        | NoticeKind::PaymentReturned
        | NoticeKind::CourierAccountSet
        | NoticeKind::OperatorsAccountSet
        | NoticeKind::OperatorsPayout
        | NoticeKind::CourierMeasured
        | NoticeKind::OperatorsPaused
        | NoticeKind::CourierOffer
        | NoticeKind::CourierReady
        | NoticeKind::CourierReleased
        | NoticeKind::OperatorsNoCourier
        | NoticeKind::OperatorsFailed
        | NoticeKind::OperatorsStranded
        | NoticeKind::OperatorsMoney
        | NoticeKind::OperatorsDispute
        | NoticeKind::OperatorsDifference
        | NoticeKind::VoucherGiven
        | NoticeKind::GuestEnded
        | NoticeKind::DecisionMade
        | NoticeKind::DecisionAnswered
        | NoticeKind::KitchenCommission
        | NoticeKind::OperatorsDecision
        | NoticeKind::StandingFailed
        | NoticeKind::InvoiceOverdue
        | NoticeKind::WebhookOff
        | NoticeKind::WebhookEnded => true,
    }
}
