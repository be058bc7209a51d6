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
use domain::order::{RelativeWindow, RoadDistance, travel_ms};
use domain::position::Position;
use domain::shop::{credit_left, hire_fee};
use domain::time::{MINUTE_MS, Timestamp};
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
}

impl SignedQuote {
    fn purpose(shop: RestaurantId, door: Position) -> String {
        format!("quote {shop} {} {}", door.lat_e7, door.lng_e7)
    }

    fn id(self, vault: &Vault, shop: RestaurantId, door: Position) -> String {
        let text =
            format!("{}.{}.{}.{}", self.fee.0, self.expires_at.0, self.size, self.ready_at.0);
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
        let [fee, expires_at, size, ready_at] = Vec::from_iter(numbers)[..] else {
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
        })
    }
}

/// Way, fee and arrival of a delivery that the city can make.
pub(super) struct PricedRide {
    pub(super) distance_m: u32,
    pub(super) road: Option<RoadDistance>,
    pub(super) arrival: RelativeWindow,
    fee: Money,
    shortage: Option<ShortageCause>,
}

impl PricedRide {
    /// Measures and prices a ride, and refuses one that no vehicle can make.
    pub(super) fn of(
        parts: &AppState,
        view: &CityView,
        id: RestaurantId,
        (door, ready_at, size): (Position, Timestamp, u32),
    ) -> ApiResult<Self> {
        if !(1..=HIRE_PORTIONS).contains(&size.into()) {
            return Err(ApiError::field(
                Code::FieldInvalid,
                "/size",
                "must be from 1 to 999 portions",
            ));
        }
        let shop = view.restaurant(id)?.ok_or(Rejection::RestaurantUnknown)?;
        let (distance_m, road) = (
            metres(haversine_m(shop.profile.position, door)),
            parts.roads.delivery(shop.profile.position, door),
        );
        let (stamp, way) =
            (Stamp::newest(0, clock::now()), (door, road.map_or(distance_m, |it| it.metres)));
        let fee = hire_fee(view, &stamp, &shop, way, ready_at).map_err(unread)??.gross();
        let (arrival, shortage) = parts.eta.of_request(&shop, door, ready_at, size);
        let advice = match shortage {
            Some(ShortageCause::TooFar) => "no available courier goes that far: check the address",
            Some(ShortageCause::TooLarge) => "the goods fit no available vehicle: split them",
            Some(ShortageCause::Busy | ShortageCause::Nobody) | None => {
                return Ok(Self { distance_m, road, arrival, fee, shortage });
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
        let refuses = refuses(view)?;
        match self.shortage.map(|why| CourierShortage::new(why, refuses)) {
            Some(it) if it.refused => Err(ApiError::because(
                Code::NoCourier,
                "no courier is available then: choose another time",
            )
            .with("why", json!(it.why))),
            shortage => Ok(shortage),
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
    let ready_at = body.ready_at.map_or(now, |at| at.0.max(now));
    let ride = PricedRide::of(&parts, &read.view, id, (door, ready_at, size))?;
    let quote = SignedQuote { fee: ride.fee, expires_at: now.plus_ms(QUOTE_MS), size, ready_at };
    let (RelativeWindow { from_ms, to_ms }, after) =
        (ride.arrival, |ms: i64| Time(ready_at.plus_ms(ms.max(0))));
    let answer = DeliveryQuote {
        quote_id: quote.id(&parts.vault, id, door),
        fee: parts.facts.money(quote.fee),
        expires_at: Time(quote.expires_at),
        pickup_at: after(from_ms - travel_ms(ride.distance_m)),
        arrival: EtaWindow { from: after(from_ms), to: after(to_ms) },
        courier_shortage: ride.admit(&read.view, id)?,
    };
    Ok((FdIndex(read.index), axum::Json(answer)))
}
