//! Operators create and change coupons.

use crate::http::request::auth::{Operator, Writes};
use crate::http::request::body::{Json, RawJson, parse};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Paging, Params, if_match};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use crate::http::restaurants::hours::optional_week;
use api::codes::Code;
use api::coupons as shape;
use api::restaurants::Hours;
use api::wire::{Page, Time};
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::IntoResponse;
use domain::Command;
use domain::coupon::{Coupon, CouponDiscount, CouponTerms, OfferTerms, Payer, PutCoupon};
use domain::ids::{CityNumber, CouponId};
use domain::limits::OWN_COUPONS_RUNNING;
use domain::money::Money;
use node_process::facts::CityFacts;
use std::sync::Arc;

/// Create a coupon
///
/// Repeating the request returns the same coupon. A different coupon with the same code is refused.
#[utoipa::path(post, path = "/coupons", tag = "admin", request_body = shape::CouponTerms,
    responses((status = 201, body = shape::Coupon, description = "The coupon")))]
pub(super) async fn make(
    State(facts): State<Arc<CityFacts>>,
    State(city): State<CityNumber>,
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Json(body): Json<shape::CouponTerms>,
) -> ApiResult<impl IntoResponse> {
    let coupon_id = CouponId::of(city, &body.code);
    let wish =
        PutCoupon { coupon_id, terms: told(body)?, if_version: Some(0), restaurant_id: None };
    let done = log
        .propose(operator.caller.actor(), Command::PutCoupon(Box::new(wish)))
        .await
        .map_err(explained)?;
    let coupon = reads.after_write(done.index).await?.view.coupon(coupon_id)?;
    let coupon = coupon.ok_or_else(|| ApiError::new(Code::Internal))?;
    let tag = [(header::ETAG, params::etag(coupon.version))];
    Ok((StatusCode::CREATED, tag, done, axum::Json(shown(&facts, &coupon))))
}

/// List all coupons, sorted by id
#[utoipa::path(get, path = "/coupons", tag = "admin",
    params(("limit" = Option<u32>, Query,
        description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<shape::Coupon>, description = "One page")))]
pub(super) async fn list(
    State(facts): State<Arc<CityFacts>>,
    _: Operator,
    reads: Reads,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let (after, limit) = (paging.id_cursor::<CouponId>()?, paging.limit()?);
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let mut found = view.coupons(after, limit + 1)?;
    let has_more = found.len() > limit;
    found.truncate(limit);
    let next_cursor = found.last().filter(|_| has_more).map(|coupon| coupon.id.to_string());
    let data = found.iter().map(|coupon| shown(&facts, coupon)).collect();
    Ok((FdIndex(index), axum::Json(Page { data, next_cursor, has_more })))
}

/// Get a coupon and how often it was used
#[utoipa::path(get, path = "/coupons/{id}", tag = "admin",
    params(("id" = String, Path, description = "Coupon id, cpn_..")),
    responses((status = 200, body = shape::Coupon,
        description = "The coupon; ETag is its version")))]
pub(super) async fn show(
    State(facts): State<Arc<CityFacts>>,
    _: Operator,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let id: CouponId = params::id(&id, Code::CouponUnknown)?;
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let coupon = view.coupon(id)?.ok_or_else(|| ApiError::new(Code::CouponUnknown))?;
    let tag = [(header::ETAG, params::etag(coupon.version))];
    Ok((FdIndex(index), tag, axum::Json(shown(&facts, &coupon))))
}

/// Change a coupon
///
/// Fields that are not sent stay as they are; `null` removes a limit. Earlier uses still count.
#[utoipa::path(patch, path = "/coupons/{id}", tag = "admin",
    params(("id" = String, Path, description = "Coupon id, cpn_.."),
        ("If-Match" = Option<String>, Header,
            description = "ETag from your last GET; refused if the data has changed since")),
    request_body(content = shape::CouponTerms, description = "The fields to change",
        example = json!({"until": "2026-12-31T22:00:00Z", "budget": null})),
    responses((status = 200, body = shape::Coupon, description = "Changed")))]
pub(super) async fn change(
    State(facts): State<Arc<CityFacts>>,
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    headers: HeaderMap,
    Path(id): Path<String>,
    RawJson(body): RawJson,
) -> ApiResult<impl IntoResponse> {
    let coupon_id: CouponId = params::id(&id, Code::CouponUnknown)?;
    let seen = if_match(&headers)?;
    let changes: serde_json::Map<String, serde_json::Value> = parse(&body)?;
    let before = reads.newest().await?.view.coupon(coupon_id)?;
    let before = before.ok_or_else(|| ApiError::new(Code::CouponUnknown))?;
    let terms = merged(&shown(&facts, &before).terms, changes)?;
    // Makes the write fail if the coupon changed since it was read.
    let if_version = Some(seen.unwrap_or(before.version));
    let wish = PutCoupon { coupon_id, terms: told(terms)?, if_version, restaurant_id: None };
    let done = log
        .propose(operator.caller.actor(), Command::PutCoupon(Box::new(wish)))
        .await
        .map_err(explained)?;
    let coupon = reads.after_write(done.index).await?.view.coupon(coupon_id)?;
    let coupon = coupon.ok_or_else(|| ApiError::new(Code::Internal))?;
    let tag = [(header::ETAG, params::etag(coupon.version))];
    Ok((tag, done, axum::Json(shown(&facts, &coupon))))
}

/// Replaces the advice to delete something, since coupons are ended instead.
pub(super) fn explained(error: ApiError) -> ApiError {
    if !error.is(Code::LimitReached) {
        return error;
    }
    let why = format!("{OWN_COUPONS_RUNNING} coupons are running: end one first");
    ApiError::because(Code::LimitReached, why).with("at_most", OWN_COUPONS_RUNNING.into())
}

/// Applies a merge patch (RFC 7396) to a coupon's terms. `gives` and `hours` are replaced whole.
pub(super) fn merged(
    before: &shape::CouponTerms,
    changes: serde_json::Map<String, serde_json::Value>,
) -> ApiResult<shape::CouponTerms> {
    let broken = |error: serde_json::Error| ApiError::internal("merging a coupon", &error);
    let mut terms = serde_json::to_value(before).map_err(broken)?;
    if let Some(members) = terms.as_object_mut() {
        for (name, value) in changes {
            // Programs that know no `results` send them back with the terms.
            if value.is_null() || name == "results" {
                members.remove(&name);
            } else {
                members.insert(name, value);
            }
        }
    }
    parse(&serde_json::to_vec(&terms).map_err(broken)?)
}

/// Converts coupon terms from the API to the types of the domain.
pub(super) fn told(terms: shape::CouponTerms) -> ApiResult<CouponTerms> {
    Ok(CouponTerms {
        code: terms.code,
        gives: match terms.gives {
            shape::CouponDiscount::Percent { millionths, up_to } => {
                CouponDiscount::Percent { millionths, up_to: up_to.map(Money) }
            }
            shape::CouponDiscount::Fixed { amount } => {
                CouponDiscount::Fixed { amount: Money(amount) }
            }
            shape::CouponDiscount::FreeDelivery => CouponDiscount::FreeDelivery,
        },
        from: terms.from.map(|time| time.0),
        until: terms.until.map(|time| time.0),
        restaurants: terms.restaurants,
        minimum: Money(terms.minimum),
        first_order: terms.first_order,
        per_person: terms.per_person,
        total: terms.total,
        budget: terms.budget.map(Money),
        payer: match terms.payer {
            shape::Payer::Platform => Payer::Platform,
            shape::Payer::Restaurant => Payer::Restaurant,
        },
        disabled: terms.disabled,
        public: terms.public,
        offer: OfferTerms {
            automatic: terms.automatic,
            dishes: terms.dishes,
            categories: terms.categories,
            hours: optional_week("/hours", terms.hours.as_ref())?,
            every_nth_item: terms.every_nth_item,
            off_delivery: terms.off_delivery,
            every_nth_order: terms.every_nth_order,
        },
    })
}

pub(super) fn shown(facts: &CityFacts, coupon: &Coupon) -> shape::Coupon {
    let (terms, offer) = (&coupon.terms, &coupon.terms.offer);
    shape::Coupon {
        coupon_id: coupon.id,
        terms: shape::CouponTerms {
            code: terms.code.clone(),
            gives: terms.gives.into(),
            from: terms.from.map(Time),
            until: terms.until.map(Time),
            restaurants: terms.restaurants.clone(),
            minimum: terms.minimum.0,
            first_order: terms.first_order,
            per_person: terms.per_person,
            total: terms.total,
            budget: terms.budget.map(|money| money.0),
            payer: match terms.payer {
                Payer::Platform => shape::Payer::Platform,
                Payer::Restaurant => shape::Payer::Restaurant,
            },
            disabled: terms.disabled,
            public: terms.public,
            automatic: offer.automatic,
            dishes: offer.dishes.clone(),
            categories: offer.categories.clone(),
            hours: offer.hours.as_ref().map(Hours::of),
            every_nth_item: offer.every_nth_item,
            off_delivery: offer.off_delivery,
            every_nth_order: offer.every_nth_order,
        },
        results: coupon.results.map(|it| shape::CouponResults {
            new_customers: it.new_customers,
            sales: facts.money(it.sales),
        }),
        used: coupon.used,
        spent: facts.money(coupon.spent),
        version: coupon.version,
        restaurant_id: coupon.owner.map(|owner| owner.restaurant_id),
        locked: coupon.owner.is_some_and(|owner| owner.locked),
    }
}
