//! `fdload bench streams`: measures the memory and the processor time of open streams, each of a
//! customer who waits for an order.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use serde_json::json;

use crate::bench::pings::couriers::{sign_up_with_codes, start_city};
use crate::bench::pings::mailbox::Mailbox;
use crate::bench::print_data;
use crate::bench::shop::BenchCity;
use crate::cluster::{CitySetup, Cluster};
use crate::http::{HttpRequest, open_stream};
use crate::load::acknowledged_order;

/// Number of concurrent requests.
const AT_ONCE: usize = 64;
/// Number of streams of one account. Each follows an order of its own.
const OF_ACCOUNT: usize = 10;

/// Options of `fdload bench streams`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Numbers of open streams at one node, in rising order.
    #[arg(long, value_delimiter = ',', default_values_t = [5_000, 50_000])]
    pub streams: Vec<usize>,
    /// Seconds for which each number stays open.
    #[arg(long, default_value_t = 15, value_parser = clap::value_parser!(u64).range(1..))]
    pub seconds: u64,
    /// Print one JSON document instead of a table.
    #[arg(long)]
    pub json: bool,
}

/// Starts a city, measures, and stops it.
///
/// # Errors
/// The system allows too few open files, a program does not start, or a stream is refused.
pub async fn run(options: &Options, setup: &CitySetup) -> Result<()> {
    ensure!(options.streams.is_sorted(), "--streams must rise");
    let most = options.streams.last().copied().unwrap_or(0);
    let (mut cluster, mailbox) = start_city(setup, most).await?;
    let measured = measure(options, &cluster, &mailbox, most).await;
    cluster.stop().await;
    measured
}

async fn measure(
    options: &Options,
    cluster: &Cluster,
    mailbox: &Mailbox,
    most: usize,
) -> Result<()> {
    let shop = BenchCity::open(cluster, true).await?;
    shop.postpone_alerts().await?;
    let customers = sign_up_with_codes(&shop.nodes, mailbox, most.div_ceil(OF_ACCOUNT)).await?;
    let lasts = Duration::from_secs(options.seconds);
    let usage = || cluster.memory_bytes(0).zip(cluster.node_cpu_s(0)).context("a node has ended");
    let (mut open, mut rows) = (Vec::new(), Vec::new());
    for count in options.streams.iter().copied() {
        eprintln!("placing orders, and opening {count} streams");
        let known = open.len();
        let placing = stream::iter(known..count).map(async |number| {
            let (person, shot) =
                (&customers[number / OF_ACCOUNT], &shop.shots[number % shop.shots.len()]);
            let order = shot.ask.clone().with_key(&format!("stream-{number}"));
            let answer = person.ask(&shop.nodes, "place", order).await?;
            let id = acknowledged_order(&answer).context("an answer has no order")?;
            anyhow::Ok((person, id, answer.index().unwrap_or(0)))
        });
        let orders: Vec<_> = placing.buffer_unordered(AT_ONCE).try_collect().await?;
        let after = orders.iter().map(|order| order.2).max().unwrap_or(0);
        // Memory of the orders is given back meanwhile.
        tokio::time::sleep(lasts).await;
        let (memory, _) = usage()?;
        let opening = stream::iter(&orders).map(async |(person, id, _)| {
            let ask = HttpRequest::get(&format!("/v1/order/{id}/stream?after={after}"));
            let ask = ask.as_bearer(&person.bearer(&shop.nodes).await?);
            let answer = open_stream(cluster.addresses[0], &ask).await?;
            ensure!(answer.status().is_success(), "a stream is refused: {}", answer.status());
            Ok(answer)
        });
        open.extend(opening.buffer_unordered(AT_ONCE).try_collect::<Vec<_>>().await?);
        let (_, cpu_s) = usage()?;
        tokio::time::sleep(lasts).await;
        let (now, cpu_now_s) = usage()?;
        let kb = now.saturating_sub(memory) as f64 / 1e3 / orders.len().max(1) as f64;
        rows.push((open.len(), kb, now >> 20, (cpu_now_s - cpu_s) / lasts.as_secs_f64()));
    }
    if options.json {
        let rows = rows.iter().map(|(streams, kb, mb, cores)| {
            json!({"streams": streams, "kb_each": kb, "node_mb": mb, "cores": cores})
        });
        return print_data(&json!({"bench": "streams", "rows": Vec::from_iter(rows)}).to_string());
    }
    print_data("streams  KB for each new one  MB of the node  cores of the node")?;
    rows.iter().try_for_each(|(streams, kb, mb, cores)| {
        print_data(&format!("{streams:>7} {kb:>20.1} {mb:>15} {cores:>18.2}"))
    })
}
