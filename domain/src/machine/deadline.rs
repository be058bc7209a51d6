//! Deadlines: records of moments at which something must happen. The leader reads them and proposes
//! `FireDeadline`. `apply` checks that the moment has come and the record still exists.

use crate::fraud::TraceKey;
use crate::ids::{
    AccountId, ClaimId, CourierId, DeliveryId, OrderId, PaymentId, QuoteId, RestaurantId, SessionId,
};
use crate::level::Level;
use crate::moderation::BanSubject;
use crate::order::AlertStep;
use crate::quality::QualitySubject;
use crate::sealed::Digest;
use crate::stock::StockTarget;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// A moment and what must happen then. Both together identify the record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Deadline {
    /// The earliest moment at which the action may happen.
    pub due_at: Timestamp,
    pub due: Due,
}

/// Action that is due at a deadline. The order of the variants is part of the storage key: add new
/// ones at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Due {
    /// Cancels an unpaid order.
    PayBy(OrderId),
    /// Ends an order that the kitchen did not answer.
    AcceptBy(OrderId),
    /// Ends an offer that the courier did not answer, so that the next courier is asked. The number
    /// identifies the offer among those of the delivery (fencing number).
    OfferExpires(DeliveryId, u32),
    /// Cancels an order for which no courier was found. The platform bears the cost.
    NoCourier(OrderId),
    /// Deletes an expired or used quote.
    QuoteGone(QuoteId),
    /// Ends a session.
    SessionEnds(SessionId),
    /// Ends a pause or busy mode.
    AvailabilityEnds(RestaurantId),
    /// Puts a dish or option back in stock.
    StockReturns(RestaurantId, StockTarget),
    /// Deletes the reservations of a past time slot.
    SlotGone(RestaurantId, Timestamp),
    /// Tells the kitchen to start a scheduled order.
    KitchenAt(OrderId),
    /// Ends a pickup order that nobody collected.
    NoShowAt(OrderId),
    /// Ends a substitution proposal that the customer did not answer.
    SubstitutionBy(OrderId),
    /// Decides a claim that the restaurant did not answer.
    ClaimAnswerBy(ClaimId),
    /// Alerts operators when an order has no courier 15 minutes after its food was ready.
    CourierMissing(OrderId),
    /// Takes the delivery from a courier who did not arrive at the kitchen. The number is the
    /// fencing number of the courier's offer.
    NoProgress(DeliveryId, u32),
    /// Alerts operators to a payment that makes no progress.
    MoneyStuck(PaymentId),
    /// Deletes the record of a webhook call from the payment gateway, once the call can no longer
    /// be repeated.
    InboxGone(Digest),
    /// Escalates the alert for an order that the kitchen ignores.
    Alert(OrderId, AlertStep),
    /// Deletes old login attempts.
    AttemptsGone(Digest),
    /// Ends a ban.
    BanEnds(BanSubject),
    /// Cancels an order because of a ban, or updates whether its rating counts.
    BanAftermath(OrderId),
    /// Decides an order that no operator reviewed in time.
    ReviewBy(OrderId),
    /// Acts on a quality score that has crossed a threshold.
    ScoreMoved(QualitySubject),
    /// Ends a quality measure, such as a pause.
    MeasureEnds(QualitySubject),
    /// Ends a temporary operator role.
    RoleEnds(AccountId),
    /// Removes personal data from the next batch of an erased person's orders. The number says how
    /// many orders were processed before.
    ErasureGoesOn(AccountId, u32),
    /// Deletes a fraud history that is no longer needed.
    TraceEnds(TraceKey),
    /// Deletes the trail of an order. Exists since feature level 2.
    TrailEnds(OrderId),
    /// Ends a shift at its announced time, or joins it with the next. Exists since feature level 3.
    ShiftEnds(CourierId),
    /// Deletes the keyed hash of an erased contact. Exists since feature level 4.
    ErasedContactEnds(Digest),
    /// Erases a guest.
    GuestEnds(AccountId),
    /// Reminds a restaurant of its own delivery, or completes it.
    OwnDeliveryDue(OrderId),
    /// Dismisses a proposal that no operator has confirmed.
    ProposalLapses(crate::ids::DecisionId),
    /// Deletes the messages that have outlasted an order, once support has answered them.
    MessagesEnd(OrderId),
    /// Reminds the company with this payee id of its invoice, unless that is paid.
    InvoiceDue(RestaurantId),
    /// Announces the next day of a courier's rota.
    RotaGoesOn(CourierId),
    /// Deletes the bank account of an erased courier who is paid, or their name and tax details.
    FormerCourierDue(CourierId),
    /// Erases an account that was set aside, unless support has returned it.
    SetAsideEnds(AccountId),
}

impl Due {
    /// Feature level that is needed to fire this deadline. Deadlines are stored as records too, so
    /// a command that writes a new kind of deadline needs the same level.
    pub fn since(&self) -> Level {
        match self {
            Self::PayBy { .. }
            | Self::AcceptBy { .. }
            | Self::OfferExpires { .. }
            | Self::NoCourier { .. }
            | Self::QuoteGone { .. }
            | Self::SessionEnds { .. }
            | Self::AvailabilityEnds { .. }
            | Self::StockReturns { .. }
            | Self::SlotGone { .. }
            | Self::KitchenAt { .. }
            | Self::NoShowAt { .. }
            | Self::SubstitutionBy { .. }
            | Self::ClaimAnswerBy { .. }
            | Self::CourierMissing { .. }
            | Self::NoProgress { .. }
            | Self::MoneyStuck { .. }
            | Self::InboxGone { .. }
            | Self::Alert { .. }
            | Self::AttemptsGone { .. }
            | Self::BanEnds { .. }
            | Self::BanAftermath { .. }
            | Self::ReviewBy { .. }
            | Self::ScoreMoved { .. }
            | Self::MeasureEnds { .. }
            | Self::RoleEnds { .. }
            | Self::ErasureGoesOn { .. }
            | Self::TraceEnds { .. } => Level::ONE,
            Self::TrailEnds { .. } => Level::TWO,
            Self::ShiftEnds { .. } => Level::THREE,
            Self::ErasedContactEnds { .. }
            | Self::GuestEnds { .. }
            | Self::ProposalLapses { .. }
            | Self::OwnDeliveryDue { .. } => Level::FOUR,
            Self::MessagesEnd { .. } | Self::InvoiceDue { .. } | Self::RotaGoesOn { .. } => {
                Level::FIVE
            }
            Self::FormerCourierDue { .. } | Self::SetAsideEnds { .. } => Level::SIX,
        }
    }

    /// Id of the thing that the deadline concerns, for the audit chain.
    pub fn subject(&self) -> String {
        match self {
            Self::PayBy(order_id)
            | Self::AcceptBy(order_id)
            | Self::NoCourier(order_id)
            | Self::KitchenAt(order_id)
            | Self::NoShowAt(order_id)
            | Self::SubstitutionBy(order_id)
            | Self::CourierMissing(order_id)
            | Self::BanAftermath(order_id)
            | Self::ReviewBy(order_id)
            | Self::TrailEnds(order_id)
            | Self::OwnDeliveryDue(order_id)
            | Self::MessagesEnd(order_id)
            | Self::Alert(order_id, _) => order_id.to_string(),
            Self::AvailabilityEnds(restaurant_id)
            | Self::StockReturns(restaurant_id, _)
            | Self::InvoiceDue(restaurant_id)
            | Self::SlotGone(restaurant_id, _) => restaurant_id.to_string(),
            Self::ClaimAnswerBy(claim_id) => claim_id.to_string(),
            Self::OfferExpires(delivery_id, _) | Self::NoProgress(delivery_id, _) => {
                delivery_id.to_string()
            }
            Self::ProposalLapses(id) => id.to_string(),
            Self::QuoteGone(quote_id) => quote_id.to_string(),
            Self::MoneyStuck(payment_id) => payment_id.to_string(),
            Self::InboxGone(key) | Self::AttemptsGone(key) => format!("{key:?}"),
            Self::BanEnds(subject) => subject.to_string(),
            Self::ScoreMoved(of) | Self::MeasureEnds(of) => of.to_string(),
            Self::SessionEnds(session_id) => session_id.to_string(),
            Self::ShiftEnds(courier_id)
            | Self::RotaGoesOn(courier_id)
            | Self::FormerCourierDue(courier_id) => courier_id.to_string(),
            Self::RoleEnds(account_id)
            | Self::GuestEnds(account_id)
            | Self::SetAsideEnds(account_id) => account_id.to_string(),
            Self::ErasureGoesOn(account_id, _) => account_id.to_string(),
            Self::TraceEnds(TraceKey::Account(account_id)) => account_id.to_string(),
            Self::TraceEnds(TraceKey::Device(mark)) => mark.to_string(),
            Self::TraceEnds(TraceKey::Card(mark)) => mark.to_string(),
            // Audit entries are permanent, and whoever has them could find the address by trying
            // all of them.
            Self::TraceEnds(TraceKey::Address(_)) => "door".to_owned(),
            Self::ErasedContactEnds(_) => "contact".to_owned(),
        }
    }
}
