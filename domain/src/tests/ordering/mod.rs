//! Tests of prices, orders, claims and ratings.

mod after_random;
mod claims;
mod endings;
mod forecasts;
mod holds_random;
mod late_orders;
mod lifecycle;
mod oracle;
mod pickup;
mod prices;
mod ratings;
mod regulars;
mod substitutions;
