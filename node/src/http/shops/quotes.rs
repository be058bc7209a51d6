//! Quotes for couriers on request. A quote is its signed id, so asking writes nothing.

use super::unread;
use crate::http::AppState;
use crate::http::accounts::addresses::checked;
use crate::http::orders::shortage::refuses;
use crate::http::request::auth::{DeliveryKeys, Staff};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::{FdIndex, Reads};
use api::codes::Code;
use api::orders::EtaWindow;
use api::restaurants::{CourierShortage, ShortageCause};
use api::shops::requests::{DeliveryQuote, DeliveryQuoteRequest};
use api::wire::Time;
use axum::extract::State;
use axum::response::IntoResponse;
use domain::ids::RestaurantId;
use domain::limits::HIRE_PORTIONS;
use domain::money::Money;
use domain::order::{RelativeWindow, RoadDistance, Window, travel_ms};
use domain::position::Position;
use domain::shop::{credit_left, hire_fee, window_pickup};
use domain::time::{HOUR_MS, MINUTE_MS, Timestamp};
use domain::{Rejection, Stamp};
use geo_index::haversine_m;
use node_derived::lists::kitchens::metres;
use node_outbound::links::{is_signed, signature};
use node_people::vault::Vault;
use node_process::clock;
use serde_json::json;
use storage::CityView;

const QUOTE_MS: i64 = 10 * MINUTE_MS;

/// Content of a quote's id.
#[derive(Clone, Copy, Debug)]
pub(super) struct SignedQuote {
    pub(super) fee: Money,
    expires_at: Timestamp,
    pub(super) size: u32,
    pub(super) ready_at: Timestamp,
    pub(super) window: Option<Window>,
}

impl SignedQuote {
    fn purpose(shop: RestaurantId, door: Position) -> String {
        format!("quote {shop} {} {}", door.lat_e7, door.lng_e7)
    }

    fn id(self, vault: &Vault, shop: RestaurantId, door: Position) -> String {
        let Self { fee, expires_at, size, ready_at, window } = self;
        let window = window.map(|it| format!(".{}.{}", it.from.0, it.to.0)).unwrap_or_default();
        let text = format!("{}.{}.{size}.{}{window}", fee.0, expires_at.0, ready_at.0);
        format!("{text}.{}", signature(vault, &Self::purpose(shop, door), &text))
    }

    /// Reads an id that this shop got for this door, unless it has expired.
    pub(super) fn read(
        vault: &Vault,
        shop: RestaurantId,
        door: Position,
        id: &str,
    ) -> ApiResult<Self> {
        let signed = id
            .rsplit_once('.')
            .filter(|(text, given)| is_signed(vault, &Self::purpose(shop, door), text, given));
        let numbers =
            signed.unwrap_or_default().0.split('.').filter_map(|it| it.parse::<i64>().ok());
        let numbers = Vec::from_iter(numbers);
        let [fee, expires_at, size, ready_at, ref window @ ..] = numbers[..] else {
            return Err(ApiError::because(
                Code::QuoteUnknown,
                "the quote is not for this shop and door: ask for a new one",
            ));
        };
        if clock::now().0 >= expires_at {
            return Err(ApiError::new(Code::QuoteExpired));
        }
        Ok(Self {
            fee: Money(fee),
            expires_at: Timestamp(expires_at),
            size: size.try_into().unwrap_or(1),
            ready_at: Timestamp(ready_at),
            window: window
                .first_chunk()
                .map(|[from, to]| Window { from: Timestamp(*from), to: Timestamp(*to) }),
        })
    }
}

/// Reads the time at which goods are ready. One of the last hour means now.
pub(super) fn ready_time(given: Option<Time>) -> ApiResult<Option<Timestamp>> {
    if given.is_some_and(|at| clock::now().ms_since(at.0) > HOUR_MS) {
        let rule = "is more than an hour ago: check the day and the time zone, or leave it out";
        return Err(ApiError::field(Code::FieldInvalid, "/ready_at", rule));
    }
    Ok(given.map(|at| at.0.max(clock::now())))
}

/// Measures the straight distance to a door, and the way by road.
pub(super) fn way_to(
    parts: &AppState,
    shop: Position,
    door: Position,
) -> (u32, Option<RoadDistance>) {
    (metres(haversine_m(shop, door)), parts.roads.delivery(shop, door))
}

/// Warns if no courier is expected for a later pickup. Shifts may still be announced, so this
/// refuses nothing.
pub(super) fn lack_of_shifts(
    parts: &AppState,
    pickup_at: Timestamp,
    window: Option<Window>,
) -> Option<CourierShortage> {
    let (now, until) = (clock::now(), window.map_or(pickup_at, |it| it.to.plus_ms(-QUOTE_MS)));
    let is_lacking =
        pickup_at.ms_since(now) > HOUR_MS && !parts.outlook.expects_courier(pickup_at..=until, now);
    is_lacking.then(|| CourierShortage::new(ShortageCause::Nobody, false))
}

/// Way, fee and arrival of a delivery that the city can make.
pub(super) struct PricedRide {
    pub(super) distance_m: u32,
    pub(super) road: Option<RoadDistance>,
    pub(super) arrival: RelativeWindow,
    pub(super) fee: Money,
    pickup_at: Timestamp,
    shortage: Option<ShortageCause>,
    later_shortage: Option<CourierShortage>,
}

impl PricedRide {
    /// Measures and prices a ride, and refuses one that no vehicle can make.
    pub(super) fn of(
        parts: &AppState,
        view: &CityView,
        id: RestaurantId,
        (door, ready_at, size): (Position, Timestamp, u32),
        window: Option<Window>,
    ) -> ApiResult<Self> {
        if !(1..=HIRE_PORTIONS).contains(&size.into()) {
            return Err(ApiError::field(
                Code::FieldInvalid,
                "/size",
                "must be from 1 to 999 portions",
            ));
        }
        let shop = view.restaurant(id)?.ok_or(Rejection::RestaurantUnknown)?;
        let (distance_m, road) = way_to(parts, shop.profile.position, door);
        let pickup = window.map(|it| window_pickup(it, distance_m, ready_at, clock::now()));
        let ready_at = pickup.transpose()?.unwrap_or(ready_at);
        let (stamp, way) =
            (Stamp::newest(0, clock::now()), (door, road.map_or(distance_m, |it| it.metres)));
        let fee = hire_fee(view, &stamp, &shop, way, ready_at).map_err(unread)??.gross();
        let (arrival, shortage) = parts.eta.of_request(&shop, door, ready_at, size);
        let advice = match shortage {
            Some(ShortageCause::TooFar) => "no available courier goes that far: check the address",
            Some(ShortageCause::TooLarge) => "the goods fit no available vehicle: split them",
            Some(ShortageCause::Busy | ShortageCause::Nobody) | None => {
                let later_shortage = lack_of_shifts(parts, ready_at, window);
                let pickup_at = ready_at.plus_ms((arrival.from_ms - travel_ms(distance_m)).max(0));
                return Ok(Self {
                    distance_m,
                    road,
                    arrival,
                    fee,
                    pickup_at,
                    shortage,
                    later_shortage,
                });
            }
        };
        Err(ApiError::because(Code::NoCourier, advice).with("why", json!(shortage)))
    }

    /// Refuses a new ride without credit, or without couriers if the city has chosen that.
    pub(super) fn admit(
        &self,
        view: &CityView,
        id: RestaurantId,
    ) -> ApiResult<Option<CourierShortage>> {
        if credit_left(view, id, clock::now()).map_err(unread)? < self.fee {
            return Err(Rejection::CreditLimit.into());
        }
        self.warning(view)
    }

    /// Warns of a lack of couriers, or refuses the ride if the city has chosen that.
    pub(super) fn warning(&self, view: &CityView) -> ApiResult<Option<CourierShortage>> {
        let refuses = refuses(view)?;
        match self.shortage.map(|why| CourierShortage::new(why, refuses)) {
            Some(it) if it.refused => Err(ApiError::because(
                Code::NoCourier,
                "no courier is available then: choose another time",
            )
            .with("why", json!(it.why))),
            shortage => Ok(shortage.or(self.later_shortage)),
        }
    }
}

/// Quote a courier
///
/// Gives the fee and the times for goods that the shop has sold elsewhere. It reserves nothing.
/// For staff, and keys with `deliveries`.
#[utoipa::path(post, path = "/restaurant/{id}/delivery-quotes", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    request_body = DeliveryQuoteRequest,
    responses((status = 200, body = DeliveryQuote, description = "The quote")))]
pub(super) async fn quote_delivery(
    State(parts): State<AppState>,
    staff: Staff<DeliveryKeys>,
    reads: Reads,
    Json(body): Json<DeliveryQuoteRequest>,
) -> ApiResult<impl IntoResponse> {
    let (id, door, size) =
        (staff.restaurant_id, checked("/address", &body.address)?, body.size.unwrap_or(1));
    let (read, now) = (reads.current().await?, clock::now());
    let ready_at = ready_time(body.ready_at)?.unwrap_or(now);
    let window = body.arrive_between.as_ref().map(Window::from);
    let ride = PricedRide::of(&parts, &read.view, id, (door, ready_at, size), window)?;
    let expires_at = now.plus_ms(QUOTE_MS);
    let quote = SignedQuote { fee: ride.fee, expires_at, size, ready_at, window };
    let after = |ms: i64| Time(ready_at.plus_ms(ms.max(0)));
    let arrival = EtaWindow { from: after(ride.arrival.from_ms), to: after(ride.arrival.to_ms) };
    let answer = DeliveryQuote {
        quote_id: quote.id(&parts.vault, id, door),
        fee: parts.facts.money(quote.fee),
        expires_at: Time(quote.expires_at),
        pickup_at: Time(ride.pickup_at),
        arrival: body.arrive_between.unwrap_or(arrival),
        courier_shortage: ride.admit(&read.view, id)?,
    };
    Ok((FdIndex(read.index), axum::Json(answer)))
}
