//! Encrypts the connections to nodes that serve HTTPS. Clients know a node only by its address, so
//! the city's authority is kept here for the whole program.

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;

use parking_lot::RwLock;
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_rustls::rustls::client::Resumption;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::{ClientConfig, RootCertStore};
use tokio_util::either::Either;

/// Connection without or with TLS.
pub(crate) type NodeStream = Either<TcpStream, Box<TlsStream<TcpStream>>>;

static TRUSTED: RwLock<BTreeMap<SocketAddr, TlsConnector>> = RwLock::new(BTreeMap::new());

/// Uses TLS for all later connections to a node, whose certificate is from this authority.
pub(crate) fn trust(node: SocketAddr, authority: &Path) -> anyhow::Result<()> {
    let mut roots = RootCertStore::empty();
    roots.add(CertificateDer::from_pem_file(authority)?)?;
    let mut config = ClientConfig::builder_with_provider(api::tls::provider())
        .with_safe_default_protocol_versions()?
        .with_root_certificates(roots)
        .with_no_client_auth();
    // Each connection stands for another phone.
    config.resumption = Resumption::disabled();
    TRUSTED.write().insert(node, Arc::new(config).into());
    Ok(())
}

/// Returns whether a node serves HTTPS.
pub(crate) fn is_used(node: SocketAddr) -> bool {
    TRUSTED.read().contains_key(&node)
}

/// Begins TLS on a new connection, if its node serves HTTPS.
pub(crate) async fn secure(node: SocketAddr, stream: TcpStream) -> io::Result<NodeStream> {
    let Some(connector) = TRUSTED.read().get(&node).cloned() else {
        return Ok(Either::Left(stream));
    };
    Ok(Either::Right(Box::new(Box::pin(connector.connect(node.ip().into(), stream)).await?)))
}
