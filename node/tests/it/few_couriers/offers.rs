//! Tests offers.
