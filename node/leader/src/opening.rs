//! Delays the tasks of the leader in a city that was restored from a backup, until an operator
//! opens it. Before that no deadline fires, nobody is charged, and nobody gets messages about old
//! orders.

use super::LeaderContext;
use tokio_util::sync::CancellationToken;

/// Waits until the city is open. Returns false if the tasks must stop.
pub(super) async fn is_open(desk: &LeaderContext, stop: &CancellationToken) -> bool {
    let mut applied = desk.city.applied_watch();
    let mut told = false;
    loop {
        applied.borrow_and_update();
        match desk.reader.view().city() {
            Ok(Some(city)) if city.is_closed() => {
                if !std::mem::replace(&mut told, true) {
                    tracing::warn!(
                        "the city was restored from a backup and is closed: check it, then run \
                         `fdctl city open`"
                    );
                }
            }
            Ok(_) => return true,
            Err(error) => tracing::error!(%error, "it is not known whether the city is open"),
        }
        tokio::select! {
            () = stop.cancelled() => return false,
            changed = applied.changed() => if changed.is_err() { return false },
        }
    }
}
