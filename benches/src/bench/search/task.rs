//! Restaurants and searches that fd and the other search engines all get, and the restaurants that
//! are relevant for each search.

use std::collections::HashSet;
use std::sync::{Arc, OnceLock};

use api::wire::Point;

use crate::bench::dish_list::DishList;
use crate::bench::town::{self, SampleRestaurant, Search, plain};
use crate::world::travel;

/// Number of different searches.
pub(super) const SEARCHES: usize = 4_000;
/// Number of prepared rare searches. A measurement sends fewer.
const RARE_SEARCHES: usize = 300_000;
/// Number of searches whose results are judged.
pub(super) const JUDGED: usize = 300;
/// Number of top results of a search that are judged for relevance.
pub(super) const FIRST: usize = 20;

/// Words that join or negate others and name no food. A dish with "made with" is hardly what
/// somebody wants who types that.
const GRAMMAR: [&str; 22] = [
    "with", "without", "from", "made", "than", "into", "only", "other", "some", "that", "this",
    "each", "less", "more", "over", "under", "like", "both", "when", "about", "after", "free",
];

/// Share of the relevant restaurants that searches find.
#[derive(Clone, Copy, Debug)]
pub(super) struct Recall {
    pub(super) all: f64,
    /// The share for texts without grammar words.
    pub(super) plain: f64,
}

/// Data and searches of a comparison.
#[derive(Clone, Debug)]
pub(super) struct Task {
    /// Centre of the city.
    pub(super) centre: Point,
    /// All restaurants. Their number is their position in this list.
    pub(super) houses: Vec<SampleRestaurant>,
    /// Searches of customers.
    pub(super) searches: Arc<[Search]>,
    /// `None` if the menus are made up.
    dishes: Option<DishList>,
    /// Numbers of the relevant restaurants for each judged search.
    relevant: OnceLock<Vec<HashSet<usize>>>,
}

impl Task {
    /// Returns the same restaurants with each mix of searches that rarely repeat, and its name.
    pub(super) fn rare_mixes(&self) -> [(&'static str, Self); 2] {
        let with = |mix: fn(Point, usize) -> Vec<Search>, is_odd| {
            let mut searches = mix(self.centre, RARE_SEARCHES);
            self.dishes.iter().for_each(|dishes| dishes.reword(&mut searches, is_odd, 50));
            Self { searches: searches.into(), relevant: OnceLock::new(), ..self.clone() }
        };
        [("rare", with(town::rare_searches, false)), ("odd", with(town::odd_searches, true))]
    }

    pub(super) fn new(centre: Point, restaurants: usize, dishes: Option<DishList>) -> Self {
        let mut houses = town::houses(centre, restaurants);
        let mut searches = town::searches(centre, SEARCHES);
        if let Some(dishes) = &dishes {
            dishes.fill(&mut houses);
            dishes.reword(&mut searches, false, 5);
        }
        Self { centre, houses, searches: searches.into(), dishes, relevant: OnceLock::new() }
    }

    /// Returns the share of the relevant restaurants that are among the first 20 results. If more
    /// than 20 are relevant, any 20 of them give full recall. `found` has the results of each
    /// judged search.
    pub(super) fn recall(&self, found: &[Vec<usize>]) -> Recall {
        let relevant = self.relevant.get_or_init(|| relevant(&self.houses, &self.searches));
        let share = |counts: &dyn Fn(&Search) -> bool| {
            let (mut hits, mut possible) = (0, 0);
            for ((all, found), search) in relevant.iter().zip(found).zip(self.searches.iter()) {
                let first: HashSet<_> = found.iter().take(FIRST).collect();
                if counts(search) {
                    hits += first.into_iter().filter(|number| all.contains(*number)).count();
                    possible += all.len().min(FIRST);
                }
            }
            hits as f64 / possible.max(1) as f64
        };
        let is_plain = |search: &Search| !search.meant.split(' ').any(|it| GRAMMAR.contains(&it));
        Recall { all: share(&|_| true), plain: share(&is_plain) }
    }
}

/// Returns the relevant restaurants for each search. A restaurant is relevant if it delivers to the
/// customer and matches every word: either in its name, cuisine and street, or in the title and
/// description of one dish. Words with a typo count as they were meant.
fn relevant(houses: &[SampleRestaurant], searches: &[Search]) -> Vec<HashSet<usize>> {
    let texts: Vec<Vec<String>> = houses.iter().map(texts).collect();
    let of_search = |search: &Search| {
        let words: Vec<&str> = search.meant.split(' ').collect();
        let fits = |(number, house): &(usize, &SampleRestaurant)| {
            let away_m = travel::distance_m(house.position, search.home);
            away_m <= house.radius_m as f64
                && texts[*number].iter().any(|text| has_all(text, &words))
        };
        houses.iter().enumerate().filter(fits).map(|(number, _)| number).collect::<HashSet<_>>()
    };
    searches.iter().take(JUDGED).map(of_search).collect()
}

/// Text about the restaurant itself, and one text for each dish.
fn texts(house: &SampleRestaurant) -> Vec<String> {
    let own = plain(&format!("{} {} {}", house.name, house.cuisine, house.street));
    let dishes = house.dishes.iter().map(|dish| format!("{} {}", dish.title, dish.description));
    [own].into_iter().chain(dishes.map(|dish| plain(&dish))).collect()
}

fn has_all(text: &str, words: &[&str]) -> bool {
    words.iter().all(|word| text.split(' ').any(|part| part == *word))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recall_is_share_of_relevant_restaurants_among_first_results() {
        let task = Task::new(Point { lat: 43.55, lng: -5.92 }, 300, None);
        let relevant = relevant(&task.houses, &task.searches);
        assert!(relevant.iter().any(|all| !all.is_empty()));
        let complete: Vec<Vec<usize>> =
            relevant.iter().map(|all| all.iter().copied().collect()).collect();
        assert!((task.recall(&complete).all - 1.0).abs() < f64::EPSILON);
        // Results after the first 20 do not count.
        let late: Vec<Vec<usize>> =
            complete.iter().map(|all| [&[usize::MAX; FIRST][..], all].concat()).collect();
        assert!(task.recall(&late).all < 0.2, "{:?}", task.recall(&late));
    }

    #[test]
    fn restaurant_is_relevant_only_if_all_search_words_occur_in_the_same_dish() {
        let texts = ["casa roma", "spicy ramen with egg", "fresh gyoza with pork"];
        let fits = |words: &[&str]| texts.iter().any(|text| has_all(text, words));
        assert!(fits(&["ramen", "egg"]));
        assert!(!fits(&["ramen", "pork"]));
        assert!(!fits(&["rame"]));
    }
}
