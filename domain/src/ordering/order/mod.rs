//! Orders, from checkout to their end.

pub(crate) mod accept;
pub(crate) mod alert;
pub(crate) mod bill;
pub(crate) mod cancel;
pub(crate) mod case;
pub(crate) mod cash;
pub(crate) mod delay;
mod destination;
pub(crate) mod ending;
pub(crate) mod expire;
pub(crate) mod hand_over;
pub(crate) mod kitchen;
pub(crate) mod late;
pub(crate) mod mark_seen;
pub(crate) mod no_show;
pub(crate) mod pin;
pub(crate) mod place;
pub(crate) mod ready;
pub(crate) mod reject;
pub(crate) mod release;
pub(crate) mod reservations;
mod ride;
pub(crate) mod sale;
pub(crate) mod schedule;
pub(crate) mod start;
mod status;
mod step;
pub(crate) mod substitute;
mod supply;
pub(crate) mod tip_limit;

pub use accept::AcceptOrder;
pub use alert::{Alert, AlertStep, AlertTimes};
pub use bill::{Bill, Settlement, Situation};
pub use cancel::{CancelOrder, CancelReason, cancellation, fault_by_platform, late_cancellation};
pub use delay::DelayOrder;
pub use destination::Destination;
pub use hand_over::HandOverOrder;
pub use late::late_party;
pub use mark_seen::SeenOrder;
pub use no_show::NoShowOrder;
pub use pin::PinKind;
pub use place::{OrderContent, OrderRequest, PlaceOrder};
pub use ready::ReadyOrder;
pub use reject::{RejectOrder, RejectReason};
pub use ride::{RidePay, RoadDistance};
pub use schedule::{
    ASAP_WINDOW_MS, Forecast, KitchenLoad, OrderTiming, RelativeWindow, Window, travel_ms,
};
pub use start::StartOrder;
pub use status::{OrderState, OrderStatus};
pub use step::{ChangedBy, OrderPart, OrderStep, StepDetail, StepKind};
pub use substitute::{
    AnswerSubstitution, ItemChange, ProposalAnswer, ProposeSubstitution, Substitution,
    SubstitutionAnswer,
};

use crate::city::CommissionTax;
use crate::correction::{Corrections, is_default};
use crate::coupon::CouponHold;
use crate::entry::Stamp;
use crate::fraud::{Assessment, Marks};
use crate::ids::{AccountId, ClaimId, DeliveryId, OrderId, PaymentId, RefundId, RestaurantId};
use crate::pricing::Receipt;
use crate::quality::Flaw;
use crate::sealed::{Digest, Sealed};
use crate::shop::OrderKind;
use crate::slot::SlotHold;
use crate::stock::StockHold;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A customer's order at one restaurant, with its receipt, status and timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Order {
    /// Id of the order, derived from the customer and the request's idempotency key.
    pub id: OrderId,
    pub customer_id: AccountId,
    pub restaurant_id: RestaurantId,
    #[serde(default)]
    pub fulfilment: Fulfilment,
    /// As soon as possible, or in a time slot.
    #[serde(default)]
    pub when: OrderTiming,
    /// Items and prices, including accepted substitutions.
    pub receipt: Receipt,
    /// The original receipt, if a substitution has changed it.
    #[serde(default)]
    pub first_receipt: Option<Box<Receipt>>,
    /// Position and address to deliver to. `None` if the customer picks the order up.
    pub destination: Option<Destination>,
    /// Straight line from the kitchen to the door in metres, measured by the node that received the
    /// request. 0 for pickup.
    pub distance_m: u32,
    /// Way to the door by road. `None` for pickup, in a city without roads, and below feature
    /// level 3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub road: Option<RoadDistance>,
    /// Pay of the newest offer to a courier. `None` for pickup and below feature level 3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ride_pay: Option<RidePay>,
    /// Whether the courier leaves the food at the door. Requires a photo.
    #[serde(default)]
    pub contactless: bool,
    /// PINs and codes for the hand-over.
    #[serde(default)]
    pub pins: Pins,
    /// Note for the kitchen, encrypted.
    pub note: Sealed,
    /// Name and phone number that the customer gave for this order, encrypted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<Sealed>,
    /// The current payment attempt.
    pub payment_id: PaymentId,
    /// All payment attempts, in order.
    #[serde(default)]
    pub attempts: Vec<PaymentId>,
    /// Tips, each a payment of its own.
    #[serde(default)]
    pub tips: Vec<PaymentId>,
    /// Id of the order's delivery. `None` for pickup, and if the restaurant delivers.
    pub delivery_id: Option<DeliveryId>,
    pub placed_at: Timestamp,
    /// Index of the log entry that placed the order.
    pub placed_index: u64,
    /// True if the order had to wait for its payment or a fraud review before the kitchen saw it.
    pub placed_as_pending: bool,
    /// Keyed hashes of the device and card that the order was placed with.
    #[serde(default)]
    pub marks: Marks,
    /// Result of the fraud rules.
    #[serde(default)]
    pub assessment: Option<Box<Assessment>>,
    /// Until when the order waits for a fraud review. The deadline `ReviewBy` is set for this time.
    #[serde(default)]
    pub held_until: Option<Timestamp>,
    /// SHA-256 of the request that placed the order.
    pub request: Digest,
    pub status: OrderStatus,
    /// When the food is expected to be ready, or was.
    pub ready_at: Option<Timestamp>,
    /// The time that the kitchen promised when it accepted the order.
    #[serde(default)]
    pub first_ready_at: Option<Timestamp>,
    /// Delivery or pickup time promised to the customer. Only another door or time changes it.
    #[serde(default)]
    pub promised: Window,
    /// Queue and busy mode of the kitchen when the order was placed. `None` if the kitchen had
    /// neither, or the order had no forecast, as at feature level 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kitchen_load: Option<KitchenLoad>,
    /// Version of the company and its legal texts at the time of ordering. `None` if none was set.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub company_version: Option<u64>,
    /// Tax on the commission if the restaurant sells the food. `None` if the platform sells it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub commission_tax: Option<CommissionTax>,
    /// Payee id of the restaurant's company. `None` before the restaurant's first sale.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub later_payee_id: Option<RestaurantId>,
    /// Name and address for the receipts, encrypted for the city. The order's end moves them there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub buyer: Option<Sealed>,
    /// Allergens that the customer must avoid, encrypted. `None` if they have named none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub allergies: Option<Sealed>,
    /// True if the entry that ended the order has added it to the daily sums.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub counted: bool,
    /// When the kitchen should start. A scheduled order has a deadline for it, which notifies the
    /// kitchen and starts the search for a courier.
    #[serde(default)]
    pub kitchen_at: Timestamp,
    /// Whether the deadline that starts the order (`KitchenAt`) exists.
    #[serde(default)]
    pub kitchen_awaited: bool,
    /// Until when a pickup order waits for its customer. The deadline `NoShowAt` is set for this
    /// time.
    #[serde(default)]
    pub no_show_at: Option<Timestamp>,
    /// Reserved stock, slot capacity and coupon.
    #[serde(default)]
    pub holds: Reservations,
    /// Open proposal of the kitchen to change an item.
    #[serde(default)]
    pub substitution: Option<Box<Substitution>>,
    /// Answer to the kitchen's last substitution proposal, from the customer or by default.
    #[serde(default)]
    pub last_answer: Option<ProposalAnswer>,
    /// When somebody at the restaurant saw the alert.
    #[serde(default)]
    pub seen_at: Option<Timestamp>,
    /// The next alert for the kitchen. The deadline `Alert` is set for this time.
    #[serde(default)]
    pub alert: Option<Alert>,
    /// When operators were alerted that the kitchen does not answer. `None` once the kitchen has
    /// answered.
    #[serde(default)]
    pub unanswered_at: Option<Timestamp>,
    /// True if others ended the order while the kitchen had it, until the kitchen confirms that.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub end_unseen: bool,
    #[serde(default)]
    pub ended_at: Option<Timestamp>,
    /// Costs of the order's end and who pays them.
    #[serde(default)]
    pub bill: Option<Bill>,
    /// Amounts that were booked at the end. Set from feature level 3 on, if the customer pays.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub settlement: Option<Settlement>,
    /// Claims about the order, oldest first.
    #[serde(default)]
    pub claims: Vec<ClaimId>,
    /// Refunds of the order, oldest first.
    #[serde(default)]
    pub refunds: Vec<RefundId>,
    /// Problems that count in the quality scores.
    #[serde(default)]
    pub flaws: BTreeSet<Flaw>,
    /// Number of delays by the kitchen.
    pub delays: u32,
    /// Steps of the order, oldest first.
    pub timeline: Vec<OrderStep>,
    /// Log index of the last change.
    pub revision: u64,
    /// Money that covers the pay. Set at the end, from feature level 4 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cover: Option<crate::ledger::Cover>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub corrections: Corrections,
    /// Keyed hash of the phone number for the desk's search, too short to identify anybody. 0
    /// without a number. `None` below feature level 4, and after an erasure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phone_tag: Option<u16>,
    #[serde(default, skip_serializing_if = "crate::correction::is_default")]
    pub kind: OrderKind,
}

/// Way in which the customer gets the food.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(rename_all = "snake_case")]
pub enum Fulfilment {
    #[default]
    Delivery,
    Pickup,
}

/// A PIN or code: a keyed hash to compare it, and an encrypted copy for the person who may see it.
/// Generated by the node that received the order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pin {
    pub digest: Digest,
    pub sealed: Sealed,
}

/// PINs and codes of an order, and the number of wrong attempts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Pins {
    /// 6 digits that the customer tells the restaurant at pickup.
    pub pickup: Option<Pin>,
    /// 4 digits that the customer tells the courier at the door.
    pub door: Option<Pin>,
    /// 4 digits that the kitchen tells a courier who takes the food early or returns it.
    pub handover: Option<Pin>,
    /// Wrong attempts at pickup.
    pub pickup_tries: u32,
    /// Wrong attempts at the door.
    pub door_tries: u32,
    /// Wrong attempts of the courier at the kitchen.
    pub handover_tries: u32,
    /// Kind and hash of the last wrong PIN, so that sending it again is not counted twice.
    pub wrong: Option<(PinKind, Digest)>,
}

/// Stock, slot capacity and coupon that an order reserves.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Reservations {
    /// Reserved portions of dishes and options. They are used up once the kitchen has started.
    pub stock: Vec<StockHold>,
    /// Whether the kitchen has started, so that portions cannot return to the stock.
    pub cooked: bool,
    pub slot: Option<SlotHold>,
    /// Its amount leaves out what refunds have returned to a voucher.
    pub coupon: Option<CouponHold>,
    /// Whether the coupon's results count the customer as new.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_new_customer: bool,
    /// Cards on which the completed order has earned a stamp.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub stamps: Vec<crate::ids::CouponId>,
}

impl Order {
    /// Creates an order from its ids.
    pub(crate) fn new(
        id: OrderId,
        customer_id: AccountId,
        restaurant_id: RestaurantId,
        stamp: &Stamp,
    ) -> Self {
        Self {
            id,
            customer_id,
            restaurant_id,
            fulfilment: Fulfilment::default(),
            when: OrderTiming::default(),
            receipt: Receipt::default(),
            first_receipt: None,
            destination: None,
            distance_m: 0,
            road: None,
            ride_pay: None,
            contactless: false,
            pins: Pins::default(),
            note: Sealed::default(),
            payment_id: PaymentId::of(id, 1),
            attempts: Vec::new(),
            tips: Vec::new(),
            delivery_id: None,
            placed_at: stamp.at,
            placed_index: stamp.index,
            placed_as_pending: false,
            marks: Marks::default(),
            assessment: None,
            held_until: None,
            request: Digest([0; 32]),
            status: OrderStatus::Pending { pay_by: stamp.at },
            ready_at: None,
            first_ready_at: None,
            promised: Window::default(),
            kitchen_load: None,
            company_version: None,
            commission_tax: None,
            later_payee_id: None,
            buyer: None,
            allergies: None,
            counted: false,
            contact: None,
            kitchen_at: stamp.at,
            kitchen_awaited: false,
            no_show_at: None,
            holds: Reservations::default(),
            substitution: None,
            last_answer: None,
            seen_at: None,
            alert: None,
            unanswered_at: None,
            end_unseen: false,
            ended_at: None,
            bill: None,
            settlement: None,
            cover: None,
            corrections: Corrections::default(),
            phone_tag: None,
            kind: OrderKind::default(),
            claims: Vec::new(),
            refunds: Vec::new(),
            flaws: BTreeSet::new(),
            delays: 0,
            timeline: Vec::new(),
            revision: stamp.index,
        }
    }

    /// Whether the kitchen has seen the order.
    pub fn was_placed(&self) -> bool {
        let placed = StepKind::Order(OrderState::Placed);
        self.timeline.iter().any(|step| step.what == placed)
    }

    /// Time at which the delivery last entered this state. `None` if it never did.
    pub fn moment_of(&self, state: crate::delivery::DeliveryState) -> Option<Timestamp> {
        let step = self.timeline.iter().rfind(|step| step.what == StepKind::Delivery(state));
        step.map(|step| step.occurred_at.unwrap_or(step.at))
    }

    /// Counts the steps of one kind on the timeline.
    pub fn count_steps(&self, what: StepKind) -> usize {
        self.timeline.iter().filter(|step| step.what == what).count()
    }

    /// Position of the door. `None` for pickup.
    pub fn door(&self) -> Option<crate::position::Position> {
        self.destination.as_ref().map(|it| it.position)
    }

    /// The receipt as it was when the order was placed.
    pub fn placed_receipt(&self) -> &Receipt {
        self.first_receipt.as_deref().unwrap_or(&self.receipt)
    }

    /// Whether the kitchen ever saw the order. False if the order ended before it was paid.
    pub fn came_to_the_kitchen(&self) -> bool {
        self.timeline.iter().any(|step| match step.what {
            // A payment that arrives too late is refunded without the kitchen.
            StepKind::Order(OrderState::Pending | OrderState::Cancelled)
            | StepKind::Changed
            | StepKind::Refunded => false,
            StepKind::Order(_)
            | StepKind::Delivery(_)
            | StepKind::Delayed
            | StepKind::KitchenDue
            | StepKind::HandOver
            | StepKind::Remake
            | StepKind::TicketChanged
            | StepKind::ReadyUndone
            | StepKind::Corrected
            | StepKind::VoucherGiven
            | StepKind::SubstitutionProposed
            | StepKind::SubstitutionAnswered => true,
        })
    }

    /// Returns true if the rules of this level count the order as one that the kitchen saw.
    pub(crate) fn counts_for_the_kitchen(&self, level: crate::level::Level) -> bool {
        self.came_to_the_kitchen()
            || (!level.has(crate::Rule::RefundedOrderStaysUnseen)
                && self.count_steps(StepKind::Refunded) > 0)
    }
}

/// The party that bears a loss.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fault {
    Customer,
    Restaurant,
    Courier,
    Platform,
}
