//! Says which restaurants serve the user. A search scores only these, and asks its caller about
//! each restaurant at most once.

use crate::error::SearchError;
use crate::postings::TextIndex;
use crate::query::{Horizon, Query, Standing};
use crate::schema::TEXT_FIELDS;
use domain::ids::RestaurantId;
use std::cell::{Cell, RefCell};

/// Distance by which rounded places may be wrong, in metres.
const SLACK_M: f32 = 1.0;
/// Places in [`Nearby::visible`] that stand for no restaurant.
const NOT_ASKED: u32 = 0;
const HIDDEN: u32 = u32::MAX;

/// Id and place of a restaurant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Location {
    pub(crate) id: RestaurantId,
    pub(crate) place_m: [i32; 2],
}

/// Restaurants that one search may show.
pub(crate) struct Nearby<'a, 'q> {
    /// Ids and places of all restaurants by their numbers.
    pub(crate) locations: &'a [Location],
    horizon: Horizon,
    standing: &'q dyn Fn(u32) -> Standing<'q>,
    /// For each restaurant, its place in `visible` counted from 1.
    places: Vec<Cell<u32>>,
    visible: RefCell<Vec<Standing<'q>>>,
}

impl<'a, 'q> Nearby<'a, 'q> {
    pub(crate) fn of(query: &Query<'q>, locations: &'a [Location]) -> Self {
        let horizon = query.horizon.unwrap_or(Horizon { from: [0.0; 2], within_m: f32::INFINITY });
        let places = vec![Cell::new(NOT_ASKED); locations.len()];
        Self { locations, horizon, standing: query.standing, places, visible: RefCell::default() }
    }

    /// Returns the square of a restaurant's distance from the user, in square metres.
    pub(crate) fn squared_distance(&self, number: u32) -> f32 {
        let ([east, north], from) = (self.locations[number as usize].place_m, self.horizon.from);
        let (east, north) = (east as f32 - from[0], north as f32 - from[1]);
        east * east + north * north
    }

    /// Returns whether the user may see a restaurant.
    pub(crate) fn has(&self, number: u32) -> bool {
        let (place, within_m) = (&self.places[number as usize], self.horizon.within_m + SLACK_M);
        if place.get() == NOT_ASKED {
            let is_within = self.squared_distance(number) <= within_m * within_m;
            let standing = is_within.then(|| (self.standing)(number));
            place.set(standing.filter(|it| it.worth.factor().is_some()).map_or(HIDDEN, |it| {
                let mut visible = self.visible.borrow_mut();
                visible.push(it);
                visible.len() as u32
            }));
        }
        place.get() != HIDDEN
    }

    /// Returns the state of a restaurant. `None` if it is hidden.
    pub(crate) fn standing(&self, number: u32) -> Option<Standing<'q>> {
        let place = self.has(number).then(|| self.places[number as usize].get())?;
        Some(self.visible.borrow()[place as usize - 1])
    }

    /// Returns whether a text of a restaurant that the user may see contains a word.
    pub(crate) fn has_word(&self, index: &TextIndex, word: &str) -> Result<bool, SearchError> {
        let entry = index.dictionary.get(word);
        for place in 0..TEXT_FIELDS {
            let mut documents = index.postings(place, entry)?.documents.iter();
            if documents.any(|it| self.has(index.owners[*it as usize].restaurant)) {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
