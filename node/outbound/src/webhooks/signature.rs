//! Signs the requests to webhooks as the specification Standard Webhooks 1.0.0 requires, with a
//! secret that the receiver knows.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::hmac;

/// Length of a webhook's secret in bytes.
pub const SECRET_BYTES: usize = 32;
/// Prefix of a webhook's secret in its text form.
const PREFIX: &str = "whsec_";

/// Converts a webhook's secret to its text form, for the owner of the webhook.
pub fn secret_text(secret: [u8; SECRET_BYTES]) -> String {
    format!("{PREFIX}{}", STANDARD.encode(secret))
}

/// Creates the value of the header `webhook-signature`, with one signature for each secret. `None`
/// if there are no secrets or one is invalid.
pub(super) fn signatures(
    secrets: &[String],
    id: &str,
    timestamp_s: i64,
    body: &str,
) -> Option<String> {
    // A message must never be sent without a signature.
    if secrets.is_empty() {
        return None;
    }
    let signed = format!("{id}.{timestamp_s}.{body}");
    let each = secrets.iter().map(|secret| {
        let key = STANDARD.decode(secret.strip_prefix(PREFIX)?).ok()?;
        let key = hmac::Key::new(hmac::HMAC_SHA256, &key);
        Some(format!("v1,{}", STANDARD.encode(hmac::sign(&key, signed.as_bytes()))))
    });
    Some(each.collect::<Option<Vec<_>>>()?.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Uses the example signature of the specification Standard Webhooks.
    #[test]
    fn webhook_signature_matches_the_specification() {
        let secret = secret_text(std::array::from_fn(|place| place as u8));
        assert_eq!(secret, "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=");
        let body = r#"{"type":"order.placed"}"#;
        let signed = |secrets: &[String]| signatures(secrets, "msg_1", 1_767_225_600, body);
        let one = "v1,C++Yf57+eMClDH5XXcLgQCrjOYCuYEpcvNHiEcJNio0=";
        assert_eq!(signed(std::slice::from_ref(&secret)).as_deref(), Some(one));
        let both = signed(&[secret_text([7; 32]), secret]).unwrap();
        assert!(both.starts_with("v1,") && both.ends_with(&format!(" {one}")), "{both}");
        assert_eq!((signed(&["whsec_?".to_owned()]), signed(&[])), (None, None));
    }
}
