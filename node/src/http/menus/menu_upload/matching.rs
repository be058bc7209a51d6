//! Matches the dishes of an uploaded file with those of the menu. Till systems identify dishes by
//! ids, people only by names. So all dishes are first compared by the most reliable criterion, then
//! by the next one.

use domain::menu::{Category, Dish, LocalizedText};
use menu_files::{FileDish, name_key};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use storage::MenuGraph;

/// Returns for each dish of a file the matching dish of the menu, if there is one. No dish of the
/// menu matches twice.
pub(super) fn matched(graph: Option<&MenuGraph>, file: &[FileDish]) -> Vec<Option<Arc<Dish>>> {
    let mut found = vec![None; file.len()];
    let Some(graph) = graph else { return found };
    let known = DishIndex::new(graph);
    let mut taken = BTreeSet::new();
    let signs: [MatchRule; 5] = [
        DishIndex::by_key_and_name,
        DishIndex::by_place,
        DishIndex::by_key,
        DishIndex::by_name,
        DishIndex::by_old_name,
    ];
    for sign in signs {
        for (dish, found) in file.iter().zip(&mut found) {
            if found.is_none() {
                let place = sign(&known, dish).into_iter().find(|place| !taken.contains(place));
                taken.extend(place);
                *found = place.map(|place| Arc::clone(&graph.dishes[place]));
            }
        }
    }
    found
}

/// Rule for matching a dish of an uploaded file. Returns the indexes of the candidates among the
/// menu's dishes.
type MatchRule = fn(&DishIndex, &FileDish) -> Vec<usize>;

/// The dishes of a menu, indexed by id and name for matching them with an uploaded file.
struct DishIndex {
    /// Position of each dish in the menu, by its id and by the restaurant's own id for it.
    keys: BTreeMap<String, usize>,
    /// Positions of the menu's dishes, by their names in any language.
    names: BTreeMap<String, Vec<usize>>,
    /// Category titles of each dish, in any language.
    categories: BTreeMap<usize, BTreeSet<String>>,
}

impl DishIndex {
    fn new(graph: &MenuGraph) -> Self {
        let mut known =
            Self { keys: BTreeMap::new(), names: BTreeMap::new(), categories: BTreeMap::new() };
        let mut places = BTreeMap::new();
        for (place, dish) in graph.dishes.iter().enumerate() {
            places.insert(dish.id, place);
            known.keys.insert(dish.id.to_string(), place);
            known.keys.extend(dish.own_ref.clone().map(|own_ref| (own_ref, place)));
            // Two languages may use the same name.
            for name in name_keys(&dish.title).collect::<BTreeSet<_>>() {
                known.names.entry(name).or_default().push(place);
            }
        }
        for Category { title, dish_ids, .. } in &graph.menu.categories {
            let titles: BTreeSet<String> = name_keys(title).collect();
            let places = dish_ids.iter().filter_map(|id| places.get(id));
            known.categories.extend(places.map(|place| (*place, titles.clone())));
        }
        known
    }

    fn named(&self, name: &str) -> Vec<usize> {
        self.names.get(&name_key(name)).cloned().unwrap_or_default()
    }

    /// Finds dishes with the same name and the same id in the till system. The id alone is not
    /// enough, since some tills renumber their dishes.
    fn by_key_and_name(&self, dish: &FileDish) -> Vec<usize> {
        let named = self.named(&dish.name);
        self.by_key(dish).into_iter().filter(|place| named.contains(place)).collect()
    }

    /// Finds the menu's dishes that have the same id in the restaurant's till system as this dish
    /// of the file.
    fn by_key(&self, dish: &FileDish) -> Vec<usize> {
        dish.keys.iter().filter_map(|key| self.keys.get(key).copied()).collect()
    }

    /// Finds dishes with the same name in the same category.
    fn by_place(&self, dish: &FileDish) -> Vec<usize> {
        let Some(category) = dish.category.as_deref().map(name_key) else { return Vec::new() };
        let is_there = |place: &usize| {
            self.categories.get(place).is_some_and(|titles| titles.contains(&category))
        };
        self.named(&dish.name).into_iter().filter(is_there).collect()
    }

    /// Finds the only dish with this name in any category, assuming that it was moved. A row with
    /// both an id from the till system and a category counts as a new dish instead.
    fn by_name(&self, dish: &FileDish) -> Vec<usize> {
        let named = self.named(&dish.name);
        let is_sure = named.len() == 1 && (dish.keys.is_empty() || dish.category.is_none());
        if is_sure { named } else { Vec::new() }
    }

    /// Finds a dish that was imported under this name and renamed since. A dish imported without an
    /// id keeps its original name as its id.
    fn by_old_name(&self, dish: &FileDish) -> Vec<usize> {
        let place = self.keys.get(&dish.name).filter(|_| dish.keys.is_empty());
        place.copied().into_iter().collect()
    }
}

/// Normalized texts of all languages for comparison.
pub(super) fn name_keys(words: &LocalizedText) -> impl Iterator<Item = String> {
    words.values().map(|text| name_key(text))
}

#[cfg(test)]
mod tests {
    use super::super::tests::{dish, file_dish, graph, parts};
    use super::*;

    #[test]
    fn dish_with_the_same_name_in_two_languages_is_matched_once() {
        let mut pizza = dish("17", 900);
        let title = "Pizza Margherita".to_owned();
        pizza.title =
            LocalizedText::from([("de".to_owned(), title.clone()), ("it".to_owned(), title)]);
        let menu = graph(Vec::new(), vec![pizza.clone()], Vec::new());
        for name in ["Pizza Margherita", "pizza  margherita", "PIZZA MARGHERITA"] {
            let found = matched(Some(&menu), &[file_dish(name, &[("", 950)])]);
            assert_eq!(found, [Some(Arc::new(pizza.clone()))], "{name}");
        }
    }

    #[test]
    fn renumbered_dishes_are_matched_by_name() {
        let [mut soup, mut stew] = [dish("1", 500), dish("2", 700)];
        soup.title = dish("Soup", 0).title;
        stew.title = dish("Stew", 0).title;
        let category = Category {
            id: parts().category_id("all"),
            title: LocalizedText::from([("en".to_owned(), "All".to_owned())]),
            dish_ids: vec![soup.id, stew.id],
            windows: None,
        };
        let menu = graph(vec![category], vec![soup.clone(), stew.clone()], Vec::new());
        let numbered = |key: &str, name: &str| FileDish {
            keys: vec![key.to_owned()],
            category: Some("All".to_owned()),
            ..file_dish(name, &[("", 500)])
        };
        let file = [numbered("1", "Bread"), numbered("2", "Soup"), numbered("3", "Stew")];
        let found = matched(Some(&menu), &file);
        assert_eq!(found, [None, Some(Arc::new(soup.clone())), Some(Arc::new(stew))]);
        let renamed = matched(Some(&menu), &[numbered("1", "Tomato soup")]);
        assert_eq!(renamed, [Some(Arc::new(soup))]);
    }

    #[test]
    fn uploaded_dish_matches_nothing_if_two_menu_dishes_share_its_name() {
        let [mut one, mut other] = [dish("17", 500), dish("18", 700)];
        one.title = dish("Soup", 0).title;
        other.title = one.title.clone();
        let menu = graph(Vec::new(), vec![one, other.clone()], Vec::new());
        let found = |name: &str| matched(Some(&menu), &[file_dish(name, &[("", 500)])]);
        assert_eq!(found("Soup"), [None]);
        assert_eq!(found("Stew"), [None]);
        assert_eq!(found("18"), [Some(Arc::new(other))], "its key");
    }
}
