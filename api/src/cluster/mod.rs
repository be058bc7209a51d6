//! State of the backup, of the time and of cold storage.

pub mod backups;
pub mod city_time;
pub mod cold;
