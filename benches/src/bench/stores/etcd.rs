//! Three members of etcd on this machine, with etcd's default settings for durability.

use std::net::SocketAddr;
use std::path::Path;

use anyhow::{Context, Result};

use crate::bench::peer::{PeerProcesses, free_addresses};
use crate::bench::stores::etcd_client::EtcdConnection;
use crate::cluster::NODES;
use crate::http::{Connection, HttpRequest};

/// Limit of the size of etcd's database, in bytes. A long measurement would reach the default of
/// 2 GiB, after which etcd rejects puts.
const QUOTA_BYTES: u64 = 8 << 30;

/// Running cluster of etcd.
#[derive(Debug)]
pub(super) struct Etcd {
    pub(super) processes: PeerProcesses,
    /// Address of each member for clients.
    pub(super) addresses: Vec<SocketAddr>,
    /// Version that the members report.
    pub(super) version: String,
}

impl Etcd {
    /// Starts the members with their data inside `data`, and waits until each accepts a put.
    pub(super) async fn start(program: &Path, data: Option<&Path>) -> Result<Self> {
        let mut processes = PeerProcesses::new(program.to_owned(), data)?;
        let mut addresses = free_addresses(2 * NODES)?;
        let peers = addresses.split_off(NODES);
        let members = peers.iter().enumerate().map(|(n, peer)| format!("member{n}=http://{peer}"));
        let members = members.collect::<Vec<_>>().join(",");
        for (number, (client, peer)) in addresses.iter().zip(&peers).enumerate() {
            let folder = processes.folder().join(format!("member{number}"));
            processes.start(vec![
                format!("--name=member{number}"),
                format!("--data-dir={}", folder.display()),
                format!("--listen-client-urls=http://{client}"),
                format!("--advertise-client-urls=http://{client}"),
                format!("--listen-peer-urls=http://{peer}"),
                format!("--initial-advertise-peer-urls=http://{peer}"),
                format!("--initial-cluster={members}"),
                format!("--quota-backend-bytes={QUOTA_BYTES}"),
                // Without these two, etcd spends time on a warning for each slow request.
                "--logger=zap".to_owned(),
                "--log-level=error".to_owned(),
            ])?;
        }
        for address in addresses.iter().copied() {
            let put = async || EtcdConnection::open(address).await?.put([0; 16], b"up").await;
            processes.wait_for(put).await?;
        }
        let answer = Connection::new(addresses[0]).send(&HttpRequest::get("/version")).await?;
        let version = answer.json()["etcdserver"].as_str().map(str::to_owned);
        Ok(Self { processes, addresses, version: version.context("etcd names no version")? })
    }
}
