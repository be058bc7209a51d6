//! Tests with text files of delivery platforms, tills and spreadsheet programs.

use super::{assert_noted, assert_problems, expected, of, shown};
use crate::{FileError, read};
use domain::money::Money;

#[test]
fn delivery_platform_file_with_repeated_dishes_and_html_entities_is_read() {
    let text = "restaurant_id,category,name,description,price\r\n\
        7,Picked for you,Crema de puerro,,9.4 USD\r\n\
        7,Creams &amp; Broths,Crema de puerro ,\"With croutons\nand oil\",9.4 USD\r\n\
        7,Drinks,Mix your own,,0.0 USD\r\n";
    let file = read(text.as_bytes(), &expected("USD", "en")).unwrap();
    assert_problems(&file, &[]);
    assert_eq!(
        shown(&file.dishes),
        ["Creams & Broths: Crema de puerro 940", "Drinks: Mix your own ?"]
    );
    assert_eq!(file.dishes[0].description.as_deref(), Some("With croutons\nand oil"));
    assert!(file.notes.iter().any(|note| note.text.contains("in the menu once")), "{file:?}");
    assert_noted(&file, "E4", "costs 0");
}

#[test]
fn prices_in_a_foreign_currency_are_ignored_unless_the_caller_names_that_currency() {
    let text = "category,name,price\nSoups,Soup,12.6 USD\nMains,Stew,$15\nMains,Pie,9.00\n";
    let here = expected("EUR", "en");
    let file = read(text.as_bytes(), &here).unwrap();
    assert_problems(&file, &[]);
    assert_eq!(shown(&file.dishes), ["Soups: Soup ?", "Mains: Stew ?", "Mains: Pie 900"]);
    assert_noted(&file, "C2", "2 prices are in USD, and this city counts in EUR");
    let said = crate::ReadOptions { file_currency: Some("USD".to_owned()), ..here };
    let file = read(text.as_bytes(), &said).unwrap();
    assert_eq!(shown(&file.dishes), ["Soups: Soup 1260", "Mains: Stew 1500", "Mains: Pie 900"]);
}

#[test]
fn point_of_sale_export_with_a_row_for_each_variation_of_a_dish_is_read() {
    let text = "\u{feff}Token,Item Name,Variation Name,SKU,Description,Categories,Price,Archived,\
        Option Name 1,Option Value 1,Modifier Set - Sauces\n\
        AAAA,Crema,Small,,Warm,\"CREAMS > TODAY, CREAMS\",4.90,N,Size,Small,Y\n\
        BBBB,Crema,Large,,,\"CREAMS > TODAY, CREAMS\",6.80,N,Size,Large,Y\n\
        CCCC,Long lunch,Regular,,,,Variable,N,,,N\n\
        DDDD,Pan,Regular,,,Food > Sides,1.00,Y,,,N\n";
    let file = of(text);
    assert_problems(&file, &[]);
    assert_eq!(
        shown(&file.dishes),
        ["CREAMS: Crema 490, Small 490, Large 680", "-: Long lunch ?", "Sides: Pan 100"]
    );
    assert_noted(&file, "G4", "Long lunch has no amount");
    let soup = &file.dishes[0];
    assert_eq!(soup.keys, ["AAAA", "BBBB"]);
    assert_eq!((soup.question.as_deref(), soup.hidden), (Some("Size"), None));
    assert_eq!(soup.groups, ["Sauces"]);
    let bread = &file.dishes[2];
    assert_eq!((bread.hidden, bread.groups.len()), (Some(true), 0));
    assert_eq!(bread.size.as_deref(), Some("Regular"));
}

#[test]
fn yes_and_no_are_read_in_the_language_of_the_spreadsheet_program() {
    for (yes, no) in [
        ("TRUE", "FALSE"),
        ("WAHR", "FALSCH"),
        ("VERDADERO", "FALSO"),
        ("VRAI", "FAUX"),
        ("PRAWDA", "FAŁSZ"),
        ("DOĞRU", "YANLIŞ"),
        ("Sí", "No"),
    ] {
        let file = of(&format!("Name;Archived;Price\nSoup;{yes};5,00\nTea;{no};2,00\nPie;;3,00\n"));
        assert_problems(&file, &[]);
        let hidden: Vec<Option<bool>> = file.dishes.iter().map(|dish| dish.hidden).collect();
        assert_eq!(hidden, [Some(true), None, None], "{yes} and {no}");
    }
    let file = of("Gericht;Verfügbar;Preis\nSuppe;FALSCH;5,00\nTee;WAHR;2,00\n");
    let hidden: Vec<Option<bool>> = file.dishes.iter().map(|dish| dish.hidden).collect();
    assert_eq!(hidden, [Some(true), Some(false)]);
}

#[test]
fn dish_with_several_rows_needs_name_and_category_only_in_its_first_row() {
    let text = "Item Name;Description;Category;Variation Name;Price\n\
        Pizza Margherita;Tomate;Pizzas;Klein;8,50\n;;;Groß;12,50\n;;;Familie;1.020,00\n\
        Cola;;Drinks;0,3 l;2,80\n;;;0,5 l;3,90\nBrot;;;;1,00\n";
    let file = of(text);
    assert_problems(&file, &[]);
    assert_eq!(
        shown(&file.dishes),
        [
            "Pizzas: Pizza Margherita 850, Klein 850, Groß 1250, Familie 102000",
            "Drinks: Cola 280, 0,3 l 280, 0,5 l 390",
            "-: Brot 100",
        ]
    );
}

#[test]
fn excel_file_with_titles_and_empty_rows_is_read() {
    let text = "Carta de Casa Luna;;;\r\n;;;\r\nCategoría;Plato;Descripción;Precio\r\n\
        Entrantes;Lacón;;11,40 €\r\n;Buñuelos;8 uds.;1.140,00\r\n;;;\r\n\
        Postres;;;\r\n;Flan;;4\r\n";
    let (bytes, _, _) = encoding_rs::WINDOWS_1252.encode(text);
    let file = read(&bytes, &expected("EUR", "es")).unwrap();
    assert_problems(&file, &[]);
    assert_eq!(
        shown(&file.dishes),
        ["Entrantes: Lacón 1140", "Entrantes: Buñuelos 114000", "Postres: Flan 400"]
    );
    assert_eq!(file.dishes[1].description.as_deref(), Some("8 uds."));
    assert!(file.read_as.contains("semicolons"), "{}", file.read_as);
}

#[test]
fn category_can_be_in_a_row_of_its_own() {
    let text = "Speisekarte\nGericht\tPreis\nVORSPEISEN\nSuppe\t5,00\nSalat\t6,00\n\
        HAUPTGERICHTE\nGericht\tPreis\nSchnitzel\t14,90\nAlle Preise inkl. MwSt.\n";
    let file = of(text);
    assert_problems(&file, &[]);
    let dishes =
        ["VORSPEISEN: Suppe 500", "VORSPEISEN: Salat 600", "HAUPTGERICHTE: Schnitzel 1490"];
    assert_eq!(shown(&file.dishes), dishes);
    assert!(file.notes.iter().any(|note| note.text.contains("it is a remark")), "{file:?}");
    assert_noted(&file, "", "taken for titles: VORSPEISEN, HAUPTGERICHTE");
}

#[test]
fn dish_without_a_price_is_not_mistaken_for_a_category_title() {
    // A table that begins without a title has no titles.
    let file = of("Gericht;Preis\nSuppe;5,00\nSalat;\nBrot;1,00\n");
    assert_problems(&file, &[("B3", "the price is missing")]);
    assert_eq!(shown(&file.dishes), ["-: Suppe 500", "-: Brot 100"]);
    let file = of("Gericht;Preis\nSALATE\nSalat;5,00\nTagesfisch;\n");
    assert_problems(&file, &[("A4", "there is no price")]);
    let file = of("Preis;Gericht\n5,00;Suppe\n7,00;\n6,00;Salat\n");
    assert_problems(&file, &[("B3", "the name is missing")]);
}

#[test]
fn each_part_of_a_menu_can_have_its_own_headings() {
    let file = of("Suppen\nGericht;Preis\nTomate;5,00\nSalate\nGericht;Preis\nTomate;6,00\n");
    assert_problems(&file, &[]);
    assert_eq!(shown(&file.dishes), ["Suppen: Tomate 500", "Salate: Tomate 600"]);
}

#[test]
fn dishes_with_the_same_name_in_different_categories_stay_separate() {
    let text = "Category,Name,Size,Price\nKorma,Chicken,,9.95\nMadras,Chicken,,9.95\n\
        Korma,Lamb,Small,8.00\nMadras,Lamb,Large,12.00\nMost popular,Chicken,,9.95\n";
    let file = of(text);
    assert_problems(&file, &[]);
    let dishes =
        ["Korma: Chicken 995", "Madras: Chicken 995", "Korma: Lamb 800", "Madras: Lamb 1200"];
    assert_eq!(shown(&file.dishes), dishes);
}

#[test]
fn sizes_of_a_dish_can_be_in_rows_that_do_not_follow_each_other() {
    let text = "Name,Size,Price\nMargherita,Small,8.00\nFunghi,Small,9.00\nMargherita,Large,11.00\n\
        Funghi,Large,12.00\nFunghi,Family,Variable\n";
    let file = of(text);
    assert_problems(&file, &[]);
    let dishes =
        ["-: Margherita 800, Small 800, Large 1100", "-: Funghi 900, Small 900, Large 1200"];
    assert_eq!(shown(&file.dishes), dishes);
    assert_noted(&file, "C6", "Funghi has no price as Family");
}

#[test]
fn price_split_into_two_cells_by_its_decimal_comma_is_reported() {
    let file = of("Name,Price,Notes\nStew,12,50,hot\nPie,9,50,\nTea,2,,\n");
    assert_problems(&file, &[("B2", "needs quotation marks"), ("B3", "needs quotation marks")]);
    assert_eq!(shown(&file.dishes), ["-: Tea 200"]);
    // If no row is too long, a split price can only be found by comparing all rows.
    let file = of("Name,Price,Notes\nStew,12,50\nPie,9,00\n");
    assert_problems(&file, &[("B2", "can go on with the 50"), ("B3", "can go on with the 00")]);
    for others in ["Name,Price,VAT\nStew,12,10\n", "Name;Price;Stock\nStew;12;10\n"] {
        assert_eq!(shown(&of(others).dishes), ["-: Stew 1200"], "{others}");
    }
    let file = of("Name,Price,Stock\nStew,12,10\nPie,9.50,20\n");
    assert_eq!(shown(&file.dishes), ["-: Stew 1200", "-: Pie 950"], "a price shows its decimals");
}

#[test]
fn text_in_an_ignored_column_is_not_read_as_a_dish() {
    let file = of("Name;Price;Remarks\nSoup;5,00;checked\n;;checked\n");
    assert_problems(&file, &[]);
    assert_eq!(shown(&file.dishes), ["-: Soup 500"]);
}

#[test]
fn every_mistake_is_reported_with_its_cell() {
    let long = "a".repeat(201);
    let text = format!(
        "Name,Category,Price,Notes\nSoup,Starters,12. May,\n,Starters,5.00,\nBread,Starters,,\n\
         Tea\u{0},Drinks,2.00,\n{long},Drinks,2.00,\nWater,Drinks,1.00,,50\nJuice,Drinks,3.00,\n\
         Juice,Drinks,4.00,\nMilk,Drinks,2.00,\n"
    );
    let file = of(&text.replace('\u{0}', "\u{1b}"));
    assert_problems(
        &file,
        &[
            ("C2", "made a date"),
            ("A3", "the name is missing"),
            ("C4", "the price is missing"),
            ("A5", "U+001B"),
            ("A6", "more than 200 letters"),
            ("E7", "needs quotation marks"),
            ("A9", "has another price there"),
        ],
    );
    assert_eq!(shown(&file.dishes), ["Drinks: Milk 200"], "nobody knows what the juice costs");
}

#[test]
fn file_with_headings_only_is_reported() {
    assert_problems(&of("Name,Price\n,,\n"), &[("", "there is no dish below")]);
}

#[test]
fn formulas_and_html_in_a_text_file_are_read_as_text() {
    let file = of("Name;Beschreibung;Preis\n=1+1;@home;1,00\n-Tofu;+1;2,00\n<b>Tee</b>;'x';3,00\n");
    let names: Vec<&str> = file.dishes.iter().map(|dish| dish.name.as_str()).collect();
    assert_eq!(names, ["=1+1", "-Tofu", "Tee"]);
    assert_eq!(file.dishes[2].description.as_deref(), Some("'x'"));
}

#[test]
fn price_that_a_program_converted_to_a_date_is_reported() {
    let file = of("Name,Price\nA,5.50\nB,7.00\nC,46154\nD,6.00\n");
    assert_problems(&file, &[("B4", "writes a date")]);
    // In a currency with large amounts, the number is a price.
    let text = "Name,Price\nA,45000\nB,52000\nC,38000\n";
    let file = read(text.as_bytes(), &expected("VND", "vi")).unwrap();
    assert_problems(&file, &[]);
    assert_eq!(file.dishes[0].price, Some(Money(45_000)));
}

#[test]
fn id_that_several_dishes_share_is_removed() {
    let file = of("id,name,price\n7,Soup,5.00\n7,Bread,1.00\n9,Tea,2.00\n");
    let keys: Vec<&[String]> = file.dishes.iter().map(|dish| dish.keys.as_slice()).collect();
    assert_eq!(keys, [&[][..], &[][..], &["9".to_owned()][..]]);
}

#[test]
fn row_with_an_open_quotation_mark_is_reported() {
    let file = of("Name,Price\nSoup,5.00\n\"Bread,1.00\nTea,2.00\n");
    assert_problems(&file, &[("3", "quotation mark")]);
    assert_eq!(shown(&file.dishes), ["-: Soup 500"]);
    assert_problems(&of("\"Our menu\nName,Price\nSoup,5.00\n"), &[("1", "quotation mark")]);
    let many = "Name,Price\n".to_owned() + &"Soup,5.00\n".repeat(20_001);
    let refused = read(many.as_bytes(), &expected("EUR", "en")).unwrap_err();
    assert!(matches!(refused, FileError::TooLarge { .. }));
}

#[test]
fn point_of_sale_export_with_prices_per_shop_and_two_option_columns_is_read() {
    let file = of("Handle,Name,Category,Option 1 name,Option 1 value,Option 2 name,\
        Option 2 value,Cost,Available for sale [Port],Price [Port]\n\
        pizza,Pizza,Mains,Size,Small,Crust,Thin,2.00,Y,8.50\n\
        pizza,,,,Small,,Thick,2.00,Y,9.50\n\
        cola,Cola,Drinks,,,,,0.40,N,2.50\n");
    assert_problems(&file, &[]);
    assert_eq!(
        shown(&file.dishes),
        ["Mains: Pizza 850, Small, Thin 850, Small, Thick 950", "Drinks: Cola 250"]
    );
    assert_eq!(file.dishes[1].hidden, Some(true));
}

#[test]
fn each_size_can_have_a_column_of_prices() {
    for (headings, small, large) in [
        ("Preis klein;Preis groß", "klein", "groß"),
        ("Tapa;Ración", "Tapa", "Ración"),
        ("Prezzo (26 cm);Prezzo (32 cm)", "26 cm", "32 cm"),
        ("0,3 l €;0,5 l €", "0,3 l", "0,5 l"),
    ] {
        let file = of(&format!("Name;{headings}\nA;5,00;7,50\nB;-;9\nC;4;12. Mai\nD;;\n"));
        assert_problems(&file, &[("C4", "date"), ("B5", "missing")]);
        assert_eq!(
            shown(&file.dishes),
            [format!("-: A 500, {small} 500, {large} 750"), "-: B 900".to_owned()]
        );
    }
    let one_price = of("Name;Price;Small;Large\nA;5,00;x;x\n");
    assert_eq!(shown(&one_price.dishes), ["-: A 500"]);
}
