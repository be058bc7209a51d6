//! Certificates for HTTPS, and the progress of ordering them by ACME. The leader stores each step,
//! so that the next leader continues the same order. Private keys are sealed for the city.

use crate::authority::require_system;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::limits::{CERTIFICATE_HOSTS, CERTIFICATE_LETTERS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The city's account at a certificate authority, and its certificates.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Certificates {
    pub account: Option<AcmeAccount>,
    /// One certificate for each host name.
    pub hosts: BTreeMap<String, HostCertificate>,
    /// Log index of the last change. 0 if there is no record.
    pub revision: u64,
}

/// Account at a certificate authority.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcmeAccount {
    /// URL of the authority's ACME directory.
    pub directory: String,
    /// URL and key of the account.
    pub credentials: Sealed,
}

/// Certificate of one host name, and the order for its next one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HostCertificate {
    pub issued: Option<IssuedCertificate>,
    pub order: Option<CertificateOrder>,
    /// `None` unless the last order has failed.
    pub failure: Option<CertificateFailure>,
}

/// A certificate with its private key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssuedCertificate {
    /// Certificate and intermediate certificates in PEM form.
    pub chain: String,
    pub key: Sealed,
    /// URL of the ACME directory that issued it.
    pub directory: String,
    pub renew_at: Timestamp,
    pub expires_at: Timestamp,
}

/// An open order at the certificate authority.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CertificateOrder {
    pub url: String,
    /// Private key of the coming certificate.
    pub key: Sealed,
    /// Answer to the HTTP challenge: its token, a full stop and the hash of the account's key.
    /// `None` if the authority has checked the host name before.
    pub challenge: Option<String>,
}

/// Failed orders since the last certificate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CertificateFailure {
    pub count: u32,
    /// The authority's reason for the last one.
    pub reason: String,
    pub next_try_at: Timestamp,
}

/// Replaces the record. Rejected unless `revision` is that of the stored one, so that two leaders
/// cannot both go on with their own orders.
pub(crate) fn store_certificates(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    wish: Certificates,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let stored = city.certificates()?.unwrap_or_default();
    if (&stored.account, &stored.hosts) == (&wish.account, &wish.hosts) {
        return Ok(Outcome::unchanged(stored.revision));
    }
    if stored.revision != wish.revision {
        return Err(Rejection::VersionChanged { version: stored.revision }.into());
    }
    field::length("/hosts", wish.hosts.len(), 0..=CERTIFICATE_HOSTS)?;
    for issued in wish.hosts.values().filter_map(|host| host.issued.as_ref()) {
        field::length("/hosts/issued/chain", issued.chain.len(), 1..=CERTIFICATE_LETTERS)?;
    }
    let mut changes = Changes::new(stamp);
    changes.write(Write::Certificates(Arc::new(Certificates { revision: stamp.index, ..wish })));
    Ok(changes.yes())
}
