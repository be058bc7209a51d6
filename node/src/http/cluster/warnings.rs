//! The one list of a node's problems. `/ready` and `fdctl doctor` show all of them. Those with a
//! kind are also troubles: a task in the overview, and a message to operators.

use crate::http::site::opening;
use crate::http::{AppState, NodeParts};
use crate::troubles::{BackupMemory, NodeReport, Trouble};
use api::overview::NeedKind;
use domain::notice::Channel;
use domain::setup::SetupPart;
use domain::time::{DAY_MS, MINUTE_MS, Timestamp};
use node_outbound::acme::validity;
use node_outbound::notices::{PROVES_FOR, ProviderProblem};
use node_process::backup_state::BackupPart;
use node_process::clock;
use node_process::time_check::TimeCheck;
use raft::Status;

/// Time for which a request to the gateway must fail before payments count as stuck.
const STUCK_MS: i64 = MINUTE_MS;
/// Share of its life, and longest time, that a certificate from files has left when it is a
/// trouble. Programs that renew them begin at a third.
const LAST_SHARE: (i64, i64) = (6, 30 * DAY_MS);
const PROOF_FAILS: &str = "the last test restore of the backup has failed";

/// A problem of this node.
pub(crate) struct Warning {
    /// `None` for advice that an operator may choose to live with, and for what a stranger can
    /// cause.
    kind: Option<NeedKind>,
    /// Description and remedy, which anybody may read.
    pub(crate) text: String,
    /// Description for operators, which may name places.
    cause: Option<String>,
}

impl Warning {
    /// Returns the description for operators.
    pub(crate) fn with_cause(self) -> String {
        self.cause.unwrap_or(self.text)
    }
}

fn of_kind(
    kind: impl Into<Option<NeedKind>>,
    texts: impl IntoIterator<Item = String>,
) -> Vec<Warning> {
    let kind = kind.into();
    texts.into_iter().map(|text| Warning { kind, text, cause: None }).collect()
}

/// Lists the problems with which this node still takes requests.
pub(super) fn warnings(parts: &NodeParts, status: &Status) -> Vec<Warning> {
    let exposure = parts.cold.exposure_warning();
    let (exposed, cold): (Vec<_>, Vec<_>) =
        parts.cold.warnings().into_iter().partition(|it| Some(it) == exposure.as_ref());
    let (unusable, unused) = parts.setup.warnings();
    let lists = [
        of_machine(status, status.warnings(), NeedKind::ServerWarning),
        of_kind(NeedKind::TimeInDoubt, TimeCheck::of(&parts.city).warning()),
        of_backup(parts),
        of_kind(NeedKind::ServerWarning, cold),
        of_kind(NeedKind::ServerWarning, parts.vault.people().warning()),
        of_kind(NeedKind::ServerWarning, parts.city.cleanup_warning()),
        of_providers(parts),
        of_kind(NeedKind::PaymentsStuck, stuck_payments(parts)),
        of_kind(NeedKind::CertificateEnds, parts.certificates.warnings()),
        of_kind(NeedKind::CertificateEnds, ending_certificate(parts)),
        of_kind(NeedKind::ServerWarning, unusable),
        of_kind(None, [exposed, parts.limits.proxies().warnings()].concat()),
        of_kind(None, [parts.settings.warnings(), unused].concat()),
    ];
    lists.into_iter().flatten().collect()
}

/// Gives the texts of a status their kinds. Those about nothing in particular get `other`.
fn of_machine(status: &Status, texts: Vec<String>, other: NeedKind) -> Vec<Warning> {
    let known = [
        (status.disk.and_then(|it| it.problem().or(it.warning())), Some(NeedKind::DiskFilling)),
        (status.certificate.and_then(|it| it.problem()), Some(NeedKind::CertificateEnds)),
        (status.clock.problem(), Some(NeedKind::TimeInDoubt)),
        (status.clock.doubt(), Some(NeedKind::TimeInDoubt)),
        (status.short_timers.map(|it| it.to_string()), None),
    ];
    let warning = |text: String| {
        let kind = known.iter().find(|it| it.0.as_ref() == Some(&text));
        Warning { kind: kind.map_or(Some(other), |it| it.1), text, cause: None }
    };
    texts.into_iter().map(warning).collect()
}

/// Returns the lasting facts about the backup, with its newest upload. `None` without a backup.
pub(crate) fn backup_memory(parts: &NodeParts) -> Option<BackupMemory> {
    let (config, known) = (parts.setup.config().borrow().clone(), parts.backup.known());
    let uploaded = known.shipped_ms.map(Timestamp).zip(known.shipped);
    parts.troubles.backup(&config, clock::now(), |it| it.uploaded = uploaded.or(it.uploaded))
}

/// Lists the failing parts of the backup, and then its other findings.
pub(crate) fn of_backup(parts: &NodeParts) -> Vec<Warning> {
    let failing = |kind, failure: &str, why: &str| Warning {
        kind: Some(kind),
        text: format!("{failure}: `fdctl backup status` at this node names the cause"),
        cause: Some(if why.starts_with(failure) {
            why.into()
        } else {
            format!("{failure}: {why}")
        }),
    };
    let (known, mut all) = (parts.backup.known(), Vec::new());
    for (part, why) in &known.problems {
        let is_history = *part == BackupPart::History;
        let kind = if is_history { NeedKind::BackupHistory } else { NeedKind::BackupFails };
        all.push(failing(kind, part.failure(), why));
    }
    all.extend(proof_failure(parts).map(|why| failing(NeedKind::BackupProof, PROOF_FAILS, &why)));
    all.extend(of_kind(known.is_loss_new().then_some(NeedKind::ServerWarning), known.loss()));
    all.extend(of_kind(None, known.advice()));
    all
}

/// Returns the reason why the last test restore has failed. `None` unless it has.
pub(crate) fn proof_failure(parts: &NodeParts) -> Option<String> {
    let failure = backup_memory(parts)?.proof?.failure;
    failure.filter(|_| parts.setup.file().backup.weekly_proof).map(|(why, _)| why)
}

fn of_providers(parts: &NodeParts) -> Vec<Warning> {
    let warning = |ProviderProblem { channel, text }: ProviderProblem| {
        let named = format!("{} messages fail at {text}", channel.name());
        let (kind, text) = match channel {
            // Anybody can read this, and people choose their push services.
            Channel::Push => {
                (None, "push messages fail: `fdctl notice channels` has the reason".to_owned())
            }
            Channel::Email => (Some(NeedKind::MailFails), named),
            Channel::Sms | Channel::Voice => (Some(NeedKind::SmsFails), named),
        };
        Warning { kind, text, cause: None }
    };
    let mut all = Vec::from_iter(parts.providers().problems().into_iter().map(warning));
    all.dedup_by(|a, b| a.text == b.text);
    all
}

fn stuck_payments(parts: &NodeParts) -> Option<String> {
    let (since, why) = parts.troubles.payments.oldest()?;
    (clock::now().ms_since(since) >= STUCK_MS)
        .then(|| format!("payments wait, since {why}. `fdctl payments unsettled` lists them"))
}

fn ending_certificate(parts: &NodeParts) -> Option<String> {
    let (from, until) = validity(&parts.troubles.https.as_ref()?.chain_of_files()?)?;
    let last_ms = (until.ms_since(from) / LAST_SHARE.0).min(LAST_SHARE.1);
    (until.ms_since(clock::now()) < last_ms).then(|| {
        format!(
            "the certificate for HTTPS ends at {until}: replace the files in http.certificate and \
             http.key"
        )
    })
}

/// Lists the subjects that are known to work, or that the city does not use.
fn working(parts: &NodeParts) -> Vec<NeedKind> {
    let (backup, providers) = (parts.backup.known(), parts.providers());
    let is_uploaded = backup.shipped_ms.is_some() && backup.base.is_some();
    let is_backed_up =
        parts.city.leadership().borrow().leads && (is_uploaded || !backup.configured);
    let delivers = |part, channels: &[Channel]| {
        // Settings are stored only after a successful trial.
        let entry = parts.reader.view().setup(part).ok().flatten();
        let age_ms = entry.and_then(|it| u128::try_from(parts.clock.now().ms_since(it.at)).ok());
        age_ms.is_some_and(|ms| ms < PROVES_FOR.as_millis()) || providers.has_delivered(channels)
    };
    let all = [
        (NeedKind::BackupFails, is_backed_up),
        (NeedKind::BackupHistory, is_backed_up),
        (NeedKind::MailFails, delivers(SetupPart::Mail, &[Channel::Email])),
        (NeedKind::SmsFails, delivers(SetupPart::Twilio, &[Channel::Sms, Channel::Voice])),
    ];
    all.into_iter().filter_map(|(kind, works)| works.then_some(kind)).collect()
}

/// Lists the troubles of this node, including those with which it takes no requests.
pub(crate) fn own_report(parts: &AppState) -> NodeReport {
    let status = parts.city.status();
    let problems = [status.problems(), Vec::from_iter(parts.vault.doubt())].concat();
    let all = [of_machine(&status, problems, NeedKind::ServerMissing), warnings(parts, &status)];
    let all = all.into_iter().flatten();
    let mut found = Vec::from_iter(all.filter_map(|it| Some((it.kind?, it.with_cause()))));
    // These are no warnings, which anybody may read.
    found.extend(opening::troubles(parts));
    NodeReport { found, working: working(parts), memory: parts.troubles.memory() }
}

/// Returns the city's troubles, by a report of this node and the last ones of the others.
pub(crate) fn open_troubles(parts: &NodeParts, own: &NodeReport) -> Vec<(NeedKind, Trouble)> {
    let status = parts.city.status();
    let members = Vec::from_iter(status.members.iter().map(|it| it.member.id));
    parts.troubles.update(clock::now(), (status.node_id, own), &members)
}
