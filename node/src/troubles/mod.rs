//! Troubles of the city that need an operator, such as a failing backup, as this node knows them.
//!
//! They are not in the log, since a full disk or a lost majority must be reported too. Nodes
//! exchange what they find and what operators were told, and each keeps that in a file.
//! `http/cluster/warnings.rs` finds troubles, and `watching` sends the messages.

mod list;

pub(crate) use list::{Phase, Trouble};

use api::overview::NeedKind;
use api::server::Https;
use cluster_config::Config;
use domain::time::Timestamp;
use list::TroubleList;
use node_process::clock;
use node_process::failing_payments::FailingPayments;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::{fs, io};

/// Name of the file in the data folder.
const FILE: &str = "troubles";
/// Maximum length of a trouble's details, in characters.
const DETAIL_LETTERS: usize = 1_500;
/// Troubles that end only when some node has seen their subject work. A node that has just started
/// has not seen it fail either.
const ENDED_BY_SUCCESS: [NeedKind; 4] =
    [NeedKind::BackupFails, NeedKind::BackupHistory, NeedKind::MailFails, NeedKind::SmsFails];
/// Troubles that a node still has while it does not answer.
const OF_A_MACHINE: [NeedKind; 4] = [
    NeedKind::DiskFilling,
    NeedKind::CertificateEnds,
    NeedKind::TimeInDoubt,
    NeedKind::ServerWarning,
];
const INTERRUPTED: &str = "the node stopped meanwhile. If it ran out of memory, give it more";

/// Troubles and their sources. Cheap to clone.
#[derive(Clone, Debug)]
pub(crate) struct Troubles {
    file: PathBuf,
    /// Content of the file.
    saved: Arc<Mutex<TroubleMemory>>,
    known: Arc<Mutex<KnownTroubles>>,
    /// `None` unless the node serves HTTPS.
    pub(crate) https: Option<Https>,
    pub(crate) payments: FailingPayments,
}

#[derive(Debug, Default)]
struct KnownTroubles {
    memory: TroubleMemory,
    /// Last report of each other member.
    others: BTreeMap<u64, NodeReport>,
}

/// Facts that outlast a restart.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct TroubleMemory {
    troubles: TroubleList,
    backup: Option<BackupMemory>,
}

/// Last upload and last test restore of the backup in one place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct BackupMemory {
    place: String,
    /// Time at which this node first saw the place.
    pub(crate) since: Timestamp,
    /// Time up to which the backup had all changes, and the last entry in it.
    pub(crate) uploaded: Option<(Timestamp, u64)>,
    pub(crate) proof: Option<ProofResult>,
    /// True while this node runs the weekly proof.
    pub(crate) is_proving: bool,
}

impl BackupMemory {
    pub(crate) fn note_proof(&mut self, at: Timestamp, result: Result<(), String>) {
        let before = self.proof.take().and_then(|it| it.failure).map_or(0, |it| it.1);
        self.proof = Some(ProofResult { at, failure: result.err().map(|why| (why, before + 1)) });
    }
}

/// Result of a test restore.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ProofResult {
    pub(crate) at: Timestamp,
    /// Reason and number of the consecutive failures. `None` after a success.
    pub(crate) failure: Option<(String, u32)>,
}

/// Findings of one node.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct NodeReport {
    pub(crate) found: Vec<(NeedKind, String)>,
    /// Troubles of [`ENDED_BY_SUCCESS`] whose subject works.
    pub(crate) working: Vec<NeedKind>,
    pub(crate) memory: TroubleMemory,
}

impl Troubles {
    /// Reads the file. Without it, operators may get a message again.
    pub(crate) fn open(config: &Config, https: Option<Https>) -> Self {
        let file = config.node.data_dir.join(FILE);
        let saved = fs::read(&file).ok().and_then(|it| serde_json::from_slice(&it).ok());
        let mut memory: TroubleMemory = saved.unwrap_or_default();
        memory.troubles.forget_brief();
        // Otherwise a proof that kills the node would run again a minute after each start.
        if let Some(backup) = memory.backup.as_mut().filter(|it| it.is_proving) {
            backup.is_proving = false;
            backup.note_proof(clock::now(), Err(INTERRUPTED.to_owned()));
        }
        let known = Arc::new(Mutex::new(KnownTroubles { memory, others: BTreeMap::new() }));
        Self { file, saved: Arc::default(), known, https, payments: FailingPayments::default() }
    }

    pub(crate) fn memory(&self) -> TroubleMemory {
        self.known.lock().memory.clone()
    }

    /// Replaces the file if its content has changed.
    pub(crate) async fn save(&self) {
        let own = self.clone();
        let write = move || -> io::Result<()> {
            let mut saved = own.saved.lock();
            let (memory, new) = (own.memory(), own.file.with_extension("new"));
            if memory != *saved {
                fs::write(&new, serde_json::to_vec(&memory)?)?;
                fs::rename(new, &own.file)?;
                *saved = memory;
            }
            Ok(())
        };
        if let Ok(Err(error)) = tokio::task::spawn_blocking(write).await {
            // A full disk is reported anyway.
            tracing::debug!(%error, "the troubles are not saved");
        }
    }

    /// Notes the report of another member, or the text that says that it does not answer.
    pub(crate) fn note_member(&self, id: u64, answer: Result<NodeReport, String>) {
        let KnownTroubles { memory, others } = &mut *self.known.lock();
        let report = answer.unwrap_or_else(|silence| {
            let mut found = others.remove(&id).unwrap_or_default().found;
            found.retain(|it| OF_A_MACHINE.contains(&it.0));
            found.push((NeedKind::ServerMissing, silence));
            NodeReport { found, ..NodeReport::default() }
        });
        memory.troubles.merge(&report.memory.troubles);
        if let (Some(own), Some(theirs)) = (&mut memory.backup, &report.memory.backup)
            && own.place == theirs.place
        {
            own.uploaded = own.uploaded.max(theirs.uploaded);
            let proofs = [own.proof.take(), theirs.proof.clone()];
            own.proof = proofs.into_iter().flatten().max_by_key(|it| it.at);
        }
        others.insert(id, report);
    }

    /// Adds the findings of this node to those of the other `members`, and returns the troubles
    /// that operators see.
    pub(crate) fn update(
        &self,
        now: Timestamp,
        own: (u64, &NodeReport),
        members: &[u64],
    ) -> Vec<(NeedKind, Trouble)> {
        let KnownTroubles { memory, others } = &mut *self.known.lock();
        others.retain(|id, _| members.contains(id));
        let reports = Vec::from_iter(others.iter().map(|(id, it)| (*id, it)).chain([own]));
        let has_ended = |kind| {
            let works = reports.iter().any(|(_, it)| it.working.contains(&kind));
            reports.len() >= members.len() && (works || !ENDED_BY_SUCCESS.contains(&kind))
        };
        memory.troubles.update(now, details(&reports, members.len() > 1), has_ended);
        memory.troubles.shown()
    }

    /// Lists the troubles about which a message is due.
    pub(crate) fn due(&self, now: Timestamp) -> Vec<(NeedKind, Trouble)> {
        self.known.lock().memory.troubles.due(now)
    }

    /// Notes that a message about a trouble of [`Self::due`] has reached an operator.
    pub(crate) fn note_told(&self, kind: NeedKind, told: &Trouble, now: Timestamp) {
        self.known.lock().memory.troubles.note_told(kind, told, now);
    }

    /// Changes and returns the facts about the backup that a configuration names. `None` if it
    /// names none.
    pub(crate) fn backup(
        &self,
        config: &Config,
        now: Timestamp,
        change: impl FnOnce(&mut BackupMemory),
    ) -> Option<BackupMemory> {
        let (kept, at) = (&mut self.known.lock().memory.backup, &config.backup.place);
        let place = format!("{} {}", at.to.as_ref()?, at.endpoint.as_deref().unwrap_or_default());
        kept.take_if(|it| it.place != place);
        let it = kept.get_or_insert(BackupMemory {
            place,
            since: now,
            uploaded: None,
            proof: None,
            is_proving: false,
        });
        // The clock may have been set back.
        it.since = it.since.min(now);
        it.uploaded = it.uploaded.filter(|(at, _)| *at <= now);
        it.proof.iter_mut().for_each(|proof| proof.at = proof.at.min(now));
        change(it);
        Some(it.clone())
    }
}

/// Joins the texts of each trouble. A text that several nodes have found appears once.
fn details(reports: &[(u64, &NodeReport)], names_nodes: bool) -> BTreeMap<NeedKind, String> {
    let mut finders: BTreeMap<_, Vec<u64>> = BTreeMap::new();
    for (id, report) in reports {
        report.found.iter().for_each(|found| finders.entry(found).or_default().push(*id));
    }
    let mut lines: BTreeMap<NeedKind, Vec<String>> = BTreeMap::new();
    for ((kind, text), mut ids) in finders {
        ids.sort_unstable();
        ids.dedup();
        let ids = Vec::from_iter(ids.iter().map(u64::to_string)).join(", ");
        let line = if names_nodes { format!("node {ids}: {text}") } else { text.clone() };
        lines.entry(*kind).or_default().push(line);
    }
    let joined = |all: Vec<String>| all.join("\n").chars().take(DETAIL_LETTERS).collect();
    lines.into_iter().map(|(kind, all)| (kind, joined(all))).collect()
}
