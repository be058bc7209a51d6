//! Sends messages by HTTP relays, one for each channel. A relay forwards them to a provider.

use super::mail::Mailer;
use super::{OutgoingMessage, SendError};
use anyhow::Context;
use cluster_config::Notices;
use domain::notice::Channel;
use reqwest::header::{AUTHORIZATION, HeaderMap, HeaderValue};
use reqwest::redirect::Policy;
use reqwest::{Client, StatusCode, Url};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

/// Sends messages to the HTTP relays of this city, or mails to its mail server.
#[derive(Clone)]
pub struct Relays {
    client: Client,
    urls: BTreeMap<Channel, Url>,
    /// Client for the mail server. `None` if mails are sent by a relay or not at all.
    mailer: Option<Mailer>,
    headers: HeaderMap,
    timeout: Duration,
}

impl fmt::Debug for Relays {
    /// Omits the token and the addresses of the relays, since an address may contain a secret too.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let channels: Vec<_> = self.urls.keys().map(|channel| channel.name()).collect();
        write!(f, "relays for {}", channels.join(", "))
    }
}

impl Relays {
    pub(super) fn new(
        config: &Notices,
        token: Option<String>,
        mail_password: Option<String>,
    ) -> anyhow::Result<Self> {
        // Fails if another node of this process has installed a provider. Any provider works.
        let _ = rustls::crypto::ring::default_provider().install_default();
        let mut headers = HeaderMap::new();
        if let Some(token) = token {
            let mut value = HeaderValue::from_str(&format!("Bearer {}", token.trim())).context(
                "notices.token_file contains characters that are not allowed in a header",
            )?;
            value.set_sensitive(true);
            headers.insert(AUTHORIZATION, value);
        }
        let timeout = Duration::from_millis(config.timeout_ms);
        let client = Client::builder()
            .timeout(timeout)
            .redirect(Policy::none())
            .no_proxy()
            .build()
            .context("messages cannot be sent: install the package `ca-certificates`")?;
        let urls = [
            (Channel::Push, &config.push_url),
            (Channel::Sms, &config.sms_url),
            (Channel::Email, &config.email_url),
            (Channel::Voice, &config.voice_url),
        ];
        let urls = urls.into_iter().filter_map(|(channel, url)| Some((channel, url.as_deref()?)));
        let mut urls: BTreeMap<_, Url> = urls
            .map(|(channel, url)| Ok((channel, Url::parse(url)?)))
            .collect::<anyhow::Result<_>>()
            .context("an address of notices")?;
        let by_smtp = urls.get(&Channel::Email).is_some_and(|url| url.scheme().starts_with("smtp"));
        let mailer = match urls.remove(&Channel::Email) {
            Some(url) if by_smtp => {
                let from = config.mail_from.as_deref().unwrap_or_default();
                let password = mail_password.as_deref().map(str::trim);
                Some(Mailer::new(&url, from, password, timeout)?)
            }
            Some(url) => {
                urls.insert(Channel::Email, url);
                None
            }
            None => None,
        };
        Ok(Self { client, urls, mailer, headers, timeout })
    }

    pub(super) fn offered(&self) -> BTreeSet<Channel> {
        let mails = self.mailer.is_some().then_some(Channel::Email);
        self.urls.keys().copied().chain(mails).collect()
    }

    /// Maximum time to wait for an answer: slightly longer than the timeout of the request, so that
    /// the request ends first.
    pub(super) fn patience(&self) -> Duration {
        self.timeout + Duration::from_millis(500)
    }

    /// Whether sending on this channel continues until it is finished, even if the caller stops
    /// waiting.
    pub(super) fn goes_on(&self, channel: Channel) -> bool {
        channel == Channel::Email && self.mailer.is_some()
    }

    pub(super) async fn idle(&self) {
        if let Some(mailer) = &self.mailer {
            mailer.idle().await;
        }
    }

    pub(super) async fn send(&self, letter: &OutgoingMessage) -> Result<(), SendError> {
        if let Some(mailer) = self.mailer.as_ref().filter(|_| letter.channel == Channel::Email) {
            return mailer.send(letter).await;
        }
        let OutgoingMessage { key, channel, to, title, text } = letter;
        let Some(url) = self.urls.get(channel) else {
            return Err(SendError::Refused("no relay is configured for this channel".to_owned()));
        };
        let key = key.to_string();
        let body = json!({"key": key, "channel": channel.name(), "to": to, "title": title,
            "text": text});
        let request = self.client.post(url.clone()).headers(self.headers.clone());
        let request = request.header("Idempotency-Key", key).json(&body);
        match request.send().await {
            Ok(answer) => judged(*channel, answer.status()),
            Err(error) if error.is_timeout() => Err(SendError::NoAnswer("time-out".to_owned())),
            // The URL may contain a secret, so it is removed.
            Err(error) => Err(SendError::NoAnswer(error.without_url().to_string())),
        }
    }
}

/// Converts the HTTP status of a relay's answer to a result. 409 means that the relay has already
/// sent this message.
fn judged(channel: Channel, status: StatusCode) -> Result<(), SendError> {
    let said = status.as_u16().to_string();
    match status {
        StatusCode::CONFLICT => Ok(()),
        StatusCode::GONE if channel == Channel::Push => Err(SendError::Gone),
        StatusCode::REQUEST_TIMEOUT | StatusCode::TOO_MANY_REQUESTS => {
            Err(SendError::NoAnswer(said))
        }
        // An operator can replace an expired token, so the message is kept.
        StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => Err(SendError::NoAnswer(said)),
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
        let by = |channel, status| match judged(channel, StatusCode::from_u16(status).unwrap()) {
            Ok(()) => "sent",
            Err(SendError::NoAnswer(_)) => "again",
            Err(SendError::Gone) => "gone",
            Err(SendError::UnderWay) => "under way",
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
