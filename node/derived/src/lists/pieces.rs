//! Serializes the constant parts of responses in advance, whenever a restaurant changes. A page of
//! search results is then put together from these texts, with only a few values in between.

use super::cards::Cards;
use super::stars::rating;
use super::trip::Trip;
use api::hours::OpenState;
use api::images::Picture;
use api::restaurants::{CourierShortage, RestaurantSummary};
use api::wire::{Money, Time};
use domain::money;
use domain::restaurant::Restaurant;
use domain::time::MINUTE_MS;
use serde_json::Value;
use std::fmt::Write as _;
use std::sync::Arc;

/// Fields of a restaurant's search result entry that differ between requests, such as the distance.
/// [`write_card`] writes them.
const MOVING: [&str; 10] = [
    "distance_m",
    "open",
    "next_change",
    "next_open",
    "delivery_fee",
    "free_delivery_from",
    "minutes",
    "minutes_from",
    "minutes_to",
    "price_level",
];

/// Usual size of a restaurant or a dish in an answer, in bytes.
pub const ROW_BYTES: usize = 800;

/// Creates the summary of a restaurant for lists. With `to` it includes the distance and the fee
/// for a customer's address, and without it the restaurant's usual fee.
pub fn summary(
    currency: &str,
    slug: Option<&str>,
    state: OpenState,
    restaurant: &Restaurant,
    to: Option<Trip>,
) -> RestaurantSummary {
    let profile = &restaurant.profile;
    let money = |amount| Money::of(amount, currency);
    RestaurantSummary {
        restaurant_id: restaurant.id,
        name: profile.name.clone(),
        position: profile.position.into(),
        address: profile.address.clone(),
        cuisines: profile.cuisines.clone(),
        distance_m: to.map(|to| to.distance_m),
        open: state.open,
        next_change: state.until,
        next_open: state.next_open,
        delivery_fee: money(to.map_or(profile.delivery_fee, |to| to.fee)),
        delivery_fee_is_lowest: to.is_some_and(|to| to.is_lowest_fee),
        free_delivery_from: to.and_then(|to| to.free_from).map(money),
        minimum: money(profile.minimum),
        preparation_minutes: profile.preparation_ms / MINUTE_MS,
        rating: rating(restaurant.rating_sum, restaurant.rating_count),
        rating_count: restaurant.rating_count,
        sample: profile.sample,
        delivers_itself: restaurant.own_ride_ms().is_some(),
        description: profile.description.clone(),
        picture: profile.picture.map(|hash| Picture::in_city(hash, slug)),
        dish_picture: None,
        minutes: to.and_then(|to| to.minutes),
        minutes_from: to.and_then(|to| to.window_minutes).map(|[from, _]| from),
        minutes_to: to.and_then(|to| to.window_minutes).map(|[_, to]| to),
        sample_hours: profile.sample_hours,
        courier_shortage: None,
        price_level: None,
        offer: None,
        promotion: None,
    }
}

/// Photo of a dish that stands for a restaurant. `None` if the restaurant has a picture of its own,
/// or if no dish has one.
pub(super) fn dish_picture(
    slug: Option<&str>,
    restaurant: &Restaurant,
    dishes: Option<&Cards>,
) -> Option<Picture> {
    dishes?
        .cover
        .filter(|_| restaurant.profile.picture.is_none())
        .map(|hash| Picture::in_city(hash, slug))
}

/// Serializes the part of a restaurant's search result entry that is the same for every request: a
/// JSON object without the closing brace.
pub(crate) fn card(
    currency: &str,
    slug: Option<&str>,
    restaurant: &Restaurant,
    dishes: Option<&Cards>,
) -> Arc<str> {
    let closed = OpenState { open: false, until: None, next_open: None, reason: None };
    let mut summary = summary(currency, slug, closed, restaurant, None);
    summary.dish_picture = dish_picture(slug, restaurant, dishes);
    let mut card = serde_json::json!(summary);
    if let Value::Object(members) = &mut card {
        members.retain(|name, _| !MOVING.contains(&name.as_str()));
    }
    let mut text = card.to_string();
    text.pop();
    text.into()
}

/// Writes a complete search result entry of a restaurant. `fixed` is the constant part from
/// [`card`], and `offer` is the name of a field with its JSON.
pub fn write_card(
    out: &mut String,
    fixed: &str,
    currency: &str,
    state: &OpenState,
    to: &Trip,
    price_level: Option<u8>,
    offer: Option<(&str, &str)>,
) {
    out.push_str(fixed);
    write_number(out, "distance_m", to.distance_m);
    write_flag(out, "open", state.open);
    write_time(out, "next_change", state.until);
    write_time(out, "next_open", state.next_open);
    write_money(out, "delivery_fee", Some(to.fee), currency);
    if to.is_lowest_fee {
        write_flag(out, "delivery_fee_is_lowest", true);
    }
    write_money(out, "free_delivery_from", to.free_from, currency);
    if let Some(minutes) = to.minutes {
        write_number(out, "minutes", minutes);
    }
    if let Some([from, to]) = to.window_minutes {
        write_number(out, "minutes_from", from);
        write_number(out, "minutes_to", to);
    }
    if let Some(level) = price_level {
        write_number(out, "price_level", level);
    }
    if let Some((name, offer)) = offer {
        write_name(out, name);
        out.push_str(offer);
    }
    out.push('}');
}

/// Adds a shortage of couriers to the entry that [`write_card`] has just written.
pub fn add_shortage(out: &mut String, shortage: CourierShortage) {
    out.pop();
    write_name(out, "courier_shortage");
    out.push_str(&serde_json::to_string(&shortage).expect("a name and a flag are valid JSON"));
    out.push('}');
}

/// Begins a further field of a JSON object. `write!` would take several times as long. It is
/// inlined, so that copying the name needs no call.
#[inline(always)]
pub fn write_name(out: &mut String, name: &str) {
    out.push_str(",\"");
    out.push_str(name);
    out.push_str("\":");
}

/// Writes a number as a further field of a JSON object.
#[inline(always)]
pub fn write_number(out: &mut String, name: &str, number: impl itoa::Integer) {
    write_name(out, name);
    out.push_str(itoa::Buffer::new().format(number));
}

/// Writes `true` or `false` as a further field of a JSON object.
#[inline(always)]
pub fn write_flag(out: &mut String, name: &str, flag: bool) {
    write_name(out, name);
    out.push_str(if flag { "true" } else { "false" });
}

fn write_time(out: &mut String, name: &str, time: Option<Time>) {
    if let Some(Time(time)) = time {
        write_name(out, name);
        // Writing to a string cannot fail.
        let _ = write!(out, "\"{time}\"");
    }
}

/// Writes an amount of money as a field of a JSON object. Writes nothing for `None`.
#[inline(always)]
pub fn write_money(out: &mut String, name: &str, amount: Option<money::Money>, currency: &str) {
    if let Some(amount) = amount {
        write_name(out, name);
        out.push_str("{\"amount\":");
        out.push_str(itoa::Buffer::new().format(amount.0));
        out.push_str(",\"currency\":\"");
        out.push_str(currency);
        out.push_str("\"}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::money::Money;
    use domain::script::Script;

    #[test]
    fn restaurant_entry_written_in_parts_equals_one_serialized_at_once() {
        let mut script = Script::new();
        script.run("12:00 open r1");
        let id = script.restaurant_id("r1");
        let mut kitchen = Restaurant::clone(&script.city.restaurants[&id]);
        kitchen.profile.name = "Casa \"Ñandú\" \\ <b>\u{1}".to_owned();
        kitchen.profile.description = Some("a\nb".to_owned());
        (kitchen.rating_sum, kitchen.rating_count) = (433, 100);
        let (soon, later) = (Time(script.city.at), Time(script.city.at.plus_ms(1)));
        let closed = OpenState { open: false, until: None, next_open: None, reason: None };
        let near = Trip {
            distance_m: 0,
            fee: Money::ZERO,
            is_lowest_fee: false,
            free_from: None,
            minutes: None,
            window_minutes: None,
        };
        for (state, to, level) in [
            (closed, near, None),
            (OpenState { open: true, until: Some(soon), ..closed }, near, Some(1)),
            (
                OpenState { until: Some(soon), next_open: Some(later), ..closed },
                Trip {
                    distance_m: 1_234,
                    fee: Money(-7),
                    is_lowest_fee: true,
                    free_from: Some(Money(900)),
                    minutes: Some(35),
                    window_minutes: Some([30, 42]),
                },
                Some(4),
            ),
        ] {
            let mut text = String::new();
            write_card(
                &mut text,
                &card("EUR", None, &kitchen, None),
                "EUR",
                &state,
                &to,
                level,
                None,
            );
            let mut whole = summary("EUR", None, state, &kitchen, Some(to));
            whole.price_level = level;
            let read = |text: &str| -> Value { serde_json::from_str(text).unwrap() };
            assert_eq!(read(&text), read(&serde_json::to_string(&whole).unwrap()));
        }
    }
}
