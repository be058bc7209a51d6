//! Generates the restaurants of Marisol, the sample city that is part of the product, so that a
//! demo needs no other files. They are stored in `cluster-config/cities/marisol.ndjson`. The test
//! below compares that file, and `UPDATE_EXPECT=1` updates it.

use super::ndjson::{self, RestaurantLine};
use api::restaurants::{Hours, Profile};
use api::wire::Point;
use domain::ids::CityNumber;
use domain::position::Position;
use domain::time::{HOUR_MS, Timestamp};
use expect_test::expect_file;

/// Name, cuisines and address of each restaurant.
const RESTAURANTS: [(&str, &str, &str); 60] = [
    ("Casa Marisol", "regional seafood", "Calle del Puerto 42"),
    ("El Faro Viejo", "seafood", "Calle de los Naranjos 53"),
    ("La Sidreria del Puerto", "asturian", "Calle de la Esperanza 4"),
    ("Pizzeria Vento", "pizza", "Calle Estrecha 26"),
    ("Trattoria Luce", "italian", "Calle de la Rosa 35"),
    ("Burger Kraken", "burger", "Muelle de Poniente 243"),
    ("Sushi Nami", "sushi", "Calle de las Redes 4"),
    ("Ramen Kaze", "ramen", "Avenida de Poniente 7"),
    ("Wok de Jade", "chinese", "Calle Mayor 30"),
    ("Taj del Mar", "indian", "Calle de la Rosa 76"),
    ("Baan Suda", "thai", "Calle del Almirante 10"),
    ("Pho Ola", "vietnamese", "Calle de la Luciérnaga 92"),
    ("Seul Station", "korean", "Calle de los Marineros 9"),
    ("Taqueria Luna", "mexican", "Muelle de Poniente 283"),
    ("Istanbul Grill", "kebab", "Calle del Relojero 11"),
    ("Taberna Egea", "greek", "Avenida de la Libertad 57"),
    ("Bistro Claire", "french", "Calle del Calamar 42"),
    ("Asador Roble", "steak_house", "Avenida de las Ciencias 17"),
    ("Pollo Bravo", "chicken", "Calle del Herrero 52"),
    ("Bocados", "sandwich", "Gran Vía 97"),
    ("Verde Claro", "vegan salad", "Calle de la Red 19"),
    ("Cafe Brisa", "coffee_shop", "Calle de la Proa 11"),
    ("Heladeria Polar", "ice_cream", "Avenida del Mar 204"),
    ("Sabor de Luanda", "african", "Calle de la Duna 77"),
    ("Tasca do Norte", "portuguese", "Calle del Ancla 28"),
    ("La Marea", "tapas", "Avenida de la Sidra 39"),
    ("Pizza Gondola", "pizza pasta", "Calle de las Palmeras 20"),
    ("Nonna Pia", "italian", "Calle del Roble 41"),
    ("Smash Bros de Sal", "burger", "Calle de la Popa 47"),
    ("Kumo Sushi", "sushi", "Calle de la Ola 23"),
    ("Tori Ramen", "ramen", "Calle de los Barqueros 74"),
    ("Gran Muralla Azul", "chinese", "Calle de los Sauces 74"),
    ("Curry Corner", "indian", "Calle de la Manzana 63"),
    ("Chili y Coco", "thai", "Calle de los Membrillos 12"),
    ("Saigon 9", "vietnamese", "Avenida del Hospital 43"),
    ("Kimchi Lab", "korean", "Calle del Poniente 39"),
    ("El Cactus Azul", "tex-mex", "Calle de la Cereza 65"),
    ("Falafel Zahra", "falafel", "Calle de la Flauta 20"),
    ("Olivo y Sal", "greek", "Calle del Halcón 54"),
    ("Crepe Celeste", "crepe", "Calle de las Palmeras 60"),
    ("La Brasa", "grill", "Calle del Agua Clara 4"),
    ("Alas Doradas", "wings", "Calle de la Higuera 25"),
    ("Pan y Compania", "sandwich bakery", "Travesía del Norte 33"),
    ("Poke Marea", "poke", "Calle de las Cigarras 16"),
    ("Desayunos Alba", "breakfast", "Calle del Oeste 37"),
    ("Gofres Nube", "waffle", "Calle de las Lavanderas 72"),
    ("Cabo Verde", "cape_verdean", "Avenida de la Paz 83"),
    ("Churrasqueira Dois", "portuguese chicken", "Calle del Fresno 7"),
    ("El Ancla", "fish_and_chips", "Calle de las Hortensias 6"),
    ("Bar Tejo", "regional", "Calle de la Popa 92"),
    ("Forno Rosso", "pizza", "Calle de la Parra 92"),
    ("Pasta Bella", "pasta", "Avenida de la Estación 14"),
    ("Doble Doble", "burger american", "Avenida de la Playa 118"),
    ("Hana", "japanese", "Calle de la Linterna 9"),
    ("Dumpling House", "dim_sum", "Avenida del Océano 107"),
    ("Lima Norte", "peruvian", "Calle de la Moneda 4"),
    ("Beirut Express", "lebanese", "Calle de la Espiga 98"),
    ("La Huerta", "vegetarian", "Calle del Levante 76"),
    ("Cafe Meridiano", "cafe cake", "Avenida de la Universidad 125"),
    ("Mesa Larga", "international", "Calle de la Paciencia 29"),
];

const CENTRE: (f64, f64) = (43.55, -5.92);
/// Distance from the centre to the farthest restaurant, in metres.
const RADIUS_M: f64 = 2_200.0;

fn file() -> String {
    let lines = RESTAURANTS.iter().enumerate().map(|(n, (name, cuisines, address))| {
        let line = RestaurantLine {
            own_ref: Some(name.to_lowercase().replace(' ', "-")),
            restaurant_id: None,
            restaurant: profile(n, name, cuisines, address),
            menu: None,
        };
        serde_json::to_string(&line).unwrap() + "\n"
    });
    lines.collect()
}

fn profile(n: usize, name: &str, cuisines: &str, address: &str) -> Profile {
    let number = n as i64;
    Profile {
        name: name.to_owned(),
        position: position(n),
        address: address.to_owned(),
        cuisines: cuisines.split(' ').map(str::to_owned).collect(),
        hours: hours(n),
        pickup_hours: None,
        holiday_hours: None,
        last_order_minutes: 0,
        delivery_radius_m: 4_000 + 500 * (n as u32 % 5),
        delivery_area: None,
        delivery_fee: 150 + 50 * (number % 5),
        minimum: 600 + 200 * (number % 4),
        preparation_minutes: 10 + 5 * (number % 4),
        // Half of the restaurants accept orders automatically, so that a demo shows both ways.
        auto_accept: n.is_multiple_of(2),
        sample: true,
        description: None,
        picture: None,
        sample_hours: false,
        phone: None,
        legal_name: None,
        vat_id: None,
    }
}

/// Distributes the restaurants evenly, like the seeds of a sunflower, so that no two are in the
/// same place.
fn position(n: usize) -> Point {
    let distance = RADIUS_M * ((n as f64 + 0.5) / RESTAURANTS.len() as f64).sqrt();
    let turn = n as f64 * 2.399_963;
    let lat = CENTRE.0 + distance * turn.cos() / 111_320.0;
    let lng = CENTRE.1 + distance * turn.sin() / (111_320.0 * CENTRE.0.to_radians().cos());
    let five_places = |degrees: f64| (degrees * 1e5).round() / 1e5;
    Point { lat: five_places(lat), lng: five_places(lng) }
}

/// Most restaurants are almost always open, so that a demo works at any hour. The others show
/// different kinds of opening hours.
fn hours(n: usize) -> Hours {
    let day = |ranges: &[&str]| -> Vec<String> { ranges.iter().map(|r| (*r).to_owned()).collect() };
    let week = |ranges: &[&str]| Hours {
        monday: day(ranges),
        tuesday: day(ranges),
        wednesday: day(ranges),
        thursday: day(ranges),
        friday: day(ranges),
        saturday: day(ranges),
        sunday: day(ranges),
    };
    match n % 10 {
        0..=5 => week(&["00:00-24:00"]),
        6 | 7 => week(&["06:00-04:00"]),
        8 => week(&["07:00-16:00", "17:00-02:00"]),
        _ if n % 20 == 9 => week(&["12:00-16:00", "19:00-00:30"]),
        _ => Hours {
            monday: Vec::new(),
            friday: day(&["13:00-05:00"]),
            saturday: day(&["13:00-05:00"]),
            ..week(&["13:00-16:00", "19:30-23:30"])
        },
    }
}

#[test]
fn sample_city_file_is_up_to_date() {
    expect_file!["../../../cluster-config/cities/marisol.ndjson"].assert_eq(&file());
}

#[test]
fn most_sample_restaurants_are_open_at_any_hour() {
    let ndjson::ParsedFile { entries, wrong, .. } = ndjson::read(&file(), Some(CityNumber(1)), 100);
    assert!(wrong.is_empty(), "{wrong:?}");
    assert_eq!(entries.len(), RESTAURANTS.len());
    let city = cluster_config::CityConfig::sample();
    let start: Timestamp = "2026-03-02T00:00:00Z".parse().unwrap();
    for hour in 0..7 * 24 {
        let at = start.plus_ms(hour * HOUR_MS);
        let weeks = entries.iter().map(|entry| entry.profile.hours.to_domain().unwrap());
        let open = weeks.filter(|week| week.state_at(at, &city.time_zone).open).count();
        assert!(open >= 36, "{open} open at {at}");
    }
    for entry in &entries {
        assert!(entry.menu.dishes.len() >= 10, "{}", entry.profile.name);
        assert!(Position::try_from(entry.profile.position).is_ok());
    }
}
