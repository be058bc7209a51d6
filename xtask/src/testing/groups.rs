//! Decides which tests are slow, and which run one at a time. A test that is not named here is
//! quick.

use anyhow::{Result, ensure};

use super::Test;
use Pattern::{Named, Program};

/// Selects some tests of a package.
#[derive(Debug)]
enum Pattern {
    /// Package, and one of its programs of integration tests.
    Program(&'static str, &'static str),
    /// Package, and a test function or a module at any depth.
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
                target.package == package && test.name.split("::").any(|part| part == name)
            }
        }
    }
}

const FAULTS: Pattern = Program("jepsen-style-tests", "it");
const DEMOS: Pattern = Program("benches", "demo");
const BENCHMARKS: Pattern = Program("benches", "benchmarks");
const BROWSER: Pattern = Named("node", "people_use_the_apps");

/// Tests that keep all cores busy. `.config/nextest.toml` names the same.
const ONE_AT_A_TIME: &[Pattern] = &[FAULTS, DEMOS, BENCHMARKS, BROWSER];

/// Groups of slow tests, each with its description.
const SLOW: &[(&str, &[Pattern])] = &[
    (
        "with faults of processes, networks and disks",
        &[
            FAULTS,
            Program("benches", "dispatch"),
            Named("jepsen-style-tests", "volume"),
            Named("jepsen-style-tests", "cpu"),
            Named("node", "three_machines"),
        ],
    ),
    ("of demos and benchmarks", &[DEMOS, BENCHMARKS]),
    ("in a browser", &[BROWSER]),
    (
        "that soak a city in random requests, evenings or years",
        &[Named("node", "router_fuzz"), Named("node", "evenings"), Named("node", "years")],
    ),
    (
        "with programs of other projects",
        &[
            Program("archive", "s3"),
            Named("papers", "counterparts"),
            Named("node", "counterparts"),
            Named("node", "alert_rules_pass_their_own_tests"),
            Named("node", "events_deleted_before_publishing_are_reported_to_the_broker"),
            Named("node", "nats_stream_contains_the_same_events_as_the_feed_after_failures"),
            Named("node", "nats_stream_that_deletes_events_after_reading_is_rejected"),
            Named("node", "one_time_code_is_sent_by_mail"),
            Named("node", "owners_of_webhooks_get_the_events_that_they_may_see"),
            Named("node", "promtool_accepts_the_metrics"),
            Named("node", "stripe_payment_is_captured_refunded_and_disputed"),
        ],
    ),
    (
        "with real maps from FD_OSM_DIR",
        &[
            Named("city-map", "every_house_of_the_centre_of_porto_is_found_in_every_form"),
            Named("city-map", "real_extracts_are_converted_to_maps"),
            Named("cli", "real_extracts_convert_to_restaurants"),
            Named("roads", "tables_and_routes_equal_dijkstra_in_the_centre_of_porto"),
        ],
    ),
];

/// Returns the description of a slow test's group. `None` for a quick test.
pub(super) fn slow(test: &Test) -> Option<&'static str> {
    if test.ignored {
        return Some("that also need --ignored");
    }
    let group = SLOW.iter().find(|(_, patterns)| patterns.iter().any(|it| it.matches(test)));
    group.map(|(description, _)| *description)
}

pub(super) fn is_one_at_a_time(test: &Test) -> bool {
    ONE_AT_A_TIME.iter().any(|pattern| pattern.matches(test))
}

/// Checks that each pattern selects a test of the workspace, so that a renamed test cannot change
/// its group unnoticed.
pub(super) fn check(all: &[Test]) -> Result<()> {
    for pattern in SLOW.iter().flat_map(|(_, patterns)| *patterns) {
        let used = all.iter().any(|test| pattern.matches(test));
        ensure!(used, "the check of xtask/src/testing/groups.rs failed: no test is {pattern:?}");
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
        assert!(check(&[Test::sample("node", "test", "any")]).is_err());
    }
}
