//! Terms that make a coupon an offer: without a code, for some dishes or hours, or as a stamp card.

use super::{Coupon, CouponDiscount, CouponTerms, CouponsOf, Payer};
use crate::calendar::WeeklyHours;
use crate::field;
use crate::ids::{CategoryId, DishId, RestaurantId};
use crate::limits::{MENU_CATEGORIES, MENU_DISHES, OWN_COUPONS_RUNNING};
use crate::menu::Menu;
use crate::outcome::Stop;
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Key of the [`CouponsOf`] that lists the operators' offers. No restaurant has this id.
pub const CITY_OFFERS: RestaurantId = RestaurantId([0; 16]);

/// Allowed number of dishes in a set of an offer, and of orders on a stamp card.
const OFFER_NTH: std::ops::RangeInclusive<i64> = 2..=20;

/// Terms of a coupon that exist from feature level 5 on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct OfferTerms {
    /// Whether an order without a code gets the coupon, if no other one saves more.
    pub automatic: bool,
    /// Dishes that get the discount, besides those of `categories`. All if both are empty.
    pub dishes: BTreeSet<DishId>,
    pub categories: BTreeSet<CategoryId>,
    /// Hours for which the food must be ordered. `None` for all hours.
    pub hours: Option<WeeklyHours>,
    /// Size of a set of dishes, whose cheapest one gets the discount. `None` if all get it.
    pub every_nth_item: Option<u32>,
    /// Whether the discount is on the delivery fee.
    pub off_delivery: bool,
    /// Number of orders on a stamp card, of which the last one gets the discount.
    pub every_nth_order: Option<u32>,
}

impl OfferTerms {
    /// Whether none of these terms is used.
    pub fn is_plain(&self) -> bool {
        *self == Self::default()
    }

    /// Whether only some dishes or categories get the discount.
    pub fn names_dishes(&self) -> bool {
        !self.dishes.is_empty() || !self.categories.is_empty()
    }
}

impl Coupon {
    /// Whether the coupon may leave out some dishes of a menu.
    pub fn needs_menu(&self) -> bool {
        self.terms.offer.names_dishes() || self.announces_reduction()
    }

    /// Whether a dish counts for the coupon at a moment.
    pub fn covers(&self, dish_id: DishId, menu: &Menu, at: Timestamp) -> bool {
        let offer = &self.terms.offer;
        let mut categories = menu.categories.iter().filter(|it| offer.categories.contains(&it.id));
        let is_named = !offer.names_dishes()
            || offer.dishes.contains(&dish_id)
            || categories.any(|it| it.dish_ids.contains(&dish_id));
        is_named && !(self.announces_reduction() && menu.has_raised(dish_id, at))
    }

    /// Whether everybody sees a percentage off the price of a dish. That must not be a price which
    /// has just risen.
    fn announces_reduction(&self) -> bool {
        let (terms, offer) = (&self.terms, &self.terms.offer);
        self.follows_offer_rules()
            && terms.is_shown()
            && matches!(terms.gives, CouponDiscount::Percent { .. })
            && !offer.off_delivery
            && offer.every_nth_item.or(offer.every_nth_order).is_none()
    }
}

/// Loads the offers without a code that may apply at a restaurant, its own ones first.
pub(super) fn automatic_at(
    city: &impl View,
    restaurant_id: RestaurantId,
) -> Result<Vec<Arc<Coupon>>, Unreadable> {
    let mut offers = Vec::new();
    for owner in [restaurant_id, CITY_OFFERS] {
        for id in city.coupons_of(owner)?.iter().flat_map(|it| &it.automatic) {
            offers.extend(city.coupon(*id)?);
        }
    }
    Ok(offers)
}

/// Updates the offers without a code in a list after a change of a coupon.
pub(super) fn relist(
    city: &impl View,
    list: &mut CouponsOf,
    coupon: &Coupon,
    at: Timestamp,
) -> Result<(), Stop> {
    let is_listed = |terms: &CouponTerms| terms.offer.automatic && !terms.has_ended(at);
    let mut running = Vec::new();
    for id in list.automatic.iter().filter(|id| **id != coupon.id) {
        running.extend(city.coupon(*id)?.filter(|it| is_listed(&it.terms)).map(|it| it.id));
    }
    running.extend(is_listed(&coupon.terms).then_some(coupon.id));
    if running.len() > OWN_COUPONS_RUNNING as usize {
        return Err(Rejection::LimitReached { at_most: OWN_COUPONS_RUNNING }.into());
    }
    list.automatic = running;
    Ok(())
}

/// Checks the terms of an offer. `before` is the coupon that they change.
pub(super) fn check(
    city: &impl View,
    terms: &CouponTerms,
    before: Option<&Coupon>,
) -> Result<(), Stop> {
    let offer = &terms.offer;
    let cards = (before.map(|it| it.terms.offer.every_nth_order), offer.every_nth_order);
    let is_card = offer.every_nth_order.is_some();
    let is_fixed = before.is_some_and(|it| it.only_for.is_some() || !it.follows_offer_rules());
    let is_unbounded = terms.payer == Payer::Platform && terms.budget.is_none();
    let credit = terms.budget.map(|amount| CouponDiscount::Fixed { amount });
    let broken = if is_fixed && !offer.is_plain() {
        Some(("/code", "a new code, since a voucher or an older coupon cannot become an offer"))
    } else if before.is_some_and(|it| it.rest().is_some()) && credit != Some(terms.gives) {
        Some(("/budget", "the voucher's amount: change both together"))
    } else if cards.0.is_some_and(|old| old != cards.1) {
        Some(("/every_nth_order", "unchanged: end this coupon and make a new one"))
    } else if offer.automatic && is_unbounded {
        Some(("/budget", "an amount, since the platform pays for this offer"))
    } else if is_card && (!offer.automatic || terms.first_order) {
        Some(("/every_nth_order", "together with automatic, and without first_order"))
    } else if offer.every_nth_item.is_some() && terms.is_for_delivery() {
        Some(("/every_nth_item", "only for a discount on dishes"))
    } else if offer.hours.as_ref().is_some_and(|it| it.0.iter().all(Vec::is_empty)) {
        Some(("/hours", "at least one period, or none for all hours"))
    } else {
        None
    };
    if let Some((pointer, rule)) = broken {
        return Err(field::invalid(pointer, rule).into());
    }
    for (pointer, nth) in
        [("/every_nth_item", offer.every_nth_item), ("/every_nth_order", offer.every_nth_order)]
    {
        nth.map_or(Ok(()), |nth| field::number(pointer, nth.into(), OFFER_NTH))?;
    }
    offer.hours.as_ref().map_or(Ok(()), |hours| field::week("/hours", hours))?;
    check_dishes(city, terms, before.map(|it| &it.terms.offer))
}

/// Checks that newly named dishes and categories are on the menu. The others may have left it.
fn check_dishes(
    city: &impl View,
    CouponTerms { offer, restaurants, .. }: &CouponTerms,
    before: Option<&OfferTerms>,
) -> Result<(), Stop> {
    if !offer.names_dishes() {
        return Ok(());
    }
    field::length("/dishes", offer.dishes.len(), 0..=MENU_DISHES)?;
    field::length("/categories", offer.categories.len(), 0..=MENU_CATEGORIES)?;
    let Some(id) = restaurants.first().filter(|_| restaurants.len() == 1) else {
        return Err(field::invalid("/restaurants", "the one restaurant of these dishes").into());
    };
    let menu = city.menu(*id)?;
    let has_dish = |id| {
        before.is_some_and(|it| it.dishes.contains(id))
            || menu.as_ref().is_some_and(|it| it.dish_ids.binary_search(id).is_ok())
    };
    let has_category = |id| {
        before.is_some_and(|it| it.categories.contains(id))
            || menu.iter().flat_map(|it| &it.categories).any(|it| it.id == *id)
    };
    if !offer.dishes.iter().all(has_dish) {
        return Err(field::invalid("/dishes", "dishes of the restaurant's menu").into());
    }
    if !offer.categories.iter().all(has_category) {
        return Err(field::invalid("/categories", "categories of the restaurant's menu").into());
    }
    Ok(())
}
