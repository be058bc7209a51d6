//! Releases a run once the backup has it, and records the downloads of its SEPA file.

use super::{PayoutRoute, PayoutRun};
use crate::account::OperatorRole;
use crate::authority::{require_operator, require_system};
use crate::books::founded;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::RunId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::{PayoutProblem, Rejection};
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Records that the backup has a run. Proposed by the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleaseRun {
    pub run_id: RunId,
}

/// Allows one download of a run's SEPA file. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DownloadFile {
    pub run_id: RunId,
    /// Hash of the operator and the request's idempotency key.
    pub key: Digest,
    /// True if the operator was warned that the bank may have the file already.
    pub again: bool,
}

/// A download of a SEPA file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileDownload {
    /// Number of downloads, with this one.
    pub count: u32,
    pub at: Timestamp,
    pub key: Digest,
}

pub(crate) fn release_run(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    ReleaseRun { run_id }: ReleaseRun,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let run = city.payout_run(run_id)?.ok_or(Rejection::PayoutUnknown)?;
    if run.is_released {
        return Ok(Outcome::unchanged(run.revision));
    }
    Ok(store(stamp, PayoutRun { is_released: true, ..Arc::unwrap_or_clone(run) }))
}

pub(crate) fn download_file(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    DownloadFile { run_id, key, again }: DownloadFile,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    let run = city.payout_run(run_id)?.ok_or(Rejection::PayoutUnknown)?;
    if run.debtor.is_none() {
        return Err(PayoutProblem::NoFile.into());
    }
    // Checked before the repeat, since the answer to each is the file.
    let mut is_any_paid = false;
    for id in &run.payouts {
        let details = city.payout(*id)?.and_then(|payout| payout.details.clone());
        let Some(details) = details.filter(|it| matches!(it.route, PayoutRoute::Sepa(_))) else {
            continue;
        };
        if details.has_failed() {
            return Err(PayoutProblem::FileOutdated.into());
        }
        is_any_paid |= !details.is_open();
    }
    if run.download.is_some_and(|it| it.key == key) {
        return Ok(Outcome::unchanged(run.revision));
    }
    if !run.is_released {
        return Err(Rejection::RunNotReleased.into());
    }
    // A restore may have lost the record of a download.
    let is_restored = founded(city)?.restored.is_some_and(|it| it.from > run.made_index);
    if !again && (run.download.is_some() || is_restored || is_any_paid) {
        return Err(Rejection::FileDownloaded { at: run.download.map(|it| it.at) }.into());
    }
    let count = run.download.map_or(0, |it| it.count).saturating_add(1);
    let download = Some(FileDownload { count, at: stamp.at, key });
    Ok(store(stamp, PayoutRun { download, ..Arc::unwrap_or_clone(run) }))
}

fn store(stamp: &Stamp, run: PayoutRun) -> Outcome {
    let mut changes = Changes::new(stamp);
    changes.event(Event::RunChanged { run_id: run.id });
    changes.write(Write::PayoutRun(Arc::new(PayoutRun { revision: stamp.index, ..run })));
    changes.yes()
}
