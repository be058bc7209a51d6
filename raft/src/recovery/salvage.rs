//! Copies a snapshot out of a data folder, whose log and state may be lost or damaged.

use crate::recovery::repair;
use crate::recovery::snapshot::{self, SnapshotDir};
use std::path::Path;
use std::{fs, io};

/// Copies the newest intact snapshot to the new folder `to`. `from` is a data folder or the folder
/// of one snapshot, and is not changed. Blocks, so do not call it in async code.
///
/// # Errors
/// There is no intact snapshot, the node's data is known to be wrong, or `to` cannot be written.
pub fn copy_newest_snapshot(from: &Path, to: &Path) -> io::Result<()> {
    if repair::is_needed(from) {
        return Err(repair::unfit_for_restore());
    }
    let mut folders = Vec::new();
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        if entry.file_name().to_string_lossy().starts_with("snapshot-") {
            folders.push(entry.path());
        }
    }
    if folders.is_empty() {
        folders.push(from.to_owned());
    }
    // The names have a fixed width, so their order is that of the indexes.
    folders.sort_unstable();
    let mut problems = Vec::new();
    for folder in folders.iter().rev() {
        match intact(folder) {
            Ok(snapshot) => return copy(&snapshot, to),
            Err(error) => problems.push(format!("{}: {error}", folder.display())),
        }
    }
    Err(io::Error::other(format!("there is no intact snapshot ({})", problems.join("; "))))
}

/// Reads all files of a snapshot, and compares them with its manifest.
fn intact(folder: &Path) -> io::Result<SnapshotDir> {
    let (_, dir) = snapshot::load(folder)?;
    for file in &dir.manifest.files {
        let is_intact = snapshot::is_checkpoint_file(&file.name)
            && snapshot::checksum(&folder.join(&file.name))? == (file.size, file.crc32c);
        if !is_intact {
            return Err(io::Error::other(format!("{} is damaged", file.name)));
        }
    }
    Ok(dir)
}

fn copy(from: &SnapshotDir, to: &Path) -> io::Result<()> {
    fs::create_dir(to)?;
    let mut names = from.manifest.files.iter().map(|file| &file.name);
    names.try_for_each(|name| fs::copy(from.path.join(name), to.join(name)).map(drop))
}
