//! Decides on the leader what the other histories in the backup are, and tells operators of those
//! that only they can judge.

use super::choosing::describe;
use super::comparing::common_part;
use super::{Backup, BackupPart};
use archive::{Archive, Histories, History};
use raft::LogMatch;

/// Replaces the histories that this city has taken over, and reports the others.
///
/// # Errors
/// If the backup cannot be read or written.
pub(super) async fn settle(
    backup: &Backup,
    archive: &Archive,
    own: &History,
    found: &Histories,
) -> anyhow::Result<()> {
    let (of, mut rivals) = (own.incarnation(), Vec::new());
    let current = found.rivals_of(own.writer());
    for other in &found.all {
        let is_current = current.contains(&other);
        let is_taken_over = match other.incarnation() {
            _ if other.writer() == own.writer() || other.is_replaced_by(of) => false,
            older if older < of => ended_before(archive, other, of).await?,
            same if same == of && is_current => is_part_of(backup, archive, other, own).await?,
            _ => false,
        };
        if is_taken_over {
            archive.replace_history(other, of).await?;
        } else if is_current {
            rivals.push(describe(archive, other).await);
        }
    }
    if rivals.is_empty() {
        backup.works(BackupPart::History);
        return Ok(());
    }
    let why = format!(
        "another copy of this city has written to the backup ({}), so a restore must ask which \
         history is meant. Stop that copy. If this city is the real one, confirm that in the \
         desk's overview, or run `fdctl backup keep {} --config FILE`",
        rivals.join("; "),
        own.writer()
    );
    if backup.of.state.fails(BackupPart::History, &why) {
        tracing::error!("{why}");
    }
    Ok(())
}

/// Returns true if a history had ended when the restore that made an incarnation began. Its
/// operator has then chosen what to keep of it. The incarnation is that time in whole seconds.
async fn ended_before(archive: &Archive, other: &History, of: u64) -> anyhow::Result<bool> {
    let second = archive.written_ms(other).await? / 1_000;
    Ok(second <= i64::try_from(of).unwrap_or(i64::MAX))
}

/// Returns true if a history is only a late upload of an earlier leader of this city. A younger
/// writer with this node's id is a copy of it, even while it has nothing of its own.
async fn is_part_of(
    backup: &Backup,
    archive: &Archive,
    other: &History,
    own: &History,
) -> anyhow::Result<bool> {
    let (theirs, ours) = (other.writer(), own.writer());
    if theirs.node == ours.node && theirs.started_ms > ours.started_ms {
        return Ok(false);
    }
    Ok(common_part(backup, archive, other).await?.is_some_and(|it| it.whole == LogMatch::Same))
}
