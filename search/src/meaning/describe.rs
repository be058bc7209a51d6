//! Finds the concepts of a dish in its menu: first in its title, then in its category, its
//! description and the restaurant's cuisines.

use super::concept::{Concept, Concepts};
use super::data::Kind;
use super::grammar::Small;
use super::lexicon::LEXICON;
use super::names::{Guess, Name, Names, take_apart};
use super::tokens::{Before, Token, tokens};
use domain::menu::Diet;
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// Maximum number of words that are read from the title of a dish or of a category.
const TITLE_WORDS: usize = 24;
/// Maximum number of words that are read from the description of a dish.
const DESCRIPTION_WORDS: usize = 1_000;

/// Weights of the concepts of a dish, depending on where the menu names them. The dish itself has
/// the weight 1.
mod worth {
    /// Weight of the second dish in the title of a pizza, soup or salad: kebab for a "Pizza Kebab".
    pub(super) const GUEST: f32 = 0.7;
    /// Weight of an ingredient that the title names, among the concepts of a dish.
    pub(super) const IN_TITLE: f32 = 0.8;
    /// Weight of a side dish among the concepts of a dish: the fries of "Burger with fries".
    pub(super) const BESIDE: f32 = 0.35;
    /// Weight of the menu category's concept if the title names no dish: pizza for a "Margherita"
    /// in "Pizzas".
    pub(super) const CATEGORY: f32 = 0.95;
    /// Weight of the menu category's concept if the title names a dish of another family: pasta for
    /// a "Risotto" in "Pasta".
    pub(super) const OTHER_CATEGORY: f32 = 0.7;
    /// Weight of a concept from the dish's menu category, if the category has several names.
    pub(super) const UNSURE_CATEGORY: f32 = 0.5;
    /// Weight of a dish that is named in the description, if neither title nor category names one.
    pub(super) const DESCRIBED: f32 = 0.7;
    /// Weight of a concept that only the description names, unless it is taken as the dish itself.
    pub(super) const IN_DESCRIPTION: f32 = 0.3;
    /// Weight with which a main dish gets its restaurant's cuisine as a concept.
    pub(super) const CUISINE: f32 = 0.8;
    /// Weight with which a side dish gets its restaurant's cuisine as a concept.
    pub(super) const CUISINE_BESIDE: f32 = 0.3;
    /// Highest weight of a dish's own cuisine among its concepts, if its restaurant has another
    /// cuisine.
    pub(super) const FOREIGN_CUISINE: f32 = 0.5;
    /// Weight with which all other dishes of a restaurant get its speciality as a concept.
    pub(super) const KNOWN_FOR: f32 = 0.1;
    /// Weight of an ingredient that a dish usually has although its texts do not name it. It only
    /// counts for exclusions.
    pub(super) const USUAL: f32 = 0.15;
    /// Weight of the concepts lunch and dinner, which every main dish gets.
    pub(super) const MAIN_MEAL: f32 = 0.5;
}

/// Class of a dish. It decides how its category and its restaurant affect its concepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Class {
    Main,
    Side,
    Sweet,
    Sauce,
    Drink,
}

struct Families {
    classes: [(Class, Vec<Concept>); 4],
    /// Dishes that decide which kind of dish a title with several names is: a "Pizza Kebab" is a
    /// pizza.
    hosts: Vec<Concept>,
    main_meals: Vec<Concept>,
    starter: Concept,
    /// Cuisines that say nothing about the origin of the dishes.
    anywhere: Vec<Concept>,
    /// Ingredients that no vegetarian dish has.
    animals: Vec<Concept>,
    pork: Concept,
    pizza: Concept,
    cheese: Concept,
    /// Concepts that tell that a pizza has no cheese.
    without_cheese: Vec<Concept>,
}

static FAMILIES: LazyLock<Families> = LazyLock::new(|| {
    let all = |names: &str| -> Vec<Concept> {
        let one = |name| Concept::named(name).expect("a test finds all families");
        names.split(' ').map(one).collect()
    };
    Families {
        classes: [
            (Class::Drink, all("drink")),
            (Class::Sauce, all("sauce extra")),
            (Class::Sweet, all("dessert bakery")),
            (Class::Side, all("side")),
        ],
        hosts: all("pizza salad soup burger sandwich bowl pasta"),
        anywhere: all("regional fine_dining"),
        starter: all("starter")[0],
        animals: all("meat fish crustaceans molluscs"),
        pork: all("pork")[0],
        pizza: all("pizza")[0],
        cheese: all("cheese")[0],
        without_cheese: all("vegan marinara pizza_marinara"),
        main_meals: Concept::all().filter(|concept| concept.record().main_dishes).collect(),
    }
});

fn class(concept: Concept) -> Class {
    let classes = FAMILIES.classes.iter();
    let mut found = classes.filter(|(_, families)| families.iter().any(|f| concept.is(*f)));
    found.next().map_or(Class::Main, |(class, _)| *class)
}

impl Concept {
    /// Returns whether the dish decides the kind of one with several names, as pizza does in "Pizza
    /// Kebab".
    pub(crate) fn is_base(self) -> bool {
        FAMILIES.hosts.iter().any(|host| self.is(*host))
    }
}

fn is_dish(concept: Concept) -> bool {
    matches!(concept.kind(), Kind::Dish | Kind::Drink)
}

/// Concepts of a dish, for the index. `category` is the title of the dish's section on the menu,
/// and `cuisines` are those of its restaurant. All texts may be empty, and in any language.
///
/// ```
/// use search::meaning::{Concept, concepts_of};
///
/// let [pizza, water] = ["pizza", "water"].map(|name| Concept::named(name).unwrap());
/// let bottle = concepts_of("Acqua naturale 0,5 l", "", "Bibite", &["pizza"]);
/// assert_eq!((bottle.worth(water), bottle.worth(pizza)), (1.0, 0.0));
/// ```
pub fn concepts_of<S: AsRef<str>>(
    title: &str,
    description: &str,
    category: &str,
    cuisines: &[S],
) -> Concepts {
    let mut concepts = Concepts::default();
    let title = MenuText::new(title, TITLE_WORDS);
    let category = MenuText::new(category, TITLE_WORDS);
    let description = MenuText::new(description, DESCRIPTION_WORDS);
    // In a category of drinks, a "Margarita" is a cocktail and not a pizza.
    let is_drink = category.dishes().next().is_some()
        && category.dishes().all(|concept| self::class(concept) == Class::Drink);
    let mut class = if is_drink { Some(Class::Drink) } else { title.class() };
    title.say(&mut concepts, class);
    if matches!(class, Some(Class::Drink | Class::Sauce)) {
        // Nobody who asks for Indian food or for breakfast wants only a lassi or an espresso.
        let is_meal = |it: Concept| it.kind() == Kind::Wish && it.record().asked.is_none();
        concepts.limit(worth::BESIDE, |it| it.kind() == Kind::Cuisine || is_meal(it));
    }
    let names_dish = !is_drink && title.dishes().next().is_some();
    class = category.say_as_category(&mut concepts, class, names_dish).or(class);
    if class.is_none() {
        let is_food = |dish: &Concept| !matches!(self::class(*dish), Class::Drink | Class::Sauce);
        if let Some(dish) = description.dishes().find(is_food) {
            class = Some(self::class(dish));
            concepts.add(dish, worth::DESCRIBED);
        }
    }
    for found in &description.found {
        if found.concept.kind() == Kind::Ingredient {
            concepts.add(found.concept, worth::IN_DESCRIPTION);
        } else if !is_dish(found.concept) || self::class(found.concept) != Class::Drink {
            concepts.add_alone(found.concept, worth::IN_DESCRIPTION);
        }
    }
    say_cuisines(&mut concepts, cuisines, class);
    let has = |concept: &Concept| concepts.worth(*concept) > 0.0;
    if concepts.worth(FAMILIES.pizza) >= worth::GUEST && !FAMILIES.without_cheese.iter().any(has) {
        concepts.add_alone(FAMILIES.cheese, worth::USUAL);
    }
    let is_starter = concepts.worth(FAMILIES.starter) >= worth::GUEST;
    if class.unwrap_or(Class::Main) == Class::Main && !is_starter {
        for meal in &FAMILIES.main_meals {
            concepts.add_alone(*meal, worth::MAIN_MEAL);
        }
    }
    let named = [&title, &category, &description].into_iter().flat_map(|read| &read.found);
    concepts.brings = named.flat_map(|found| LEXICON.brings(found.concept.0)).collect();
    // "Without pork" must also exclude a sandwich "with pulled pork".
    let named = title.found.iter().chain(&description.found).map(|found| found.concept);
    for (part, _) in named.filter(|it| it.kind() == Kind::Dish).flat_map(|it| &it.record().reach) {
        if Concept(*part).kind() == Kind::Ingredient {
            concepts.add_alone(Concept(*part), worth::USUAL);
        }
    }
    concepts
}

/// Returns whether a text of a menu names meat or fish that a diet forbids.
pub(super) fn names_food_against(diet: Diet, text: &str) -> bool {
    let forbidden = match diet {
        Diet::Vegan | Diet::Vegetarian => FAMILIES.animals.as_slice(),
        Diet::Halal | Diet::Kosher => std::slice::from_ref(&FAMILIES.pork),
        Diet::GlutenFree | Diet::LactoseFree | Diet::LowSugar | Diet::Organic => return false,
    };
    // The first word counts by itself too, since "chicken curry" is the name of a dish.
    let texts = std::iter::once(text).chain(text.split_whitespace().take(1));
    let found = texts.flat_map(|text| MenuText::new(text, DESCRIPTION_WORDS).found);
    let ingredients = found.map(|it| it.concept).filter(|it| it.kind() == Kind::Ingredient);
    let mut parts = ingredients.flat_map(|it| &it.record().reach);
    parts.any(|(part, _)| forbidden.contains(&Concept(*part)))
}

/// Concepts of a restaurant by its cuisines, for searches for restaurants.
pub fn concepts_of_restaurant<S: AsRef<str>>(cuisines: &[S]) -> Concepts {
    let mut concepts = Concepts::default();
    for concept in cuisines.iter().filter_map(|value| Concept::of_cuisine(value.as_ref())) {
        concepts.add(concept, 1.0);
    }
    concepts
}

/// Adds the cuisines of its restaurant to a dish, and lowers those that the restaurant lacks.
fn say_cuisines<S: AsRef<str>>(concepts: &mut Concepts, cuisines: &[S], class: Option<Class>) {
    let of_restaurant = concepts_of_restaurant(cuisines);
    let is_nation = |it: Concept| it.kind() == Kind::Cuisine && !FAMILIES.anywhere.contains(&it);
    let is_foreign = |it| is_nation(it) && of_restaurant.worth(it) <= 0.0;
    let is_from_abroad = concepts.iter().any(|(it, its)| its >= worth::GUEST && is_foreign(it));
    for concept in cuisines.iter().filter_map(|value| Concept::of_cuisine(value.as_ref())) {
        say_cuisine(concepts, concept, class);
    }
    if of_restaurant.iter().any(|(it, _)| is_nation(it)) {
        // The spring rolls of a Thai restaurant are no Chinese food.
        concepts.limit(worth::FOREIGN_CUISINE, is_foreign);
        // A pizza is more Italian in a pizzeria than at a snack bar.
        for (nation, _) in of_restaurant.iter().filter(|(it, _)| is_nation(*it)) {
            let is_typical = !is_from_abroad && concepts.worth(nation) >= worth::GUEST;
            if class == Some(Class::Main) && is_typical {
                concepts.add_alone(nation, 1.0);
            }
        }
    }
}

fn say_cuisine(concepts: &mut Concepts, cuisine: Concept, class: Option<Class>) {
    let is_cuisine = cuisine.kind() == Kind::Cuisine;
    let worth = match class {
        Some(Class::Drink | Class::Sauce) => return,
        _ if !is_cuisine => worth::KNOWN_FOR,
        Some(Class::Side | Class::Sweet) => worth::CUISINE_BESIDE,
        Some(Class::Main) | None => worth::CUISINE,
    };
    // A dish of a cuisine in a restaurant of that cuisine is the best result for "indian".
    let known = concepts.worth(cuisine);
    let both = if is_cuisine && known >= worth::BESIDE { 1.0 } else { worth };
    concepts.add(cuisine, both);
}

/// Concept that a menu text names.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Mention {
    concept: Concept,
    /// Position of the first word of the name.
    from: usize,
    /// Whether the name follows "with", a comma or a bracket, as side dishes do.
    beside: bool,
}

/// Concepts that a menu text names. Excluded ones, as in "without onions", are left out.
struct MenuText {
    found: Vec<Mention>,
    /// Whether the text names several things: "Burgers & wraps".
    is_list: bool,
}

impl MenuText {
    fn new(text: &str, max: usize) -> Self {
        let tokens = take_apart(&LEXICON, tokens(text, max), Guess::No);
        let names = Names::new(&LEXICON, &tokens, Guess::No);
        let mut read = Self { found: Vec::new(), is_list: false };
        let (mut at, mut beside) = (0, false);
        while at < tokens.len() {
            let is = |at: usize, role| tokens.get(at).is_some_and(|t| LEXICON.small.is(t, role));
            let is_next = at > 0 && tokens[at].before != Before::Nothing;
            beside |= is_next || is(at, Small::With);
            read.is_list |= is_next || is(at, Small::And);
            let found = longest(names.at(at));
            let end = found.first().map_or(at + 1, |name| name.to);
            let is_phrase = end > at + 1;
            if is(at, Small::Without) && !is_phrase {
                // "Ohne Zwiebeln": the next concept is excluded.
                let next = longest(names.at(at + 1));
                at = next.first().map_or(at + 1, |name| name.to);
                continue;
            }
            let is_free = is(end, Small::Free);
            let is_place =
                LEXICON.small.is_place(&tokens[at]) && is_before_dish(&names, &tokens, end);
            if !is_free && !is_place {
                read.add(&found, beside);
            }
            at = if is_free { end + 1 } else { end };
        }
        read.settle();
        read
    }

    fn add(&mut self, names: &[Name], beside: bool) {
        for Name { concept, from, .. } in names {
            let found = Mention { concept: Concept(*concept), from: *from, beside };
            if !self.found.contains(&found) {
                self.found.push(found);
            }
        }
    }

    /// Treats a name that can be a dish or an ingredient as an ingredient if the text names other
    /// food too. "Chili" alone is a dish, but an ingredient in "Sweet chili chicken".
    fn settle(&mut self) {
        let found = self.found.clone();
        let is_alone =
            |one: &Mention| found.iter().all(|other| other.from == one.from || other.beside);
        let is_both = |one: &Mention| {
            let same = found.iter().filter(|other| other.from == one.from);
            same.map(|other| other.concept.kind()).any(|kind| kind == Kind::Ingredient)
        };
        self.found.retain(|one| !is_dish(one.concept) || is_alone(one) || !is_both(one));
    }

    /// Main dishes and drinks of the text.
    fn dishes(&self) -> impl Iterator<Item = Concept> {
        let before = self.found.iter().filter(|found| !found.beside);
        before.map(|found| found.concept).filter(|concept| is_dish(*concept))
    }

    /// Class of the main dish in the title: a "Coffee Cake" is a cake, and a "Burger sauce" is a
    /// sauce.
    fn class(&self) -> Option<Class> {
        let classes: Vec<_> = self.dishes().map(class).collect();
        let has = |class| classes.contains(&class);
        match classes.as_slice() {
            [] => None,
            [.., Class::Sauce] if self.found.len() == classes.len() => Some(Class::Sauce),
            _ if has(Class::Main) => Some(Class::Main),
            [.., last] => Some(*last),
        }
    }

    fn say(&self, concepts: &mut Concepts, about: Option<Class>) {
        let has_host = self.dishes().any(Concept::is_base);
        for Mention { concept, beside, .. } in &self.found {
            let worth = if !is_dish(*concept) {
                if *beside { worth::IN_TITLE - 0.1 } else { worth::IN_TITLE }
            } else if *beside || Some(class(*concept)) != about {
                worth::BESIDE
            } else if has_host && !concept.is_base() {
                worth::GUEST
            } else {
                1.0
            };
            if is_dish(*concept) && worth < worth::GUEST {
                concepts.add_alone(*concept, worth);
            } else {
                concepts.add(*concept, worth);
            }
        }
        // A title with a single ingredient, such as "Lachs", names the dish itself.
        if let ([found], None) = (self.found.as_slice(), about) {
            concepts.add(found.concept, 1.0);
        }
    }

    /// Adds the concepts of a menu category to a dish. `title` is its class by its own title, such
    /// as main dish or drink. `names_dish` is whether that title names a dish. Returns its final
    /// class.
    fn say_as_category(
        &self,
        concepts: &mut Concepts,
        title: Option<Class>,
        names_dish: bool,
    ) -> Option<Class> {
        // The translations of a title name the same concept.
        let dishes: BTreeSet<_> = self.found.iter().map(|found| found.concept).collect();
        let mut of = None;
        let families = dishes.iter().filter(|concept| is_dish(**concept)).count();
        for concept in dishes {
            if !is_dish(concept) {
                // Meals, diets and qualities apply to the whole category. So do ingredients such as
                // "Chicken".
                let worth = if concept.kind() == Kind::Ingredient { worth::GUEST } else { 1.0 };
                concepts.add(concept, worth);
                continue;
            }
            let class = class(concept);
            let may_be = match title {
                None => true,
                // The category must have the class of the title. This excludes water among pizzas,
                // and the pizza of "Pizza and drinks".
                Some(title) => title == class,
            };
            if may_be {
                let worth = match (families == 1 && !self.is_list, names_dish) {
                    (false, _) => worth::UNSURE_CATEGORY,
                    (true, true) => worth::OTHER_CATEGORY,
                    (true, false) => worth::CATEGORY,
                };
                concepts.add(concept, worth);
                of = of.or(Some(class));
            }
        }
        of
    }
}

/// Returns whether the name of a dish follows without punctuation, as "Schnitzel" follows "Wiener".
fn is_before_dish(names: &Names<'_>, tokens: &[Token], at: usize) -> bool {
    (at..tokens.len())
        .take_while(|place| tokens[*place].before == Before::Nothing)
        .any(|place| longest(names.at(place)).iter().any(|name| is_dish(Concept(name.concept))))
}

/// Longest of the names that start at one position. Of equally long ones, exact matches are
/// preferred.
fn longest(mut names: Vec<Name>) -> Vec<Name> {
    let longest = names.iter().map(|name| (name.to, name.exact)).max();
    names.retain(|name| Some((name.to, name.exact)) == longest);
    names
}
