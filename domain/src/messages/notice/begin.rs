//! Begins a message at a provider that charges for it and does not recognise repeats.
//!
//! The attempt is stored before the request is made. A later leader then knows that the message may
//! have left, and asks the provider before it sends it again.

use crate::authority::require_system;
use crate::calendar::LocalDate;
use crate::entry::{Actor, Stamp};
use crate::ids::NoticeId;
use crate::limits::{NOTICE_ANSWER_MS, RECENT_SENDINGS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::{DAY_MS, Timestamp};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Allows a node to send one message, and counts it. Rejected if the attempt has begun already, or
/// if the day's limit is reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeginSending {
    /// Random number that tells a repeat of this command from the command of another node.
    pub nonce: u64,
    /// `None` for a message that is not stored, such as a one-time code.
    pub attempt: Option<NoticeAttempt>,
    /// Maximum number of messages on one local day.
    pub daily_limit: u32,
}

/// One attempt to send a stored notification.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct NoticeAttempt {
    pub id: NoticeId,
    /// Number of earlier attempts.
    pub tries: u32,
}

/// Progress of an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SendingState {
    /// The request may have been made since this time.
    Begun(Timestamp),
    /// The provider has the message, and has yet to report whether it arrived.
    Accepted,
}

/// Number of paid messages on the last day that had any.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentToday {
    pub day: Option<LocalDate>,
    pub count: u32,
    /// Nonces of the last commands, the newest last.
    pub nonces: Vec<u64>,
    /// Log index of the last change.
    pub revision: u64,
}

impl SentToday {
    /// Number of messages on the local day of this moment. `time_zone` is an IANA name.
    pub fn count_at(&self, at: Timestamp, time_zone: &str) -> u32 {
        if self.day == LocalDate::of(at, time_zone) { self.count } else { 0 }
    }
}

pub(crate) fn begin_sending(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: BeginSending,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let BeginSending { nonce, attempt, daily_limit } = command;
    let mut sent = Arc::unwrap_or_clone(city.sent_today()?.unwrap_or_default());
    if sent.nonces.contains(&nonce) {
        return Ok(Outcome::unchanged(sent.revision));
    }
    let mut changes = Changes::new(stamp);
    let mut costs = true;
    if let Some(NoticeAttempt { id, tries }) = attempt {
        let notice = city.notice(id)?.ok_or(Rejection::NoticeUnknown)?;
        if notice.next_at.is_none() || notice.tries != tries || notice.sending.is_some() {
            return Err(Rejection::VersionChanged { version: notice.revision }.into());
        }
        // Earlier attempts certainly cost nothing, unless their result was unknown.
        costs = tries == 0 || notice.repeated;
        let mut notice = Arc::unwrap_or_clone(notice);
        notice.sending = Some(SendingState::Begun(stamp.at));
        notice.next_at = Some(stamp.at.plus_ms(NOTICE_ANSWER_MS));
        notice.revision = stamp.index;
        changes.write(Write::Notice(Arc::new(notice)));
    }
    let time_zone = city.city()?.map(|city| city.time_zone.clone()).unwrap_or_default();
    let (day, count) = (LocalDate::of(stamp.at, &time_zone), sent.count_at(stamp.at, &time_zone));
    if costs && count >= daily_limit {
        let tomorrow = day.and_then(|day| day.plus_days(1)?.begins(&time_zone));
        let until = tomorrow.unwrap_or(stamp.at.plus_ms(DAY_MS));
        return Err(Rejection::TooOften { until }.into());
    }
    if sent.nonces.len() >= RECENT_SENDINGS {
        sent.nonces.remove(0);
    }
    sent.nonces.push(nonce);
    (sent.day, sent.count, sent.revision) = (day, count + u32::from(costs), stamp.index);
    changes.write(Write::SentToday(Arc::new(sent)));
    Ok(changes.yes())
}
