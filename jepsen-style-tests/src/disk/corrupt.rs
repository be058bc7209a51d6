//! Damages files of a stopped node: flips bits, truncates files or restores old blocks. The history
//! records the damaged range.

use crate::nemesis::{Damage, Store};
use crate::random::Random;
use anyhow::{Context, Result, bail};
use serde::Serialize;
use std::fs::{self, File};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Size in bytes of a block that is zeroed to simulate a lost write. A disk that lost a write
/// returns the block's old content, which is zeros at first.
const BLOCK: u64 = 4_096;
/// Time without a change of the tables after which no compaction is assumed to run.
const REST: Duration = Duration::from_secs(1);

/// A damaged range in a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DamagedRange {
    /// Path of the file, relative to the data folder of the node.
    pub file: PathBuf,
    /// Size of the file before the damage, in bytes.
    pub size: u64,
    /// Offset of the damage in bytes.
    pub offset: u64,
    /// Length of the damage in bytes.
    pub bytes: u64,
}

/// Waits until the tables of a running node stay the same. A node that is killed in a compaction
/// leaves tables that it never reads again, so damage to them would be no fault.
///
/// # Errors
/// If they keep changing.
pub async fn until_tables_rest(data: &Path) -> Result<()> {
    for _ in 0..20 {
        let before = files(data, Store::Table);
        tokio::time::sleep(REST).await;
        if files(data, Store::Table) == before {
            return Ok(());
        }
    }
    bail!("the tables in {} keep changing", data.display())
}

/// Damages the largest file of this kind in `data`.
///
/// # Errors
/// If there is no such file or it cannot be written.
pub fn wound(
    data: &Path,
    store: Store,
    damage: Damage,
    random: &mut Random,
) -> Result<DamagedRange> {
    let mut files = files(data, store);
    if store == Store::Snapshot {
        // Names have a fixed width, so the last folder is the newest snapshot. This is the one that
        // is sent to other nodes.
        let newest = files.iter().filter_map(|(_, path)| path.parent()).max().map(Path::to_owned);
        files.retain(|(_, path)| path.parent() == newest.as_deref());
    }
    files.sort();
    let (size, path) = files.pop().with_context(|| format!("there is no {store:?} to damage"))?;
    part_ways(&path).with_context(|| path.display().to_string())?;
    let file = File::options().read(true).write(true).open(&path);
    let file = file.with_context(|| path.display().to_string())?;
    let at = |limit: u64, random: &mut Random| {
        random.below(usize::try_from(limit).unwrap_or(usize::MAX)) as u64
    };
    let (offset, bytes) = match damage {
        Damage::Flip => {
            // Damage the middle half, which contains neither the header nor a partly written end.
            let offset = size / 4 + at(size / 2, random);
            let mut byte = [0];
            file.read_exact_at(&mut byte, offset)?;
            byte[0] ^= 1 << random.below(8);
            file.write_all_at(&byte, offset)?;
            (offset, 1)
        }
        Damage::Truncate => {
            let offset = size / 2 + at(size / 4, random);
            file.set_len(offset)?;
            (offset, size - offset)
        }
        Damage::RollBack => {
            let blocks = (size / BLOCK).max(1);
            let offset = (blocks / 2 + at(blocks / 4, random)) * BLOCK;
            let bytes = BLOCK.min(size.saturating_sub(offset));
            file.write_all_at(&vec![0; usize::try_from(bytes)?], offset)?;
            (offset, bytes)
        }
    };
    file.sync_all()?;
    let file = path.strip_prefix(data).unwrap_or(&path).to_owned();
    Ok(DamagedRange { file, size, offset, bytes })
}

/// Replaces a hard link by a copy with equal content. Snapshots and live state share table files,
/// and only one of them must be damaged.
fn part_ways(path: &Path) -> io::Result<()> {
    let copy = path.with_extension("copy");
    fs::copy(path, &copy)?;
    fs::rename(&copy, path)
}

/// Non-empty files of a kind with their sizes.
fn files(data: &Path, store: Store) -> Vec<(u64, PathBuf)> {
    let (mut found, mut folders) = (Vec::new(), vec![(data.to_owned(), false)]);
    while let Some((folder, in_snapshot)) = folders.pop() {
        for entry in fs::read_dir(&folder).into_iter().flatten().flatten() {
            let Ok(meta) = entry.metadata() else { continue };
            let name = entry.file_name().to_string_lossy().into_owned();
            if meta.is_dir() {
                folders.push((entry.path(), in_snapshot || name.starts_with("snapshot-")));
            } else if meta.len() > 0 && belongs(&name, in_snapshot, store) {
                found.push((meta.len(), entry.path()));
            }
        }
    }
    found
}

fn belongs(name: &str, in_snapshot: bool, store: Store) -> bool {
    match store {
        Store::Snapshot => in_snapshot && name.ends_with(".sst"),
        Store::Wal => !in_snapshot && name.ends_with(".log"),
        Store::Table => !in_snapshot && name.ends_with(".sst"),
        Store::Manifest => !in_snapshot && name.starts_with("MANIFEST-"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn damage_to_a_snapshot_leaves_the_live_state_intact() {
        let dir = tempfile::tempdir().expect("a folder");
        let (live, spare) = (dir.path().join("state-1"), dir.path().join("snapshot-7"));
        let whole = vec![7_u8; 40_000];
        fs::create_dir(&live).expect("a folder");
        fs::create_dir(&spare).expect("a folder");
        fs::write(live.join("000009.sst"), &whole).expect("a file");
        for (store, hurt, sound) in
            [(Store::Snapshot, &spare, &live), (Store::Table, &live, &spare)]
        {
            let _ = fs::remove_file(spare.join("000009.sst"));
            fs::write(live.join("000009.sst"), &whole).expect("a file");
            fs::hard_link(live.join("000009.sst"), spare.join("000009.sst")).expect("a link");
            for damage in [Damage::Flip, Damage::Truncate, Damage::RollBack] {
                wound(dir.path(), store, damage, &mut Random::new(3)).expect("a wound");
                assert_eq!(fs::read(sound.join("000009.sst")).expect("a file"), whole);
                assert_ne!(fs::read(hurt.join("000009.sst")).expect("a file"), whole);
            }
        }
    }

    #[tokio::test]
    async fn table_that_a_compaction_removes_is_not_damaged() {
        let dir = tempfile::tempdir().expect("a folder");
        let [old, new] = ["000009.sst", "000010.sst"].map(|name| dir.path().join(name));
        fs::write(&old, [7; 2_000]).expect("a file");
        fs::write(&new, [7; 1_000]).expect("a file");
        let damage = async {
            until_tables_rest(dir.path()).await.expect("rest");
            wound(dir.path(), Store::Table, Damage::Flip, &mut Random::new(3)).expect("a wound")
        };
        let (wound, ()) = tokio::join!(damage, async { fs::remove_file(&old).expect("it goes") });
        assert_eq!(wound.file, Path::new("000010.sst"));
    }

    #[test]
    fn only_the_reported_range_is_damaged() {
        let dir = tempfile::tempdir().expect("a folder");
        let whole: Vec<u8> = (0..40_000_u32).map(|n| (n % 251) as u8 + 1).collect();
        for (store, name) in [
            (Store::Wal, "raft-log/000004.log"),
            (Store::Table, "state/000009.sst"),
            (Store::Manifest, "state/MANIFEST-000003"),
            (Store::Snapshot, "snapshots/snapshot-7/000009.sst"),
        ] {
            for damage in [Damage::Flip, Damage::Truncate, Damage::RollBack] {
                let path = dir.path().join(name);
                fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
                fs::write(&path, &whole).expect("a file");
                let wound = wound(dir.path(), store, damage, &mut Random::new(3));
                let wound = wound.expect("a wound");
                assert_eq!(wound.file, Path::new(name));
                let now = fs::read(&path).expect("a file");
                let same = |at: &usize| now.get(*at) == whole.get(*at);
                let changed: Vec<_> = (0..whole.len()).filter(|at| !same(at)).collect();
                assert_eq!(changed.first().map(|at| *at as u64), Some(wound.offset));
                assert_eq!(changed.len() as u64, wound.bytes, "{damage:?} of {name}");
                fs::remove_file(&path).expect("it goes");
            }
            let none = wound(dir.path(), store, Damage::Flip, &mut Random::new(3));
            assert!(none.is_err(), "there is nothing to damage");
        }
    }
}
