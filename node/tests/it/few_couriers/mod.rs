//! Tests dispatch and promised times in a town with few couriers.

mod availability;
mod distances;
mod evenings;
mod large_city;
mod offers;
mod promises;
mod rescue;
mod shifts;
mod sizes;
pub(crate) mod town;
