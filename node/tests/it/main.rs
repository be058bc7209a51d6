//! Integration tests: a whole city in one process, with real sockets, and people who send
//! HTTP requests.
#![allow(clippy::unwrap_used)] // tests may panic

mod accounts;
mod admin;
mod books;
mod catch_up;
mod cities;
mod city;
mod clock;
mod cluster;
mod cold;
mod corrections;
mod couriers;
mod events;
mod fake_stripe;
mod fdctl;
mod few_couriers;
mod http;
mod joining;
mod live;
mod mail_server;
mod marks;
mod menus;
mod money;
mod orders;
mod people;
mod phones;
mod providers;
mod receiver;
mod relay;
mod request;
mod restaurants;
mod served;
mod shops;
mod site;
mod working;

mod released;

/// Memory allocator of `fdnode`, so that the nodes in this process use it too.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
