//! Reads Twilio's reports of deliveries, and checks the signature of its callbacks.

use super::outcomes::{MessageStatus, Outcomes};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use domain::ids::NoticeId;
use domain::notice::{Channel, NoticeAttempt};
use domain::time::Timestamp;
use reqwest::Url;
use ring::hmac;
use serde_json::Value;
use std::collections::BTreeSet;

/// State of a message or call that Twilio has accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DeliveryReport {
    UnderWay,
    Delivered,
    /// The message has not arrived, or nobody took the call. Contains Twilio's status and code.
    Failed(String),
}

impl DeliveryReport {
    pub(super) fn of(status: &str, code: Option<u64>) -> Self {
        match status {
            "delivered" | "read" | "completed" => Self::Delivered,
            "undelivered" | "failed" | "busy" | "no-answer" | "canceled" => {
                let explained =
                    |code| format!(", see https://www.twilio.com/docs/api/errors/{code}");
                Self::Failed(format!("{status}{}", code.map(explained).unwrap_or_default()))
            }
            _ => Self::UnderWay,
        }
    }
}

impl Outcomes {
    /// Reads and counts a message or call as the API returns it.
    pub(super) fn note_resource(
        &self,
        channel: Channel,
        id: NoticeId,
        found: &Value,
    ) -> DeliveryReport {
        let [to, status] = ["to", "status"].map(|name| found[name].as_str().unwrap_or_default());
        let code = found["error_code"].as_u64();
        self.note(id, &MessageStatus { channel, to, status, code, is_stored: true })
    }

    /// Reads and counts the form of a callback.
    pub(super) fn note_callback(
        &self,
        id: NoticeId,
        is_stored: bool,
        form: &[u8],
    ) -> DeliveryReport {
        let field =
            |name: &str| form_urlencoded::parse(form).find(|it| it.0 == name).map(|it| it.1);
        let (channel, status) = match field("MessageStatus") {
            Some(status) => (Channel::Sms, status),
            None => (Channel::Voice, field("CallStatus").unwrap_or_default()),
        };
        let code = field("ErrorCode").and_then(|code| code.parse().ok());
        let to = field("To").unwrap_or_default();
        self.note(id, &MessageStatus { channel, to: &to, status: &status, code, is_stored })
    }
}

/// Returns the URL at which Twilio reports an attempt. A directory finds the city by the id.
pub(super) fn callback_url(origin: &str, NoticeAttempt { id, tries }: NoticeAttempt) -> String {
    format!("{origin}/v1/notices/{id}/twilio/{tries}")
}

/// Checks `X-Twilio-Signature`: an HMAC over the URL, and each name and value in sorted order.
pub(super) fn is_signed(token: &str, url: &str, form: &[u8], signature: &str) -> bool {
    let (Ok(signature), Ok(parsed)) = (STANDARD.decode(signature), Url::parse(url)) else {
        return false;
    };
    let pairs: BTreeSet<_> = form_urlencoded::parse(form).collect();
    let fields: String = pairs.iter().flat_map(|(name, value)| [&**name, &**value]).collect();
    let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, token.as_bytes());
    // Twilio signs some callbacks with the port and some without.
    let (scheme, host, path) = (parsed.scheme(), parsed.host_str().unwrap_or(""), parsed.path());
    let port = parsed.port_or_known_default().unwrap_or_default();
    [url.to_owned(), format!("{scheme}://{host}{path}"), format!("{scheme}://{host}:{port}{path}")]
        .iter()
        .any(|url| hmac::verify(&key, format!("{url}{fields}").as_bytes(), &signature).is_ok())
}

/// Reads a time of the API, such as `Wed, 30 Dec 2026 22:40:05 +0000`.
pub(super) fn time_of(text: &str) -> Option<Timestamp> {
    let time = jiff::fmt::rfc2822::DateTimeParser::new().parse_timestamp(text).ok()?;
    Some(Timestamp(time.as_millisecond()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn callback_is_final_only_with_a_final_status() {
        let failed = |text: &str| DeliveryReport::Failed(text.to_owned());
        let filtered = "undelivered, see https://www.twilio.com/docs/api/errors/30007";
        for (form, expected) in [
            ("MessageStatus=sent", DeliveryReport::UnderWay),
            ("CallStatus=in-progress", DeliveryReport::UnderWay),
            ("", DeliveryReport::UnderWay),
            ("SmsStatus=delivered&MessageStatus=delivered", DeliveryReport::Delivered),
            ("CallStatus=completed", DeliveryReport::Delivered),
            ("CallStatus=no-answer", failed("no-answer")),
            ("ErrorCode=30007&MessageStatus=undelivered", failed(filtered)),
        ] {
            let report = Outcomes::new().note_callback(NoticeId([1; 16]), true, form.as_bytes());
            assert_eq!(report, expected, "{form}");
        }
    }
}
