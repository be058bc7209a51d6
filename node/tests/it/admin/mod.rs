//! Tests of the operators' work.

mod audit_search;
mod decisions;
mod desk;
mod moderation;
mod quality;
mod rights;
