//! The state machine itself: commands and their table, log entries, outcomes, events and
//! rejections, the view of stored records, feature levels and their rules, and checks that all
//! commands share.

pub(crate) mod audience;
pub mod audit;
pub(crate) mod authority;
pub mod bulk;
pub(crate) mod command;
pub(crate) mod command_table;
pub mod deadline;
pub(crate) mod entry;
pub(crate) mod event;
pub(crate) mod field;
pub(crate) mod fire_deadline;
pub mod level;
pub mod mutant;
pub(crate) mod outcome;
pub(crate) mod overlay;
pub mod records;
pub(crate) mod rejection;
pub(crate) mod rule;
pub(crate) mod view;
