//! Entered accounts at Stripe, a mail server, Twilio and a heartbeat service.

use super::addresses::{check_host, check_url, host_of_url};
use super::{Secret, require, require_word};
use crate::checks::{is_address, is_loopback};
use crate::{Config, Gateway, NoticeAdapter, Problem, REFERENCE, Twilio};
use serde::{Deserialize, Serialize};
use std::path::PathBuf;

/// An account at Stripe.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct EnteredPayments {
    pub secret_key: Secret,
    pub public_key: String,
    pub webhook_secret: Secret,
    /// Address of the API. `None` for Stripe's own.
    pub url: Option<String>,
    /// True if a key for test cards is accepted although other machines reach the city.
    pub allow_test_cards: bool,
}

impl EnteredPayments {
    pub(super) fn put(&self, config: &mut Config) -> Result<(), Problem> {
        let (key, public_key) = (self.secret_key.expose(), &self.public_key);
        require(public_key.starts_with("pk_"), "public_key", "must begin with pk_")?;
        require_word(key, "secret_key")?;
        let is_secret = key.starts_with("sk_") || key.starts_with("rk_");
        require(is_secret, "secret_key", "must begin with sk_ or rk_")?;
        let is_same_mode = key.contains("k_test_") == public_key.starts_with("pk_test_");
        require(is_same_mode, "public_key", "both keys must be live keys, or both test keys")?;
        let signing = self.webhook_secret.expose();
        require_word(signing, "webhook_secret")?;
        require(signing.starts_with("whsec_"), "webhook_secret", "must begin with whsec_")?;
        check_url(self.url.as_deref(), "url")?;
        let payments = &mut config.payments;
        payments.gateway = Gateway::Stripe;
        payments.url = self.url.clone();
        payments.public_key = Some(public_key.clone());
        payments.key = Some(self.secret_key.clone());
        payments.webhook_secret = Some(self.webhook_secret.clone());
        payments.allow_test_cards |= self.allow_test_cards;
        let free = "with a test key anybody can order without paying: use a live key, or allow \
                    test cards";
        require(config.wrong_gateway_key(key).is_none(), "secret_key", free)
    }
}

/// A service that raises an alarm when the city no longer calls it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct EnteredHeartbeat {
    /// Address that the city calls. It is a secret, since its callers can silence the alarm.
    pub ping_url: Secret,
}

impl EnteredHeartbeat {
    pub(super) fn check(&self) -> Result<(), Problem> {
        let (url, field) = (self.ping_url.expose(), "ping_url");
        require_word(url, field)?;
        // Such a service often runs in the same network, without a certificate.
        let rest = url.strip_prefix("https://").or(url.strip_prefix("http://")).unwrap_or("");
        let is_valid = is_address(&format!("https://{rest}")) && !url.contains(['#', '\\']);
        require(is_valid, field, "must be an address such as https://hc-ping.com/..")?;
        check_host(host_of_url(url), field)
    }
}

/// Encryption of the connection to a mail server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MailSecurity {
    /// TLS after the greeting, usually at port 587.
    #[default]
    Starttls,
    /// TLS from the start, usually at port 465.
    Tls,
    /// No encryption. Allowed only for a server on the same machine.
    None,
}

/// A mail server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct EnteredMail {
    pub host: String,
    /// `None` for the usual port of `security`.
    pub port: Option<u16>,
    pub security: MailSecurity,
    /// `None` if the server needs no login.
    pub user: Option<String>,
    pub password: Option<Secret>,
    /// Sender, such as `Marisol <no-reply@city.example>`.
    pub from: String,
}

impl EnteredMail {
    pub(super) fn put(&self, config: &mut Config) -> Result<(), Problem> {
        let Self { host, port, security, user, password, from } = self;
        check_host(host, "host")?;
        require(*port != Some(0), "port", "must be 1 to 65535")?;
        let (scheme, usual_port, query) = match security {
            MailSecurity::Starttls => ("smtp", 587, "?tls=required"),
            MailSecurity::Tls => ("smtps", 465, ""),
            MailSecurity::None => ("smtp", 25, ""),
        };
        let host = if host.contains(':') { format!("[{host}]") } else { host.clone() };
        let server = format!("{host}:{}", port.unwrap_or(usual_port));
        let is_safe = *security != MailSecurity::None || is_loopback(&server);
        require(is_safe, "security", "must be TLS or STARTTLS for a server on another machine")?;
        require(user.is_some() || password.is_none(), "user", "required with a password")?;
        require(password.is_some() || user.is_none(), "password", "required with a user")?;
        let is_sender = from.contains('@') && !from.contains(char::is_control);
        require(is_sender, "from", "must be a sender such as Marisol <no-reply@city.example>")?;
        let escape = |byte: u8| match byte.is_ascii_alphanumeric() {
            true => char::from(byte).to_string(),
            false => format!("%{byte:02X}"),
        };
        let user = user.as_ref().map(|it| it.bytes().map(escape).collect::<String>() + "@");
        let notices = &mut config.notices;
        notices.adapter = NoticeAdapter::Http;
        notices.email_url = Some(format!("{scheme}://{}{server}{query}", user.unwrap_or_default()));
        notices.mail_from = Some(from.clone());
        notices.mail_password = password.clone();
        Ok(())
    }
}

/// An account at Twilio. The fields mean the same as in [`Twilio`], and `None` is their default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct EnteredTwilio {
    pub account: String,
    pub token: Secret,
    pub from: String,
    pub voice_from: Option<String>,
    pub countries: Vec<String>,
    pub daily_limit: Option<u32>,
    pub url: Option<String>,
}

impl EnteredTwilio {
    pub(super) fn put(&self, config: &mut Config) -> Result<(), Problem> {
        let Self { account, token, from, voice_from, countries, daily_limit, url } = self.clone();
        require_word(token.expose(), "token")?;
        check_url(url.as_deref(), "url")?;
        let reference: toml::Table = toml::from_str(REFERENCE).expect("the reference is TOML");
        let usual = Self::deserialize(reference["notices"]["twilio"].clone());
        let usual = usual.expect("the reference is right");
        config.notices.adapter = NoticeAdapter::Http;
        config.notices.twilio = Some(Twilio {
            account,
            token_file: PathBuf::new(),
            from,
            voice_from,
            url: url.or(usual.url).unwrap_or_default(),
            countries,
            daily_limit: daily_limit.or(usual.daily_limit).unwrap_or_default(),
            token: Some(token),
        });
        Ok(())
    }
}
