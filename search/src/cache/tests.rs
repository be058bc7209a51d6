//! Compares searches that use the cache with searches that do not, while menus change.

use crate::*;
use domain::ids::RestaurantId;
use std::collections::BTreeSet;

/// Number of restaurants. The cache outlives six changes of them.
const RESTAURANTS: u32 = 600;
const DISHES: [&str; 6] = ["Ramen", "Paella", "Lasagne", "Falafel", "Churros", "Zorbo soup"];
const TEXTS: [&str; 12] = [
    "ramen",
    "paella",
    "lasagne",
    "spicy ramen",
    "zorbo",
    "zorb",
    "zobro",
    "quindex",
    "quindxe",
    "quindex paella",
    "casa 7",
    "open now",
];

fn restaurant(number: u32, name: &str, dishes: &[&str]) -> RestaurantDoc {
    let dish = |(number, name): (u32, &&str)| DishDoc {
        number,
        name: (*name).to_owned(),
        description: String::new(),
        category: String::new(),
    };
    RestaurantDoc {
        number,
        id: RestaurantId(u128::from(number).to_be_bytes()),
        name: format!("{name} {number}"),
        cuisines: Vec::new(),
        area: String::new(),
        place_m: [0, 0],
        dishes: (0..).zip(dishes).map(dish).collect(),
    }
}

fn city(cache_bytes: u64) -> (MenuIndex, MenuWriter) {
    let settings = Settings { cache_bytes, ..Settings::default() };
    let (index, mut writer) = MenuIndex::in_memory(settings).unwrap();
    for number in 0..RESTAURANTS {
        let dish = DISHES[number as usize % DISHES.len()];
        writer.replace_restaurant(&restaurant(number, "Casa", &[dish])).unwrap();
    }
    writer.commit(1).unwrap();
    (index, writer)
}

/// Calls `search` with a query that counts all matches of a text.
fn with_query<T>(index: &MenuIndex, text: &str, search: impl Fn(&Query<'_>) -> T) -> T {
    let anything = Filters::default();
    search(&Query {
        reading: &index.reading(text, "EUR"),
        filters: &anything,
        name_filters: &anything,
        order: Order::Fit,
        limit: 1,
        offset: 0,
        standing: &|_| Standing::of(Worth::Now(1.0)),
        dish_state: &|_, _| unreachable!("no dish varies"),
        count: true,
        horizon: None,
    })
}

/// Numbers of all restaurants that a text finds, and the level to which the search was relaxed.
fn found(index: &MenuIndex, text: &str) -> (BTreeSet<u32>, Rung) {
    let answer = with_query(index, text, |query| index.search(query).unwrap());
    (answer.counted.iter().map(|counted| counted.number).collect(), answer.rung)
}

#[test]
fn search_with_cache_finds_the_same_restaurants_as_one_without_after_each_change() {
    let mut both = [city(Settings::default().cache_bytes), city(0)];
    let changes = [
        (0, Some(restaurant(0, "Casa", &["Spicy ramen"]))),
        (1, Some(restaurant(1, "Casa", &["Zorbo cake", "Quindex"]))),
        (5, None),
        (600, Some(restaurant(600, "Quindex", &["Paella"]))),
        (7, Some(restaurant(7, "Villa", &[]))),
        (1, Some(restaurant(1, "Casa", &["Lasagne"]))),
        // The cache is replaced here.
        (6, Some(restaurant(6, "Casa", &["Spicy ramen"]))),
        (0, None),
    ];
    for (step, (number, change)) in changes.into_iter().enumerate() {
        // Some texts are not searched after every commit, so that their matches are older.
        for text in TEXTS.iter().step_by(1 + step % 2) {
            assert_eq!(found(&both[0].0, text), found(&both[1].0, text), "{text}, step {step}");
        }
        for (_, writer) in &mut both {
            match &change {
                Some(restaurant) => writer.replace_restaurant(restaurant).unwrap(),
                None => writer.remove_restaurant(number),
            }
            writer.commit(2).unwrap();
        }
    }
    for text in TEXTS {
        assert_eq!(found(&both[0].0, text), found(&both[1].0, text), "{text}");
    }
}

#[test]
fn change_of_a_menu_keeps_the_cached_matches_of_other_dishes() {
    let (index, mut writer) = city(Settings::default().cache_bytes);
    let score = || with_query(&index, "zorbo", |it| index.search(it).unwrap().dishes[0].text);
    let before = score();
    writer.replace_restaurant(&restaurant(600, "Casa", &["Ramen"; 40])).unwrap();
    writer.commit(2).unwrap();
    // Searching again would score the word higher, since it has become rarer among all dishes.
    assert_eq!(score(), before);
    for number in 601..610 {
        writer.replace_restaurant(&restaurant(number, "Casa", &["Ramen"; 40])).unwrap();
    }
    writer.commit(3).unwrap();
    assert!(score() > before, "the cache is replaced after many changes");
}

#[test]
fn brief_search_answers_only_after_a_full_search_of_the_same_text() {
    let (index, _writer) = city(Settings::default().cache_bytes);
    assert_eq!(index.known_reading("ramen", "EUR"), None);
    let briefly = || with_query(&index, "ramen", |it| index.search_briefly(it, &|_, _| false));
    assert!(matches!(briefly(), Err(SearchError::NotBrief)));
    let full = with_query(&index, "ramen", |query| index.search(query).unwrap());
    assert_eq!(briefly().unwrap(), full);
    assert_eq!(index.known_reading("ramen", "EUR").as_deref(), Some(&Reading::of("ramen", "EUR")));
    assert_eq!(index.known_reading("ramen", "USD"), None);
}

#[test]
fn texts_that_share_their_matches_get_the_answers_of_an_index_without_a_cache() {
    let both = [city(Settings::default().cache_bytes), city(0)];
    let texts = ["lasxgne", "lasagxe", "paelxa", "paelxa xyzzy", "paelxa without rice", "zobro"];
    for text in texts.into_iter().chain(["zorbx", "zorbx soup", "ramen xyzzy", "casx", "csaa 7"]) {
        let answers =
            both.each_ref().map(|it| with_query(&it.0, text, |q| it.0.search(q).unwrap()));
        assert_eq!(answers[0], answers[1], "{text}");
    }
    let added = |text| {
        let before = both[0].0.stats().cached;
        assert_eq!(found(&both[0].0, text).0.len(), 100, "{text}");
        both[0].0.stats().cached - before
    };
    assert!(added("falxfel") > added("falafxl"), "the second typo uses the matches of the first");
}
