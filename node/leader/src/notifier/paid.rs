//! Sends stored messages by Twilio, which charges for each and does not recognise repeats.
//!
//! The log allows each attempt once, before its request. The answer or a callback settles it. If
//! neither comes, the leader looks for the message at Twilio. One that is missing there is sent
//! once more if it is urgent.

use super::Notifier;
use domain::limits::NOTICE_ANSWER_MS;
use domain::notice::{BeginSending, Notice, NoticeAttempt, NoticeCommand, TryResult};
use domain::time::{HOUR_MS, MINUTE_MS, Timestamp};
use domain::{Command, Rejection, Verdict};
use node_outbound::notices::{DeliveryReport, OutgoingMessage};
use std::time::Duration;
use tokio::time::Instant;

/// Time for which Twilio's report of a delivery is awaited.
const REPORT_WITHIN_MS: i64 = HOUR_MS;
/// Longest pause between two searches for a message while Twilio does not answer.
const LOOK_AGAIN_MS: i64 = 30 * MINUTE_MS;
/// Time after its log entry within which a request must begin. A later one might still be open when
/// another leader looks for its message.
const BEGINS_WITHIN: Duration = Duration::from_secs(5);

/// Converts Twilio's report of a message to the result of its attempt.
pub fn settled_by(report: DeliveryReport, now: Timestamp) -> TryResult {
    match report {
        DeliveryReport::UnderWay => TryResult::Accepted { until: now.plus_ms(REPORT_WITHIN_MS) },
        DeliveryReport::Delivered => TryResult::Done,
        DeliveryReport::Failed(why) => {
            TryResult::GivenUp { error: format!("not delivered: {why}") }
        }
    }
}

impl Notifier {
    /// Makes one attempt. `None` if it cannot begin now, or another leader has begun it.
    pub(super) async fn send_paid(
        &self,
        notice: &Notice,
        letter: &OutgoingMessage,
    ) -> Option<TryResult> {
        let (providers, began) = (&self.desk.providers, Instant::now());
        let (twilio, permit) = (providers.twilio()?, providers.reserve(letter, true).ok()?);
        let attempt = Some(NoticeAttempt { id: notice.id, tries: notice.tries });
        let nonce = u64::from_le_bytes(self.desk.vault.random().ok()?);
        let daily_limit = match notice.about.order_id {
            Some(_) => twilio.daily_limit(),
            None => twilio.limit_without_reserve(),
        };
        let begin = BeginSending { nonce, attempt, daily_limit };
        let command = Command::Notice(Box::new(NoticeCommand::Begin(begin)));
        let answer = match self.desk.propose("notifier", command).await? {
            Verdict::Yes { .. } if began.elapsed() > BEGINS_WITHIN => {
                let error = "the city was too slow to begin the message".to_owned();
                return Some(TryResult::Later { next_at: self.desk.clock.now(), error });
            }
            Verdict::Yes { .. } => providers.send_paid(permit, letter, attempt).await.map(drop),
            // A thief can use up the day's messages, but payouts are held for two days.
            Verdict::No(Rejection::TooOften { until }) if notice.kind.is_warning() => {
                let error = providers.limit_reached(permit, daily_limit).to_string();
                return Some(TryResult::Later { next_at: until, error });
            }
            Verdict::No(Rejection::TooOften { .. }) => {
                Err(providers.limit_reached(permit, daily_limit))
            }
            Verdict::No(_) => return None,
        };
        let awaits_report = answer.is_ok() && twilio.reports();
        let result = self.counted(notice, answer);
        let accepted = || settled_by(DeliveryReport::UnderWay, self.desk.clock.now());
        if awaits_report { Some(accepted()) } else { result }
    }

    /// Looks at Twilio for a message whose attempt began at `begun_at` and has no result.
    pub(super) async fn look_up(
        &self,
        notice: &Notice,
        letter: &OutgoingMessage,
        begun_at: Timestamp,
    ) -> Option<TryResult> {
        let now = self.desk.clock.now();
        let said = notice.error.as_deref().unwrap_or("unknown result: the leader has changed");
        let Some(twilio) = self.desk.providers.twilio() else {
            return Some(TryResult::GivenUp { error: said.to_owned() });
        };
        let open_ms = now.ms_since(begun_at);
        let is_useful = now < notice.useless_from();
        Some(match twilio.has(letter, self.desk.clock.outside().plus_ms(-open_ms)).await {
            Ok(Some(report)) => settled_by(report, now),
            Ok(None) if is_useful && notice.kind.is_urgent() && !notice.repeated => {
                TryResult::Missing
            }
            Ok(None) => TryResult::GivenUp { error: format!("Twilio does not list it; {said}") },
            Err(_) if is_useful => {
                let next_at = now.plus_ms(open_ms.clamp(NOTICE_ANSWER_MS, LOOK_AGAIN_MS));
                TryResult::Unknown { next_at, error: said.to_owned() }
            }
            Err(error) => TryResult::GivenUp { error: format!("too late: {error}") },
        })
    }
}
