//! An order from its quote and its price to its end, and the claims and ratings after it.

pub mod claim;
pub mod correction;
pub mod order;
pub mod pricing;
pub mod quote;
pub mod rating;
pub mod shop;
