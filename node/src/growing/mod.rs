//! Lets a city grow by invitations (docs/adr/0035-joining.md).
//!
//! An operator gets a token. With it a new machine (`serve/join.rs`) calls `admitting`, which
//! makes it a member without a vote and gives it the city's files. It promotes such members
//! together. The members in the log are the only list: files, URLs and certificates follow them.

pub(crate) mod addresses;
pub(crate) mod messages;
pub(crate) mod token;

use cluster_config::folder::change_node_file;
use cluster_config::{Config, Member};
use futures_util::StreamExt;
use node_process::node_names::NodeNames;
use raft::CityHandle;
use std::path::Path;

/// Returns true if the node's file allows invitations, which hand out the city's keys.
pub(crate) fn is_allowed(config: &Config) -> bool {
    config.setup.download_keys
}

/// Returns the host names that members get by joining.
pub(crate) fn node_names(config: &Config, city: &CityHandle) -> NodeNames {
    let domain = addresses::domain_of(config).filter(|_| is_allowed(config));
    NodeNames { domain, city: city.clone() }
}

/// Keeps `cluster.members` and the node's own addresses in its file as the city has them, if the
/// file allows invitations. Never ends, so that it can run as long as the node.
pub async fn keep_file_current<T>(file: &Path, config: &Config, city: &CityHandle) -> T {
    let (mut changes, mut saved) = (city.member_changes(), config.node.raft_advertise.clone());
    let mut seen_http = None;
    while is_allowed(config) && changes.next().await.is_some() {
        let mut members: Vec<Member> = city.members().iter().map(|(it, _)| listed(it)).collect();
        // A new node first replays the members from before its time.
        let Some(own) = members.iter().find(|it| it.id == config.node.id).cloned() else {
            continue;
        };
        let has_moved = own.raft != saved;
        // Otherwise the file wins, since `--port` and `--domain` change only the file.
        let is_renamed = seen_http.replace(own.http.clone()).is_some_and(|it| it != own.http);
        let listen = addresses::listener(config.node.raft_listen, &own.raft);
        if has_moved && let Err(error) = city.listen_at(listen).await {
            tracing::error!(%error, "cannot listen on {listen}");
        }
        let changed = change_node_file(file, |stored| {
            if has_moved {
                (stored.node.raft_listen, stored.node.raft_advertise) = (listen, own.raft.clone());
            }
            if is_renamed {
                stored.node.http_advertise.clone_from(&own.http);
            }
            for entry in members.iter_mut().filter(|it| it.id == own.id) {
                entry.http.clone_from(&stored.node.http_advertise);
            }
            stored.cluster.members = members;
        });
        match changed.map_err(anyhow::Error::from) {
            Ok(()) if has_moved => {
                city.forget_former_addresses();
                saved = own.raft;
            }
            Ok(()) => {}
            Err(error) => tracing::warn!("update cluster.members by hand: {error:#}"),
        }
    }
    std::future::pending().await
}

pub(crate) fn listed(member: &raft::Member) -> Member {
    Member { id: member.id, raft: member.raft_addr.clone(), http: member.http_addr.clone() }
}
