//! Commands that build, check and test. Each runs a list of programs in order.

use std::process::Command;
use std::thread;
use std::time::SystemTime;

use anyhow::{Context, Result};

use crate::build::{self, LINTS, OPTIMIZED, Profile};
use crate::prepare::{self, BuildSetup};
use crate::{compat, doctests, peers, run, simulate, started, tidy, web};

/// Packages whose tests start the real programs, so that these must be built first.
const STARTS_PROGRAMS: &[&str] = &["jepsen-style-tests", "benches", "node", "directory", "cli"];

/// Variable with the number of slots for tests that nextest runs at once.
const TEST_THREADS: &str = "NEXTEST_TEST_THREADS";

/// `cargo xtask test`: runs all tests. CI runs the same command with `--lints`.
pub(crate) fn test(args: &[&str]) -> Result<()> {
    let prepared = prepare::prepare()?;
    if args.contains(&LINTS) {
        build::lint(&prepared, &["--all-targets"])?;
    }
    let args: Vec<&str> = args.iter().copied().filter(|arg| *arg != LINTS).collect();
    test_prepared(&prepared, &args, false)
}

fn test_prepared(prepared: &BuildSetup, args: &[&str], bless: bool) -> Result<()> {
    // The installation often waits for the network, so it runs during the build.
    thread::scope(|scope| {
        scope.spawn(peers::install);
        build_for_tests(prepared, args)
    })?;
    let all: &[&str] = if names_a_package(args) { &[] } else { &["--workspace"] };
    let runner: &[&str] = if run::works(&run::cargo_path(), &["nextest", "--version"]) {
        &["nextest", "run"]
    } else {
        eprintln!("xtask: cargo-nextest is not installed, using `cargo test`");
        &["test"]
    };
    let mut command = prepared.cargo(&[runner, all, args].concat());
    if std::env::var_os(TEST_THREADS).is_none() && !sets_threads(args) {
        // Tests of a city often wait, so two more tests run than there are cores. An ordinary test
        // takes two slots (`.config/nextest.toml`).
        let tests = thread::available_parallelism().map_or(1, usize::from) + 2;
        command.env("NEXTEST_PROFILE", "weighted").env(TEST_THREADS, (2 * tests).to_string());
    }
    if bless {
        command.env("UPDATE_EXPECT", "1");
    }
    run::check(&mut command)?;
    // `cargo test` includes doc tests. With nextest they run separately, unless only some tests
    // were requested.
    let whole = args.iter().all(|arg| ["--no-fail-fast", "--release"].contains(arg));
    if runner[0] == "nextest" && whole && doctests::any()? {
        run::check(&mut prepared.cargo(&["test", "--doc", "--workspace"]))?;
    }
    Ok(())
}

/// Builds the programs first, because tests find them in the target folder.
fn build_for_tests(prepared: &BuildSetup, args: &[&str]) -> Result<()> {
    let release = args.iter().any(|arg| ["--release", "-r"].contains(arg));
    let profile: &[&str] = if release { &["--release"] } else { &[] };
    if !names_a_package(args) {
        return build::everything(prepared, profile);
    }
    if args.iter().any(|arg| STARTS_PROGRAMS.iter().any(|package| arg.ends_with(package))) {
        let profile = if release { Profile::Release } else { Profile::Debug };
        return build::programs(prepared, profile);
    }
    Ok(())
}

fn sets_threads(args: &[&str]) -> bool {
    args.iter().any(|arg| ["-j", "--jobs", "--test-threads"].iter().any(|it| arg.starts_with(it)))
}

fn names_a_package(args: &[&str]) -> bool {
    args.iter().any(|arg| arg.starts_with("-p") || arg.starts_with("--package"))
}

/// `cargo xtask check`: runs all checks that need no build. It never changes the checkout.
pub(crate) fn check() -> Result<()> {
    run::check(&mut run::cargo(&["fmt", "--all", "--check"]))?;
    tidy::run()?;
    deny()
}

/// `cargo xtask ci`: runs the same steps as `.ci/run`, for developers.
pub(crate) fn ci(args: &[&str]) -> Result<()> {
    check()?;
    let tested = test(&[&[LINTS], args].concat());
    // Continues after a failure, so that all failures are reported.
    let apps = web::web(&["--check"]);
    compat::compat(&["--built"]).and(simulate::check()).and(apps).and(tested)
}

const CLIPPY: &[&str] = &["clippy", "--workspace", "--all-targets"];

/// Runs `cargo deny`. It checks licences, sources and duplicates of dependencies without a network.
/// Security advisories need a database that was downloaded before.
fn deny() -> Result<()> {
    if !run::works(&run::cargo_path(), &["deny", "--version"]) {
        eprintln!("xtask: skipped `cargo deny`, it is not installed");
        return Ok(());
    }
    let mut args = vec!["deny", "--offline", "check", "bans", "licenses", "sources"];
    let home = std::env::var("CARGO_HOME")
        .or_else(|_| std::env::var("HOME").map(|home| format!("{home}/.cargo")));
    // A failed download leaves an empty folder.
    let fetched = home.is_ok_and(|home| {
        let databases = std::fs::read_dir(std::path::Path::new(&home).join("advisory-dbs"));
        databases.is_ok_and(|all| all.flatten().any(|entry| entry.path().is_dir()))
    });
    if fetched {
        args.push("advisories");
    } else {
        eprintln!("xtask: skipped the advisories, run `cargo deny fetch` once for them");
    }
    run::check(&mut run::cargo(&args))
}

/// `cargo xtask fix`: corrects what can be corrected automatically. With `--bless`, tests rewrite
/// their expected results.
pub(crate) fn fix(args: &[&str]) -> Result<()> {
    let prepared = prepare::prepare()?;
    let fix = ["--fix", "--allow-dirty", "--allow-staged"];
    run::check(&mut prepared.cargo(&[CLIPPY, &fix].concat()))?;
    run::check(&mut run::cargo(&["fmt", "--all"]))?;
    match args {
        [] => Ok(()),
        ["--bless", narrowed @ ..] => test_prepared(&prepared, narrowed, true),
        [unknown, ..] => anyhow::bail!("fix takes `--bless`, not `{unknown}`"),
    }
}

/// `cargo xtask build`: builds the release programs.
pub(crate) fn build() -> Result<()> {
    build::programs(&prepare::prepare_for(Profile::Release)?, Profile::Release)
}

/// `cargo xtask demo`: prepares the machine, builds the programs and runs the load generator, which
/// starts a city.
///
/// It uses the same build as the tests, so no dependency is compiled twice.
pub(crate) fn demo(args: &[&str]) -> Result<()> {
    load_generator("demo", Profile::Debug, args)
}

/// `cargo xtask bench`: runs a named comparison, or the criterion benchmarks of single functions.
pub(crate) fn bench(args: &[&str]) -> Result<()> {
    if let ["mdrp", rest @ ..] = args {
        // Needs only the planner, which builds in seconds.
        let run = ["run", "--release", "--package", "dispatch", "--example", "mdrp", "--"];
        return run::check(&mut run::cargo(&[&run[..], rest].concat()));
    }
    if let ["criterion", rest @ ..] = args {
        let prepared = prepare::prepare_for(Profile::Release)?;
        return run::check(&mut prepared.cargo(&[&["bench", "--workspace"], rest].concat()));
    }
    if args.contains(&"search") && !args.contains(&"--alone") {
        peers::install_search_engines();
    }
    peers::install_compared(args);
    let profile = if args.contains(&OPTIMIZED) { Profile::Optimized } else { Profile::Release };
    let args: Vec<&str> = args.iter().copied().filter(|arg| *arg != OPTIMIZED).collect();
    load_generator("bench", profile, &args)
}

/// Builds the programs and runs `fdload`, which starts and stops them.
fn load_generator(command: &str, profile: Profile, args: &[&str]) -> Result<()> {
    let started = started::started();
    let prepared = prepare::prepare_for(profile)?;
    build::programs(&prepared, profile)?;
    let program = build::program(profile, "fdload")?;
    let seconds = started.elapsed().unwrap_or_default().as_secs();
    eprintln!("xtask: built and ready to start, {seconds} s after the command");

    let started = started.duration_since(SystemTime::UNIX_EPOCH);
    let started_ms = started.context("the clock stands before 1970")?.as_millis();
    let mut fdload = Command::new(program);
    fdload.arg(command).args(args).env("PATH", peers::search_path()?);
    // Lets it report the total time, including the build.
    fdload.env("FD_DEMO_STARTED_MS", started_ms.to_string());
    match run::become_program(&mut fdload)? {}
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn package_selection_is_detected_only_in_the_options_p_and_package() {
        for args in [["-p", "domain"], ["--package", "domain"], ["--package=domain", "x"]] {
            assert!(names_a_package(&args));
        }
        assert!(!names_a_package(&["--no-fail-fast", "place_order"]));
    }
}
