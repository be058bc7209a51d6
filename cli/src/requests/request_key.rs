//! Idempotency keys for requests that move money or create something.

use data_encoding::HEXLOWER;
use ring::digest::{SHA256, digest};
use serde::Serialize;
use std::fmt::Display;

/// Derives an idempotency key from the content of a request. If a command is repeated, after a lost
/// answer or a day later, it is the same request and has no second effect.
///
/// # Errors
/// If the body cannot be written as JSON.
pub(crate) fn derived(
    what: &str,
    about: impl Display,
    body: &impl Serialize,
) -> anyhow::Result<String> {
    let body = serde_json::to_string(body)?;
    let told = format!("fdctl {what} {about} {body}");
    Ok(HEXLOWER.encode(digest(&SHA256, told.as_bytes()).as_ref()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_requests_have_the_same_key() {
        let key = |amount: i64| derived("order refund", "ord_1", &amount).unwrap();
        assert_eq!((key(5), key(5).len()), (key(5), 64));
        assert_ne!(key(5), key(6));
        assert_ne!(key(5), derived("claim settle", "ord_1", &5).unwrap());
    }
}
