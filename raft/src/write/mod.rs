//! The way of a proposal into the leader's log. Begin with `propose.rs`.

pub(crate) mod append;
pub(crate) mod forward;
pub(crate) mod gate;
mod gather;
pub(crate) mod propose;
mod recall;
