//! `fdload bench backup`: measures the latency of orders with and without a backup. Each
//! measurement has a new city, and the two kinds alternate, so that a slow phase of the machine
//! affects both.

use std::fmt::Write as _;
use std::time::Duration;

use anyhow::{Context, Result, ensure};

use crate::bench::orders::{OPEN_CONNECTIONS, WARM_UP, load_of};
use crate::bench::print_data;
use crate::bench::shop::BenchCity;
use crate::cluster::{CitySetup, Cluster};
use crate::latency::Latency;
use crate::load::{self, OrderRate};

/// Options of `fdload bench backup`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Number of measurements of each kind.
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u32).range(1..))]
    pub rounds: u32,
    /// Duration of each measurement in seconds. The log is backed up every 10 seconds.
    #[arg(long, default_value_t = 30)]
    pub seconds: u64,
    /// Orders per second. Latency counts from the time when each order was due.
    #[arg(long, default_value_t = 500.0)]
    pub rate: f64,
    /// Pay in cash, without the payment gateway.
    #[arg(long)]
    pub cash: bool,
}

/// Measures all rounds, and prints each one and the medians.
///
/// # Errors
/// A program does not start, an order is refused, or the backup is not written.
pub async fn run(options: &Options, setup: &CitySetup) -> Result<()> {
    let mut text = format!(
        "POST /v1/order at {} orders/s for {} s; the backup is a folder on the nodes' disk\n\n\
         round  backup    p50 ms    p99 ms    max ms\n",
        options.rate, options.seconds
    );
    let mut p99s = [Vec::new(), Vec::new()];
    for round in 1..=options.rounds {
        for backup in [round.is_multiple_of(2), !round.is_multiple_of(2)] {
            let name = if backup { "with" } else { "without" };
            eprintln!("round {round}, {name} a backup");
            let data = setup.data.as_ref().map(|data| data.join(format!("{round}-{name}")));
            let mut cluster = Cluster::start(&CitySetup { data, backup, ..setup.clone() }).await?;
            let measured = measure(options, &mut cluster, backup).await;
            cluster.stop().await;
            let latency = measured?;
            let (p50, p99, max) = (latency.ms_at(0.5), latency.ms_at(0.99), latency.max_ms());
            let _ = writeln!(text, "{round:>5}  {name:<7} {p50:>8.2} {p99:>9.2} {max:>9.2}");
            p99s[usize::from(backup)].push(p99);
        }
    }
    let [without, with] = p99s.map(median);
    let percent = (with / without - 1.0) * 100.0;
    print_data(&format!(
        "{text}\nmedian p99: {without:.2} ms without a backup, {with:.2} ms with one \
         ({percent:+.1} %)"
    ))
}

async fn measure(options: &Options, cluster: &mut Cluster, backup: bool) -> Result<Latency> {
    let shop = BenchCity::open(cluster, options.cash).await?;
    let pace = OrderRate::Open { per_second: options.rate };
    load::run(load_of(cluster, &shop, WARM_UP, OPEN_CONNECTIONS, pace)).await;
    let lasts = Duration::from_secs(options.seconds);
    let outcome = load::run(load_of(cluster, &shop, lasts, OPEN_CONNECTIONS, pace)).await;
    cluster.check_alive()?;
    ensure!(outcome.refused.is_empty(), "orders were refused: {:?}", outcome.refused);
    if backup {
        cluster.fdctl(&["backup", "status"]).await.context("the backup does not work")?;
    }
    Ok(outcome.latency)
}

/// Returns the middle one of at least one value, or the mean of the two in the middle.
pub(super) fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[(values.len() - 1) / 2].midpoint(values[values.len() / 2])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn median_is_the_middle_of_odd_and_even_numbers_of_values() {
        assert_eq!([vec![9.0, 1.0, 2.0], vec![4.0, 1.0], vec![3.0]].map(median), [2.0, 2.5, 3.0]);
    }
}
