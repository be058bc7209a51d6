//! City on this machine: three nodes and a directory. Their programs are in the same folder as this
//! one. This module stops only the processes that it started.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use api::admin::ClusterStatus;
use api::wire::Point;
use cluster_config::{Config, DirectoryConfig, NoticeAdapter};
use hyper::StatusCode;
use hyper::header::HeaderValue;
use jepsen_style_tests::process::{Launch, Process};
use jepsen_style_tests::programs::{built, fdctl};
use roads::RoadsError;
use tempfile::TempDir;

use crate::figures::{NodeFigures, leader_of};
use crate::http::{Connection, HttpRequest};
use crate::map;
use crate::usage::{cpu_s, memory_bytes, packets};
use crate::world::populate::Founding;

/// Number of nodes in a city.
pub const NODES: usize = 3;
/// Time limit until a city is ready.
const UP_WITHIN: Duration = Duration::from_secs(60);
/// Interval between checks whether the city is ready.
const ASK_EVERY: Duration = Duration::from_millis(50);
/// Time limit for a node's status. A node without an answer counts as down.
const SIGHT_WITHIN: Duration = Duration::from_millis(800);
/// Range of ports in which free ones for a city are searched.
const PORTS: std::ops::Range<u16> = 8_080..8_980;
/// Number of consecutive ports that a city needs: one for the directory and one for each node.
const PORTS_EACH: u16 = 4;
/// Difference between a node's port for apps and its port for other nodes.
const RAFT_PORTS: u16 = 1_000;
/// File with the sample city's restaurants, relative to the root of the repository.
const SAMPLE: &str = "cluster-config/cities/marisol.ndjson";

/// Settings of a city.
#[derive(Clone, Debug, Default)]
pub struct CitySetup {
    /// Folder for the data. If `None`, a temporary folder is used and removed at the end.
    pub data: Option<PathBuf>,
    /// File with the restaurants. If `None`, the sample city is used.
    pub city: Option<PathBuf>,
    /// Time zone of the opening hours. If `None`, the sample city's time zone is used.
    pub time_zone: Option<String>,
    /// First port of the city. If `None`, free ports are used.
    pub base_port: Option<u16>,
    /// Time that a restaurant has to accept an order, in seconds. If `None`, the city's default
    /// applies.
    pub accept_s: Option<u32>,
    /// Highest feature level of the city. If `None`, it has the newest.
    pub level: Option<u32>,
    /// Whether the nodes write a backup, into a folder beside their own.
    pub backup: bool,
    /// True if the city has one node instead of [`NODES`].
    pub single_node: bool,
    /// True if the nodes use no roads.
    pub straight_lines: bool,
    /// File of prepared roads, and the area of a city on them. If `None`, `city` decides.
    pub roads: Option<(PathBuf, map::Extent)>,
    /// True if the nodes serve HTTPS.
    pub https: bool,
    /// Settings for finding couriers. If `None`, the defaults apply.
    pub dispatch: Option<cluster_config::Dispatch>,
    /// Address of an HTTP relay that takes the city's e-mails. If `None`, no messages are sent.
    pub mail_relay: Option<SocketAddr>,
    /// File of the directory of another city, which also serves this one. If `None`, the city
    /// starts its own directory.
    pub directory: Option<PathBuf>,
    /// Time limit until the started city is ready. If `None`, it is a minute.
    pub up_within: Option<Duration>,
}

impl CitySetup {
    pub(crate) fn nodes(&self) -> usize {
        if self.single_node { 1 } else { NODES }
    }
}

/// Running city.
#[derive(Debug)]
pub struct Cluster {
    /// Nodes and directory with their names, the nodes first.
    processes: Vec<(String, Process)>,
    /// Address of each node's HTTP API.
    pub addresses: Vec<SocketAddr>,
    /// Address of the directory.
    pub directory_address: SocketAddr,
    /// First operator, who has all rights.
    pub founding: Founding,
    /// Name of the city.
    pub city_name: String,
    /// First two bytes of the city's ids.
    pub city_number: u16,
    // Must be the last field: it is removed after the processes above have stopped.
    _temporary: Option<TempDir>,
}

impl Cluster {
    /// Writes the configuration, starts all programs and waits until they are ready.
    ///
    /// # Errors
    /// A program is missing, ends too early, or is not ready in time. The message contains its log.
    pub async fn start(setup: &CitySetup) -> Result<Self> {
        let temporary = match &setup.data {
            Some(_) => None,
            None => Some(tempfile::Builder::new().prefix("fd-city-").tempdir()?),
        };
        let dir = match (&setup.data, &temporary) {
            (Some(data), _) => data.clone(),
            (None, Some(temporary)) => temporary.path().to_owned(),
            (None, None) => bail!("a city needs a folder"),
        };
        if !dir.join("node1.toml").is_file() {
            configure(&dir, setup).await?;
        }
        let mut cluster = Self::launch(&dir, setup, temporary)?;
        cluster.ready_within(setup.up_within.unwrap_or(UP_WITHIN)).await?;
        Ok(cluster)
    }

    fn launch(dir: &Path, setup: &CitySetup, temporary: Option<TempDir>) -> Result<Self> {
        let mut processes = Vec::new();
        let mut configs = Vec::new();
        for number in 1..=setup.nodes() {
            let name = format!("node{number}");
            configs.push(Config::load(&dir.join(format!("{name}.toml")))?);
            processes.push((name.clone(), started(dir, "fdnode", &name)?));
        }
        for config in configs.iter().filter(|_| setup.https) {
            crate::tls::trust(config.node.http_listen, &dir.join("tls/ca.pem"))?;
        }
        let own = dir.join("directory.toml");
        let directory_config = DirectoryConfig::load(setup.directory.as_ref().unwrap_or(&own))?;
        if setup.directory.is_none() {
            processes.push(("directory".to_owned(), started(dir, "fddirectory", "directory")?));
        }
        let first = configs.first().context("a city has nodes")?;
        let password = std::fs::read_to_string(&first.secrets.founder_password_file)?;
        let founding = Founding {
            login: first.secrets.founder_login.clone(),
            password: password.trim().to_owned(),
            centre: Point { lat: first.city.centre.lat, lng: first.city.centre.lng },
        };
        Ok(Self {
            processes,
            addresses: configs.iter().map(|config| config.node.http_listen).collect(),
            directory_address: directory_config.listen,
            founding,
            city_name: first.city.name.clone(),
            city_number: first.city.number,
            _temporary: temporary,
        })
    }

    /// Takes over the started node of a city without a directory.
    pub(crate) fn of_one(node: Process, config: &Config, (login, password): (&str, &str)) -> Self {
        let centre = Point { lat: config.city.centre.lat, lng: config.city.centre.lng };
        Self {
            processes: vec![("node1".to_owned(), node)],
            addresses: vec![config.node.http_listen],
            directory_address: config.node.http_listen,
            founding: Founding { login: login.to_owned(), password: password.to_owned(), centre },
            city_name: config.city.name.clone(),
            city_number: config.city.number,
            _temporary: None,
        }
    }

    /// Waits until every node reports that it is ready.
    ///
    /// # Errors
    /// A node ended, or [`UP_WITHIN`] passed.
    pub async fn wait_until_ready(&mut self) -> Result<()> {
        self.ready_within(UP_WITHIN).await
    }

    async fn ready_within(&mut self, limit: Duration) -> Result<()> {
        let give_up = Instant::now() + limit;
        let mut connections: Vec<_> = self.addresses.iter().map(|a| Connection::new(*a)).collect();
        let ask = HttpRequest::get("/ready");
        for (number, connection) in connections.iter_mut().enumerate() {
            loop {
                self.check_alive()?;
                let ready = connection.send(&ask).await;
                if ready.is_ok_and(|answer| answer.status == StatusCode::OK) {
                    break;
                }
                ensure!(
                    Instant::now() < give_up,
                    "node {} is not ready after {} s\n{}",
                    number + 1,
                    limit.as_secs(),
                    self.processes[number].1.last_words()
                );
                tokio::time::sleep(ASK_EVERY).await;
            }
        }
        Ok(())
    }

    /// Checks that every program still runs.
    ///
    /// # Errors
    /// A program ended. The message contains the end of its log.
    pub fn check_alive(&mut self) -> Result<()> {
        let mut all = self.processes.iter_mut();
        all.try_for_each(|(name, process)| process.check_alive().context(name.clone()))
    }

    /// Status of each node. All nodes are asked at the same time with an operator's token.
    pub async fn look(&self, operator: &HeaderValue) -> Vec<NodeFigures> {
        let mut asked = Vec::new();
        for address in &self.addresses {
            let (address, operator) = (*address, operator.clone());
            asked.push(tokio::spawn(async move { look_at(address, &operator).await }));
        }
        let mut sights = Vec::new();
        for (place, sight) in asked.into_iter().enumerate() {
            let down = NodeFigures { id: place as u64 + 1, ..NodeFigures::default() };
            sights.push(sight.await.ok().flatten().unwrap_or(down));
        }
        sights
    }

    /// Position of the leader in [`Self::addresses`]. `None` if there is no leader.
    pub async fn leader(&self, operator: &HeaderValue) -> Option<usize> {
        let (leader, _) = leader_of(&self.look(operator).await)?;
        // The other nodes still name a killed leader for a moment.
        let place = usize::try_from(leader).ok()?.checked_sub(1)?;
        (place < self.addresses.len()).then_some(place)
    }

    /// Waits until a running node reports that it leads, and returns its position in
    /// [`Self::addresses`].
    ///
    /// # Errors
    /// [`UP_WITHIN`] passed.
    pub async fn wait_for_leader(&self, operator: &HeaderValue) -> Result<usize> {
        let give_up = Instant::now() + UP_WITHIN;
        loop {
            let nodes = self.look(operator).await;
            let leader = leader_of(&nodes).map(|(leader, _)| leader);
            let leads = |node: &NodeFigures| Some(node.id) == leader && node.leader == leader;
            if let Some(place) = nodes.iter().position(leads) {
                return Ok(place);
            }
            ensure!(Instant::now() < give_up, "no leader after {} s", UP_WITHIN.as_secs());
            tokio::time::sleep(ASK_EVERY).await;
        }
    }

    /// Kills a node with SIGKILL and waits for its end.
    ///
    /// # Errors
    /// The node has ended by itself.
    pub async fn kill(&mut self, place: usize) -> Result<()> {
        let (name, process) = &mut self.processes[place];
        process.kill().context(name.clone())?;
        process.buried().await.context(name.clone())
    }

    /// Restarts a killed node with the same configuration and data.
    ///
    /// # Errors
    /// The node cannot be started.
    pub fn restart(&mut self, place: usize) -> Result<()> {
        self.processes[place].1.start()
    }

    /// Processor seconds that each node and the directory have used so far, by name.
    pub fn cpu_s(&self) -> Vec<(String, f64)> {
        let all = self.processes.iter();
        all.filter_map(|(name, process)| Some((name.clone(), cpu_s(process.pid().ok()?)?)))
            .collect()
    }

    /// Processor seconds that a node has used since its start. `None` if it has ended.
    pub fn node_cpu_s(&self, place: usize) -> Option<f64> {
        cpu_s(self.processes[place].1.pid().ok()?)
    }

    /// Memory of a node, in bytes. `None` if it has ended.
    pub fn memory_bytes(&self, place: usize) -> Option<u64> {
        memory_bytes(self.processes[place].1.pid().ok()?)
    }

    /// Packets with data that the nodes have exchanged on their open connections. `None` without
    /// the program `ss`.
    pub(crate) async fn packets(&self) -> Option<u64> {
        packets(self.addresses.iter().map(|address| address.port() + RAFT_PORTS)).await
    }

    /// Runs `fdctl` against this city.
    ///
    /// # Errors
    /// `fdctl` fails. The message contains its output.
    pub async fn fdctl(&self, args: &[&str]) -> Result<String> {
        let url = format!("http://{}", self.addresses[0]);
        let env = [
            ("FD_URL", url.as_str()),
            ("FD_LOGIN", self.founding.login.as_str()),
            ("FD_PASSWORD", self.founding.password.as_str()),
        ];
        fdctl(args, &env).await
    }

    /// Imports the restaurants of a file. If `None`, the sample city is imported.
    ///
    /// # Errors
    /// The file cannot be read, or the city rejects a restaurant.
    pub async fn load_city(&self, file: Option<&Path>) -> Result<()> {
        let file = match file {
            Some(file) => file.to_owned(),
            None => sample()?,
        };
        // On a busy machine, a batch of menus takes longer than the usual timeout.
        let file = file.display().to_string();
        self.fdctl(&["--timeout", "120", "restaurant", "import", &file]).await.map(drop)
    }

    /// Stops all programs and waits for their end.
    pub async fn stop(&mut self) {
        // All stop at the same time, because each may wait for another one to disconnect.
        let stopping = self.processes.iter_mut().map(|(_, process)| process.stop());
        futures_util::future::join_all(stopping).await;
    }
}

/// Writes the configuration of a new city into a folder.
pub(crate) async fn configure(dir: &Path, setup: &CitySetup) -> Result<()> {
    std::fs::create_dir_all(dir).with_context(|| format!("cannot make {}", dir.display()))?;
    let base_port = match setup.base_port {
        Some(port) => port,
        None => free_ports()?,
    };
    let mut args = vec!["config".to_owned(), "init".to_owned(), dir.display().to_string()];
    let mut say = |name: &str, value: String| args.extend([format!("--{name}"), value]);
    say("nodes", setup.nodes().to_string());
    say("base-port", base_port.to_string());
    // Must exist until the boundary has been read.
    let scratch = tempfile::tempdir()?;
    let area = match &setup.city {
        Some(file) => Some((file.clone(), map::extent_of(file)?)),
        None => setup.roads.clone(),
    };
    if let Some((file, extent)) = area {
        let name = file.file_name().map(|name| name.to_string_lossy().into_owned());
        let name = name.unwrap_or_default();
        let name = name.split('.').next().unwrap_or_default().replace('_', " ");
        let boundary = extent.write_boundary(&scratch.path().join("boundary.geojson"), &name)?;
        say("name", name);
        say("centre", format!("{},{}", extent.centre.lat, extent.centre.lng));
        say("boundary", boundary.display().to_string());
    }
    if let Some(zone) = &setup.time_zone {
        say("time-zone", zone.clone());
    }
    args.extend(setup.https.then(|| "--https".to_owned()));
    let args: Vec<_> = args.iter().map(String::as_str).collect();
    fdctl(&args, &[]).await?;
    let roads = match setup.city.as_deref().filter(|file| map::is_map(file)) {
        Some(extract) => prepare_roads(extract, dir).await?,
        None => setup.roads.clone().map(|(file, _)| file),
    };
    let has_usual_rules = setup.accept_s.is_none() && setup.level.is_none();
    let is_usual = has_usual_rules && !setup.backup && setup.dispatch.is_none();
    if is_usual && roads.is_none() && setup.mail_relay.is_none() && !setup.straight_lines {
        return Ok(());
    }
    reconfigure(dir, setup.nodes(), |config| {
        config.city.rules.accept_s = setup.accept_s.unwrap_or(config.city.rules.accept_s);
        config.dispatch = setup.dispatch.unwrap_or(config.dispatch);
        config.upgrade.newest_level = setup.level;
        config.map.roads.clone_from(&roads);
        config.map.straight_lines = setup.straight_lines;
        if let Some(relay) = setup.mail_relay {
            config.notices.adapter = NoticeAdapter::Http;
            config.notices.email_url = Some(format!("http://{relay}/"));
        }
        if setup.backup { add_backup(config, dir) } else { Ok(()) }
    })
}

/// Changes the configuration of each node in a folder.
pub(crate) fn reconfigure(
    dir: &Path,
    nodes: usize,
    change: impl Fn(&mut Config) -> Result<()>,
) -> Result<()> {
    for number in 1..=nodes {
        let file = dir.join(format!("node{number}.toml"));
        let mut config = Config::load(&file)?;
        change(&mut config)?;
        std::fs::write(&file, config.to_toml())?;
    }
    Ok(())
}

/// Turns on the backup, into new folders in `dir`.
pub(crate) fn add_backup(config: &mut Config, dir: &Path) -> Result<()> {
    let place = |name: &str| -> Result<Option<String>> {
        let folder = std::path::absolute(dir.join(name))?;
        std::fs::create_dir_all(&folder)?;
        Ok(Some(folder.display().to_string()))
    };
    config.backup.place.to = place("backup")?;
    config.backup.vault.to = place("backup-of-keys")?;
    Ok(())
}

/// Prepares the roads of an extract once for all nodes. `None` if it has only restaurants.
async fn prepare_roads(extract: &Path, dir: &Path) -> Result<Option<PathBuf>> {
    let file = std::path::absolute(dir.join("city.roads"))?;
    let (extract, out) = (extract.display().to_string(), file.display().to_string());
    match fdctl(&["map", "roads", &extract, "--out", &out], &[]).await {
        Ok(_) => Ok(Some(file)),
        Err(error) if format!("{error:#}").contains(&RoadsError::NoRoads.to_string()) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Path of the sample city, in the repository that this program was built from.
pub(crate) fn sample() -> Result<PathBuf> {
    let own = std::env::current_exe()?;
    let here = std::env::current_dir()?;
    let mut roots = here.ancestors().chain(own.ancestors());
    let root = roots.find(|root| root.join(SAMPLE).is_file());
    Ok(root.with_context(|| format!("there is no {SAMPLE}; name a file with --city"))?.join(SAMPLE))
}

/// Starts a program with its configuration in this folder, and writes its log there.
fn started(dir: &Path, binary: &str, name: &str) -> Result<Process> {
    let config = dir.join(format!("{name}.toml"));
    let args = vec!["--config".into(), config.into_os_string()];
    let process = Process::new(built(binary)?, args, dir.join(format!("{name}.log")));
    // The nodes run until the orders have been checked, also after Ctrl-C.
    let mut process = process.launched(Launch::leashed());
    process.start()?;
    Ok(process)
}

/// Finds consecutive free ports. If another program takes one of them before the node starts, the
/// node reports it.
pub(crate) fn free_ports() -> Result<u16> {
    let free = |port| std::net::TcpListener::bind(("127.0.0.1", port)).is_ok();
    let row = |base: u16| (base..base + PORTS_EACH).flat_map(|port| [port, port + RAFT_PORTS]);
    let mut bases = PORTS.step_by(usize::from(PORTS_EACH));
    let base = bases.find(|base| row(*base).all(free));
    base.context("no row of free ports; name one with --base-port")
}

async fn look_at(address: SocketAddr, operator: &HeaderValue) -> Option<NodeFigures> {
    let ask = HttpRequest::get("/v1/admin/cluster").as_bearer(operator);
    let mut connection = Connection::new(address);
    let answer = tokio::time::timeout(SIGHT_WITHIN, connection.send(&ask)).await.ok()?.ok()?;
    let status: ClusterStatus = serde_json::from_slice(&answer.body).ok()?;
    Some(NodeFigures {
        id: status.node_id,
        up: true,
        leader: status.leader_id,
        term: status.term,
        applied: status.applied,
    })
}
