//! Configuration of a node: all tables, and the checks between them.

use crate::backup::Backup;
use crate::checks::is_loopback;
use crate::cities::Cities;
use crate::cold::{Cold, Pictures};
use crate::dispatch::Dispatch;
use crate::http::Http;
use crate::limits::Limits;
use crate::map::Map;
use crate::notices::Notices;
use crate::payments::Payments;
use crate::problem::{Problem, Problems};
use crate::raft::Raft;
use crate::reader::{Document, TableReader, opened};
use crate::secrets::Secrets;
use crate::sections::{CityConfig, Cluster, Feed, Log, Node, Sinks, Storage, Tls, Webhooks};
use crate::setup::Setup;
use crate::tracking::Tracking;
use crate::upgrade::Upgrade;
use crate::{REFERENCE, SAMPLE_CITY, test_only};
use serde::Serialize;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Complete configuration of a node. Paths are absolute.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Config {
    pub city: CityConfig,
    pub node: Node,
    pub cluster: Cluster,
    pub tls: Tls,
    pub secrets: Secrets,
    pub raft: Raft,
    pub storage: Storage,
    pub feed: Feed,
    // Not written if it is the default, because the previous release does not know this table.
    #[serde(skip_serializing_if = "Upgrade::is_default")]
    pub upgrade: Upgrade,
    // Left out if it has the defaults, for the same reason.
    #[serde(skip_serializing_if = "Backup::is_default")]
    pub backup: Backup,
    // Left out if it has the defaults, for the same reason.
    #[serde(skip_serializing_if = "Cold::is_default")]
    pub cold: Cold,
    // Left out if it has the defaults, for the same reason.
    #[serde(skip_serializing_if = "Pictures::is_default")]
    pub pictures: Pictures,
    // Left out if it has the defaults, for the same reason.
    #[serde(skip_serializing_if = "Dispatch::is_default")]
    pub dispatch: Dispatch,
    // Left out if it has the defaults, for the same reason.
    #[serde(skip_serializing_if = "Tracking::is_default")]
    pub tracking: Tracking,
    // Left out if it has the defaults, for the same reason.
    #[serde(skip_serializing_if = "Cities::is_default")]
    pub cities: Cities,
    // Left out if it has the defaults, for the same reason.
    #[serde(skip_serializing_if = "Setup::is_default")]
    pub setup: Setup,
    pub payments: Payments,
    pub notices: Notices,
    pub webhooks: Webhooks,
    pub sinks: Sinks,
    pub http: Http,
    // Not written if it is the default, because the previous release does not know this table.
    #[serde(skip_serializing_if = "Map::is_default")]
    pub map: Map,
    pub limits: Limits,
    pub log: Log,
}

impl Config {
    /// Reads a file. Paths in it are relative to the file.
    ///
    /// # Errors
    /// If the file cannot be read or is invalid. Reports all mistakes.
    pub fn load(path: &Path) -> Result<Self, Problems> {
        let (text, folder) = opened(path)?;
        Self::parse(&text, &folder)
    }

    /// Reads a text. Paths in it are relative to `base_dir`.
    ///
    /// # Errors
    /// If the text is invalid. Reports all mistakes.
    pub fn parse(text: &str, base_dir: &Path) -> Result<Self, Problems> {
        let mut config = Document::read(text, REFERENCE, Self::read)?;
        config.root_paths(base_dir);
        Ok(config)
    }

    /// Writes the configuration as TOML, without comments. Reading the text returns the same
    /// configuration.
    pub fn to_toml(&self) -> String {
        let text = toml::to_string(self).expect("every value of a configuration is one of TOML");
        // A default that is written down would win over the desk.
        let is_default = |line: &str| {
            (line.starts_with("gateway = ") && !self.names_gateway())
                || (line.starts_with("adapter = ") && !self.names_adapter())
        };
        text.split_inclusive('\n').filter(|line| !is_default(line)).collect()
    }

    pub(crate) fn names_gateway(&self) -> bool {
        self.payments.names_default || self.payments.gateway != self.setup.default_gateway()
    }

    pub(crate) fn names_adapter(&self) -> bool {
        self.notices.names_default || self.notices.adapter != self.setup.default_adapter()
    }

    /// Writes the configuration without some of its tables, so that they can be appended.
    pub fn to_toml_without(&self, tables: &[&str]) -> String {
        let mut is_kept = true;
        let mut text = String::new();
        for line in self.to_toml().split_inclusive('\n') {
            if let Some(header) = line.strip_prefix('[') {
                let name = header.trim_start_matches('[').split(['.', ']']).next();
                is_kept = name.is_none_or(|name| !tables.contains(&name));
            }
            text += if is_kept { line } else { "" };
        }
        text
    }

    /// Finds files that are named but do not exist, and reports all of them. This is for checking a
    /// configuration in advance. A node checks them itself when it starts.
    pub fn missing_files(&self) -> Vec<Problem> {
        let Tls { ca, certificate, key, plain_on_loopback: _ } = &self.tls;
        let keys = self.secrets.keys().map(|(name, key)| (name, key.file()));
        let password = &*self.secrets.founder_password_file;
        [
            ("city.boundary", self.city.boundary.as_deref()),
            ("cities.ca", self.cities.ca.as_deref()),
            ("tls.ca", ca.as_deref()),
            ("tls.certificate", certificate.as_deref()),
            ("tls.key", key.as_deref()),
            ("secrets.founder_password_file", (!self.secrets.founds_by_link()).then_some(password)),
            ("notices.mail_password_file", self.notices.mail_password_file.as_deref()),
            ("notices.token_file", self.notices.token_file.as_deref()),
            ("notices.twilio.token_file", self.notices.twilio.as_ref().map(|it| &*it.token_file)),
            ("payments.key_file", self.payments.key_file.as_deref()),
            ("payments.webhook_secret_file", self.payments.webhook_secret_file.as_deref()),
            ("http.certificate", self.http.certificate.as_deref()),
            ("http.key", self.http.key.as_deref()),
            ("http.acme.ca", self.http.acme.as_ref().and_then(|acme| acme.ca.as_deref())),
            ("map.file", self.map.file.as_deref()),
            ("map.roads", self.map.roads.as_deref()),
            ("backup.credentials_file", self.backup.place.credentials_file.as_deref()),
            ("backup.vault.credentials_file", self.backup.vault.credentials_file.as_deref()),
            ("cold.credentials_file", self.cold.place.credentials_file.as_deref()),
            ("cold.copy.credentials_file", self.cold.copy.credentials_file.as_deref()),
        ]
        .into_iter()
        .chain(keys)
        .filter_map(|(key, path)| Some((key, path?)))
        .filter(|(_, path)| !path.is_file())
        .map(|(key, path)| {
            let what = format!("file {} not found", path.display());
            Problem { line: None, key: key.to_owned(), what }
        })
        .collect()
    }

    fn read(document: &Document, s: &mut TableReader<'_, '_>) -> Option<Self> {
        let city = s.section("city", CityConfig::read);
        let node = s.section("node", Node::read);
        let cluster = s.section("cluster", Cluster::read);
        let tls = s.section("tls", Tls::read);
        let secrets = s.section("secrets", Secrets::read);
        let raft = s.section("raft", Raft::read);
        let storage = s.section("storage", Storage::read);
        let feed = s.section("feed", Feed::read);
        let upgrade = s.section("upgrade", Upgrade::read);
        let backup = s.section("backup", Backup::read);
        let cold = s.section("cold", Cold::read);
        let pictures = s.section("pictures", Pictures::read);
        let dispatch = s.section("dispatch", Dispatch::read);
        let tracking = s.section("tracking", Tracking::read);
        let cities = s.section("cities", Cities::read);
        let setup = s.section("setup", Setup::read).unwrap_or_default();
        let payments = s.section("payments", |s| Payments::read_for(s, &setup));
        let notices = s.section("notices", |s| Notices::read_for(s, &setup));
        let webhooks = s.section("webhooks", Webhooks::read);
        let sinks = s.section("sinks", Sinks::read);
        let http = s.section("http", Http::read);
        let map = s.section("map", Map::read);
        let limits = s.section("limits", Limits::read);
        let log = s.section("log", Log::read);
        if let (Some(node), Some(cluster)) = (&node, &cluster) {
            check_members(document, node, cluster);
            test_only::check(document, (node, cluster), payments.as_ref(), notices.as_ref());
        }
        if let (Some(node), Some(backup)) = (&node, &backup) {
            backup.check_apart(document, node);
            cold.iter().for_each(|cold| cold.check_apart(document, node, backup));
        }
        if let Some(raft) = &raft {
            check_raft(document, raft, node.as_ref());
        }
        if let Some(city) = &city {
            payments.iter().for_each(|payments| check_currency(document, city, payments));
            notices.iter().for_each(|notices| check_countries(document, city, notices));
        }
        if let Some(tls) = &tls {
            check_tls(document, tls, (node.as_ref(), cluster.as_ref(), raft.as_ref()));
        }
        Some(Self {
            city: city?,
            node: node?,
            cluster: cluster?,
            tls: tls?,
            secrets: secrets?,
            raft: raft?,
            storage: storage?,
            feed: feed?,
            upgrade: upgrade?,
            backup: backup?,
            cold: cold?,
            pictures: pictures?,
            dispatch: dispatch?,
            tracking: tracking?,
            cities: cities?,
            setup,
            payments: payments?,
            notices: notices?,
            webhooks: webhooks?,
            sinks: sinks?,
            http: http?,
            map: map?,
            limits: limits?,
            log: log?,
        })
    }

    fn root_paths(&mut self, base_dir: &Path) {
        let root = |path: &mut PathBuf| *path = base_dir.join(&path);
        self.city.boundary.iter_mut().for_each(root);
        root(&mut self.node.data_dir);
        self.node.vault_dir.iter_mut().for_each(root);
        self.secrets.root(base_dir);
        self.cities.ca.iter_mut().for_each(root);
        self.backup.root(base_dir);
        self.cold.root(base_dir);
        self.setup.folders.iter_mut().for_each(root);
        self.sinks.nats.credentials_file.iter_mut().for_each(root);
        self.map.file.iter_mut().for_each(root);
        self.map.roads.iter_mut().for_each(root);
        self.http.certificate.iter_mut().for_each(root);
        self.http.key.iter_mut().for_each(root);
        self.http.acme.iter_mut().flat_map(|acme| &mut acme.ca).for_each(root);
        self.notices.twilio.iter_mut().map(|twilio| &mut twilio.token_file).for_each(root);
        let Tls { ca, certificate, key, plain_on_loopback: _ } = &mut self.tls;
        let Payments { key_file, webhook_secret_file, .. } = &mut self.payments;
        let Notices { token_file, mail_password_file, .. } = &mut self.notices;
        let notices = [token_file, mail_password_file];
        notices.into_iter().flatten().for_each(root);
        let files = [ca, certificate, key, key_file, webhook_secret_file];
        files.into_iter().flatten().for_each(root);
    }
}

impl CityConfig {
    /// Configuration of Marisol, the sample city.
    pub fn sample() -> Self {
        Document::read(SAMPLE_CITY, REFERENCE, |_, s| {
            s.forget_other_defaults("city");
            s.section("city", CityConfig::read)
        })
        .expect("the sample city is right")
    }
}

macro_rules! defaults {
    ($($table:ident $key:literal)*) => {$(
        impl Default for $table {
            /// Returns the configuration that consists only of defaults.
            fn default() -> Self {
                Document::read("", REFERENCE, |_, s| {
                    s.forget_other_defaults($key);
                    s.section($key, $table::read)
                })
                .expect("the reference is right")
            }
        }
    )*};
}

defaults! {
    Cluster "cluster"
    Secrets "secrets"
    Limits "limits"
    Raft "raft"
    Storage "storage"
    Feed "feed"
    Upgrade "upgrade"
    Backup "backup"
    Cold "cold"
    Pictures "pictures"
    Dispatch "dispatch"
    Tracking "tracking"
    Cities "cities"
    Setup "setup"
    Payments "payments"
    Notices "notices"
    Webhooks "webhooks"
    Sinks "sinks"
    Http "http"
    Map "map"
    Log "log"
}

fn check_members(document: &Document, node: &Node, cluster: &Cluster) {
    let Cluster { bootstrap, members } = cluster;
    if members.is_empty() {
        if *bootstrap {
            document.wrong("cluster.members", "required if bootstrap is true");
        }
        return;
    }
    let mut ids = BTreeSet::new();
    let mut addresses = BTreeSet::new();
    for (n, member) in members.iter().enumerate() {
        let key = |name: &str| format!("cluster.members[{n}].{name}");
        if !ids.insert(member.id) {
            document.wrong(&key("id"), format!("{} is listed twice", member.id));
        }
        for (name, address) in [("raft", &member.raft), ("http", &member.http)] {
            // Each machine has its own loopback.
            let is_private = is_loopback(address) && !is_loopback(&member.raft);
            if !is_private && !addresses.insert(address) {
                document.wrong(&key(name), format!("{address} is listed twice"));
            }
        }
        if member.id != node.id {
            continue;
        }
        let own = [
            ("raft", &member.raft, "raft_advertise", &node.raft_advertise),
            ("http", &member.http, "http_advertise", &node.http_advertise),
        ];
        for (name, said, own_name, own) in own {
            if said != own {
                document.wrong(&key(name), format!("this node's {own_name} is {own}"));
            }
        }
    }
    if !ids.contains(&node.id) {
        let what = format!("this node, {}, is missing", node.id);
        document.wrong("cluster.members", what);
    }
}

/// Rejects a currency that the gateway does not support. It would charge wrong amounts or reject
/// every payment.
fn check_currency(document: &Document, city: &CityConfig, payments: &Payments) {
    let currency = city.currency.as_str();
    if domain::currency::decimals(currency).is_none() {
        document.wrong("city.currency", format!("{currency} is not a currency of ISO 4217"));
    } else if payments.gateway.charging(currency).is_none() {
        let what = format!("the gateway in payments.gateway does not support {currency}");
        document.wrong("city.currency", what);
    }
}

fn check_countries(document: &Document, city: &CityConfig, notices: &Notices) {
    let names_none = notices.twilio.as_ref().is_some_and(|twilio| twilio.countries.is_empty());
    if names_none && city.country().is_none() {
        document.wrong("notices.twilio.countries", "required, because city.country is not set");
    }
}

fn check_raft(document: &Document, raft: &Raft, node: Option<&Node>) {
    if !raft.leader_regions.is_empty() && node.is_some_and(|node| node.region.is_none()) {
        document.wrong("node.region", "required if raft.leader_regions is set");
    }
    let mut ids = BTreeSet::new();
    for (n, dial) in raft.dial.iter().enumerate().filter(|(_, dial)| !ids.insert(dial.id)) {
        document.wrong(&format!("raft.dial[{n}].id"), format!("{} is listed twice", dial.id));
    }
}

/// Tables of the configuration that contain addresses of nodes. `None` for an invalid table.
type AddressTables<'a> = (Option<&'a Node>, Option<&'a Cluster>, Option<&'a Raft>);

fn check_tls(document: &Document, tls: &Tls, addressing: AddressTables<'_>) {
    let Tls { ca, certificate, key, plain_on_loopback } = tls;
    let files = [("tls.ca", ca), ("tls.certificate", certificate), ("tls.key", key)];
    let given = files.iter().filter(|(_, path)| path.is_some()).count();
    if *plain_on_loopback {
        if given > 0 {
            document.wrong("tls.plain_on_loopback", "use either this or the three files");
        }
        check_loopback(document, addressing);
        return;
    }
    for (name, _) in files.iter().filter(|(_, path)| path.is_none()) {
        document.wrong(name, "required unless plain_on_loopback is true");
    }
}

fn check_loopback(document: &Document, (node, cluster, raft): AddressTables<'_>) {
    let mut addresses = Vec::new();
    if let Some(node) = node {
        addresses.push(("node.raft_listen".to_owned(), node.raft_listen.to_string()));
        addresses.push(("node.raft_advertise".to_owned(), node.raft_advertise.clone()));
    }
    for (n, member) in cluster.iter().flat_map(|cluster| cluster.members.iter().enumerate()) {
        addresses.push((format!("cluster.members[{n}].raft"), member.raft.clone()));
    }
    for (n, dial) in raft.iter().flat_map(|raft| raft.dial.iter().enumerate()) {
        addresses.push((format!("raft.dial[{n}].raft"), dial.raft.clone()));
    }
    for (key, address) in addresses {
        if !is_loopback(&address) {
            let what =
                format!("{address} must be a loopback address, because plain_on_loopback is true");
            document.wrong(&key, what);
        }
    }
}
