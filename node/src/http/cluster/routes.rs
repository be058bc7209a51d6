//! Lists the routes for probes and for managing the nodes.

use super::{backups, cold, hashes, health, levels, lost_keys, time};
use crate::http::route_list::{RouteList, routes};
use crate::http::subject::SubjectRoutes;

pub(crate) fn all() -> SubjectRoutes {
    SubjectRoutes {
        admin: RouteList::new()
            .routes(routes!(health::cluster))
            .routes(routes!(hashes::show, hashes::keep))
            .routes(routes!(health::add_node))
            .routes(routes!(health::promote_node))
            .routes(routes!(health::remove_node))
            .routes(routes!(health::transfer))
            .routes(routes!(health::snapshot))
            .routes(routes!(backups::show, backups::make))
            .routes(routes!(backups::keep_history))
            .routes(routes!(backups::open))
            .routes(routes!(cold::show))
            .routes(routes!(cold::run))
            .routes(routes!(cold::batches))
            .routes(routes!(cold::verify))
            .routes(routes!(lost_keys::replace))
            .routes(routes!(time::confirm_time))
            .routes(routes!(time::set_time_back))
            .routes(routes!(levels::show))
            .routes(routes!(levels::raise))
            .routes(routes!(levels::hold)),
        root: RouteList::new()
            .routes(routes!(health::alive))
            .routes(routes!(health::ready))
            .routes(routes!(health::metrics)),
        ..SubjectRoutes::default()
    }
}
