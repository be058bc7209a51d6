//! Integration tests: a whole city in one process, with three nodes, real sockets, and people who
//! send HTTP requests.
#![allow(clippy::unwrap_used)] // tests may panic

mod catch_up;
mod city;
mod fake_stripe;
mod http;
mod live;
mod people;
mod receiver;
mod relay;

mod after_order;
mod alerts;
mod apps;
mod apps_api;
mod arrival_times;
mod backup;
mod bad_input;
mod calendar;
mod cards;
mod codes;
mod couriers;
mod desk;
mod feed;
mod files;
mod finding_scan;
mod first_start;
mod gateways;
mod imports;
mod input_forms;
mod key_check;
mod keys;
mod levels;
mod map;
mod matrix;
mod menu_files;
mod menus;
mod moderation;
mod money;
mod nav;
mod notices;
mod openapi;
mod own_data;
mod pickup;
mod plans;
mod positions;
mod prices;
mod probes;
mod quality;
mod regressions;
mod released;
mod repeats;
mod restart;
mod restores;
mod rights;
mod router_fuzz;
mod sandbox;
mod search_results;
mod secrets;
mod sessions;
mod sinks;
mod stock;
mod stripe;
mod tour;
mod tracking;
mod vault;
mod walks;
mod webhooks;

/// Memory allocator of `fdnode`, so that the nodes in this process use it too.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
