//! Measures how well typical queries are answered in a small fictional city.
//!
//! `city.txt` has the menus and `queries.txt` the queries. A language model wrote and labelled
//! both. Half of the queries are kept apart, chosen by their letters. Nobody looks at their errors
//! while editing the words in `search/meaning`, so their result shows how well unknown queries are
//! answered. The test prints the results of both halves, and the errors of the first:
//!
//!     cargo test -p search --test quality -- --nocapture

mod answer;
mod city;
mod judge;
mod variants;

use answer::Engine;
use city::City;
use judge::{Question, Verdict};
use search::normalise;
use std::collections::BTreeMap;

/// Minimum share of right answers for the queries that are used to tune the search, as opposed to
/// the held-out ones.
const SEEN: f64 = 0.95;
/// Minimum share of right answers for the held-out queries, which are not used to tune the search.
const APART: f64 = 0.90;
/// Minimum share of right answers for queries with one typo, and with two.
const RECOVERED: [(&str, f64); 2] = [("one typo", 0.95), ("two typos", 0.85)];
/// Maximum share of queries without any result. The city has an answer to each.
const EMPTY: f64 = 0.005;
/// Maximum share of queries that the search has to relax, by leaving out words or searching for a
/// similar dish.
const RELAXED: f64 = 0.10;
/// Number of suggestions that a customer reads.
const SUGGESTIONS: usize = 3;
/// Maximum mean number of letters that are typed until a name is among the suggestions.
const LETTERS: f64 = 4.0;

#[derive(Default)]
struct Share {
    right: usize,
    all: usize,
}

impl Share {
    fn of(&self) -> f64 {
        self.right as f64 / self.all.max(1) as f64
    }
}

#[test]
fn typical_queries_reach_minimum_share_of_right_answers() {
    let city = City::read(include_str!("city.txt"));
    let engine = Engine::of(&city);
    let mut questions = Question::read(include_str!("queries.txt"));
    questions.extend(variants::of(&questions));
    assert!(questions.len() >= 300, "{}", questions.len());
    let mut shares: BTreeMap<(bool, String), Share> = BTreeMap::new();
    let (mut broken, mut empty, mut relaxed) = (Vec::new(), 0_u32, 0_u32);
    for question in &questions {
        let answer = engine.answer(&question.text);
        let verdict = judge::judge(&city, question, &answer);
        let apart = question.is_apart();
        empty += u32::from(answer.restaurants.is_empty() && answer.dishes.is_empty());
        relaxed += u32::from(answer.is_relaxed);
        for group in [question.language.as_str(), question.kind, "all"] {
            let share = shares.entry((apart, group.to_owned())).or_default();
            share.all += 1;
            share.right += usize::from(verdict == Verdict::Right);
        }
        match verdict {
            Verdict::Right => {}
            Verdict::Filter(why) => broken.push(format!("{}: {why}", question.text)),
            Verdict::Wrong(why) if !apart => println!("[{}] {}", question.language, why),
            Verdict::Wrong(_) => {}
        }
    }
    for ((apart, group), share) in &shares {
        let half = if *apart { "apart" } else { "seen" };
        println!("{half:<6} {group:<10} {:>4}/{:<4} {:.3}", share.right, share.all, share.of());
    }
    let [empty, relaxed] = [empty, relaxed].map(|it| f64::from(it) / questions.len() as f64);
    println!("without results {empty:.4}, relaxed {relaxed:.4}");
    assert_eq!(broken, Vec::<String>::new(), "a filter holds for every answer");
    for (apart, least) in [(false, SEEN), (true, APART)] {
        let share = shares[&(apart, "all".to_owned())].of();
        assert!(share >= least, "only {share:.3} right, at least {least} (apart: {apart})");
    }
    for (kind, least) in RECOVERED {
        let [seen, apart] = [false, true].map(|apart| &shares[&(apart, kind.to_owned())]);
        let share = Share { right: seen.right + apart.right, all: seen.all + apart.all }.of();
        assert!(share >= least, "only {share:.3} right with {kind}, at least {least}");
    }
    assert!(empty <= EMPTY, "{empty:.4} have no results, at most {EMPTY}");
    assert!(relaxed <= RELAXED, "{relaxed:.4} are relaxed, at most {RELAXED}");
}

#[test]
fn every_name_is_autocompleted_after_few_letters_and_found_by_a_search() {
    let city = City::read(include_str!("city.txt"));
    let engine = Engine::of(&city);
    let mut letters = Vec::new();
    let mut suggested = |name: &str| {
        let ends = name.char_indices().map(|(at, letter)| at + letter.len_utf8());
        let is_name = |text: &String| normalise(text) == normalise(name);
        let mut lists = ends.map(|end| engine.suggest(&name[..end], SUGGESTIONS));
        let missed = lists.position(|list| list.iter().any(is_name));
        letters.push(1 + missed.unwrap_or_else(|| panic!("{name} is never suggested")));
    };
    for (number, restaurant) in city.restaurants.iter().enumerate() {
        suggested(&restaurant.name);
        let found = engine.answer(&restaurant.name).restaurants;
        assert!(found.contains(&number), "{} is not found", restaurant.name);
        for dish in &restaurant.dishes {
            suggested(&dish.title);
            let found = engine.answer(&dish.title).dishes;
            assert!(found.iter().any(|(of, _)| *of == number), "{} is not found", dish.title);
        }
    }
    let mean = letters.iter().sum::<usize>() as f64 / letters.len() as f64;
    println!("{} names are suggested after {mean:.2} letters", letters.len());
    assert!(mean <= LETTERS, "{mean:.2} letters, at most {LETTERS}");
}
