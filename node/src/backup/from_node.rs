//! Continues a city from the data folder of one stopped node, such as a standby.

use super::from_snapshot::KEYS;
use super::key_census::KeyCensus;
use super::restore::{check_complete, commands, keys_in};
use crate::{growing, settings};
use anyhow::{Context, bail, ensure};
use cluster_config::{Config, KeySource};
use domain::time::Timestamp;
use raft::{Member, RestoredCity, StoppedNode};
use std::path::Path;

const WITH_OTHERS: &str = "Now empty the data folders of all other nodes (keep `vault`), set \
    cluster.bootstrap = false there, and start all nodes.\n";
const ALONE: &str = "This node is now the only one of the city. Keep the old nodes stopped, and \
    change the key of the payment gateway in case they return. Start this node, and add two more \
    soon with `fdctl node add`.\n";
const CLOSED: &str = "It is closed: check the city, then run `fdctl city open`.\n";

/// Makes `dir` the start of a new, closed incarnation of its city. Returns the result and the next
/// steps, in words.
///
/// # Errors
/// If the folder is in use or contains no city, or the configuration does not fit it.
pub(crate) async fn from_node(
    dir: &Path,
    config: Option<&Config>,
    city_key: Option<KeySource>,
) -> anyhow::Result<String> {
    let shown = dir.display();
    ensure!(
        dir.join("node.id").is_file(),
        "{shown} is not the data folder of a node: name the folder of node.data_dir, which has \
         the file node.id. For `fdnode serve DIR`, that is DIR/data/node1"
    );
    check_complete(dir)?;
    let city_key = city_key.or_else(|| config.map(|it| it.secrets.city_key.clone()));
    let node = StoppedNode::open(open(dir, city_key.or_else(|| city_key_beside(dir)))?).await?;
    let new = new_members(&node, config)?;
    let voters = if new.is_empty() { node.voters.clone() } else { new };
    ensure!(
        voters.iter().any(|member| member.id == node.node_id),
        "node {} would not be a member of the restored city. It was removed, or has not received \
         all data. Use another folder, or a --config whose cluster.members lists this node",
        node.node_id
    );
    let next = if voters.len() == 1 { ALONE } else { WITH_OTHERS };
    let keys = config.map_or_else(|| dir.join(KEYS), |it| settings::vault_file_in(it, dir));
    let (incarnation, notes) = Box::pin(close(node, voters, &keys)).await?;
    Ok(format!("{shown} begins incarnation {incarnation} of its city.\n{notes}{next}{CLOSED}"))
}

fn open(dir: &Path, city_key: Option<KeySource>) -> anyhow::Result<storage::Writer> {
    let key = city_key.as_ref().map_or(Ok(storage::Key::UNKNOWN), settings::storage_key)?;
    let shown = dir.display();
    match storage::open(dir, &storage::Settings::with_key(key)) {
        Ok((writer, _reader)) => Ok(writer),
        Err(storage::Error::WrongKey) => bail!(
            "{shown} is encrypted, and the key of its city was not found. Nothing was changed. Add \
             --city-key with the file that secrets.city_key names in the node's configuration"
        ),
        Err(error) => Err(error)
            .with_context(|| format!("{shown} cannot be opened: stop the fdnode that uses it")),
    }
}

/// Finds `secrets.city_key` in the folder of a city that contains this data folder, as `fdnode
/// serve` and `fdctl config init` lay it out.
fn city_key_beside(dir: &Path) -> Option<KeySource> {
    let dir = dir.canonicalize().ok()?;
    let files = cluster_config::folder::node_files(dir.parent()?.parent()?).ok()?;
    let config = files.into_values().find_map(|file| Config::load(&file).ok())?;
    Some(config.secrets.city_key)
}

/// Returns the members that replace the stored ones. Empty if those stay.
fn new_members(node: &StoppedNode, config: Option<&Config>) -> anyhow::Result<Vec<Member>> {
    let Some(config) = config else { return Ok(Vec::from_iter(node.standby.clone())) };
    let (own, slug) = (&config.node, &config.city.slug);
    let listed = settings::members(config);
    ensure!(
        *slug == node.city_id && (own.id == node.node_id || !listed.is_empty()),
        "the folder belongs to node {} of {}, but the configuration to node {} of {slug}",
        node.node_id,
        node.city_id,
        own.id
    );
    // Such a node writes the list itself, with lost voters and with standbys.
    let is_own_list = growing::is_allowed(config) && own.id == node.node_id;
    let is_alone = node.standby.is_some() || node.voters.iter().all(|it| it.id == node.node_id);
    let ignores_list = is_own_list && is_alone;
    if !listed.is_empty() && !ignores_list {
        return Ok(listed);
    }
    ensure!(node.standby.is_some() || node.voters.len() == 1, "cluster.members is empty");
    let (raft_addr, http_addr) = (own.raft_advertise.clone(), own.http_advertise.clone());
    Ok(vec![Member { id: own.id, raft_addr, http_addr }])
}

/// Restores the city as a closed one. Returns its incarnation, and lines about its data.
async fn close(
    node: StoppedNode,
    members: Vec<Member>,
    key_file: &Path,
) -> anyhow::Result<(u64, String)> {
    let people = keys_in(&[key_file])?;
    let (city_id, node_id) = (node.city_id.clone(), node.node_id);
    let (incarnation, replay) = node.replay().await?;
    let (index, at) = (replay.applied(), Timestamp(replay.at_ms()?));
    let census = KeyCensus::of(&replay, &people)?;
    let commands = commands(&replay, index, &census.destroyed)?;
    let city =
        RestoredCity { city_id, node_id, incarnation, newest_index: index, members, commands };
    replay.found(city).await?;
    let mut notes = format!("Its last change is entry {index}, at {at}. Later ones are lost.\n");
    if !census.missing.is_empty() {
        notes += &format!(
            "People whose key is not in {}: {}. If `fdctl doctor` still counts them when the city \
             runs, use `fdctl account replace-lost-keys`.\n",
            key_file.display(),
            census.missing.len()
        );
    }
    Ok((incarnation, notes))
}
