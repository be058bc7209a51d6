//! Shows phone numbers and e-mail addresses to support staff, after an entry in the audit chain.

use crate::http::orders::delivery_of;
use crate::http::request::auth::{Operator, Writes};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::Reads;
use crate::http::request::writing::{Log, WriteResult};
use api::codes::Code;
use api::people::{ContactCard, ContactList, OrderParty, ShowContactRequest};
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::account::{Account, ShowContact, StaffRole};
use domain::ids::RestaurantId;
use domain::limits::PEOPLE_FOUND;
use domain::order::Order;
use domain::{AccessCommand, Actor, Command};
use node_outbound::notices::house;
use node_people::contacts::{OrderContact, contacts_of, phone_of, reached_at};
use node_people::vault::Vault;
use storage::CityView;

/// Show a person's phone number and e-mail address
///
/// The audit chain records each request as `show_contact` before it is answered. Not for auditors.
#[utoipa::path(post, path = "/people/{account_id}/contact", tag = "admin",
    params(("account_id" = String, Path, description = "Account id, acc_..")),
    responses((status = 200, body = ContactList, description = "The contact")))]
pub(super) async fn of_person(
    State(vault): State<Vault>,
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let account_id = reads.local_account(params::id(&id, Code::AccountUnknown)?).await?;
    let account = reads.newest().await?.view.account(account_id)?;
    let account = account.ok_or_else(|| ApiError::new(Code::AccountUnknown))?;
    let entry = ShowContact { people: vec![account.id], ..ShowContact::default() };
    audited(log, operator.caller.actor(), entry, vec![card(&vault, &account)]).await
}

/// Show the contact of an order's customer, courier or restaurant
///
/// A customer has the number given for the order, and their login. A restaurant has its own
/// numbers, its owners and its managers. The audit chain records each request as `show_contact`
/// before it is answered. Not for auditors.
#[utoipa::path(post, path = "/order/{id}/contact", tag = "admin",
    params(("id" = String, Path, description = "Order id, ord_..")),
    request_body = ShowContactRequest,
    responses((status = 200, body = ContactList, description = "The contacts")))]
pub(super) async fn of_order(
    State(vault): State<Vault>,
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<ShowContactRequest>,
) -> ApiResult<impl IntoResponse> {
    let view = reads.newest().await?.view;
    let order = view.order(params::id(&id, Code::OrderUnknown)?)?;
    let order = order.ok_or_else(|| ApiError::new(Code::OrderUnknown))?;
    let cards = match body.party {
        OrderParty::Customer => of_customer(&view, &vault, &order)?,
        OrderParty::Courier => of_courier(&view, &vault, &order)?.into_iter().collect(),
        OrderParty::Restaurant => of_restaurant(&view, &vault, order.restaurant_id)?,
    };
    let entry = ShowContact {
        order_id: Some(order.id),
        restaurant_id: (body.party == OrderParty::Restaurant).then_some(order.restaurant_id),
        people: cards.iter().filter_map(|card| card.account_id).collect(),
    };
    audited(log, operator.caller.actor(), entry, cards).await
}

/// Answers with the contacts once the log has accepted the entry.
async fn audited(
    log: Log,
    actor: Actor,
    entry: ShowContact,
    mut data: Vec<ContactCard>,
) -> ApiResult<(WriteResult, axum::Json<ContactList>)> {
    let command = Command::Access(Box::new(AccessCommand::ShowContact(entry)));
    let done = log.propose(actor, command).await?;
    data.retain(|card| card.phone.is_some() || card.login.is_some());
    Ok((done, axum::Json(ContactList { data })))
}

fn card(vault: &Vault, account: &Account) -> ContactCard {
    // Of two contacts, the number is shown as the phone.
    let login = contacts_of(vault, account).max_by_key(|it| it.contains('@')).map(reached_at);
    ContactCard {
        account_id: Some(account.id),
        name: vault.open(account.id, &account.name),
        phone: phone_of(vault, account).filter(|phone| Some(phone) != login.as_ref()),
        login,
        verified: account.verified_at.is_some(),
    }
}

fn of_customer(view: &CityView, vault: &Vault, order: &Order) -> ApiResult<Vec<ContactCard>> {
    let OrderContact { phone, recipient } = OrderContact::of(vault, order);
    let mut cards = vec![ContactCard { name: recipient, phone, ..ContactCard::default() }];
    cards.extend(view.account(order.customer_id)?.map(|account| card(vault, &account)));
    Ok(cards)
}

fn of_courier(view: &CityView, vault: &Vault, order: &Order) -> ApiResult<Option<ContactCard>> {
    let holder = delivery_of(view, order)?.and_then(|delivery| delivery.status.holder());
    let Some(id) = holder else { return Ok(None) };
    let Some(courier) = view.courier(id)? else { return Ok(None) };
    Ok(view.account(courier.account_id)?.map(|account| card(vault, &account)))
}

fn of_restaurant(view: &CityView, vault: &Vault, id: RestaurantId) -> ApiResult<Vec<ContactCard>> {
    let restaurant = view.restaurant(id)?.ok_or_else(|| ApiError::new(Code::RestaurantUnknown))?;
    let for_alerts =
        restaurant.alert_phone.as_ref().and_then(|it| vault.open(house(id), &it.number));
    let own = |phone| ContactCard {
        name: Some(restaurant.profile.name.clone()),
        phone,
        ..ContactCard::default()
    };
    let mut cards = vec![own(restaurant.profile.phone.clone()), own(for_alerts)];
    cards.dedup_by(|a, b| a.phone == b.phone);
    for account_id in view.staff_of(id, usize::MAX)? {
        let account = view.account(account_id)?;
        let manager = account.filter(|it| it.staff.get(&id) >= Some(&StaffRole::Manager));
        cards.extend(manager.map(|account| card(vault, &account)));
    }
    cards.truncate(PEOPLE_FOUND);
    Ok(cards)
}
