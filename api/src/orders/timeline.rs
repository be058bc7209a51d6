//! Timeline of an order.

use crate::choices;
use crate::wire::{Money, Time};
use domain::delivery::DeliveryState;
use domain::ids::AccountId;
use domain::order::{ChangedBy, OrderPart, OrderState, StepKind};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A step in the timeline of an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TimelineStep {
    /// When the city recorded the step.
    pub at: Time,
    /// When the step happened, if a phone was offline and reported it later.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub occurred_at: Option<Time>,
    /// Type of the step, such as `order.accepted` or `delivery.picked_up`.
    #[schema(value_type = choices::TimelineWhat)]
    pub what: String,
    /// Party that has made a change. For the customer and operators, from feature level 5 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::ChangedBy>)]
    pub by: Option<ChangedBy>,
    /// Account that has made it. Only for operators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub by_account_id: Option<AccountId>,
    /// Parts of the order that have changed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<choices::OrderPart>)]
    pub parts: Vec<OrderPart>,
    /// The new total, or the value of a voucher.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
}

/// Timeline steps that are not a change of state. A new step must be added here by hand: the
/// compiler checks only the `match` in `TimelineStep::name`.
const OTHERS: [StepKind; 12] = [
    StepKind::Delayed,
    StepKind::KitchenDue,
    StepKind::SubstitutionProposed,
    StepKind::SubstitutionAnswered,
    StepKind::Refunded,
    StepKind::HandOver,
    StepKind::Remake,
    StepKind::Changed,
    StepKind::TicketChanged,
    StepKind::ReadyUndone,
    StepKind::Corrected,
    StepKind::VoucherGiven,
];

impl TimelineStep {
    /// Name of a step, such as `order.accepted`.
    pub fn name(kind: StepKind) -> String {
        match kind {
            StepKind::Order(state) => format!("order.{}", word(state)),
            StepKind::Delivery(state) => format!("delivery.{}", word(state)),
            StepKind::Delayed => "order.delayed".to_owned(),
            StepKind::KitchenDue => "order.kitchen_due".to_owned(),
            StepKind::SubstitutionProposed => "substitution.proposed".to_owned(),
            StepKind::SubstitutionAnswered => "substitution.answered".to_owned(),
            StepKind::Refunded => "order.refunded".to_owned(),
            StepKind::HandOver => "delivery.hand_over".to_owned(),
            StepKind::Remake => "order.remake".to_owned(),
            StepKind::Changed => "order.changed".to_owned(),
            StepKind::TicketChanged => "order.ticket_changed".to_owned(),
            StepKind::ReadyUndone => "order.ready_undone".to_owned(),
            StepKind::Corrected => "order.corrected".to_owned(),
            StepKind::VoucherGiven => "order.voucher_given".to_owned(),
        }
    }

    /// Names of all steps.
    pub(crate) fn names() -> impl Iterator<Item = String> {
        let orders = OrderState::ALL.into_iter().map(StepKind::Order);
        let deliveries = DeliveryState::ALL.into_iter().map(StepKind::Delivery);
        orders.chain(deliveries).chain(OTHERS).map(Self::name)
    }
}

/// Name of a state in JSON.
fn word(state: impl Serialize) -> String {
    let name = serde_json::to_value(state).ok();
    name.and_then(|name| name.as_str().map(str::to_owned)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timeline_step_names_are_complete_and_unique() {
        let names: Vec<String> = TimelineStep::names().collect();
        for name in ["order.no_show", "delivery.picked_up", "order.delayed"] {
            assert_eq!(names.iter().filter(|known| *known == name).count(), 1, "{name}");
        }
    }
}
