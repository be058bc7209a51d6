//! Lists the routes for the description of the city, its map and pictures.

use super::{city, images, map};
use crate::http::request::body_limits::picture_body;
use crate::http::route_macro::routes;
use crate::http::subject::SubjectRoutes;
use utoipa_axum::router::OpenApiRouter;

pub(crate) fn all() -> SubjectRoutes {
    SubjectRoutes {
        v1: OpenApiRouter::new()
            .routes(routes!(city::show))
            .routes(routes!(map::find))
            .routes(routes!(map::near))
            .routes(routes!(images::show_to_owner))
            .merge(OpenApiRouter::new().routes(routes!(images::upload)).layer(picture_body())),
        root: OpenApiRouter::new().routes(routes!(images::show)).routes(routes!(map::tile)),
        ..SubjectRoutes::default()
    }
}
