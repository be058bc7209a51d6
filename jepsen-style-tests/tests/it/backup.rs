//! Tests that a cluster is restored from its backup after all disks were lost under load.

use crate::root;
use anyhow::{Result, ensure};
use jepsen_style_tests::cluster::{BACKUP_EVERY_S, ClusterSetup};
use jepsen_style_tests::drill::{DrillLoad, DrillRun};
use std::time::{Duration, Instant};

/// Maximum time of an upload on a busy machine.
const UPLOADED_WITHIN: Duration = Duration::from_secs(3);

/// Only orders after the last reported upload may be missing, and none that is older than one
/// interval and one upload.
#[tokio::test]
async fn cluster_is_restored_from_its_backup_after_all_disks_are_lost() -> Result<()> {
    let setup = ClusterSetup { backup: true, ..ClusterSetup::default() };
    let mut run = DrillRun::begin("backup", root(), setup, DrillLoad::BRIEF).await?;
    run.backed_up().await?;
    run.go_on().await?;
    let saved_until = Instant::now();
    run.backed_up().await?;
    run.some_moment().await?;
    let most = Duration::from_secs(BACKUP_EVERY_S.into()) + UPLOADED_WITHIN;
    let most = most.min(saved_until.elapsed());
    let mut missing = run.lose_everything().await?.missing;
    missing.sort_unstable();
    eprintln!("age of the missing orders: {missing:.1?}");
    let oldest = missing.last().copied().unwrap_or_default();
    ensure!(oldest <= most, "an order is missing that is {oldest:?} old");
    run.go_on().await?;
    run.end_after_loss().await
}
