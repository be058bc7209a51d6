//! Replaces the nodes of an older release one by one. The current program stands in for the older
//! one: with `upgrade.newest_level = 1` it accepts and writes only what that release did.

use crate::root;
use anyhow::{Result, ensure};
use jepsen_style_tests::cluster::{ClusterSetup, Release};
use jepsen_style_tests::drill::{DrillLoad, DrillRun};

#[tokio::test]
async fn cluster_is_upgraded_under_load() -> Result<()> {
    let setup = ClusterSetup { newest_level: Some(1), ..ClusterSetup::default() };
    let mut run = DrillRun::begin("upgraded", root(), setup, DrillLoad::LIGHT).await?;
    let (old, new) = (Release::built(Some(1))?, Release::built(None)?);
    run.upgrade(&old, &new, |what| eprintln!("{what}")).await?;
    let level = run.raise_level().await?;
    ensure!(level > 1, "the city has stayed at level {level}");
    run.end().await.map(drop)
}
