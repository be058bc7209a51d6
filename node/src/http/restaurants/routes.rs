//! Lists the routes for finding restaurants, and for their profiles and hours.

use super::{cuisines, hours, offers, recommendations, search, search_index, slots, suggestions};
use crate::http::restaurants;
use crate::http::route_list::{RouteList, routes};
use crate::http::subject::SubjectRoutes;

pub(crate) fn all() -> SubjectRoutes {
    SubjectRoutes {
        core: RouteList::new().routes(routes!(restaurants::browse)),
        v1: RouteList::new()
            .routes(routes!(restaurants::show))
            .routes(routes!(slots::free))
            .routes(routes!(search::search))
            .routes(routes!(suggestions::autocomplete))
            .routes(routes!(cuisines::count))
            .routes(routes!(offers::list))
            .routes(routes!(recommendations::for_basket))
            .routes(routes!(recommendations::for_place))
            .routes(routes!(restaurants::create))
            .routes(routes!(restaurants::update))
            .routes(routes!(hours::put))
            .routes(routes!(hours::close))
            .routes(routes!(hours::reopen))
            .routes(routes!(hours::availability))
            .routes(routes!(hours::capacity))
            .routes(routes!(restaurants::staff, restaurants::team)),
        admin: RouteList::new()
            .routes(routes!(search_index::stats))
            .routes(routes!(search_index::explain))
            .routes(routes!(search_index::rebuild)),
        ..SubjectRoutes::default()
    }
}
