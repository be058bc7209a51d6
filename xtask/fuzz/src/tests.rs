//! Short runs without coverage. `PROPTEST_RNG_SEED` chooses the mutations.

use crate::FuzzTarget;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};

fn run(name: &str, cases: u32) {
    let target = FuzzTarget::named(name).unwrap();
    let seeds = (target.seeds)();
    for seed in &seeds {
        assert!((target.check)(seed), "a seed is rejected: {}", String::from_utf8_lossy(seed));
    }
    let edits = vec((0..4, any::<(Index, Index, u8)>()), 1..4);
    let inputs = (select(seeds), edits).prop_map(|(mut input, edits)| {
        for (kind, (to, from, byte)) in edits {
            let (to, from) = (to.index(input.len()), from.index(input.len()));
            let piece = input[from..input.len().min(from + usize::from(byte % 16))].to_vec();
            match kind {
                0 => input[to] = byte,
                1 => input[to] = input[from],
                2 if piece.len() < input.len() => drop(input.drain(from..from + piece.len())),
                _ => drop(input.splice(to..to, piece)),
            }
        }
        input
    });
    let config = ProptestConfig { cases, failure_persistence: None, ..ProptestConfig::default() };
    proptest!(config, |(input in inputs)| { (target.check)(&input); });
}

#[test]
fn mutated_menu_files_give_only_valid_dishes() {
    run("menus", 300);
}

#[test]
fn mutated_addresses_find_only_houses_of_the_map() {
    run("addresses", 500);
}

#[test]
fn mutated_tracker_requests_give_only_points_on_earth() {
    run("trackers", 2_000);
}

#[test]
fn mutated_position_frames_are_rejected_or_can_be_passed_on() {
    run("positions", 2_000);
}

#[test]
fn mutated_json_is_rejected_or_read_as_serde_json_reads_it() {
    run("json", 1_000);
}
