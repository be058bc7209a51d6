//! Values that all subjects use: ids, times, amounts, places, calendars, encrypted texts and
//! limits.

pub mod area;
pub mod calendar;
pub mod country;
pub mod currency;
pub(crate) mod cursor;
pub mod ids;
pub mod limits;
pub mod money;
pub(crate) mod pieces;
pub mod position;
pub mod sealed;
pub mod time;
