//! Converts the origin and carrier of an order to their form in the API.

use crate::http::orders::render::OrderAudience;
use api::shops::OrderKind;
use domain::order::Order;
use domain::restaurant::Restaurant;
use domain::shop::DeliveredBy;
use node_process::facts::CityFacts;

/// Returns the kind without its links. `None` for an ordinary order.
pub(super) fn shown(
    facts: &CityFacts,
    order: &Order,
    restaurant: Option<&Restaurant>,
    eyes: OrderAudience,
) -> Option<OrderKind> {
    let is_insider = matches!(eyes, OrderAudience::Kitchen | OrderAudience::Operator);
    let hire = order.kind.hire.as_ref().filter(|_| is_insider);
    let charged = order.bill.and_then(|bill| order.hire_charge(&bill));
    (order.kind != Default::default()).then(|| OrderKind {
        source: order.kind.source,
        delivered_by: order.delivered_by(),
        entered_by: order.kind.entered_by.filter(|_| eyes == OrderAudience::Operator),
        external_id: hire.and_then(|it| it.parcel.as_ref()?.external_id.clone()),
        courier_fee: hire.map(|it| facts.money(charged.unwrap_or(it.fee).gross())),
        tracking_url: None,
        carry_url: None,
        may_pass: is_insider
            && order.is_own_delivery()
            && restaurant.is_some_and(|it| it.shop.delivered_by != DeliveredBy::Restaurant),
        overdue: is_insider && order.kind.own.is_some_and(|it| it.reminded),
    })
}
