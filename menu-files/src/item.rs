//! A dish whose rows are being read. A dish with several sizes has one row for each size.

use crate::cells::CellPosition;
use crate::currency::Currency;
use crate::price::Price;
use crate::text::same_name;
use crate::{FileDish, Remark, Variation};
use domain::limits::GROUP_OPTIONS;
use domain::money::Money;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// Numbers by which spreadsheet programs store the days from 2000 to 2049.
const DAYS: RangeInclusive<i64> = 36_526..=54_789;
/// A price may really be a date that was converted to a number. This is assumed if it is more than
/// this many times the usual price.
const FAR_ABOVE: i64 = 50;
/// Minimum number of prices that a file needs for its typical price to be determined, against which
/// outliers are detected.
const USUAL: usize = 3;
/// Text for users that explains how a dish without a price is imported.
const WITHOUT: &str = "what is new to the menu stays hidden until you give it a price and show it, \
    and other dishes keep theirs";

/// A dish, collected from all its rows.
#[derive(Debug)]
pub(crate) struct DishDraft {
    pub(crate) place: CellPosition,
    pub(crate) keys: Vec<String>,
    pub(crate) name: String,
    pub(crate) description: Option<String>,
    pub(crate) category: Option<String>,
    pub(crate) question: Option<String>,
    pub(crate) hidden: Option<bool>,
    pub(crate) groups: Vec<String>,
    pub(crate) sizes: Vec<Size>,
    /// Whether any of its rows has a problem.
    pub(crate) is_broken: bool,
}

/// A size of a dish, as read from one row.
#[derive(Debug)]
pub(crate) struct Size {
    pub(crate) place: CellPosition,
    pub(crate) name: String,
    pub(crate) price: Price,
}

impl Size {
    /// Price in the city's currency. `None` if it is not known.
    fn amount(&self) -> Option<Money> {
        match self.price {
            Price::Amount(amount) => Some(amount),
            Price::Foreign(_) | Price::Open => None,
        }
    }
}

impl DishDraft {
    /// Returns whether a row with this size continues the dish, instead of beginning another dish
    /// with the same name.
    pub(crate) fn goes_on(&self, size: &str) -> bool {
        let is_new = |known: &Size| !known.name.is_empty() && !same_name(&known.name, size);
        self.sizes.len() > GROUP_OPTIONS || self.sizes.iter().all(is_new)
    }

    /// Price of the dish, or of its cheapest size. `None` if all prices are 0: tills write 0 if the
    /// price depends on options, and no dish must become free by mistake.
    fn price(&self) -> Option<Money> {
        let amounts = || self.sizes.iter().filter_map(Size::amount);
        amounts().min().filter(|_| amounts().any(|amount| amount > Money::ZERO))
    }

    /// Notes about the prices. Prices in other currencies are reported once for all dishes.
    pub(crate) fn notes(&self) -> Vec<Remark> {
        let (name, has_price) = (&self.name, self.price().is_some());
        let said = |size: &Size| {
            let text = match (&size.price, has_price) {
                (Price::Amount(amount), _) if *amount > Money::ZERO => return None,
                (Price::Amount(_), true) => format!("{name} costs nothing as {}", size.name),
                (Price::Amount(_), false) => {
                    format!("{name} costs 0, as if its price was not known: {WITHOUT}")
                }
                (Price::Foreign(_) | Price::Open, true) => {
                    format!("{name} has no price as {}, which was left out", size.name)
                }
                (Price::Open, false) => format!("{name} has no amount for a price: {WITHOUT}"),
                (Price::Foreign(_), false) => return None,
            };
            Some(Remark { place: Some(size.place.clone()), text })
        };
        self.sizes.iter().filter_map(said).collect()
    }

    /// Checks that all sizes have different names.
    pub(crate) fn check(&mut self) -> Vec<Remark> {
        if self.sizes.len() < 2 {
            return Vec::new();
        }
        if self.sizes.len() > GROUP_OPTIONS {
            self.is_broken = true;
            let text = format!("{} has more than {GROUP_OPTIONS} sizes", self.name);
            return vec![Remark { place: Some(self.place.clone()), text }];
        }
        let mut problems = Vec::new();
        for (number, size) in self.sizes.iter().enumerate() {
            let known = self.sizes[..number].iter().any(|known| same_name(&known.name, &size.name));
            let name = &self.name;
            let text = match size.name.as_str() {
                "" => format!("{name} has several prices, and no word says for what this one is"),
                size if known => format!("{name} has the size {size} twice"),
                _ => continue,
            };
            problems.push(Remark { place: Some(size.place.clone()), text });
        }
        self.is_broken |= !problems.is_empty();
        problems
    }

    /// The finished dish. `None` if it has a problem.
    pub(crate) fn done(self) -> Option<FileDish> {
        if self.is_broken {
            return None;
        }
        let price = self.price();
        let sizes = self.sizes.into_iter().filter(|_| price.is_some());
        let named = |size: Size| Some(Variation { price: size.amount()?, name: size.name });
        let mut variations: Vec<Variation> = sizes.filter_map(named).collect();
        let only = if variations.len() == 1 { variations.pop() } else { None };
        Some(FileDish {
            place: self.place,
            keys: self.keys,
            name: self.name,
            description: self.description,
            category: self.category,
            price,
            size: only.map(|size| size.name).filter(|name| !name.is_empty()),
            variations,
            question: self.question,
            hidden: self.hidden,
            groups: self.groups,
        })
    }
}

/// Reports currencies other than the city's, each with the place of its first price.
pub(crate) fn foreign(items: &[DishDraft], currency: &Currency) -> Vec<Remark> {
    let mut found: BTreeMap<&str, (usize, &CellPosition)> = BTreeMap::new();
    for size in items.iter().flat_map(|item| &item.sizes) {
        if let Price::Foreign(code) = &size.price {
            found.entry(code).or_insert((0, &size.place)).0 += 1;
        }
    }
    let remark = |(code, (count, place)): (&str, (usize, &CellPosition))| {
        let (own, prices) = (&currency.code, if count == 1 { "price is" } else { "prices are" });
        let text = format!(
            "{count} {prices} in {code}, and this city counts in {own}: {WITHOUT}; if the numbers \
             are right as they are, import the file again and say that its currency is {code}"
        );
        Remark { place: Some(place.clone()), text }
    };
    found.into_iter().map(remark).collect()
}

/// Finds prices that a spreadsheet program converted to a date and then to a number: 12.5 becomes
/// 46154 in 2026.
pub(crate) fn check_dates(items: &mut [DishDraft], currency: &Currency) -> Vec<Remark> {
    let one = 10_i64.pow(u32::try_from(currency.decimals).unwrap_or(0));
    let all = items.iter().flat_map(|item| item.sizes.iter().filter_map(Size::amount));
    let mut prices: Vec<i64> = all.map(|price| price.0).collect();
    prices.sort_unstable();
    let usual = prices.get(prices.len() / 2).copied().filter(|_| prices.len() >= USUAL);
    let Some(usual) = usual.filter(|usual| *usual > 0) else { return Vec::new() };
    let is_day =
        |price: i64| price % one == 0 && DAYS.contains(&(price / one)) && price / FAR_ABOVE > usual;
    let mut problems = Vec::new();
    for item in items {
        for size in &item.sizes {
            let Some(price) = size.amount().filter(|price| is_day(price.0)) else { continue };
            let days = price.0 / one;
            let text = format!("{days} is how a spreadsheet program writes a date; type the price");
            problems.push(Remark { place: Some(size.place.clone()), text });
            item.is_broken = true;
        }
    }
    problems
}
