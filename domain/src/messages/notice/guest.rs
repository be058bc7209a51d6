//! Chooses the few notifications that guests get. Their numbers are unconfirmed, so these contain
//! no text of a shop. Only the request to pay has its name, since nobody pays a stranger.

use super::NoticeKind;
use crate::order::{Order, OrderState, StepKind};

impl NoticeKind {
    /// True if the text ends with the link to a guest's order.
    pub fn has_guest_link(self) -> bool {
        matches!(self, Self::GuestPay | Self::GuestAccepted | Self::GuestUnderWay)
    }

    /// True if the notification goes to the phone number in the order.
    pub fn uses_order_phone(self) -> bool {
        self.has_guest_link() || matches!(self, Self::GuestEnded | Self::CourierCalling)
    }

    /// Returns what a guest gets in place of this notification to a customer.
    #[expect(clippy::wildcard_enum_match_arm, reason = "guests get no new kind by accident")]
    pub(super) fn for_guest(self, order: &Order) -> Option<Self> {
        match self {
            _ if order.kind.quiet => None,
            Self::OrderPickedUp => Some(Self::GuestUnderWay),
            Self::CourierCalling => Some(self),
            // A request that is cancelled for free must reach nobody.
            _ if order.is_courier_request() => None,
            Self::GuestPay => Some(self),
            Self::OrderAccepted
                if order.count_steps(StepKind::Order(OrderState::Accepted)) == 1 =>
            {
                Some(Self::GuestAccepted)
            }
            Self::OrderRejected | Self::OrderExpired | Self::OrderCancelled | Self::NoCourier => {
                Some(Self::GuestEnded)
            }
            _ => None,
        }
    }
}
