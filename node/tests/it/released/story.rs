//! Creates a long list of commands of every kind, which are then stored in the log of a city. Most
//! are lines of a script (`domain::script`), and the others are in `unscripted`.
//!
//! The script also applies each command in memory, so that a line can refer to results of earlier
//! ones. [`CommandHistory::of`] starts with the state of the real city, so both are the same.

use super::unscripted;
use domain::account::OperatorRole;
use domain::role::{GrantRole, RoleCommand};
use domain::script::{MemoryCity, Script};
use domain::time::Timestamp;
use domain::{AccessCommand, Actor, Command, Verdict};
use storage::Reader;

/// Script with one command in each line. `#` begins a section.
const LINES: &str = include_str!("story.txt");

/// Line of the script that lets months pass, so that all deadlines are due.
const LATER: &str = "4400:00:00 due -";

/// The commands for the log and their expected results.
pub(super) struct CommandHistory {
    pub(super) entries: Vec<(Timestamp, Actor, Command)>,
    /// Expected result of each command.
    pub(super) verdicts: Vec<Verdict>,
    /// Index of the command in the middle of the list. The city makes a snapshot after it.
    pub(super) middle: usize,
    /// Time of the last command.
    pub(super) end: Timestamp,
}

impl CommandHistory {
    /// Creates the list of test commands of every kind, for a new city whose last log entry is
    /// `index`.
    pub(super) fn of(reader: &Reader, index: u64) -> Self {
        let view = reader.view();
        let city = view.city().unwrap().unwrap();
        let founder = view.account(city.founder).unwrap().unwrap();
        let mut script = Script::new();
        script.entries.clear();
        script.outcomes.clear();
        script.city = MemoryCity { index, at: founder.created_at, ..MemoryCity::default() };
        script.city.accounts.insert(founder.id, founder.clone());
        script.city.logins.insert(founder.login, founder.id);
        script.city.city = Some(city);
        script.city.notified = view.notified().unwrap();

        // The operator who sends all commands of the script.
        let (account_id, epoch) = (founder.id, founder.epoch);
        let actor = Actor::Account { account_id, session_id: None, epoch };
        let at = founder.created_at;
        let sign_up = script.sign_up_of("op");
        let grant = GrantRole {
            account_id: sign_up.account_id,
            role: OperatorRole::Operator,
            until: None,
            reason: "runs the city".to_owned(),
        };
        script.propose(at, Actor::Anyone, Command::SignUp(sign_up));
        let grant = AccessCommand::Role(RoleCommand::Grant(grant));
        script.propose(at, actor, Command::Access(Box::new(grant)));

        let lines: Vec<_> = LINES.lines().filter(|line| !line.starts_with('#')).collect();
        let mut middle = 0;
        for (number, line) in lines.iter().enumerate() {
            script.line(line);
            if number == lines.len() / 2 {
                middle = script.entries.len();
            }
        }
        unscripted::tell(&mut script);
        script.line(LATER);
        let verdicts = script.outcomes.into_iter().map(|outcome| outcome.verdict).collect();
        Self { entries: script.entries, verdicts, middle, end: script.city.at }
    }
}
