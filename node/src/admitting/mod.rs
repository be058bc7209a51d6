//! Makes invited machines members of the city, and later voters.

mod admission;
mod votes;

use crate::growing::is_allowed;
use crate::http::AppState;
use std::time::Duration;
use tokio_util::sync::CancellationToken;

/// Timeout for a read or a write of the log, and for the answer of another node.
const WITHIN: Duration = Duration::from_secs(10);

/// Admits invited machines and gives them votes, until `stop`.
pub(crate) async fn run(parts: AppState, stop: CancellationToken) {
    if is_allowed(parts.setup.file()) {
        let (admitting, voting) = (Box::pin(admission::run(&parts)), Box::pin(votes::run(&parts)));
        stop.run_until_cancelled(futures_util::future::join(admitting, voting)).await;
    }
}
