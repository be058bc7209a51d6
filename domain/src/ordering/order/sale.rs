//! Checks and prices baskets for quotes and orders, and computes what an order reserves of stock,
//! slot and coupon.

use super::place::OrderRequest;
use super::schedule::{OrderPlan, OrderTiming, plan};
use super::{Destination, Fulfilment, RoadDistance};
use crate::Rule;
use crate::city::{City, CityTerms, Zone, ZoneFound, terms_of};
use crate::coupon::redeem::{Redemption, SaleTime};
use crate::coupon::{Coupon, Payer, Shopper};
use crate::entry::Stamp;
use crate::field;
use crate::ids::{AccountId, CouponId};
use crate::limits::{BASKET_LINES, CODE_LETTERS, SCHEDULED_MS, SLOT_MS};
use crate::menu::Dish;
use crate::outcome::Stop;
use crate::pricing::{BasketLine, OnSale, Receipt, Terms, price};
use crate::rejection::Rejection;
use crate::restaurant::{AvailabilityMode, Restaurant, UnavailableReason};
use crate::slot::hold::{SlotReservation, take};
use crate::stock::StockTarget;
use crate::stock::hold::{MissingStock, StockReservation, portions, reserve};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use std::collections::BTreeSet;
use std::sync::Arc;

/// A checked and priced basket with its reservations. The price excludes the tip.
#[derive(Debug)]
pub(crate) struct Sale {
    pub(crate) restaurant: Arc<Restaurant>,
    pub(crate) terms: Arc<CityTerms>,
    pub(crate) receipt: Receipt,
    pub(crate) plan: OrderPlan,
    pub(crate) stock: StockReservation,
    pub(crate) slot: Option<SlotReservation>,
    pub(crate) coupon: Option<Redemption>,
    /// Way by road, with `for_fees` as it was applied.
    pub(crate) road: Option<RoadDistance>,
}

/// Checks and prices a basket. The price of a quote stays valid; everything else is checked again.
/// With `by_kitchen`, the restaurant's own staff ask, whom its own pause does not stop.
pub(crate) fn sell(
    city: &impl View,
    founded: &City,
    stamp: &Stamp,
    (customer_id, by_kitchen): (AccountId, bool),
    wanted: &OrderRequest,
    promised: Option<&Receipt>,
) -> Result<Sale, Stop> {
    check(wanted, stamp.at)?;
    let restaurant = city.restaurant(wanted.restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    let terms = terms_of(city, founded)?;
    let sold_at = wanted.when.sold_at(stamp.at);
    let mut taking = Arc::clone(&restaurant);
    if by_kitchen && stamp.level.has(Rule::StaffServeCallers) {
        Arc::make_mut(&mut taking).availability.mode = AvailabilityMode::Open;
    }
    takes_orders(&taking, founded, &terms, wanted.fulfilment, sold_at)?;
    // A quote keeps the kind of distance that it was priced with.
    let by_road = promised.is_some() || terms.dispatch.at(stamp.at).road_fees;
    let road = wanted.road.map(|it| RoadDistance { for_fees: it.for_fees && by_road, ..it });
    let distance_m = RoadDistance::charged_m(road, wanted.distance_m);
    let is_own = restaurant.own_ride_ms().is_some();
    let way = (
        reaches(&restaurant, (!is_own).then_some(&terms), wanted, distance_m, stamp.at)?,
        distance_m,
    );
    let shopper = Shopper { account_id: customer_id, restaurant_id: restaurant.id };
    let sold_at = promised.is_none().then_some(sold_at);
    let time = SaleTime { now: stamp.at, sold_at, time_zone: &founded.time_zone };
    let typed = wanted.coupon_code.as_ref().map(|code| CouponId::of(founded.number, code));
    let typed = typed.map(|id| shopper.find(city, id, time)).transpose()?;
    let price = |coupon: Option<&Coupon>| {
        priced(city, founded, &restaurant, &terms, wanted, way, stamp, coupon)
    };
    let (receipt, redemption) = match (promised, typed) {
        (Some(receipt), typed) => {
            check_still_on_menu(city, &restaurant, receipt)?;
            (receipt.clone(), quoted_coupon(city, (shopper, time), receipt, typed)?)
        }
        (None, Some(typed)) => (price(Some(typed.coupon()))?, Some(typed)),
        (None, None) => best_offer(shopper.offers(city, time)?, is_own, price)?,
    };
    if is_own && redemption.as_ref().is_some_and(|it| lets_platform_pay_fee(it, &receipt)) {
        return Err(field::invalid(
            "/coupon_code",
            "not for free delivery, since this restaurant delivers itself",
        )
        .into());
    }
    if receipt.dishes < restaurant.profile.minimum {
        return Err(Rejection::BelowMinimum { minimum: restaurant.profile.minimum.0 }.into());
    }
    let plan = planned(&restaurant, &terms, wanted, stamp)?;
    let stock = reserve(city, restaurant.id, &portions(&receipt), plan.kitchen_at)?;
    let slot = take(city, founded, &restaurant, wanted, &plan, &receipt, stamp)?;
    let coupon = redemption.map(|found| found.of_receipt(&receipt)).transpose()?;
    Ok(Sale { restaurant, terms, receipt, plan, stock, slot, coupon, road })
}

/// Plans the times of an order. Rejects a time at which the desk has paused such orders.
pub(crate) fn planned(
    restaurant: &Restaurant,
    terms: &CityTerms,
    wanted: &OrderRequest,
    stamp: &Stamp,
) -> Result<OrderPlan, Rejection> {
    let (door, at) =
        (wanted.destination.as_ref().map(|it| it.position), wanted.when.sold_at(stamp.at));
    let disruptions = terms.disruptions_for(wanted.fulfilment, door, stamp.at);
    disruptions.require_open(restaurant.id, at)?;
    let extra_ms = disruptions.extra_ms(restaurant.id, at);
    let preparation_ms = match wanted.when {
        OrderTiming::Asap => restaurant.preparation_ms_at(stamp.at),
        OrderTiming::Slot { start } => {
            restaurant.slot_preparation_ms(start, wanted.way_ms(restaurant), stamp.level)
        }
    };
    let mut plan =
        plan(stamp.at, wanted.when, preparation_ms, wanted.way_ms(restaurant) + extra_ms);
    let learnt = wanted.forecast.and_then(|forecast| forecast.window);
    if let (OrderTiming::Asap, Some(window)) = (wanted.when, learnt) {
        // Busy mode is added here, since it may have begun after the quote was made.
        plan.promised =
            window.after(stamp.at.plus_ms(restaurant.busy_ms_at(stamp.at) + extra_ms))?;
    }
    Ok(OrderPlan { is_slowed: extra_ms > 0, ..plan })
}

/// Checks the start of a time slot.
pub(crate) fn check_time(when: OrderTiming, now: Timestamp) -> Result<(), Rejection> {
    if let OrderTiming::Slot { start } = when {
        if start.0.rem_euclid(SLOT_MS) != 0 {
            return Err(field::invalid("/when/slot", "a full quarter of an hour, such as 18:15"));
        }
        if !SCHEDULED_MS.contains(&start.ms_since(now)) {
            return Err(field::invalid("/when/slot", "from 30 minutes to 6 days ahead"));
        }
    }
    Ok(())
}

/// Checks that required fields are present and the others absent.
fn check(wanted: &OrderRequest, now: Timestamp) -> Result<(), Rejection> {
    match (wanted.fulfilment, &wanted.destination) {
        (Fulfilment::Delivery, Some(destination)) => check_destination(destination)?,
        (Fulfilment::Delivery, None) => {
            return Err(field::invalid("/address", "an address is required for delivery"));
        }
        (Fulfilment::Pickup, None) => {}
        (Fulfilment::Pickup, Some(_)) => {
            return Err(field::invalid("/address", "no address for pickup orders"));
        }
    }
    check_time(wanted.when, now)?;
    if let Some(code) = &wanted.coupon_code {
        field::letters("/coupon_code", code, CODE_LETTERS)?;
    }
    for (place, line) in wanted.basket.iter().take(BASKET_LINES).enumerate() {
        // The precise pointer is only built for an invalid note, because most notes are empty.
        if field::sealed("/note", &line.note).is_err() {
            field::sealed(&format!("/basket/{place}/note"), &line.note)?;
        }
    }
    Ok(())
}

/// Checks that the restaurant takes orders of this kind at this moment.
pub(crate) fn takes_orders(
    restaurant: &Restaurant,
    founded: &City,
    terms: &CityTerms,
    fulfilment: Fulfilment,
    at: Timestamp,
) -> Result<(), Rejection> {
    match restaurant.taking_orders(at, fulfilment, &founded.time_zone, terms.holidays.at(at)) {
        Ok(()) => Ok(()),
        Err(UnavailableReason::NotApproved) => Err(Rejection::NotDeliverable),
        Err(UnavailableReason::Paused { until }) => Err(Rejection::RestaurantPaused { until }),
        Err(UnavailableReason::Closed { next_open }) => {
            Err(Rejection::RestaurantClosed { next_open })
        }
        Err(UnavailableReason::FulfilmentOff) => Err(Rejection::FulfilmentOff),
    }
}

/// Checks that the restaurant delivers to the destination. Returns the zone. `terms` is `None`
/// for a restaurant's own delivery, which the city's zones do not limit.
pub(crate) fn reaches<'a>(
    restaurant: &Restaurant,
    terms: Option<&'a CityTerms>,
    wanted: &OrderRequest,
    distance_m: u32,
    at: Timestamp,
) -> Result<Option<&'a Zone>, Rejection> {
    let Some(destination) = &wanted.destination else {
        return Ok(None);
    };
    let profile = &restaurant.profile;
    let outside = |area: &crate::area::Polygon| !area.contains(destination.position);
    if distance_m > profile.delivery_radius_m || profile.delivery_area.as_ref().is_some_and(outside)
    {
        return Err(Rejection::NotDeliverable);
    }
    match terms.map_or(ZoneFound::NoZones, |it| it.zone_of(destination.position, at)) {
        ZoneFound::NoZones => Ok(None),
        ZoneFound::Inside(zone) => Ok(Some(zone)),
        ZoneFound::Outside => Err(Rejection::NotDeliverable),
    }
}

/// Prices the basket with the offer that gives the lowest total, or without any.
fn best_offer(
    offers: Vec<Redemption>,
    delivers_itself: bool,
    price: impl Fn(Option<&Coupon>) -> Result<Receipt, Stop>,
) -> Result<(Receipt, Option<Redemption>), Stop> {
    let mut best = (price(None)?, None);
    for offer in offers {
        let receipt = price(Some(offer.coupon()))?;
        if receipt.total < best.0.total
            && !(delivers_itself && lets_platform_pay_fee(&offer, &receipt))
            && let Ok(offer) = offer.of_receipt(&receipt)
        {
            best = (receipt, Some(offer));
        }
    }
    Ok(best)
}

/// Whether the platform would pay a part of the delivery fee. A restaurant that delivers chooses
/// that fee itself.
fn lets_platform_pay_fee(found: &Redemption, receipt: &Receipt) -> bool {
    found.coupon().terms.payer == Payer::Platform && !receipt.delivery_discount.is_zero()
}

/// Finds the coupon of a quote. The quote ends if its offer has run out, or if its voucher has less
/// left, so that the customer asks for a new one.
fn quoted_coupon(
    city: &impl View,
    (shopper, time): (Shopper, SaleTime<'_>),
    receipt: &Receipt,
    typed: Option<Redemption>,
) -> Result<Option<Redemption>, Stop> {
    let Some(held) = receipt.coupon else { return Ok(typed) };
    let found = match typed {
        Some(typed) if typed.coupon().rest().is_none() => return Ok(Some(typed)),
        Some(voucher) => Ok(voucher),
        None => shopper.find(city, held.coupon_id, time),
    };
    match found.and_then(|it| Ok(it.of_receipt(receipt)?)) {
        Ok(found) => Ok(Some(found)),
        Err(stop) => Err(stop.rejection().map(|_| Rejection::QuoteExpired)?.into()),
    }
}

/// Prices the basket with the current menu.
#[allow(clippy::too_many_arguments)] // everything a price depends on, and each of it once
fn priced(
    city: &impl View,
    founded: &City,
    restaurant: &Restaurant,
    terms: &CityTerms,
    wanted: &OrderRequest,
    (zone, distance_m): (Option<&Zone>, u32),
    stamp: &Stamp,
    coupon: Option<&Coupon>,
) -> Result<Receipt, Stop> {
    let at = stamp.at;
    let own_fees = restaurant.own_ride_ms().map(|_| crate::city::Fees {
        delivery: Default::default(),
        peaks: Vec::new(),
        ..terms.fees.at(at).clone()
    });
    let with = Terms {
        level: stamp.level,
        language: &founded.language,
        time_zone: &founded.time_zone,
        menu_version: restaurant.menu_version,
        terms_version: terms.version,
        at: wanted.when.sold_at(at),
        fulfilment: wanted.fulfilment,
        distance_m,
        restaurant_fee: restaurant.profile.delivery_fee,
        zone,
        fees: own_fees.as_ref().unwrap_or(terms.fees.at(at)),
        taxes: terms.taxes_for(wanted.when, at, stamp.level),
        country: terms.country.at(at),
        coupon,
    };
    let mut on_sale = on_sale(city, wanted.restaurant_id, &wanted.basket)?;
    if coupon.is_some_and(Coupon::needs_menu) {
        on_sale.menu = city.menu(wanted.restaurant_id)?;
    }
    Ok(price(&wanted.basket, &on_sale, &with)?)
}

/// Checks that the dishes of a quote are still on the menu. Their prices stay valid.
fn check_still_on_menu(
    city: &impl View,
    restaurant: &Restaurant,
    receipt: &Receipt,
) -> Result<(), Stop> {
    if receipt.menu_version == restaurant.menu_version {
        return Ok(());
    }
    let mut gone = MissingStock::default();
    for line in &receipt.lines {
        if !city.dish(restaurant.id, line.dish_id)?.is_some_and(|dish| is_on_menu(&dish)) {
            gone.add(StockTarget::Dish(line.dish_id));
        }
    }
    if gone.dishes.is_empty() { Ok(()) } else { Err(gone.into()) }
}

/// Checks the position and the size of the address.
pub(crate) fn check_destination(destination: &Destination) -> Result<(), Rejection> {
    field::position("/address/position", destination.position)?;
    field::sealed("/address", &destination.address)
}

fn is_on_menu(dish: &Dish) -> bool {
    !dish.archived && !dish.hidden
}

/// Loads the dishes that the basket names, their option groups, and the dishes that chosen or
/// preselected options stand for.
pub(crate) fn on_sale(
    city: &impl View,
    restaurant_id: crate::ids::RestaurantId,
    basket: &[BasketLine],
) -> Result<OnSale, Unreadable> {
    let mut found = OnSale::default();
    for line in basket.iter().take(BASKET_LINES) {
        if found.dishes.contains_key(&line.dish_id) {
            continue;
        }
        let Some(dish) = city.dish(restaurant_id, line.dish_id)? else {
            continue;
        };
        for group_id in &dish.option_group_ids {
            if found.groups.contains_key(group_id) {
                continue;
            }
            if let Some(group) = city.option_group(restaurant_id, *group_id)? {
                found.groups.insert(*group_id, group);
            }
        }
        found.dishes.insert(line.dish_id, dish);
    }
    let chosen = basket.iter().take(BASKET_LINES).flat_map(|line| &line.options);
    let chosen: BTreeSet<_> = chosen.map(|option| option.option_id).collect();
    let options = found.groups.values().flat_map(|group| &group.options);
    for id in options.filter(|it| it.default || chosen.contains(&it.id)).filter_map(|it| it.dish_id)
    {
        found.dishes.extend(city.dish(restaurant_id, id)?.map(|dish| (id, dish)));
    }
    Ok(found)
}
