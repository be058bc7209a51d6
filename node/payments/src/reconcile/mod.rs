//! Compares the city's payments with the records of the payment gateway and corrects what the city
//! has missed.
//!
//! Differences arise if an answer or a webhook of the gateway was lost, or if an operator changed
//! something in the gateway's dashboard. Missed changes are recorded as if their webhook had
//! arrived. An authorization that belongs to no payment is released. Everything else is reported to
//! operators as a difference.

mod compare;

pub use compare::compare;
pub(crate) use compare::{LocalPayment, ReconcileAction};

use crate::gateways::{Disputed, Gateway, NoAnswer, RemotePayment};
use domain::ids::PaymentId;
use domain::payment::{
    Difference, DifferenceKind, GatewayFact, Payment, RecordDifference, RecordGatewayEvent,
    difference_key, gateway_event_key,
};
use domain::time::Timestamp;
use domain::{Actor, Command, Level, Proposal, Verdict};
use node_process::clock::Clock;
use node_process::metrics::Metrics;
use raft::CityHandle;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};
use storage::Reader;

/// Timeout for recording one missed change or difference in the city's log.
const VERDICT_WITHIN: Duration = Duration::from_secs(5);
/// Maximum number of entries in each list of a report. The metrics count all of them.
const NAMED: usize = 200;
/// Maximum number of unfinished payments that one comparison looks up at the gateway one by one.
const UNSETTLED: usize = 500;
/// Age in milliseconds from which an unfinished payment is looked up individually.
const PATIENCE_MS: i64 = 15 * 60_000;
/// Time in milliseconds by which the comparison of disputes reaches further back than that of
/// payments. Banks take months to decide disputes.
const DISPUTES_MS: i64 = 180 * 24 * 3_600_000;

/// Result of comparing payments with the gateway's records.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// Number of the gateway's records that were compared.
    pub checked: u64,
    /// Changes at the gateway that the city had missed and that are now recorded. In a dry run they
    /// are only listed.
    pub repaired: Vec<MissedChange>,
    /// Gateway's ids of authorizations that were released, because they belong to no payment. In a
    /// dry run they are only listed.
    pub let_go: Vec<String>,
    /// Differences that operators must resolve.
    pub differences: Vec<RecordDifference>,
    /// Number of corrections that failed and are left for the next comparison.
    pub left: u64,
    /// Whether everything was compared before the time was over.
    pub complete: bool,
}

/// A change at the gateway that the city had missed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MissedChange {
    pub payment_id: PaymentId,
    pub gateway_ref: String,
    pub fact: GatewayFact,
}

/// Reason why a comparison was aborted.
#[derive(Debug, thiserror::Error)]
pub enum LookError {
    /// The gateway does not answer.
    #[error(transparent)]
    NoAnswer(#[from] NoAnswer),
    /// The database cannot be read.
    #[error(transparent)]
    Store(#[from] storage::Error),
}

/// Compares payments with the gateway's records. The leader does this regularly, and any node when
/// an operator asks for it.
#[derive(Clone, Debug)]
pub struct Reconciler {
    pub gateway: Gateway,
    pub city: CityHandle,
    pub reader: Reader,
    pub clock: Clock,
    pub metrics: Metrics,
}

/// Options for comparing payments with the gateway's records.
#[derive(Clone, Copy, Debug)]
pub struct ReconcileOptions {
    /// Compares only the gateway's records that changed or were created since this time.
    pub since: Timestamp,
    /// Whether differences are only reported and nothing is corrected.
    pub dry_run: bool,
    /// Time at which the comparison ends, even if it is not complete.
    pub until: Instant,
}

/// Records that are compared independently of the others, so that a long list delays no other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReconcilePart {
    /// The payments that the gateway lists.
    Listed,
    /// Old payments for which the city still waits for the gateway.
    Unfinished,
    /// The disputes that the gateway lists.
    Disputes,
}

/// State of the comparison of one part. With it, the comparison continues where an error or the end
/// of its time has stopped it.
#[derive(Debug, Default)]
pub struct ReconcileProgress {
    /// Cursor of the first page that is not compared completely. `None` for the first page.
    cursor: Option<String>,
    /// Unfinished payments that were already looked up.
    seen: BTreeSet<PaymentId>,
    /// Findings so far.
    pub report: Report,
}

impl Report {
    fn join(mut self, other: Self) -> Self {
        self.checked += other.checked;
        self.left += other.left;
        self.complete &= other.complete;
        other.repaired.into_iter().for_each(|one| named(&mut self.repaired, one));
        other.let_go.into_iter().for_each(|one| named(&mut self.let_go, one));
        other.differences.into_iter().for_each(|one| named(&mut self.differences, one));
        self
    }
}

impl Reconciler {
    /// Compares all parts at the same time.
    ///
    /// # Errors
    /// If the gateway does not answer or the database cannot be read. Corrections that were already
    /// made remain.
    pub async fn reconcile(&self, look: ReconcileOptions) -> Result<Report, LookError> {
        let whole = |part| async move {
            let mut progress = ReconcileProgress::default();
            self.resume(part, look, &mut progress).await?;
            Ok::<_, LookError>(progress.report)
        };
        let parts = [ReconcilePart::Listed, ReconcilePart::Unfinished, ReconcilePart::Disputes];
        let reports = futures_util::future::try_join_all(parts.map(whole)).await?;
        Ok(reports.into_iter().reduce(Report::join).unwrap_or_default())
    }

    /// Begins or continues the comparison of one part. `look.since` must stay the same until the
    /// report is complete.
    ///
    /// # Errors
    /// If the gateway does not answer or the database cannot be read. `progress` stays valid.
    pub async fn resume(
        &self,
        part: ReconcilePart,
        look: ReconcileOptions,
        progress: &mut ReconcileProgress,
    ) -> Result<(), LookError> {
        let ReconcileProgress { cursor, seen, report } = progress;
        report.complete = match part {
            ReconcilePart::Listed => self.ask_for_listed(cursor, look, report).await?,
            ReconcilePart::Unfinished => self.ask_for_ours(seen, look, report).await?,
            ReconcilePart::Disputes => self.ask_for_disputes(cursor, look, report).await?,
        };
        Ok(())
    }

    /// Compares the gateway's list of payments. Returns whether all were compared in time.
    async fn ask_for_listed(
        &self,
        cursor: &mut Option<String>,
        look: ReconcileOptions,
        report: &mut Report,
    ) -> Result<bool, LookError> {
        loop {
            let page = self.gateway.list(cursor.as_deref(), look.since).await?;
            for theirs in &page.sights {
                if Instant::now() >= look.until {
                    return Ok(false);
                }
                self.judge(theirs, look, report).await?;
            }
            // Repeating the same cursor would never end.
            if page.next.is_none() || page.next == *cursor {
                return Ok(true);
            }
            *cursor = page.next;
        }
    }

    /// Looks up old unfinished payments at the gateway. Returns whether all were looked up in time.
    async fn ask_for_ours(
        &self,
        seen: &mut BTreeSet<PaymentId>,
        look: ReconcileOptions,
        report: &mut Report,
    ) -> Result<bool, LookError> {
        let old = self.clock.now().plus_ms(-PATIENCE_MS);
        for payment in unsettled(&self.reader, UNSETTLED)? {
            if payment.created_at > old || seen.contains(&payment.id) {
                continue;
            }
            if Instant::now() >= look.until {
                return Ok(false);
            }
            let name = payment.gateway_ref.as_deref();
            let sights = self.gateway.look_up(&payment, name).await?;
            for theirs in &sights {
                self.judge(theirs, look, report).await?;
            }
            if let (true, Some(name)) = (sights.is_empty(), name) {
                let difference = RecordDifference {
                    gateway_ref: name.to_owned(),
                    payment_id: Some(payment.id),
                    kind: DifferenceKind::OnlyOurs,
                    ours: compare::word(payment.status),
                    theirs: "nothing".to_owned(),
                };
                self.differ(difference, look, report).await;
            }
            seen.insert(payment.id);
        }
        Ok(true)
    }

    /// Compares the gateway's list of disputes. The payments themselves are usually too old for the
    /// list of payments. Returns whether all disputes were compared in time.
    async fn ask_for_disputes(
        &self,
        cursor: &mut Option<String>,
        look: ReconcileOptions,
        report: &mut Report,
    ) -> Result<bool, LookError> {
        let since = look.since.plus_ms(-DISPUTES_MS);
        while Instant::now() < look.until {
            let page = self.gateway.disputes(cursor.as_deref(), since).await?;
            for disputed in &page.disputes {
                self.judge_dispute(disputed, look, report).await?;
            }
            if page.next.is_none() || page.next == *cursor {
                return Ok(true);
            }
            *cursor = page.next;
        }
        Ok(false)
    }

    async fn judge_dispute(
        &self,
        Disputed { payment_id, dispute }: &Disputed,
        look: ReconcileOptions,
        report: &mut Report,
    ) -> Result<(), LookError> {
        let ours = self.ours(*payment_id);
        // An old payment that cannot be read must not hide newer disputes.
        if matches!(ours, Err(storage::Error::Cold(_))) {
            report.left += 1;
            return Ok(());
        }
        let Some(LocalPayment { payment, .. }) = ours? else { return Ok(()) };
        let name = dispute.dispute_id.clone();
        for (number, finding) in compare::disputed(&payment, dispute).into_iter().enumerate() {
            match finding {
                ReconcileAction::Fact(fact) => {
                    // A dispute event that could not be applied yet is recorded again after the
                    // payment has changed.
                    let event_id = format!("look-{name}-{}-{number}", payment.revision);
                    self.learn(payment.id, name.clone(), event_id, fact, look, report).await;
                }
                ReconcileAction::Difference { kind, ours, theirs } => {
                    let (gateway_ref, payment_id) = (name.clone(), Some(payment.id));
                    let difference =
                        RecordDifference { gateway_ref, payment_id, kind, ours, theirs };
                    self.differ(difference, look, report).await;
                }
                ReconcileAction::LetGo => {}
            }
        }
        Ok(())
    }

    /// Compares one record of the gateway with the city's payment. If they differ, both are read
    /// again before anything is corrected, since one may have changed in the meantime.
    async fn judge(
        &self,
        theirs: &RemotePayment,
        look: ReconcileOptions,
        report: &mut Report,
    ) -> Result<(), LookError> {
        report.checked += 1;
        // Other cities or businesses may use the same account at the gateway.
        let home = self.reader.view().city()?.map(|city| city.number);
        let asked_here = theirs.payment_id.is_some_and(|id| Some(id.city()) == home);
        if !asked_here {
            return Ok(());
        }
        let ours = self.ours(theirs.payment_id)?;
        let now = self.clock.outside();
        if compare(ours.as_ref(), theirs, now).is_empty() {
            return Ok(());
        }
        let Some(ours) = ours else {
            for finding in compare(None, theirs, now) {
                self.act(None, theirs, finding, look, report).await;
            }
            return Ok(());
        };
        let Payment { id, revision, .. } = *ours.payment;
        let sights = self.gateway.look_up(&ours.payment, Some(&theirs.gateway_ref)).await?;
        let Some(closely) = sights.iter().find(|one| one.gateway_ref == theirs.gateway_ref) else {
            return Ok(());
        };
        // The payment changed in the meantime. The next comparison handles it.
        let Some(still) = self.ours(Some(id))?.filter(|now| now.payment.revision == revision)
        else {
            return Ok(());
        };
        for (number, finding) in compare(Some(&still), closely, now).into_iter().enumerate() {
            self.act(Some((&still, number)), closely, finding, look, report).await;
        }
        Ok(())
    }

    async fn act(
        &self,
        ours: Option<(&LocalPayment, usize)>,
        theirs: &RemotePayment,
        finding: ReconcileAction,
        look: ReconcileOptions,
        report: &mut Report,
    ) {
        let gateway_ref = theirs.gateway_ref.clone();
        match (finding, ours) {
            (ReconcileAction::LetGo, _) => {
                if !look.dry_run && !self.let_go(theirs, ours).await {
                    report.left += 1;
                    return;
                }
                self.metrics.reconciled(0, usize::from(!look.dry_run));
                named(&mut report.let_go, gateway_ref);
            }
            (ReconcileAction::Fact(fact), Some((LocalPayment { payment, .. }, number))) => {
                let event_id = format!("look-{gateway_ref}-{}-{number}", payment.revision);
                self.learn(payment.id, gateway_ref, event_id, fact, look, report).await;
            }
            (ReconcileAction::Difference { kind, ours: said, theirs }, ours) => {
                let payment_id = ours.map(|(ours, _)| ours.payment.id);
                let difference =
                    RecordDifference { gateway_ref, payment_id, kind, ours: said, theirs };
                self.differ(difference, look, report).await;
            }
            // Never happens: missed events always belong to a payment.
            (ReconcileAction::Fact(_), None) => report.left += 1,
        }
    }

    /// Releases an authorization at the gateway, unless its payment has changed since the
    /// comparison. Before that, this node must have applied all entries of the city's log, because
    /// a request to the gateway cannot be taken back. Returns whether it succeeded.
    async fn let_go(&self, theirs: &RemotePayment, ours: Option<(&LocalPayment, usize)>) -> bool {
        if self.city.read_barrier(VERDICT_WITHIN).await.is_err() {
            return false;
        }
        let Ok(now) = self.ours(theirs.payment_id) else { return false };
        let as_before = match (&now, ours) {
            (None, None) => true,
            (Some(now), Some((before, _))) => now.payment.revision == before.payment.revision,
            (None, Some(_)) | (Some(_), None) => false,
        };
        as_before && self.gateway.let_go(&theirs.gateway_ref).await.is_ok()
    }

    /// Records a change at the gateway that the city has missed.
    async fn learn(
        &self,
        payment_id: PaymentId,
        gateway_ref: String,
        event_id: String,
        fact: GatewayFact,
        look: ReconcileOptions,
        report: &mut Report,
    ) {
        let gateway = self.gateway.name().to_owned();
        let known = self.reader.view().gateway_event(gateway_event_key(&gateway, &event_id));
        if known.is_ok_and(|known| known.is_some()) {
            // Already recorded. It could not be applied yet.
            return;
        }
        let record = RecordGatewayEvent { gateway, event_id, payment_id, fact: fact.clone() };
        if look.dry_run || self.propose(Command::RecordGatewayEvent(record)).await {
            self.metrics.reconciled(usize::from(!look.dry_run), 0);
            named(&mut report.repaired, MissedChange { payment_id, gateway_ref, fact });
        } else {
            report.left += 1;
        }
    }

    async fn differ(
        &self,
        difference: RecordDifference,
        look: ReconcileOptions,
        report: &mut Report,
    ) {
        let record = Command::RecordDifference(difference.clone());
        // Nodes with an older feature level do not know every kind. The difference is found again
        // when the level has risen.
        let view = self.reader.view();
        if Level::of(&view).is_ok_and(|level| record.since() > level) {
            return;
        }
        let key = difference_key(&difference.gateway_ref, difference.kind);
        let (ours, theirs) = (&difference.ours, &difference.theirs);
        let same = |known: &Arc<Difference>| known.ours == *ours && known.theirs == *theirs;
        let known = view.difference(key).ok().flatten().filter(same);
        if known.as_ref().is_some_and(|it| it.remedy.is_some()) {
            return;
        }
        if look.dry_run || known.is_some() || self.propose(record).await {
            named(&mut report.differences, difference);
        } else {
            report.left += 1;
        }
    }

    fn ours(&self, payment_id: Option<PaymentId>) -> Result<Option<LocalPayment>, storage::Error> {
        let Some(id) = payment_id else { return Ok(None) };
        let view = self.reader.view();
        let Some(payment) = view.payment(id)? else { return Ok(None) };
        let mut refunds = view.refunds_of_order(payment.order_id)?;
        refunds.retain(|refund| refund.payment_id == id);
        Ok(Some(LocalPayment { payment, refunds }))
    }

    /// Proposes a command in the name of the system. Returns whether it was accepted.
    async fn propose(&self, command: Command) -> bool {
        let name = command.name();
        let request_id = "reconciler".to_owned();
        let proposal = Proposal { actor: Actor::System, request_id, command };
        match self.city.propose(&proposal, VERDICT_WITHIN).await {
            Ok(applied) => match applied.verdict {
                Verdict::Yes { .. } => true,
                Verdict::No(why) => {
                    tracing::warn!(
                        name, %why,
                        "a difference from the gateway could not be recorded"
                    );
                    false
                }
            },
            Err(error) => {
                tracing::debug!(name, %error, "no verdict");
                false
            }
        }
    }
}

/// Payments for which a request to the gateway has no answer yet, the oldest request first.
///
/// # Errors
/// If the database cannot be read.
pub fn unsettled(reader: &Reader, limit: usize) -> Result<Vec<Arc<Payment>>, storage::Error> {
    let view = reader.view();
    let (mut open, mut seen) = (Vec::new(), BTreeSet::new());
    let mut after = None;
    loop {
        let works = reader.outbox(after, limit)?;
        let Some((last, _)) = works.last() else { return Ok(open) };
        after = Some(*last);
        for (_, work) in works {
            if seen.insert(work.payment_id()) {
                open.extend(view.payment(work.payment_id())?);
            }
            if open.len() == limit {
                return Ok(open);
            }
        }
    }
}

/// Adds an entry to a list of the report, unless the list is full or has it.
fn named<T: PartialEq>(list: &mut Vec<T>, one: T) {
    if list.len() < NAMED && !list.contains(&one) {
        list.push(one);
    }
}
