//! Records in the audit chain that an operator searched for people.

use super::OperatorRole;
use crate::authority::require_operator;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::AccountId;
use crate::limits::PEOPLE_FOUND;
use crate::outcome::{Changes, Outcome, Stop};
use crate::sealed::Digest;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Records which people a search by contact or name found, before the operator sees them. Allowed
/// for operators of every role. Changes nothing else.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindPeople {
    /// Keyed hash of the search text. The log contains neither contacts nor names.
    pub asked: Digest,
    /// Accounts found, in the order of their ids.
    pub found: Vec<AccountId>,
}

impl FindPeople {
    /// Ids of the accounts found, separated by spaces. The hash of the search text if there are
    /// none.
    pub fn subject(&self) -> String {
        if self.found.is_empty() {
            return format!("{:?}", self.asked);
        }
        self.found.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
    }
}

pub(crate) fn find_people(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: &FindPeople,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Auditor)?;
    field::length("/found", command.found.len(), 0..=PEOPLE_FOUND)?;
    Ok(Changes::new(stamp).yes())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::Script;
    use crate::{AccessCommand, Command, Level, Verdict};

    fn wish(found: Vec<AccountId>) -> Command {
        let wish = FindPeople { asked: Digest([7; 32]), found };
        Command::Access(Box::new(AccessCommand::Find(wish)))
    }

    #[test]
    fn only_operators_of_any_role_can_search_for_people() {
        let mut script = Script::new();
        script.run("10:00 role sue support\n10:00 role kim auditor\n10:00 signup alice");
        let alice = script.account_id("alice");
        let mut says_yes = |who: &str, found: Vec<AccountId>| {
            let account_id = script.account_id(who);
            let actor = Actor::Account { account_id, session_id: None, epoch: 0 };
            let outcome = script.propose(script.city.at, actor, wish(found));
            assert!(outcome.writes.is_empty() && outcome.events.is_empty(), "{outcome:?}");
            matches!(outcome.verdict, Verdict::Yes { changed: true, .. })
        };
        for who in ["op", "sue", "kim"] {
            assert!(says_yes(who, vec![alice]), "{who}");
        }
        assert!(!says_yes("alice", vec![alice]), "not even for herself");
        assert!(says_yes("op", vec![]), "that nobody was found is an entry, too");
        assert!(!says_yes("op", vec![alice; PEOPLE_FOUND + 1]));
    }

    #[test]
    fn audit_subject_of_a_search_lists_the_accounts_found() {
        let people = [AccountId([1; 16]), AccountId([2; 16])];
        let shown = wish(people.to_vec()).subject().unwrap();
        assert_eq!(shown, format!("{} {}", people[0], people[1]));
        assert_eq!(wish(vec![people[0]]).subject(), Some(people[0].to_string()));
        assert_eq!(wish(vec![]).subject(), Some(format!("{:?}", Digest([7; 32]))));
        assert_eq!((wish(vec![]).name(), wish(vec![]).since()), ("find_people", Level::TWO));
    }
}
