//! Substitutions for missing dishes: the kitchen proposes, the customer answers. Also records that
//! alerts were seen.

use super::allergies;
use super::basket_input::lines;
use super::correcting::repeat_key;
use super::menu_line::MenuLine;
use super::render;
use super::visible;
use crate::http::request::auth::{OrderKeys, Person, Staff};
use crate::http::request::body::{Json, KeyedJson};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use api::codes::Code;
use api::orders::Order as OrderShape;
use api::substitutions as shape;
use api::wire::Confirmation;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::ids::OrderId;
use domain::order::{
    AnswerSubstitution, ItemChange, OrderStatus, ProposeSubstitution, SeenOrder, SubstitutionAnswer,
};
use domain::{Command, Rule};
use node_people::vault::Vault;
use node_process::facts::CityFacts;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Propose to a customer to replace or remove a sold-out dish
///
/// Offers the customer something else for one line of an order, at no higher price. One proposal
/// can be open at a time. If the customer does not answer, the line's own `if_unavailable` applies.
/// A dish that contains one of the order's `allergies` is refused.
#[utoipa::path(post, path = "/restaurant/{id}/order/{order_id}/substitution",
    tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("order_id" = String, Path, description = "Order id, ord_.."),
        ("Idempotency-Key" = Option<String>, Header,
            description = "Any unique text; a retry with the same key changes nothing")),
    request_body = shape::ProposeRequest,
    responses((status = 200, body = OrderShape, description = "The order, with the proposal")))]
pub(super) async fn propose(
    State(facts): State<Arc<CityFacts>>,
    State(vault): State<Vault>,
    staff: Staff<OrderKeys>,
    log: Log,
    reads: Reads,
    Path(path): Path<(String, String)>,
    KeyedJson { body, key, request }: KeyedJson<shape::ProposeRequest>,
) -> ApiResult<impl IntoResponse> {
    let order_id: OrderId = params::id(&path.1, Code::OrderUnknown)?;
    let instead = match body.instead {
        shape::ItemChange::Remove => ItemChange::Remove,
        shape::ItemChange::Fewer { quantity } => ItemChange::Fewer { quantity },
        shape::ItemChange::Replace(line) => {
            let line = lines(&vault, staff.caller.account_id(), vec![line])?.into_iter().next();
            ItemChange::Replace(line.ok_or_else(|| ApiError::new(Code::Internal))?)
        }
    };
    let restaurant_id = staff.restaurant_id;
    let mut named_allergens = BTreeSet::new();
    if let ItemChange::Replace(line) = &instead {
        let view = reads.newest().await?.view;
        if view.has_rule(Rule::StatedAllergens)?
            && let Some(on_menu) = MenuLine::read(&view, restaurant_id, line.dish_id)?
        {
            let found = on_menu.allergens(&view, line)?;
            // `apply` cannot read allergies. It rejects the orders that are skipped here.
            if let Some(order) = view.recent().order(order_id)?
                && order.restaurant_id == restaurant_id
                && matches!(order.status, OrderStatus::Accepted | OrderStatus::Preparing)
            {
                allergies::check_substitute(&vault, &order, &(&found.declared | &found.named))?;
            }
            named_allergens = found.named;
        }
    }
    let line = body.line;
    let key = repeat_key(&vault, &reads, staff.caller.account_id(), key, request);
    let wish = ProposeSubstitution { order_id, restaurant_id, line, instead, named_allergens, key };
    let command = Command::ProposeSubstitution(Box::new(wish));
    let done = log.propose(staff.caller.actor(), command).await?;
    let view = reads.after_write(done.index).await?.view;
    let order = view.order(order_id)?.ok_or_else(|| ApiError::new(Code::OrderUnknown))?;
    let reader = &staff.caller;
    Ok((done, axum::Json(render::kitchen_order(&facts, &vault, &view, &order, reader)?)))
}

/// Answer the restaurant's proposal to replace or remove a sold-out dish
///
/// Accept it, reject it, remove the line, or cancel the whole order free of charge.
#[utoipa::path(post, path = "/order/{order_id}/substitution", tag = "orders",
    params(("order_id" = String, Path,
    description = "Order id, ord_..")),
    request_body = shape::AnswerRequest,
    responses((status = 200, body = OrderShape, description = "The changed order")))]
pub(super) async fn answer(
    State(facts): State<Arc<CityFacts>>,
    State(vault): State<Vault>,
    person: Person,
    log: Log,
    reads: Reads,
    Path(order_id): Path<String>,
    Json(body): Json<shape::AnswerRequest>,
) -> ApiResult<impl IntoResponse> {
    let order_id: OrderId = params::id(&order_id, Code::OrderUnknown)?;
    let shape::AnswerRequest { answer, revision } = body;
    // Without the revision, a repeated acceptance could accept a newer proposal.
    if answer == SubstitutionAnswer::Accept && revision.is_none() {
        let rule = "must be the revision of the proposal that you accept";
        return Err(ApiError::field(Code::FieldInvalid, "/revision", rule));
    }
    let wish = AnswerSubstitution { order_id, answer, revision };
    let done = log.propose(person.caller.actor(), Command::AnswerSubstitution(wish)).await?;
    let view = reads.after_write(done.index).await?.view;
    let (order, eyes) = visible(&view, &person.account, &order_id.to_string())?;
    Ok((done, axum::Json(render::order(&facts, &vault, &view, &order, eyes)?)))
}

/// Mark a new order as seen, which stops the alert on the restaurant's tablets
///
/// The order still has to be accepted or rejected.
#[utoipa::path(post, path = "/restaurant/{id}/order/{order_id}/seen", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("order_id" = String, Path, description = "Order id, ord_..")),
    responses((status = 200, body = Confirmation, description = "Marked as seen")))]
pub(super) async fn seen(
    staff: Staff<OrderKeys>,
    log: Log,
    Path(path): Path<(String, String)>,
) -> ApiResult<impl IntoResponse> {
    let order_id: OrderId = params::id(&path.1, Code::OrderUnknown)?;
    let wish = SeenOrder { order_id, restaurant_id: staff.restaurant_id };
    let done = log.propose(staff.caller.actor(), Command::SeenOrder(wish)).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}
