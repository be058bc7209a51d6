//! Names of all commands in the log. The audit chain can be filtered by them.

/// Names of all commands, in alphabetical order.
pub const COMMANDS: &[&str] = domain::Command::ALL_NAMES;
