//! Tests of how queries and menus are interpreted.

use super::lexicon::Lexicon;
use super::*;
use domain::menu::{Allergen, Diet};
use domain::money::Money;

fn asked(text: &str) -> Vec<Filter> {
    understand(text, &[], "EUR").filters.into_iter().map(|(filter, _)| filter).collect()
}

/// Most likely concept of each part, and the remaining words.
fn looked_for(text: &str) -> String {
    let meaning = understand(text, &[], "EUR");
    let parts = meaning.parts.iter().map(|part| part.senses[0].concept.name().to_owned());
    let plain = meaning.plain.iter().map(|word| format!("\"{}\"", meaning.words[*word]));
    parts.chain(plain).collect::<Vec<_>>().join(" ")
}

fn worth(title: &str, category: &str, cuisine: &str, concept: &str) -> f32 {
    let concept = Concept::named(concept).expect("the data files have it");
    concepts_of(title, "", category, &[cuisine]).worth(concept)
}

#[test]
fn data_files_are_valid_and_have_titles_in_all_languages() {
    let lexicon = Lexicon::read().unwrap();
    assert!(lexicon.records.len() > 400, "{}", lexicon.records.len());
    for concept in Concept::all() {
        for language in ["en", "de", "es", "pt", "fr"] {
            assert!(!concept.title(language).is_empty(), "{concept:?} in {language}");
        }
    }
}

#[test]
fn different_names_and_typos_lead_to_same_dish() {
    for (text, concept) in [
        ("hotdog", "hot_dog"),
        ("Hot-Dogs", "hot_dog"),
        ("perritos calientes", "hot_dog"),
        ("cachorro quente", "hot_dog"),
        ("hamburguesas", "burger"),
        ("cheese burger", "cheeseburger"),
        ("döner", "kebab"),
        ("doener", "kebab"),
        ("Frühstück", "breakfast"),
        ("fruehstueck", "breakfast"),
        ("indisches Essen", "indian"),
        ("comida mexicana", "mexican"),
        ("pastéis de nata", "pastel_de_nata"),
        ("fish & chips", "fish_and_chips"),
        ("piza", "pizza"),
        ("hamburgesa", "burger"),
        ("spagh", "spaghetti"),
        ("hamburguesitas", "burger"),
        ("Erdbeereis", "strawberry ice_cream"),
        ("Haehnchenspiesse", "chicken skewers"),
        ("se me antoja una 🍕", "pizza"),
        ("a bowl of ramen", "ramen"),
        ("eine Schüssel Suppe", "soup"),
        ("bowl de pollo", "bowl chicken"),
        ("bowl de falafel", "bowl falafel"),
        ("bowl", "bowl"),
        ("bowl, ramen", "bowl ramen"),
    ] {
        assert_eq!(looked_for(text), concept, "{text}");
    }
}

#[test]
fn concept_has_names_in_all_languages() {
    let burger = Concept::named("burger").unwrap();
    let words: Vec<_> = burger.words().collect();
    assert!(["burger", "hamburguesa", "hamburguer"].iter().all(|word| words.contains(word)));
}

#[test]
fn diet_before_any_dish_stays_a_filter() {
    for dish in Concept::all().filter(|concept| concept.kind() == Kind::Dish) {
        for (word, diet) in [("veggie", Diet::Vegetarian), ("vegan", Diet::Vegan)] {
            let text = format!("{word} {}", dish.title("en"));
            assert!(asked(&text).contains(&Filter::Diet(diet)), "{text}");
        }
    }
}

#[test]
fn diet_allergen_price_and_time_become_filters() {
    let up_to = |cents| vec![Filter::UpTo(Money(cents))];
    for (text, filters) in [
        ("vegan", vec![Filter::Diet(Diet::Vegan)]),
        ("comida vegetariana", vec![Filter::Diet(Diet::Vegetarian)]),
        ("veggie curry", vec![Filter::Diet(Diet::Vegetarian)]),
        ("vegitarian pizza", vec![Filter::Diet(Diet::Vegetarian)]),
        ("sin gluten", vec![Filter::Diet(Diet::GlutenFree)]),
        ("glutenfreie Pizza", vec![Filter::Diet(Diet::GlutenFree)]),
        ("without gluten", vec![Filter::Diet(Diet::GlutenFree)]),
        ("ohne Fleisch", vec![Filter::Diet(Diet::Vegetarian)]),
        ("without nuts", vec![Filter::FreeOf(Allergen::Nuts)]),
        ("nussfrei", vec![Filter::FreeOf(Allergen::Nuts)]),
        (
            "sin nueces ni leche",
            vec![Filter::FreeOf(Allergen::Nuts), Filter::FreeOf(Allergen::Milk)],
        ),
        ("peanut allergy", vec![Filter::FreeOf(Allergen::Peanuts)]),
        ("allergic to milk", vec![Filter::FreeOf(Allergen::Milk)]),
        ("Nussallergie", vec![Filter::FreeOf(Allergen::Nuts)]),
        ("alergia a los huevos", vec![Filter::FreeOf(Allergen::Eggs)]),
        (
            "no shellfish",
            vec![Filter::FreeOf(Allergen::Crustaceans), Filter::FreeOf(Allergen::Molluscs)],
        ),
        ("cerveza sin alcohol", vec![]),
        ("under 10 euros", up_to(1_000)),
        ("bis 15 €", up_to(1_500)),
        ("menos de 12", up_to(1_200)),
        ("até 7,50", up_to(750)),
        ("$10 burger", vec![]),
        ("more than 10 euros", vec![]),
        ("in 30 minutes", vec![Filter::Minutes(30)]),
        ("open now", vec![Filter::OpenNow]),
        ("para llevar", vec![Filter::Pickup]),
        ("free delivery", vec![Filter::FreeDelivery]),
    ] {
        assert_eq!(asked(text), filters, "{text}");
    }
    let onion = Concept::named("onion").unwrap();
    assert_eq!(asked("no onions"), [Filter::Without(onion)], "it is no allergen");
}

#[test]
fn negations_in_sentences_and_lists_become_filters() {
    let [gluten_free, lactose_free, vegetarian] =
        [Diet::GlutenFree, Diet::LactoseFree, Diet::Vegetarian].map(Filter::Diet);
    let without = |name| Filter::Without(Concept::named(name).unwrap());
    for (text, filters) in [
        ("I can't eat gluten", vec![gluten_free]),
        ("não como carne", vec![vegetarian]),
        ("soy alérgico a los frutos secos", vec![Filter::FreeOf(Allergen::Nuts)]),
        ("soy free", vec![Filter::FreeOf(Allergen::Soybeans)]),
        ("gluten allergy", vec![Filter::FreeOf(Allergen::Gluten), gluten_free]),
        ("gluten and dairy free", vec![gluten_free, Filter::FreeOf(Allergen::Milk)]),
        ("gluten- und laktosefrei", vec![gluten_free, lactose_free]),
        ("sem glúten e lactose", vec![gluten_free, lactose_free]),
        ("eifrei", vec![Filter::FreeOf(Allergen::Eggs)]),
        ("Fisch mag ich nicht", vec![Filter::FreeOf(Allergen::Fish)]),
        ("anything but pizza", vec![without("pizza")]),
        ("nicht scharf", vec![without("spicy")]),
    ] {
        assert_eq!((asked(text), looked_for(text)), (filters, String::new()), "{text}");
    }
}

#[test]
fn words_that_only_resemble_a_filter_exclude_nothing() {
    for text in ["I don't know, maybe pizza", "queijo no pão", "pizza for 2", "sushi for 6 people"]
    {
        assert_eq!(asked(text), [], "{text}");
    }
    assert!(looked_for("fish fry").starts_with("fish"));
    for text in ["nutt free", "gluten fre", "nut frie"] {
        assert_eq!(looked_for(text), "", "dishes with the allergen must not be found: {text}");
    }
}

#[test]
fn mistyped_filter_is_not_guessed() {
    for text in ["vegna", "vega", "glutenfrie", "ohne Nüsee", "without nust", "opne now"] {
        assert!(asked(text).is_empty(), "{text}");
    }
    let meaning = understand("pizza without nust", &["en"], "EUR");
    assert_eq!(meaning.unclear, [1, 2], "people are told that it was not understood");
    assert_eq!(meaning.parts.len(), 1, "and nobody looks for nuts");
}

#[test]
fn query_keeps_its_filter_words_so_that_restaurant_names_can_match() {
    let meaning = understand("Vegan Planet", &["en"], "EUR");
    assert_eq!(meaning.words, ["vegan", "planet"]);
    assert_eq!(meaning.plain, [1]);
    assert_eq!(understand("La Cubana", &["es"], "EUR").words, ["la", "cubana"]);
    assert_eq!(understand("Käsekuchenhaus", &["de"], "EUR").words, ["kasekuchenhaus"]);
}

#[test]
fn query_for_several_dishes_is_split_but_side_dish_is_not() {
    let dishes = |text| {
        let meaning = understand(text, &["en"], "EUR");
        meaning.parts.iter().map(|part| (part.dish, part.beside)).collect::<Vec<_>>()
    };
    assert_eq!(dishes("pizza and sushi"), [(0, false), (1, false)]);
    assert_eq!(dishes("burger with fries"), [(0, false), (0, true)]);
    assert_eq!(dishes("pizza with chicken"), [(0, false), (0, false)]);
}

#[test]
fn description_of_query_is_translated_and_marks_guessed_concepts() {
    let said = |text, language| understand(text, &[], "EUR").said(language, "EUR");
    assert_eq!(said("vegan pizza under 10 euros", "en"), "pizza, vegan, up to 10.00 EUR");
    assert_eq!(said("vegan pizza under 10 euros", "de"), "pizza, vegan, bis 10.00 EUR");
    assert_eq!(said("curry without walnuts", "es"), "curry, sin frutos secos");
    assert_eq!(said("cheapest sushi", "pt"), "sushi, barato");
    assert_eq!(said("piza", "en"), "pizza?", "a guess is shown as one");
    assert_eq!(said("xyzzy", "en"), "");
}

#[test]
fn concepts_of_dish_come_from_its_title_category_and_cuisine() {
    assert_eq!(worth("Margherita", "Pizze", "italian", "pizza"), 1.0);
    assert_eq!(worth("Acqua naturale", "Bibite", "pizza", "pizza"), 0.0);
    assert_eq!(worth("Margarita", "Cocktails", "mexican", "pizza"), 0.0);
    assert_eq!(worth("Hamburger Fischplatte", "", "fish", "burger"), 0.0);
    assert_eq!(worth("Bier alkoholfrei", "Getränke", "german", "gluten_free"), 0.0);
    assert!(worth("Chef's Special", "Burgers", "burger", "burger") > 0.9);
    assert!(worth("French Fries", "Sides", "burger", "burger") < 0.2);
    assert!(
        worth("Pizza Kebab", "", "pizza", "pizza") > worth("Pizza Kebab", "", "pizza", "kebab")
    );
    assert!(worth("Thunfischpizza", "", "", "tuna") > 0.0);
    assert_eq!(worth("Burger ohne Zwiebeln", "", "", "onion"), 0.0);
}

#[test]
fn empty_huge_or_symbol_only_query_has_no_filters_and_a_limited_word_count() {
    let long = ["a".repeat(10_000), "pizza ".repeat(900)];
    let long = long.iter().map(String::as_str);
    for text in ["", " ", "!!!", "🍕", "-", "ラーメン"].into_iter().chain(long) {
        let meaning = understand(text, &["xx", ""], "???");
        assert!(meaning.words.len() <= MAX_WORDS, "{text:.20}");
        assert!(meaning.filters.is_empty(), "{text:.20}");
    }
}

#[test]
fn plain_texts_of_a_dish_give_its_diet_and_allergens() {
    let diet = |title, description| super::diet_in_words(title, description, "");
    assert_eq!(diet("Chickpea burger", "Vegan, with avocado"), Some(Diet::Vegan));
    assert_eq!(diet("Burger with vegan mayo", "Also vegan on request"), None);
    let korma = concepts_of("Korma", "With cashew nuts", "", &["indian"]);
    assert!(korma.allergens().contains(&Allergen::Nuts));
}
