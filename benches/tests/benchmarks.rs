//! Runs benchmarks in tiny cities with real programs. The tests check what is counted, and never
//! how fast it is. `cargo xtask test` builds the programs first.

use std::process::Command;

use serde_json::Value;

/// Runs a benchmark and returns its JSON document. Each test needs its own `first_port`, outside
/// the ranges of other tests.
fn bench(first_port: u32, args: &str) -> Value {
    let port = first_port + std::process::id() % 25 * 4;
    let mut command = Command::new(env!("CARGO_BIN_EXE_fdload"));
    command.arg("bench").args(args.split(' ')).args(["--json", "--base-port", &port.to_string()]);
    let output = command.output().expect("fdload starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).expect("fdload prints one JSON document")
}

#[test]
fn pings_benchmark_counts_stored_positions_and_each_customer_sees_a_position() {
    let args = "pings --connections 4 --fleets 1 --customers 2 --seconds 1 --rounds 1";
    let report = bench(17_800, args);
    let rows = report["rows"].as_array().unwrap();
    let names: Vec<_> = rows.iter().filter_map(|row| row["name"].as_str()).collect();
    assert_eq!(names, ["fd, one by one", "fd, batches"]);
    let to_customer = &report["to_customer"];
    // A busy machine can stop the node for one whole measurement, so all three are added up.
    let totals = rows.iter().map(|row| &row["total"]).chain([&to_customer["background"]]);
    assert!(totals.map(|total| total["stored"].as_u64().unwrap()).sum::<u64>() > 0, "{report}");
    assert_eq!(to_customer["latency"]["count"], 2, "{report}");
}

#[test]
fn soak_benchmark_finds_every_acknowledged_order_after_a_killed_leader() {
    let args = "soak --minutes 0.05 --kill-every 4 --orders 5 --couriers 3 --quiet-seconds 1";
    let report = bench(17_900, args);
    assert_eq!(report["periods"].as_array().unwrap().len(), 1, "{report}");
    assert!(report["acknowledged"].as_u64().unwrap() > 0, "{report}");
    assert_eq!(report["missing"], 0, "{report}");
}

#[test]
fn restore_benchmark_finds_the_newest_orders_on_three_restored_nodes() {
    let report = bench(17_700, "restore --megabytes 0 --entries 1 --rounds 1");
    assert!(report["entries"].as_u64().unwrap() > 0, "{report}");
    assert!(report["rounds"][0]["state_mb"].as_f64().unwrap() > 0.0, "{report}");
}

#[test]
fn evening_benchmark_delivers_every_acknowledged_order() {
    let args = "evening --from 2 --upto 2 --seconds 2 --restaurants 5 --customers 5";
    let report = bench(17_600, args);
    assert!(report["acknowledged"].as_u64() > Some(0), "{report}");
    assert_eq!(report["delivered"], report["acknowledged"], "{report}");
    assert_eq!(report["missing"], 0, "{report}");
}

#[test]
fn rush_benchmark_begins_with_open_orders_and_its_apps_are_served_over_https() {
    let args = "rush --rates 0.005 --days 0.04 --settle 0 --seconds 20 --flood-seconds 0";
    let report = bench(17_400, &format!("{args} --single-node"));
    let city = &report["cities"][0];
    assert_eq!(city["past_orders"], 5, "{report}");
    assert_eq!(city["refused_work"], 0.0, "{report}");
    // At this rate, a new order comes only every 200 seconds.
    assert!(city["open"].as_u64() >= Some(4), "{report}");
    assert_eq!(city["acknowledged"], city["open"], "{report}");
    assert_eq!(city["failed"], serde_json::json!({}), "{report}");
    assert!(city["round_ms"].as_f64() > Some(0.0), "{report}");
}

#[test]
fn streams_benchmark_opens_each_number_of_streams() {
    let report = bench(17_500, "streams --streams 3,12 --seconds 1");
    assert_eq!([0, 1].map(|row| &report["rows"][row]["streams"]), [3, 12], "{report}");
}
