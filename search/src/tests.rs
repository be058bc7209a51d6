//! Tests of the search results in a small city. The expected results are tables of text.

mod words_on_menus;

use crate::*;
use domain::ids::{CityNumber, RestaurantId};
use expect_test::{Expect, expect};
use proptest::prelude::*;
use std::sync::{LazyLock, Mutex};

/// Availability of a restaurant that accepts orders now, as most in these tests do.
const OPEN: Worth = Worth::Now(1.0);
/// Filters that match everything.
static ANYTHING: LazyLock<Filters> = LazyLock::new(Filters::default);
/// Names of the tests' restaurants and dishes, by their number in the index. A dish is named
/// "restaurant/dish".
static NAMES: Mutex<Vec<String>> = Mutex::new(Vec::new());

fn number(name: &str) -> u32 {
    let mut names = NAMES.lock().unwrap();
    let known = names.iter().position(|known| known == name);
    let place = known.unwrap_or_else(|| {
        names.push(name.to_owned());
        names.len() - 1
    });
    u32::try_from(place).unwrap()
}

fn name(number: u32) -> String {
    let name = NAMES.lock().unwrap()[number as usize].clone();
    name.rsplit('/').next().unwrap().to_owned()
}

/// Query without filters.
fn question<'a>(text: &'a str, standing: &'a dyn Fn(u32) -> Standing<'a>) -> Query<'a> {
    Query {
        reading: Box::leak(Box::new(Reading::of(text, "EUR"))),
        filters: &ANYTHING,
        name_filters: &ANYTHING,
        order: Order::Fit,
        limit: 9,
        offset: 0,
        standing,
        dish_state: &|_, _| unreachable!("no dish varies"),
        count: false,
        horizon: None,
    }
}

fn all_open<'a>(_: u32) -> Standing<'a> {
    Standing::of(OPEN)
}

/// Parses a restaurant: "name | cuisines | area | dish: description; dish".
fn restaurant(line: &str) -> RestaurantDoc {
    let parts: Vec<&str> = line.split('|').map(str::trim).collect();
    let [name, cuisines, area, dishes] = parts[..] else { panic!("four parts: {line}") };
    let dishes = dishes.split(';').map(str::trim).filter(|dish| !dish.is_empty()).map(|dish| {
        let (dish, description) = dish.split_once(':').unwrap_or((dish, ""));
        DishDoc {
            number: number(&format!("{name}/{dish}")),
            name: dish.to_owned(),
            description: description.trim().to_owned(),
            category: String::new(),
        }
    });
    RestaurantDoc {
        number: number(name),
        id: RestaurantId::derive(CityNumber(1), &[name.as_bytes()]),
        name: name.to_owned(),
        cuisines: cuisines.split(',').map(|cuisine| cuisine.trim().to_owned()).collect(),
        area: area.to_owned(),
        place_m: [0, 0],
        dishes: dishes.collect(),
    }
}

const CITY: &str = "
    Bella Napoli | pizza, italian | Rua das Flores | Pizza Margherita: tomato, mozzarella, basil; Pizza Diavola: spicy salami; Lasagne al Forno: beef and béchamel; Tiramisù
    Pizza Palace | pizza | Avenida da Boavista | Margherita; Quattro Formaggi: four cheeses; Pizza Prosciutto: ham; Chicken Wings
    Sakura | japanese, sushi | Rua de Cedofeita | Salmon Nigiri; Spicy Tuna Roll: tuna, chili; Miso Soup; Chicken Katsu Curry: breaded chicken, rice
    Ramen Ya | japanese, ramen | Rua do Almada | Tonkotsu Ramen: pork broth; Spicy Miso Ramen: chili oil; Gyoza: chicken dumplings
    Curry Garden | indian | Rua de Santa Catarina | Chicken Tikka Masala: creamy tomato curry; Palak Paneer: spinach, cheese; Garlic Naan; Lamb Vindaloo: very spicy
    O Bacalhau | portuguese, seafood | Ribeira | Pastéis de Bacalhau: cod cakes; Polvo à Lagareiro: octopus, potatoes; Caldo Verde: kale soup
    Domino's Burger | burger, american | Rua das Flores | Cheeseburger: beef, cheddar; Veggie Burger: black beans; Onion Rings
    Café Müller | cafe, ice_cream | Foz | Crème Brûlée; Apfelstrudel; Hot Chocolate: with cream
";

fn city() -> Vec<RestaurantDoc> {
    CITY.lines().filter(|line| !line.trim().is_empty()).map(restaurant).collect()
}

/// Search index of a small city for the tests, with its writer.
struct City {
    index: MenuIndex,
    writer: MenuWriter,
}

impl City {
    fn new(restaurants: Vec<RestaurantDoc>) -> Self {
        let (index, mut writer) = MenuIndex::in_memory(Settings::default()).unwrap();
        for restaurant in &restaurants {
            writer.replace_restaurant(restaurant).unwrap();
        }
        writer.commit(7).unwrap();
        writer.refresh_suggestions();
        Self { index, writer }
    }

    fn ask(&self, text: &str) -> Answer {
        self.index.search(&Query { limit: 4, ..question(text, &all_open) }).unwrap()
    }

    /// Searches for a text and formats the answer as one line: how far the query was relaxed,
    /// omitted words, restaurants, dishes and suggested query.
    fn row(&self, text: &str) -> String {
        let answer = self.ask(text);
        let mut row = format!("{text:<22} {}", answer.rung as u8);
        for word in &answer.left_out {
            row += &format!(" -{word}");
        }
        let restaurants: Vec<_> = answer.restaurants.iter().map(|hit| name(hit.number)).collect();
        let dishes = answer.dishes.iter().filter(|hit| !hit.is_related).map(|hit| {
            let more = if hit.more > 0 { format!(" +{}", hit.more) } else { String::new() };
            format!("{} @ {}{more}", name(hit.dish), name(hit.number))
        });
        row += &format!(" | {} | ", restaurants.join(", "));
        row += &dishes.collect::<Vec<_>>().join(", ");
        if let Some(meant) = answer.did_you_mean {
            row += &format!(" | {meant}?");
        }
        row.trim_end().to_owned() + "\n"
    }
}

fn check(texts: &[&str], expected: Expect) {
    let city = City::new(city());
    expected.assert_eq(&texts.iter().map(|text| city.row(text)).collect::<String>());
}

#[test]
fn exact_words_are_found_in_all_fields() {
    check(
        &[
            "pizza",
            "margherita",
            "pizza margherita",
            "japanese",
            "spicy",
            "chicken curry",
            "tomato",
            "margherita napoli",
            "ice cream",
            "flores",
            "dominos",
            "domino's",
        ],
        expect![[r#"
            pizza                  1 | Pizza Palace, Bella Napoli | Pizza Prosciutto @ Pizza Palace +2, Pizza Margherita @ Bella Napoli +1
            margherita             1 |  | Margherita @ Pizza Palace, Pizza Margherita @ Bella Napoli
            pizza margherita       1 |  | Pizza Margherita @ Bella Napoli, Margherita @ Pizza Palace
            japanese               1 | Ramen Ya, Sakura | Tonkotsu Ramen @ Ramen Ya +2, Salmon Nigiri @ Sakura +3
            spicy                  1 |  | Spicy Miso Ramen @ Ramen Ya, Spicy Tuna Roll @ Sakura, Lamb Vindaloo @ Curry Garden, Pizza Diavola @ Bella Napoli
            chicken curry          1 |  | Chicken Katsu Curry @ Sakura, Chicken Tikka Masala @ Curry Garden
            tomato                 1 |  | Margherita @ Pizza Palace, Pizza Margherita @ Bella Napoli, Chicken Tikka Masala @ Curry Garden
            margherita napoli      1 |  | Pizza Margherita @ Bella Napoli
            ice cream              1 | Café Müller |
            flores                 1 | Domino's Burger, Bella Napoli |
            dominos                1 | Domino's Burger |
            domino's               1 | Domino's Burger |
        "#]],
    );
}

#[test]
fn prefixes_missing_accents_and_typos_are_found() {
    check(
        &[
            "p",
            "piz",
            "marg",
            "spicy m",
            "creme brulee",
            "CRÈME BRÛLÉE",
            "pasteis bacalhau",
            "tiramisu",
            "pizzza",
            "margarita",
            "magrherita",
            "chesseburger",
            "quatro formagi",
            "tikka massala",
            "vindalu",
            "raman",
            "nan",
        ],
        expect![[r#"
            p                      2 |  |
            piz                    1 | Pizza Palace, Bella Napoli | Margherita @ Pizza Palace +2, Pizza Margherita @ Bella Napoli +1
            marg                   1 |  | Margherita @ Pizza Palace, Pizza Margherita @ Bella Napoli
            spicy m                1 |  | Spicy Miso Ramen @ Ramen Ya
            creme brulee           1 |  | Crème Brûlée @ Café Müller
            CRÈME BRÛLÉE           1 |  | Crème Brûlée @ Café Müller
            pasteis bacalhau       1 |  | Pastéis de Bacalhau @ O Bacalhau
            tiramisu               1 |  | Tiramisù @ Bella Napoli
            pizzza                 1 | Pizza Palace, Bella Napoli | Margherita @ Pizza Palace +2, Pizza Margherita @ Bella Napoli +1 | pizza?
            margarita              1 |  | Margherita @ Pizza Palace, Pizza Margherita @ Bella Napoli
            magrherita             1 |  | Margherita @ Pizza Palace, Pizza Margherita @ Bella Napoli | margherita?
            chesseburger           1 |  | Cheeseburger @ Domino's Burger | cheeseburger?
            quatro formagi         1 |  | Quattro Formaggi @ Pizza Palace | quattro formaggi?
            tikka massala          1 |  | Chicken Tikka Masala @ Curry Garden | tikka masala?
            vindalu                1 |  | Lamb Vindaloo @ Curry Garden | vindaloo?
            raman                  1 | Ramen Ya | Tonkotsu Ramen @ Ramen Ya +1 | ramen?
            nan                    1 |  | Garlic Naan @ Curry Garden
        "#]],
    );
}

#[test]
fn query_without_results_is_relaxed() {
    check(
        &[
            "spicy pizza xyzzyx",
            "sushi with pineapple",
            "margheri pizsa",
            "qqqqqqqq",
            "qqqqqqqq wwwwwww",
            "",
            "  ?! ",
            "AND OR NOT name:* \"",
        ],
        expect![[r#"
            spicy pizza xyzzyx     3 -xyzzyx |  | Pizza Diavola @ Bella Napoli
            sushi with pineapple   3 -pineapple | Sakura | Salmon Nigiri @ Sakura
            margheri pizsa         1 |  | Pizza Margherita @ Bella Napoli, Margherita @ Pizza Palace | margherita pizza?
            qqqqqqqq               2 |  |
            qqqqqqqq wwwwwww       3 |  |
                                   1 |  |
              ?!                   1 |  |
            AND OR NOT name:* "    1 -not -name |  |
        "#]],
    );
}

#[test]
fn suggestions_prefer_open_restaurants_and_skip_hidden_ones() {
    let mut city = City::new(city());
    let table = |city: &City, worth: &dyn Fn(u32) -> Worth| {
        let mut table = String::new();
        for typed in ["p", "pi", "chick", "spicy", "burger", "creme b", "ice", "mu", "zzz", ""] {
            let found = city.index.suggest(typed, 5, worth);
            let found = found.iter().map(|s| format!("{} ({:?})", s.text, s.kind));
            table += &format!("{typed:<8} | {}", found.collect::<Vec<_>>().join(", "));
            table = table.trim_end().to_owned() + "\n";
        }
        table
    };
    expect![[r#"
        p        | pizza (Cuisine), Palak Paneer (Dish), Pastéis de Bacalhau (Dish), Pizza Diavola (Dish), Pizza Margherita (Dish)
        pi       | pizza (Cuisine), Pizza Diavola (Dish), Pizza Margherita (Dish), Pizza Palace (Restaurant), Pizza Prosciutto (Dish)
        chick    | Chicken Katsu Curry (Dish), Chicken Tikka Masala (Dish), Chicken Wings (Dish)
        spicy    | Spicy Miso Ramen (Dish), Spicy Tuna Roll (Dish)
        burger   | burger (Cuisine), Domino's Burger (Restaurant), Veggie Burger (Dish)
        creme b  | Crème Brûlée (Dish)
        ice      | ice cream (Cuisine)
        mu       | Café Müller (Restaurant)
        zzz      |
                 |
    "#]].assert_eq(&table(&city, &|_| OPEN));
    // Only one restaurant is open. Its phrases come first.
    let palace = number("Pizza Palace");
    let open = |id| if id == palace { OPEN } else { Worth::Later(1.0) };
    expect![[r#"
        p        | pizza (Cuisine), Pizza Palace (Restaurant), Pizza Prosciutto (Dish), Palak Paneer (Dish), Pastéis de Bacalhau (Dish)
        pi       | pizza (Cuisine), Pizza Palace (Restaurant), Pizza Prosciutto (Dish), Pizza Diavola (Dish), Pizza Margherita (Dish)
        chick    | Chicken Wings (Dish), Chicken Katsu Curry (Dish), Chicken Tikka Masala (Dish)
        spicy    | Spicy Miso Ramen (Dish), Spicy Tuna Roll (Dish)
        burger   | burger (Cuisine), Domino's Burger (Restaurant), Veggie Burger (Dish)
        creme b  | Crème Brûlée (Dish)
        ice      | ice cream (Cuisine)
        mu       | Café Müller (Restaurant)
        zzz      |
                 |
    "#]].assert_eq(&table(&city, &open));
    // Phrases of hidden restaurants are not suggested, because they would have no results.
    let near = |id| if id == palace { Worth::Later(1.0) } else { Worth::Nothing };
    let texts = |typed| city.index.suggest(typed, 5, &near).into_iter().map(|it| it.text);
    assert_eq!(texts("pi").collect::<Vec<_>>(), ["pizza", "Pizza Palace", "Pizza Prosciutto"]);
    assert_eq!(texts("chick").collect::<Vec<_>>(), ["Chicken Wings"]);
    assert_eq!(texts("mu").count(), 0);
    city.writer.remove_restaurant(palace);
    city.writer.refresh_suggestions();
    let left = city.index.suggest("p", 20, &|_| OPEN);
    assert!(left.iter().all(|s| s.text != "Pizza Prosciutto" && s.text != "Pizza Palace"));
    assert_eq!(left.iter().find(|s| s.text == "pizza").map(|s| s.restaurants), Some(1));
}

#[test]
fn suggestions_correct_one_typo_from_the_third_letter() {
    let city = City::new(city());
    let first = |typed| city.index.suggest(typed, 1, &|_| OPEN).pop().map(|it| it.text);
    // A wrong, a missing, an additional and two swapped letters, and a wrong first letter.
    for typed in ["tyr", "tirmi", "tiiram", "tiarm", "riramis"] {
        assert_eq!(first(typed).as_deref(), Some("Tiramisù"), "{typed}");
    }
    assert_eq!(first("chiken w").as_deref(), Some("Chicken Wings"));
    for typed in ["ty", "xir", "tyrem"] {
        assert_eq!(first(typed), None, "{typed}");
    }
    assert_eq!(city.index.suggest("tyr", 5, &|_| Worth::Nothing), []);
}

#[test]
fn title_that_begins_with_a_known_word_finds_only_its_own_dish() {
    let city = City::new(vec![
        restaurant("Uno | x | x | Pizzafuru; Bogofuru"),
        restaurant("Dos | x | x | Pizza; Soup"),
    ]);
    for title in ["Pizzafuru", "Bogofuru"] {
        let dishes = city.ask(title).dishes;
        assert_eq!(dishes.iter().map(|hit| name(hit.dish)).collect::<Vec<_>>(), [title]);
    }
    assert_eq!(city.ask("pizzagedoens").dishes_found, 2, "no title has this word");
}

#[test]
fn chain_is_found_by_its_name_and_else_replaced_by_its_food() {
    let city = City::new(city());
    assert_eq!(city.row("dominos").trim_end(), "dominos                1 | Domino's Burger |");
    let answer = city.ask("mcdonalds");
    assert_eq!((answer.rung, answer.similar), (Rung::Similar, meaning::Concept::named("burger")));
}

#[test]
fn ranking_factor_of_a_restaurant_hides_or_reorders_results() {
    let city = City::new(city());
    let [napoli, palace] = ["Bella Napoli", "Pizza Palace"].map(number);
    let ask = |worth: &dyn Fn(u32) -> Worth| {
        let standing = |number| Standing::of(worth(number));
        let answer = city.index.search(&question("margherita", &standing)).unwrap();
        answer.dishes.iter().map(|hit| (hit.number, hit.score)).collect::<Vec<_>>()
    };
    let all = ask(&|_| OPEN);
    assert_eq!(all.len(), 2);
    let (best, second) = (all[0], all[1]);
    assert_eq!(ask(&|it| if it == best.0 { Worth::Nothing } else { OPEN }), [second]);
    // The factor multiplies the score.
    let turned = ask(&|it| Worth::Now(if it == best.0 { 0.01 } else { 2.0 }));
    assert_eq!(turned, [(second.0, second.1 * 2.0), (best.0, best.1 * 0.01)]);
    for odd in [0.0, -1.0, f32::NAN, f32::INFINITY] {
        for odd in [Worth::Now(odd), Worth::Later(odd), Worth::Nothing] {
            assert_eq!(ask(&|it| if it == napoli || it == palace { odd } else { OPEN }), []);
        }
    }
}

#[test]
fn score_is_text_score_times_factor_of_restaurant() {
    let city = City::new(city());
    let worth = |number: u32| 0.5 + number as f32 / 7.0;
    let standing = |number| Standing::of(Worth::Now(worth(number)));
    let found = |order| {
        let query = Query { order, ..question("chicken", &standing) };
        city.index.search(&query).unwrap().dishes
    };
    let fit = found(Order::Fit);
    assert!(fit.len() > 2);
    for hit in &fit {
        assert!((hit.text * worth(hit.number) - hit.score).abs() < 1e-5, "{hit:?}");
    }
    let by_worth = found(Order::Worth);
    assert_eq!(by_worth.len(), fit.len());
    assert!(by_worth.is_sorted_by_key(|hit| std::cmp::Reverse(hit.number)), "{by_worth:?}");
}

/// Filters must exclude dishes before the best one is chosen, even if an excluded dish matches the
/// text better.
#[test]
fn best_dish_is_chosen_among_those_that_match_filters() {
    let city = City::new(vec![
        restaurant("One | thai | x | Curry; Curry with rice and prawns"),
        restaurant("Two | thai | x | Curry"),
        restaurant("Three | curry | x | Water"),
    ]);
    let [plain, long, other, water] =
        ["One/Curry", "One/Curry with rice and prawns", "Two/Curry", "Three/Water"].map(number);
    let fact = |price, visible| {
        let price = domain::money::Money(price);
        let (diets, allergens) = (Diets::default(), Allergens::default());
        DishFacts { price, diets, allergens, visible, varies: false }
    };
    let mut facts =
        vec![fact(0, false); 1 + [plain, long, other, water].into_iter().max().unwrap() as usize];
    for (dish, price) in [(plain, 900), (long, 500), (other, 900), (water, 100)] {
        facts[dish as usize] = fact(price, true);
    }
    let ask = |facts: &[DishFacts], highest: Option<i64>| {
        let standing = |_| Standing { dishes: facts, ..Standing::of(OPEN) };
        let highest_price = highest.map(domain::money::Money);
        let filters = Filters { highest_price, ..Filters::default() };
        let query = question("curry", &standing);
        let answer = city.index.search(&Query { filters: &filters, ..query }).unwrap();
        let dishes: Vec<_> = answer.dishes.iter().map(|hit| (hit.dish, hit.more)).collect();
        let restaurants: Vec<_> = answer.restaurants.iter().map(|hit| name(hit.number)).collect();
        (dishes, restaurants)
    };
    let mut all = ask(&facts, None);
    all.0.sort_unstable();
    let mut expected = vec![(plain, 1), (other, 0)];
    expected.sort_unstable();
    assert_eq!(all, (expected, vec!["Three".to_owned()]));
    assert_eq!(ask(&facts, Some(600)), (vec![(long, 0)], vec!["Three".to_owned()]));
    assert_eq!(ask(&facts, Some(50)), (vec![], vec![]));
    facts[plain as usize].visible = false;
    assert!(ask(&facts, None).0.contains(&(long, 0)), "what is hidden is gone at once");
}

#[test]
fn restaurant_that_fails_a_filter_is_counted_and_hidden() {
    let city = City::new(city());
    let [napoli, palace] = ["Bella Napoli", "Pizza Palace"].map(number);
    let standing = |it| Standing { fails: if it == palace { 2 } else { 0 }, ..Standing::of(OPEN) };
    let query = Query { count: true, ..question("pizza", &standing) };
    let answer = city.index.search(&query).unwrap();
    assert!(answer.restaurants.iter().all(|hit| hit.number == napoli));
    let mut expected =
        vec![Counted { number: napoli, fails: 0 }, Counted { number: palace, fails: 2 }];
    expected.sort_unstable();
    assert_eq!(answer.counted, expected, "each once, in whichever section it is");
}

#[test]
fn closed_restaurant_comes_after_open_ones() {
    let city = City::new(city());
    let ask = |text, worth: &dyn Fn(u32) -> Worth| {
        city.index.search(&question(text, &|number| Standing::of(worth(number)))).unwrap()
    };
    let names = |answer: &Answer| -> Vec<String> {
        answer.restaurants.iter().map(|hit| name(hit.number)).collect()
    };
    let [napoli, palace, sakura] = ["Bella Napoli", "Pizza Palace", "Sakura"].map(number);
    let all_open = names(&ask("pizza", &|_| OPEN));
    assert_eq!(all_open, ["Pizza Palace", "Bella Napoli"]);
    // This applies however high the score of the closed restaurant is.
    let closed = |it| if it == palace { Worth::Later(1_000.0) } else { Worth::Now(0.001) };
    let answer = ask("pizza", &closed);
    assert_eq!(names(&answer), ["Bella Napoli", "Pizza Palace"]);
    let dishes: Vec<_> = answer.dishes.iter().map(|hit| hit.number).collect();
    assert_eq!(dishes, [napoli, palace]);
    // An exact name finds a closed restaurant in the first step, without leaving out words.
    let answer = ask("sakura", &|_| Worth::Later(1.0));
    assert_eq!((answer.restaurants[0].number, answer.rung), (sakura, Rung::AllWords));
}

#[test]
fn query_without_visible_results_lists_hidden_restaurants() {
    let city = City::new(city());
    let far = ["Ramen Ya", "Sakura"].map(number);
    let standing =
        |it| Standing::of(if far.contains(&it) { Worth::Nothing } else { Worth::Now(1.0) });
    let ask = |text| city.index.search(&question(text, &standing)).unwrap();
    assert_eq!(ask("gyoza").elsewhere.with_dish, [far[0]]);
    let mut both = ask("japanese").elsewhere.restaurants;
    both.sort_unstable();
    let mut expected = far.to_vec();
    expected.sort_unstable();
    assert_eq!(both, expected);
    assert_eq!(ask("pizza").elsewhere, Elsewhere::default(), "there is some here");
    assert_eq!(ask("qqqqqqqq").elsewhere, Elsewhere::default());
}

#[test]
fn next_page_has_only_unseen_results_after_the_ranking_changed() {
    let many = (0..90).map(|n| restaurant(&format!("Place {n} | grill | x | Chicken number {n}")));
    let city = City::new(many.collect());
    let seen = std::cell::RefCell::new(std::collections::BTreeSet::new());
    for turn in 0..4 {
        // On each page, other restaurants are open and nearby.
        let standing = |number: u32| {
            Standing::of(match number % 4 {
                part if part == turn => Worth::Later(1.0),
                part => Worth::Now((part + 1) as f32),
            })
        };
        let query = Query { limit: 25, ..question("chicken", &standing) };
        let is_seen = |section, it| section == Section::Dishes && seen.borrow().contains(&it);
        let page = city.index.search_on(&query, &is_seen).unwrap();
        assert_eq!(page.dishes_found, 90 - 25 * turn as usize);
        assert_eq!(page.dishes.len(), page.dishes_found.min(25));
        for hit in page.dishes {
            assert!(seen.borrow_mut().insert(hit.number), "shown twice");
        }
    }
    assert_eq!(seen.borrow().len(), 90);
}

#[test]
fn query_matches_a_dish_whether_words_are_written_together_or_apart() {
    let city = City::new(vec![
        restaurant("Frank | american | x | Hot Dog: with mustard; Cheeseburger"),
        restaurant("Sweet | cafe | x | Ice Cream; Hot Chocolate"),
        restaurant("Rosa | italian | x | Hotdog of the house"),
        restaurant("O'Brien's | pub | x | Fish and Chips"),
    ]);
    let mut table = String::new();
    for text in
        ["hotdog", "hot dog", "cheese burger", "icecream", "obriens", "o'briens", "fishandchips"]
    {
        table += &city.row(text);
    }
    expect![[r#"
        hotdog                 1 |  | Hotdog of the house @ Rosa, Hot Dog @ Frank
        hot dog                1 |  | Hot Dog @ Frank, Hotdog of the house @ Rosa
        cheese burger          1 |  | Cheeseburger @ Frank
        icecream               1 |  | Ice Cream @ Sweet
        obriens                1 | O'Brien's |
        o'briens               1 | O'Brien's |
        fishandchips           2 |  |
    "#]]
    .assert_eq(&table);
}

#[test]
fn food_word_in_any_language_finds_the_dishes_that_it_names() {
    check(
        &[
            "hamburguesa",
            "indisch",
            "sobremesa",
            "Hühnercurry",
            "pizza ohne Schinken",
            "curry without chicken",
            "sopa",
            "carbonara",
            "hamburgesa",
        ],
        expect![[r#"
            hamburguesa            1 | Domino's Burger | Cheeseburger @ Domino's Burger +1
            indisch                1 | Curry Garden | Chicken Tikka Masala @ Curry Garden +3
            sobremesa              1 | Café Müller | Crème Brûlée @ Café Müller +1, Tiramisù @ Bella Napoli
            Hühnercurry            1 |  | Chicken Tikka Masala @ Curry Garden, Chicken Katsu Curry @ Sakura
            pizza ohne Schinken    1 |  | Pizza Margherita @ Bella Napoli +1, Margherita @ Pizza Palace +1
            curry without chicken  1 |  | Palak Paneer @ Curry Garden +1
            sopa                   1 | Ramen Ya | Tonkotsu Ramen @ Ramen Ya +1, Caldo Verde @ O Bacalhau, Miso Soup @ Sakura
            carbonara              4 |  | Lasagne al Forno @ Bella Napoli
            hamburgesa             1 | Domino's Burger | Cheeseburger @ Domino's Burger +1 | hamburguesa?
        "#]],
    );
    let meanings = City::new(city()).index.explain(&question("hamburguesa", &all_open)).unwrap();
    let first = meanings.iter().find(|it| it.section == Section::Dishes).unwrap();
    assert_eq!((first.field, first.word.as_str(), first.way), ("concept", "burger", Way::Synonym));
}

/// A mere mention, as in "with salad", must be omitted if anybody sells the dish. Open restaurants
/// come first, so at night it could rank first.
#[test]
fn description_that_mentions_a_dish_matches_only_if_nobody_sells_that_dish() {
    let diner = || restaurant("Diner | x | x | Omelette: with salad");
    let both = City::new(vec![diner(), restaurant("Garden | x | x | Greek salad")]);
    assert_eq!(both.row("salad"), "salad                  1 |  | Greek salad @ Garden\n");
    let one = City::new(vec![diner()]);
    assert_eq!(one.row("salad"), "salad                  1 |  | Omelette @ Diner\n");
}

#[test]
fn filter_word_like_vegan_matches_a_restaurant_name_and_still_filters_dishes() {
    let city = City::new(vec![restaurant("Vegan Planet | x | x | Steak; Vegan; Planet fries")]);
    let found = |text| {
        let query = question(text, &all_open);
        let mut filters = Filters::default();
        query.reading.narrow(&mut filters);
        let answer = city.index.search(&Query { filters: &filters, ..query }).unwrap();
        let dishes = answer.dishes.iter().map(|hit| name(hit.dish));
        (answer.restaurants.len(), dishes.collect::<Vec<_>>())
    };
    assert_eq!(found("vegan planet"), (1, vec![]));
    assert_eq!(found("vegan"), (1, vec!["Vegan".to_owned()]));
}

#[test]
fn few_results_are_filled_up_with_related_dishes_unless_their_restaurant_is_closed() {
    let city = City::new(vec![
        restaurant("Emperor | x | x | Caesar salad"),
        restaurant("Island | x | x | Greek salad"),
    ]);
    let emperor = number("Emperor");
    let found = |worth| {
        let standing = |it| Standing::of(if it == emperor { worth } else { OPEN });
        let dishes = city.index.search(&question("caesar salad", &standing)).unwrap().dishes;
        dishes.iter().map(|hit| (hit.number == emperor, hit.is_related)).collect::<Vec<_>>()
    };
    assert_eq!(found(OPEN), [(true, false), (false, true)]);
    assert_eq!(found(Worth::Later(1.0)), [(true, false)]);
}

#[test]
fn few_results_are_filled_up_with_the_dishes_that_stand_in_for_the_wanted_one() {
    let menus = ["Emperor | x | x | Shawarma", "Island | x | x | Kebab"];
    let city = City::new(menus.map(restaurant).into());
    let dishes = city.index.search(&question("shawarma", &all_open)).unwrap().dishes;
    let found: Vec<_> = dishes.iter().map(|hit| (hit.number, hit.is_related)).collect();
    assert_eq!(found, [(number("Emperor"), false), (number("Island"), true)]);
}

#[test]
fn dish_that_is_sold_now_comes_before_one_that_is_not() {
    let city = City::new(vec![
        restaurant("Early | x | x | Toast; Toast of the house"),
        restaurant("Morning | x | x | Toast"),
    ]);
    let [plain, house, other] =
        ["Early/Toast", "Early/Toast of the house", "Morning/Toast"].map(number);
    let price = domain::money::Money(100);
    let (diets, allergens) = (Diets::default(), Allergens::default());
    let fact = DishFacts { price, diets, allergens, visible: true, varies: true };
    let facts = vec![fact; 1 + plain.max(house).max(other) as usize];
    for on_sale in [plain, house, other] {
        let standing = |_| Standing { dishes: &facts, ..Standing::of(OPEN) };
        let dish_state = |_, dish| DishState { price, sold: dish == on_sale };
        let query = Query { dish_state: &dish_state, ..question("toast", &standing) };
        let dishes = city.index.search(&query).unwrap().dishes;
        assert_eq!((dishes.len(), dishes[0].dish), (2, on_sale));
    }
}

#[test]
fn changed_weights_apply_to_next_search() {
    let city = City::new(vec![
        restaurant("Named | x | x | Sumac"),
        restaurant("Told | x | x | Soup of the day: sumac"),
    ]);
    let first = |city: &City| name(city.ask("sumac").dishes[0].number);
    assert_eq!(first(&city), "Named");
    city.index.weigh(Weights { description: 9.0, ..Weights::default() });
    assert_eq!((first(&city).as_str(), city.index.stats().weights_version), ("Told", 1));
    city.index.weigh(Weights::default());
    assert_eq!((first(&city).as_str(), city.index.stats().weights_version), ("Named", 2));
}

#[test]
fn changes_are_visible_only_after_commit() {
    let mut city = City::new(city());
    let found = |city: &City, text| city.row(text).split('|').nth(2).unwrap().trim().to_owned();
    let changed = restaurant("Sakura | japanese | Foz | Tuna Tataki; Miso Soup");
    city.writer.replace_restaurant(&changed).unwrap();
    city.writer.remove_restaurant(number("Ramen Ya"));
    city.writer.remove_restaurant(number("never was here"));
    assert_eq!(found(&city, "nigiri"), "Salmon Nigiri @ Sakura");
    assert_eq!((found(&city, "tataki").as_str(), city.index.covers()), ("", 7));

    let other_handle = city.index.clone();
    city.writer.commit(9).unwrap();
    assert_eq!(found(&city, "tataki"), "Tuna Tataki @ Sakura");
    assert_eq!(found(&city, "tonkotsu"), "");
    assert_eq!(found(&city, "nigiri"), "");
    assert_eq!((other_handle.covers(), city.ask("tataki").covers), (9, 9));

    // A commit without changes still raises the log index.
    city.writer.commit(12).unwrap();
    assert_eq!(
        (found(&city, "tataki").as_str(), city.index.covers()),
        ("Tuna Tataki @ Sakura", 12)
    );
}

#[test]
fn rebuild_replaces_all_restaurants() {
    let mut city = City::new(city());
    city.writer.replace_restaurant(&restaurant("Ghost | x | x | Phantom Pie")).unwrap();
    let only = restaurant("Ramen Ya | japanese | Rua do Almada | Shoyu Ramen");
    city.writer.rebuild([only], 20).unwrap();
    assert_eq!(city.index.covers(), 20);
    assert_eq!(city.row("ramen"), "ramen                  1 | Ramen Ya | Shoyu Ramen @ Ramen Ya\n");
    for gone in ["pizza", "phantom"] {
        assert_eq!((city.ask(gone).dishes_found, city.ask(gone).restaurants_found), (0, 0));
    }
    assert_eq!(city.index.suggest("pizza", 5, &|_| OPEN), []);
    // The writer continues with the new index.
    city.writer.replace_restaurant(&restaurant("Late | late | x | Phantom Pie")).unwrap();
    city.writer.commit(21).unwrap();
    assert_eq!(city.ask("phantom").dishes_found, 1);
}

#[test]
fn result_pages_do_not_overlap_and_the_offset_is_limited() {
    let many = (0..250).map(|n| {
        restaurant(&format!("Place {n} | grill | x | Chicken number {n}; Chicken and chips"))
    });
    let city = City::new(many.collect());
    let page = |offset| {
        let query = Query { limit: 60, offset, ..question("chicken", &all_open) };
        city.index.search(&query).unwrap()
    };
    let mut seen = Vec::new();
    for offset in (0..300).step_by(60) {
        let page = page(offset);
        assert_eq!((page.dishes_found, page.truncated), (250, false));
        assert!(page.dishes.iter().all(|hit| hit.more == 1));
        seen.extend(page.dishes.iter().map(|hit| hit.number));
    }
    assert_eq!(seen.len(), 250);
    seen.sort();
    seen.dedup();
    assert_eq!(seen.len(), 250);
    let query = Query { limit: 5_000, ..question("chicken", &all_open) };
    assert_eq!(city.index.search(&query).unwrap().dishes.len(), MAX_PAGE);
    for offset in [MAX_DEPTH, usize::MAX] {
        let query = Query { offset, ..query };
        assert!(matches!(city.index.search(&query), Err(SearchError::TooDeep { .. })));
    }
}

#[test]
fn rare_misspelling_does_not_outrank_common_word() {
    let mut restaurants: Vec<_> = (0..40)
        .map(|n| restaurant(&format!("Place {n} | italian | x | Lasagna of the house")))
        .collect();
    restaurants.push(restaurant("Odd | italian | x | Lasanga of the house"));
    let city = City::new(restaurants);
    let query = Query { limit: 100, ..question("lasagna", &all_open) };
    // The word is common, so typos are not searched.
    assert_eq!(city.index.search(&query).unwrap().dishes_found, 40);
    // The misspelled query finds both spellings. An exact match comes first.
    let answer =
        city.index.search(&Query { limit: 100, ..question("lasanga", &all_open) }).unwrap();
    assert_eq!(answer.dishes_found, 41);
    assert_eq!(name(answer.dishes[0].number), "Odd");
    assert_eq!(answer.did_you_mean, None, "the word stands on a nearby menu");
    let odd = number("Odd");
    let without_odd = |it| Standing::of(if it == odd { Worth::Nothing } else { OPEN });
    let answer = city.index.search(&question("lasanga", &without_odd)).unwrap();
    assert_eq!(answer.did_you_mean.as_deref(), Some("lasagna"));
}

#[test]
fn searches_continue_during_commits() {
    let City { index, mut writer } = City::new(city());
    std::thread::scope(|scope| {
        let asking = scope.spawn({
            let index = index.clone();
            move || {
                let mut covered = 0;
                while covered < 30 {
                    let answer = index.search(&question("pizza", &all_open)).unwrap();
                    // Each commit adds one restaurant, so the log index shows how many there are.
                    if answer.covers > 7 {
                        assert_eq!(answer.restaurants_found as u64, answer.covers - 7 + 2);
                    }
                    assert!(answer.covers >= covered, "never back in time");
                    covered = answer.covers;
                }
            }
        });
        for n in 8..=30 {
            let new = restaurant(&format!("Pizza {n} | pizza | x | Pizza {n}"));
            writer.replace_restaurant(&new).unwrap();
            writer.commit(n).unwrap();
        }
        asking.join().unwrap();
    });
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 20, ..ProptestConfig::default() })]
    #[test]
    fn index_finds_same_dishes_as_full_scan(
        // Each dish has some of ten words. So does the query.
        menus in prop::collection::vec(prop::collection::vec(1u16..1024, 1..6), 1..12),
        asked in prop::collection::vec(0usize..10, 1..4),
    ) {
        const WORDS: [&str; 10] =
            ["zq0", "zq1", "zq2", "zq3", "zq4", "zq5", "zq6", "zq7", "zq8", "zq9"];
        let name = |bits: u16| {
            let words = (0..10).filter(|bit| bits & (1 << bit) != 0).map(|bit| WORDS[bit]);
            words.collect::<Vec<_>>().join(" ")
        };
        let restaurants: Vec<_> = menus.iter().enumerate().map(|(n, menu)| {
            let dishes = menu.iter().map(|bits| name(*bits)).collect::<Vec<_>>().join(";");
            restaurant(&format!("{n} | x | x | {dishes}"))
        }).collect();
        let city = City::new(restaurants);
        let text = asked.iter().map(|word| WORDS[*word]).collect::<Vec<_>>().join(" ");
        let wanted = asked.iter().fold(0, |bits, word| bits | 1 << word);
        let mut expected: Vec<_> = menus.iter().enumerate().filter_map(|(n, menu)| {
            let matches = menu.iter().filter(|bits| *bits & wanted == wanted).count();
            let number = number(&n.to_string());
            matches.checked_sub(1).map(|more| (number, more as u32))
        }).collect();
        expected.sort();
        let query = Query { limit: 100, ..question(&text, &all_open) };
        let answer = city.index.search(&query).unwrap();
        if !expected.is_empty() {
            let mut found: Vec<_> =
                answer.dishes.iter().map(|hit| (hit.number, hit.more)).collect();
            found.sort();
            prop_assert_eq!(found, expected);
            prop_assert_eq!(answer.rung, Rung::AllWords);
        } else {
            prop_assert!(answer.rung > Rung::AllWords);
        }
    }

    #[test]
    fn search_within_a_horizon_returns_the_same_pages_as_a_full_search(
        all in prop::collection::vec(([-900_i32..900, -900_i32..900], 0_usize..4, 0_u8..5), 0..150),
        text in prop::sample::select(vec!["ramen", "spicy ramen", "ramne", "casa", "ramen zzz"]),
        (limit, offset, within_m) in (1_usize..6, 0_usize..3, 100_f32..1_500.0),
    ) {
        const MENUS: [&str; 4] = ["Ramen", "Spicy Ramen; Ramen", "Soup: like ramen", "Ramne"];
        let restaurants = all.iter().zip(0..).map(|((place_m, menu, _), number)| RestaurantDoc {
            number,
            place_m: *place_m,
            ..restaurant(&format!("Casa {number} | x | x | {}", MENUS[*menu]))
        });
        let city = City::new(restaurants.collect());
        let factor = |away_m: f32| (away_m <= within_m).then(|| 1.0 / (1.0 + away_m / 500.0));
        let standing = |number: u32| {
            let ([east, north], _, closed) = all[number as usize];
            let worth = if closed == 0 { Worth::Later } else { Worth::Now };
            Standing::of(factor((east as f32).hypot(north as f32)).map_or(Worth::Nothing, worth))
        };
        let query = Query { limit, offset, ..question(text, &standing) };
        let horizon = Some(Horizon { from: [0.0; 2], within_m });
        let seen = |_, number: u32| number.is_multiple_of(3);
        let [early, whole] = [Query { horizon, ..query }, query].map(|query| {
            let answer = city.index.search_on(&query, &seen).unwrap();
            let more = [answer.restaurants_found, answer.dishes_found].map(|n| n > offset + limit);
            (answer.restaurants, answer.dishes, answer.rung, more)
        });
        prop_assert_eq!(early, whole);
    }

    #[test]
    fn arbitrary_text_does_not_panic(text in "\\PC{0,200}") {
        thread_local! {
            static CITY_INDEX: City = City::new(city());
        }
        CITY_INDEX.with(|city| {
            let answer = city.ask(&text);
            prop_assert!(answer.dishes.len() <= 4);
            let suggested = city.index.suggest(&text, 5, &|_| OPEN);
            prop_assert!(suggested.len() <= 5);
            Ok(())
        })?;
    }
}

#[test]
fn dish_with_all_words_comes_before_a_nearer_one_that_only_has_their_meaning() {
    let lines = ["Near | asian | Foz | Udon: with tuna", "Far | asian | Foz | Noodles: with tuna"];
    let city = City::new(lines.map(restaurant).into());
    let standing = |it| Standing::of(Worth::Now(if it == number("Near") { 1.0 } else { 0.6 }));
    for (text, expected) in [
        ("noodles tuna", ["Far", "Near"]),
        ("noodwles tuna", ["Far", "Near"]),
        ("noodles", ["Near", "Far"]),
    ] {
        let dishes = city.index.search(&question(text, &standing)).unwrap().dishes;
        assert_eq!(Vec::from_iter(dishes.iter().map(|hit| name(hit.number))), expected, "{text}");
    }
}
