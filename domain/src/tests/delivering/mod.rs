//! Tests of offers, deliveries and tracking.

mod deliveries;
mod dispatch;
mod proofs;
mod second_attempts;
mod tracking;
mod working;
