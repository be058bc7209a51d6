//! Measures the reads and additions of a city's report over a year with a million orders.
//!
//! Each order has three of its restaurant's 40 dishes. The year begins on the 2nd of a month, so 30
//! single days are read besides 11 whole months.

#![allow(clippy::unwrap_used)] // a benchmark, not the product

use criterion::{Criterion, criterion_group, criterion_main};
use domain::calendar::LocalDate;
use domain::ids::{DishId, RestaurantId};
use domain::money::Money;
use domain::records::{Period, PeriodDishes, PeriodSums, Timestamp};
use domain::sales::{SoldDishes, Sums, add_dishes};
use domain::script::Script;
use domain::{Outcome, Proposal, Stamp, Verdict, Write};
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng, SeedableRng};
use std::collections::BTreeMap;
use storage::{Reader, Settings};

/// Allocator that the node uses, so that the times apply to it.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const ORDERS: u64 = 1_000_000;
const DISHES: u64 = 40;
const DAYS: u64 = 365;

fn day(number: u64) -> LocalDate {
    "2026-03-02".parse::<LocalDate>().unwrap().plus_days(number.try_into().unwrap()).unwrap()
}

/// Returns the sums of one delivered order, and any proposal.
fn one_order() -> (Sums, Proposal) {
    let mut script = Script::new();
    let lines = "open r1; courier carl; online carl car; terms selling restaurant; \
        place o1 at r1 by ann cash tip 100: 2 ramen; accept o1 by r1; ready o1 by r1; \
        offer o1 to carl; take o1 by carl; pick_up o1 by carl; deliver o1 by carl";
    for line in lines.split("; ") {
        assert!(!script.line(&format!("12:00 {line}")).contains(" no  "), "{line}");
    }
    let (actor, command) = script.commands("12:00 deliver o1 by carl").1.remove(0);
    let sums = script.city.period_sums.values().next().unwrap().sums.clone();
    (sums, Proposal { actor, request_id: String::new(), command })
}

fn writes(restaurants: u64, order: &mut Sums) -> Vec<Write> {
    let mut random = Pcg64::seed_from_u64(1);
    let mut all = BTreeMap::<(Period, Option<RestaurantId>), (Sums, SoldDishes)>::new();
    for number in 0..ORDERS {
        let (date, restaurant) = (day(number * DAYS / ORDERS), random.next_u64() % restaurants);
        let id = Some(RestaurantId(u128::from(restaurant).to_be_bytes()));
        let mut dish = || u128::from(restaurant * DISHES + random.next_u64() % DISHES);
        let sold = (0..3).map(|_| (DishId(dish().to_be_bytes()), (1, Money(1_200)))).collect();
        order.delivery_minutes = [(15 + 5 * (number % 8) as u16, 1)].into();
        all.entry((Period::Day(date), None)).or_default().0.add(order);
        for period in [Period::Day(date), Period::Month(date.month_start())] {
            let (sums, dishes) = all.entry((period, id)).or_default();
            sums.add(order);
            add_dishes(dishes, &sold);
        }
    }
    let records = all.into_iter().flat_map(|((period, id), (sums, dishes))| {
        let dishes = id.map(|restaurant_id| PeriodDishes { period, restaurant_id, dishes });
        let sums = Write::PeriodSums(PeriodSums { period, restaurant_id: id, sums }.into());
        dishes.map(|it| Write::PeriodDishes(it.into())).into_iter().chain([sums])
    });
    records.collect()
}

fn read(reader: &Reader) -> usize {
    let (view, mut total, year) = (reader.view(), Sums::default(), (day(0), day(DAYS - 1)));
    for date in (0..DAYS).map(day) {
        total.add(&view.period_sums(Period::Day(date), None).unwrap().unwrap().sums);
    }
    assert_eq!(total.delivery_minutes.values().sum::<u64>(), ORDERS);
    let sums = view.sums_by_restaurant(year, None).unwrap();
    sums.len() + view.dishes_by_restaurant(year, None).unwrap().len()
}

fn report(c: &mut Criterion) {
    let (mut order, proposal) = one_order();
    for restaurants in [100, 300, 1_000] {
        let dir = tempfile::tempdir().unwrap();
        let (writer, reader) = storage::open(dir.path(), &Settings::for_tests()).unwrap();
        for (index, writes) in (1..).zip(writes(restaurants, &mut order).chunks(10_000)) {
            let verdict = Verdict::Yes { changed: true, index };
            let outcome = Outcome { verdict, writes: writes.to_vec(), events: Vec::new() };
            let mut batch = writer.begin();
            batch
                .record(&Stamp::newest(index, Timestamp(0)), b"built", &proposal, outcome)
                .unwrap();
            batch.commit().unwrap();
        }
        writer.flush().unwrap();
        let name = format!("report: {restaurants} restaurants");
        c.bench_function(&name, |bench| bench.iter(|| read(&reader)));
    }
}

criterion_group! {
    name = benches;
    config = Criterion::default().sample_size(10);
    targets = report
}
criterion_main!(benches);
