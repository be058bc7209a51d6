//! End of a run of tests: those that were left out, skipped or have failed, and the counts.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Result, ensure};

use super::process::TestResult;
use super::{Test, groups};
use crate::skips::{self, Skip};

/// Prints the summary. Fails if a test has failed, or if CI does not expect a skip.
pub(super) fn report(
    results: &[(&Test, TestResult)],
    left_out: &[Test],
    took: Duration,
) -> Result<()> {
    eprintln!("\nxtask: the tests took {} s", took.as_secs());
    let (mut passed, mut failed, mut skipped) = (0, 0, Vec::new());
    for (test, result) in results {
        match result {
            TestResult::Passed => passed += 1,
            TestResult::Skipped(why) => {
                skipped.push(Skip { name: test.to_string(), why: why.clone() })
            }
            TestResult::Failed(why) => {
                failed += 1;
                eprintln!("failed: {test}: {why}");
            }
        }
    }
    let expected = skips::report(&skipped);
    name_left_out(left_out);
    // `.ci/run` adds up these lines.
    eprintln!("{passed} passed, {failed} failed, {} skipped", skipped.len());
    ensure!(failed == 0, "not all tests passed");
    expected
}

fn name_left_out(tests: &[Test]) {
    let mut slow = BTreeMap::<_, usize>::new();
    for group in tests.iter().filter_map(groups::slow) {
        *slow.entry(group).or_default() += 1;
    }
    if !slow.is_empty() {
        eprintln!("left out: the slow tests, which `cargo xtask test --slow` runs");
        slow.iter().for_each(|(group, count)| eprintln!("{count:5} {group}"));
    } else if !tests.is_empty() {
        eprintln!("left out: the quick tests, which `cargo xtask test` runs");
    }
}
