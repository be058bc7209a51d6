//! Sends messages by HTTP relays, one for each channel. A relay forwards them to a provider.

use super::reasons::{status_and_reason, unanswered};
use super::{OutgoingMessage, SendError};
use anyhow::Context;
use cluster_config::Notices;
use domain::notice::Channel;
use reqwest::header::{AUTHORIZATION, HeaderMap, HeaderValue};
use reqwest::redirect::Policy;
use reqwest::{Client, StatusCode, Url};
use serde_json::json;
use std::collections::BTreeMap;
use std::time::Duration;

/// Sends messages to the HTTP relays of this city.
pub(super) struct Relays {
    /// `None` if the city has no relay.
    client: Option<Client>,
    urls: BTreeMap<Channel, Url>,
    headers: HeaderMap,
}

/// Creates an HTTP client for a provider that the configuration names.
pub(crate) fn provider_client(timeout: Duration) -> anyhow::Result<Client> {
    api::tls::install_provider();
    let builder = Client::builder().timeout(timeout).redirect(Policy::none()).no_proxy();
    builder.build().context("messages cannot be sent: install the package `ca-certificates`")
}

impl Relays {
    pub(super) fn new(config: &Notices, token: Option<String>) -> anyhow::Result<Self> {
        let mut headers = HeaderMap::new();
        if let Some(token) = token {
            let mut value = HeaderValue::from_str(&format!("Bearer {}", token.trim())).context(
                "notices.token_file contains characters that are not allowed in a header",
            )?;
            value.set_sensitive(true);
            headers.insert(AUTHORIZATION, value);
        }
        let urls = [
            (Channel::Push, &config.push_url),
            (Channel::Sms, &config.sms_url),
            (Channel::Email, &config.email_url),
            (Channel::Voice, &config.voice_url),
        ];
        let urls: BTreeMap<_, Url> = urls
            .into_iter()
            .filter_map(|(channel, url)| Some((channel, url.as_deref()?)))
            .filter(|(_, url)| url.starts_with("http"))
            .map(|(channel, url)| Ok((channel, Url::parse(url)?)))
            .collect::<anyhow::Result<_>>()
            .context("an address of notices")?;
        let timeout = Duration::from_millis(config.timeout_ms);
        let client = (!urls.is_empty()).then(|| provider_client(timeout)).transpose()?;
        Ok(Self { client, urls, headers })
    }

    pub(super) fn serves(&self, channel: Channel) -> bool {
        self.urls.contains_key(&channel)
    }

    pub(super) async fn send(&self, letter: &OutgoingMessage) -> Result<(), SendError> {
        let OutgoingMessage { key, channel, to, title, text, .. } = letter;
        let Some((client, url)) = self.client.as_ref().zip(self.urls.get(channel)) else {
            return Err(SendError::Refused("no relay is configured for this channel".to_owned()));
        };
        let key = key.to_string();
        let body = json!({"key": key, "channel": channel.name(), "to": to, "title": title,
            "text": text});
        let request = client.post(url.clone()).headers(self.headers.clone());
        let answer = request.header("Idempotency-Key", key).json(&body).send().await;
        let answer = answer.map_err(|error| SendError::NoAnswer(unanswered(error)))?;
        let status = answer.status();
        let said =
            if status.is_success() { String::new() } else { status_and_reason(answer).await };
        judged(*channel, status, said)
    }
}

/// Converts the HTTP status of a relay's answer to a result. 409 means that the relay has already
/// sent this message.
fn judged(channel: Channel, status: StatusCode, said: String) -> Result<(), SendError> {
    match status {
        StatusCode::CONFLICT => Ok(()),
        StatusCode::GONE if channel == Channel::Push => Err(SendError::Gone),
        StatusCode::REQUEST_TIMEOUT | StatusCode::TOO_MANY_REQUESTS => {
            Err(SendError::NoAnswer(said))
        }
        // An operator can replace an expired token, so the message is kept.
        StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => Err(SendError::NotAccepted(said)),
        status if status.is_success() => Ok(()),
        status if status.is_client_error() => Err(SendError::Refused(said)),
        _ => Err(SendError::NoAnswer(said)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn relay_status_decides_whether_a_message_is_sent_retried_or_rejected() {
        let judge =
            |channel, status| judged(channel, StatusCode::from_u16(status).unwrap(), "".into());
        let by = |channel, status| match judge(channel, status) {
            Ok(()) => "sent",
            Err(SendError::NoAnswer(_) | SendError::NotAccepted(_)) => "again",
            Err(SendError::Gone) => "gone",
            Err(SendError::Unknown(_) | SendError::Busy) => "unexpected",
            Err(SendError::Refused(_)) => "never",
        };
        let said = |status| by(Channel::Sms, status);
        assert_eq!((by(Channel::Push, 410), by(Channel::Push, 404)), ("gone", "never"));
        let all = [200, 202, 301, 400, 401, 403, 404, 408, 409, 410, 422, 429, 500, 503];
        let told: Vec<_> = all.iter().map(|status| format!("{status} {}", said(*status))).collect();
        expect_test::expect![[
            "200 sent, 202 sent, 301 again, 400 never, 401 again, 403 again, 404 never, \
             408 again, 409 sent, 410 never, 422 never, 429 again, 500 again, 503 again"
        ]]
        .assert_eq(&told.join(", "));
    }
}
