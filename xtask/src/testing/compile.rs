//! Builds the test programs that were asked for, and lists their tests.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Stdio;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::Test;
use super::options::TestOptions;
use crate::metadata::{Metadata, Target};
use crate::prepare::BuildSetup;
use crate::{build, run};

/// Arguments that give each dependency the features that it has in the whole workspace. These
/// packages have no library, so `--lib` builds nothing of them.
const ALL_FEATURES: &[&str] = &["--package=test-features", "--package=cli", "--package=xtask"];

/// Packages whose integration tests start programs of other packages.
const STARTS_PROGRAMS: &[&str] = &["jepsen-style-tests", "benches", "cli"];

/// Builds the chosen test programs and returns all their tests.
pub(super) fn tests(prepared: &BuildSetup, options: &TestOptions) -> Result<Vec<Test>> {
    let mut targets = Metadata::resolved()?.tested_targets();
    targets.retain(|target| options.wants_target(target));
    for package in &options.packages {
        let found = targets.iter().any(|target| target.package == *package);
        ensure!(found, "no package `{package}` with such tests");
    }
    ensure!(!targets.is_empty(), "no package has such a test program");

    let profile: &[&str] = if options.release { &["--release"] } else { &[] };
    let mut cargo =
        prepared.cargo(&["test", "--no-run", "--message-format=json-render-diagnostics"]);
    if options.wants_all_targets() {
        cargo.args(["--workspace", "--tests"]);
    } else {
        if targets.iter().any(|it| it.kind == "test" && STARTS_PROGRAMS.contains(&&*it.package)) {
            build::binaries(prepared, &[build::PROGRAMS, profile].concat())?;
        }
        cargo.args(selection(&targets));
    }
    eprintln!("xtask: {}", run::shown(cargo.args(profile)));
    let built = cargo.current_dir(run::root()?).stderr(Stdio::inherit()).output();
    let built = built.context("cannot run cargo")?;
    ensure!(built.status.success(), "the build of the tests failed");

    let messages = String::from_utf8_lossy(&built.stdout);
    let messages: Vec<Value> = messages.lines().flat_map(serde_json::from_str).collect();
    let mut tests = Vec::new();
    for target in &targets {
        let program = messages.iter().find_map(|message| program_of(target, message));
        let program =
            program.with_context(|| format!("{} was not built", target.source.display()))?;
        tests.extend(list(target, program)?);
    }
    Ok(tests)
}

/// Returns the arguments with which cargo builds only these targets.
fn selection(targets: &[Target]) -> BTreeSet<String> {
    let mut args: BTreeSet<_> = ALL_FEATURES.iter().map(|&arg| arg.to_owned()).collect();
    for Target { package, kind, name, .. } in targets {
        args.insert(format!("--package={package}"));
        args.insert(if kind == "lib" { "--lib".to_owned() } else { format!("--{kind}={name}") });
    }
    args
}

/// Returns the path of a target's test program. `None` if cargo's message is about something else.
fn program_of<'a>(target: &Target, message: &'a Value) -> Option<&'a str> {
    let source = Path::new(message["target"]["src_path"].as_str()?);
    message["executable"]
        .as_str()
        .filter(|_| source == target.source && message["profile"]["test"] == true)
}

fn list(target: &Target, program: &str) -> Result<Vec<Test>> {
    let all = run::output(program, &["--list", "--format=terse"])?;
    let ignored = run::output(program, &["--list", "--format=terse", "--ignored"])?;
    let test = |line: &str| {
        let name = line.strip_suffix(": test")?.to_owned();
        let ignored = ignored.lines().any(|it| it == line);
        Some(Test { target: target.clone(), program: program.into(), name, ignored })
    };
    Ok(all.lines().filter_map(test).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns all crates that these packages and their tests use, each with its features.
    fn features(packages: &[&str]) -> BTreeSet<String> {
        // `cargo tree` mixes up a crate with its copy for build scripts and macros.
        let edges = "--edges=normal,dev,no-proc-macro";
        let tree = ["tree", edges, "--prefix=none", "--color=never", "--format={p} [{f}]"];
        let tree = run::output(&run::cargo_path(), &[&tree, packages].concat()).unwrap();
        tree.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
    }

    #[test]
    fn tests_of_one_package_get_the_features_of_the_whole_workspace() {
        let (whole, narrow) = (features(&["--workspace"]), features(ALL_FEATURES));
        let differences = narrow.difference(&whole).map(|has| {
            let name = has.split('[').next().unwrap();
            let wanted: Vec<_> = whole.iter().filter(|it| it.starts_with(name)).collect();
            format!("{has} instead of {wanted:?}")
        });
        let text = differences.collect::<Vec<_>>().join("\n");
        assert!(text.is_empty(), "xtask/test-features/Cargo.toml lacks a dev-dependency:\n{text}");
    }
}
