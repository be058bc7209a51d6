//! Tests of the operators' work.

mod desk;
mod moderation;
mod quality;
mod rights;
