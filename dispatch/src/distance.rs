//! Distances in metres, the same as in the rules of a city.

pub(crate) use domain::position::latitude_units;
pub use domain::position::metres_between;
