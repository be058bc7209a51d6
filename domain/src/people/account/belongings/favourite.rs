//! Favourite restaurants and dishes of customers.

use super::{Belongings, ChangeResult, room};
use crate::ids::{DishId, RestaurantId};
use crate::limits::FAVOURITES;
use crate::outcome::Stop;
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// A favourite restaurant or dish.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Favourite {
    Restaurant(RestaurantId),
    Dish(RestaurantId, DishId),
}

/// Adds or removes a favourite. At most 200 for each person. A removed one need not exist any more.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetFavourite {
    pub favourite: Favourite,
    /// Whether to add the favourite (`true`) or remove it.
    pub is_one: bool,
}

impl SetFavourite {
    pub(super) fn apply(
        self,
        city: &impl View,
        all: &mut Belongings,
    ) -> Result<ChangeResult, Stop> {
        let Self { favourite, is_one } = self;
        let was_one = all.favourites.contains(&favourite);
        if was_one == is_one {
            return Ok(ChangeResult::Was(all.revision));
        }
        if !is_one {
            all.favourites.retain(|it| *it != favourite);
            return Ok(ChangeResult::Changed);
        }
        match favourite {
            Favourite::Restaurant(id) => {
                city.restaurant(id)?.ok_or(Rejection::RestaurantUnknown)?;
            }
            Favourite::Dish(restaurant_id, id) => {
                let dish = city.dish(restaurant_id, id)?.filter(|dish| !dish.archived);
                dish.ok_or(Rejection::DishUnknown)?;
            }
        }
        room(all.favourites.len(), FAVOURITES)?;
        all.favourites.push(favourite);
        Ok(ChangeResult::Changed)
    }
}
