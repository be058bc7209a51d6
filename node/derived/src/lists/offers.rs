//! Keeps the public coupons in memory, which lists and searches show as offers of restaurants.

use api::coupons as shape;
use api::restaurants::Hours;
use api::wire::Time;
use domain::coupon::{Coupon, CouponDiscount};
use domain::ids::{CouponId, RestaurantId};
use domain::menu::{Menu, PRICE_RISE_MS};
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
    /// Menus of the restaurants that have an offer of their own for some dishes.
    menus: HashMap<RestaurantId, Arc<Menu>>,
}

/// A public coupon as customers see it.
#[derive(Debug)]
pub struct Offer {
    pub shape: shape::Offer,
    /// The field `shape` as a JSON object.
    pub json: Box<str>,
    /// Its counts may be outdated.
    pub coupon: Arc<Coupon>,
    /// Moment from which a dish counts for the offer, after recent rises of prices.
    has_dishes_from: Timestamp,
}

impl Offers {
    /// Reads all public coupons of the city.
    pub fn read(view: &CityView) -> Result<Self, storage::Error> {
        let (mut public, mut after) = (Vec::new(), None);
        loop {
            let page = view.coupons(after, PAGE)?;
            let Some(last) = page.last() else { return Self::with_menus(view, public) };
            after = Some(last.id);
            public.extend(page.into_iter().filter(|coupon| coupon.terms.is_shown()));
        }
    }

    fn with_menus(view: &CityView, public: Vec<Arc<Coupon>>) -> Result<Self, storage::Error> {
        let mut menus = HashMap::new();
        for id in public.iter().filter(|it| is_available(it)).filter_map(|it| menu_owner(it)) {
            menus.extend(view.menu(id)?.map(|menu| (id, menu)));
        }
        Ok(Self::from_coupons(public, menus))
    }

    fn from_coupons(mut public: Vec<Arc<Coupon>>, menus: HashMap<RestaurantId, Arc<Menu>>) -> Self {
        // A restaurant shows its first valid offer, so those for every customer come first.
        public.sort_by_key(|coupon| {
            let (terms, offer) = (&coupon.terms, &coupon.terms.offer);
            (offer.every_nth_order, terms.first_order, !offer.automatic, terms.minimum, coupon.id)
        });
        let mut offers = Self { menus, ..Self::default() };
        for coupon in &public {
            offers.public.insert(coupon.id, Arc::clone(coupon));
            if !is_available(coupon) {
                continue;
            }
            let menu = menu_owner(coupon).and_then(|id| offers.menus.get(&id));
            let offer = Arc::new(Offer::of(coupon, menu));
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
    pub fn with(&self, view: &CityView, id: CouponId) -> Result<Option<Self>, storage::Error> {
        let public = view.coupon(id)?.and_then(|coupon| self.coupons_with(coupon));
        public.map(|public| Self::with_menus(view, public)).transpose()
    }

    /// Returns the offers after a change of a menu. `None` if none depends on it.
    pub fn with_menu(
        &self,
        view: &CityView,
        id: RestaurantId,
    ) -> Result<Option<Self>, storage::Error> {
        let public = self.menus.contains_key(&id).then(|| self.public.values().cloned().collect());
        public.map(|public| Self::with_menus(view, public)).transpose()
    }

    fn coupons_with(&self, coupon: Arc<Coupon>) -> Option<Vec<Arc<Coupon>>> {
        let is_same = self.public.get(&coupon.id).map_or(!coupon.terms.is_shown(), |before| {
            before.version == coupon.version && is_available(before) == is_available(&coupon)
        });
        if is_same {
            return None;
        }
        let others = self.public.values().filter(|other| other.id != coupon.id);
        let mut public: Vec<_> = others.cloned().collect();
        public.extend(coupon.terms.is_shown().then_some(coupon));
        Some(public)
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

/// The only restaurant of a coupon that may leave out some dishes.
fn menu_owner(coupon: &Coupon) -> Option<RestaurantId> {
    let all = &coupon.terms.restaurants;
    all.first().copied().filter(|_| all.len() == 1 && coupon.needs_menu())
}

/// Finds the first moment at which a dish of the menu counts for a coupon.
fn first_dish_at(coupon: &Coupon, menu: &Menu) -> Timestamp {
    let start = |id| menu.price_rises.get(id).map_or(Timestamp(0), |at| at.plus_ms(PRICE_RISE_MS));
    let starts = menu.dish_ids.iter().filter_map(|id| {
        [Timestamp(0), start(id)].into_iter().find(|at| coupon.covers(*id, menu, *at))
    });
    starts.min().unwrap_or(Timestamp(i64::MAX))
}

/// Returns whether a coupon is enabled, and has uses and budget left. An offer without a code needs
/// its average discount, since nobody is told that a smaller rest is refused.
fn is_available(coupon: &Coupon) -> bool {
    let terms = &coupon.terms;
    let least = match terms.gives {
        _ if terms.offer.automatic && coupon.used > 0 => {
            (coupon.spent.0 / i64::from(coupon.used)).max(1)
        }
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
    fn of(coupon: &Arc<Coupon>, menu: Option<&Arc<Menu>>) -> Self {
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
            has_dishes_from: menu.map_or(Timestamp(i64::MIN), |menu| first_dish_at(coupon, menu)),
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
        self.has_dishes_from <= at
            && terms.from.is_none_or(|from| from <= at)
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

    fn offers_of(coupons: Vec<Arc<Coupon>>) -> Offers {
        Offers::from_coupons(coupons, HashMap::new())
    }

    impl Offers {
        fn after(&self, coupon: Arc<Coupon>) -> Option<Self> {
            self.coupons_with(coupon).map(offers_of)
        }
    }

    fn code(offers: &Offers, restaurant: RestaurantId, by: Fulfilment, at: i64) -> Option<&str> {
        offers.of(restaurant, by, (Timestamp(at), "UTC")).map(|offer| offer.shape.code.as_str())
    }

    #[test]
    fn restaurant_shows_its_own_offer_in_its_period_and_else_that_of_the_city() {
        let offers = offers_of(vec![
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
        assert!(Offers::default().after(Arc::clone(&secret)).is_none());
        let offers = Offers::default().after(used(2)).unwrap();
        assert!(is_offer(&offers) && offers.after(used(3)).is_none());
        let used_up = offers.after(used(4)).unwrap();
        assert!(!is_offer(&used_up) && is_offer(&used_up.after(used(3)).unwrap()));
        let hidden = Arc::new(Coupon { version: 2, ..Coupon::clone(&secret) });
        assert!(!is_offer(&offers.after(hidden).unwrap()));
    }

    #[test]
    fn coupon_that_is_disabled_or_used_up_is_no_offer() {
        let half = |it: &mut CouponTerms, budget| {
            it.gives = CouponDiscount::Percent { millionths: 500_000, up_to: None };
            (it.offer.automatic, it.budget) = (true, Some(Money(budget)));
        };
        for (coupon, is_offer) in [
            (coupon("A", |it| it.disabled = true), false),
            (coupon("B", |it| it.total = Some(2)), false),
            (coupon("C", |it| it.total = Some(3)), true),
            (coupon("D", |it| it.budget = Some(Money(1_499))), false),
            (coupon("E", |it| it.budget = Some(Money(1_500))), true),
            (coupon("F", |it| half(it, 1_499)), false),
            (coupon("G", |it| half(it, 1_500)), true),
        ] {
            let offers = offers_of(vec![Arc::clone(&coupon)]);
            assert_eq!(
                offers.any(Fulfilment::Delivery, (Timestamp(0), "UTC")),
                is_offer,
                "{coupon:?}"
            );
        }
    }
}
