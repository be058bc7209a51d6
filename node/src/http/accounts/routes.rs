//! Lists the routes for logins, and for a person's own account and data.

use super::security::{admin, contacts, factors};
use super::{
    addresses, code_login, codes, exchange, favourites, first_operator, notice_checks,
    notice_reports, notices, people, profile, security, sessions,
};
use crate::http::accounts;
use crate::http::route_list::{RouteList, routes};
use crate::http::subject::SubjectRoutes;

pub(crate) fn all() -> SubjectRoutes {
    SubjectRoutes {
        core: RouteList::new()
            .routes(routes!(accounts::signup))
            .routes(routes!(accounts::login))
            .routes(routes!(accounts::staff_login))
            .routes(routes!(accounts::courier_login)),
        v1: RouteList::new()
            .routes(routes!(accounts::refresh))
            .routes(routes!(exchange::exchange_token))
            .routes(routes!(exchange::link_account))
            .routes(routes!(code_login::login_channels))
            .routes(routes!(code_login::send_login_code))
            .routes(routes!(code_login::verify_login_code))
            .routes(routes!(first_operator::show_first_operator))
            .routes(routes!(first_operator::set_first_operator))
            .routes(routes!(codes::ask))
            .routes(routes!(codes::verify))
            .routes(routes!(codes::guest))
            .routes(routes!(codes::reset))
            .routes(routes!(accounts::logout))
            .routes(routes!(profile::show, profile::change, people::erase_own))
            .routes(routes!(sessions::list))
            .routes(routes!(sessions::end))
            .routes(routes!(sessions::end_all))
            .routes(routes!(sessions::put_password))
            .routes(routes!(sessions::shorten))
            .routes(routes!(security::show_login))
            .routes(routes!(factors::set_up_factor))
            .routes(routes!(factors::add_factor))
            .routes(routes!(factors::drop_factor))
            .routes(routes!(factors::new_recovery_codes))
            .routes(routes!(contacts::send_contact_code))
            .routes(routes!(contacts::set_contact, contacts::drop_contact))
            .routes(routes!(people::export_own, people::show_own))
            .routes(routes!(addresses::list, addresses::add))
            .routes(routes!(addresses::change, addresses::remove))
            .routes(routes!(favourites::list))
            .routes(routes!(favourites::put_restaurant, favourites::drop_restaurant))
            .routes(routes!(favourites::put_dish, favourites::drop_dish))
            .routes(routes!(notices::show, notices::put))
            .routes(routes!(notices::devices, notices::add_device))
            .routes(routes!(notices::drop_device))
            .routes(routes!(notice_checks::test_device))
            .routes(routes!(notice_reports::received))
            .routes(routes!(notice_reports::twilio))
            .routes(routes!(notices::phone, notices::put_phone)),
        admin: RouteList::new()
            .routes(routes!(people::erase))
            .routes(routes!(people::export))
            .routes(routes!(admin::show_requirement, admin::put_requirement))
            .routes(routes!(admin::reset_factors))
            .routes(routes!(admin::return_account))
            .routes(routes!(notices::list))
            .routes(routes!(notices::retry))
            .routes(routes!(notice_checks::channels))
            .routes(routes!(notice_checks::test))
            .routes(routes!(notices::outbox)),
        ..SubjectRoutes::default()
    }
}
