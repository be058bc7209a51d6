//! Signs and verifies the webhooks of payment gateways. The header with the signature has the form
//! `t=<Unix seconds>,v1=<hex>`, with an HMAC-SHA-256 of `<t>.<body>`.
//!
//! Stripe defined this form, and the simulated gateway `fdsandbox` uses it too. The signature
//! includes the time, so that nobody can send an old webhook again.

use data_encoding::{HEXLOWER, HEXLOWER_PERMISSIVE};
use ring::hmac;

/// Maximum difference between the time in a signature and the present time, in seconds.
pub const TOLERANCE_S: i64 = 300;
/// Maximum number of signatures in one header that are checked. A header contains several while a
/// secret is replaced.
const MOST: usize = 8;

/// Reason why the signature of a webhook is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SignatureError {
    /// The header with the signature is missing or has another form.
    #[error("the signature header is missing or not of the form t=..,v1=..")]
    Malformed,
    /// The time in the signature differs too much from the present time.
    #[error("the signature is more than {TOLERANCE_S} seconds old, or from the future")]
    Stale,
    /// The signature does not match the body.
    #[error("the signature does not match the body")]
    Mismatch,
}

/// Creates the header with the signature of a body that is sent at this time.
pub fn sign(secret: &[u8], at_s: i64, body: &[u8]) -> String {
    let tag = hmac::sign(&key(secret), &signed(at_s, body));
    let hex = HEXLOWER.encode(tag.as_ref());
    format!("t={at_s},v1={hex}")
}

/// Verifies the header with the signature of a webhook. `body` must be exactly what was received.
///
/// # Errors
/// If the signature is missing, invalid or too old.
pub fn verify(
    secret: &[u8],
    header: Option<&str>,
    body: &[u8],
    now_s: i64,
) -> Result<(), SignatureError> {
    let header = header.ok_or(SignatureError::Malformed)?;
    let parts = || header.split(',').filter_map(|part| part.trim().split_once('='));
    let at = parts().find(|(name, _)| *name == "t").and_then(|(_, at)| at.parse().ok());
    let at: i64 = at.ok_or(SignatureError::Malformed)?;
    let tags: Vec<_> = parts().filter(|(name, _)| *name == "v1").take(MOST).collect();
    if tags.is_empty() {
        return Err(SignatureError::Malformed);
    }
    if at.checked_sub(now_s).is_none_or(|off| off.abs() > TOLERANCE_S) {
        return Err(SignatureError::Stale);
    }
    let (key, signed) = (key(secret), signed(at, body));
    let fits = |hex: &str| {
        let tag = HEXLOWER_PERMISSIVE.decode(hex.as_bytes());
        tag.is_ok_and(|tag| hmac::verify(&key, &signed, &tag).is_ok())
    };
    tags.iter().any(|(_, hex)| fits(hex)).then_some(()).ok_or(SignatureError::Mismatch)
}

fn key(secret: &[u8]) -> hmac::Key {
    hmac::Key::new(hmac::HMAC_SHA256, secret)
}

fn signed(at_s: i64, body: &[u8]) -> Vec<u8> {
    [format!("{at_s}.").as_bytes(), body].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signature_is_valid_only_with_the_secret_and_for_five_minutes() {
        let (secret, body) = (b"whsec_one".as_slice(), b"{\"id\":\"evt_1\"}".as_slice());
        let header = sign(secret, 1_000, body);
        let check = |secret, header: Option<&str>, body, now| verify(secret, header, body, now);
        assert_eq!(check(secret, Some(&header), body, 1_000), Ok(()));
        assert_eq!(check(secret, Some(&header), body, 1_300), Ok(()));
        assert_eq!(check(secret, Some(&header), body, 1_301), Err(SignatureError::Stale));
        assert_eq!(check(secret, Some(&header), body, 699), Err(SignatureError::Stale));
        assert_eq!(check(b"other", Some(&header), body, 1_000), Err(SignatureError::Mismatch));
        assert_eq!(check(secret, Some(&header), b"{}", 1_000), Err(SignatureError::Mismatch));
        assert_eq!(check(secret, None, body, 1_000), Err(SignatureError::Malformed));
        let extreme = format!("t={},v1={}", i64::MIN, "0".repeat(64));
        for odd in ["", "t=1000", "v1=00", "t=x,v1=00", "t=1000,v1=", extreme.as_str()] {
            assert!(check(secret, Some(odd), body, 1_000).is_err(), "{odd}");
        }
        // Two signatures are sent while a secret is replaced.
        let two = format!("{header},v1={}", "0".repeat(64));
        assert_eq!(check(secret, Some(&two), body, 1_000), Ok(()));
        let later = sign(secret, 1_001, body);
        let moved = header.replace("t=1000", "t=1001");
        assert_ne!(moved, later, "the time is part of what is signed");
        assert_eq!(check(secret, Some(&moved), body, 1_000), Err(SignatureError::Mismatch));
    }
}
