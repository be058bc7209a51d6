//! HTTP types of the API, error codes, a client that retries safely, and the connection handling
//! that all servers share.
//!
//! Each resource has two types: one here and one in the domain. Requests reject unknown members, so
//! that nobody can set what only the city decides. Later releases may add members to answers.

pub mod accept;
pub mod accounts;
pub mod admin;
pub mod apps;
pub mod audit;
pub mod backups;
pub mod bans;
pub mod belongings;
pub mod caller;
pub mod choices;
pub mod city;
pub mod claims;
#[cfg(feature = "client")]
pub mod client;
pub mod code_login;
pub mod codes;
pub mod commands;
pub mod company;
pub mod coupons;
pub mod couriers;
pub mod deliveries;
pub mod events;
pub mod fraud;
pub mod hours;
pub mod images;
pub mod joining;
pub mod keys;
pub mod menu_files;
pub mod menus;
pub mod metrics;
pub mod money;
pub mod nav;
pub mod notices;
pub mod orders;
pub mod overview;
pub mod people;
pub mod pings;
pub mod places;
pub mod plans;
pub mod problem;
pub mod quality;
pub mod quotes;
pub mod ratings;
pub mod receipts;
pub mod recommendations;
pub mod reconcile;
pub mod refunds;
pub mod restaurants;
pub mod roles;
pub mod search;
#[cfg(feature = "server")]
pub mod server;
pub mod stock;
pub mod strict_json;
pub mod substitutions;
pub mod terms;
pub mod texts;
pub mod timeline;
pub mod trails;
pub mod version;
pub mod webhooks;
pub mod wire;
