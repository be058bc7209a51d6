//! Lists the routes for orders, from the quote to claims and ratings.

use super::{cancellations, corrections, messages, reviews};
use super::{claims, endings, kitchen, quotes, ratings, reorder, substitutions};
use crate::http::orders;
use crate::http::route_list::{RouteList, routes};
use crate::http::subject::SubjectRoutes;

pub(crate) fn all() -> SubjectRoutes {
    SubjectRoutes {
        core: RouteList::new()
            .routes(routes!(orders::place))
            .routes(routes!(orders::status))
            .routes(routes!(ratings::rate))
            .routes(routes!(kitchen::orders))
            .routes(routes!(kitchen::patch_status)),
        v1: RouteList::new()
            .routes(routes!(quotes::make))
            .routes(routes!(quotes::show))
            .routes(routes!(orders::show, corrections::change_order))
            .routes(routes!(corrections::add_dishes))
            .routes(routes!(corrections::answer_addition))
            .routes(routes!(corrections::answer_change))
            .routes(routes!(corrections::undo_ready))
            .routes(routes!(corrections::reissue_receipt))
            .routes(routes!(messages::send_message))
            .routes(routes!(orders::list))
            .routes(routes!(endings::cancel))
            .routes(routes!(reorder::reorder))
            .routes(routes!(substitutions::answer))
            .routes(routes!(substitutions::propose))
            .routes(routes!(substitutions::seen))
            .routes(routes!(claims::make, claims::of_order))
            .routes(routes!(claims::own))
            .routes(routes!(claims::of_restaurant))
            .routes(routes!(claims::answer))
            .routes(routes!(ratings::rate_order))
            .routes(routes!(ratings::rate_courier))
            .routes(routes!(ratings::reviews))
            .routes(routes!(ratings::reply))
            .routes(routes!(reviews::own_reviews))
            .routes(routes!(reviews::report_review))
            .routes(routes!(cancellations::unconfirmed))
            .routes(routes!(kitchen::delay)),
        admin: RouteList::new()
            .routes(routes!(claims::all))
            .routes(routes!(claims::settle))
            .routes(routes!(corrections::correct_delivered))
            .routes(routes!(reviews::review_queue))
            .routes(routes!(reviews::moderate_review)),
        ..SubjectRoutes::default()
    }
}
