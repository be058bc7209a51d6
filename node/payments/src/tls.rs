//! Cryptography for the HTTP clients of the gateways and of the simulated one.

/// Makes ring the process's provider for TLS, unless it has one.
#[expect(deprecated, reason = "ring lacks post-quantum keys, but needs no second TLS stack")]
pub(crate) fn install_provider() {
    let _ = rustls::crypto::ring::default_provider().install_default();
}
