//! Lists the routes for running the business: approvals, roles, bans, quality, audit and terms.

use super::terms::public;
use super::{
    audit, bans, contacts, disruptions, fraud, lookup, overview, quality, rescue, roles, table,
    terms,
};
use crate::http::admin;
use crate::http::request::body_limits::large_body;
use crate::http::route_list::{RouteList, routes};
use crate::http::subject::SubjectRoutes;

pub(crate) fn all() -> SubjectRoutes {
    SubjectRoutes {
        v1: RouteList::new()
            .routes(routes!(quality::of_restaurant))
            .routes(routes!(public::city_rules))
            .routes(routes!(disruptions::disruptions))
            .routes(routes!(quality::of_courier)),
        admin: RouteList::new()
            .routes(routes!(lookup::find))
            .routes(routes!(table::search_orders))
            .routes(routes!(disruptions::announce_disruption))
            .routes(routes!(disruptions::end_disruption))
            .routes(routes!(disruptions::disrupted_orders))
            .routes(routes!(contacts::of_person))
            .routes(routes!(contacts::of_order))
            .routes(routes!(roles::list))
            .routes(routes!(roles::grant, roles::take))
            .routes(routes!(fraud::cases))
            .routes(routes!(fraud::decide))
            .routes(routes!(fraud::rules, fraud::put_rules))
            .routes(routes!(quality::list))
            .routes(routes!(quality::show))
            .routes(routes!(quality::act))
            .routes(routes!(bans::list, bans::ban, bans::unban, bans::appeal))
            .routes(routes!(admin::approve_restaurant))
            .routes(routes!(admin::approve_courier))
            .routes(routes!(admin::unassign))
            .routes(routes!(admin::direct))
            .routes(routes!(admin::offer))
            .routes(routes!(rescue::couriers_for_delivery))
            .routes(routes!(rescue::hand_over_delivery))
            .routes(routes!(rescue::remake_delivery))
            .routes(routes!(admin::orders))
            .routes(routes!(overview::overview))
            .routes(routes!(overview::couriers))
            .routes(routes!(admin::restaurants))
            .routes(routes!(audit::list))
            .routes(routes!(audit::find))
            .routes(routes!(audit::head))
            .routes(routes!(terms::zones, terms::put_zones))
            .routes(routes!(terms::fees, terms::put_fees))
            .routes(routes!(terms::taxes, terms::put_taxes))
            .routes(routes!(terms::holidays, terms::put_holidays))
            .routes(routes!(terms::settings, terms::put_settings))
            .routes(routes!(terms::policy, terms::put_policy))
            .routes(routes!(terms::country, terms::put_country))
            .routes(routes!(terms::day_start, terms::put_day_start))
            .routes(routes!(terms::selling, terms::put_selling))
            .routes(routes!(terms::dispatch_terms, terms::put_dispatch_terms))
            .routes(routes!(terms::search_weights, terms::put_search_weights))
            .merge(RouteList::new().routes(routes!(admin::bulk)).layer(large_body())),
        ..SubjectRoutes::default()
    }
}
