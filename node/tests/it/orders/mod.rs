//! Tests of orders, from their price to claims.

pub(crate) mod after_order;
mod arrival_times;
mod contact;
mod contents;
mod overload;
mod owners;
mod pickup;
pub(crate) mod prices;
mod regressions;
pub(crate) mod walks;
