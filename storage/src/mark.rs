//! `raft-log.mark`: the extent of the raft log that this node has confirmed, stored beside the log.
//!
//! RocksDB recovers the log up to the first damaged record, and silently drops everything after it,
//! including votes. A node that restarts with such a log could elect a leader that lacks
//! acknowledged entries. So after each fsync, and before any caller is informed, the end of the log
//! and the number of votes are written to this file: one `pwrite` of 64 bytes without an fsync. The
//! mark can be older than the log, but never ahead of it. A log that is shorter than its mark is
//! quarantined.

use crate::error::Error;
use std::fs::{File, OpenOptions};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::Path;

const MAGIC: [u8; 4] = *b"fdmk";
const FORMAT: u8 = 1;
/// Size of the file. It fits into one disk sector, so that a power failure leaves the old mark or
/// the new one.
const BYTES: usize = 64;
const DOING: &str = "the mark of the raft log";

/// Extent of the raft log: its end, and how many votes were stored.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct LogExtent {
    /// Index after the last entry. 0 if there has never been one.
    pub(crate) end: u64,
    /// Number of votes that were ever stored. A lost vote is detected by a lower number, so the
    /// mark does not depend on raft's encoding of votes.
    pub(crate) votes: u64,
}

#[derive(Debug)]
pub(crate) struct MarkFile {
    file: File,
}

impl MarkFile {
    /// Opens the file that records the confirmed extent of the log (the mark), or creates it beside
    /// an empty log. Also returns its content.
    ///
    /// # Errors
    /// `Quarantined` if the extent `found` of the log is less than that in the mark.
    pub(crate) fn open(path: &Path, found: LogExtent) -> Result<(Self, LogExtent), Error> {
        let existing = OpenOptions::new().read(true).write(true).open(path);
        let file = match existing {
            Ok(file) => file,
            Err(e) if e.kind() == io::ErrorKind::NotFound => {
                if found != LogExtent::default() {
                    let detail = format!("the log has {found:?}, and its mark is missing");
                    return Err(Error::Quarantined { detail });
                }
                let made = Self::create(path).map_err(Error::io(DOING))?;
                return Ok((made, LogExtent::default()));
            }
            Err(e) => return Err(Error::io(DOING)(e)),
        };
        let mut bytes = [0; BYTES];
        file.read_exact_at(&mut bytes, 0).map_err(Error::io(DOING))?;
        let promised = decode(&bytes)?;
        if found.end < promised.end || found.votes < promised.votes {
            let detail = format!("promised {promised:?}, found {found:?}");
            return Err(Error::Quarantined { detail });
        }
        Ok((Self { file }, promised))
    }

    fn create(path: &Path) -> io::Result<Self> {
        let file = OpenOptions::new().read(true).write(true).create_new(true).open(path)?;
        file.write_all_at(&encode(LogExtent::default()), 0)?;
        file.sync_all()?;
        if let Some(parent) = path.parent() {
            File::open(parent)?.sync_all()?;
        }
        Ok(Self { file })
    }

    /// Writes to the mark file how far the log is durable, so that a later loss of entries is
    /// detected. Called after each fsync.
    pub(crate) fn raise(&self, reach: LogExtent) -> io::Result<()> {
        self.file.write_all_at(&encode(reach), 0)
    }

    /// Writes an earlier end of the log to the mark file before the log is truncated on purpose.
    /// Durable on return, since a recorded end beyond the log would make an intact node look as if
    /// it had lost data.
    pub(crate) fn lower(&self, reach: LogExtent) -> io::Result<()> {
        self.raise(reach)?;
        self.file.sync_data()
    }
}

fn encode(reach: LogExtent) -> [u8; BYTES] {
    let mut bytes = [0; BYTES];
    bytes[..4].copy_from_slice(&MAGIC);
    bytes[4] = FORMAT;
    bytes[8..16].copy_from_slice(&reach.end.to_be_bytes());
    bytes[16..24].copy_from_slice(&reach.votes.to_be_bytes());
    let sum = crc32c::crc32c(&bytes[..BYTES - 4]);
    bytes[BYTES - 4..].copy_from_slice(&sum.to_be_bytes());
    bytes
}

fn decode(bytes: &[u8; BYTES]) -> Result<LogExtent, Error> {
    let sum = crc32c::crc32c(&bytes[..BYTES - 4]);
    if bytes[..4] != MAGIC || bytes[BYTES - 4..] != sum.to_be_bytes() {
        // The confirmed extent is unknown, so the node must not take part.
        return Err(Error::Quarantined { detail: "its mark is damaged".to_owned() });
    }
    if bytes[4] > FORMAT {
        return Err(Error::NewerFormat { what: DOING, found: bytes[4], supported: FORMAT });
    }
    let number = |at: usize| {
        bytes[at..at + 8].iter().fold(0u64, |number, byte| number << 8 | u64::from(*byte))
    };
    Ok(LogExtent { end: number(8), votes: number(16) })
}

#[cfg(test)]
mod tests {
    use super::*;
    use data_encoding::HEXLOWER;

    #[test]
    fn golden_bytes_of_the_file_with_the_confirmed_log_end_do_not_change() {
        let bytes = encode(LogExtent { end: 0x0102, votes: 3 });
        let lines = bytes.chunks(32).map(|line| HEXLOWER.encode(line) + "\n");
        let text: String = lines.collect();
        expect_test::expect![[r#"
            66646d6b01000000000000000000010200000000000000030000000000000000
            000000000000000000000000000000000000000000000000000000001f2ee42a
        "#]]
        .assert_eq(&text);
        assert_eq!(decode(&bytes).unwrap(), LogExtent { end: 0x0102, votes: 3 });
    }

    #[test]
    fn log_shorter_than_its_confirmed_end_is_quarantined() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("mark");
        let reach = |end, votes| LogExtent { end, votes };
        let (mark, _) = MarkFile::open(&path, reach(0, 0)).unwrap();
        mark.raise(reach(10, 2)).unwrap();
        drop(mark);
        let cases = [(10, 2, true), (11, 2, true), (9, 2, false), (10, 1, false), (0, 0, false)];
        for (end, votes, sound) in cases {
            let opened = MarkFile::open(&path, reach(end, votes));
            let quarantined = matches!(opened, Err(Error::Quarantined { .. }));
            assert_eq!(opened.is_ok(), sound, "{end} {votes}");
            assert_eq!(quarantined, !sound, "{end} {votes}");
        }
        MarkFile::open(&path, reach(10, 2)).unwrap().0.lower(reach(5, 2)).unwrap();
        assert!(MarkFile::open(&path, reach(5, 2)).is_ok());
    }

    #[test]
    fn log_is_quarantined_if_the_file_with_its_confirmed_end_is_damaged_or_missing() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("mark");
        MarkFile::open(&path, LogExtent::default())
            .unwrap()
            .0
            .raise(LogExtent { end: 4, votes: 1 })
            .unwrap();
        let mut bytes = std::fs::read(&path).unwrap();
        bytes[12] ^= 1;
        std::fs::write(&path, &bytes).unwrap();
        let found = LogExtent { end: 4, votes: 1 };
        assert!(matches!(MarkFile::open(&path, found), Err(Error::Quarantined { .. })));
        std::fs::remove_file(&path).unwrap();
        assert!(matches!(MarkFile::open(&path, found), Err(Error::Quarantined { .. })));
    }
}
