//! End of a run of tests: those that were left out, skipped or have failed, and the counts.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Result, ensure};

use super::process::TestResult;
use super::schedule::EndedTest;
use super::{Test, groups};
use crate::skips::{self, Skip};

/// Processor time that a quick test should not exceed. It fails no test, since machines differ.
const BUDGET: Duration = Duration::from_secs(10);

/// Prints the summary. Fails if a test has failed, or if CI does not expect a skip.
pub(super) fn report(results: &[EndedTest<'_>], left_out: &[Test], took: Duration) -> Result<()> {
    let used = results.iter().map(|it| it.processor_time).sum::<Duration>().as_secs();
    eprintln!("\nxtask: the tests took {} s, and {used} s of processor time", took.as_secs());
    over_budget(results).iter().for_each(|line| eprintln!("{line}"));
    let (mut passed, mut failed, mut skipped) = (0, 0, Vec::new());
    for EndedTest { test, result, .. } in results {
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

/// Names the quick tests that have used more than [`BUDGET`], the most expensive first.
fn over_budget(results: &[EndedTest<'_>]) -> Vec<String> {
    let is_over =
        |it: &&EndedTest<'_>| it.processor_time > BUDGET && groups::slow(it.test).is_none();
    let mut over = Vec::from_iter(results.iter().filter(is_over));
    over.sort_by_key(|it| std::cmp::Reverse(it.processor_time));
    let line = |it: &&EndedTest<'_>| {
        let (budget, used) = (BUDGET.as_secs(), it.processor_time.as_secs_f64());
        format!("over the budget of {budget} s of processor time: {used:.1} s, {}", it.test)
    };
    over.iter().map(line).collect()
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_quick_tests_beyond_the_budget_are_named() {
        let tests =
            ["cheap", "dear", "people_use_the_apps"].map(|it| Test::sample("node", "test", it));
        let ended = tests.iter().zip([10, 11, 99]).map(|(test, seconds)| EndedTest {
            test,
            result: TestResult::Passed,
            processor_time: Duration::from_secs(seconds),
        });
        let expected = "over the budget of 10 s of processor time: 11.0 s, node::it dear";
        assert_eq!(over_budget(&Vec::from_iter(ended)), [expected]);
    }
}
