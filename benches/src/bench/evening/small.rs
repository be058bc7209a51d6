//! `fdload bench small`: a town's evening on one `fdnode serve`, under a cap on memory.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use cluster_config::{Config, Gateway, NoticeAdapter};
use hyper::Method;
use jepsen_style_tests::process::{Launch, Process};
use jepsen_style_tests::programs::{built, fdctl};
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::stage::{Cast, Stage};
use super::{COURIERS_AN_ORDER, Evening, rate};
use crate::bench::pings::mailbox::Mailbox;
use crate::bench::print_data;
use crate::bench::shop::BenchCity;
use crate::cgroup::MemoryCap;
use crate::cluster::{CitySetup, Cluster, add_backup, free_ports, reconfigure};
use crate::http::{Connection, HttpRequest};
use crate::random::Random;
use crate::usage::{figure, wake_ups};
use crate::world::person::SimulatedPerson;
use crate::world::send;

/// Login and password of the operator.
const OPERATOR: (&str, &str) = ("operator@example.org", "a small town's evening");
/// Time for which an idle node settles, and for which it is then measured.
const IDLE: Duration = Duration::from_secs(9);
/// Interval for reading the memory, and the output of the starting node.
const LOOK_EVERY: Duration = Duration::from_millis(20);
/// Time limit until the node prints its link.
const LINK_WITHIN: Duration = Duration::from_secs(60);
/// Pause between two logins with a password.
const LOGIN_EVERY: Duration = Duration::from_secs(1);
/// Pause between two uploads of a photo.
const PHOTO_EVERY: Duration = Duration::from_secs(10);
/// Height and width of a photo, as from a phone.
const PHOTO: [u16; 2] = [3_000, 4_000];

/// Options of `fdload bench small`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Cap for the node, its child processes and their cached files, in millions of bytes.
    #[arg(long, default_value_t = 512)]
    pub cap_mb: u32,
    /// Restaurants in the town.
    #[arg(long, default_value_t = 30)]
    pub restaurants: usize,
    /// Orders per second. 25 couriers work for each.
    #[arg(long, default_value_t = 4.0, value_parser = rate)]
    pub rate: f64,
    /// Length of the evening in seconds.
    #[arg(long, default_value_t = 250, value_parser = clap::value_parser!(u32).range(1..))]
    pub seconds: u32,
    /// Program to measure [default: the fdnode beside fdload].
    #[arg(long, value_name = "FILE")]
    pub fdnode: Option<PathBuf>,
}

/// Founds the town, plays its evening, and prints the node's use of memory.
///
/// # Errors
/// The cap cannot be set, a process is killed, a request fails, or an order is not delivered.
pub async fn run(options: &Options, setup: &CitySetup) -> Result<()> {
    let cap = MemoryCap::new(u64::from(options.cap_mb) * 1_000_000)?;
    let home = tempfile::tempdir_in(setup.data.clone().unwrap_or_else(std::env::temp_dir))?;
    let port = setup.base_port.map_or_else(free_ports, Ok)?;
    let (mailbox, dir) = (Mailbox::open().await?, home.path().join("town"));
    let mut node = capped_node(options, &cap, home.path(), port)?;
    let claimed = claim(&mut node, home.path(), port).await;
    node.stop().await;
    claimed?;
    reconfigure(&dir, 1, |config| {
        (config.setup.imitations, config.payments.gateway) = (true, Gateway::Embedded);
        config.notices.adapter = NoticeAdapter::Http;
        config.notices.email_url = Some(format!("http://{}/", mailbox.address));
        add_backup(config, home.path())
    })?;
    node.start()?;
    let (pid, mut peak) = (node.pid()?, 0);
    let mut cluster = Cluster::of_one(node, &Config::load(&dir.join("node1.toml"))?, OPERATOR);
    let mut evening = Box::pin(play(options, &mut cluster, &mailbox, pid));
    let played = loop {
        peak = peak.max(cap.anonymous_bytes().unwrap_or(0) / 1_000_000);
        if let Ok(played) = tokio::time::timeout(LOOK_EVERY, &mut evening).await {
            break played;
        }
    };
    drop(evening);
    let (alive, resident) = (cluster.check_alive(), megabytes(pid, "VmHWM:"));
    cluster.stop().await;
    let kills = cap.kills().context("the kernel counts no kills")?;
    print_data(&format!(
        "peak: {peak} MB anonymous with child processes; {resident} MB resident in the node, with \
         its code\ncap: {} MB, {kills} processes killed",
        options.cap_mb
    ))?;
    ensure!(kills == 0, "the memory was not enough");
    alive.and(played)
}

/// Prepares `fdnode serve` under the cap. It runs from a copy that is made there, since cached
/// code counts only for the cgroup that has read it first.
fn capped_node(options: &Options, cap: &MemoryCap, home: &Path, port: u16) -> Result<Process> {
    let (program, copy) =
        (options.fdnode.clone().map_or_else(|| built("fdnode"), Ok)?, home.join("fdnode"));
    let [shell, words @ ..] = cap.prefix();
    let copied =
        std::process::Command::new(shell).args(words).arg("cp").args([&program, &copy]).status()?;
    ensure!(copied.success(), "{} cannot be copied", program.display());
    let mut launch = Launch::leashed();
    launch.prefix.extend(cap.prefix());
    let args = vec!["serve".into(), home.join("town").into(), format!("--port={port}").into()];
    Ok(Process::new(copy, args, home.join("log")).launched(launch))
}

/// Starts the node for the first time, and chooses the operator's login with its link.
async fn claim(node: &mut Process, home: &Path, port: u16) -> Result<()> {
    node.start()?;
    let began = Instant::now();
    let secret = loop {
        node.check_alive()?;
        let output = std::fs::read_to_string(home.join("log"))?;
        if let Some((secret, _)) = output.split_once("#first=").and_then(|it| it.1.split_once('\n'))
        {
            break secret.to_owned();
        }
        ensure!(began.elapsed() < LINK_WITHIN, "the node prints no link\n{output}");
        sleep(LOOK_EVERY).await;
    };
    let (login, password) = OPERATOR;
    let first = json!({"secret": secret, "name": "Olga", "login": login, "password": password});
    let ask = send(Method::POST, "/v1/first-operator", &first);
    let answer = Connection::new(([127, 0, 0, 1], port).into()).send(&ask).await?;
    ensure!(answer.status.is_success(), "the link was refused: {}", answer.code());
    Ok(())
}

async fn play(options: &Options, cluster: &mut Cluster, mailbox: &Mailbox, pid: u32) -> Result<()> {
    cluster.wait_until_ready().await?;
    report_idle("empty", pid).await?;
    let lasts = Duration::from_secs(options.seconds.into());
    let [customers, couriers] =
        [lasts.as_secs_f64(), COURIERS_AN_ORDER].map(|each| (each * options.rate).ceil() as usize);
    let (shop, counts) =
        (BenchCity::empty(cluster).await?, [options.restaurants, customers, couriers]);
    let stage = Stage::build(shop, cluster, mailbox, Cast { counts, ..Cast::default() }).await?;
    let mut evening = Evening::begin(cluster, Arc::clone(&stage));
    evening.people.spawn(log_in(Arc::clone(&stage)));
    evening.people.spawn(upload_photos(Arc::clone(&stage)));
    evening.offer(options.rate, lasts).await;
    // The last orders are still on their way.
    back_up(&stage).await?;
    evening.end().await;
    let (meals, delivered) = (evening.meals, stage.delivered.load(Ordering::Relaxed));
    let (tally, (_, missing)) = (stage.take_tally(), stage.check_orders(evening.cluster).await?);
    print_data(&format!(
        "orders: {meals}, delivered {delivered}, missing {missing}\n\
         p99: searches and menus {:.0} ms, placing {:.0} ms\nfailed requests: {:?}",
        tally.reads.ms_at(0.99),
        tally.orders.ms_at(0.99),
        tally.failed
    ))?;
    report_idle("after the evening", pid).await?;
    ensure!(delivered == meals && missing == 0 && tally.failed.is_empty(), "the evening failed");
    Ok(())
}

/// Makes a full backup. With a password, `fdctl` would reuse its login of the last run's city.
async fn back_up(stage: &Stage) -> Result<String> {
    let bearer = stage.shop.operator.bearer(&stage.shop.nodes).await?;
    let url = format!("http://{}", stage.node_of(0));
    let env = [("FD_URL", &*url), ("FD_TOKEN", bearer.to_str()?.trim_start_matches("Bearer "))];
    fdctl(&["--timeout", "120", "backup", "create"], &env).await
}

async fn report_idle(when: &str, pid: u32) -> Result<()> {
    sleep(IDLE).await;
    let before = wake_ups(pid);
    sleep(IDLE).await;
    let since = |(thread, count): (PathBuf, u64)| count - before.get(&thread).copied().unwrap_or(0);
    let rate = wake_ups(pid).into_iter().map(since).sum::<u64>() as f64 / IDLE.as_secs_f64();
    let memory = megabytes(pid, "RssAnon:");
    print_data(&format!("idle, {when}: {rate:.1} wake-ups a second, {memory} MB anonymous"))
}

fn megabytes(pid: u32, name: &str) -> u64 {
    figure(format!("/proc/{pid}/status").as_ref(), name).unwrap_or(0) * 1_024 / 1_000_000
}

/// Signs up one person with a password after the other, and logs each in.
async fn log_in(stage: Arc<Stage>) {
    for number in 0..u32::MAX {
        let (nodes, login) = (&stage.shop.nodes, format!("guest{number}@example.org"));
        if let Err(failure) = SimulatedPerson::sign_up(nodes, "Guest", &login, OPERATOR.1).await {
            stage.failed(&failure);
        } else if let Err(failure) =
            SimulatedPerson::log_in(nodes, "/login", &login, OPERATOR.1).await
        {
            stage.failed(&failure);
        }
        sleep(LOGIN_EVERY).await;
    }
}

/// Uploads photos, and loads each in all its widths.
async fn upload_photos(stage: Arc<Stage>) {
    let (mut random, operator) = (Random::new(11), &stage.shop.operator);
    loop {
        let taken = super::photos::upload(&stage.shop, PHOTO, &mut random).await;
        let taken = taken.inspect_err(|it| stage.failed(it)).ok();
        for width in taken.and_then(|it| it.picture).map(|it| it.urls).unwrap_or_default() {
            stage.ask("picture", operator, HttpRequest::get(&width.url)).await;
        }
        sleep(PHOTO_EVERY).await;
    }
}
