//! Typed addresses, searched in a small town with the house number first and last.

use city_map::{AddressNotation, Map, MatchKind};
use domain::position::Position;
use serde_json::json;
use std::sync::LazyLock;

const CENTRE: Position = Position { lat_e7: 410_000_000, lng_e7: 0 };
const STREETS: &str = "Rua de Santa Catarina|Rua 31 de Janeiro|Calle 26|Mühlenweg|Lindenstraße|\
    Straße des 17. Juni|5th Avenue|St John's Road|Rue Haute - Hoogstraat|Piazza Garibaldi|Ερμού";
const HOUSES: &str = "1;3;5;12;12A;12 bis;20-24;31;40;51B;1578";

static TOWNS: LazyLock<[Map; 2]> = LazyLock::new(|| {
    let houses = STREETS.split('|').map(|street| {
        json!({"addr:street": street, "addr:housenumber": HOUSES, "addr:postcode": "4000-527",
            "addr:city": "Porto"})
    });
    let features = houses.chain([json!({"place": "city", "name": "Porto"})]).map(|tags| {
        let point = json!({"type": "Point", "coordinates": [CENTRE.lng(), CENTRE.lat()]});
        json!({"type": "Feature", "properties": tags, "geometry": point})
    });
    let drawing = json!({"type": "FeatureCollection", "features": Vec::from_iter(features)});
    let file = city_map::from_drawing(&drawing.to_string()).expect("the drawing is valid").bytes;
    [false, true].map(|number_first| {
        let notation = AddressNotation { normalise: search::normalise, number_first };
        Map::read(file.clone().into(), notation).expect("the map was just made")
    })
});

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    include_str!("../seeds/addresses.txt").lines().map(Vec::from).collect()
}

pub(crate) fn check(input: &[u8]) -> bool {
    let typed = String::from_utf8_lossy(input);
    let places = TOWNS[input.len() % 2].places();
    let found = places.find(&typed, CENTRE, 6);
    assert!(found.len() <= 6);
    let upper = places.find(&typed.to_ascii_uppercase(), CENTRE, 1);
    assert_eq!(upper.first(), found.first(), "case and limit do not change the best result");
    for (rank, place) in found.iter().enumerate() {
        assert!(!found[..rank].contains(place), "{place:?} is listed twice");
        if place.kind == MatchKind::Address {
            let again = places.find(&place.label, CENTRE, 1);
            assert_eq!(again.first(), Some(place), "a house is found by its label");
        }
    }
    !found.is_empty()
}
