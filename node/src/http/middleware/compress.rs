//! Compresses JSON answers for clients that accept it. A list of restaurants shrinks to a seventh.
//! Streams, pictures and files are sent unchanged.

use axum::body::Body;
use axum::http::{Extensions, HeaderMap, HeaderValue, Request, StatusCode, Version, header};
use axum::response::Response;
use std::convert::Infallible;
use std::future::ready;
use tower::{Layer, ServiceExt, service_fn};
use tower_http::CompressionLevel;
use tower_http::compression::CompressionLayer;
use tower_http::compression::predicate::{Predicate, SizeAbove};

/// Smallest answer that is compressed, in bytes. A smaller one fits into one packet either way.
const FROM_BYTES: u64 = 1 << 10;

/// The `Accept-Encoding` headers of a request.
#[derive(Debug)]
pub(super) struct AcceptedEncodings(Vec<HeaderValue>);

impl AcceptedEncodings {
    /// Reads the encodings from a request's headers. A header that allows neither plain text nor
    /// gzip is removed: the client gets plain text, and not a 406 for a request that was processed.
    pub(crate) fn of(headers: &mut HeaderMap) -> Self {
        if refuses_all(headers) {
            headers.remove(header::ACCEPT_ENCODING);
        }
        Self(headers.get_all(header::ACCEPT_ENCODING).iter().cloned().collect())
    }

    /// Compresses an answer at the fastest level. Better levels take several times as long and save
    /// only a tenth.
    pub(crate) async fn encode(self, response: Response) -> Response {
        let worth_it = SizeAbove::new(FROM_BYTES).and(is_json);
        if !worth_it.should_compress(&response) {
            return response;
        }
        let (mut request, mut response) = (Request::new(()), Some(response));
        for line in self.0 {
            request.headers_mut().append(header::ACCEPT_ENCODING, line);
        }
        let finished = service_fn(move |_: Request<()>| {
            ready(Ok::<Response, Infallible>(response.take().unwrap_or_default()))
        });
        let layer = CompressionLayer::new().quality(CompressionLevel::Fastest);
        let Ok(response) = layer.layer(finished).oneshot(request).await;
        response.map(Body::new)
    }
}

fn is_json(_: StatusCode, _: Version, headers: &HeaderMap, _: &Extensions) -> bool {
    let kind = headers.get(header::CONTENT_TYPE).and_then(|kind| kind.to_str().ok());
    let kind = kind.and_then(|kind| kind.split(';').next()).unwrap_or_default();
    ["application/json", "application/problem+json"].contains(&kind.trim())
}

/// Returns whether `Accept-Encoding` forbids some encoding with `q=0` and does not list gzip as
/// accepted.
fn refuses_all(headers: &HeaderMap) -> bool {
    let lines = headers.get_all(header::ACCEPT_ENCODING).iter().filter_map(|it| it.to_str().ok());
    let (mut refuses, mut takes_gzip) = (false, false);
    for one in lines.flat_map(|line| line.split(',')) {
        let (name, quality) = one.split_once(';').unwrap_or((one, ""));
        let quality = quality.trim().to_ascii_lowercase();
        let quality = quality.strip_prefix("q=").map_or(Ok(1.0), str::parse::<f32>);
        let is_refused = quality.is_ok_and(|quality| quality <= 0.0);
        refuses |= is_refused;
        takes_gzip |= !is_refused && name.trim().eq_ignore_ascii_case("gzip");
    }
    refuses && !takes_gzip
}

#[cfg(test)]
mod tests {
    use super::*;
    use axum::response::IntoResponse;
    use http_body_util::BodyExt;

    /// Requests a test response with a body of `letters` characters. Returns its content encoding
    /// and its first bytes.
    async fn answer(kind: &'static str, letters: usize, accept: &str) -> (Option<String>, Vec<u8>) {
        let answer = ([(header::CONTENT_TYPE, kind)], "a".repeat(letters)).into_response();
        let mut headers =
            HeaderMap::from_iter([(header::ACCEPT_ENCODING, accept.parse().unwrap())]);
        let response = AcceptedEncodings::of(&mut headers).encode(answer).await;
        assert_eq!(response.status(), StatusCode::OK, "{accept}");
        let encoding = response.headers().get(header::CONTENT_ENCODING);
        let encoding = encoding.map(|it| it.to_str().unwrap().to_owned());
        let body = response.into_body().collect().await.unwrap().to_bytes();
        (encoding, body[..2].to_vec())
    }

    #[tokio::test]
    async fn json_from_1_kib_is_compressed_if_client_accepts_gzip() {
        let (gzip, plain) = ((Some("gzip".to_owned()), vec![0x1f, 0x8b]), (None, b"aa".to_vec()));
        for (kind, letters, accept, expected) in [
            ("application/json", 1_024, "gzip, deflate, br", &gzip),
            ("application/json; charset=utf-8", 9_000, "gzip", &gzip),
            ("application/json", 1_023, "gzip", &plain),
            ("application/json", 9_000, "br", &plain),
            ("application/json", 9_000, "identity", &plain),
            ("text/event-stream", 9_000, "gzip", &plain),
            ("image/jpeg", 9_000, "gzip", &plain),
            // Earlier releases answered these requests, so 406 would break clients.
            ("application/json", 9_000, "br, identity;q=0", &plain),
            ("application/json", 9_000, "*;q=0", &plain),
            ("application/json", 9_000, "gzip, *;q=0", &gzip),
        ] {
            assert_eq!(&answer(kind, letters, accept).await, expected, "{kind} {letters} {accept}");
        }
    }
}
