//! `fdload bench streams`: measures the memory and the processor time of open streams, each of a
//! customer who waits for an order.

use std::net::SocketAddr;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use hyper::Response;
use hyper::body::Incoming;
use serde::Serialize;
use serde_json::json;

use crate::bench::pings::couriers::{sign_up_with_codes, start_city};
use crate::bench::pings::mailbox::Mailbox;
use crate::bench::print_data;
use crate::bench::shop::BenchCity;
use crate::cluster::{CitySetup, Cluster};
use crate::http::{HttpRequest, open_stream, open_streams_together};
use crate::load::acknowledged_order;

/// Number of concurrent requests.
const AT_ONCE: usize = 64;
/// Number of streams of one account. Each follows an order of its own.
const OF_ACCOUNT: usize = 10;
/// Number of streams up to which each has a connection of HTTP/1.1. More would exceed a node's
/// default limit of connections, so they share those of HTTP/2.
const OWN_CONNECTIONS: usize = 15_000;
/// The streams count as open when the node has used less than so many cores for this time.
const BUSY_CORES: f64 = 0.8;
const SETTLES: Duration = Duration::from_millis(200);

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

/// Results for one number of streams.
#[derive(Debug, Serialize)]
struct Row {
    streams: usize,
    /// Streams on each new connection.
    on_a_connection: usize,
    /// Memory and processor time for each new stream.
    kb_each: f64,
    opening_ms: f64,
    node_mb: u64,
    /// Cores that keep all streams alive.
    cores: f64,
}

/// Returns how many new streams share a connection, if there are this many in all.
fn on_a_connection(streams: usize) -> usize {
    if streams <= OWN_CONNECTIONS { 1 } else { OF_ACCOUNT }
}

/// Starts a city, measures, and stops it.
///
/// # Errors
/// The system allows too few open files, a program does not start, or a stream is refused.
pub async fn run(options: &Options, setup: &CitySetup) -> Result<()> {
    ensure!(options.streams.is_sorted(), "--streams must rise");
    let steps = [0].iter().chain(&options.streams).zip(&options.streams);
    let connections = steps.map(|(known, all)| (all - known).div_ceil(on_a_connection(*all))).sum();
    let (mut cluster, mailbox) = start_city(setup, connections).await?;
    let rows = measure(options, &cluster, &mailbox).await;
    cluster.stop().await;
    if options.json {
        return print_data(&json!({"bench": "streams", "rows": rows?}).to_string());
    }
    print_data("                         for each new stream       of the node")?;
    print_data("streams  on a connection    KB  ms to open it      MB  cores")?;
    rows?.iter().try_for_each(
        |Row { streams, on_a_connection, kb_each, opening_ms, node_mb, cores }| {
            print_data(&format!(
                "{streams:>7} {on_a_connection:>16} {kb_each:>5.1} {opening_ms:>14.2} {node_mb:>7} \
             {cores:>6.2}"
            ))
        },
    )
}

async fn measure(options: &Options, cluster: &Cluster, mailbox: &Mailbox) -> Result<Vec<Row>> {
    let shop = BenchCity::open(cluster, true).await?;
    shop.postpone_alerts().await?;
    let most = options.streams.last().copied().unwrap_or(0);
    let customers = sign_up_with_codes(&shop.nodes, mailbox, most.div_ceil(OF_ACCOUNT)).await?;
    let lasts = Duration::from_secs(options.seconds);
    let usage = || cluster.memory_bytes(0).zip(cluster.node_cpu_s(0)).context("a node has ended");
    let (mut open, mut rows) = (Vec::new(), Vec::new());
    for streams in options.streams.iter().copied() {
        eprintln!("placing orders, and opening {streams} streams");
        let placing = stream::iter(open.len()..streams).map(async |number| {
            let (person, shot) =
                (&customers[number / OF_ACCOUNT], &shop.shots[number % shop.shots.len()]);
            let order = shot.ask.clone().with_key(&format!("stream-{number}"));
            let answer = person.ask(&shop.nodes, "place", order).await?;
            let id = acknowledged_order(&answer).context("an answer has no order")?;
            let ask = HttpRequest::get(&format!("/v1/order/{id}/stream"));
            anyhow::Ok(ask.as_bearer(&person.bearer(&shop.nodes).await?))
        });
        let asks: Vec<_> = placing.buffer_unordered(AT_ONCE).try_collect().await?;
        // Memory of the orders is given back meanwhile.
        tokio::time::sleep(lasts).await;
        let (memory, cpu_before_s) = usage()?;
        let on_a_connection = on_a_connection(streams);
        open.extend(open_all(cluster.addresses[0], &asks, on_a_connection).await?);
        // The streams still read the earlier events of their orders.
        let mut cpu_s = cpu_before_s;
        while usage()?.1 - cpu_s > BUSY_CORES * SETTLES.as_secs_f64() {
            cpu_s = usage()?.1;
            tokio::time::sleep(SETTLES).await;
        }
        let (_, cpu_s) = usage()?;
        tokio::time::sleep(lasts).await;
        let ((now, cpu_now_s), new) = (usage()?, asks.len().max(1) as f64);
        rows.push(Row {
            streams: open.len(),
            on_a_connection,
            kb_each: now.saturating_sub(memory) as f64 / 1e3 / new,
            opening_ms: (cpu_s - cpu_before_s) * 1e3 / new,
            node_mb: now >> 20,
            cores: (cpu_now_s - cpu_s) / lasts.as_secs_f64(),
        });
    }
    Ok(rows)
}

async fn open_all(
    node: SocketAddr,
    asks: &[HttpRequest],
    on_a_connection: usize,
) -> Result<Vec<Response<Incoming>>> {
    let opening = stream::iter(asks.chunks(on_a_connection)).map(async |asks| match asks {
        [ask] if on_a_connection == 1 => Ok(vec![open_stream(node, ask).await?]),
        asks => open_streams_together(node, asks).await,
    });
    let answers: Vec<_> = opening.buffer_unordered(AT_ONCE).try_concat().await?;
    if let Some(refused) = answers.iter().find(|answer| !answer.status().is_success()) {
        bail!("a stream is refused: {}", refused.status());
    }
    Ok(answers)
}
