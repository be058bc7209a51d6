//! The folder of a city: secrets, certificates and configurations, written together or not at all.

use super::authority::{Authority, PemPair};
use anyhow::{Context, ensure};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use cluster_config::{Cluster, Config, Http, Node, Tls};
use ring::rand::{SecureRandom, SystemRandom};
use std::fs::OpenOptions;
use std::io::Write;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};

/// Difference between a node's HTTP port and its port for other nodes.
pub(super) const RAFT_PORTS: u16 = 1_000;
/// Length of the key that encrypts the city's data.
pub(super) const CITY_KEY_BYTES: usize = 32;
/// Characters of the first operator's password, 5 random bits each.
const PASSWORD_LETTERS: usize = 20;

pub(super) const CITY_KEY: &str = "secrets/city-key";
/// Keys for the vault, tokens, backups and cold storage. A leaked city key opens none of these.
pub(super) const OTHER_KEYS: [&str; 4] =
    ["secrets/vault-key", "secrets/token-key", "secrets/backup-key", "secrets/cold-key"];
pub(super) const PASSWORD: &str = "secrets/founder-password";
pub(super) const CA: &str = "tls/ca.pem";
pub(super) const CA_KEY: &str = "tls/ca-key.pem";
const HTTPS: &str = "tls/https.pem";
const HTTPS_KEY: &str = "tls/https-key.pem";

/// Addresses of a node for apps and for other nodes.
pub(super) fn addresses(port: u16) -> [SocketAddr; 2] {
    [port, port + RAFT_PORTS].map(|port| SocketAddr::from((Ipv4Addr::LOCALHOST, port)))
}

pub(super) fn header(program: &str, file: &str) -> String {
    let directory = if program == "fddirectory" { " --directory" } else { "" };
    format!(
        "# `{program} --config {file}`; `fdctl config reference{directory}` explains each key.\n\n"
    )
}

/// The files of a new city. Nothing is written until all of them are valid.
pub(super) struct Folder {
    pub(super) root: PathBuf,
    files: Vec<NewFile>,
}

struct NewFile {
    name: String,
    text: String,
    is_secret: bool,
}

impl Folder {
    pub(super) fn create(root: &Path) -> anyhow::Result<Self> {
        let is_empty = match std::fs::read_dir(root) {
            Ok(mut there) => there.next().is_none(),
            Err(error) => error.kind() == std::io::ErrorKind::NotFound,
        };
        ensure!(is_empty, "{}: the folder is not empty; use a new one", root.display());
        Ok(Self::existing(root))
    }

    pub(super) fn existing(root: &Path) -> Self {
        Self { root: root.to_owned(), files: Vec::new() }
    }

    pub(super) fn public(&mut self, name: &str, text: &str) {
        self.files.push(NewFile { name: name.to_owned(), text: text.to_owned(), is_secret: false });
    }

    fn secret(&mut self, name: &str, text: &str) {
        self.files.push(NewFile { name: name.to_owned(), text: text.to_owned(), is_secret: true });
    }

    /// Writes all files and runs `finish`. If anything fails, removes the files again.
    pub(super) fn write(
        self,
        finish: impl FnOnce() -> anyhow::Result<()>,
    ) -> anyhow::Result<Vec<String>> {
        let mut folders = vec![self.root.join("secrets"), self.root.join("tls")];
        folders.extend(self.root.ancestors().filter(|it| !it.exists()).map(Path::to_owned));
        let mut written = Vec::new();
        let done = self.files.iter().try_for_each(|file| {
            let path = self.root.join(&file.name);
            let what = || format!("{}: nothing was written", path.display());
            file.write(&path, &mut written).with_context(what)
        });
        if let Err(error) = done.and_then(|()| finish()) {
            // Removes only new files. `remove_dir` keeps a folder that contains other files.
            written.iter().for_each(|path| drop(std::fs::remove_file(path)));
            folders.iter().for_each(|folder| drop(std::fs::remove_dir(folder)));
            return Err(error);
        }
        Ok(written.iter().map(|path| path.display().to_string()).collect())
    }

    /// Adds the certificate with which all nodes serve HTTPS, and names it in `http`.
    pub(super) fn https(&mut self, pair: &PemPair, http: &mut Http) {
        self.public(HTTPS, &pair.certificate);
        self.secret(HTTPS_KEY, &pair.key);
        (http.certificate, http.key) = (Some(HTTPS.into()), Some(HTTPS_KEY.into()));
    }

    pub(super) fn authority(&mut self, slug: &str) -> anyhow::Result<Authority> {
        let (authority, pair) = Authority::new(slug)?;
        self.public(CA, &pair.certificate);
        self.secret(CA_KEY, &pair.key);
        Ok(authority)
    }

    pub(super) fn secrets(&mut self) -> anyhow::Result<()> {
        for file in [CITY_KEY].into_iter().chain(OTHER_KEYS) {
            self.secret(file, &format!("{}\n", STANDARD.encode(random::<CITY_KEY_BYTES>()?)));
        }
        const LETTERS: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";
        let password = random::<PASSWORD_LETTERS>()?.map(|byte| LETTERS[usize::from(byte & 31)]);
        self.secret(PASSWORD, &format!("{}\n", String::from_utf8_lossy(&password)));
        Ok(())
    }

    /// Adds a node: its configuration with its own addresses, files and certificate.
    pub(super) fn node(
        &mut self,
        mut config: Config,
        id: u64,
        port: u16,
        cluster: Cluster,
        authority: Option<&Authority>,
    ) -> anyhow::Result<()> {
        let [http, raft] = addresses(port);
        config.node = Node {
            id,
            data_dir: PathBuf::from(format!("data/node{id}")),
            region: config.node.region,
            vault_dir: config.node.vault_dir,
            memory_mib: config.node.memory_mib,
            http_listen: http,
            http_advertise: http.to_string(),
            raft_listen: raft,
            raft_advertise: raft.to_string(),
        };
        config.cluster = cluster;
        self.node_file(config, authority, &[])
    }

    /// Adds a node that has its addresses. The tables in `left_out` are not written.
    pub(super) fn node_file(
        &mut self,
        mut config: Config,
        authority: Option<&Authority>,
        left_out: &[&str],
    ) -> anyhow::Result<()> {
        let id = config.node.id;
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
        // Validates arguments by the same rules as a configuration file.
        Config::parse(&config.to_toml(), &self.root)?;
        let name = format!("node{id}.toml");
        self.public(&name, &(header("fdnode", &name) + &config.to_toml_without(left_out)));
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

fn random<const N: usize>() -> anyhow::Result<[u8; N]> {
    let mut bytes = [0; N];
    let filled = SystemRandom::new().fill(&mut bytes);
    filled.map_err(|_| anyhow::anyhow!("the system provides no random numbers"))?;
    Ok(bytes)
}
