//! Finds the allergens and diets that the words of a menu name. Words can warn; they never prove
//! that an allergen is absent.

mod sentence;
#[cfg(test)]
mod tests;
mod vocabulary;

use super::describe::names_food_against;
use super::language::Languages;
use crate::filters::{Diets, allergens_against};
use domain::ids::DishId;
use domain::menu::{Allergen, Category, Diet, Dish, DishOption, LocalizedText};
use quick_cache::sync::Cache;
use sentence::Sentence;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;
use vocabulary::{Bits, VOCABULARY, bit};

/// Maximum number of texts whose statements are kept in memory.
const CACHED_TEXTS: usize = 131_072;
/// Allergens of foods that have imitations under the same name, such as vegan cheese.
const ANIMAL: Bits = bit(Allergen::Milk)
    | bit(Allergen::Eggs)
    | bit(Allergen::Fish)
    | bit(Allergen::Crustaceans)
    | bit(Allergen::Molluscs);
/// Soft hyphen and characters without width, which pasted texts have inside words.
const INVISIBLE: [char; 5] = ['\u{ad}', '\u{200b}', '\u{200c}', '\u{200d}', '\u{feff}'];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum TextKind {
    Title,
    Description,
    Category,
}

/// Allergens and diets that a text names.
#[derive(Clone, Copy, Debug, Default)]
struct Statement {
    /// Allergens of the named ingredients.
    contains: Bits,
    /// Allergens that the named food has unless it is a special version.
    usual: Bits,
    /// Such allergens of food that comes with the dish: "served with bread".
    beside: Bits,
    /// Allergens that the whole dish is said to be free of.
    free_of: Bits,
    /// Diets that the whole dish is said to suit.
    diets: Diets,
}

impl Statement {
    /// Reads all translations of a text. Every request for a menu needs this, so it is cached.
    fn of(words: &LocalizedText, kind: TextKind) -> Self {
        // The hash has a random key, so nobody can write a text that collides with another.
        static CACHE: LazyLock<(RandomState, Cache<u64, Statement>)> =
            LazyLock::new(|| (RandomState::new(), Cache::new(CACHED_TEXTS)));
        let (hasher, cache) = &*CACHE;
        let key = hasher.hash_one((words, kind));
        cache.get(&key).unwrap_or_else(|| {
            let all = words.iter().map(|(tag, text)| Self::read(text, kind, Languages::of(&[tag])));
            let all = all.fold(Self::default(), Self::and);
            cache.insert(key, all);
            all
        })
    }

    fn read(text: &str, kind: TextKind, language: Languages) -> Self {
        let text = text.replace(INVISIBLE, "").replace(['\u{2010}', '\u{2011}'], "-");
        let mut all = Self::default();
        for sentence in text.split_inclusive(['.', ';', '!', '?', '\n']) {
            let mut read = Sentence::read(sentence, kind, language);
            if sentence.ends_with('?') {
                // "Gluten free? Ask us."
                (read.free_of, read.diets) = Default::default();
            }
            all = all.and(read);
        }
        all
    }

    fn of_dish(dish: &Dish) -> Self {
        let description = Self::of(&dish.description, TextKind::Description);
        let mut all = Self::of(&dish.title, TextKind::Title).and(description);
        let absent = dish.diet.iter().fold(0, |all, diet| all | absent_in(*diet));
        all.free_of |= absent;
        all.beside &= !absent;
        all
    }

    fn and(self, other: Self) -> Self {
        Self {
            contains: self.contains | other.contains,
            usual: self.usual | other.usual,
            beside: self.beside | other.beside,
            free_of: self.free_of | other.free_of,
            diets: self.diets.and(other.diets),
        }
    }

    fn named(self) -> BTreeSet<Allergen> {
        let named = self.contains | self.beside | self.usual & !self.free_of;
        VOCABULARY.allergens.iter().copied().filter(|it| named & bit(*it) != 0).collect()
    }
}

/// Allergens that foods lack in their version for a diet. "Veggie" promises too little, since it
/// may only mean vegetables.
fn absent_in(diet: Diet) -> Bits {
    let absent = allergens_against(diet).iter().filter(|_| diet != Diet::Vegetarian);
    absent.fold(0, |all, it| all | bit(*it))
}

/// Allergens that the title or description of a dish names, in any of its languages.
pub fn allergens_named_by_dish(dish: &Dish) -> BTreeSet<Allergen> {
    Statement::of_dish(dish).named()
}

/// Allergens that some words of a search text name.
pub(super) fn allergens_named_by_words(words: &str) -> BTreeSet<Allergen> {
    Statement::read(words, TextKind::Description, Languages::ALL).named()
}

/// Returns the diet that the texts of a dish state: vegan or vegetarian. [`MenuWording::diets`]
/// knows the other diets too, and compares them with the dish's allergens.
pub fn diet_in_words(title: &str, description: &str, category: &str) -> Option<Diet> {
    let read = |text, kind| Statement::read(text, kind, Languages::ALL).diets;
    let is_kept = |diet| ![title, description].iter().any(|text| names_food_against(diet, text));
    let own = read(title, TextKind::Title).and(read(description, TextKind::Description));
    let all = own.and(read(category, TextKind::Category).filter(is_kept));
    [Diet::Vegan, Diet::Vegetarian].into_iter().find(|diet| all.has(*diet))
}

/// Diets that a text states if it is the title of a dish.
pub(crate) fn diets_of_title(title: &str) -> Diets {
    Statement::read(title, TextKind::Title, Languages::ALL).diets
}

/// Reads the dishes and options of one menu together with the titles of their categories.
#[derive(Debug)]
pub struct MenuWording {
    /// Statements of all categories that list a dish.
    categories: BTreeMap<DishId, Statement>,
}

impl MenuWording {
    /// Reads the titles of a menu's categories.
    pub fn new(categories: &[Category]) -> Self {
        let mut all: BTreeMap<DishId, Statement> = BTreeMap::new();
        for category in categories {
            // A risotto under "Pasta" has no gluten.
            let title =
                Statement { usual: 0, ..Statement::of(&category.title, TextKind::Category) };
            if title.contains | title.beside | title.free_of != 0 || !title.diets.is_empty() {
                for id in &category.dish_ids {
                    all.entry(*id).and_modify(|it| *it = it.and(title)).or_insert(title);
                }
            }
        }
        Self { categories: all }
    }

    fn of_categories(&self, dish: &Dish) -> Statement {
        self.categories.get(&dish.id).copied().unwrap_or_default()
    }

    /// Allergens that a dish or one of its categories names.
    pub fn named_by_dish(&self, dish: &Dish) -> BTreeSet<Allergen> {
        let mut categories = self.of_categories(dish);
        // Bread under "Gluten free" is a special version. Other food may be misplaced.
        categories.free_of &= bit(Allergen::Gluten);
        Statement::of_dish(dish).and(categories).named()
    }

    /// Allergens that an option names, or the dish that it stands for with its categories.
    pub fn named_by_option(&self, option: &DishOption, dish: Option<&Dish>) -> BTreeSet<Allergen> {
        let mut named = Statement::of(&option.title, TextKind::Title).named();
        named.extend(dish.into_iter().flat_map(|dish| self.named_by_dish(dish)));
        named
    }

    /// Diets that forbid the meat or fish which an option names, or the dish that it stands for.
    pub fn diets_against(&self, option: &DishOption, dish: Option<&Dish>) -> Diets {
        let own = Statement::of(&option.title, TextKind::Title).diets;
        let suited = own.and(dish.map(|it| self.diets(it)).unwrap_or_default()).with_implied();
        let of_dish =
            dish.into_iter().flat_map(|it| it.title.values().chain(it.description.values()));
        let texts: Vec<_> = option.title.values().chain(of_dish).collect();
        let all = Diets::from_iter([Diet::Vegan, Diet::Vegetarian, Diet::Halal, Diet::Kosher]);
        all.filter(|it| !suited.has(it) && texts.iter().any(|text| names_food_against(it, text)))
    }

    /// Diets that a dish declares or states in words, without those that its allergens contradict.
    /// Its categories count only if it declares none.
    pub fn diets(&self, dish: &Dish) -> Diets {
        let Statement { diets: own, free_of, .. } = Statement::of_dish(dish);
        let named = self.named_by_dish(dish);
        let is_among =
            |diet, all: &BTreeSet<_>| allergens_against(diet).iter().any(|it| all.contains(it));
        let names_food = |diet| {
            let mut texts = dish.title.values().chain(dish.description.values());
            texts.any(|text| names_food_against(diet, text))
        };
        // "Beef, fries, mayo (vegan)" is about the mayonnaise.
        let titled = Statement::of(&dish.title, TextKind::Title).diets;
        let own = own.filter(|it| titled.has(it) || !names_food(it) && !is_among(it, &named));
        // "Vegetarian options" may list dishes that are only available without their meat.
        let listed = self.of_categories(dish).diets;
        let listed = listed.filter(|it| dish.diet.is_empty() && !names_food(it));
        let listed = listed.with_implied().filter(|it| !is_among(it, &named));
        let worded = own.and(listed).filter(|it| {
            !(it == Diet::Vegan && dish.diet.contains(&Diet::Vegetarian)
                || it == Diet::Halal && dish.alcohol)
        });
        let declared: Diets = dish.diet.iter().copied().collect();
        let has_milk = dish.allergens.contains(&Allergen::Milk) || named.contains(&Allergen::Milk);
        declared.and(worded).with_implied().filter(|diet| {
            // Milk can be free of lactose, but only if the dish itself says so.
            let says_so = own.has(Diet::LactoseFree) && free_of & bit(Allergen::Milk) == 0;
            let has_lactose = has_milk && !says_so && !declared.has(Diet::LactoseFree);
            !(is_among(diet, &dish.allergens)
                || diet == Diet::GlutenFree && is_among(diet, &named)
                || diet == Diet::LactoseFree && has_lactose)
        })
    }
}
