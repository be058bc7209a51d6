//! Lists the routes that only other cities call.

use super::{revocations, visits};
use crate::http::AppState;
use crate::http::accounts::{anywhere, security};
use axum::Router;

/// All calls between cities. Each route has its whole path, `/v1/between-cities/NAME`.
pub(crate) fn all() -> Router<AppState> {
    visits::routes()
        .merge(revocations::routes())
        .merge(anywhere::routes())
        .merge(security::between_cities())
}
