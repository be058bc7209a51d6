//! Changes some dishes and option groups with `POST`, and keeps the rest of the menu. Fields that
//! are not sent keep their values, so that a till can send prices alone.

use super::menu_input::{MenuIds, dish_again, group_again, option_again};
use crate::http::request::body::{parse, parse_value};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::titles;
use api::codes::Code;
use api::menus::{DishInput, OptionGroupInput};
use domain::ids::{DishId, OptionGroupId, OptionId};
use domain::menu::{Dish, EditMenu, OptionGroup};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::str::FromStr;
use storage::CityView;

/// JSON pointer that the dish has after a body with a single dish was wrapped in a list.
const FIRST: &str = "/dishes/0";
/// Fields that have a text for each language.
const TEXTS: [&str; 2] = ["title", "description"];

/// The parsed body: the dishes and option groups to change, each with only the fields that were
/// sent.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct MenuEditBody {
    dishes: Vec<Value>,
    #[serde(default)]
    option_groups: Vec<Value>,
    /// The body was one dish, not a list.
    #[serde(skip)]
    alone: bool,
}

/// The change of the menu that results from the body.
#[derive(Debug)]
pub(super) struct MenuEditResult {
    pub(crate) wish: EditMenu,
    /// Whether a dish is new.
    pub(super) adds: bool,
}

impl MenuEditBody {
    /// Parses one dish or several. A body with the field `dishes` contains several.
    pub(crate) fn read(body: &[u8]) -> ApiResult<Self> {
        let value: Value = parse(body)?;
        if value.get("dishes").is_some() {
            return parse_value(value);
        }
        Ok(Self { dishes: vec![value], option_groups: Vec::new(), alone: true })
    }

    /// Adjusts the JSON pointers of an error if the client sent a single dish instead of a list.
    pub(crate) fn placed(&self, fail: ApiError) -> ApiError {
        if self.alone { fail.out_of(FIRST) } else { fail }
    }

    /// Merges the body into the present menu.
    pub(super) fn over(&self, parts: MenuIds, view: &CityView) -> ApiResult<MenuEditResult> {
        let restaurant = view.restaurant(parts.id)?;
        let mut edited = MenuEditResult {
            wish: EditMenu {
                restaurant_id: parts.id,
                // Fields that were not sent come from this version.
                if_version: restaurant.map(|restaurant| restaurant.menu_version),
                dishes: Vec::with_capacity(self.dishes.len()),
                option_groups: Vec::with_capacity(self.option_groups.len()),
                category_id: parts.category_id("more"),
            },
            adds: false,
        };
        for (place, said) in self.dishes.iter().enumerate() {
            let (dish, is_new) = dish(parts, view, said, &format!("/dishes/{place}"))?;
            edited.wish.dishes.push(dish);
            edited.adds |= is_new;
        }
        for (place, said) in self.option_groups.iter().enumerate() {
            let group = group(parts, view, said, &format!("/option_groups/{place}"))?;
            edited.wish.option_groups.push(group);
        }
        Ok(edited)
    }
}

fn dish(parts: MenuIds, view: &CityView, said: &Value, at: &str) -> ApiResult<(Dish, bool)> {
    let by_id: Option<DishId> = id_in(said, "dish_id");
    let id = by_id.or_else(|| own_ref(said).map(|own_ref| parts.dish_id(own_ref)));
    let before = id.map(|id| view.dish(parts.id, id)).transpose()?.flatten();
    // An archived dish is not merged, but created anew.
    let before = before.filter(|dish| !dish.archived);
    let whole = match &before {
        Some(dish) => over(&dish_again(dish), said)?,
        None => said.clone(),
    };
    let input: DishInput = parse_value(whole).map_err(|fail| fail.under(at))?;
    if before.is_none() && input.dish_id.is_some() && input.own_ref.is_none() {
        let rule = "is not a dish of this menu; a new dish needs a ref";
        return Err(ApiError::field(Code::FieldInvalid, format!("{at}/dish_id"), rule));
    }
    if said.get("title").is_some() {
        titles::dish(at, &input)?;
    }
    Ok((parts.dish(input, at)?, before.is_none()))
}

fn group(parts: MenuIds, view: &CityView, said: &Value, at: &str) -> ApiResult<OptionGroup> {
    let by_id: Option<OptionGroupId> = id_in(said, "option_group_id");
    let id = by_id.or_else(|| own_ref(said).map(|own_ref| parts.group_id(own_ref)));
    let before = id.map(|id| view.option_group(parts.id, id)).transpose()?.flatten();
    let whole = match before.filter(|group| !group.archived) {
        Some(group) => {
            let mut whole = over(&group_again(&group), said)?;
            if let Some(sent) = said.get("options").and_then(Value::as_array) {
                // A body with all required fields is a whole group, which names all its options.
                let is_whole = ["title", "max"].iter().all(|name| said.get(name).is_some());
                whole["options"] = options(parts, &group, sent, is_whole)?.into();
            }
            whole
        }
        None => said.clone(),
    };
    let input: OptionGroupInput = parse_value(whole).map_err(|fail| fail.under(at))?;
    if said.get("title").is_some() || said.get("options").is_some() {
        titles::group(at, &input)?;
    }
    parts.group(input, at)
}

/// Merges the options that were sent with those of a group. The group's other options are removed
/// if `is_whole`. Otherwise they stay, and new ones come last.
fn options(
    parts: MenuIds,
    group: &OptionGroup,
    sent: &[Value],
    is_whole: bool,
) -> ApiResult<Vec<Value>> {
    let mut merged = Vec::with_capacity(sent.len());
    for said in sent {
        let by_id: Option<OptionId> = id_in(said, "option_id");
        let id = by_id.or_else(|| Some(parts.option_id(group.id, own_ref(said)?)));
        merged.push(match group.options.iter().position(|before| Some(before.id) == id) {
            Some(place) => (place, over(&option_again(&group.options[place]), said)?),
            None => (usize::MAX, said.clone()),
        });
    }
    if !is_whole {
        for (place, before) in group.options.iter().enumerate() {
            if merged.iter().all(|(sent, _)| *sent != place) {
                merged.push((place, over(&option_again(before), &Value::Null)?));
            }
        }
        merged.sort_by_key(|(place, _)| *place);
    }
    Ok(merged.into_iter().map(|(_, option)| option).collect())
}

fn own_ref(said: &Value) -> Option<&str> {
    said.get("ref")?.as_str()
}

fn id_in<T: FromStr>(said: &Value, member: &str) -> Option<T> {
    said.get(member)?.as_str()?.parse().ok()
}

/// Overwrites the fields of a dish or option group with those that the client sent. Texts are
/// overwritten language by language. `null` removes a field or a language.
fn over(before: &impl Serialize, said: &Value) -> ApiResult<Value> {
    let failed = |error: serde_json::Error| ApiError::internal("editing a menu", &error);
    let mut whole = serde_json::to_value(before).map_err(failed)?;
    if let (Some(whole), Some(said)) = (whole.as_object_mut(), said.as_object()) {
        for (name, value) in said {
            if value.is_null() {
                whole.remove(name);
            } else if TEXTS.contains(&name.as_str())
                && let Some(Value::Object(languages)) = whole.get_mut(name)
                && let Some(sent) = value.as_object().filter(|sent| !sent.is_empty())
            {
                languages.extend(sent.clone());
                languages.retain(|_, text| !text.is_null());
            } else {
                whole.insert(name.clone(), value.clone());
            }
        }
    }
    Ok(whole)
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::menus::OptionInput;
    use serde_json::json;

    #[test]
    fn fields_that_are_not_sent_keep_their_values() {
        let soup = DishInput {
            own_ref: Some("soup".to_owned()),
            title: [("es".to_owned(), "Sopa".to_owned())].into(),
            price: 900,
            calories: Some(300),
            option_groups: vec!["size".to_owned()],
            ..DishInput::default()
        };
        let after = |said: Value| parse_value::<DishInput>(over(&soup, &said).unwrap()).unwrap();
        assert_eq!(
            after(json!({"ref": "soup", "price": 950})),
            DishInput { price: 950, ..soup.clone() }
        );
        assert_eq!(after(json!({})), soup);
        let bare = after(json!({"calories": null, "option_groups": []}));
        assert_eq!((bare.calories, bare.option_groups.len(), bare.price), (None, 0, 900));
        let large = OptionInput { price: 200, max_quantity: 3, ..OptionInput::default() };
        let dearer = over(&large, &json!({"price": 250.0})).unwrap();
        assert_eq!(
            parse_value::<OptionInput>(dearer).unwrap(),
            OptionInput { price: 250, ..large }
        );
    }

    #[test]
    fn languages_that_are_not_sent_keep_their_texts() {
        let soup = json!({"title": {"es": "Sopa", "en": "Soup"}, "description": {"en": "Hot"}});
        let after = |said: Value| over(&soup, &said).unwrap();
        assert_eq!(after(json!({"title": {"es": "Sopa"}})), soup);
        let renamed = after(json!({"title": {"es": "Caldo"}, "description": {"es": "Caliente"}}));
        assert_eq!(renamed["title"], json!({"es": "Caldo", "en": "Soup"}));
        assert_eq!(renamed["description"], json!({"es": "Caliente", "en": "Hot"}));
        assert_eq!(after(json!({"title": {"en": null}}))["title"], json!({"es": "Sopa"}));
        assert_eq!(after(json!({"description": {}}))["description"], json!({}));
    }

    #[test]
    fn menu_edit_accepts_a_single_dish_or_a_list_of_dishes() {
        let one = MenuEditBody::read(br#"{"ref": "soup", "price": 1}"#).unwrap();
        assert!(one.alone && one.dishes.len() == 1);
        let many = MenuEditBody::read(br#"{"dishes": [{"ref": "soup"}, {}]}"#).unwrap();
        assert!(!many.alone && many.dishes.len() == 2);
        assert!(
            MenuEditBody::read(br#"{"dishes": [], "more": 1}"#).unwrap_err().is(Code::FieldUnknown)
        );
        assert!(MenuEditBody::read(b"[]").unwrap_err().is(Code::FieldInvalid));
    }
}
