//! Decides which dishes of a file count as alcohol: by the file, the owner's answers, and guesses.

use crate::http::request::error::{ApiError, ApiResult};
use api::codes::Code;
use domain::city::CountryTerms;
use domain::limits::ALCOHOL_AGE;
use domain::menu::Dish;
use menu_files::{AlcoholAnswers, FileDish, names_alcohol, suspect_alcohol};
use std::collections::BTreeSet;

/// Marks dishes as alcohol. It never removes a mark or lowers an age, since tills write "no" for
/// whatever nobody has entered.
#[derive(Clone, Debug, Default)]
pub(super) struct AlcoholMarker {
    pub(super) ages: CountryTerms,
    /// True if orders look at the age only, as they do below feature level 3.
    pub(super) stores_age: bool,
    /// True if new dishes are marked by guesses.
    pub(super) guesses: bool,
    pub(super) answers: AlcoholAnswers,
    /// Cells of the dishes that may be alcoholic drinks.
    pub(super) suspects: BTreeSet<String>,
    /// True if the file marks some dish as alcohol, so that its "no" is a statement, too.
    pub(super) trusts_file: bool,
    /// Number of dishes that a guess has marked.
    pub(super) marked: usize,
}

impl AlcoholMarker {
    /// Looks at the whole file. `before` has the dish of the menu for each of its dishes.
    ///
    /// # Errors
    /// An answer names neither a category nor a dish of the file.
    pub(super) fn look_at<'a>(
        &mut self,
        dishes: &[FileDish],
        before: impl Iterator<Item = Option<&'a Dish>>,
    ) -> ApiResult<()> {
        let known = self.answers.check(dishes);
        known.map_err(|why| ApiError::field(Code::ParamInvalid, "alcohol", why))?;
        self.trusts_file = dishes.iter().any(|dish| dish.contents.alcohol == Some(true));
        let stated = dishes.iter().zip(before);
        let stated = stated.map(|(dish, before)| self.stated(dish).or(before.map(|it| it.alcohol)));
        let suspects = suspect_alcohol(dishes, &stated.collect::<Vec<_>>());
        let suspects = dishes.iter().zip(suspects).filter(|(_, is_suspect)| *is_suspect);
        self.suspects = suspects.map(|(dish, _)| dish.place.address()).collect();
        Ok(())
    }

    fn stated(&self, file: &FileDish) -> Option<bool> {
        file.contents.alcohol.filter(|has| *has || self.trusts_file)
    }

    /// Sets alcohol and age. Returns a warning about a guess or a contradiction.
    pub(super) fn mark(
        &mut self,
        dish: &mut Dish,
        file: &FileDish,
        is_new: bool,
    ) -> Option<String> {
        dish.min_age = dish.min_age.max(file.contents.min_age.unwrap_or(0));
        let (name, answer) = (&file.name, self.answers.of(file));
        let stated = self.stated(file).max(answer);
        if dish.alcohol {
            let advice = "but keeps its age check: change it on the menu";
            let is_denied = file.contents.alcohol.max(answer) == Some(false);
            return is_denied.then(|| format!("{name} is said to have no alcohol, {advice}"));
        }
        if stated == Some(true) {
            self.set(dish);
            return None;
        }
        let is_named = dish.title.iter().any(|(language, name)| {
            let category = file.category_titles.get(language).or(file.category.as_ref());
            let texts = [category, dish.description.get(language)];
            let [category, description] = texts.map(|text| text.map_or("", String::as_str));
            names_alcohol(name, category, description)
        });
        let is_suspect =
            is_new && stated.is_none() && self.suspects.contains(&file.place.address());
        if !is_named && !is_suspect {
            return None;
        }
        let guess = if is_named { "seems to contain alcohol" } else { "may be an alcoholic drink" };
        if self.guesses && is_new && stated.is_none() {
            self.set(dish);
            self.marked += 1;
            let age = self.ages.age_of(dish);
            let advice = "if it has none, say so in the preview or change it on the menu";
            return Some(format!("{name} {guess}, so it gets the minimum age {age}: {advice}"));
        }
        let sold = match dish.min_age {
            0 => "without an age check".to_owned(),
            age if age < self.ages.lower_alcohol_age.or(self.ages.alcohol_age)? => {
                format!("from {age}")
            }
            _ => return None,
        };
        Some(format!("{name} {guess}, but is sold {sold}: if it has some, mark it on the menu"))
    }

    /// Marks a dish. Without an age of its own, it follows that of the city.
    fn set(&self, dish: &mut Dish) {
        dish.alcohol = true;
        if self.stores_age && dish.min_age == 0 {
            dish.min_age = ALCOHOL_AGE;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{dish, file_dish};
    use super::*;

    #[test]
    fn unmarked_drink_below_the_age_of_the_city_gets_a_warning() {
        let warning = |alcohol_age| {
            let ages = CountryTerms { alcohol_age, ..CountryTerms::default() };
            let mut whisky = Dish { min_age: 18, ..dish("Whisky", 500) };
            let file = file_dish("Whisky", &[("", 500)]);
            AlcoholMarker { ages, ..AlcoholMarker::default() }.mark(&mut whisky, &file, false)
        };
        assert!(warning(Some(21)).unwrap().contains("is sold from 18"));
        assert_eq!((warning(Some(18)), warning(None)), (None, None));
    }
}
