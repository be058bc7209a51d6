//! Sends one request to one node and decides what the answer proves. Callers retry, since a history
//! must contain each attempt.

use anyhow::{Context, Result};
use api::codes::Code;
use api::problem::Problem;
use reqwest::{Method, Response};
use serde_json::Value;
use std::time::Duration;

/// Timeout for an answer. It is longer than the timeout of a node, so that the node gives up first.
const ANSWER_WITHIN: Duration = Duration::from_secs(12);
/// Timeout for a connection. It is short, since connections on loopback are immediate unless the
/// node is down.
const CONNECT_WITHIN: Duration = Duration::from_secs(1);

/// Result of a request.
#[derive(Clone, Debug, PartialEq)]
pub enum HttpOutcome {
    /// The request succeeded and the answer is complete.
    Done {
        /// Body of the answer.
        body: Value,
        /// Value of the `Fd-Index` header.
        index: Option<u64>,
    },
    /// The request certainly had no effect.
    Refused {
        /// Error code of the node or error of the system.
        why: String,
        /// Whether the same request may succeed later.
        again: bool,
    },
    /// The request may have taken effect.
    Unknown(String),
}

impl HttpOutcome {
    /// Log index in a successful answer.
    pub fn index(&self) -> Option<u64> {
        match self {
            Self::Done { index, .. } => *index,
            Self::Refused { .. } | Self::Unknown(_) => None,
        }
    }
}

/// A request without its address, which is set when it is sent.
#[derive(Clone, Debug)]
pub struct Request {
    method: Method,
    path: String,
    token: String,
    key: Option<String>,
    seen: Option<u64>,
    city: Option<u16>,
    body: Option<Value>,
}

impl Request {
    fn new(method: Method, path: impl Into<String>, token: &str, body: Option<Value>) -> Self {
        let (path, token) = (path.into(), token.to_owned());
        Self { method, path, token, key: None, seen: None, city: None, body }
    }

    /// Creates a read request.
    pub fn get(path: impl Into<String>, token: &str) -> Self {
        Self::new(Method::GET, path, token, None)
    }

    /// Creates a POST request with an idempotency key.
    pub fn post(path: impl Into<String>, token: &str, key: &str, body: Value) -> Self {
        let key = Some(key.to_owned());
        Self { key, ..Self::new(Method::POST, path, token, Some(body)) }
    }

    /// Creates a POST request that needs no idempotency key.
    pub fn say(path: impl Into<String>, token: &str, body: Value) -> Self {
        Self::new(Method::POST, path, token, Some(body))
    }

    /// Creates a PATCH request. Repeating it gives the same answer.
    pub fn patch(path: impl Into<String>, token: &str, body: Value) -> Self {
        Self::new(Method::PATCH, path, token, Some(body))
    }

    /// Creates a PUT request.
    pub fn put(path: impl Into<String>, token: &str, body: Value) -> Self {
        Self::new(Method::PUT, path, token, Some(body))
    }

    /// Creates a DELETE request.
    pub fn delete(path: impl Into<String>, token: &str, body: Value) -> Self {
        Self::new(Method::DELETE, path, token, Some(body))
    }

    /// Applies the request only if the object still has this version.
    #[must_use]
    pub fn if_version(self, seen: u64) -> Self {
        Self { seen: Some(seen), ..self }
    }

    /// Names the city of the request by its number.
    #[must_use]
    pub fn in_city(self, city: u16) -> Self {
        Self { city: Some(city), ..self }
    }

    /// Path of the request.
    pub fn path(&self) -> &str {
        &self.path
    }

    /// Idempotency key of the request.
    pub fn key(&self) -> Option<&str> {
        self.key.as_deref()
    }

    /// Body of the request, or null.
    pub fn body(&self) -> Value {
        self.body.clone().unwrap_or(Value::Null)
    }

    fn reads(&self) -> bool {
        self.method == Method::GET
    }
}

/// HTTP client for requests to nodes.
#[derive(Clone, Debug)]
pub struct HttpClient {
    http: reqwest::Client,
}

impl HttpClient {
    /// Creates a client without connecting.
    ///
    /// # Errors
    /// If the system provides no HTTP client.
    pub fn new() -> Result<Self> {
        Self::within(ANSWER_WITHIN)
    }

    /// Creates a client with this timeout for answers.
    ///
    /// # Errors
    /// If the system provides no HTTP client.
    pub fn within(answered: Duration) -> Result<Self> {
        api::tls::install_provider();
        let http = reqwest::Client::builder().connect_timeout(CONNECT_WITHIN).no_proxy();
        let http = http.timeout(answered).build().context("no HTTP client")?;
        Ok(Self { http })
    }

    /// Sends one request to the node at this address. A read has no effect, so it can be retried
    /// after any error.
    pub async fn send(&self, url: &str, request: &Request) -> HttpOutcome {
        let url = format!("{url}{}", request.path);
        let mut sent = self.http.request(request.method.clone(), url);
        if !request.token.is_empty() {
            sent = sent.bearer_auth(&request.token);
        }
        if let Some(key) = &request.key {
            sent = sent.header("Idempotency-Key", key);
        }
        if let Some(seen) = request.seen {
            sent = sent.header("If-Match", format!("\"{seen}\""));
        }
        if let Some(city) = request.city {
            sent = sent.header("Fd-City", city.to_string());
        }
        if let Some(body) = &request.body {
            sent = sent.json(body);
        }
        match judge(sent.send().await).await {
            HttpOutcome::Unknown(why) if request.reads() => {
                HttpOutcome::Refused { why, again: true }
            }
            outcome @ (HttpOutcome::Done { .. }
            | HttpOutcome::Refused { .. }
            | HttpOutcome::Unknown(_)) => outcome,
        }
    }

    /// Sends a POST request and returns the exact bytes of a successful answer. `None` if it did
    /// not succeed.
    pub async fn post_raw(
        &self,
        url: &str,
        token: &str,
        key: &str,
        body: &Value,
    ) -> Option<Vec<u8>> {
        let request = self.http.post(url).bearer_auth(token).header("Idempotency-Key", key);
        let response = request.json(body).send().await.ok()?;
        let good = response.status().is_success();
        let bytes = response.bytes().await.ok()?;
        good.then(|| bytes.to_vec())
    }
}

async fn judge(sent: Result<Response, reqwest::Error>) -> HttpOutcome {
    let response = match sent {
        Ok(response) => response,
        // The connection was refused, so the request was not sent. After a timeout the connection
        // may still be opened.
        Err(error) if error.is_connect() && !error.is_timeout() => {
            return HttpOutcome::Refused { why: "connection refused".to_owned(), again: true };
        }
        Err(error) => return HttpOutcome::Unknown(format!("{error:?}")),
    };
    let status = response.status();
    let index = response.headers().get("fd-index");
    let index = index.and_then(|index| index.to_str().ok()?.parse().ok());
    let body = match response.bytes().await {
        Ok(body) => body,
        Err(error) => return HttpOutcome::Unknown(format!("an answer was cut off: {error:?}")),
    };
    if status.is_success() {
        let body: &[u8] = if body.is_empty() { b"null" } else { &body };
        return match serde_json::from_slice(body) {
            Ok(body) => HttpOutcome::Done { body, index },
            Err(error) => HttpOutcome::Unknown(format!("an answer cannot be read: {error}")),
        };
    }
    let problem = serde_json::from_slice::<Problem>(&body).ok();
    let code = problem.as_ref().and_then(|problem| Code::from_text(&problem.code));
    proof(code, status.as_u16(), problem.and_then(|problem| problem.detail))
}

/// End of the error message for a revoked login. An expired login has the same error code, but
/// another message.
const ENDED: &str = "this login has ended";

/// Decides what an error answer proves. The request may have taken effect unless the error code
/// excludes it.
fn proof(code: Option<Code>, status: u16, detail: Option<String>) -> HttpOutcome {
    let Some(code) = code else {
        return HttpOutcome::Unknown(format!("status {status}"));
    };
    let why = match detail {
        Some(detail) => format!("{code}: {detail}"),
        None => code.to_string(),
    };
    let no_effect =
        [Code::NoLeader, Code::Shedding, Code::RateLimited, Code::CityClosed].contains(&code);
    // Logins are valid for longer than any run. If this one was not revoked, the node's clock is
    // wrong.
    let elsewhere = code == Code::TokenExpired && !why.ends_with(ENDED);
    if no_effect || elsewhere {
        HttpOutcome::Refused { why, again: true }
    } else if code.status() < 500 {
        HttpOutcome::Refused { why, again: false }
    } else {
        HttpOutcome::Unknown(why)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_errors_that_rule_out_any_effect_count_as_definite_refusals() {
        let proved = |code: Code| proof(Some(code), code.status(), None);
        let definite: Vec<_> = Code::ALL
            .iter()
            .filter(|code| code.status() >= 500)
            .filter(|code| !matches!(proved(**code), HttpOutcome::Unknown(_)))
            .collect();
        assert_eq!(definite, [&Code::NoLeader, &Code::Shedding, &Code::CityClosed]);
        assert!(matches!(proof(None, 502, None), HttpOutcome::Unknown(_)));
        assert!(matches!(proof(None, 404, None), HttpOutcome::Unknown(_)));
        assert!(matches!(proved(Code::IdReused), HttpOutcome::Refused { again: false, .. }));
    }
}
