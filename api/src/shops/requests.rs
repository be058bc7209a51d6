//! Couriers on request, for goods that a shop has sold elsewhere.

use crate::choices;
use crate::orders::{Address, EtaWindow};
use crate::wire::{Money, Time};
use domain::delivery::{DeliveryState, FailReason};
use domain::ids::{OrderId, StandingId};
use domain::order::OrderState;
use domain::shop::DoorProof;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A delivery to be priced.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DeliveryQuoteRequest {
    /// The recipient's door.
    pub address: Address,
    /// Time at which the goods are ready, up to 6 days ahead; now if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ready_at: Option<Time>,
    /// Period in which the goods are wanted at the door, at least 15 minutes long.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub arrive_between: Option<EtaWindow>,
    /// Size in portions, which decides the vehicle; 1 if absent.
    #[schema(example = 2)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub size: Option<u32>,
}

/// Price and times of a delivery. It reserves nothing.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DeliveryQuote {
    /// Keeps the fee for this door until `expires_at`.
    #[schema(example = "595.1772389800000.2.0.abc")]
    pub quote_id: String,
    /// Fee with tax.
    pub fee: Money,
    /// End of the price guarantee.
    pub expires_at: Time,
    /// Expected time of the pickup.
    pub pickup_at: Time,
    /// Expected arrival at the door.
    pub arrival: EtaWindow,
    /// Present if couriers are short.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub courier_shortage: Option<crate::restaurants::CourierShortage>,
}

/// A request for a courier.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewDelivery {
    /// The recipient's door.
    pub address: Address,
    /// The recipient's name.
    #[schema(example = "Ana Sousa")]
    pub recipient: String,
    /// The recipient's number, which gets the tracking link at the pickup.
    #[schema(example = "+351912345678")]
    pub phone: String,
    /// A quote for this door; the present fee applies if absent.
    #[schema(example = "595.1772389800000.2.0.abc")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quote_id: Option<String>,
    /// Time at which the goods are ready; that of the quote, or now, if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ready_at: Option<Time>,
    /// Period in which the goods are wanted at the door; that of the quote if absent. It is the
    /// promise, and the pickup follows from it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub arrive_between: Option<EtaWindow>,
    /// Size in portions; that of the quote, or 1, if absent.
    #[schema(example = 2)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub size: Option<u32>,
    /// The shop's own id, without personal data. It gives one delivery until that has ended.
    #[schema(example = "till-1042")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    /// Text for the invoice, without personal data. Several deliveries may share it.
    #[schema(example = "Order 17")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// Note for the courier.
    #[schema(example = "Keep upright")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// Minor units that the courier collects for the shop.
    #[schema(example = 2450)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cash_to_collect: Option<i64>,
    /// Minor units that the shop gives the courier.
    #[schema(example = 100)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tip: Option<i64>,
    /// Proof at the door. The recipient finds a PIN behind their link.
    #[schema(value_type = Option<choices::DoorProof>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proof: Option<DoorProof>,
    /// Age that the courier checks, with a PIN or a signature.
    #[schema(example = 18)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub min_age: Option<u8>,
}

impl NewDelivery {
    /// Creates a request that names only its door.
    pub fn to(address: Address) -> Self {
        Self {
            address,
            recipient: String::new(),
            phone: String::new(),
            quote_id: None,
            ready_at: None,
            arrive_between: None,
            size: None,
            external_id: None,
            reference: None,
            note: None,
            cash_to_collect: None,
            tip: None,
            proof: None,
            min_age: None,
        }
    }
}

/// Changes of a delivery before its pickup. Absent fields stay.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DeliveryPatch {
    /// Another door, which may change the fee.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<Address>,
    /// The recipient's name.
    #[schema(example = "Ana Sousa")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recipient: Option<String>,
    /// The recipient's number.
    #[schema(example = "+351912345678")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// Time at which the goods are ready.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ready_at: Option<Time>,
    /// Period in which the goods are wanted at the door. Other changes leave it as it is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub arrive_between: Option<EtaWindow>,
    /// Note for the courier.
    #[schema(example = "Keep upright")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// Minor units that the courier collects.
    #[schema(example = 2450)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cash_to_collect: Option<i64>,
    /// Tip in minor units. It cannot fall once a courier was asked.
    #[schema(example = 100)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tip: Option<i64>,
}

/// A delivery that a shop has requested.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RequestedDelivery {
    /// Id of its order, in these routes and in events.
    #[schema(value_type = String)]
    pub order_id: OrderId,
    /// Short number for the bag.
    #[schema(example = "M7ZC")]
    pub number: String,
    /// The shop's own id.
    #[schema(example = "till-1042")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    /// State of the order.
    #[schema(value_type = choices::OrderState)]
    pub state: OrderState,
    /// State of the ride.
    #[schema(value_type = Option<choices::DeliveryState>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delivery_state: Option<DeliveryState>,
    /// Fee with tax. After the end, the amount that was charged.
    pub fee: Money,
    /// Cost of cancelling now; absent if it is too late.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cancel_fee: Option<Money>,
    /// Amount that the courier collects.
    pub cash_to_collect: Money,
    /// The shop's tip for the courier.
    pub tip: Money,
    /// The recipient's page, which ends with the delivery.
    #[schema(example = "https://food.example/app/t/ord_0004hnq5w1k60vy4q8d3j2m7zc/abc")]
    pub tracking_url: String,
    /// Time at which the goods are ready. With a window, the earliest pickup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ready_at: Option<Time>,
    /// Period that the shop has asked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub arrive_between: Option<EtaWindow>,
    /// Expected arrival at the door; absent after the end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub arrival: Option<EtaWindow>,
    /// The door; absent once the recipient's data is erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<Address>,
    /// The recipient's name, for staff and for whoever entered it.
    #[schema(example = "Ana Sousa")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recipient: Option<String>,
    /// The recipient's number, for the same people.
    #[schema(example = "+351912345678")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// Note for the courier.
    #[schema(example = "Keep upright")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// Code that the shop tells a courier who returns the goods.
    #[schema(example = "0815")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub handover_code: Option<String>,
    /// Text for the invoice.
    #[schema(example = "Order 17")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// Standing delivery that has booked this one.
    #[schema(value_type = Option<String>, example = "std_0004hnq5w1k60vy4q8d3j2m7zc")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub standing_id: Option<StandingId>,
    /// Time at which the order has ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended_at: Option<Time>,
    /// Reason why the goods were not handed over.
    #[schema(value_type = Option<choices::FailReason>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fail_reason: Option<FailReason>,
    /// Pictures that `GET /proof/{kind}` below this delivery has.
    #[schema(value_type = Vec<choices::DoorProof>)]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pictures: Vec<DoorProof>,
    /// Present if no courier is expected at the time of a later pickup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub courier_shortage: Option<crate::restaurants::CourierShortage>,
}
