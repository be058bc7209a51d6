//! A separate disk for a node: a file system in a file that can lose power. A power loss drops all
//! data that was not synced, which killing a process does not.

use crate::leftovers::name;
use crate::tools::{self, MKFS, MOUNT, XFS_IO};
use anyhow::{Context, Result, ensure};
use serde::Serialize;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Tool that unmounts. It belongs to the same package as `mount`.
const UMOUNT: tools::Tool = ("umount", MOUNT.1);
/// Maximum number of attempts to unmount. A killed process needs some time to release its files.
const ATTEMPTS: u32 = 100;
/// Interval between two attempts to unmount a volume.
const ATTEMPT: Duration = Duration::from_millis(20);
/// Name of a file that is written just before a power loss and never synced. Its content must be
/// lost, which proves that the fault worked.
const CANARY: &str = "canary";
const NEVER_SYNCED: &[u8] = b"never synced";
/// Free space in bytes on a full volume: at most one page.
const FULL: u64 = 4_096;
/// Number of attempts to take all free space.
const FILL_ROUNDS: usize = 5;
/// Free space in bytes below which a node cannot write.
pub(crate) const NO_ROOM: u64 = FULL * 256;
/// Name of the file that fills a volume.
const FILLER: &str = "filler";

/// A mounted file system.
#[derive(Debug)]
pub struct Volume {
    image: PathBuf,
    at: PathBuf,
    mounted: bool,
    before: BTreeMap<PathBuf, u64>,
}

/// Data lost in a power loss.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LostData {
    /// Whether the unsynced content written just before the power loss is gone.
    pub canary: bool,
    /// Lost bytes in all files.
    pub bytes: u64,
    /// Number of lost files, not counting the canary file that was written just before the power
    /// loss.
    pub files: usize,
}

/// Whether this machine has the required tools and permissions.
pub(crate) fn possible() -> Result<(), String> {
    tools::root()?;
    tools::present(&[MKFS, MOUNT, UMOUNT, XFS_IO])?;
    if !Path::new("/dev/loop-control").exists() {
        return Err("this kernel has no loop devices".to_owned());
    }
    Ok(())
}

impl Volume {
    /// Creates and mounts a volume of this size in `dir`.
    ///
    /// # Errors
    /// If a tool is missing or fails.
    pub async fn create(dir: &Path, id: u64, bytes: u64) -> Result<Self> {
        possible().map_err(anyhow::Error::msg)?;
        let image = dir.join(format!("node{id}.img"));
        let at = dir.join(name(&format!("disk{id}")));
        std::fs::create_dir_all(&at).with_context(|| at.display().to_string())?;
        File::create(&image)?.set_len(bytes)?;
        // Initialize all tables now, so that nothing writes to the volume in the background later.
        let eager = "lazy_itable_init=0,lazy_journal_init=0,nodiscard";
        tools::run(MKFS, &["-qF", "-m", "0", "-E", eager, &tools::text(&image)]).await?;
        let mut volume = Self { image, at, mounted: false, before: BTreeMap::new() };
        volume.mount().await?;
        Ok(volume)
    }

    /// Mount point.
    pub fn path(&self) -> &Path {
        &self.at
    }

    /// Cuts the power: from now on no write reaches the disk, synced or not. Kill the processes
    /// that use the volume afterwards.
    ///
    /// # Errors
    /// If a tool fails.
    pub async fn cut_power(&mut self) -> Result<()> {
        self.before = sizes(&self.at);
        self.leave_canary()?;
        tools::run(XFS_IO, &["-x", "-c", "shutdown", &tools::text(&self.at)]).await.map(drop)
    }

    fn leave_canary(&self) -> Result<()> {
        let canary = File::create(self.at.join(CANARY));
        canary.and_then(|mut file| file.write_all(NEVER_SYNCED)).context("the canary")
    }

    /// Restores the power and mounts the volume with the data that was really stored. No process
    /// may use the volume any more.
    ///
    /// # Errors
    /// If a tool fails or the volume is in use.
    pub async fn restore_power(&mut self) -> Result<LostData> {
        self.unmount().await?;
        self.mount().await?;
        let after = sizes(&self.at);
        let canary = self.at.join(CANARY);
        // Syncing another file may keep the name of this one, but never its content.
        let survived = std::fs::read(&canary).is_ok_and(|bytes| !bytes.is_empty());
        if canary.exists() {
            std::fs::remove_file(&canary)?;
        }
        let kept = |path: &PathBuf| after.get(path).copied().unwrap_or(0);
        let before = std::mem::take(&mut self.before);
        Ok(LostData {
            canary: !survived,
            bytes: before.iter().map(|(path, had)| had.saturating_sub(kept(path))).sum(),
            files: before.keys().filter(|path| !after.contains_key(*path)).count(),
        })
    }

    /// Fills the volume. Returns the bytes taken.
    ///
    /// # Errors
    /// If there is still free space.
    pub async fn fill(&self) -> Result<u64> {
        let filler = tools::text(&self.at.join(FILLER));
        let free = self.free()?;
        // Allocates without writing, which is fast for any size. Runs several times, since the
        // file's own metadata and the running node also take space, which can make it fail.
        let tool = ("fallocate", "util-linux");
        let mut allocated = Ok(());
        for _ in 0..FILL_ROUNDS {
            let bytes = self.free()?.saturating_sub(FULL) / FULL * FULL;
            if bytes > 0 {
                let had = std::fs::metadata(&filler).map_or(0, |file| file.len());
                let (at, bytes) = (had.to_string(), bytes.to_string());
                allocated = tools::run(tool, &["-o", &at, "-l", &bytes, &filler]).await.map(drop);
            }
        }
        let left = self.free()?;
        if left >= NO_ROOM {
            allocated?;
        }
        ensure!(left < NO_ROOM, "there are still {left} bytes free");
        Ok(free.saturating_sub(left))
    }

    /// Removes the file that fills the volume.
    ///
    /// # Errors
    /// If the file cannot be removed.
    pub fn empty(&self) -> Result<()> {
        std::fs::remove_file(self.at.join(FILLER)).context("the filler")
    }

    /// Free space in bytes.
    ///
    /// # Errors
    /// If the system call fails.
    pub fn free(&self) -> Result<u64> {
        let stat = rustix::fs::statvfs(&self.at)?;
        Ok(stat.f_bavail * stat.f_frsize)
    }

    async fn mount(&mut self) -> Result<()> {
        let (image, at) = (tools::text(&self.image), tools::text(&self.at));
        tools::run(MOUNT, &["-t", "ext4", "-o", "loop,noatime", &image, &at]).await?;
        self.mounted = true;
        Ok(())
    }

    async fn unmount(&mut self) -> Result<()> {
        let at = tools::text(&self.at);
        let mut failed = None;
        for _ in 0..ATTEMPTS {
            match tools::run(UMOUNT, &[&at]).await {
                Ok(_) => {
                    self.mounted = false;
                    return Ok(());
                }
                Err(error) => failed = Some(error),
            }
            tokio::time::sleep(ATTEMPT).await;
        }
        Err(failed.context("it was tried")?)
    }
}

impl Drop for Volume {
    fn drop(&mut self) {
        let at = tools::text(&self.at);
        let mut attempts = 0;
        while self.mounted && attempts < ATTEMPTS {
            self.mounted = !tools::run_blocking(UMOUNT, &[&at]);
            attempts += 1;
            if self.mounted {
                std::thread::sleep(ATTEMPT);
            }
        }
        if self.mounted {
            // Last resort: the volume is unmounted when its last user ends.
            tools::run_blocking(UMOUNT, &["-l", &at]);
        }
        // The next run removes remaining files.
        std::fs::remove_file(&self.image).unwrap_or_default();
        std::fs::remove_dir(&self.at).unwrap_or_default();
    }
}

/// Sizes of all files below a folder.
fn sizes(dir: &Path) -> BTreeMap<PathBuf, u64> {
    let (mut sizes, mut folders) = (BTreeMap::new(), vec![dir.to_owned()]);
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(&folder).into_iter().flatten().flatten() {
            let Ok(meta) = entry.metadata() else { continue };
            if meta.is_dir() {
                folders.push(entry.path());
            } else {
                sizes.insert(entry.path(), meta.len());
            }
        }
    }
    sizes
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZE: u64 = 64 << 20;

    async fn volume(dir: &Path) -> Option<Volume> {
        match possible() {
            Ok(()) => Some(Volume::create(dir, 1, SIZE).await.expect("a volume")),
            Err(why) => {
                test_needs::skip(why);
                None
            }
        }
    }

    #[tokio::test]
    async fn only_synced_data_survives_a_power_loss() {
        let dir = tempfile::tempdir().expect("a folder");
        let Some(mut volume) = volume(dir.path()).await else { return };
        let synced = volume.path().join("synced");
        let mut file = File::create(&synced).expect("a file");
        file.write_all(b"kept").expect("room");
        file.sync_all().expect("it syncs");
        File::open(volume.path()).and_then(|dir| dir.sync_all()).expect("it syncs");
        file.write_all(b"lost").expect("room");
        std::fs::write(volume.path().join("unsynced"), b"gone").expect("room");
        drop(file);
        volume.cut_power().await.expect("it goes dark");
        let lost = volume.restore_power().await.expect("it comes back");
        assert_eq!(lost, LostData { canary: true, bytes: 8, files: 1 });
        assert_eq!(std::fs::read(&synced).expect("it was synced"), b"kept");
        let place = volume.path().to_owned();
        drop(volume);
        assert!(!place.exists(), "it clears away what it made");
    }

    #[tokio::test]
    async fn unsynced_content_is_lost_in_a_power_cut_even_if_another_file_was_synced() {
        let dir = tempfile::tempdir().expect("a folder");
        let Some(mut volume) = volume(dir.path()).await else { return };
        volume.leave_canary().expect("room");
        let file = File::create(volume.path().join("neighbour")).expect("a file");
        file.sync_all().expect("it syncs");
        drop(file);
        let at = tools::text(volume.path());
        tools::run(XFS_IO, &["-x", "-c", "shutdown", &at]).await.expect("it goes dark");
        let lost = volume.restore_power().await.expect("it comes back");
        assert!(lost.canary, "{lost:?}");
    }

    #[tokio::test]
    async fn full_volume_rejects_writes_until_it_is_emptied() {
        let dir = tempfile::tempdir().expect("a folder");
        let Some(volume) = volume(dir.path()).await else { return };
        volume.fill().await.expect("it fills");
        let more = volume.path().join("more");
        let full = std::fs::write(&more, vec![7; 2 << 20]).map_err(|error| error.kind());
        assert_eq!(full, Err(std::io::ErrorKind::StorageFull));
        volume.empty().expect("it empties");
        std::fs::write(&more, vec![7; 2 << 20]).expect("there is room");
    }
}
