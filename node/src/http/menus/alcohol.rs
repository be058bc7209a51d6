//! Tells the form for a dish whether its words suggest alcohol, before the dish is saved.

use crate::http::request::auth::{MenuKeys, Staff};
use crate::http::request::params::Params;
use api::menu_files::AlcoholWords;
use domain::limits::TEXT_LETTERS;
use serde::Deserialize;

/// Texts of a dish.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct DishTexts {
    name: String,
    category: String,
    description: String,
}

/// Check whether the words of a dish suggest an alcoholic drink
///
/// Such a dish needs `alcohol`, or it is delivered without an age check. Food that is cooked with
/// wine and drinks that are called free of alcohol do not count.
#[utoipa::path(get, path = "/restaurant/{id}/menu/alcohol", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("name" = Option<String>, Query, description = "Name of the dish"),
        ("category" = Option<String>, Query, description = "Title of its category"),
        ("description" = Option<String>, Query, description = "Description of the dish")),
    responses((status = 200, body = AlcoholWords, description = "The result")))]
pub(super) async fn check(
    _staff: Staff<MenuKeys>,
    Params(texts): Params<DishTexts>,
) -> axum::Json<AlcoholWords> {
    let [name, category, description] = [texts.name, texts.category, texts.description]
        .map(|text| text.chars().take(TEXT_LETTERS).collect::<String>());
    axum::Json(AlcoholWords { named: menu_files::names_alcohol(&name, &category, &description) })
}
