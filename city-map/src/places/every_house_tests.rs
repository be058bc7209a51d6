//! Types every house of a map in many forms, and counts how often it comes first.

use super::{AddressNotation, MatchKind, Places};
use crate::gazetteer::{HouseNumber, metres};
use crate::{Map, from_drawing, from_extract};
use serde_json::json;

/// `$S` is the street, `$A` the street with short forms, `$J` the street with its last two words
/// joined, and `$N` the number.
const FORMS: [&str; 22] = [
    "$S $N",
    "$N $S",
    "$S$N",
    "$J $N",
    "$A $N",
    "$S $N, 3",
    "$S $N, 2 Dto",
    "$S, $N - 2º Esq",
    "$S $N 3.º",
    "$S $N r/c",
    "$S $N, 2. OG",
    "$S $N piso 2 puerta 4",
    "$N, $S, 3ème étage",
    "$N $S Apt 4B",
    "$N $S #3",
    "Flat 3, $N $S",
    "$S, nº $N",
    "$S #$N",
    "$S $N, 4050-162 Porto",
    "4050-162 Porto, $S $N",
    "$N $S, London N1 9GU",
    "$A, n.º $N, 1.º Dto., 4000-059 Porto, Portugal",
];

fn typed(form: &str, street: &str, number: &str) -> String {
    let short = "Rua =R. |Avenida =Avda. |Praça =Pç. |Travessa =Tv. |Largo =Lg. |Santa =Sta. |\
        Santo =Sto. |São =S. |Doutor =Dr. |Dom =D. |Calle =C/ |traße=tr.|Street=St|Avenue=Ave|\
        Boulevard=Bd|Saint-=St ";
    let short = short.split('|').filter_map(|pair| pair.split_once('='));
    let short = short.fold(street.to_owned(), |name, (long, short)| name.replace(long, short));
    let joined = street.rsplit_once(' ').map_or(street.to_owned(), |(a, b)| format!("{a}{b}"));
    form.replace("$S", street).replace("$A", &short).replace("$J", &joined).replace("$N", number)
}

/// Checks that each form finds `percent` of the houses first, and never only other houses.
fn check(places: &Places, percent: usize) {
    let entries = &places.gazetteer.entries;
    let houses = entries.iter().flat_map(|it| it.houses.iter().map(move |house| (it, house)));
    let (houses, centre): (Vec<_>, _) = (houses.collect(), entries[0].points[0].into());
    assert!(houses.len() > 100, "{}", houses.len());
    let mut faults = Vec::new();
    for form in FORMS {
        let mut missed = Vec::new();
        for (street, house @ HouseNumber(number, ..)) in &houses {
            let (text, right) = (typed(form, &street.name, number), places.address(street, house));
            let found = places.find(&text, centre, 6);
            // Maps have some houses twice, under two spellings of their street.
            let place = found.iter().position(|it| {
                let is_twin = it.label.ends_with(&format!(" {number}"));
                *it == right || (is_twin && metres(it.position, right.position) < 25.0)
            });
            if place != Some(0) {
                missed.push(format!("{text} -> {:?}", found.first().map(|it| &it.label)));
            }
            let has_street = found.iter().any(|it| it.kind != MatchKind::Address);
            if place.is_none() && !found.is_empty() && !has_street {
                faults.push(format!("{text}: only {}", found[0].label));
            }
        }
        let first = houses.len() - missed.len();
        eprintln!("{first} of {} first: {form}", houses.len());
        if first * 100 < houses.len() * percent {
            faults.extend(missed);
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn every_house_of_the_centre_of_porto_is_found_in_every_form() {
    let Some(path) = test_needs::osm_extract("porto_center_valhalla.osm.pbf") else { return };
    let file = from_extract(&path, None, &|_| ()).unwrap().bytes;
    let map = Map::read(file.into(), AddressNotation::of(Some("PT"), search::normalise)).unwrap();
    check(map.places(), 98);
}

#[test]
fn every_house_of_a_generated_map_is_found_in_every_form() {
    let names = "Rua de Santa Clara|Travessa de Santa Clara|Rua 3 de Maio|Praça de Dom João I|\
        Rua do Porto|Calle del Sol|Calle del Sol Poniente|Avenida 2 de Mayo|Lindenstraße|\
        Straße des 17. Juni|5th Avenue|West 4th Street|London Street|Boulevard Saint-Michel";
    let streets = names.split('|').zip(0..).map(|(name, row)| {
        let lat = 41.0 + f64::from(row) / 500.0;
        json!({"type": "Feature",
            "properties": {"highway": "residential", "name": name, "houses": "1-18"},
            "geometry": {"type": "LineString", "coordinates": [[-8.61, lat], [-8.6, lat]]}})
    });
    let town = json!({"type": "FeatureCollection", "features": streets.collect::<Vec<_>>()});
    let file = from_drawing(&town.to_string()).unwrap().bytes;
    for country in ["PT", "GB"] {
        let notation = AddressNotation::of(Some(country), search::normalise);
        check(Map::read(file.clone().into(), notation).unwrap().places(), 100);
    }
}
