//! Tests of what is guessed: columns, languages, codes and alcohol.

use super::{expected, of, shown};
use crate::{Corrections, allergen_names, category_key, names_alcohol};
use crate::{read, read_corrected, suspect_alcohol};

#[test]
fn columns_are_guessed_from_words_and_cells() {
    let cases = [
        ("S.No,Food,Qty,Amount (Rs)\n1,Idli,20,40\n2,Dosa,15,70", "ignore name ignore price"),
        ("restaurant_name,foodname,cost,sellPrice\nUno,Pie,2,6", "ignore name ignore price"),
        ("Item,Description,Rate\n1,Leek pie,6\n2,Stew,7", "ignore name price"),
        ("Prices,2031\nFood,Rate\nPie,9\nBun,4", "name price"),
        ("Vörur,Verð\nSúpa,9\nBrauð,4", "name price"),
        ("Item,Name,Price\nA1,Leek pie,6\nA2,Stew,7", "ignore name price"),
        ("Soup;4,50\nBread, white;1,20", "name price"),
        ("7,Pies,Leek,4.5,120\n9,Pies,Ham,4.1,150", "ignore category name ignore price"),
        (
            "Pie,Leeks and cream under a crust,6,a.jpg\nTea,Black or green,2,b.jpg",
            "name description price ignore",
        ),
        ("Pie,6.00,gluten milk\nTea,2.00,none", "name price allergens"),
        ("Pizza,10\",14\"\nFunghi,8,12\nTonno,9,13", "name size_price size_price"),
        ("name,price_small,price_large\nTea,2,3", "name size_price size_price"),
        ("Tea,Small,2.20\nTea,Large,3.20\nMocha,Small,3.00\nMocha,Large,4.00", "name size price"),
        ("name,price_cents,stock\nTea,250,30", "name cents ignore"),
        (
            "dish,price,kind,course\nDal,5,Veg,Main\nKorma,7,Non-Veg,Main",
            "name price diets category",
        ),
        (
            "dish,price,isAvailable,Item allergens\nDal,5,true,milk",
            "name price available allergens",
        ),
        (
            "dish,price,Protein,Spice level\nA pie,5,fish,Hot\nB pie,5,egg,Hot",
            "name price ignore ignore",
        ),
        (
            "Name,English,Desc (pt-BR),Price\nSopa,Soup,Quente,5",
            "name:es name:en description:pt-BR price",
        ),
        (
            "Gericht,Zutaten,Kurzbeschreibung,Preis\nSuppe,Lauch,Heiß,5",
            "name ignore description price",
        ),
        ("Group,English,Deutsch,Price\nPies,Leek,Lauch,5", "category name:en name:de price"),
        (
            "Food,EN,Details,EN,Price\nSopa,Soup,Rica,Tasty,5",
            "name:es name:en description:es description:en price",
        ),
        (
            "Hoja,-en,Plato,-en,Precio\nCena,Dinner,Sopa,Soup,5",
            "ignore ignore name:es name:en price",
        ),
        ("Inn,,555 010 00 00,\nСтрави,,Вага,Гривні\n1,Юшка,350,85", "ignore name ignore price"),
        ("Jídlo,g,Kolik\nGuláš,150,189\nŘízek,200,215", "name ignore price"),
        (
            "4,Dumplings,饺子,,5.10\n5,Tofu,豆腐,4.00,\n6,Eel,,6.00,9.00",
            "ignore name:es name:zh size_price size_price",
        ),
        ("Leek pie,Tarta,6\nLentil soup,Sopa,5\nBread roll,Pan,1", "name ignore price"),
        (
            "Name,Price,Kind,,Category\nPie,6,Hot,,Hot\nTart,4,Cold,,Cold\nBun,2,Hot",
            "name price category ignore",
        ),
        ("Name,Price,,Allergens\nPie,6,,milk\nTea,2,,", "name price allergens"),
        ("Plato,Precio compra,Precio carta\nSopa,2.00,5.00", "name ignore price"),
        ("Item No,Item,Item ES,Price\nNo one,Σούπα,Sopa,5", "ignore name:el name:es price"),
    ];
    let wrong = cases.into_iter().filter_map(|(text, expected)| {
        let file = of(text);
        let read = file.columns.iter().map(|it| {
            it.language.iter().fold(it.meaning.clone(), |meaning, tag| format!("{meaning}:{tag}"))
        });
        let read = read.collect::<Vec<_>>().join(" ");
        (read != expected || !file.problems.is_empty()).then_some((text, read, file.problems))
    });
    assert_eq!(wrong.collect::<Vec<_>>(), []);
}

#[test]
fn guess_neither_invents_a_price_nor_hides_a_row() {
    for (text, problem) in [
        ("Item,Calories\nPie,300", "no column is read as the price"),
        ("Item,Cost price\nPie,3.00", "no column is read as the price"),
        ("Pie,n/a\nTea,2.00\nBun,1.00", "is no price"),
        ("Pie,12,50\nTea,2,00", "can go on"),
    ] {
        let problems = of(text).problems;
        assert!(problems.iter().any(|it| it.text.contains(problem)), "{text}: {problems:?}");
    }
    for (text, warning) in [
        ("Pie,soon\nTea,2.00\nBun,1.00", "taken for the headings"),
        ("Name,Price\nPie,650\nTea,250", "may be cents"),
        ("Name,Price\nPie,6.50\nTea,2.50\nStew,1250", "Stew is far from the others"),
        ("Name,Price\nPie,120\nTea,65\nSet,0.80", "Set is far from the others"),
    ] {
        let warnings = of(text).warnings;
        assert!(warnings.iter().any(|it| it.text.contains(warning)), "{text}: {warnings:?}");
    }
    assert_eq!(shown(&of("Name,Small,Large\nTea,0,3").dishes), ["-: Tea 300"]);
}

#[test]
fn category_without_name_and_price_is_a_title() {
    let file = of(
        "Category,Name,Price,Description,Note\nPies,Leek,6,,\nBuns,,,Baked daily,ask\n,Plain,2,,",
    );
    assert_eq!(shown(&file.dishes), ["Pies: Leek 600", "Buns: Plain 200"]);
    assert_eq!(file.problems, []);
    // These allergens may belong to the dish above.
    assert_eq!(of("Category,Name,Price,Allergens\nPies,Leek,6,milk\nPies,,,eggs").dishes, []);
}

#[test]
fn prices_of_sizes_need_at_most_one_correction() {
    for (headings, correction, sizes) in [
        ("Price_1kg,Price_2kg,Price_3kg", "", "1kg 400, 2kg 600, 3kg 900"),
        ("Preis 26cm,Preis30cm,Preis-40cm", "", "26cm 400, 30cm 600, 40cm 900"),
        ("Small (8 in),Price(Large),X-Large", "", "Small 8 in 400, Large 600, X-Large 900"),
        ("Price 1,Price 2,Price 3", "B=size_price", "Price 1 400, Price 2 600, Price 3 900"),
        ("Price 1,Price 2,Price 3", "D=size_price", "Price 1 400, Price 2 600, Price 3 900"),
        ("Price solo,Price duo,Old price", "B=size_price", "Price solo 400, Price duo 600"),
        ("Price,Medium,Large", "C=size_price", "Price 400, Medium 600, Large 900"),
    ] {
        let mut given = Corrections::default();
        given.set_columns(correction).unwrap();
        let text = format!("Name,{headings}\nPie,4,6,9");
        let file = read_corrected(text.as_bytes(), &expected("EUR", "en"), &given).unwrap();
        assert_eq!(shown(&file.dishes), [format!("-: Pie 400, {sizes}")], "{headings}");
    }
}

#[test]
fn allergen_codes_are_read_only_as_the_owner_explains_them() {
    for (cell, codes, allergens) in [
        ("A C", "a=gluten,C=eggs", Some("gluten, eggs")),
        ("milk (1.3)", "1=gluten+nuts,3=nothing", Some("gluten, milk, nuts")),
        ("2", "2=nothing", Some("")),
        ("A, C", "A=gluten", None),
        ("1-3", "1=gluten,3=eggs", None),
        ("G", "G=gluten_free", None),
    ] {
        let mut given = Corrections::default();
        given.set_codes(codes).unwrap();
        let text = format!("Name;Price;Allergens\nPie;5;{cell}");
        let file = read_corrected(text.as_bytes(), &expected("EUR", "en"), &given).unwrap();
        let read = file.dishes.first().map(|dish| &dish.contents);
        assert_eq!(read.map(|it| allergen_names(&it.allergens)).as_deref(), allergens, "{cell}");
        assert!(read.is_none_or(|it| it.is_stated() != it.allergens.is_empty()), "{cell}");
    }
}

#[test]
fn categories_that_differ_in_more_than_spelling_stay_apart() {
    for (one, other) in [("Entrées:", "ENTREE"), ("Fish & chips", "*Fish and Chips*")] {
        assert_eq!(category_key(one), category_key(other));
    }
    for (one, other) in [("Bò", "Bơ"), ("1.5 l", "15 l"), ("🍕", "🍔"), ("Veg", "Non-veg")] {
        assert_ne!(category_key(one), category_key(other));
    }
}

#[test]
fn alcoholic_drinks_are_told_from_food_and_soft_drinks() {
    let drinks = "Whisky 4 cl; Rotwein 0,2 l; A glass of wine; Old Tom (5,2 % vol); Burger + beer; \
        Gin with tonic; Tea with rum; 生ビール; Vin rouge; Sauternes|Dessert wines; Beer|Sides; \
        Margarita|Drinks; Sunset|Drinks|Vodka and orange; Mule|Cocktails|Also without alcohol; \
        Lager|Beer & soft drinks; Rum & ginger beer; Reserva|Vinos tintos; Pils 0,5 l|Snacks; \
        Oude|Sterke drank; Del Capo|Amari; Božkov|Lihoviny; Karhu|Oluet; Wyborowa|Wódki; \
        Linie|Brennevin; Porfidio|Bebidas espirituosas; Eau de vie|Digestifs";
    let others = "Coq au vin; Penne alla vodka; Beer-battered cod; Steak||With red wine sauce; \
        Rotweinsoße; Wildschwein; Prawn cocktail; Rum baba; Ginger beer|Drinks; Sake|Sushi; \
        Margarita|Pizzas; Heineken 0.0|Beer; Pils alkoholfrei|Bier; Virgin mojito|Cocktails; \
        Mojito|Non-alcoholic drinks; Sprite|Beer & soft drinks; Juice 100%|Drinks; Nuts|Beer snacks; \
        Lager|Beer|0.3% ABV; Cerveza sin alcohol; Beer without alcohol; Mussels in white wine; \
        Vodka sauce; Rom|Pizza; Bitter lemon|Drinks; Cioccolato amaro; Kip met bier; \
        Birell|Pivo bez alkoholu; Cassis|Niet-alcoholische dranken; Bitterballen|Borrelhapjes";
    for (cases, expected) in [(drinks, true), (others, false)] {
        let wrong = cases.split("; ").filter(|case| {
            let part = |at| case.split('|').nth(at).unwrap_or_default();
            names_alcohol(part(0), part(1), part(2)) != expected
        });
        assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
    }
}

#[test]
fn unknown_dishes_are_suspected_of_alcohol_only_among_drinks() {
    // A star marks the suspects.
    for menu in [
        "Kleine Sünden|*Opas Bester 2 cl; Essen|Maultaschen",
        "Hauptgerichte|Labskaus; Absacker|*Küstennebel; Bier|*Astra; Alkoholfrei|Wostok",
        "Van de tap|*Hertog Jan; Van de tap|Coca Cola 0.2 l; Van de tap|Bavaria 0.0",
        "Drinks|Sprite; Drinks|*Lager; Drinks|*Old Hooky; Drinks|Ginger beer; Drinks|Mango lassi",
        "Snacks & drinks|Fries; Snacks & drinks|*Old Hooky; Salad bar|Waldorf; Wine|*Sula",
        "Cold ones|Cola; Cold ones|*Old Hooky; Wine|*Sula",
        "Drinks|Cola; Drinks|Thums Up; Tiffin|Idli",
        "Cans|Coke; Cans|*Jim & Coke; Cans|*Spiked apple juice; Cans|*Hard lemonade",
        "Aperitivi|*Americano; Aperitivi|*Negroni; Caffetteria|Americano; Caffetteria|Caffè",
        "Bevande analcoliche e birre|*Ichnusa; Bevande analcoliche e birre|Fanta; Vini|*Sula",
        "Signatures|*Negroni; Signatures|*Mojito; Signatures|*Navy Strength & Soda",
        "Tiffin|Idli; Mains|Thali; Wine|*Sula; Hot drinks|Kadak",
        "Specials|Beef rendang; Specials|Gado gado; Beer|*Bintang",
        "|Idli; |Fried rice; |Dosa; |*Lager; |*Old Monk; |Cola",
        "Sweets|Dark chocolate 55%; Coffee|Ristretto 2 cl; Haus|*Alte Marille 40 %",
    ] {
        let rows = menu.split("; ").map(|row| format!("\n{}|5", row.replace('*', "")));
        let file =
            of(&format!("Category;Name;Price{}", rows.collect::<String>()).replace('|', ";"));
        let expected: Vec<_> = menu.split("; ").map(|row| row.contains('*')).collect();
        assert_eq!(suspect_alcohol(&file.dishes, &vec![None; expected.len()]), expected, "{menu}");
    }
}

#[test]
fn list_of_choices_beside_a_table_hides_no_dish() {
    for text in [
        "Name,Price,Availability,,Available\nTea,2,Available,,Sold out\nPie,6,Sold out,,",
        "Available,,Availability,Price,Name\nSold out,,Available,2,Tea\n,,Sold out,6,Pie",
        "Name,Price,Status,Available\nTea,2,Available,Sold out\nPie,6,Sold out,",
        "Name,Price,Available,,Status\nTea,2,yes,,Sold out\nPie,6,no,,Active",
    ] {
        let hidden: Vec<_> = of(text).dishes.iter().map(|dish| dish.hidden).collect();
        assert_eq!(hidden, [Some(false), Some(true)], "{text}");
    }
}

#[test]
fn currency_holds_for_every_amount_of_its_cell_or_column() {
    for (city, heading, cell, prices) in [
        ("EUR", "Price", "Rs. 80/90", "?"),
        ("EUR", "Price", "8/9 USD", "?"),
        ("INR", "Price", "Rs. 80/90", "8000, Cup 8000, Pot 9000"),
        ("EUR", "Price (INR)", "80", "?"),
        ("EUR", "Гривні", "85", "?"),
        ("CZK", "Euro", "12", "?"),
        ("EUR", "Dollars", "12", "?"),
        ("NOK", "Kroner", "12", "1200"),
        ("EUR", "Price in $", "8 €", "800"),
        ("USD", "Price ($)", "75¢", "75"),
        ("USD", "Price", ".99¢", "99"),
        ("USD", "Price", "75/95¢", "75, Cup 75, Pot 95"),
        ("EUR", "Price", "75¢", "?"),
        ("EUR", "Price", "50 ct", "50"),
        ("GBP", "Price", "80p", "80"),
    ] {
        let text = format!("Name,{heading}\nTea (Cup/Pot),{cell}");
        let file = read(text.as_bytes(), &expected(city, "en")).unwrap();
        assert_eq!(shown(&file.dishes), [format!("-: Tea (Cup/Pot) {prices}")], "{text}");
    }
}

#[test]
fn sizes_without_headings_get_their_names_by_one_correction() {
    let given = Corrections { sizes: Some("Half/Whole".to_owned()), ..Corrections::default() };
    let file = read_corrected(b"Tofu,,4.00\nDuck,8.00,14.00", &expected("EUR", "en"), &given);
    assert_eq!(shown(&file.unwrap().dishes), ["-: Tofu 400", "-: Duck 800, Half 800, Whole 1400"]);
}
