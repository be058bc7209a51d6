//! Sends Web Push messages (RFC 8030) to the push services of browsers. They are encrypted for the
//! browser (RFC 8291) and signed with the city's key (RFC 8292).

use super::reasons::{status_and_reason, unanswered};
use super::{OutgoingMessage, SendError};
use crate::webhooks::{GuardedClients, UrlRejection};
use anyhow::Context;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use cluster_config::Config;
use domain::ids::{OrderId, RestaurantId};
use domain::time::{HOUR_MS, SECOND_MS, Timestamp};
use node_process::clock;
use quick_cache::sync::Cache;
use reqwest::header::{AUTHORIZATION, CONTENT_ENCODING, CONTENT_TYPE};
use reqwest::{StatusCode, Url};
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::time::Duration;
use web_push_native::p256::elliptic_curve::sec1::ToSec1Point;
use web_push_native::p256::{PublicKey, SecretKey};

/// Maximum number of bytes of a message before it is encrypted.
const PAYLOAD_BYTES: usize = 3_993;
/// Record size in the header of an encrypted message, and its place there.
const RECORD_SIZE: (u32, std::ops::Range<usize>) = (4_096, 16..20);
/// Maximum length of a title.
const TITLE_LETTERS: usize = 200;
/// Time for which a token is valid. Push services accept at most 24 hours.
const TOKEN_VALID_MS: i64 = 12 * HOUR_MS;
/// Time for which a token is used again. Apple allows at most one new token an hour.
const TOKEN_USED_MS: i64 = 6 * HOUR_MS;
/// Maximum number of push services whose token is kept.
const TOKENS: usize = 256;
/// Maximum number of idle connections to one push service.
const IDLE: usize = 16;
/// Endings of domains that do not exist on the internet.
const PRIVATE_ENDINGS: [&str; 7] =
    ["example", "internal", "invalid", "lan", "local", "localhost", "test"];

/// A browser's subscription. It is stored encrypted as JSON, and never logged.
#[derive(Clone, Serialize, Deserialize)]
pub struct Subscription {
    /// URL at the browser's push service.
    pub endpoint: String,
    /// The browser's public key, in base64url.
    pub p256dh: String,
    /// The browser's secret, in base64url.
    pub auth: String,
}

/// Reason why a subscription cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SubscriptionError {
    #[error(transparent)]
    Endpoint(#[from] UrlRejection),
    #[error("must be a P-256 public key in base64url")]
    PublicKey,
    #[error("must be 16 bytes in base64url")]
    Secret,
}

/// Facts of a message that the app's service worker needs.
#[derive(Clone, Debug, Default, Serialize)]
pub struct PushDetails {
    /// Name of the kind of notification, or `test`.
    pub kind: &'static str,
    pub urgent: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order_id: Option<OrderId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restaurant_id: Option<RestaurantId>,
    /// Text that the browser sends back. `None` if no other message would follow.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub receipt: Option<String>,
    /// E-mail address of the company's support, for the push service. May be empty.
    #[serde(skip)]
    pub support_email: String,
}

impl std::fmt::Debug for Subscription {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "subscription at {}", self.host())
    }
}

impl Subscription {
    /// Writes the subscription as it is stored.
    pub fn text(&self) -> String {
        json!(self).to_string()
    }

    pub(super) fn read(text: &str) -> Option<Self> {
        serde_json::from_str(text).ok()
    }

    /// Returns the host of the push service.
    pub(super) fn host(&self) -> String {
        let url = Url::parse(&self.endpoint).ok();
        url.as_ref().and_then(Url::host_str).unwrap_or_default().to_owned()
    }

    fn keys(&self) -> Result<(PublicKey, [u8; 16]), SubscriptionError> {
        // Older libraries write standard base64, with padding.
        let bytes = |text: &str| {
            let text = text.trim_end_matches('=').replace('+', "-").replace('/', "_");
            URL_SAFE_NO_PAD.decode(text).ok()
        };
        let public = bytes(&self.p256dh).and_then(|key| PublicKey::from_sec1_bytes(&key).ok());
        let secret = bytes(&self.auth).and_then(|secret| secret.try_into().ok());
        Ok((public.ok_or(SubscriptionError::PublicKey)?, secret.ok_or(SubscriptionError::Secret)?))
    }
}

/// Client of all push services.
pub(super) struct WebPush {
    clients: GuardedClients,
    timeout: Duration,
    key: EcdsaKeyPair,
    public_key: String,
    /// E-mail addresses of the operators that the configuration gives, the best first.
    contacts: Vec<String>,
    city: String,
    /// Value of `Authorization` and the time of its signature, by origin and subject.
    tokens: Cache<(String, String), (String, Timestamp)>,
}

impl WebPush {
    pub(super) fn new(config: &Config, seed: &[u8; 32]) -> anyhow::Result<Self> {
        // One seed in four billion is above the order of the curve, which begins with ff.
        let lowered: [u8; 32] = std::array::from_fn(|at| if at == 0 { 0x7f } else { seed[at] });
        let secret = SecretKey::from_slice(seed).or_else(|_| SecretKey::from_slice(&lowered));
        let secret = secret.ok().context("the city key gives no key for Web Push")?;
        let public = secret.public_key().to_sec1_point(false);
        let key = EcdsaKeyPair::from_private_key_and_public_key(
            &ECDSA_P256_SHA256_FIXED_SIGNING,
            &secret.to_bytes(),
            public.as_bytes(),
            &SystemRandom::new(),
        );
        let city = config.city.slug.clone();
        let hosts = config.http.hosts().into_iter().filter(|host| host.contains('.'));
        let postmasters =
            hosts.chain([format!("{city}.example")]).map(|it| format!("postmaster@{it}"));
        let contact = config.http.acme.as_ref().and_then(|acme| acme.contact.clone());
        Ok(Self {
            clients: GuardedClients::new(config.webhooks.plain_on_loopback, "fd-push/1", IDLE),
            timeout: Duration::from_millis(config.notices.timeout_ms),
            key: key.ok().context("the key for Web Push cannot be loaded")?,
            public_key: URL_SAFE_NO_PAD.encode(public),
            contacts: contact.into_iter().chain(postmasters).collect(),
            city,
            tokens: Cache::new(TOKENS),
        })
    }

    pub(super) fn public_key(&self) -> &str {
        &self.public_key
    }

    /// Checks the keys and the form of the endpoint. Its addresses are checked at each connection.
    pub(super) fn check(&self, subscription: &Subscription) -> Result<(), SubscriptionError> {
        self.clients.of(&subscription.endpoint).guard.read(&subscription.endpoint)?;
        subscription.keys().map(drop)
    }

    pub(super) async fn send(
        &self,
        letter: &OutgoingMessage,
        details: &PushDetails,
    ) -> Result<(), SendError> {
        let refused = |why: &dyn std::fmt::Display| SendError::Refused(why.to_string());
        let subscription = Subscription::read(&letter.to).ok_or(SendError::Gone)?;
        let way = self.clients.of(&subscription.endpoint);
        let url = way.guard.read(&subscription.endpoint).map_err(|why| refused(&why))?;
        let client = way.client.as_ref().ok_or_else(|| {
            SendError::NotAccepted("install the package `ca-certificates`".to_owned())
        })?;
        let body = encrypted(&subscription, payload(letter, details, &self.city));
        let body = body.ok_or_else(|| refused(&"the message cannot be encrypted"))?;
        let token = self.token(&url, &details.support_email, clock::now());
        let token = token.ok_or_else(|| SendError::NoAnswer("no signature".to_owned()))?;
        // No `Topic` is sent, because Apple refuses many. The worker's tag replaces repeats.
        let request = client
            .post(url)
            .timeout(self.timeout)
            .header("TTL", letter.life_s())
            .header("Urgency", if details.urgent { "high" } else { "normal" })
            .header(CONTENT_ENCODING, "aes128gcm")
            .header(CONTENT_TYPE, "application/octet-stream")
            .header(AUTHORIZATION, token);
        let answer = request.body(body).send().await;
        let answer = answer.map_err(|error| SendError::NoAnswer(unanswered(error)))?;
        let status = answer.status();
        let said = status_and_reason(answer).await;
        match status {
            _ if status.is_success() => Ok(()),
            StatusCode::NOT_FOUND | StatusCode::GONE => Err(SendError::Gone),
            StatusCode::REQUEST_TIMEOUT | StatusCode::TOO_MANY_REQUESTS => {
                Err(SendError::NoAnswer(said))
            }
            _ if status.is_server_error() => Err(SendError::NoAnswer(said)),
            _ => Err(SendError::Refused(said)),
        }
    }

    /// Chooses the address at which a push service can reach the operators. Apple refuses a token
    /// whose address has no public domain.
    fn subject(&self, support_email: &str) -> String {
        let all = [support_email].into_iter().chain(self.contacts.iter().map(String::as_str));
        let best = all.filter(|it| !it.is_empty()).min_by_key(|address| {
            let ending = address.rsplit('.').next().unwrap_or_default().to_lowercase();
            PRIVATE_ENDINGS.contains(&ending.as_str()) || ending.parse::<u8>().is_ok()
        });
        format!("mailto:{}", best.unwrap_or_default().trim_start_matches("mailto:"))
    }

    /// Returns the value of `Authorization` for a push service. `None` without random numbers.
    fn token(&self, url: &Url, support_email: &str, now: Timestamp) -> Option<String> {
        let key = (url.origin().ascii_serialization(), self.subject(support_email));
        let is_fresh = |signed_at| (0..TOKEN_USED_MS).contains(&now.ms_since(signed_at));
        if let Some((token, _)) = self.tokens.get(&key).filter(|(_, at)| is_fresh(*at)) {
            return Some(token);
        }
        let expires_s = now.plus_ms(TOKEN_VALID_MS).0 / SECOND_MS;
        let claims = json!({"aud": key.0, "exp": expires_s, "sub": key.1});
        let parts = [json!({"typ": "JWT", "alg": "ES256"}), claims];
        let signed = parts.map(|part| URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
        let signature = self.key.sign(&SystemRandom::new(), signed.as_bytes()).ok()?;
        let signature = URL_SAFE_NO_PAD.encode(signature);
        let token = format!("vapid t={signed}.{signature}, k={}", self.public_key);
        self.tokens.insert(key, (token.clone(), now));
        Some(token)
    }
}

/// Writes the JSON that the service worker reads. A text that does not fit is shortened.
fn payload(letter: &OutgoingMessage, details: &PushDetails, city: &str) -> Vec<u8> {
    let start = |text: &str, letters| text.chars().take(letters).collect::<String>();
    let mut message = json!(details);
    message["id"] = json!(letter.key);
    message["title"] = json!(start(&letter.title, TITLE_LETTERS));
    message["language"] = json!(letter.language.tag());
    message["city"] = json!(city);
    let mut letters = PAYLOAD_BYTES;
    loop {
        message["text"] = json!(start(&letter.text, letters));
        let bytes = message.to_string().into_bytes();
        if bytes.len() <= PAYLOAD_BYTES || letters == 0 {
            return bytes;
        }
        letters /= 2;
    }
}

fn encrypted(subscription: &Subscription, payload: Vec<u8>) -> Option<Vec<u8>> {
    let (public, secret) = subscription.keys().ok()?;
    let mut body = web_push_native::encrypt(payload, &public, &secret).ok()?;
    // The library writes the record's exact size, and RFC 8291 demands a larger one.
    body.get_mut(RECORD_SIZE.1)?.copy_from_slice(&RECORD_SIZE.0.to_be_bytes());
    Some(body)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::notices::Language;
    use domain::ids::NoticeId;
    use domain::notice::Channel;
    use serde_json::Value;

    fn web_push() -> WebPush {
        let city = cluster_config::SAMPLE_CITY;
        let text = format!("{city}\n[node]\nid = 1\n[tls]\nplain_on_loopback = true");
        WebPush::new(&Config::parse(&text, "/".as_ref()).unwrap(), &[0xff; 32]).unwrap()
    }

    fn subscription(endpoint: &str) -> Subscription {
        let (p256dh, auth) = (web_push().public_key, URL_SAFE_NO_PAD.encode([1; 16]));
        Subscription { endpoint: endpoint.to_owned(), p256dh, auth }
    }

    #[test]
    fn token_names_the_origin_and_is_used_for_six_hours() {
        let (push, at) = (web_push(), Timestamp(1_000_000));
        let token = |url: &str, at| push.token(&url.parse().unwrap(), "", at).unwrap();
        let first = token("https://push.example:8443/a?b", at);
        let claims = URL_SAFE_NO_PAD.decode(first.split('.').nth(1).unwrap()).unwrap();
        let expected = json!({"aud": "https://push.example:8443", "exp": 1_000 + 12 * 3_600,
            "sub": "mailto:postmaster@marisol.example"});
        assert_eq!(serde_json::from_slice::<Value>(&claims).unwrap(), expected);
        assert_eq!(token("https://push.example:8443/c", at.plus_ms(TOKEN_USED_MS - 1)), first);
        assert_ne!(token("https://push.example/c", at), first);
        assert_ne!(token("https://push.example:8443/c", at.plus_ms(TOKEN_USED_MS)), first);
    }

    #[test]
    fn longest_message_fits_one_record() {
        for text in ["a", "🍕", "\u{1}"] {
            let (words, to) = ((text.repeat(9_000), text.repeat(9_000)), String::new());
            let key = NoticeId([1; 16]);
            let letter =
                OutgoingMessage::new(key, (Channel::Push, to), words, &Language::En.into(), 1);
            let payload = payload(&letter, &PushDetails::default(), "marisol");
            let read: Value = serde_json::from_slice(&payload).unwrap();
            assert!(read["text"].as_str().unwrap().starts_with(text));
            assert!(encrypted(&subscription(""), payload).unwrap().len() <= 4_096);
        }
    }

    #[test]
    fn subscription_needs_a_public_https_endpoint_and_valid_keys() {
        let (push, good) = (web_push(), subscription("https://push.example/a"));
        assert_eq!(push.check(&good), Ok(()));
        let padded = Subscription { auth: format!("{}==", good.auth), ..good.clone() };
        assert_eq!(push.check(&padded), Ok(()));
        for (wrong, why) in [
            (subscription("http://127.0.0.1:8090/a"), UrlRejection::NotHttps.into()),
            (subscription("https://10.0.0.1/a"), UrlRejection::NotPublic.into()),
            (Subscription { p256dh: "BAAA".into(), ..good.clone() }, SubscriptionError::PublicKey),
            (Subscription { auth: "AAAA".into(), ..good.clone() }, SubscriptionError::Secret),
        ] {
            assert_eq!(push.check(&wrong), Err(why));
        }
    }
}
