//! HTTP client that retries safely: the same request, with the same idempotency key, at another
//! node.
//!
//! After a failure, the client must know whether the request may have taken effect. It did not if
//! it never reached a node, or if a node refused to propose it. After any other failure the result
//! is uncertain. If no later attempt gets a definite answer, the call returns
//! [`CallError::Unknown`].

mod call;

pub use call::ApiCall;

use crate::accounts::{LoginAnswer, LoginRequest};
use crate::codes::Code;
use crate::problem::Problem;
use reqwest::{Method, RequestBuilder, Response, header};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::hash::{BuildHasher, Hasher, RandomState};
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, RwLock};
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout_at};

/// Default time limit of a call, all attempts together.
pub const DEADLINE: Duration = Duration::from_secs(15);
/// Time limit of one attempt.
const ATTEMPT: Duration = Duration::from_secs(6);
/// Time limit for connecting to a node.
const CONNECT: Duration = Duration::from_millis(500);
/// First pause between attempts. `PAUSE_LONGEST` is the longest one.
const PAUSE_FIRST: Duration = Duration::from_millis(20);
const PAUSE_LONGEST: Duration = Duration::from_secs(1);

/// Successful answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiResponse<T> {
    /// Body of the answer.
    pub value: T,
    /// HTTP status.
    pub status: u16,
    /// Log index up to which the answer includes all changes.
    pub index: Option<u64>,
    /// Whether the answer repeats the result of an earlier request with the same idempotency key.
    pub replayed: bool,
}

/// Reason for a failed call. The variants differ in what the caller may do next.
#[derive(Debug, thiserror::Error)]
pub enum CallError {
    /// The city rejected the request. A retry gets the same answer.
    #[error("{}: {}", .0.code, .0.detail.as_deref().unwrap_or(&.0.title))]
    Refused(Box<Problem>),
    /// The write may have taken effect. Retry it with the same idempotency key.
    #[error("the answer was lost, so the request may have succeeded: {last}. Repeating it is safe")]
    Unknown {
        /// Idempotency key for the retry.
        key: Option<String>,
        /// Last error.
        last: String,
    },
    /// The request did not take effect.
    #[error("the request was not carried out: {last}")]
    NotDone {
        /// Last error.
        last: String,
    },
    /// A node sent an answer that this client cannot parse.
    #[error("the answer is not from a city, or from a newer release: {0}")]
    Unreadable(String),
    /// Every address redirects to another one. The client does not follow redirects: it would send
    /// a login or a token to an address that the caller has not named.
    #[error(
        "{from} redirects to {to}, which was not followed: if that is the city, use its URL \
        instead"
    )]
    Redirected {
        /// Address that was asked last.
        from: String,
        /// Target of its redirect.
        to: String,
    },
}

/// Error while creating a client.
#[derive(Debug, thiserror::Error)]
pub enum ClientError {
    /// The list of URLs is empty.
    #[error("no URL of a node was given")]
    NoUrl,
    /// The text is not the URL of a node.
    #[error("{0} is not the URL of a node: enter a URL such as http://10.0.0.1:8080")]
    NoAddress(String),
    /// The HTTP client could not be created.
    #[error("the HTTP client cannot be created")]
    Http(#[source] reqwest::Error),
}

/// HTTP client for a city's API. Clones are cheap and share the access token and the highest log
/// index seen.
#[derive(Clone, Debug)]
pub struct Client {
    shared: Arc<ClientState>,
    deadline: Duration,
    /// Index in the list of nodes of the one to ask first. If `None`, the node that answered last
    /// is asked first.
    first: Option<usize>,
    /// Headers of every request.
    headers: Vec<(&'static str, String)>,
}

#[derive(Debug)]
struct ClientState {
    http: reqwest::Client,
    urls: Vec<String>,
    /// Index in the list of nodes of the one that answered last. It is asked first.
    preferred: AtomicUsize,
    token: RwLock<Option<String>>,
    /// Highest log index of all answers. Reads ask for at least this index.
    index: AtomicU64,
}

/// Result of one attempt.
enum Attempt {
    Answered(Response),
    /// Redirect to this address.
    Redirected(String),
    /// The request should be retried at another node, after a delay if the node asked for one.
    Again {
        happened: bool,
        why: String,
        /// `None` if no node has answered.
        after: Option<Duration>,
    },
}

impl Client {
    /// Creates a client of the nodes at these addresses, such as `http://127.0.0.1:8080`.
    ///
    /// # Errors
    /// The list is empty, an address is invalid, or the HTTP client cannot be created.
    pub fn new(urls: Vec<String>) -> Result<Self, ClientError> {
        if urls.is_empty() {
            return Err(ClientError::NoUrl);
        }
        let is_address = |url: &str| {
            let url = reqwest::Url::parse(url);
            url.is_ok_and(|url| ["http", "https"].contains(&url.scheme()) && url.has_host())
        };
        if let Some(wrong) = urls.iter().find(|url| !is_address(url)) {
            return Err(ClientError::NoAddress(wrong.clone()));
        }
        crate::tls::install_provider();
        let http = reqwest::Client::builder().connect_timeout(CONNECT).timeout(ATTEMPT);
        // A 307 redirect would send the login's body to an address that the caller has not named.
        let http = http.redirect(reqwest::redirect::Policy::none());
        // A proxy from the environment could read plain HTTP too.
        let is_plain = urls.iter().any(|url| !url.starts_with("https://"));
        let http = if is_plain { http.no_proxy() } else { http };
        // Without HTTPS the client also works on a system that has no certificate authorities.
        let has_tls = urls.iter().any(|url| !url.starts_with("http://"));
        let http = if has_tls { http } else { http.tls_certs_only([]) };
        let http = http.build().map_err(ClientError::Http)?;
        let urls = urls.into_iter().map(|url| url.trim_end_matches('/').to_owned()).collect();
        let shared = ClientState {
            http,
            urls,
            preferred: AtomicUsize::new(0),
            token: RwLock::default(),
            index: AtomicU64::new(0),
        };
        Ok(Self { shared: Arc::new(shared), deadline: DEADLINE, first: None, headers: Vec::new() })
    }

    /// Sets the deadline of each call.
    #[must_use]
    pub fn with_deadline(self, deadline: Duration) -> Self {
        Self { deadline, ..self }
    }

    /// Sets which node is asked first, as an index in the list of addresses. Indexes past the end
    /// wrap around.
    #[must_use]
    pub fn asking_first(self, place: usize) -> Self {
        Self { first: Some(place % self.shared.urls.len()), ..self }
    }

    /// Adds a header to every request, such as `Fd-City`. Use a new client for each city.
    #[must_use]
    pub fn with_header(mut self, name: &'static str, value: impl Into<String>) -> Self {
        self.headers.push((name, value.into()));
        self
    }

    /// Sets the access token of all later requests.
    pub fn set_token(&self, token: Option<String>) {
        if let Ok(mut held) = self.shared.token.write() {
            *held = token;
        }
    }

    /// Current access token.
    pub fn token(&self) -> Option<String> {
        self.shared.token.read().ok().and_then(|token| token.clone())
    }

    /// Makes later reads reflect at least this log index.
    pub fn read_after(&self, index: u64) {
        self.shared.index.fetch_max(index, Ordering::Relaxed);
    }

    /// Logs in and keeps the token.
    ///
    /// # Errors
    /// See [`CallError`].
    pub async fn login(&self, login: &str, password: &str) -> Result<LoginAnswer, CallError> {
        let body = LoginRequest { login: login.to_owned(), password: password.to_owned() };
        let done: ApiResponse<LoginAnswer> = self.send(ApiCall::post("/v1/login", &body)).await?;
        self.set_token(Some(done.value.tokens.access_token.clone()));
        Ok(done.value)
    }

    /// Sends a request, and retries it at all nodes until the deadline. `T` is `()` if the answer
    /// has no body.
    ///
    /// # Errors
    /// See [`CallError`].
    pub async fn send<B: Serialize, T: DeserializeOwned>(
        &self,
        call: ApiCall<'_, B>,
    ) -> Result<ApiResponse<T>, CallError> {
        let ApiResponse { value: bytes, status, index, replayed } =
            self.send_for_bytes(call).await?;
        let body: &[u8] = if bytes.is_empty() { b"null" } else { &bytes };
        let value =
            serde_json::from_slice(body).map_err(|e| CallError::Unreadable(e.to_string()))?;
        Ok(ApiResponse { value, status, index, replayed })
    }

    /// Sends a request like [`Self::send`], for an answer that is a file.
    ///
    /// # Errors
    /// See [`CallError`].
    pub async fn send_for_bytes<B: Serialize>(
        &self,
        call: ApiCall<'_, B>,
    ) -> Result<ApiResponse<Vec<u8>>, CallError> {
        let until = Instant::now() + self.deadline;
        let (mut pause, mut tainted, mut redirects) = (PAUSE_FIRST, false, 0);
        let first = self.first.unwrap_or_else(|| self.shared.preferred.load(Ordering::Relaxed));
        // A node's reason for waiting says more than a later attempt that got no answer.
        let mut reason = None::<String>;
        for attempt in 0.. {
            let place = (first + attempt) % self.shared.urls.len();
            let request = self.request(&self.shared.urls[place], &call);
            let tried = match timeout_at(until, request.send()).await {
                Ok(sent) => judge(sent, call.waits).await,
                Err(_) => Ok(again(true, "the deadline passed")),
            };
            let (happened, why, after) = match tried? {
                Attempt::Answered(response) => {
                    self.shared.preferred.store(place, Ordering::Relaxed);
                    return self.read(response).await.map_err(|error| {
                        let last = format!("the answer broke off: {}", cause(&error));
                        unanswered(call.method != Method::GET, call.key.clone(), last)
                    });
                }
                Attempt::Redirected(to) => {
                    redirects += 1;
                    let from = self.shared.urls[place].clone();
                    if redirects >= self.shared.urls.len() && !tainted {
                        return Err(CallError::Redirected { from, to });
                    }
                    (false, format!("{from} redirects to {to}"), None)
                }
                Attempt::Again { happened, why, after } => {
                    redirects = 0;
                    (happened, why, after)
                }
            };
            tainted |= happened && call.method != Method::GET;
            // Asks the other nodes without a pause. Pauses only after each round.
            let round_over = (attempt + 1) % self.shared.urls.len() == 0;
            let wait = if round_over { after.unwrap_or(pause).max(pause) } else { Duration::ZERO };
            if Instant::now() + wait >= until {
                let last = match reason.filter(|_| after.is_none()) {
                    Some(reason) => format!("{reason} (last attempt: {why})"),
                    None => why,
                };
                return Err(unanswered(tainted, call.key, last));
            }
            reason = after.map(|_| why).or(reason);
            if round_over {
                sleep(jittered(wait)).await;
                pause = (pause * 2).min(PAUSE_LONGEST);
            }
        }
        unreachable!("the loop ends at the deadline")
    }

    fn request<B: Serialize>(&self, url: &str, call: &ApiCall<'_, B>) -> RequestBuilder {
        let mut request =
            self.shared.http.request(call.method.clone(), format!("{url}{}", call.path));
        request = request.query(call.query);
        for (name, value) in &self.headers {
            request = request.header(*name, value);
        }
        let index = self.shared.index.load(Ordering::Relaxed);
        let says = |name: &str| call.query.iter().any(|(key, _)| *key == name);
        let is_feed = call.path.ends_with("/events");
        if call.method == Method::GET && index > 0 && !is_feed && !says("after") && !says("read") {
            request = request.query(&[("after", index)]);
        }
        if let Some(token) = self.token() {
            request = request.bearer_auth(token);
        }
        if let Some(key) = &call.key {
            request = request.header("Idempotency-Key", key);
        }
        if let Some(seen) = call.seen {
            request = request.header("If-Match", format!("\"{seen}\""));
        }
        if call.is_slow {
            // It takes long at any node, as a large file does.
            request = request.timeout(ATTEMPT.max(self.deadline / 3 * 2));
        }
        match (call.body, call.file) {
            (Some(body), _) => request.json(body),
            (None, Some(file)) => {
                request.header(header::CONTENT_TYPE, media_type(file)).body(file.to_vec())
            }
            (None, None) => request,
        }
    }

    async fn read(&self, response: Response) -> reqwest::Result<ApiResponse<Vec<u8>>> {
        let status = response.status().as_u16();
        let headers = response.headers();
        let text = |name: &str| headers.get(name).and_then(|value| value.to_str().ok());
        let index = text("fd-index").and_then(|index| index.parse().ok());
        let replayed = text("idempotency-replayed") == Some("true");
        if let Some(index) = index {
            self.read_after(index);
        }
        let bytes = response.bytes().await?;
        Ok(ApiResponse { value: bytes.into(), status, index, replayed })
    }
}

/// Classifies an attempt: answer, rejection or retry.
async fn judge(sent: Result<Response, reqwest::Error>, waits: bool) -> Result<Attempt, CallError> {
    let response = match sent {
        Ok(response) => response,
        Err(error) => return Ok(again(!error.is_connect(), &cause(&error))),
    };
    if response.status().is_success() {
        return Ok(Attempt::Answered(response));
    }
    if response.status().is_redirection()
        && let Some(to) = response.headers().get(header::LOCATION)
    {
        return Ok(Attempt::Redirected(String::from_utf8_lossy(to.as_bytes()).into_owned()));
    }
    let status = response.status().as_u16();
    let after = response.headers().get(header::RETRY_AFTER);
    let after = after.and_then(|value| value.to_str().ok()?.parse().ok()).map(Duration::from_secs);
    let bytes = response.bytes().await.unwrap_or_default();
    let Ok(problem) = serde_json::from_slice::<Problem>(&bytes) else {
        if status == 413 {
            return Ok(again(false, "status 413 from a proxy: raise its limit for request bodies"));
        }
        if (400..500).contains(&status) && status != 408 {
            let why = format!("status {status} from a server that is no node: check the URL");
            return Ok(again(false, &why));
        }
        // The answer is from a proxy, or from a node that stopped while it answered.
        return Ok(again(true, &format!("status {status}")));
    };
    let is_repeated = |code: &Code| code.retryable() && (waits || status != 429);
    let Some(code) = Code::from_text(&problem.code).filter(is_repeated) else {
        return Err(CallError::Refused(Box::new(problem)));
    };
    let after = problem.retry_after_ms.map(Duration::from_millis).or(after);
    let happened = code == Code::VerdictUnknown;
    let why = format!("{}: {}", problem.code, problem.detail.as_ref().unwrap_or(&problem.title));
    Ok(Attempt::Again { happened, why, after: Some(after.unwrap_or_default()) })
}

fn unanswered(may_have_happened: bool, key: Option<String>, last: String) -> CallError {
    if may_have_happened { CallError::Unknown { key, last } } else { CallError::NotDone { last } }
}

fn again(happened: bool, why: &str) -> Attempt {
    Attempt::Again { happened, why: why.to_owned(), after: None }
}

/// Innermost error. The outer ones only repeat the address.
fn cause(error: &reqwest::Error) -> String {
    let mut cause: &dyn std::error::Error = error;
    while let Some(source) = cause.source() {
        cause = source;
    }
    cause.to_string()
}

/// Returns a random idempotency key. Its randomness comes from the keys of the standard hasher,
/// which the system seeds.
fn draw_key() -> String {
    format!("{:016x}{:016x}", drawn(), drawn())
}

fn drawn() -> u64 {
    RandomState::new().build_hasher().finish()
}

/// Randomizes a pause to between 50 and 100 %, so that many clients do not retry at the same time.
fn jittered(pause: Duration) -> Duration {
    let permille = 500 + u32::try_from(drawn() % 501).unwrap_or(0);
    pause * permille / 1_000
}

/// Media type of an uploaded file. Only the routes for pictures need the exact one.
fn media_type(file: &[u8]) -> &'static str {
    match file {
        [0xff, 0xd8, 0xff, ..] => "image/jpeg",
        [0x89, b'P', b'N', b'G', ..] => "image/png",
        _ if file.starts_with(b"RIFF") => "image/webp",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests;
