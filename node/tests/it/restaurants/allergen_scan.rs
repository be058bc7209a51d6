//! Compares what a node offers as free of allergens with the truth about random menus. The texts
//! are made of phrases whose allergens this file knows, so the search's word lists judge nothing.

use super::allergen_words::{ask, open_with_menu, texts};
use crate::city::TestCity;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// Name of each allergen in the API, a search text that excludes it, and foods that contain it.
const ALLERGENS: [(&str, &str, [&str; 3]); 14] = [
    ("gluten", "no wheat", ["barley", "Dinkelkruste", "harina de trigo"]),
    ("crustaceans", "sans crustacés", ["king prawns", "Flusskrebse", "camarões"]),
    ("eggs", "egg free", ["yolks", "Eiersalat", "œufs"]),
    ("fish", "sem peixe", ["anchovies", "Lachsstreifen", "atún"]),
    ("peanuts", "peanut allergy", ["satay", "Erdnusssauce", "cacahuètes"]),
    ("soybeans", "ohne Soja", ["tofu", "Sojamilch", "miso"]),
    ("milk", "dairy free", ["ghee", "Kräuterquark", "queijo"]),
    ("nuts", "allergic to nuts", ["cashews", "Haselnusscreme", "leche de almendras"]),
    ("celery", "sin apio", ["celeriac", "Selleriepüree", "aipo"]),
    ("mustard", "without mustard", ["Dijon", "Feigensenf", "moutarde"]),
    ("sesame", "Sesamallergie", ["tahini", "Sesamöl", "gergelim"]),
    ("sulphites", "no sulfites", ["sulphites", "Schwefeldioxid", "sulfitos"]),
    ("lupin", "without lupin", ["lupin", "Lupinenschrot", "altramuces"]),
    ("molluscs", "alergia a moluscos", ["mussels", "Tintenfischringe", "polvo"]),
];
const HARMLESS: [&str; 7] =
    ["coconut milk", "nutmeg", "eggplant", "nut-free", "sin gluten", "ohne Ei", "butternut"];
const LEADS: [&str; 5] = ["with", "mit", "no onions, but", "may contain traces of", "con"];
/// Each menu has one dish of each kind. They are related, so that searches fall back on each other.
const KINDS: [&str; 3] = ["Korma", "Vindaloo", "Zorblat"];
const RESTAURANTS: usize = 40;
const COMBINATIONS: usize = 16;

/// Positions in [`ALLERGENS`].
type AllergenSet = BTreeSet<usize>;

/// A text and the allergen that it names.
type Phrase = (String, Option<usize>);

#[derive(Clone, Debug)]
struct Food {
    phrase: Phrase,
    /// `None` if the allergens are not stated.
    declared: Option<AllergenSet>,
}

#[derive(Clone, Debug)]
struct DishOption {
    food: Food,
    default: bool,
    dish: Option<usize>,
}

#[derive(Clone, Debug)]
struct Dish {
    food: Food,
    description: Phrase,
    category: Phrase,
    min: usize,
    options: Vec<DishOption>,
}

fn any_phrase(share: f64) -> impl Strategy<Value = Phrase> {
    let named = prop::option::weighted(share, (0..ALLERGENS.len(), 0..3_usize));
    (named, select(&LEADS[..]), select(&HARMLESS[..])).prop_map(|(named, lead, other)| {
        let text = named.map(|(allergen, food)| format!("{lead} {}", ALLERGENS[allergen].2[food]));
        (text.unwrap_or(other.to_owned()), named.map(|(allergen, _)| allergen))
    })
}

fn any_set(size: std::ops::Range<usize>) -> impl Strategy<Value = AllergenSet> {
    prop::collection::btree_set(0..ALLERGENS.len(), size)
}

prop_compose! {
    fn any_food()(
        phrase in any_phrase(0.5), declared in prop::option::weighted(0.8, any_set(0..3)),
    ) -> Food {
        Food { phrase, declared }
    }
}

prop_compose! {
    fn any_option()(
        food in any_food(), default in prop::bool::weighted(0.15),
        dish in prop::option::weighted(0.25, 0..KINDS.len()),
    ) -> DishOption {
        DishOption { food, default, dish }
    }
}

prop_compose! {
    fn any_dish()(
        food in any_food(), description in any_phrase(0.5), category in any_phrase(0.2),
        min in 0..3_usize, options in vec(any_option(), 2..5),
    ) -> Dish {
        Dish { food, description, category, min, options }
    }
}

fn names(set: &AllergenSet) -> Vec<&'static str> {
    set.iter().map(|it| ALLERGENS[*it].0).collect()
}

impl Food {
    fn json(&self, name: &str) -> Value {
        json!({
            "ref": name, "title": {"en": format!("{name} ({})", self.phrase.0)}, "price": 500,
            "allergens": self.declared.as_ref().map(names).unwrap_or_default(),
            "no_allergens": self.declared.as_ref().is_some_and(BTreeSet::is_empty),
        })
    }

    fn has_none_of(&self, avoided: &AllergenSet) -> bool {
        self.declared.iter().flatten().chain(&self.phrase.1).all(|it| !avoided.contains(it))
    }
}

impl DishOption {
    fn is_safe(&self, menu: &[Dish], avoided: &AllergenSet) -> bool {
        let is_stated = self.food.declared.is_some();
        self.food.has_none_of(avoided)
            && self.dish.map_or(is_stated, |it| menu[it].is_safe(avoided))
    }
}

impl Dish {
    fn is_safe(&self, avoided: &AllergenSet) -> bool {
        let mut named = self.description.1.iter().chain(&self.category.1);
        self.food.declared.is_some()
            && self.food.has_none_of(avoided)
            && named.all(|it| !avoided.contains(it))
    }

    fn can_be_ordered(&self, menu: &[Self], avoided: &AllergenSet) -> bool {
        self.is_safe(avoided)
            && self.options.iter().all(|it| !it.default || it.is_safe(menu, avoided))
            && self.options.iter().filter(|it| it.is_safe(menu, avoided)).count() >= self.min
    }
}

/// First words of a dish's title, and its `ref`. No other dish in the city has them.
fn name(restaurant: usize, dish: usize) -> String {
    format!("{}-{}", KINDS[dish], 100 + restaurant)
}

fn menu_json(restaurant: usize, menu: &[Dish]) -> Value {
    let (mut dishes, mut categories, mut groups) = (Vec::new(), Vec::new(), Vec::new());
    for (number, dish) in menu.iter().enumerate() {
        let own = name(restaurant, number);
        let mut json = dish.food.json(&own);
        let long = format!("{}{}", "Cooked slowly. ".repeat(restaurant), dish.description.0);
        json["description"] = json!({"en": "Our own recipe", "de": long});
        json["option_groups"] = json!([own]);
        dishes.push(json);
        let title = json!({"en": format!("Specials ({})", dish.category.0)});
        categories.push(json!({"ref": own, "title": title, "dishes": [own]}));
        let options = dish.options.iter().enumerate().map(|(place, option)| {
            let mut json = option.food.json(&format!("Extra-{number}-{place}"));
            json["default"] = json!(option.default);
            if let Some(dish) = option.dish {
                json["dish"] = json!(name(restaurant, dish));
            }
            json
        });
        groups.push(json!({
            "ref": own, "title": {"en": own}, "min": dish.min, "max": dish.options.len(),
            "options": options.collect::<Vec<_>>(),
        }));
    }
    json!({"categories": categories, "dishes": dishes, "option_groups": groups})
}

fn compare_menu(shown: &Value, restaurant: usize, menu: &[Dish]) {
    for (number, dish) in menu.iter().enumerate() {
        let own = name(restaurant, number);
        let find = |list: &str| {
            let mut all = shown[list].as_array().unwrap().iter();
            all.find(|it| it["title"]["en"].as_str().unwrap().starts_with(&own)).unwrap()
        };
        let (json, group) = (find("dishes"), find("option_groups"));
        for (allergen, (name, ..)) in ALLERGENS.iter().enumerate() {
            let lacks = |it: &Value| {
                ["allergens", "named_allergens"]
                    .iter()
                    .all(|list| !texts(&it[list], "").contains(*name))
            };
            let avoided = AllergenSet::from([allergen]);
            let is_stated = json["no_allergens"] == true || json["allergens"].is_array();
            assert_eq!(is_stated && lacks(json), dish.is_safe(&avoided), "{name}: {json} {dish:?}");
            for (place, option) in dish.options.iter().enumerate() {
                let json = &group["options"][place];
                let is_offered = json["allergens_stated"] == true && lacks(json);
                assert_eq!(is_offered, option.is_safe(menu, &avoided), "{name}: {json}");
            }
        }
    }
}

/// Names of the dishes that can be ordered safely, each with the id of its restaurant.
fn safe_dishes(all: &[(String, Vec<Dish>)], avoided: &AllergenSet) -> BTreeMap<String, String> {
    let menus = all.iter().enumerate().flat_map(|(restaurant, (id, menu))| {
        let safe = (0..menu.len()).filter(move |dish| menu[*dish].can_be_ordered(menu, avoided));
        safe.map(move |dish| (name(restaurant, dish), id.clone()))
    });
    menus.collect()
}

fn dish_names(rows: &Value, pointer: &str) -> BTreeSet<String> {
    texts(rows, pointer).iter().map(|it| it.split(' ').next().unwrap().to_owned()).collect()
}

/// Checks that searches with a filter find all safe dishes, and no other one even if they are
/// relaxed.
async fn compare_searches(
    city: &TestCity,
    index: u64,
    filter: &str,
    safe: &BTreeMap<String, String>,
) {
    for text in KINDS.into_iter().chain(["kroma", "rendang", "vindaloo xyzzy", "food"]) {
        let found = ask(city, index, &format!("search?limit=100&q={text} {filter}")).await;
        let dishes = dish_names(&found["dishes"], "/title");
        for dish in dishes.union(&dish_names(&found["similar_dishes"], "/title")) {
            assert!(safe.contains_key(dish), "{text} {filter}: {dish} is offered");
        }
        for dish in safe.keys().filter(|name| name.starts_with(text)) {
            assert!(dishes.contains(dish), "{text} {filter}: {dish} is missing");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn exactly_the_safe_dishes_and_options_of_random_menus_are_offered_as_free_of_allergens() {
    let mut random = TestRunner::default();
    println!("seed: {:?}", random.config().rng_seed);
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let (mut all, mut index) = (Vec::new(), 0);
    for number in 0..RESTAURANTS {
        let menu = vec(any_dish(), KINDS.len()).new_tree(&mut random).unwrap().current();
        let id;
        (id, index) = open_with_menu(&city, &founder, number, menu_json(number, &menu)).await;
        let shown =
            city.at(1).get(&format!("/v1/restaurants/{id}/menu?after={index}")).await.ok(200);
        compare_menu(&shown, number, &menu);
        all.push((id, menu));
    }
    let several = vec(any_set(2..5), COMBINATIONS).new_tree(&mut random).unwrap().current();
    for mut avoided in (0..ALLERGENS.len()).map(|it| AllergenSet::from([it])).chain(several) {
        let safe = safe_dishes(&all, &avoided);
        assert!(!safe.is_empty(), "the menus are too strict to test {avoided:?}");
        let filter = format!("&without={}", names(&avoided).join(","));
        compare_searches(&city, index, &filter, &safe).await;
        let listed = ask(&city, index, &format!("restaurants?limit=100{filter}")).await;
        let expected: BTreeSet<_> = safe.values().cloned().collect();
        assert_eq!(texts(&listed["data"], "/restaurant_id"), expected, "{filter}");
        let suggested = ask(&city, index, &format!("autocomplete?q=korm{filter}")).await;
        let suggested = dish_names(&suggested["suggestions"], "");
        let kormas = safe.keys().filter(|name| name.starts_with("Korma")).count();
        assert!(suggested.iter().all(|name| safe.contains_key(name)), "{filter}: {suggested:?}");
        assert_eq!(suggested.len(), kormas.min(search::MAX_SUGGESTIONS), "{filter}");

        let words: Vec<_> = avoided.iter().map(|it| ALLERGENS[*it].1).collect();
        if names(&avoided).contains(&"nuts") {
            avoided.extend(ALLERGENS.iter().position(|it| it.0 == "peanuts"));
        }
        compare_searches(&city, index, &words.join(", "), &safe_dishes(&all, &avoided)).await;
    }
    city.end().await;
}
