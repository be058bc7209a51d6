//! Tests rescue.
