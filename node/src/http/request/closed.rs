//! Keeps requests from reaching anybody outside while a restored city is closed. The log lets
//! operators through, and never sees what a handler sends by itself.

use super::error::{ApiError, ApiResult};
use crate::http::AppState;
use api::codes::Code;
use node_payments::gateways::GatewayDeletion;
use storage::CityView;

/// Reason for which something was not sent.
pub(crate) const CLOSED: &str = "a restored city sends nothing and moves no money until an \
    operator opens it, in the desk or with `fdctl city open`";

/// Refuses with `city_closed` in a closed city.
pub(crate) fn require_open(view: &CityView) -> ApiResult<()> {
    match view.city()?.is_some_and(|city| city.is_closed()) {
        true => Err(ApiError::because(Code::CityClosed, CLOSED)),
        false => Ok(()),
    }
}

/// Waits until the city is open. `None` if the node stops first.
pub(crate) async fn opened(parts: &AppState) -> Option<()> {
    let mut applied = parts.city.applied_watch();
    while require_open(&parts.reader.view()).is_err() {
        parts.live.stop.run_until_cancelled(applied.changed()).await?.ok()?;
    }
    Some(())
}

/// Deletes a card or a customer at the gateway that the city has when it is open.
pub(crate) fn forget_at_gateway(parts: AppState, what: GatewayDeletion) {
    tokio::spawn(async move {
        match opened(&parts).await {
            Some(()) => parts.clients.now().gateway.forget_soon(what),
            None => tracing::error!(
                ?what,
                "the gateway did not delete a customer's data, since the city is still closed"
            ),
        }
    });
}
