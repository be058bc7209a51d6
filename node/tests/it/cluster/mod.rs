//! Tests of nodes: starts, probes, upgrades, backups and restores.

mod alerts;
pub(crate) mod backup;
mod backup_histories;
mod backup_lives;
mod backup_losses;
pub(crate) mod buckets;
mod distance;
mod files;
mod first_start;
mod key_check;
mod levels;
mod lost_keys;
mod probes;
mod restart;
pub(crate) mod restores;
mod secrets;
mod settings;
mod standby;
mod troubles;
mod undone;
