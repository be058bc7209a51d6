//! Writes the concepts of a dish or restaurant as words of the index that users cannot type.
//!
//! Each word has the grade of its concept, so a query can tell a pizza from a dish that only
//! mentions one.

use crate::doc::MAX_NAME_LETTERS;
use crate::meaning::{Concept, Concepts, Kind};
use crate::text::indexed;
use std::fmt::Write as _;
use std::sync::LazyLock;

/// Word of the index that says what a dish or restaurant is.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ConceptWord {
    /// Word that every document contains.
    Anything,
    /// Word of all dishes that are neither drinks nor sauces.
    Food,
    /// Word of all main dishes.
    MainDish,
    Graded(Grade, Concept),
}

impl ConceptWord {
    /// Number of words without a concept.
    const PLAIN: usize = 3;

    /// Number of different words.
    pub(crate) fn count() -> usize {
        Self::PLAIN + Concept::all().count() * Grade::ALL.len()
    }

    /// Number of this word, below [`Self::count`].
    pub(crate) fn number(self) -> usize {
        match self {
            Self::Anything => 0,
            Self::Food => 1,
            Self::MainDish => 2,
            Self::Graded(grade, concept) => {
                Self::PLAIN + concept.number() * Grade::ALL.len() + grade as usize
            }
        }
    }
}

impl std::fmt::Display for ConceptWord {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "~{}", self.number())
    }
}

/// Strength with which a concept applies to a dish, in a few steps. Each stands for a range of the
/// weights in [`Concepts`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Grade {
    /// Ingredient of an ingredient in the description. It only counts for exclusions.
    Trace,
    /// Side dish, or word of the description.
    Mentioned,
    /// Ingredient that this kind of dish usually has, or one of several concepts that the dish's
    /// menu category names.
    Implied,
    /// Second dish of a title, or dish that only the description names.
    Likely,
    /// Category of the dish, ingredient in its title, cuisine or meal.
    Typical,
    /// The dish itself, by its title.
    Itself,
}

impl Grade {
    /// Grades with their lowest value in [`Concepts`] and their weight in a score, the best first.
    const ALL: [(Self, f32, f32); 6] = [
        (Self::Itself, 0.97, 1.0),
        (Self::Typical, 0.74, 0.85),
        (Self::Likely, 0.59, 0.65),
        (Self::Implied, 0.39, 0.45),
        (Self::Mentioned, 0.24, 0.3),
        (Self::Trace, 0.12, 0.1),
    ];

    fn of(worth: f32) -> Option<Self> {
        Self::ALL.iter().find(|(_, least, _)| worth >= *least).map(|(grade, ..)| *grade)
    }

    /// This grade and all better ones, each with its weight in a score.
    pub(crate) fn and_better(self) -> impl Iterator<Item = (Self, f32)> {
        let better = Self::ALL.into_iter().filter(move |(grade, ..)| *grade >= self);
        better.map(|(grade, _, weight)| (grade, weight))
    }
}

/// Concepts that the index treats in a special way.
pub(crate) struct Special {
    pub(crate) drink: Concept,
    /// Alcohol as an ingredient.
    pub(crate) alcohol: Concept,
    alcoholic_drink: Concept,
    alcohol_free: [Concept; 2],
    no_food: [Concept; 3],
    main_meal: Concept,
}

pub(crate) static SPECIAL: LazyLock<Special> = LazyLock::new(|| {
    let named = |name| Concept::named(name).expect("every test of the index reads these names");
    Special {
        drink: named("drink"),
        alcohol: named("alcohol"),
        alcoholic_drink: named("alcoholic_drink"),
        alcohol_free: ["alcohol_free", "alcohol_free_beer"].map(named),
        no_food: ["drink", "sauce", "extra"].map(named),
        main_meal: named("dinner"),
    }
});

/// Returns the artificial index words that stand for these concepts, separated by spaces.
pub(crate) fn concept_words(concepts: &Concepts) -> String {
    let grade = |concept: &Concept| Grade::of(concepts.worth(*concept));
    let mut text = ConceptWord::Anything.to_string();
    if SPECIAL.no_food.iter().all(|concept| grade(concept) < Some(Grade::Typical)) {
        let _ = write!(text, " {}", ConceptWord::Food);
    }
    if grade(&SPECIAL.main_meal) >= Some(Grade::Implied) {
        let _ = write!(text, " {}", ConceptWord::MainDish);
    }
    let is_sober = SPECIAL.alcohol_free.iter().any(|concept| grade(concept).is_some());
    for (concept, worth) in concepts.iter() {
        let is_alcohol = concept == SPECIAL.alcohol || concept == SPECIAL.alcoholic_drink;
        let counts = |grade: &Grade| *grade > Grade::Trace || concept.kind() == Kind::Ingredient;
        if let Some(grade) = Grade::of(worth).filter(counts).filter(|_| !(is_sober && is_alcohol)) {
            let _ = write!(text, " {}", ConceptWord::Graded(grade, concept));
        }
    }
    text
}

/// Returns the single index word that stands for the whole title of a dish.
pub(crate) fn title_word(title: &str) -> String {
    format!("={}", indexed(title, MAX_NAME_LETTERS).replace(' ', "_"))
}
