//! `fdchaos mutants`: plants bugs one by one and checks that the test harness detects each of them.
//!
//! Each attempt is an ordinary run in its own process, which does not know the planted bug.

use super::{print, say};
use crate::nemesis::FaultKind;
use crate::report::HARNESS_FAILED;
use crate::workload::Workload;
use anyhow::{Context, Result, ensure};
use clap::Args;
use domain::mutant::Mutant;
use serde::Serialize;
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Instant;
use tokio::process::Command;

/// Environment variable that names the bug for a node.
const MUTANT: &str = "FD_MUTANT";
/// Exit code: an invariant was violated.
const BROKEN: i32 = 1;
/// Exit code: the test harness failed, so the run proves nothing.
const FAILED: i32 = HARNESS_FAILED as i32;
/// Class of partitions in which one node hears nobody, and is heard by one other.
const ONLY_SPEAKS: &str = "8";

/// Options of `fdchaos mutants`.
#[derive(Debug, Args)]
pub(super) struct Options {
    /// Only test these bugs; all that are possible with real processes if omitted.
    #[arg(long, value_name = "NAMES", value_delimiter = ',', value_parser = mutant)]
    only: Vec<Mutant>,
    /// Duration of the faults in each attempt, in seconds.
    #[arg(long, value_name = "N", default_value_t = 20)]
    seconds: u64,
    /// Attempts for each bug, each with another seed.
    #[arg(long, value_name = "N", default_value_t = 5)]
    tries: u64,
    /// Seed of the first attempt.
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
    /// Folder for reports.
    #[arg(long, value_name = "DIR", default_value = "target/chaos/mutants")]
    out: PathBuf,
    /// Print JSON instead of a table.
    #[arg(long)]
    json: bool,
}

/// Result for one planted bug.
#[derive(Debug, Serialize)]
struct MutantResult {
    mutant: &'static str,
    workload: &'static str,
    nemesis: &'static str,
    caught: bool,
    /// Names of the violated invariants.
    by: BTreeSet<String>,
    /// Time until the bug was detected or the search ended, in seconds. Includes start and checks
    /// of all attempts.
    seconds: f64,
    attempts: u64,
    /// Seed of the attempt that detected the bug.
    seed: u64,
    /// Errors of the test harness, one for each failed attempt.
    failures: Vec<String>,
}

/// Workload and fault that expose a bug. `only` limits the fault to some variants.
#[derive(Clone, Copy, Debug)]
struct MutantTrigger {
    workload: Workload,
    kind: FaultKind,
    only: Option<&'static str>,
}

/// Workload and fault that expose a bug. `None` if only the simulation or a test can inject the
/// fault at the right moment.
fn hunting_ground(mutant: Mutant) -> Option<MutantTrigger> {
    let (workload, kind, only) = match mutant {
        // Entries that a majority has synced survive a power loss of the other nodes, so all nodes
        // must lose power.
        Mutant::AckBeforeFsync => (Workload::Orders, FaultKind::Power, Some("All")),
        // A leader that was only paused hears of the next one before it answers a read.
        Mutant::StaleRead => (Workload::Register, FaultKind::Partition, Some(ONLY_SPEAKS)),
        Mutant::ForgetfulSnapshot => (Workload::Orders, FaultKind::Membership, Some("Wipe")),
        Mutant::RefundTwice => (Workload::Money, FaultKind::Gateway, Some("AnswersLost")),
        Mutant::TransferTwice => (Workload::Money, FaultKind::Gateway, Some("AnswersLost")),
        Mutant::RunUnchecked | Mutant::LatePaymentKept => (Workload::Money, FaultKind::Kill, None),
        Mutant::FeedSkips => (Workload::Feed, FaultKind::Kill, None),
        Mutant::LocalClock => (Workload::Register, FaultKind::Kill, None),
        Mutant::DoubleAssignment | Mutant::StockUnchecked | Mutant::KeyIgnored => {
            (Workload::Orders, FaultKind::Kill, None)
        }
        Mutant::RevocationCached => (Workload::Sessions, FaultKind::Kill, None),
        Mutant::EarlyTimer => (Workload::Orders, FaultKind::Pause, None),
        Mutant::ChecksumIgnored => (Workload::Register, FaultKind::Corruption, Some("Wal")),
        Mutant::OutboxDropped => (Workload::Travel, FaultKind::CityDown, None),
        Mutant::VoteNotSynced | Mutant::RevisionIgnored => return None,
    };
    Some(MutantTrigger { workload, kind, only })
}

fn mutant(text: &str) -> Result<Mutant, String> {
    text.parse().map_err(|unknown: domain::mutant::NoSuchMutant| unknown.to_string())
}

pub(super) async fn mutants(options: Options, fdnode: Option<&Path>) -> Result<u8> {
    let fdnode = fdnode.context(
        "--fdnode must be a build with planted bugs, as created by `cargo xtask chaos mutants`",
    )?;
    let wanted = if options.only.is_empty() { Mutant::ALL.to_vec() } else { options.only.clone() };
    let mut hunts = Vec::new();
    for mutant in wanted {
        match hunting_ground(mutant) {
            Some(ground) => hunts.push(hunt(mutant, ground, &options, fdnode).await?),
            None if mutant == Mutant::RevisionIgnored => {
                say(&format!("{mutant}: a test detects it (cargo xtask test -p domain cold)"));
            }
            None => say(&format!(
                "{mutant}: only simulated cities can detect it (cargo xtask simulate)"
            )),
        }
    }
    ensure!(!hunts.is_empty(), "none of these can be detected with real processes");
    print(&match options.json {
        true => serde_json::to_string_pretty(&hunts)? + "\n",
        false => table(&hunts),
    })?;
    Ok(if hunts.iter().all(|hunt| hunt.caught) { 0 } else { 1 })
}

async fn hunt(
    mutant: Mutant,
    ground: MutantTrigger,
    options: &Options,
    fdnode: &Path,
) -> Result<MutantResult> {
    let began = Instant::now();
    let MutantTrigger { workload, kind, only } = ground;
    let mut hunt = MutantResult {
        mutant: mutant.name(),
        workload: workload.name(),
        nemesis: kind.name(),
        caught: false,
        by: BTreeSet::new(),
        seconds: 0.0,
        attempts: 0,
        seed: options.seed,
        failures: Vec::new(),
    };
    while !hunt.caught && hunt.attempts < options.tries {
        hunt.seed = options.seed + hunt.attempts;
        hunt.attempts += 1;
        say(&format!("{mutant}: {}, seed {}", hunt.cell(), hunt.seed));
        let mut run = Command::new(std::env::current_exe().context("where is this program?")?);
        run.arg("--fdnode").arg(fdnode).arg("run").env(MUTANT, mutant.name());
        run.args(["--workload", workload.name(), "--nemesis", kind.name(), "--json"]);
        run.args(["--seconds", &options.seconds.to_string(), "--seed", &hunt.seed.to_string()]);
        let option = if kind == FaultKind::Partition { "--class" } else { "--only" };
        run.args(only.iter().flat_map(|word| [option, word]));
        run.arg("--out").arg(options.out.join(mutant.name())).kill_on_drop(true);
        let done = run.output().await.context("cannot start a run")?;
        hunt.caught = done.status.code() == Some(BROKEN);
        hunt.by = broken(&done.stdout);
        if done.status.code() == Some(FAILED) {
            let words = String::from_utf8_lossy(&done.stderr);
            let why = words.lines().last().unwrap_or_default().to_owned();
            say(&format!("{mutant}: the test tool failed: {why}"));
            hunt.failures.push(why);
        }
    }
    hunt.seconds = began.elapsed().as_secs_f64();
    say(&format!("{mutant}: {}", hunt.word()));
    Ok(hunt)
}

impl MutantResult {
    fn cell(&self) -> String {
        format!("{} \u{d7} {}", self.workload, self.nemesis)
    }

    fn word(&self) -> String {
        let by: Vec<_> = self.by.iter().map(String::as_str).collect();
        match self.caught {
            true => format!("caught in {:.0} s by {}", self.seconds, by.join(", ")),
            false => {
                let failed = self.failures.len();
                format!("NOT CAUGHT in {} attempts, {failed} of which failed", self.attempts)
            }
        }
    }
}

/// Names of the violated invariants in the JSON output of a run.
fn broken(json: &[u8]) -> BTreeSet<String> {
    let Ok(told) = serde_json::from_slice::<Value>(json) else { return BTreeSet::new() };
    let findings = told["findings"].as_array().into_iter().flatten();
    let invalid = findings.filter(|finding| finding["verdict"]["is"] == "invalid");
    let names = invalid.filter_map(|finding| Some(finding["invariant"].as_str()?.to_owned()));
    let trouble = told["trouble"].as_array().is_some_and(|trouble| !trouble.is_empty());
    names.chain(trouble.then(|| "trouble".to_owned())).collect()
}

fn table(hunts: &[MutantResult]) -> String {
    let mut text = "| planted bug | cell | caught by | seconds | attempts | seed |\n\
                    |---|---|---|---|---|---|\n"
        .to_owned();
    for hunt in hunts {
        let by: Vec<_> = hunt.by.iter().map(String::as_str).collect();
        let by = if hunt.caught { by.join(", ") } else { "**nothing**".to_owned() };
        let MutantResult { mutant, seconds, attempts, seed, .. } = hunt;
        let cell = hunt.cell();
        text += &format!("| {mutant} | {cell} | {by} | {seconds:.0} | {attempts} | {seed} |\n");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn violated_invariants_are_read_from_the_output_of_a_run() {
        let told = br#"{"findings": [
            {"invariant": "I1", "verdict": {"is": "invalid", "total": 1, "examples": []}},
            {"invariant": "I2", "verdict": {"is": "valid", "checked": 3}}
        ], "trouble": ["a node is not well"]}"#;
        assert_eq!(broken(told), BTreeSet::from(["I1".to_owned(), "trouble".to_owned()]));
        assert!(broken(b"").is_empty());
    }
}
