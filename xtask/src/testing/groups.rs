//! Decides which tests are slow, and which run one at a time. A test that is not named here is
//! quick.

use anyhow::{Result, ensure};

use super::Test;
use Pattern::{Named, Program};

/// Selects some tests of a package.
#[derive(Debug)]
pub(crate) enum Pattern {
    /// Package, and one of its programs of integration tests.
    Program(&'static str, &'static str),
    /// Package, and a test function, a module or a path of them, at any depth.
    Named(&'static str, &'static str),
}

impl Pattern {
    fn matches(&self, test: &Test) -> bool {
        let target = &test.target;
        match *self {
            Program(package, name) => {
                target.package == package && target.kind == "test" && target.name == name
            }
            Named(package, name) => {
                target.package == package
                    && format!("::{}::", test.name).contains(&format!("::{name}::"))
            }
        }
    }
}

const PROCESSES: Pattern = Program("jepsen-style-tests", "it");
const DEMOS: Pattern = Program("benches", "demo");
const BENCHMARKS: Pattern = Program("benches", "benchmarks");
const BROWSER: Pattern = Named("node", "people_use_the_apps");

/// Tests that keep all cores busy. `.config/nextest.toml` names the same.
const ONE_AT_A_TIME: &[Pattern] = &[PROCESSES, DEMOS, BENCHMARKS, BROWSER];

pub(crate) const FAULTS: &[Pattern] = &[
    PROCESSES,
    Program("benches", "dispatch"),
    Named("jepsen-style-tests", "volume"),
    Named("jepsen-style-tests", "cpu"),
    Named("node", "three_machines"),
];
pub(crate) const DEMOS_AND_BENCHMARKS: &[Pattern] = &[DEMOS, BENCHMARKS];
pub(crate) const IN_A_BROWSER: &[Pattern] = &[BROWSER];
pub(crate) const SOAK: &[Pattern] = &[
    Named("node", "router_fuzz"),
    Named("node", "evenings"),
    Named("node", "mornings"),
    Named("node", "years"),
    Named("node", "with_a_recovery_file"),
    Named("node", "nothing_of_any_command_is_readable_in_node_backup_or_cold_storage_without_keys"),
];
pub(crate) const WITH_PEERS: &[Pattern] = &[
    Program("archive", "s3"),
    Named("papers", "counterparts"),
    Named("node", "counterparts"),
    Named("node", "behind_proxy"),
    Named("node", "alert_rules_pass_their_own_tests"),
    Named("node", "events_deleted_before_publishing_are_reported_to_the_broker"),
    Named("node", "nats_stream_contains_the_same_events_as_the_feed_after_failures"),
    Named("node", "nats_stream_that_deletes_events_after_reading_is_rejected"),
    Named("node", "one_time_code_is_sent_by_mail"),
    Named("node", "owners_of_webhooks_get_the_events_that_they_may_see"),
    Named("node", "promtool_accepts_the_metrics"),
    Named("node", "stripe_payment_is_captured_refunded_and_disputed"),
];
pub(crate) const WITH_MAPS: &[Pattern] = &[
    Named("city-map", "every_house_of_the_centre_of_porto_is_found_in_every_form"),
    Named("city-map", "real_extracts_are_converted_to_maps"),
    Named("cli", "real_extracts_convert_to_restaurants"),
    Named("roads", "tables_and_routes_equal_dijkstra_in_the_centre_of_porto"),
];

/// Groups of slow tests, each with its description. `ci/table.rs` says when CI runs them.
const SLOW: &[(&str, &[Pattern])] = &[
    ("with faults of processes, networks and disks", FAULTS),
    ("of demos and benchmarks", DEMOS_AND_BENCHMARKS),
    ("in a browser", IN_A_BROWSER),
    ("that soak a city in random requests, evenings or years", SOAK),
    ("with programs of other projects", WITH_PEERS),
    ("with real maps from FD_OSM_DIR", WITH_MAPS),
];

pub(crate) fn any_matches(patterns: &[Pattern], test: &Test) -> bool {
    patterns.iter().any(|pattern| pattern.matches(test))
}

/// Returns the description of a slow test's group. `None` for a quick test.
pub(super) fn slow(test: &Test) -> Option<&'static str> {
    if test.ignored {
        return Some("that also need --ignored");
    }
    let group = SLOW.iter().find(|(_, patterns)| any_matches(patterns, test));
    group.map(|(description, _)| *description)
}

pub(crate) fn is_one_at_a_time(test: &Test) -> bool {
    any_matches(ONE_AT_A_TIME, test)
}

/// Patterns of all slow tests.
pub(super) fn patterns() -> impl Iterator<Item = &'static Pattern> {
    SLOW.iter().flat_map(|(_, patterns)| *patterns)
}

/// Checks that each pattern of a file selects a test, so that a renamed test cannot change its
/// group unnoticed.
pub(crate) fn check(
    patterns: impl Iterator<Item = &'static Pattern>,
    all: &[Test],
    file: &str,
) -> Result<()> {
    for pattern in patterns {
        let used = all.iter().any(|test| pattern.matches(test));
        ensure!(used, "the check of {file} failed: no test is {pattern:?}");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_test_is_found_in_any_module_but_only_by_its_whole_name() {
        let group = |name| slow(&Test::sample("node", "test", name));
        assert_eq!(group("site::apps::people_use_the_apps"), Some("in a browser"));
        assert_eq!(group("apps::people_use_the_apps_twice"), None);
    }

    #[test]
    fn demo_is_slow_and_runs_alone() {
        let mut test = Test::sample("benches", "test", "another");
        test.target.name = "demo".to_owned();
        assert!(slow(&test).is_some() && is_one_at_a_time(&test));
    }

    #[test]
    fn pattern_without_a_test_is_reported() {
        assert!(check(patterns(), &[Test::sample("node", "test", "any")], "a.rs").is_err());
    }
}
