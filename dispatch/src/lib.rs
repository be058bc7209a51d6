//! Assigns deliveries to couriers. The input is a snapshot of the city, and the output is a list of
//! offers with their reasons.
//!
//! A courier should arrive when the food is ready. So each offer is sent just early enough for
//! that, to the courier who can deliver soonest. Each delivery is offered to one courier at a time.
//! If an offer is declined or expires, the next snapshot contains the delivery again.
//!
//! Plans are not stored. Only offers and answers are facts. They are in the log, which validates
//! every offer again. So two planners on nodes that both believe to be the leader do no harm, and a
//! new leader has nothing to recover.
//!
//! [`plan`] assigns each delivery to one courier. [`planner`] plans routes for all couriers
//! together, and [`fleet`] connects it to the records and commands of a city. [`simulation`] plays
//! whole days through them.
//!
//! The crate is deterministic: it uses no clock, no randomness, no floating point and no hash
//! order. The same snapshot gives the same plan on every machine, whatever the order of its lists.
#![cfg_attr(not(test), deny(clippy::float_arithmetic))]

mod distance;
pub mod fleet;
mod plan;
pub mod planner;
pub mod simulation;
mod snapshot;

pub use distance::metres_between;
pub use plan::{
    Candidate, CandidateVerdict, Intent, MAX_EXPLAINED, Offer, OfferPlan, WaitReason,
    WaitingDelivery, plan,
};
pub use snapshot::{Courier, DeliveryJob, JobState, Snapshot, Weights};

#[cfg(test)]
mod tests;
