//! Joins dishes that occur more than once in a file. Delivery platforms repeat popular dishes, and
//! some exports repeat a dish for every list that contains it.

use crate::cells::CellPosition;
use crate::text::{bare, name_key};
use crate::{FileContents, FileDish, FileError, MenuFile, ReadOptions, Remark};
use std::collections::BTreeMap;

/// Categories that delivery platforms create automatically, such as "popular". They are not part of
/// the restaurant's menu.
const PICKS: [&str; 16] = [
    "picked for you",
    "most popular",
    "popular",
    "popular items",
    "featured",
    "featured items",
    "recommended",
    "beliebt",
    "beliebte gerichte",
    "populares",
    "los mas vendidos",
    "les plus populaires",
    "i piu venduti",
    "mais vendidos",
    "en cok satanlar",
    "najpopularniejsze",
];

/// A dish with its category, which is normalized for comparisons.
struct UniqueDish {
    dish: FileDish,
    category: Option<String>,
    /// Whether the dish has no category, or only one that a delivery platform created.
    is_pick: bool,
    /// Whether a second dish with the same name has another price, so that it is unknown which one
    /// is right.
    is_doubtful: bool,
}

/// Joins equal dishes, and reports those with the same name and different prices or contents.
///
/// # Errors
/// If the reading was cancelled.
pub(crate) fn join(file: &mut MenuFile, options: &ReadOptions) -> Result<(), FileError> {
    drop_drafts(file);
    drop_shared_keys(&mut file.dishes);
    let mut all: Vec<UniqueDish> = Vec::with_capacity(file.dishes.len());
    let mut by_name: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for dish in std::mem::take(&mut file.dishes) {
        options.go_on()?;
        let dish = UniqueDish::new(dish);
        let named = by_name.entry(name_key(&dish.dish.name)).or_default();
        let found = named.iter().find_map(|at| Some((*at, judge(&all[*at], &dish)?)));
        let Some((at, judged)) = found else {
            named.push(all.len());
            all.push(dish);
            continue;
        };
        let (place, known) = (dish.dish.place.clone(), &mut all[at]);
        match judged {
            RowComparison::Same => {
                file.notes.push(remark(place, &known.dish, "is in the menu once"));
                known.add(dish);
            }
            RowComparison::Contradicts(what) => {
                let why = format!("has {what} there; give them different names, or remove one");
                file.problems.push(remark(place, &known.dish, &why));
                known.is_doubtful = true;
            }
        }
    }
    let sure = all.into_iter().filter(|kept| !kept.is_doubtful);
    file.dishes = sure.map(|kept| kept.dish).collect();
    Ok(())
}

/// Removes dishes that are not for sale if the file also has them on sale. Nothing of such a draft
/// reaches the live dish.
fn drop_drafts(file: &mut MenuFile) {
    let key = |dish: &FileDish| (name_key(&dish.name), dish.category.as_deref().map(name_key));
    let live = file.dishes.iter().filter(|dish| dish.hidden != Some(true));
    let live: BTreeMap<_, _> = live.map(|dish| (key(dish), dish.place.clone())).collect();
    file.dishes.retain(|dish| {
        if dish.hidden != Some(true) {
            return true;
        }
        let (name, category) = key(dish);
        // A dish without a category sorts first, and is the same as any other of its name.
        let first = live.range((name.clone(), None)..).next();
        let first = first
            .filter(|((other, own), _)| *other == name && (own.is_none() || category.is_none()));
        let Some(place) = first.map(|(_, place)| place).or_else(|| live.get(&(name, category)))
        else {
            return true;
        };
        let text = format!("{} is not for sale here, so only {place} is read", dish.name);
        file.notes.push(Remark { place: Some(dish.place.clone()), text });
        false
    });
}

/// Removes ids that belong to several dishes, because they identify none of them.
fn drop_shared_keys(dishes: &mut [FileDish]) {
    let mut names: BTreeMap<String, Option<String>> = BTreeMap::new();
    for dish in dishes.iter() {
        let name = name_key(&dish.name);
        for own in &dish.keys {
            let known = names.entry(own.clone()).or_insert_with(|| Some(name.clone()));
            if known.as_ref() != Some(&name) {
                *known = None;
            }
        }
    }
    for dish in dishes {
        dish.keys.retain(|own| names.get(own).is_some_and(Option::is_some));
        dish.keys.dedup();
    }
}

/// Result of comparing two rows with the same name.
enum RowComparison {
    Same,
    /// The rows differ, in the way that the text names.
    Contradicts(&'static str),
}

/// Compares two dishes with the same name. `None` if they are different dishes, for example the
/// chicken of two curries.
fn judge(one: &UniqueDish, other: &UniqueDish) -> Option<RowComparison> {
    let (first, second) = (&one.dish, &other.dish);
    let is_open = first.price.is_none() || second.price.is_none();
    let sizes =
        [first, second].map(|dish| dish.variations.iter().map(|size| (&size.name, size.price)));
    let [sizes, other_sizes] = sizes;
    let same_price = is_open || (first.price == second.price && sizes.eq(other_sizes));
    let same_list = match (&one.category, &other.category) {
        (Some(one), Some(other)) => one == other,
        _ => true,
    };
    let same_key = second.keys.iter().any(|own| first.keys.contains(own));
    let other_key = !same_key && !first.keys.is_empty() && !second.keys.is_empty();
    let is_repeated = one.is_pick || other.is_pick;
    let is_silent = [first, second].iter().any(|dish| dish.contents == FileContents::default());
    let same_contents =
        first.contents == second.contents && (is_open || first.variations == second.variations);
    match (same_price, same_list) {
        (true, _) if !same_contents && (other_key || !is_silent) => (same_list && !other_key)
            .then_some(RowComparison::Contradicts("other allergens or diets")),
        (true, _) if same_key || is_repeated => Some(RowComparison::Same),
        // Different ids in the till mean different dishes.
        _ if other_key => None,
        (true, true) => Some(RowComparison::Same),
        (false, true) => Some(RowComparison::Contradicts("another price")),
        (_, false) => None,
    }
}

impl UniqueDish {
    fn new(dish: FileDish) -> Self {
        let category = dish.category.as_deref().map(name_key);
        let is_pick =
            category.as_deref().is_none_or(|category| PICKS.contains(&bare(category).as_str()));
        Self { dish, category, is_pick, is_doubtful: false }
    }

    /// Adds the values of another row of the same dish.
    fn add(&mut self, mut other: Self) {
        if self.is_pick && !other.is_pick {
            (self.category, self.is_pick) = (other.category, false);
            self.dish.category = other.dish.category.take();
            self.dish.category_titles = std::mem::take(&mut other.dish.category_titles);
        }
        let (kept, dish) = (&mut self.dish, other.dish);
        let is_silent = kept.contents == FileContents::default();
        if kept.price.is_none() || (is_silent && dish.price.is_some()) {
            (kept.price, kept.size, kept.variations) = (dish.price, dish.size, dish.variations);
            kept.off_sale.extend(dish.off_sale);
        }
        if is_silent {
            kept.contents = dish.contents;
        }
        if kept.tax_classes.is_empty() {
            kept.tax_classes = dish.tax_classes;
        }
        if kept.descriptions.is_empty() {
            kept.descriptions = dish.descriptions;
        }
        kept.description = kept.description.take().or(dish.description);
        kept.question = kept.question.take().or(dish.question);
        kept.hidden = kept.hidden.into_iter().chain(dish.hidden).min();
        for group in dish.groups {
            if !kept.groups.contains(&group) {
                kept.groups.push(group);
            }
        }
        for own in dish.keys {
            if !kept.keys.contains(&own) {
                kept.keys.push(own);
            }
        }
    }
}

fn remark(place: CellPosition, first: &FileDish, what: &str) -> Remark {
    let text = format!("{} stands in {} as well, and {what}", first.name, first.place);
    Remark { place: Some(place), text }
}
