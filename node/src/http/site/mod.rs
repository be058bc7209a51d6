//! The web apps, and what they load: the API document, facts of the city, the map and pictures.

pub(crate) mod apps;
pub(crate) mod city;
mod examples;
pub(crate) mod images;
mod map;
pub(crate) mod openapi;
mod policy;
pub(super) mod routes;
