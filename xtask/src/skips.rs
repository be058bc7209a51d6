//! Lists tests and checks that could not run. In CI, only the expected ones may be among them.

use anyhow::{Result, ensure};

use crate::run;

const NO_EXTRACT: &str = "extracts of OpenStreetMap are too large for the repository";
const MEASURES: &str = "it lets a city live for years, to give the figures in the manual";

/// Checks and test functions that CI cannot run, each with the reason.
const EXPECTED_IN_CI: &[(&str, &str)] = &[
    ("every_house_of_the_centre_of_porto_is_found_in_every_form", NO_EXTRACT),
    ("real_extracts_are_converted_to_maps", NO_EXTRACT),
    ("real_extracts_convert_to_restaurants", NO_EXTRACT),
    ("tables_and_routes_equal_dijkstra_in_the_centre_of_porto", NO_EXTRACT),
    (
        "with_real_world_durations_60_percent_of_orders_arrive_in_the_estimated_range",
        "its tables are not in the repository",
    ),
    ("data_folder_of_this_release_is_written", "it writes a release"),
    ("state_of_400_days_grows_by_at_most_500_bytes_an_order", MEASURES),
    ("node_with_ten_times_its_history_in_cold_storage_is_measured", MEASURES),
    ("cargo deny", "it takes minutes to compile; run it before a release"),
    ("security advisories", "their database needs the internet"),
];

/// Test or check that could not run.
#[derive(Debug)]
pub(crate) struct Skip {
    pub(crate) name: String,
    pub(crate) why: String,
}

/// Prints the skips with their reasons. Fails in CI if one of them is not expected there.
pub(crate) fn report(skips: &[Skip]) -> Result<()> {
    report_in(run::is_ci(), skips)
}

fn report_in(ci: bool, skips: &[Skip]) -> Result<()> {
    let mut unexpected = 0;
    for Skip { name, why } in skips {
        let note = match EXPECTED_IN_CI.iter().find(|(test, _)| name.ends_with(test)) {
            _ if !ci => String::new(),
            Some((_, reason)) => format!(" (expected: {reason})"),
            None => {
                unexpected += 1;
                " (NOT EXPECTED)".to_owned()
            }
        };
        eprintln!("skipped: {name}: {why}{note}");
    }
    ensure!(
        unexpected == 0,
        "the run failed: xtask/src/skips.rs does not expect {unexpected} of its skips"
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn skip_fails_only_in_ci_and_only_if_it_is_not_expected() {
        let skip = |name: &str| [Skip { name: name.to_owned(), why: "no file".to_owned() }];
        assert!(report_in(true, &skip("x tests::real_extracts_are_converted_to_maps")).is_ok());
        assert!(report_in(true, &skip("x tests::another")).is_err());
        assert!(report_in(false, &skip("x tests::another")).is_ok());
    }
}
