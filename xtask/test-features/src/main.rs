//! Empty program whose manifest asks for all features that the workspace and its tests use.
//!
//! `cargo xtask test -p X` selects this package beside `X`, and builds none of its targets. The
//! dependencies of `X` then have the same features as in a build of the whole workspace, so they
//! are not compiled again. A test in `xtask/src/testing/compile.rs` names missing features.

fn main() {}
