//! Chooses the cryptography of TLS connections.

use rustls::crypto::CryptoProvider;
use std::sync::Arc;

/// Returns the algorithms of ring.
#[expect(deprecated, reason = "ring lacks post-quantum keys, but needs no second TLS stack")]
pub fn provider() -> Arc<CryptoProvider> {
    Arc::new(rustls::crypto::ring::default_provider())
}

/// Makes these algorithms the default of the process, unless it has one. HTTP clients need that.
pub fn install_provider() {
    let _ = Arc::unwrap_or_clone(provider()).install_default();
}
