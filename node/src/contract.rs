//! Prints the interfaces that other programs depend on (the API and the metrics), without starting
//! a node. `cargo xtask compat` compares them with those of the last release.

use crate::http;
use node_process::metrics::Metrics;
use std::io::{self, Write};

/// Prints the OpenAPI document and all metrics with their labels, as one JSON value.
///
/// # Errors
/// If standard output is closed.
pub fn print() -> io::Result<()> {
    let metrics = serde_json::Value::from(Metrics::every());
    // The document is JSON already.
    let text = format!("{{\"openapi\":{},\"metrics\":{metrics}}}\n", http::document());
    io::stdout().lock().write_all(text.as_bytes())
}
