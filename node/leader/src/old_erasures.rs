//! Completes the erasures of earlier releases, which left claims and card tokens.

use super::LeaderContext;
use domain::city::RestoreCommand;
use domain::ids::AccountId;
use domain::{Command, Rule};
use std::time::Duration;
use storage::Reader;
use tokio_util::sync::CancellationToken;

/// Interval for checking whether the city has the level, and between two attempts.
const LOOK_EVERY: Duration = Duration::from_secs(5);

/// Ends when no such erasure is left, or at `stop`.
pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let mut pacer = desk.clock.pacer();
    let completing = async {
        loop {
            pacer.pause(LOOK_EVERY).await;
            if complete_all(&desk).await.is_some() {
                return;
            }
        }
    };
    stop.run_until_cancelled(completing).await;
}

/// Returns `None` if it must be tried again.
async fn complete_all(desk: &LeaderContext) -> Option<()> {
    let reader = desk.reader.clone();
    let found = tokio::task::spawn_blocking(move || incomplete(&reader)).await.ok()?;
    let found = found.inspect_err(|error| tracing::error!(%error, "erasures cannot be read"));
    for account_id in found.ok()?? {
        desk.propose("erasures", Command::Restore(RestoreCommand::EraseAgain { account_id }))
            .await?;
    }
    Some(())
}

/// Lists the people whose erasure is not full. `None` below the level of full erasures.
fn incomplete(reader: &Reader) -> Result<Option<Vec<AccountId>>, storage::Error> {
    let view = reader.view();
    if !view.has_rule(Rule::FullErasure)? {
        return Ok(None);
    }
    let mut ids = Vec::new();
    for account in view.accounts() {
        let account = account?;
        if account.erased.is_some_and(|erasure| !erasure.is_full) {
            ids.push(account.id);
        }
    }
    Ok(Some(ids))
}
