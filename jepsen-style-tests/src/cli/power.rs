//! `fdchaos power`: cuts the power of nodes repeatedly while orders are placed, and checks that no
//! acknowledged order is lost.

use super::run::keep;
use super::{RunOptions, print, say};
use crate::history::LineKind;
use crate::nemesis::FaultKind;
use crate::run::{RunPlan, RunVerdict, run as live};
use crate::workload::{PLACE, Workload};
use anyhow::{Result, ensure};
use clap::Args;
use serde_json::json;

/// Options of `fdchaos power`.
#[derive(Debug, Args)]
pub(super) struct Options {
    /// Number of power cuts, of one, two and all nodes in turn.
    #[arg(long, value_name = "N", default_value_t = 50)]
    cycles: u64,
    #[command(flatten)]
    common: RunOptions,
}

/// Maximum number of runs, so that the command always ends.
const RUNS: u64 = 100;

pub(super) async fn power(options: Options) -> Result<u8> {
    let Options { cycles, common } = options;
    let seed = common.seed();
    let (mut cycled, mut acknowledged, mut code, mut nodes) = (0, 0, 0, 0);
    for number in 0..RUNS {
        if cycled >= cycles {
            break;
        }
        let seed = seed.wrapping_add(number);
        let plan = RunPlan {
            workload: Workload::Orders,
            nemesis: FaultKind::Power,
            length: common.length(),
            seed,
            transport: common.transport.0,
            class: None,
            only: None,
            steps: Vec::new(),
            dir: common.out.join(format!("power-{seed}")),
        };
        let outcome = Box::pin(live(&plan, say)).await?;
        keep(&outcome, &plan.dir)?;
        let lost = outcome.gaps.iter().filter(|gap| gap.fault == "power_loss");
        cycled += lost.clone().count() as u64;
        nodes += lost.map(|gap| gap.nodes.len() as u64).sum::<u64>();
        let placed =
            |line: &&crate::history::HistoryLine| line.kind == LineKind::Ok && line.f == PLACE;
        acknowledged += outcome.history.lines.iter().filter(placed).count();
        let word = outcome.word();
        say(&format!("{cycled} of {cycles} losses, {acknowledged} orders acknowledged: {word}"));
        if word != RunVerdict::Valid {
            for finding in outcome.findings.iter().filter(|finding| !finding.passes()) {
                say(&finding.to_string());
            }
            code = word.exit_code();
            break;
        }
    }
    ensure!(cycled > 0, "no power loss happened");
    let told = json!({"losses": cycled, "nodes": nodes, "acknowledged": acknowledged,
        "lost": if code == 0 { json!(0) } else { json!(null) }, "seed": seed});
    print(&match common.json {
        true => format!("{told}\n"),
        false => {
            let end = if code == 0 { "none lost" } else { "and something is wrong" };
            format!(
                "{cycled} power losses of {nodes} nodes in all, \
                 {acknowledged} orders acknowledged, {end}\n"
            )
        }
    })?;
    Ok(code)
}
