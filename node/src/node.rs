//! Starts and stops a node. This is the only place that creates its parts. `background.rs` starts
//! their tasks.

pub use crate::progress::DerivedProgress;

use crate::background::{follow, found_and_lead};
use crate::certificates::OrderedCertificates;
use crate::cold::ColdStorage;
use crate::http::{AppState, BriefReads, Limits, NodeParts, UploadQuota};
use crate::map_upload::MapUploads;
use crate::settings_check::SettingsCheck;
use crate::setup::Setup;
use crate::setup::clients::Clients;
use crate::site_settings::{describe_city, hosting};
use crate::troubles::Troubles;
use crate::{backup, catch_up, founding, http, settings};
use anyhow::Context;
use api::server::{ClosedPort, listen, serve};
use cluster_config::Config;
use domain::city::FoundCity;
use domain::ids::CityNumber;
use geo_index::Couriers;
use node_derived::eta::Eta;
use node_derived::lists::kitchens::Kitchens;
use node_derived::maps::CityMap;
use node_derived::menu_indexer::MenuIndexer;
use node_derived::names::Names;
use node_derived::outlook::CityOutlook;
use node_derived::plans::PlanBoard;
use node_derived::recommendations::OrderHistories;
use node_live::hub::LiveHub;
use node_live::pings::Pings;
use node_live::roads::CityRoads;
use node_live::tracking::Tracking;
use node_outbound::cities::OtherCities;
use node_people::contacts::Contacts;
use node_people::key_check;
use node_people::passwords::{HashingFailed, Passwords};
use node_people::pictures::Pictures;
use node_people::vault::{CityKeys, People, Vault};
use node_process::backup_state::BackupState;
use node_process::clock::{Clock, GivenClock};
use node_process::metrics::Metrics;
use node_process::secrets;
use node_process::tasks::spawn;
use node_process::threads::{LongReads, Threads};
use raft::{CityHandle, WallClock};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use storage::Reader;
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

/// Timeout for running requests when the node stops.
const DRAIN: Duration = Duration::from_secs(10);

/// Function that starts the threads for passwords.
type StartHashing = fn(CityKeys) -> Result<Passwords, HashingFailed>;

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
    /// Signal that the node was built with other values than its city has.
    outdated: CancellationToken,
    pub(crate) parts: SharedParts,
    /// Clock of a test, and the threads on which requests and tasks follow it.
    given: Option<(GivenClock, Threads)>,
}

/// The parts of a running node, for `fdnode serve`. Keeps the node's files open.
pub(crate) struct SharedParts(pub(crate) AppState);

impl std::fmt::Debug for SharedParts {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("SharedParts")
    }
}

impl Node {
    /// Starts a node for a test, which no signal interrupts. All its parts read this clock, so that
    /// hours can pass, and it hashes passwords cheaply.
    ///
    /// # Errors
    /// As [`Self::start_until`].
    pub async fn start_by(config: Config, clock: WallClock) -> anyhow::Result<Self> {
        let given = GivenClock::of(clock.clone());
        let threads = Threads::following(given.clone())?;
        let start = async move {
            Self::start(config, clock, Passwords::cheap_for_tests, &CancellationToken::new()).await
        };
        let node = threads.handle().spawn(Box::pin(start)).await??;
        Ok(Self { given: Some((given, threads)), ..node })
    }

    /// Lets each periodic task of a test's node run one round, without waiting for its pause.
    pub async fn run_rounds(&self) {
        if let Some((clock, _)) = &self.given {
            clock.run_rounds().await;
        }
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
        node_process::memory::set_budget(config.node.memory());
        tracing::info!(mib = config.node.memory().mib(), "memory budget");
        Self::start(config, clock, Passwords::new, ended).await
    }

    async fn start(
        mut config: Config,
        clock: WallClock,
        hashing: StartHashing,
        ended: &CancellationToken,
    ) -> anyhow::Result<Self> {
        let (room, https) = (settings::room(&config)?, settings::https(&config)?);
        let (city_key, keys, passwords, found) = read_secrets(&config, hashing).await?;
        let (writer, reader, vault) = open_data(&config, &city_key, &keys)?;
        let ((check, setup), map) = (adopt(&mut config, &reader, &keys)?, CityMap::of(&config)?);
        let (tokens, metrics) = (settings::tokens(&config, &keys)?, Metrics::new());
        let (cities, recent) = (OtherCities::of(&config, &tokens, &metrics)?, reader.recent());
        let cold = ColdStorage::open(&setup, &city_key, &reader, &metrics)?;
        let ((port, plain), stop) = (bind(&config)?, CancellationToken::new());
        let (facts, reached) = (Arc::new(settings::facts(&config)?), watch::Sender::new(0));
        let (threads, city) = start_log(&config, &keys, &clock, writer).await?;
        let ((couriers, kitchens, tracking), roads) = (maps(&config)?, CityRoads::default());
        let (menus, indexer) = MenuIndexer::new(reader.clone(), &kitchens, &config.city.language)?;
        let (clock, speed) = (Clock::of(&city, clock), config.dispatch.simulated_speed);
        let eta = Arc::new(Eta::new((&kitchens, &couriers, &roads), &recent, &clock, speed));
        let parts = AppState::new(NodeParts {
            pings: Pings::new(Arc::clone(&couriers), metrics.clone(), tracking.clone()),
            tracking,
            plans: PlanBoard::new(config.dispatch, (&couriers, &roads, &eta, &clock)),
            city: city.clone(),
            reader: reader.clone(),
            number: CityNumber(config.city.number),
            about: describe_city(&config, city.clone())?,
            settings: check,
            tokens,
            names: Names::new(reader.clone(), vault.clone()),
            outlook: Arc::new(CityOutlook::new(&recent, &kitchens, &stop)),
            histories: Arc::new(OrderHistories::new(recent)),
            vault,
            contacts: Contacts::of(config.city.country()),
            passwords,
            limits: Limits::new(config.limits.clone()).among(cities.clone()),
            cities,
            foreign_logins: Default::default(),
            uncounted: UploadQuota::default(),
            eta,
            kitchens,
            couriers,
            menus,
            map,
            map_uploads: MapUploads::of(&config, &city, &reader),
            roads,
            reached: reached.subscribe(),
            pictures: Pictures::new(),
            live: LiveHub::new(stop.clone(), metrics.clone()),
            webhooks: settings::webhooks(&config),
            clients: Clients::open(&setup, &city, &facts)?,
            facts,
            certificates: OrderedCertificates::of(&config, &city),
            clock,
            metrics,
            saved: Default::default(),
            long_reads: LongReads::on(&threads[1]),
            brief_reads: BriefReads::new(),
            hosting: Arc::new(hosting(&config)),
            backup: BackupState::default(),
            troubles: Troubles::open(&config, https.clone()),
            cold,
            setup,
        });
        let (router, node) = (router(&parts)?, Self::of(&parts, port.address()?, threads, stop));
        found_and_lead(&parts, &config, (found, &city_key), &node.tasks, &node.stop)?;
        follow(parts, &config, (indexer, reached), (https.clone(), plain), &node.tasks, &node.stop);
        node.open(port, move |socket, stop| serve(socket, https, router, room, stop), ended).await
    }

    /// Creates a node from its parts, without any task yet.
    fn of(
        parts: &AppState,
        http: SocketAddr,
        threads: [Threads; 2],
        stop: CancellationToken,
    ) -> Self {
        let city = parts.city.clone();
        let (progress, outdated) = (DerivedProgress::of(parts), parts.settings.outdated.clone());
        Self {
            city,
            http,
            stop,
            tasks: TaskTracker::new(),
            threads,
            progress,
            outdated,
            parts: SharedParts(parts.clone()),
            given: None,
        }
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
            let (applied, distance) = (self.city.applied(), || self.city.barrier_delay());
            let wait = catch_up::wait(applied, distance, |step| self.city.read_barrier(step));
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

    /// Waits until the node stops because its database or log failed, or because it
    /// [must start again](Self::must_start_again). Returns the reason.
    pub async fn failed(&self) -> String {
        let mut stopped = self.city.stopped();
        match self.outdated.run_until_cancelled(stopped.wait_for(Option::is_some)).await {
            Some(Ok(why)) => why.clone().unwrap_or_default(),
            Some(Err(_)) => "the log has ended".to_owned(),
            None => "the city has other values than [city]: start again to use them".to_owned(),
        }
    }

    /// Returns true if the node has new keys in its file, or began without data and has then
    /// received a city whose values differ from `[city]`. It uses them after a stop and a start.
    pub fn must_start_again(&self) -> bool {
        self.outdated.is_cancelled()
    }

    /// Stops the node: hands leadership over to another node, waits for running requests and closes
    /// the database.
    pub async fn stop(self) {
        let Self { city, stop, tasks, threads: [log, long_reads], given, .. } = self;
        let reader = self.parts.0.reader.clone();
        drop(self.parts);
        stop.cancel();
        // Another node becomes the leader while requests end.
        city.shutdown().await;
        reader.end_compactions();
        drop(reader);
        tasks.close();
        if tokio::time::timeout(DRAIN, tasks.wait()).await.is_err() {
            tracing::warn!("some tasks did not stop in time");
        }
        drop(city);
        long_reads.end().await;
        log.end().await;
        if let Some((_, threads)) = given {
            threads.end().await;
        }
        tracing::info!("stopped");
    }
}

/// Starts the threads of the node, and the log on them.
async fn start_log(
    config: &Config,
    keys: &CityKeys,
    clock: &WallClock,
    writer: storage::Writer,
) -> anyhow::Result<([Threads; 2], CityHandle)> {
    let threads = [Threads::of_the_log()?, Threads::of_long_reads()?];
    let raft = settings::raft(config, keys, clock.clone())?;
    // The only writer moves into raft. From here on only log entries change the database.
    let city = CityHandle::start_on(threads[0].handle(), raft, writer).await?;
    Ok((threads, city))
}

/// Opens the database. Returns its only writer, and a reader that can be cloned.
fn store(config: &Config, city_key: &[u8; 32]) -> anyhow::Result<(storage::Writer, Reader)> {
    let dir = &config.node.data_dir;
    backup::check_complete(dir)?;
    let buffer_bytes = config.node.memory().scaled(storage::BUFFER_BYTES);
    storage::open_with_buffers(dir, &settings::storage(config, city_key), buffer_bytes)
        .with_context(|| format!("opening {}", dir.display()))
}

/// Reads the city's key, and makes what depends on it: further keys, the hasher of passwords, and
/// the commands that found the city.
async fn read_secrets(
    config: &Config,
    hashing: StartHashing,
) -> anyhow::Result<([u8; 32], CityKeys, Passwords, Vec<FoundCity>)> {
    let (city_key, password) = secrets::of_city(config)?;
    let keys = settings::city_keys(config, &city_key)?;
    let passwords = hashing(keys.clone())?;
    let found = founding::wishes(config, password, &keys, &passwords).await?;
    Ok((city_key, keys, passwords, found))
}

/// Opens the database and the encryption keys of people, which are stored in a file beside it.
/// Fails if the configured secrets cannot decrypt them.
fn open_data(
    config: &Config,
    city_key: &[u8; 32],
    keys: &CityKeys,
) -> anyhow::Result<(storage::Writer, Reader, Vault)> {
    let (writer, reader) = store(config, city_key)?;
    let file = settings::vault_file(config);
    let people = People::open(&file, &settings::vault_keys(config, keys)?, reader.clone())
        .with_context(|| format!("opening {}", file.display()))?;
    key_check::before_start(keys, &people, &reader)?;
    Ok((writer, reader, Vault::new(keys.clone(), people)))
}

/// Takes over the settings that the city has stored: those of its founding, and entered services.
fn adopt(
    config: &mut Config,
    reader: &Reader,
    keys: &CityKeys,
) -> anyhow::Result<(Arc<SettingsCheck>, Setup)> {
    Ok((SettingsCheck::adopt(config, reader)?, Setup::open(config, reader, keys)))
}

fn router(parts: &AppState) -> anyhow::Result<axum::Router> {
    let cors = http::cors(&settings::callers(parts.setup.file()), parts.about.nodes.clone())?;
    Ok(http::router(parts.clone(), cors))
}

/// Binds the HTTP port before the log is applied, so that a wrong address is reported early. Also
/// opens the plain port for ordered certificates.
fn bind(config: &Config) -> anyhow::Result<(ClosedPort, Option<TcpListener>)> {
    let refused = |at: SocketAddr| match at.port() {
        1..1_024 => format!("cannot listen on {at}, which needs CAP_NET_BIND_SERVICE"),
        _ => format!("cannot listen on {at}"),
    };
    let at = config.node.http_listen;
    let plain = settings::plain_port(config).map(|at| listen(at).with_context(|| refused(at)));
    Ok((ClosedPort::bind(at).with_context(|| refused(at))?, plain.transpose()?))
}

/// Creates the collections of couriers and restaurants in memory, without any entries yet.
fn maps(config: &Config) -> anyhow::Result<(Arc<Couriers>, Arc<Kitchens>, Tracking)> {
    let area = settings::area(config)?;
    let currency = config.city.currency.as_str().to_owned();
    let slug = (!config.cities.directories.is_empty()).then(|| config.city.slug.clone());
    let kitchens = Kitchens::new(area, config.city.time_zone.clone(), currency, slug);
    let couriers = Arc::new(Couriers::new(area));
    let tracking = Tracking::new(config.tracking, config.dispatch.simulated_speed, area, &couriers);
    Ok((couriers, Arc::new(kitchens), tracking))
}
