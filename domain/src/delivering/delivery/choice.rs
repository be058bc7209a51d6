//! Reasons for which the dispatcher gave a delivery to a courier. They are stored with the
//! delivery, so that they outlive the leader whose plan they come from.

use crate::ids::CourierId;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// Maximum number of couriers in the reasons of one choice, including the chosen one.
pub const CONSIDERED_COURIERS: usize = 5;

/// The dispatcher's last choice of a courier for a delivery.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CourierChoice {
    /// Fencing number that the delivery got when this courier was chosen. The choice is outdated
    /// once the delivery has another number.
    pub fence: u32,
    pub at: Timestamp,
    pub kind: ChoiceKind,
    /// Couriers who were compared for the delivery, the chosen one first. Empty if two couriers
    /// exchanged deliveries.
    pub candidates: Vec<ConsideredCourier>,
}

/// Way in which a courier got a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChoiceKind {
    /// The delivery was offered to the courier.
    Offer,
    /// The delivery was assigned without an offer, because the courier already had one from the
    /// same restaurant.
    Join,
    /// Two couriers exchanged deliveries at the counter.
    Swap,
}

/// Courier whom the dispatcher compared for a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConsideredCourier {
    pub courier_id: CourierId,
    /// Estimated arrival at the customer if the courier had no other planned work.
    pub door_at: Timestamp,
    pub verdict: ChoiceVerdict,
    /// Seconds that all customers together would wait longer if this courier got the delivery. 0
    /// unless the courier was passed over for that reason (`Dearer`).
    pub dearer_by_s: i64,
}

/// Reason why a courier was chosen or not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChoiceVerdict {
    Chosen,
    /// The whole plan would cost more with this courier.
    Dearer,
    /// The delivery does not fit between the courier's other work.
    NoPlace,
    /// The courier has declined or lost this delivery.
    Declined,
    /// The courier is off shift, paused, or has no recent position.
    Unfit,
}
