//! Scopes of API keys. Commands without a scope are not available to API keys: payments, people and
//! the keys themselves.

use crate::command::Command;
use serde::{Deserialize, Serialize};
use std::fmt;

/// A scope of an API key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    /// See the orders of a kitchen and change their state.
    Orders,
    /// Edit the menu.
    Menu,
    /// Change stock and availability.
    Stock,
    /// Create and change webhooks.
    Webhooks,
    /// Read the event feed. No command needs this scope.
    Events,
    /// Report the positions of the city's couriers. No command needs this scope. Exists from
    /// feature level 2 on.
    Fleet,
}

impl Scope {
    /// Name in the API.
    pub fn name(self) -> &'static str {
        match self {
            Self::Orders => "orders",
            Self::Menu => "menu",
            Self::Stock => "stock",
            Self::Webhooks => "webhooks",
            Self::Events => "events",
            Self::Fleet => "fleet",
        }
    }

    /// Scope that a command needs. `None` if no API key may propose it.
    pub(super) fn of(command: &Command) -> Option<Self> {
        match command {
            Command::AcceptOrder(_)
            | Command::RejectOrder(_)
            | Command::StartOrder(_)
            | Command::DelayOrder(_)
            | Command::ReadyOrder(_)
            | Command::CancelOrder(_)
            | Command::SeenOrder(_)
            | Command::HandOverOrder(_)
            | Command::NoShowOrder(_)
            | Command::ProposeSubstitution(_) => Some(Self::Orders),
            Command::PutMenu(_) | Command::EditMenu(_) => Some(Self::Menu),
            Command::SetStock(_) | Command::SetAvailability(_) | Command::SetCapacity(_) => {
                Some(Self::Stock)
            }
            Command::Webhook(_) => Some(Self::Webhooks),
            Command::FoundCity(_)
            | Command::SignUp(_)
            | Command::OpenSession(_)
            | Command::RotateSession(_)
            | Command::CloseSession(_)
            | Command::BanAccount(_)
            | Command::UnbanAccount(_)
            | Command::Own(_)
            | Command::Attempt(_)
            | Command::Access(_)
            | Command::PutRestaurant(_)
            | Command::ApproveRestaurant(_)
            | Command::SignUpCourier(_)
            | Command::ApproveCourier(_)
            | Command::SetCourierOnline(_)
            | Command::MakeQuote(_)
            | Command::PlaceOrder(_)
            | Command::RecordGatewayAnswer(_)
            | Command::RecordGatewayEvent(_)
            | Command::RecordDifference(_)
            | Command::RetryPayment(_)
            | Command::TipOrder(_)
            | Command::MakePayout(_)
            | Command::OfferDelivery(_)
            | Command::TakeOffer(_)
            | Command::DeclineOffer(_)
            | Command::DropDelivery(_)
            | Command::UnassignDelivery(_)
            | Command::AdvanceDelivery(_)
            | Command::FailDelivery(_)
            | Command::RateOrder(_)
            | Command::SetTerms(_)
            | Command::TrimFeed(_)
            | Command::ClearDebt(_)
            | Command::Hours(_)
            | Command::PutCoupon(_)
            | Command::PutImage(_)
            | Command::Notice(_)
            | Command::AnswerSubstitution(_)
            | Command::RefundOrder(_)
            | Command::MakeClaim(_)
            | Command::AnswerClaim(_)
            | Command::SettleClaim(_)
            | Command::ReplyRating(_)
            | Command::LogContact(_)
            | Command::AttachProof(_)
            | Command::DirectDelivery(_) => None,
            Command::Moderation(_) | Command::Fraud(_) | Command::Company(_) => None,
            Command::FireDeadline(_) | Command::RaiseLevel(_) | Command::Tracking(_) => None,
            Command::Operate(_) | Command::Restore(_) | Command::Dispatch(_) => None,
            Command::StoreCertificates(_) | Command::Books(_) | Command::Cold(_) => None,
        }
    }
}

impl fmt::Display for Scope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
