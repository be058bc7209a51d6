//! Errors of storage, grouped by what the caller must do next.

use std::io;

/// Error of a storage operation.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The stored bytes are not those that were written. Stop this node permanently and replace it.
    #[error("{what} is corrupt: {detail}")]
    Corrupt {
        /// The damaged file, column or record.
        what: &'static str,
        /// The invalid content.
        detail: String,
    },
    /// The raft log has lost votes or entries that this node had confirmed. The node must not take
    /// part again under its id. An operator must replace it.
    #[error("the Raft log has lost data that this node had confirmed: {detail}; replace this node")]
    Quarantined {
        /// The missing data.
        detail: String,
    },
    /// The data was written by a newer release. Start that release again. Nothing was changed.
    #[error(
        "{what} has format {found}, but this release only supports formats up to {supported}: \
         start the newer release that wrote it; nothing was changed"
    )]
    NewerFormat {
        /// Name of the file, column or record that has the newer format.
        what: &'static str,
        /// The format of the data.
        found: u8,
        /// The newest format that this release supports.
        supported: u8,
    },
    /// A newer release has added a column. Start that release again. Nothing was changed.
    #[error(
        "{what} has a column `{name}` that this release does not support: start the newer \
         release that wrote it; nothing was changed"
    )]
    UnknownColumn {
        /// Name of the database that has the unknown column.
        what: &'static str,
        /// Name of the column.
        name: String,
    },
    /// The data was encrypted with another key. Start again with the right one.
    #[error(
        "secrets.city_key is not the key of this city: its data cannot be decrypted. Nothing was \
         changed. Copy the key from a working node or the recovery file, then start again"
    )]
    WrongKey,
    /// The disk, the file system or the engine returned an error. Stop the node. A restart may
    /// help.
    #[error("cannot {doing}")]
    Io {
        /// The failed operation.
        doing: &'static str,
        /// The error of the operating system.
        #[source]
        source: io::Error,
    },
    /// The log accepts no more syncs, because an earlier fsync failed. An fsync is never retried.
    #[error("the Raft log has stopped after a failed write to disk")]
    LogStopped,
    /// The feed no longer has the events after this cursor. Start again from `oldest`, and assume
    /// that some events were missed.
    #[error("the event feed starts after {oldest}, but the cursor is older")]
    BehindRetention {
        /// The first cursor that can still be used.
        oldest: domain::Cursor,
    },
    /// A record is in cold storage, which cannot be read. Only this read fails.
    #[error(transparent)]
    Cold(#[from] crate::ColdFailure),
    /// A record of the domain cannot be encoded. This is a bug, and the node stops.
    #[error("a {what} cannot be encoded: {detail}")]
    Unencodable {
        /// Name of the kind of record that cannot be encoded.
        what: &'static str,
        /// The error of the encoder.
        detail: String,
    },
}

impl Error {
    pub(crate) fn io(doing: &'static str) -> impl FnOnce(io::Error) -> Self {
        move |source| Self::Io { doing, source }
    }
}

impl From<Error> for domain::Unreadable {
    fn from(error: Error) -> Self {
        Self(Box::new(error))
    }
}
