//! Estimates the size of a dish from its title and its category, in the languages of the apps.
//!
//! No table of Unicode is used, since nodes that were built with different ones must decide alike.

use super::DishSize;
use crate::menu::LocalizedText;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Kinds of dishes and of categories, in the singular and without accents.
const KINDS: [(DishSize, &str); 4] = [
    (
        DishSize::Tiny,
        "sauce sosse molho salsa dip ketchup mayo mayonnaise maionese mayonesa mustard senf \
         mostarda mostaza moutarde aioli alioli dressing chutney wasabi topping condiment cutlery \
         besteck talher cubierto chopstick napkin",
    ),
    (
        DishSize::Small,
        "drink beverage getrank softdrink bebida boisson refrigerante refresco soda can lata dose \
         canette cl ml cola coke pepsi fanta sprite water wasser mineralwasser agua eau juice \
         saft apfelschorle sumo zumo jus lemonade limonade limonada beer bier cerveja cerveza \
         biere coffee kaffee cafe espresso cappuccino tea tee cha smoothie shake milkshake ayran \
         lassi cookie donut muffin brownie croissant nigiri extra",
    ),
    (
        DishSize::Half,
        "side beilage acompanhamento guarnicion acompanamiento accompagnement starter appetizer \
         vorspeise entrada entrante snack tapa petisco dessert nachtisch nachspeise sobremesa \
         postre fries frites pommes naan wine wein vinho vino vin",
    ),
    (
        DishSize::Regular,
        "main hauptgericht prato plato plat menu meal combo pizza pizzen burger cheeseburger \
         hamburger hamburguer hamburguesa sandwich kebab doner burrito bowl ramen pasta spaghetti \
         noodle curry steak bife schnitzel francesinha chicken hahnchen frango pollo poulet beef \
         pork fish",
    ),
];
/// Words that begin the side dishes or the style of a dish.
const LINKS: [&str; 13] =
    ["with", "in", "mit", "com", "em", "ao", "con", "en", "al", "avec", "au", "aux", "a"];
/// Words for a dish that feeds several people.
const SHARED: [&str; 8] =
    ["family", "familiar", "familiale", "familienpizza", "party", "partypizza", "platter", "xxl"];

static SIZES: LazyLock<BTreeMap<&str, DishSize>> = LazyLock::new(|| {
    let sized = |(size, words): (DishSize, &'static str)| words.split(' ').map(move |w| (w, size));
    KINDS.into_iter().flat_map(sized).collect()
});

/// Size that the words suggest. `None` if they are unknown.
pub(super) fn size(title: &LocalizedText, category: Option<&LocalizedText>) -> Option<DishSize> {
    let own = title.values().filter_map(|title| of_title(&plain(title))).max();
    let titles = category.into_iter().flat_map(|titles| titles.values());
    let group = titles.filter_map(|title| plain(title).split(' ').filter_map(of_word).max()).max();
    match (own, group) {
        // A side dish of chicken is a side dish, and a pizza that is named after a sauce a pizza.
        (Some(DishSize::Regular | DishSize::Large), Some(group)) if group < DishSize::Regular => {
            Some(group)
        }
        (Some(DishSize::Tiny), Some(DishSize::Regular)) if !is_short(title) => group,
        _ => own.or(group),
    }
}

fn is_short(title: &LocalizedText) -> bool {
    title.values().any(|title| title.split(' ').count() <= 2)
}

fn of_title(title: &str) -> Option<DishSize> {
    let words = title.split_ascii_whitespace().take_while(|word| !LINKS.contains(word));
    let words: Vec<&str> = words.collect();
    let has_main = words.iter().any(|word| of_word(word) == Some(DishSize::Regular));
    // The noun comes first in Romance languages, and last in English and German.
    let noun = of_word(words.first()?).max(of_word(words.last()?));
    if words.iter().any(|word| SHARED.contains(word)) && (has_main || noun.is_none()) {
        return Some(DishSize::Large);
    }
    if has_main { Some(DishSize::Regular) } else { noun }
}

fn of_word(word: &str) -> Option<DishSize> {
    let mut singulars =
        ["", "s", "es", "e", "n"].into_iter().filter_map(|it| word.strip_suffix(it));
    let is_sauce = word.ends_with("sauce") || word.ends_with("sosse");
    singulars.find_map(|word| SIZES.get(word).copied()).or(is_sauce.then_some(DishSize::Tiny))
}

/// Converts a text to lower case without accents. Everything but Latin letters becomes a space.
fn plain(text: &str) -> String {
    let letter = |letter: char| match letter {
        'a'..='z' | 'A'..='Z' => letter.to_ascii_lowercase(),
        'à'..='å' | 'À'..='Å' => 'a',
        'è'..='ë' | 'È'..='Ë' => 'e',
        'ì'..='ï' | 'Ì'..='Ï' => 'i',
        'ò'..='ö' | 'Ò'..='Ö' => 'o',
        'ù'..='ü' | 'Ù'..='Ü' => 'u',
        'ç' | 'Ç' => 'c',
        'ñ' | 'Ñ' => 'n',
        _ => ' ',
    };
    let is_accent = |letter: &char| ('\u{300}'..='\u{36f}').contains(letter);
    text.replace('ß', "ss").chars().filter(|it| !is_accent(it)).map(letter).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use DishSize::{Half, Large, Regular, Small, Tiny};

    #[test]
    fn size_of_a_dish_follows_its_title_and_category() {
        let text = |words: &str| LocalizedText::from([("en".to_owned(), words.to_owned())]);
        for (title, category, expected) in [
            ("Margherita", "Pizzas", Some(Regular)),
            ("Coca-Cola", "Menu", Some(Small)),
            ("Super Bock 33cl", "", Some(Small)),
            ("ÁGUA com gás", "", Some(Small)),
            ("Club-Mate", "Alkoholfreie Getränke", Some(Small)),
            ("Knoblauchsoße", "", Some(Tiny)),
            ("Molho de alho", "Extras", Some(Tiny)),
            ("Curry sauce", "Sauces", Some(Tiny)),
            ("Smoky barbecue sauce", "Pizzas", Some(Regular)),
            ("Beer battered fish", "", Some(Regular)),
            ("Pizza + Cola 33 cl", "", Some(Regular)),
            ("Pizza familiar", "Pizzas", Some(Large)),
            ("Chicken wings", "Sides & drinks", Some(Half)),
            ("Coq au vin", "", None),
            ("Meatballs in tomato sauce", "", None),
            ("餃子", "点心", None),
        ] {
            assert_eq!(size(&text(title), Some(&text(category))), expected, "{title}");
        }
    }
}
