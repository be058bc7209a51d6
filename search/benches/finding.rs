//! Measures searches in a city of 5,000 restaurants and 120,000 dishes.

use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng, SeedableRng};
use std::hint::black_box;

use criterion::{Criterion, criterion_group, criterion_main};
use domain::ids::{CityNumber, RestaurantId};
use domain::money::Money;
use search::{
    DishDoc, DishState, Filters, MenuIndex, Order, Query, Reading, RestaurantDoc, Settings,
    Standing, Worth,
};

const RESTAURANTS: u32 = 5_000;
const DISHES: u32 = 24;
/// Number of different words on the menus.
const WORDS: u32 = 600;

/// Pseudorandom numbers with a fixed seed.
struct Dice(Pcg64);

impl Dice {
    fn below(&mut self, end: u32) -> u32 {
        ((self.0.next_u64() >> 33) % u64::from(end)) as u32
    }

    /// Returns a pronounceable made-up word. Some words are chosen much more often than others.
    fn word(&mut self) -> String {
        let common = self.below(WORDS).min(self.below(WORDS));
        word(common)
    }
}

fn word(number: u32) -> String {
    const SOUNDS: [&str; 16] = [
        "ra", "men", "piz", "cur", "ry", "to", "sa", "lad", "bur", "ger", "no", "ki", "ta", "che",
        "lo", "mi",
    ];
    let sound = |step: u32| SOUNDS[(number / step % 16) as usize];
    format!("{}{}{}", sound(1), sound(16), sound(7))
}

fn city() -> MenuIndex {
    let settings = Settings::default();
    let (index, mut writer) = MenuIndex::in_memory(settings).expect("the settings are in bounds");
    let mut dice = Dice(Pcg64::seed_from_u64(7));
    for number in 0..RESTAURANTS {
        let dishes = (0..DISHES).map(|number| DishDoc {
            number,
            name: format!("{} {}", dice.word(), dice.word()),
            description: format!("with {} and {}", dice.word(), dice.word()),
            category: String::new(),
        });
        let dishes = dishes.collect();
        let restaurant = RestaurantDoc {
            number,
            id: RestaurantId::derive(CityNumber(1), &[&number.to_be_bytes()]),
            name: format!("Casa {}", dice.word()),
            cuisines: vec![word(dice.below(40))],
            area: "Calle Mayor".to_owned(),
            place_m: [0, 0],
            dishes,
        };
        writer.replace_restaurant(&restaurant).expect("the index takes it");
    }
    writer.commit(1).expect("the index takes it");
    writer.refresh_suggestions();
    index
}

fn ask(index: &MenuIndex, text: &str) -> usize {
    let (filters, standing) = (Filters::default(), |number: u32| {
        // Every third restaurant is too far away, and every fifth is closed.
        Standing::of(match number {
            far if far % 3 == 0 => Worth::Nothing,
            closed if closed % 5 == 0 => Worth::Later(0.5),
            _ => Worth::Now(0.5),
        })
    });
    let query = Query {
        reading: &Reading::of(text, "EUR"),
        filters: &filters,
        name_filters: &filters,
        dish_state: &|_, _| DishState { price: Money::ZERO, sold: true },
        order: Order::Fit,
        limit: 20,
        offset: 0,
        standing: &standing,
        count: false,
        horizon: None,
    };
    let answer = index.search(&query).expect("the question is in bounds");
    answer.dishes.len() + answer.restaurants.len()
}

fn questions(bench: &mut Criterion) {
    let (common, rare) = (word(3), word(500));
    let two = format!("{common} {}", word(20));
    let slip = format!("{}x", word(30));
    let texts = [("common", &common), ("rare", &rare), ("two_words", &two), ("slip", &slip)];
    let index = city();
    for (name, text) in texts {
        bench.bench_function(name, |bench| bench.iter(|| ask(&index, black_box(text))));
    }
}

criterion_group!(benches, questions);
criterion_main!(benches);
