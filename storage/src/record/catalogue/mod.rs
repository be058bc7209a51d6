//! Records of restaurants, menus, stock, slots, pictures and coupons.

pub(crate) mod coupon;
mod coupon_use;
mod coupons_of;
mod dish;
pub(crate) mod image;
mod menu;
mod option_group;
pub(crate) mod restaurant;
mod slot;
pub(crate) mod stock;
