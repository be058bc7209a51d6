//! Login attempts: wrong passwords and requested codes. They are part of the replicated state, so
//! switching between nodes gives nobody more attempts.
//!
//! Attempts are counted for every login, whether the account exists or not. So nobody can find out
//! who has an account.
//!
//! A second record counts the attempts from one network (`from`). An attacker therefore uses up
//! their own attempts and not the owner's. All networks together have a higher limit.

use super::Account;
use super::code::{CodePurpose, OneTimeCode, SendCode, UseCode, send_code, use_code};
use crate::Rule;
use crate::command_table::commands;
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::level::Level;
use crate::limits::{
    ATTEMPTS_KEPT_MS, LOGIN_TRIES, LOGIN_TRIES_OF_ALL, LOGIN_WINDOW_MS, LOGIN_WINDOWS_AN_HOUR,
};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Recent attempts at one login.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attempts {
    /// Keyed hash of the phone number or e-mail address, alone or together with the client's IP
    /// network.
    pub login: Digest,
    /// Wrong passwords within the last hour, oldest first. Below feature level 4, within the last
    /// minute.
    pub wrong: Vec<Timestamp>,
    /// Times at which one-time codes were requested within the last hour, oldest first. Replaced by
    /// `asked_for` from feature level 2 on.
    pub asked: Vec<Timestamp>,
    /// One-time codes requested within the last hour, with their purposes. Each purpose has its own
    /// limit.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub asked_for: Vec<(CodePurpose, Timestamp)>,
    /// Requests for codes that a repeat must not carry out again. See [`SendCode::request`].
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub requests: Vec<(Digest, Timestamp)>,
    /// The one-time code that was requested last. `None` if it is no longer valid.
    pub code: Option<OneTimeCode>,
    /// Valid one-time codes for purposes other than that of `code`, one for each purpose.
    #[serde(default)]
    pub others: Vec<OneTimeCode>,
    /// When the leader checks whether this record can be deleted.
    pub look_at: Timestamp,
    /// Log index of the last change.
    pub revision: u64,
}

impl Attempts {
    /// When a password can be tried again. `None` if it can be tried now.
    pub fn locked_until(&self, now: Timestamp) -> Option<Timestamp> {
        self.locked_until_after(LOGIN_TRIES, now)
    }

    fn locked_until_after(&self, most: usize, now: Timestamp) -> Option<Timestamp> {
        let hourly = (most * LOGIN_WINDOWS_AN_HOUR, ATTEMPTS_KEPT_MS);
        limit_end(&self.wrong, (most, LOGIN_WINDOW_MS), now).max(limit_end(
            &self.wrong,
            hourly,
            now,
        ))
    }

    /// When a one-time code for this purpose can be requested again. `None` if it can be requested
    /// now.
    pub(super) fn limit_ends_at(
        &mut self,
        purpose: CodePurpose,
        most: usize,
        now: Timestamp,
    ) -> Option<Timestamp> {
        self.asked_for.retain(|(_, at)| now.ms_since(*at) < ATTEMPTS_KEPT_MS);
        let mut lately = self.asked_for.iter().filter(|(what, _)| *what == purpose);
        let (_, first) = lately.clone().next()?;
        lately.nth(most.checked_sub(1)?).map(|_| first.plus_ms(ATTEMPTS_KEPT_MS))
    }

    /// The one-time code that is currently valid for this purpose, if any.
    pub fn awaited(&self, purpose: CodePurpose, now: Timestamp) -> Option<&OneTimeCode> {
        let mut all = self.code.iter().chain(&self.others);
        all.find(|it| it.purpose == purpose && now < it.expires_at)
    }

    /// Stores a one-time code. It replaces an earlier one for the same purpose.
    pub(super) fn await_code(&mut self, code: OneTimeCode) {
        self.forget_code(code.purpose);
        self.others.extend(self.code.replace(code));
    }

    pub(super) fn forget_code(&mut self, purpose: CodePurpose) {
        self.code.take_if(|it| it.purpose == purpose);
        self.others.retain(|it| it.purpose != purpose);
    }

    fn deadline(&self) -> Deadline {
        Deadline { due_at: self.look_at, due: Due::AttemptsGone(self.login) }
    }
}

/// End of the wait after `most` of these times within `window_ms`. `None` if there were fewer.
pub(super) fn limit_end(
    times: &[Timestamp],
    (most, window_ms): (usize, i64),
    now: Timestamp,
) -> Option<Timestamp> {
    let lately = times.iter().filter(|at| now.ms_since(**at) < window_ms);
    let oldest = lately.clone().next().filter(|_| lately.count() >= most)?;
    Some(oldest.plus_ms(window_ms))
}

commands! {
    /// Commands about passwords and one-time codes. Anybody may propose them, also without a login.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum AttemptCommand {
        CountWrongPassword(c: CountWrongPassword) = "count_wrong_password", login Any,
            since c.since(), about c.login, while_closed true
            => count_wrong_password(city, stamp, c);
        // Not for a closed city, since the code would be a message to a real person.
        SendCode(c: SendCode) = "send_code", login Any, since c.since(), about c.login
            => send_code(city, stamp, c);
        UseCode(c: UseCode) = "use_code", login Any, since c.since(), about c.login,
            while_closed true => use_code(city, stamp, c);
    }

    /// Keyed hash of the phone number or e-mail address that the command is about.
    pub fn login(&self) -> Digest;
    pub(crate) fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}

/// Lowest feature level of the city that a login command needs. It is higher if the command
/// includes the client's IP network (`from`).
pub(super) fn since_from(from: Option<Digest>) -> Level {
    if from.is_some() { Level::TWO } else { Level::ONE }
}

/// Counts a wrong password. Proposed by the node that checked it, before it answers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CountWrongPassword {
    pub login: Digest,
    /// Keyed hash of the login and of the client's IP network. See [`Attempts`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<Digest>,
}

impl CountWrongPassword {
    pub(crate) fn since(&self) -> Level {
        since_from(self.from)
    }
}

fn count_wrong_password(
    city: &impl View,
    stamp: &Stamp,
    command: CountWrongPassword,
) -> Result<Outcome, Stop> {
    let CountWrongPassword { login, from } = command;
    if let Some(until) = password_locked_until(city, login, from, stamp.at)? {
        return Err(Rejection::TooOften { until }.into());
    }
    let mut changes = Changes::new(stamp);
    let kept_ms =
        if stamp.level.has(Rule::LoginSecurity) { ATTEMPTS_KEPT_MS } else { LOGIN_WINDOW_MS };
    for tried in std::iter::once(login).chain(from) {
        let mut attempts = load_attempts(city, &mut changes, tried)?;
        attempts.wrong.retain(|at| stamp.at.ms_since(*at) < kept_ms);
        attempts.wrong.push(stamp.at);
        changes.write(Write::Attempts(Arc::new(attempts)));
    }
    Ok(changes.yes())
}

/// When a password can be tried again at this login from this network. `None` if it can be tried
/// now.
///
/// # Errors
/// If the state cannot be read.
pub fn password_locked_until(
    city: &impl View,
    login: Digest,
    from: Option<Digest>,
    now: Timestamp,
) -> Result<Option<Timestamp>, Unreadable> {
    let of_all = if from.is_some() { LOGIN_TRIES_OF_ALL } else { LOGIN_TRIES };
    for (tried, most) in std::iter::once((login, of_all)).chain(from.map(|it| (it, LOGIN_TRIES))) {
        let attempts = city.attempts(tried)?;
        if let Some(until) = attempts.and_then(|attempts| attempts.locked_until_after(most, now)) {
            return Ok(Some(until));
        }
    }
    Ok(None)
}

/// Rejects a correct password if there were too many wrong ones. A node checks many passwords at
/// once and counts the wrong ones afterwards, so the limit is checked again when the correct one is
/// used.
pub(crate) fn may_use_password(
    city: &impl View,
    stamp: &Stamp,
    account: &Account,
    from: Option<Digest>,
) -> Result<(), Stop> {
    if !stamp.level.has(Rule::LockoutByNetwork) {
        return Ok(());
    }
    match password_locked_until(city, account.login, from, stamp.at)? {
        Some(until) => Err(Rejection::TooOften { until }.into()),
        None => Ok(()),
    }
}

/// Loads the record of login attempts, or creates one. For a new record, schedules a check after an
/// hour of whether it can be deleted.
pub(crate) fn load_attempts(
    city: &impl View,
    changes: &mut Changes,
    login: Digest,
) -> Result<Attempts, Unreadable> {
    let stamp = changes.stamp();
    if let Some(attempts) = city.attempts(login)? {
        return Ok(Attempts { revision: stamp.index, ..Arc::unwrap_or_clone(attempts) });
    }
    let attempts = Attempts {
        login,
        wrong: Vec::new(),
        asked: Vec::new(),
        asked_for: Vec::new(),
        requests: Vec::new(),
        code: None,
        others: Vec::new(),
        look_at: stamp.at.plus_ms(ATTEMPTS_KEPT_MS),
        revision: stamp.index,
    };
    changes.write(Write::Deadline(attempts.deadline()));
    Ok(attempts)
}

/// Deletes login attempts that are too old to count towards a limit, or schedules another check if
/// some still count.
pub(crate) fn forget_attempts(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    login: Digest,
) -> Result<Outcome, Stop> {
    let attempts = city
        .attempts(login)?
        .filter(|it| it.look_at == deadline.due_at)
        .ok_or(Rejection::NotDue)?;
    let mut attempts = Arc::unwrap_or_clone(attempts);
    let lately = |at: &Timestamp| stamp.at.ms_since(*at) < ATTEMPTS_KEPT_MS;
    attempts.wrong.retain(lately);
    attempts.asked.retain(lately);
    attempts.asked_for.retain(|(_, at)| lately(at));
    let mut changes = Changes::new(stamp);
    changes.write(Write::DropDeadline(deadline));
    let is_forgotten = attempts.wrong.is_empty() && attempts.asked.is_empty();
    if is_forgotten && attempts.asked_for.is_empty() {
        changes.write(Write::DropAttempts(login));
    } else {
        attempts.look_at = stamp.at.plus_ms(ATTEMPTS_KEPT_MS);
        attempts.revision = stamp.index;
        changes.write(Write::Deadline(attempts.deadline()));
        changes.write(Write::Attempts(Arc::new(attempts)));
    }
    Ok(changes.yes())
}
