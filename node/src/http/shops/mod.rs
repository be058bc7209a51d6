//! A restaurant's own business: couriers on request, telephone orders, own deliveries, and the
//! links of their orders.

mod links;
mod lists;
mod own_delivery;
mod phone;
mod quotes;
mod requests;
pub(super) mod routes;
mod settings;
mod standing;
mod standing_task;

pub(crate) use lists::LIST_PARSER;
pub(crate) use standing_task::keep_booking;

use crate::http::AppState;
use crate::http::orders::contact::typed_phone;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::titles;
use crate::http::request::writing::WriteResult;
use api::codes::Code;
use domain::ids::{AccountId, OrderId};
use domain::sealed::Digest;
use domain::shop::Guest;
use node_people::vault::Vault;
use serde_json::json;
use storage::CityView;

/// Reads a phone number that must not be empty.
fn required_phone(parts: &AppState, typed: &str) -> ApiResult<String> {
    typed_phone(&parts.contacts, typed)?
        .ok_or_else(|| ApiError::field(Code::FieldInvalid, "/phone", "is required"))
}

/// Stores a key for a guest, and returns a vault that encrypts with it.
async fn new_guest(parts: &AppState, id: AccountId, name: &str) -> ApiResult<(Guest, Vault)> {
    titles::name("/recipient", name)?;
    let key = parts.vault.new_key(&parts.city).await?;
    let guest = Guest { key: key.name, name: key.seal(id, name)?, contact: key.seal(id, "")? };
    Ok((guest, parts.vault.with_newcomer(id, key)))
}

/// Recognises a repeated request, before a key is made or a quote is checked for it.
fn repeat_of(view: &CityView, id: OrderId, request: Digest) -> ApiResult<Option<WriteResult>> {
    match view.order(id)? {
        Some(order) if order.request != request => {
            Err(ApiError::new(Code::IdReused).with("order_id", json!(id)))
        }
        known => Ok(known.map(|order| WriteResult { index: order.placed_index, changed: false })),
    }
}

fn unread(error: domain::Unreadable) -> ApiError {
    ApiError::internal("reading a shop's terms", &error)
}
