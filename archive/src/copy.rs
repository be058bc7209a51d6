//! Copies the newest base backup and the log after it to another backup location, for transport or
//! for a trial restore.

use crate::archive::Archive;
use crate::base::{self, part_name};
use crate::error::Error;
use crate::segment;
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
    /// Copies the newest base backup and the log after it. The objects stay encrypted as they are.
    ///
    /// # Errors
    /// There is no base backup, something is missing, or one of the backup locations does not
    /// answer.
    pub async fn copy_newest(&self, to: &Self) -> Result<CopyReport, Error> {
        to.claim(&self.owner().await?).await?;
        let mut newest = None;
        for of in self.opened().await? {
            newest = self.bases(of).await?.pop().map(|index| (of, index)).or(newest);
        }
        let (of, index) = newest.ok_or_else(|| Error::Missing { what: "base".to_owned() })?;
        let base = self.base(of, index).await?;
        if let Some(lost) = self.vanished(of, index + 1).await?.pop() {
            return Err(Error::Missing { what: lost.object });
        }
        let end = self.receipts(&segment::folder(of), index + 1).await?.pop();
        for part in base.parts() {
            self.copy_one(to, &part_name(part)).await?;
        }
        let firsts = self.segments(of, None).await?;
        let from = segment::place_of(&firsts, index + 1);
        for first in &firsts[from..] {
            self.copy_one(to, &segment::name(of, *first)).await?;
        }
        if let Some(end) = end {
            to.put_receipt(&segment::folder(of), end.first, end.last).await?;
        }
        // Written last, so that an incomplete copy contains nothing that can be restored.
        self.copy_one(to, &base::name(of, index)).await?;
        to.mark_open(of).await?;
        Ok(CopyReport { base: index, segments: firsts.len() - from, bytes: base.size() })
    }

    async fn copy_one(&self, to: &Self, name: &str) -> Result<(), Error> {
        let sealed = self.place.read(name).await?;
        let sealed = sealed.ok_or_else(|| Error::Missing { what: name.to_owned() })?;
        to.place.create(name, sealed.to_vec()).await.map(drop)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::archive::tests::{archive_in, new};
    use crate::base::tests::put;
    use crate::segment::tests::segment;
    use crate::{Depth, Owner};

    #[tokio::test]
    async fn backup_copied_to_a_tar_file_is_complete() {
        let (dir, archive) = new();
        archive.claim(&Owner { city: "marisol".into(), number: 1 }).await.unwrap();
        let mut previous = None;
        for first in [1, 5, 9] {
            previous = archive.put_segment(0, segment(first, 4, previous)).await.unwrap();
        }
        put(&archive, 6, &[("CURRENT", b"1")]).await;
        let copy = archive_in(&dir.path().join("marisol.tar"));
        let refused = archive.copy_newest(&copy).await.unwrap_err();
        assert!(matches!(refused, Error::Missing { .. }), "the city never took orders: {refused}");
        archive.mark_open(0).await.unwrap();
        let copied = archive.copy_newest(&copy).await.unwrap();
        assert_eq!(copied, CopyReport { base: 6, segments: 2, bytes: 1 });
        drop(copy);

        let copy = archive_in(&dir.path().join("marisol.tar"));
        let found = copy.verify(Depth::Bytes).await.unwrap();
        assert_eq!((found.problems.len(), found.spans.len()), (0, 1), "{found:?}");
        assert_eq!((found.spans[0].first_index, found.spans[0].last_index), (6, 12));
        assert_eq!(copy.opened().await.unwrap(), [0]);
    }
}
