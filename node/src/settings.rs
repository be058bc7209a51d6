//! Converts the configuration to the settings of each part.

use crate::public_address;
use anyhow::{Context, bail};
use api::server::{
    self, CertificateFiles, ConnectionLimiter, Https, TooFewFiles, connections_for,
    raise_open_files,
};
use api::version::VERSION;
use cluster_config::entered::Secret;
use cluster_config::{Config, NoticeAdapter};
use domain::Level;
use domain::Rule;
use domain::ids::CityNumber;
use geo_index::{Area, MAX_HALF_SIDE_M};
use node_outbound::notices::{ProviderSecrets, Providers};
use node_outbound::sinks::Nats;
use node_outbound::webhooks::Sender;
use node_payments::gateways::{Account, EmbeddedGateway, Gateway, Stripe};
use node_people::tokens::Tokens;
use node_people::vault::CityKeys;
use node_process::facts::{CityFacts, TestSetting};
use node_process::secrets;
use raft::{Limits, Member, Snapshots, Timings, Tls, WallClock};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use storage::Reader;

/// Open files reserved for connections to other nodes, gateways and webhooks, and for snapshots.
const OTHER_FILES: u64 = 256;

/// URL of Stripe's API.
const STRIPE: &str = "https://api.stripe.com";
/// Requests per second to `fdsandbox`, which sets no limit.
const SANDBOX_PER_S: u32 = 10_000;

/// Derives the city's keys from `secrets.city_key` and `secrets.link_key`.
pub(crate) fn city_keys(config: &Config, city_key: &[u8; 32]) -> anyhow::Result<CityKeys> {
    let link_key = secrets::key(&config.secrets.link_key, city_key).context("secrets.link_key")?;
    Ok(CityKeys::with_link_key(city_key, &link_key))
}

/// Keys that encrypt people's own encryption keys.
pub(crate) fn vault_keys(config: &Config, keys: &CityKeys) -> anyhow::Result<Vec<[u8; 32]>> {
    config.secrets.vault_keys.iter().map(|source| secrets::key(source, keys.wrapping())).collect()
}

/// Loads the keys that sign access tokens and the newest hash of the audit chain.
pub(crate) fn tokens(config: &Config, keys: &CityKeys) -> anyhow::Result<Tokens> {
    let sources = config.secrets.token_keys.iter();
    let seeds = sources.map(|source| secrets::key(source, keys.signing_seed()));
    let seeds = seeds.collect::<anyhow::Result<Vec<_>>>()?;
    Ok(Tokens::new(&seeds, keys.heads_seed(), CityNumber(config.city.number)))
}

/// Path of the file with people's encryption keys.
pub(crate) fn vault_file(config: &Config) -> PathBuf {
    vault_file_in(config, &config.node.data_dir)
}

/// Path of the file with people's encryption keys, for a node whose data folder is `data_dir`.
pub(crate) fn vault_file_in(config: &Config, data_dir: &Path) -> PathBuf {
    let dir = config.node.vault_dir.clone();
    dir.unwrap_or_else(|| data_dir.join("vault")).join("keys")
}

pub(crate) fn facts(config: &Config) -> anyhow::Result<CityFacts> {
    let scheme = config.http.scheme();
    Ok(CityFacts {
        city_number: CityNumber(config.city.number),
        slug: config.city.slug.clone(),
        currency: config.city.currency.as_str().to_owned(),
        time_zone: config.city.time_zone.clone(),
        language: config.city.language.clone(),
        test_only: test_only(config)?,
        shares_address: !config.cities.directories.is_empty(),
        takes_cards: config.payments.gateway != cluster_config::Gateway::None,
        public_urls: config.http.public_urls.clone(),
        public_address: Arc::new(public_address::at_start(config).into()),
        own_url: format!("{scheme}://{}", config.node.http_advertise),
        boundary: config.city.boundary.as_deref().map(boundary).transpose()?,
    })
}

fn boundary(file: &std::path::Path) -> anyhow::Result<cluster_config::Boundary> {
    let read = cluster_config::Boundary::load(file);
    read.map_err(|why| anyhow::anyhow!("city.boundary: {}: {why}", file.display()))
}

/// Parts of the configuration that only work for tests.
fn test_only(config: &Config) -> anyhow::Result<Vec<TestSetting>> {
    let key = secrets::line(config.payments.key_file.as_ref())?;
    let found = [
        (config.payments.takes_test_cards(key.as_deref()), TestSetting::TestCards),
        (config.notices.adapter == NoticeAdapter::Embedded, TestSetting::UnsentMessages),
        (config.webhooks.plain_on_loopback, TestSetting::PlainWebhooks),
    ];
    let found = found.into_iter().filter(|(holds, _)| *holds);
    Ok(found.map(|(_, what)| what).collect())
}

fn entered(secret: Option<&Secret>) -> Option<String> {
    secret.map(|it| it.expose().to_owned())
}

/// Providers that send this city's messages.
pub(crate) fn providers(
    config: &Config,
    facts: &CityFacts,
    keys: &CityKeys,
    reader: Reader,
) -> anyhow::Result<Providers> {
    let of = &config.notices;
    let is_used = of.adapter == NoticeAdapter::Http;
    let read = |file: Option<&Path>| file.filter(|_| is_used).map(secrets::file).transpose();
    let secrets = ProviderSecrets {
        relay_token: read(of.token_file.as_deref())?,
        mail_password: read(of.mail_password_file.as_deref())?
            .or(entered(of.mail_password.as_ref())),
        twilio_token: match &of.twilio {
            Some(twilio) if twilio.token.is_some() => entered(twilio.token.as_ref()),
            twilio => read(twilio.as_ref().map(|twilio| &*twilio.token_file))?,
        },
        push_seed: *keys.push_seed(),
    };
    let can_count =
        move || Level::of(&reader.view()).is_ok_and(|level| level.has(Rule::PhoneNotices));
    Providers::new(config, facts, secrets, can_count)
}

/// The payment gateway, with the secrets that were entered or are in their files.
pub(crate) fn gateway(config: &Config, reader: Reader) -> anyhow::Result<Gateway> {
    let of = &config.payments;
    let key = secrets::line(of.key_file.as_ref())?.or(entered(of.key.as_ref()));
    if let Some(problem) = key.as_deref().and_then(|key| config.wrong_gateway_key(key)) {
        bail!("{problem}");
    }
    let webhook_secret = secrets::line(of.webhook_secret_file.as_ref())?;
    let webhook_secret = webhook_secret.or(entered(of.webhook_secret.as_ref()));
    let webhook_secret = webhook_secret.unwrap_or_default().into_bytes();
    let currency = config.city.currency.as_str();
    let client = |url: &str, key, most_per_s| {
        let unknown = || format!("Stripe does not support {currency}");
        let account = Account {
            url: url.to_owned(),
            key,
            webhook_secret,
            currency: currency.to_owned(),
            charging: of.gateway.charging(currency).with_context(unknown)?,
            return_url: of.return_url.clone(),
            country: config.city.country().map(str::to_owned),
            requests_per_s: of.requests_per_s.or(most_per_s),
            endpoint_requests_per_s: of.endpoint_requests_per_s.or(most_per_s),
        };
        Stripe::new(account, reader).map(Arc::new)
    };
    Ok(match of.gateway {
        cluster_config::Gateway::None => Gateway::None,
        cluster_config::Gateway::Embedded => {
            Gateway::Embedded(EmbeddedGateway::new(Duration::from_millis(of.embedded_latency_ms)))
        }
        cluster_config::Gateway::Sandbox => {
            let url = of.url.as_deref().context("payments.url")?;
            let key = key.unwrap_or_else(|| "sk_test_sandbox".to_owned());
            Gateway::Sandbox(client(url, key, Some(SANDBOX_PER_S))?)
        }
        cluster_config::Gateway::Stripe => {
            let url = of.url.as_deref().unwrap_or(STRIPE);
            Gateway::Stripe(client(url, key.context("payments.key_file")?, None)?)
        }
    })
}

/// The certificate for HTTPS. `None` if the node uses plain HTTP.
pub(crate) fn https(config: &Config) -> anyhow::Result<Option<Https>> {
    if config.http.acme.is_some() {
        return Https::without_certificates().context("http.acme").map(Some);
    }
    let (Some(certificate), Some(key)) = (&config.http.certificate, &config.http.key) else {
        return Ok(None);
    };
    let files = CertificateFiles { certificate: certificate.clone(), key: key.clone() };
    Https::open(files).context("http.certificate, http.key").map(Some)
}

/// Address of the plain port for ordered certificates. `None` if the city orders none.
pub(crate) fn plain_port(config: &Config) -> Option<SocketAddr> {
    let usual = SocketAddr::new(config.node.http_listen.ip(), 80);
    config.http.acme.as_ref().map(|acme| acme.listen.unwrap_or(usual))
}

/// Origins that may call the API, in addition to the nodes: the configured ones and the host of the
/// operators' app.
pub(crate) fn callers(config: &Config) -> Vec<String> {
    let desk = config.http.desk_host.iter().map(|host| format!("https://{host}"));
    config.http.cors_origins.iter().cloned().chain(desk).collect()
}

/// Area of the city, outside of which positions are rejected.
pub(crate) fn area(config: &Config) -> anyhow::Result<Area> {
    Ok(Area::around(config.city.centre.position(), MAX_HALF_SIDE_M)?)
}

/// The message broker that gets all events. `None` if none is configured.
pub(crate) fn sink(config: &Config) -> Option<Nats> {
    let of = &config.sinks.nats;
    of.enabled.then(|| Nats::new(of.clone(), config.city.number))
}

/// Computes how many connections fit beside the database's open files. Must be called before the
/// database is opened, because it raises the limit of open files.
pub(crate) fn room(config: &Config) -> Result<ConnectionLimiter, TooFewFiles> {
    let (of, open) = (&config.limits, raise_open_files());
    let reserve = storage::open_files() + OTHER_FILES;
    Ok(ConnectionLimiter::new(server::Limits {
        connections: connections_for(open, reserve, 1, of.connections)?,
        per_address: of.connections_per_address,
        loopback: of.loopback,
        proxies: of.proxies.clone(),
    }))
}

/// The client for webhooks.
pub(crate) fn webhooks(config: &Config) -> Sender {
    let of = &config.webhooks;
    Sender::new(of.plain_on_loopback, Duration::from_secs(of.answer_within_s))
}

/// Reads `secrets.city_key`, and derives the key of the databases.
pub(crate) fn storage_key(source: &cluster_config::KeySource) -> anyhow::Result<storage::Key> {
    Ok(storage::Key::of_city(&secrets::city_key(source)?))
}

pub(crate) fn storage(config: &Config, city_key: &[u8; 32]) -> storage::Settings {
    let sizes = config.storage.within(config.node.memory());
    storage::Settings {
        key: storage::Key::of_city(city_key),
        block_cache_bytes: sizes.block_cache_mib << 20,
        cached_records: sizes.cached_records,
    }
}

/// Returns the initial nodes of the cluster if this node is configured to create it. `None`
/// otherwise.
pub(crate) fn founders(config: &Config) -> Option<Vec<Member>> {
    config.cluster.bootstrap.then(|| members(config))
}

/// Returns the cluster's nodes as listed in `cluster.members` of the configuration.
pub(crate) fn members(config: &Config) -> Vec<Member> {
    let member = |member: &cluster_config::Member| Member {
        id: member.id,
        raft_addr: member.raft.clone(),
        http_addr: member.http.clone(),
    };
    config.cluster.members.iter().map(member).collect()
}

pub(crate) fn raft(
    config: &Config,
    keys: &CityKeys,
    wall_clock: WallClock,
) -> anyhow::Result<raft::Settings> {
    let of = &config.raft;
    let tls = match (&config.tls.ca, &config.tls.certificate, &config.tls.key) {
        (Some(ca), Some(certificate), Some(key)) => Some(Tls {
            ca: secrets::file(ca)?.into_bytes(),
            certificate: secrets::file(certificate)?.into_bytes(),
            key: secrets::file(key)?.into_bytes(),
        }),
        _ => None,
    };
    let in_flight = config.node.memory().scaled(Limits::default().bytes_in_flight);
    Ok(raft::Settings {
        city_id: config.city.slug.clone(),
        node_id: config.node.id,
        listen: config.node.raft_listen,
        raft_addr: config.node.raft_advertise.clone(),
        http_addr: config.node.http_advertise.clone(),
        tls,
        dial: of.dial.iter().map(|dial| (dial.id, dial.raft.clone())).collect(),
        regions: raft::Regions {
            own: config.node.region.clone(),
            leaders: of.leader_regions.clone(),
        },
        timings: Timings {
            heartbeat_ms: of.heartbeat_ms,
            election_min_ms: of.election_min_ms,
            election_max_ms: of.election_max_ms,
            ..Timings::default()
        },
        limits: Limits {
            bytes_in_flight: in_flight.max(2 * raft::PROPOSAL_BYTES),
            ..Limits::default()
        },
        snapshots: Snapshots {
            entries: of.snapshot_every_entries,
            bytes: of.snapshot_log_bytes,
            seconds: of.snapshot_every_s,
            kept_entries: of.keep_log_entries,
            ..Snapshots::default()
        },
        wall_clock,
        release: VERSION.to_owned(),
        level: config.upgrade.supported().0,
        level_soak: Duration::from_secs(config.upgrade.soak_s.into()),
        process: u64::from_le_bytes(keys.random()?),
        founds: config.cluster.bootstrap,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_that_are_unfit_for_production_are_reported() {
        let found = |webhooks: &str| {
            let city = cluster_config::SAMPLE_CITY;
            let node = "[node]\nid = 1\n[tls]\nplain_on_loopback = true";
            let text = format!("{city}\n{node}\n{webhooks}");
            test_only(&Config::parse(&text, Path::new("/etc/fd")).unwrap()).unwrap()
        };
        let usual = [TestSetting::TestCards, TestSetting::UnsentMessages];
        assert_eq!(found(""), usual);
        let plain = found("[webhooks]\nplain_on_loopback = true");
        assert_eq!(plain[2..], [TestSetting::PlainWebhooks]);
    }
}
