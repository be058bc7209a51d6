//! Payment gateways, the comparison with their records, and the simulated gateway `fdsandbox`.

pub mod gateways;
pub mod reconcile;
pub mod sandbox;
pub mod signature;
mod tls;
