//! Tests of the operators' work.

mod audit_search;
mod desk;
mod moderation;
mod quality;
mod rights;
