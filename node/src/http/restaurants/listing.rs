//! Converts a restaurant in a list or search to its form in the API.

use api::restaurants::CourierShortage;
use node_derived::lists::door::Listing;
use node_derived::lists::pieces::{add_shortage, write_card};
use node_process::facts::CityFacts;

/// Summary of a restaurant for this customer.
pub(super) fn summary(
    facts: &CityFacts,
    seen: &Listing<'_>,
) -> api::restaurants::RestaurantSummary {
    let restaurant = &seen.kitchen.restaurant;
    let mut summary =
        crate::http::orders::render::summary(facts, seen.state, restaurant, Some(seen.to));
    summary.dish_picture = seen.kitchen.dish_picture(facts.slug_in_urls());
    summary.price_level = seen.price_level;
    if let Some(offer) = seen.offer {
        let field = if offer.is_plain() { &mut summary.offer } else { &mut summary.promotion };
        *field = Some(offer.shape.clone());
    }
    summary
}

/// Writes the summary of a restaurant as JSON.
pub(super) fn write_listing(
    out: &mut String,
    facts: &CityFacts,
    seen: &Listing<'_>,
    shortage: Option<CourierShortage>,
) {
    let Listing { kitchen, state, to, price_level, offer } = seen;
    let offer =
        offer.map(|offer| (if offer.is_plain() { "offer" } else { "promotion" }, &*offer.json));
    write_card(out, &kitchen.card, &facts.currency, state, to, *price_level, offer);
    if let Some(shortage) = shortage {
        add_shortage(out, shortage);
    }
}
