//! Random preferences of a customer: delivery or pickup, now or later, coupon, payment and PIN.

use api::orders::{Address, OrderTiming, PlaceOrderRequest};
use api::quotes::{BasketLine, Quote, QuoteRequest};
use domain::ids::RestaurantId;
use domain::order::Fulfilment;
use domain::pricing::IfUnavailable;
use hyper::Method;
use serde_json::Value;

use crate::http::HttpRequest;
use crate::random::Random;
use crate::world::customer::payment;
use crate::world::operators::COUPONS;
use crate::world::person::SimulatedPerson;
use crate::world::{RequestFailure, World, parse, send};

/// Share of orders for pickup, in percent.
const FETCHES_PERCENT: u32 = 15;
/// Share of orders for later today, in percent.
const LATER_PERCENT: u32 = 3;
/// Share of orders with a coupon, in percent.
const COUPON_PERCENT: u32 = 20;
/// Share of orders with a quote before the order, in percent.
const QUOTE_PERCENT: u32 = 10;
/// Share of deliveries that are left at the door, in percent.
const CONTACTLESS_PERCENT: u32 = 10;
/// Share of deliveries with a PIN, in percent.
const PIN_PERCENT: u32 = 15;
/// Share of orders that are paid in cash, in percent.
const CASH_PERCENT: u32 = 20;

/// Preferences for one order, except for the dishes.
#[derive(Clone, Debug)]
pub struct Taste {
    fulfilment: Fulfilment,
    when: OrderTiming,
    coupon: Option<&'static str>,
    quoted: bool,
    contactless: bool,
    pin_at_door: bool,
    cash: bool,
    tip: Option<i64>,
    if_unavailable: IfUnavailable,
}

impl Taste {
    /// Draws random preferences.
    pub fn draw(random: &mut Random) -> Self {
        let fetches = random.chance(FETCHES_PERCENT);
        let contactless = !fetches && random.chance(CONTACTLESS_PERCENT);
        let wishes = [IfUnavailable::Remove, IfUnavailable::Substitute, IfUnavailable::CancelOrder];
        let coupon = random.chance(COUPON_PERCENT).then(|| random.pick(&COUPONS).copied());
        Self {
            fulfilment: if fetches { Fulfilment::Pickup } else { Fulfilment::Delivery },
            when: OrderTiming::Asap,
            // A pickup has no delivery fee, so the coupon for free delivery does not apply.
            coupon: coupon.flatten().filter(|code| !fetches || *code == COUPONS[0]),
            quoted: random.chance(QUOTE_PERCENT),
            contactless,
            pin_at_door: !fetches && !contactless && random.chance(PIN_PERCENT),
            cash: random.chance(CASH_PERCENT),
            tip: random.chance(30).then_some(150),
            if_unavailable: *random.pick(&wishes).unwrap_or(&IfUnavailable::Remove),
        }
    }

    /// Whether the customer will be asked for a PIN.
    pub fn has_number(&self) -> bool {
        self.pin_at_door || self.fulfilment == Fulfilment::Pickup
    }

    /// Schedules a few of the orders for later, in the first free slot.
    ///
    /// # Errors
    /// The city does not return the free slots.
    pub async fn choose_time(
        &mut self,
        world: &World,
        person: &SimulatedPerson,
        restaurant: RestaurantId,
        random: &mut Random,
    ) -> Result<(), RequestFailure> {
        if !random.chance(LATER_PERCENT) {
            return Ok(());
        }
        let way = match self.fulfilment {
            Fulfilment::Delivery => "delivery",
            Fulfilment::Pickup => "pickup",
        };
        let path = format!("/v1/restaurants/{restaurant}/slots?fulfilment={way}");
        let answer: Value = world.read("slots", person, HttpRequest::get(&path)).await?;
        let days = answer["days"].as_array().into_iter().flatten();
        let mut slots = days.flat_map(|day| day["slots"].as_array().into_iter().flatten());
        let first = slots.next().and_then(|slot| slot["from"].as_str());
        let start = first.and_then(|text| text.parse().ok());
        if let Some(start) = start {
            self.when = OrderTiming::Slot(api::wire::Time(start));
            world.figures.happened("scheduled");
        }
        Ok(())
    }

    /// Creates the order's request. Asks for a quote first if the customer wants one.
    ///
    /// # Errors
    /// The city returns no quote.
    pub async fn request(
        &self,
        world: &World,
        person: &SimulatedPerson,
        restaurant: RestaurantId,
        basket: Vec<BasketLine>,
        address: Address,
        key: &str,
    ) -> Result<PlaceOrderRequest, RequestFailure> {
        let wish = self.if_unavailable;
        let with_wish = |line| BasketLine { if_unavailable: Some(wish), ..line };
        let basket: Vec<BasketLine> = basket.into_iter().map(with_wish).collect();
        let address = (self.fulfilment == Fulfilment::Delivery).then_some(address);
        let mut request = PlaceOrderRequest {
            from_own_page: false,
            invoice_to: None,
            allergies: None,
            quote_id: None,
            restaurant_id: Some(restaurant),
            basket: Some(basket),
            address,
            address_id: None,
            fulfilment: Some(self.fulfilment),
            when: Some(self.when),
            coupon_code: self.coupon.map(str::to_owned),
            contactless: self.contactless,
            pin_at_door: self.pin_at_door,
            phone: None,
            recipient: None,
            payment: Some(payment(self.cash)),
            tip: self.tip,
            note: None,
            expected_total: None,
        };
        if self.quoted {
            let quote = quote(world, person, &request, key).await?;
            request.expected_total = Some(quote.receipt.total.amount + self.tip.unwrap_or(0));
            request.quote_id = Some(quote.quote_id);
            (request.restaurant_id, request.basket, request.address) = (None, None, None);
            (request.fulfilment, request.when, request.coupon_code) = (None, None, None);
        }
        Ok(request)
    }

    /// Records the kind of the order in the statistics.
    pub fn count(&self, world: &World) {
        let kinds = [
            ("fetched", self.fulfilment == Fulfilment::Pickup),
            ("coupons", self.coupon.is_some()),
            ("quoted", self.quoted),
            ("contactless", self.contactless),
            ("PINs", self.pin_at_door),
        ];
        for (kind, is_one) in kinds {
            if is_one {
                world.figures.happened(kind);
            }
        }
    }
}

async fn quote(
    world: &World,
    person: &SimulatedPerson,
    wanted: &PlaceOrderRequest,
    key: &str,
) -> Result<Quote, RequestFailure> {
    let code = |what: &str| RequestFailure { what: "quote", code: format!("without {what}") };
    let request = QuoteRequest {
        restaurant_id: wanted.restaurant_id.ok_or_else(|| code("a restaurant"))?,
        basket: wanted.basket.clone().ok_or_else(|| code("a basket"))?,
        address: wanted.address.clone(),
        address_id: None,
        fulfilment: wanted.fulfilment,
        when: wanted.when,
        coupon_code: wanted.coupon_code.clone(),
    };
    let ask = send(Method::POST, "/v1/quotes", &request).with_key(&format!("quote-{key}"));
    parse("quote", &world.ask("quote", person, ask).await?)
}
