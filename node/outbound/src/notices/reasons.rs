//! Turns the errors of providers into texts for operators. They are stored and logged, so they must
//! not name a recipient.

use api::texts::one_line;
use std::error::Error;

/// Maximum length of a reason.
const REASON_LETTERS: usize = 160;
/// Number of digits from which a word may be a phone number.
const PHONE_DIGITS: usize = 7;
/// Length from which a word may be a token.
const TOKEN_LETTERS: usize = 48;
/// Maximum number of bytes that are read of an error's body.
pub(super) const ERROR_BYTES: usize = 4 << 10;

/// Shortens a provider's text, and removes what may be an address, a number or a token.
pub(super) fn without_contacts(text: &str) -> String {
    let is_private = |word: &str| {
        let digits = word.chars().filter(char::is_ascii_digit).count();
        word.contains('@') || digits >= PHONE_DIGITS || word.len() >= TOKEN_LETTERS
    };
    let line = one_line(text);
    let words = line.split_whitespace().map(|word| if is_private(word) { "…" } else { word });
    words.collect::<Vec<_>>().join(" ").chars().take(REASON_LETTERS).collect()
}

/// Returns the innermost cause of an error, such as a refused connection or a wrong certificate.
pub(crate) fn root_cause(error: &(dyn Error + 'static)) -> String {
    let causes = std::iter::successors(Some(error), |error| (*error).source());
    causes.last().map(ToString::to_string).unwrap_or_default()
}

/// Describes a request that got no answer, without its URL.
pub(crate) fn unanswered(error: reqwest::Error) -> String {
    if error.is_timeout() {
        return "time-out".to_owned();
    }
    with_advice(without_contacts(&root_cause(&error.without_url())))
}

/// Adds what to do about a certificate of an unknown authority.
pub(super) fn with_advice(reason: String) -> String {
    match reason.contains("UnknownIssuer") {
        true => format!("{reason}; name its authority in SSL_CERT_FILE"),
        false => reason,
    }
}

/// Reads the beginning of a body. An error ends it.
pub(super) async fn body_start(mut response: reqwest::Response, bytes: usize) -> Vec<u8> {
    let mut body = Vec::new();
    while body.len() < bytes
        && let Ok(Some(chunk)) = response.chunk().await
    {
        body.extend_from_slice(&chunk);
    }
    body
}

/// Describes an answer by its status and the reason in its body, which is JSON or plain text.
pub(crate) async fn status_and_reason(response: reqwest::Response) -> String {
    let status = response.status().as_u16();
    let body = body_start(response, ERROR_BYTES).await;
    let reason = match serde_json::from_slice::<serde_json::Value>(&body) {
        Ok(json) => {
            let places = ["/reason", "/message", "/error/message", "/detail", "/error"];
            let found = places.iter().find_map(|place| json.pointer(place)?.as_str());
            found.unwrap_or_default().to_owned()
        }
        Err(_) if body.trim_ascii_start().starts_with(b"<") => String::new(),
        Err(_) => String::from_utf8_lossy(&body).into_owned(),
    };
    format!("{status} {}", without_contacts(&reason)).trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reasons_lose_contacts_tokens_and_line_breaks() {
        let token = "a".repeat(60);
        let said = format!("5.1.1 <ana@example.org>: no\r\nuser; 'To' +34600000001, 21211 {token}");
        assert_eq!(without_contacts(&said), "5.1.1 … no user; 'To' … 21211 …");
        assert_eq!(without_contacts(&"é ".repeat(500)).chars().count(), REASON_LETTERS);
    }
}
