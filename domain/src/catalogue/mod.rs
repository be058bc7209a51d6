//! Offers of restaurants: their profiles and hours, menus, stock, time slots, pictures and coupons.

pub mod coupon;
pub mod image;
pub mod menu;
pub mod restaurant;
pub mod slot;
pub mod stock;
