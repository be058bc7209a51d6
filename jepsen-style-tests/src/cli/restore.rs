//! `fdchaos restore`: deletes all data folders while orders are placed, restores the city from its
//! backup, and measures what is lost and how long it takes.

use super::{print, say};
use crate::cluster::ClusterSetup;
use crate::drill::{DrillLoad, DrillRun, Loss};
use anyhow::Result;
use clap::Args;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

/// Interval between two uploads of the log, as in a node's default configuration.
const EVERY_S: u32 = 10;

/// Options of `fdchaos restore`.
#[derive(Debug, Args)]
pub(super) struct Options {
    /// Number of cities that are lost and restored.
    #[arg(long, value_name = "N", default_value_t = 5)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..))]
    rounds: u32,
    /// Duration of the orders before the loss, in seconds. Up to 10 are added at random.
    #[arg(long, value_name = "N", default_value_t = 20)]
    seconds: u64,
    /// Highest allowed age of a missing order, in seconds.
    #[arg(long, value_name = "S", default_value_t = 12.0)]
    age: f64,
    /// Folder for the history and the logs.
    #[arg(long, value_name = "DIR", default_value = "target/chaos")]
    out: PathBuf,
}

pub(super) async fn restore(options: Options) -> Result<u8> {
    std::fs::create_dir_all(&options.out)?;
    let out = options.out.canonicalize()?;
    let mut text = "round  restored  missing  oldest s  state MB  restore s  ready s  \
                    missing by age in seconds\n"
        .to_owned();
    let (mut oldest, mut ready) = (Vec::new(), Vec::new());
    for round in 1..=options.rounds {
        say(&format!("round {round}: three nodes take orders"));
        let loss = Box::pin(lose_and_restore(&out, options.seconds)).await?;
        let Loss { restored, missing, bytes, restore_took, ready_after } = &loss;
        let _ = writeln!(
            text,
            "{round:>5} {restored:>9} {:>8} {:>9.1} {:>9.1} {:>10.1} {:>8.1}  {}",
            missing.len(),
            loss.oldest().as_secs_f64(),
            *bytes as f64 / 1e6,
            restore_took.as_secs_f64(),
            ready_after.as_secs_f64(),
            by_age(missing)
        );
        oldest.push(loss.oldest());
        ready.push(*ready_after);
    }
    oldest.sort_unstable();
    ready.sort_unstable();
    let (middle, worst) = (oldest.len() / 2, oldest[oldest.len() - 1]);
    print(&format!(
        "{text}\noldest missing order: median {:.1?}, worst {worst:.1?}; all nodes ready: median \
         {:.1?}\n",
        oldest[middle], ready[middle]
    ))?;
    Ok(u8::from(worst.as_secs_f64() > options.age))
}

async fn lose_and_restore(out: &Path, seconds: u64) -> Result<Loss> {
    let setup =
        ClusterSetup { backup: true, backup_every_s: Some(EVERY_S), ..ClusterSetup::default() };
    let mut run = Box::pin(DrillRun::begin("restore", out, setup, DrillLoad::FULL)).await?;
    run.backed_up().await?;
    // The loss must hit any moment between two uploads.
    let more = Duration::from_secs_f64(run.random.fraction() * f64::from(EVERY_S));
    let until = Instant::now() + Duration::from_secs(seconds) + more;
    while Instant::now() < until {
        run.some_moment().await?;
    }
    let loss = run.lose_everything().await?;
    run.go_on().await?;
    Box::pin(run.end_after_loss()).await?;
    Ok(loss)
}

/// Counts orders by age, in buckets of two seconds.
fn by_age(missing: &[Duration]) -> String {
    let step = |age: &Duration| age.as_secs() / 2;
    let steps = (0..missing.iter().map(|age| step(age) + 1).max().unwrap_or(0)).map(|n| {
        let count = missing.iter().filter(|age| step(age) == n).count();
        format!("{}-{}: {count}", 2 * n, 2 * n + 2)
    });
    steps.collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_orders_are_grouped_by_age_in_buckets_of_two_seconds() {
        assert_eq!(
            by_age(&[100, 1_999, 4_000].map(Duration::from_millis)),
            "0-2: 2, 2-4: 0, 4-6: 1"
        );
        assert_eq!(by_age(&[]), "");
    }
}
