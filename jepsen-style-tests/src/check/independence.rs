//! Checks I18: a city's own people get no error from another city's fault. Those who ask a node
//! directly get none from a stopped directory either, nor while their city is cut off.

use super::ParsedHistory;
use super::faults::FaultSpan;
use super::operations::Operation;
use super::verdict::{Example, Verdict};

/// Operation: a request of a resident. Its value has their `city`, and says whether the request
/// passed the `directory`.
pub const AT_HOME: &str = "at_home";

pub(super) fn verdict(case: &ParsedHistory<'_>) -> Verdict {
    let (mut wrong, mut checked) = (Vec::new(), 0);
    for one in case.operations.iter().filter(|one| one.f() == AT_HOME) {
        let Some(heard) = one.heard else { continue };
        let overlaps = |span: &&FaultSpan<'_>| span.from <= heard.t && one.asked.t <= span.to;
        let faults: Vec<_> = case.spans.iter().filter(overlaps).collect();
        // A run without any fault is the control, in which every request counts.
        let between_faults = faults.is_empty() && !case.spans.is_empty();
        let may_have_hit = |span: &FaultSpan<'_>| {
            let overlaps = span.from <= heard.t + span.note.setup_ns && one.asked.t <= span.to;
            overlaps && is_in_the_way(span, one)
        };
        if between_faults || case.spans.iter().any(may_have_hit) {
            continue;
        }
        checked += 1;
        if !one.is_ok() {
            let fault = faults.first().map_or("no fault", |span| span.name);
            let why = heard.err.as_deref().unwrap_or("no reason");
            let what = format!("{} failed during {fault}: {why}", one.asked.value);
            wrong.push(Example::at(what, one.lines()));
        }
    }
    Verdict::of(checked, wrong, "no resident asked anything during a fault elsewhere")
}

/// Returns whether a fault hit a process or link that the request has to pass.
fn is_in_the_way(span: &FaultSpan<'_>, one: &Operation<'_>) -> bool {
    let own = span.note.city.map(u64::from) == one.asked.value["city"].as_u64();
    let through_directory = one.asked.value["directory"] == true;
    match span.name {
        "directory_restart" => through_directory,
        "city_cut" => own && through_directory,
        _ => own,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::testing::history;

    fn judged(text: &str) -> Verdict {
        verdict(&ParsedHistory::open(&history(text)).unwrap())
    }

    /// Judges one request during a fault of city 2 or of the directory.
    fn during(fault: &str, city: u16, directory: bool, result: &str) -> Verdict {
        judged(&format!(
            r#"
            begin {fault} {{"city": 2}}
            1 invoke at_home ana {{"city": {city}, "directory": {directory}}}
            1 {result} at_home ana
            end {fault} {{}}
            "#
        ))
    }

    #[test]
    fn error_during_a_fault_elsewhere_is_a_violation() {
        for (fault, city, directory) in [
            ("city_down", 1, true),
            ("city_down", 1, false),
            ("city_cut", 1, true),
            ("city_cut", 2, false),
            ("directory_restart", 1, false),
        ] {
            assert_eq!(during(fault, city, directory, "ok"), Verdict::Valid { checked: 1 });
            for result in ["rejected", "unknown"] {
                let verdict = during(fault, city, directory, result);
                assert!(matches!(verdict, Verdict::Invalid { total: 1, .. }), "{fault} {city}");
            }
        }
    }

    #[test]
    fn request_that_must_pass_the_fault_is_not_judged() {
        for (fault, city, directory) in
            [("city_down", 2, false), ("city_cut", 2, true), ("directory_restart", 1, true)]
        {
            let verdict = during(fault, city, directory, "rejected");
            assert!(matches!(verdict, Verdict::NotChecked { .. }), "{fault}");
        }
    }

    #[test]
    fn request_that_fails_while_its_own_city_is_being_stopped_is_not_judged() {
        let failing_at = |ms: u64, stopped: u16| {
            judged(&format!(
                r#"
                1000ms begin city_cut {{"fault": 1, "city": 1}}
                1500ms 1 invoke at_home ana {{"city": 2}}
                2000ms end city_cut {{"fault": 1}}
                {ms}ms 1 unknown at_home ana
                3000ms begin city_down {{"fault": 2, "city": {stopped}, "setup_ns": 200000000}}
                4000ms end city_down {{"fault": 2}}
                "#
            ))
        };
        assert!(matches!(failing_at(2900, 2), Verdict::NotChecked { .. }));
        assert!(matches!(failing_at(2700, 2), Verdict::Invalid { total: 1, .. }));
        assert!(matches!(failing_at(2900, 1), Verdict::Invalid { total: 1, .. }));
    }

    #[test]
    fn history_without_requests_during_its_faults_is_not_valid() {
        let only_before = r#"
            1 invoke at_home ana {"city": 1}
            1 ok at_home ana
            begin city_down {"city": 2}
            end city_down {}"#;
        for text in ["", only_before] {
            assert!(matches!(judged(text), Verdict::NotChecked { .. }), "{text}");
        }
    }
}
