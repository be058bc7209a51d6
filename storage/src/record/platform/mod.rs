//! Records of the city, its terms, company and certificates, and of cold storage.

mod certificates;
mod city;
pub(crate) mod cold;
mod company;
mod language;
mod map;
mod setup;
mod terms;
