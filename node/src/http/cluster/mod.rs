//! Routes about the nodes of the city: health, members, hashes, levels and backups.

mod backups;
mod cold;
pub(crate) mod hashes;
mod health;
pub(crate) mod invited;
mod levels;
mod lost_keys;
pub(crate) mod members;
pub(super) mod routes;
mod time;
pub(crate) mod warnings;
