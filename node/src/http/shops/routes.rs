//! Lists the routes of a restaurant's own business.

use super::{links, lists, own_delivery, phone, quotes, requests, settings, standing};
use crate::http::request::body_limits::file_body;
use crate::http::route_list::{RouteList, routes};
use crate::http::subject::SubjectRoutes;

pub(crate) fn all() -> SubjectRoutes {
    SubjectRoutes {
        v1: RouteList::new()
            .routes(routes!(settings::show_shop, settings::change_shop))
            .routes(routes!(quotes::quote_delivery))
            .routes(routes!(requests::request_delivery, requests::list_deliveries))
            .routes(routes!(requests::show_delivery, requests::change_delivery))
            .routes(routes!(requests::cancel_delivery))
            .routes(routes!(requests::show_delivery_proof))
            .routes(routes!(standing::list_standing, standing::add_standing))
            .routes(routes!(standing::change_standing, standing::end_standing))
            .routes(routes!(standing::settle_failure))
            .merge(RouteList::new().routes(routes!(lists::read_list)).layer(file_body()))
            .routes(routes!(phone::find_caller))
            .routes(routes!(phone::place_phone_order))
            .routes(routes!(phone::switch_to_cash))
            .routes(routes!(own_delivery::report_own_delivery))
            .routes(routes!(own_delivery::pass_to_city))
            .routes(routes!(links::show_tracking))
            .routes(routes!(links::pay_by_link))
            .routes(routes!(links::show_carried, links::report_carried)),
        admin: RouteList::new().routes(routes!(settings::set_agreement)),
        ..SubjectRoutes::default()
    }
}
