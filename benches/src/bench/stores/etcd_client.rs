//! Client of etcd's gRPC interface, built directly on hyper like the client of fd's nodes. It knows
//! only the request that stores one value.

use std::net::SocketAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use bytes::{BufMut, Bytes};
use http_body_util::{BodyExt, Full};
use hyper::client::conn::http2::{SendRequest, handshake};
use hyper::header::{self, HeaderValue};
use hyper::{Method, Request, Uri};
use hyper_util::rt::{TokioExecutor, TokioIo};
use tokio::net::TcpStream;
use tokio::task::JoinSet;

use crate::bench::stores::Writes;
use crate::http::ANSWER_WITHIN;
use crate::random::Random;

/// Size of each value, in bytes.
pub(super) const VALUE_BYTES: usize = 1_024;
/// Size of each key, in bytes.
const KEY_BYTES: usize = 16;
/// Size of the header in front of each gRPC message: a flag for compression, and the length.
const HEADER_BYTES: usize = 5;

/// Number of clients so far. Each gets its own random keys.
static CLIENTS: AtomicU64 = AtomicU64::new(0);

/// HTTP/2 connection to one member of etcd. Clones share the connection.
#[derive(Clone, Debug)]
pub(super) struct EtcdConnection {
    sender: SendRequest<Full<Bytes>>,
    put: Uri,
}

impl EtcdConnection {
    /// Connects to a member.
    pub(super) async fn open(to: SocketAddr) -> Result<Self> {
        let stream = TcpStream::connect(to).await?;
        stream.set_nodelay(true)?;
        let (sender, connection) = handshake(TokioExecutor::new(), TokioIo::new(stream)).await?;
        // Transfers the data until the connection closes. The sender gets any error too.
        tokio::spawn(async move {
            let _ = connection.await;
        });
        Ok(Self { sender, put: format!("http://{to}/etcdserverpb.KV/Put").parse()? })
    }

    /// Stores a value, and waits until a majority of the members has it on disk.
    pub(super) async fn put(&mut self, key: [u8; KEY_BYTES], value: &[u8]) -> Result<()> {
        let mut request = Request::new(Full::new(put_message(&key, value)));
        *request.method_mut() = Method::POST;
        *request.uri_mut() = self.put.clone();
        let headers = request.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/grpc"));
        headers.insert(header::TE, HeaderValue::from_static("trailers"));
        let exchange = async {
            self.sender.ready().await?;
            let (head, body) = self.sender.send_request(request).await?.into_parts();
            anyhow::Ok((head, body.collect().await?))
        };
        let answer = tokio::time::timeout(ANSWER_WITHIN, exchange).await;
        let (head, body) = answer.context("etcd does not answer in time")??;
        // An answer without a message has its status in the headers.
        let end = body.trailers().unwrap_or(&head.headers);
        let is_stored = end.get("grpc-status").is_some_and(|status| status == "0");
        ensure!(is_stored, "etcd rejects a put: {:?}", end.get("grpc-message"));
        Ok(())
    }
}

/// Stores values under new random keys. Each client sends its next put after the answer to the
/// last one. The clients share `connections` connections, which are spread over the members.
pub(super) async fn put_values(
    members: &[SocketAddr],
    clients: usize,
    connections: usize,
    lasts: Duration,
) -> Result<Writes> {
    let start = Instant::now();
    let mut open = Vec::new();
    for member in members.iter().cycle().take(connections) {
        open.push(EtcdConnection::open(*member).await?);
    }
    let mut tasks = JoinSet::new();
    for connection in open.iter().cycle().take(clients) {
        tasks.spawn(put_until(connection.clone(), start + lasts));
    }
    let mut all = Writes::default();
    while let Some(part) = tasks.join_next().await {
        let part = part.context("a client's task panicked")?;
        all.latency.add(&part.latency);
        all.failed += part.failed;
    }
    all.took = start.elapsed();
    Ok(all)
}

async fn put_until(mut connection: EtcdConnection, end: Instant) -> Writes {
    let mut random = Random::actor(1, CLIENTS.fetch_add(1, Ordering::Relaxed));
    let value: Vec<u8> = (0..VALUE_BYTES / 8).flat_map(|_| random.draw().to_le_bytes()).collect();
    let mut result = Writes::default();
    while Instant::now() < end {
        let key = (u128::from(random.draw()) << 64 | u128::from(random.draw())).to_le_bytes();
        let sent = Instant::now();
        if connection.put(key, &value).await.is_ok() {
            result.latency.record(sent.elapsed());
        } else {
            result.failed += 1;
            // Limits the request rate at a member that is down.
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }
    result
}

/// Encodes etcd's `PutRequest` in Protocol Buffers, with the header of a gRPC message.
fn put_message(key: &[u8], value: &[u8]) -> Bytes {
    let mut message = Vec::with_capacity(HEADER_BYTES + key.len() + value.len() + 8);
    message.put_bytes(0, HEADER_BYTES);
    for (field, bytes) in [(1_u8, key), (2, value)] {
        // Wire type 2: the length follows, seven bits in each byte.
        message.push(field << 3 | 2);
        let mut length = bytes.len();
        while length >= 0x80 {
            message.push(length as u8 | 0x80);
            length >>= 7;
        }
        message.push(length as u8);
        message.extend_from_slice(bytes);
    }
    let length = (message.len() - HEADER_BYTES) as u32;
    message[1..HEADER_BYTES].copy_from_slice(&length.to_be_bytes());
    message.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn put_message_has_the_grpc_header_and_the_lengths_of_key_and_value() {
        let message = put_message(b"ab", &[7; VALUE_BYTES]);
        assert_eq!(message[..12], [0, 0, 0, 4, 7, 0x0a, 2, b'a', b'b', 0x12, 0x80, 0x08]);
        assert_eq!(message[12..], [7; VALUE_BYTES]);
    }
}
