//! Checks the subjects of new commits: `area: what`, in the imperative, short, without a full stop.

use crate::run;

/// Last commit that is not checked. Published history cannot be corrected, so move this forward if
/// a bad subject was published.
const LAST_UNCHECKED: &str = "a9e035859cd3a2b812f46e4e919a6db3727fbf57";
const SUBJECT_CHARS: usize = 72;

/// Beginnings of subjects that git writes itself.
const WRITTEN_BY_GIT: &[&str] = &["Revert \"", "Reapply \"", "fixup! ", "squash! ", "amend! "];
/// First words that show that a subject is a description and not an imperative.
const NOT_VERBS: &[&str] = &["a", "an", "the", "new", "more", "no", "some", "wip"];
/// Imperatives that end like a past tense, a gerund or a third person.
const IRREGULAR_VERBS: &[&str] =
    &["alias", "bias", "bring", "embed", "focus", "ping", "ring", "shed", "shred", "string"];

pub(crate) fn check() -> Vec<String> {
    violations(&log_after(LAST_UNCHECKED))
}

/// Lists hash and subject of the commits after this one, without merges. Empty if the history does
/// not contain it, as in a shallow clone or a tree without git.
fn log_after(commit: &str) -> String {
    let range = format!("{commit}..HEAD");
    let log = ["log", "--no-merges", "--no-show-signature", "--format=%h %s", &range];
    run::output("git", &["merge-base", "--is-ancestor", commit, "HEAD"])
        .and_then(|_| run::output("git", &log))
        .unwrap_or_default()
}

fn violations(log: &str) -> Vec<String> {
    let violation = |line: &str| {
        let (hash, subject) = line.split_once(' ')?;
        problem(subject).map(|problem| format!("{hash} \"{subject}\": {problem}"))
    };
    log.lines().filter_map(violation).collect()
}

/// Returns the advice for a subject that breaks a rule. `None` for a good one.
fn problem(subject: &str) -> Option<String> {
    if WRITTEN_BY_GIT.iter().any(|start| subject.starts_with(start)) {
        return None;
    }
    let is_area = |area: &str| !area.is_empty() && !area.contains(' ');
    let parts = subject.split_once(": ").filter(|(areas, _)| areas.split(", ").all(is_area));
    let Some((_, what)) = parts else {
        return Some("begin with the crate or folder, as in `raft: close the log`".to_owned());
    };
    let length = subject.chars().count();
    let verb = what.split([' ', ',']).next().unwrap_or_default();
    if length > SUBJECT_CHARS {
        Some(format!("{length} characters, at most {SUBJECT_CHARS}"))
    } else if subject.ends_with('.') {
        Some("leave out the full stop".to_owned())
    } else if may_be_imperative(verb) {
        None
    } else {
        Some(format!("begin with an imperative in lower case, such as `add`, not `{verb}`"))
    }
}

/// Judges by the form of the word alone, so many nouns pass.
fn may_be_imperative(word: &str) -> bool {
    let is_inflected = word.ends_with("ing")
        || (word.ends_with("ed") && !word.ends_with("eed"))
        || (word.ends_with('s') && !word.ends_with("ss"));
    word.starts_with(|first: char| first.is_ascii_lowercase())
        && !NOT_VERBS.contains(&word)
        && (!is_inflected || IRREGULAR_VERBS.contains(&word))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn imperative_commit_subjects_and_those_generated_by_git_are_allowed() {
        let longest = format!("raft: add {}", "é".repeat(62));
        for subject in [
            "raft: release the data folder at a stop",
            "node/vault, city-map: embed the keys",
            "search: speed up suggestions",
            "api: pass the limit on",
            "Revert \"node: added a route.\"",
            &longest,
        ] {
            assert_eq!(problem(subject), None, "{subject}");
        }
    }

    #[test]
    fn subject_that_breaks_a_rule_gets_advice() {
        let too_long = format!("raft: add {}", "x".repeat(63));
        for (subject, advice) in [
            ("add a route", "begin with the crate"),
            ("what was wrong: add a route", "begin with the crate"),
            (too_long.as_str(), "73 characters"),
            ("node: add a route.", "full stop"),
            ("node: added a route", "not `added`"),
            ("node: adds a route", "not `adds`"),
            ("node: adding a route", "not `adding`"),
            ("node: Add a route", "not `Add`"),
            ("node: a route", "not `a`"),
        ] {
            let problem = problem(subject).unwrap_or_default();
            assert!(problem.contains(advice), "{subject}: {problem}");
        }
    }

    #[test]
    fn report_of_a_bad_subject_includes_the_commit_hash() {
        let found = violations("1111111 node: add a route\n2222222 node: add a test.\n");
        assert_eq!(found, ["2222222 \"node: add a test.\": leave out the full stop"]);
    }

    #[test]
    fn no_commits_are_checked_if_the_history_lacks_the_starting_commit() {
        assert_eq!(log_after(&"1".repeat(40)), "");
    }
}
