//! Tests that the menus around a customer count for more than the word lists.

use super::*;
use crate::meaning::{Filter, understand};

fn city_of(menus: &[&str]) -> City {
    let lines = menus.iter().zip(0..).map(|(menu, n)| format!("Place{n} | x | x | {menu}"));
    City::new(lines.map(|line| restaurant(&line)).collect())
}

fn dishes(answer: &Answer) -> Vec<String> {
    answer.dishes.iter().filter(|hit| !hit.is_related).map(|hit| name(hit.dish)).collect()
}

#[test]
fn words_of_menus_win_over_those_of_the_lists() {
    let city = city_of(&[
        "Smoked salmon: native",
        "Salmón con nata",
        "Dessert cup: egg custard with vanilla",
        "Custard tart",
        "Fish in batter",
        "Butter chicken",
        "Chiken wings",
        "Chicken curry",
        "Large pizza",
        "Pizza",
        "Борщ украинский",
    ]);
    let texts = [
        "salmon natie",
        "salmon native",
        "vanilla custard",
        "batter chicken",
        "chiken curry",
        "large pizza",
        "украниский",
    ];
    expect![[r#"
        salmon natie           1 |  | Smoked salmon @ Place0 | salmon native?
        salmon native          1 |  | Smoked salmon @ Place0
        vanilla custard        1 |  | Dessert cup @ Place2
        batter chicken         3 -batter |  | Butter chicken @ Place5, Chicken curry @ Place7, Chiken wings @ Place6
        chiken curry           1 |  | Chicken curry @ Place7, Butter chicken @ Place5
        large pizza            1 |  | Large pizza @ Place8, Pizza @ Place9
        украниский             1 |  | Борщ украинский @ Place10 | украинскии?
    "#]]
    .assert_eq(&String::from_iter(texts.map(|text| city.row(text))));
}

#[test]
fn dish_that_only_mentions_all_words_comes_after_those_that_are_meant() {
    let city = city_of(&["Wrap: salmon, salad", "Ensalada de salmón", "Salmon salad"]);
    let expected = ["Salmon salad", "Ensalada de salmón", "Wrap"];
    assert_eq!(dishes(&city.ask("salmon salad")), expected);
}

#[test]
fn closed_restaurant_with_the_typed_word_is_not_pushed_away_by_another_spelling() {
    let mut menus = vec!["Chiken wings"];
    menus.extend(["Chicken wings"; 12]);
    let (city, first) = (city_of(&menus), number("Place0"));
    let standing = |it| Standing::of(if it == first { Worth::Later(1.0) } else { OPEN });
    let answer = city.index.search(&question("chiken", &standing)).unwrap();
    assert_eq!(dishes(&answer), ["Chiken wings"]);
    assert_eq!(city.ask("chiken").dishes_found, 13, "once it is open, the others follow it");
}

#[test]
fn brief_search_gives_the_whole_answer_or_gives_up() {
    let menu = Vec::from_iter((0..150).map(|n| format!("Soup {n}"))).join(";") + "; Tea";
    let city = city_of(&[menu.as_str(); 100]);
    let brief = |text| city.index.search_briefly(&question(text, &all_open), &|_, _| false);
    assert_eq!(brief("tea").unwrap(), city.index.search(&question("tea", &all_open)).unwrap());
    assert!(matches!(brief("soup"), Err(SearchError::NotBrief)));
}

/// Word of the lists, as it is or with one letter changed, left out or added. These are the words
/// that the lists would correct.
fn similar_word() -> impl Strategy<Value = String> {
    let titles = meaning::Concept::all().flat_map(|it| ["en", "es", "de"].map(|l| it.title(l)));
    let words = titles.flat_map(crate::text::question);
    let words = Vec::from_iter(words.filter(|word| word.len() >= 4 && word.is_ascii()));
    let change = (prop::sample::select(words), any::<prop::sample::Index>(), "[a-z]?", 0..2_usize);
    let changed = change.prop_map(|(mut word, at, new, removed)| {
        let at = at.index(word.len());
        word.replace_range(at..at + removed, &new);
        word
    });
    changed.prop_filter("a filter or a small word", |word| word.len() >= 4 && is_searched(word))
}

/// Returns whether each word of a text is looked for, and none is a filter.
fn is_searched(text: &str) -> bool {
    let (meaning, reading) = (understand(text, &[], "EUR"), Reading::of(text, "EUR"));
    let filters: Vec<Filter> = reading.filters().collect();
    filters.is_empty() && meaning.sort.is_none() && !reading.has_other_words()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 30, ..ProptestConfig::default() })]
    #[test]
    fn word_on_a_nearby_menu_is_never_corrected_away(
        pairs in prop::collection::vec((similar_word(), similar_word(), 0..3_u8), 20),
    ) {
        let mut menus = Vec::from_iter(pairs.iter().map(|(one, other, form)| match form {
            0 => format!("{one} {other}"),
            1 => format!("{one}: {other}"),
            _ => format!("Special: {other}, {one}"),
        }));
        // Others sell what the lists take these words for.
        let words = pairs.iter().flat_map(|(one, other, _)| [one, other]);
        let guesses = words.flat_map(|word| meaning::corrections(word)).map(|(word, _)| word);
        menus.extend(std::iter::repeat_n(Vec::from_iter(guesses).join(";"), 6));
        let city = city_of(&Vec::from_iter(menus.iter().map(String::as_str)));
        for ((one, other, _), place) in pairs.iter().zip(0..) {
            let own = number(&format!("Place{place}"));
            for text in [format!("{one} {other}"), one.clone(), format!("{other} {}", pairs[0].0)] {
                let query = Query { limit: MAX_PAGE, ..question(&text, &all_open) };
                let answer = city.index.search(&query).unwrap();
                prop_assert_eq!(&answer.did_you_mean, &None, "{}", text);
                // A known word alone means its concept, and the last text has no dish.
                let is_literal = text.starts_with(&format!("{one} ")) && text.ends_with(other)
                    || text == *one && !query.reading.terms.iter().any(|it| it.is_known());
                let terms = &query.reading.terms;
                let is_one_name = terms.iter().all(|it| it.name == 0 && it.is_known());
                if is_literal && is_searched(&text) {
                    prop_assert!(answer.left_out.is_empty() && answer.similar.is_none(), "{}", text);
                    let is_found = answer.dishes.iter().any(|hit| hit.number == own);
                    prop_assert!(is_found || is_one_name, "{}", text);
                }
            }
        }
    }
}

#[test]
fn misspelling_on_a_menu_hides_no_dish_with_the_usual_spelling() {
    let city = city_of(&["Chiken roll", "Chicken burger", "Beef burger", "Piza fritta", "Pizza"]);
    let burger = city.ask("chikn burger");
    assert_eq!(dishes(&burger), ["Chicken burger"]);
    assert_eq!(burger.did_you_mean.as_deref(), Some("chicken burger"));
    assert_eq!(dishes(&city.ask("piza")), ["Piza fritta", "Pizza"]);
}

#[test]
fn whole_title_comes_first_and_a_title_with_a_known_word_comes_last() {
    let city = city_of(&["Pizza Vegas", "Vegas Teller", "Espresso", "Coffee sundae"]);
    assert_eq!(dishes(&city.ask("vegas teller"))[0], "Vegas Teller");
    assert_eq!(dishes(&city.ask("coffee")), ["Espresso", "Coffee sundae"]);
}

#[test]
fn guess_that_a_menu_overrules_is_not_shown_as_understood() {
    let understood = |menu| {
        let (city, query) = (city_of(&[menu]), question("pizza halali near me", &all_open));
        let answer = city.index.search(&query).unwrap();
        query.reading.as_searched(&answer).understood(&ANYTHING, "en", "EUR").unwrap()
    };
    assert_eq!(understood("Pizza Halali"), "pizza, near me");
    assert_eq!(understood("Pizza"), "pizza, halal?, near me");
}

#[test]
fn title_does_not_get_around_a_guessed_diet() {
    let city = city_of(&["Glutton Free For All"]);
    let dish = number("Place0/Glutton Free For All") as usize;
    let (price, allergens) = (domain::money::Money(1), Allergens::default());
    let fact =
        DishFacts { price, diets: Diets::default(), allergens, visible: true, varies: false };
    let facts = vec![fact; dish + 1];
    let standing = |_| Standing { dishes: &facts, ..Standing::of(OPEN) };
    let (query, mut filters) = (question("glutton free for all", &standing), Filters::default());
    query.reading.narrow(&mut filters);
    assert_eq!(city.index.search(&Query { filters: &filters, ..query }).unwrap().dishes, []);
}
