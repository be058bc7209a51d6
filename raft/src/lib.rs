//! Replicated log of a city, built on openraft, and the gRPC service between its nodes.
//!
//! The rest of a node uses only [`CityHandle`]. No public signature contains a type of openraft or
//! tonic, and openraft's own encoding is never stored or sent. So the library can be replaced
//! (docs/adr/0002-openraft.md). This crate and `storage` exchange only indexes, bytes and paths.
//!
//! Start reading with `state_machine.rs` (applies the log), then `propose.rs` (appends to it),
//! `log_store.rs` and `snapshot.rs` (data on disk), `network.rs` and `server.rs` (client and server
//! of a connection).

mod append;
mod backup_source;
mod callers;
mod certificate;
mod checkpoint;
mod city;
mod clock;
mod compare;
mod condition;
mod damage;
mod datagrams;
mod disk;
mod error;
mod forward;
mod founding;
mod gate;
mod gather;
mod heartbeats;
mod hello;
mod identity;
mod leader_loss;
mod levels;
mod log_store;
mod member;
mod members;
mod network;
mod openraft_config;
#[cfg(test)]
mod openraft_tests;
mod other_city;
mod own_address;
mod peer_monitor;
mod progress;
mod propose;
mod questions;
mod read;
mod repair;
mod replay;
mod restoring;
mod salvage;
mod server;
mod settings;
mod snapshot;
mod snapshot_turns;
mod state_machine;
mod status;
#[cfg(test)]
mod suite;
mod timers;
mod transfer;
mod transport;
mod types;
mod view_requests;
mod wire;
mod world;

pub use backup_source::CommittedEntries;
pub use certificate::CertificateStatus;
pub use city::CityHandle;
pub use clock::ClockStatus;
pub use compare::{Difference, ReplicaStatus, Subject};
pub use datagrams::DATAGRAM_BYTES;
pub use disk::DiskStatus;
pub use error::{MembershipError, ProposeError, ReadError, Refusal, StartError, UnknownCause};
pub use heartbeats::HeartbeatCounts;
pub use hello::{FIRST_LEVEL, Hello};
pub use identity::incarnation_after;
pub use levels::{Levels, MemberLevel, NextLevel};
#[cfg(feature = "simulation")]
pub use log_store::stored_vote;
pub use member::{Leadership, Member};
pub use propose::AppliedProposal;
pub use questions::{PeerQuestion, QUESTION_BYTES};
pub use read::reflected;
pub use replay::{Replay, ReplayLimit, RestoredCity};
pub use restoring::restore;
pub use salvage::copy_newest_snapshot;
pub use settings::*;
pub use status::{MemberStatus, Role, Status};
#[cfg(feature = "simulation")]
pub use wire::{LogEntry, read_entry};
#[cfg(feature = "simulation")]
pub use world::{promise_of, set_seed};
