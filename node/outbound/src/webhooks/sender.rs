//! Sends one request to a webhook and returns the receiver's answer.

use super::guard::{GuardedClients, UrlRejection};
use super::signature::signatures;
use domain::limits::WEBHOOK_RETRY_AFTER_MS;
use domain::time::{SECOND_MS, Timestamp};
use domain::webhook::WebhookAnswer;
use reqwest::header::{CONTENT_TYPE, HeaderMap, RETRY_AFTER};
use reqwest::{Response, StatusCode};
use std::error::Error;
use std::time::Duration;
use tokio::time::Instant;

/// Maximum number of bytes that are read of a receiver's answer. Its content is ignored, but the
/// connection can be used again only after it was read.
const ANSWER_BYTES: usize = 16 << 10;
/// Maximum number of idle connections to one receiver.
const IDLE: usize = 2;

/// Sends requests to webhooks. Cheap to clone, with shared connections.
#[derive(Clone, Debug)]
pub struct Sender {
    clients: GuardedClients,
    within: Duration,
}

/// An event in the form in which it is sent to a webhook.
#[derive(Clone, Copy, Debug)]
pub struct Message<'a> {
    /// Id of the message. Every attempt has the same one, so that receivers can ignore repeats.
    pub id: &'a str,
    /// Time of this attempt. The signature includes it.
    pub at: Timestamp,
    /// The event as JSON.
    pub body: &'a str,
}

/// Result of a request to a webhook.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SendResult {
    /// The receiver's answer.
    pub answer: WebhookAnswer,
    /// Duration of the request in milliseconds.
    pub took_ms: u32,
    /// Delay that the receiver asks for before the next attempt, in milliseconds. `None` if it
    /// names none.
    pub retry_after_ms: Option<i64>,
}

impl Sender {
    /// Creates a sender. `within` is the timeout of a request. `plain_on_loopback` also allows
    /// receivers on this machine by plain HTTP.
    pub fn new(plain_on_loopback: bool, within: Duration) -> Self {
        Self { clients: GuardedClients::new(plain_on_loopback, "fd-webhooks/1", IDLE), within }
    }

    /// Checks whether requests to a URL are allowed. Resolves its host name and checks the IP
    /// addresses.
    ///
    /// # Errors
    /// If requests to the URL are not allowed.
    pub async fn check(&self, url: &str) -> Result<(), UrlRejection> {
        self.clients.of(url).guard.check(url).await
    }

    /// Sends an event to a URL, signed with each of these secrets.
    pub async fn send(&self, url: &str, secrets: &[String], message: Message<'_>) -> SendResult {
        let begun = Instant::now();
        let asked = tokio::time::timeout(self.within, self.ask(url, secrets, message)).await;
        let (answer, retry_after_ms) = asked.unwrap_or((WebhookAnswer::TimedOut, None));
        let took_ms = u32::try_from(begun.elapsed().as_millis()).unwrap_or(u32::MAX);
        SendResult { answer, took_ms, retry_after_ms }
    }

    async fn ask(
        &self,
        url: &str,
        secrets: &[String],
        message: Message<'_>,
    ) -> (WebhookAnswer, Option<i64>) {
        let way = self.clients.of(url);
        // The client does not resolve hosts that are IP addresses, so they are checked here.
        let Ok(url) = way.guard.read(url) else {
            return (WebhookAnswer::AddressRefused, None);
        };
        let timestamp_s = message.at.0.div_euclid(SECOND_MS);
        let signature = signatures(secrets, message.id, timestamp_s, message.body);
        let (Some(client), Some(signature)) = (&way.client, signature) else {
            return (WebhookAnswer::Unreachable, None);
        };
        let request = client
            .post(url)
            .header(CONTENT_TYPE, "application/json")
            .header("webhook-id", message.id)
            .header("webhook-timestamp", timestamp_s)
            .header("webhook-signature", signature)
            .body(message.body.to_owned());
        match request.send().await {
            Ok(response) => {
                let status = response.status();
                let wait = retry_after(status, response.headers(), message.at);
                drain(response).await;
                (WebhookAnswer::Status(status.as_u16()), wait)
            }
            Err(error) if error.is_timeout() => (WebhookAnswer::TimedOut, None),
            Err(error) if was_refused(&error) => (WebhookAnswer::AddressRefused, None),
            Err(_) => (WebhookAnswer::Unreachable, None),
        }
    }
}

/// Reads a short response to its end, so that the connection can be used again.
async fn drain(mut response: Response) {
    let mut read = 0;
    while read < ANSWER_BYTES
        && let Ok(Some(bytes)) = response.chunk().await
    {
        read += bytes.len();
    }
}

/// Whether a request failed because the guard rejected the addresses of the host name.
fn was_refused(error: &reqwest::Error) -> bool {
    let mut cause: Option<&dyn Error> = Some(error);
    while let Some(this) = cause {
        if this.is::<UrlRejection>() {
            return true;
        }
        cause = this.source();
    }
    false
}

/// Reads from the header `Retry-After` how long a busy receiver wants the node to wait before the
/// next attempt.
fn retry_after(status: StatusCode, headers: &HeaderMap, now: Timestamp) -> Option<i64> {
    let may = [StatusCode::TOO_MANY_REQUESTS, StatusCode::SERVICE_UNAVAILABLE];
    let text = headers.get(RETRY_AFTER).filter(|_| may.contains(&status))?.to_str().ok()?;
    let ms = match text.trim().parse::<i64>() {
        Ok(seconds) => seconds.saturating_mul(SECOND_MS),
        Err(_) => http_date(text)?.ms_since(now),
    };
    Some(ms.clamp(0, WEBHOOK_RETRY_AFTER_MS))
}

/// Parses a date of an HTTP header, such as `Wed, 25 Nov 2026 10:30:00 GMT`.
fn http_date(text: &str) -> Option<Timestamp> {
    const MONTHS: [&str; 12] =
        ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let words: Vec<&str> = text.split_whitespace().collect();
    let [_, day, month, year, time, "GMT"] = words[..] else { return None };
    let month = 1 + MONTHS.iter().position(|name| *name == month)?;
    format!("{year}-{month:02}-{day}T{time}Z").parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use reqwest::header::HeaderValue;

    #[test]
    fn retry_after_is_read_only_from_busy_receivers_and_has_a_limit() {
        let now: Timestamp = "2026-11-25T10:30:00Z".parse().unwrap();
        let heard = |status: u16, text: &str| {
            let headers = [(RETRY_AFTER, HeaderValue::from_str(text).unwrap())];
            let headers = headers.into_iter().collect();
            retry_after(StatusCode::from_u16(status).unwrap(), &headers, now)
        };
        assert_eq!(heard(429, "120"), Some(120_000));
        assert_eq!(heard(503, "Wed, 25 Nov 2026 10:31:00 GMT"), Some(60_000));
        assert_eq!(heard(503, "Wed, 25 Nov 2026 10:29:00 GMT"), Some(0));
        assert_eq!(heard(503, "9999999999999999"), Some(WEBHOOK_RETRY_AFTER_MS));
        assert_eq!(heard(503, "-5"), Some(0));
        assert_eq!((heard(500, "120"), heard(429, "soon"), heard(429, "")), (None, None, None));
    }
}
