//! Tests of allergens and diets in the words of menus and of search texts.

use super::*;
use crate::{Filters, Reading};

fn shown(allergens: impl IntoIterator<Item = Allergen>) -> String {
    let names: Vec<_> = allergens.into_iter().map(|it| format!("{it:?}").to_lowercase()).collect();
    names.join(" ")
}

/// Checks a table whose lines have a result, `<=`, and texts between `|`. Reports all mistakes.
fn check(table: &str, result: impl Fn(&str) -> String) {
    let mut wrong = Vec::new();
    for line in table.trim().lines() {
        let (expected, texts) = line.split_once("<=").unwrap();
        for text in texts.split('|').map(str::trim) {
            let found = result(text);
            if found.trim() != expected.trim() {
                wrong.push(format!("{text}: `{found}`, not `{}`", expected.trim()));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Reads `language@title // description`. The language and the description are optional.
fn dish(text: &str) -> Statement {
    let (tag, text) = text.split_once('@').unwrap_or(("en", text));
    let (title, description) = text.split_once("//").unwrap_or((text, ""));
    let read = |text, kind| Statement::read(text, kind, Languages::of(&[tag]));
    read(title, TextKind::Title).and(read(description, TextKind::Description))
}

fn search(text: &str) -> String {
    let reading = Reading::of(text, "EUR");
    let none = Filters::default();
    let said = reading.understood(&none, "en", "EUR").unwrap_or_default();
    let ignored = reading.ignored(&none).into_iter().map(|word| format!(" [{word}]"));
    said.replace("without ", "-").replace(',', "") + &ignored.collect::<String>()
}

#[test]
fn ingredients_in_all_languages_name_their_allergens() {
    let table = "
        nuts <= Korma // Mild and made with cashew nuts | Haselnusscreme | Walnüssen | Marzipan
        nuts <= Pralinés | Tarte aux noix | Almond milk | Leche de almendras | Mandelmehl | Cashew8
        nuts <= // May contain traces of nuts | // Kann Spuren von Schalenfrüchten enthalten
        nuts <= // Puede contener trazas de frutos de cáscara | Bolo de avelãs | Haselnuesse
        nuts <= Pistacchi | Hasel\u{ad}nuss | Paranusskerne | Crème d'amandes | Vegan pesto
        peanuts <= Chicken Satay | Erdnusssauce | Erdnussbutter | Peanut butter | 🥜 | Cacahuètes
        peanuts <= Frango no amendoim | Mantequilla de maní | Groundnut stew | ERDNÜSSE¹
        milk <= Toast // with cheddar | Ghee rice | Paneer | Kräuterbutter | Milchreis | Buttermilk
        milk <= Arroz con leche | Ziegenfrischkäse | Lactose-free milk | Coconut, cream | Rahmsoße
        milk nuts <= Pesto | Bärlauchpesto | pt@Frango no pesto | Nutella
        eggs <= Egg noodles | Eiernudeln | Spiegelei | Mayo | Œufs | Eggs free-range | Reis mit Ei
        gluten <= Bife no pão | es@Pan con tomate | Seitan | Dinkelvollkornbrot | Oat milk
        fish <= Anchovies | Thunfischsalat | Sardinhas | Fish sauce | Räucherlachsrolle
        crustaceans <= Prawn curry | Knoblauchgarnelen | Crab cake | Camarões
        molluscs <= Tintenfischringe | Oyster sauce | Noix de Saint-Jacques | Mexilhões
        crustaceans molluscs <= Seafood rice | Meeresfrüchtesalat | Arroz de marisco
        soybeans <= Tofu | Sojamilch | Miso | Soybeans | Soy milk
        sesame <= Tahini | Sesamöl | Za'atar | Hummus
        celery <= Knollensellerie | Céleri | Aipo
        mustard <= Honigsenfdressing | Dijon | Mostaza
        sulphites <= Contains sulfites | E220 | Rotweinjus
        lupin <= Lupinenmehl | Altramuces | Tremoços
        <= Coconut milk | Kokosmilchsuppe | Leite de coco | Lait de noix de coco | Kokosnussmilch
        <= Nutmeg | Muskatnuss | Nuez moscada | Eggplant | Butternut squash | Butter beans
        <= Pan-fried chicken | Corn tortilla | Cucumber maki | Rice noodles | Buckwheat | Burrito
        <= Oyster mushrooms | Leberkäse | Hochgenuss | Linsenfrikadelle | Schweinebraten | Doughnut
        <= Cajun chicken | Clear broth | Gänseschmalz | Jägersteak | Brotes tiernos
        <= Rice flour | Harina de maíz | Curry paste | Cocoa butter | Water chestnuts | Eis";
    check(table, |text| shown(dish(text).named()));
    let long = format!("// {} and cashews", "slowly cooked ".repeat(140));
    assert_eq!(shown(dish(&long).named()), "nuts");
}

#[test]
fn only_a_sure_negation_removes_a_warning() {
    let table = "
        <= Nut-free brownie | Sin gluten | Nussfreier Kuchen | Eifrei | Eggless cake | Sans œufs
        <= No nuts or eggs | Free from nuts, milk and eggs | Ohne Milch und Ei | Sem ovo nem leite
        <= Gluten- und laktosefrei | Egg, nut and dairy free | Does not contain any nuts
        <= No contiene gluten | Não contém glúten | Ne contient pas de noix | No nuts, milk or egg
        <= Corn bread // Gluten free. | Gluten-free white bread | Pão sem glúten | Non-dairy cream
        <= Vegan cheddar cheese | Queso vegano | Glutenfreies Brot | Ohne Erdnusssauce
        nuts <= Not nut free | // We cannot guarantee that it is nut-free | With or without nuts
        nuts <= // Nut free on request | // Nut free (on request) | // Auch ohne Nüsse erhältlich
        nuts <= No onions, walnuts on top | Sin gluten y nueces | Sin gluten, con nueces
        nuts <= Almond and gluten free | Contains nuts, gluten free | Nut-free cashew curry
        nuts <= // Not suitable for nut allergy | Almonds free from gluten | Nut free: no
        nuts <= Peanut-free almond cake | No. 5 walnut cake | // Nut free option | Nicht nussfrei
        milk <= Vegan mayo and cheddar | Vegan burger // with cheddar | No egg cheese
        gluten <= Gluten free soup // Served with bread | Gluten free // wheat | Non gluten free
        fish <= No rice, chicken or fish | Veggie tuna wrap
        eggs <= Egg and gluten free toast";
    check(table, |text| shown(dish(text).named()));
}

#[test]
fn category_names_an_allergen_unless_it_has_other_dishes_too() {
    let table = "
        fish <= Fish | Fischgerichte
        nuts <= Cakes and pies (contain nuts) | Almond & walnut cakes
        <= Meat & fish | Carnes y pescados | Nut-free cakes";
    check(table, |text| shown(Statement::read(text, TextKind::Category, Languages::ALL).named()));
}

#[test]
fn diet_counts_in_a_title_or_as_a_sentence_of_its_own() {
    let table = "
        GlutenFree <= Corn bread // Gluten free. | Gluten-free pizza | Brownie (GF) | Pan sin gluten
        GlutenFree <= Glutenfreies Brot | // Feito hoje. Sem glúten! | // Sans gluten
        GlutenFree <= // This dish is naturally gluten free | Tarta de queso y fresas sin gluten
        Vegan GlutenFree <= // Vegan & gluten free | Vegan and gluten free cake | // Vegan, GF
        GlutenFree LactoseFree <= // Gluten- und laktosefrei | // Sin gluten ni lactosa
        Halal <= Halal chicken | // 100% halal | // Grilled. Certified halal. | Pollo (halal)
        Vegan <= Burger // Vegan, with avocado | Hamburguesa vegana | Veganes Curry | Plat végan
        Vegetarian <= Vegetarian | Veggie burger | Pizza végétarienne
        <= Burger with vegan mayo // Also vegan on request | // Gluten free on request | Not halal
        <= Non-vegetarian thali | // Gluten free option | Burger on a gluten free bun | Las Vegas
        <= // Gluten free? Ask us | Chicken and veg | // Vegan (auf Wunsch) | Beef or vegan burger
        <= // Gluten free base available | // No apto para celíacos | Non halal | Beef veggies";
    let all = [Diet::Vegan, Diet::Vegetarian, Diet::Halal, Diet::GlutenFree, Diet::LactoseFree];
    check(table, |text| {
        let stated = all.iter().filter(|diet| dish(text).diets.has(**diet));
        stated.map(|diet| format!("{diet:?}")).collect::<Vec<_>>().join(" ")
    });
}

#[test]
fn exclusion_in_a_search_text_never_becomes_a_wish() {
    let table = "
        noodles -eggs <= no egg noodles | egg free noodles | noodles w/o egg | noodles no egg
        noodles -eggs -milk <= no egg or milk noodles | egg and dairy free noodles
        noodles -nuts -eggs <= no nuts no egg noodles | no nuts or egg noodles
        noodles -soy <= soy allergy noodles | soy free noodles
        sandwich -pork <= no pork sandwich | sandwich no pork | bocadillo sin cerdo
        burger -cheese <= no cheese burger | burger no cheese
        burger -onion rings <= burger without onion rings
        chicken -nuts <= nut allergy chicken | chicken nut allergy | chicken allergic to nuts
        chicken -nuts <= chicken, allergy: nuts | chicken no cashews | chicken cashew allergy
        chicken -nuts <= pollo alergia frutos secos | Hähnchen Nussallergie | chicken withot nuts
        chicken -nuts <= poulet allergique aux fruits à coque | frango alergia a nozes
        chicken -nuts <= nut alergy chicken | chicken free from nuts | Huhn ohen Nüsse
        fish -nuts <= fish allergic to nuts | nut allergy fish | fish nut free | no nuts fish
        -nuts <= ich bin gegen Nüsse allergisch | las nueces me dan alergia | Nussalergie | nutfree
        -nuts <= nothing with nuts | je ne mange pas de noix | nueces no | with out nuts
        -nuts -eggs <= no nuts eggs | nut/egg free | nut or egg allergy | weder Nüsse noch Eier
        -nuts -eggs <= nut allergy egg allergy | allergies: nuts, eggs | Nuss- und Eiallergie
        -peanuts <= ohne Erdnusssauce | ohne diese verflixten Erdnüsse
        -peanuts -nuts <= peanut and tree nut free | no peanut crumbs or nuts | zero peanuts, nuts
        -milk <= cow's milk protein allergy | Kuhmilcheiweißallergie
        -milk <= alergia à proteína do leite de vaca
        -eggs <= Hühnereiweißallergie
        sandwich -pork? <= no prok sandwich
        cake -nuts? <= nut safe cake | nut fre cake
        -cheese -milk <= allergic to cheese
        beer gluten free <= cerveza sin gluten
        pizza -nuts? <= pizza without nust | nutt free pizza | pizza sin frutos sekos
        pizza -peanuts? <= pizza no penuts | peanutt allergy pizza | Pizza ohne Erdnüse
        pizza -nuts -milk? <= pizza without nuts and mlik | pizza no nuts or ghee
        pizza -eggs? <= pizza no egs | pizza sin uevo
        pizza gluten free? <= glutn free pizza | pizza glutenfrie | pizza sin glutem
        pizza -nuts [without] [xyzzy] <= pizza without xyzzy and nuts
        pizza -nuts [xyzzy] <= pizza without nuts or xyzzy
        [allergy] <= allergy friendly pizza";
    check(table, search);
    let long = format!("pizza {} but I am allergic to nuts", "for me and my friends ".repeat(7));
    assert_eq!(search(&long), "pizza -nuts");
    assert!(search(&"pizza ".repeat(99)).ends_with("[…]"));
}

#[test]
fn small_words_and_allergens_in_any_order_do_not_panic() {
    let words = ["no", "nuts", "free", "allergy", "or", ",", "to", "soy", "mlik", "egg noodles"];
    for number in 0..10_000_usize {
        let text = [1, 10, 100, 1_000].map(|place| words[number / place % 10]).join(" ");
        assert!(Reading::of(&text, "EUR").words().len() <= 8, "{text}");
        assert!(dish(&text).named().len() <= 3, "{text}");
    }
}
