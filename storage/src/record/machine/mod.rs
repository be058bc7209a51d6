//! Records of the state machine itself: events, deadlines, the audit chain and the level.

pub(crate) mod audit;
pub(crate) mod deadline;
pub(crate) mod event;
mod level;
pub(crate) mod variant;
