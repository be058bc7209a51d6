//! Expiry of the certificate that this node presents to the other nodes.
//!
//! Open connections outlive the certificate, but no new ones can be made. So the node works until a
//! connection breaks, and operators must be warned long before.

use crate::peers::transport::certificate_name;
use crate::settings::Tls;
use domain::time::Timestamp;
use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::ServerCertVerifier;
use rustls::crypto::{CryptoProvider, ring};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::{CertificateError, Error, RootCertStore};
use std::sync::Arc;
use std::time::Duration;

const DAY_MS: i64 = 24 * 3_600_000;
/// Days before the expiry at which a warning is logged.
const NEAR_DAYS: [i64; 3] = [30, 7, 1];
/// The year 10000, in seconds since 1970. No certificate is valid for longer.
const FAR_S: u64 = 253_402_300_800;

/// The certificate that a node presents to the other nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CertificateStatus {
    /// Time at which the other nodes stop accepting the certificate, in milliseconds since 1970.
    pub ends_at_ms: i64,
    /// Remaining validity in milliseconds. Negative if it has expired.
    pub left_ms: i64,
}

impl CertificateStatus {
    /// Describes the problem and its solution. `None` if the certificate does not expire soon.
    pub fn problem(&self) -> Option<String> {
        let at = Timestamp(self.ends_at_ms);
        let when = match self.left_ms {
            left if left <= 0 => format!("expired at {at}"),
            left if left < DAY_MS => format!("expires at {at}, within a day"),
            left if self.nearness() > 0 => format!("expires at {at}, in {} days", left / DAY_MS),
            _ => return None,
        };
        Some(format!(
            "the certificate of this node {when}. Replace the files in tls.certificate and \
             tls.key, then restart the node: with an expired certificate it cannot connect to \
             the others"
        ))
    }

    /// Number of warning thresholds before the expiry that have been passed, counting the expiry
    /// itself. 0 if the expiry is far away.
    pub(crate) fn nearness(&self) -> usize {
        let reached = NEAR_DAYS.iter().filter(|days| self.left_ms <= **days * DAY_MS).count();
        reached + usize::from(self.left_ms <= 0)
    }
}

/// Returns the expiry of the certificate by the rules that the other nodes use, in milliseconds
/// since 1970. `None` if they do not accept it at all.
pub(crate) fn ends_at_ms(tls: &Tls, city_id: &str, id: u64) -> Option<i64> {
    let read = |pem: &[u8]| {
        CertificateDer::pem_slice_iter(pem).collect::<Result<Vec<CertificateDer<'static>>, _>>()
    };
    let (authority, chain) = (read(&tls.ca).ok()?, read(&tls.certificate).ok()?);
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(authority);
    let provider = provider();
    let verifier = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), provider);
    let verifier = verifier.build().ok()?;
    let name = ServerName::try_from(certificate_name(city_id, id)).ok()?;
    let (own, between) = chain.split_first()?;
    // In a chain, the certificate that expires first counts.
    let (mut at, mut end) = (UnixTime::since_unix_epoch(Duration::from_secs(FAR_S)), None);
    loop {
        match verifier.verify_server_cert(own, between, &name, &[], at) {
            Ok(_) => return i64::try_from(end?).ok()?.checked_mul(1_000),
            Err(Error::InvalidCertificate(CertificateError::ExpiredContext {
                not_after, ..
            })) => (at, end) = (not_after, Some(not_after.as_secs())),
            Err(_) => return None,
        }
    }
}

/// Returns the algorithms of the connections between nodes.
#[expect(deprecated, reason = "ring lacks post-quantum keys, but needs no second TLS stack")]
pub(crate) fn provider() -> Arc<CryptoProvider> {
    Arc::new(ring::default_provider())
}

#[cfg(test)]
mod tests {
    use super::*;
    use rcgen::{
        BasicConstraints, CertificateParams, CertifiedIssuer, IsCa, KeyPair, date_time_ymd,
    };

    /// A certificate of node 1 that expires at the end of `year`.
    fn ends_with(year: i32) -> Tls {
        let mut params = CertificateParams::new(Vec::<String>::new()).unwrap();
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let authority = CertifiedIssuer::self_signed(params, KeyPair::generate().unwrap()).unwrap();
        let mut params = CertificateParams::new(vec!["node-1.testville.fd".to_owned()]).unwrap();
        params.not_before = date_time_ymd(2001, 1, 1);
        params.not_after = date_time_ymd(year + 1, 1, 1);
        let key = KeyPair::generate().unwrap();
        let certificate = params.signed_by(&key, &authority).unwrap();
        Tls {
            ca: authority.pem().into(),
            certificate: certificate.pem().into(),
            key: key.serialize_pem().into(),
        }
    }

    #[test]
    fn certificate_expiry_is_found() {
        let end = |year, id| ends_at_ms(&ends_with(year), "testville", id).map(Timestamp);
        for (year, at) in [
            (2001, "2002-01-01T00:00:00.000Z"),
            (2029, "2030-01-01T00:00:00.000Z"),
            (2098, "2099-01-01T00:00:00.000Z"),
        ] {
            assert_eq!(end(year, 1).map(|end| end.to_string()).as_deref(), Some(at));
        }
        assert_eq!(end(2029, 2), None, "it is another node's");
        let none = Tls { certificate: b"hello".to_vec(), ..ends_with(2029) };
        assert_eq!(ends_at_ms(&none, "testville", 1), None);
    }

    #[test]
    fn certificate_warning_appears_before_the_expiry() {
        let ends_at_ms = 1_893_456_000_000;
        let told = |left_ms| {
            let status = CertificateStatus { ends_at_ms, left_ms };
            (status.nearness(), status.problem())
        };
        assert_eq!(told(31 * DAY_MS), (0, None));
        for (left_ms, step, words) in [
            (30 * DAY_MS, 1, "expires at 2030-01-01T00:00:00.000Z, in 30 days"),
            (7 * DAY_MS, 2, "in 7 days"),
            (DAY_MS / 2, 3, "within a day"),
            (0, 4, "expired at 2030-01-01T00:00:00.000Z"),
            (-9 * DAY_MS, 4, "Replace the files in tls.certificate"),
        ] {
            let (near, why) = told(left_ms);
            assert_eq!(near, step, "{left_ms}");
            let why = why.expect("something to do");
            assert!(why.contains(words), "{why}");
        }
    }
}
