//! `fdchaos run` and `fdchaos replay`.

use super::{RunOptions, nemesis, print, say, workload};
use crate::history::History;
use crate::nemesis::FaultKind;
use crate::report::{self, MatrixCell, REPORT};
use crate::run::{HISTORY, RunOutcome, RunPlan, run as live};
use crate::transport::TransportKind;
use crate::workload::Workload;
use anyhow::{Context, Result};
use clap::Args;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Options of `fdchaos run`.
#[derive(Debug, Args)]
pub(super) struct Options {
    /// Workload; see `fdchaos list`.
    #[arg(long, value_name = "NAME", value_parser = workload)]
    workload: Workload,
    /// Kind of fault; see `fdchaos list`.
    #[arg(long, value_name = "NAME", default_value = "none", value_parser = nemesis)]
    nemesis: FaultKind,
    /// Cut only links of this symmetry class, from 1 to 16; for partitions only.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=16))]
    class: Option<u8>,
    /// Only faults whose description contains this word, such as wal, leader or AnswersLost.
    #[arg(long, value_name = "WORD", conflicts_with = "class")]
    only: Option<String>,
    #[command(flatten)]
    common: RunOptions,
}

/// Options of `fdchaos replay`, which repeats an earlier run.
#[derive(Debug, Args)]
pub(super) struct Replay {
    /// Folder of a run, or its history file.
    #[arg(value_name = "DIR|FILE")]
    of: PathBuf,
    /// Print JSON instead of a table.
    #[arg(long)]
    json: bool,
}

pub(super) async fn run(options: Options) -> Result<u8> {
    let Options { workload, nemesis, class, only, common } = options;
    let seed = common.seed();
    let plan = RunPlan {
        workload,
        nemesis,
        length: common.length(),
        seed,
        transport: common.transport.0,
        class,
        only,
        steps: Vec::new(),
        dir: common.out.join(format!("{workload}-{}-{seed}", nemesis.name())),
    };
    one(&plan, common.json).await
}

pub(super) async fn replay(options: Replay) -> Result<u8> {
    let Replay { of, json } = options;
    let file = if of.is_dir() { of.join(HISTORY) } else { of };
    let header = History::read(&file)?.header;
    let config = &header.config;
    let parsed = |why: String| anyhow::anyhow!("{}: {why}", file.display());
    let all = [TransportKind::Direct, TransportKind::Proxy, TransportKind::Namespaces];
    let folder = file.parent().context("a history lies in a folder")?;
    let name = folder.file_name().and_then(|name| name.to_str()).unwrap_or("run");
    let class = config.more.get("class").and_then(serde_json::Value::as_u64);
    let plan = RunPlan {
        workload: config.workload.parse().map_err(parsed)?,
        nemesis: config.nemesis.parse().map_err(parsed)?,
        length: Duration::from_secs_f64(config.minutes * 60.0),
        seed: header.seed,
        transport: all.into_iter().find(|choice| choice.name() == config.transport),
        class: class.and_then(|class| u8::try_from(class).ok()),
        only: config.more.get("only").and_then(|only| only.as_str().map(str::to_owned)),
        steps: Vec::new(),
        dir: folder.with_file_name(format!("{name}-again")),
    };
    one(&plan, json).await
}

async fn one(plan: &RunPlan, json: bool) -> Result<u8> {
    say(&format!("seed {}; again with: {}", plan.seed, plan.command()));
    let outcome = live(plan, say).await.with_context(|| {
        format!("seed {}, logs in {}", plan.seed, plan.dir.join("city").display())
    })?;
    keep(&outcome, &plan.dir)?;
    print(&told(&outcome, json)?)?;
    say(&format!("report: {}", plan.dir.join(REPORT).display()));
    Ok(outcome.word().exit_code())
}

/// Writes the report and the result into the folder of the run.
pub(super) fn keep(outcome: &RunOutcome, dir: &Path) -> Result<()> {
    report::write(outcome, dir)?;
    let file = dir.join(CELL);
    let row = serde_json::to_string_pretty(&MatrixCell::of(outcome))?;
    std::fs::write(&file, row).with_context(|| file.display().to_string())
}

/// File with the result of a run, in its folder.
pub(super) const CELL: &str = "cell.json";

/// Result of a run as text or JSON.
pub(super) fn told(outcome: &RunOutcome, json: bool) -> Result<String> {
    if json {
        let value = serde_json::json!({
            "cell": MatrixCell::of(outcome),
            "findings": outcome.findings,
            "coverage": outcome.coverage,
            "gaps": outcome.gaps,
            "trouble": outcome.trouble,
        });
        return Ok(serde_json::to_string_pretty(&value)? + "\n");
    }
    let mut text = String::new();
    for finding in outcome.findings.iter().chain([&outcome.coverage]) {
        text += &format!("{finding}\n");
    }
    for trouble in &outcome.trouble {
        text += &format!("trouble: {trouble}\n");
    }
    for (fault, silence) in outcome.faults() {
        let seconds = |ms: Option<u64>| {
            ms.map_or_else(|| "-".to_owned(), |ms| format!("{:.2} s", ms as f64 / 1e3))
        };
        text += &format!(
            "{fault} \u{d7} {}: longest silence {} with a majority, {} without\n",
            silence.times,
            seconds(silence.with_majority_ms),
            seconds(silence.without_majority_ms)
        );
    }
    let total = outcome.total();
    text += &format!(
        "{}: {} ok, {} rejected, {} unknown, seed {}\n",
        outcome.word(),
        total.ok,
        total.rejected,
        total.unknown,
        outcome.history.header.seed
    );
    Ok(text)
}
