//! Answers the queries of the quality test with the search index, in the same way as the API does.
//! All restaurants are open, deliver to the customer and are equally far away.

use crate::city::{City, Restaurant};
use domain::ids::{CityNumber, RestaurantId};
use domain::money::Money;
use search::meaning::Sort;
use search::{
    Allergens, Diets, DishDoc, DishFacts, Filters, MAX_PAGE, MenuIndex, Order, Query, Reading,
    RestaurantDoc, Rung, Settings, Standing, Worth,
};

/// Currency of the city.
const CURRENCY: &str = "EUR";

/// Results of a query, the best first, as indexes into the test city's lists of restaurants and
/// their dishes. There is one dish for each restaurant.
pub(crate) struct Answer {
    pub(crate) restaurants: Vec<usize>,
    pub(crate) dishes: Vec<(usize, usize)>,
    /// Whether words were left out or replaced by a similar dish.
    pub(crate) is_relaxed: bool,
}

/// Search index of the test city. It numbers restaurants and dishes by their order in that city's
/// lists.
pub(crate) struct Engine {
    index: MenuIndex,
    /// Data of all dishes for filters, by restaurant.
    facts: Vec<Vec<DishFacts>>,
}

impl Engine {
    pub(crate) fn of(city: &City) -> Self {
        let (index, mut writer) =
            MenuIndex::in_memory(Settings::default()).expect("the default settings are valid");
        for (number, restaurant) in city.restaurants.iter().enumerate() {
            let document = document(number, restaurant);
            writer.replace_restaurant(&document).expect("an index in memory accepts it");
        }
        writer.commit(1).expect("an index in memory can be committed");
        writer.refresh_suggestions();
        Self { index, facts: city.restaurants.iter().map(facts).collect() }
    }

    /// Answers like `GET /v1/search` without further parameters.
    pub(crate) fn answer(&self, text: &str) -> Answer {
        let (reading, mut filters) = (Reading::of(text, CURRENCY), Filters::default());
        reading.narrow(&mut filters);
        let standing = |number: u32| {
            let dishes = &self.facts[number as usize];
            Standing { worth: Worth::Now(1.0), dishes, fails: 0 }
        };
        let query = Query {
            reading: &reading,
            filters: &filters,
            name_filters: &Filters::default(),
            // The other orders change nothing, because the restaurants do not differ in them.
            order: if reading.sort() == Some(Sort::Cheapest) {
                Order::Cheapest
            } else {
                Order::Fit
            },
            limit: MAX_PAGE,
            offset: 0,
            standing: &standing,
            dish_state: &|_, _| unreachable!("no dish varies"),
            count: false,
            horizon: None,
        };
        let found = self.index.search(&query).expect("the first page is never too deep");
        let dishes = found.dishes.iter().map(|hit| (hit.number as usize, hit.dish as usize));
        Answer {
            restaurants: found.restaurants.iter().map(|hit| hit.number as usize).collect(),
            dishes: dishes.collect(),
            is_relaxed: found.rung >= Rung::FewerWords,
        }
    }

    /// Answers like `GET /v1/autocomplete`.
    pub(crate) fn suggest(&self, typed: &str, limit: usize) -> Vec<String> {
        let suggestions = self.index.suggest(typed, limit, &|_| Worth::Now(1.0));
        suggestions.into_iter().map(|suggestion| suggestion.text).collect()
    }
}

fn document(number: usize, restaurant: &Restaurant) -> RestaurantDoc {
    let dishes = restaurant.dishes.iter().enumerate().map(|(number, dish)| DishDoc {
        number: number as u32,
        name: dish.title.clone(),
        description: dish.description.clone(),
        category: dish.category.clone(),
    });
    RestaurantDoc {
        number: number as u32,
        id: RestaurantId::derive(CityNumber(1), &[restaurant.name.as_bytes()]),
        name: restaurant.name.clone(),
        cuisines: restaurant.cuisines.clone(),
        area: String::new(),
        place_m: [0, 0],
        dishes: dishes.collect(),
    }
}

fn facts(restaurant: &Restaurant) -> Vec<DishFacts> {
    let facts = restaurant.dishes.iter().map(|dish| DishFacts {
        price: Money(dish.price),
        diets: Diets::of_dish(&dish.diets),
        allergens: match restaurant.states_allergens {
            true => dish.allergens.iter().copied().collect(),
            false => Allergens::UNKNOWN,
        },
        visible: true,
        varies: false,
    });
    facts.collect()
}
