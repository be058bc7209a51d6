//! Delivery addresses: those written in an order, and saved ones that an order refers to by id.

use crate::http::middleware::frame::Key;
use crate::http::orders::render::DoorDetails;
use crate::http::request::auth::Person;
use crate::http::request::body::KeyedJson;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::headers::KEY;
use crate::http::request::params;
use crate::http::request::places;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::titles::name;
use crate::http::request::writing::{Log, WriteResult};
use api::belongings as shape;
use api::codes::Code;
use api::orders::Address;
use api::wire::Point;
use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::account::{
    AddAddress, Belongings, BelongingsChange, ChangeAddress, ChangeBelongings, DropAddress,
    OwnCommand, SavedAddress,
};
use domain::ids::{AccountId, AddressId, CityNumber};
use domain::limits::TEXT_LETTERS;
use domain::order::Destination;
use domain::position::Position;
use domain::sealed::Sealed;
use domain::{Command, Rule};
use node_derived::lists::kitchens::Kitchens;
use node_people::vault::Vault;
use node_process::facts::CityFacts;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The encrypted part of a saved address: all of it, including the position.
#[derive(Debug, Serialize, Deserialize)]
struct AddressContents {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    label: Option<String>,
    point: Point,
    lines: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    note: Option<String>,
}

/// List my saved addresses
#[utoipa::path(get, path = "/me/addresses", tag = "accounts",
    responses((status = 200, body = shape::SavedAddresses, description = "The saved addresses")))]
pub(super) async fn list(
    State(vault): State<Vault>,
    person: Person,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let addresses = match view.belongings(person.account.id)? {
        Some(all) => all_shown(&vault, &all)?,
        None => Vec::new(),
    };
    Ok((FdIndex(index), axum::Json(shape::SavedAddresses { addresses })))
}

/// Save a delivery address
///
/// Each account can have 20 saved addresses.
#[utoipa::path(post, path = "/me/addresses", tag = "accounts",
    params(("Idempotency-Key" = Option<String>, Header,
        description = "Any unique text; a retry with the same key returns the first result")),
    request_body = shape::AddressRequest,
    responses((status = 201, body = shape::SavedAddress, description = "The saved address")))]
pub(super) async fn add(
    State(vault): State<Vault>,
    State(kitchens): State<Arc<Kitchens>>,
    State(facts): State<Arc<CityFacts>>,
    State(city): State<CityNumber>,
    person: Person,
    log: Log,
    reads: Reads,
    KeyedJson { body, key, request }: KeyedJson<shape::AddressRequest>,
) -> ApiResult<impl IntoResponse> {
    let key = Key::or_drawn(key, &vault)?;
    let account_id = person.account.id;
    let address_id = AddressId::derive(city, &[&account_id.0, key.text.as_bytes()]);
    let contents = closed(&vault, places::CityArea::of(&kitchens, &facts), account_id, body)?;
    let wish = BelongingsChange::AddAddress(AddAddress { address_id, contents, request });
    let done = decide(&log, &person, wish).await?;
    let answer = written(&vault, &reads, done, account_id, address_id).await?;
    Ok((StatusCode::CREATED, [(KEY, key.text)], done, axum::Json(answer)))
}

/// Replace a saved address
///
/// Fields that are not sent are cleared. Orders that were delivered to the old address keep it.
#[utoipa::path(put, path = "/me/addresses/{id}", tag = "accounts",
    params(("id" = String, Path, description = "Address id, adr_..")),
        request_body = shape::AddressRequest,
    responses((status = 200, body = shape::SavedAddress, description = "The changed address")))]
pub(super) async fn change(
    State(vault): State<Vault>,
    State(kitchens): State<Arc<Kitchens>>,
    State(facts): State<Arc<CityFacts>>,
    person: Person,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    KeyedJson { body, request, .. }: KeyedJson<shape::AddressRequest>,
) -> ApiResult<impl IntoResponse> {
    let address_id = params::id(&id, Code::AddressUnknown)?;
    let account_id = person.account.id;
    let contents = closed(&vault, places::CityArea::of(&kitchens, &facts), account_id, body)?;
    let wish = BelongingsChange::ChangeAddress(ChangeAddress { address_id, contents, request });
    let done = decide(&log, &person, wish).await?;
    let answer = written(&vault, &reads, done, account_id, address_id).await?;
    Ok((done, axum::Json(answer)))
}

/// Delete a saved address
#[utoipa::path(delete, path = "/me/addresses/{id}", tag = "accounts",
    params(("id" = String, Path, description = "Address id, adr_..")),
    responses((status = 204, description = "Deleted")))]
pub(super) async fn remove(
    person: Person,
    log: Log,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let address_id = params::id(&id, Code::AddressUnknown)?;
    let wish = BelongingsChange::DropAddress(DropAddress { address_id });
    let done = decide(&log, &person, wish).await?;
    Ok((StatusCode::NO_CONTENT, done, ()))
}

/// Proposes a change to a person's saved data, such as their addresses, to the city's log.
pub(crate) async fn decide(
    log: &Log,
    person: &Person,
    change: BelongingsChange,
) -> ApiResult<WriteResult> {
    let wish = ChangeBelongings { account_id: person.account.id, change };
    let command = Command::Own(Box::new(OwnCommand::Belongings(wish)));
    log.propose(person.caller.actor(), command).await
}

/// Reads a saved address back for the response, once this replica has applied the write that saved
/// it.
async fn written(
    vault: &Vault,
    reads: &Reads,
    done: WriteResult,
    account_id: AccountId,
    id: AddressId,
) -> ApiResult<shape::SavedAddress> {
    let view = reads.after_write(done.index).await?.view;
    let all = view.belongings(account_id)?;
    // Another request may have deleted it in the meantime.
    let address = all.as_ref().and_then(|all| all.address(id));
    shown(vault, account_id, address.ok_or_else(|| ApiError::new(Code::AddressUnknown))?)
}

fn closed(
    vault: &Vault,
    area: places::CityArea<'_>,
    owner: AccountId,
    body: shape::AddressRequest,
) -> ApiResult<Sealed> {
    let shape::AddressRequest { label, point, lines, door_note } = body;
    // Forms send an empty label if there is none.
    if let Some(label) = label.as_ref().filter(|label| !label.is_empty()) {
        name("/label", label)?;
    }
    let address = Address { point, lines, door_note };
    checked("", &address)?;
    places::place(area, "/point", point)?;
    let Address { point, lines, door_note: note } = address;
    let text = serde_json::to_string(&AddressContents { label, point, lines, note })
        .map_err(|error| ApiError::internal("closing an address", &error))?;
    Ok(vault.seal(owner, &text)?)
}

fn opened(vault: &Vault, owner: AccountId, address: &SavedAddress) -> ApiResult<AddressContents> {
    let text = opened_text(vault, owner, &address.contents)?;
    serde_json::from_str(&text).map_err(|error| ApiError::internal("opening an address", &error))
}

/// Decrypts a text of this person. Fails with `behind` while this node lacks their key.
pub(crate) fn opened_text(vault: &Vault, owner: AccountId, closed: &Sealed) -> ApiResult<String> {
    vault.open(owner, closed).ok_or_else(|| {
        ApiError::because(
            Code::Behind,
            "this node does not have your newest data yet: try again in a moment",
        )
        .retry_after_ms(100)
    })
}

/// Lists all saved addresses of a person, decrypted for showing them to that person.
pub(crate) fn all_shown(vault: &Vault, all: &Belongings) -> ApiResult<Vec<shape::SavedAddress>> {
    all.addresses.iter().map(|address| shown(vault, all.account_id, address)).collect()
}

fn shown(
    vault: &Vault,
    owner: AccountId,
    address: &SavedAddress,
) -> ApiResult<shape::SavedAddress> {
    let AddressContents { label, point, lines, note: door_note } = opened(vault, owner, address)?;
    Ok(shape::SavedAddress { address_id: address.id, label, point, lines, door_note })
}

/// Returns the address in the body, or the saved one that the body refers to.
pub(crate) fn chosen(
    vault: &Vault,
    owner: AccountId,
    saved: Option<&Belongings>,
    described: Option<Address>,
    named: Option<AddressId>,
) -> ApiResult<Option<Address>> {
    let id = match (described, named) {
        (address, None) => return Ok(address),
        (None, Some(id)) => id,
        (Some(_), Some(_)) => {
            let rule = "cannot be sent together with address";
            return Err(ApiError::field(Code::FieldInvalid, "/address_id", rule));
        }
    };
    let address = saved.and_then(|all| all.address(id));
    let address = address.ok_or_else(|| ApiError::new(Code::AddressUnknown))?;
    let AddressContents { point, lines, note: door_note, .. } = opened(vault, owner, address)?;
    Ok(Some(Address { point, lines, door_note }))
}

/// Builds the destination of an order. The address is encrypted, the coordinates are not.
pub(crate) fn destination(
    view: &storage::CityView,
    vault: &Vault,
    customer: AccountId,
    address: &Address,
) -> ApiResult<Destination> {
    let position = checked("/address", address)?;
    let point = view.has_rule(Rule::SealedDoorPoints)?.then_some(address.point);
    let door = DoorDetails { lines: address.lines.clone(), note: address.door_note.clone(), point };
    let text =
        serde_json::to_string(&door).map_err(|e| ApiError::internal("closing an address", &e))?;
    Ok(Destination { position, address: vault.seal(customer, &text)? })
}

/// Validates an address and returns its position. `at` is the pointer to it in the body.
pub(crate) fn checked(at: &str, address: &Address) -> ApiResult<Position> {
    let position = params::point(&format!("{at}/point"), address.point)?;
    let lines = &address.lines;
    if lines.trim().is_empty() || lines.chars().count() > TEXT_LETTERS {
        let rule = "must be 1 to 2000 letters";
        return Err(ApiError::field(Code::FieldInvalid, format!("{at}/lines"), rule));
    }
    note(&format!("{at}/door_note"), address.door_note.as_deref())?;
    Ok(position)
}

/// Checks the length of a note for a courier or a kitchen.
pub(crate) fn note<'a>(pointer: &str, text: Option<&'a str>) -> ApiResult<&'a str> {
    let text = text.unwrap_or_default();
    if text.chars().count() > TEXT_LETTERS {
        return Err(ApiError::field(Code::FieldInvalid, pointer, "must be at most 2000 letters"));
    }
    Ok(text)
}
