//! Uploads people's encrypted keys to a backup location of their own. Every node does that, so that
//! a single node's copy is enough for a restore.

use super::{Backup, BackupPart, ticks};
use anyhow::Context;
use archive::{Archive, KeyCopyKind, KeyCopyOwner};
use node_process::clock;
use std::time::Duration;
use tokio::time::Instant;

/// Interval at which all keys are uploaded again, so that older copies can be deleted.
const ALL_EVERY: Duration = Duration::from_secs(7 * 24 * 3_600);

/// Keeps the backup of people's encryption keys up to date. Never returns, unless no location is
/// configured for it.
pub(super) async fn run(backup: &Backup) {
    let Some(to) = &backup.keys_to else {
        tracing::warn!(
            "the keys of people are not backed up. If all nodes lose their disks, nobody can read \
             names and addresses any more: set a place in backup.vault"
        );
        return;
    };
    let archive = backup.claimed(BackupPart::Keys, to).await;
    let mut ticks = ticks(backup.every);
    let (mut before, mut newest_all): (Option<u64>, Option<Instant>) = (None, None);
    loop {
        ticks.tick().await;
        // Changes from before the start of this node are not recorded, so it begins with all keys.
        let all = newest_all.is_none_or(|at| at.elapsed() >= ALL_EVERY);
        let written = async {
            let city = &backup.of.city;
            let of = KeyCopyOwner { incarnation: city.incarnation(), node: city.status().node_id };
            let mut last = match before {
                Some(before) => before,
                None => archive.newest_keys_of(of).await?,
            };
            let written = match all {
                true => write_all(backup, &archive, of, &mut last).await,
                false => write_changes(backup, &archive, of, &mut last).await,
            };
            before = Some(last);
            written
        };
        match written.await {
            Ok(()) => {
                backup.works(BackupPart::Keys);
                if all {
                    newest_all = Some(Instant::now());
                }
                backup.of.state.note(|known| known.keys_ms = Some(clock::now().0));
            }
            Err(error) => backup.failed(BackupPart::Keys, error.as_ref()),
        }
    }
}

/// Uploads all keys in several parts. `last` is the time of the last copy.
async fn write_all(
    backup: &Backup,
    archive: &Archive,
    of: KeyCopyOwner,
    last: &mut u64,
) -> anyhow::Result<()> {
    backup.of.people.record_changes();
    let (mut place, mut from) = (Some(0), None);
    while let Some(begin) = place {
        let people = backup.of.people.clone();
        let read = tokio::task::spawn_blocking(move || people.slots_from(begin)).await;
        let (slots, next) = read.context(READING)?.context(READING)?;
        let part = match next {
            Some(_) => KeyCopyKind::Partial,
            None => KeyCopyKind::Last { from },
        };
        *last = archive.put_keys(of, *last, &slots, part).await?;
        from.get_or_insert(*last);
        place = next;
    }
    Ok(())
}

/// Uploads the keys that were added or deleted since the last copy.
async fn write_changes(
    backup: &Backup,
    archive: &Archive,
    of: KeyCopyOwner,
    last: &mut u64,
) -> anyhow::Result<()> {
    let people = backup.of.people.clone();
    let read = tokio::task::spawn_blocking(move || people.changed_slots()).await;
    let (slots, names) = read.context(READING)?.context(READING)?;
    if names.is_empty() {
        return Ok(());
    }
    match archive.put_keys(of, *last, &slots, KeyCopyKind::Partial).await {
        Ok(at) => {
            *last = at;
            Ok(())
        }
        Err(error) => {
            backup.of.people.slots_changed(names);
            Err(error.into())
        }
    }
}

const READING: &str = "reading the keys of people";
