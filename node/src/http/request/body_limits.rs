//! Largest sizes of request bodies.

use axum::extract::DefaultBodyLimit;

/// Largest body of most requests in bytes.
pub(crate) const BODY_BYTES: usize = 256 << 10;
/// Largest body of a menu or an import in bytes.
pub(super) const MENU_BYTES: usize = 4 << 20;

/// Largest uploaded menu file in bytes. Workbooks can contain pictures.
pub(crate) const FILE_BYTES: usize = 8 << 20;

pub(crate) fn picture_body() -> DefaultBodyLimit {
    DefaultBodyLimit::max(node_people::pictures::UPLOAD_BYTES)
}

pub(crate) fn large_body() -> DefaultBodyLimit {
    DefaultBodyLimit::max(MENU_BYTES)
}

pub(crate) fn file_body() -> DefaultBodyLimit {
    DefaultBodyLimit::max(FILE_BYTES)
}
