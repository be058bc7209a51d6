//! `fdnode serve DIR` founds or continues a city in a folder, and `fdnode --config FILE` runs one
//! node from its file. `fdnode restore` restores a city from its backup or from one data folder.
//! `fdnode backup` reads a backup without a running node.

use anyhow::Context;
use api::version::VERSION;
use clap::{ArgMatches, CommandFactory, FromArgMatches, Parser, Subcommand};
use cluster_config::Config;
use node::backup::{BackupCommand, ColdPrune};
use node::node::Node;
use node::recovering::Recover;
use node::restoring::Restore;
use node::serve::{Serve, ServedFolder};
use raft::{StartError, WallClock};
use sd_notify::NotifyState;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};
use tokio::signal::unix::{SignalKind, signal};
use tokio_util::sync::CancellationToken;

/// Memory allocator. The system's allocator took a sixth of the time of placing an order (measured
/// by sampling).
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Exit code of a node that must be replaced. `ops/fdnode@.service` does not restart it.
const DO_NOT_RESTART: u8 = 78;
/// Longest wait until the last requests to a stopped node have released its database, and the
/// pause between two attempts to open it.
const RELEASED: (Duration, Duration) = (Duration::from_secs(60), Duration::from_millis(200));

/// Runs one node of a food-delivery city. Begin with `fdnode serve DIR --name TOWN`.
#[derive(Debug, Parser)]
#[command(name = "fdnode", version = VERSION)]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
struct Args {
    /// Configuration file of the node. `fdctl config reference` explains every key.
    #[arg(long, env = "FD_CONFIG", required_unless_present = "contract")]
    config: Option<PathBuf>,
    /// Print the interfaces that other programs depend on as JSON, for `cargo xtask compat`,
    /// without starting a node.
    #[arg(long, hide = true)]
    contract: bool,
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Subcommand)]
enum Command {
    Serve(Box<Serve>),
    Restore(Restore),
    Backup(BackupCommand),
    Recover(Recover),
    #[command(hide = true)]
    ColdPrune(ColdPrune),
}

impl Args {
    /// Returns true if little memory counts for more than the last tenth of speed.
    fn saves_memory(&self) -> bool {
        // A pipe could not be read a second time.
        let file = self.config.as_deref().filter(|file| file.is_file());
        let config = file.and_then(|file| Config::load(file).ok());
        matches!(self.command, Some(Command::Serve(_)))
            || config.map_or_else(node_process::memory::budget, |it| it.node.memory()).is_small()
    }
}

fn main() -> ExitCode {
    node::parse_upload_if_child();
    let line = Args::command().get_matches();
    let args = Args::from_arg_matches(&line).unwrap_or_else(|error| error.exit());
    match prepare_process(&args, &line) {
        Ok(()) => run_and_report(args),
        Err(error) => report(&error),
    }
}

/// Chooses the allocator's settings, the umask and the user, while the process has one thread.
fn prepare_process(args: &Args, line: &ArgMatches) -> anyhow::Result<()> {
    if args.contract {
        return Ok(());
    }
    if args.saves_memory() {
        node_process::memory::restart_lean()
            .context("cannot start this program again: set MIMALLOC_PURGE_DELAY=0 to go without")?;
    }
    if let Err(error) = node::keep_private() {
        eprintln!(
            "fdnode: core dumps could not be disabled, so a crash may write keys to disk: {error}"
        );
    }
    owned_path(line).map_or(Ok(()), |path| node_process::owner::work_as_owner_of(&path))
}

/// Finds the file or folder whose owner must own what this command line writes. `None` if the
/// command leaves nothing in the folders of a city.
fn owned_path(line: &ArgMatches) -> Option<PathBuf> {
    let (command, options) = line.subcommand().unwrap_or(("", line));
    let path = |name: &str| options.try_get_one::<PathBuf>(name).ok().flatten().cloned();
    match (command, options.subcommand_name()) {
        ("serve", _) => return path("dir").map(|dir| served_data(&dir).unwrap_or(dir)),
        ("backup", Some("keep")) => {}
        // Only root may be able to read the credentials that delete.
        ("backup" | "cold-prune" | "recover", _) => return None,
        _ => {}
    }
    let configured = || {
        // A pipe could not be read a second time.
        let file = path("config").filter(|file| file.is_file())?;
        Some(Config::load(&file).ok()?.node.data_dir)
    };
    let data = path("from_node").or_else(|| path("to")).or_else(configured)?;
    // A node that has always run as root goes on like that, also in the folder of another user.
    let marker = std::path::absolute(data).ok()?.join("node.id");
    marker.ancestors().find(|it| it.exists()).map(Path::to_owned)
}

/// Finds a file in the data of a served node. `None` if none has run in this folder.
fn served_data(dir: &Path) -> Option<PathBuf> {
    let files = cluster_config::folder::node_files(dir).ok()?.into_values();
    let configs = files.filter_map(|file| Config::load(&file).ok());
    configs.map(|config| config.node.data_dir.join("node.id")).find(|it| it.exists())
}

#[tokio::main]
async fn run_and_report(args: Args) -> ExitCode {
    match run(args).await {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => report(&error),
    }
}

fn report(error: &anyhow::Error) -> ExitCode {
    tracing::error!("{error:#}");
    eprintln!("fdnode: {error:#}");
    let stays_out = matches!(error.downcast_ref(), Some(StartError::DiffersAgain { .. }));
    if stays_out { ExitCode::from(DO_NOT_RESTART) } else { ExitCode::FAILURE }
}

async fn run(args: Args) -> anyhow::Result<()> {
    if args.contract {
        return Ok(node::contract::print()?);
    }
    match args.command {
        Some(Command::Serve(serve)) => {
            let no_start = serve.no_start;
            let folder = Box::pin(serve.prepare()).await?;
            if no_start {
                return Ok(());
            }
            let (file, config) = (folder.file.clone(), folder.config.clone());
            return Box::pin(run_node(&file, config, Some(folder))).await;
        }
        Some(Command::Restore(restore)) => return restore.run().await,
        Some(Command::Backup(backup)) => return backup.run().await,
        Some(Command::ColdPrune(prune)) => return prune.run().await,
        Some(Command::Recover(recover)) => return recover.run(),
        None => {}
    }
    let file = args.config.context("--config is missing")?;
    #[cfg(feature = "mutants")]
    node::mutant::plant()?;
    let config = Config::load(&file).with_context(|| file.display().to_string())?;
    Box::pin(run_node(&file, config, None)).await
}

/// Runs a node until a signal or a failure.
async fn run_node(
    file: &Path,
    mut config: Config,
    mut folder: Option<ServedFolder>,
) -> anyhow::Result<()> {
    node::logs::begin(&config.log)?;
    let ended = stop_signal()?;
    // SIGHUP reloads the HTTPS certificate. Without this handler it would end a node that has none.
    let _reload = signal(SignalKind::hangup())?;
    let mut patience = Duration::ZERO;
    loop {
        let (node, served) = (Box::pin(start(&config, &ended, patience)).await?, folder.as_ref());
        // Tells systemd that the node accepts requests, if systemd started it.
        let _ = sd_notify::notify(&[NotifyState::Ready]);
        let failed = tokio::select! {
            failed = ended.run_until_cancelled(node.failed()) => failed,
            Some(never) = async { served?.welcome(&node).await } => never,
            Some(never) = async { served?.follow_keys(&node).await } => never,
            never = node::growing::keep_file_current(file, &config, node.city()) => never,
        };
        let starts_again = node.must_start_again();
        node.stop().await;
        match failed {
            None => return Ok(()),
            Some(_) if starts_again => tracing::warn!("starting again with new values or keys"),
            Some(why) => anyhow::bail!("this node has stopped: {why}"),
        }
        if let Some(folder) = &mut folder {
            folder.reload()?;
            config = folder.config.clone();
        }
        patience = RELEASED.0;
    }
}

/// Starts a node. While its database is in use, tries again for the time of `patience`.
async fn start(
    config: &Config,
    ended: &CancellationToken,
    patience: Duration,
) -> anyhow::Result<Node> {
    let began = Instant::now();
    let is_busy = |error: &anyhow::Error| {
        let mut causes = error.chain().filter_map(|it| it.downcast_ref::<std::io::Error>());
        causes.any(|it| it.kind() == std::io::ErrorKind::ResourceBusy)
    };
    loop {
        match Node::start_until(config.clone(), WallClock::default(), ended).await {
            Err(error) if is_busy(&error) && began.elapsed() < patience => {}
            started => return started,
        }
        tokio::time::sleep(RELEASED.1).await;
    }
}

/// Returns a token that SIGINT and SIGTERM cancel.
fn stop_signal() -> std::io::Result<CancellationToken> {
    let ended = CancellationToken::new();
    for kind in [SignalKind::interrupt(), SignalKind::terminate()] {
        let (mut signal, ended) = (signal(kind)?, ended.clone());
        tokio::spawn(async move {
            signal.recv().await;
            ended.cancel();
        });
    }
    Ok(ended)
}
