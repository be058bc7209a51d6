//! HTTP/1.1 keep-alive connection, built directly on hyper. The load generator must use little
//! processor time beside the nodes that it measures, and needs the exact time of each answer.

use std::io::Read;
use std::net::SocketAddr;
use std::time::Duration;

use bytes::Bytes;
use http_body_util::{BodyExt, Full};
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper::header::{self, HeaderMap, HeaderName, HeaderValue};
use hyper::{Method, Request, StatusCode, Uri};
use hyper_util::rt::TokioIo;
use serde_json::Value;
use tokio::net::TcpStream;

use crate::tls;

/// Time limit of an answer. After that the node counts as dead, paused or overloaded.
pub const ANSWER_WITHIN: Duration = Duration::from_secs(10);

static IDEMPOTENCY_KEY: HeaderName = HeaderName::from_static("idempotency-key");

/// Request. Clones are cheap, so that it can be retried at another node.
#[derive(Clone, Debug)]
pub struct HttpRequest {
    /// HTTP method.
    pub method: Method,
    /// Path and query.
    pub path: Uri,
    /// `Authorization` header: `Bearer ...`. `None` without a login.
    pub authorization: Option<HeaderValue>,
    /// Idempotency key. A retry uses the same one.
    pub key: Option<HeaderValue>,
    /// `If-Match` header: the version that the caller has read.
    pub if_match: Option<HeaderValue>,
    /// Content type of the body.
    pub media: HeaderValue,
    /// JSON or an image. Empty if there is no body.
    pub body: Bytes,
}

/// Answer to a request.
#[derive(Clone, Debug)]
pub struct HttpResponse {
    /// HTTP status.
    pub status: StatusCode,
    /// Headers.
    pub headers: HeaderMap,
    /// Complete body.
    pub body: Bytes,
}

/// Reason for a missing answer. Except for `Unreachable`, the request may have taken effect.
#[derive(Debug, thiserror::Error)]
pub enum NoAnswer {
    /// The connection was refused, so the request was not sent.
    #[error("cannot connect to {to}")]
    Unreachable {
        /// Address of the node.
        to: SocketAddr,
        /// Error of the system.
        source: std::io::Error,
    },
    /// The connection broke before the answer was complete.
    #[error("the connection broke")]
    Broken(#[from] hyper::Error),
    /// The body cannot be decompressed.
    #[error("the answer is damaged")]
    Damaged(#[source] std::io::Error),
    /// The time limit passed.
    #[error("no answer within {} s", ANSWER_WITHIN.as_secs())]
    TooLate,
}

impl HttpRequest {
    /// Creates a request without a body.
    pub fn new(method: Method, path: &str) -> Self {
        let path = path.parse().expect("paths are built from ids and numbers");
        let media = HeaderValue::from_static("application/json");
        let body = Bytes::new();
        Self { method, path, authorization: None, key: None, if_match: None, media, body }
    }

    /// Creates a GET request.
    pub fn get(path: &str) -> Self {
        Self::new(Method::GET, path)
    }

    /// Adds an access token.
    pub fn as_bearer(mut self, token: &HeaderValue) -> Self {
        self.authorization = Some(token.clone());
        self
    }

    /// Adds an `Idempotency-Key`.
    pub fn with_key(mut self, key: &str) -> Self {
        self.key = Some(HeaderValue::from_str(key).expect("keys are printable"));
        self
    }

    /// Adds a JSON body.
    pub fn with_json(mut self, body: &Value) -> Self {
        self.body = Bytes::from(body.to_string());
        self
    }

    /// Adds `If-Match`: the request succeeds only if the version is still the same.
    pub fn if_match(mut self, tag: Option<HeaderValue>) -> Self {
        self.if_match = tag;
        self
    }

    /// Adds a JPEG image as the body.
    pub fn with_jpeg(mut self, picture: &'static [u8]) -> Self {
        self.media = HeaderValue::from_static("image/jpeg");
        self.body = Bytes::from_static(picture);
        self
    }

    fn request(&self, host: &HeaderValue) -> Request<Full<Bytes>> {
        let mut request = Request::new(Full::new(self.body.clone()));
        *request.method_mut() = self.method.clone();
        *request.uri_mut() = self.path.clone();
        let headers = request.headers_mut();
        headers.insert(header::HOST, host.clone());
        if !self.body.is_empty() {
            headers.insert(header::CONTENT_TYPE, self.media.clone());
        }
        if let Some(token) = &self.authorization {
            headers.insert(header::AUTHORIZATION, token.clone());
        }
        if let Some(key) = &self.key {
            headers.insert(IDEMPOTENCY_KEY.clone(), key.clone());
        }
        if let Some(tag) = &self.if_match {
            headers.insert(header::IF_MATCH, tag.clone());
        }
        request
    }
}

impl HttpResponse {
    /// Body as JSON. `Null` if it is not JSON.
    pub fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap_or(Value::Null)
    }

    /// Returns the error code in the body, or the HTTP status if the body has no code.
    pub fn code(&self) -> String {
        let code = self.json().get("code").and_then(Value::as_str).map(str::to_owned);
        code.unwrap_or_else(|| self.status.as_u16().to_string())
    }

    /// Whether a retry may succeed, at another node or a little later.
    pub fn is_worth_repeating(&self) -> bool {
        self.status == StatusCode::SERVICE_UNAVAILABLE
            || self.status == StatusCode::TOO_MANY_REQUESTS
            || self.status == StatusCode::BAD_GATEWAY
            || self.status == StatusCode::GATEWAY_TIMEOUT
    }

    /// Returns the `fd-index` header: the log index that the node had applied, or that of the
    /// write's log entry.
    pub fn index(&self) -> Option<u64> {
        self.headers.get("fd-index")?.to_str().ok()?.parse().ok()
    }
}

/// Connection to one node. It opens at the first request, and again after an error.
#[derive(Debug)]
pub struct Connection {
    to: SocketAddr,
    host: HeaderValue,
    open: Option<SendRequest<Full<Bytes>>>,
}

impl Connection {
    /// Creates a connection without opening it.
    pub fn new(to: SocketAddr) -> Self {
        let host = HeaderValue::from_str(&to.to_string()).expect("an address is printable");
        Self { to, host, open: None }
    }

    /// Sends a request and waits for the complete answer. After an error the next call reconnects.
    ///
    /// # Errors
    /// The node cannot be reached, the connection broke, or [`ANSWER_WITHIN`] passed.
    pub async fn send(&mut self, ask: &HttpRequest) -> Result<HttpResponse, NoAnswer> {
        let Ok(answer) = tokio::time::timeout(ANSWER_WITHIN, self.exchange(ask)).await else {
            self.open = None;
            return Err(NoAnswer::TooLate);
        };
        if answer.is_err() {
            self.open = None;
        }
        answer
    }

    async fn exchange(&mut self, ask: &HttpRequest) -> Result<HttpResponse, NoAnswer> {
        let mut open = match self.open.take() {
            Some(open) if !open.is_closed() => open,
            Some(_) | None => connect(self.to).await?,
        };
        open.ready().await?;
        let mut request = ask.request(&self.host);
        // With HTTPS, the client stands for a browser.
        if tls::is_used(self.to) {
            request.headers_mut().insert(header::ACCEPT_ENCODING, HeaderValue::from_static("gzip"));
        }
        let (head, body) = open.send_request(request).await?.into_parts();
        let mut body = body.collect().await?.to_bytes();
        if head.headers.contains_key(header::CONTENT_ENCODING) {
            let (mut packed, mut plain) = (flate2::bufread::GzDecoder::new(&body[..]), Vec::new());
            packed.read_to_end(&mut plain).map_err(NoAnswer::Damaged)?;
            body = plain.into();
        }
        self.open = Some(open);
        Ok(HttpResponse { status: head.status, headers: head.headers, body })
    }
}

/// Opens a stream over a connection of its own. Returns the answer's head, and a body that is read
/// as it arrives. Dropping the body closes the connection.
///
/// # Errors
/// The node cannot be reached, or the connection broke.
pub async fn open_stream(
    to: SocketAddr,
    ask: &HttpRequest,
) -> Result<hyper::Response<hyper::body::Incoming>, NoAnswer> {
    let host = HeaderValue::from_str(&to.to_string()).expect("an address is printable");
    let mut open = connect(to).await?;
    Ok(open.send_request(ask.request(&host)).await?)
}

/// Opens streams that share one connection of HTTP/2, like [`open_stream`].
///
/// # Errors
/// The node cannot be reached, or the connection broke.
pub async fn open_streams_together(
    to: SocketAddr,
    asks: &[HttpRequest],
) -> anyhow::Result<Vec<hyper::Response<hyper::body::Incoming>>> {
    let (host, stream) = (HeaderValue::from_str(&to.to_string())?, TcpStream::connect(to).await?);
    stream.set_nodelay(true)?;
    let threads = hyper_util::rt::TokioExecutor::new();
    let (mut sender, connection) =
        hyper::client::conn::http2::handshake(threads, TokioIo::new(stream)).await?;
    tokio::spawn(connection);
    let mut answers = Vec::new();
    for ask in asks {
        let mut request = ask.request(&host);
        *request.uri_mut() = format!("http://{to}{}", ask.path).parse()?;
        answers.push(sender.send_request(request).await?);
    }
    Ok(answers)
}

async fn connect(to: SocketAddr) -> Result<SendRequest<Full<Bytes>>, NoAnswer> {
    let unreachable = |source| NoAnswer::Unreachable { to, source };
    let stream = TcpStream::connect(to).await.map_err(unreachable)?;
    stream.set_nodelay(true).map_err(unreachable)?;
    let stream = tls::secure(to, stream).await.map_err(unreachable)?;
    let (sender, connection) = handshake(TokioIo::new(stream)).await?;
    // Transfers the data until the connection closes. The sender gets any error too.
    tokio::spawn(async move {
        let _ = connection.await;
    });
    Ok(sender)
}
