//! Tests against programs of other projects: a push service that decrypts, Twilio's library, and a
//! certificate authority.

mod certificates;
mod closed_apps;
mod grown_domain;
mod pebble;
mod push;
mod push_service;
mod served_domain;
mod twilio_library;
