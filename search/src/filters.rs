//! Filters for dishes and for the restaurants that sell them.
//!
//! Request parameters fill these filters, and so do phrases in the search text, such as "vegan" or
//! "under 10 euros".

use domain::menu::{Allergen, Diet};
use domain::money::Money;

/// Maximum number of variants of a dish whose allergens are kept. Leaving out others can hide a
/// safe dish, but never shows an unsafe one.
const VARIANTS: usize = 6;

/// Allergens that no dish of a diet has.
pub fn allergens_against(diet: Diet) -> &'static [Allergen] {
    use Allergen::{Crustaceans, Eggs, Fish, Gluten, Milk, Molluscs};
    match diet {
        Diet::Vegan => &[Milk, Eggs, Fish, Crustaceans, Molluscs],
        Diet::Vegetarian => &[Fish, Crustaceans, Molluscs],
        Diet::Kosher => &[Crustaceans, Molluscs],
        Diet::GlutenFree => &[Gluten],
        Diet::Halal | Diet::LactoseFree | Diet::LowSugar | Diet::Organic => &[],
    }
}

/// Set of diets that a dish is suitable for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Diets(u16);

impl Diets {
    /// Diets of a dish as declared on the menu. A vegan dish also counts as vegetarian and as
    /// free of lactose, even if the menu does not declare it.
    pub fn of_dish<'a>(diets: impl IntoIterator<Item = &'a Diet>) -> Self {
        diets.into_iter().copied().collect::<Self>().with_implied()
    }

    pub(crate) fn with_implied(self) -> Self {
        match self.has(Diet::Vegan) {
            true => self.and(Self::from_iter([Diet::Vegetarian, Diet::LactoseFree])),
            false => self,
        }
    }

    /// Diets that a dish still suits with options that have these allergens.
    #[must_use]
    pub fn after_adding(self, added: Allergens) -> Self {
        self.filter(|diet| {
            let milk = (diet == Diet::LactoseFree).then_some(Allergen::Milk);
            !added.has_any(allergens_against(diet).iter().copied().chain(milk).collect())
        })
    }

    /// The diets for which `keeps` is true.
    #[must_use]
    pub fn filter(self, keeps: impl Fn(Diet) -> bool) -> Self {
        use Diet::{GlutenFree, Halal, Kosher, LactoseFree, LowSugar, Organic, Vegan, Vegetarian};
        let all = [Vegan, Vegetarian, Halal, Kosher, GlutenFree, LactoseFree, LowSugar, Organic];
        all.into_iter().filter(|diet| self.has(*diet) && keeps(*diet)).collect()
    }

    /// Whether the set contains a diet.
    pub fn has(self, diet: Diet) -> bool {
        self.0 & (1 << diet as u16) != 0
    }

    /// Whether the set is empty.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Whether this set contains all diets of the other one.
    pub fn has_all(self, others: Self) -> bool {
        self.0 & others.0 == others.0
    }

    /// Union of both sets.
    #[must_use]
    pub fn and(self, others: Self) -> Self {
        Self(self.0 | others.0)
    }
}

impl FromIterator<Diet> for Diets {
    fn from_iter<T: IntoIterator<Item = Diet>>(diets: T) -> Self {
        Self(diets.into_iter().fold(0, |bits, diet| bits | (1 << diet as u16)))
    }
}

/// Set of allergens. A dish with required choices has one set for each way to order it: with either
/// cheese or nuts, it suits people who avoid one of them, but not those who avoid both.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Allergens([u16; VARIANTS]);

impl Allergens {
    /// Value for a dish whose allergens are not stated. It may contain any of them.
    pub const UNKNOWN: Self = Self([u16::MAX; VARIANTS]);

    /// Whether the set is empty.
    pub fn is_empty(self) -> bool {
        self.0[0] == 0
    }

    /// Whether every variant has one of the allergens of a plain set.
    pub fn has_any(self, others: Self) -> bool {
        self.0.iter().all(|variant| variant & others.0[0] != 0)
    }

    /// Union of both sets.
    #[must_use]
    pub fn and(self, others: Self) -> Self {
        Self::smallest(self.variants().flat_map(|own| others.variants().map(move |it| own | it)))
    }

    /// Allergens of a choice between two foods.
    #[must_use]
    pub fn or(self, others: Self) -> Self {
        Self::smallest(self.variants().chain(others.variants()))
    }

    /// Distinct variants. Unused places repeat the first one.
    fn variants(self) -> impl Iterator<Item = u16> {
        let first = self.0[0];
        std::iter::once(first).chain(self.0.into_iter().filter(move |it| *it != first))
    }

    /// Keeps the variants with the fewest allergens, and none that only adds to another.
    fn smallest(variants: impl Iterator<Item = u16>) -> Self {
        let mut variants: Vec<u16> = variants.collect();
        variants.sort_unstable_by_key(|it| (it.count_ones(), *it));
        let (mut kept, mut count) = ([variants[0]; VARIANTS], 1);
        for variant in variants {
            if count < VARIANTS && kept.iter().all(|smaller| smaller & !variant != 0) {
                kept[count] = variant;
                count += 1;
            }
        }
        Self(kept)
    }
}

impl FromIterator<Allergen> for Allergens {
    fn from_iter<T: IntoIterator<Item = Allergen>>(allergens: T) -> Self {
        Self([allergens.into_iter().fold(0, |bits, it| bits | (1 << it as u16)); VARIANTS])
    }
}

/// Current data of a dish, which filters compare with their values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DishFacts {
    /// Current price, without options.
    pub price: Money,
    /// Diets that the dish is suitable for.
    pub diets: Diets,
    /// Allergens in the dish.
    pub allergens: Allergens,
    /// Whether customers can see the dish.
    pub visible: bool,
    /// Whether price or availability depends on the hour, the stock or the kind of order. `price`
    /// is then the lowest one.
    pub varies: bool,
}

/// Filters of a search. The default filters nothing.
///
/// This crate applies the filters for dishes: `diets`, `without` and `highest_price`. The caller
/// applies the filters for restaurants, because it knows the user's location and which restaurants
/// are open. See [`Standing`](crate::Standing).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Filters {
    /// Diets that a dish must all be suitable for.
    pub diets: Diets,
    /// Allergens that a dish must not contain.
    pub without: Allergens,
    /// Highest price of a dish.
    pub highest_price: Option<Money>,
    /// Whether the restaurant must accept orders at the requested time.
    pub open: bool,
    /// Cuisines in lower case. The restaurant must offer one of them. If empty, all cuisines match.
    pub cuisines: Vec<String>,
    /// Highest delivery fee.
    pub highest_fee: Option<Money>,
    /// Longest delivery time in minutes.
    pub longest_minutes: Option<i64>,
    /// Price levels, from 1 for the cheapest. If empty, all levels match.
    pub price_levels: Vec<u8>,
    /// Lowest average rating.
    pub least_stars: Option<f64>,
    /// True if the restaurant must have an offer.
    pub offers: bool,
    /// Required value of the restaurant's mark for invented data. `None` allows both.
    pub sample: Option<bool>,
}

impl Filters {
    /// Whether any of the filters applies to dishes and not to restaurants.
    pub fn ask_for_dishes(&self) -> bool {
        !self.diets.is_empty() || !self.without.is_empty() || self.highest_price.is_some()
    }

    /// Whether a dish matches all filters for dishes.
    pub fn fit(&self, dish: &DishFacts) -> bool {
        dish.visible
            && dish.diets.has_all(self.diets)
            && !dish.allergens.has_any(self.without)
            && self.highest_price.is_none_or(|highest| dish.price <= highest)
    }

    /// Whether at least one of these dishes matches all filters for dishes. Always true if no such
    /// filter is set.
    pub fn fit_one_of(&self, dishes: &[DishFacts]) -> bool {
        !self.ask_for_dishes() || dishes.iter().any(|dish| self.fit(dish))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dish(price: i64, diets: &[Diet], allergens: Allergens) -> DishFacts {
        DishFacts {
            price: Money(price),
            diets: Diets::of_dish(diets),
            allergens,
            visible: true,
            varies: false,
        }
    }

    #[test]
    fn dish_passes_only_if_it_matches_every_filter() {
        let ramen = dish(1_200, &[Diet::Vegan], [Allergen::Gluten].into_iter().collect());
        let rice = dish(600, &[Diet::GlutenFree], Allergens::default());
        let soup = dish(500, &[Diet::Vegan, Diet::GlutenFree], Allergens::UNKNOWN);
        let fits = |filters: Filters| {
            [ramen, rice, soup].map(|dish| if filters.fit(&dish) { 'x' } else { '-' })
        };
        let diets = |diets: &[Diet]| Filters {
            diets: diets.iter().copied().collect(),
            ..Filters::default()
        };
        let without =
            |allergen| Filters { without: [allergen].into_iter().collect(), ..Filters::default() };
        assert_eq!(fits(Filters::default()), ['x', 'x', 'x']);
        assert_eq!(fits(diets(&[Diet::Vegetarian])), ['x', '-', 'x'], "what is vegan is that too");
        assert_eq!(fits(diets(&[Diet::Vegan, Diet::GlutenFree])), ['-', '-', 'x']);
        assert_eq!(fits(diets(&[Diet::Halal])), ['-', '-', '-']);
        assert_eq!(fits(without(Allergen::Gluten)), ['-', 'x', '-'], "nobody says what is in soup");
        assert_eq!(fits(without(Allergen::Nuts)), ['x', 'x', '-']);
        let cheap = Filters { highest_price: Some(Money(600)), ..diets(&[Diet::Vegan]) };
        assert_eq!(fits(cheap.clone()), ['-', '-', 'x']);
        assert!(cheap.fit_one_of(&[ramen, soup]) && !cheap.fit_one_of(&[ramen, rice]));
        assert!(Filters::default().fit_one_of(&[]) && !cheap.fit_one_of(&[]));
        let hidden = DishFacts { visible: false, ..rice };
        assert!(!Filters::default().fit(&hidden));
    }
}
