//! Settings for certificates that the city orders itself (ACME, RFC 8555).

use crate::checks;
use crate::reader::TableReader;
use serde::Serialize;
use std::net::SocketAddr;
use std::path::PathBuf;

/// Settings for certificates that the city orders itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Acme {
    /// Always true: the operator has accepted the terms of the certificate authority.
    pub agree: bool,
    /// E-mail address for the authority.
    pub contact: Option<String>,
    /// URL of the authority's ACME directory.
    pub directory: String,
    /// PEM file with the root certificate of that URL. `None` for the roots of the system.
    pub ca: Option<PathBuf>,
    /// Address for plain HTTP. `None` for port 80 at the address of `node.http_listen`.
    pub listen: Option<SocketAddr>,
}

impl Acme {
    /// Returns the default settings, for an operator who has accepted the authority's terms.
    pub fn agreed() -> Self {
        let text = "[http.acme]\nagree = true";
        let read = crate::reader::Document::read(text, crate::REFERENCE, |_, s| {
            s.forget_other_defaults("http");
            s.section("http", |s| {
                s.forget_other_defaults("acme");
                s.section("acme", Self::read)?
            })
        });
        read.expect("the reference is right")
    }

    /// Reads the table. The inner `None` means that no certificates are ordered.
    pub(crate) fn read(s: &mut TableReader<'_, '_>) -> Option<Option<Self>> {
        let is_https = |url: &str| url.starts_with("https://") && checks::is_address(url);
        let directory = s.text("directory", is_https, "must be an https:// URL");
        let contact: Option<String> = s.optional("contact");
        if contact.as_deref().is_some_and(|address| !is_mail_address(address)) {
            s.wrong("contact", "must be an e-mail address, such as ops@example.net");
        }
        let (ca, listen) = (s.optional("ca"), s.optional("listen"));
        let agree: bool = s.required("agree")?;
        if !agree && (contact.is_some() || ca.is_some() || listen.is_some()) {
            s.wrong("agree", "set it to true to accept the terms of the certificate authority");
        }
        let directory = directory?;
        Some(agree.then_some(Self { agree, contact, directory, ca, listen }))
    }
}

fn is_mail_address(text: &str) -> bool {
    let text = text.strip_prefix("mailto:").unwrap_or(text);
    let is_plain = |name: &str| !name.is_empty() && name.bytes().all(|it| it.is_ascii_graphic());
    text.split_once('@').is_some_and(|(name, host)| is_plain(name) && checks::is_host(host))
}
