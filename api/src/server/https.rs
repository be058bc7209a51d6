//! HTTPS certificates, from files or one for each host name. Both can be replaced while the server
//! runs.

use crate::tls;
use parking_lot::{Mutex, RwLock};
use rustls::ServerConfig;
use rustls::crypto::CryptoProvider;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::{ClientHello, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::signal::unix::{SignalKind, signal};
use tokio::time::MissedTickBehavior;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::server::TlsStream;
use tokio_util::sync::CancellationToken;

/// Time limit of the TLS handshake.
const HANDSHAKE_WITHIN: Duration = Duration::from_secs(10);
/// Interval between checks of the certificate files.
const LOOK_EVERY: Duration = Duration::from_secs(60);
/// Byte order mark that some editors put at the start of a file. Without its removal, the first
/// certificate would not be found.
const MARK: &[u8] = b"\xef\xbb\xbf";
/// Name of HTTP/2 in the TLS handshake (ALPN).
const HTTP2: &[u8] = b"h2";
/// First byte of a TLS handshake.
const HANDSHAKE: u8 = 22;
/// Answer to a client that sends plain HTTP to an HTTPS port.
const PLAIN_HTTP: &[u8] = b"HTTP/1.1 400 Bad Request\r\ncontent-type: text/plain\r\n\
    connection: close\r\ncontent-length: 47\r\n\r\nThis port speaks HTTPS: use an https:// address";

/// Reason why a certificate cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum CertificateError {
    /// The certificate file contains no certificate.
    #[error("the certificate file has no certificate in PEM form (BEGIN CERTIFICATE)")]
    NoCertificate,
    /// The key file contains no private key.
    #[error("the key file has no private key in PEM form (BEGIN PRIVATE KEY)")]
    NoKey,
    /// The certificate and the key do not match, or their type is not supported.
    #[error("the certificate and the key cannot be used together")]
    Unusable(#[source] rustls::Error),
    /// The certificate file or the key file cannot be read.
    #[error("reading {}", .path.display())]
    Unreadable {
        /// Path of the file.
        path: PathBuf,
        /// Error of the system.
        #[source]
        source: io::Error,
    },
}

/// Paths of a certificate and its key, both in PEM format.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CertificateFiles {
    /// Certificate chain. The server's own certificate is the first.
    pub certificate: PathBuf,
    /// Private key.
    pub key: PathBuf,
}

/// Contents of the certificate file and the key file.
#[derive(PartialEq, Eq)]
struct Pem {
    certificate: Vec<u8>,
    key: Vec<u8>,
}

/// TLS configuration of a server. Clones share one certificate.
#[derive(Clone)]
pub struct Https {
    acceptor: TlsAcceptor,
    certificate: Arc<CurrentCertificate>,
    /// Files and their content at the last reading. `None` if the program sets the certificates.
    files: Option<(CertificateFiles, Arc<Mutex<Pem>>)>,
}

impl std::fmt::Debug for Https {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Https").finish_non_exhaustive()
    }
}

/// Certificates for new connections, by host name. The first also serves all other names.
#[derive(Debug, Default)]
struct CurrentCertificate(RwLock<Vec<(String, Arc<CertifiedKey>)>>);

impl ResolvesServerCert for CurrentCertificate {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let (all, asked) = (self.0.read(), hello.server_name().unwrap_or_default());
        let named = all.iter().find(|(host, _)| host.eq_ignore_ascii_case(asked));
        named.or(all.first()).map(|(_, certificate)| Arc::clone(certificate))
    }
}

impl CertificateFiles {
    fn read(&self) -> Result<Pem, CertificateError> {
        let read = |path: &PathBuf| -> Result<Vec<u8>, CertificateError> {
            let unreadable = |source| CertificateError::Unreadable { path: path.clone(), source };
            let mut bytes = std::fs::read(path).map_err(unreadable)?;
            if bytes.starts_with(MARK) {
                bytes.drain(..MARK.len());
            }
            Ok(bytes)
        };
        Ok(Pem { certificate: read(&self.certificate)?, key: read(&self.key)? })
    }
}

impl Https {
    /// Loads the certificate from these files.
    ///
    /// # Errors
    /// The files cannot be read, or the certificate and the key do not match.
    pub fn open(files: CertificateFiles) -> Result<Self, CertificateError> {
        let (pem, https) = (files.read()?, Self::without_certificates()?);
        https.use_only(&pem)?;
        Ok(Self { files: Some((files, Arc::new(Mutex::new(pem)))), ..https })
    }

    /// Creates a configuration whose handshakes fail until [`Self::serve_hosts`] is called.
    ///
    /// # Errors
    /// The library supports no safe version of TLS.
    pub fn without_certificates() -> Result<Self, CertificateError> {
        let (certificate, provider) = (Arc::default(), tls::provider());
        let resolver: Arc<dyn ResolvesServerCert> = Arc::<CurrentCertificate>::clone(&certificate);
        let mut config = ServerConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .map_err(CertificateError::Unusable)?
            .with_no_client_auth()
            .with_cert_resolver(resolver);
        config.alpn_protocols = vec![HTTP2.to_vec(), b"http/1.1".to_vec()];
        let acceptor = TlsAcceptor::from(Arc::new(config));
        Ok(Self { acceptor, certificate, files: None })
    }

    /// Uses these certificates for new connections. Each has its host name, its chain and its key
    /// in PEM form. If one is invalid, the old ones stay in use.
    ///
    /// # Errors
    /// A certificate and its key do not match.
    pub fn serve_hosts(
        &self,
        hosts: Vec<(String, String, String)>,
    ) -> Result<(), CertificateError> {
        let mut all = Vec::with_capacity(hosts.len());
        for (host, certificate, key) in hosts {
            let pem = Pem { certificate: certificate.into_bytes(), key: key.into_bytes() };
            all.push((host, Arc::new(pem.certified(&tls::provider())?)));
        }
        *self.certificate.0.write() = all;
        Ok(())
    }

    /// Returns the certificates in use, in PEM form. `None` unless they come from files.
    pub fn chain_of_files(&self) -> Option<String> {
        Some(String::from_utf8_lossy(&self.files.as_ref()?.1.lock().certificate).into_owned())
    }

    fn use_only(&self, pem: &Pem) -> Result<(), CertificateError> {
        let certified = Arc::new(pem.certified(&tls::provider())?);
        *self.certificate.0.write() = vec![(String::new(), certified)];
        Ok(())
    }

    /// Reloads the files, and uses their certificate for new connections. Returns whether the files
    /// have changed. If they are invalid, the old certificate stays in use.
    ///
    /// # Errors
    /// See [`Self::open`].
    pub fn read_again(&self) -> Result<bool, CertificateError> {
        let Some((files, read)) = &self.files else { return Ok(false) };
        let pem = files.read()?;
        let mut read = read.lock();
        if *read == pem {
            return Ok(false);
        }
        self.use_only(&pem)?;
        *read = pem;
        Ok(true)
    }

    /// Reloads the files each minute, and immediately after SIGHUP, until `stop`.
    pub async fn follow_files(self, stop: CancellationToken) {
        let Ok(mut asked) = signal(SignalKind::hangup()) else { return };
        let mut looks = tokio::time::interval(LOOK_EVERY);
        looks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        // An error is logged once, not each minute.
        let mut reported = String::new();
        loop {
            tokio::select! {
                () = stop.cancelled() => return,
                _ = looks.tick() => {}
                _ = asked.recv() => reported.clear(),
            }
            match self.read_again() {
                Ok(changed) => {
                    reported.clear();
                    if changed {
                        tracing::info!("new connections get the new certificate for HTTPS");
                    }
                }
                Err(error) => {
                    let text = format!("{error:?}");
                    if text != reported {
                        let why: &dyn std::error::Error = &error;
                        tracing::error!(why, "the certificate for HTTPS stays as it was");
                    }
                    reported = text;
                }
            }
        }
    }

    /// Performs the TLS handshake. `wrap` wraps the connection to count it.
    pub(super) async fn accept<S: AsyncRead + AsyncWrite + Unpin>(
        &self,
        stream: TcpStream,
        wrap: impl FnOnce(TcpStream) -> S,
    ) -> io::Result<TlsStream<S>> {
        let handshake = async {
            let mut first = [0];
            if stream.peek(&mut first).await? == 1 && first != [HANDSHAKE] {
                let mut stream = stream;
                stream.write_all(PLAIN_HTTP).await?;
                stream.shutdown().await?;
                return Err(io::Error::new(io::ErrorKind::InvalidData, "plain HTTP"));
            }
            self.acceptor.accept(wrap(stream)).await
        };
        tokio::time::timeout(HANDSHAKE_WITHIN, handshake).await?
    }
}

/// Whether client and server agreed on HTTP/2.
pub(super) fn speaks_http2<S>(stream: &TlsStream<S>) -> bool {
    stream.get_ref().1.alpn_protocol() == Some(HTTP2)
}

impl Pem {
    fn certified(&self, provider: &CryptoProvider) -> Result<CertifiedKey, CertificateError> {
        let chain =
            CertificateDer::pem_slice_iter(&self.certificate).collect::<Result<Vec<_>, _>>();
        let chain = chain.ok().filter(|chain| !chain.is_empty());
        let chain = chain.ok_or(CertificateError::NoCertificate)?;
        let key = PrivateKeyDer::from_pem_slice(&self.key).map_err(|_| CertificateError::NoKey)?;
        CertifiedKey::from_der(chain, key, provider).map_err(CertificateError::Unusable)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::server::{ConnectionLimiter, Limits, serve};
    use axum::Router;
    use axum::http::{Request, StatusCode, Version};
    use axum::routing::get;
    use hyper::client::conn::http2;
    use hyper_util::rt::{TokioExecutor, TokioIo};
    use rcgen::{CertificateParams, KeyPair};
    use rustls::pki_types::ServerName;
    use rustls::{ClientConfig, RootCertStore};
    use std::fs;
    use std::net::SocketAddr;
    use tempfile::TempDir;
    use tokio::io::AsyncReadExt;
    use tokio::net::TcpListener;
    use tokio_rustls::TlsConnector;

    fn files(dir: &TempDir) -> CertificateFiles {
        CertificateFiles {
            certificate: dir.path().join("certificate.pem"),
            key: dir.path().join("key.pem"),
        }
    }

    /// Writes a new certificate and key for `localhost`.
    fn renew(files: &CertificateFiles) -> CertificateDer<'static> {
        let key = KeyPair::generate().unwrap();
        let params = CertificateParams::new(vec!["localhost".to_owned()]).unwrap();
        let certificate = params.self_signed(&key).unwrap();
        fs::write(&files.certificate, certificate.pem()).unwrap();
        fs::write(&files.key, key.serialize_pem()).unwrap();
        certificate.der().clone()
    }

    #[test]
    fn byte_order_mark_before_a_certificate_or_key_is_ignored() {
        let dir = TempDir::new().unwrap();
        let files = files(&dir);
        renew(&files);
        for file in [&files.certificate, &files.key] {
            let pem = fs::read(file).unwrap();
            fs::write(file, [MARK, &pem].concat()).unwrap();
        }
        assert!(Https::open(files).is_ok());
    }

    /// Starts a server that answers with the HTTP version of the request.
    async fn served(https: Https, stop: CancellationToken) -> SocketAddr {
        let version =
            |request: Request<axum::body::Body>| async move { format!("{:?}", request.version()) };
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let at = listener.local_addr().unwrap();
        let limits = Limits { connections: 9, per_address: 9, loopback: false, proxies: vec![] };
        let router = Router::new().route("/", get(version));
        tokio::spawn(serve(listener, Some(https), router, ConnectionLimiter::new(limits), stop));
        at
    }

    async fn connect(
        at: SocketAddr,
        trusted: &CertificateDer<'static>,
        protocol: &[u8],
    ) -> io::Result<tokio_rustls::client::TlsStream<TcpStream>> {
        let mut roots = RootCertStore::empty();
        roots.add(trusted.clone()).unwrap();
        let provider = tls::provider();
        let mut config = ClientConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_root_certificates(roots)
            .with_no_client_auth();
        config.alpn_protocols = vec![protocol.to_vec()];
        let name = ServerName::try_from("localhost").unwrap();
        let stream = TcpStream::connect(at).await?;
        TlsConnector::from(Arc::new(config)).connect(name, stream).await
    }

    async fn ask(mut stream: impl AsyncRead + AsyncWrite + Unpin) -> String {
        let request = b"GET / HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n";
        stream.write_all(request).await.unwrap();
        let mut answer = Vec::new();
        // The answer is complete even if the server closes without a TLS close message.
        let _ = stream.read_to_end(&mut answer).await;
        String::from_utf8(answer).unwrap()
    }

    #[tokio::test]
    async fn https_port_serves_http1_and_http2_and_sends_an_error_to_plain_http_clients() {
        let (dir, stop) = (TempDir::new().unwrap(), CancellationToken::new());
        let files = files(&dir);
        let own = renew(&files);
        let at = served(Https::open(files).unwrap(), stop.clone()).await;

        let answer = ask(connect(at, &own, b"http/1.1").await.unwrap()).await;
        assert!(answer.starts_with("HTTP/1.1 200") && answer.ends_with("HTTP/1.1"), "{answer}");

        let stream = TokioIo::new(connect(at, &own, HTTP2).await.unwrap());
        let (mut sender, connection) =
            http2::handshake(TokioExecutor::new(), stream).await.unwrap();
        tokio::spawn(connection);
        let request = Request::get("https://localhost/").body(String::new()).unwrap();
        let answer = sender.send_request(request).await.unwrap();
        assert_eq!((answer.status(), answer.version()), (StatusCode::OK, Version::HTTP_2));

        let plain = ask(TcpStream::connect(at).await.unwrap()).await;
        assert!(
            plain.starts_with("HTTP/1.1 400") && plain.ends_with("https:// address"),
            "{plain}"
        );
        stop.cancel();
    }

    #[tokio::test]
    async fn reload_uses_valid_new_certificate_and_keeps_old_one_if_files_are_invalid() {
        let (dir, stop) = (TempDir::new().unwrap(), CancellationToken::new());
        let files = files(&dir);
        let first = renew(&files);
        let https = Https::open(files.clone()).unwrap();
        let at = served(https.clone(), stop.clone()).await;
        assert!(!https.read_again().unwrap(), "nothing has changed");

        fs::write(&files.key, KeyPair::generate().unwrap().serialize_pem()).unwrap();
        assert!(matches!(https.read_again(), Err(CertificateError::Unusable(_))));
        fs::write(&files.key, "no key").unwrap();
        assert!(matches!(https.read_again(), Err(CertificateError::NoKey)));
        assert!(connect(at, &first, HTTP2).await.is_ok(), "the old one stays");

        let second = renew(&files);
        assert!(https.read_again().unwrap());
        assert!(connect(at, &second, HTTP2).await.is_ok());
        assert!(connect(at, &first, HTTP2).await.is_err(), "the old one is not shown any more");
        stop.cancel();
    }
}
