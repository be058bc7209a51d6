//! Errors of the search, grouped by what the caller does next.

/// Reason for a failed search or a failed write.
#[derive(Debug, thiserror::Error)]
pub enum SearchError {
    /// The requested page is too deep. The user must narrow the search.
    #[error("only the first {limit} results can be paged through")]
    TooDeep {
        /// Maximum sum of offset and limit.
        limit: usize,
    },
    /// The search needs more than a little work. Only
    /// [`MenuIndex::search_briefly`](crate::MenuIndex::search_briefly) returns this error.
    #[error("the search is not brief")]
    NotBrief,
    /// The index is broken. No data is lost, because
    /// [`MenuWriter::rebuild`](crate::MenuWriter::rebuild) creates a new one.
    #[error("the text index failed")]
    Broken(#[source] Box<dyn std::error::Error + Send + Sync>),
}

impl From<tantivy::TantivyError> for SearchError {
    fn from(cause: tantivy::TantivyError) -> Self {
        Self::Broken(Box::new(cause))
    }
}

impl From<std::io::Error> for SearchError {
    fn from(cause: std::io::Error) -> Self {
        Self::Broken(Box::new(cause))
    }
}
