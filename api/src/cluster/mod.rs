//! State of the backup and of cold storage.

pub mod backups;
pub mod cold;
