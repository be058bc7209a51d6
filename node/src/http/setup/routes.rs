//! Lists the routes that set up the city.

use crate::http::route_macro::routes;
use crate::http::subject::SubjectRoutes;
use utoipa_axum::router::OpenApiRouter;

pub(crate) fn all() -> SubjectRoutes {
    SubjectRoutes {
        admin: OpenApiRouter::new().merge(super::map::admin_routes()),
        ..SubjectRoutes::default()
    }
}
