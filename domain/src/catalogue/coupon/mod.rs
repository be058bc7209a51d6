//! Coupons and their limits.

mod owned;
pub(crate) mod put;
pub(crate) mod redeem;
pub(crate) mod voucher;

pub use put::PutCoupon;
pub use voucher::{GiveVoucher, Voucher};

use crate::ids::{AccountId, CouponId, RestaurantId};
use crate::money::Money;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A coupon, and how often it was redeemed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coupon {
    /// Derived from the code.
    pub id: CouponId,
    pub terms: CouponTerms,
    /// Number of orders that redeemed the coupon, without orders that were cancelled for free.
    pub used: u32,
    /// Total of the discounts given.
    pub spent: Money,
    /// Increases with each change of the terms.
    pub version: u64,
    /// Log index of the last change.
    pub revision: u64,
    /// Restaurant that made the coupon. `None` if an operator made it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub owner: Option<CouponOwner>,
    /// The only person who can redeem a voucher. `None` for other coupons.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub only_for: Option<AccountId>,
}

/// The restaurant that made a coupon. It alone accepts the coupon, and pays for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CouponOwner {
    pub restaurant_id: RestaurantId,
    /// True if an operator has disabled the coupon. The restaurant then cannot change it.
    pub locked: bool,
}

/// All coupons that one restaurant has made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CouponsOf {
    pub restaurant_id: RestaurantId,
    /// Oldest first.
    pub ids: Vec<CouponId>,
    pub revision: u64,
}

/// Terms of a coupon, set by an operator or by the restaurant that made it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CouponTerms {
    /// The code. Case does not matter.
    pub code: String,
    pub gives: CouponDiscount,
    /// First moment at which the coupon is valid.
    pub from: Option<Timestamp>,
    pub until: Option<Timestamp>,
    /// Restaurants that accept the coupon. All if empty.
    pub restaurants: BTreeSet<RestaurantId>,
    /// Smallest price of the dishes, before the discount.
    pub minimum: Money,
    /// Whether the coupon is only for customers who were never charged for an order.
    pub first_order: bool,
    pub per_person: Option<u32>,
    pub total: Option<u32>,
    /// Limit for the total of all discounts.
    pub budget: Option<Money>,
    pub payer: Payer,
    /// True if the coupon was ended.
    pub disabled: bool,
    /// True if lists and searches show the coupon with its code to everybody, as an offer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub public: bool,
}

/// Kind of discount.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CouponDiscount {
    /// A share of the dishes, up to an amount.
    Percent { millionths: i64, up_to: Option<Money> },
    /// A fixed amount, at most the price of the dishes.
    Fixed { amount: Money },
    /// Free delivery.
    FreeDelivery,
}

impl CouponDiscount {
    /// Whether the coupon makes delivery free.
    pub(crate) fn brings_free(&self) -> bool {
        match self {
            Self::FreeDelivery => true,
            Self::Percent { .. } | Self::Fixed { .. } => false,
        }
    }
}

/// Party that bears the cost of a coupon's discount.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Payer {
    Platform,
    Restaurant,
}

/// Number of times that one customer has redeemed a coupon.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CouponUse {
    pub coupon_id: CouponId,
    pub account_id: AccountId,
    pub count: u32,
    pub revision: u64,
}

/// A coupon redeemed by an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CouponHold {
    pub coupon_id: CouponId,
    /// Discount given.
    pub amount: Money,
}

/// Reason why a coupon cannot be redeemed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
pub enum CouponProblem {
    #[error("there is no such coupon")]
    Unknown,
    #[error("it is not good yet")]
    NotYet,
    #[error("its time is over")]
    Over,
    #[error("it is not good at this restaurant")]
    Elsewhere,
    #[error("the basket is below its minimum")]
    BelowMinimum,
    #[error("it is for a first order")]
    FirstOrderOnly,
    #[error("this person has used it as often as they may")]
    UsedByPerson,
    #[error("it is used up")]
    UsedUp,
    #[error("it gives nothing here")]
    Nothing,
}
