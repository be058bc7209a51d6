//! A shop's settings, and its agreement with the city.

use super::unread;
use crate::http::AppState;
use crate::http::request::auth::{FullAccess, Operator, Staff};
use crate::http::request::body::Json;
use crate::http::request::error::ApiResult;
use crate::http::request::params;
use crate::http::request::reading::{FdIndex, Reads};
use crate::http::request::writing::Log;
use crate::http::site::own_page::page_url;
use api::codes::Code;
use api::shops::{Shop, ShopAgreement, ShopPatch, ShopTariff};
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::ids::RestaurantId;
use domain::ledger::Holder;
use domain::money::Money;
use domain::shop::{
    AgreedTerms, Agreement, SetAgreement, SetShopSettings, ShopCommand, Tariff, credit_left,
};
use domain::{Rejection, Viewer};
use node_process::clock;
use storage::CityView;

/// Get a shop's settings
///
/// Says who delivers, where its page is, and how much credit it has for couriers. For its staff.
#[utoipa::path(get, path = "/restaurant/{id}/shop", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    responses((status = 200, body = Shop, description = "The settings")))]
pub(super) async fn show_shop(
    State(parts): State<AppState>,
    staff: Staff,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let read = reads.current().await?;
    let sees_money = !matches!(staff.viewer, Viewer::Kitchen(_));
    Ok((FdIndex(read.index), shown(&parts, &read.view, staff.restaurant_id, sees_money)?))
}

/// Change a shop's settings
///
/// Running orders keep their carrier and fee. For managers.
#[utoipa::path(patch, path = "/restaurant/{id}/shop", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    request_body = ShopPatch,
    responses((status = 200, body = Shop, description = "The settings")))]
pub(super) async fn change_shop(
    State(parts): State<AppState>,
    staff: Staff,
    log: Log,
    reads: Reads,
    Json(ShopPatch { delivered_by, ride_minutes, hidden, sms, slug }): Json<ShopPatch>,
) -> ApiResult<impl IntoResponse> {
    let (restaurant_id, slug) =
        (staff.restaurant_id, slug.map(|it| it.trim().to_ascii_lowercase()));
    let wish = SetShopSettings { restaurant_id, delivered_by, ride_minutes, hidden, sms, slug };
    let done = log.propose(staff.caller.actor(), ShopCommand::SetSettings(wish).into()).await?;
    Ok((done, shown(&parts, &reads.after_write(done.index).await?.view, restaurant_id, true)?))
}

/// Set a shop's terms
///
/// Replaces its tariff, credit limit and special commissions, for new orders. For operators who do
/// not work there.
#[utoipa::path(put, path = "/restaurant/{id}/agreement", tag = "admin",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    request_body = ShopAgreement,
    responses((status = 200, body = Shop, description = "The settings")))]
pub(super) async fn set_agreement(
    State(parts): State<AppState>,
    operator: Operator<FullAccess>,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<ShopAgreement>,
) -> ApiResult<impl IntoResponse> {
    let restaurant_id = params::id(&id, Code::RestaurantUnknown)?;
    let terms = AgreedTerms {
        tariff: body.tariff.map(|it| Tariff {
            base: Money(it.base),
            included_m: it.included_m,
            per_km: Money(it.per_km),
        }),
        credit_limit: body.credit_limit.map(Money),
        own_delivery_millionths: body.own_delivery_millionths,
        own_page_millionths: body.own_page_millionths,
    };
    let command = ShopCommand::SetAgreement(SetAgreement { restaurant_id, terms });
    let done = log.propose(operator.caller.actor(), command.into()).await?;
    Ok((done, shown(&parts, &reads.after_write(done.index).await?.view, restaurant_id, true)?))
}

fn shown(
    parts: &AppState,
    view: &CityView,
    id: RestaurantId,
    sees_money: bool,
) -> ApiResult<axum::Json<Shop>> {
    let restaurant = view.restaurant(id)?.ok_or(Rejection::RestaurantUnknown)?;
    let (facts, shop, terms) =
        (&parts.facts, &restaurant.shop, Agreement::of(view, id).map_err(unread)?.terms);
    let debt =
        view.balance(Holder::Restaurant(restaurant.payee_id()))?.map_or(0, |it| it.amount.0.max(0));
    Ok(axum::Json(Shop {
        delivered_by: shop.delivered_by,
        ride_minutes: shop.ride_minutes,
        hidden: shop.hidden,
        sms: shop.sms,
        slug: shop.slugs.last().cloned(),
        page_url: page_url(facts, &restaurant),
        credit_left: facts.money(credit_left(view, id, clock::now()).map_err(unread)?),
        debt: sees_money.then(|| facts.money(Money(debt))),
        agreement: sees_money.then(|| ShopAgreement {
            tariff: terms.tariff.map(|it| ShopTariff {
                base: it.base.0,
                included_m: it.included_m,
                per_km: it.per_km.0,
            }),
            credit_limit: terms.credit_limit.map(|it| it.0),
            own_delivery_millionths: terms.own_delivery_millionths,
            own_page_millionths: terms.own_page_millionths,
        }),
    }))
}
