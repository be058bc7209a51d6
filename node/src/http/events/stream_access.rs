//! Checks during a stream that the caller still has access. A stream may outlast its token, but not
//! a ban, a logout or the loss of a role.

use crate::http::orders::visible;
use crate::http::request::auth::{Principal, may_view, still_there};
use crate::http::request::error::ApiError;
use api::codes::Code;
use domain::Viewer;
use domain::ids::OrderId;
use node_live::hub::{LiveEvent, LiveHub};
use std::sync::Arc;
use std::time::Duration;
use storage::Reader;
use tokio::sync::broadcast;
use tokio::sync::broadcast::error::RecvError;

/// Interval for checking that the caller may still read the stream. Access is also checked when
/// something happens to the account.
pub(crate) const LOOK_EVERY: Duration = Duration::from_secs(5);

/// Checks repeatedly whether the caller may still read an open event stream.
#[derive(Debug)]
pub(crate) struct StreamAccess {
    live: LiveHub,
    reader: Reader,
    caller: Principal,
    viewer: Viewer,
    order: Option<OrderId>,
    events: broadcast::Receiver<Arc<LiveEvent>>,
}

impl StreamAccess {
    /// Creates the check for a caller who reads as `viewer`, and for one order if the stream has
    /// only one.
    pub(crate) fn new(
        live: &LiveHub,
        reader: &Reader,
        caller: Principal,
        viewer: Viewer,
        order: Option<OrderId>,
    ) -> Self {
        let events = live.subscribe_account(caller.account_id());
        Self { live: live.clone(), reader: reader.clone(), caller, viewer, order, events }
    }

    /// Waits for an event about the caller's account, after which their access must be checked
    /// again.
    pub(crate) async fn stirs(&mut self) {
        let account = Some(self.caller.account_id());
        loop {
            match self.events.recv().await {
                Ok(told) if told.event().account_id() != account => {}
                Ok(_) | Err(RecvError::Lagged(_)) => return,
                Err(RecvError::Closed) => {
                    self.events = self.live.subscribe_account(self.caller.account_id());
                    return;
                }
            }
        }
    }

    /// Checks whether the caller still has access.
    ///
    /// # Errors
    /// `banned`, `token_expired` if the login has ended, `forbidden` if the role was revoked,
    /// `order_unknown` if the caller may no longer see the order.
    pub(crate) fn look(&self) -> Result<(), ApiError> {
        let account = still_there(&self.reader, &self.caller)?;
        if let Some(order) = self.order {
            visible(&self.reader.view(), &account, &order.to_string())?;
            // A former operator may still see the order as staff, but not with exact positions.
            if self.viewer != Viewer::Operator {
                return Ok(());
            }
        }
        match may_view(&account, self.viewer) {
            true => Ok(()),
            false => Err(ApiError::because(Code::Forbidden, "this role has ended")),
        }
    }
}
