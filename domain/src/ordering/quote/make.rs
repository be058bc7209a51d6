//! Creates price quotes.

use super::Quote;
use crate::authority::person;
use crate::city::rules_at;
use crate::coupon::redeem::Redemption;
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::QuoteId;
use crate::level::Level;
use crate::limits::QUOTE_TOMBSTONE_MS;
use crate::order::place::OrderRequest;
use crate::order::sale::sell;
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::pricing::Receipt;
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Prices a basket and guarantees the price for some time. Allowed for customers only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MakeQuote {
    pub quote_id: QuoteId,
    pub wanted: OrderRequest,
    pub request: Digest,
    /// Allergies of the order that the quote repeats, encrypted. `None` if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub allergies: Option<Sealed>,
}

impl MakeQuote {
    /// Lowest feature level that the command needs.
    pub(crate) fn since(&self) -> Level {
        if self.allergies.is_some() { Level::FOUR } else { self.wanted.since() }
    }
}

pub(crate) fn make_quote(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: MakeQuote,
) -> Result<Outcome, Stop> {
    let MakeQuote { quote_id, wanted, request, allergies } = command;
    let customer_id = person(actor).ok_or(Rejection::Forbidden)?;
    if let Some(quote) = city.quote(quote_id)? {
        return repeated(
            quote.customer_id == customer_id && quote.request == request,
            quote.made_index,
        );
    }
    let founded = city.city()?.ok_or(Rejection::CityUnknown)?;
    // Staff ask for the prices of their callers. An order of their own is checked again.
    let by_kitchen =
        city.account(customer_id)?.is_some_and(|it| it.staff.contains_key(&wanted.restaurant_id));
    let sale = sell(city, &founded, stamp, (customer_id, by_kitchen), &wanted, None)?;
    let restaurant_id = wanted.restaurant_id;
    let quote_ms = rules_at(city, &founded, stamp.at)?.quote_ms;
    let quote = Quote {
        id: quote_id,
        customer_id,
        restaurant_id,
        basket: wanted.basket,
        fulfilment: wanted.fulfilment,
        when: wanted.when,
        destination: wanted.destination,
        distance_m: wanted.distance_m,
        road: sale.road,
        coupon_code: wanted.coupon_code,
        promised: sale.plan.promised,
        forecast: wanted.forecast,
        receipt: Receipt { coupon: sale.coupon.as_ref().map(Redemption::hold), ..sale.receipt },
        made_at: stamp.at,
        made_index: stamp.index,
        expires_at: stamp.at.plus_ms(quote_ms),
        used_by: None,
        allergies,
        request,
    };
    let mut changes = Changes::new(stamp);
    changes.write(Write::Deadline(end_of(&quote)));
    changes.write(Write::Quote(Arc::new(quote)));
    changes.event(Event::QuoteMade { quote_id, restaurant_id });
    Ok(changes.yes())
}

/// Deletes a quote. A used or expired one stays for a day, so that the customer gets the reason
/// instead of "unknown".
pub(crate) fn forget_quote(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    quote_id: QuoteId,
) -> Result<Outcome, Stop> {
    if city.quote(quote_id)?.is_none_or(|quote| end_of(&quote) != deadline) {
        return Err(Rejection::NotDue.into());
    }
    let mut changes = Changes::new(stamp);
    changes.write(Write::DropQuote(quote_id));
    changes.write(Write::DropDeadline(deadline));
    Ok(changes.yes())
}

fn end_of(quote: &Quote) -> Deadline {
    let due_at = quote.expires_at.plus_ms(QUOTE_TOMBSTONE_MS);
    Deadline { due_at, due: Due::QuoteGone(quote.id) }
}
