//! Connections between the nodes of a city: HTTP/2 with mutual TLS, one per purpose.
//!
//! The city's CA signs a certificate for each member. Its DNS name, `node-<id>.<city>.fd`,
//! identifies the member. The caller checks it while connecting. The server compares it with the
//! sender of every request.

use crate::settings::{MESSAGE_BYTES, Settings, Tls};
use crate::wire::proto::raft_peer_client::RaftPeerClient;
use crate::world;
use rustls::client::verify_server_name;
use rustls::pki_types::{CertificateDer, ServerName};
use rustls::server::ParsedCertificate;
use std::error::Error;
use std::io::{self, ErrorKind};
use std::task::{Context, Poll};
use std::time::Duration;
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::{BoxFuture, Service, http};
use tonic::transport::{
    Certificate, Channel, ClientTlsConfig, Endpoint, Identity, Server, ServerTlsConfig,
};

const STREAM_WINDOW: u32 = 4 << 20;
const CONNECTION_WINDOW: u32 = 16 << 20;
const PING_EVERY: Duration = Duration::from_secs(1);
const PING_TIMEOUT: Duration = Duration::from_secs(2);
/// Time for the name lookup, and for the round trips of TCP and TLS to another region.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(1);
const NOT_SENT: &str = "fd-not-sent";
const REFUSED: &str = "fd-refused";

/// A client of one peer over one connection.
pub(crate) type Client = RaftPeerClient<PeerChannel>;

/// The four connections to one peer, so that a long append or a snapshot delays no heartbeat. Each
/// connects on first use, as openraft requires.
#[derive(Clone, Debug)]
pub(crate) struct Links {
    /// Connection for appends from the leader, and proposals to the leader.
    pub(crate) bulk: Client,
    /// Connection for small and urgent messages: heartbeats, votes, reads and transfers of
    /// leadership.
    pub(crate) urgent: Client,
    /// Connection for snapshots.
    pub(crate) snapshot: Client,
    /// Connection for datagrams, which may come in bursts.
    pub(crate) soft: Client,
}

impl Links {
    /// Prepares the connections to a peer.
    ///
    /// # Errors
    /// The address is invalid, or the certificates cannot be used.
    pub(crate) fn new(
        city_id: &str,
        id: u64,
        addr: &str,
        tls: Option<&Tls>,
    ) -> Result<Self, tonic::transport::Error> {
        let line = || Ok(client(channel(city_id, id, addr, tls)?));
        Ok(Self { bulk: line()?, urgent: line()?, snapshot: line()?, soft: line()? })
    }
}

/// Returns the DNS name in the certificate of a node.
pub(crate) fn certificate_name(city_id: &str, id: u64) -> String {
    format!("node-{id}.{city_id}.fd")
}

/// Whether a certificate belongs to this node of this city.
pub(crate) fn is_certificate_of(der: &CertificateDer<'_>, city_id: &str, id: u64) -> bool {
    let Ok(name) = ServerName::try_from(certificate_name(city_id, id)) else { return false };
    ParsedCertificate::try_from(der).is_ok_and(|cert| verify_server_name(&cert, &name).is_ok())
}

/// Creates a server that accepts only certificates of the city's CA.
///
/// # Errors
/// The certificates cannot be used.
pub(crate) fn server(settings: &Settings) -> Result<Server, tonic::transport::Error> {
    let server = Server::builder()
        .initial_stream_window_size(STREAM_WINDOW)
        .initial_connection_window_size(CONNECTION_WINDOW)
        .http2_keepalive_interval(Some(PING_EVERY))
        .http2_keepalive_timeout(Some(PING_TIMEOUT));
    let Some(tls) = &settings.tls else { return Ok(server) };
    let tls = ServerTlsConfig::new()
        .identity(Identity::from_pem(&tls.certificate, &tls.key))
        .client_ca_root(Certificate::from_pem(&tls.ca));
    server.tls_config(tls)
}

fn channel(
    city_id: &str,
    id: u64,
    addr: &str,
    tls: Option<&Tls>,
) -> Result<Channel, tonic::transport::Error> {
    let scheme = if tls.is_some() { "https" } else { "http" };
    let mut endpoint = Endpoint::from_shared(format!("{scheme}://{addr}"))?
        .connect_timeout(CONNECT_TIMEOUT)
        .tcp_nodelay(true)
        .http2_keep_alive_interval(PING_EVERY)
        .keep_alive_timeout(PING_TIMEOUT)
        .keep_alive_while_idle(true)
        .initial_stream_window_size(STREAM_WINDOW)
        .initial_connection_window_size(CONNECTION_WINDOW);
    if let Some(tls) = tls {
        endpoint = endpoint.tls_config(
            ClientTlsConfig::new()
                .domain_name(certificate_name(city_id, id))
                .ca_certificate(Certificate::from_pem(&tls.ca))
                .identity(Identity::from_pem(&tls.certificate, &tls.key)),
        )?;
    }
    Ok(world::connect(&endpoint))
}

fn client(channel: Channel) -> Client {
    RaftPeerClient::new(PeerChannel(channel))
        .max_decoding_message_size(MESSAGE_BYTES)
        .max_encoding_message_size(MESSAGE_BYTES)
}

/// A channel that distinguishes a missing connection from all other errors. For a proposal, this is
/// the difference between "did not happen" and "may have happened". tonic's status does not contain
/// it.
#[derive(Clone, Debug)]
pub(crate) struct PeerChannel(Channel);

impl Service<http::Request<Body>> for PeerChannel {
    type Response = http::Response<Body>;
    type Error = Box<dyn Error + Send + Sync>;
    type Future = BoxFuture<Self::Response, Self::Error>;

    fn poll_ready(&mut self, cx: &mut Context<'_>) -> Poll<Result<(), Self::Error>> {
        self.0.poll_ready(cx).map_err(Into::into)
    }

    fn call(&mut self, request: http::Request<Body>) -> Self::Future {
        let call = self.0.call(request);
        Box::pin(async move { call.await.map_err(classify) })
    }
}

fn classify(error: tonic::transport::Error) -> Box<dyn Error + Send + Sync> {
    let causes = || std::iter::successors(Some::<&(dyn Error + 'static)>(&error), |&e| e.source());
    let Some(failed) = causes().find(|e| e.is::<tonic::ConnectError>()) else {
        return error.into();
    };
    let mut status = Status::unavailable(failed.to_string());
    status.metadata_mut().insert(NOT_SENT, 1.into());
    let mut of_the_system = causes().filter_map(|e| e.downcast_ref::<io::Error>());
    if of_the_system.any(|e| e.kind() == ErrorKind::ConnectionRefused) {
        status.metadata_mut().insert(REFUSED, 1.into());
    }
    status.into()
}

/// Returns true if the peer's machine has refused the connection, since nothing listens there.
pub(crate) fn was_refused(status: &Status) -> bool {
    status.metadata().contains_key(REFUSED)
}

/// Whether the request was never sent.
pub(crate) fn was_not_sent(status: &Status) -> bool {
    status.metadata().contains_key(NOT_SENT)
}

pub(crate) async fn until_its_end(
    serving: impl Future<Output = Result<(), tonic::transport::Error>>,
) {
    if let Err(error) = serving.await {
        tracing::error!(%error, "the server for the other nodes has ended");
    }
}
