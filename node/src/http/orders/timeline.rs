//! Converts the timeline of an order.

use super::render::OrderAudience;
use api::orders;
use api::wire::Time;
use domain::order::{Order, OrderStep, StepKind};
use node_process::facts::CityFacts;

/// Converts the timeline. Only a `reader` gets its vouchers, and the details of its changes.
pub(crate) fn timeline(
    order: &Order,
    reader: Option<(&CityFacts, OrderAudience)>,
) -> Vec<orders::TimelineStep> {
    let (facts, eyes) = reader.unzip();
    let sees_all = reader.is_some();
    let step = |step: &OrderStep| {
        let detail = step.detail.as_deref().filter(|_| sees_all);
        orders::TimelineStep {
            at: Time(step.at),
            occurred_at: step.occurred_at.map(Time),
            what: orders::TimelineStep::name(step.what),
            by: detail.map(|it| it.by),
            by_account_id: detail
                .and_then(|it| it.account_id)
                .filter(|_| eyes == Some(OrderAudience::Operator)),
            parts: detail.map(|it| it.parts.clone()).unwrap_or_default(),
            amount: detail.and_then(|it| Some(facts?.money(it.amount?))),
        }
    };
    let seen = order.timeline.iter().filter(|it| sees_all || it.what != StepKind::VoucherGiven);
    seen.map(step).collect()
}
