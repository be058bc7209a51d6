//! The process of a node: its clock, threads, logs, secrets and metrics. All other parts of a node
//! build on it.

pub mod backup_state;
pub mod clock;
pub mod facts;
pub mod failing_payments;
mod given_clock;
pub mod logs;
pub mod memory;
pub mod metrics;
pub mod node_names;
pub mod owner;
pub mod pacer;
pub mod parsers;
pub mod ping_counts;
pub mod private;
pub mod secrets;
pub mod tasks;
pub mod threads;
pub mod ticks;
pub mod time_check;
