//! Weights by which searches rank their results. Operators set them for the whole city.

use crate::field;
use crate::limits::{SEARCH_HALF_SCORE_M, SEARCH_WEIGHT_MILLIONTHS};
use crate::rejection::Rejection;
use serde::{Deserialize, Serialize};

/// The weight 1.0, expressed in millionths.
const ONE: i64 = 1_000_000;

/// Weights of the parts of a search score. They change the order of results, and hide none.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchWeights {
    /// Weight of a word in the name of a dish or restaurant.
    pub name_millionths: u32,
    /// Weight of a word in a cuisine.
    pub cuisine_millionths: u32,
    /// Weight of a word in the name of a dish's restaurant.
    pub restaurant_name_millionths: u32,
    /// Weight of a word in the description of a dish.
    pub description_millionths: u32,
    /// Weight of a word in a restaurant's address.
    pub area_millionths: u32,
    /// Weight of a match with a dish or cuisine that the search text names, in any language.
    pub concept_millionths: u32,
    /// Weight of the beginning of a word, as a share of the whole word.
    pub prefix_millionths: u32,
    /// Weight of a word that is written with other spacing, as one word instead of two or the
    /// reverse. A share of the exact word's weight.
    pub joined_millionths: u32,
    /// Weight of a word with one typo, as a share of the right word.
    pub one_typo_millionths: u32,
    /// Weight of a word with two typos, as a share of the right word.
    pub two_typos_millionths: u32,
    /// Share of a score that depends on the restaurant's rating.
    pub rating_millionths: u32,
    /// Distance in metres at which a search result scores half as much as at distance zero.
    pub half_score_m: u32,
}

/// Default search weights. They are not stored in the replicated state, so changing them requires a
/// new feature level.
impl Default for SearchWeights {
    fn default() -> Self {
        Self {
            name_millionths: 3_000_000,
            cuisine_millionths: 2_000_000,
            restaurant_name_millionths: 2_000_000,
            description_millionths: 1_000_000,
            area_millionths: 1_000_000,
            concept_millionths: 2_000_000,
            prefix_millionths: 700_000,
            joined_millionths: 900_000,
            one_typo_millionths: 500_000,
            two_typos_millionths: 300_000,
            rating_millionths: 400_000,
            half_score_m: 5_000,
        }
    }
}

impl SearchWeights {
    /// Rejects a weight that is out of range. Only the weight of the rating may be 0.
    pub(super) fn check(&self) -> Result<(), Rejection> {
        for (name, value, range) in [
            ("/name_millionths", self.name_millionths, 1..=SEARCH_WEIGHT_MILLIONTHS),
            ("/cuisine_millionths", self.cuisine_millionths, 1..=SEARCH_WEIGHT_MILLIONTHS),
            (
                "/restaurant_name_millionths",
                self.restaurant_name_millionths,
                1..=SEARCH_WEIGHT_MILLIONTHS,
            ),
            ("/description_millionths", self.description_millionths, 1..=SEARCH_WEIGHT_MILLIONTHS),
            ("/area_millionths", self.area_millionths, 1..=SEARCH_WEIGHT_MILLIONTHS),
            ("/concept_millionths", self.concept_millionths, 1..=SEARCH_WEIGHT_MILLIONTHS),
            ("/prefix_millionths", self.prefix_millionths, 1..=ONE),
            ("/joined_millionths", self.joined_millionths, 1..=ONE),
            ("/one_typo_millionths", self.one_typo_millionths, 1..=ONE),
            ("/two_typos_millionths", self.two_typos_millionths, 1..=ONE),
            ("/rating_millionths", self.rating_millionths, 0..=ONE),
            ("/half_score_m", self.half_score_m, 1..=SEARCH_HALF_SCORE_M),
        ] {
            field::number(name, value.into(), range)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::city::{SetTerms, TermsSection};
    use crate::command::Command;
    use crate::level::Level;

    #[test]
    fn search_weights_need_feature_level_two_and_other_city_terms_do_not() {
        let since = |section| {
            let wish = SetTerms { if_version: None, effective_from: None, section };
            Command::SetTerms(Box::new(wish)).since()
        };
        assert_eq!(since(TermsSection::Search(SearchWeights::default())), Level::TWO);
        assert_eq!(since(TermsSection::Zones(Vec::new())), Level::ONE);
    }

    #[test]
    fn weight_out_of_range_is_rejected() {
        let usual = SearchWeights::default();
        assert_eq!(SearchWeights { rating_millionths: 0, ..usual }.check(), Ok(()));
        assert!(SearchWeights { name_millionths: 0, ..usual }.check().is_err());
        assert!(SearchWeights { one_typo_millionths: 1_000_001, ..usual }.check().is_err());
        assert!(SearchWeights { half_score_m: 0, ..usual }.check().is_err());
    }
}
