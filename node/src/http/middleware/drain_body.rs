//! Reads the rest of a request body after the request was rejected.
//!
//! In HTTP/1 a server can only stop an upload by closing the connection. The client may then lose
//! the answer, or send its next request into a closed connection. So the rest of the body is read
//! and discarded, up to a limit, before the error is sent.

use axum::body::{Body, Bytes, HttpBody};
use axum::extract::Request;
use http_body_util::BodyExt;
use parking_lot::Mutex;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

/// Bodies up to this size in bytes are assumed to arrive together with the headers, so they need
/// not be drained.
const SMALL_BYTES: u64 = 2 << 10;
/// Most bytes of a body that are discarded. After that, the connection is closed.
const MOST_BYTES: usize = 64 << 20;
/// Longest time to read the rest of a body.
const WITHIN: Duration = Duration::from_secs(5);

/// The body of a request in progress, shared with its handler.
#[derive(Debug)]
pub(super) struct RemainingBody(Arc<Mutex<Option<Body>>>);

struct SharedBody(Arc<Mutex<Option<Body>>>);

/// Shares the body of a request with its handler, so that the rest can be read later.
pub(super) fn lend(request: Request) -> (Request, Option<RemainingBody>) {
    if request.body().size_hint().upper().is_some_and(|most| most <= SMALL_BYTES) {
        return (request, None);
    }
    let (parts, body) = request.into_parts();
    let shared = Arc::new(Mutex::new(Some(body)));
    let request = Request::from_parts(parts, Body::new(SharedBody(Arc::clone(&shared))));
    (request, Some(RemainingBody(shared)))
}

impl RemainingBody {
    /// Reads and discards the unread rest of the request body. Returns whether the body ended, so
    /// that the connection can stay open.
    pub(super) async fn throw_away(self) -> bool {
        let Some(mut body) = self.0.lock().take() else { return true };
        let reading = async {
            let mut bytes = 0;
            while bytes <= MOST_BYTES {
                match body.frame().await {
                    None => return true,
                    Some(Ok(frame)) => bytes += frame.data_ref().map_or(0, Bytes::len),
                    Some(Err(_)) => return false,
                }
            }
            false
        };
        tokio::time::timeout(WITHIN, reading).await.unwrap_or(false)
    }
}

impl HttpBody for SharedBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<hyper::body::Frame<Bytes>, axum::Error>>> {
        match self.0.lock().as_mut() {
            Some(body) => Pin::new(body).poll_frame(cx),
            None => Poll::Ready(None),
        }
    }

    fn is_end_stream(&self) -> bool {
        self.0.lock().as_ref().is_none_or(HttpBody::is_end_stream)
    }

    fn size_hint(&self) -> hyper::body::SizeHint {
        self.0.lock().as_ref().map(HttpBody::size_hint).unwrap_or_default()
    }
}
