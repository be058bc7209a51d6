//! Builds the rows of a kitchen's lists, for their requests and for its stream.

use super::{render, shortage};
use crate::http::AppState;
use crate::http::request::auth::Principal;
use crate::http::request::error::ApiResult;
use api::events::states::StreamedTickets;
use api::orders as shape;
use api::wire::PAGE_MOST;
use axum::extract::FromRef;
use domain::ids::{OrderId, RestaurantId};
use domain::order::{Order, OrderState, StepKind};
use node_process::facts::CityFacts;
use std::collections::BTreeSet;
use std::sync::Arc;
use storage::CityView;

/// States of the orders in a stream. Food that was handed off may come back from the door.
const CURRENT: [OrderState; 5] = [
    OrderState::Placed,
    OrderState::Accepted,
    OrderState::Preparing,
    OrderState::Ready,
    OrderState::HandedOff,
];
/// Most pages of current orders in a stream.
const PAGES: usize = 5;

/// Converts orders for somebody who uses the routes of a kitchen.
pub(crate) struct TicketReader<'a> {
    parts: &'a AppState,
    facts: Arc<CityFacts>,
    view: &'a CityView,
    reader: &'a Principal,
}

impl<'a> TicketReader<'a> {
    pub(crate) fn new(parts: &'a AppState, view: &'a CityView, reader: &'a Principal) -> Self {
        Self { parts, facts: Arc::from_ref(parts), view, reader }
    }

    /// Converts an order, with the time at which its courier is expected.
    pub(crate) fn ticket(&self, order: &Order) -> ApiResult<shape::Order> {
        let Self { parts, facts, view, reader } = self;
        let mut shown = render::kitchen_order(facts, &parts.vault, view, order, reader)?;
        shortage::add_collection(&parts.eta, view, order, &mut shown).map(|()| shown)
    }

    /// Lists the current orders and unconfirmed cancellations among `changed`, or all of them.
    pub(crate) fn streamed(
        &self,
        restaurant: RestaurantId,
        index: u64,
        changed: Option<&BTreeSet<OrderId>>,
    ) -> ApiResult<StreamedTickets> {
        let (mut found, mut has_more) = (Vec::new(), false);
        match changed {
            // Replayed events may be about orders in cold storage, which are in neither list.
            Some(ids) => {
                let recent = self.view.recent();
                for id in ids {
                    found.extend(recent.order(*id)?);
                }
            }
            None => (found, has_more) = self.all(restaurant)?,
        }
        found.retain(|it| it.restaurant_id == restaurant && it.came_to_the_kitchen());
        let list = |belongs: fn(&Order) -> bool| -> ApiResult<Vec<_>> {
            found.iter().filter(|it| belongs(it)).map(|it| self.ticket(it)).collect()
        };
        Ok(StreamedTickets {
            index,
            changed: changed.map(|ids| ids.iter().copied().collect()),
            orders: list(|it| CURRENT.contains(&it.status.state()))?,
            cancellations: list(|it| it.end_unseen)?,
            has_more,
        })
    }

    /// Reads the orders of both lists, and whether there are more.
    fn all(&self, restaurant: RestaurantId) -> ApiResult<(Vec<Arc<Order>>, bool)> {
        let ended = self.view.unseen_ends(restaurant, None, PAGE_MOST)?;
        let (mut found, mut before) = (ended.orders, None);
        for _ in 0..PAGES {
            let page = self.view.orders_of_restaurant(restaurant, &CURRENT, before, PAGE_MOST)?;
            found.extend(page.orders);
            before = page.next;
            if before.is_none() {
                break;
            }
        }
        Ok((found, ended.next.is_some() || before.is_some()))
    }
}

/// Id of the printed ticket, so that two tablets print it only once. It changes with the dishes,
/// the note and the time, and when the order is cooked again.
pub(super) fn ticket_id(order: &Order) -> String {
    let steps = order.count_steps(StepKind::Remake) + order.count_steps(StepKind::TicketChanged);
    format!("{}.{}", order.id, order.receipt.revision as usize + steps)
}
