//! Free space on the disk of this node.

use std::io;
use std::path::Path;

/// File system that contains the node's data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DiskStatus {
    /// Free bytes.
    pub free_bytes: u64,
    /// Size in bytes.
    pub size_bytes: u64,
    /// Bytes that must be free. Below that, the node rejects writes.
    pub needed_bytes: u64,
}

impl DiskStatus {
    /// Whether less than the required space is free.
    pub fn is_full(&self) -> bool {
        self.free_bytes < self.needed_bytes
    }

    /// Describes the problem and its solution. `None` if enough space is free.
    pub fn problem(&self) -> Option<String> {
        let [free, size, needed] = [self.free_bytes, self.size_bytes, self.needed_bytes];
        let [free, size, needed] = [free, size, needed].map(in_words);
        self.is_full().then(|| {
            format!(
                "the disk of this node is almost full: {free} of {size} are free, and below \
                 {needed} the node accepts no writes. Delete other files, or enlarge the disk"
            )
        })
    }

    /// Describes a disk that has less than twice the required space. `None` also if it is full.
    pub fn warning(&self) -> Option<String> {
        let [free, needed] = [self.free_bytes, self.needed_bytes].map(in_words);
        (!self.is_full() && self.free_bytes / 2 < self.needed_bytes).then(|| {
            format!(
                "the disk of this node is filling up: {free} are free, and below {needed} the node \
                 accepts no writes. Delete other files, or enlarge the disk"
            )
        })
    }
}

/// Reads the state of the disk that contains `path`. `percent` of its size must be free, but never
/// more than `most` bytes.
pub(crate) fn look_at(path: &Path, percent: u64, most: u64) -> io::Result<DiskStatus> {
    let stat = rustix::fs::statvfs(path)?;
    let size_bytes = stat.f_blocks.saturating_mul(stat.f_frsize);
    Ok(DiskStatus {
        free_bytes: stat.f_bavail.saturating_mul(stat.f_frsize),
        size_bytes,
        needed_bytes: (size_bytes / 100).saturating_mul(percent).min(most),
    })
}

/// Formats a number of bytes for people.
fn in_words(bytes: u64) -> String {
    const MIB: u64 = 1 << 20;
    match bytes / MIB {
        mib if mib < 1_024 => format!("{mib} MiB"),
        mib => format!("{}.{} GiB", mib / 1_024, mib % 1_024 * 10 / 1_024),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn disk_below_the_required_space_is_reported_as_full() {
        let disk =
            |free_bytes| DiskStatus { free_bytes, size_bytes: 40 << 30, needed_bytes: 4 << 30 };
        for (free, is_full) in
            [(0, true), ((4 << 30) - 1, true), (4 << 30, false), (9 << 30, false)]
        {
            assert_eq!(disk(free).is_full(), is_full, "{free}");
            assert_eq!(disk(free).problem().is_some(), is_full, "{free}");
        }
        let warns = [(4 << 30) - 1, 4 << 30, (8 << 30) - 1, 8 << 30].map(|it| disk(it).warning());
        assert_eq!(warns.map(|it| it.is_some()), [false, true, true, false]);
        let why = disk(1_288_490_188).problem().expect("it is full");
        assert!(why.contains("1.1 GiB of 40.0 GiB are free"), "{why}");
        assert!(why.contains("enlarge the disk"), "{why}");
    }

    #[test]
    fn required_free_space_has_an_upper_limit() {
        let here = Path::new(".");
        let needed = |percent, most| look_at(here, percent, most).expect("a disk").needed_bytes;
        assert_eq!(needed(0, u64::MAX), 0);
        assert_eq!(needed(100, 7), 7);
        assert!(look_at(here, 200, u64::MAX).expect("a disk").is_full());
        assert!(look_at(Path::new("no/such/folder"), 10, 0).is_err());
    }
}
