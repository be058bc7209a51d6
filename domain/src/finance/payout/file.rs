//! Releases a run once the backup has it, and records the downloads of its SEPA file.

use super::{PayoutRoute, PayoutRun};
use crate::account::OperatorRole;
use crate::authority::{require_operator, require_system};
use crate::books::founded;
use crate::calendar::LocalDate;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::RunId;
use crate::level::Level;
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
    /// Day on which the bank is to pay. `None` keeps that of the last download.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub execute_on: Option<LocalDate>,
}

impl DownloadFile {
    pub(crate) fn since(&self) -> Level {
        if self.execute_on.is_some() { Level::FOUR } else { Level::THREE }
    }
}

/// Contents of a SEPA file that must stay the same in its next download.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileTerms {
    pub execute_on: LocalDate,
    /// Name of the platform on the payees' bank statements.
    pub brand: String,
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
    Ok(store(Changes::new(stamp), PayoutRun { is_released: true, ..Arc::unwrap_or_clone(run) }))
}

pub(crate) fn download_file(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    DownloadFile { run_id, key, again, execute_on }: DownloadFile,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    let run = city.payout_run(run_id)?.ok_or(Rejection::PayoutUnknown)?;
    if run.debtor.is_none() {
        return Err(PayoutProblem::NoFile.into());
    }
    // Checked before the repeat, since the answer to each is the file.
    let (mut is_any_paid, mut open) = (false, Vec::new());
    for id in &run.payouts {
        let details = city.payout(*id)?.and_then(|payout| payout.details.clone());
        let Some(details) = details.filter(|it| matches!(it.route, PayoutRoute::Sepa(_))) else {
            continue;
        };
        if details.has_failed() {
            return Err(PayoutProblem::FileOutdated.into());
        }
        is_any_paid |= !details.is_open();
        open.extend(details.is_open().then_some(*id));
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
    let (mut changes, mut run) = (Changes::new(stamp), Arc::unwrap_or_clone(run));
    if let Some(execute_on) = execute_on {
        // The file names the statements, so they need their numbers before the bank has paid.
        for id in open {
            changes.issue_statement(city, &*city.payout(id)?.ok_or(Rejection::PayoutUnknown)?)?;
        }
        let brand = match run.file {
            Some(file) => file.brand,
            None => crate::paper::brand(city)?,
        };
        run.file = Some(FileTerms { execute_on, brand });
    }
    Ok(store(changes, PayoutRun { download, ..run }))
}

fn store(mut changes: Changes, run: PayoutRun) -> Outcome {
    let stamp = changes.stamp();
    changes.event(Event::RunChanged { run_id: run.id });
    changes.write(Write::PayoutRun(Arc::new(PayoutRun { revision: stamp.index, ..run })));
    changes.yes()
}
