//! Stored snapshots. Each is a directory that never changes, with a checkpoint of the state and a
//! manifest. Two are kept: the newest one is sent to nodes that need it, and the one before may
//! still be on its way to a node.

use crate::recovery::snapshot_turns::SnapshotTurns;
use crate::settings::SNAPSHOT_FILES;
use crate::types::{LogId, SnapshotMeta};
use crate::wire::{self, proto};
use parking_lot::Mutex;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Read};
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

const MANIFEST: &str = "SNAPSHOT.pb";
/// Format of the manifest and of the files beside it. Increased only with a new level of the city.
const FORMAT: u32 = 1;
const KEPT: usize = 2;
const READ_BYTES: usize = 1 << 20;

/// A snapshot on this disk. Its files do not change while the directory exists.
#[derive(Clone, Debug)]
pub(crate) struct SnapshotDir {
    pub(crate) path: PathBuf,
    pub(crate) manifest: Arc<proto::SnapshotManifest>,
}

/// A snapshot on this disk, with its metadata for openraft.
pub(crate) type StoredSnapshot = (SnapshotMeta, SnapshotDir);

/// Directory of the stored snapshots, and the newest one.
#[derive(Debug)]
pub(crate) struct SnapshotStore {
    root: PathBuf,
    current: Mutex<Option<StoredSnapshot>>,
    /// The last snapshot that this process has made. The next one takes over its checksums. Those
    /// in a manifest from the disk could be damaged.
    made: Mutex<Option<SnapshotDir>>,
    received: AtomicU64,
    /// Coordinates the tasks that make and send snapshots.
    pub(crate) turns: SnapshotTurns,
}

impl SnapshotStore {
    /// Finds the newest complete snapshot, and removes incomplete ones after a crash.
    ///
    /// # Errors
    /// The disk cannot be read or written. `Unsupported` if a newer release made one of the
    /// snapshots. Nothing is removed then.
    pub(crate) fn open(root: &Path) -> io::Result<Self> {
        let (mut half_done, mut found) = (Vec::new(), Vec::new());
        for entry in fs::read_dir(root)? {
            let path = entry?.path();
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            if name.starts_with("received-") || name.ends_with(".part") {
                half_done.push(path);
            } else if name.starts_with("snapshot-") {
                match load(&path) {
                    Ok(kept) => found.push(kept),
                    Err(error) if error.kind() == io::ErrorKind::Unsupported => return Err(error),
                    Err(error) => {
                        tracing::warn!(%name, %error, "an incomplete snapshot is deleted");
                        half_done.push(path);
                    }
                }
            }
        }
        half_done.iter().try_for_each(|path| remove_dir(path))?;
        let newest = found.into_iter().max_by_key(|(meta, _)| index(meta));
        let shelf = Self {
            root: root.to_owned(),
            current: Mutex::new(newest),
            made: Mutex::new(None),
            received: AtomicU64::new(0),
            turns: SnapshotTurns::default(),
        };
        shelf.remove_old()?;
        Ok(shelf)
    }

    /// Returns the newest snapshot.
    pub(crate) fn current(&self) -> Option<StoredSnapshot> {
        self.current.lock().clone()
    }

    /// Returns the path for a new checkpoint. The directory does not exist yet.
    pub(crate) fn part(&self, meta: &SnapshotMeta) -> io::Result<PathBuf> {
        let path = self.root.join(format!("{}.part", name(meta)));
        remove_dir(&path)?;
        Ok(path)
    }

    /// Returns the path for an incoming snapshot. The directory does not exist yet.
    pub(crate) fn inbox(&self) -> io::Result<PathBuf> {
        let nonce = self.received.fetch_add(1, Ordering::Relaxed);
        let path = self.root.join(format!("received-{nonce}"));
        remove_dir(&path)?;
        Ok(path)
    }

    /// Turns a checkpoint into a snapshot: writes its manifest, makes it durable and stores it.
    /// Reads every file of it.
    pub(crate) fn put_checkpoint(
        &self,
        part: &Path,
        meta: &SnapshotMeta,
    ) -> io::Result<StoredSnapshot> {
        let before = self.made.lock().clone();
        let manifest = Arc::new(describe(part, meta, before.as_ref())?);
        write_manifest(part, &manifest)?;
        let made = SnapshotDir { path: part.to_owned(), manifest: Arc::clone(&manifest) };
        let stored = self.adopt(made, meta)?;
        if Arc::ptr_eq(&stored.1.manifest, &manifest) {
            *self.made.lock() = Some(stored.1.clone());
        }
        Ok(stored)
    }

    /// Moves a complete directory to its final path. If a snapshot of the same entry exists, its
    /// state is identical. It is kept, and the new one is removed.
    pub(crate) fn adopt(
        &self,
        dir: SnapshotDir,
        meta: &SnapshotMeta,
    ) -> io::Result<StoredSnapshot> {
        let path = self.root.join(name(meta));
        let mut current = self.current.lock();
        if let Some(kept) = current.as_ref().filter(|kept| kept.0.last_log_id == meta.last_log_id) {
            if kept.1.path != dir.path {
                remove_dir(&dir.path)?;
            }
            return Ok(kept.clone());
        }
        if dir.path != path {
            remove_dir(&path)?;
            fs::rename(&dir.path, &path)?;
        }
        sync_dir(&self.root)?;
        let kept = (meta.clone(), SnapshotDir { path, manifest: dir.manifest });
        // An older snapshot can be stored late, if a newer one was received while its checkpoint
        // was made.
        if current.as_ref().is_none_or(|c| index(&c.0) < index(meta)) {
            *current = Some(kept.clone());
        }
        drop(current);
        self.remove_old()?;
        Ok(kept)
    }

    /// Removes all snapshots. Durable on return.
    pub(crate) fn remove_all(&self) -> io::Result<()> {
        *self.current.lock() = None;
        self.keep_newest(0)?;
        sync_dir(&self.root)
    }

    fn remove_old(&self) -> io::Result<()> {
        self.keep_newest(KEPT)
    }

    pub(crate) fn keep_newest(&self, count: usize) -> io::Result<()> {
        let mut names = BTreeSet::new();
        for entry in fs::read_dir(&self.root)? {
            let name = entry?.file_name().to_string_lossy().into_owned();
            if name.starts_with("snapshot-") && !name.ends_with(".part") {
                names.insert(name);
            }
        }
        // The names have a fixed width, so their order is that of the indexes.
        for name in names.iter().rev().skip(count) {
            remove_dir(&self.root.join(name))?;
        }
        Ok(())
    }
}

/// Returns the metadata of a manifest for openraft.
pub(crate) fn meta_of(manifest: &proto::SnapshotManifest) -> io::Result<SnapshotMeta> {
    if manifest.format > FORMAT {
        let what = format!(
            "a snapshot has format {}, but this release only supports formats up to {FORMAT}: \
             start the newer release that wrote it; nothing was changed",
            manifest.format
        );
        return Err(io::Error::new(io::ErrorKind::Unsupported, what));
    }
    if manifest.format == 0 {
        return Err(wire::MalformedMessage("manifest without format").into());
    }
    let membership = manifest.last_membership.clone();
    let membership = membership.ok_or(wire::MalformedMessage("manifest without membership"))?;
    Ok(SnapshotMeta {
        last_log_id: wire::to_log_id(manifest.last_log_id.as_ref()),
        last_membership: wire::to_stored(membership)?,
    })
}

/// Whether a name is one that RocksDB gives to checkpoint files. Others are rejected on receipt, so
/// that a name can never contain a path separator.
pub(crate) fn is_checkpoint_file(name: &str) -> bool {
    let number = |s: &str| !s.is_empty() && s.bytes().all(|b| b.is_ascii_digit());
    name == "CURRENT"
        || name.strip_suffix(".sst").is_some_and(number)
        || name.strip_prefix("MANIFEST-").is_some_and(number)
        || name.strip_prefix("OPTIONS-").is_some_and(number)
}

pub(crate) fn sync_dir(path: &Path) -> io::Result<()> {
    File::open(path)?.sync_all()
}

pub(crate) fn remove_dir(dir: &Path) -> io::Result<()> {
    match fs::remove_dir_all(dir) {
        Err(e) if e.kind() != io::ErrorKind::NotFound => Err(e),
        _ => Ok(()),
    }
}

/// Writes the manifest. It must be the last file, since a directory with a manifest counts as
/// complete.
pub(crate) fn write_manifest(dir: &Path, manifest: &proto::SnapshotManifest) -> io::Result<()> {
    let path = dir.join(MANIFEST);
    fs::write(&path, wire::to_bytes(manifest))?;
    File::open(&path)?.sync_all()?;
    sync_dir(dir)
}

/// Reads the manifest of a snapshot, and checks the sizes of its files.
pub(crate) fn load(dir: &Path) -> io::Result<StoredSnapshot> {
    let bytes = fs::read(dir.join(MANIFEST))?;
    let manifest: proto::SnapshotManifest = wire::from_bytes(bytes.as_slice())?;
    let meta = meta_of(&manifest)?;
    for file in &manifest.files {
        let size = fs::metadata(dir.join(&file.name))?.len();
        if size != file.size {
            let what = format!("{} has {size} bytes instead of {}", file.name, file.size);
            return Err(io::Error::new(io::ErrorKind::InvalidData, what));
        }
    }
    Ok((meta, SnapshotDir { path: dir.to_owned(), manifest: Arc::new(manifest) }))
}

/// Lists the files of a checkpoint. Those that it shares with the snapshot `before` are not read.
fn describe(
    dir: &Path,
    meta: &SnapshotMeta,
    before: Option<&SnapshotDir>,
) -> io::Result<proto::SnapshotManifest> {
    let mut names = BTreeSet::new();
    for entry in fs::read_dir(dir)? {
        names.insert(entry?.file_name().to_string_lossy().into_owned());
    }
    let checkpoint = names.into_iter().filter(|name| is_checkpoint_file(name));
    let files = checkpoint
        .map(|name| {
            if let Some(shared) = before.and_then(|before| shared_file(before, dir, &name)) {
                return Ok(shared);
            }
            let (size, crc32c) = checksum(&dir.join(&name))?;
            Ok(proto::SnapshotFile { name, size, crc32c })
        })
        .collect::<io::Result<Vec<_>>>()?;
    if files.len() > SNAPSHOT_FILES {
        return Err(io::Error::other(format!("a snapshot of {} files", files.len())));
    }
    Ok(proto::SnapshotManifest {
        format: FORMAT,
        last_log_id: wire::log_id(meta.last_log_id.as_ref()),
        last_membership: Some(wire::stored(&meta.last_membership)),
        files,
    })
}

/// Returns a snapshot's description of the file `name` in `dir`, if both are links to one file.
fn shared_file(snapshot: &SnapshotDir, dir: &Path, name: &str) -> Option<proto::SnapshotFile> {
    let described = snapshot.manifest.files.iter().find(|file| file.name == name)?;
    let identity = |dir: &Path| {
        let file = fs::metadata(dir.join(name)).ok()?;
        Some((file.dev(), file.ino(), file.len()))
    };
    (identity(&snapshot.path)? == identity(dir)?).then(|| described.clone())
}

/// Syncs a file to disk, and returns its size and checksum.
pub(crate) fn checksum(path: &Path) -> io::Result<(u64, u32)> {
    let mut file = File::open(path)?;
    let mut buffer = vec![0; READ_BYTES];
    let (mut size, mut crc) = (0, 0);
    loop {
        let count = file.read(&mut buffer)?;
        if count == 0 {
            file.sync_all()?;
            return Ok((size, crc));
        }
        size += count as u64;
        crc = crc32c::crc32c_append(crc, &buffer[..count]);
    }
}

fn index(meta: &SnapshotMeta) -> Option<u64> {
    meta.last_log_id.as_ref().map(LogId::index)
}

fn name(meta: &SnapshotMeta) -> String {
    format!("snapshot-{:020}", index(meta).unwrap_or(0))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::{StoredMembership, TypeConfig};
    use openraft::alias::LogIdOf;
    use openraft::impls::leader_id_adv::LeaderId;

    fn meta(index: u64) -> SnapshotMeta {
        let leader = LeaderId { term: 1, node_id: 1 };
        let last_log_id = Some(LogIdOf::<TypeConfig>::new(leader, index));
        SnapshotMeta { last_log_id, last_membership: StoredMembership::default() }
    }

    fn put(shelf: &SnapshotStore, index: u64, content: &str) -> StoredSnapshot {
        let part = shelf.part(&meta(index)).unwrap();
        fs::create_dir(&part).unwrap();
        fs::write(part.join("CURRENT"), content).unwrap();
        fs::write(part.join("000007.sst"), [7; 3000]).unwrap();
        fs::write(part.join("LOG"), "not of the checkpoint").unwrap();
        shelf.put_checkpoint(&part, &meta(index)).unwrap()
    }

    fn names(root: &Path) -> Vec<String> {
        let entries = fs::read_dir(root).unwrap();
        let mut names: Vec<_> =
            entries.map(|e| e.unwrap().file_name().into_string().unwrap()).collect();
        names.sort();
        names
    }

    #[test]
    fn two_snapshots_are_kept_and_the_newest_is_found_after_a_restart() {
        let root = tempfile::tempdir().unwrap();
        let shelf = SnapshotStore::open(root.path()).unwrap();
        assert!(shelf.current().is_none());
        for index in [10, 20, 30] {
            put(&shelf, index, "a");
        }
        assert_eq!(
            names(root.path()),
            ["snapshot-00000000000000000020", "snapshot-00000000000000000030"]
        );
        let (meta30, dir) = shelf.current().unwrap();
        assert_eq!(meta30, meta(30));
        let files: Vec<_> = dir.manifest.files.iter().map(|f| (&*f.name, f.size)).collect();
        assert_eq!(files, [("000007.sst", 3000), ("CURRENT", 1)]);

        fs::create_dir(root.path().join("received-3")).unwrap();
        fs::create_dir(root.path().join("snapshot-00000000000000000040.part")).unwrap();
        let again = SnapshotStore::open(root.path()).unwrap();
        assert_eq!(again.current().unwrap().0, meta(30));
        assert_eq!(names(root.path()).len(), 2, "what was half done is gone");
    }

    #[test]
    fn file_that_is_shared_with_the_previous_snapshot_keeps_its_checksum() {
        let root = tempfile::tempdir().unwrap();
        let shelf = SnapshotStore::open(root.path()).unwrap();
        let (_, first) = put(&shelf, 10, "a");
        let part = shelf.part(&meta(20)).unwrap();
        fs::create_dir(&part).unwrap();
        fs::hard_link(first.path.join("000007.sst"), part.join("000007.sst")).unwrap();
        fs::write(part.join("CURRENT"), "b").unwrap();
        // Damage after the first snapshot must not get a valid checksum.
        fs::write(part.join("000007.sst"), [8; 3000]).unwrap();
        let (_, second) = shelf.put_checkpoint(&part, &meta(20)).unwrap();
        let sums = |dir: &SnapshotDir| [0, 1].map(|place| dir.manifest.files[place].crc32c);
        assert_eq!(sums(&second), [sums(&first)[0], crc32c::crc32c(b"b")]);
    }

    #[test]
    fn incomplete_snapshot_is_removed_and_the_previous_one_is_used() {
        let root = tempfile::tempdir().unwrap();
        let shelf = SnapshotStore::open(root.path()).unwrap();
        put(&shelf, 10, "a");
        let (_, dir) = put(&shelf, 20, "a");
        fs::write(dir.path.join("000007.sst"), [7; 2999]).unwrap();
        let again = SnapshotStore::open(root.path()).unwrap();
        assert_eq!(again.current().unwrap().0, meta(10));
        assert_eq!(names(root.path()).len(), 1);
    }

    #[test]
    fn snapshot_of_a_newer_release_is_an_error_and_nothing_is_removed() {
        let root = tempfile::tempdir().unwrap();
        let shelf = SnapshotStore::open(root.path()).unwrap();
        put(&shelf, 10, "a");
        let (_, dir) = put(&shelf, 20, "a");
        let newer = proto::SnapshotManifest { format: FORMAT + 1, ..(*dir.manifest).clone() };
        write_manifest(&dir.path, &newer).unwrap();
        fs::create_dir(root.path().join("received-3")).unwrap();
        let before = names(root.path());
        let error = SnapshotStore::open(root.path()).unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::Unsupported);
        assert!(error.to_string().contains("start the newer release"), "{error}");
        assert_eq!(names(root.path()), before);
    }

    #[test]
    fn older_snapshot_does_not_replace_a_newer_one() {
        let root = tempfile::tempdir().unwrap();
        let shelf = SnapshotStore::open(root.path()).unwrap();
        put(&shelf, 20, "a");
        put(&shelf, 10, "late");
        assert_eq!(shelf.current().unwrap().0, meta(20));
    }

    #[test]
    fn only_checkpoint_file_names_are_accepted() {
        for name in ["CURRENT", "000012.sst", "MANIFEST-000004", "OPTIONS-000007"] {
            assert!(is_checkpoint_file(name), "{name}");
        }
        for name in ["", ".sst", "../000012.sst", "a/b.sst", "LOCK", "SNAPSHOT.pb", "MANIFEST-"] {
            assert!(!is_checkpoint_file(name), "{name}");
        }
    }
}
