//! Connections to the other nodes. `network.rs` is the client, and `server.rs` the server.

pub(crate) mod datagrams;
pub(crate) mod heartbeats;
pub(crate) mod hello;
pub(crate) mod leader_loss;
pub(crate) mod network;
pub(crate) mod newcomers;
pub(crate) mod peer_monitor;
pub(crate) mod questions;
pub(crate) mod round_trips;
pub(crate) mod server;
pub(crate) mod transport;
