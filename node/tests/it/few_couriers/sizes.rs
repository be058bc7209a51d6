//! Tests sizes.
