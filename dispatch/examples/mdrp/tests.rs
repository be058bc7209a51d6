//! Tests with generated days. The checker must accept each simulated day, and reject it after a
//! change that breaks a rule.

use crate::check::check;
use crate::day::{self, DayConditions};
use crate::files::InstanceFiles;
use crate::instance::Instance;
use crate::report::Figures;
use crate::settings;
use crate::solution::Solution;
use crate::{Arguments, cold_start, run, rush};
use clap::Parser;
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng, SeedableRng};
use std::fmt::Write;

/// Generates a small instance with orders over three hours and couriers in two shifts.
fn instance(seed: u64) -> InstanceFiles {
    let mut random = Pcg64::seed_from_u64(seed);
    let mut below = |end: u64| random.next_u64() % end;
    let mut restaurants = "restaurant\tx\ty\n".to_owned();
    for number in 1..=8 {
        writeln!(restaurants, "r{number}\t{}\t{}", below(6_000), below(6_000)).unwrap();
    }
    let mut orders = "order\tx\ty\tplacement_time\trestaurant\tready_time\n".to_owned();
    for number in 1..=60 {
        let (placed, cooks, restaurant) = (below(180), 4 + below(30), 1 + below(8));
        let (x, y, ready) = (below(6_000), below(6_000), placed + cooks);
        writeln!(orders, "o{number}\t{x}\t{y}\t{placed}\tr{restaurant}\t{ready}").unwrap();
    }
    let mut couriers = "courier\tx\ty\ton_time\toff_time\n".to_owned();
    for number in 1..=14 {
        let on = number % 2 * 90;
        let (x, y) = (below(6_000), below(6_000));
        writeln!(couriers, "c{number}\t{x}\t{y}\t{on}\t{}", on + 150).unwrap();
    }
    let parameters = "meters_per_minute\tpickup service minutes\tdropoff service minutes\t\
                      target click-to-door\tmaximum click-to-door\tpay per order\t\
                      guaranteed pay per hour\n320\t4\t4\t40\t90\t10\t15\n";
    InstanceFiles { texts: [restaurants, orders, couriers, parameters.to_owned()] }
}

fn played(files: &InstanceFiles, world: &DayConditions) -> Solution {
    let instance = Instance::parse(files).expect("an instance");
    Solution::of(&instance, &day::play(&instance, world).0)
}

fn texts(solution: &Solution) -> [&str; 3] {
    [&solution.assignments, &solution.orders, &solution.couriers]
}

fn worlds() -> Vec<DayConditions> {
    let worlds: [&[&str]; 3] = [&[], &["uncertain"], &["uncertain", "decline=0.3"]];
    let words = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect::<Vec<_>>();
    worlds.map(|world| settings::world(&words(world), &[]).expect("known worlds")).to_vec()
}

#[test]
fn simulation_of_generated_days_gives_valid_solutions_under_all_conditions() {
    for seed in 1..=3 {
        let files = instance(seed);
        for world in worlds() {
            let solution = played(&files, &world);
            let checked = check(&files.texts, texts(&solution)).expect("a feasible day");
            let figures = Figures::of(&checked);
            assert!(figures.columns[0] <= 10.0, "{:?}", figures.columns);
            assert!(figures.columns[1] >= figures.floor[1] - 5.0, "{:?}", figures.columns);
            assert_eq!(solution.assignments, played(&files, &world).assignments);
        }
    }
}

fn world(words: &str, settings: &str) -> DayConditions {
    let [words, settings] =
        [words, settings].map(|it| it.split(',').map(str::to_owned).collect::<Vec<_>>());
    settings::world(&words, &settings).expect("known conditions")
}

#[test]
fn day_as_a_city_runs_it_is_valid_and_nearly_as_good_as_with_the_planner_alone() {
    let (all, half) = (instance(1), instance(1).with_half_of_the_couriers().expect("couriers"));
    assert_eq!(half.texts[2].lines().count(), 1 + 7);
    let figures = |files: &InstanceFiles, words, settings| {
        let solution = played(files, &world(words, settings));
        Figures::of(&check(&files.texts, texts(&solution)).expect("a feasible day")).columns
    };
    let [city, alone] = ["city", "uncertain"].map(|words| figures(&all, words, "learns=1"));
    assert!(city[0] <= alone[0] + 2.0 && city[1] <= alone[1] + 3.0, "{city:?}, not {alone:?}");
    let scarce = figures(&half, "city,decline=0.2", "orders=4,auto_accept=1");
    assert!(scarce[7] > city[7], "scarce couriers carry more at once: {scarce:?}");
}

#[test]
fn city_acts_the_same_whatever_happens_later_in_the_day() {
    const NOW: i32 = 90;
    let day = Instance::parse(&instance(2)).expect("an instance");
    let mut other = day.clone();
    for order in &mut other.orders {
        order.ready += if order.ready > NOW { 25 } else { 0 };
        order.restaurant = if order.placed > NOW { 0 } else { order.restaurant };
    }
    let [one, other] = [day, other].map(|day| {
        let moves = day::play(&day, &world("city", "seed=1")).0.moves.concat();
        moves.into_iter().filter(|(left, ..)| *left <= NOW).collect::<Vec<_>>()
    });
    assert!(one.len() > 20, "{one:?}");
    assert_eq!(one, other);
}

#[test]
fn checker_rejects_solution_that_breaks_a_rule() {
    let files = instance(9);
    let good = played(&files, &worlds()[0]);
    check(&files.texts, texts(&good)).expect("a feasible day");
    let first = good.assignments.lines().nth(1).expect("an assignment");
    let cells: Vec<&str> = first.split(' ').collect();
    let changed = |new: &str| good.assignments.replacen(first, new, 1);
    let [time, courier, order] = [cells[1], cells[2], cells[3]];
    let cases = [
        (changed(&format!("{first}\n{first}")), "assigned twice"),
        (changed(&format!("0 0 {courier} {order}")), "too early"),
        (changed(&format!("{time} {time} {courier} o999")), "unknown"),
        (changed(&format!("{time} 9999 {courier} {order}")), ""),
        (changed(""), ""),
    ];
    for (assignments, expected) in cases {
        let solution = Solution { assignments, ..good.clone() };
        let error = check(&files.texts, texts(&solution)).expect_err("a spoilt solution");
        assert!(error.contains(expected), "{error}, not {expected}");
    }
    // A courier leaves one minute too early.
    let last = good.couriers.lines().last().expect("a move");
    let cells: Vec<&str> = last.split(' ').collect();
    let sooner = cells[1].parse::<i32>().expect("a minute") - 1;
    let sooner = format!("{} {sooner} {} {}", cells[0], cells[2], cells[3]);
    let solution = Solution { couriers: good.couriers.replacen(last, &sooner, 1), ..good };
    check(&files.texts, texts(&solution)).expect_err("a departure too early");
}

#[test]
fn mistake_in_a_file_is_named_with_its_line_and_column() {
    let cases = [
        (0, "r1\t5\t5", r#"restaurants.txt, line 10: restaurant "r1" is used twice"#),
        (0, "r9\tNaN\t5", r#"restaurants.txt, line 10: x "NaN" is no number"#),
        (1, "o61\t1\t1\t5\tr99\t9", r#"line 62: restaurant "r99" is not in restaurants.txt"#),
        (1, "o61\t1\t1\t5\tr1\t4", r#"orders.txt, line 62: ready_time "4" is no number from 5"#),
        (1, "o61\t1\t1\t5.5\tr1\t9", r#"placement_time "5.5" is no whole minute"#),
        (2, "c15 1 1 0 60", "couriers.txt, line 16: x is missing"),
    ];
    for (file, line, expected) in cases {
        let mut files = instance(1);
        files.texts[file] += line;
        let error = Instance::parse(&files).expect_err("a mistake");
        assert!(error.contains(expected), "{error}");
    }
    let mut files = instance(1);
    files.texts[3] = "320,4,4".to_owned();
    let error = Instance::parse(&files).expect_err("a mistake");
    assert!(error.starts_with("instance_parameters.txt must begin with these columns"), "{error}");
}

#[test]
fn benchmark_runs_each_instance_folder_and_reports_incomplete_folders() {
    let root = std::env::temp_dir().join(format!("mdrp-{}", std::process::id()));
    for (seed, name) in [(1, "0r50t75s1p100"), (2, "my day")] {
        instance(seed).write(&root.join(name)).expect("a folder for the test");
    }
    let mdrp = |more: &[&str]| {
        let start = ["mdrp", "--instances", root.to_str().expect("a path in Unicode")];
        run(&Arguments::parse_from(start.iter().chain(more)))
    };
    let table = mdrp(&[]).expect("a table");
    for row in ["my day", "class r50", "Reyes, table 17", "this planner", "2 instances, all"] {
        assert!(table.lines().any(|line| line.starts_with(row)), "no {row} in {table}");
    }
    let ours = table.lines().find(|line| line.starts_with("this planner")).expect("our row");
    assert!(mdrp(&["--threads", "2"]).expect("a table").contains(ours));
    let merged = mdrp(&["--merge", "--json"]).expect("JSON");
    assert!(merged.contains(r#""instances":{"merged":{"undelivered_percent":"#), "{merged}");

    std::fs::remove_file(root.join("my day").join("orders.txt")).expect("the test's own file");
    assert!(mdrp(&[]).expect_err("a file is missing").contains("my day: orders.txt: "));
    assert!(mdrp(&["--pick", "7"]).expect_err("no instance").contains("begins with 7"));
    std::fs::remove_dir_all(root).expect("the test's own folder");
}

#[test]
fn first_plan_of_a_new_planner_leaves_no_delivery_unplanned() {
    let text = cold_start::measure(cold_start::size("8x60").expect("a size"));
    assert!(text.contains("at most 0 unplanned"), "{text}");
    cold_start::size("2000").expect_err("only one number");
}

#[test]
fn rush_is_as_fast_in_one_city_as_in_five_unless_its_rounds_are_too_small() {
    let mean = |it: &rush::RushFigures| it.to_door.iter().sum::<f64>() / it.to_door.len() as f64;
    let [one, five] = rush::play(5, &world("city", "moves_every=0")).unwrap();
    assert_eq!([one.undelivered, five.undelivered], [0, 0]);
    assert!(mean(&one) < mean(&five) * 1.05, "{} and {}", mean(&one), mean(&five));
    let [cut, _] = rush::play(5, &world("city", "moves_every=0,round=1")).unwrap();
    assert!(mean(&cut) > mean(&one) * 1.05, "{} and {}", mean(&cut), mean(&one));
}
