//! Records which events were handled by the leader's task for notifications, and stores
//! notifications that could not be sent at once.

use super::{Notice, Notified, SendingState};
use crate::authority::require_system;
use crate::cursor::Cursor;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::{AccountId, DeviceId, NoticeId};
use crate::level::Level;
use crate::limits::{NOTICE_BATCH, NOTICE_KEPT_MS, TEXT_LETTERS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Moves the position in the event feed up to which notifications were sent. Proposed by the
/// leader, usually once for many events. Rejected if another leader has moved it further.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordNotices {
    /// Position in the event feed before this command, as known to the leader that proposed it.
    pub from: Cursor,
    /// New position in the event feed. Equal to `from` if only stored notifications were retried.
    pub to: Cursor,
    /// Notifications to store because they must wait. Must be empty if the command does not advance
    /// the position in the event feed.
    pub keep: Vec<Notice>,
    /// Results for stored notifications.
    pub tried: Vec<TriedNotice>,
    /// Old failed notifications to delete.
    pub forget: Vec<NoticeId>,
    /// Devices that the push provider no longer knows.
    #[serde(default)]
    pub gone: Vec<(AccountId, DeviceId)>,
}

impl RecordNotices {
    pub(crate) fn since(&self) -> Level {
        if self.tried.iter().any(|tried| matches!(tried.result, TryResult::ByMail { .. })) {
            return Level::FOUR;
        }
        let kept = self.keep.iter().any(|notice| notice.sending.is_some() || notice.repeated);
        let tried = self.tried.iter().any(|tried| tried.result.needs_begun_attempt());
        if kept || tried { Level::THREE } else { Level::ONE }
    }
}

/// Result of another attempt to send a stored notification.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TriedNotice {
    pub id: NoticeId,
    /// Number of earlier attempts to send the notification, as known to the leader that proposed
    /// this command.
    pub tries: u32,
    pub result: TryResult,
}

/// Result of an attempt.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TryResult {
    /// The notification was sent or is no longer useful. Its record is deleted.
    Done,
    /// The notification will be sent again.
    Later { next_at: Timestamp, error: String },
    /// The notification has failed for good.
    GivenUp { error: String },
    /// The provider has the message. Its report of the delivery is awaited until this time.
    Accepted { until: Timestamp },
    /// The provider may have the message. It is asked at this time.
    Unknown { next_at: Timestamp, error: String },
    /// The provider does not list the message, so it is sent once more.
    Missing,
    /// The notification has failed for good, and an e-mail takes its place.
    ByMail { error: String },
}

impl TryResult {
    fn needs_begun_attempt(&self) -> bool {
        match self {
            Self::Done | Self::Later { .. } | Self::GivenUp { .. } | Self::ByMail { .. } => false,
            Self::Accepted { .. } | Self::Unknown { .. } | Self::Missing => true,
        }
    }
}

pub(crate) fn record_notices(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RecordNotices,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let RecordNotices { from, to, keep, tried, forget, gone } = command;
    let before = city.notified()?;
    let (through, revision) =
        before.map_or((Cursor::START, 0), |before| (before.through, before.revision));
    let moves = to != from;
    if moves && through != from {
        return Err(if through == to {
            Stop::Repeated(revision)
        } else {
            Rejection::VersionChanged { version: revision }.into()
        });
    }
    check(from, to, [keep.len(), tried.len(), forget.len(), gone.len()])?;
    let mut changes = Changes::new(stamp);
    let mut changed = moves;
    if moves {
        let notified = Notified { through: to, revision: stamp.index };
        changes.write(Write::Notified(Arc::new(notified)));
    }
    for mut notice in keep {
        if city.notice(notice.id)?.is_some() {
            continue;
        }
        changed = true;
        notice.error = notice.error.map(short);
        notice.revision = stamp.index;
        changes.write(Write::Notice(Arc::new(notice)));
    }
    for tried in tried {
        changed |= apply_try(city, &mut changes, tried)?;
    }
    for id in forget {
        let old = |notice: &Notice| {
            notice.next_at.is_none() && stamp.at >= notice.at.plus_ms(NOTICE_KEPT_MS)
        };
        if city.notice(id)?.is_some_and(|notice| old(&notice)) {
            changed = true;
            changes.write(Write::DropNotice(id));
        }
    }
    changed |= forget_devices(city, &mut changes, gone)?;
    Ok(if changed { changes.yes() } else { Outcome::unchanged(revision) })
}

fn check(from: Cursor, to: Cursor, lengths: [usize; 4]) -> Result<(), Rejection> {
    if to < from {
        return Err(field::invalid("/to", "not before the start"));
    }
    if to == from && lengths[0] > 0 {
        return Err(field::invalid("/keep", "only if the position moves forward"));
    }
    for (name, length) in ["/keep", "/tried", "/forget", "/gone"].into_iter().zip(lengths) {
        field::length(name, length, 0..=NOTICE_BATCH)?;
    }
    Ok(())
}

/// Stores the result of an attempt. If two leaders tried the same notification, only the first
/// counts.
fn apply_try(
    city: &impl View,
    changes: &mut Changes,
    tried: TriedNotice,
) -> Result<bool, Unreadable> {
    let TriedNotice { id, tries, result } = tried;
    let seen = |notice: &Arc<Notice>| notice.next_at.is_some() && notice.tries == tries;
    let Some(notice) = city.notice(id)?.filter(seen) else { return Ok(false) };
    let is_outdated = match notice.sending {
        None => result.needs_begun_attempt(),
        Some(SendingState::Begun(_)) => false,
        Some(SendingState::Accepted) => !matches!(
            result,
            TryResult::Done | TryResult::GivenUp { .. } | TryResult::ByMail { .. }
        ),
    };
    if is_outdated {
        return Ok(false);
    }
    let mut notice = Arc::unwrap_or_clone(notice);
    let ended = (notice.tries.saturating_add(1), None);
    ((notice.tries, notice.sending), notice.next_at, notice.error) = match result {
        TryResult::Done => {
            changes.write(Write::DropNotice(id));
            return Ok(true);
        }
        TryResult::Later { next_at, error } => (ended, Some(next_at), Some(short(error))),
        TryResult::GivenUp { error } => (ended, None, Some(short(error))),
        TryResult::ByMail { error } => {
            let mail =
                Notice { revision: changes.stamp().index, ..notice.by_mail(changes.stamp().at) };
            if city.notice(mail.id)?.is_none() {
                changes.write(Write::Notice(Arc::new(mail)));
            }
            (ended, None, Some(short(error)))
        }
        TryResult::Accepted { until } => ((tries, Some(SendingState::Accepted)), Some(until), None),
        TryResult::Unknown { next_at, error } => {
            if notice.next_at >= Some(next_at) && notice.error == Some(short(error.clone())) {
                return Ok(false);
            }
            ((tries, notice.sending), Some(next_at), Some(short(error)))
        }
        TryResult::Missing => {
            notice.repeated = true;
            (ended, Some(changes.stamp().at), notice.error.clone())
        }
    };
    notice.revision = changes.stamp().index;
    changes.write(Write::Notice(Arc::new(notice)));
    Ok(true)
}

/// Removes apps that the push provider no longer knows.
fn forget_devices(
    city: &impl View,
    changes: &mut Changes,
    gone: Vec<(AccountId, DeviceId)>,
) -> Result<bool, Unreadable> {
    let mut by_person = BTreeMap::<AccountId, BTreeSet<DeviceId>>::new();
    for (account_id, device_id) in gone {
        by_person.entry(account_id).or_default().insert(device_id);
    }
    let mut changed = false;
    for (account_id, gone) in by_person {
        let Some(preferences) = city.preferences(account_id)? else { continue };
        let mut preferences = Arc::unwrap_or_clone(preferences);
        let before = preferences.devices.len();
        preferences.devices.retain(|device| !gone.contains(&device.id));
        if preferences.devices.len() < before {
            changed = true;
            preferences.revision = changes.stamp().index;
            changes.write(Write::Preferences(Arc::new(preferences)));
        }
    }
    Ok(changed)
}

fn short(text: String) -> String {
    text.chars().take(TEXT_LETTERS / 10).collect()
}
