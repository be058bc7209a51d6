//! Prices baskets. Each order stores its receipt, and refunds and substitutions are computed from
//! it.
//!
//! All amounts are integers in minor units. Each line and fee is rounded once, half up. Discounts
//! are spread over the lines by largest remainder, so that the sum is exact.

mod discount;
mod fees;
mod line;
mod partial;
mod price;
pub(crate) mod rounding;
mod taxes;

pub use fees::TripFee;
pub use line::in_language;
pub use price::{price, price_line_alone, reprice};
pub(crate) use taxes::count;

use crate::city::{CountryTerms, Fees, Taxes, Zone};
use crate::coupon::{Coupon, CouponHold};
use crate::ids::{DishId, OptionGroupId, OptionId, ZoneId};
use crate::level::Level;
use crate::menu::{Allergen, Dish, Menu, OptionGroup};
use crate::money::Money;
use crate::order::Fulfilment;
use crate::sealed::Sealed;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A basket line before it is priced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BasketLine {
    pub dish_id: DishId,
    pub quantity: u32,
    pub options: Vec<BasketOption>,
    /// Note for the kitchen, encrypted.
    #[serde(default)]
    pub note: Sealed,
    /// The customer's preference in case the item is missing.
    #[serde(default)]
    pub if_unavailable: IfUnavailable,
    /// Option groups from which the customer wants nothing, not even the preselected options.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub none_of: Vec<OptionGroupId>,
}

impl BasketLine {
    /// Lowest feature level of a command with this line.
    pub(crate) fn since(&self) -> Level {
        if self.none_of.is_empty() { Level::ONE } else { Level::THREE }
    }
}

/// The customer's preference for a missing item if they do not answer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum IfUnavailable {
    /// Remove the item.
    #[default]
    Remove,
    /// Accept the kitchen's substitute.
    Substitute,
    /// Cancel the order.
    CancelOrder,
}

/// A chosen option.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BasketOption {
    pub option_id: OptionId,
    pub quantity: u32,
}

/// A priced basket. `total` is the sum of the amounts above it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Receipt {
    pub lines: Vec<ReceiptLine>,
    pub dishes: Money,
    /// Discount of the coupon on the dishes, spread over the lines.
    #[serde(default)]
    pub discount: Money,
    pub delivery_fee: Money,
    /// Discount of the coupon on the delivery fee.
    #[serde(default)]
    pub delivery_discount: Money,
    pub service_fee: Money,
    #[serde(default)]
    pub small_order_fee: Money,
    #[serde(default)]
    pub bag_fee: Money,
    /// Tax that the prices include.
    pub tax_included: Money,
    /// Tax that is added to the prices.
    #[serde(default)]
    pub tax_added: Money,
    /// Whether the city adds tax to its prices.
    #[serde(default)]
    pub tax_on_top: bool,
    /// Tax on the delivery fee after its discount.
    #[serde(default)]
    pub delivery_tax: Money,
    pub tip: Money,
    /// `dishes - discount + delivery_fee - delivery_discount + service_fee + small_order_fee +
    /// bag_fee + tax_added + tip`
    pub total: Money,
    /// Total tax of each tax class.
    #[serde(default)]
    pub taxes: Vec<TaxLine>,
    /// The redeemed coupon.
    #[serde(default)]
    pub coupon: Option<CouponHold>,
    /// Delivery zone. `None` if the city has none.
    #[serde(default)]
    pub zone_id: Option<ZoneId>,
    /// Version of the menu with which the basket was priced.
    pub menu_version: u64,
    /// Version of the city's terms with which the basket was priced.
    #[serde(default)]
    pub terms_version: u64,
    /// Increases with each change of the dishes or of the delivery fee.
    #[serde(default)]
    pub revision: u32,
}

/// Total tax of one tax class.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaxLine {
    pub class: String,
    pub millionths: i64,
    /// Sum of the amounts taxed at this rate.
    pub base: Money,
    pub tax: Money,
}

/// A line of the receipt, with the names from when it was priced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceiptLine {
    pub dish_id: DishId,
    pub title: String,
    pub quantity: u32,
    /// Price of one dish with its options.
    pub unit: Money,
    pub options: Vec<ReceiptOption>,
    pub total: Money,
    /// This line's share of the discount.
    #[serde(default)]
    pub discount: Money,
    #[serde(default)]
    pub tax_class: String,
    #[serde(default)]
    pub tax_millionths: i64,
    /// Tax on `total - discount`, included or added.
    #[serde(default)]
    pub tax: Money,
    #[serde(default)]
    pub note: Sealed,
    #[serde(default)]
    pub if_unavailable: IfUnavailable,
    #[serde(default)]
    pub allergens: BTreeSet<Allergen>,
    /// Whether the allergens of the dish and of all its chosen options are stated.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub allergens_stated: bool,
    /// Minimum age of the customer in years.
    #[serde(default)]
    pub min_age: u8,
    /// Parts of `unit` with another tax class than `tax_class`, because options stand for dishes of
    /// that class. Set from feature level 3 on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub other_classes: Vec<ClassPrice>,
}

/// The part of a portion's price that belongs to one tax class.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClassPrice {
    pub class: String,
    pub millionths: i64,
    pub unit: Money,
}

/// A chosen option.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceiptOption {
    pub option_id: OptionId,
    pub title: String,
    pub quantity: u32,
    pub price: Money,
    /// Part of `quantity` that is free of charge.
    #[serde(default)]
    pub free: u32,
    /// The dish of the menu that this option stands for, such as a side dish. `None` if the option
    /// is not a dish.
    #[serde(default)]
    pub dish_id: Option<DishId>,
}

/// The part of the menu that a basket needs.
#[derive(Clone, Debug, Default)]
pub struct OnSale {
    /// Dishes of the basket and those that its options stand for, also archived and hidden ones.
    pub dishes: BTreeMap<DishId, Arc<Dish>>,
    /// All option groups of the basket's dishes.
    pub groups: BTreeMap<OptionGroupId, Arc<OptionGroup>>,
    /// Only for a coupon that may leave out some dishes.
    pub menu: Option<Arc<Menu>>,
}

/// Everything that a price depends on besides the menu.
#[derive(Clone, Debug)]
pub struct Terms<'a> {
    /// Feature level of the city, which selects the pricing rules.
    pub level: Level,
    /// Preferred language of the titles on the receipt.
    pub language: &'a str,
    /// IANA time zone for hours and peak times.
    pub time_zone: &'a str,
    /// Version of the menu: see [`Receipt::menu_version`].
    pub menu_version: u64,
    /// Version of the city's terms: see [`Receipt::terms_version`].
    pub terms_version: u64,
    /// The moment for which the food is sold. Prices and hours of this moment apply.
    pub at: Timestamp,
    /// Delivery or pickup. Pickup has no delivery fee.
    pub fulfilment: Fulfilment,
    /// Metres from the kitchen to the door.
    pub distance_m: u32,
    /// The restaurant's own base delivery fee, used if neither the zone nor the city sets one.
    pub restaurant_fee: Money,
    /// Delivery zone. `None` if the city has none.
    pub zone: Option<&'a Zone>,
    /// Fees of the city.
    pub fees: &'a Fees,
    /// Taxes of the city.
    pub taxes: &'a Taxes,
    /// The city's ages for alcohol.
    pub country: &'a CountryTerms,
    /// A coupon that the caller has already found valid for this customer and restaurant. Pricing
    /// computes its discount.
    pub coupon: Option<&'a Coupon>,
}
