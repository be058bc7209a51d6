//! Checks that replicas are equal: the same log up to the same index gives the same audit chain.

use super::ParsedHistory;
use super::verdict::{Example, Verdict};
use crate::evidence::{Evidence, NodeProgress};
use std::collections::BTreeMap;
use std::fmt;

/// Part of the last words of a node that has stopped because its state is not that of the others.
const DIVERGED: &str = "it differs from the nodes";

/// A violated invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Violation {
    /// Fewer than two replicas to compare.
    Alone,
    /// A replica has applied another number of entries than the first.
    Apart { node: u64, applied: u64, first: u64 },
    /// Replicas at the same index have different audit chains.
    Forked { node: u64, applied: u64 },
    /// A replica did not return the newest hash of its audit chain.
    Headless { node: u64 },
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Alone => write!(f, "there is nothing to compare"),
            Self::Apart { node, applied, first } => {
                write!(f, "node {node} stands at {applied}, the first at {first}")
            }
            Self::Forked { node, applied } => {
                write!(f, "node {node} has another history up to {applied}")
            }
            Self::Headless { node } => write!(f, "node {node} has no audit head"),
        }
    }
}

/// Compares any two nodes that were read at the same index, and all nodes at the end.
pub(super) fn verdict(case: &ParsedHistory<'_>) -> Verdict {
    let mut at: BTreeMap<u64, (u64, &NodeProgress)> = BTreeMap::new();
    let mut last: BTreeMap<u64, &NodeProgress> = BTreeMap::new();
    let (mut wrong, mut checked) = (diverged_by_damaged_log(case), 0);
    for shown in &case.evidence {
        let (Some(node), Evidence::Sight(sight)) = (shown.node, &shown.evidence) else { continue };
        checked += 1;
        // Nodes that have left the cluster were read before the end.
        if shown.at_rest {
            last.insert(node, sight);
        }
        let (first, other) = *at.entry(sight.applied).or_insert((node, sight));
        if differ(&sight.audit_head, &other.audit_head)
            || differ(&sight.state_hash, &other.state_hash)
        {
            let applied = sight.applied;
            wrong.push(Example::new(format!(
                "nodes {first} and {node} are not equal at {applied}: audit heads {} and {}, \
                 states {} and {}",
                hash(&other.audit_head),
                hash(&sight.audit_head),
                hash(&other.state_hash),
                hash(&sight.state_hash),
            )));
        }
    }
    let hashless = last.iter().find(|(_, sight)| sight.state_hash.is_none());
    let hashless = hashless.map(|(node, _)| format!("node {node} showed no hash over its state"));
    if !last.is_empty() {
        let last: Vec<_> = last.into_iter().map(|(node, sight)| (node, sight.clone())).collect();
        wrong.extend(check(&last).into_iter().map(Example::new));
    }
    // Equal audit chains do not prove equal states, so without state hashes the result is not
    // checked.
    match hashless {
        Some(hashless) if wrong.is_empty() => Verdict::not_checked(&hashless),
        Some(_) | None => Verdict::of(checked, wrong, "no node showed how far it is"),
    }
}

/// Lists the nodes that applied a damaged log, although they must refuse to start with it. They are
/// replaced before the end, so no comparison would show them.
fn diverged_by_damaged_log(case: &ParsedHistory<'_>) -> Vec<Example> {
    let damaged = case.spans.iter().filter(|span| case.lines[span.began].value["store"] == "Wal");
    let nodes = damaged.filter_map(|span| span.observed["nodes"].as_object()).flatten();
    let diverged = nodes.filter_map(|(node, seen)| {
        let words = seen["last_words"].as_str().filter(|it| it.contains(DIVERGED))?;
        Some(Example::new(format!("node {node} has applied a damaged log: {words}")))
    });
    diverged.collect()
}

/// Returns whether both hashes are known and different.
fn differ(one: &Option<String>, other: &Option<String>) -> bool {
    one.is_some() && other.is_some() && one != other
}

fn hash(hash: &Option<String>) -> &str {
    hash.as_deref().unwrap_or("unknown")
}

/// Compares nodes while no requests are sent.
pub fn check(sights: &[(u64, NodeProgress)]) -> Vec<Violation> {
    let [(_, first), others @ ..] = sights else { return vec![Violation::Alone] };
    if others.is_empty() {
        return vec![Violation::Alone];
    }
    let state_hash = sights.iter().find_map(|(_, sight)| sight.state_hash.clone());
    let mut violations = Vec::new();
    for (node, sight) in sights {
        let (node, applied) = (*node, sight.applied);
        if sight.audit_head.is_none() {
            violations.push(Violation::Headless { node });
        } else if applied != first.applied {
            violations.push(Violation::Apart { node, applied, first: first.applied });
        } else if sight.audit_head != first.audit_head || differ(&sight.state_hash, &state_hash) {
            violations.push(Violation::Forked { node, applied });
        }
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::judge;
    use crate::check::testing::history;
    use crate::check::verdict::Invariant;
    use crate::history::History;

    fn sight(node: u64, applied: u64, head: &str) -> (u64, NodeProgress) {
        let audit_head = (!head.is_empty()).then(|| head.to_owned());
        (node, NodeProgress { applied, audit_head, ..NodeProgress::default() })
    }

    #[test]
    fn each_difference_between_replicas_is_reported() {
        let equal = [sight(1, 9, "aa"), sight(2, 9, "aa"), sight(4, 9, "aa")];
        assert_eq!(check(&equal), []);
        let unequal = [sight(1, 9, "aa"), sight(2, 9, "bb"), sight(3, 8, "aa"), sight(4, 9, "")];
        let expected = [
            Violation::Forked { node: 2, applied: 9 },
            Violation::Apart { node: 3, applied: 8, first: 9 },
            Violation::Headless { node: 4 },
        ];
        assert_eq!(check(&unequal), expected);
        assert_eq!(check(&equal[..1]), [Violation::Alone]);
    }

    #[test]
    fn node_that_applies_a_damaged_log_is_reported_although_it_was_replaced() {
        let is_reported = |words: &str| {
            let seen =
                format!(r#"{{"observed": {{"nodes": {{"2": {{"last_words": "{words}"}}}}}}}}"#);
            let begin = r#"0ms begin corrupt {"fault": 1, "nodes": [2], "store": "Wal"}"#;
            let text = format!("{begin}\n4000ms end corrupt {{\"fault\": 1}} {seen}");
            let findings = judge(&history(&text));
            let found = findings.iter().find(|one| one.invariant == Invariant::I12).unwrap();
            matches!(found.verdict, Verdict::Invalid { .. })
        };
        assert!(is_reported("this node has stopped: it differs from the nodes [1, 3] in entry 9"));
        assert!(!is_reported("the Raft log has lost data that this node had confirmed"));
    }

    #[test]
    fn replicas_without_state_hash_are_not_checked() {
        let rest = |hashes: &[&str]| {
            let sight = |node: usize| {
                let hash = hashes[node - 1];
                format!(r#"reader@{node} info sight - {{"applied": 9, "audit_head": "aa"{hash}}}"#)
            };
            let sights = Vec::from_iter((1..=hashes.len()).map(sight));
            history(&format!("phase evidence\n{}", sights.join("\n")))
        };
        let verdict = |history: &History| {
            let findings = judge(history);
            findings.into_iter().find(|one| one.invariant == Invariant::I12).unwrap().verdict
        };
        let (one, other) = (r#", "state_hash": "f1""#, r#", "state_hash": "f2""#);
        assert_eq!(verdict(&rest(&[one, one])), Verdict::Valid { checked: 2 });
        assert!(matches!(verdict(&rest(&[one, other])), Verdict::Invalid { .. }));
        assert!(matches!(verdict(&rest(&["", ""])), Verdict::NotChecked { .. }));
        assert!(matches!(verdict(&rest(&["", one, one])), Verdict::NotChecked { .. }));
        assert!(matches!(verdict(&rest(&["", one, other])), Verdict::Invalid { .. }));
    }
}
