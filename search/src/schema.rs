//! Schemas of the two indexes: one has a document for each restaurant, the other one for each dish.
//! They are separate because the score depends on how rare a word is, and this differs between
//! names of dishes and of restaurants.
//!
//! The indexes store no text. Results are ids, and pages read the text from storage.

use crate::concept_words::{concept_words, title_word};
use crate::doc::{
    MAX_CUISINES, MAX_DESCRIPTION_LETTERS, MAX_DISHES, MAX_NAME_LETTERS, RestaurantDoc,
};
use crate::meaning::{concepts_of, concepts_of_restaurant};
use crate::query::Weights;
use crate::text::{indexed, indexed_for_search};
use tantivy::TantivyDocument;
use tantivy::schema::{
    FAST, Field, INDEXED, IndexRecordOption, NumericOptions, Schema, TextFieldIndexing, TextOptions,
};

/// Column with the restaurant's number.
pub(crate) const RESTAURANT: &str = "restaurant";
/// Column with the dish's number in its restaurant.
pub(crate) const DISH: &str = "dish";
/// Maximum number of fields with the words of menus in one index.
pub(crate) const TEXT_FIELDS: usize = 4;

/// Field of an index in which queries search.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Searched {
    /// Position among the index's fields with the words of menus.
    pub(crate) place: usize,
    /// Name of the field in explanations of results.
    pub(crate) name: &'static str,
    /// Weight of a word in the field.
    pub(crate) weight: f32,
    /// Whether the field describes the document itself, not the restaurant of a dish. A dish is
    /// found only if such a field contains one of the words. So a search for pizza does not find
    /// the water of a pizzeria.
    pub(crate) own: bool,
}

/// All fields of one index in which queries search.
#[derive(Clone, Debug)]
pub(crate) struct SearchedFields {
    pub(crate) name: Searched,
    others: Vec<Searched>,
    /// Field with the words of [`concept_words`], which users cannot type. It has no place.
    pub(crate) concept: Searched,
}

impl SearchedFields {
    /// Fields with the words of menus.
    pub(crate) fn texts(&self) -> impl Iterator<Item = Searched> {
        std::iter::once(self.name).chain(self.others.iter().copied())
    }
}

/// Fields of the index of restaurants.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RestaurantFields {
    pub(crate) restaurant: Field,
    name: Field,
    cuisine: Field,
    area: Field,
    concept: Field,
}

/// Fields of the index of dishes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DishFields {
    pub(crate) restaurant: Field,
    dish: Field,
    name: Field,
    cuisine: Field,
    restaurant_name: Field,
    description: Field,
    concept: Field,
}

/// Options of a text field. This crate splits texts into words itself, and joins them with spaces
/// for the index.
fn words() -> TextOptions {
    let indexing = TextFieldIndexing::default()
        .set_tokenizer("whitespace")
        .set_index_option(IndexRecordOption::WithFreqs);
    TextOptions::default().set_indexing_options(indexing)
}

fn column() -> NumericOptions {
    NumericOptions::default() | FAST
}

impl RestaurantFields {
    pub(crate) fn schema() -> (Schema, Self) {
        let mut schema = Schema::builder();
        let fields = Self {
            restaurant: schema.add_u64_field(RESTAURANT, column() | INDEXED),
            name: schema.add_text_field("name", words()),
            cuisine: schema.add_text_field("cuisine", words()),
            area: schema.add_text_field("area", words()),
            concept: schema.add_text_field("concept", words()),
        };
        (schema.build(), fields)
    }

    pub(crate) fn document(&self, restaurant: &RestaurantDoc) -> TantivyDocument {
        let mut document = TantivyDocument::new();
        document.add_u64(self.restaurant, restaurant.number.into());
        document.add_text(self.name, indexed_for_search(&restaurant.name, MAX_NAME_LETTERS));
        document.add_text(self.cuisine, cuisines(restaurant));
        document.add_text(self.area, indexed_for_search(&restaurant.area, MAX_NAME_LETTERS));
        let concepts = concepts_of_restaurant(&restaurant.cuisines);
        document.add_text(self.concept, concept_words(&concepts));
        document
    }

    /// Fields with the words of menus in the order of their places, and the field of concepts.
    pub(crate) fn indexed(&self) -> (Vec<Field>, Field) {
        (vec![self.name, self.cuisine, self.area], self.concept)
    }

    /// Fields in which queries search for restaurants, with their weights.
    pub(crate) fn searched(weights: &Weights) -> SearchedFields {
        let own = |place, name, weight| Searched { place, name, weight, own: true };
        let others = vec![own(1, "cuisine", weights.cuisine), own(2, "area", weights.area)];
        let concept = own(TEXT_FIELDS, "concept", weights.concept);
        SearchedFields { name: own(0, "name", weights.name), others, concept }
    }
}

impl DishFields {
    pub(crate) fn schema() -> (Schema, Self) {
        let mut schema = Schema::builder();
        let fields = Self {
            restaurant: schema.add_u64_field(RESTAURANT, column() | INDEXED),
            dish: schema.add_u64_field(DISH, column()),
            name: schema.add_text_field("name", words()),
            cuisine: schema.add_text_field("cuisine", words()),
            restaurant_name: schema.add_text_field("restaurant_name", words()),
            description: schema.add_text_field("description", words()),
            concept: schema.add_text_field("concept", words()),
        };
        (schema.build(), fields)
    }

    pub(crate) fn documents(
        &self,
        restaurant: &RestaurantDoc,
    ) -> impl Iterator<Item = TantivyDocument> {
        let restaurant_name = indexed_for_search(&restaurant.name, MAX_NAME_LETTERS);
        let cuisine = cuisines(restaurant);
        restaurant.dishes.iter().take(MAX_DISHES).map(move |dish| {
            let mut document = TantivyDocument::new();
            document.add_u64(self.restaurant, restaurant.number.into());
            document.add_u64(self.dish, dish.number.into());
            document.add_text(self.name, indexed_for_search(&dish.name, MAX_NAME_LETTERS));
            document.add_text(self.cuisine, &cuisine);
            document.add_text(self.restaurant_name, &restaurant_name);
            let description = indexed_for_search(&dish.description, MAX_DESCRIPTION_LETTERS);
            document.add_text(self.description, description);
            let (title, cuisines) = (&dish.name, &restaurant.cuisines);
            let concepts = concepts_of(title, &dish.description, &dish.category, cuisines);
            document.add_text(self.concept, concept_words(&concepts));
            title.lines().for_each(|title| document.add_text(self.concept, title_word(title)));
            document
        })
    }

    /// Fields with the words of menus in the order of their places, and the field of concepts.
    pub(crate) fn indexed(&self) -> (Vec<Field>, Field) {
        (vec![self.name, self.cuisine, self.restaurant_name, self.description], self.concept)
    }

    /// Fields in which queries search for dishes, with their weights.
    pub(crate) fn searched(weights: &Weights) -> SearchedFields {
        let of = |place, name, weight, own| Searched { place, name, weight, own };
        let others = vec![
            of(1, "cuisine", weights.cuisine, false),
            of(2, "restaurant_name", weights.restaurant_name, false),
            of(3, "description", weights.description, true),
        ];
        let concept = of(TEXT_FIELDS, "concept", weights.concept, true);
        SearchedFields { name: of(0, "name", weights.name, true), others, concept }
    }
}

fn cuisines(restaurant: &RestaurantDoc) -> String {
    let cuisines = restaurant.cuisines.iter().take(MAX_CUISINES);
    cuisines.map(|cuisine| indexed(cuisine, MAX_NAME_LETTERS)).collect::<Vec<_>>().join(" ")
}
