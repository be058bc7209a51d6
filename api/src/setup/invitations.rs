//! Invitations with which further servers join the city.

use crate::wire::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Invitations for new servers, and what these servers need.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ServerInvitations {
    /// Reason why this node cannot invite servers. Null if it can.
    #[schema(example = "this node's file does not allow it")]
    pub refusal: Option<String>,
    /// True while the city has one node, whose address an invitation may change.
    pub single: bool,
    /// Address at which other servers probably reach this one. Null if it knows none.
    #[schema(example = "10.0.0.1")]
    pub address: Option<String>,
    /// TCP port that must be open between the servers.
    #[schema(example = 9_080)]
    pub port: u16,
    /// Name for which the city orders its certificate. Node 2 gets one for `node2.` and this name.
    /// Null if the city orders none.
    #[schema(example = "food.example.net")]
    pub domain: Option<String>,
    /// Folders of the backup and of cold storage. All servers must share them.
    #[schema(example = json!(["/srv/fd/backup"]))]
    pub folders: Vec<String>,
    /// Invitations that are neither used nor expired.
    pub open: Vec<ServerInvitation>,
    /// Ids of the nodes that have joined and have no vote yet.
    pub waiting: Vec<u64>,
}

/// Invitation for one server.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ServerInvitation {
    /// Number of the invitation, which is not the id of its node.
    pub id: u64,
    /// Time until which it can be used.
    pub expires_at: Time,
    /// Command for the new server, which gives it all keys of the city. Only in the answer that
    /// creates the invitation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "fdnode serve marisol --join fd1_q7Zk")]
    pub line: Option<String>,
}

/// Request for an invitation.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InviteServerRequest {
    /// IP address or host name at which new servers reach the city's single node; the suggested one
    /// if absent. Another address than before ends the open invitations.
    #[schema(example = "10.0.0.1")]
    pub address: Option<String>,
    /// Seconds for which the invitation can be used, at most a day; an hour if absent.
    #[schema(example = 3_600)]
    pub valid_s: Option<u32>,
}
