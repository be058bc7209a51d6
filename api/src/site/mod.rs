//! Facts about the city that apps and tools need first: its apps, its company and its map.

pub mod apps;
pub mod city;
pub mod company;
pub mod languages;
pub mod places;
pub mod usual_taxes;
