//! Rows of the dispatcher's table of orders, and its search by order number and phone number.

use crate::http::AppState;
use crate::http::orders::render::OrderAudience;
use crate::http::orders::{contact, render};
use crate::http::request::auth::{Operator, Writes};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::Params;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::orders::Order as OrderShape;
use api::wire::Page;
use axum::extract::{FromRef, State};
use axum::response::IntoResponse;
use domain::account::{FindPeople, OperatorRole};
use domain::ids::OrderId;
use domain::order::Order;
use domain::{AccessCommand, Command};
use node_people::contacts::{Contacts, OrderContact};
use node_process::facts::CityFacts;
use serde::Deserialize;
use std::collections::BTreeSet;
use std::sync::Arc;
use storage::CityView;

/// Most rows of a list without further pages.
const MOST_ROWS: usize = 100;

/// Order number or phone number that somebody names on the phone.
#[derive(Debug, Deserialize)]
pub(super) struct CallerQuery {
    q: String,
}

/// Search orders by their short number or by the phone number given for them
///
/// For support staff and operators. Returns the newest 100, without those in cold storage. The
/// audit chain records whose orders a phone number has found.
#[utoipa::path(get, path = "/orders/search", tag = "admin",
    params(("q" = String, Query, description = "An order number, or a whole phone number")),
    responses((status = 200, body = Page<OrderShape>, description = "The orders, newest first")))]
pub(super) async fn search_orders(
    State(parts): State<AppState>,
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Params(CallerQuery { q }): Params<CallerQuery>,
) -> ApiResult<impl IntoResponse> {
    let (ReadSnapshot { view, index, .. }, vault) = (reads.current().await?, &parts.vault);
    let orders = if let Some(number) = OrderId::read_number(q.trim()) {
        view.tagged_orders(number.as_bytes())?
    } else {
        let rule = "must be an order number such as K7P2, or a whole phone number";
        let phone = Contacts::from_ref(&parts)
            .phone(&q)
            .map_err(|_| ApiError::field(Code::ParamInvalid, "q", rule))?
            .text;
        let mut orders = view.tagged_orders(&contact::tag(vault, Some(&phone)).to_be_bytes())?;
        orders.retain(|order| OrderContact::of(vault, order).has_number(&phone));
        let found = BTreeSet::from_iter(orders.iter().take(MOST_ROWS).map(|it| it.customer_id));
        let entry = FindPeople {
            asked: vault.digest(phone.as_bytes()),
            found: found.into_iter().collect(),
        };
        log.propose(operator.caller.actor(), Command::Access(Box::new(AccessCommand::Find(entry))))
            .await?;
        orders
    };
    Ok((FdIndex(index), axum::Json(table_page(&parts, &view, operator.role, &orders)?)))
}

pub(super) fn table_row(
    parts: &AppState,
    view: &CityView,
    role: OperatorRole,
    order: &Order,
) -> ApiResult<OrderShape> {
    let facts = Arc::<CityFacts>::from_ref(parts);
    let mut row = render::order(&facts, &parts.vault, view, order, OrderAudience::Operator)?;
    contact::add_names(view, &parts.vault, Some(role), &mut row).map(|()| row)
}

pub(super) fn table_page(
    parts: &AppState,
    view: &CityView,
    role: OperatorRole,
    orders: &[Arc<Order>],
) -> ApiResult<Page<OrderShape>> {
    let rows = orders.iter().take(MOST_ROWS).map(|order| table_row(parts, view, role, order));
    Ok(Page {
        data: rows.collect::<ApiResult<_>>()?,
        next_cursor: None,
        has_more: orders.len() > MOST_ROWS,
    })
}
