//! Measures orders at a fixed rate and reads at half of their maximum rate, alone and together.
//!
//! These measurements alternate in short rounds, since a machine's speed may change. Each round
//! finds the maximum rate of reads anew. Percentiles are taken over all rounds.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, ensure};

use crate::bench::search::Options;
use crate::bench::search::crowd::{Crowd, Measured, WARM_UP};
use crate::bench::search::report::Row;
use crate::bench::shop::BenchCity;
use crate::cluster::Cluster;
use crate::latency::Latency;
use crate::load::{self, LoadPlan, LoadResult, OrderRate};

/// Number of connections that place orders.
const ORDERERS: usize = 32;

/// Places orders, alone and beside the requests of `crowd`. Sets the latency of those requests in
/// their row `reads`, with and without orders. Returns a row for the orders.
pub(super) async fn orders(
    options: &Options,
    (shop, cluster): (&BenchCity, &Cluster),
    crowd: &mut Crowd,
    reads: &mut Row,
) -> Result<Row> {
    let name = &reads.name;
    eprintln!("orders beside {name}, {} s", 4 * options.seconds);
    let shots = shop.renewed_shots().await?;
    let order = |step: String, lasts: Duration| {
        let plan = LoadPlan {
            nodes: cluster.addresses.clone(),
            shots: Arc::clone(&shots),
            connections: ORDERERS,
            lasts,
            pace: OrderRate::Open { per_second: options.orders },
            run: format!("{name}-{step}"),
        };
        async { checked(load::run(plan).await) }
    };
    let lasts = Duration::from_secs(options.seconds) / options.rounds.get();
    let [mut alone, mut beside_reads] = [(); 2].map(|()| Latency::default());
    let [mut of_quiet_reads, mut of_busy_reads] = [(); 2].map(|()| Latency::default());
    let mut alone_for = Duration::ZERO;
    order("warm-up".to_owned(), WARM_UP).await?;
    for round in 1..=options.rounds.get() {
        let most = crowd.run(lasts, None).await?.count() as f64 / lasts.as_secs_f64();
        let quiet_reads = crowd.run(lasts, Some(most / 2.0)).await?;
        let quiet = order(format!("quiet-{round}"), lasts).await?;
        alone.add(&quiet.latency);
        alone_for += quiet.took;
        let busy = order(format!("busy-{round}"), lasts);
        let (busy, busy_reads) = tokio::try_join!(busy, crowd.run(lasts, Some(most / 2.0)))?;
        let [quiet_ms, busy_ms] = [&quiet_reads, &busy_reads].map(|reads| reads.ms_at(0.99));
        let [alone_ms, beside_ms] = [&quiet, &busy].map(|orders| orders.latency.ms_at(0.99));
        eprintln!(
            "round {round}: p99 of {:.0} {name} a second {quiet_ms:.1} ms, beside orders \
             {busy_ms:.1}; p99 of orders {alone_ms:.1}, beside {name} {beside_ms:.1}",
            most / 2.0
        );
        beside_reads.add(&busy.latency);
        of_quiet_reads.add(&quiet_reads);
        of_busy_reads.add(&busy_reads);
    }
    let per_second = alone.count() as f64 / alone_for.as_secs_f64();
    let measured = Measured { per_second, full: Latency::default(), steady: alone };
    let row = Row::of(format!("orders, {name}"), options.restaurants, measured);
    reads.measured.steady = of_quiet_reads;
    reads.busy = Some(of_busy_reads);
    Ok(Row { busy: Some(beside_reads), ..row })
}

/// Reports rejected orders, and fails if none was accepted.
fn checked(result: LoadResult) -> Result<LoadResult> {
    let refused = &result.refused;
    ensure!(result.latency.count() > 0, "no order was accepted: {refused:?}");
    if !refused.is_empty() {
        eprintln!("rejected orders: {refused:?}");
    }
    Ok(result)
}
