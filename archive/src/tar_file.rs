//! A backup in one `.tar`, which is easy to carry and can be listed by any `tar`. Objects are only
//! added.

use crate::error::Error;
use crate::now_ms;
use crate::store::ListedObject;
use bytes::Bytes;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{File, OpenOptions, TryLockError};
use std::io;
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::Path;
use std::sync::Arc;

const BLOCK: u64 = 512;
/// Two empty blocks end a `.tar`.
const END: [u8; 2 * BLOCK as usize] = [0; 2 * BLOCK as usize];

/// The open file with an index of its objects.
#[derive(Debug)]
pub(crate) struct TarFile {
    file: Arc<File>,
    inner: Arc<Mutex<Inner>>,
}

#[derive(Debug, Default)]
struct Inner {
    objects: BTreeMap<String, TarEntry>,
    /// Offset in the tar file at which the next entry's header is written.
    end: u64,
    /// Whether this program has locked the file for writing.
    is_locked: bool,
}

#[derive(Clone, Copy, Debug)]
struct TarEntry {
    at: u64,
    size: u64,
    written_ms: i64,
}

impl TarFile {
    /// Creates an empty file if it does not exist.
    pub(crate) fn make(path: &Path) -> io::Result<()> {
        let mut options = OpenOptions::new();
        options.write(true).create(true).truncate(false).mode(0o600).open(path).map(drop)
    }

    pub(crate) fn open(path: &Path) -> io::Result<Self> {
        let file = OpenOptions::new().read(true).write(true).open(path);
        let file = file.or_else(|error| {
            // A file that cannot be written can still be read.
            let is_kept = matches!(
                error.kind(),
                io::ErrorKind::PermissionDenied | io::ErrorKind::ReadOnlyFilesystem
            );
            if is_kept { File::open(path) } else { Err(error) }
        })?;
        let (length, mut inner) = (file.metadata()?.len(), Inner::default());
        let mut archive = tar::Archive::new(&file);
        for entry in archive.entries_with_seek()? {
            // An object that a crash has left incomplete was never part of the backup.
            let Ok(entry) = entry else { break };
            let (at, size) = (entry.raw_file_position(), entry.size());
            let end = at + size.next_multiple_of(BLOCK);
            if end > length {
                break;
            }
            let name = entry.path()?.to_string_lossy().into_owned();
            let seconds = entry.header().mtime().unwrap_or(0);
            let written_ms = i64::try_from(seconds).unwrap_or(0).saturating_mul(1_000);
            inner.objects.insert(name, TarEntry { at, size, written_ms });
            inner.end = end;
        }
        Ok(Self { file: Arc::new(file), inner: Arc::new(Mutex::new(inner)) })
    }

    pub(crate) async fn create(&self, name: &str, bytes: Vec<u8>) -> Result<bool, Error> {
        let (file, inner, owned) = (self.file.clone(), self.inner.clone(), name.to_owned());
        let work = move || append(&file, &mut inner.lock(), owned, &bytes);
        blocking(work).await.map_err(Error::io("write", name))
    }

    pub(crate) async fn read(&self, name: &str) -> Result<Option<Bytes>, Error> {
        let Some(place) = self.inner.lock().objects.get(name).copied() else { return Ok(None) };
        let file = self.file.clone();
        let work = move || {
            let size = usize::try_from(place.size).map_err(io::Error::other)?;
            let mut bytes = vec![0; size];
            file.read_exact_at(&mut bytes, place.at)?;
            Ok(Some(bytes.into()))
        };
        blocking(work).await.map_err(Error::io("read", name))
    }

    pub(crate) fn list(&self, folder: &str, after: Option<&str>) -> Vec<ListedObject> {
        let folder = format!("{folder}/");
        let inner = self.inner.lock();
        let below = inner.objects.iter().filter(|(name, _)| name.starts_with(&folder));
        let behind = below.filter(|(name, _)| after.is_none_or(|after| name.as_str() > after));
        behind
            .map(|(name, place)| ListedObject {
                name: name.clone(),
                size: place.size,
                written_ms: place.written_ms,
            })
            .collect()
    }

    pub(crate) fn folders(&self) -> Vec<String> {
        let inner = self.inner.lock();
        let folders = inner.objects.keys().filter_map(|name| name.split_once('/'));
        let folders: BTreeSet<_> = folders.map(|(folder, _)| folder.to_owned()).collect();
        folders.into_iter().collect()
    }
}

/// Writes the content first and the header last, so that an incomplete object does not exist.
fn append(file: &File, inner: &mut Inner, name: String, bytes: &[u8]) -> io::Result<bool> {
    if inner.objects.contains_key(&name) {
        return Ok(false);
    }
    lock(file, inner)?;
    let (size, written_ms) = (bytes.len() as u64, now_ms());
    let mut header = tar::Header::new_ustar();
    header.set_path(&name)?;
    header.set_size(size);
    header.set_mode(0o600);
    header.set_mtime(u64::try_from(written_ms / 1_000).unwrap_or(0));
    header.set_cksum();
    let at = inner.end + BLOCK;
    let end = at + size.next_multiple_of(BLOCK);
    file.write_all_at(&END, end)?;
    file.write_all_at(bytes, at)?;
    file.sync_data()?;
    file.write_all_at(header.as_bytes(), inner.end)?;
    file.sync_data()?;
    inner.objects.insert(name, TarEntry { at, size, written_ms });
    inner.end = end;
    Ok(true)
}

/// Locks the file before the first write. Two programs that write at once would overwrite each
/// other's objects.
fn lock(file: &File, inner: &mut Inner) -> io::Result<()> {
    if inner.is_locked {
        return Ok(());
    }
    let busy =
        || io::Error::new(io::ErrorKind::ResourceBusy, "another program writes to this file");
    file.try_lock().map_err(|error| match error {
        TryLockError::Error(error) => error,
        TryLockError::WouldBlock => busy(),
    })?;
    // Another program may have written between the opening and the lock.
    let mut next = [0; BLOCK as usize];
    let read = file.read_at(&mut next, inner.end)?;
    if next[..read].iter().any(|byte| *byte != 0) {
        return Err(busy());
    }
    inner.is_locked = true;
    Ok(())
}

async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> io::Result<T> + Send + 'static,
) -> io::Result<T> {
    tokio::task::spawn_blocking(work).await.map_err(io::Error::other)?
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn half_written_tar_entry_is_ignored_and_overwritten_by_the_next_write() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("city.tar");
        TarFile::make(&path).unwrap();
        let file = TarFile::open(&path).unwrap();
        assert!(file.create("city", b"marisol".to_vec()).await.unwrap());
        assert!(file.create("0/log/1", vec![7; 600]).await.unwrap());
        assert!(!file.create("city", b"other".to_vec()).await.unwrap());
        drop(file);
        // A crash while the third object was written: its content is there, but not its header.
        let mut torn = std::fs::read(&path).unwrap();
        let end = torn.len();
        torn[end - 512..].fill(9);
        std::fs::write(&path, torn).unwrap();

        let file = TarFile::open(&path).unwrap();
        assert_eq!(file.read("city").await.unwrap().unwrap(), "marisol");
        assert_eq!(file.folders(), ["0"]);
        assert!(file.create("0/log/2", vec![8; 10]).await.unwrap());
        drop(file);
        let names = || -> Vec<String> {
            let mut archive = tar::Archive::new(File::open(&path).unwrap());
            let entries = archive.entries().unwrap();
            entries.map(|e| e.unwrap().path().unwrap().display().to_string()).collect()
        };
        assert_eq!(names(), ["city", "0/log/1", "0/log/2"]);
    }

    #[tokio::test]
    async fn second_writer_of_a_tar_backup_is_rejected() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("city.tar");
        TarFile::make(&path).unwrap();
        let (one, other) = (TarFile::open(&path).unwrap(), TarFile::open(&path).unwrap());
        assert!(one.create("city", b"marisol".to_vec()).await.unwrap());
        assert!(other.create("0/log/1", vec![7]).await.is_err(), "it is locked");
        drop(one);
        // The lock is free, but the index of this program is old.
        assert!(other.create("0/log/1", vec![7]).await.is_err(), "it was changed");
        assert_eq!(TarFile::open(&path).unwrap().read("city").await.unwrap().unwrap(), "marisol");
    }
}
