//! Tasks that only the leader runs. They call other systems, such as payment gateways, and propose
//! the results as log entries.
//!
//! Every task finds its work in the database. So the next leader continues a task that stopped. Two
//! leaders at the same time do no harm, because the second result for the same work is rejected.
//!
//! # Keeping deliveries moving
//!
//! `dispatcher/watch.rs` frees food from couriers who are silent, and couriers from late kitchens.
//! `node/src/http/admin/stranded.rs` computes the desk's tasks on any node.
//! `domain/src/delivering/delivery/rescue.rs` takes food from its courier after the pickup, and
//! starts the usual search again.
//!
//! # Closing a week
//!
//! The entry that ends an order or books money also adds to the daily sums
//! (`domain/src/finance/sales`) and issues its numbered papers (`domain/src/finance/paper`); any
//! node draws them with the crate `papers`. `node/src/http/money/books/preview.rs` computes a
//! payout run, and `domain/src/finance/payout/run.rs` checks that no balance was paid meanwhile.
//! `payouts.rs` waits until the backup has the run, and then makes its transfers. `books.rs`
//! proposes the monthly invoices, and the sums of an upgraded city's past.
//!
//! # Getting a certificate
//!
//! `certificates.rs` takes one step of an ACME order at a time and stores it. On every node,
//! `node/src/certificates.rs` answers the challenges and gives the stored certificates to the
//! server.

mod books;
mod certificates;
mod deadlines;
mod deliveries;
mod dispatcher;
mod levels;
mod message_ids;
mod notifier;
mod old_erasures;
mod opening;
mod payments;
mod payouts;
mod reconciler;
mod retention;
mod revocations;
mod services;
mod sink;
mod time;
mod webhooks;

pub use certificates::{CERTIFICATE_KEYS, CertificateSettings};
pub use levels::begin_at_newest;
pub use notifier::settled_by;
pub use payments::{RETURN_PROOF, payer_of};
pub use revocations::Revocations;
pub use services::{CurrentClients, ServiceClients};

use domain::{Actor, Command, Cursor, Proposal, Verdict};
use futures_util::FutureExt;
use geo_index::Couriers;
use node_outbound::cities::OtherCities;
use node_outbound::notices::Providers;
use node_outbound::sinks::Nats;
use node_outbound::webhooks::Sender;
use node_payments::gateways::Gateway;
use node_people::vault::Vault;
use node_process::backup_state::BackupState;
use node_process::clock::Clock;
use node_process::facts::CityFacts;
use node_process::failing_payments::FailingPayments;
use node_process::metrics::Metrics;
use raft::CityHandle;
use services::following;
use std::sync::Arc;
use std::time::Duration;
use storage::Reader;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

/// Timeout for the result of a command that a task proposes.
const VERDICT_WITHIN: Duration = Duration::from_secs(5);

/// Everything that the leader's tasks need.
#[derive(Clone, Debug)]
pub struct LeaderContext {
    /// The city's log, to which the tasks propose commands.
    pub city: CityHandle,
    /// Reads the database.
    pub reader: Reader,
    /// Positions of the couriers.
    pub couriers: Arc<Couriers>,
    /// Plans of the couriers.
    pub plans: node_derived::plans::PlanBoard,
    /// Services that send mails, text messages and push messages.
    pub providers: Providers,
    /// `None` unless the city orders its certificates for HTTPS.
    pub certificates: Option<Arc<CertificateSettings>>,
    /// Sends webhooks.
    pub webhooks: Sender,
    /// The other cities. `None` without `cities.directories`.
    pub cities: Option<OtherCities>,
    /// Message broker that receives the event feed, if one is configured.
    pub sink: Option<Nats>,
    /// Decrypts contacts, addresses and secrets for sending.
    pub vault: Vault,
    /// Name, currency, time zone and other facts about the city, for messages and events.
    pub facts: Arc<CityFacts>,
    /// The payment gateway.
    pub gateway: Gateway,
    /// Seconds between two comparisons with the gateway's records.
    pub reconcile_s: u32,
    /// Progress of the backup, for which payouts wait.
    pub backup: BackupState,
    /// Requests that the gateway has failed, of which operators are told.
    pub failing_payments: FailingPayments,
    /// Clock for the tasks.
    pub clock: Clock,
    /// Number of days for which events are kept in the event feed.
    pub keep_days: u32,
    /// Metrics of this node.
    pub metrics: Metrics,
}

impl LeaderContext {
    /// Proposes a command in the name of the system. `None` if the result is unknown. The task then
    /// finds the same work again later.
    async fn propose(&self, task: &'static str, command: Command) -> Option<Verdict> {
        let name = command.name();
        let request_id = task.to_owned();
        let proposal = Proposal { actor: Actor::System, request_id, command };
        match self.city.propose(&proposal, VERDICT_WITHIN).await {
            Ok(applied) => {
                if let Verdict::No(why) = &applied.verdict {
                    tracing::debug!(task, name, %why, "refused");
                }
                Some(applied.verdict)
            }
            Err(error) => {
                tracing::debug!(task, name, %error, "no verdict");
                None
            }
        }
    }
}

impl LeaderContext {
    /// Whether the id of this event for webhooks and message brokers contains the city's number, so
    /// that receivers can tell the events of several cities apart. Events from the time before
    /// feature level 2 have no number in their id, even if they are sent again.
    fn names_city(&self, event: Cursor) -> bool {
        let raised = self.reader.view().level().ok().flatten();
        raised.is_some_and(|raised| {
            message_ids::names_city(raised.level, raised.reached_two_at(), event)
        })
    }

    /// Id of an event for webhooks. It is the same if the event is sent again.
    fn message_id(&self, event: Cursor) -> String {
        message_ids::of_webhook(self.names_city(event).then_some(self.facts.city_number), event)
    }
}

/// Runs the leader's tasks whenever this node is the leader, until `stop`.
pub async fn run_while_leading(desk: LeaderContext, stop: CancellationToken) {
    let LeaderContext { gateway, providers, facts, .. } = desk.clone();
    let fixed = Arc::new(ServiceClients { gateway, public_key: None, providers, facts });
    lead_with(desk, Arc::new(move || Arc::clone(&fixed)), stop).await;
}

/// Runs the leader's tasks like [`run_while_leading`], with services that may change.
pub async fn lead_with(desk: LeaderContext, clients: CurrentClients, stop: CancellationToken) {
    let mut leadership = desk.city.leadership();
    loop {
        let leads = leadership.borrow_and_update().leads;
        let changed = if leads {
            tracing::info!("this node is now the leader");
            let tasks = stop.child_token();
            let mut running = start(&desk, &clients, &tasks);
            let changed = next_change(&mut leadership, &stop).await;
            tasks.cancel();
            while running.join_next().await.is_some() {}
            tracing::info!("this node is no longer the leader");
            changed
        } else {
            next_change(&mut leadership, &stop).await
        };
        if !changed {
            // Waits for mails that are being sent, since the next leader would send an interrupted
            // one again.
            return desk.providers.idle().await;
        }
    }
}

/// Waits until this node becomes the leader or stops being it. Returns false if the node is
/// shutting down.
async fn next_change(
    leadership: &mut tokio::sync::watch::Receiver<raft::Leadership>,
    stop: &CancellationToken,
) -> bool {
    let led = leadership.borrow().leads;
    tokio::select! {
        () = stop.cancelled() => false,
        changed = leadership.wait_for(|now| now.leads != led) => changed.is_ok(),
    }
}

/// Starts all tasks of the leader. In a city that was restored and is not opened yet, only those
/// run that raise the feature level, keep the certificates and read visitors from their homes.
fn start(desk: &LeaderContext, clients: &CurrentClients, stop: &CancellationToken) -> JoinSet<()> {
    let mut running = JoinSet::new();
    running.spawn(levels::run(desk.clone(), stop.clone()).boxed());
    running.spawn(certificates::run(desk.clone(), stop.clone()).boxed());
    running.spawn(following(revocations::run, desk, clients, stop));
    let (desk, clients, stop) = (desk.clone(), Arc::clone(clients), stop.clone());
    running.spawn(async move {
        while !stop.is_cancelled() && opening::is_open(&desk, &stop).await {
            // The tasks remember times, so they begin again when the time is set back.
            let tasks = stop.child_token();
            let mut running = start_in_open_city(&desk, &clients, &tasks);
            stop.run_until_cancelled(time::next_setback(&desk)).await;
            tasks.cancel();
            while running.join_next().await.is_some() {}
        }
    });
    running
}

fn start_in_open_city(
    desk: &LeaderContext,
    clients: &CurrentClients,
    stop: &CancellationToken,
) -> JoinSet<()> {
    JoinSet::from_iter([
        books::run(desk.clone(), stop.clone()).boxed(),
        deadlines::run(desk.clone(), stop.clone()).boxed(),
        dispatcher::run(desk.clone(), stop.clone()).boxed(),
        following(notifier::run, desk, clients, stop),
        following(payments::run, desk, clients, stop),
        following(payouts::run, desk, clients, stop),
        following(reconciler::run, desk, clients, stop),
        old_erasures::run(desk.clone(), stop.clone()).boxed(),
        retention::run(desk.clone(), desk.keep_days, stop.clone()).boxed(),
        webhooks::run(desk.clone(), stop.clone()).boxed(),
        sink::run(desk.clone(), stop.clone()).boxed(),
        time::run(desk.clone(), stop.clone()).boxed(),
    ])
}
