//! Counts the restaurants that serve an address, for each choice of a filter.

use super::{Door, fails};
use search::Counted;
use std::sync::Arc;

impl Door<'_> {
    /// Collects all restaurants that serve the address, with the filters in [`fails`] that each one
    /// does not match.
    pub fn count(&self) -> Vec<Counted> {
        let all = self.table.all();
        let here = all.filter(|(spot, kitchen)| {
            self.reaches(spot, kitchen).is_some() && self.is_wanted(spot, kitchen)
        });
        here.map(|(spot, kitchen)| Counted {
            number: kitchen.number,
            fails: self.fails(spot, kitchen),
        })
        .collect()
    }

    /// Number of restaurants for each cuisine, highest first. Ignores the cuisine filter, so that
    /// customers see how many restaurants another choice would give.
    pub fn cuisines(&self, counted: &[Counted]) -> Vec<(Arc<str>, u32)> {
        let names = self.table.cuisines();
        let mut counts = vec![0; names.len()];
        for restaurant in counted.iter().filter(|it| it.fails & !fails::CUISINE == 0) {
            let cuisines = self.table.kitchen(restaurant.number).map(|it| &*it.cuisines);
            for cuisine in cuisines.unwrap_or_default() {
                counts[usize::from(*cuisine)] += 1;
            }
        }
        let mut all: Vec<(Arc<str>, u32)> =
            names.iter().cloned().zip(counts).filter(|(_, count)| *count > 0).collect();
        all.sort_unstable_by(|one, other| other.1.cmp(&one.1).then_with(|| one.0.cmp(&other.0)));
        all
    }

    /// Number of restaurants for each of the four price levels. Ignores the price level filter, so
    /// that customers see how many restaurants another choice would give.
    pub fn price_levels(&self, counted: &[Counted]) -> [u32; 4] {
        let mut counts = [0; 4];
        for restaurant in counted.iter().filter(|it| it.fails & !fails::PRICE_LEVEL == 0) {
            let kitchen = self.table.kitchen(restaurant.number);
            let level = kitchen.and_then(|kitchen| self.table.price_level(kitchen));
            if let Some(count) = level.and_then(|level| counts.get_mut(usize::from(level) - 1)) {
                *count += 1;
            }
        }
        counts
    }

    /// Number of restaurants with an offer. Ignores the filter for offers.
    pub fn offers(&self, counted: &[Counted]) -> u32 {
        let others_pass = counted.iter().filter(|it| it.fails & !fails::OFFER == 0);
        let kitchens = others_pass.filter_map(|it| self.table.kitchen(it.number));
        kitchens.filter(|kitchen| self.offer(kitchen).is_some()).count() as u32
    }
}
