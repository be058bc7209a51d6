//! Plans the one message of each decision. Measures, rejections and cancellations have a message of
//! their own, which gets the link.

use super::{NoticeDetails, NoticeKind, PlannedNotice, RecipientGroup, planned};
use crate::Event;
use crate::decision::{DecisionState, DecisionSubject, Matter};
use crate::ids::DecisionId;
use crate::view::{Unreadable, View};

/// Plans the notifications for an event of the log entry `index`, with those about decisions.
///
/// # Errors
/// If the state cannot be read.
pub fn planned_in_entry(
    city: &impl View,
    index: u64,
    event: &Event,
) -> Result<Vec<PlannedNotice>, Unreadable> {
    if let Event::DecisionChanged { decision_id, state } = *event {
        return Ok(Vec::from_iter(of_decision(city, decision_id, state)?));
    }
    let mut all = planned(city, event)?;
    let may_tell = matches!(
        event,
        Event::CourierMeasured { .. }
            | Event::RestaurantMeasured { .. }
            | Event::CourierRejected { .. }
            | Event::RestaurantRejected { .. }
            | Event::OrderCancelled { .. }
    );
    for notice in all.iter_mut().filter(|_| may_tell) {
        let subject = match notice.whom {
            RecipientGroup::Customer(id) => DecisionSubject::Account(id),
            RecipientGroup::Deciders(id) => DecisionSubject::Restaurant(id),
            RecipientGroup::Courier(id) => DecisionSubject::Courier(id),
            RecipientGroup::Person(_) | RecipientGroup::Kitchen(_) | RecipientGroup::Operators => {
                continue;
            }
        };
        notice.about.decision_id =
            city.decision(DecisionId::of_entry(index, subject))?.map(|it| it.id);
    }
    Ok(all)
}

fn of_decision(
    city: &impl View,
    id: DecisionId,
    state: DecisionState,
) -> Result<Option<PlannedNotice>, Unreadable> {
    use DecisionState as S;
    let Some(decision) = city.decision(id)? else { return Ok(None) };
    let mut about = NoticeDetails::default();
    let kind = match (state, decision.matter) {
        (S::InReview, _) | (S::Proposed, Matter::Quarantine { .. }) => {
            let (kind, whom) = (NoticeKind::OperatorsDecision, RecipientGroup::Operators);
            return Ok(Some(PlannedNotice { kind, whom, about }));
        }
        (S::Upheld | S::Reversed, _) | (S::Made | S::Dismissed, Matter::Report { .. }) => {
            NoticeKind::DecisionAnswered
        }
        (S::Proposed | S::Dismissed, _)
        | (S::Made, Matter::Measure { .. } | Matter::Application) => return Ok(None),
        (S::Made, Matter::Fraud(_)) if decision.order_id.is_some() => return Ok(None),
        (S::Made, Matter::Commission { from, .. }) => {
            about.moment = Some(from);
            NoticeKind::KitchenCommission
        }
        (S::Made, _) => NoticeKind::DecisionMade,
    };
    about.decision_id = Some(id);
    let whom = match decision.subject {
        Some(DecisionSubject::Account(id)) => RecipientGroup::Person(id),
        Some(DecisionSubject::Courier(id)) => RecipientGroup::Courier(id),
        Some(DecisionSubject::Restaurant(_)) if decision.is_of_former_company(city)? => {
            return Ok(None);
        }
        Some(DecisionSubject::Restaurant(id)) => {
            about.restaurant_id = Some(id);
            RecipientGroup::Deciders(id)
        }
        None => return Ok(None),
    };
    Ok(Some(PlannedNotice { kind, whom, about }))
}
