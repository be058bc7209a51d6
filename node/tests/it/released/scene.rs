//! Adds commands to the story and checks the answer to each. A command that was meant to reach a
//! rule, and is rejected before it, would guard nothing.

use domain::script::Script;
use domain::time::Timestamp;
use domain::{Actor, Command, Verdict};

/// Answer to a command that changes something. A rejection is expected by its name.
pub(super) const YES: &str = "yes";
/// Answer to a command that is accepted and changes nothing.
pub(super) const SAME: &str = "unchanged";

/// A script with a clock that stands still between the calls of [`Scene::wait`].
pub(super) struct Scene<'a> {
    pub(super) script: &'a mut Script,
    at: Timestamp,
}

impl<'a> Scene<'a> {
    pub(super) fn new(script: &'a mut Script) -> Self {
        Self { at: script.city.at, script }
    }

    pub(super) fn wait(&mut self, ms: i64) {
        self.at = self.at.plus_ms(ms);
    }

    /// Runs lines that begin with their time. The expected answer follows `=>`, and is [`YES`]
    /// otherwise. `#` begins a section.
    pub(super) fn play(&mut self, lines: &str) {
        for line in lines.lines().filter(|line| !line.starts_with('#')) {
            if line == "confirm" {
                self.at = self.script.city.at;
                super::decisions::confirm(self);
                continue;
            }
            let (line, expected) = line.split_once(" => ").unwrap_or((line, YES));
            self.script.line(line);
            self.check(line, expected);
        }
        self.at = self.script.city.at;
    }

    /// Runs script lines without a time. Each must change something.
    #[track_caller]
    pub(super) fn lines(&mut self, lines: &[&str]) {
        for line in lines {
            self.line(line, YES);
        }
    }

    /// Runs a script line without a time.
    #[track_caller]
    pub(super) fn line(&mut self, line: &str, expected: &str) {
        self.edited(line, expected, |_| ());
    }

    /// Runs a script line whose minutes and days count from the scene's time.
    #[track_caller]
    pub(super) fn line_now(&mut self, line: &str, expected: &str) {
        let minutes = self.at.ms_since(self.script.commands("0:00 logout - by op").0) / 60_000;
        let timed = format!("{}:{:02} {line}", minutes / 60, minutes % 60);
        let (actor, command) = self.script.commands(&timed).1.remove(0);
        self.script.propose(self.at, actor, command);
        self.check(line, expected);
    }

    /// Runs a script line without a time, after `edit` has set what scripts cannot express.
    #[track_caller]
    pub(super) fn edited(&mut self, line: &str, expected: &str, edit: impl Fn(&mut Command)) {
        for (actor, mut command) in self.script.commands(&format!("0:00 {line}")).1 {
            edit(&mut command);
            self.script.propose(self.at, actor, command);
            self.check(line, expected);
        }
    }

    /// Sends a command as `system`, `anyone` or the person with this name.
    #[track_caller]
    pub(super) fn send(&mut self, by: &str, command: Command, expected: &str) {
        // Any line will do: only its sender is used.
        let (actor, _) = self.script.commands(&format!("0:00 logout - by {by}")).1.remove(0);
        self.send_as(actor, command, expected);
    }

    #[track_caller]
    pub(super) fn send_as(&mut self, actor: Actor, command: Command, expected: &str) {
        let name = command.name();
        self.script.propose(self.at, actor, command);
        self.check(name, expected);
    }

    /// Runs a script line as the city's founder, who has no name in the script.
    pub(super) fn as_founder(&mut self, line: &str) {
        let account_id = self.script.city.city.as_ref().unwrap().founder;
        let epoch = self.script.city.accounts[&account_id].epoch;
        let founder = Actor::Account { account_id, session_id: None, epoch };
        let (_, command) = self.script.commands(&format!("0:00 {line}")).1.remove(0);
        self.script.propose(self.at, founder, command);
        self.check(line, YES);
    }

    /// Fires the deadlines that are due.
    pub(super) fn fire_deadlines(&mut self) {
        let due = self.script.city.deadlines.iter().take_while(|it| it.due_at <= self.at);
        for deadline in due.copied().collect::<Vec<_>>() {
            self.script.propose(self.at, Actor::System, Command::FireDeadline(deadline));
        }
    }

    #[track_caller]
    fn check(&self, what: &str, expected: &str) {
        let found = match &self.script.outcomes.last().unwrap().verdict {
            Verdict::Yes { changed: true, .. } => YES.to_owned(),
            Verdict::Yes { changed: false, .. } => SAME.to_owned(),
            Verdict::No(why) => format!("{why:?}"),
        };
        assert!(found.starts_with(expected), "{what} => {found}, expected {expected}");
    }
}
