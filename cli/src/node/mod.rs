//! `fdctl node`: manages the nodes of the city.

mod hash;
mod invite;
pub(crate) mod layout;
mod remove;
mod snapshot;

use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{or_dash, table};
use api::admin::{AddNodeRequest, ClusterStatus, TransferRequest};
use api::setup::invitations::InviteServerRequest;

/// Manage the city's nodes
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List nodes with their addresses
    List,
    /// Print the line with which one more server joins the city
    Invite {
        /// IP address or host name at which other servers reach the city's single node; detected
        /// if omitted
        #[arg(long)]
        address: Option<String>,
        /// Minutes for which the line works; 60 if omitted
        #[arg(long, value_parser = clap::value_parser!(u32).range(1..=1_440))]
        minutes: Option<u32>,
    },
    /// List the invitations that no server has used yet
    Invitations,
    /// End an invitation, so that its line no longer works
    Uninvite {
        /// Number of the invitation, such as 2
        id: u64,
    },
    /// Add a running node without data to the city; returns when it has all data
    Add {
        /// Id of the node; it must never have been used in this city
        #[arg(long, value_parser = clap::value_parser!(u64).range(1..))]
        id: u64,
        /// Address at which other nodes reach the node, as HOST:PORT
        #[arg(long)]
        raft_addr: String,
        /// Address at which apps reach the node, as HOST:PORT
        #[arg(long)]
        http_addr: String,
        /// Give the node a copy of all data, but no vote and no requests, so that it can take over
        /// if the region of the others is lost
        #[arg(long)]
        standby: bool,
    },
    /// Give a running standby a vote
    Promote {
        /// Id of the node, such as 4
        id: u64,
    },
    /// Remove a node from the city; its id cannot be used again
    Remove {
        /// Id of the node, such as 2
        id: u64,
        /// Confirm that the city continues with a single node, without a copy of its data
        #[arg(long)]
        yes: bool,
    },
    /// Take a snapshot on a node now, for a backup or before an upgrade
    Snapshot {
        /// Id of the node, such as 2; needed if --url lists several nodes or is a directory
        id: Option<u64>,
    },
    /// Check that all nodes have the same data, by comparing a hash of each
    Hash,
    /// Make another node the leader, without losing requests
    TransferLeader {
        /// Id of the new leader; the most up-to-date node if omitted
        #[arg(long)]
        to: Option<u64>,
    },
}

/// Runs a command of `fdctl node`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match command {
        Command::List => return list(&city, global).await,
        Command::Hash => return hash::hash(&city, global).await,
        Command::Invite { address, minutes } => {
            let request = InviteServerRequest { address, valid_s: minutes.map(|it| it * 60) };
            invite::invite(&city, global, &request).await?;
        }
        Command::Invitations => invite::list(&city, global).await?,
        Command::Uninvite { id } => {
            city.delete(&format!("{}/{id}", invite::PATH), None::<&()>).await?;
            eprintln!("invitation {id} has ended");
        }
        Command::Add { id, raft_addr, http_addr, standby } => {
            let body = AddNodeRequest { id, raft_addr, http_addr, standby };
            city.post("/v1/admin/cluster/nodes", &body).await?;
            eprintln!("node {id} is a {} of the city", if standby { "standby" } else { "member" });
        }
        Command::Promote { id } => {
            city.post(&format!("/v1/admin/cluster/nodes/{id}/promote"), &()).await?;
            eprintln!("node {id} has a vote. Check the number of voters with `fdctl doctor`");
        }
        Command::Remove { id, yes } => remove::remove(&city, id, yes).await?,
        Command::Snapshot { id } => snapshot::snapshot(&city, global, id).await?,
        Command::TransferLeader { to } => {
            city.post("/v1/admin/cluster/transfer", &TransferRequest { to }).await?;
            eprintln!("leadership was transferred");
        }
    }
    Ok(Exit::Yes)
}

async fn list(city: &CityClient, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let ClusterStatus { members, leader_id, .. } = city.cluster().await?;
    global.output().value(&members, || {
        let rows = members.iter().map(|member| {
            let votes = if member.voter { "yes" } else { "no" };
            let leads = if leader_id == Some(member.id) { "yes" } else { "no" };
            [
                member.id.to_string(),
                member.http_addr.clone(),
                member.raft_addr.clone(),
                votes.to_owned(),
                leads.to_owned(),
                or_dash(member.lag),
            ]
        });
        let nodes = table(["node", "http", "raft", "votes", "leads", "lag"], rows);
        nodes + &layout::distances(&members)
    })?;
    Ok(Exit::Yes)
}
