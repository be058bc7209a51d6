//! Restoring a city from a backup. The restored city is closed until an operator opens it: its
//! orders, messages and payments are old, and the people in them are real.

use super::lost_key::{RecoverContact, ReplaceLostKey, recover_contact, replace_lost_key};
use crate::Rule;
use crate::account::OperatorRole;
use crate::account::erase::{complete_erasure, erase};
use crate::account::security::acting_account;
use crate::authority::{require_operator, require_system};
use crate::command::Command;
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::ids::AccountId;
use crate::level::Level;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::role::leave_roster;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The last restore of a city.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastRestore {
    /// Index of the last log entry that was restored from the backup.
    pub kept: u64,
    /// Index of the first log entry after the restore. No entries exist between `kept` and this
    /// one.
    pub from: u64,
    /// Whether only operators can change anything.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub closed: bool,
    /// Time of the restore, which names the new series of papers. `None` below feature level 3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<Timestamp>,
}

commands! {
    /// The steps of a restore.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum RestoreCommand {
        /// Closes the city and deletes all events, since readers of the feed may have seen some
        /// that the restored city does not have. The first log entry after the restore.
        Begin {
            /// Index of the last log entry that was restored from the backup.
            kept: u64,
        } = "restore_city", login Any, since Level::TWO, while_closed true
            => begin(city, stamp, actor, kept);
        /// Repeats the erasure of a person who was erased after the backup's point in time, even if
        /// they have open orders.
        EraseAgain {
            /// Account of the person to erase.
            account_id: AccountId,
        } = "erase_again", login Any, since Level::TWO, about text(account_id), while_closed true
            => erase_again(city, stamp, actor, account_id);
        /// Opens the city. Requires the full operator role.
        Open = "open_city", login Any, since Level::TWO, while_closed true
            => open(city, stamp, actor);
        ReplaceLostKey(c: ReplaceLostKey) = "replace_lost_key", login Any, since Level::THREE,
            about text(c.account_id), because &*c.reason, while_closed true
            => replace_lost_key(city, stamp, actor, &c);
        RecoverContact(c: RecoverContact) = "recover_contact", login Any, since Level::THREE,
            about text(c.account_id), while_closed true => recover_contact(city, stamp, actor, &c);
    }

    /// The person that the command is about, for the audit chain.
    pub fn subject(&self) -> Option<String>;
    pub fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}

fn begin(city: &impl View, stamp: &Stamp, actor: &Actor, kept: u64) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let mut restored = Arc::unwrap_or_clone(city.city()?.ok_or(Rejection::CityUnknown)?);
    let at = (stamp.level.has(Rule::Books)).then_some(stamp.at);
    restored.restored = Some(LastRestore { kept, from: stamp.index, closed: true, at });
    let mut changes = Changes::new(stamp);
    changes.write(Write::City(Arc::new(restored)));
    changes.write(Write::TrimFeed(stamp.index.saturating_sub(1)));
    Ok(changes.yes())
}

fn erase_again(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    account_id: AccountId,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    // People who signed up after the restored moment have no account.
    let account = city.account(account_id)?.ok_or(Rejection::AccountUnknown)?;
    match account.erased {
        Some(before) if !before.is_full && stamp.level.has(crate::Rule::FullErasure) => {
            Ok(complete_erasure(city, stamp, account)?)
        }
        Some(before) => Ok(Outcome::unchanged(before.index)),
        None => {
            // Only people without a role can be erased, but at that moment they may have had one.
            let left = leave_roster(city, stamp, account_id)?;
            let mut erased = erase(city, stamp, account)?;
            erased.writes.extend(left);
            Ok(erased)
        }
    }
}

fn open(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    let mut opened = Arc::unwrap_or_clone(city.city()?.ok_or(Rejection::CityUnknown)?);
    let Some(restored) = opened.restored.filter(|restored| restored.closed) else {
        return Ok(Outcome::unchanged(stamp.index));
    };
    opened.restored = Some(LastRestore { closed: false, ..restored });
    let mut changes = Changes::new(stamp);
    changes.write(Write::City(Arc::new(opened)));
    Ok(changes.yes())
}

/// Rejects commands in a closed city, except those of operators and those for logging in.
pub(crate) fn require_open(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: &Command,
) -> Result<(), Stop> {
    if !stamp.level.has(Rule::ClosedAfterRestore)
        || !city.city()?.is_some_and(|city| city.is_closed())
    {
        return Ok(());
    }
    // API keys are used by programs, which must wait even if an operator has created the key.
    let is_operator = match actor {
        Actor::Account { .. } => {
            acting_account(city, actor)?.is_some_and(|account| account.operator.is_some())
        }
        Actor::Key { .. } | Actor::Anyone | Actor::System => false,
    };
    if command.is_needed_while_closed() || is_operator {
        Ok(())
    } else {
        Err(Rejection::CityClosed.into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::city::Operate;
    use crate::script::Script;
    use crate::{Cursor, Verdict};

    fn ask(script: &mut Script, who: Option<&str>, command: RestoreCommand) -> Verdict {
        let actor = match who {
            Some(who) => {
                let account_id = script.account_id(who);
                Actor::Account { account_id, session_id: None, epoch: 0 }
            }
            None => Actor::System,
        };
        script.propose(script.city.at, actor, Command::Restore(command)).verdict
    }

    #[test]
    fn restored_city_accepts_only_operators_until_it_is_opened() {
        let mut script = Script::new();
        script.run("10:00 signup alice\n10:00 signup bob");
        let kept = script.city.index;
        script.city.index = (1 << 32) - 1;
        let begin = || RestoreCommand::Begin { kept };
        assert_eq!(ask(&mut script, Some("op"), begin()), Verdict::No(Rejection::Forbidden));
        let index = (1 << 32) + 1;
        assert_eq!(ask(&mut script, None, begin()), Verdict::Yes { changed: true, index });
        assert_eq!(script.city.feed_trimmed, 1 << 32);
        assert!(Cursor::after_entry(kept).index < script.city.feed_trimmed);

        let told = script.line("10:05 signup carol");
        assert!(told.contains("CityClosed"), "{told}");
        let account_id = script.account_id("op");
        let by_operator = Actor::Account { account_id, session_id: None, epoch: 0 };
        let held = Command::Operate(Operate::HoldLevel);
        let held = script.propose(script.city.at, by_operator, held).verdict;
        assert!(matches!(held, Verdict::Yes { .. }), "{held:?}");

        let open = |script: &mut Script, who| ask(script, Some(who), RestoreCommand::Open);
        assert_eq!(open(&mut script, "alice"), Verdict::No(Rejection::Forbidden));
        assert!(matches!(open(&mut script, "op"), Verdict::Yes { changed: true, .. }));
        assert!(matches!(open(&mut script, "op"), Verdict::Yes { changed: false, .. }));
        let restored = script.city.city().unwrap().unwrap().restored.unwrap();
        assert_eq!(restored, LastRestore { kept, from: index, closed: false, at: restored.at });
        let told = script.line("10:06 signup carol");
        assert!(told.contains("yes"), "{told}");
    }

    #[test]
    fn erasure_repeated_after_a_restore_succeeds_even_with_open_orders() {
        let mut script = Script::new();
        script.run("10:00 open r1\n12:00 place o1 at r1 by alice: 2 ramen");
        let account_id = script.account_id("alice");
        let again = || RestoreCommand::EraseAgain { account_id };
        assert_eq!(ask(&mut script, Some("op"), again()), Verdict::No(Rejection::Forbidden));
        assert!(matches!(ask(&mut script, None, again()), Verdict::Yes { changed: true, .. }));
        assert!(matches!(ask(&mut script, None, again()), Verdict::Yes { changed: false, .. }));
        assert!(!script.city.account(account_id).unwrap().unwrap().is_anybody());
        let nobody = RestoreCommand::EraseAgain { account_id: AccountId([9; 16]) };
        assert_eq!(ask(&mut script, None, nobody), Verdict::No(Rejection::AccountUnknown));

        // Somebody must be able to open the city.
        let last = RestoreCommand::EraseAgain { account_id: script.account_id("op") };
        assert_eq!(ask(&mut script, None, last), Verdict::No(Rejection::LastOperator));
        script.run("13:00 role sue support");
        let sue = script.account_id("sue");
        let again = RestoreCommand::EraseAgain { account_id: sue };
        assert!(matches!(ask(&mut script, None, again), Verdict::Yes { changed: true, .. }));
        assert!(!script.city.roster().unwrap().unwrap().grants.contains_key(&sue));
    }
}
