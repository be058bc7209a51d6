//! Tests of real processes of `fdnode serve`.

mod founding;
pub(crate) mod process;
mod recovery;
mod small;
