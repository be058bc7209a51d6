//! Lets operators set up the city without editing a file.

pub(super) mod routes;
