//! Slows down callers who guess coupon codes.

use crate::http::AppState;
use crate::http::middleware::limits::Origin;
use crate::http::request::error::ApiResult;
use axum::extract::{FromRequestParts, State};
use domain::ids::{AccountId, CouponId};

/// Limit on the wrong coupon codes of a request's sender.
#[derive(FromRequestParts)]
#[from_request(state(AppState))]
pub(super) struct CouponGuesses {
    #[from_request(via(State))]
    parts: AppState,
    origin: Origin,
}

impl CouponGuesses {
    /// Counts a code that this replica does not know. Waiting for the verdict instead would let
    /// any number of parallel guesses pass.
    pub(super) fn admit(&self, customer: AccountId, code: Option<&str>) -> ApiResult<()> {
        let Some(code) = code else { return Ok(()) };
        let coupon = self.parts.reader.view().coupon(CouponId::of(self.parts.number, code))?;
        self.parts.limits.coupon(self.origin, customer, coupon.is_none())
    }
}
