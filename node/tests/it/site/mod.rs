//! Tests of the web apps, the map and the API document.

pub(crate) mod apps;
mod apps_api;
mod company;
mod map;
mod openapi;
mod opening;
mod tour;
mod typed_addresses;
