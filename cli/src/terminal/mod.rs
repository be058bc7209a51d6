//! Input and output that all commands share: arguments, files, tables and exit codes.

pub(crate) mod amount;
pub(crate) mod city_time;
pub(crate) mod exit;
pub(crate) mod files;
pub(crate) mod listing;
pub(crate) mod output;
pub(crate) mod word;
