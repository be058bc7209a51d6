//! Tests availability.
