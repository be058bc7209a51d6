//! Segments of the log: runs of entries as the nodes store them. Each contains the hash of the
//! previous one, so that a missing segment is found by `fdctl backup verify` and not by a restore.

use crate::archive::{Archive, number_of, numbered};
use crate::error::Error;
use crate::sealing::hash_of;
use crate::{blocking, head};
use flate2::Compression;
use flate2::read::ZlibDecoder;
use flate2::write::ZlibEncoder;
use serde::{Deserialize, Serialize};
use std::io::{Read, Write};
use std::sync::Arc;

/// Consecutive log entries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Segment {
    /// Index of the first entry.
    pub first: u64,
    /// Time of the first and last command, in milliseconds since 1970. `None` if no entry is a
    /// command.
    pub times_ms: Option<(i64, i64)>,
    /// Hash of the previous segment. `None` for the first one, and if entries are missing in
    /// between.
    pub previous: Option<String>,
    /// The entries, in order.
    pub entries: Vec<Vec<u8>>,
}

/// Header of a log segment in the backup.
#[derive(Serialize, Deserialize)]
struct Head {
    first: u64,
    last: u64,
    times_ms: Option<(i64, i64)>,
    previous: Option<String>,
}

/// A segment in the backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredSegment {
    /// The log entries of the segment, with its header fields.
    pub segment: Segment,
    /// Hash of the segment. The next segment records it as `previous`.
    pub hash: String,
}

impl Segment {
    /// Returns the index after the last entry.
    pub fn end(&self) -> u64 {
        self.first + self.entries.len() as u64
    }

    fn to_bytes(&self, release: &str) -> Vec<u8> {
        let Self { first, times_ms, previous, entries } = self;
        let last = self.end().saturating_sub(1);
        let mut body = ZlibEncoder::new(Vec::new(), Compression::fast());
        let written = entries.iter().try_for_each(|entry| {
            body.write_all(&(entry.len() as u64).to_be_bytes())?;
            body.write_all(entry)
        });
        let body = written.and_then(|()| body.finish()).expect("writing to memory does not fail");
        let of = Head { first: *first, last, times_ms: *times_ms, previous: previous.clone() };
        head::write(release, &of, &body)
    }

    fn of_bytes(name: &str, bytes: &[u8]) -> Result<Self, Error> {
        let (Head { first, last, times_ms, previous }, body) = head::read(name, bytes)?;
        let mut plain = Vec::new();
        let read = ZlibDecoder::new(body).read_to_end(&mut plain);
        read.map_err(|error| Error::damaged(name, error))?;
        let (mut entries, mut rest) = (Vec::new(), plain.as_slice());
        while let Some((length, behind)) = rest.split_first_chunk() {
            let length = usize::try_from(u64::from_be_bytes(*length)).unwrap_or(usize::MAX);
            let entry = behind.split_at_checked(length);
            let (entry, behind) =
                entry.ok_or_else(|| Error::damaged(name, "an entry is cut off"))?;
            entries.push(entry.to_vec());
            rest = behind;
        }
        let segment = Self { first, times_ms, previous, entries };
        if !rest.is_empty() || segment.entries.is_empty() || segment.end() != last + 1 {
            return Err(Error::damaged(name, "it has other entries than its head says"));
        }
        Ok(segment)
    }
}

impl Archive {
    /// Writes a log segment and returns its hash. `None` if another node has already written a
    /// segment that begins with the same entry.
    ///
    /// # Errors
    /// The backup location does not answer.
    pub async fn put_segment(
        &self,
        incarnation: u64,
        segment: Segment,
    ) -> Result<Option<String>, Error> {
        let (name, release) = (name(incarnation, segment.first), Arc::clone(&self.release));
        let (first, last) = (segment.first, segment.end().saturating_sub(1));
        let packed = blocking(&name, move || {
            let bytes = segment.to_bytes(&release);
            (hash_of(&bytes), bytes)
        });
        let (hash, bytes) = packed.await?;
        if !self.create(&name, bytes).await? {
            return Ok(None);
        }
        self.put_receipt(&folder(incarnation), first, last).await?;
        Ok(Some(hash))
    }

    /// Returns the first log index of each segment of one incarnation of the city, in ascending
    /// order. With `after`, only higher indexes are returned.
    ///
    /// # Errors
    /// The backup location does not answer.
    pub async fn segments(&self, incarnation: u64, after: Option<u64>) -> Result<Vec<u64>, Error> {
        let after = after.map(|index| name(incarnation, index));
        let listed = self.place.list(&folder(incarnation), after.as_deref()).await?;
        Ok(listed.iter().filter_map(number_of).collect())
    }

    /// Reads the segment that begins with an entry.
    ///
    /// # Errors
    /// There is no such segment, or it is damaged.
    pub async fn segment(&self, incarnation: u64, first: u64) -> Result<StoredSegment, Error> {
        let name = name(incarnation, first);
        let (bytes, what) = (self.read(&name).await?, name.clone());
        let read = blocking(&name, move || {
            let segment = Segment::of_bytes(&what, &bytes)?;
            if segment.first != first {
                return Err(Error::damaged(&what, "it begins with another entry"));
            }
            Ok(StoredSegment { segment, hash: hash_of(&bytes) })
        });
        read.await?
    }

    /// Reads the last segment of an incarnation. `None` if there is none.
    ///
    /// # Errors
    /// The backup location does not answer, or the segment is damaged.
    pub async fn newest_segment(&self, incarnation: u64) -> Result<Option<StoredSegment>, Error> {
        // Most segments are older than the newest base, and need not be listed.
        let mut found = match self.bases(incarnation).await?.pop() {
            Some(base) => self.segments(incarnation, Some(base)).await?,
            None => Vec::new(),
        };
        if found.is_empty() {
            found = self.segments(incarnation, None).await?;
        }
        match found.pop() {
            Some(first) => self.segment(incarnation, first).await.map(Some),
            None => Ok(None),
        }
    }
}

/// Returns the position of the segment that contains log entry `index`, or 0 if the entry is before
/// all segments. `firsts` holds the first log index of each segment.
pub(crate) fn place_of(firsts: &[u64], index: u64) -> usize {
    firsts.partition_point(|first| *first <= index).saturating_sub(1)
}

pub(crate) fn folder(incarnation: u64) -> String {
    format!("{incarnation}/log")
}

pub(crate) fn name(incarnation: u64, first: u64) -> String {
    numbered(&folder(incarnation), first)
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::archive::tests::new;

    pub(crate) fn segment(first: u64, count: u8, previous: Option<String>) -> Segment {
        let entries = (0..count).map(|n| vec![n; 3]).collect();
        Segment { first, times_ms: Some((10, 20)), previous, entries }
    }

    #[tokio::test]
    async fn second_segment_starting_at_the_same_log_index_is_rejected() {
        let (_dir, archive) = new();
        assert_eq!(archive.newest_segment(0).await.unwrap(), None);
        let hash = archive.put_segment(0, segment(1, 4, None)).await.unwrap().unwrap();
        assert_eq!(archive.put_segment(0, segment(1, 9, None)).await.unwrap(), None);
        let next = segment(5, 2, Some(hash.clone()));
        archive.put_segment(0, next.clone()).await.unwrap().unwrap();
        assert_eq!(archive.segments(0, None).await.unwrap(), [1, 5]);
        assert_eq!(archive.segments(0, Some(1)).await.unwrap(), [5]);
        let first = archive.segment(0, 1).await.unwrap();
        assert_eq!((first.segment.end(), first.hash), (5, hash));
        assert_eq!(archive.newest_segment(0).await.unwrap().unwrap().segment, next);
    }

    #[test]
    fn golden_bytes() {
        let segment = segment(812, 2, Some("ab".into()));
        let bytes = segment.to_bytes("0.2.0");
        let head = bytes.split(|byte| *byte == b'\n').next().unwrap();
        let shown = String::from_utf8_lossy(head);
        let (first, rest) = shown.split_once(",\"times_ms\"").unwrap();
        assert_eq!(first, r#"{"format":1,"release":"0.2.0","first":812,"last":813"#);
        assert_eq!(rest, r#":[10,20],"previous":"ab"}"#);
        assert_eq!(Segment::of_bytes("x", &bytes).unwrap(), segment);
        // The compressed form may change, but not the content.
        let mut plain = Vec::new();
        ZlibDecoder::new(&bytes[head.len() + 1..]).read_to_end(&mut plain).unwrap();
        assert_eq!(plain, [0, 0, 0, 0, 0, 0, 0, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 3, 1, 1, 1]);
        assert!(Segment::of_bytes("x", &bytes[..bytes.len() - 9]).is_err());
    }
}
