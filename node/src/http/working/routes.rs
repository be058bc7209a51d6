//! Lists the routes for rotas, hours, checks and replays.

use super::{calendar, checks, hours, replays, rota};
use crate::http::route_list::{RouteList, routes};
use crate::http::subject::SubjectRoutes;

pub(crate) fn all() -> SubjectRoutes {
    SubjectRoutes {
        v1: RouteList::new()
            .routes(routes!(rota::show_rota, rota::put_rota))
            .routes(routes!(calendar::shift_calendar))
            .routes(routes!(hours::own_hours)),
        admin: RouteList::new()
            .routes(routes!(rota::city_rota, rota::patch_city_rota))
            .routes(routes!(rota::put_hourly_cost))
            .routes(routes!(hours::hours_worked))
            .routes(routes!(hours::correct_hours))
            .routes(routes!(checks::show_checks, checks::put_checks))
            .routes(routes!(replays::play_replay))
            .routes(routes!(replays::restaurant_costs)),
        ..SubjectRoutes::default()
    }
}
