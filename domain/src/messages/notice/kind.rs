//! The table of notifications: topic, channels, urgency and lifetime of each kind.

use super::{PushApp, Topic};
use crate::time::MINUTE_MS;
use serde::{Deserialize, Serialize};

/// Channels that a kind of notification uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoticeReach {
    /// Push notifications only.
    Apps,
    /// Push notifications, or the account's phone number or e-mail address if the person has no
    /// app or does not receive an urgent one.
    Person,
    /// A text message, or an e-mail if there is no phone number.
    Sms,
    /// A phone call.
    Call,
    /// An e-mail that documents a contract, so people cannot switch it off.
    Document,
}

macro_rules! kinds {
    ($($(#[$doc:meta])* $name:ident = $text:literal: $topic:ident $($app:ident)|+,
        $reach:ident $urgent:literal $minutes:literal;)*) => {
        /// Kind of notification. The names are stored and never change.
        #[derive(
            Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
        )]
        #[serde(rename_all = "snake_case")]
        pub enum NoticeKind {
            $($(#[$doc])* $name,)*
        }

        impl NoticeKind {
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            /// Name in records and in the API.
            pub fn name(self) -> &'static str {
                match self {
                    $(Self::$name => $text,)*
                }
            }

            /// Topic for which people choose the channels of this notification.
            pub fn topic(self) -> Topic {
                match self {
                    $(Self::$name => Topic::$topic,)*
                }
            }

            /// Web apps that show the notification.
            pub fn apps(self) -> &'static [PushApp] {
                match self {
                    $(Self::$name => &[$(PushApp::$app),+],)*
                }
            }

            pub fn reach(self) -> NoticeReach {
                match self {
                    $(Self::$name => NoticeReach::$reach,)*
                }
            }

            /// Whether the notification is sent even during quiet hours, because somebody is
            /// waiting.
            pub fn is_urgent(self) -> bool {
                match self {
                    $(Self::$name => $urgent,)*
                }
            }

            /// Time after its event for which the notification is useful, in milliseconds.
            pub fn useful_ms(self) -> i64 {
                match self {
                    $(Self::$name => $minutes * MINUTE_MS,)*
                }
            }
        }
    };
}

// Columns: stored name, topic, apps, reach, urgent, minutes of use.
kinds! {
    OrderAccepted = "order_accepted": Orders Customer, Person false 30;
    OrderRejected = "order_rejected": Orders Customer, Person true 120;
    OrderExpired = "order_expired": Orders Customer, Person true 120;
    OrderCancelled = "order_cancelled": Orders Customer, Person true 1440;
    NoCourier = "no_courier": Orders Customer, Person true 1440;
    OrderDelayed = "order_delayed": Orders Customer, Person false 30;
    /// A pickup order is ready.
    OrderReady = "order_ready": Orders Customer, Person true 60;
    OrderPickedUp = "order_picked_up": Orders Customer, Person false 30;
    CourierAtDoor = "courier_at_door": Orders Customer, Person true 15;
    OrderDelivered = "order_delivered": Orders Customer, Person false 720;
    OrderNoShow = "order_no_show": Orders Customer, Person false 1440;
    SubstitutionProposed = "substitution_proposed": Orders Customer, Person true 10;
    PaymentDeclined = "payment_declined": Orders Customer, Person true 10;
    PaymentAction = "payment_action": Orders Customer, Person true 10;
    RefundDone = "refund_done": Orders Customer, Person false 10080;
    DebtAdded = "debt_added": Orders Customer, Person false 10080;
    ClaimSettled = "claim_settled": Orders Customer, Person false 10080;
    ClaimRefused = "claim_refused": Orders Customer, Person false 10080;
    KitchenNew = "kitchen_new": Work Kitchen, Apps true 15;
    KitchenAgain = "kitchen_again": Work Kitchen, Apps true 5;
    KitchenSms = "kitchen_sms": Work Kitchen, Sms true 5;
    KitchenCall = "kitchen_call": Work Kitchen, Call true 5;
    /// A scheduled order must be started.
    KitchenDue = "kitchen_due": Work Kitchen, Apps true 30;
    KitchenCancelled = "kitchen_cancelled": Work Kitchen, Apps true 120;
    KitchenAnswered = "kitchen_answered": Work Kitchen, Apps true 30;
    KitchenClaim = "kitchen_claim": Work Kitchen, Person false 1440;
    /// The restaurant's quality score is low, or an operator has restricted the restaurant.
    KitchenWarned = "kitchen_warned": Work Kitchen, Person false 10080;
    KitchenLimited = "kitchen_limited": Work Kitchen, Person false 10080;
    KitchenPaused = "kitchen_paused": Work Kitchen, Person true 10080;
    /// The restrictions on a restaurant for low quality have ended.
    KitchenFreed = "kitchen_freed": Work Kitchen, Person false 10080;
    CourierOffer = "courier_offer": Work Courier, Apps true 2;
    CourierReady = "courier_ready": Work Courier, Apps true 30;
    CourierReleased = "courier_released": Work Courier, Apps true 30;
    CourierMeasured = "courier_measured": Work Courier, Person false 10080;
    OperatorsAlert = "operators_alert": Work Desk, Person true 60;
    OperatorsNoCourier = "operators_no_courier": Work Desk, Person true 60;
    OperatorsFailed = "operators_failed": Work Desk, Person true 240;
    /// Tells operators that a banned courier still has the food of an order.
    OperatorsStranded = "operators_stranded": Work Desk, Person true 240;
    /// An order waits for a fraud review.
    OperatorsReview = "operators_review": Work Desk, Person true 30;
    /// A restaurant was paused for low quality, and an operator should contact it.
    OperatorsPaused = "operators_paused": Work Desk, Person false 1440;
    OperatorsMoney = "operators_money": Work Desk, Person true 1440;
    OperatorsDispute = "operators_dispute": Work Desk, Person true 1440;
    OperatorsDifference = "operators_difference": Work Desk, Person false 1440;
    WebhookOff = "webhook_off": Work Kitchen | Desk, Person false 10080;
    /// A webhook has ended, because its creator has lost the role that it requires.
    WebhookEnded = "webhook_ended": Work Kitchen | Desk, Person false 10080;
    /// The courier has tried to reach the customer. From feature level 3 on.
    CourierCalling = "courier_calling": Orders Customer, Person true 10;
    /// The receipt of a new order. From feature level 3 on.
    OrderConfirmed = "order_confirmed": Orders Customer, Document true 1440;
    /// Answers to applications, sent from feature level 3 on.
    KitchenApproved = "kitchen_approved": Work Kitchen, Person false 10080;
    KitchenRejected = "kitchen_rejected": Work Kitchen, Person false 10080;
    CourierApproved = "courier_approved": Work Courier, Person false 10080;
    CourierRejected = "courier_rejected": Work Courier, Person false 10080;
    /// Messages about cash and payouts, sent from feature level 3 on.
    RefundOwed = "refund_owed": Orders Customer, Person false 10080;
    KitchenAccountSet = "kitchen_account_set": Work Kitchen, Person true 2880;
    CourierAccountSet = "courier_account_set": Work Courier, Person true 2880;
    OperatorsAccountSet = "operators_account_set": Work Desk, Person false 2880;
    OperatorsPayout = "operators_payout": Work Desk, Person false 1440;
    /// Messages about corrections, sent from feature level 4 on.
    OrderMessage = "order_message": Orders Customer, Person true 15;
    CourierMessage = "courier_message": Work Courier, Apps true 15;
    OperatorsMessage = "operators_message": Work Desk, Apps true 15;
    CourierChanged = "courier_changed": Work Courier, Apps true 30;
    KitchenChanged = "kitchen_changed": Work Kitchen, Apps true 30;
    OrderChanged = "order_changed": Orders Customer, Apps false 30;
    AdditionRefused = "addition_refused": Orders Customer, Apps false 30;
    OrderUnderWay = "order_under_way": Orders Customer, Person true 30;
    VoucherGiven = "voucher_given": Orders Customer, Person false 10080;
    /// Asks a caller to pay by their link.
    GuestPay = "guest_pay": Orders Customer, Sms true 15;
    /// Tells a caller that the kitchen has accepted.
    GuestAccepted = "guest_accepted": Orders Customer, Sms true 30;
    /// Sends a guest the link to their delivery.
    GuestUnderWay = "guest_under_way": Orders Customer, Sms true 30;
    /// Tells a caller that their order will not come.
    GuestEnded = "guest_ended": Orders Customer, Sms true 120;
    /// Reminds a kitchen to report the end of its own delivery.
    KitchenOverdue = "kitchen_overdue": Work Kitchen, Apps true 45;
    KitchenRestricted = "kitchen_restricted": Work Kitchen, Person false 2880;
    /// Tells a customer that a payment came after its attempt had ended, and went back.
    PaymentReturned = "payment_returned": Orders Customer, Person false 10080;
    /// Messages with the link to a decision or report.
    DecisionMade = "decision_made": Work Customer | Kitchen | Courier, Person false 20160;
    DecisionAnswered = "decision_answered": Work Customer | Kitchen | Courier, Person false 20160;
    KitchenCommission = "kitchen_commission": Work Kitchen, Person false 20160;
    /// A request for a review or a proposed quarantine waits.
    OperatorsDecision = "operators_decision": Work Desk, Person false 1440;
    /// Messages about a higher price, sent from feature level 5 on.
    ChangeProposed = "change_proposed": Orders Customer, Person true 30;
    CourierCash = "courier_cash": Work Courier, Apps true 30;
    /// Messages to shops, sent from feature level 5 on.
    StandingFailed = "standing_failed": Work Kitchen, Person false 1440;
    InvoiceOverdue = "invoice_overdue": Work Kitchen, Person false 10080;
}

impl NoticeKind {
    /// Returns whether this warns of a new account for payouts. A thief could switch it off or
    /// receive it in an app, so it always goes to the person's contact too.
    pub fn is_warning(self) -> bool {
        matches!(
            self,
            Self::KitchenAccountSet | Self::CourierAccountSet | Self::OperatorsAccountSet
        )
    }

    /// Returns whether another channel follows a push message that no app confirms.
    pub fn needs_receipt(self) -> bool {
        self.is_urgent() && self.reach() == NoticeReach::Person && !self.is_warning()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde::de::IntoDeserializer;
    use serde::de::value::Error;

    #[test]
    fn notification_kind_names_equal_their_serialized_names() {
        for kind in NoticeKind::ALL {
            let stored: Result<NoticeKind, Error> =
                NoticeKind::deserialize(kind.name().into_deserializer());
            assert_eq!(stored, Ok(*kind));
        }
    }
}
