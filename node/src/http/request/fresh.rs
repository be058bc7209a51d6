//! Guards the requests that set up the city or hand out its secrets.

use super::auth::{Caller, FullAccess, Operator};
use super::error::ApiError;
use super::next_level::waiting_for_level;
use crate::http::AppState;
use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use domain::account::is_fresh;
use domain::{Level, Rejection};
use node_process::clock;

/// Extractor that admits an operator with full access and a fresh login, in a city whose level can
/// store a setup.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FreshOperator {
    pub caller: Caller,
}

impl FromRequestParts<AppState> for FreshOperator {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, node: &AppState) -> Result<Self, ApiError> {
        let caller = Operator::<FullAccess>::from_request_parts(parts, node).await?.caller;
        if node.city.levels()?.city < Level::FOUR {
            return Err(waiting_for_level(&node.city));
        }
        match is_fresh(&node.reader.view(), clock::now(), &caller.actor()) {
            Ok(true) => Ok(Self { caller }),
            Ok(false) => Err(Rejection::LoginNotFresh.into()),
            Err(error) => Err(ApiError::internal("reading a session", &error)),
        }
    }
}
