//! `fdload`: the demo and the benchmarks. `cargo xtask demo` and `cargo xtask bench` build the
//! programs and start this one.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Result;
use benches::bench::{
    backup, browse, evening, events, failover, flood, freshness, menu, orders, pings, restore,
    search, soak, streams,
};
use benches::cluster::CitySetup;
use benches::demo;
use benches::stop::StopSignals;
use clap::{Parser, Subcommand};

/// Runs a demo city or measurements on this machine.
#[derive(Debug, Parser)]
#[command(name = "fdload", version = api::version::VERSION, about)]
struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run a city with three nodes, a directory and simulated people until Ctrl-C, then check that
    /// no order is missing.
    Demo(demo::Options),
    /// Measure the performance of a running city.
    Bench {
        /// Keep the nodes' data in this folder, to measure its disk.
        #[arg(long, global = true, value_name = "DIR")]
        data: Option<PathBuf>,
        /// First port of the city [default: free ports].
        #[arg(long, global = true, value_name = "PORT")]
        base_port: Option<u16>,
        /// Keep the city at this feature level, to measure what a later one costs.
        #[arg(long, global = true)]
        level: Option<u32>,
        #[command(subcommand)]
        bench: Bench,
    },
}

#[derive(Debug, Subcommand)]
enum Bench {
    /// Find the highest rate of whole orders, with searches, kitchens, couriers and tracking.
    Evening(evening::Options),
    /// Find the largest city that keeps the limits in a dinner rush at true pace.
    Rush(evening::rush::Options),
    /// Run a town's evening on one node under a cap on memory, and measure it idle. Needs root.
    Small(evening::small::Options),
    /// Measure the memory of open streams.
    Streams(streams::Options),
    /// Measure acknowledged orders per second and their latency.
    Orders(orders::Options),
    /// Measure stored positions of couriers per second, and the time until customers see them.
    Pings(pings::Options),
    /// Measure orders and positions together for minutes, while the leader is killed repeatedly.
    Soak(soak::Options),
    /// Measure the time from an order to the subscribers of events at other nodes.
    Events(events::Options),
    /// Measure the time without acknowledged orders after the leader was killed.
    Failover(failover::Options),
    /// Measure orders while people search in a large city.
    Browse(browse::Options),
    /// Measure the time for one price change in menus of different size.
    Menu(menu::Options),
    /// Measure searches and lists of restaurants per second, compared with `/health`.
    Search(search::Options),
    /// Measure the time until searches at all nodes show a change.
    Freshness(freshness::Options),
    /// Measure orders during many logins with wrong passwords.
    Flood(flood::Options),
    /// Measure the latency of orders with and without a backup, in alternating rounds.
    Backup(backup::Options),
    /// Measure the time until a city is back from its backup.
    Restore(restore::Options),
}

/// Seconds that a restaurant has to accept an order in benchmarks. It is longer than any
/// measurement, because no restaurant accepts orders and none may expire.
const PATIENT_S: u32 = 3_600;

fn main() -> ExitCode {
    let args = Args::parse();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let done = runtime.map_err(Into::into).and_then(|runtime| runtime.block_on(run(args.command)));
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("fdload: {error:#}");
            ExitCode::FAILURE
        }
    }
}

async fn run(command: Command) -> Result<()> {
    let (data, base_port, level, bench) = match command {
        Command::Demo(options) => return demo::run(&options).await,
        Command::Bench { data, base_port, level, bench } => (data, base_port, level, bench),
    };
    // The measured towns are generated, and do not fit the streets of the sample city.
    let setup = CitySetup {
        data,
        base_port,
        level,
        straight_lines: true,
        accept_s: Some(PATIENT_S),
        ..CitySetup::default()
    };
    let mut stop = StopSignals::listen()?;
    let measured = async {
        match &bench {
            Bench::Evening(options) => Box::pin(evening::run(options, &setup)).await,
            Bench::Rush(options) => Box::pin(evening::rush::run(options, &setup)).await,
            Bench::Small(options) => Box::pin(evening::small::run(options, &setup)).await,
            Bench::Streams(options) => Box::pin(streams::run(options, &setup)).await,
            Bench::Orders(options) => orders::run(options, &setup).await,
            Bench::Pings(options) => Box::pin(pings::run(options, &setup)).await,
            Bench::Soak(options) => Box::pin(soak::run(options, &setup)).await,
            Bench::Events(options) => events::run(options, &setup).await,
            Bench::Failover(options) => failover::run(options, &setup).await,
            Bench::Browse(options) => browse::run(options, &setup).await,
            Bench::Menu(options) => menu::run(options, &setup).await,
            Bench::Search(options) => search::run(options, &setup).await,
            Bench::Freshness(options) => freshness::run(options, &setup).await,
            Bench::Flood(options) => flood::run(options, &setup).await,
            Bench::Backup(options) => backup::run(options, &setup).await,
            Bench::Restore(options) => Box::pin(restore::run(options, &setup)).await,
        }
    };
    tokio::select! {
        measured = measured => measured,
        // Dropping the run also kills its processes.
        () = stop.asked() => anyhow::bail!("stopped"),
    }
}
