//! Starts and stops a node. This is the only place that creates and connects its parts.

use crate::backup::{Backup, BackupState};
use crate::clock::Clock;
use crate::contacts::Contacts;
use crate::derived::Follower;
use crate::derived::kitchens::Kitchens;
use crate::derived::menu_indexer::MenuIndexer;
use crate::derived::names::Names;
use crate::eta::{Eta, Learner};
use crate::gateways::Gateway;
use crate::http::{BriefReads, CityDescription, Hosting, Limits, SavedStateHash, UploadQuota};
use crate::leader::{LeaderContext, run_while_leading};
use crate::live::{Announcer, LiveHub};
use crate::maps::CityMap;
use crate::metrics::Metrics;
use crate::notices::Providers;
use crate::passwords::Passwords;
use crate::pictures::Pictures;
use crate::pings::Pings;
use crate::plans::{PlanBoard, fetch_suggestions};
use crate::roads::{CityRoads, RoadKeeper};
use crate::tasks::{spawn, spawn_if_some};
use crate::threads::{LongReads, Threads};
use crate::tokens::Tokens;
use crate::tracking::{Tracking, TrackingKeeper};
use crate::vault::{CityKeys, KeyReplicator, People, Vault};
use crate::webhooks::Sender;
use crate::{backup, catch_up, founding, http, key_check, secrets, settings};
use anyhow::Context;
use api::server::{ClosedPort, serve};
use axum::extract::FromRef;
use cluster_config::Config;
use domain::city::FoundCity;
use domain::ids::CityNumber;
use domain::money::Money;
use geo_index::Couriers;
use raft::{CityHandle, WallClock};
use search::MenuIndex;
use std::borrow::Borrow;
use std::net::SocketAddr;
use std::ops::Deref;
use std::sync::Arc;
use std::time::Duration;
use storage::Reader;
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

/// Timeout for running requests when the node stops.
const DRAIN: Duration = Duration::from_secs(10);

/// Delay after the first failed attempt to create the group of nodes that share one log. It doubles
/// each time.
const FOUNDING_PAUSE: Duration = Duration::from_millis(25);
/// Longest delay between two attempts to create the group of nodes that share one log.
const FOUNDING_PAUSE_MOST: Duration = Duration::from_millis(400);

/// Everything that request handlers can use. A handler lists the fields of [`NodeParts`] that it
/// needs as its parameters. Each request clones the state several times, so it is one pointer.
///
/// The parts are behind a trait object. Otherwise the compiler proves many times for each route
/// that all of them are `Send`, which takes a third of this crate's build.
#[derive(Clone)]
pub(crate) struct AppState(Arc<dyn Borrow<NodeParts> + Send + Sync>);

impl Deref for AppState {
    type Target = NodeParts;

    fn deref(&self) -> &NodeParts {
        (*self.0).borrow()
    }
}

/// Defines [`NodeParts`], and lets handlers extract each of its fields from an [`AppState`].
macro_rules! node_parts {
    ($(pub $name:ident: $part:ty,)*) => {
        /// The parts of a running node. Each is cheap to clone.
        pub(crate) struct NodeParts {
            $(pub $name: $part,)*
        }

        $(impl FromRef<AppState> for $part {
            fn from_ref(state: &AppState) -> Self {
                Clone::clone(&state.$name)
            }
        })*
    };
}

node_parts! {
    pub city: CityHandle,
    pub reader: Reader,
    pub number: CityNumber,
    pub facts: Arc<CityFacts>,
    pub about: CityDescription,
    pub vault: Vault,
    pub contacts: Contacts,
    pub tokens: Tokens,
    pub passwords: Passwords,
    pub limits: Limits,
    pub uncounted: UploadQuota,
    pub kitchens: Arc<Kitchens>,
    pub eta: Arc<Eta>,
    pub couriers: Arc<Couriers>,
    pub menus: MenuIndex,
    pub map: CityMap,
    pub roads: CityRoads,
    pub names: Names,
    pub reached: watch::Receiver<u64>,
    pub pings: Pings,
    pub tracking: Tracking,
    pub plans: PlanBoard,
    pub pictures: Pictures,
    pub webhooks: Sender,
    pub live: LiveHub,
    pub providers: Providers,
    pub gateway: Gateway,
    pub clock: Clock,
    pub metrics: Metrics,
    pub kept_hash: SavedStateHash,
    pub long_reads: LongReads,
    pub brief_reads: BriefReads,
    pub hosting: Arc<Hosting>,
    pub backup: BackupState,
}

/// Facts about the city that never change while the node runs.
#[derive(Clone, Debug)]
pub(crate) struct CityFacts {
    /// Number of the city. The first two bytes of all its ids contain it.
    pub city_number: CityNumber,
    /// Short name of the city.
    pub slug: String,
    /// Currency of all amounts.
    pub currency: String,
    /// IANA time zone of opening hours and dates.
    pub time_zone: String,
    /// Language of menus and messages for people whose own language is not available.
    pub language: String,
    /// Parts of this node that must not be used in production, such as a simulated payment gateway.
    /// `/ready` lists them.
    pub test_only: Vec<String>,
    /// Area that the city serves. `None` if the configuration names no file.
    pub boundary: Option<cluster_config::Boundary>,
}

impl CityFacts {
    /// Converts an amount of money to the form in which the API returns it.
    pub(crate) fn money(&self, amount: Money) -> api::wire::Money {
        api::wire::Money::of(amount, &self.currency)
    }
}

/// A running node.
#[derive(Debug)]
pub struct Node {
    city: CityHandle,
    http: SocketAddr,
    stop: CancellationToken,
    tasks: TaskTracker,
    /// Threads for the city's log, and threads for long reads.
    threads: [Threads; 2],
    progress: DerivedProgress,
}

/// Progress of the data that a node derives from its log in the background. A copy keeps the node's
/// files open.
#[derive(Clone, Debug)]
pub struct DerivedProgress {
    lists: watch::Receiver<u64>,
    kitchens: Arc<Kitchens>,
    live: LiveHub,
    people: People,
}

impl DerivedProgress {
    fn of(parts: &AppState) -> Self {
        Self {
            lists: parts.reached.clone(),
            kitchens: Arc::clone(&parts.kitchens),
            live: parts.live.clone(),
            people: parts.vault.people().clone(),
        }
    }

    /// Index of the last log entry that lists and event streams include.
    pub fn reached(&self) -> u64 {
        self.live.head().index.min(*self.lists.borrow())
    }

    /// Index of the last log entry that searches include.
    pub fn searchable(&self) -> u64 {
        *self.kitchens.searchable.borrow()
    }

    /// Whether the node still asks other nodes for the encryption keys of some people.
    pub fn lacks_keys(&self) -> bool {
        !self.people.missing(1).is_empty()
    }
}

impl Node {
    /// Starts a node that no signal interrupts. Tests pass their own clock, so that hours can pass.
    ///
    /// # Errors
    /// As [`Self::start_until`].
    pub async fn start_by(config: Config, clock: WallClock) -> anyhow::Result<Self> {
        Self::start_until(config, clock, &CancellationToken::new()).await
    }

    /// Opens the database, joins the city and starts all tasks and the HTTP server. After `ended`
    /// the node no longer waits for the writes that it has missed, so that the caller can stop it.
    ///
    /// # Errors
    /// If a step fails. The error names the file or address.
    pub async fn start_until(
        config: Config,
        clock: WallClock,
        ended: &CancellationToken,
    ) -> anyhow::Result<Self> {
        let (room, https) = (settings::room(&config)?, settings::https(&config)?);
        let (map, roads) = (CityMap::of(&config)?, CityRoads::default());
        let (city_key, founder_password) = secrets::of_city(&config)?;
        let keys = CityKeys::new(&city_key);
        let passwords = Passwords::new(keys.clone())?;
        let found = founding::wishes(&config, founder_password, &keys, &passwords).await?;
        let (writer, reader) = store(&config)?;
        let people = people(&config, &keys, reader.clone())?;
        let port = bind(config.node.http_listen)?;
        let threads = [Threads::of_the_log()?, Threads::of_long_reads()?];
        let raft = settings::raft(&config, &keys, clock.clone())?;
        // The only writer moves into raft. From here on only log entries change the database.
        let city = CityHandle::start_on(threads[0].handle(), raft, writer).await?;
        let (metrics, stop) = (Metrics::new(), CancellationToken::new());
        let (couriers, kitchens, tracking) = maps(&config)?;
        let (menus, indexer) = MenuIndexer::new(reader.clone(), &kitchens, &config.city.language)?;
        let (reached, reached_so_far) = watch::channel(0);
        let vault = Vault::new(keys.clone(), people);
        let (eta, clock) = (Arc::new(Eta::new(&kitchens, &roads)), Clock::of(&city, clock));
        let parts = AppState(Arc::new(NodeParts {
            pings: Pings::new(Arc::clone(&couriers), metrics.clone(), tracking.clone()),
            tracking,
            plans: PlanBoard::new(config.dispatch, (&couriers, &roads, &eta, &clock)),
            city: city.clone(),
            reader: reader.clone(),
            number: CityNumber(config.city.number),
            facts: Arc::new(settings::facts(&config)?),
            about: settings::describe_city(&config, city.clone())?,
            tokens: settings::tokens(&config, &keys)?,
            names: Names::new(reader.clone(), vault.clone()),
            vault,
            contacts: Contacts::of(config.city.country()),
            passwords,
            limits: Limits::new(config.limits.clone()),
            uncounted: UploadQuota::default(),
            eta,
            kitchens,
            couriers,
            menus,
            map,
            roads,
            reached: reached_so_far,
            pictures: Pictures::new(),
            live: LiveHub::new(stop.clone(), metrics.clone()),
            webhooks: settings::webhooks(&config),
            providers: settings::providers(&config)?,
            gateway: settings::gateway(&config, reader)?,
            clock,
            metrics,
            kept_hash: SavedStateHash::default(),
            long_reads: LongReads::on(&threads[1]),
            brief_reads: BriefReads::new(),
            hosting: Arc::new(settings::hosting(&config)),
            backup: BackupState::default(),
        }));
        let (desk, backup) = (desk(&parts, &config), back_up(&parts, &config, &city_key)?);
        let (router, http) = (router(&parts, &config)?, port.address()?);
        let (tasks, progress) = (TaskTracker::new(), DerivedProgress::of(&parts));
        spawn_if_some(&tasks, RoadKeeper::of(&config, &parts).map(|it| it.run(stop.clone())));
        follow(parts, indexer, reached, &tasks, &stop);
        found_and_lead(&config, found, desk, backup, &tasks, &stop);
        spawn_if_some(&tasks, https.clone().map(|https| https.follow_files(stop.clone())));
        let server = move |listener, stop| serve(listener, https, router, room, stop);
        Self { city, http, stop, tasks, threads, progress }.open(port, server, ended).await
    }

    /// Opens the HTTP port and starts the server. A node with data first waits for the writes
    /// that it has missed. Meanwhile clients are refused and ask another node.
    async fn open<F: Future<Output = ()> + Send + 'static>(
        self,
        port: ClosedPort,
        server: impl FnOnce(TcpListener, CancellationToken) -> F,
        ended: &CancellationToken,
    ) -> anyhow::Result<Self> {
        if self.city.applied() > 0 {
            let wait = catch_up::wait(self.city.applied(), |step| self.city.read_barrier(step));
            ended.run_until_cancelled(wait).await;
        }
        match port.open().with_context(|| format!("cannot listen on {}", self.http)) {
            Ok(listener) => spawn(&self.tasks, server(listener, self.stop.clone())),
            Err(error) => {
                Box::pin(self.stop()).await;
                return Err(error);
            }
        }
        tracing::info!(node = self.city.status().node_id, http = %self.http, "serving");
        Ok(self)
    }

    /// Address of the HTTP server.
    pub fn http(&self) -> SocketAddr {
        self.http
    }

    /// Access to the city's log, as this node sees it.
    pub fn city(&self) -> &CityHandle {
        &self.city
    }

    /// Progress of lists, searches and streams, so that tests can wait for them.
    pub fn progress(&self) -> &DerivedProgress {
        &self.progress
    }

    /// Waits until the node stops because its database or log failed. Returns the reason.
    pub async fn failed(&self) -> String {
        let mut stopped = self.city.stopped();
        match stopped.wait_for(Option::is_some).await {
            Ok(why) => why.clone().unwrap_or_default(),
            Err(_) => "the log has ended".to_owned(),
        }
    }

    /// Stops the node: hands leadership over to another node, waits for running requests and closes
    /// the database.
    pub async fn stop(self) {
        let Self { city, stop, tasks, threads: [log, long_reads], .. } = self;
        stop.cancel();
        // Another node becomes the leader while requests end.
        city.shutdown().await;
        tasks.close();
        if tokio::time::timeout(DRAIN, tasks.wait()).await.is_err() {
            tracing::warn!("some tasks did not stop in time");
        }
        drop(city);
        long_reads.end().await;
        log.end().await;
        tracing::info!("stopped");
    }
}

/// Starts the tasks that process new events: they update the data in memory, send events to open
/// streams, and exchange keys, positions and waiting places with other nodes.
fn follow(
    parts: AppState,
    indexer: MenuIndexer,
    reached: watch::Sender<u64>,
    tasks: &TaskTracker,
    stop: &CancellationToken,
) {
    let announcer = Announcer {
        reader: parts.reader.clone(),
        city: parts.city.clone(),
        facts: Arc::clone(&parts.facts),
        live: parts.live.clone(),
    };
    let follower = Follower::of(&parts, indexer, reached);
    spawn(tasks, announcer.run(stop.clone()));
    spawn(tasks, follower.run(parts.long_reads.clone(), stop.clone()));
    spawn(tasks, Learner::of(&parts, stop.clone()).run(parts.long_reads.clone()));
    let (city, reader) = (parts.city.clone(), parts.reader.clone());
    spawn(tasks, parts.pings.clone().run(city, reader, parts.long_reads.clone(), stop.clone()));
    spawn(tasks, TrackingKeeper::of(&parts).run(stop.clone()));
    spawn(tasks, fetch_suggestions(parts.clone(), stop.clone()));
    spawn(tasks, KeyReplicator { parts }.run(stop.clone()));
}

/// Opens the database. Returns its only writer, and a reader that can be cloned.
fn store(config: &Config) -> anyhow::Result<(storage::Writer, Reader)> {
    let dir = &config.node.data_dir;
    backup::check_complete(dir)?;
    storage::open(dir, &settings::storage(config))
        .with_context(|| format!("opening {}", dir.display()))
}

/// Opens the encryption keys of people, which are stored in a file beside the database. Fails if
/// the configured secrets cannot decrypt them.
fn people(config: &Config, keys: &CityKeys, reader: Reader) -> anyhow::Result<People> {
    let file = settings::vault_file(config);
    let people = People::open(&file, &settings::vault_keys(config, keys)?, reader.clone())
        .with_context(|| format!("opening {}", file.display()))?;
    key_check::before_start(keys, &people, &reader)?;
    Ok(people)
}

/// Creates the tasks that write the backup. `None` if no place is configured.
fn back_up(
    parts: &AppState,
    config: &Config,
    city_key: &[u8; 32],
) -> anyhow::Result<Option<Backup>> {
    let of = backup::BackupContext {
        city: parts.city.clone(),
        reader: parts.reader.clone(),
        people: parts.vault.people().clone(),
        metrics: parts.metrics.clone(),
        state: parts.backup.clone(),
        long_reads: parts.long_reads.clone(),
    };
    Backup::new(config, city_key, of)
}

/// Collects everything that the leader's tasks need.
fn desk(parts: &AppState, config: &Config) -> LeaderContext {
    LeaderContext {
        city: parts.city.clone(),
        reader: parts.reader.clone(),
        couriers: Arc::clone(&parts.couriers),
        plans: parts.plans.clone(),
        gateway: parts.gateway.clone(),
        providers: parts.providers.clone(),
        webhooks: parts.webhooks.clone(),
        sink: settings::sink(config),
        vault: parts.vault.clone(),
        facts: Arc::clone(&parts.facts),
        reconcile_s: config.payments.reconcile_s,
        keep_days: config.feed.keep_days,
        clock: parts.clock.clone(),
        metrics: parts.metrics.clone(),
    }
}

fn router(parts: &AppState, config: &Config) -> anyhow::Result<axum::Router> {
    let cors = http::cors(&settings::callers(config), parts.about.nodes.clone())?;
    Ok(http::router(parts.clone(), cors))
}

/// Binds the HTTP port before the log is applied, so that a wrong address is reported early.
fn bind(at: SocketAddr) -> anyhow::Result<ClosedPort> {
    ClosedPort::bind(at).with_context(|| format!("cannot listen on {at}"))
}

/// Creates the collections of couriers and restaurants in memory, without any entries yet.
fn maps(config: &Config) -> anyhow::Result<(Arc<Couriers>, Arc<Kitchens>, Tracking)> {
    let area = settings::area(config)?;
    let currency = config.city.currency.as_str().to_owned();
    let kitchens = Kitchens::new(area, config.city.time_zone.clone(), currency);
    let couriers = Arc::new(Couriers::new(area));
    let tracking = Tracking::new(config.tracking, config.dispatch.simulated_speed, area, &couriers);
    Ok((couriers, Arc::new(kitchens), tracking))
}

/// Starts the tasks that found the city, and those that work while this node is the leader.
fn found_and_lead(
    config: &Config,
    found: Vec<FoundCity>,
    desk: LeaderContext,
    backup: Option<Backup>,
    tasks: &TaskTracker,
    stop: &CancellationToken,
) {
    let city = desk.city.clone();
    spawn(tasks, founding::run(found, city.clone(), stop.clone()));
    spawn(tasks, run_while_leading(desk, stop.clone()));
    spawn_if_some(tasks, backup.clone().map(|backup| backup.run(stop.clone())));
    spawn(tasks, bootstrap(city, settings::founders(config), backup, stop.clone()));
}

/// Creates the group of nodes that share one log, together with the other nodes. Ends at once if
/// the group exists already.
async fn bootstrap(
    city: CityHandle,
    founders: Option<Vec<raft::Member>>,
    backup: Option<Backup>,
    stop: CancellationToken,
) {
    let Some(members) = founders else { return };
    let mut pause = FOUNDING_PAUSE;
    let objection = || Box::pin(async { backup.as_ref()?.objection_to_founding().await });
    while let Err(error) = city.bootstrap_unless(members.clone(), objection()).await {
        tracing::debug!(%error, "the group is not founded yet");
        tokio::select! {
            () = stop.cancelled() => return,
            () = tokio::time::sleep(pause) => pause = (pause * 2).min(FOUNDING_PAUSE_MOST),
        }
    }
}
