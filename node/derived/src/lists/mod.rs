//! Restaurants in memory, prepared for lists and searches.

pub mod cards;
mod delivering;
pub mod door;
pub mod kitchens;
pub(crate) mod offers;
pub mod opening;
pub(crate) mod pace;
pub mod pieces;
pub mod stars;
pub mod suitability;
mod table;
pub mod trip;
