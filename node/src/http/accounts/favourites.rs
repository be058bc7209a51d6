//! Favourite restaurants and dishes of a person.

use super::addresses::decide;
use crate::http::request::auth::Person;
use crate::http::request::error::ApiResult;
use crate::http::request::params;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::belongings as shape;
use api::codes::Code;
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::account::{Belongings, BelongingsChange, Favourite, SetFavourite};

/// List my favourite restaurants and dishes
#[utoipa::path(get, path = "/me/favourites", tag = "accounts",
    responses((status = 200, body = shape::Favourites, description = "The favourites")))]
pub(super) async fn list(person: Person, reads: Reads) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let all = view.belongings(person.account.id)?;
    let answer = all.map_or_else(shape::Favourites::default, |all| render_favourites(&all));
    Ok((FdIndex(index), axum::Json(answer)))
}

/// Add a restaurant to my favourites
///
/// An account can have 200 favourites, restaurants and dishes together.
#[utoipa::path(put, path = "/me/favourites/restaurants/{id}", tag = "accounts",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    responses((status = 204, description = "The favourite is saved")))]
pub(super) async fn put_restaurant(
    person: Person,
    log: Log,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    set(&person, &log, restaurant(&id)?, true).await
}

/// Remove a restaurant from my favourites
#[utoipa::path(delete, path = "/me/favourites/restaurants/{id}", tag = "accounts",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    responses((status = 204, description = "The favourite is removed")))]
pub(super) async fn drop_restaurant(
    person: Person,
    log: Log,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    set(&person, &log, restaurant(&id)?, false).await
}

/// Add a dish to my favourites
///
/// An account can have 200 favourites, restaurants and dishes together.
#[utoipa::path(put, path = "/me/favourites/restaurants/{id}/dishes/{dish_id}", tag = "accounts",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("dish_id" = String, Path, description = "Dish id, dsh_..")),
    responses((status = 204, description = "The favourite is saved")))]
pub(super) async fn put_dish(
    person: Person,
    log: Log,
    Path((id, dish_id)): Path<(String, String)>,
) -> ApiResult<impl IntoResponse> {
    set(&person, &log, dish(&id, &dish_id)?, true).await
}

/// Remove a dish from my favourites
#[utoipa::path(delete, path = "/me/favourites/restaurants/{id}/dishes/{dish_id}", tag = "accounts",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("dish_id" = String, Path, description = "Dish id, dsh_..")),
    responses((status = 204, description = "The favourite is removed")))]
pub(super) async fn drop_dish(
    person: Person,
    log: Log,
    Path((id, dish_id)): Path<(String, String)>,
) -> ApiResult<impl IntoResponse> {
    set(&person, &log, dish(&id, &dish_id)?, false).await
}

async fn set(
    person: &Person,
    log: &Log,
    favourite: Favourite,
    is_one: bool,
) -> ApiResult<impl IntoResponse + use<>> {
    let wish = BelongingsChange::SetFavourite(SetFavourite { favourite, is_one });
    let done = decide(log, person, wish).await?;
    Ok((StatusCode::NO_CONTENT, done, ()))
}

fn restaurant(id: &str) -> ApiResult<Favourite> {
    params::id(id, Code::RestaurantUnknown).map(Favourite::Restaurant)
}

fn dish(id: &str, dish_id: &str) -> ApiResult<Favourite> {
    let restaurant_id = params::id(id, Code::RestaurantUnknown)?;
    Ok(Favourite::Dish(restaurant_id, params::id(dish_id, Code::DishUnknown)?))
}

/// Lists all favourites of a person.
pub(super) fn render_favourites(all: &Belongings) -> shape::Favourites {
    let mut answer = shape::Favourites::default();
    for favourite in &all.favourites {
        match *favourite {
            Favourite::Restaurant(id) => answer.restaurant_ids.push(id),
            Favourite::Dish(restaurant_id, dish_id) => {
                answer.dishes.push(shape::FavouriteDish { restaurant_id, dish_id });
            }
        }
    }
    answer
}
