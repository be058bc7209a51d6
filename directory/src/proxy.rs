//! Forwards a request to a node of its city and returns the answer. Both are streamed. Only small
//! request bodies are kept, so that they can be sent to another node.
//!
//! A request that never reached a node can go to the next one. A request that may have reached a
//! node is repeated only if this is safe: if it only reads, or has an `Idempotency-Key`.

use crate::answers::try_again;
use crate::cities::KnownCity;
use crate::limits::RECONSIDER_EVERY;
use crate::metrics::Metrics;
use crate::nodes::{CityNode, Health};
use crate::request_body::RequestBody;
use crate::tunnel;
use api::caller;
use api::codes::Code;
use api::problem::Problem;
use axum::body::Body;
use axum::http::header::{self, HeaderMap, HeaderName, HeaderValue};
use axum::http::request::Parts;
use axum::http::{Method, Request, Response, Uri, Version};
use futures_util::StreamExt;
use hyper::body::Incoming;
use std::net::IpAddr;
use tokio::time::{Instant, sleep, timeout_at};
use tokio_util::sync::CancellationToken;

const IDEMPOTENCY_KEY: HeaderName = HeaderName::from_static("idempotency-key");
const FORWARDED_FOR: HeaderName = HeaderName::from_static(caller::FORWARDED_FOR);
const KEEP_ALIVE: HeaderName = HeaderName::from_static("keep-alive");
const PROXY_CONNECTION: HeaderName = HeaderName::from_static("proxy-connection");

/// Headers that apply to a single connection and are not forwarded (RFC 9110, 7.6.1).
const HOP_BY_HOP: [HeaderName; 9] = [
    header::CONNECTION,
    KEEP_ALIVE,
    PROXY_CONNECTION,
    header::PROXY_AUTHENTICATE,
    header::PROXY_AUTHORIZATION,
    header::TE,
    header::TRAILER,
    header::TRANSFER_ENCODING,
    header::UPGRADE,
];

/// Sends a request to a node of the city. Waits until `deadline` for the headers of the answer.
///
/// # Errors
/// `NoNode` if no node accepted it, `VerdictUnknown` if a node may have executed it.
pub(crate) async fn forward(
    metrics: &Metrics,
    city: &KnownCity,
    mut parts: Parts,
    mut body: RequestBody,
    peer: IpAddr,
    deadline: Instant,
) -> Result<Response<Body>, Box<Problem>> {
    let upgrade = tunnel::wish(&mut parts);
    onward(&mut parts, peer);
    let reading = reads_only(&parts.method);
    let again = reading || parts.headers.contains_key(IDEMPOTENCY_KEY);
    // A frozen node may still execute a request much later. That must not undo a newer change, so
    // only reads and creations leave it early.
    let may_leave = (reading || (again && parts.method == Method::POST)) && body.whole().is_some();
    let mut tries = 0;
    // Whether a node may have received the request.
    let mut sent = false;
    let candidates = crate::one_node::named(city, &parts).unwrap_or_else(|| city.candidates());
    for (place, node) in candidates.iter().enumerate() {
        if tries > 0 && city.usable(&node.state.read()) == Health::Away {
            continue;
        }
        let Some(body) = body.take_one() else { break };
        if tries > 0 {
            metrics.retried(&city.about.slug);
        }
        tries += 1;
        let request = addressed(&parts, node, body, upgrade.as_ref());
        let (end, others) = (node.stream_end(), &candidates[place + 1..]);
        let replaced = || (node.is_away() && has_ready(city, others)).then_some(());
        let answer = tokio::select! {
            answer = timeout_at(deadline, city.client.request(request)) => answer,
            () = once_found(replaced), if may_leave => {
                sent = true;
                continue;
            }
        };
        let Ok(answer) = answer else {
            sent = true;
            break;
        };
        let error = match answer {
            // This node has done nothing, but an earlier one may have.
            Ok(answer) if sent && !reading && matches!(answer.status().as_u16(), 429 | 503) => {
                break;
            }
            Ok(answer) => return Ok(backward(answer, upgrade, &end)),
            Err(error) => error,
        };
        tracing::warn!(
            city = city.about.slug, node = node.address, %error,
            "a node does not answer"
        );
        if error.is_connect() {
            // The node gets no more requests until the next health check.
            node.state.write().health = Health::Away;
            continue;
        }
        sent = true;
        if !again {
            break;
        }
    }
    Err(if sent && !reading { unknown(city) } else { nobody(city, tries) })
}

fn has_ready(city: &KnownCity, nodes: &[&CityNode]) -> bool {
    nodes.iter().any(|node| city.usable(&node.state.read()) == Health::Ready)
}

/// Waits until `find` returns something. Callers race it against a request with a deadline.
pub(crate) async fn once_found<T>(find: impl Fn() -> Option<T>) -> T {
    loop {
        sleep(RECONSIDER_EVERY).await;
        if let Some(found) = find() {
            return found;
        }
    }
}

fn nobody(city: &KnownCity, tries: usize) -> Box<Problem> {
    let slug = &city.about.slug;
    let detail = match tries {
        0 => format!("no node of {slug} is ready"),
        n => format!("no node of {slug} answered, {n} were asked"),
    };
    try_again(Code::NoNode, detail)
}

fn unknown(city: &KnownCity) -> Box<Problem> {
    let detail = format!("a node of {} accepted the request but did not answer", city.about.slug);
    try_again(Code::VerdictUnknown, detail)
}

fn reads_only(method: &Method) -> bool {
    [Method::GET, Method::HEAD, Method::OPTIONS].contains(method)
}

/// Changes the headers of a request for the node: removes those of the client's connection, and
/// adds the client's address.
fn onward(parts: &mut Parts, peer: IpAddr) {
    if !parts.headers.contains_key(header::HOST)
        && let Some(authority) = parts.uri.authority()
        && let Ok(host) = HeaderValue::from_str(authority.as_str())
    {
        parts.headers.insert(header::HOST, host);
    }
    drop_hop_by_hop(&mut parts.headers);
    let before = parts.headers.get_all(FORWARDED_FOR).iter().map(HeaderValue::as_bytes);
    let path = caller::passed_on(peer, before);
    let path = HeaderValue::from_bytes(&path).expect("made of headers and an address");
    parts.headers.insert(FORWARDED_FOR, path);
    parts.version = Version::HTTP_11;
}

fn addressed(
    parts: &Parts,
    node: &CityNode,
    body: Body,
    upgrade: Option<&tunnel::UpgradeRequest>,
) -> Request<Body> {
    let path = parts.uri.path_and_query().map_or("/", |path| path.as_str());
    let uri: Uri = format!("{}{path}", node.address)
        .parse()
        .expect("a checked address and the path of a parsed request");
    let mut request = Request::new(body);
    *request.method_mut() = parts.method.clone();
    *request.uri_mut() = uri;
    *request.headers_mut() = parts.headers.clone();
    if let Some(wish) = upgrade {
        wish.say(request.headers_mut());
    }
    request
}

/// Changes the headers of an answer for the client: removes those of the node's connection.
/// `end` ends the answer if it is a stream of events or a socket.
fn backward(
    mut answer: Response<Incoming>,
    upgrade: Option<tunnel::UpgradeRequest>,
    end: &CancellationToken,
) -> Response<Body> {
    let agreed = upgrade.and_then(|wish| wish.join(&mut answer, end));
    let (mut parts, body) = answer.into_parts();
    drop_hop_by_hop(&mut parts.headers);
    if let Some(protocol) = agreed {
        tunnel::agree(&mut parts.headers, protocol);
    }
    let (mut body, kind) = (Body::new(body), parts.headers.get(header::CONTENT_TYPE));
    if kind.is_some_and(|kind| kind.as_bytes().starts_with(b"text/event-stream")) {
        let ended = end.child_token().cancelled_owned();
        body = Body::from_stream(body.into_data_stream().take_until(ended));
    }
    Response::from_parts(parts, body)
}

fn drop_hop_by_hop(headers: &mut HeaderMap) {
    // `Connection` can name more headers that are not forwarded.
    let named: Vec<HeaderName> = headers
        .get_all(header::CONNECTION)
        .iter()
        .filter_map(|value| value.to_str().ok())
        .flat_map(|value| value.split(','))
        .filter_map(|name| name.trim().parse().ok())
        .collect();
    for name in named.iter().chain(&HOP_BY_HOP) {
        headers.remove(name);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headers_of_a_single_connection_are_not_forwarded() {
        let request = Request::get("http://directory/orders")
            .header("connection", "close, X-Trace")
            .header("x-trace", "1")
            .header("transfer-encoding", "chunked")
            .header("x-forwarded-for", "192.0.2.1")
            .header("x-forwarded-for", "192.0.2.2")
            .header("authorization", "Bearer t")
            .body(())
            .unwrap();
        let (mut parts, ()) = request.into_parts();
        onward(&mut parts, "198.51.100.7".parse().unwrap());
        let mut headers: Vec<_> =
            parts.headers.iter().map(|(k, v)| format!("{k}: {}", v.to_str().unwrap())).collect();
        headers.sort();
        assert_eq!(
            headers,
            [
                "authorization: Bearer t",
                "host: directory",
                "x-forwarded-for: 192.0.2.1, 192.0.2.2, 198.51.100.7",
            ]
        );
    }
}
