//! Parses `dishes.txt`, the collection of dishes for sample menus. The file is part of the program
//! and checked by a test, so errors name the invalid line.

use domain::menu::{Allergen, Diet};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

/// Contents of `dishes.txt`.
#[derive(Debug, Default)]
pub(crate) struct DishCatalog {
    /// Choices such as sizes, keyed by the name with which menu sections refer to them.
    pub(crate) choices: BTreeMap<String, DishChoice>,
    /// Cuisines in the order of the file.
    pub(crate) cuisines: Vec<Cuisine>,
}

/// A choice that customers make for a dish, such as its size.
#[derive(Debug)]
pub(crate) struct DishChoice {
    pub(crate) title: String,
    pub(crate) min: u32,
    pub(crate) max: u32,
    /// Options with their surcharge, in hundredths of the currency's unit, and their allergens.
    pub(crate) options: Vec<(String, i64, BTreeSet<Allergen>)>,
}

/// Dishes of one cuisine.
#[derive(Debug)]
pub(crate) struct Cuisine {
    /// Names of the cuisine as OpenStreetMap spells them, the main one first.
    pub(crate) names: Vec<String>,
    pub(crate) sections: Vec<CatalogSection>,
}

/// Dishes under one heading.
#[derive(Debug)]
pub(crate) struct CatalogSection {
    pub(crate) title: String,
    /// Names of the choices that customers make for each dish of the section.
    pub(crate) choices: Vec<String>,
    pub(crate) dishes: Vec<BookDish>,
}

/// A dish in `dishes.txt`, from which sample menus are made.
#[derive(Debug)]
pub(crate) struct BookDish {
    pub(crate) title: String,
    pub(crate) description: String,
    /// Price in hundredths of the currency's unit.
    pub(crate) price: i64,
    pub(crate) diets: BTreeSet<Diet>,
    pub(crate) allergens: BTreeSet<Allergen>,
}

/// Parses the diets and allergens of a dish. `None` if a word is neither.
fn labels(words: &str) -> Option<(BTreeSet<Diet>, BTreeSet<Allergen>)> {
    let (mut diets, mut allergens) = (BTreeSet::new(), BTreeSet::new());
    for word in words.split_whitespace() {
        match serde_json::from_value(word.into()) {
            Ok(diet) => diets.insert(diet),
            Err(_) => allergens.insert(serde_json::from_value(word.into()).ok()?),
        };
    }
    diets.extend((!allergens.contains(&Allergen::Gluten)).then_some(Diet::GlutenFree));
    diets.extend((!allergens.contains(&Allergen::Milk)).then_some(Diet::LactoseFree));
    Some((diets, allergens))
}

/// Returns the catalog of dishes in `dishes.txt`, which is parsed once.
pub(crate) fn book() -> &'static DishCatalog {
    static BOOK: OnceLock<DishCatalog> = OnceLock::new();
    BOOK.get_or_init(|| {
        read(include_str!("dishes.txt")).expect("the book of dishes is well-formed")
    })
}

impl DishCatalog {
    /// Finds a cuisine by one of its names.
    pub(crate) fn cuisine(&self, name: &str) -> Option<&Cuisine> {
        self.cuisines.iter().find(|cuisine| cuisine.names.iter().any(|known| known == name))
    }
}

/// Block of `dishes.txt` that the parser is in: none, a choice or a cuisine. The following lines
/// are added to it.
enum ParserPosition {
    Nowhere,
    Choice(String),
    Cuisine,
}

fn read(text: &str) -> Result<DishCatalog, String> {
    let mut book = DishCatalog::default();
    let mut place = ParserPosition::Nowhere;
    for (number, line) in text.lines().enumerate() {
        let line = line.trim();
        if line.is_empty() || line.starts_with(';') {
            continue;
        }
        take(&mut book, &mut place, line)
            .ok_or_else(|| format!("line {}: not understood: {line}", number + 1))?;
    }
    Ok(book)
}

fn take(book: &mut DishCatalog, place: &mut ParserPosition, line: &str) -> Option<()> {
    if let Some(line) = line.strip_prefix("? ") {
        let (name, question) = line.split_once(": ")?;
        let (title, range) = question.rsplit_once(", ")?;
        let (min, max) = range.split_once('-')?;
        let (min, max) = (min.parse().ok()?, max.parse().ok()?);
        let choice = DishChoice { title: title.to_owned(), min, max, options: Vec::new() };
        book.choices.insert(name.to_owned(), choice);
        *place = ParserPosition::Choice(name.to_owned());
    } else if let Some(names) = line.strip_prefix("= ") {
        let names = names.split(", ").map(str::to_owned).collect();
        book.cuisines.push(Cuisine { names, sections: Vec::new() });
        *place = ParserPosition::Cuisine;
    } else if let Some(line) = line.strip_prefix("# ") {
        let (title, choices) = line.split_once(": ").unwrap_or((line, ""));
        let choices = choices.split(", ").filter(|name| !name.is_empty());
        let choices: Vec<String> = choices.map(str::to_owned).collect();
        if !choices.iter().all(|name| book.choices.contains_key(name)) {
            return None;
        }
        let section = CatalogSection { title: title.to_owned(), choices, dishes: Vec::new() };
        book.cuisines.last_mut()?.sections.push(section);
    } else {
        let fields: Vec<&str> = line.split(" | ").collect();
        match (&*place, fields.as_slice()) {
            (ParserPosition::Choice(name), [title, price, rest @ ..]) => {
                let (_, allergens) = labels(&rest.join(" "))?;
                let option = ((*title).to_owned(), price.parse().ok()?, allergens);
                book.choices.get_mut(name)?.options.push(option);
            }
            (ParserPosition::Cuisine, [title, description, price, rest @ ..]) => {
                let (diets, allergens) = labels(&rest.join(" "))?;
                let (title, description) = ((*title).to_owned(), (*description).to_owned());
                let dish =
                    BookDish { title, description, price: price.parse().ok()?, diets, allergens };
                book.cuisines.last_mut()?.sections.last_mut()?.dishes.push(dish);
            }
            (ParserPosition::Nowhere | ParserPosition::Choice(_) | ParserPosition::Cuisine, _) => {
                return None;
            }
        }
    }
    Some(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dishes_file_is_valid() {
        let book = book();
        let mut names = BTreeSet::new();
        for cuisine in &book.cuisines {
            for name in &cuisine.names {
                assert!(names.insert(name), "{name} stands twice");
            }
            let mut titles = BTreeSet::new();
            for section in &cuisine.sections {
                assert!(!section.dishes.is_empty(), "{} is empty", section.title);
                for dish in &section.dishes {
                    assert!(titles.insert(&dish.title), "{} stands twice", dish.title);
                    assert!((100..5_000).contains(&dish.price), "{}: {}", dish.title, dish.price);
                }
            }
        }
        for choice in book.choices.values() {
            let answers = u32::try_from(choice.options.len()).unwrap();
            assert!(choice.min <= choice.max && choice.max <= answers, "{}", choice.title);
        }
        let kitchens = book.cuisines.len() - ["any", "sweets", "drinks"].len();
        assert!(kitchens >= 20, "{kitchens} cuisines");
    }

    #[test]
    fn parse_error_names_the_line() {
        let error = read("= pizza\n# Pizza: size\n").unwrap_err();
        assert_eq!(error, "line 2: not understood: # Pizza: size");
    }
}
