//! Plans the message that tells an applicant about the decision.

use crate::event::Event;
use crate::notice::{NoticeDetails, NoticeKind, PlannedNotice, RecipientGroup};
use crate::view::{Unreadable, View};

/// Returns `None` unless the event reports the stored decision. So imports, decisions that have
/// changed since, and cities below feature level 3 cause no message.
#[expect(clippy::wildcard_enum_match_arm, reason = "only four events answer an application")]
pub(crate) fn planned(
    city: &impl View,
    event: &Event,
) -> Result<Option<PlannedNotice>, Unreadable> {
    let rejects = matches!(event, Event::RestaurantRejected { .. } | Event::CourierRejected { .. });
    let mut about = NoticeDetails::default();
    let (decision, whom, kind) = match *event {
        Event::RestaurantApproved { restaurant_id }
        | Event::RestaurantRejected { restaurant_id } => {
            about.restaurant_id = Some(restaurant_id);
            (
                city.restaurant(restaurant_id)?.and_then(|it| it.decision.clone()),
                RecipientGroup::Deciders(restaurant_id),
                if rejects { NoticeKind::KitchenRejected } else { NoticeKind::KitchenApproved },
            )
        }
        Event::CourierApproved { courier_id } | Event::CourierRejected { courier_id } => (
            city.courier(courier_id)?.and_then(|it| it.decision.clone()),
            RecipientGroup::Courier(courier_id),
            if rejects { NoticeKind::CourierRejected } else { NoticeKind::CourierApproved },
        ),
        _ => return Ok(None),
    };
    let is_current = decision.is_some_and(|it| it.rejection().is_some() == rejects);
    Ok(is_current.then_some(PlannedNotice { kind, whom, about }))
}
