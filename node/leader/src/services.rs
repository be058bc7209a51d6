//! Starts the tasks that call the gateway or send messages again when an operator enters other
//! services. As after a change of the leader, they find their work in the database.

use super::{LeaderContext, VERDICT_WITHIN};
use futures_util::FutureExt;
use futures_util::future::{BoxFuture, join};
use node_outbound::notices::Providers;
use node_payments::gateways::Gateway;
use node_process::facts::CityFacts;
use std::sync::Arc;
use std::time::Duration;
use tokio_util::sync::CancellationToken;

/// Pause before a leader without a majority asks again whether it has all entries.
const ASK_AGAIN: Duration = Duration::from_millis(50);

/// Clients for one version of the city's services, and the facts that follow from them.
#[derive(Clone, Debug)]
pub struct ServiceClients {
    pub gateway: Gateway,
    /// Key with which apps send cards to the gateway. `None` if it needs none.
    pub public_key: Option<String>,
    pub providers: Providers,
    pub facts: Arc<CityFacts>,
}

/// Returns the clients for the entries that this node has applied: the same pointer until the
/// services change.
pub type CurrentClients = Arc<dyn Fn() -> Arc<ServiceClients> + Send + Sync>;

/// Runs a task with the current clients until `stop`.
pub(super) fn following<F: Future<Output = ()> + Send + 'static>(
    task: fn(LeaderContext, CancellationToken) -> F,
    desk: &LeaderContext,
    current: &CurrentClients,
    stop: &CancellationToken,
) -> BoxFuture<'static, ()> {
    let (desk, current, stop) = (desk.clone(), Arc::clone(current), stop.clone());
    Box::pin(async move {
        // The last leader may have stored services that this node has not applied yet.
        let barrier = || stop.run_until_cancelled(desk.city.read_barrier(VERDICT_WITHIN));
        while let Some(Err(_)) = barrier().await {
            tokio::time::sleep(ASK_AGAIN).await;
        }
        let mut applied = desk.city.applied_watch();
        while !stop.is_cancelled() {
            let (used, outdated) = (current(), stop.child_token());
            let ServiceClients { gateway, providers, facts, .. } = (*used).clone();
            let desk = LeaderContext { gateway, providers, facts, ..desk.clone() };
            let changed = async {
                while Arc::ptr_eq(&used, &current()) {
                    if applied.changed().await.is_err() {
                        return;
                    }
                }
                outdated.cancel();
            };
            // The change is polled first, so the task takes on no work of later entries.
            join(stop.run_until_cancelled(changed), task(desk, outdated.clone()).boxed()).await;
            outdated.cancelled().await;
        }
    })
}
