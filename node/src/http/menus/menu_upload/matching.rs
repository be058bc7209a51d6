//! Matches the dishes of an uploaded file with those of the menu. Till systems identify dishes by
//! ids, people only by names. So all dishes are first compared by the most reliable criterion, then
//! by the next one.

use super::contents::has_statements;
use domain::menu::{Category, Dish, LocalizedText};
use menu_files::{FileDish, bare, category_key, name_key};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use storage::MenuGraph;

/// Maximum number of digits of a key that may be a mere row number.
const ROW_NUMBER_DIGITS: usize = 3;

/// Returns for each dish of a file the matching dish of the menu, if there is one. No dish of the
/// menu matches twice.
pub(super) fn matched(
    graph: Option<&MenuGraph>,
    file: &[FileDish],
    language: &str,
) -> Vec<Option<Arc<Dish>>> {
    let mut found = vec![None; file.len()];
    let Some(graph) = graph else { return found };
    let known = DishIndex::new(graph, file, language);
    let mut taken = BTreeSet::new();
    let signs: [MatchRule; 6] = [
        DishIndex::by_key_and_place,
        DishIndex::by_place,
        DishIndex::by_key_and_name,
        DishIndex::by_name,
        DishIndex::by_key_alone,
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
    dishes: Vec<Arc<Dish>>,
    /// Number of the file's dishes with each name.
    file_names: BTreeMap<String, usize>,
    /// Language of the file.
    language: String,
    /// Whether some row has the key of one dish and the name of another, so that keys say nothing.
    is_renumbered: bool,
}

impl DishIndex {
    fn new(graph: &MenuGraph, file: &[FileDish], language: &str) -> Self {
        let mut known = Self {
            keys: BTreeMap::new(),
            names: BTreeMap::new(),
            categories: BTreeMap::new(),
            dishes: graph.dishes.clone(),
            file_names: BTreeMap::new(),
            language: language.to_owned(),
            is_renumbered: false,
        };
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
            let titles: BTreeSet<String> = title.values().map(|it| category_key(it)).collect();
            let places = dish_ids.iter().filter_map(|id| places.get(id));
            known.categories.extend(places.map(|place| (*place, titles.clone())));
        }
        for dish in file {
            *known.file_names.entry(name_key(&dish.name)).or_default() += 1;
            let (keyed, named) = (known.by_key(dish), known.named(dish));
            let agree = keyed.iter().any(|place| named.contains(place));
            known.is_renumbered |= !keyed.is_empty() && !named.is_empty() && !agree;
        }
        known
    }

    /// Whether a dish is the only one of its name in the file.
    fn is_unique(&self, dish: &FileDish) -> bool {
        self.file_names.get(&name_key(&dish.name)) == Some(&1)
    }

    /// Whether the keys of a dish do not identify it.
    fn lacks_key(&self, dish: &FileDish) -> bool {
        self.is_renumbered || dish.keys.iter().all(|key| is_row_number(key))
    }

    /// Finds the dishes of this name, without those whose allergens or diets may belong to another
    /// food: the file has the name twice, or describes it differently in another category.
    fn surely_named(&self, dish: &FileDish) -> Vec<usize> {
        let mut named = self.named(dish);
        named.retain(|place| {
            let known = &self.dishes[*place];
            let texts = known.description.get(&self.language).zip(dish.description.as_ref());
            let is_other = dish.category.is_some() && texts.is_some_and(|(old, new)| old != new);
            let is_same =
                known.price == dish.price.unwrap_or(known.price) && dish.category.is_none();
            !has_statements(known) || (!is_other && (self.is_unique(dish) || is_same))
        });
        named
    }

    /// Finds dishes with the same id, name and category.
    fn by_key_and_place(&self, dish: &FileDish) -> Vec<usize> {
        let there = self.by_place(dish);
        self.by_key(dish).into_iter().filter(|place| there.contains(place)).collect()
    }

    /// Finds a dish that was renamed or translated. Its old name must be gone from the file, and a
    /// row number counts only with a further sign.
    fn by_key_alone(&self, dish: &FileDish) -> Vec<usize> {
        let mut keyed = self.by_key(dish);
        keyed.retain(|place| {
            let known = &self.dishes[*place];
            let is_listed = name_keys(&known.title).any(|name| self.file_names.contains_key(&name));
            let is_translated =
                !known.title.contains_key(&self.language) && dish.price == Some(known.price);
            let is_alike = is_translated || shares_a_word(known, &dish.name);
            !self.is_renumbered && !is_listed && (is_alike || !self.lacks_key(dish))
        });
        keyed
    }

    /// Finds the dishes with this name, or else those that have only its translation so far.
    fn named(&self, dish: &FileDish) -> Vec<usize> {
        let lacks_language = |place: &usize| {
            dish.names.keys().any(|language| !self.dishes[*place].title.contains_key(language))
        };
        let translated = || name_keys(&dish.names).find_map(|name| self.names.get(&name));
        let own = self.names.get(&name_key(&dish.name));
        own.or_else(|| translated().filter(|all| all.iter().all(lacks_language)))
            .cloned()
            .unwrap_or_default()
    }

    /// Finds dishes with the same name and the same id in the till system. The id alone is not
    /// enough, since some tills renumber their dishes.
    fn by_key_and_name(&self, dish: &FileDish) -> Vec<usize> {
        let named = if self.lacks_key(dish) { self.surely_named(dish) } else { self.named(dish) };
        self.by_key(dish).into_iter().filter(|place| named.contains(place)).collect()
    }

    /// Finds the menu's dishes that have the same id in the restaurant's till system as this dish
    /// of the file.
    fn by_key(&self, dish: &FileDish) -> Vec<usize> {
        dish.keys.iter().filter_map(|key| self.keys.get(key).copied()).collect()
    }

    /// Finds dishes with the same name in the same category.
    fn by_place(&self, dish: &FileDish) -> Vec<usize> {
        let own = dish.category.iter().chain(dish.category_titles.values());
        let own: BTreeSet<String> = own.map(|title| category_key(title)).collect();
        let is_there = |place: &usize| {
            self.categories.get(place).is_some_and(|titles| !titles.is_disjoint(&own))
        };
        self.named(dish).into_iter().filter(is_there).collect()
    }

    /// Finds the only dish with this name in any category, assuming that it was moved. A row with
    /// both an id from the till system and a category counts as a new dish instead.
    fn by_name(&self, dish: &FileDish) -> Vec<usize> {
        let named = self.named(dish);
        let is_sure = named.len() == 1 && (self.lacks_key(dish) || dish.category.is_none());
        if is_sure { self.surely_named(dish) } else { Vec::new() }
    }

    /// Finds a dish that was imported under this name and renamed since. A dish imported without an
    /// id keeps its original name as its id.
    fn by_old_name(&self, dish: &FileDish) -> Vec<usize> {
        let place = self.keys.get(&dish.name).filter(|_| dish.keys.is_empty());
        let (named, sure) = (self.named(dish), self.surely_named(dish));
        place
            .filter(|place| !named.contains(place) || sure.contains(place))
            .copied()
            .into_iter()
            .collect()
    }
}

/// Whether a key may be the number of a row, which changes when a dish is inserted above it.
pub(super) fn is_row_number(key: &str) -> bool {
    let digits = key.trim_matches(['#', '.']);
    digits.len() <= ROW_NUMBER_DIGITS && digits.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a name has a word in common with a name of the dish.
pub(super) fn shares_a_word(dish: &Dish, name: &str) -> bool {
    let name = bare(name);
    let is_shared = |word: &str| word.len() > 2 && name.split(' ').any(|own| own == word);
    dish.title.values().any(|title| bare(title).split(' ').any(is_shared))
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
            let found = matched(Some(&menu), &[file_dish(name, &[("", 950)])], "en");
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
        let found = matched(Some(&menu), &file, "en");
        assert_eq!(found, [None, Some(Arc::new(soup.clone())), Some(Arc::new(stew))]);
        let renamed = matched(Some(&menu), &[numbered("1", "Tomato soup")], "en");
        assert_eq!(renamed, [Some(Arc::new(soup))]);
    }

    #[test]
    fn uploaded_dish_matches_nothing_if_two_menu_dishes_share_its_name() {
        let [mut one, mut other] = [dish("17", 500), dish("18", 700)];
        one.title = dish("Soup", 0).title;
        other.title = one.title.clone();
        let menu = graph(Vec::new(), vec![one, other.clone()], Vec::new());
        let found = |name: &str| matched(Some(&menu), &[file_dish(name, &[("", 500)])], "en");
        assert_eq!(found("Soup"), [None]);
        assert_eq!(found("Stew"), [None]);
        assert_eq!(found("18"), [Some(Arc::new(other))], "its key");
    }
}
