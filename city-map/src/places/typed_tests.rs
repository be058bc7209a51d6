//! Tables of typed addresses with their results.

use super::{AddressNotation, Places};
use crate::gazetteer::CollectedPlaces;
use crate::tags::{Address, ElementNames, SearchableKind};
use domain::position::Position;
use proptest::prelude::*;
use std::sync::LazyLock;

const CENTRE: Position = Position { lat_e7: 410_000_000, lng_e7: 0 };
const STREETS: &str = "Rua de Santa Catarina|Rua do Bonjardim|Rua 31 de Janeiro|Rua do Bonfim|\
    Avenida de la Paz|Calle Martínez Campos|Calle Dos de Mayo|Calle 26|Gran Vía|Lindenstraße|\
    Bergauer Straße|Mühlenweg|Bahnhofstr.|Karl-Marx-Allee|Straße des 17. Juni|5th Avenue|\
    High Street|St John's Road|North Main Street|Avenue B|Rue du 8 Mai 1945|Rue de l'Église|\
    Rue du Faubourg Saint-Antoine|Rue Haute - Hoogstraat|Piazza Garibaldi|Ερμού";

fn town(number_first: bool) -> Places {
    let mut found = CollectedPlaces::default();
    // Older map files separate other names by spaces.
    let others = "Ermou Hermes Street".to_owned();
    let name = ElementNames { text: "Ερμού".to_owned(), others };
    found.name(SearchableKind::Street, name, &[CENTRE], CENTRE);
    let mut add = |street: &str, number: &str, area: &str, lng_e7| {
        let [street, number, area] = [street, number, area].map(str::to_owned);
        found.house(Address { street, number, area }, Position { lng_e7, ..CENTRE });
    };
    for street in STREETS.split('|') {
        add(street, "1;2;3;4;5;12;12A;12 bis;14;17;20-24;31;40;51B;162;1578", "Porto", 0);
    }
    add("Some Avenue", "1;2;226;226 1/2;228½;230", "", 0);
    add("Rua do Sol", "1", "", 0);
    add("Rua Sol", "2", "", 0);
    add("Rua do Solar", "3", "", 0);
    add("Kirchplatz", "1", "85221 Dachau", 0);
    add("Kirchplatz", "1-3", "80331 München", 900_000);
    Places::new(found.finish(), AddressNotation { normalise: search::normalise, number_first })
}

/// Checks lines of `typed => all | results`.
fn check(number_first: bool, table: &str) {
    let (places, mut wrong) = (town(number_first), Vec::new());
    for line in table.trim().lines() {
        let (typed, expected) = line.split_once("=>").unwrap();
        let found: Vec<_> = places.find(typed, CENTRE, 6).into_iter().map(|it| it.label).collect();
        if found.join(" | ") != expected.trim() {
            wrong.push(format!("{}, not {found:?}", line.trim()));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn number_beside_the_street_is_the_house() {
    let table = "
        Rua de Santa Catarina 40 B 3 => Rua de Santa Catarina 40
        Rua de Santa Catarina 40-2º => Rua de Santa Catarina 40
        Rua de Santa Catarina, 1.578 - apto 12 => Rua de Santa Catarina 1578
        R. Santa Catarina, Bloco 2, nº 40 => Rua de Santa Catarina 40 | Rua de Santa Catarina
        Rua de Santa Catarina, Porto, 40 => Rua de Santa Catarina 40 | Rua de Santa Catarina
        Rua de Santa Catarina 22 => Rua de Santa Catarina 20-24
        Rua de Santa Catarina 20/24 => Rua de Santa Catarina 20-24
        2º Esq, Rua de 31 de Janeiro 31 => Rua 31 de Janeiro 31
        Ana Ruiz, Avenida de la Paz 5 planta baja, España => Avenida de la Paz 5
        Rua do Bonfim 40 andar de cima => Rua do Bonfim 40
        João, Bonfim 12 => Rua do Bonfim 12
        Calle 26 # 12a => Calle 26 12A
        Lindenstraße 40/3/12 => Lindenstraße 40
        Lindenstraße 5 links => Lindenstraße 5
        D-10623 Berlin, Str. des 17. Juni 17 => Straße des 17. Juni 17
        Kirchplatz 1, Muenchen => Kirchplatz 1-3";
    check(false, table);
    let table = "
        Unit 3/40 High St => 40 High Street
        2nd floor 40 High St => 40 High Street
        SW1A 1AA 40 High Street => 40 High Street
        40 High Street, 3 => 40 High Street
        5 Fifth Ave #3, New York, NY 10001-1578 => 5 5th Avenue
        12bis, rue du 8 mai 1945, 3e étage, 75010 Paris => 12 bis Rue du 8 Mai 1945
        12 Ave B => 12 Avenue B";
    check(true, table);
}

#[test]
fn fraction_belongs_to_the_house_number() {
    let table = "
        226 1/2 Some Ave => 226 1/2 Some Avenue | 226 Some Avenue
        226½ Some Ave, Apt 2 => 226 1/2 Some Avenue | 226 Some Avenue
        226-1/2 Some Ave => 226 1/2 Some Avenue | 226 Some Avenue
        228 1/2 Some Ave => 228½ Some Avenue
        230 1/2 Some Ave => 230 Some Avenue
        226 Some Ave => 226 Some Avenue
        300 1/2 Some Ave => Some Avenue";
    check(true, table);
    check(false, "Some Avenue 226 1/2 => Some Avenue 226 1/2 | Some Avenue 226");
}

#[test]
fn floor_or_postcode_does_not_replace_a_missing_house() {
    let places = town(false);
    let rests = "77, 3|77 3|77/3|77-3|77, 2 Dto|, 2 Dto|2º|, 3.º andar|2. OG|, 3e étage|Apt 4|\
        , 4050-162 Porto|4050 162|s/n, 3|77 nº 3|, piso 2|21|1200, 3|, flat no 3|99999999999 3";
    for rest in rests.split('|') {
        let found = places.find(&format!("Avenida de la Paz {rest}"), CENTRE, 6);
        let labels: Vec<_> = found.iter().map(|it| &it.label).collect();
        assert_eq!(labels, ["Avenida de la Paz"], "{rest}");
    }
    let table = "
        Flat 3, 77 High Street => High Street
        Flat 3, High Street => High Street
        #4-7 High Street => High Street
        3/77 High Street => High Street
        77 High Street #3 => High Street
        High Street, N1 2AB => High Street";
    check(true, table);
}

#[test]
fn house_of_another_street_does_not_come_first() {
    let table = "
        Rua do Sol 3 => Rua do Sol | Rua do Solar 3 | Rua Sol
        Rua do Sol 2 => Rua Sol 2 | Rua do Sol | Rua do Solar
        Rua Inventada 12, Bonfim =>
        Rua Inventada 31 =>
        Rua Nova do Bonfim 12 =>
        Rua do Bonfim Velho 12 => Rua do Bonfim";
    check(false, table);
}

#[test]
fn two_possible_houses_are_both_offered() {
    let table = "
        Lindenstraße 12 A => Lindenstraße 12A | Lindenstraße 12
        Lindenstraße 12-14 => Lindenstraße 12 | Lindenstraße 14
        Lindenstraße 3/40 => Lindenstraße 3 | Lindenstraße 40
        3 Lindenstraße 40 => Lindenstraße 40 | Lindenstraße 3
        Lindenstraße 40c => Lindenstraße | Lindenstraße 40
        Lindenstraße 51 => Lindenstraße | Lindenstraße 51B
        Kirchplatz 1 => Kirchplatz 1 | Kirchplatz 1-3";
    check(false, table);
    check(true, "3/40 High Street => 40 High Street | 3 High Street");
}

#[test]
fn name_is_found_in_other_spellings() {
    let table = "
        R. Stª Catarina 5 => Rua de Santa Catarina 5
        Rua do Bom Jardim 5 => Rua do Bonjardim 5
        C/Mtez. Campos 5 => Calle Martínez Campos 5
        calle 2 de mayo 5 => Calle Dos de Mayo 5
        C/ Gran Via 5 => Gran Vía 5
        Linden-Str.5 => Lindenstraße 5
        Bergauerstr 5 => Bergauer Straße 5
        Bahnhofstraße 5 => Bahnhofstr. 5
        Muehlenweg 5 => Mühlenweg 5
        Karlmarxallee 5 => Karl-Marx-Allee 5
        5 Saint Johns Rd => St John's Road 5
        5 N Main St => North Main Street 5
        5 r. du fbg St Antoine => Rue du Faubourg Saint-Antoine 5
        5 rue de leglise => Rue de l'Église 5
        Hoogstraat 5 bus 3 => Rue Haute - Hoogstraat 5
        P.zza Garibaldi, 5 int. 3 => Piazza Garibaldi 5
        Hermes St 5 => Ερμού 5";
    check(false, table);
}

#[test]
fn result_stays_first_while_the_rest_is_typed() {
    let places = town(false);
    for (begun, rest, expected) in [
        ("Rua de Sa", "nta Catarina, nº 40", "Rua de Santa Catarina"),
        ("Rua do Bonfim 40", ", 2º Esq, 4050-162 Porto, Portugal", "Rua do Bonfim 40"),
        ("Straße des", " 17. Juni 5", "Straße des 17. Juni"),
        ("40 Hi", "gh Street, Flat 3, London", "High Street 40"),
    ] {
        let mut typed = begun.to_owned();
        for letter in rest.chars() {
            typed.push(letter);
            let found = places.find(&typed, CENTRE, 1);
            assert!(found.iter().any(|it| it.label.starts_with(expected)), "{typed}: {found:?}");
        }
    }
}

proptest! {
    #[test]
    fn any_text_after_a_missing_house_finds_no_house(
        rest in "([0-9]{1,3}|[ ,./#º-]|apt|piso|nº|esq|bis|é|東){0,150}",
    ) {
        static TOWN: LazyLock<Places> = LazyLock::new(|| town(false));
        let found = TOWN.find(&format!("Lindenstraße 77, {rest}"), CENTRE, 1);
        prop_assert_eq!(&found[0].label, "Lindenstraße");
        let reversed = format!("{rest} Lindenstraße");
        prop_assert!(TOWN.find(&reversed, CENTRE, 3).len() <= 3);
    }
}
