//! Generates a valid command line for each command from clap's command tree.
//!
//! `cli/tests/credentials.rs` runs them, so that new commands are tested automatically. Each text
//! argument is the address of a server outside the city, which must not receive a password or
//! token.

use crate::CommandLine;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, ArgAction, Command, CommandFactory, Error};
use expect_test::expect_file;
use std::collections::{BTreeMap, BTreeSet};

/// Values that are tried for each argument, in this order. `STRANGER` is a placeholder for a
/// `host:port`.
const SAMPLES: [&str; 20] = [
    "http://STRANGER/",
    "STRANGER",
    "STRANGER.ndjson",
    "1",
    "3600",
    "7.0",
    "1d",
    "2027-01-01T00:00:00Z",
    "2027-01-01",
    "10:00-14:00",
    "0:1",
    "ramen=12",
    "43.5,-5.9",
    "43.1,-5.9,43.5,-5.1",
    "UTC",
    "next_reset",
    "platform",
    "res_00000000000000000000000000",
    "run_00000000000000000000000000",
    "0000000000000000000000000000000000000000000000000000000000000000",
];

/// A command line that is being generated: one command with all compatible arguments.
struct Lines {
    /// Names of the command and of its parents.
    path: Vec<String>,
    args: Vec<Arg>,
    /// Index in `SAMPLES` of the value to try for each argument, keyed by the argument's name in
    /// the parser's error messages.
    samples: BTreeMap<String, usize>,
    left_out: BTreeSet<String>,
    /// Value to try for each argument, as suggested by an error message of the parser. `None` if
    /// that value was rejected too.
    words: BTreeMap<String, Option<String>>,
}

impl Lines {
    fn solve(mut self) -> String {
        for _ in 0..1_000 {
            let line = self.line();
            let words = std::iter::once("fdctl").chain(line.iter().map(String::as_str));
            match CommandLine::command().try_get_matches_from(words) {
                Ok(_) => return line.join(" "),
                Err(error) => self.learn(&line, &error),
            }
        }
        panic!("no command line for {:?}: add what it takes to SAMPLES", self.path);
    }

    fn line(&self) -> Vec<String> {
        let mut line = self.path.clone();
        let used = self.args.iter().filter(|arg| !self.left_out.contains(&arg.to_string()));
        let (positional, named): (Vec<_>, Vec<_>) = used.partition(|arg| arg.is_positional());
        for arg in named.into_iter().chain(positional) {
            let long = arg.get_long().map(|long| format!("--{long}"));
            let value = takes_value(arg).then(|| self.value(arg));
            line.push(match (long, value) {
                (Some(long), Some(value)) => format!("{long}={value}"),
                (long, value) => long.or(value).expect("an argument has a name or a value"),
            });
        }
        line
    }

    fn value(&self, arg: &Arg) -> String {
        let name = arg.to_string();
        if let Some(Some(word)) = self.words.get(&name) {
            return word.clone();
        }
        let listed = arg.get_possible_values();
        match listed.first() {
            Some(word) => word.get_name().to_owned(),
            None => SAMPLES[self.samples.get(&name).copied().unwrap_or(0)].to_owned(),
        }
    }

    fn learn(&mut self, line: &[String], error: &Error) {
        let Some(ContextValue::String(name)) = error.get(ContextKind::InvalidArg) else {
            panic!("{line:?}: {error}");
        };
        let name = name.clone();
        if error.kind() == ErrorKind::ArgumentConflict {
            self.left_out.insert(name);
            return;
        }
        // Reads the first suggestion of "it takes `a`, `b`".
        let text = error.to_string();
        let listed = text.split_once("it takes ").and_then(|(_, words)| words.split('`').nth(1));
        let kind = text.split_once("an id of this kind starts with ");
        let kind = kind.and_then(|(_, kind)| kind.split_whitespace().next());
        let word = listed.map(str::to_owned).or(kind.map(|kind| format!("{kind}{:026}", 0)));
        match self.words.get_mut(&name) {
            None if word.is_some() => {
                self.words.insert(name, word);
                return;
            }
            Some(refused) => *refused = None,
            None => {}
        }
        let next = self.samples.entry(name.clone()).or_default();
        *next += 1;
        assert!(*next < SAMPLES.len(), "{line:?}: add what {name} takes to SAMPLES: {error}");
    }
}

fn is_help(arg: &Arg) -> bool {
    matches!(arg.get_id().as_str(), "help" | "version")
}

fn takes_value(arg: &Arg) -> bool {
    matches!(arg.get_action(), ArgAction::Set | ArgAction::Append)
}

fn lines(command: &Command, above: &[String], found: &mut Vec<String>) {
    for below in command.get_subcommands().filter(|below| below.get_name() != "help") {
        let path = [above, &[below.get_name().to_owned()]].concat();
        lines(below, &path, found);
        if !below.has_subcommands() {
            let own = |arg: &&Arg| !arg.is_global_set() && !is_help(arg);
            let args = below.get_arguments().filter(own).cloned().collect();
            let (samples, left_out, words) = Default::default();
            found.push(Lines { path, args, samples, left_out, words }.solve());
        }
    }
}

/// Compares the command lines with the stored file. `UPDATE_EXPECT=1` updates it after a command
/// was added or changed.
#[test]
fn stored_command_lines_cover_every_command() {
    let (mut line, mut found) = (CommandLine::command(), Vec::new());
    // Error messages use the argument names that clap sets in `build`.
    line.build();
    lines(&line, &[], &mut found);
    expect_file!["../tests/every-command.txt"].assert_eq(&(found.join("\n") + "\n"));
}

/// clap hides a global argument if a command has an argument with the same id. In
/// `webhook add URL`, for example, the password would then be sent to that URL.
#[test]
fn command_arguments_do_not_hide_global_ones() {
    fn look(command: &Command, above: &str, global: &[clap::Id]) {
        let name = format!("{above} {}", command.get_name());
        for arg in command.get_arguments().filter(|arg| !arg.is_global_set()) {
            let id = arg.get_id();
            assert!(!global.contains(id), "{name}: {id} is the id of a global argument");
        }
        command.get_subcommands().for_each(|below| look(below, &name, global));
    }
    let line = CommandLine::command();
    let global = line.get_arguments().filter(|arg| arg.is_global_set());
    let global: Vec<_> = global.map(|arg| arg.get_id().clone()).collect();
    assert_eq!(global.len(), 6, "{global:?}");
    look(&line, "", &global);
}

#[test]
fn help_shows_one_word_for_adding_and_one_for_removing() {
    const REPLACED: [&str; 9] =
        ["drop", "revoke", "disable", "take", "lift", "unban", "delete", "grant", "impose"];
    let line = CommandLine::command();
    for group in line.get_subcommands() {
        let shown = group.get_subcommands().filter(|command| !command.is_hide_set());
        let shown: Vec<_> =
            shown.flat_map(|it| it.get_visible_aliases().chain([it.get_name()])).collect();
        let name = group.get_name();
        assert!(!shown.iter().any(|word| REPLACED.contains(word)), "{name}: {shown:?}");
        assert_eq!(shown.contains(&"add"), shown.contains(&"remove"), "{name}: {shown:?}");
        assert!(!shown.contains(&"ban"), "bans have their own group, not {name}");
    }
}

#[test]
fn former_names_of_commands_still_select_them() {
    let line = CommandLine::command();
    for (group, former, name) in [
        ("key", "make", "add"),
        ("key", "revoke", "remove"),
        ("role", "grant", "add"),
        ("role", "take", "remove"),
        ("ban", "impose", "add"),
        ("ban", "lift", "remove"),
        ("webhook", "make", "add"),
        ("webhook", "drop", "remove"),
        ("coupon", "put", "add"),
        ("coupon", "disable", "remove"),
        ("fraud", "cases", "list"),
    ] {
        let found = line.find_subcommand(group).and_then(|group| group.find_subcommand(former));
        assert_eq!(found.map(Command::get_name), Some(name), "{group} {former}");
    }
}
