//! Deletes objects that are no longer needed. Nothing else in a backup needs the permission to
//! delete.

use crate::archive::{Archive, open_name};
use crate::base::{self, FILES, part_name};
use crate::error::Error;
use crate::store::ListedObject;
use crate::{keys, now_ms, receipt, segment};
use serde::Serialize;
use std::collections::BTreeSet;

const DAY_MS: i64 = 24 * 3_600 * 1_000;
/// Days after which backup copies of people's encryption keys are deleted. An erased person's key
/// is then gone from the backup too.
pub const KEYS_DAYS: u32 = 14;

/// Numbers of deleted objects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct PruneReport {
    /// Number of deleted base backups (copies of the whole state).
    pub bases: usize,
    /// Number of deleted log segments.
    pub segments: usize,
    /// Number of deleted file chunks.
    pub files: usize,
    /// Number of deleted copies of people's encryption keys.
    pub keys: usize,
}

impl Archive {
    /// Deletes everything that is not needed to restore any moment of the last `keep_days` days.
    /// Only one program may do this at a time.
    ///
    /// # Errors
    /// The backup location does not answer, or a base backup is damaged. Nothing that may be needed
    /// was deleted.
    pub async fn prune(&self, keep_days: u32) -> Result<PruneReport, Error> {
        let oldest_ms = now_ms() - i64::from(keep_days) * DAY_MS;
        let (mut pruned, mut needed) = (PruneReport::default(), BTreeSet::new());
        // The newest incarnation stays even if the city has been stopped for a long time.
        let newest = self.opened().await?.pop();
        for of in self.incarnations().await? {
            let mut bases = Vec::new();
            for index in self.bases(of).await? {
                bases.push(self.base(of, index).await?);
            }
            let log = self.place.list(&segment::folder(of), None).await?;
            let is_over = newest.is_some_and(|newest| newest != of)
                && log.iter().all(|listed| listed.written_ms < oldest_ms)
                && bases.iter().all(|base| base.made_ms < oldest_ms);
            // The first base that stays is the last one that is old enough.
            let first = match is_over {
                true => bases.len(),
                false => bases.iter().rposition(|base| base.at_ms <= oldest_ms).unwrap_or(0),
            };
            let kept = bases.get(first).map_or(if is_over { u64::MAX } else { 0 }, |it| it.index);
            let indexes: Vec<u64> = bases[..first].iter().map(|base| base.index).collect();
            self.prune_receipts(&base::folder(of), &indexes, kept, oldest_ms).await?;
            for base in &bases[..first] {
                self.place.remove(&base::name(of, base.index)).await?;
                pruned.bases += 1;
            }
            needed.extend(bases[first..].iter().flat_map(|base| base.parts().map(part_name)));
            let firsts: Vec<u64> = log.iter().filter_map(crate::archive::number_of).collect();
            let gone = match bases.get(first) {
                Some(base) => segment::place_of(&firsts, base.index + 1),
                None if is_over => firsts.len(),
                None => 0, // no base was made yet
            };
            self.prune_receipts(&segment::folder(of), &firsts[..gone], kept, oldest_ms).await?;
            for first in &firsts[..gone] {
                self.place.remove(&segment::name(of, *first)).await?;
                pruned.segments += 1;
            }
            if is_over {
                self.place.remove(&receipt::of_open(of)).await?;
                self.place.remove(&open_name(of)).await?;
            }
        }
        // Files without a base may belong to one that is being uploaded.
        let unused = |file: &ListedObject| {
            !needed.contains(&file.name) && file.written_ms < now_ms() - DAY_MS
        };
        for file in self.place.list(FILES, None).await?.iter().filter(|file| unused(file)) {
            self.place.remove(&file.name).await?;
            pruned.files += 1;
        }
        Ok(pruned)
    }

    /// Deletes the receipts of the objects `going`, in ascending order, and old receipts of objects
    /// before the entry `kept`, which have vanished earlier.
    async fn prune_receipts(
        &self,
        folder: &str,
        going: &[u64],
        kept: u64,
        oldest_ms: i64,
    ) -> Result<(), Error> {
        for receipt in self.receipts(folder, 0).await? {
            let has_expired = receipt.last < kept && receipt.stored.written_ms < oldest_ms;
            if has_expired || going.binary_search(&receipt.first).is_ok() {
                self.place.remove(&receipt.stored.name).await?;
            }
        }
        Ok(())
    }

    /// Deletes copies of people's keys that are older than [`KEYS_DAYS`], unless no node has a
    /// newer copy of all its keys.
    ///
    /// # Errors
    /// The backup location does not answer.
    pub async fn prune_keys(&self) -> Result<PruneReport, Error> {
        let oldest_ms = now_ms() - i64::from(KEYS_DAYS) * DAY_MS;
        let all = self.place.list(keys::FOLDER, None).await?;
        let mut pruned = PruneReport::default();
        if !keys::has_complete_copy_since(&all, oldest_ms) {
            return Ok(pruned);
        }
        for copy in all.iter().filter(|copy| copy.written_ms < oldest_ms) {
            self.place.remove(&copy.name).await?;
            pruned.keys += 1;
        }
        Ok(pruned)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::archive::numbered;
    use crate::archive::tests::new;
    use crate::base::tests::base;
    use crate::segment::tests::segment;
    use crate::{BaseBackup, Depth, KeyCopyKind, KeyCopyOwner};
    use std::fs::{self, File, FileTimes};
    use std::path::Path;
    use std::time::{Duration, SystemTime};

    /// Sets the time of all files in a folder back by some days.
    fn age(dir: &Path, days: u32) {
        for entry in fs::read_dir(dir).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                age(&path, days);
                continue;
            }
            let then = SystemTime::now() - Duration::from_secs(u64::from(days) * 86_400);
            let file = File::options().write(true).open(path).unwrap();
            file.set_times(FileTimes::new().set_modified(then)).unwrap();
        }
    }

    async fn put(archive: &Archive, index: u64, days_ago: u32, content: &[u8]) {
        let dir = tempfile::tempdir().unwrap();
        fs::write(dir.path().join("CURRENT"), content).unwrap();
        let at_ms = now_ms() - i64::from(days_ago) * DAY_MS;
        let base = BaseBackup { at_ms, made_ms: at_ms, ..base(index) };
        archive.put_base(0, base, dir.path(), &["CURRENT".to_owned()]).await.unwrap();
    }

    #[tokio::test]
    async fn prune_keeps_all_that_is_needed_to_restore_within_retention_period() {
        let (dir, archive) = new();
        let mut previous = None;
        for first in [1, 5, 9, 13, 17] {
            previous = archive.put_segment(0, segment(first, 4, previous)).await.unwrap();
        }
        for (index, days_ago) in [(2, 50), (9, 40), (14, 20)] {
            put(&archive, index, days_ago, &[u8::try_from(index).unwrap()]).await;
        }
        archive.mark_open(0).await.unwrap();
        age(&dir.path().join("backup"), 2);
        // 30 days ago the base at 9 was the newest.
        let pruned = archive.prune(30).await.unwrap();
        assert_eq!(pruned, PruneReport { bases: 1, segments: 2, files: 1, keys: 0 });
        assert_eq!(archive.segments(0, None).await.unwrap(), [9, 13, 17]);
        let found = archive.verify(Depth::Bytes).await.unwrap();
        assert_eq!((found.problems.len(), found.spans[0].first_index), (0, 9));
        assert_eq!(archive.prune(30).await.unwrap(), PruneReport::default(), "again");
    }

    #[tokio::test]
    async fn pruning_expired_backup_keeps_only_log_of_last_restore_that_took_orders() {
        let (dir, archive) = new();
        for of in [0, 7, 9] {
            archive.put_segment(of, segment(1, 4, None)).await.unwrap();
        }
        // The last one was a copy to try something out.
        archive.mark_open(0).await.unwrap();
        archive.mark_open(7).await.unwrap();
        age(&dir.path().join("backup"), 50);
        assert_eq!(archive.prune(30).await.unwrap().segments, 2);
        assert_eq!(archive.segments(7, None).await.unwrap(), [1]);
        assert_eq!(archive.opened().await.unwrap(), [7]);
    }

    #[tokio::test]
    async fn only_full_copy_of_keys_stays_although_its_name_is_a_year_ahead() {
        let (dir, archive) = new();
        let of = KeyCopyOwner { incarnation: 0, node: 1 };
        let ahead = u64::try_from(now_ms() + 366 * DAY_MS).unwrap();
        let from = archive.put_keys(of, ahead, &[1], KeyCopyKind::Partial).await.unwrap();
        age(&dir.path().join("backup"), 15);
        let last = KeyCopyKind::Last { from: Some(from) };
        let at = archive.put_keys(of, from, &[2], last).await.unwrap();
        assert_eq!(archive.prune_keys().await.unwrap().keys, 0);
        age(&dir.path().join("backup"), 15);
        assert_eq!(archive.prune_keys().await.unwrap().keys, 0);
        archive.put_keys(of, at, &[3], KeyCopyKind::Last { from: None }).await.unwrap();
        assert_eq!(archive.prune_keys().await.unwrap().keys, 2);
    }

    #[tokio::test]
    async fn old_backups_of_encryption_keys_are_pruned_if_a_newer_full_copy_exists() {
        let (dir, archive) = new();
        let all = KeyCopyKind::Last { from: None };
        let of = |node| KeyCopyOwner { incarnation: 0, node };
        archive.put_keys(of(1), 0, &[1], all).await.unwrap();
        age(&dir.path().join("backup"), 15);
        archive.put_keys(of(2), 0, &[2], all).await.unwrap();
        assert_eq!(archive.prune_keys().await.unwrap().keys, 1);
        let mut left = Vec::new();
        archive.newest_keys(&[0], |slots| left.extend_from_slice(slots)).await.unwrap();
        assert_eq!(left, [2]);

        let name = numbered("keys/0-1", 5) + "-all-5";
        let only = [ListedObject { name, size: 1, written_ms: 5 }];
        assert!(keys::has_complete_copy_since(&only, 5));
        assert!(!keys::has_complete_copy_since(&only, 6), "there is no newer one");
    }
}
