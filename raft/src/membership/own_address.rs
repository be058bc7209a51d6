//! Checks before the start that this node runs at the address that the city has stored for it.
//!
//! The addresses in the log belong to the city that wrote it. If a copy of a data folder is started
//! elsewhere, it would otherwise call the nodes of that city and change its data.

use crate::error::StartError;
use crate::log_store::LogStore;
use crate::membership::identity::Folder;
use crate::peers::hello;
use crate::peers::transport::Links;
use crate::settings::Settings;
use crate::state_machine::StateMachine;
use crate::types::CityNode;
use crate::wire::proto;
use openraft::StorageHelper;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::{self, Write};
use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;

/// Timeout for an answer from this node's own address.
const WITHIN: Duration = Duration::from_secs(1);
/// File with the addresses that this node had before, while its configuration may still have one.
const FORMER: &str = "former-addresses";

/// Lets the node start with `address` after the city has stored another one.
pub(super) fn note_former(data_dir: &Path, address: &str) -> io::Result<()> {
    let mut file = File::options().create(true).append(true).open(data_dir.join(FORMER))?;
    writeln!(file, "{address}")?;
    file.sync_all()?;
    File::open(data_dir)?.sync_all()
}

pub(super) fn forget_former(data_dir: &Path) {
    let _usually_missing = fs::remove_file(data_dir.join(FORMER));
}

/// Checks at the start that this node's address is its own. Returns whether the node already
/// belongs to a city.
///
/// # Errors
/// The other nodes use another address for it, or another process answers at its address.
pub(crate) async fn check(
    settings: &Settings,
    folder: &Folder,
    links: Links,
    log: &LogStore,
    machine: &StateMachine,
) -> Result<bool, StartError> {
    let members = members(log, machine).await;
    let members = members.map_err(|source| StartError::Io { doing: "read the members", source })?;
    let former = fs::read_to_string(machine.writer.data_dir().join(FORMER)).unwrap_or_default();
    if !former.lines().any(|address| address == settings.raft_addr) {
        check_address(settings, &members).await?;
    }
    check_alone(settings, links, folder).await?;
    Ok(!members.is_empty())
}

/// Returns the members of the city as stored on this node. Empty on a new node.
pub(crate) async fn members(
    log: &LogStore,
    machine: &StateMachine,
) -> io::Result<BTreeMap<u64, CityNode>> {
    let (mut log, mut machine) = (log.clone(), machine.clone());
    let stored = StorageHelper::new(&mut log, &mut machine).get_membership().await;
    let stored = stored.map_err(io::Error::other)?;
    let nodes = stored.effective().membership().nodes();
    Ok(nodes.map(|(id, node)| (*id, node.clone())).collect())
}

/// Checks that the configured address is the one that the city has stored.
async fn check_address(
    settings: &Settings,
    members: &BTreeMap<u64, CityNode>,
) -> Result<(), StartError> {
    let (id, configured) = (settings.node_id, &settings.raft_addr);
    let Some(known) = members.get(&id).map(|node| &node.raft_addr) else { return Ok(()) };
    if known == configured || lead_to_one_place(known, configured).await {
        return Ok(());
    }
    Err(StartError::Address { id, known: known.clone(), configured: configured.clone() })
}

/// Whether two addresses are the same, such as `localhost:9081` and `127.0.0.1:9081`.
async fn lead_to_one_place(one: &str, other: &str) -> bool {
    let resolve = async |name: &str| -> BTreeSet<SocketAddr> {
        tokio::net::lookup_host(name).await.map(Iterator::collect).unwrap_or_default()
    };
    !resolve(one).await.is_disjoint(&resolve(other).await)
}

/// Checks that no other process answers at this node's address. Called before this process begins
/// to listen.
async fn check_alone(settings: &Settings, links: Links, folder: &Folder) -> Result<(), StartError> {
    let (id, addr) = (settings.node_id, settings.raft_addr.clone());
    let (city_id, founding) = (folder.city(), folder.founding());
    let route =
        proto::Route { city_id, from: id, to: id, process: settings.process, founding, key: 0 };
    let request = proto::HelloRequest { route: Some(route), founders: Vec::new() };
    // Asks twice, since a busy process can miss one request.
    for _ in 0..2 {
        if hello::ask(links.clone(), request.clone(), WITHIN).await.is_some() {
            return Err(StartError::Twice { id, addr });
        }
    }
    Ok(())
}
