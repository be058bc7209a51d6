//! Starts the background tasks of a node, and gives each the parts that it needs.

use crate::backup::BackupTask;
use crate::certificates::PlainPort;
use crate::cold::ColdTask;
use crate::http::{AppState, NodeParts};
use crate::map_upload::MapLoader;
use crate::{address_watch, admitting, backup, founding, growing, peers, settings, watching};
use api::server::Https;
use cluster_config::Config;
use domain::city::FoundCity;
use node_derived::eta::Learner;
use node_derived::follower::{Follower, FollowerContext};
use node_derived::menu_indexer::MenuIndexer;
use node_derived::plans::fetch_suggestions;
use node_leader::{CertificateSettings, LeaderContext, lead_with};
use node_live::hub::Announcer;
use node_live::tracking::TrackingKeeper;
use node_process::tasks::{spawn, spawn_if_some};
use raft::CityHandle;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

/// Delay after the first failed attempt to create the group of nodes that share one log. It doubles
/// each time.
const FOUNDING_PAUSE: Duration = Duration::from_millis(25);
/// Longest delay between two attempts to create the group of nodes that share one log.
const FOUNDING_PAUSE_MOST: Duration = Duration::from_millis(400);

/// Starts the tasks that process new events: they update the data in memory, send events to open
/// streams, and exchange keys, positions and waiting places with other nodes. Others follow the
/// certificates, the roads, the directory and the city's troubles.
pub(crate) fn follow(
    parts: AppState,
    config: &Config,
    (indexer, reached): (MenuIndexer, watch::Sender<u64>),
    https: (Option<Https>, Option<TcpListener>),
    tasks: &TaskTracker,
    stop: &CancellationToken,
) {
    keep_https(&parts, https, tasks, stop);
    keep_map(&parts, config, tasks, stop);
    spawn_if_some(tasks, parts.cities.clone().map(|cities| cities.run(stop.clone())));
    spawn(tasks, address_watch::follow(parts.clone(), stop.clone()));
    let NodeParts { city, reader, vault, tracking, clock, metrics, long_reads, .. } = &*parts;
    let announcer = Announcer {
        reader: reader.clone(),
        city: city.clone(),
        facts: Arc::clone(&parts.facts),
        live: parts.live.clone(),
    };
    let context = FollowerContext {
        reader: &reader.recent(),
        city,
        kitchens: &parts.kitchens,
        eta: &parts.eta,
        histories: &parts.histories,
        menus: &parts.menus,
        names: &parts.names,
        outlook: &parts.outlook,
        couriers: &parts.couriers,
        tracking,
        vault,
        metrics,
    };
    let follower = Follower::of(&context, indexer, reached);
    let learner = Learner::of(&parts.eta, &parts.reached, stop.clone());
    let keeper = TrackingKeeper::of(tracking, city, reader, vault, clock, metrics);
    let (pings, plans) = (parts.pings.clone(), parts.plans.clone());
    spawn(tasks, Arc::clone(&parts.outlook).run(plans.clone(), clock.clone(), long_reads.clone()));
    spawn(tasks, announcer.run(stop.clone()));
    spawn(tasks, follower.run(long_reads.clone(), stop.clone()));
    spawn(tasks, learner.run(long_reads.clone()));
    spawn(tasks, pings.run(city.clone(), reader.clone(), long_reads.clone(), stop.clone()));
    spawn(tasks, keeper.run(stop.clone()));
    spawn(
        tasks,
        fetch_suggestions(plans, city.clone(), reader.clone(), vault.clone(), stop.clone()),
    );
    spawn(tasks, admitting::run(parts.clone(), stop.clone()));
    spawn(tasks, watching::run(parts.clone(), stop.clone()));
    spawn(tasks, crate::http::keep_booking(parts.clone(), stop.clone()));
    spawn(tasks, peers::run(parts, stop.clone()));
}

/// Starts the tasks that keep the certificates for HTTPS current. `plain` is the port for their
/// orders, and `None` if they come from files.
fn keep_https(
    parts: &AppState,
    (https, plain): (Option<Https>, Option<TcpListener>),
    tasks: &TaskTracker,
    stop: &CancellationToken,
) {
    let Some(https) = https else { return };
    let Some(listener) = plain else { return spawn(tasks, https.follow_files(stop.clone())) };
    let NodeParts { certificates, city, reader, vault, metrics, .. } = &**parts;
    certificates.load(reader, vault, &https);
    let sources = (city.clone(), reader.clone(), vault.clone(), metrics.clone());
    spawn(tasks, certificates.clone().follow(sources, https, stop.clone()));
    let (certificates, city, reader) = (certificates.clone(), city.clone(), reader.clone());
    spawn(tasks, PlainPort { certificates, city, reader }.serve(listener, stop.clone()));
}

/// Starts the tasks of cold storage.
fn keep_cold(parts: &AppState, tasks: &TaskTracker, stop: &CancellationToken) {
    let task = ColdTask {
        storage: parts.cold.clone(),
        cold: parts.cold.current(),
        city: parts.city.clone(),
        reader: parts.reader.clone(),
        facts: Arc::clone(&parts.facts),
        clock: parts.clock.clone(),
        metrics: parts.metrics.clone(),
        long_reads: parts.long_reads.clone(),
    };
    spawn(tasks, task.run(stop.clone()));
}

/// Starts the tasks that keep map and roads current, and that work on uploaded extracts.
fn keep_map(parts: &AppState, config: &Config, tasks: &TaskTracker, stop: &CancellationToken) {
    let loader = MapLoader {
        uploads: Arc::clone(&parts.map_uploads),
        config: config.clone(),
        map: parts.map.clone(),
        kitchens: Arc::clone(&parts.kitchens),
        roads: parts.roads.clone(),
        couriers: Arc::clone(&parts.couriers),
        metrics: parts.metrics.clone(),
    };
    spawn(tasks, loader.start(stop.clone()));
    spawn(tasks, Arc::clone(&parts.map_uploads).work(stop.clone()));
}

/// Creates the tasks that write the backup.
fn back_up(parts: &AppState, city_key: &[u8; 32]) -> anyhow::Result<BackupTask> {
    let of = backup::BackupContext {
        city: parts.city.clone(),
        reader: parts.reader.clone(),
        setup: parts.setup.clone(),
        vault: parts.vault.clone(),
        metrics: parts.metrics.clone(),
        state: parts.backup.clone(),
        reached: parts.reached.clone(),
        long_reads: parts.long_reads.clone(),
    };
    BackupTask::new(of, *city_key)
}

/// Collects everything that the leader's tasks need.
fn desk(parts: &AppState, config: &Config) -> LeaderContext {
    LeaderContext {
        city: parts.city.clone(),
        reader: parts.reader.clone(),
        couriers: Arc::clone(&parts.couriers),
        plans: parts.plans.clone(),
        gateway: parts.clients.now().gateway.clone(),
        providers: parts.providers(),
        webhooks: parts.webhooks.clone(),
        certificates: config.http.acme.clone().map(|acme| {
            Arc::new(CertificateSettings {
                acme,
                hosts: config.http.hosts(),
                names: growing::node_names(config, &parts.city),
            })
        }),
        cities: parts.cities.clone(),
        sink: settings::sink(config),
        vault: parts.vault.clone(),
        facts: Arc::clone(&parts.facts),
        reconcile_s: config.payments.reconcile_s,
        keep_days: config.feed.keep_days,
        backup: parts.backup.clone(),
        failing_payments: parts.troubles.payments.clone(),
        clock: parts.clock.clone(),
        metrics: parts.metrics.clone(),
    }
}

/// Starts the tasks that found the city, and those that work while this node is the leader.
pub(crate) fn found_and_lead(
    parts: &AppState,
    config: &Config,
    (found, city_key): (Vec<FoundCity>, &[u8; 32]),
    tasks: &TaskTracker,
    stop: &CancellationToken,
) -> anyhow::Result<()> {
    let (desk, backup) = (desk(parts, config), back_up(parts, city_key)?);
    let city = desk.city.clone();
    spawn(tasks, founding::run(found, city.clone(), stop.clone()));
    spawn(tasks, parts.setup.clone().run(city.clone(), stop.clone()));
    spawn(tasks, check_settings(parts.clone(), stop.clone()));
    let (confirmed, leading) = (parts.settings.confirmed.clone(), stop.clone());
    let clients = parts.clients.clone();
    spawn(tasks, async move {
        // Payments wait until the currency is certain.
        if leading.run_until_cancelled(confirmed.cancelled()).await.is_some() {
            lead_with(desk, Arc::new(move || clients.now()), leading).await;
        }
    });
    keep_cold(parts, tasks, stop);
    spawn(tasks, crate::cleanup::run(city.clone(), parts.clock.clone(), stop.clone()));
    spawn(tasks, backup.clone().run(stop.clone()));
    spawn(tasks, bootstrap(city, settings::founders(config), backup, stop.clone()));
    Ok(())
}

/// Checks the node's settings, and ends its tasks and requests if it was built with wrong ones.
async fn check_settings(parts: AppState, stop: CancellationToken) {
    stop.run_until_cancelled(parts.settings.run(&parts.city, &parts.reader, &parts.vault)).await;
    stop.cancel();
}

/// Creates the group of nodes that share one log, together with the other nodes. Ends at once if
/// the group exists already.
async fn bootstrap(
    city: CityHandle,
    founders: Option<Vec<raft::Member>>,
    backup: BackupTask,
    stop: CancellationToken,
) {
    let Some(members) = founders else { return };
    let mut pause = FOUNDING_PAUSE;
    let objection = || Box::pin(backup.objection_to_founding());
    while let Err(error) = city.bootstrap_unless(members.clone(), objection()).await {
        tracing::debug!(%error, "the group is not founded yet");
        tokio::select! {
            () = stop.cancelled() => return,
            () = tokio::time::sleep(pause) => pause = (pause * 2).min(FOUNDING_PAUSE_MOST),
        }
    }
}
