//! Keeps the public coupons in memory, which lists and searches show as offers of restaurants.

use api::coupons as shape;
use api::restaurants::Hours;
use api::wire::Time;
use domain::coupon::{Coupon, CouponDiscount};
use domain::ids::{CouponId, RestaurantId};
use domain::order::Fulfilment;
use domain::time::Timestamp;
use std::collections::HashMap;
use std::sync::Arc;
use storage::CityView;

/// Maximum number of offers on the page of a restaurant.
const SHOWN: usize = 10;
/// Number of coupons that are read from the database at once.
const PAGE: usize = 100;

/// A time, and the IANA name of the city's time zone.
type Moment<'a> = (Timestamp, &'a str);

/// Public coupons that are neither disabled nor used up. Their periods are checked by each request.
#[derive(Debug, Default)]
pub struct Offers {
    /// Offers that all restaurants accept.
    everywhere: Vec<Arc<Offer>>,
    by_restaurant: HashMap<RestaurantId, Vec<Arc<Offer>>>,
    /// All offers, each once.
    all: Vec<Arc<Offer>>,
    /// All public coupons, also those that are no offers.
    public: HashMap<CouponId, Arc<Coupon>>,
}

/// A public coupon as customers see it.
#[derive(Debug)]
pub struct Offer {
    pub shape: shape::Offer,
    /// The field `shape` as a JSON object.
    pub json: Box<str>,
    /// Its counts may be outdated.
    pub coupon: Arc<Coupon>,
}

impl Offers {
    /// Reads all public coupons of the city.
    pub fn read(view: &CityView) -> Result<Self, storage::Error> {
        let (mut public, mut after) = (Vec::new(), None);
        loop {
            let page = view.coupons(after, PAGE)?;
            let Some(last) = page.last() else { return Ok(Self::from_coupons(public)) };
            after = Some(last.id);
            public.extend(page.into_iter().filter(|coupon| coupon.terms.is_shown()));
        }
    }

    fn from_coupons(mut public: Vec<Arc<Coupon>>) -> Self {
        // A restaurant shows its first valid offer, so those for every customer come first.
        public.sort_by_key(|coupon| {
            let (terms, offer) = (&coupon.terms, &coupon.terms.offer);
            (offer.every_nth_order, terms.first_order, !offer.automatic, terms.minimum, coupon.id)
        });
        let mut offers = Self::default();
        for coupon in &public {
            offers.public.insert(coupon.id, Arc::clone(coupon));
            if !is_available(coupon) {
                continue;
            }
            let offer = Arc::new(Offer::of(coupon));
            if coupon.terms.restaurants.is_empty() {
                offers.everywhere.push(Arc::clone(&offer));
            }
            for id in &coupon.terms.restaurants {
                offers.by_restaurant.entry(*id).or_default().push(Arc::clone(&offer));
            }
            offers.all.push(offer);
        }
        offers
    }

    /// Returns the offers with the present state of one coupon. `None` if they stay the same, as
    /// after most redemptions.
    pub fn with(&self, coupon: Arc<Coupon>) -> Option<Self> {
        let is_same = self.public.get(&coupon.id).map_or(!coupon.terms.is_shown(), |before| {
            before.version == coupon.version && is_available(before) == is_available(&coupon)
        });
        if is_same {
            return None;
        }
        let others = self.public.values().filter(|other| other.id != coupon.id);
        let mut public: Vec<_> = others.cloned().collect();
        public.extend(coupon.terms.is_shown().then_some(coupon));
        Some(Self::from_coupons(public))
    }

    /// The offer that a restaurant shows at a moment: its own one, or else one for the whole city.
    pub fn of(&self, restaurant: RestaurantId, by: Fulfilment, at: Moment<'_>) -> Option<&Offer> {
        if self.all.is_empty() {
            return None;
        }
        self.running(restaurant, by, at.0).find(|offer| offer.is_in_hours(at))
    }

    /// All offers of a restaurant whose period includes a moment, its own ones first.
    pub fn running(
        &self,
        restaurant: RestaurantId,
        by: Fulfilment,
        at: Timestamp,
    ) -> impl Iterator<Item = &Offer> {
        let own = self.by_restaurant.get(&restaurant).into_iter().flatten();
        own.chain(&self.everywhere).map(Arc::as_ref).filter(move |offer| offer.is_running(by, at))
    }

    /// Fills in the offers on the page of a restaurant at a moment.
    pub fn add_to(&self, page: &mut api::restaurants::Restaurant, at: Timestamp) {
        let all = self.running(page.summary.restaurant_id, Fulfilment::Delivery, at);
        let (plain, others): (Vec<_>, Vec<_>) = all.partition(|offer| offer.is_plain());
        page.offers = plain.iter().take(SHOWN).map(|offer| offer.shape.clone()).collect();
        page.summary.promotion = others.first().map(|offer| offer.shape.clone());
    }

    /// Returns whether any offer of the city is valid at a moment.
    pub fn any(&self, by: Fulfilment, at: Moment<'_>) -> bool {
        self.all.iter().any(|offer| offer.is_running(by, at.0) && offer.is_in_hours(at))
    }
}

/// Returns whether a coupon is enabled, and has uses and budget left.
fn is_available(coupon: &Coupon) -> bool {
    let terms = &coupon.terms;
    let least = match terms.gives {
        CouponDiscount::Fixed { amount } if !terms.offer.off_delivery => amount.0,
        CouponDiscount::Fixed { .. }
        | CouponDiscount::Percent { .. }
        | CouponDiscount::FreeDelivery => 1,
    };
    !terms.disabled
        && terms.total.is_none_or(|total| coupon.used < total)
        && terms.budget.is_none_or(|budget| budget.0.saturating_sub(coupon.spent.0) >= least)
}

impl Offer {
    fn of(coupon: &Arc<Coupon>) -> Self {
        let (terms, offer) = (&coupon.terms, &coupon.terms.offer);
        let shape = shape::Offer {
            code: terms.code.clone(),
            gives: terms.gives.into(),
            minimum: terms.minimum.0,
            first_order: terms.first_order,
            until: terms.until.map(Time),
            automatic: offer.automatic,
            some_dishes: offer.names_dishes(),
            hours: offer.hours.as_ref().map(Hours::of),
            every_nth_item: offer.every_nth_item,
            off_delivery: offer.off_delivery,
            every_nth_order: offer.every_nth_order,
        };
        Self {
            json: serde_json::json!(shape).to_string().into(),
            shape,
            coupon: Arc::clone(coupon),
        }
    }

    /// Whether programs from before feature level 5 can describe the offer correctly.
    pub fn is_plain(&self) -> bool {
        self.coupon.terms.offer.is_plain()
    }

    pub fn is_in_hours(&self, (at, time_zone): Moment<'_>) -> bool {
        self.coupon.terms.offer.hours.as_ref().is_none_or(|it| it.state_at(at, time_zone).open)
    }

    fn is_running(&self, by: Fulfilment, at: Timestamp) -> bool {
        let terms = &self.coupon.terms;
        terms.from.is_none_or(|from| from <= at)
            && terms.until.is_none_or(|until| at < until)
            && (by == Fulfilment::Delivery || !terms.is_for_delivery())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::coupon::{CouponTerms, Payer};
    use domain::money::Money;

    const PIZZERIA: RestaurantId = RestaurantId([1; 16]);
    const DINER: RestaurantId = RestaurantId([2; 16]);

    /// Public coupon over 5.00 that was redeemed twice. Its id is made of the code's first letter.
    fn coupon(code: &str, change: impl FnOnce(&mut CouponTerms)) -> Arc<Coupon> {
        let mut terms = CouponTerms {
            code: code.to_owned(),
            gives: CouponDiscount::Fixed { amount: Money(500) },
            from: None,
            until: None,
            restaurants: [PIZZERIA].into(),
            minimum: Money::ZERO,
            first_order: false,
            per_person: None,
            total: None,
            budget: None,
            payer: Payer::Platform,
            disabled: false,
            public: true,
            offer: Default::default(),
        };
        change(&mut terms);
        let id = CouponId([code.as_bytes()[0]; 16]);
        Arc::new(Coupon {
            id,
            terms,
            used: 2,
            spent: Money(1_000),
            version: 1,
            revision: 1,
            owner: None,
            only_for: None,
            results: None,
        })
    }

    fn code(offers: &Offers, restaurant: RestaurantId, by: Fulfilment, at: i64) -> Option<&str> {
        offers.of(restaurant, by, (Timestamp(at), "UTC")).map(|offer| offer.shape.code.as_str())
    }

    #[test]
    fn restaurant_shows_its_own_offer_in_its_period_and_else_that_of_the_city() {
        let offers = Offers::from_coupons(vec![
            coupon("CITY", |it| {
                (it.restaurants, it.gives) = ([].into(), CouponDiscount::FreeDelivery)
            }),
            coupon("OWN", |it| (it.from, it.until) = (Some(Timestamp(10)), Some(Timestamp(20)))),
        ]);
        let shown = [9, 10, 19, 20].map(|at| code(&offers, PIZZERIA, Fulfilment::Delivery, at));
        assert_eq!(shown, ["CITY", "OWN", "OWN", "CITY"].map(Some));
        assert_eq!(code(&offers, DINER, Fulfilment::Delivery, 10), Some("CITY"));
        assert_eq!(code(&offers, DINER, Fulfilment::Pickup, 10), None, "pickup has no fee");
        assert!(!offers.any(Fulfilment::Pickup, (Timestamp(20), "UTC")));
    }

    #[test]
    fn offers_change_only_when_a_coupon_runs_out_or_gets_other_terms() {
        let first = coupon("A", |it| it.total = Some(4));
        let used = |used| Arc::new(Coupon { used, ..Coupon::clone(&first) });
        let is_offer = |offers: &Offers| offers.any(Fulfilment::Delivery, (Timestamp(0), "UTC"));
        let secret = coupon("A", |it| it.public = false);
        assert!(Offers::default().with(Arc::clone(&secret)).is_none());
        let offers = Offers::default().with(used(2)).unwrap();
        assert!(is_offer(&offers) && offers.with(used(3)).is_none());
        let used_up = offers.with(used(4)).unwrap();
        assert!(!is_offer(&used_up) && is_offer(&used_up.with(used(3)).unwrap()));
        let hidden = Arc::new(Coupon { version: 2, ..Coupon::clone(&secret) });
        assert!(!is_offer(&offers.with(hidden).unwrap()));
    }

    #[test]
    fn coupon_that_is_disabled_or_used_up_is_no_offer() {
        for (coupon, is_offer) in [
            (coupon("A", |it| it.disabled = true), false),
            (coupon("B", |it| it.total = Some(2)), false),
            (coupon("C", |it| it.total = Some(3)), true),
            (coupon("D", |it| it.budget = Some(Money(1_499))), false),
            (coupon("E", |it| it.budget = Some(Money(1_500))), true),
        ] {
            let offers = Offers::from_coupons(vec![Arc::clone(&coupon)]);
            assert_eq!(
                offers.any(Fulfilment::Delivery, (Timestamp(0), "UTC")),
                is_offer,
                "{coupon:?}"
            );
        }
    }
}
