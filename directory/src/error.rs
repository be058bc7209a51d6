//! Errors that stop the directory.

use crate::boundaries::BoundaryError;
use api::server::{CertificateError, TooFewFiles};
use std::net::SocketAddr;
use std::path::PathBuf;

/// Reason why a directory does not start or stops.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// The boundary of a city is invalid. Correct the file.
    #[error("the boundary of {slug}, {}", .path.display())]
    Boundary {
        /// Slug of the city.
        slug: String,
        /// Path of the boundary file.
        path: PathBuf,
        /// Reason why it is invalid.
        #[source]
        why: BoundaryError,
    },
    /// The directory cannot listen on the address.
    #[error("cannot listen at {at}")]
    Listen {
        /// Address on which the directory tried to listen.
        at: SocketAddr,
        /// Error of the operating system.
        #[source]
        source: std::io::Error,
    },
    /// The process can open too few files. Raise the limit.
    #[error(transparent)]
    Files(#[from] TooFewFiles),
    /// The certificate for HTTPS is invalid. Correct the files.
    #[error("the certificate for HTTPS")]
    Https(#[from] CertificateError),
}
