//! Reads a folder of `released/`. It contains the data of a node that ran a released version, and
//! what this version answered.

use crate::catch_up::Registration;
use crate::city::{own_ports, until};
use crate::http::{Api, http};
use cluster_config::Config;
use node::node::Node;
use raft::WallClock;
use serde_json::Value;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use tempfile::TempDir;

/// Maximum size in bytes of the node's packed data, and of the expected answers.
const PACKED_BYTES: u64 = 1 << 20;
const EXPECTED_BYTES: u64 = 200 << 10;
pub(super) const PACKED: &str = "node.tar.gz";
pub(super) const EXPECTED: &str = "expected.json";
/// Addresses that the packed node was configured with: one for clients and one for other nodes.
pub(super) const ADDRESSES: [&str; 2] = ["127.0.0.1:10998", "127.0.0.1:10999"];

pub(super) struct Folder {
    pub(super) name: String,
    pub(super) expected: Value,
    pub(super) level: u32,
    pub(super) path: PathBuf,
}

impl Folder {
    pub(super) fn all() -> Vec<Self> {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../released");
        let folders = std::fs::read_dir(root).unwrap().map(|entry| entry.unwrap().path());
        let folders = folders.filter(|path| path.join(PACKED).exists());
        let mut folders: Vec<_> = folders.map(|path| Self::read(&path)).collect();
        folders.sort_by_key(|folder| folder.level);
        folders
    }

    pub(super) fn read(path: &Path) -> Self {
        let name = path.file_name().unwrap().to_string_lossy().into_owned();
        let size = |file: &str| std::fs::metadata(path.join(file)).unwrap().len();
        assert!(size(PACKED) <= PACKED_BYTES, "{name}: {} bytes packed", size(PACKED));
        assert!(size(EXPECTED) <= EXPECTED_BYTES, "{name}: {} bytes expected", size(EXPECTED));
        let expected = std::fs::read(path.join(EXPECTED)).unwrap();
        let expected = serde_json::from_slice(&expected).unwrap();
        let level = name.strip_prefix("level-").unwrap().parse().unwrap();
        Self { name, expected, level, path: path.to_owned() }
    }

    /// Unpacks the data and starts a node of the present version with it. The node's clock shows
    /// the time at which the data was written, so that no deadlines pass meanwhile.
    pub(super) async fn open(&self) -> ReleasedNode {
        self.start_in(self.unpack()).await
    }

    pub(super) fn unpack(&self) -> TempDir {
        unpack(&self.path.join(PACKED))
    }

    /// Starts the node whose configuration and data are in `dir`.
    pub(super) async fn start_in(&self, dir: TempDir) -> ReleasedNode {
        ReleasedNode::start(
            dir,
            self.expected["clock_ms"].as_i64().unwrap(),
            &self.expected["people"],
        )
        .await
    }
}

pub(super) fn unpack(packed: &Path) -> TempDir {
    let dir = tempfile::tempdir().unwrap();
    let tar = Command::new("tar").arg("-xzf").arg(packed).current_dir(dir.path()).status();
    assert!(tar.unwrap().success(), "tar cannot unpack {}", packed.display());
    dir
}

/// Reads the configuration of an unpacked node.
pub(super) fn config(dir: &Path) -> Config {
    Config::parse(&std::fs::read_to_string(dir.join("node.toml")).unwrap(), dir).unwrap()
}

/// Waits until a data folder can be opened. Tasks that are still ending keep it for a moment.
pub(super) async fn until_free(data: &Path) {
    until("the data folder is free", async || {
        storage::open(data, &storage::Settings::for_tests()).ok().map(drop)
    })
    .await;
}

/// A node that runs on the data of a released version.
pub(super) struct ReleasedNode {
    pub(super) node: Node,
    registration: Registration,
    dir: TempDir,
    clock_ms: Arc<AtomicI64>,
    people: Value,
    /// HTTP clients of people who are logged in, by their names.
    apis: Vec<(String, Api)>,
    _ports: TcpListener,
}

impl ReleasedNode {
    pub(super) async fn start(dir: TempDir, clock_ms: i64, people: &Value) -> Self {
        let mut config = config(dir.path());
        // The node listens on other ports, but the city knows it by its old address.
        let (kept, ports) = own_ports();
        config.node.http_listen.set_port(ports[0]);
        config.node.raft_listen.set_port(ports[1]);
        let clock_ms = Arc::new(AtomicI64::new(clock_ms));
        let shown = Arc::clone(&clock_ms);
        let clock = WallClock::of(move || shown.load(Ordering::Relaxed));
        let node = Node::start_by(config, clock).await.unwrap();
        let api = Api::new(http(), format!("http://{}", node.http()));
        until("the node is ready", async || {
            (api.try_get("/ready").await?.status == 200).then_some(())
        })
        .await;
        let registration = Registration::of(&node, vec![ports[0]]);
        let apis = Vec::new();
        let mut opened =
            Self { node, registration, dir, clock_ms, people: people.clone(), apis, _ports: kept };
        for (name, login) in people.as_object().unwrap() {
            opened.log_in(name, login).await;
        }
        opened
    }

    pub(super) async fn log_in(&mut self, name: &str, login: &Value) {
        let api = Api::new(http(), format!("http://{}", self.node.http()));
        // The node may not have applied its log yet, or the city may not exist yet.
        let answer = until("somebody can log in", async || {
            let answer = api.post("/v1/login", login.clone()).await;
            (answer.status == 200).then(|| answer.json())
        })
        .await;
        self.apis.push((name.to_owned(), api.with(answer["access_token"].as_str().unwrap())));
    }

    /// Moves the clock, which otherwise stands still, by one millisecond.
    pub(super) fn tick(&self) {
        self.clock_ms.fetch_add(1, Ordering::Relaxed);
    }

    pub(super) async fn restart(self) -> Self {
        let (clock_ms, people) = (self.clock_ms.load(Ordering::Relaxed), self.people.clone());
        Self::start(self.stop().await, clock_ms, &people).await
    }

    pub(super) async fn stop(self) -> TempDir {
        drop(self.registration);
        self.node.stop().await;
        until_free(&self.dir.path().join("data")).await;
        self.dir
    }

    /// HTTP client with the login of this person.
    pub(super) fn by(&self, name: &Value) -> &Api {
        let found = self.apis.iter().find(|(it, _)| name == it);
        &found.unwrap_or_else(|| panic!("nobody is called {name}")).1
    }
}
