//! Tests distances.
