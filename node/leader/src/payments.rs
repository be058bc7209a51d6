//! Sends the requests in the outbox to the payment gateway, such as the capture of a payment, and
//! records the gateway's answers in the city's log.
//!
//! Each request has its own task, with longer delays after each failure. So a payment without an
//! answer delays no other. Only the number of running calls is limited, not that of waiting tasks.

use super::LeaderContext;
use domain::payment::{GatewayAnswer, Payment, RecordGatewayAnswer, Work, WorkId};
use domain::{Command, Level};
use node_outbound::links::signature;
use node_payments::gateways::{GatewayJob, METHOD_REFUSED, NoAnswer, Payer, work_name};
use node_people::vault::Vault;
use node_process::clock;
use node_process::ticks::Ticks;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

/// Maximum number of parallel authorizations, and of other parallel requests to the gateway.
const AT_ONCE: usize = 512;
/// Maximum number of gateway requests in progress, each with a task that retries it. Further
/// requests stay in the outbox until a task ends.
const KNOWN: usize = 20_000;
/// Time for which new requests are collected, so that the outbox is read less often.
const GATHER: Duration = Duration::from_millis(3);
/// Delay after the first request that the gateway did not answer. It doubles each time.
const RETRY_FIRST: Duration = Duration::from_millis(200);
/// Longest delay between two attempts.
const RETRY_LONGEST: Duration = Duration::from_secs(600);
/// Delay before the gateway is asked again whether a customer has confirmed a payment. It doubles
/// each time. Gateways also report this by webhook, so it only matters if the webhook is lost.
const CONFIRM_FIRST: Duration = Duration::from_secs(2);
/// Longest delay between two requests that ask the gateway whether a customer has confirmed a
/// payment.
const CONFIRM_LONGEST: Duration = Duration::from_secs(30);
/// Interval for updating the metrics about requests that have no answer yet.
const COUNT_EVERY: Duration = Duration::from_secs(1);

/// Purpose of the signature in the address to which a bank returns.
pub const RETURN_PROOF: &str = "return";

/// Errors of the gateway that this leader has already reported to operators.
type ReportedErrors = Arc<Mutex<BTreeSet<String>>>;
/// Requests that have no answer yet, with the time at which this leader found them.
type OpenRequests = Arc<Mutex<BTreeMap<WorkId, Instant>>>;

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let mut applied = desk.city.applied_watch();
    let mut counts = Ticks::from_now(COUNT_EVERY, desk.city.applied_watch());
    // Customers wait for authorizations, so those do not queue behind captures and refunds.
    let [authorizing, others] = [(); 2].map(|()| Arc::new(Semaphore::new(AT_ONCE)));
    let (open, told) = (OpenRequests::default(), ReportedErrors::default());
    let mut tasks = JoinSet::new();
    let mut after: Option<WorkId> = None;
    loop {
        let room = (KNOWN - tasks.len()).min(AT_ONCE);
        let found = if room == 0 { Ok(Vec::new()) } else { desk.reader.outbox(after, room) };
        let mut more = false;
        match found {
            Ok(works) => {
                more = !works.is_empty();
                for (id, work) in works {
                    after = Some(id);
                    open.lock().insert(id, Instant::now());
                    let is_urgent = matches!(work, Work::Authorize { .. });
                    let calling = Arc::clone(if is_urgent { &authorizing } else { &others });
                    let desk = desk.clone();
                    let turn = GatewayTurn { desk, calling, told: Arc::clone(&told) };
                    let (open, stop) = (Arc::clone(&open), stop.clone());
                    tasks.spawn(async move {
                        tokio::select! {
                            biased;
                            () = stop.cancelled() => {}
                            () = turn.see_to(id, &work) => {}
                        }
                        open.lock().remove(&id);
                        turn.desk.failing_payments.remove(id);
                    });
                }
            }
            Err(error) => tracing::error!(%error, "waiting payments cannot be read"),
        }
        if more {
            continue;
        }
        let has_work = !tasks.is_empty();
        tokio::select! {
            () = stop.cancelled() => break,
            Some(_) = tasks.join_next(), if tasks.len() >= KNOWN => {}
            () = counts.next(has_work) => {
                let open = open.lock();
                let oldest = open.values().min().map_or(Duration::ZERO, Instant::elapsed);
                desk.metrics.outbox(open.len(), oldest);
            }
            changed = applied.changed() => {
                if changed.is_err() {
                    break;
                }
                tokio::time::sleep(GATHER).await;
            }
        }
        while tasks.try_join_next().is_some() {}
    }
    tasks.shutdown().await;
    desk.failing_payments.clear();
    desk.metrics.outbox(0, Duration::ZERO);
}

struct GatewayTurn {
    desk: LeaderContext,
    calling: Arc<Semaphore>,
    told: ReportedErrors,
}

impl GatewayTurn {
    /// Repeats one request until the gateway's answer is recorded in the city's log. Without an
    /// answer the result is unknown, and it is never guessed.
    async fn see_to(&self, id: WorkId, work: &Work) {
        let (mut wait, longest) = match work {
            Work::Confirm { .. } => (CONFIRM_FIRST, CONFIRM_LONGEST),
            Work::Authorize { .. }
            | Work::Capture { .. }
            | Work::Void { .. }
            | Work::Refund { .. } => (RETRY_FIRST, RETRY_LONGEST),
        };
        loop {
            if self.attempt(id, work).await {
                return;
            }
            self.desk.metrics.gateway_retried();
            tokio::time::sleep(self.spread(wait)).await;
            wait = (wait * 2).min(longest);
        }
    }

    /// Sends the request once. Returns whether it is done, so that no further attempt is needed.
    async fn attempt(&self, id: WorkId, work: &Work) -> bool {
        let Ok(_calling) = self.calling.acquire().await else { return true };
        let began = clock::now();
        let answer = match ask(&self.desk, id, work).await {
            Ok(Some(answer)) => answer,
            Ok(None) => return true,
            Err(silence) => {
                self.desk.metrics.gateway_called(work_name(work), silence.label());
                // A customer or a bank may take long, and a refused request has a task of its own.
                if matches!(silence, NoAnswer::Undecided | NoAnswer::Refused { .. }) {
                    self.desk.failing_payments.remove(id);
                } else {
                    self.desk.failing_payments.add(id, began, silence.to_string());
                }
                if silence.needs_a_person() {
                    self.tell_operators(work, &silence).await;
                }
                return false;
            }
        };
        self.desk.metrics.gateway_called(work_name(work), label(&answer));
        if let GatewayAnswer::Declined { reason } = &answer
            && let Some(text) = reason.strip_prefix(METHOD_REFUSED)
        {
            let (code, text) = ("a local method".to_owned(), text.to_owned());
            self.tell_operators(work, &NoAnswer::Refused { status: 400, code, text }).await;
        }
        let record = RecordGatewayAnswer { work_id: id, answer };
        self.desk.propose("payments", Command::RecordGatewayAnswer(record)).await.is_some()
    }
}

impl GatewayTurn {
    /// Changes a delay by up to a quarter at random, so that requests that failed together are not
    /// repeated at the same moment.
    fn spread(&self, wait: Duration) -> Duration {
        let drawn = self.desk.vault.random::<1>().map_or(128, |[drawn]| drawn);
        wait.mul_f64(0.75 + f64::from(drawn) / 512.0)
    }

    /// Reports an error that only a person can correct, such as a wrong API key. Operators see it
    /// in the list of differences between the gateway and the city. Each kind of error is reported
    /// once a day, however many payments are waiting.
    async fn tell_operators(&self, work: &Work, silence: &NoAnswer) {
        let level = Level::of(&self.desk.reader.view()).unwrap_or(Level::ONE);
        let difference =
            self.desk.gateway.task_for(work_name(work), silence, self.desk.clock.now(), level);
        let gateway_ref = difference.gateway_ref.clone();
        if !self.told.lock().insert(gateway_ref.clone()) {
            return;
        }
        tracing::error!(work = work_name(work), %silence,
            "payments are waiting because the gateway fails");
        let told = self.desk.propose("payments", Command::RecordDifference(difference)).await;
        if told.is_none() {
            self.told.lock().remove(&gateway_ref);
        }
    }
}

/// Sends the request to the gateway. `None` if it was completed in the meantime, for example by a
/// webhook.
async fn ask(
    desk: &LeaderContext,
    id: WorkId,
    work: &Work,
) -> Result<Option<GatewayAnswer>, NoAnswer> {
    let read = || -> Result<_, storage::Error> {
        let view = desk.reader.view();
        if view.work(id)?.is_none() {
            return Ok(None);
        }
        let Some(payment) = view.payment(work.payment_id())? else { return Ok(None) };
        let refund = match work {
            Work::Refund { refund_id, .. } => view.refund(*refund_id)?,
            Work::Authorize { .. }
            | Work::Confirm { .. }
            | Work::Capture { .. }
            | Work::Void { .. } => None,
        };
        Ok(Some((payment, refund)))
    };
    let (payment, refund) = match read() {
        Ok(Some(found)) => found,
        Ok(None) => return Ok(None),
        Err(error) => {
            tracing::error!(%error, "a payment cannot be read");
            return Err(NoAnswer::Undecided);
        }
    };
    let payer = payer_of(&desk.vault, &payment);
    let job =
        GatewayJob { payer: payer.as_ref(), payment: &payment, work, refund: refund.as_deref() };
    desk.gateway.ask(&job).await.map(Some)
}

/// Decrypts the payer of a local payment. Their way back gets the payment's id and a signature,
/// with which a browser without a session can read the result.
pub fn payer_of(vault: &Vault, payment: &Payment) -> Option<Payer> {
    let payer: Payer =
        serde_json::from_str(&vault.open(payment.customer_id, &payment.method.local()?.payer)?)
            .ok()?;
    let (page, id) = (&payer.return_url, payment.id.to_string());
    let (joiner, proof) =
        (if page.contains('?') { '&' } else { '?' }, signature(vault, RETURN_PROOF, &id));
    Some(Payer { return_url: format!("{page}{joiner}payment_id={id}&proof={proof}"), ..payer })
}

fn label(answer: &GatewayAnswer) -> &'static str {
    match answer {
        GatewayAnswer::Done { .. } => "done",
        GatewayAnswer::ActionRequired { .. } => "action_required",
        GatewayAnswer::Declined { .. } => "declined",
    }
}
