//! Notes the city's time regularly, so that a jump shows as a gap. Accepts a small jump once it has
//! lasted, and logs what needs an operator.

use super::LeaderContext;
use domain::city::TimeCommand;
use domain::deadline::{Deadline, Due};
use domain::limits::TIME_JUMP_MS;
use domain::time::{MINUTE_MS, Timestamp};
use domain::{Command, Rule};
use node_process::time_check::TimeCheck;
use std::time::{Duration, Instant};
use tokio_util::sync::CancellationToken;

/// Interval for judging the time.
const LOOK_EVERY: Duration = Duration::from_secs(1);
/// Interval between two notes.
const NOTE_EVERY_MS: i64 = TIME_JUMP_MS * 2 / 3;
/// Time that a time service gets to take a jump back.
const SETTLE_MS: i64 = MINUTE_MS;
/// Smallest jump that is noticed between two looks.
const SMALLEST_JUMP_MS: i64 = 2 * MINUTE_MS;

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let (mut pacer, mut jump, mut logged) = (desk.clock.pacer(), JumpWatch::default(), None);
    let mut ticks = desk.clock.ticks(LOOK_EVERY);
    loop {
        let time = jump.look(&desk);
        let warning = time.warning();
        let kind = warning.is_some().then_some(time.is_ahead());
        if std::mem::replace(&mut logged, kind) != kind {
            match warning {
                Some(why) => tracing::warn!("{why}"),
                None => tracing::info!("the city's time is right again"),
            }
        }
        let is_due = time.trusted.is_none_or(|at| time.now.ms_since(at) >= NOTE_EVERY_MS);
        if is_due && kind.is_none() && !jump.is_recent(&time) && takes_notes(&desk) {
            let note = desk.propose("time", Command::Time(TimeCommand::Note { at: time.now }));
            stop.run_until_cancelled(note).await;
        }
        if stop.run_until_cancelled(pacer.wait(ticks.next(jump.is_recent(&time)))).await.is_none() {
            return;
        }
    }
}

fn takes_notes(desk: &LeaderContext) -> bool {
    let view = desk.reader.view();
    desk.city.has_even_clock()
        && view.has_rule(Rule::GuardedTime).unwrap_or(false)
        && view.city().is_ok_and(|city| city.is_some())
}

/// Waits until the city's time is set back.
pub(super) async fn next_setback(desk: &LeaderContext) {
    let last = || desk.reader.view().time_history().ok()?.setbacks.pop();
    let before = last();
    let mut ticks = desk.clock.ticks(LOOK_EVERY);
    while last() == before {
        ticks.changed().await;
    }
}

/// Remembers where a jump has ended, until it is accepted or taken back.
#[derive(Debug, Default)]
pub(super) struct JumpWatch {
    landed_at: Option<Timestamp>,
    last_look: Option<(Instant, Timestamp)>,
}

impl JumpWatch {
    /// Reads the city's times, and notices a jump.
    pub(super) fn look(&mut self, desk: &LeaderContext) -> TimeCheck {
        let time = TimeCheck::of(&desk.city);
        if let Some((then, at)) = self.last_look.replace((Instant::now(), time.now))
            && let Ok(passed_ms) = i64::try_from(then.elapsed().as_millis())
            && time.now.ms_since(at) - passed_ms > SMALLEST_JUMP_MS
        {
            self.landed_at = Some(time.now);
        }
        let lasts = time.has_jumped() || time.is_ahead() || self.is_recent(&time);
        self.landed_at = (lasts && time.trusted.is_some())
            .then(|| self.landed_at.unwrap_or(time.now).min(time.now));
        time
    }

    /// Returns true in the first minute after a jump.
    pub(super) fn is_recent(&self, time: &TimeCheck) -> bool {
        self.landed_at.is_some_and(|at| time.now.ms_since(at) < SETTLE_MS)
    }

    /// Returns true if a deadline must wait although it is due by the city's time. So a clock that
    /// is wrong for seconds cancels no order, and ends no ban.
    pub(super) fn delays(&self, time: &TimeCheck, deadline: &Deadline) -> bool {
        let deletes = matches!(
            deadline.due,
            Due::TrailEnds(_) | Due::TraceEnds(_) | Due::ErasedContactEnds(_) | Due::InboxGone(_)
        );
        // A doubt must not prolong access. A session past its end cannot be renewed anyway.
        let is_session = matches!(deadline.due, Due::SessionEnds(_));
        if matches!(deadline.due, Due::RoleEnds(_)) || (is_session && !time.has_jumped()) {
            return false;
        }
        let needs_operator = time.unconfirmed_since().is_some()
            && matches!(
                deadline.due,
                Due::BanEnds(_) | Due::MeasureEnds(_) | Due::ClaimAnswerBy(_)
            );
        let was_skipped = self.landed_at.is_some_and(|at| deadline.due_at < at);
        let may_be_early = if time.is_ahead() {
            deadline.due_at > time.clock
        } else {
            needs_operator || self.is_recent(time)
        };
        (deletes && time.certain().is_none()) || (was_skipped && may_be_early)
    }
}
