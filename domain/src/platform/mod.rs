//! The city as a whole: its founding, terms and restores, its company, and cold storage.

pub mod city;
pub mod cold;
pub mod company;
pub mod language;
pub mod setup;
