//! Checks that the alert rules and the dashboard in `ops/` fit the metrics of a node.

use serde_json::Value;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

fn ops(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../ops").join(file)
}

/// Names of all metrics of a node, as Prometheus stores them.
fn metrics() -> BTreeSet<String> {
    let told = Command::new(env!("CARGO_BIN_EXE_fdnode")).arg("--contract").output().unwrap();
    let told: Value = serde_json::from_slice(&told.stdout).unwrap();
    let lines = told["metrics"].as_str().unwrap().lines();
    let names = lines.filter(|line| !line.starts_with('#'));
    names.filter_map(|line| line.split(['{', ' ']).next()).map(str::to_owned).collect()
}

/// Returns all words of a text that look like the name of a metric of a node.
fn named(text: &str) -> BTreeSet<&str> {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
    words.filter(|word| word.starts_with("fd_") || word.starts_with("process_")).collect()
}

#[test]
fn every_metric_in_alert_rules_and_dashboard_exists() {
    let metrics = metrics();
    for file in ["fd.rules.yml", "grafana.json"] {
        let text = std::fs::read_to_string(ops(file)).unwrap();
        let named = named(&text);
        assert!(named.len() > 8, "{file}: {named:?}");
        let unknown: Vec<_> = named.iter().filter(|name| !metrics.contains(**name)).collect();
        assert!(unknown.is_empty(), "{file} names {unknown:?}, which no node has");
    }
}

#[test]
fn every_alert_has_a_test_in_which_it_fires_and_then_ends() {
    let read = |file| std::fs::read_to_string(ops(file)).unwrap();
    let (rules, tests) = (read("fd.rules.yml"), read("fd.rules.test.yml"));
    let alerts: Vec<_> =
        rules.lines().filter_map(|it| it.trim().strip_prefix("- alert: ")).collect();
    assert!(alerts.len() > 8, "{alerts:?}");
    let lines: Vec<_> = tests.lines().map(str::trim).collect();
    for alert in alerts {
        let checks = lines.windows(2).filter(|it| it[0].strip_prefix("alertname: ") == Some(alert));
        let expected: Vec<_> = checks.map(|it| it[1]).collect();
        assert_eq!(expected, ["exp_alerts:", "exp_alerts: []"], "{alert}");
    }
}

/// Runs the tests of the alert rules with `promtool`, a program of Prometheus. Skipped if it is not
/// installed.
#[test]
fn alert_rules_pass_their_own_tests() {
    let Some(promtool) = test_needs::program("promtool") else { return };
    for (checks, file) in [("check", "fd.rules.yml"), ("test", "fd.rules.test.yml")] {
        let ran = Command::new(&promtool).args([checks, "rules"]).arg(ops(file)).output().unwrap();
        let said = [ran.stdout, ran.stderr].concat();
        assert!(ran.status.success(), "{}", String::from_utf8_lossy(&said));
    }
}
