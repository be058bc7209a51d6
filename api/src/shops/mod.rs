//! A restaurant's own business: its settings and terms, telephone orders, and own deliveries.

pub mod links;
pub mod lists;
pub mod requests;
pub mod standing;

use crate::choices;
use crate::orders::{Address, OrderTiming};
use crate::quotes::BasketLine;
use crate::wire::Money;
use domain::delivery::FailReason;
use domain::ids::AccountId;
use domain::menu::Allergen;
use domain::shop::{DeliveredBy, OrderSource};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Settings and terms of a restaurant's own business.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Shop {
    /// Party that delivers the orders from the menu.
    #[schema(value_type = choices::DeliveredBy)]
    pub delivered_by: DeliveredBy,
    /// Time that the restaurant's own deliveries take to a door.
    #[schema(example = 20)]
    pub ride_minutes: u16,
    /// True if lists, search and sitemap leave the restaurant out.
    pub hidden: bool,
    /// True if recipients and callers get text messages.
    pub sms: bool,
    /// Name of the restaurant's page; absent until it has chosen one.
    #[schema(example = "casa-lola")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub slug: Option<String>,
    /// Address of that page; absent while the restaurant has none in public.
    #[schema(example = "https://food.example/r/casa-lola")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub page_url: Option<String>,
    /// Amount that the shop can still spend on couriers.
    pub credit_left: Money,
    /// Amount that the shop owes the city. Only for managers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub debt: Option<Money>,
    /// Terms that an operator has set. Only for managers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub agreement: Option<ShopAgreement>,
}

/// Changes of a restaurant's settings. Absent fields stay.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShopPatch {
    /// Party that delivers new orders. Area and fee are those of the profile.
    #[schema(value_type = Option<choices::DeliveredBy>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delivered_by: Option<DeliveredBy>,
    /// Time that own deliveries take to a door, from 1 to 120.
    #[schema(example = 20)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ride_minutes: Option<u16>,
    /// True leaves the restaurant out of lists, search and sitemap.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hidden: Option<bool>,
    /// False sends recipients and callers no text message, except links for paying.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sms: Option<bool>,
    /// Name of the page `/r/SLUG`. Earlier ones redirect to it.
    #[schema(example = "casa-lola")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub slug: Option<String>,
}

/// Terms between the city and a shop. Amounts are in minor units.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShopAgreement {
    /// Price of a courier; the courier's pay and a quarter more, plus tax, if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tariff: Option<ShopTariff>,
    /// Limit of debt and running deliveries; the city's `uncollected_allowance` if absent.
    #[schema(example = 50000)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub credit_limit: Option<i64>,
    /// Commission if the restaurant delivers; its usual one if absent.
    #[schema(example = 100000)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub own_delivery_millionths: Option<i64>,
    /// Commission on orders from its own page; its usual one if absent.
    #[schema(example = 50000)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub own_page_millionths: Option<i64>,
}

/// Price of a courier on request, in minor units. It includes tax if the city's prices do.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShopTariff {
    /// Price of each delivery.
    #[schema(example = 500)]
    pub base: i64,
    /// Metres that the base covers.
    #[schema(example = 2000)]
    pub included_m: u32,
    /// Price of each further kilometre.
    #[schema(example = 100)]
    pub per_km: i64,
}

/// Money that a shop has transferred.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShopPayment {
    /// Minor units. A negative amount takes back a mistake.
    #[schema(example = 12000)]
    pub amount: i64,
}

/// Origin and carrier of an order.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OrderKind {
    /// A `courier_request` has no lines, and its total is the cash to collect.
    #[schema(value_type = choices::OrderSource)]
    pub source: OrderSource,
    /// Party that brings the order; absent for pickup.
    #[schema(value_type = Option<choices::DeliveredBy>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delivered_by: Option<DeliveredBy>,
    /// Person who entered the order. Only for operators.
    #[schema(value_type = Option<String>, example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entered_by: Option<AccountId>,
    /// The shop's own id of a courier request.
    #[schema(example = "till-1042")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    /// Fee that the restaurant pays for the courier. Only for staff and operators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub courier_fee: Option<Money>,
    /// The guest's link, while the order runs. Only for the staff who may enter it.
    #[schema(example = "https://food.example/app/t/ord_0004hnq5w1k60vy4q8d3j2m7zc/abc")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tracking_url: Option<String>,
    /// Link for the restaurant's own courier, while the order runs. Only for staff.
    #[schema(example = "https://food.example/app/c/ord_0004hnq5w1k60vy4q8d3j2m7zc/abc")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub carry_url: Option<String>,
    /// True if the kitchen can pass the order to a courier of the city.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub may_pass: bool,
    /// True if the kitchen was reminded to report the end of its own delivery.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub overdue: bool,
}

/// An order that a caller gives by telephone.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PhoneOrderRequest {
    /// The caller's number, which gets the messages. It may have an extension. Only a pickup that
    /// is paid in cash needs none.
    #[schema(example = "+351912345678")]
    #[serde(default)]
    pub phone: String,
    /// The caller's name.
    #[schema(example = "Ana Sousa")]
    pub recipient: String,
    /// Dishes with their options.
    pub basket: Vec<BasketLine>,
    /// The door; absent for pickup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<Address>,
    /// Time of the order; as soon as possible if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<OrderTiming>,
    /// True sends a link for paying by card, and the order waits for that. False means cash.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub pay_by_link: bool,
    /// Note for the kitchen.
    #[schema(example = "no onions")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    #[serde(default)]
    /// Allergens that the caller must avoid.
    #[schema(value_type = Vec<choices::Allergen>, example = json!(["peanuts"]))]
    pub allergies: Vec<Allergen>,
    /// Total that the caller was told. Another one gives `price_changed`.
    #[schema(example = 2450)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_total: Option<i64>,
}

/// Number of a caller.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CallerQuery {
    /// The complete number.
    #[schema(example = "+351912345678")]
    pub phone: String,
}

/// Details that a caller has given before.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct KnownCaller {
    /// Name; absent if the number is unknown.
    #[schema(example = "Ana Sousa")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recipient: Option<String>,
    /// Up to five addresses, newest first.
    pub addresses: Vec<Address>,
    /// True if the city cannot send a text message to this number, such as a landline.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub no_sms: bool,
}

/// Step of a restaurant's own delivery.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OwnDeliveryReport {
    /// The step. `delivered` includes `out`.
    pub status: OwnDeliveryStatus,
    /// Required for `failed`.
    #[schema(value_type = Option<choices::FailReason>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<FailReason>,
    /// The customer's PIN, if the order has one. Staff may leave it out.
    #[schema(example = "4711")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pin: Option<String>,
}

/// Name of a step of a restaurant's own delivery.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum OwnDeliveryStatus {
    Out,
    Delivered,
    Failed,
}
