//! Tests the search for addresses with texts as people type them.

use crate::city::{CitySetup, TestCity};
use serde_json::{Value, json};

const STREETS: &str = "Avenida de la Paz|Rua das Carmelitas|Rua de Santa Catarina|Rua da Lada|\
    Praça de Almeida Garrett|Praça da Batalha|Travessa de Cedofeita|Rua de Cedofeita|\
    Largo Doutor Tito Fontes|Rua do Almada|Rua do Bonjardim|Lindenstraße|Bergauer Straße|\
    Mühlenweg|High Street|Boulevard Saint-Michel|Maximilianstraße|Maximiliansplatz|\
    Pestalozzistraße|Adalbertstraße|Marienplatz|Marienstraße";
const HOUSES: &str = "2;3;5;10;12;12A;14-16;28;29;40;54;66;71-77;98/106;147;151;162;380;393;836";

/// Lines of `typed => all | results`.
const CASES: &str = "
    Avenida de la Paz 40, 3 => Avenida de la Paz 40
    Rua das Carmelitas 151, 4050-162 Porto => Rua das Carmelitas 151
    Rua de Santa Catarina 380, 2 Dto => Rua de Santa Catarina 380
    Rua de Santa Catarina 380 B 54 => Rua de Santa Catarina 380
    Lindenstraße 40, 2. OG => Lindenstraße 40
    40 High Street #3 => High Street 40
    Avenida de la Paz 41, 3 => Avenida de la Paz
    Lindenstraße 3/40 => Lindenstraße 3 | Lindenstraße 40

    Avenida de la Paz nº 40 => Avenida de la Paz 40
    Flat 3, 40 Avenida de la Paz => Avenida de la Paz 40
    Rua de Santa Catarina, nº 380 => Rua de Santa Catarina 380
    Lindenstraße Nr. 5 => Lindenstraße 5
    Appt 2, n°5 boulevard Saint-Michel => Boulevard Saint-Michel 5
    Avenida de la Paz número 40, piso 3 => Avenida de la Paz 40

    Avda. de la Paz 40 => Avenida de la Paz 40
    Rua de Sta. Catarina 66 => Rua de Santa Catarina 66
    Rua Sta. Catarina 380 => Rua de Santa Catarina 380
    Pç. de Almeida Garrett 29 => Praça de Almeida Garrett 29
    Tv. de Cedofeita 28 => Travessa de Cedofeita 28
    Pç. da Batalha 12A => Praça da Batalha 12A
    Largo Dr. Tito Fontes 147 => Largo Doutor Tito Fontes 147
    5 bd St-Michel => Boulevard Saint-Michel 5
    5 High St => High Street 5
    Lindenstr. 5 => Lindenstraße 5

    Linden Straße 5 => Lindenstraße 5
    Bergauerstraße 5 => Bergauer Straße 5
    Rua do Almada393 => Rua do Almada 393
    Rua de SantaCatarina 380 => Rua de Santa Catarina 380
    Rua do Bom Jardim 836 => Rua do Bonjardim 836
    5 Highstreet => High Street 5
    Mühlen-Weg 5 => Mühlenweg 5
    Bergauerstr.5 => Bergauer Straße 5

    Rua da Lada 16 => Rua da Lada 14-16
    Rua da Lada 73 => Rua da Lada 71-77
    Rua da Lada 106, 2 => Rua da Lada 98/106
    Rua da Lada 74 => Rua da Lada

    Maximilian Street 10, Munich => Maximilianstraße 10
    10 Maximilian Street => Maximilianstraße 10
    Maximilan Street 10 => Maximilianstraße 10
    Marien Square 2 => Marienplatz 2
    Bergauer Road 5 => Bergauer Straße 5
    380 Santa Catarina Street => Rua de Santa Catarina 380

    Pestallozistr. 12 => Pestalozzistraße 12
    Pestallozistr. 3a => Pestalozzistraße | Pestalozzistraße 3
    Pestallozi Straße 3 a => Pestalozzistraße 3
    Maxemillianstrasse 10 => Maximilianstraße 10
    Rua das Karmellitas 151 => Rua das Carmelitas 151
    Goethestr. 3a =>
    Goethestr. 3 m =>
    Rindelstraße 5 =>

    Kale Nagusia 5 => Calle Mayor 5
    Carrer Major 5 => Calle Mayor 5
    Calle Real 5 => Calle Mayor 5
    Muehlenweg 5 => Mühlenweg 5
    Muenchen => München
    Q42 =>";

fn town() -> Value {
    let feature = |tags, shape| json!({"type": "Feature", "properties": tags, "geometry": shape});
    let point = |tags| feature(tags, json!({"type": "Point", "coordinates": [-5.92, 43.55]}));
    let houses = |street| point(json!({"addr:street": street, "addr:housenumber": HOUSES}));
    let mut features: Vec<Value> = STREETS.split('|').map(houses).collect();
    features.push(point(json!({"place": "town", "name": "München", "name:en": "Munich"})));
    features.push(feature(
        json!({"highway": "residential", "houses": "1-9", "name": "Calle Mayor",
            "name:eu": "Kale Nagusia", "name:ca": "Carrer Major", "old_name": "Calle Real",
            "name:etymology:wikidata": "Q42"}),
        json!({"type": "LineString", "coordinates": [[-5.93, 43.551], [-5.92, 43.551]]}),
    ));
    json!({"type": "FeatureCollection", "features": features})
}

#[tokio::test(flavor = "multi_thread")]
async fn typed_address_finds_its_house_and_no_other() {
    let tables = "[map]\nfile = \"town.map\"".to_owned();
    let mut city = TestCity::prepare(&CitySetup { tables, ..CitySetup::default() });
    let map = city_map::from_drawing(&town().to_string()).unwrap();
    std::fs::write(city.dir().join("town.map"), map.bytes).unwrap();
    city.start_all().await;
    let mut wrong = Vec::new();
    for (typed, expected) in CASES.lines().filter_map(|line| line.split_once("=>")) {
        let query: String = typed.trim().bytes().map(|byte| format!("%{byte:02X}")).collect();
        let found = city.at(1).get(&format!("/v1/places?q={query}")).await.ok(200);
        let found = found["data"].as_array().unwrap().iter();
        let labels: Vec<_> = found.map(|it| it["label"].as_str().unwrap()).collect();
        if labels.join(" | ") != expected.trim() {
            wrong.push(format!("{typed}: {labels:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    city.end().await;
}
