//! Connections to the nodes of one city, with or without TLS. Cities share none, so an authority
//! of one city vouches for no node of another.

use crate::limits::{IDLE, IDLE_PER_NODE};
use axum::body::Body;
use cluster_config::{DirectoryCity, read_text};
use hyper_rustls::HttpsConnector;
use hyper_util::client::legacy;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::{TokioExecutor, TokioTimer};
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use rustls::{ClientConfig, RootCertStore};
use std::error::Error;
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

/// HTTP client with connections to the nodes of a city.
pub(crate) type Client = legacy::Client<HttpsConnector<HttpConnector>, Body>;

pub(crate) fn has_tls(address: &str) -> bool {
    address.starts_with("https://")
}

/// Reads the authorities of a city: those in `ca`, or else those of the system if a node has TLS.
pub(crate) fn authorities(city: &DirectoryCity) -> io::Result<RootCertStore> {
    if let Some(file) = &city.ca {
        return authorities_in(file);
    }
    let mut roots = RootCertStore::empty();
    if city.nodes.iter().any(|node| has_tls(node)) {
        roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
    }
    Ok(roots)
}

fn authorities_in(file: &Path) -> io::Result<RootCertStore> {
    let (text, mut roots) = (read_text(file)?, RootCertStore::empty());
    for certificate in CertificateDer::pem_slice_iter(text.as_bytes()) {
        roots.add(certificate.map_err(io::Error::other)?).map_err(io::Error::other)?;
    }
    if roots.is_empty() {
        let why = "the file has no certificate in PEM form (BEGIN CERTIFICATE)";
        return Err(io::Error::other(why));
    }
    Ok(roots)
}

/// Creates a client. `connect` is the timeout for opening a connection.
pub(crate) fn trusting(authorities: Arc<RootCertStore>, connect: Duration) -> Client {
    let mut connector = HttpConnector::new();
    connector.set_connect_timeout(Some(connect));
    connector.set_nodelay(true);
    connector.enforce_http(false);
    // Without ALPN the connection speaks HTTP/1.1, which WebSockets need.
    let provider = api::tls::provider();
    let tls = ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .expect("ring supports the default versions")
        .with_root_certificates(authorities)
        .with_no_client_auth();
    legacy::Client::builder(TokioExecutor::new())
        .timer(TokioTimer::new())
        .pool_timer(TokioTimer::new())
        .pool_idle_timeout(IDLE)
        .pool_max_idle_per_host(IDLE_PER_NODE)
        .build(HttpsConnector::from((connector, tls)))
}

/// Finds an error of TLS among the causes of a failed request.
pub(crate) fn tls_error(error: &(dyn Error + 'static)) -> Option<String> {
    if error.is::<rustls::Error>() {
        return Some(error.to_string());
    }
    // The `source` of an I/O error skips the error that it wraps.
    match error.downcast_ref::<io::Error>() {
        Some(error) => tls_error(error.get_ref()?),
        None => tls_error(error.source()?),
    }
}
