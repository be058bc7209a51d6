//! Serves the certificates that the leader has ordered, and the plain HTTP port that their orders
//! need. A node reads them from its own database, so it serves HTTPS without a leader.

use api::server::{ConnectionLimiter, Https, Limits, serve};
use axum::Router;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::get;
use cluster_config::Config;
use domain::city::{Certificates, HostCertificate};
use domain::time::{SECOND_MS, Timestamp};
use node_leader::CERTIFICATE_KEYS;
use node_people::vault::Vault;
use node_process::clock;
use node_process::metrics::Metrics;
use node_process::node_names::NodeNames;
use node_process::ticks::Ticks;
use parking_lot::RwLock;
use raft::CityHandle;
use std::sync::Arc;
use std::time::Duration;
use storage::Reader;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

/// Interval for checking whether the stored certificates have changed.
const LOOK_EVERY: Duration = Duration::from_millis(500);
/// Longest wait for the log entry of a challenge that this node does not know yet.
const CAUGHT_UP_WITHIN: Duration = Duration::from_secs(3);
/// Maximum number of connections to the plain port, and of those from one address.
const CONNECTIONS: (u32, u32) = (128, 16);

/// The ordered certificates, as this node knows them. Cheap to clone.
#[derive(Clone, Debug)]
pub(crate) struct OrderedCertificates {
    /// Configured host names, each with its origin. Empty unless the city orders certificates.
    hosts: Arc<[(String, String)]>,
    names: NodeNames,
    stored: Arc<RwLock<Arc<Certificates>>>,
}

/// Everything that the plain port needs.
#[derive(Clone, Debug)]
pub(crate) struct PlainPort {
    pub(crate) certificates: OrderedCertificates,
    pub(crate) city: CityHandle,
    pub(crate) reader: Reader,
}

impl OrderedCertificates {
    pub(crate) fn of(config: &Config, city: &CityHandle) -> Self {
        let hosts = config.http.acme.iter().flat_map(|_| config.http.hosts()).map(|host| {
            let is_its = |url: &&String| is_host(url.trim_start_matches("https://"), &host);
            let origin = config.http.public_urls.iter().find(is_its).cloned();
            (host.clone(), origin.unwrap_or_else(|| format!("https://{host}")))
        });
        let names = crate::growing::node_names(config, city);
        Self { hosts: hosts.collect(), names, stored: Arc::default() }
    }

    /// Lists the configured host names and those of the members, each with its origin.
    fn hosts(&self) -> Vec<(String, String)> {
        let joined = self.names.list(false).into_iter().filter(|it| !self.hosts.contains(it));
        self.hosts.iter().cloned().chain(joined).collect()
    }

    /// Describes each host without a certificate, and each whose renewal fails.
    pub(crate) fn warnings(&self) -> Vec<String> {
        let warning = |(host, _): &(String, String)| {
            let HostCertificate { issued, failure, .. } = self.host(host);
            let why = failure.map(|it| format!("{}; next try at {}", it.reason, it.next_try_at));
            match (issued, why) {
                (None, None) => Some(format!("{host} has no certificate for HTTPS yet")),
                (None, Some(why)) => Some(format!("{host} has no certificate for HTTPS: {why}")),
                (Some(_), None) => None,
                (Some(it), Some(why)) => Some(format!(
                    "the certificate of {host} ends at {}, and is not renewed: {why}",
                    it.expires_at
                )),
            }
        };
        self.hosts().iter().filter_map(warning).collect()
    }

    /// Returns true if the node serves a certificate for this host that has not expired.
    pub(crate) fn is_valid_for(&self, name: &str) -> bool {
        left_ms(&self.host(name), clock::now()) > 0
    }

    pub(crate) fn host(&self, name: &str) -> HostCertificate {
        self.stored.read().hosts.get(name).cloned().unwrap_or_default()
    }

    /// Gives the stored certificates to the server, if they have changed.
    pub(crate) fn load(&self, reader: &Reader, vault: &Vault, https: &Https) {
        let stored = match reader.view().certificates() {
            Ok(stored) => stored.unwrap_or_default(),
            Err(error) => return tracing::error!(%error, "the certificates cannot be read"),
        };
        if stored.revision == self.stored.read().revision {
            return;
        }
        // A snapshot can bring a member's certificate before this node knows that member.
        let is_own = |host: &String| self.hosts.iter().any(|(own, _)| own == host);
        let joined = stored.hosts.keys().filter(|it| self.names.domain.is_some() && !is_own(it));
        let usable = self.hosts.iter().map(|(host, _)| host).chain(joined).filter_map(|host| {
            let issued = stored.hosts.get(host)?.issued.as_ref()?;
            Some((host.clone(), issued.chain.clone(), vault.open(CERTIFICATE_KEYS, &issued.key)?))
        });
        if let Err(error) = https.serve_hosts(usable.collect()) {
            tracing::error!(%error, "the certificates for HTTPS stay as they were");
        }
        *self.stored.write() = stored;
    }

    /// Follows the stored certificates until `stop`.
    pub(crate) async fn follow(
        self,
        (city, reader, vault, metrics): (CityHandle, Reader, Vault, Metrics),
        https: Https,
        stop: CancellationToken,
    ) {
        let mut ticks = Ticks::new(LOOK_EVERY, city.applied_watch());
        while stop.run_until_cancelled(ticks.changed()).await.is_some() {
            self.load(&reader, &vault, &https);
            for (name, _) in &self.hosts() {
                let host = self.host(name);
                let left_s = left_ms(&host, clock::now()) / SECOND_MS;
                metrics.https_certificate(name, left_s, host.failure.is_some());
            }
        }
    }
}

impl PlainPort {
    /// Answers challenges, and sends everybody else to HTTPS, until `stop`.
    pub(crate) async fn serve(self, listener: TcpListener, stop: CancellationToken) {
        let challenges = Router::new().route("/.well-known/acme-challenge/{token}", get(challenge));
        let (connections, per_address) = CONNECTIONS;
        let limits = Limits { connections, per_address, loopback: false, proxies: Vec::new() };
        let router = challenges.fallback(redirect).with_state(self);
        serve(listener, None, router, ConnectionLimiter::new(limits), stop).await;
    }

    fn answer_to(&self, token: &str) -> Option<String> {
        let stored = self.reader.view().certificates().ok()??;
        let mut answers =
            stored.hosts.values().filter_map(|it| it.order.as_ref()?.challenge.as_ref());
        answers.find(|answer| answer.split_once('.').is_some_and(|it| it.0 == token)).cloned()
    }
}

async fn challenge(State(port): State<PlainPort>, Path(token): Path<String>) -> Response {
    if port.answer_to(&token).is_none() {
        // Without a leader the node's own data decides.
        let _ = port.city.read_barrier(CAUGHT_UP_WITHIN).await;
    }
    port.answer_to(&token).ok_or(StatusCode::NOT_FOUND).into_response()
}

/// Redirects to the same host, or to the city's first one. Until that has a certificate, the answer
/// says why not, since nobody can reach the API.
async fn redirect(State(port): State<PlainPort>, headers: HeaderMap, uri: Uri) -> Response {
    let certificates = &port.certificates;
    let asked = headers.get(header::HOST).and_then(|host| host.to_str().ok()).unwrap_or_default();
    let hosts = certificates.hosts();
    let named = hosts.iter().find(|(host, _)| is_host(asked, host));
    match named.or(hosts.first()) {
        Some((host, origin)) if certificates.is_valid_for(host) => {
            let rest = uri.path_and_query().map(|it| it.as_str()).filter(|it| it.starts_with('/'));
            Redirect::permanent(&format!("{origin}{}", rest.unwrap_or("/"))).into_response()
        }
        Some(_) | None => {
            let reasons = [port.city.status().problems(), certificates.warnings()].concat();
            let text = format!("HTTPS is not ready.\n\n{}\n", reasons.join("\n"));
            (StatusCode::SERVICE_UNAVAILABLE, text).into_response()
        }
    }
}

/// Compares a host name with one that may have a port.
fn is_host(place: &str, host: &str) -> bool {
    place.split(':').next().is_some_and(|name| name.eq_ignore_ascii_case(host))
}

fn left_ms(host: &HostCertificate, now: Timestamp) -> i64 {
    host.issued.as_ref().map_or(0, |issued| issued.expires_at.ms_since(now).max(0))
}
