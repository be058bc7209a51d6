//! Tests of real processes of `fdnode serve`.

mod behind_proxy;
mod browser;
mod founding;
pub(crate) mod invitations;
mod network;
mod new_keys;
pub(crate) mod process;
pub(crate) mod recovery;
mod small;
mod three_machines;
