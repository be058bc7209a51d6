//! Snapshots, the comparison of replicas, repairs and restores.

pub(crate) mod backup_source;
pub(crate) mod checkpoint;
mod cleanup;
pub(crate) mod compare;
pub(crate) mod damage;
pub(crate) mod repair;
pub(crate) mod replay;
pub(crate) mod restoring;
pub(crate) mod salvage;
pub(crate) mod snapshot;
mod snapshot_turns;
pub(crate) mod transfer;
