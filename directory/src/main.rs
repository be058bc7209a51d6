//! Program `fddirectory`: reads its configuration and serves until it gets a signal to stop.

use anyhow::Context;
use api::version::VERSION;
use clap::Parser;
use cluster_config::{DirectoryConfig, Log, LogFormat};
use directory::Directory;
use std::io::IsTerminal;
use std::path::PathBuf;
use tokio::signal::unix::{SignalKind, signal};
use tracing_subscriber::EnvFilter;

/// Finds the city for a location and forwards requests to its nodes.
#[derive(Debug, Parser)]
#[command(name = "fddirectory", version = VERSION)]
struct Args {
    /// Configuration file, read again on SIGHUP. `fdctl config reference --directory` explains
    /// every key.
    #[arg(long, env = "FDDIRECTORY_CONFIG", default_value = "directory.toml")]
    config: PathBuf,
    /// Print what programs may rely on as JSON, for `cargo xtask compat`, and start nothing.
    #[arg(long, hide = true)]
    contract: bool,
}

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let args = Args::parse();
    if args.contract {
        return Ok(directory::contract::print()?);
    }
    let config = DirectoryConfig::load(&args.config)
        .with_context(|| format!("{} is not a configuration", args.config.display()))?;
    start_log(&config.log)?;
    // Installed before anything starts, so that an early signal does not kill the process.
    let mut terminate = signal(SignalKind::terminate())?;
    let mut interrupt = signal(SignalKind::interrupt())?;
    let mut hangup = signal(SignalKind::hangup())?;
    let directory = Directory::start(config).await?;
    tracing::info!(at = %directory.address(), "the directory is ready for requests");
    let reloader = directory.reloader();
    tokio::spawn(async move {
        while hangup.recv().await.is_some() {
            // A refused file is reported by the reloader.
            let _ = reloader.reload(&args.config).await;
        }
    });
    let stop = async move {
        tokio::select! {
            _ = terminate.recv() => {}
            _ = interrupt.recv() => {}
        }
    };
    directory.serve(stop).await;
    Ok(())
}

fn start_log(log: &Log) -> anyhow::Result<()> {
    let filter = EnvFilter::try_new(&log.level).context("log.level")?;
    let lines = tracing_subscriber::fmt().with_env_filter(filter).with_writer(std::io::stderr);
    let lines = lines.with_ansi(std::io::stderr().is_terminal());
    match log.format {
        LogFormat::Text => lines.init(),
        LogFormat::Json => lines.json().init(),
    }
    Ok(())
}
