//! Orders by telephone, and the details that a caller has given before.

use super::{new_guest, repeat_of, required_phone};
use crate::http::AppState;
use crate::http::accounts::addresses::all_shown;
use crate::http::middleware::frame::Key;
use crate::http::money::payment_methods::require_taken;
use crate::http::orders::placing::{PlaceContext, refusal};
use crate::http::orders::tickets::TicketReader;
use crate::http::orders::{contact, is_sellers, render, samples, shortage};
use crate::http::request::auth::Staff;
use crate::http::request::body::{Json, KeyedJson};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::headers::KEY;
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use api::orders::{Address, Order as OrderShape, PlaceOrderRequest};
use api::shops::{CallerQuery, KnownCaller, PhoneOrderRequest};
use axum::extract::{FromRef, State};
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::account::{BoundAccounts, OperatorRole, ShowContact};
use domain::ids::{OrderId, RestaurantId};
use domain::order::{Fulfilment, OrderContent};
use domain::payment::Method;
use domain::sealed::Digest;
use domain::shop::{Guest, PlacePhoneOrder, ShopCommand};
use domain::{AccessCommand, Command, Level, Rejection, Rule};
use node_people::contacts::OrderContact;
use node_process::clock;
use node_process::facts::CityFacts;
use std::sync::Arc;
use storage::CityView;

const KNOWN_ADDRESSES: usize = 5;

/// Find a caller
///
/// Staff get what their restaurant has entered for this number in the last 30 days. Support also
/// gets other entered orders and the saved addresses of the number's account, and the audit chain
/// records that.
#[utoipa::path(post, path = "/restaurant/{id}/callers", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    request_body = CallerQuery,
    responses((status = 200, body = KnownCaller, description = "The details")))]
pub(super) async fn find_caller(
    State(parts): State<AppState>,
    staff: Staff,
    log: Log,
    reads: Reads,
    Json(body): Json<CallerQuery>,
) -> ApiResult<impl IntoResponse> {
    let (phone, vault, view) =
        (required_phone(&parts, &body.phone)?, &parts.vault, reads.current().await?.view);
    let is_desk = view
        .account(staff.caller.account_id())?
        .is_some_and(|it| it.operator >= Some(OperatorRole::Support));
    let mut found = Vec::new();
    for order in view.tagged_orders(&contact::tag(vault, Some(&phone)).to_be_bytes())? {
        let is_own = order.kind.by_kitchen
            && order.restaurant_id == staff.restaurant_id
            && !is_sellers(&view, &order)?;
        let given = OrderContact::of(vault, &order);
        if (is_own || (is_desk && order.is_for_guest())) && given.phone.as_ref() == Some(&phone) {
            found.push((order.customer_id, given.recipient, render::address(vault, &order)));
        }
    }
    // Anybody can sign up with a number that is not theirs.
    if is_desk
        && let Some(account) =
            view.account_by_login(vault.lookup(&phone))?.filter(|it| it.verified_at.is_some())
    {
        found.push((account.id, vault.open(account.id, &account.name), None));
        for it in
            view.belongings(account.id)?.map_or(Ok(Vec::new()), |all| all_shown(vault, &all))?
        {
            found.push((
                account.id,
                None,
                Some(Address { point: it.point, lines: it.lines, door_note: it.door_note }),
            ));
        }
    }
    let (mut known, mut people) =
        (KnownCaller { recipient: None, addresses: Vec::new() }, Vec::new());
    for (id, name, address) in found {
        let is_new = |it: &Address| {
            known.addresses.len() < KNOWN_ADDRESSES
                && known.addresses.iter().all(|old| old.lines != it.lines)
        };
        let address = address.filter(is_new);
        if (address.is_some() || known.recipient.is_none()) && !people.contains(&id) {
            people.push(id);
        }
        known.recipient = known.recipient.or(name);
        known.addresses.extend(address);
    }
    if is_desk && !people.is_empty() {
        let entry = AccessCommand::ShowContact(ShowContact { people, ..ShowContact::default() });
        log.propose(staff.caller.actor(), Command::Access(Box::new(entry))).await?;
    }
    Ok(axum::Json(known))
}

/// Enter a telephone order
///
/// The caller needs no account, and gets the messages. The audit chain names who has entered it.
/// For staff of the restaurant, and support.
#[utoipa::path(post, path = "/restaurant/{id}/phone-orders", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("Idempotency-Key" = Option<String>, Header,
            description = "Any unique text; the same key is executed only once")),
    request_body = PhoneOrderRequest,
    responses((status = 201, body = OrderShape, description = "The order")))]
pub(super) async fn place_phone_order(
    State(parts): State<AppState>,
    staff: Staff,
    placing: PlaceContext,
    log: Log,
    reads: Reads,
    KeyedJson { body, key, request }: KeyedJson<PhoneOrderRequest>,
) -> ApiResult<impl IntoResponse> {
    let (key, facts) = (Key::or_drawn(key, &parts.vault)?.text, Arc::<CityFacts>::from_ref(&parts));
    let order_id = OrderId::derive(
        parts.number,
        &[&staff.caller.account_id().0, &staff.restaurant_id.0, key.as_bytes()],
    );
    let done = if let Some(done) = repeat_of(&reads.newest().await?.view, order_id, request)? {
        done
    } else {
        let method = if body.pay_by_link {
            Method::SingleUse { token: "link".to_owned() }
        } else {
            Method::Cash
        };
        require_taken(&facts, &method)?;
        let caller = check_caller(&parts, &reads.here(), &body)?;
        let (guest, vault) = new_guest(&parts, order_id, body.recipient.trim()).await?;
        let wanted = as_order(body, staff.restaurant_id);
        let mut order = placing
            .converted((&vault, Guest::id(order_id)), wanted, (order_id, request), None)
            .await?;
        // A caller with a landline would never get a PIN.
        (order.method, order.pins.door, order.pins.pickup) = (method, None, None);
        samples::refuse_sample(&facts, &reads, &Command::PlaceOrder(order.clone())).await?;
        if let OrderContent::Basket(wanted) = &order.goods {
            shortage::require_courier(&parts.eta, &reads.here(), wanted)?;
        }
        let _in_queue = parts.eta.promise(&mut order);
        let command = ShopCommand::PlacePhoneOrder(Box::new(PlacePhoneOrder {
            guest,
            order: *order,
            caller,
        }));
        log.decide(staff.caller.actor(), command.into())
            .await?
            .map_err(|why| refusal(&facts, why))?
    };
    let view = reads.after_write(done.index).await?.view;
    let order = view.order(order_id)?.ok_or(Rejection::OrderUnknown)?;
    let ticket = TicketReader::new(&parts, &view, &staff.caller).ticket(&order)?;
    Ok((StatusCode::CREATED, [(KEY, key)], done, axum::Json(ticket)))
}

/// Refuses a caller who is banned or owes cash, also as an earlier guest, without saying why.
/// Returns the hash of their number, if the city's feature level stores that.
fn check_caller(
    parts: &AppState,
    view: &CityView,
    body: &PhoneOrderRequest,
) -> ApiResult<Option<Digest>> {
    let (phone, vault) = (required_phone(parts, &body.phone)?, &parts.vault);
    let (login, unread) = (vault.lookup(&phone), |it| ApiError::internal("reading a caller", &it));
    let mut people = vec![BoundAccounts::of_contact(view, login).map_err(unread)?];
    for order in view.tagged_orders(&contact::tag(vault, Some(&phone)).to_be_bytes())? {
        if order.is_for_guest() && OrderContact::of(vault, &order).phone.as_ref() == Some(&phone) {
            people.push(BoundAccounts::of(view, order.customer_id).map_err(unread)?);
        }
    }
    for accounts in people {
        let owes = !body.pay_by_link && accounts.debt(view).map_err(unread)?.0 > 0;
        if owes || accounts.is_banned(view, clock::now()).map_err(unread)? {
            return Err(Rejection::OrderDeclined.into());
        }
    }
    Ok(Level::of(view).map_err(unread)?.has(Rule::MoneyGate).then_some(login))
}

fn as_order(body: PhoneOrderRequest, restaurant_id: RestaurantId) -> PlaceOrderRequest {
    PlaceOrderRequest {
        restaurant_id: Some(restaurant_id),
        basket: Some(body.basket),
        fulfilment: body.address.is_none().then_some(Fulfilment::Pickup),
        address: body.address,
        when: body.when,
        note: body.note,
        allergies: Some(body.allergies),
        expected_total: body.expected_total,
        phone: Some(body.phone),
        recipient: Some(body.recipient),
        ..PlaceOrderRequest::default()
    }
}
