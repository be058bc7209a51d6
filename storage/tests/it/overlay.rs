//! Entries of a batch see the changes of earlier ones, including index keys.

use crate::city::TestStore;
use crate::samples;
use domain::order::OrderStatus;
use domain::{View, Write};

#[test]
fn later_change_in_a_batch_replaces_the_earlier_one() {
    let mut city = TestStore::new();
    let mut batch = city.writer.begin();
    let mut order = samples::order();
    city.record(&mut batch, [Write::Order(order.clone().into())], []);
    order.status = OrderStatus::Accepted;
    city.record(&mut batch, [Write::Order(order.clone().into())], []);
    assert_eq!(batch.order(order.id).unwrap().unwrap().status, OrderStatus::Accepted);
    city.commit(batch);
    let view = city.reader.view();
    let page = view.orders_of_restaurant(order.restaurant_id, &[], None, 10).unwrap();
    assert_eq!(page.orders, [order.clone().into()], "one key, of the last state");
    assert_eq!(page.next, None);
}

#[test]
fn login_can_move_to_another_account_within_a_batch() {
    let mut city = TestStore::new();
    let (mut alice, mut bob) = (samples::account(), samples::account());
    let (first, second) = (samples::digest(1), samples::digest(2));
    alice.login = first;
    bob.id.0[15] = 0;
    bob.login = second;
    city.apply([Write::Account(alice.clone().into()), Write::Account(bob.clone().into())]);

    let mut batch = city.writer.begin();
    let third = samples::digest(3);
    alice.login = third;
    city.record(&mut batch, [Write::Account(alice.clone().into())], []);
    assert_eq!(batch.account_by_login(first).unwrap(), None, "free again");
    bob.login = first;
    city.record(&mut batch, [Write::Account(bob.clone().into())], []);
    assert_eq!(batch.account_by_login(first).unwrap(), Some(bob.id));
    city.commit(batch);

    let view = city.reader.view();
    let owner = |login| view.account_by_login(login).unwrap().map(|account| account.id);
    assert_eq!([first, second, third].map(owner), [Some(bob.id), None, Some(alice.id)]);
}

#[test]
fn dropped_batch_changes_nothing() {
    let mut city = TestStore::new();
    city.apply([Write::Order(samples::order().into())]);
    let mut batch = city.writer.begin();
    let mut order = samples::order();
    order.status = OrderStatus::Expired;
    city.record(&mut batch, [Write::Order(order.into())], []);
    drop(batch);
    let found = city.writer.begin().order(samples::order().id).unwrap();
    assert_eq!(found, Some(samples::order().into()));
}

#[test]
fn record_that_was_cached_as_absent_is_found_after_its_commit_and_after_a_snapshot() {
    let (mut city, other) = (TestStore::new(), TestStore::new());
    let stock = samples::stock();
    let (restaurant, target) = stock.key();
    let of_writer = |city: &TestStore| city.writer.begin().stock(restaurant, target).unwrap();
    let of_reader = |city: &TestStore| city.reader.view().stock(restaurant, target).unwrap();
    assert_eq!([of_writer(&city), of_writer(&other), of_reader(&city)], [None, None, None]);

    let before = city.reader.view();
    city.apply([Write::Stock(stock.clone().into())]);
    assert_eq!(before.stock(restaurant, target).unwrap(), None, "an older view");
    let snapshot = city.dir.path().join("snapshot");
    city.writer.checkpoint(&snapshot).unwrap();
    other.writer.install(&snapshot).unwrap();
    for found in [of_writer(&city), of_reader(&city), of_writer(&other), of_reader(&other)] {
        assert_eq!(found.as_deref(), Some(&stock));
    }
}
