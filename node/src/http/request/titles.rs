//! Validates names of people and restaurants and titles of dishes: one line with visible
//! characters.

use super::error::{ApiError, ApiResult};
use api::codes::Code;
use api::menus::{CategoryInput, DishInput, LocalizedText, MenuInput, OptionGroupInput};
use api::texts::no_name;
use domain::limits::NAME_LETTERS;

/// Validates a name.
pub(crate) fn name(pointer: &str, text: &str) -> ApiResult<()> {
    if text.chars().count() > NAME_LETTERS {
        return Err(ApiError::field(Code::FieldInvalid, pointer, "must be at most 200 letters"));
    }
    match no_name(text) {
        Some(why) => Err(ApiError::field(Code::FieldInvalid, pointer, why)),
        None => Ok(()),
    }
}

/// Validates a title in all its languages.
pub(crate) fn title(pointer: &str, words: &LocalizedText) -> ApiResult<()> {
    for (language, text) in words {
        name(&format!("{pointer}/{}", api::strict_json::escaped(language)), text)?;
    }
    Ok(())
}

/// Validates all titles of a menu. `at` is the pointer to it in the body.
pub(crate) fn menu(at: &str, menu: &MenuInput) -> ApiResult<()> {
    for (place, one) in menu.categories.iter().enumerate() {
        category(&format!("{at}/categories/{place}"), one)?;
    }
    for (place, one) in menu.dishes.iter().enumerate() {
        dish(&format!("{at}/dishes/{place}"), one)?;
    }
    for (place, one) in menu.option_groups.iter().enumerate() {
        group(&format!("{at}/option_groups/{place}"), one)?;
    }
    Ok(())
}

/// Validates the title of a category. It may be missing or empty: then the dishes have no heading.
pub(crate) fn category(at: &str, category: &CategoryInput) -> ApiResult<()> {
    let said = category.title.iter().filter(|(_, text)| !text.is_empty());
    title(&format!("{at}/title"), &said.map(|(tag, text)| (tag.clone(), text.clone())).collect())
}

pub(crate) fn dish(at: &str, dish: &DishInput) -> ApiResult<()> {
    title(&format!("{at}/title"), &dish.title)
}

pub(crate) fn group(at: &str, group: &OptionGroupInput) -> ApiResult<()> {
    title(&format!("{at}/title"), &group.title)?;
    for (place, option) in group.options.iter().enumerate() {
        title(&format!("{at}/options/{place}/title"), &option.title)?;
    }
    Ok(())
}
