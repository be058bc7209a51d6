//! Describes one request of the client.

use super::draw_key;
use reqwest::Method;
use serde::Serialize;

/// Request to the city.
#[derive(Debug)]
pub struct ApiCall<'a, B: Serialize = ()> {
    pub(super) method: Method,
    pub(super) path: &'a str,
    pub(super) query: &'a [(&'a str, String)],
    pub(super) key: Option<String>,
    pub(super) seen: Option<u64>,
    pub(super) body: Option<&'a B>,
    /// File that is sent instead of a JSON body.
    pub(super) file: Option<&'a [u8]>,
    /// True if the request is repeated after a rate limit has passed.
    pub(super) waits: bool,
    /// True if a healthy node may take long to answer.
    pub(super) is_slow: bool,
}

// Written by hand, because a derived `Clone` requires `B: Clone`, and the body is only borrowed.
impl<B: Serialize> Clone for ApiCall<'_, B> {
    fn clone(&self) -> Self {
        Self { method: self.method.clone(), key: self.key.clone(), ..*self }
    }
}

impl<'a> ApiCall<'a> {
    /// Creates a GET request.
    pub fn get(path: &'a str) -> Self {
        Self::empty(Method::GET, path)
    }

    /// Creates a POST request with the bytes of a file.
    pub fn post_file(path: &'a str, file: &'a [u8]) -> Self {
        Self { file: Some(file), is_slow: true, ..Self::empty(Method::POST, path) }
    }
}

impl<'a, B: Serialize> ApiCall<'a, B> {
    fn empty(method: Method, path: &'a str) -> Self {
        Self {
            method,
            path,
            query: &[],
            key: None,
            seen: None,
            body: None,
            file: None,
            waits: true,
            is_slow: false,
        }
    }

    /// Creates a POST request with a random idempotency key, which all attempts use.
    pub fn post(path: &'a str, body: &'a B) -> Self {
        Self { key: Some(draw_key()), body: Some(body), ..Self::empty(Method::POST, path) }
    }

    /// Creates a PATCH request.
    pub fn patch(path: &'a str, body: &'a B) -> Self {
        Self { body: Some(body), ..Self::empty(Method::PATCH, path) }
    }

    /// Creates a PUT request.
    pub fn put(path: &'a str, body: &'a B) -> Self {
        Self { body: Some(body), ..Self::empty(Method::PUT, path) }
    }

    /// Creates a DELETE request.
    pub fn delete(path: &'a str, body: Option<&'a B>) -> Self {
        Self { body, ..Self::empty(Method::DELETE, path) }
    }

    /// Adds query parameters.
    #[must_use]
    pub fn query(self, query: &'a [(&'a str, String)]) -> Self {
        Self { query, ..self }
    }

    /// Adds `If-Match`: the request succeeds only if the resource still has this version.
    #[must_use]
    pub fn if_version(self, seen: u64) -> Self {
        Self { seen: Some(seen), ..self }
    }

    /// Makes a node's rate limit end the call with [`super::CallError::Refused`].
    #[must_use]
    pub fn without_waiting(self) -> Self {
        Self { waits: false, ..self }
    }

    /// Gives one attempt most of the time, for a request that waits for somebody else.
    #[must_use]
    pub fn slow(self) -> Self {
        Self { is_slow: true, ..self }
    }

    /// Sets the idempotency key.
    #[must_use]
    pub fn key(self, key: impl Into<String>) -> Self {
        Self { key: Some(key.into()), ..self }
    }

    /// Sets a random idempotency key, which all attempts use.
    #[must_use]
    pub fn drawn_key(self) -> Self {
        self.key(draw_key())
    }
}
