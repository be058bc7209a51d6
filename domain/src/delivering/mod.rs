//! Couriers, the deliveries that they are offered and carry, and the facts that follow from their
//! positions.

pub mod courier;
pub mod delivery;
pub mod tracking;
pub mod working;
