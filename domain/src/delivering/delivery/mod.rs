//! Deliveries. Each has a fencing number (`fence`), which increases whenever the courier changes,
//! so that late commands of a previous courier are rejected.

pub(crate) mod advance;
pub(crate) mod answer;
pub(crate) mod choice;
pub(crate) mod contact;
pub(crate) mod direct;
pub(crate) mod fail;
pub(crate) mod offer;
pub(crate) mod pass;
pub(crate) mod planned;
pub(crate) mod proof;
pub(crate) mod release;
pub(crate) mod rescue;
pub(crate) mod search;
pub(crate) mod take;

pub use advance::{AdvanceDelivery, Progress};
pub use answer::{DeclineOffer, TakeOffer};
pub use choice::{
    CONSIDERED_COURIERS, ChoiceKind, ChoiceVerdict, ConsideredCourier, CourierChoice,
};
pub use contact::LogContact;
pub use direct::{DirectDelivery, Direction};
pub use fail::{FailDelivery, FailReason};
pub use offer::OfferDelivery;
pub use pass::{Pass, PassReason};
pub use planned::{DeliveryPairing, DispatchCommand, PlannedDelivery};
pub use proof::{AttachProof, Proof, ProofNeeded, StoredProof};
pub use release::{DropDelivery, ReleaseCourier, UnassignDelivery};
pub use rescue::{Meeting, Rescue, RescueDelivery};
pub use take::TakeDelivery;

use crate::ids::{AccountId, CourierId, DeliveryId, OfferId, OrderId, RestaurantId};
use crate::position::Position;
use crate::sealed::Digest;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// Transport of one order from the restaurant to the customer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delivery {
    /// Derived from the order.
    pub id: DeliveryId,
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
    pub customer_id: AccountId,
    /// Position of the kitchen, or of the `meeting`.
    pub pickup: Position,
    /// Position of the customer's door.
    pub drop: Position,
    /// When the food is expected to be ready.
    pub ready_at: Timestamp,
    pub status: DeliveryStatus,
    /// Fencing number. Increases with every offer, and whenever a courier loses the delivery.
    pub fence: u32,
    /// Couriers who declined the delivery or lost it. From feature level 3 on they are asked again
    /// after a pause: see [`Delivery::may_ask`].
    pub declined_by: BTreeSet<CourierId>,
    /// When the courier's last step happened, by their own report.
    pub last_step_at: Option<Timestamp>,
    /// When the courier left the kitchen, while they are on the way to the door. `None` for a
    /// second attempt at the door.
    #[serde(default)]
    pub left_at: Option<ReportedTime>,
    /// Why the delivery failed. `None` if it did not.
    pub fail_reason: Option<FailReason>,
    /// Proof of delivery received so far.
    #[serde(default)]
    pub proven: StoredProof,
    /// When the courier arrived at the door, by the log's time.
    #[serde(default)]
    pub at_door_at: Option<Timestamp>,
    /// When the courier arrived at the kitchen, by the log's time.
    #[serde(default)]
    pub at_store_at: Option<Timestamp>,
    /// When the courier tried to reach the customer.
    #[serde(default)]
    pub contacts: Vec<Timestamp>,
    /// Ids of the reports already received from the courier's phone, so that a repeated report
    /// changes nothing.
    #[serde(default)]
    pub heard: Vec<Digest>,
    /// When the search for a courier ends. Set while the search runs. The deadline `NoCourier` is
    /// set for this time.
    pub no_courier_at: Option<Timestamp>,
    /// When operators are alerted that no courier was found. Set while the search runs. The
    /// deadline `CourierMissing` is set for this time.
    #[serde(default)]
    pub missing_at: Option<Timestamp>,
    /// When a courier who has not arrived at the kitchen loses the delivery. The deadline
    /// `NoProgress` is set for this time.
    #[serde(default)]
    pub no_progress_at: Option<Timestamp>,
    /// The dispatcher's last choice of a courier, with its reasons. Set from feature level 2 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub choice: Option<Box<CourierChoice>>,
    /// When the arrival in the current status was detected from positions, by the log's time.
    /// `None` once the courier has reported the arrival. Set from feature level 2 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detected_at: Option<Timestamp>,
    /// Number of portions. 0 if unknown. Set from feature level 3 on.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub size: u32,
    /// Latest pass of each courier, the oldest first. Set from feature level 3 on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub passes: Vec<Pass>,
    /// When the latest courier accepted the delivery. Set from feature level 3 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub assigned_at: Option<Timestamp>,
    /// Hand-over from one courier to the next that is under way. Set from feature level 3 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub meeting: Option<Box<Meeting>>,
    /// Log index of the last change.
    pub revision: u64,
    /// Pay for a wasted trip that couriers got when they lost the delivery.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub called_out: BTreeMap<CourierId, crate::money::Money>,
    /// Couriers who have requested or changed the delivery for their shop. They never get it.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub requested_by: BTreeSet<CourierId>,
}

impl Delivery {
    /// Creates the delivery of an order that the kitchen has not accepted.
    pub fn new(
        (order_id, restaurant_id, customer_id): (OrderId, RestaurantId, AccountId),
        [pickup, drop]: [Position; 2],
        ready_at: Timestamp,
    ) -> Self {
        Self {
            id: DeliveryId::of(order_id),
            order_id,
            restaurant_id,
            customer_id,
            pickup,
            drop,
            ready_at,
            status: DeliveryStatus::Waiting,
            fence: 0,
            declined_by: BTreeSet::new(),
            last_step_at: None,
            left_at: None,
            fail_reason: None,
            proven: StoredProof::default(),
            at_door_at: None,
            at_store_at: None,
            contacts: Vec::new(),
            heard: Vec::new(),
            no_courier_at: None,
            missing_at: None,
            no_progress_at: None,
            detected_at: None,
            meeting: None,
            size: 0,
            passes: Vec::new(),
            assigned_at: None,
            choice: None,
            revision: 0,
            called_out: Default::default(),
            requested_by: BTreeSet::new(),
        }
    }
}

fn is_zero<T: Default + PartialEq>(number: &T) -> bool {
    *number == T::default()
}

/// Time of a courier's step, and whether it comes from the clock of their phone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportedTime {
    pub at: Timestamp,
    /// Whether the time is from the clock of a phone that was offline, not from the log.
    pub by_phone: bool,
}

/// Status of a delivery. The crate's documentation has the state diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeliveryStatus {
    /// The kitchen has not accepted the order.
    Waiting,
    /// No courier has been found.
    Unassigned,
    /// A courier is being asked.
    Offering { offer_id: OfferId, courier_id: CourierId, expires_at: Timestamp },
    /// A courier has accepted.
    Assigned { courier_id: CourierId },
    /// The courier is at the kitchen.
    AtStore { courier_id: CourierId },
    /// The courier has the food.
    PickedUp { courier_id: CourierId },
    /// The courier is at the door.
    AtDoor { courier_id: CourierId },
    /// The customer has the food.
    Delivered { courier_id: CourierId },
    /// The courier could not hand over the food.
    Failed { courier_id: CourierId, reason: FailReason },
    /// The courier is bringing the food back.
    Returning { courier_id: CourierId },
    /// The kitchen has the food back.
    Returned { courier_id: CourierId },
    /// The food was thrown away.
    Disposed { courier_id: CourierId },
    /// The order ended before pick-up.
    Cancelled,
    /// Courier and food are missing.
    Lost { courier_id: CourierId },
}

/// Name of the status of a delivery, without details such as a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DeliveryState {
    Waiting,
    Unassigned,
    Offering,
    Assigned,
    AtStore,
    PickedUp,
    AtDoor,
    Delivered,
    Failed,
    Returning,
    Returned,
    Disposed,
    Cancelled,
    Lost,
}

impl DeliveryState {
    /// Every state: first those of a successful delivery in order, then the others.
    pub const ALL: [Self; 14] = [
        Self::Waiting,
        Self::Unassigned,
        Self::Offering,
        Self::Assigned,
        Self::AtStore,
        Self::PickedUp,
        Self::AtDoor,
        Self::Delivered,
        Self::Failed,
        Self::Returning,
        Self::Returned,
        Self::Disposed,
        Self::Cancelled,
        Self::Lost,
    ];

    /// Whether the order's timeline shows a change from the state `before` to this one.
    /// Unsuccessful offers are not shown.
    pub(crate) fn is_told_after(self, before: Self) -> bool {
        match self {
            Self::Assigned
            | Self::AtStore
            | Self::PickedUp
            | Self::AtDoor
            | Self::Delivered
            | Self::Failed
            | Self::Returning
            | Self::Returned
            | Self::Disposed
            | Self::Lost => true,
            // Shown only if a courier has lost the delivery.
            Self::Unassigned => matches!(before, Self::Assigned | Self::AtStore),
            Self::Waiting | Self::Offering | Self::Cancelled => false,
        }
    }
}

impl DeliveryStatus {
    /// The name of the status, without details such as a time.
    pub fn state(&self) -> DeliveryState {
        match self {
            Self::Waiting => DeliveryState::Waiting,
            Self::Unassigned => DeliveryState::Unassigned,
            Self::Offering { .. } => DeliveryState::Offering,
            Self::Assigned { .. } => DeliveryState::Assigned,
            Self::AtStore { .. } => DeliveryState::AtStore,
            Self::PickedUp { .. } => DeliveryState::PickedUp,
            Self::AtDoor { .. } => DeliveryState::AtDoor,
            Self::Delivered { .. } => DeliveryState::Delivered,
            Self::Failed { .. } => DeliveryState::Failed,
            Self::Returning { .. } => DeliveryState::Returning,
            Self::Returned { .. } => DeliveryState::Returned,
            Self::Disposed { .. } => DeliveryState::Disposed,
            Self::Cancelled => DeliveryState::Cancelled,
            Self::Lost { .. } => DeliveryState::Lost,
        }
    }

    /// The courier who has accepted the delivery. `None` while it is only offered.
    pub fn holder(&self) -> Option<CourierId> {
        match *self {
            Self::Assigned { courier_id }
            | Self::AtStore { courier_id }
            | Self::PickedUp { courier_id }
            | Self::AtDoor { courier_id }
            | Self::Delivered { courier_id }
            | Self::Failed { courier_id, .. }
            | Self::Returning { courier_id }
            | Self::Returned { courier_id }
            | Self::Disposed { courier_id }
            | Self::Lost { courier_id } => Some(courier_id),
            Self::Waiting | Self::Unassigned | Self::Offering { .. } | Self::Cancelled => None,
        }
    }

    /// The courier whose record contains this delivery: from the offer until the delivery ends.
    pub fn busy_with(&self) -> Option<CourierId> {
        match *self {
            Self::Offering { courier_id, .. }
            | Self::Assigned { courier_id }
            | Self::AtStore { courier_id }
            | Self::PickedUp { courier_id }
            | Self::AtDoor { courier_id }
            | Self::Failed { courier_id, .. }
            | Self::Returning { courier_id } => Some(courier_id),
            Self::Waiting
            | Self::Unassigned
            | Self::Delivered { .. }
            | Self::Returned { .. }
            | Self::Disposed { .. }
            | Self::Cancelled
            | Self::Lost { .. } => None,
        }
    }
}
