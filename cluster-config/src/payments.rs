//! Settings for payments.

use crate::checks;
use crate::entered::Secret;
use crate::reader::TableReader;
use crate::setup::Setup;
use serde::{Deserialize, Serialize};
use std::path::PathBuf;

/// Maximum delay that can be set for the embedded gateway, in milliseconds.
const MAX_LATENCY_MS: u64 = 60_000;
/// Valid range of `reconcile_s`, in seconds.
const RECONCILE_S: std::ops::RangeInclusive<u32> = 1..=86_400;
/// Valid range of the limits for requests to Stripe, in requests per second.
const REQUESTS_PER_S: std::ops::RangeInclusive<u32> = 1..=10_000;

/// Settings for payments.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Payments {
    /// Payment gateway.
    pub gateway: Gateway,
    /// Whether clients on other machines may pay with test cards, which move no money.
    // Not written if it is the default, because the previous release does not know this key.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub allow_test_cards: bool,
    /// Address of the gateway, if it is another process.
    pub url: Option<String>,
    /// File with the secret key of the city's account at the gateway.
    pub key_file: Option<PathBuf>,
    /// Public key of the city's account at the gateway. Apps use it, and it is not secret.
    // Not written if unset, because the previous release does not know this key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub public_key: Option<String>,
    /// File with the secret that signs webhooks of the gateway.
    pub webhook_secret_file: Option<PathBuf>,
    /// Page to which customers return from their bank.
    pub return_url: Option<String>,
    /// Seconds between two comparisons of the city's payments with those of the gateway.
    pub reconcile_s: u32,
    /// Maximum number of requests per second to Stripe. `None` means Stripe's standard limit.
    // Not written if unset, because the previous release knows neither this key nor the next.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub requests_per_s: Option<u32>,
    /// Maximum number of requests per second to each endpoint of Stripe. `None` means Stripe's
    /// standard limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub endpoint_requests_per_s: Option<u32>,
    /// Simulated response time of the embedded gateway, in milliseconds.
    pub embedded_latency_ms: u64,
    /// True if the file names the gateway although it is the default. It then wins over the desk.
    #[serde(skip)]
    pub names_default: bool,
    /// Entered secret key, in place of `key_file`.
    #[serde(skip)]
    pub key: Option<Secret>,
    /// Entered secret of webhooks, in place of `webhook_secret_file`.
    #[serde(skip)]
    pub webhook_secret: Option<Secret>,
}

/// A payment gateway.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Gateway {
    /// Runs inside the node and accepts test cards.
    Embedded,
    /// An `fdsandbox` process, which accepts test cards.
    Sandbox,
    /// Stripe.
    Stripe,
    /// No gateway. The city takes only cash.
    None,
}

impl Payments {
    pub(crate) fn read(s: &mut TableReader<'_, '_>) -> Option<Self> {
        Self::read_for(s, &Setup::default())
    }

    pub(crate) fn read_for(s: &mut TableReader<'_, '_>, setup: &Setup) -> Option<Self> {
        let (gateway, names_default) = s.with_default("gateway", setup.default_gateway());
        let allow_test_cards = s.required("allow_test_cards");
        let mut address = |key: &str| -> Option<String> {
            let text: String = s.optional(key)?;
            if !checks::is_address(&text) {
                s.wrong(key, checks::ADDRESS);
            }
            Some(text)
        };
        let (url, return_url) = (address("url"), address("return_url"));
        let key_file: Option<PathBuf> = s.optional("key_file");
        let public_key: Option<String> = s.optional("public_key");
        if public_key.as_deref().is_some_and(|key| !is_public_key(key)) {
            // Apps would show a secret key to everybody.
            s.wrong("public_key", "must begin with pk_: put the secret key into key_file");
        }
        let webhook_secret_file: Option<PathBuf> = s.optional("webhook_secret_file");
        let needs = |given: bool, key: &str, of: &[Gateway]| {
            if !given && gateway.is_some_and(|gateway| of.contains(&gateway)) {
                s.wrong(key, "required with this gateway");
            }
        };
        needs(url.is_some(), "url", &[Gateway::Sandbox]);
        needs(key_file.is_some(), "key_file", &[Gateway::Stripe]);
        let outside = [Gateway::Sandbox, Gateway::Stripe];
        needs(webhook_secret_file.is_some(), "webhook_secret_file", &outside);
        let every = |s: &u32| RECONCILE_S.contains(s);
        let reconcile_s = s.checked("reconcile_s", every, "must be 1 to 86400 seconds");
        let mut rate = |key: &str| -> Option<u32> {
            let rate = s.optional(key)?;
            if !REQUESTS_PER_S.contains(&rate) {
                s.wrong(key, "must be 1 to 10000 requests per second");
            }
            Some(rate)
        };
        let requests_per_s = rate("requests_per_s");
        let endpoint_requests_per_s = rate("endpoint_requests_per_s");
        let short = |ms: &u64| *ms <= MAX_LATENCY_MS;
        let latency = s.checked("embedded_latency_ms", short, "must be at most 60000 milliseconds");
        Some(Self {
            gateway: gateway?,
            allow_test_cards: allow_test_cards?,
            url,
            key_file,
            public_key,
            webhook_secret_file,
            return_url,
            reconcile_s: reconcile_s?,
            requests_per_s,
            endpoint_requests_per_s,
            embedded_latency_ms: latency?,
            names_default,
            key: None,
            webhook_secret: None,
        })
    }
}

fn is_public_key(text: &str) -> bool {
    let known = |c: char| c.is_ascii_alphanumeric() || c == '_';
    text.strip_prefix("pk_").is_some_and(|rest| !rest.is_empty() && rest.chars().all(known))
}
