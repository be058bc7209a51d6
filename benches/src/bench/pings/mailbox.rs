//! Relay for a city's e-mails, which passes one-time codes to the simulated people who wait for
//! them. A signup with a code needs no password hash, which would take 25 ms for each person.

use std::collections::HashMap;
use std::net::SocketAddr;
use std::sync::Arc;

use anyhow::Result;
use bytes::Bytes;
use http_body_util::{BodyExt, Empty};
use hyper::body::Incoming;
use hyper::service::service_fn;
use hyper::{Request, Response};
use hyper_util::rt::TokioIo;
use parking_lot::Mutex;
use serde::Deserialize;
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tokio::task::JoinSet;

/// Number of digits in a one-time code.
const DIGITS: usize = 6;

/// People who wait for a code, by e-mail address.
type Recipients = Arc<Mutex<HashMap<String, oneshot::Sender<String>>>>;

/// Running relay. It stops when this value is dropped.
#[derive(Debug)]
pub(in crate::bench) struct Mailbox {
    /// Address to which the nodes send their e-mails.
    pub(in crate::bench) address: SocketAddr,
    recipients: Recipients,
    _server: JoinSet<()>,
}

/// Message that a node sends to a relay.
#[derive(Debug, Deserialize)]
struct Mail {
    to: String,
    text: String,
}

impl Mailbox {
    /// Starts the relay at a free port of this machine.
    pub(in crate::bench) async fn open() -> Result<Self> {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await?;
        let (address, recipients) = (listener.local_addr()?, Recipients::default());
        let mut server = JoinSet::new();
        server.spawn(accept(listener, Arc::clone(&recipients)));
        Ok(Self { address, recipients, _server: server })
    }

    /// Returns a receiver for the next code that is sent to this e-mail address.
    pub(super) fn expect_code(&self, to: &str) -> oneshot::Receiver<String> {
        let (sender, receiver) = oneshot::channel();
        self.recipients.lock().insert(to.to_owned(), sender);
        receiver
    }
}

async fn accept(listener: TcpListener, recipients: Recipients) {
    let mut connections = JoinSet::new();
    while let Ok((stream, _)) = listener.accept().await {
        while connections.try_join_next().is_some() {}
        let recipients = Arc::clone(&recipients);
        let deliver = service_fn(move |request| deliver(request, Arc::clone(&recipients)));
        let server = hyper::server::conn::http1::Builder::new();
        connections.spawn(server.serve_connection(TokioIo::new(stream), deliver));
    }
}

/// Accepts every message, also one that nobody waits for.
async fn deliver(
    request: Request<Incoming>,
    recipients: Recipients,
) -> Result<Response<Empty<Bytes>>, hyper::Error> {
    let body = request.into_body().collect().await?.to_bytes();
    if let Ok(Mail { to, text }) = serde_json::from_slice(&body)
        && let Some(code) = text.split(|c: char| !c.is_ascii_digit()).find(|it| it.len() == DIGITS)
        && let Some(recipient) = recipients.lock().remove(&to)
    {
        let _ = recipient.send(code.to_owned());
    }
    Ok(Response::new(Empty::new()))
}
