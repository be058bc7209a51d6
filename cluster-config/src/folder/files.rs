//! The folder of a city: secrets, certificates and configurations, written together or not at all.

use super::city::is_inside;
use super::{
    Authority, CA, CA_KEY, CITY_KEY, CITY_KEY_BYTES, FolderError, HTTPS, HTTPS_KEY, NodeAddresses,
    OTHER_KEYS, PASSWORD, PemPair, invalid, read,
};
use crate::{Cluster, Config, Http, Notices, Payments, Storage, Tls};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::rand::{SecureRandom, SystemRandom};
use std::collections::BTreeMap;
use std::fs::{File, OpenOptions};
use std::io::Write;
use std::path::{Path, PathBuf};

/// Characters of the first operator's password, 5 random bits each.
const PASSWORD_LETTERS: usize = 20;
/// File that lists the other files while they are being written.
const UNFINISHED: &str = ".fd-unfinished";
const SUBFOLDERS: [&str; 2] = ["secrets", "tls"];

/// Returns the comment with which the configuration of a program begins.
pub fn header(program: &str, file: &str) -> String {
    let directory = if program == "fddirectory" { " --directory" } else { "" };
    format!(
        "# `{program} --config {file}`; `fdctl config reference{directory}` explains each key.\n\n"
    )
}

/// The files of a new city. Nothing is written until all of them are valid.
#[expect(missing_debug_implementations, reason = "it contains secrets")]
pub struct Folder {
    pub root: PathBuf,
    files: Vec<NewFile>,
}

struct NewFile {
    name: String,
    text: String,
    is_secret: bool,
}

impl Folder {
    /// Begins a folder that must be empty or missing.
    pub fn create(root: &Path) -> Result<Self, FolderError> {
        let is_empty = match std::fs::read_dir(root) {
            Ok(mut there) => there.next().is_none(),
            Err(error) => error.kind() == std::io::ErrorKind::NotFound,
        };
        require!(is_empty, "{}: the folder is not empty; use a new one", root.display());
        Ok(Self::existing(root))
    }

    /// Begins files that are added to a folder.
    pub fn existing(root: &Path) -> Self {
        Self { root: root.to_owned(), files: Vec::new() }
    }

    /// Adds a file that everybody may read.
    pub fn public(&mut self, name: &str, text: &str) {
        self.files.push(NewFile { name: name.to_owned(), text: text.to_owned(), is_secret: false });
    }

    pub(super) fn secret(&mut self, name: &str, text: &str) {
        self.files.push(NewFile { name: name.to_owned(), text: text.to_owned(), is_secret: true });
    }

    /// Writes all files and runs `finish`. If anything fails, removes the files again.
    pub fn write<E: From<FolderError>>(
        self,
        finish: impl FnOnce() -> Result<(), E>,
    ) -> Result<Vec<String>, E> {
        let mut folders = Vec::from(SUBFOLDERS.map(|name| self.root.join(name)));
        folders.extend(self.root.ancestors().filter(|it| !it.exists()).map(Path::to_owned));
        let mut written = Vec::new();
        let done = self.files.iter().try_for_each(|file| {
            let path = self.root.join(&file.name);
            file.write(&path, &mut written).map_err(|error| FolderError::Unwritten(path, error))
        });
        if let Err(error) = done.map_err(E::from).and_then(|()| finish()) {
            // Removes only new files. `remove_dir` keeps a folder that contains other files.
            written.iter().for_each(|path| drop(std::fs::remove_file(path)));
            folders.iter().for_each(|folder| drop(std::fs::remove_dir(folder)));
            return Err(error);
        }
        Ok(written.iter().map(|path| path.display().to_string()).collect())
    }

    /// Writes all files, with a list of them that stays until the last one is on the disk.
    pub(super) fn write_marked(mut self) -> Result<(), FolderError> {
        let root = self.root.clone();
        let mut text = String::new();
        for NewFile { name, .. } in &self.files {
            let path = root.join(name);
            require!(!path.exists(), "{} exists: use an empty folder", path.display());
            text += &format!("{name}\n");
        }
        self.files.insert(0, NewFile { name: UNFINISHED.to_owned(), text, is_secret: false });
        let sync = |name: &str| File::open(root.join(name))?.sync_all();
        let finish = || {
            SUBFOLDERS.into_iter().filter(|it| root.join(it).exists()).try_for_each(sync)?;
            sync(".")?;
            std::fs::remove_file(root.join(UNFINISHED))?;
            sync(".")
        };
        self.write(|| finish().map_err(|it| FolderError::Unwritten(root.clone(), it))).map(drop)
    }

    /// Removes the files of a process that was killed in [`super::CityFolder::write`]. No node has
    /// used them.
    pub fn remove_unfinished(root: &Path) {
        let Ok(list) = read(&root.join(UNFINISHED)) else { return };
        // Whatever stays makes the next attempt fail with its name.
        for name in list.lines().filter(|name| is_inside(name)) {
            drop(std::fs::remove_file(root.join(name)));
        }
        SUBFOLDERS.iter().for_each(|name| drop(std::fs::remove_dir(root.join(name))));
        drop(std::fs::remove_file(root.join(UNFINISHED)));
    }

    /// Adds the certificate with which all nodes serve HTTPS, and names it in `http`.
    pub fn https(&mut self, pair: &PemPair, http: &mut Http) {
        self.public(HTTPS, &pair.certificate);
        self.secret(HTTPS_KEY, &pair.key);
        (http.certificate, http.key) = (Some(HTTPS.into()), Some(HTTPS_KEY.into()));
    }

    /// Adds a new authority.
    pub fn authority(&mut self, slug: &str) -> Result<Authority, FolderError> {
        let (authority, pair) = Authority::new(slug)?;
        self.public(CA, &pair.certificate);
        self.secret(CA_KEY, &pair.key);
        Ok(authority)
    }

    /// Adds new keys, and a password for the first operator.
    pub fn secrets(&mut self) -> Result<(), FolderError> {
        new_keys()?.iter().for_each(|(name, key)| self.secret(name, key));
        self.password()
    }

    pub(super) fn password(&mut self) -> Result<(), FolderError> {
        const LETTERS: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";
        let password = random::<PASSWORD_LETTERS>()?.map(|byte| LETTERS[usize::from(byte & 31)]);
        self.secret(PASSWORD, &format!("{}\n", String::from_utf8_lossy(&password)));
        Ok(())
    }

    /// Adds a node: its configuration with its own addresses, files and certificate.
    pub fn node(
        &mut self,
        mut config: Config,
        id: u64,
        port: u16,
        cluster: Cluster,
        authority: Option<&Authority>,
    ) -> Result<(), FolderError> {
        NodeAddresses::local(port).assign(&mut config.node, id);
        config.cluster = cluster;
        self.node_file(config, authority, Config::to_toml)
    }

    /// Adds a node that has its addresses. `text` writes its configuration.
    pub fn node_file(
        &mut self,
        mut config: Config,
        authority: Option<&Authority>,
        text: fn(&Config) -> String,
    ) -> Result<(), FolderError> {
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
        Config::parse(&text(&config), &self.root)?;
        let name = format!("node{id}.toml");
        self.public(&name, &(header("fdnode", &name) + &text(&config)));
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

/// Finds the configurations in a folder, such as `node1.toml`, by the number of their node.
///
/// # Errors
/// If the folder cannot be read.
pub fn node_files(root: &Path) -> Result<BTreeMap<u64, PathBuf>, FolderError> {
    let entries = std::fs::read_dir(root).map_err(|it| FolderError::File(root.to_owned(), it))?;
    let numbered = entries.flatten().filter_map(|entry| {
        let name = entry.file_name();
        let id = name.to_str()?.strip_prefix("node")?.strip_suffix(".toml")?.parse().ok()?;
        Some((id, entry.path()))
    });
    Ok(numbered.collect())
}

/// Changes a node's configuration, in which paths are as written. Comments are lost, so the old
/// text stays in `FILE.before`. Writes nothing if nothing changes.
///
/// # Errors
/// If the old or the new configuration is invalid, or the file cannot be replaced.
pub fn change_node_file(file: &Path, change: impl FnOnce(&mut Config)) -> Result<(), FolderError> {
    let old_text = read(file)?;
    let old = Config::parse(&old_text, Path::new(""))?;
    let mut new = old.clone();
    change(&mut new);
    if new == old {
        return Ok(());
    }
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    let text = header("fdnode", &name) + &node_text(&new);
    Config::parse(&text, Path::new(""))?;
    replace_file(&file.with_extension("toml.before"), &old_text)?;
    replace_file(file, &text)
}

/// Replaces a file without secrets. After a crash it has the old text or the new one.
///
/// # Errors
/// If its folder cannot be written.
pub fn replace_file(file: &Path, text: &str) -> Result<(), FolderError> {
    let replace = || {
        let next = file.with_extension("next");
        std::fs::write(&next, text)?;
        File::open(&next)?.sync_all()?;
        std::fs::rename(&next, file)?;
        File::open(file.with_file_name("."))?.sync_all()
    };
    replace().map_err(|error| FolderError::File(file.to_owned(), error))
}

/// Writes a configuration without the unchanged tables that the desk or the memory budget fill.
pub fn node_text(config: &Config) -> String {
    let (gateway, adapter) = (config.setup.default_gateway(), config.setup.default_adapter());
    let left_out = [
        (config.payments == Payments { gateway, ..Payments::default() }).then_some("payments"),
        (config.notices == Notices { adapter, ..Notices::default() }).then_some("notices"),
        (config.storage == Storage::default()).then_some("storage"),
    ];
    config.to_toml_without(&Vec::from_iter(left_out.into_iter().flatten()))
}

/// Creates all keys of a city, each with the name of its file.
pub(super) fn new_keys() -> Result<Vec<(&'static str, String)>, FolderError> {
    let names = [CITY_KEY].into_iter().chain(OTHER_KEYS);
    names.map(|name| Ok((name, new_key()?))).collect()
}

/// Creates the content of a key's file.
pub(super) fn new_key() -> Result<String, FolderError> {
    Ok(STANDARD.encode(random::<CITY_KEY_BYTES>()?) + "\n")
}

pub(super) fn random<const N: usize>() -> Result<[u8; N], FolderError> {
    let mut bytes = [0; N];
    let filled = SystemRandom::new().fill(&mut bytes);
    filled.map_err(|_| invalid("the system provides no random numbers"))?;
    Ok(bytes)
}
