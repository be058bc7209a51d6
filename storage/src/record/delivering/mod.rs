//! Records of couriers, deliveries and trails.

pub(crate) mod courier;
pub(crate) mod delivery;
mod trail;
mod working;
