//! Records of quotes, orders, claims and ratings.

pub(crate) mod claim;
mod dish_score;
pub(crate) mod order;
mod quote;
pub(crate) mod rating;
mod shop;
