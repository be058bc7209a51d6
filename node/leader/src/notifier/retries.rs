//! Sends the stored messages of one channel when they are due. Each attempt is a task of its own,
//! so that one without an answer holds up no other.

use super::{Notifier, PAGE};
use domain::Unreadable;
use domain::ids::NoticeId;
use domain::notice::{Channel, Notice, SendingState, TriedNotice, TryResult};
use domain::time::{HOUR_MS, MINUTE_MS, SECOND_MS, Timestamp};
use node_outbound::notices::SendError;
use node_process::ticks::{LONGEST_REST_MS, Ticks};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;

/// Interval for checking whether stored messages are due.
const LOOK_EVERY: Duration = Duration::from_millis(250);
/// Maximum number of messages of a channel that are being tried, or whose result is not recorded.
const TAKEN: usize = 800;
/// Delays between the attempts to send a message, in milliseconds. After the last one the message
/// has failed for good.
const WAITS_MS: [i64; 8] = [
    5 * SECOND_MS,
    30 * SECOND_MS,
    2 * MINUTE_MS,
    10 * MINUTE_MS,
    30 * MINUTE_MS,
    HOUR_MS,
    2 * HOUR_MS,
    4 * HOUR_MS,
];

/// Sends the stored messages of one channel, until the node stops leading.
pub(super) async fn run(notifier: &Arc<Notifier>, channel: Channel) {
    let mut ticks = Ticks::from_now(LOOK_EVERY, notifier.desk.city.applied_watch());
    let mut running: JoinSet<(NoticeId, u32, Option<TryResult>)> = JoinSet::new();
    let (mut taken, mut tried) = (BTreeSet::<NoticeId>::new(), Vec::new());
    loop {
        let due_in_ms = if taken.is_empty() { notifier.next_in_ms(channel) } else { Some(0) };
        tokio::select! {
            () = ticks.due_in(due_in_ms) => {}
            () = notifier.stored[channel as usize].notified() => {}
            Some(Ok((id, tries, result))) = running.join_next() => {
                match result {
                    Some(result) => tried.push(TriedNotice { id, tries, result }),
                    None => drop(taken.remove(&id)),
                }
                // Results are collected until the last one, or until the next tick.
                if tried.is_empty() || !running.is_empty() {
                    continue;
                }
            }
        }
        if !tried.is_empty() && notifier.record(tried.clone(), Vec::new()).await {
            for TriedNotice { id, .. } in tried.drain(..) {
                taken.remove(&id);
            }
        }
        let now = notifier.desk.clock.now();
        let due = notifier.desk.reader.notices_due(channel, now, TAKEN.min(PAGE + taken.len()));
        let due =
            due.inspect_err(|error| tracing::error!(%error, "waiting messages cannot be read"));
        for notice in due.unwrap_or_default() {
            if taken.len() < TAKEN && taken.insert(notice.id) {
                let notifier = Arc::clone(notifier);
                running.spawn(async move {
                    let result = Box::pin(notifier.attempt(&notice)).await;
                    let result = result.and_then(|it| notifier.or_by_mail(&notice, it));
                    let unreadable =
                        |error: &_| tracing::error!(%error, "a message cannot be read");
                    (notice.id, notice.tries, result.inspect_err(unreadable).ok().flatten())
                });
            }
        }
    }
}

impl Notifier {
    /// Returns the time until the next stored message of a channel. `None` if none is due soon.
    fn next_in_ms(&self, channel: Channel) -> Option<i64> {
        let now = self.desk.clock.now();
        let soon = self.desk.reader.notices_due(channel, now.plus_ms(LONGEST_REST_MS), 1).ok()?;
        Some(soon.first()?.next_at?.ms_since(now))
    }

    /// Takes the next step for a stored message. `None` if there is nothing to record.
    async fn attempt(&self, notice: &Notice) -> Result<Option<TryResult>, Unreadable> {
        if notice.sending == Some(SendingState::Accepted) {
            // Many networks report no deliveries.
            return Ok(Some(TryResult::Done));
        }
        // The recipient may have logged out, or the message is no longer needed.
        let letter = self.people(&self.desk.reader.view()).letter(notice)?;
        let Some(letter) = letter else { return Ok(Some(TryResult::Done)) };
        let result = if let Some(SendingState::Begun(at)) = notice.sending {
            self.look_up(notice, &letter, at).await
        } else if notice.useless_from() <= self.desk.clock.now() {
            let error = notice.error.as_deref().unwrap_or("the message is out of date");
            Some(TryResult::GivenUp { error: format!("too late: {error}") })
        } else if self.is_paid(&letter) {
            return Ok(self.send_paid(notice, &letter).await);
        } else {
            return Ok(self.send(notice, &letter).await);
        };
        if let Some(TryResult::GivenUp { .. }) = result {
            self.desk.metrics.notice(notice.channel, "failed");
        }
        Ok(result)
    }
}

/// Decides after an attempt whether a message was sent, is retried later or has failed.
pub(super) fn judged(notice: &Notice, now: Timestamp, answer: Result<(), SendError>) -> TryResult {
    let error = match answer {
        // The app was removed from the device, so the message is not needed.
        Ok(()) | Err(SendError::Gone) => return TryResult::Done,
        Err(error @ SendError::Refused(_)) => {
            return TryResult::GivenUp { error: error.to_string() };
        }
        Err(error @ SendError::Unknown(_)) => {
            let next_at = now.plus_ms(domain::limits::NOTICE_ANSWER_MS);
            return TryResult::Unknown { next_at, error: error.to_string() };
        }
        Err(error @ (SendError::NoAnswer(_) | SendError::NotAccepted(_) | SendError::Busy)) => {
            error.to_string()
        }
    };
    let wait = usize::try_from(notice.tries).ok().and_then(|tries| WAITS_MS.get(tries));
    match wait.map(|wait| now.plus_ms(*wait)) {
        Some(next_at) if next_at < notice.useless_from() => TryResult::Later { next_at, error },
        Some(_) => TryResult::GivenUp { error: format!("too late: {error}") },
        None => TryResult::GivenUp { error: format!("too many failed attempts: {error}") },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::Cursor;
    use domain::ids::{AccountId, CityNumber};
    use domain::notice::{NoticeDetails, NoticeKind, Recipient};

    fn notice(kind: NoticeKind) -> Notice {
        let (event, channel) = (Cursor { index: 7, number: 0 }, Channel::Sms);
        let to = Recipient::Account(AccountId([1; 16]));
        Notice {
            id: NoticeId::of(CityNumber(1), event, to, channel),
            event,
            at: Timestamp(0),
            kind,
            about: NoticeDetails::default(),
            to,
            channel,
            tries: 0,
            next_at: None,
            error: None,
            sending: None,
            repeated: false,
            revision: 0,
        }
    }

    fn life(kind: NoticeKind) -> String {
        let mut notice = notice(kind);
        let (mut now, mut told) = (Timestamp(0), String::new());
        loop {
            let no_answer = Err(SendError::NoAnswer("503".to_owned()));
            match judged(&notice, now, no_answer) {
                TryResult::Later { next_at, .. } => {
                    told += &format!("{} s, ", next_at.0 / 1_000);
                    notice.tries += 1;
                    now = next_at;
                }
                TryResult::GivenUp { error } => return told + &error,
                other @ (TryResult::Done
                | TryResult::Accepted { .. }
                | TryResult::Unknown { .. }
                | TryResult::ByMail { .. }
                | TryResult::Missing) => return format!("{told}{other:?}"),
            }
        }
    }

    #[test]
    fn retries_end_after_the_last_delay_or_when_the_message_is_outdated() {
        expect_test::expect!["5 s, 35 s, 155 s, too late: no answer: 503"]
            .assert_eq(&life(NoticeKind::KitchenSms));
        expect_test::expect![[
            "5 s, 35 s, 155 s, 755 s, 2555 s, 6155 s, 13355 s, 27755 s, too many failed attempts: \
             no answer: 503"
        ]]
        .assert_eq(&life(NoticeKind::RefundDone));
        let refused = Err(SendError::Refused("422".to_owned()));
        let given_up = TryResult::GivenUp { error: "refused: 422".to_owned() };
        assert_eq!(judged(&notice(NoticeKind::RefundDone), Timestamp(0), refused), given_up);
    }
}
