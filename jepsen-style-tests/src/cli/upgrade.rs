//! `fdchaos upgrade`: replaces the nodes of an older release one by one while orders are placed.

use super::{print, say};
use crate::cluster::{ClusterSetup, Release};
use crate::drill::{DrillLoad, DrillRun};
use crate::programs::{fdnode, use_fdnode};
use anyhow::Result;
use clap::Args;
use std::path::PathBuf;

/// Options of `fdchaos upgrade`.
#[derive(Debug, Args)]
pub(super) struct Options {
    /// Folder with the fdnode of the older release.
    #[arg(long, value_name = "DIR")]
    from: PathBuf,
    /// Longest allowed time without an acknowledged order, in seconds.
    #[arg(long, value_name = "S", default_value_t = 3.0)]
    gap: f64,
    /// Folder for the history and the logs.
    #[arg(long, value_name = "DIR", default_value = "target/chaos")]
    out: PathBuf,
}

pub(super) async fn upgrade(options: Options) -> Result<u8> {
    let Options { from, gap, out } = options;
    let program = std::path::absolute(from.join("fdnode"))?;
    anyhow::ensure!(program.is_file(), "no fdnode found in {}", from.display());
    let old = Release { fdnode: program.clone(), newest_level: None };
    let new = Release { fdnode: fdnode()?, newest_level: None };
    use_fdnode(program);
    std::fs::create_dir_all(&out)?;
    let out = out.canonicalize()?;
    let setup = ClusterSetup { certificates: true, older_release: true, ..ClusterSetup::default() };
    let mut run = Box::pin(DrillRun::begin("upgrade", &out, setup, DrillLoad::FULL)).await?;
    say("three nodes of the old release take orders");
    Box::pin(run.upgrade(&old, &new, say)).await?;
    let level = run.raise_level().await?;
    say(&format!("the city is at level {level}"));
    let summary = Box::pin(run.end()).await?;
    let longest = summary.longest_gap.as_secs_f64();
    print(&format!(
        "{} orders acknowledged, none missing; equal state hashes; level {level}; longest time \
         without an acknowledged order {longest:.2} s\n",
        summary.acknowledged
    ))?;
    Ok(u8::from(longest > gap))
}
