//! Tests of real processes of `fdnode serve`.

pub(crate) mod process;
mod small;
