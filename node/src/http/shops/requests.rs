//! Couriers on request: creates, reads, changes and cancels a shop's deliveries.

use super::quotes::{PricedRide, SignedQuote};
use super::{new_guest, repeat_of, required_phone, unread};
use crate::http::AppState;
use crate::http::accounts::addresses::{checked, destination, note};
use crate::http::middleware::frame::Key;
use crate::http::orders::correcting::request_key;
use crate::http::orders::render::OrderAudience;
use crate::http::orders::{contact, delivery_of, render};
use crate::http::request::auth::{DeliveryKeys, Staff};
use crate::http::request::body::KeyedJson;
use crate::http::request::error::ApiResult;
use crate::http::request::headers::KEY;
use crate::http::request::params::{Paging, Params, order_page};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::{Log, WriteResult};
use crate::http::request::{params, titles};
use api::codes::Code;
use api::orders::EtaWindow;
use api::shops::requests::{DeliveryPatch, NewDelivery, RequestedDelivery};
use api::wire::{Page, Time};
use axum::extract::{FromRequestParts, Path, State};
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::Rejection;
use domain::correction::NewDoor;
use domain::ids::{AccountId, OrderId};
use domain::money::Money;
use domain::order::{Order, PinKind};
use domain::sealed::{Digest, Sealed};
use domain::shop::{
    CancelRequested, ChangeRequested, Guest, Parcel, RequestCourier, ShopCommand, cancel_fee,
};
use node_outbound::links::OrderLink;
use node_people::contacts::OrderContact;
use node_people::vault::Vault;
use node_process::clock;
use serde_json::json;
use std::sync::Arc;
use storage::CityView;

#[derive(FromRequestParts)]
#[from_request(state(AppState))]
pub(super) struct RequestContext {
    staff: Staff<DeliveryKeys>,
    log: Log,
    reads: Reads,
    #[from_request(via(State))]
    parts: AppState,
}

/// Request a courier
///
/// The shop owes the fee, and is owed the cash. A repeated `external_id` returns the first
/// delivery, or `id_reused` with its `order_id` if the content differs. For staff, and keys with
/// `deliveries`.
#[utoipa::path(post, path = "/restaurant/{id}/deliveries", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("Idempotency-Key" = Option<String>, Header,
            description = "Any unique text; the same key is executed only once")),
    request_body = NewDelivery,
    responses((status = 201, body = RequestedDelivery, description = "The delivery")))]
pub(super) async fn request_delivery(
    context: RequestContext,
    KeyedJson { body, key, .. }: KeyedJson<NewDelivery>,
) -> ApiResult<impl IntoResponse> {
    let RequestContext { staff, reads, parts, .. } = &context;
    let key = Key::or_drawn(key, &parts.vault)?.text;
    let (kind, name) =
        body.external_id.as_ref().map_or((b"request key", &key), |id| (b"external id", id));
    let order_id = OrderId::derive(parts.number, &[kind, &staff.restaurant_id.0, name.as_bytes()]);
    // A program may ask for a new quote before it tries again.
    let content = json!(NewDelivery { quote_id: None, ..body.clone() }).to_string();
    let request = parts.vault.digest(content.as_bytes());
    let done = match repeat_of(&reads.newest().await?.view, order_id, request)? {
        Some(done) => done,
        None => context.propose(context.command(body, order_id, request).await?).await?,
    };
    Ok((StatusCode::CREATED, [(KEY, key)], context.answer(done, order_id).await?))
}

/// List a shop's deliveries
///
/// Newest first, without those in cold storage. For staff, and keys with `deliveries`.
#[utoipa::path(get, path = "/restaurant/{id}/deliveries", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("limit" = Option<u32>, Query, description = "Rows per page, 1 to 100; 20 if absent",
            minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<RequestedDelivery>, description = "One page")))]
pub(super) async fn list_deliveries(
    context: RequestContext,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = context.reads.current().await?;
    let mut page = view.courier_requests(
        context.staff.restaurant_id,
        paging.order_cursor()?,
        paging.limit()?,
    )?;
    crate::http::orders::drop_sellers(&view, &mut page.orders)?;
    Ok((FdIndex(index), axum::Json(order_page(page, |order| context.shown(&view, &order))?)))
}

/// Get a shop's delivery
///
/// For staff, and keys with `deliveries`.
#[utoipa::path(get, path = "/restaurant/{id}/deliveries/{order_id}", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("order_id" = String, Path, description = "Order id, ord_..")),
    responses((status = 200, body = RequestedDelivery, description = "The delivery")))]
pub(super) async fn show_delivery(
    context: RequestContext,
    Path(path): Path<(String, String)>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = context.reads.current().await?;
    let order = context.order(&view, params::id(&path.1, Code::OrderUnknown)?)?;
    Ok((FdIndex(index), axum::Json(context.shown(&view, &order)?)))
}

/// Change a shop's delivery
///
/// Possible until the pickup. For staff, and keys with `deliveries`.
#[utoipa::path(patch, path = "/restaurant/{id}/deliveries/{order_id}", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("order_id" = String, Path, description = "Order id, ord_.."),
        ("Idempotency-Key" = Option<String>, Header,
            description = "Any unique text; the same key is executed only once")),
    request_body = DeliveryPatch,
    responses((status = 200, body = RequestedDelivery, description = "The delivery")))]
pub(super) async fn change_delivery(
    context: RequestContext,
    Path(path): Path<(String, String)>,
    KeyedJson { body, key, request }: KeyedJson<DeliveryPatch>,
) -> ApiResult<impl IntoResponse> {
    let RequestContext { staff, reads, parts, .. } = &context;
    let (view, vault) = (reads.newest().await?.view, &parts.vault);
    let order = context.order(&view, params::id(&path.1, Code::OrderUnknown)?)?;
    let (guest, ready_at) = (order.customer_id, body.ready_at.map(|at| at.0));
    let mut door = None;
    if let Some(address) = &body.address {
        let destination = destination(&view, vault, guest, address)?;
        let at = ready_at.or(order.ready_at).unwrap_or_default().max(clock::now());
        let size = delivery_of(&view, &order)?.map_or(1, |it| it.size);
        let PricedRide { distance_m, road, .. } =
            PricedRide::of(parts, &view, staff.restaurant_id, (destination.position, at, size))?;
        door = Some(NewDoor { destination, distance_m, road });
    }
    let old = OrderContact::of(vault, &order);
    let contact = (body.phone.is_some() || body.recipient.is_some()).then(|| {
        let phone = required_phone(parts, &body.phone.or(old.phone).unwrap_or_default())?;
        sealed_contact(vault, guest, phone, &body.recipient.or(old.recipient).unwrap_or_default())
    });
    let words = body.note.as_deref().map(|it| note("/note", Some(it))).transpose()?;
    let wish = ChangeRequested {
        order_id: order.id,
        restaurant_id: staff.restaurant_id,
        key: request_key(vault, staff.caller.account_id(), key, request)?,
        door,
        contact: contact.transpose()?,
        note: words.map(|it| vault.seal(guest, it)).transpose()?,
        ready_at,
        cash: body.cash_to_collect.map(Money),
        tip: body.tip.map(Money),
    };
    context
        .answer(context.propose(ShopCommand::ChangeRequested(Box::new(wish))).await?, order.id)
        .await
}

/// Cancel a shop's delivery
///
/// Free until a courier has accepted. From then until the pickup it costs the call-out fee, unless
/// the city is late. For staff, and keys with `deliveries`.
#[utoipa::path(post, path = "/restaurant/{id}/deliveries/{order_id}/cancel", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("order_id" = String, Path, description = "Order id, ord_..")),
    responses((status = 200, body = RequestedDelivery, description = "The delivery")))]
pub(super) async fn cancel_delivery(
    context: RequestContext,
    Path(path): Path<(String, String)>,
) -> ApiResult<impl IntoResponse> {
    let order_id = params::id(&path.1, Code::OrderUnknown)?;
    let wish = CancelRequested { order_id, restaurant_id: context.staff.restaurant_id };
    context.answer(context.propose(ShopCommand::CancelRequested(wish)).await?, order_id).await
}

fn sealed_contact(
    vault: &Vault,
    guest: AccountId,
    phone: String,
    name: &str,
) -> ApiResult<(Sealed, u16)> {
    titles::name("/recipient", name.trim())?;
    let tag = contact::tag(vault, Some(&phone));
    let contact = OrderContact { phone: Some(phone), recipient: Some(name.trim().to_owned()) };
    Ok((vault.seal(guest, &contact.into_text())?, tag))
}

impl RequestContext {
    async fn command(
        &self,
        body: NewDelivery,
        order_id: OrderId,
        request: Digest,
    ) -> ApiResult<ShopCommand> {
        let (parts, view, restaurant_id) =
            (&self.parts, self.reads.here(), self.staff.restaurant_id);
        let (door, phone) =
            (checked("/address", &body.address)?, required_phone(parts, &body.phone)?);
        let words = note("/note", body.note.as_deref())?;
        let quote = body
            .quote_id
            .map(|id| SignedQuote::read(&parts.vault, restaurant_id, door, &id))
            .transpose()?;
        let ready_at = body
            .ready_at
            .map(|at| at.0)
            .or(quote.map(|it| it.ready_at))
            .unwrap_or_default()
            .max(clock::now());
        let size = body.size.or(quote.map(|it| it.size)).unwrap_or(1);
        let ride = PricedRide::of(parts, &view, restaurant_id, (door, ready_at, size))?;
        ride.admit(&view, restaurant_id)?;
        let ((guest, vault), id) =
            (new_guest(parts, order_id, body.recipient.trim()).await?, Guest::id(order_id));
        let destination = destination(&view, &vault, id, &body.address)?;
        Ok(ShopCommand::RequestCourier(Box::new(RequestCourier {
            order_id,
            restaurant_id,
            guest,
            door: NewDoor { destination, distance_m: ride.distance_m, road: ride.road },
            contact: sealed_contact(&vault, id, phone, &body.recipient)?,
            note: vault.seal(id, words)?,
            ready_at,
            arrival: Some(ride.arrival),
            size,
            cash: Money(body.cash_to_collect.unwrap_or(0)),
            parcel: Parcel {
                external_id: body.external_id,
                tip: Money(body.tip.unwrap_or(0)),
                proof: body.proof,
                min_age: body.min_age.unwrap_or(0),
            },
            quoted: quote.map(|it| it.fee),
            pins: vault.draw_pins(order_id, id)?,
            request,
        })))
    }

    async fn propose(&self, command: ShopCommand) -> ApiResult<WriteResult> {
        self.log.propose(self.staff.caller.actor(), command.into()).await
    }

    async fn answer(
        &self,
        done: WriteResult,
        id: OrderId,
    ) -> ApiResult<(WriteResult, axum::Json<RequestedDelivery>)> {
        let view = self.reads.after_write(done.index).await?.view;
        Ok((done, axum::Json(self.shown(&view, &*self.order(&view, id)?)?)))
    }

    fn order(&self, view: &CityView, id: OrderId) -> ApiResult<Arc<Order>> {
        let own = view
            .order(id)?
            .filter(|it| it.restaurant_id == self.staff.restaurant_id && it.is_courier_request());
        let mut own = Vec::from_iter(own);
        crate::http::orders::drop_sellers(view, &mut own)?;
        Ok(own.pop().ok_or(Rejection::OrderUnknown)?)
    }

    fn shown(&self, view: &CityView, order: &Order) -> ApiResult<RequestedDelivery> {
        let (facts, vault, reader) =
            (&self.parts.facts, &self.parts.vault, self.staff.caller.account_id());
        let delivery = delivery_of(view, order)?;
        // Other operators ask for the contact on the order's page, where that is audited.
        let knows = order.kind.entered_by == Some(reader)
            || view.account(reader)?.is_some_and(|it| it.staff.contains_key(&order.restaurant_id));
        let OrderContact { phone, recipient } =
            if knows { OrderContact::of(vault, order) } else { OrderContact::default() };
        let fee = order
            .bill
            .map_or(order.kind.hire.as_ref().map(|it| it.fee), |bill| order.hire_charge(&bill));
        let cancel_fee =
            cancel_fee(view, order, delivery.as_deref(), clock::now()).map_err(unread)?;
        let arrival = self.parts.eta.arrival(order, delivery.as_deref());
        Ok(RequestedDelivery {
            order_id: order.id,
            number: order.id.number(),
            external_id: order.parcel().and_then(|it| it.external_id.clone()),
            state: order.status.state(),
            delivery_state: delivery.map(|it| it.status.state()),
            fee: facts.money(fee.unwrap_or_default().gross()),
            cancel_fee: cancel_fee.map(|it| facts.money(it)),
            cash_to_collect: facts.money(order.receipt.total),
            tip: facts.money(order.shop_tip()),
            tracking_url: OrderLink::Tracking.url(facts, vault, order.id),
            ready_at: order.ready_at.map(Time),
            arrival: arrival.map(|it| EtaWindow { from: it.from, to: it.to }),
            address: render::address(vault, order),
            recipient,
            phone,
            note: vault.open(order.customer_id, &order.note).filter(|it| !it.is_empty()),
            handover_code: render::number(vault, order, OrderAudience::Kitchen, PinKind::HandOver),
        })
    }
}
