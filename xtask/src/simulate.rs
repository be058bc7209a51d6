//! `cargo xtask simulate`: builds the simulation and runs it.
//!
//! Tokio uses a seed for its random choices only with `--cfg tokio_unstable`. Flags are part of
//! every artifact's name, so the simulation has its own target folder and does not affect other
//! builds. It is built without RocksDB and other parts that only real processes need.

use std::process::Command;

use anyhow::Result;

use crate::metadata::Metadata;
use crate::run;

const BUILD: &[&str] = &[
    "build",
    "--package",
    "jepsen-style-tests",
    "--bin",
    "fdsim",
    "--no-default-features",
    "--features",
    "simulation",
    "--profile",
    "simulation",
];

/// Number of simulated cities in CI, each with its own seed. They take 1 to 2 minutes on two cores.
const CI_SEEDS: &str = "40";

/// Runs the simulation with these arguments and returns its exit code.
pub(crate) fn simulate(args: &[&str]) -> Result<()> {
    let mut fdsim = built()?;
    match run::become_program(fdsim.args(args))? {}
}

/// Simulates the number of cities that CI requires. Fails if one of them violates a guarantee.
pub(crate) fn check() -> Result<()> {
    let mut fdsim = built()?;
    run::check(fdsim.args(["--seeds", CI_SEEDS]))
}

fn built() -> Result<Command> {
    let folder = Metadata::members_only()?.target_directory()?.join("simulation");
    let mut build = run::cargo(BUILD);
    build.arg("--target-dir").arg(&folder).env("RUSTFLAGS", "--cfg tokio_unstable");
    run::check(&mut build)?;
    Ok(Command::new(folder.join("simulation/fdsim")))
}
