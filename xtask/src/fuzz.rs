//! `cargo xtask fuzz`: runs libFuzzer on the targets in `xtask/fuzz`, with stable Rust.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};

use crate::metadata::Metadata;
use crate::run;

/// Names of the targets, as in `xtask/fuzz/src/lib.rs`.
const TARGETS: &[&str] = &["menus", "addresses", "trackers", "positions", "json"];
/// Time for each target without `--seconds`.
const SECONDS: u32 = 600;
/// Compiler flags that report edges and comparisons to libFuzzer.
const COVERAGE: &str = "-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=3 \
    -Cllvm-args=-sanitizer-coverage-inline-8bit-counters -Cllvm-args=-sanitizer-coverage-pc-table \
    -Cllvm-args=-sanitizer-coverage-trace-compares";
/// Limits for one input: the memory that a node allows for an upload, seconds, and bytes.
const LIMITS: &[&str] = &["-rss_limit_mb=512", "-timeout=10", "-max_len=16384"];
/// Arguments that let a run continue after a finding.
const KEEP_GOING: &[&str] =
    &["-fork=1", "-ignore_crashes=1", "-ignore_ooms=1", "-ignore_timeouts=1"];

pub(crate) fn fuzz(args: &[&str]) -> Result<()> {
    let (args, seconds) = match args {
        [rest @ .., "--seconds", seconds] => {
            (rest, seconds.parse().ok().filter(|it| *it > 0).context("--seconds takes 1 or more")?)
        }
        _ => (args, SECONDS),
    };
    let (targets, input) = match args {
        [] => (TARGETS, None),
        [name] if TARGETS.contains(name) => (args, None),
        [name, file] if TARGETS.contains(name) => {
            let path = Path::new(file).canonicalize().with_context(|| format!("no file {file}"))?;
            (&args[..1], Some(path))
        }
        _ => bail!("usage: fuzz [{}] [<file> | --seconds N]", TARGETS.join("|")),
    };
    let built = Metadata::members_only()?.target_directory()?;
    let (program, mut findings) = (build(&built)?, String::new());
    for name in targets {
        let folder = built.join("fuzzing").join(name);
        std::fs::create_dir_all(folder.join("findings"))?;
        let mut fuzzer = Command::new(&program);
        fuzzer.current_dir(&folder).env("FD_FUZZ_TARGET", name).args(LIMITS);
        if let Some(input) = input {
            return run::check(fuzzer.arg(input));
        }
        fuzzer.args(KEEP_GOING).arg(format!("-max_total_time={seconds}"));
        eprintln!("xtask: fuzzing {name}");
        // The exit code tells only how libFuzzer's last child ended.
        if let Err(error) = run::check(fuzzer.args(["-artifact_prefix=findings/", "corpus"])) {
            findings += &format!("\n{name}: {error:#}");
        }
        for file in std::fs::read_dir(folder.join("findings"))? {
            findings += &format!("\ncargo xtask fuzz {name} {}", file?.path().display());
        }
    }
    ensure!(findings.is_empty(), "repeat each finding, and delete its file when done:{findings}");
    Ok(())
}

/// Builds the instrumented program, and returns its path.
fn build(target_directory: &Path) -> Result<PathBuf> {
    let host = run::output("rustc", &["--print", "host-tuple"])?;
    let mut cargo = run::cargo(&["build", "-p", "fuzz", "--features=libfuzzer", "--profile=fuzz"]);
    // With `--target`, build scripts and macros do not get the flags.
    run::check(cargo.args(["--target", host.trim()]).env("RUSTFLAGS", COVERAGE))?;
    Ok(target_directory.join(host.trim()).join("fuzz/fdfuzz"))
}
