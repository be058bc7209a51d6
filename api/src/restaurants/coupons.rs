//! Coupons, which operators and restaurants create.

use super::Hours;
use crate::wire::{Money, Time};
use domain::ids::{CategoryId, CouponId, DishId, RestaurantId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use utoipa::ToSchema;

/// Terms of a coupon. Amounts are in minor units of the city's currency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CouponTerms {
    /// Code that customers enter: 3 to 40 letters, digits, - and _. Case is ignored.
    #[schema(example = "WELCOME10")]
    pub code: String,
    pub gives: CouponDiscount,
    /// Time from which the coupon is valid; at once if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<Time>,
    /// Time until which the coupon is valid; without end if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// Restaurants that accept the coupon; all if empty.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    #[schema(value_type = Vec<String>, example = json!([]))]
    pub restaurants: BTreeSet<RestaurantId>,
    /// Minimum price of the dishes, before the coupon, in minor units (cents).
    #[serde(default)]
    #[schema(example = 1500, minimum = 0)]
    pub minimum: i64,
    /// Whether the coupon is only for customers who were never charged for an order. From feature
    /// level 5 on, a restaurant's new coupon counts only the orders at that restaurant.
    #[serde(default)]
    pub first_order: bool,
    /// Maximum number of uses by one person; unlimited if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 1, minimum = 1)]
    pub per_person: Option<u32>,
    /// Maximum number of uses in total; unlimited if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 500, minimum = 1)]
    pub total: Option<u32>,
    /// Maximum total discount of all orders, in minor units (cents); unlimited if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 250000, minimum = 1)]
    pub budget: Option<i64>,
    /// Party that pays for the discount: `platform` or `restaurant`.
    #[serde(default)]
    pub payer: Payer,
    /// Whether the coupon is disabled.
    #[serde(default)]
    pub disabled: bool,
    /// True if lists and searches show the coupon with its code to everybody, as an offer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub public: bool,
    /// True for an offer that needs no code: everybody sees it, and an order without a code gets
    /// the one that saves most. The platform's offers need a `budget`. This and the following
    /// fields need feature level 5.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub automatic: bool,
    /// Dishes that get the discount, besides those of `categories`; all if both are empty.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    #[schema(value_type = Vec<String>, example = json!([]))]
    pub dishes: BTreeSet<DishId>,
    /// Categories of the menu whose dishes get the discount.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    #[schema(value_type = Vec<String>, example = json!([]))]
    pub categories: BTreeSet<CategoryId>,
    /// Hours for which the food must be ordered: now, or for a time slot. All hours if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hours: Option<Hours>,
    /// Gives the discount on the cheapest dish of each set of this size. With 100 %, 2 means two
    /// for one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 2, minimum = 2, maximum = 20)]
    pub every_nth_item: Option<u32>,
    /// True if the percentage or amount is taken off the delivery fee, and not off the dishes.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub off_delivery: bool,
    /// Makes an automatic offer a stamp card: with 10, nine completed orders earn the discount on
    /// the next one. It cannot be changed later.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = json!(null), minimum = 2, maximum = 20)]
    pub every_nth_order: Option<u32>,
}

/// A public coupon that a restaurant accepts. Amounts are in minor units of the city's currency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = CouponOffer)]
pub struct Offer {
    /// Coupon code to send with the order.
    #[schema(example = "WELCOME10")]
    pub code: String,
    pub gives: CouponDiscount,
    /// Minimum price of the dishes, before the coupon, in minor units (cents).
    #[schema(example = 1500, minimum = 0)]
    pub minimum: i64,
    /// True if the coupon is only for customers who were never charged for an order.
    pub first_order: bool,
    /// Time until which the coupon is valid; without end if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// True if an order gets the offer without its code.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub automatic: bool,
    /// True if the offer names dishes or categories.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub some_dishes: bool,
    /// Hours for which the food must be ordered; all hours if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hours: Option<Hours>,
    /// Size of a set of dishes, whose cheapest one gets the discount.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub every_nth_item: Option<u32>,
    /// True if the discount is on the delivery fee.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub off_delivery: bool,
    /// Number of orders on a stamp card, of which the last one gets the discount.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub every_nth_order: Option<u32>,
}

/// An offer as it applies to the caller at one restaurant.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RestaurantOffer {
    /// A receipt names the offer by this id.
    #[schema(value_type = String)]
    pub coupon_id: CouponId,
    #[serde(flatten)]
    pub offer: Offer,
    /// Whether the time of the request is within the offer's hours.
    pub in_hours: bool,
    /// Dishes that count for the offer; all if absent. A public percentage leaves out dishes whose
    /// price has risen in the last 30 days.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<String>>)]
    pub dish_ids: Option<Vec<DishId>>,
    /// The caller's unused stamps. The card is full with one less than `every_nth_order`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stamps: Option<u32>,
}

/// Answer to `GET /v1/restaurants/{id}/offers`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RestaurantOffers {
    /// The restaurant's own offers first.
    pub data: Vec<RestaurantOffer>,
}

/// Discount of a coupon: a percentage, a fixed amount or free delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[schema(example = json!({"percent": {"millionths": 100000, "up_to": 500}}))]
#[schema(as = CouponGives)]
pub enum CouponDiscount {
    /// A share of the dishes' price, in millionths: 100000 is 10 %.
    Percent {
        millionths: i64,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        up_to: Option<i64>,
    },
    /// A fixed amount off the dishes, at most their price.
    Fixed { amount: i64 },
    /// Free delivery.
    FreeDelivery,
}

impl From<domain::coupon::CouponDiscount> for CouponDiscount {
    fn from(discount: domain::coupon::CouponDiscount) -> Self {
        use domain::coupon::CouponDiscount as Stored;
        match discount {
            Stored::Percent { millionths, up_to } => {
                Self::Percent { millionths, up_to: up_to.map(|money| money.0) }
            }
            Stored::Fixed { amount } => Self::Fixed { amount: amount.0 },
            Stored::FreeDelivery => Self::FreeDelivery,
        }
    }
}

/// Party that pays for the discount of a coupon.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Payer {
    #[default]
    Platform,
    Restaurant,
}

/// A coupon, and how often it was used.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Coupon {
    #[schema(value_type = String)]
    pub coupon_id: CouponId,
    #[serde(flatten)]
    pub terms: CouponTerms,
    /// Number of uses. Orders that were cancelled free of charge do not count.
    pub used: u32,
    /// Total discount so far.
    pub spent: Money,
    /// Absent for a coupon from below feature level 5.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub results: Option<CouponResults>,
    /// Increases with each change of the terms.
    pub version: u64,
    /// Restaurant that made the coupon; absent if an operator made it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub restaurant_id: Option<RestaurantId>,
    /// True if an operator has ended a restaurant's coupon. The restaurant then cannot change it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub locked: bool,
}

/// Sums over the orders that have used a coupon.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CouponResults {
    /// Number of first orders: at the restaurant that made the coupon, or else in the city.
    pub new_customers: u32,
    /// Price of the dishes after the discount, before refunds.
    pub sales: Money,
}

/// Answer to `GET /v1/restaurant/{id}/coupons`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OwnCoupons {
    /// All coupons that the restaurant has made, newest first.
    pub data: Vec<Coupon>,
    /// Maximum number of coupons that have not ended.
    #[schema(example = 20)]
    pub running_limit: u32,
}
