//! HTTP types of the API, error codes, a client that retries safely, and the connection handling
//! that all servers share.
//!
//! Each resource has two types: one here and one in the domain. Requests reject unknown members, so
//! that nobody can set what only the city decides. Later releases may add members to answers.
//!
//! The folders have the subjects of `node/src/http`. Their modules are exported here, as in
//! [`quotes`].

pub mod accept;
pub mod accounts;
pub mod admin;
pub mod caller;
pub mod choices;
#[cfg(feature = "client")]
pub mod client;
mod cluster;
pub mod codes;
pub mod couriers;
pub mod events;
pub mod joining;
pub mod menus;
pub mod metrics;
pub mod money;
pub mod orders;
pub mod problem;
pub mod restaurants;
#[cfg(feature = "server")]
pub mod server;
pub mod setup;
pub mod shops;
mod site;
pub mod strict_json;
pub mod texts;
#[cfg(feature = "tls")]
pub mod tls;
pub mod version;
pub mod wire;

pub use accounts::{belongings, code_login, keys, notices, people, visits};
pub use admin::{audit, bans, commands, decisions, fraud, overview, quality, roles, terms};
pub use cluster::{backups, city_time, cold};
pub use couriers::{deliveries, nav, pings, plans, rescue, shifts, trails, vehicles, waiting};
pub use events::webhooks;
pub use menus::{menu_files, stock};
pub use money::{papers, payouts, reconcile, refunds, reports};
pub use orders::{claims, quotes, ratings, receipts, substitutions, timeline};
pub use restaurants::{coupons, hours, images, recommendations, search};
pub use site::{apps, city, company, languages, places, usual_taxes};
