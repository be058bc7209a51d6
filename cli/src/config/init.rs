//! `fdctl config init` and `join`: write the configuration of a new city, or of another node, into
//! one folder.

use super::authority::{Authority, PemPair};
use super::place::{CityOptions, Founding};
use crate::exit::Exit;
use crate::output::Output;
use anyhow::{Context, ensure};
use api::texts::shown_lines;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use cluster_config::{
    Backup, CityConfig, Cluster, Config, DirectoryCity, DirectoryConfig, Feed, Http, KeySource,
    Limits, Log, Map, Member, Node, Notices, Payments, Raft, Secrets, Sinks, Storage, Tls, Upgrade,
    Webhooks, read_text,
};
use ring::rand::{SecureRandom, SystemRandom};
use std::cmp::Reverse;
use std::fs::OpenOptions;
use std::io::Write;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};

/// Difference between a node's HTTP port and its port for other nodes.
const RAFT_PORTS: u16 = 1_000;
/// Length of the key that encrypts the city's data.
const CITY_KEY_BYTES: usize = 32;
/// Characters of the first operator's password, 5 random bits each.
const PASSWORD_LETTERS: usize = 20;

const CITY_KEY: &str = "secrets/city-key";
const PASSWORD: &str = "secrets/founder-password";
const CA: &str = "tls/ca.pem";
const CA_KEY: &str = "tls/ca-key.pem";
/// Minimal `fddirectory` configuration, used only to read its default values. It has a placeholder
/// city, because it would not parse without one.
const SOME_DIRECTORY: &str = r#"
[[cities]]
slug = "some"
number = 1
name = "Some"
currency = "EUR"
time_zone = "UTC"
boundary = "some.geojson"
nodes = ["http://127.0.0.1:1"]
"#;
pub(super) const BOUNDARY: &str = "boundary.geojson";

/// The arguments of `config init`.
#[derive(Debug, clap::Args)]
pub(crate) struct Init {
    /// Folder to create; it may already exist if it is empty
    dir: PathBuf,
    /// Number of nodes
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    nodes: u64,
    /// Port of the directory. Node 1 uses the next port, node 2 the one after it; connections
    /// between nodes use ports 1000 higher
    #[arg(long, default_value_t = 8080,
        value_parser = clap::value_parser!(u16).range(1024..=60000))]
    base_port: u16,
    /// Use no certificates: nodes talk in plain text, which works only on one machine (loopback)
    #[arg(long)]
    plain: bool,
    /// Login of the first operator: an e-mail address or phone number. The password is generated
    /// and stored in `secrets/founder-password`
    #[arg(long)]
    operator: Option<String>,
    #[command(flatten)]
    about: CityOptions,
}

/// The arguments of `config join`.
#[derive(Debug, clap::Args)]
pub(crate) struct Join {
    /// Folder written by `fdctl config init`
    dir: PathBuf,
    /// Number of the new node; it must never have been used in this city
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..))]
    id: u64,
    /// HTTP port of the node; connections to other nodes use a port 1000 higher
    #[arg(long, value_parser = clap::value_parser!(u16).range(1024..=60000))]
    port: u16,
}

/// Paths of the written files.
#[derive(serde::Serialize)]
struct WrittenFiles {
    files: Vec<String>,
}

impl Init {
    pub(super) fn run(self, output: Output) -> anyhow::Result<Exit> {
        report(self.write()?, output)
    }

    pub(super) fn write(&self) -> anyhow::Result<Vec<String>> {
        let Founding { city, boundary, derived } = self.about.founding()?;
        let mut folder = Folder::create(&self.dir)?;
        let authority = if self.plain { None } else { Some(folder.authority(&city.slug)?) };
        folder.secrets()?;
        let login = self.operator.clone();
        let login = login.unwrap_or_else(|| format!("operator@{}.example", city.slug));
        let config = new_config(city, login);

        let mut members = Vec::new();
        for (id, port) in (1..=self.nodes).zip(self.base_port + 1..) {
            let [http, raft] = addresses(port).map(|address| address.to_string());
            members.push(Member { id, raft, http });
        }
        for (id, port) in (1..=self.nodes).zip(self.base_port + 1..) {
            let cluster = Cluster { bootstrap: true, members: members.clone() };
            folder.node(config.clone(), id, port, cluster, authority.as_ref())?;
        }
        self.directory(&mut folder, &config.city, &members, &boundary)?;
        let files = folder.write()?;
        if let Some(derived) = derived {
            eprint!("{}", shown_lines(&derived));
        }
        Ok(files)
    }

    fn directory(
        &self,
        folder: &mut Folder,
        city: &CityConfig,
        members: &[Member],
        boundary: &str,
    ) -> anyhow::Result<()> {
        folder.public(BOUNDARY, boundary);
        let mut config = DirectoryConfig::parse(SOME_DIRECTORY, Path::new(""))?;
        config.listen = SocketAddr::from((Ipv4Addr::LOCALHOST, self.base_port));
        config.cities = vec![DirectoryCity {
            slug: city.slug.clone(),
            number: city.number,
            name: city.name.clone(),
            currency: city.currency,
            time_zone: city.time_zone.clone(),
            boundary: PathBuf::from(BOUNDARY),
            nodes: members.iter().map(|member| format!("http://{}", member.http)).collect(),
        }];
        let text = format!("{}{}", header("fddirectory", "directory.toml"), config.to_toml());
        DirectoryConfig::parse(&text, &folder.root)?;
        folder.public("directory.toml", &text);
        Ok(())
    }
}

impl Join {
    pub(super) fn run(self, output: Output) -> anyhow::Result<Exit> {
        report(self.write()?, output)
    }

    fn write(self) -> anyhow::Result<Vec<String>> {
        let mut folder = Folder { root: self.dir, files: Vec::new() };
        let mut config = newest_config(&folder.root)?;
        // These settings belong to the machine of the copied configuration.
        config.node.vault_dir = None;
        config.raft.dial.clear();
        let authority = if config.tls.plain_on_loopback {
            None
        } else {
            let path = folder.root.join(CA_KEY);
            let key = read_text(&path).with_context(|| path.display().to_string())?;
            Some(Authority::of_key(&config.city.slug, &key)?)
        };
        let cluster = Cluster { bootstrap: false, members: Vec::new() };
        folder.node(config, self.id, self.port, cluster, authority.as_ref())?;
        folder.write()
    }
}

/// Finds the node configuration that was changed last. A new node copies it, because keys or the
/// gateway may have changed since the folder was created.
fn newest_config(root: &Path) -> anyhow::Result<Config> {
    let mut files = Vec::new();
    for entry in std::fs::read_dir(root).with_context(|| root.display().to_string())? {
        let path = entry?.path();
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        let id = name.strip_prefix("node").and_then(|name| name.strip_suffix(".toml"));
        if let Some(id) = id.and_then(|id| id.parse::<u64>().ok()) {
            files.push((path.metadata()?.modified()?, Reverse(id), path));
        }
    }
    let newest = files.into_iter().max();
    let (_, _, path) = newest.with_context(|| {
        format!("{}: no node configuration found, such as node1.toml", root.display())
    })?;
    let text = read_text(&path).with_context(|| path.display().to_string())?;
    // Keeps paths relative, because the new file is in the same folder.
    Config::parse(&text, Path::new("")).with_context(|| path.display().to_string())
}

/// Settings shared by all nodes of a new city; each node gets its own addresses and certificates.
fn new_config(city: CityConfig, founder_login: String) -> Config {
    let nowhere = SocketAddr::from((Ipv4Addr::LOCALHOST, 0));
    Config {
        city,
        node: Node {
            id: 0,
            data_dir: PathBuf::new(),
            vault_dir: None,
            http_listen: nowhere,
            http_advertise: String::new(),
            raft_listen: nowhere,
            raft_advertise: String::new(),
        },
        cluster: Cluster { bootstrap: false, members: Vec::new() },
        tls: Tls { ca: None, certificate: None, key: None, plain_on_loopback: true },
        secrets: Secrets {
            city_key: KeySource::File(CITY_KEY.into()),
            vault_keys: vec![KeySource::City],
            token_keys: vec![KeySource::City],
            backup_keys: vec![KeySource::City],
            founder_password_file: PASSWORD.into(),
            founder_login,
        },
        raft: Raft::default(),
        storage: Storage::default(),
        feed: Feed::default(),
        upgrade: Upgrade::default(),
        dispatch: cluster_config::Dispatch::default(),
        tracking: cluster_config::Tracking::default(),
        backup: Backup::default(),
        payments: Payments::default(),
        notices: Notices::default(),
        webhooks: Webhooks::default(),
        sinks: Sinks::default(),
        http: Http::default(),
        map: Map::default(),
        limits: Limits::default(),
        log: Log::default(),
    }
}

/// Addresses of a node for apps and for other nodes.
fn addresses(port: u16) -> [SocketAddr; 2] {
    [port, port + RAFT_PORTS].map(|port| SocketAddr::from((Ipv4Addr::LOCALHOST, port)))
}

fn header(program: &str, file: &str) -> String {
    let directory = if program == "fddirectory" { " --directory" } else { "" };
    format!(
        "# `{program} --config {file}`; `fdctl config reference{directory}` explains each key.\n\n"
    )
}

/// The files of a new city. Nothing is written until all of them are valid.
struct Folder {
    root: PathBuf,
    files: Vec<NewFile>,
}

struct NewFile {
    name: String,
    text: String,
    is_secret: bool,
}

impl Folder {
    fn create(root: &Path) -> anyhow::Result<Self> {
        let is_empty = match std::fs::read_dir(root) {
            Ok(mut there) => there.next().is_none(),
            Err(error) => error.kind() == std::io::ErrorKind::NotFound,
        };
        ensure!(is_empty, "{}: the folder is not empty; use a new one", root.display());
        Ok(Self { root: root.to_owned(), files: Vec::new() })
    }

    fn public(&mut self, name: &str, text: &str) {
        self.files.push(NewFile { name: name.to_owned(), text: text.to_owned(), is_secret: false });
    }

    fn secret(&mut self, name: &str, text: &str) {
        self.files.push(NewFile { name: name.to_owned(), text: text.to_owned(), is_secret: true });
    }

    /// Writes all files, or none of them.
    fn write(self) -> anyhow::Result<Vec<String>> {
        let (is_new, mut written) = (!self.root.exists(), Vec::new());
        for file in &self.files {
            let path = self.root.join(&file.name);
            if let Err(error) = file.write(&path, &mut written) {
                // Removes only new files. `remove_dir` keeps a folder that contains other files.
                written.iter().for_each(|path| drop(std::fs::remove_file(path)));
                let mut folders = vec![self.root.join("secrets"), self.root.join("tls")];
                folders.extend(is_new.then_some(self.root));
                folders.iter().for_each(|folder| drop(std::fs::remove_dir(folder)));
                let what = || format!("{}: nothing was written", path.display());
                return Err(error).with_context(what);
            }
        }
        Ok(written.iter().map(|path| path.display().to_string()).collect())
    }

    fn authority(&mut self, slug: &str) -> anyhow::Result<Authority> {
        let (authority, pair) = Authority::new(slug)?;
        self.public(CA, &pair.certificate);
        self.secret(CA_KEY, &pair.key);
        Ok(authority)
    }

    fn secrets(&mut self) -> anyhow::Result<()> {
        self.secret(CITY_KEY, &format!("{}\n", STANDARD.encode(random::<CITY_KEY_BYTES>()?)));
        const LETTERS: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";
        let password = random::<PASSWORD_LETTERS>()?.map(|byte| LETTERS[usize::from(byte & 31)]);
        self.secret(PASSWORD, &format!("{}\n", String::from_utf8_lossy(&password)));
        Ok(())
    }

    /// Adds a node: its configuration with its own addresses, files and certificate.
    fn node(
        &mut self,
        mut config: Config,
        id: u64,
        port: u16,
        cluster: Cluster,
        authority: Option<&Authority>,
    ) -> anyhow::Result<()> {
        config.tls =
            Tls { ca: None, certificate: None, key: None, plain_on_loopback: authority.is_none() };
        if let Some(authority) = authority {
            let PemPair { certificate, key } = authority.node(id)?;
            let names = [format!("tls/node{id}.pem"), format!("tls/node{id}-key.pem")];
            self.public(&names[0], &certificate);
            self.secret(&names[1], &key);
            let [certificate, key] = names.map(|name| Some(PathBuf::from(name)));
            config.tls = Tls { ca: Some(CA.into()), certificate, key, plain_on_loopback: false };
        }
        let [http, raft] = addresses(port);
        config.node = Node {
            id,
            data_dir: PathBuf::from(format!("data/node{id}")),
            vault_dir: config.node.vault_dir,
            http_listen: http,
            http_advertise: http.to_string(),
            raft_listen: raft,
            raft_advertise: raft.to_string(),
        };
        config.cluster = cluster;
        let name = format!("node{id}.toml");
        let text = format!("{}{}", header("fdnode", &name), config.to_toml());
        // Validates arguments by the same rules as a configuration file.
        Config::parse(&text, &self.root)?;
        self.public(&name, &text);
        Ok(())
    }
}

impl NewFile {
    /// Writes a new file. An existing file is never overwritten, because it may be the only copy of
    /// a key. `made` gets the path once the file exists, because a full disk can leave it
    /// incomplete.
    fn write(&self, path: &Path, made: &mut Vec<PathBuf>) -> std::io::Result<()> {
        std::fs::create_dir_all(path.parent().unwrap_or(Path::new("")))?;
        let mut options = OpenOptions::new();
        options.write(true).create_new(true);
        #[cfg(unix)]
        let mode = if self.is_secret { 0o600 } else { 0o644 };
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, mode);
        let mut file = options.open(path)?;
        made.push(path.to_owned());
        file.write_all(self.text.as_bytes())?;
        file.sync_all()
    }
}

fn report(files: Vec<String>, output: Output) -> anyhow::Result<Exit> {
    let written = WrittenFiles { files };
    output.value(&written, || written.files.join("\n") + "\n")?;
    Ok(Exit::Yes)
}

fn random<const N: usize>() -> anyhow::Result<[u8; N]> {
    let mut bytes = [0; N];
    let filled = SystemRandom::new().fill(&mut bytes);
    filled.map_err(|_| anyhow::anyhow!("the system provides no random numbers"))?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn args(dir: &Path, more: &[&str]) -> Init {
        #[derive(clap::Parser)]
        struct InitLine {
            #[command(flatten)]
            init: Init,
        }
        let dir = dir.to_str().unwrap();
        let line = ["init", dir].into_iter().chain(more.iter().copied());
        <InitLine as clap::Parser>::parse_from(line).init
    }

    impl Init {
        /// Default options.
        pub(in crate::config) fn in_folder(dir: &Path) -> Self {
            args(dir, &[])
        }
    }

    #[test]
    fn new_city_has_valid_configurations() {
        let dir = tempfile::tempdir().unwrap();
        let root = dir.path().join("city");
        let name = ["--name", "A \"quoted\" city", "--centre", "43.55,-5.92"];
        let more = ["--nodes", "3", "--city-number", "7"];
        args(&root, &[&name[..], &more].concat()).write().unwrap();
        Join { dir: root.clone(), id: 4, port: 9000 }.write().unwrap();

        for id in 1..=4 {
            let config = Config::load(&root.join(format!("node{id}.toml"))).unwrap();
            assert_eq!(config.missing_files(), []);
            assert_eq!(config.node.id, id);
            assert_eq!(config.city.boundary, Some(root.join(BOUNDARY)));
            assert_eq!((config.city.number, config.cluster.bootstrap), (7, id < 4));
            assert_eq!(config.city.name, "A \"quoted\" city");
            assert_eq!(config.secrets.founder_login, "operator@a-quoted-city.example");
        }
        let directory = DirectoryConfig::load(&root.join("directory.toml")).unwrap();
        assert_eq!(directory.cities[0].nodes.len(), 3);
        assert!(directory.cities[0].boundary.is_file());
        let key = std::fs::read_to_string(root.join(CITY_KEY)).unwrap();
        assert_eq!(STANDARD.decode(key.trim()).unwrap().len(), CITY_KEY_BYTES);
    }

    #[cfg(unix)]
    #[test]
    fn secret_files_are_readable_only_by_their_owner() {
        use std::os::unix::fs::PermissionsExt;
        let dir = tempfile::tempdir().unwrap();
        args(dir.path(), &["--nodes", "1"]).write().unwrap();
        for name in [CITY_KEY, PASSWORD, CA_KEY, "tls/node1-key.pem"] {
            let mode = std::fs::metadata(dir.path().join(name)).unwrap().permissions().mode();
            assert_eq!(mode & 0o777, 0o600, "{name}");
        }
    }

    #[test]
    fn init_into_a_used_folder_is_rejected() {
        let dir = tempfile::tempdir().unwrap();
        args(dir.path(), &["--plain"]).write().unwrap();
        let key = std::fs::read(dir.path().join(CITY_KEY)).unwrap();
        assert!(args(dir.path(), &["--plain"]).write().is_err());
        let join = Join { dir: dir.path().to_owned(), id: 2, port: 9000 };
        assert!(join.write().is_err(), "node 2 is there");
        assert_eq!(std::fs::read(dir.path().join(CITY_KEY)).unwrap(), key);
    }

    #[test]
    fn config_join_that_fails_to_write_a_file_leaves_no_new_files() {
        let dir = tempfile::tempdir().unwrap();
        args(dir.path(), &["--nodes", "2"]).write().unwrap();
        let key = dir.path().join("tls/node3-key.pem");
        std::fs::write(&key, "the only copy").unwrap();
        let join = || Join { dir: dir.path().to_owned(), id: 3, port: 9000 };
        let error = format!("{:#}", join().write().unwrap_err());
        assert!(error.contains("node3-key.pem: nothing was written"), "{error}");
        assert_eq!(std::fs::read_to_string(&key).unwrap(), "the only copy");
        for name in ["tls/node3.pem", "node3.toml"] {
            assert!(!dir.path().join(name).exists(), "{name}");
        }
        std::fs::remove_file(&key).unwrap();
        join().write().unwrap();
    }

    #[test]
    fn invalid_options_are_rejected_before_files_are_written() {
        let dir = tempfile::tempdir().unwrap();
        for (n, wrong) in [
            ["--slug", "No Slug"],
            ["--time-zone", "Mars/Olympus"],
            ["--boundary", "/no/file"],
            ["--country", "Spain"],
            ["--language", "e"],
            ["--name", "Nowhere at all"],
        ]
        .iter()
        .enumerate()
        {
            let root = dir.path().join(n.to_string());
            assert!(args(&root, wrong).write().is_err(), "{wrong:?}");
            assert!(!root.exists(), "{wrong:?}");
        }
    }

    #[test]
    fn config_join_copies_the_settings_of_the_most_recently_changed_node() {
        let dir = tempfile::tempdir().unwrap();
        args(dir.path(), &["--nodes", "2"]).write().unwrap();
        let file = |id: u64| dir.path().join(format!("node{id}.toml"));
        for id in [2, 1] {
            let text = std::fs::read_to_string(file(id)).unwrap();
            let text = text.replace("token_keys = [\"city\"]", "token_keys = [\"new\", \"city\"]");
            let text = text.replace(
                "gateway = \"embedded\"",
                "gateway = \"stripe\"\nkey_file = \"key\"\nwebhook_secret_file = \"hook\"",
            );
            // Some editors add a byte order mark.
            std::fs::write(file(id), format!("\u{feff}{text}")).unwrap();
        }
        Join { dir: dir.path().to_owned(), id: 3, port: 9000 }.write().unwrap();
        let [two, three] = [2, 3].map(|id| Config::load(&file(id)).unwrap());
        assert_eq!(three.secrets, two.secrets);
        assert_eq!(three.secrets.token_keys.len(), 2);
        assert_eq!(three.payments, two.payments);
        assert_ne!(three.node, two.node);
        assert_ne!(three.tls.certificate, two.tls.certificate);
    }
}
