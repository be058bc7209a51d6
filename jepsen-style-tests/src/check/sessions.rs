//! Checks I9: after a session is revoked, no node accepts its writes or renews it, and private
//! reads end within a second. Reuse of an old refresh token revokes its whole token family.

use super::ParsedHistory;
use super::operations::{Operation, OperationResult};
use super::verdict::{Example, Verdict};
use crate::evidence::Evidence;
use serde_json::Value;
use std::collections::BTreeMap;

/// Time in nanoseconds for which private reads may still succeed after the revocation.
const READS_END_NS: u64 = 1_000_000_000;
/// Time in nanoseconds for which a replaced refresh token gets the same successor again.
const GRACE_NS: u64 = 30_000_000_000;
/// Error code for a refresh token that was reused too late.
const REUSED: &str = "refresh_reused";

pub(super) fn verdict(case: &ParsedHistory<'_>) -> Verdict {
    let mut families: BTreeMap<&str, Vec<&Operation<'_>>> = BTreeMap::new();
    for one in &case.operations {
        if matches!(one.f(), "login" | "refresh" | "revoke" | "use") {
            families.entry(one.key().unwrap_or_default()).or_default().push(one);
        }
    }
    let (mut wrong, mut checked) = (Vec::new(), 0);
    let mut ends: BTreeMap<&str, Revocation> = BTreeMap::new();
    for (family, operations) in &families {
        checked += operations.len();
        reused(family, operations, &mut wrong);
        outdated(family, operations, &mut wrong);
        if let Some(end) =
            operations.iter().filter_map(|one| Revocation::of(one)).min_by_key(|end| end.t)
        {
            for one in operations {
                end.judge(family, one, &mut wrong);
            }
            ends.insert(family, end);
        }
    }
    for shown in case.evidence.iter().filter(|shown| shown.at_rest) {
        let Evidence::Sessions(sessions) = &shown.evidence else { continue };
        for (family, alive) in &sessions.families {
            checked += 1;
            let end = ends.get(family.as_str());
            if let Some(end) = end.filter(|end| *alive && end.t + READS_END_NS < shown.line.t) {
                let node = shown.node.unwrap_or_default();
                let what = format!("{family} is still alive at node {node}, and was {}", end.why);
                wrong.push(Example::at(what, [end.line, shown.line.i]));
            }
        }
    }
    Verdict::of(checked, wrong, "nobody logged in")
}

/// Moment from which a token family is revoked.
struct Revocation {
    why: &'static str,
    place: usize,
    t: u64,
    line: u64,
}

impl Revocation {
    fn of(one: &Operation<'_>) -> Option<Self> {
        let heard = one.heard?;
        let why = match (one.f(), one.outcome) {
            ("revoke", OperationResult::Ok) => "revoked",
            ("refresh", OperationResult::Rejected)
                if heard.err.as_deref().is_some_and(|why| why.starts_with(REUSED)) =>
            {
                "shown a refresh token again"
            }
            _ => return None,
        };
        Some(Self { why, place: one.done, t: heard.t, line: heard.i })
    }

    /// Reports a request that succeeded after the revocation.
    fn judge(&self, family: &str, one: &Operation<'_>, wrong: &mut Vec<Example>) {
        if !one.is_ok() || one.call < self.place {
            return;
        }
        let read = one.f() == "use" && one.asked.value["write"] != true;
        let late = match one.f() {
            "refresh" => true,
            "use" => !read || one.asked.t > self.t + READS_END_NS,
            // A new login creates another family. Revoking a revoked session changes nothing.
            _ => false,
        };
        if late {
            let since = (one.asked.t - self.t) / 1_000_000;
            let node = one.asked.node.map(|node| format!(" at node {node}")).unwrap_or_default();
            let what = format!(
                "{family} was {} and {since} ms later a {}{node} was accepted: {}",
                self.why,
                if read { "read" } else { one.f() },
                one.asked.value
            );
            wrong.push(Example::at(what, [self.line].into_iter().chain(one.lines())));
        }
    }
}

/// Checks reuse of a refresh token: within the grace period it returns the same pair of tokens,
/// afterwards never that pair, since a thief could then follow the owner unnoticed.
fn reused(family: &str, operations: &[&Operation<'_>], wrong: &mut Vec<Example>) {
    let mut first: BTreeMap<String, &Operation<'_>> = BTreeMap::new();
    for one in operations.iter().filter(|one| one.f() == "refresh" && one.is_ok()) {
        let shown = one.asked.value["token"].to_string();
        let Some(before) = first.get(shown.as_str()) else {
            first.insert(shown, one);
            continue;
        };
        let (Some(answered), asked) = (before.heard, one.asked) else { continue };
        let lines = || before.lines().chain(one.lines());
        let pair = |one: &Operation<'_>| one.answer().map_or(Value::Null, |v| v["token"].clone());
        let is_same = pair(before) == pair(one);
        if is_same && asked.t > answered.t + GRACE_NS {
            let ms = (asked.t - answered.t) / 1_000_000;
            let what = format!("{family}: the refresh token {shown} was good again after {ms} ms");
            wrong.push(Example::at(what, lines()));
        }
        // An attempt without an answer may have begun the grace period.
        let attempts = operations.iter().filter(|it| it.f() == "refresh");
        let began = attempts.filter(|it| it.asked.value == asked.value).map(|it| it.asked.t).min();
        let is_soon = one.heard.zip(began).is_some_and(|(heard, t)| heard.t < t + GRACE_NS);
        if !is_same && is_soon && one.call > before.done && newer(operations, before, one) {
            let what = format!("{family}: the refresh token {shown} gave two pairs");
            wrong.push(Example::at(what, lines()));
        }
    }
}

/// Checks that a refresh token and its other successors are refused once one successor was used.
fn outdated(family: &str, operations: &[&Operation<'_>], wrong: &mut Vec<Example>) {
    let done = Vec::from_iter(operations.iter().filter(|it| it.f() == "refresh" && it.is_ok()));
    let shown = |one: &Operation<'_>| one.asked.value["token"].clone();
    let source = |token: &Value| {
        done.iter().find(|it| it.answer().is_some_and(|v| v["token"] == *token)).map(|it| shown(it))
    };
    for used in &done {
        let Some(parent) = source(&shown(used)) else { continue };
        for one in done.iter().filter(|it| it.call > used.done && shown(it) != shown(used)) {
            if shown(one) == parent || source(&shown(one)).as_ref() == Some(&parent) {
                let (old, new) = (shown(one), shown(used));
                let what =
                    format!("{family}: the refresh token {old} was good after {new} was used");
                wrong.push(Example::at(what, used.lines().chain(one.lines())));
            }
        }
    }
}

/// Returns whether no client had tried to refresh the tokens of the answer `before` when the answer
/// `again` arrived. If so, both answers must contain the same tokens.
fn newer(operations: &[&Operation<'_>], before: &Operation<'_>, again: &Operation<'_>) -> bool {
    let pair = before.answer().map(|answer| answer["token"].clone());
    !operations.iter().any(|one| {
        one.f() == "refresh"
            && one.call < again.done
            && Some(&one.asked.value["token"]) == pair.as_ref()
    })
}
