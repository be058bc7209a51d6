//! Test city for searches: thousands of restaurants with realistic menus, and typical search
//! requests. The same seed creates the same city.

use anyhow::{Context, Result};
use api::admin::BulkItem;
use api::menus::MenuInput;
use api::restaurants::Profile;
use api::wire::Point;
use domain::ids::RestaurantId;
use serde_json::json;

use crate::bench::shop::{BenchCity, bulk, id_of};
use crate::cluster::Cluster;
use crate::http::HttpRequest;
use crate::random::Random;
use crate::world::travel;

/// Number of dishes on each menu.
const DISHES: usize = 24;
/// Number of restaurants that one request creates.
const AT_ONCE: usize = 100;
/// First restaurant number. Lower numbers belong to the restaurants of [`BenchCity`].
const FIRST: usize = 1_000;
/// Largest distance of restaurants from the centre, in metres.
const RADIUS_M: f64 = 9_000.0;
/// Largest distance of customers from the centre, in metres.
pub(super) const LIVE_WITHIN_M: f64 = 7_000.0;
/// Opening hours of most restaurants.
const ALWAYS: &str = "00:00-24:00";

/// Cuisines, with the ingredients of their dishes.
const CUISINES: [(&str, [&str; 10]); 10] = [
    (
        "pizza",
        [
            "Pizza",
            "Calzone",
            "Focaccia",
            "Margherita",
            "Diavola",
            "Marinara",
            "Prosciutto",
            "Capricciosa",
            "Tiramisu",
            "Burrata",
        ],
    ),
    (
        "japanese",
        [
            "Ramen", "Gyoza", "Nigiri", "Udon", "Tempura", "Katsu", "Miso", "Maki", "Sashimi",
            "Donburi",
        ],
    ),
    (
        "indian",
        [
            "Curry", "Korma", "Masala", "Naan", "Biryani", "Samosa", "Dal", "Vindaloo", "Paneer",
            "Lassi",
        ],
    ),
    (
        "burger",
        [
            "Burger",
            "Cheeseburger",
            "Fries",
            "Wings",
            "Nuggets",
            "Milkshake",
            "Slider",
            "Coleslaw",
            "Brownie",
            "Hotdog",
        ],
    ),
    (
        "thai",
        [
            "Noodles", "Satay", "Larb", "Papaya", "Satay", "Laksa", "Panang", "Massaman", "Rolls",
            "Coconut",
        ],
    ),
    (
        "mexican",
        [
            "Taco",
            "Burrito",
            "Quesadilla",
            "Nachos",
            "Enchilada",
            "Guacamole",
            "Fajita",
            "Churros",
            "Tostada",
            "Pozole",
        ],
    ),
    (
        "spanish",
        [
            "Paella",
            "Tortilla",
            "Croquetas",
            "Gazpacho",
            "Patatas",
            "Pulpo",
            "Jamon",
            "Calamares",
            "Fabada",
            "Cachopo",
        ],
    ),
    (
        "kebab",
        [
            "Kebab",
            "Falafel",
            "Hummus",
            "Shawarma",
            "Baklava",
            "Tabbouleh",
            "Lahmacun",
            "Pide",
            "Kofta",
            "Ayran",
        ],
    ),
    (
        "chinese",
        [
            "Dumplings",
            "Wonton",
            "Noodles",
            "Tofu",
            "Congee",
            "Duck",
            "Rice",
            "Baozi",
            "Chow",
            "Mapo",
        ],
    ),
    (
        "salad",
        [
            "Salad", "Bowl", "Soup", "Wrap", "Smoothie", "Quinoa", "Avocado", "Juice", "Hummus",
            "Granola",
        ],
    ),
];
const KINDS: [&str; 24] = [
    "spicy", "grilled", "crispy", "smoked", "fresh", "roasted", "creamy", "double", "classic",
    "green", "golden", "wild", "little", "royal", "country", "summer", "winter", "garden", "fire",
    "honey", "garlic", "lemon", "pepper", "house",
];
const WITH: [&str; 24] = [
    "chicken",
    "beef",
    "pork",
    "prawns",
    "salmon",
    "mushrooms",
    "cheese",
    "egg",
    "spinach",
    "pineapple",
    "tomato",
    "onion",
    "olives",
    "bacon",
    "aubergine",
    "potato",
    "beans",
    "corn",
    "lamb",
    "tuna",
    "basil",
    "ginger",
    "peanuts",
    "rice",
];
const HOUSES: [&str; 20] = [
    "Casa", "Bar", "Villa", "Kitchen", "Corner", "Garden", "Palace", "House", "Express", "Club",
    "Taberna", "Mesón", "Rincón", "Plaza", "Station", "Market", "Factory", "Room", "Place", "Hut",
];
const NAMES: [&str; 30] = [
    "Marisol", "Rosa", "Nuevo", "Central", "Luna", "Sol", "Norte", "Mario", "Sakura", "Lotus",
    "Dragon", "Tiger", "Maria", "Pepe", "Antonio", "Roma", "Napoli", "Tokyo", "Delhi", "Bangkok",
    "Azul", "Verde", "Royal", "Golden", "Old", "Little", "Grand", "Happy", "Lucky", "Blue",
];

fn one<'a>(from: &[&'a str], random: &mut Random) -> &'a str {
    from[random.below(from.len())]
}

/// Restaurant with its menu.
#[derive(Clone, Debug)]
pub struct SampleRestaurant {
    /// Name of the restaurant.
    pub name: String,
    /// Its only cuisine.
    pub cuisine: &'static str,
    /// Street and house number.
    pub street: String,
    /// Position of the kitchen.
    pub position: Point,
    /// Largest distance of a delivery, in metres.
    pub radius_m: usize,
    /// Dishes of the menu.
    pub dishes: Vec<Dish>,
    hours: &'static str,
    delivery_fee: usize,
    /// Smallest order, in minor units.
    pub minimum: usize,
    pub(super) preparation_minutes: usize,
}

/// Dish on a menu.
#[derive(Clone, Debug)]
pub struct Dish {
    /// Name of the dish.
    pub title: String,
    /// Ingredients.
    pub description: String,
    /// Hash of its photo.
    pub image: Option<String>,
    price: usize,
}

/// Search of a customer at home.
#[derive(Clone, Debug)]
pub struct Search {
    /// Text as typed, in lower case and without accents.
    pub typed: String,
    /// The intended search text: `typed` without its typo. One in ten searches has a typo.
    pub meant: String,
    /// Address of the customer.
    pub home: Point,
}

/// Makes up this number of restaurants around the centre.
pub fn houses(centre: Point, count: usize) -> Vec<SampleRestaurant> {
    let mut random = Random::new(20_260_317);
    (0..count).map(|_| house(centre, &mut random)).collect()
}

/// Creates a random restaurant. Most are open around the clock, so that the results hardly depend
/// on the time of day.
fn house(centre: Point, random: &mut Random) -> SampleRestaurant {
    let (cuisine, dishes) = CUISINES[random.below(CUISINES.len())];
    SampleRestaurant {
        hours: if random.chance(80) { ALWAYS } else { "12:00-23:00" },
        name: format!("{} {} {}", one(&HOUSES, random), one(&NAMES, random), one(&NAMES, random)),
        cuisine,
        position: travel::near(centre, RADIUS_M, random),
        street: format!("Calle {} {}", one(&NAMES, random), 1 + random.below(99)),
        radius_m: 2_000 + 500 * random.below(7),
        delivery_fee: 100 + 50 * random.below(8),
        minimum: 500 + 100 * random.below(10),
        preparation_minutes: 10 + random.below(25),
        dishes: (0..DISHES).map(|_| dish(&dishes, random)).collect(),
    }
}

fn dish(dishes: &[&str; 10], random: &mut Random) -> Dish {
    Dish {
        title: format!("{} {}", one(&KINDS, random), one(dishes, random)),
        description: format!("with {} and {}", one(&WITH, random), one(&WITH, random)),
        image: None,
        price: 400 + 50 * random.below(30),
    }
}

/// Id of the restaurant at this position in the list of [`houses`].
pub fn id(place: usize, cluster: &Cluster) -> RestaurantId {
    id_of(FIRST + place, cluster)
}

/// Adds these restaurants to the city. Returns the log index that includes all of them.
///
/// # Errors
/// The city rejects a request.
pub async fn open(shop: &BenchCity, cluster: &Cluster, houses: &[SampleRestaurant]) -> Result<u64> {
    let mut index = 0;
    for (chunk, houses) in houses.chunks(AT_ONCE).enumerate() {
        let (mut profiles, mut menus) = (Vec::new(), Vec::new());
        for (place, house) in houses.iter().enumerate() {
            let restaurant_id = id(chunk * AT_ONCE + place, cluster);
            let profile = Box::new(house.profile()?);
            profiles.push(BulkItem::PutRestaurant { restaurant_id, profile });
            menus.push(BulkItem::PutMenu { restaurant_id, menu: Box::new(house.menu()?) });
        }
        bulk(&shop.nodes, &shop.operator, profiles).await?;
        index = bulk(&shop.nodes, &shop.operator, menus).await?;
    }
    Ok(index)
}

impl SampleRestaurant {
    /// Returns true if it takes orders at every hour.
    pub fn is_always_open(&self) -> bool {
        self.hours == ALWAYS
    }

    fn profile(&self) -> Result<Profile> {
        let day = [self.hours];
        let profile = json!({
            "name": self.name, "position": self.position, "address": self.street,
            "cuisines": [self.cuisine],
            "hours": {
                "monday": day, "tuesday": day, "wednesday": day, "thursday": day, "friday": day,
                "saturday": day, "sunday": day,
            },
            "delivery_radius_m": self.radius_m, "delivery_fee": self.delivery_fee,
            "minimum": self.minimum, "preparation_minutes": self.preparation_minutes,
            "sample": true,
        });
        serde_json::from_value(profile).context("a profile has this shape")
    }

    fn menu(&self) -> Result<MenuInput> {
        let refs: Vec<_> = (0..self.dishes.len()).map(|number| format!("d{number}")).collect();
        let rows = refs.iter().zip(&self.dishes).map(|(name, dish)| {
            let mut row = json!({"ref": name, "title": {"en": dish.title}, "price": dish.price});
            if !dish.description.is_empty() {
                row["description"] = json!({"en": dish.description});
            }
            row["image"] = json!(dish.image);
            row
        });
        let rows: Vec<_> = rows.collect();
        let menu = json!({
            "categories": [{"ref": "all", "title": {"en": "All"}, "dishes": refs}], "dishes": rows,
        });
        serde_json::from_value(menu).context("a menu has this shape")
    }
}

/// Searches from the homes of customers: dishes with and without more words, cuisines, and names of
/// restaurants. One in ten lacks a letter.
pub fn searches(centre: Point, count: usize) -> Vec<Search> {
    let mut random = Random::new(7);
    let search = |_| {
        let (cuisine, dishes) = &CUISINES[random.below(CUISINES.len())];
        let meant = match random.below(10) {
            0..=3 => one(dishes, &mut random).to_owned(),
            4 | 5 => format!("{} {}", one(&KINDS, &mut random), one(dishes, &mut random)),
            6 | 7 => format!("{} {}", one(dishes, &mut random), one(&WITH, &mut random)),
            8 => (*cuisine).to_owned(),
            _ => format!("{} {}", one(&HOUSES, &mut random), one(&NAMES, &mut random)),
        };
        let meant = plain(&meant);
        let mut typed = meant.clone();
        if random.chance(10) && typed.len() > 5 {
            typed.remove(1 + random.below(typed.len() - 2));
        }
        Search { typed, meant, home: travel::near(centre, LIVE_WITHIN_M, &mut random) }
    };
    (0..count).map(search).collect()
}

/// Searches that are rarely repeated: two words, each mistyped half of the time.
pub fn rare_searches(centre: Point, count: usize) -> Vec<Search> {
    let mut random = Random::new(9);
    let search = |_| {
        let dish = one(&CUISINES[random.below(CUISINES.len())].1, &mut random);
        let words = match random.chance(50) {
            true => [one(&KINDS, &mut random), dish],
            false => [dish, one(&WITH, &mut random)],
        };
        let meant = words.map(plain);
        let typed =
            meant.clone().map(|it| if random.chance(50) { typo(it, &mut random) } else { it });
        let home = travel::near(centre, LIVE_WITHIN_M, &mut random);
        Search { typed: typed.join(" "), meant: meant.join(" "), home }
    };
    (0..count).map(search).collect()
}

/// Searches for any two foods, which few dishes have together. Half of the words have a wrong
/// letter.
pub fn odd_searches(centre: Point, count: usize) -> Vec<Search> {
    let foods = Vec::from_iter(CUISINES.iter().flat_map(|it| it.1).chain(WITH));
    let mut random = Random::new(10);
    let search = |_| {
        let meant = [(); 2].map(|()| plain(one(&foods, &mut random)));
        let typed = meant.clone().map(|mut word| {
            if random.chance(50) {
                let (at, other) = (random.below(word.len()), b'a' + random.below(26) as u8);
                word.replace_range(at..=at, &char::from(other).to_string());
            }
            word
        });
        let home = travel::near(centre, LIVE_WITHIN_M, &mut random);
        Search { typed: typed.join(" "), meant: meant.join(" "), home }
    };
    (0..count).map(search).collect()
}

/// Drops, swaps, replaces or adds a letter after the first. Short words stay as they are.
pub(super) fn typo(word: String, random: &mut Random) -> String {
    let mut letters: Vec<char> = word.chars().collect();
    if letters.len() < 5 {
        return word;
    }
    let (at, other) =
        (1 + random.below(letters.len() - 2), char::from(b'a' + random.below(26) as u8));
    match random.below(4) {
        0 => drop(letters.remove(at)),
        1 => letters.swap(at, at + 1),
        2 => letters[at] = other,
        _ => letters.insert(at, other),
    }
    letters.into_iter().collect()
}

/// Text in lower case and without accents.
pub fn plain(text: &str) -> String {
    text.to_lowercase().replace('ó', "o")
}

impl Search {
    /// Request to a node.
    pub fn ask(&self) -> HttpRequest {
        let text = self.typed.replace(' ', "%20");
        HttpRequest::get(&format!("/v1/search?q={text}&{}", at(self.home)))
    }
}

/// Requests for lists of nearby restaurants. Some of them filter or sort.
pub fn lists(centre: Point, count: usize) -> Vec<HttpRequest> {
    lists_within(centre, LIVE_WITHIN_M, count)
}

/// Requests like [`lists`], of customers within this distance of the centre.
pub(super) fn lists_within(centre: Point, within_m: f64, count: usize) -> Vec<HttpRequest> {
    let mut random = Random::new(8);
    let ask = |_| {
        let (cuisine, _) = CUISINES[random.below(CUISINES.len())];
        let wish = match random.below(10) {
            0..=5 => String::new(),
            6 | 7 => format!("&cuisine={cuisine}"),
            8 => "&sort=rating".to_owned(),
            _ => "&open_now=true&max_fee=300".to_owned(),
        };
        let home = travel::near(centre, within_m, &mut random);
        HttpRequest::get(&format!("/restaurants?{}{wish}", at(home)))
    };
    (0..count).map(ask).collect()
}

fn at(Point { lat, lng }: Point) -> String {
    format!("lat={lat:.5}&lng={lng:.5}")
}
