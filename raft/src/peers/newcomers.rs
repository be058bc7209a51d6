//! Calls of machines that want to join the city, and have no certificate yet.
//!
//! They use the port for other nodes, but never reach the service between nodes: the first byte of
//! a connection decides where it goes. A call has these steps:
//!
//! 1. The newcomer sends [`GREETING`]. The node sends its name and the authority's certificate.
//! 2. The newcomer compares that certificate with the one it expects, and begins TLS under it.
//! 3. It sends one question and gets one answer. The application defines their content.

use crate::certificate::provider;
use crate::city::CityHandle;
use crate::peers::transport::certificate_name;
use crate::settings::Settings;
use futures_util::future::BoxFuture;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::version::TLS13;
use rustls::{ClientConfig, RootCertStore, ServerConfig};
use std::io::{self, ErrorKind};
use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::{mpsc, oneshot};
use tokio::time::timeout;
use tokio_rustls::{TlsAcceptor, TlsConnector, server};

/// First bytes from a newcomer. Neither TLS nor HTTP/2 begins with this letter.
pub(crate) const GREETING: [u8; 8] = *b"fd-join\n";
/// Timeout for all steps before the answer.
pub(crate) const OPEN_WITHIN: Duration = Duration::from_secs(10);
/// Timeout for the answer.
const ANSWER_WITHIN: Duration = Duration::from_secs(60);
/// Largest message from a side that has not proved who it is.
const STRANGER_BYTES: u32 = 16 << 10;
/// Largest answer, which contains the city's boundary.
const ANSWER_BYTES: u32 = 32 << 20;
/// Maximum number of connections that wait for the application. Further ones are closed.
const WAITING: usize = 16;

/// New address of the listener, and a channel for the result.
pub(crate) type PortMove = (SocketAddr, oneshot::Sender<io::Result<()>>);

/// Controls the listener for other nodes while it runs.
#[derive(Clone, Debug, Default)]
pub(crate) struct PeerPort {
    /// Queue for the connections of newcomers. Unset until the application asks for them.
    pub(crate) newcomers: Arc<OnceLock<mpsc::Sender<TcpStream>>>,
    /// Requests to listen elsewhere. Unset in a simulation.
    pub(crate) moves: Arc<OnceLock<mpsc::Sender<PortMove>>>,
}

/// Question of a newcomer. Anybody can have sent it.
pub struct NewcomerCall {
    /// Address from which the newcomer calls.
    pub from: IpAddr,
    /// Content of the question, in the application's encoding.
    pub question: Vec<u8>,
    stream: server::TlsStream<TcpStream>,
}

impl std::fmt::Debug for NewcomerCall {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "NewcomerCall({})", self.from)
    }
}

impl NewcomerCall {
    /// Sends the answer and closes the connection.
    ///
    /// # Errors
    /// The newcomer does not read it.
    pub async fn answer(mut self, answer: &[u8]) -> io::Result<()> {
        timeout(ANSWER_WITHIN, send(&mut self.stream, answer)).await??;
        timeout(OPEN_WITHIN, self.stream.shutdown()).await?
    }
}

impl CityHandle {
    /// Moves the listener for other nodes. Open connections stay.
    ///
    /// # Errors
    /// The node cannot listen there, and stays where it was.
    pub async fn listen_at(&self, addr: SocketAddr) -> io::Result<()> {
        let (done, result) = oneshot::channel();
        let moves = self.node.port.moves.get().ok_or(ErrorKind::Unsupported)?;
        moves.send((addr, done)).await.map_err(|_| ErrorKind::NotConnected)?;
        result.await.map_err(io::Error::other)?
    }

    /// Begins to accept connections of newcomers, for [`Self::hear_newcomer`]. Call it once.
    pub fn newcomers(&self) -> mpsc::Receiver<TcpStream> {
        let (sender, receiver) = mpsc::channel(WAITING);
        self.node.port.newcomers.get_or_init(|| sender);
        receiver
    }

    /// Proves to a newcomer that this node belongs to the city, and reads its question.
    ///
    /// # Errors
    /// The caller does not follow the steps in time, or this node has no certificate.
    pub fn hear_newcomer(&self, stream: TcpStream) -> BoxFuture<'_, io::Result<NewcomerCall>> {
        Box::pin(async { timeout(OPEN_WITHIN, accept(&self.node.settings, stream)).await? })
    }
}

async fn accept(settings: &Settings, mut stream: TcpStream) -> io::Result<NewcomerCall> {
    let tls = settings.tls.as_ref().ok_or(ErrorKind::Unsupported)?;
    let from = stream.peer_addr()?.ip().to_canonical();
    if stream.read_u64().await?.to_be_bytes() != GREETING {
        return Err(ErrorKind::InvalidData.into());
    }
    send(&mut stream, certificate_name(&settings.city_id, settings.node_id).as_bytes()).await?;
    send(&mut stream, &authority_der(&tls.ca)?).await?;
    let chain = CertificateDer::pem_slice_iter(&tls.certificate).flatten().collect();
    let key = PrivateKeyDer::from_pem_slice(&tls.key).map_err(io::Error::other)?;
    let config = ServerConfig::builder_with_provider(provider())
        .with_protocol_versions(&[&TLS13])
        .and_then(|config| config.with_no_client_auth().with_single_cert(chain, key))
        .map_err(io::Error::other)?;
    let mut stream = TlsAcceptor::from(Arc::new(config)).accept(stream).await?;
    let question = receive(&mut stream, STRANGER_BYTES).await?;
    Ok(NewcomerCall { from, question, stream })
}

/// Decodes the authority's certificate to the bytes that a newcomer compares.
///
/// # Errors
/// The text contains no certificate.
pub fn authority_der(pem: &[u8]) -> io::Result<Vec<u8>> {
    Ok(CertificateDer::from_pem_slice(pem).map_err(io::Error::other)?.to_vec())
}

/// Asks the node at `address` as a newcomer. The question is sent only after the node has proved
/// that an authority which `is_expected` has signed its certificate. `None` if it has another one.
///
/// # Errors
/// The node does not answer, or fails the proof.
pub fn ask_as_newcomer<'a>(
    address: &'a str,
    is_expected: &'a (dyn Fn(&[u8]) -> bool + Sync),
    question: &'a [u8],
) -> BoxFuture<'a, io::Result<Option<Vec<u8>>>> {
    let opening = async move {
        let mut stream = TcpStream::connect(address).await?;
        stream.write_all(&GREETING).await?;
        let name = receive(&mut stream, STRANGER_BYTES).await?;
        let name = ServerName::try_from(name.as_slice()).map_err(io::Error::other)?.to_owned();
        let authority = receive(&mut stream, STRANGER_BYTES).await?;
        // The authority may also have signed a certificate for HTTPS.
        if !is_expected(&authority) || name.to_str().rsplit('.').next() != Some("fd") {
            return Ok(None);
        }
        let mut roots = RootCertStore::empty();
        roots.add(authority.into()).map_err(io::Error::other)?;
        let config = ClientConfig::builder_with_provider(provider())
            .with_protocol_versions(&[&TLS13])
            .map_err(io::Error::other)?
            .with_root_certificates(roots)
            .with_no_client_auth();
        TlsConnector::from(Arc::new(config)).connect(name, stream).await.map(Some)
    };
    Box::pin(async move {
        let Some(mut stream) = timeout(OPEN_WITHIN, opening).await?? else { return Ok(None) };
        send(&mut stream, question).await?;
        timeout(ANSWER_WITHIN, receive(&mut stream, ANSWER_BYTES)).await?.map(Some)
    })
}

async fn send(stream: &mut (impl AsyncWrite + Unpin), message: &[u8]) -> io::Result<()> {
    let length = u32::try_from(message.len()).map_err(io::Error::other)?;
    stream.write_all(&[&length.to_be_bytes()[..], message].concat()).await?;
    stream.flush().await
}

async fn receive(stream: &mut (impl AsyncRead + Unpin), most: u32) -> io::Result<Vec<u8>> {
    let length = stream.read_u32().await?;
    if length > most {
        return Err(io::Error::new(ErrorKind::InvalidData, "another program answers there"));
    }
    let mut message = vec![0; length as usize];
    stream.read_exact(&mut message).await?;
    Ok(message)
}
