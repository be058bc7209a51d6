//! Settings for push messages, text messages, emails and phone calls to people.

use crate::checks::is_loopback;
use crate::entered::Secret;
use crate::reader::TableReader;
use crate::setup::Setup;
use crate::twilio::Twilio;
use serde::{Deserialize, Serialize};
use std::path::PathBuf;

/// Settings for push messages, text messages, emails and phone calls to people.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Notices {
    /// Service that sends the messages.
    pub adapter: NoticeAdapter,
    /// Whether a city that is reachable from other machines may run without sending messages.
    // Not written if it is the default, because the previous release does not know this key.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub allow_unsent: bool,
    /// True if messages go to browsers by Web Push.
    // Not written if it is the default, because the previous release does not know this key.
    #[serde(skip_serializing_if = "Clone::clone")]
    pub web_push: bool,
    /// Address of the service that sends push messages. If `None`, none are sent.
    pub push_url: Option<String>,
    /// Address of the service that sends text messages.
    pub sms_url: Option<String>,
    /// Address of the service that sends emails.
    pub email_url: Option<String>,
    /// Address of the service that makes phone calls.
    pub voice_url: Option<String>,
    /// Sender of emails that are sent by SMTP.
    pub mail_from: Option<String>,
    /// File with the password of the user in `email_url`, on one line.
    pub mail_password_file: Option<PathBuf>,
    /// File with the token for these services, on one line.
    pub token_file: Option<PathBuf>,
    /// Time that a service has to accept one message, in milliseconds.
    pub timeout_ms: u64,
    /// `None` unless Twilio sends text messages and makes calls.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub twilio: Option<Twilio>,
    /// True if the file names the adapter although it is the default.
    #[serde(skip)]
    pub names_default: bool,
    /// Entered password, in place of `mail_password_file`.
    #[serde(skip)]
    pub mail_password: Option<Secret>,
}

/// Way of sending messages to people.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NoticeAdapter {
    /// Sends only Web Push. Operators can see the latest other messages in their app.
    Embedded,
    /// Sends each message by HTTP or SMTP to the configured service of its channel.
    Http,
}

/// Maximum timeout for one message.
const MAX_TIMEOUT_MS: u64 = 60_000;

impl Notices {
    /// Addresses of the services, each with its key in the configuration.
    fn urls(&self) -> [(&'static str, Option<&String>); 4] {
        [
            ("push_url", self.push_url.as_ref()),
            ("sms_url", self.sms_url.as_ref()),
            ("email_url", self.email_url.as_ref()),
            ("voice_url", self.voice_url.as_ref()),
        ]
    }

    pub(crate) fn read(s: &mut TableReader<'_, '_>) -> Option<Self> {
        Self::read_for(s, &Setup::default())
    }

    pub(crate) fn read_for(s: &mut TableReader<'_, '_>, setup: &Setup) -> Option<Self> {
        let (adapter, names_default) = s.with_default("adapter", setup.default_adapter());
        let allow_unsent = s.required("allow_unsent");
        let web_push = s.required("web_push");
        let push_url = s.optional("push_url");
        let sms_url = s.optional("sms_url");
        let email_url = s.optional("email_url");
        let voice_url = s.optional("voice_url");
        let mail_from = s.optional("mail_from");
        let mail_password_file = s.optional("mail_password_file");
        let token_file = s.optional("token_file");
        let time = |ms: &u64| (1..=MAX_TIMEOUT_MS).contains(ms);
        let timeout_ms = s.checked("timeout_ms", time, "must be 1 to 60000 milliseconds");
        let twilio = s.section("twilio", Twilio::read);
        let notices = Self {
            adapter: adapter?,
            allow_unsent: allow_unsent?,
            web_push: web_push?,
            push_url,
            sms_url,
            email_url,
            voice_url,
            mail_from,
            mail_password_file,
            token_file,
            timeout_ms: timeout_ms?,
            twilio: twilio?,
            names_default,
            mail_password: None,
        };
        for (key, url) in notices.urls() {
            let mails = key == "email_url" && url.is_some_and(|url| is_smtp(url));
            if url.is_some_and(|url| !(is_safe(url) || (mails && is_safe_smtp(url)))) {
                let what = match mails {
                    true => "must be encrypted: use smtps://, or add ?tls=required for STARTTLS",
                    false => "must be an https:// URL; http:// is only allowed for this machine",
                };
                s.wrong(key, what);
            }
        }
        let some = notices.urls().iter().any(|(_, url)| url.is_some()) || notices.twilio.is_some();
        match notices.adapter {
            NoticeAdapter::Http if !some && setup.imitations => {
                s.wrong(
                    "adapter",
                    "\"http\" needs [notices.twilio], or one of push_url, sms_url, email_url and \
                     voice_url",
                );
            }
            NoticeAdapter::Embedded if some => {
                s.wrong(
                    "adapter",
                    "\"embedded\" sends no messages: choose \"http\", or remove the providers",
                );
            }
            NoticeAdapter::Http | NoticeAdapter::Embedded => {}
        }
        let by_smtp = notices.email_url.as_deref().is_some_and(is_smtp);
        if by_smtp != notices.mail_from.is_some() {
            s.wrong("mail_from", "only allowed with an email_url of smtps:// or smtp://");
        }
        Some(notices)
    }
}

/// Whether emails are sent by SMTP.
fn is_smtp(url: &str) -> bool {
    url.starts_with("smtps://") || url.starts_with("smtp://")
}

/// Whether emails are never sent unencrypted over a network: the SMTP connection is encrypted from
/// the start, or before any data is sent (`?tls=required`), or stays on this machine.
fn is_safe_smtp(url: &str) -> bool {
    let Some((scheme, rest)) = url.split_once("://") else { return false };
    let (place, asks) = rest.split_once('?').unwrap_or((rest, ""));
    let host = place.rsplit('@').next().unwrap_or_default().trim_end_matches('/');
    let here = is_loopback(host) || is_loopback(&format!("{host}:25"));
    let whole = !host.is_empty() && !url.contains(char::is_whitespace);
    whole && (scheme == "smtps" || asks == "tls=required" || (here && asks.is_empty()))
}

/// Whether messages and the token are never sent unencrypted over a network to this address.
fn is_safe(url: &str) -> bool {
    if url.contains(char::is_whitespace) {
        return false;
    }
    let host = |rest: &str| rest.split(['/', '?']).next().unwrap_or_default().to_owned();
    if let Some(rest) = url.strip_prefix("https://") {
        return !host(rest).is_empty();
    }
    url.strip_prefix("http://").is_some_and(|rest| {
        let host = host(rest);
        is_loopback(&host) || is_loopback(&format!("{host}:80"))
    })
}
