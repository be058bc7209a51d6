//! Receipts of orders.

use crate::choices;
use crate::wire::Money;
use domain::ids::{CouponId, DishId, OptionId, ZoneId};
use domain::menu::Allergen;
use domain::pricing::IfUnavailable;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A receipt. All amounts are in the city's currency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Receipt {
    pub lines: Vec<ReceiptLine>,
    /// Sum of all lines.
    pub dishes: Money,
    /// Discount of the coupon on the dishes.
    pub discount: Money,
    pub delivery_fee: Money,
    /// Discount of the coupon on the delivery fee.
    pub delivery_discount: Money,
    pub service_fee: Money,
    pub small_order_fee: Money,
    pub bag_fee: Money,
    /// Tax that is added to the prices, in cities where prices do not include it.
    pub tax_added: Money,
    pub tip: Money,
    /// `dishes - discount + delivery_fee - delivery_discount + service_fee + small_order_fee +
    /// bag_fee + tax_added + tip`
    pub total: Money,
    /// Tax that is included in the amounts above, in cities where prices include it.
    pub tax_included: Money,
    /// Tax by class.
    pub taxes: Vec<TaxLine>,
    /// The coupon that was used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub coupon: Option<UsedCoupon>,
    /// Delivery zone of the address; absent if the city has no zones.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub zone_id: Option<ZoneId>,
    /// Version of the menu that the prices are from.
    pub menu_version: u64,
    /// Version of the zones, fees and taxes used.
    pub terms_version: u64,
    /// Increases with each substitution. Totals can only fall.
    pub revision: u32,
}

/// The tax of one class.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TaxLine {
    /// Tax class, such as `standard`.
    #[schema(example = "standard")]
    pub class: String,
    /// Tax rate in millionths: 210000 is 21 %.
    pub millionths: i64,
    /// Taxed amount.
    pub base: Money,
    pub tax: Money,
}

/// The coupon that was used for an order, with its discount.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct UsedCoupon {
    #[schema(value_type = String)]
    pub coupon_id: CouponId,
    pub amount: Money,
    /// True for a voucher that also pays for added dishes, and gets its share of a refund back.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub keeps_rest: bool,
    /// Tax in `amount` that the platform pays to a restaurant that sells, besides the receipt's
    /// `taxes`. Only in ended orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax: Option<Money>,
}

/// A line of the receipt.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ReceiptLine {
    #[schema(value_type = String)]
    pub dish_id: DishId,
    #[schema(example = "Ramen")]
    pub title: String,
    pub quantity: u32,
    /// Price of one portion with its options.
    pub unit: Money,
    pub options: Vec<ReceiptOption>,
    /// Price of all portions with their options, before the coupon.
    pub total: Money,
    /// Share of the coupon's discount.
    pub discount: Money,
    #[schema(example = "standard")]
    pub tax_class: String,
    /// Tax rate in millionths: 210000 is 21 %.
    pub tax_millionths: i64,
    /// Tax on `total - discount`.
    pub tax: Money,
    /// Tax by class; only if options stand for dishes of another class than `tax_class`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub taxes: Vec<TaxLine>,
    /// Note for the restaurant; only in orders, and only for those who need it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "no onions")]
    pub note: Option<String>,
    /// Action if the dish is not available: `remove`, `substitute` or `cancel_order`.
    #[serde(default)]
    #[schema(value_type = choices::IfUnavailable)]
    pub if_unavailable: IfUnavailable,
    /// Allergens that the restaurant declares for the dish and its options.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<choices::Allergen>, example = json!(["eggs"]))]
    pub allergens: Vec<Allergen>,
    /// Whether the allergens of the dish and of all its options are stated. If not, there may be
    /// others than those listed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub allergens_stated: bool,
    /// Minimum age of the customer; 0 for none.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub min_age: u32,
}

/// A chosen option.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ReceiptOption {
    #[schema(value_type = String)]
    pub option_id: OptionId,
    #[schema(example = "Ramen")]
    pub title: String,
    pub quantity: u32,
    pub price: Money,
    /// Number of units of this option, out of `quantity`, that are free of charge.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub free: u32,
}

fn is_zero(count: &u32) -> bool {
    *count == 0
}
