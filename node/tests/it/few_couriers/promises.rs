//! Tests promises.
