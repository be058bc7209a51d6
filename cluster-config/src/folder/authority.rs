//! The city's own certificate authority. Its certificates prove that a node belongs to the city.
//! The DNS name `node-<id>.<slug>.fd` tells which node it is.

use super::{FolderError, invalid};
use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose, date_time_ymd,
};
use std::time::{SystemTime, UNIX_EPOCH};

/// Validity of certificates, in years.
const YEARS: i32 = 10;

/// Signs the certificates of one city.
#[expect(missing_debug_implementations, reason = "it contains a private key")]
pub struct Authority {
    slug: String,
    issuer: Issuer<'static, KeyPair>,
}

/// A certificate and its private key, in PEM format.
#[expect(missing_debug_implementations, reason = "it contains a private key")]
pub struct PemPair {
    pub certificate: String,
    pub key: String,
}

impl Authority {
    /// Creates an authority with its own certificate.
    pub fn new(slug: &str) -> Result<(Self, PemPair), FolderError> {
        let key = KeyPair::generate().map_err(invalid)?;
        let params = params(slug)?;
        let certificate = params.self_signed(&key).map_err(invalid)?.pem();
        let pair = PemPair { certificate, key: key.serialize_pem() };
        Ok((Self { slug: slug.to_owned(), issuer: Issuer::new(params, key) }, pair))
    }

    /// Loads the authority from its private key.
    pub fn of_key(slug: &str, key: &str) -> Result<Self, FolderError> {
        let key = KeyPair::from_pem(key)
            .map_err(|why| invalid(format!("the authority's key cannot be read: {why}")))?;
        Ok(Self { slug: slug.to_owned(), issuer: Issuer::new(params(slug)?, key) })
    }

    /// Creates the certificate of a node, for incoming and outgoing connections.
    pub fn node(&self, id: u64) -> Result<PemPair, FolderError> {
        self.node_as_of(id, this_year())
    }

    /// Creates the certificate that a node would have got in the given year.
    pub fn node_as_of(&self, id: u64, year: i32) -> Result<PemPair, FolderError> {
        let name = format!("node-{id}.{}.fd", self.slug);
        let mut params = CertificateParams::new(vec![name.clone()]).map_err(invalid)?;
        params.distinguished_name.push(DnType::CommonName, name);
        params.extended_key_usages =
            vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        good_for_years(&mut params, year);
        self.sign(params)
    }

    /// Creates a certificate for HTTPS on this machine and at `hosts`. It names no node, so other
    /// nodes do not accept it.
    pub fn https(&self, hosts: &[String]) -> Result<PemPair, FolderError> {
        let mut names = vec!["localhost".to_owned(), "127.0.0.1".to_owned()];
        names.extend(hosts.iter().cloned());
        let mut params = CertificateParams::new(names).map_err(invalid)?;
        params.distinguished_name.push(DnType::CommonName, format!("fd nodes {}", self.slug));
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
        good_for_years(&mut params, this_year());
        self.sign(params)
    }

    fn sign(&self, mut params: CertificateParams) -> Result<PemPair, FolderError> {
        params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        params.use_authority_key_identifier_extension = true;
        let key = KeyPair::generate().map_err(invalid)?;
        let certificate = params.signed_by(&key, &self.issuer).map_err(invalid)?.pem();
        Ok(PemPair { certificate, key: key.serialize_pem() })
    }
}

/// Parameters of the authority's certificate. They depend only on the city's short name, so that
/// the same authority can sign later certificates.
fn params(slug: &str) -> Result<CertificateParams, FolderError> {
    let mut params = CertificateParams::new(Vec::<String>::new()).map_err(invalid)?;
    params.distinguished_name.push(DnType::CommonName, format!("fd city {slug}"));
    params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    good_for_years(&mut params, this_year());
    Ok(params)
}

/// Makes a certificate valid from the first day of this year, so that a node with a slightly slow
/// clock accepts it too.
fn good_for_years(params: &mut CertificateParams, year: i32) {
    params.not_before = date_time_ymd(year - 1, 1, 1);
    params.not_after = date_time_ymd(year + YEARS, 12, 31);
}

fn this_year() -> i32 {
    const YEAR_S: u64 = 31_556_952;
    let since = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |age| age.as_secs());
    1970 + i32::try_from(since / YEAR_S).unwrap_or(0)
}
