//! Pages behind the secret links of an order, which need no login.

use crate::choices;
use crate::orders::{Address, EtaWindow, Receipt};
use crate::wire::{Money, Point, Time};
use domain::delivery::DeliveryState;
use domain::order::OrderState;
use domain::shop::DeliveredBy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// An order as its guest sees it. It names neither them nor their address.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct GuestOrder {
    /// Short number of the order.
    #[schema(example = "M7ZC")]
    pub number: String,
    /// Name of the sender.
    #[schema(example = "Ramen Bar")]
    pub restaurant_name: String,
    /// Public number of the sender.
    #[schema(example = "+351912345678")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub restaurant_phone: Option<String>,
    /// State of the order.
    #[schema(value_type = choices::OrderState)]
    pub state: OrderState,
    /// State of the city's ride.
    #[schema(value_type = Option<choices::DeliveryState>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delivery_state: Option<DeliveryState>,
    /// Party that brings the order; absent for pickup.
    #[schema(value_type = Option<choices::DeliveredBy>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delivered_by: Option<DeliveredBy>,
    /// Expected time at the door, or of the pickup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub arrival: Option<EtaWindow>,
    /// Position of the courier on the way to this door.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub courier_position: Option<Point>,
    /// Amount to pay in cash.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cash: Option<Money>,
    /// PIN for the hand-over.
    #[schema(example = "4711")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pin: Option<String>,
    /// Dishes and prices of an order by telephone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub receipt: Option<Receipt>,
    /// Present while the order waits for a card.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pay_by: Option<Time>,
    /// The newest attempt to pay by card.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment: Option<crate::money::PaymentView>,
}

/// An order as the restaurant's own courier sees it.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CarriedOrder {
    /// Short number of the order.
    #[schema(example = "M7ZC")]
    pub number: String,
    /// Name of the restaurant.
    #[schema(example = "Ramen Bar")]
    pub restaurant_name: String,
    /// State of the order.
    #[schema(value_type = choices::OrderState)]
    pub state: OrderState,
    /// The door.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<Address>,
    /// Name at the door.
    #[schema(example = "Ana Sousa")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recipient: Option<String>,
    /// Number to call.
    #[schema(example = "+351912345678")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// Amount to collect; absent if the order is paid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cash: Option<Money>,
    /// True if the customer must tell their PIN.
    pub needs_pin: bool,
    /// True if the food is to be left at the door.
    pub contactless: bool,
    /// Age to check; 0 for none.
    #[schema(example = 18)]
    pub min_age: u8,
}
