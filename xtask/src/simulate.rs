//! `cargo xtask simulate`: builds the simulation and runs it.
//!
//! It shares the debug build of the tests. Only `raft` and the simulation are compiled again.

use std::process::Command;

use anyhow::Result;

use crate::build::{self, LINTS, Profile};
use crate::prepare::{self, BuildSetup};
use crate::run;

const FDSIM: &[&str] = &["--bin", "fdsim", "--features", "jepsen-style-tests/simulation"];

/// Command-line option that builds the simulation without running it.
const NO_RUN: &str = "--no-run";

/// Number of simulated cities in CI, each with its own seed. They take 1 to 2 minutes on two cores.
const CI_SEEDS: &str = "40";

/// Runs the simulation and returns its exit code. `--lints` also runs clippy, and `--no-run` only
/// builds. All other arguments are passed to `fdsim`.
pub(crate) fn simulate(args: &[&str]) -> Result<()> {
    let prepared = prepare::prepare()?;
    if args.contains(&LINTS) {
        build::lint(&prepared, FDSIM)?;
    }
    let mut fdsim = built(&prepared)?;
    if args.contains(&NO_RUN) {
        return Ok(());
    }
    match run::become_program(fdsim.args(args.iter().filter(|arg| **arg != LINTS)))? {}
}

/// Simulates the number of cities that CI requires. Fails if one of them violates a guarantee.
pub(crate) fn check() -> Result<()> {
    let prepared = prepare::prepare()?;
    build::lint(&prepared, FDSIM)?;
    let mut fdsim = built(&prepared)?;
    run::check(fdsim.args(["--seeds", CI_SEEDS]))
}

fn built(prepared: &BuildSetup) -> Result<Command> {
    build::binaries(prepared, FDSIM)?;
    Ok(Command::new(build::program(Profile::Debug, "fdsim")?))
}
