//! All routes of the API. Every node answers every route; writes are forwarded to the leader.

mod accounts;
mod addresses;
mod admin;
mod apps;
mod audit;
mod auth;
mod backups;
mod bans;
mod basket_input;
mod batch;
mod body;
mod brief_reads;
mod cached_json;
mod cards;
mod city;
mod claims;
mod codes;
mod compress;
mod control_chars;
mod coupons;
mod courier_socket;
mod couriers;
mod csv_table;
mod cuisines;
mod cursors;
mod debts;
mod deliveries;
mod doorstep;
mod drain_body;
mod earnings;
mod endings;
mod error;
mod events;
mod examples;
mod favourites;
mod filters;
mod fleet;
mod frame;
mod fraud;
mod hashes;
mod health;
mod hours;
mod images;
mod imported_closings;
mod inbox;
mod keys;
mod kitchen;
mod ledger;
mod levels;
mod limits;
mod login;
mod long_reads;
mod lookup;
mod map;
mod marks;
mod members;
mod menu_edit;
mod menu_input;
mod menu_part;
mod menu_patch;
mod menu_upload;
mod menu_view;
mod menus;
mod money;
mod names;
mod nav;
mod notices;
mod openapi;
mod orders;
mod origins;
mod overview;
mod params;
mod payment_methods;
mod people;
mod places;
mod plans;
mod policy;
mod profile;
mod quality;
mod quotes;
mod ratings;
mod reading;
mod reconcile;
mod refresh_tokens;
mod refunds;
mod render;
mod restaurants;
mod roles;
mod route_macro;
pub(crate) mod search;
mod search_index;
mod sessions;
mod slots;
mod sockets;
mod steps;
mod stock;
mod stream_access;
mod streams;
mod substitutions;
mod suggestions;
mod terms;
mod titles;
mod trails;
mod upload_quota;
mod webhooks;
mod writing;

pub(crate) use apps::Hosting;
pub(crate) use brief_reads::BriefReads;
pub(crate) use city::CityDescription;
pub(crate) use error::ApiError;
pub(crate) use hashes::SavedStateHash;
pub(crate) use limits::Limits;
pub(crate) use members::answer_peer;
pub(crate) use origins::{NodeUrls, cors};
pub(crate) use upload_quota::UploadQuota;

use crate::node::AppState;
use axum::Router;
use axum::extract::DefaultBodyLimit;
use axum::middleware::from_fn_with_state;
use route_macro::routes;
use std::sync::Arc;
use tower_http::cors::CorsLayer;
use utoipa_axum::router::OpenApiRouter;

/// Largest body of most requests in bytes.
const BODY_BYTES: usize = 256 << 10;
/// Largest body of a menu or an import in bytes.
const MENU_BYTES: usize = 4 << 20;

/// Largest uploaded menu file in bytes. Workbooks can contain pictures.
const FILE_BYTES: usize = 8 << 20;

/// Routes that the product's original specification requires, with exactly its paths. Served at the
/// root and under `/v1`.
fn core_routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new()
        .routes(routes!(accounts::signup))
        .routes(routes!(accounts::login))
        .routes(routes!(restaurants::browse))
        .routes(routes!(orders::place))
        .routes(routes!(orders::status))
        .routes(routes!(ratings::rate))
        .routes(routes!(accounts::staff_login))
        .routes(routes!(kitchen::orders))
        .routes(routes!(kitchen::patch_status))
        .routes(routes!(accounts::courier_login))
        .routes(routes!(deliveries::assignments))
        .routes(routes!(deliveries::patch_status))
        .merge(OpenApiRouter::new().routes(routes!(menus::edit)).layer(large_body()))
}

/// Routes for a person's own account and data, under `/v1` only.
fn account_routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new()
        .routes(routes!(accounts::refresh))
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
        .routes(routes!(people::export_own, people::show_own))
        .routes(routes!(addresses::list, addresses::add))
        .routes(routes!(addresses::change, addresses::remove))
        .routes(routes!(favourites::list))
        .routes(routes!(favourites::put_restaurant, favourites::drop_restaurant))
        .routes(routes!(favourites::put_dish, favourites::drop_dish))
        .routes(routes!(payment_methods::list, payment_methods::add))
        .routes(routes!(payment_methods::remove))
        .routes(routes!(payment_methods::prefer))
        .routes(routes!(notices::show, notices::put))
        .routes(routes!(notices::devices, notices::add_device))
        .routes(routes!(notices::drop_device))
}

/// Routes for webhooks, API keys and fleets, under `/v1` only.
fn integration_routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new()
        .routes(routes!(webhooks::make, webhooks::list))
        .routes(routes!(webhooks::show, webhooks::change, webhooks::forget))
        .routes(routes!(webhooks::test))
        .routes(routes!(webhooks::rotate))
        .routes(routes!(webhooks::replay))
        .routes(routes!(webhooks::attempts))
        .routes(routes!(keys::make, keys::list))
        .routes(routes!(keys::revoke))
        .routes(routes!(fleet::live))
}

/// Routes where restaurants and couriers see their earnings and quality, under `/v1` only.
fn earnings_routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new()
        .routes(routes!(earnings::of_restaurant))
        .routes(routes!(earnings::of_courier))
        .routes(routes!(quality::of_restaurant))
        .routes(routes!(quality::of_courier))
}

/// Routes for directions and travel times, under `/v1` only.
fn navigation_routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new()
        .routes(routes!(nav::route))
        .routes(routes!(nav::table))
        .routes(routes!(nav::nearest))
}

/// Routes that need no login, under `/v1` only.
fn public_routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new()
        .routes(routes!(city::show))
        .routes(routes!(restaurants::show))
        .routes(routes!(slots::free))
        .routes(routes!(menus::show))
        .routes(routes!(search::search))
        .routes(routes!(suggestions::autocomplete))
        .routes(routes!(cuisines::count))
        .routes(routes!(map::find))
        .routes(routes!(map::near))
}

/// Routes that fit in none of the other groups, under `/v1` only.
fn marketplace_routes() -> OpenApiRouter<AppState> {
    public_routes()
        .routes(routes!(notices::phone, notices::put_phone))
        .routes(routes!(quotes::make))
        .routes(routes!(quotes::show))
        .routes(routes!(orders::show))
        .routes(routes!(orders::list))
        .routes(routes!(endings::cancel))
        .routes(routes!(endings::reorder))
        .routes(routes!(money::retry))
        .routes(routes!(money::tip))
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
        .routes(routes!(streams::of_order))
        .routes(routes!(sockets::of_order))
        .routes(routes!(restaurants::create))
        .routes(routes!(restaurants::update))
        .routes(routes!(hours::put))
        .routes(routes!(hours::close))
        .routes(routes!(hours::reopen))
        .routes(routes!(hours::availability))
        .routes(routes!(hours::capacity))
        .routes(routes!(restaurants::staff, restaurants::team))
        .routes(routes!(kitchen::delay))
        .routes(routes!(streams::of_restaurant))
        .routes(routes!(sockets::of_restaurant))
        .routes(routes!(couriers::signup))
        .routes(routes!(couriers::show))
        .routes(routes!(couriers::online))
        .routes(routes!(couriers::positions))
        .routes(routes!(plans::route))
        .routes(routes!(plans::rules))
        .routes(routes!(streams::of_courier))
        .routes(routes!(courier_socket::of_courier))
        .routes(routes!(doorstep::contact))
        .routes(routes!(doorstep::shown))
        .routes(routes!(batch::batch))
        .routes(routes!(events::page))
        .routes(routes!(streams::all))
        .routes(routes!(menus::remove))
        .routes(routes!(stock::show, stock::patch))
        .routes(routes!(images::show_to_owner))
        .routes(routes!(inbox::take))
        .merge(
            OpenApiRouter::new()
                .routes(routes!(images::upload))
                .routes(routes!(doorstep::proof))
                .layer(picture_body()),
        )
        .merge(
            OpenApiRouter::new()
                .routes(routes!(menus::show_to_staff, menus::put, menus::patch))
                .layer(large_body()),
        )
        .merge(
            OpenApiRouter::new()
                .routes(routes!(menu_upload::take))
                .layer(DefaultBodyLimit::max(FILE_BYTES)),
        )
}

/// Routes for operators, under `/v1/admin`.
fn admin_routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new()
        .routes(routes!(lookup::find))
        .routes(routes!(people::erase))
        .routes(routes!(people::export))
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
        .routes(routes!(plans::why))
        .routes(routes!(plans::list))
        .routes(routes!(admin::orders))
        .routes(routes!(trails::show))
        .routes(routes!(refunds::make))
        .routes(routes!(refunds::cancel))
        .routes(routes!(claims::all))
        .routes(routes!(claims::settle))
        .routes(routes!(overview::overview))
        .routes(routes!(overview::couriers))
        .routes(routes!(admin::restaurants))
        .routes(routes!(audit::list))
        .routes(routes!(audit::find))
        .routes(routes!(audit::head))
        .routes(routes!(coupons::make, coupons::list))
        .routes(routes!(coupons::show, coupons::change))
        .routes(routes!(terms::zones, terms::put_zones))
        .routes(routes!(terms::fees, terms::put_fees))
        .routes(routes!(terms::taxes, terms::put_taxes))
        .routes(routes!(terms::holidays, terms::put_holidays))
        .routes(routes!(terms::settings, terms::put_settings))
        .routes(routes!(notices::list))
        .routes(routes!(notices::retry))
        .routes(routes!(notices::outbox))
        .routes(routes!(ledger::entries))
        .routes(routes!(ledger::balances))
        .routes(routes!(ledger::payouts, ledger::pay))
        .routes(routes!(ledger::evidence))
        .routes(routes!(debts::show))
        .routes(routes!(reconcile::unsettled))
        .routes(routes!(reconcile::compare))
        .routes(routes!(reconcile::show))
        .routes(routes!(reconcile::retry))
        .routes(routes!(debts::clear))
        .routes(routes!(search_index::stats))
        .routes(routes!(search_index::explain))
        .routes(routes!(search_index::rebuild))
        .routes(routes!(terms::search_weights, terms::put_search_weights))
        .routes(routes!(health::cluster))
        .routes(routes!(hashes::show, hashes::keep))
        .routes(routes!(health::add_node))
        .routes(routes!(health::remove_node))
        .routes(routes!(health::transfer))
        .routes(routes!(health::snapshot))
        .routes(routes!(backups::show, backups::make))
        .routes(routes!(backups::open))
        .routes(routes!(levels::show))
        .routes(routes!(levels::raise))
        .routes(routes!(levels::hold))
        .merge(OpenApiRouter::new().routes(routes!(admin::bulk)).layer(large_body()))
}

/// All routes in the API document.
fn documented_routes() -> OpenApiRouter<AppState> {
    let versioned = core_routes()
        .merge(account_routes())
        .merge(integration_routes())
        .merge(earnings_routes())
        .merge(navigation_routes())
        .merge(marketplace_routes())
        .nest("/admin", admin_routes());
    let probes = OpenApiRouter::new()
        .routes(routes!(health::alive))
        .routes(routes!(health::ready))
        .routes(routes!(health::metrics))
        .routes(routes!(images::show))
        .routes(routes!(map::tile));
    OpenApiRouter::with_openapi(openapi::document())
        .merge(core_routes())
        .nest("/v1", versioned)
        .merge(probes)
}

/// The API document, as served at `/openapi.json`.
pub(crate) fn document() -> String {
    openapi::with_examples(&documented_routes().into_openapi())
}

/// All routes of this node, with their middleware.
pub(crate) fn router(parts: AppState, cors: CorsLayer) -> Router {
    let (router, document) = documented_routes().split_for_parts();
    let parameters = names::Parameters::of(&document);
    let frame = frame::Frame { parts: parts.clone(), parameters, cors: origins::Cors::of(cors) };
    router
        .merge(openapi::routes())
        .merge(apps::routes())
        .route("/.well-known/jwks.json", axum::routing::get(sessions::jwks))
        .layer(from_fn_with_state(Arc::new(frame), frame::frame))
        .with_state(parts)
}

fn picture_body() -> DefaultBodyLimit {
    DefaultBodyLimit::max(crate::pictures::UPLOAD_BYTES)
}

fn large_body() -> DefaultBodyLimit {
    DefaultBodyLimit::max(MENU_BYTES)
}
