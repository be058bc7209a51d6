//! Allergies of an order: encrypts them, decides who sees them, and checks substitutes.

use super::render::OrderAudience;
use crate::http::accounts::addresses::{note, opened_text};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::Reads;
use api::codes::Code;
use api::orders as shape;
use domain::Rule;
use domain::ids::AccountId;
use domain::menu::Allergen;
use domain::order::Order;
use domain::sealed::Sealed;
use node_people::vault::Vault;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Length to which each list is padded, so that the encrypted length tells nothing about it.
const PADDED_BYTES: usize = 144;

fn names(allergens: &[Allergen]) -> String {
    let names = Vec::from_iter(allergens.iter().map(|it| json!(it)));
    Vec::from_iter(names.iter().filter_map(Value::as_str)).join(", ")
}

/// Puts a warning above a note. Kitchen apps of every release show such a note in red.
fn above(warning: &str, note: Option<&str>) -> String {
    let note = note.filter(|it| !it.is_empty()).map(|it| format!("\n{it}"));
    format!("ALLERGY: {warning}.{}", note.unwrap_or_default())
}

/// Encrypts the note and the allergies of a new order. Below feature level 4 the note has both.
pub(super) fn seal_with_note(
    vault: &Vault,
    reads: &Reads,
    customer: AccountId,
    body: &shape::PlaceOrderRequest,
) -> ApiResult<(Sealed, Option<Sealed>)> {
    let note = note("/note", body.note.as_deref())?;
    let Some(named) = &body.allergies else { return Ok((vault.seal(customer, note)?, None)) };
    let named = Vec::from_iter(BTreeSet::from_iter(named.iter().copied()));
    let has_field = reads.here().has_rule(Rule::OrderAllergies)?;
    let allergies = if named.is_empty() {
        has_field.then(Sealed::default)
    } else if has_field {
        let list = json!(named).to_string();
        Some(vault.seal(customer, &format!("{list:PADDED_BYTES$}"))?)
    } else {
        return Ok((vault.seal(customer, &above(&names(&named), Some(note)))?, None));
    };
    Ok((vault.seal(customer, note)?, allergies))
}

/// Decrypts the allergies of an order. Fails with `behind` while this node lacks the key.
pub(super) fn of_order(vault: &Vault, order: &Order) -> ApiResult<Vec<Allergen>> {
    let Some(sealed) = &order.allergies else { return Ok(Vec::new()) };
    let list = opened_text(vault, order.customer_id, sealed)?;
    serde_json::from_str(&list).map_err(|error| ApiError::internal("opening allergies", &error))
}

/// Adds the allergies for an audience that needs them.
pub(super) fn show(vault: &Vault, order: &Order, eyes: OrderAudience, shown: &mut shape::Order) {
    let runs = !order.status.state().is_terminal();
    let needs_them = match eyes {
        OrderAudience::Customer => true,
        OrderAudience::Kitchen | OrderAudience::Operator => runs || !order.claims.is_empty(),
        OrderAudience::Courier => false,
    };
    match needs_them.then(|| of_order(vault, order)) {
        Some(Ok(allergies)) => shown.allergies = allergies,
        // One missing key must neither fail a kitchen's whole list nor look like no allergy.
        Some(Err(_)) if runs => {
            let warning = "the list cannot be read. Ask support before cooking";
            shown.note = Some(above(warning, shown.note.as_deref()));
        }
        Some(Err(_)) | None => {}
    }
}

/// Repeats the allergies in the note, which is all that an older till prints.
pub(super) fn repeat_in_note(shown: &mut shape::Order) {
    if !shown.allergies.is_empty() {
        shown.note = Some(above(&names(&shown.allergies), shown.note.as_deref()));
    }
}

/// Rejects a substitute that contains an allergen which the customer must avoid.
pub(super) fn check_substitute(
    vault: &Vault,
    order: &Order,
    contained: &BTreeSet<Allergen>,
) -> ApiResult<()> {
    let mut found = of_order(vault, order)?;
    found.retain(|it| contained.contains(it));
    if found.is_empty() {
        return Ok(());
    }
    let rule = format!(
        "contains {}, to which the customer is allergic: propose another dish, or remove the line",
        names(&found)
    );
    Err(ApiError::field(Code::FieldInvalid, "/instead", rule))
}
