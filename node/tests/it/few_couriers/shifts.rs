//! Tests shifts.
