//! Copies the newest base backup and the log after it to another backup location, for transport or
//! for a trial restore.

use crate::archive::{Archive, CITY};
use crate::base::{self, part_name};
use crate::error::Error;
use crate::history::History;
use crate::segment::{self, segments_from};
use serde::Serialize;

/// Summary of what was copied from one backup to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct CopyReport {
    /// Log index of the base backup that was copied.
    pub base: u64,
    /// Number of copied log segments, which follow the base backup.
    pub segments: usize,
    /// Length of the files in bytes.
    pub bytes: u64,
}

impl Archive {
    /// Copies a history's newest base backup and the log after it. The objects stay encrypted as
    /// they are.
    ///
    /// # Errors
    /// There is no base backup, something is missing, or one of the backup locations does not
    /// answer.
    pub async fn copy_newest(&self, history: &History, to: &Self) -> Result<CopyReport, Error> {
        let owner = self.owner().await?;
        // Keeps the format, by which older releases refuse the copy too.
        if matches!(to.owner().await, Err(Error::Missing { .. })) {
            self.copy_one(to, CITY).await?;
        }
        to.claim(&owner).await?;
        let newest = self.bases(history).await?.pop();
        let newest = newest.ok_or_else(|| Error::Missing { what: "base".to_owned() })?;
        let (base, next) = (self.base(newest).await?, newest.index + 1);
        if let Some(lost) = self.vanished(history, next).await?.pop() {
            return Err(Error::Missing { what: lost.object });
        }
        for mark in history.marks() {
            if !mark.writer().is_shared() {
                to.put_flag(&mark.name()).await?;
            }
        }
        for part in base.parts() {
            self.copy_one(to, &part_name(part)).await?;
        }
        let all = self.segments(history, None).await?;
        let log = segments_from(&all, next);
        for at in log {
            self.copy_one(to, &segment::name(*at)).await?;
        }
        if let Some(at) = log.last() {
            let last = self.segment(*at).await?.segment.end() - 1;
            to.put_receipt(&segment::folder(at.writer), at.index, last).await?;
        }
        // Written last, so that an incomplete copy contains nothing that can be restored.
        self.copy_one(to, &base::name(newest)).await?;
        to.mark_open(history.incarnation()).await?;
        // The place may have an earlier copy, of a history that has been replaced since.
        let found = to.histories().await?;
        if let Some(copied) = found.named(&history.writer().to_string()) {
            to.keep(copied, &found).await?;
        }
        Ok(CopyReport { base: newest.index, segments: log.len(), bytes: base.size() })
    }

    async fn copy_one(&self, to: &Self, name: &str) -> Result<(), Error> {
        let sealed = self.place.read(name).await?;
        let sealed = sealed.ok_or_else(|| Error::Missing { what: name.to_owned() })?;
        to.place.write_named(name, sealed.to_vec()).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::archive::tests::{archive_in, new};
    use crate::base::tests::put;
    use crate::history::tests::first;
    use crate::segment::tests::with_log;
    use crate::{Depth, Owner};

    #[tokio::test]
    async fn backup_copied_to_a_tar_file_is_complete() {
        let (dir, archive) = new();
        let owner = Owner { city: "marisol".into(), number: 1 };
        archive.claim(&owner).await.unwrap();
        archive.raise_format(&owner).await.unwrap();
        with_log(&archive, &first(), &[(1, 4), (5, 4)]).await;
        put(&archive, 6, &[("CURRENT", b"1")]).await;
        let after = first().until(first().writer(), 8);
        let history = archive.begin((0, 1), Some(after), "").await.unwrap();
        with_log(&archive, &history, &[(9, 4)]).await;
        let copy = archive_in(&dir.path().join("marisol.tar"));
        let copied = archive.copy_newest(&history, &copy).await.unwrap();
        assert_eq!(copied, CopyReport { base: 6, segments: 2, bytes: 1 });
        drop(copy);

        let copy = archive_in(&dir.path().join("marisol.tar"));
        let found = copy.verify(Depth::Bytes).await.unwrap();
        assert_eq!((found.problems.len(), found.spans.len()), (0, 1), "{found:?}");
        assert_eq!((found.spans[0].first_index, found.spans[0].last_index), (6, 12));
        assert_eq!(copy.opened().await.unwrap(), [0]);
        assert_eq!((copy.owner().await.unwrap(), copy.format().await.unwrap()), (owner, 2));
    }
}
