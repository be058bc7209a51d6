//! Parses the city of `city.txt`.

use domain::menu::{Allergen, Diet};
use std::collections::BTreeSet;

#[derive(Debug)]
pub(crate) struct City {
    pub(crate) restaurants: Vec<Restaurant>,
}

#[derive(Debug)]
pub(crate) struct Restaurant {
    pub(crate) name: String,
    pub(crate) cuisines: Vec<String>,
    /// Whether the menu declares allergens. If not, each dish may contain all of them.
    pub(crate) states_allergens: bool,
    pub(crate) dishes: Vec<Dish>,
}

#[derive(Debug)]
pub(crate) struct Dish {
    pub(crate) title: String,
    pub(crate) description: String,
    pub(crate) category: String,
    /// Price in cents.
    pub(crate) price: i64,
    pub(crate) diets: BTreeSet<Diet>,
    pub(crate) allergens: BTreeSet<Allergen>,
    /// Labels of the dish in `city.txt`, by which search results are judged. They include its
    /// diets.
    pub(crate) labels: BTreeSet<String>,
}

impl City {
    pub(crate) fn read(text: &str) -> Self {
        let mut city = Self { restaurants: Vec::new() };
        let (mut its_food, mut category) = ("", "");
        for line in text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
            if let Some(head) = line.strip_prefix("= ") {
                let parts: Vec<_> = head.split('|').map(str::trim).collect();
                (its_food, category) = (parts[3], "");
                city.restaurants.push(Restaurant {
                    name: parts[0].to_owned(),
                    cuisines: parts[2].split(';').map(str::to_owned).collect(),
                    states_allergens: parts.get(4) != Some(&"undeclared"),
                    dishes: Vec::new(),
                });
            } else if let Some(title) = line.strip_prefix("* ") {
                category = title;
            } else {
                let restaurant = city.restaurants.last_mut().expect("a restaurant comes first");
                restaurant.dishes.push(dish(line, category, its_food));
            }
        }
        city
    }
}

fn dish(line: &str, category: &str, its_food: &str) -> Dish {
    let parts: Vec<_> = line.split('|').map(str::trim).collect();
    let [title, description, price, diets, allergens, labels] = parts[..] else {
        panic!("six parts: {line}")
    };
    let mut labels: BTreeSet<_> = labels.split_whitespace().map(str::to_owned).collect();
    if !labels.contains("drink") {
        labels.extend(its_food.split_whitespace().map(str::to_owned));
    }
    labels.extend(diets.split_whitespace().map(str::to_owned));
    Dish {
        title: title.to_owned(),
        description: description.to_owned(),
        category: category.to_owned(),
        price: (price.parse::<f64>().expect(line) * 100.0).round() as i64,
        diets: diets.split_whitespace().filter_map(diet).collect(),
        allergens: allergens.chars().map(allergen).collect(),
        labels,
    }
}

pub(crate) fn diet(code: &str) -> Option<Diet> {
    Some(match code {
        "vg" => Diet::Vegan,
        "v" => Diet::Vegetarian,
        "gf" => Diet::GlutenFree,
        "lf" => Diet::LactoseFree,
        "h" => Diet::Halal,
        "o" => Diet::Organic,
        _ => return None,
    })
}

pub(crate) fn allergen(code: char) -> Allergen {
    match code {
        'g' => Allergen::Gluten,
        'c' => Allergen::Crustaceans,
        'e' => Allergen::Eggs,
        'f' => Allergen::Fish,
        'p' => Allergen::Peanuts,
        's' => Allergen::Soybeans,
        'm' => Allergen::Milk,
        'n' => Allergen::Nuts,
        'y' => Allergen::Celery,
        'u' => Allergen::Mustard,
        't' => Allergen::Sesame,
        'o' => Allergen::Sulphites,
        'l' => Allergen::Lupin,
        'k' => Allergen::Molluscs,
        other => panic!("no allergen: {other}"),
    }
}
