//! The work of CI, and the changes for which each part runs.

use crate::testing::groups;
use crate::testing::groups::Pattern::{self, Named, Program};
use When::{Always, Changed};

/// Builds the tests, and sets up the programs that slow ones need. Nothing runs if it fails.
pub(super) const BUILD: &[&str] = &["test", "--slow", "--no-run"];

/// Commands of xtask that every run begins with, one after the other.
pub(super) const FIRST: &[&[&str]] = &[&["check"], BUILD, &["test"], &["compat", "--built"]];

/// Decides what may run beside a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Lane {
    /// Keeps all cores busy and has timeouts, so only one runs at a time.
    Busy,
    /// Mostly waits.
    Light,
    /// Has long timeouts, and runs at low priority.
    Low,
    /// Has no timeouts, and gets the processor time that is left over.
    Idle,
    /// Measures time or rewrites files, so it runs before the other lanes begin.
    Alone,
}

/// Work of one row.
#[derive(Debug)]
pub(super) enum Work {
    /// A command of xtask.
    Command(Lane, &'static [&'static str]),
    /// Slow tests, each a job of its own. A test belongs to the first row that names it.
    Tests(&'static [Pattern]),
    /// The slow tests that no earlier row names.
    OtherTests,
}

/// Condition for running a row. A row whose condition does not hold waits for its turn in the
/// rotation.
#[derive(Debug)]
pub(super) enum When {
    Always,
    /// A changed file lies in one of these folders, which end with `/`, or has one of these names.
    Changed(&'static [&'static str]),
}

/// A row: the work, its condition, and the usual seconds of each of its jobs on two slow cores.
pub(super) struct Row(pub(super) Work, pub(super) When, pub(super) u64);

const fn command(lane: Lane, words: &'static [&'static str], when: When, seconds: u64) -> Row {
    Row(Work::Command(lane, words), when, seconds)
}

const fn tests(patterns: &'static [Pattern], when: When, seconds: u64) -> Row {
    Row(Work::Tests(patterns), when, seconds)
}

/// One power loss, one partition, the upgrade, the demo, a city's launch, an evening in WebKit.
const ESSENTIAL: &[Pattern] = &[
    Named("jepsen-style-tests", "acknowledged_orders_survive_power_losses"),
    Named("jepsen-style-tests", "registers_stay_linearizable_during_partitions"),
    Named("jepsen-style-tests", "cluster_is_upgraded_under_load"),
    Named("benches", "no_order_is_missing_after_leaders_are_killed"),
    Named("node", "site::launch::people_use_the_apps"),
    Named("node", "site::apps::in_webkit::people_use_the_apps"),
];

const REPLICATION: &[&str] = &[
    "raft/",
    "storage/",
    "jepsen-style-tests/",
    "archive/",
    "cluster-config/",
    "node/leader/",
    "node/src/backup/",
    "node/src/catch_up.rs",
    "node/src/peers.rs",
    "node/src/restoring.rs",
    "Cargo.lock",
];
const SERVERS: &[&str] = &["raft/", "node/src/admitting/", "node/src/growing/", "node/src/serve/"];
const SIMULATED: &[&str] = &["raft/", "storage/", "domain/", "jepsen-style-tests/", "Cargo.lock"];
const APPS: &[&str] = &["web/", "node/src/http/", "node/src/serve/", "node/src/setup/"];
const REQUESTS: &[&str] =
    &["domain/", "api/", "dispatch/", "node/derived/", "node/src/cold/", "node/src/http/"];
const OUTSIDE: &[&str] = &[
    "archive/",
    "papers/",
    "ops/",
    "api/",
    "node/payments/",
    "node/outbound/",
    "node/leader/",
    "node/src/cold/",
    "node/src/serve/",
    "node/src/certificates.rs",
    "xtask/src/peers.rs",
];
const PROXIED: &[&str] = &[
    "docs/operate/proxy.md",
    "api/src/caller.rs",
    "node/src/http/events/",
    "node/src/http/middleware/",
    "xtask/src/peers.rs",
];
const LOAD: &[&str] = &["benches/", "dispatch/", "directory/", "node/live/"];
const MAPS: &[&str] = &["city-map/", "roads/", "cli/"];
const MANIFESTS: &[&str] = &["Cargo.toml", "Cargo.lock"];

/// All work that follows [`FIRST`].
pub(super) const TABLE: &[Row] = &[
    command(Lane::Idle, &["lint"], Always, 600),
    command(Lane::Low, &["web", "--check", "sources"], Always, 300),
    command(Lane::Alone, &["web", "--check", "bundle"], Always, 30),
    tests(ESSENTIAL, Always, 60),
    tests(&[Program("benches", "dispatch")], Changed(&["dispatch/", "node/leader/", "raft/"]), 40),
    tests(&[Named("node", "three_machines")], Changed(SERVERS), 40),
    tests(groups::FAULTS, Changed(REPLICATION), 40),
    command(Lane::Idle, &["simulate", "--seeds", "40"], Changed(SIMULATED), 480),
    tests(groups::IN_A_BROWSER, Changed(APPS), 90),
    command(Lane::Busy, &["web", "--check", "stories"], Changed(&["web/"]), 480),
    command(Lane::Alone, &["web", "--check", "timed"], Changed(&["web/"]), 60),
    // These rebuild the gallery, as `sources` does, so they share its lane.
    command(Lane::Low, &["web", "--check", "webkit"], Changed(&["web/"]), 300),
    command(Lane::Low, &["web", "--check", "firefox"], Changed(&["web/"]), 300),
    tests(&[Named("node", "behind_proxy")], Changed(PROXIED), 10),
    tests(groups::WITH_PEERS, Changed(OUTSIDE), 10),
    tests(groups::SOAK, Changed(REQUESTS), 60),
    tests(groups::DEMOS_AND_BENCHMARKS, Changed(LOAD), 40),
    tests(groups::WITH_MAPS, Changed(MAPS), 5),
    command(Lane::Idle, &["build", "--check"], Changed(MANIFESTS), 300),
    Row(Work::OtherTests, Changed(&[]), 5),
];

/// Patterns of tests in the table. Each must name a test.
pub(super) fn patterns() -> impl Iterator<Item = &'static Pattern> {
    TABLE.iter().flat_map(|Row(work, ..)| match work {
        Work::Tests(patterns) => *patterns,
        Work::Command(..) | Work::OtherTests => &[],
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_subject_exists() {
        let root = crate::run::root().unwrap();
        for Row(_, when, _) in TABLE {
            let Changed(subjects) = when else { continue };
            for subject in *subjects {
                assert!(root.join(subject).exists(), "{subject} was moved");
            }
        }
    }
}
