//! The macro `routes!`, which prepares documented handlers for a router.
//!
//! It works like the macro of `utoipa_axum`, but gives all handlers the same type. Otherwise axum's
//! services are compiled again for each handler, which takes a fifth of this crate's build time.

use crate::http::AppState;
use axum::extract::Request;
use axum::handler::Handler;
use axum::response::Response;
use futures_util::future::BoxFuture;
use utoipa_axum::router::UtoipaMethodRouter;

/// Returns the routes and the documentation of handlers that have the same path.
macro_rules! routes {
    ($module:ident::$handler:ident) => {{
        // Imports the documentation, which utoipa has generated next to the handler.
        #[allow(clippy::wildcard_imports)]
        use $module::*;
        let $handler = $crate::http::route_macro::AnyHandler(|request, state| {
            axum::handler::Handler::call($module::$handler, request, state)
        });
        utoipa_axum::routes!($handler)
    }};
    ($module:ident::$handler:ident, $($others:tt)+) => {
        $crate::http::route_macro::merged(routes!($module::$handler), routes!($($others)+))
    };
}

pub(super) use routes;

/// A handler with any extractors.
#[derive(Clone, Copy)]
pub(super) struct AnyHandler(pub(super) fn(Request, AppState) -> BoxFuture<'static, Response>);

impl Handler<(), AppState> for AnyHandler {
    type Future = BoxFuture<'static, Response>;

    fn call(self, request: Request, state: AppState) -> Self::Future {
        (self.0)(request, state)
    }
}

/// Combines the routes of different methods for one path.
pub(super) fn merged(
    (mut schemas, mut paths, router): UtoipaMethodRouter<AppState>,
    (other_schemas, other_paths, other_router): UtoipaMethodRouter<AppState>,
) -> UtoipaMethodRouter<AppState> {
    schemas.extend(other_schemas);
    paths.merge(other_paths);
    (schemas, paths, router.merge(other_router))
}
