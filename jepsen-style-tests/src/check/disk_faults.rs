//! Checks I15: a node whose disk is full, failing or corrupt acknowledges no writes during the
//! fault. I1 checks that the fault loses no data.

use super::faults::FaultSpan;
use super::verdict::{Example, Verdict};
use super::{ParsedHistory, is_read};

/// Names of disk faults.
const BROKEN: [&str; 3] = ["disk_full", "eio", DAMAGED];
const DAMAGED: &str = "corrupt";
/// Time in nanoseconds after which a disk fault is assumed to be effective. A node notices it only
/// at the next write.
const STRUCK_AFTER_NS: u64 = 2_000_000_000;

pub(super) fn verdict(case: &ParsedHistory<'_>) -> Verdict {
    let broken: Vec<&FaultSpan<'_>> =
        case.spans.iter().filter(|span| BROKEN.contains(&span.name)).collect();
    let (mut wrong, mut tried) = (Vec::new(), 0);
    for span in &broken {
        let struck = span.from + STRUCK_AFTER_NS;
        // Corrupt files remain until the node is replaced.
        let until = if span.name == DAMAGED { span.to } else { span.lasted };
        let meanwhile = case.operations.iter().filter(|one| {
            let there = one.asked.node.is_some_and(|node| span.note.nodes.contains(&node));
            there && (struck..=until).contains(&one.asked.t) && !is_read(one.asked)
        });
        for one in meanwhile {
            tried += 1;
            if !one.is_ok() || one.heard.is_none_or(|line| line.t > until) {
                continue;
            }
            let node = one.asked.node.unwrap_or_default();
            let ms = (one.asked.t - span.from) / 1_000_000;
            let what = format!(
                "node {node} acknowledged a {} {ms} ms after the fault {}, {}",
                one.f(),
                span.note.fault,
                span.name
            );
            let begin = case.lines[span.began].i;
            wrong.push(Example::at(what, [begin].into_iter().chain(one.lines())));
        }
    }
    let nothing = match broken.len() {
        0 => "no disk was broken",
        _ => "nobody asked a node with a broken disk to change anything",
    };
    Verdict::of(tried, wrong, nothing)
}

#[cfg(test)]
mod tests {
    use crate::check::judge;
    use crate::check::testing::history;
    use crate::check::verdict::{Invariant, Verdict};

    fn verdict(text: &str) -> Verdict {
        let findings = judge(&history(text));
        findings.into_iter().find(|one| one.invariant == Invariant::I15).unwrap().verdict
    }

    #[test]
    fn disk_fault_is_not_checked_if_the_faulty_node_received_no_write() {
        let unasked = r#"
            0ms    begin eio {"fault": 1, "nodes": [2]}
            2500ms 1@1 invoke write x 1
            2510ms 1@1 ok write x 1
            2600ms 2@2 invoke read x
            2610ms 2@2 ok read x 1
            4000ms end eio {"fault": 1} {"observed": {"calls": 3}}
        "#;
        assert!(matches!(verdict(unasked), Verdict::NotChecked { .. }));
        let asked = r#"
            0ms    begin eio {"fault": 1, "nodes": [2]}
            2500ms 1@2 invoke write x 1
            2510ms 1@2 rejected write x 1
            4000ms end eio {"fault": 1} {"observed": {"calls": 3}}
        "#;
        assert_eq!(verdict(asked), Verdict::Valid { checked: 1 });
        let agreed = asked.replace("rejected", "ok");
        assert!(matches!(verdict(&agreed), Verdict::Invalid { total: 1, .. }));
        // A node that restarted on a working disk may acknowledge writes before the fault has
        // ended.
        let mended = agreed.replace(
            "2500ms",
            "2200ms 2@2 invoke write x 2\n2300ms 2@2 rejected write x 2\n\
             2400ms mending eio {\"fault\": 1}\n2500ms",
        );
        assert_eq!(verdict(&mended), Verdict::Valid { checked: 1 });
    }
}
