//! Public URLs of the nodes, and the web pages that may call the API (CORS).

use crate::growing;
use anyhow::Context;
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, Request, Response, header, request};
use cluster_config::Config;
use futures_util::FutureExt;
use node_process::node_names::NodeNames;
use raft::CityHandle;
use std::borrow::Cow;
use std::convert::Infallible;
use std::future::ready;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;
use tower::{Layer, ServiceExt, service_fn};
use tower_http::cors::{AllowHeaders, AllowMethods, AllowOrigin, CorsLayer};

/// Time for which browsers may cache that a page is allowed to call the API. Most browsers shorten
/// it.
const PREFLIGHT: Duration = Duration::from_secs(2 * 3_600);
/// Response headers that scripts of other origins may read (CORS). `date` lets an app correct for a
/// tablet's wrong clock.
const READABLE: [&str; 14] = [
    "content-language",
    "date",
    "etag",
    "fd-age-ms",
    "fd-city",
    "fd-ignored",
    "fd-index",
    "idempotency-key",
    "idempotency-replayed",
    "link",
    "ratelimit",
    "ratelimit-policy",
    "request-id",
    "retry-after",
];

/// Public URLs of the nodes. Cheap to clone.
#[derive(Clone, Debug)]
pub(crate) struct NodeUrls {
    /// URLs from the configuration.
    given: Arc<[String]>,
    /// URL scheme of nodes on this machine.
    scheme: &'static str,
    city: CityHandle,
    /// True if members come by invitations, so that no file lists them.
    grows: bool,
    names: NodeNames,
}

impl NodeUrls {
    /// Uses the configured URLs. Without any, only invited nodes and those on this machine are
    /// known.
    pub(crate) fn new(config: &Config, city: CityHandle) -> Self {
        let (http, names) = (&config.http, growing::node_names(config, &city));
        let scheme = if http.scheme() == "https" { "https://" } else { "http://" };
        Self {
            given: http.public_urls.as_slice().into(),
            scheme,
            city,
            grows: growing::is_allowed(config),
            names,
        }
    }

    /// Lists the URLs of all nodes. Empty if they are not known.
    pub(crate) fn all(&self) -> Vec<String> {
        if !self.given.is_empty() {
            let joined = self.names.list(true).into_iter().map(|(_, origin)| origin);
            let joined = joined.filter(|origin| !self.given.contains(origin));
            return self.given.iter().cloned().chain(joined).collect();
        }
        let voters = self.city.status().members.into_iter().filter(|it| it.voter);
        let members = voters.map(|it| it.member.http_addr);
        let known = members.filter(|address| self.grows || local_port(address).is_some());
        let mut urls = Vec::from_iter(known.map(|address| format!("{}{address}", self.scheme)));
        urls.dedup();
        urls
    }

    /// Whether an origin is one of the nodes.
    fn has(&self, origin: &str) -> bool {
        let is_it = |url: &String| url.eq_ignore_ascii_case(origin);
        if self.given.iter().any(is_it) || self.grows && self.all().iter().any(is_it) {
            return true;
        }
        // On this machine a node may be opened as `localhost`, while the city knows its IP address.
        let Some(port) = origin.strip_prefix(self.scheme).and_then(local_port) else {
            return false;
        };
        let members = self.city.status().members;
        members.iter().any(|it| local_port(&it.member.http_addr) == Some(port))
    }
}

/// Port of a `host:port` that only this machine can reach. `None` for other addresses.
fn local_port(address: &str) -> Option<u16> {
    let (host, port) = address.rsplit_once(':')?;
    let host = host.trim_start_matches('[').trim_end_matches(']');
    let is_local = host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback());
    port.parse().ok().filter(|_| is_local)
}

/// Allows pages from these origins and from the city's own nodes to call the API. They send tokens
/// in headers, never cookies.
///
/// # Errors
/// An origin is not a valid header value.
pub(crate) fn cors(allowed: &[String], nodes: NodeUrls) -> anyhow::Result<CorsLayer> {
    let mut origins = Vec::with_capacity(allowed.len());
    for origin in allowed {
        let value = HeaderValue::from_str(origin);
        origins.push(value.with_context(|| format!("http.cors_origins: {origin}"))?);
    }
    let origins = match allowed.iter().any(|origin| origin == "*") {
        true => AllowOrigin::any(),
        false => AllowOrigin::predicate(move |origin: &HeaderValue, _: &request::Parts| {
            origins.contains(origin) || origin.to_str().is_ok_and(|origin| nodes.has(origin))
        }),
    };
    Ok(CorsLayer::new()
        .allow_origin(origins)
        .allow_methods(AllowMethods::mirror_request())
        .allow_headers(AllowHeaders::mirror_request())
        .expose_headers(READABLE.map(HeaderName::from_static))
        .max_age(PREFLIGHT))
}

/// Computes the CORS headers of answers.
#[derive(Debug)]
pub(crate) struct Cors {
    rules: CorsLayer,
    /// Headers for requests without an `Origin`, such as those of native apps.
    without_origin: HeaderMap,
}

impl Cors {
    pub(crate) fn of(rules: CorsLayer) -> Self {
        Self { without_origin: cors_headers(&rules, Request::new(())), rules }
    }

    /// CORS headers of the answer to a request. For `OPTIONS` they are the whole answer.
    pub(crate) fn headers<B>(&self, request: &Request<B>) -> Cow<'_, HeaderMap> {
        if request.method() != Method::OPTIONS && !request.headers().contains_key(header::ORIGIN) {
            return Cow::Borrowed(&self.without_origin);
        }
        let mut head = Request::new(());
        (*head.method_mut(), *head.headers_mut()) =
            (request.method().clone(), request.headers().clone());
        Cow::Owned(cors_headers(&self.rules, head))
    }

    /// Adds the result of [`Self::headers`] to the headers of an answer.
    pub(crate) fn add(cors: &HeaderMap, answer: &mut HeaderMap) {
        for (name, value) in cors {
            if name == header::VARY {
                answer.append(name, value.clone());
            } else {
                answer.insert(name, value.clone());
            }
        }
    }
}

/// Applies the rules to an empty answer, and returns its headers. No rule waits for anything.
fn cors_headers(rules: &CorsLayer, request: Request<()>) -> HeaderMap {
    let empty = service_fn(|_: Request<()>| ready(Ok::<_, Infallible>(Response::new(()))));
    let answer = rules.layer(empty).oneshot(request).now_or_never();
    answer.and_then(Result::ok).map(|answer| answer.into_parts().0.headers).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn local_port_is_found_only_for_loopback_addresses() {
        for (address, port) in [
            ("127.0.0.1:26101", Some(26_101)),
            ("localhost:26101", Some(26_101)),
            ("[::1]:26101", Some(26_101)),
            ("10.0.0.1:8080", None),
            ("node-1.example.net:8080", None),
            ("localhost", None),
            ("localhost.example.net:8080", None),
        ] {
            assert_eq!(local_port(address), port, "{address}");
        }
    }
}
