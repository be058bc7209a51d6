//! Retries failed notifications.

use crate::account::OperatorRole;
use crate::authority::require_operator;
use crate::entry::{Actor, Stamp};
use crate::ids::NoticeId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Retries a failed notification, and restarts the time until it expires. Allowed for support staff
/// and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetryNotice {
    pub notice_id: NoticeId,
}

pub(crate) fn retry_notice(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RetryNotice,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Support)?;
    let notice = city.notice(command.notice_id)?.ok_or(Rejection::NoticeUnknown)?;
    if notice.next_at.is_some() {
        return Ok(Outcome::unchanged(notice.revision));
    }
    let mut notice = Arc::unwrap_or_clone(notice);
    notice.at = stamp.at;
    notice.tries = 0;
    notice.repeated = false;
    notice.next_at = Some(stamp.at);
    notice.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Notice(Arc::new(notice)));
    Ok(changes.yes())
}
