//! Loads the part of a menu that a patch changes. To change one price, only one dish is read,
//! however long the menu is.

use super::menu_input::MenuIds;
use crate::http::request::error::ApiResult;
use api::menus::MenuPatch;
use serde_json::Value;
use storage::{CityView, MenuGraph};

/// Loads only the dishes and option groups that a menu patch needs. `None` if there is no menu. A
/// patch that removes something or changes categories needs the whole menu.
pub(super) fn needed(
    view: &CityView,
    parts: MenuIds,
    patch: &MenuPatch,
) -> ApiResult<Option<MenuGraph>> {
    let mut changes = patch.dishes.values().chain(patch.option_groups.values());
    if !patch.categories.is_empty() || changes.any(Value::is_null) {
        return Ok(view.menu_graph(parts.id)?);
    }
    let Some(menu) = view.menu(parts.id)? else { return Ok(None) };
    let (mut dishes, mut option_groups) = (Vec::new(), Vec::new());
    for id in patch.dishes.keys().map(|name| parts.dish_id(name)) {
        if menu.dish_ids.binary_search(&id).is_ok() {
            dishes.extend(view.dish(parts.id, id)?);
        }
    }
    for id in patch.option_groups.keys().map(|name| parts.group_id(name)) {
        if menu.option_group_ids.binary_search(&id).is_ok() {
            option_groups.extend(view.option_group(parts.id, id)?);
        }
    }
    Ok(Some(MenuGraph { menu, dishes, option_groups }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::http::menus::menu_input::convert_menu;
    use domain::ids::{CityNumber, RestaurantId};
    use domain::records::Menu;
    use domain::time::Timestamp;
    use domain::{Actor, Command, Outcome, Proposal, Stamp, Verdict, Write};
    use serde_json::json;
    use std::sync::Arc;

    const IDS: MenuIds = MenuIds { city: CityNumber(1), id: RestaurantId([7; 16]) };

    /// Stores a menu with the dishes `d0` to `d299` and the option groups `g0` to `g19`.
    fn store_menu(writer: &mut storage::Writer) {
        let title = json!({"en": "Soup"});
        let dish = |n| json!({"ref": format!("d{n}"), "title": title, "price": 900});
        let group = |n| json!({"ref": format!("g{n}"), "title": title, "max": 1, "options": []});
        let (dishes, groups): (Vec<_>, Vec<_>) =
            ((0..300).map(dish).collect(), (0..20).map(group).collect());
        let body = json!({"categories": [], "dishes": dishes, "option_groups": groups});
        let put = convert_menu(IDS.city, IDS.id, serde_json::from_value(body).unwrap(), "", None);
        let put = put.unwrap();
        let mut menu = Menu {
            restaurant_id: IDS.id,
            version: 1,
            categories: Vec::new(),
            dish_ids: put.dishes.iter().map(|dish| dish.id).collect(),
            option_group_ids: put.option_groups.iter().map(|group| group.id).collect(),
            price_rises: Default::default(),
            own: Default::default(),
        };
        menu.dish_ids.sort_unstable();
        menu.option_group_ids.sort_unstable();
        let mut writes = vec![Write::Menu(Arc::new(menu))];
        writes.extend(put.dishes.iter().cloned().map(Arc::new).map(Write::Dish));
        writes.extend(put.option_groups.iter().cloned().map(Arc::new).map(Write::OptionGroup));
        let verdict = Verdict::Yes { changed: true, index: 1 };
        let command = Command::PutMenu(Box::new(put));
        let proposal = Proposal { actor: Actor::System, request_id: String::new(), command };
        let outcome = Outcome { verdict, writes, events: Vec::new() };
        let mut batch = writer.begin();
        batch.record(&Stamp::newest(1, Timestamp(1)), b"", &proposal, outcome).unwrap();
        batch.commit().unwrap();
    }

    #[test]
    fn patch_reads_only_the_dishes_and_option_groups_that_it_changes() {
        let dir = tempfile::tempdir().unwrap();
        let settings = storage::Settings {
            block_cache_bytes: 1 << 20,
            cached_records: 100,
            ..storage::Settings::for_tests()
        };
        let (mut writer, reader) = storage::open(dir.path(), &settings).unwrap();
        store_menu(&mut writer);
        let read = |patch: Value| {
            let patch = serde_json::from_value(patch).unwrap();
            let graph = needed(&reader.view(), IDS, &patch).unwrap().unwrap();
            (graph.dishes.len(), graph.option_groups.len())
        };
        let (price, by_id) = (json!({"price": 1_000}), IDS.dish_id("d7").to_string());
        assert_eq!(read(json!({"dishes": {"d123": price}})), (1, 0));
        assert_eq!(read(json!({"dishes": {by_id: price}})), (1, 0));
        assert_eq!(read(json!({"dishes": {"d1": price, "d2": {"calories": null}}})), (2, 0));
        assert_eq!(read(json!({"option_groups": {"g3": {"max": 2}}})), (0, 1));
        assert_eq!(read(json!({"dishes": {"unknown": price}})), (0, 0));
        // Any other part of the menu can refer to these.
        assert_eq!(read(json!({"dishes": {"d1": null}})), (300, 20));
        assert_eq!(read(json!({"categories": {"all": {"dishes": []}}})), (300, 20));
    }
}
