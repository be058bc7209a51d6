//! Erasure of people: who can be erased, and which data stays.

use crate::deadline::{Deadline, Due};
use crate::fraud::TraceKey;
use crate::limits::OWN_ORDERS_LOOKED_AT;
use crate::order::Order;
use crate::script::{Script, check};
use crate::sealed::{Digest, Sealed};
use crate::{Actor, Command};
use expect_test::expect;
use std::sync::Arc;

#[test]
fn account_with_open_orders_or_deliveries_cannot_be_erased() {
    check(expect![[r#"
        12:00:00  open    r1                           => yes
        12:00:00  place   o1 at r1 by alice: 2 ramen   => yes OrderPending o1 total=2798
        12:00:01  erase   alice password argon2        => no  OrdersOpen
        12:00:02  cancel  o1 by alice                  => yes OrderCancelled o1 reason=CustomerChangedMind fault=Customer
                                                          DeliveryCancelled o1
        12:00:03  erase   alice password wrong         => no  CredentialsWrong
        12:00:03  erase   alice by bob password argon2 => no  AccountUnknown
        12:00:03  erase   alice password argon2        => yes AccountErased alice
        12:00:04  erase   alice by op for letter       => yes (unchanged)
        12:00:05  place   o2 at r1 by alice: 1 ramen   => no  SessionEnded
        12:00:06  export  alice by op for letter       => no  AccountUnknown
        12:00:06  export  bob by op for letter         => yes AccountExported bob
        12:00:06  export  bob                          => yes AccountExported bob
        12:00:06  export  bob by carl                  => no  AccountUnknown
        12:00:07  erase   op password argon2           => no  OrdersOpen
    "#]]);
}

#[test]
fn erasure_removes_all_personal_data_from_the_state() {
    let mut script = Script::default();
    for line in [
        "12:00:00  open    r1",
        "12:00:00  login   alice session s1 token t1",
        "12:00:00  place   o1 at r1 by alice: 2 ramen",
        "12:00:01  cancel  o1 by alice",
        "12:00:02  erase   alice password argon2",
    ] {
        script.line(line);
    }
    let id = script.account_id("alice");
    let account = &script.city.accounts[&id];
    assert_eq!((&account.contact, &account.name), (&Sealed::default(), &Sealed::default()));
    assert_eq!((account.login, account.password.as_str()), (Digest([0; 32]), ""));
    assert_eq!(account.epoch, 1, "every login of theirs has ended");
    assert!(!script.city.logins.values().any(|of| *of == id));
    for order in script.city.orders.values() {
        assert_eq!(order.note, Sealed::default());
        let destination = order.destination.as_ref().unwrap();
        assert_eq!(destination.address, Sealed::default());
        assert_eq!(destination.position.lat_e7 % 100_000, 0);
    }
    for delivery in script.city.deliveries.values() {
        assert_eq!((delivery.drop.lat_e7 % 100_000, delivery.drop.lng_e7 % 100_000), (0, 0));
    }
    for trace in script.city.traces.values() {
        assert!(trace.marks.is_empty() && trace.links.is_empty(), "{trace:?}");
    }
}

#[test]
fn erasure_of_a_banned_person_keeps_only_their_links_to_devices_and_cards() {
    let mut script = Script::default();
    for line in [
        "12:00:00  open    r1",
        "12:00:00  login   alice session s1 token t1",
        "12:00:00  place   o1 at r1 by alice device phone card visa door 7: 2 ramen",
        "12:00:01  cancel  o1 by alice",
        "12:00:02  ban     alice for fraud",
        "12:00:03  erase   alice by op for letter",
    ] {
        script.line(line);
    }
    let id = script.account_id("alice");
    let account = &script.city.accounts[&id];
    assert!(account.erased.is_some());
    let ban = account.ban.as_ref().unwrap();
    assert_eq!((ban.reason.as_str(), &ban.appeal), ("", &None), "nothing that was said of them");
    for (key, trace) in &script.city.traces {
        let known = trace.links.iter().any(|link| link.account_id == id && link.banned);
        match key {
            TraceKey::Device(_) | TraceKey::Card(_) => assert!(known, "{trace:?}"),
            TraceKey::Address(_) => assert!(trace.links.is_empty(), "{trace:?}"),
            TraceKey::Account(_) => panic!("{trace:?}"),
        }
    }
    assert_eq!(script.city.traces.len(), 3);
}

#[test]
fn erasure_cleans_older_orders_in_batches() {
    let mut script = Script::default();
    for line in [
        "12:00:00  open    r1",
        "12:00:00  place   o1 at r1 by alice: 2 ramen",
        "12:00:01  pay     o1",
        "12:00:01  cancel  o1 by alice",
    ] {
        script.line(line);
    }
    let id = script.account_id("alice");
    let first = script.city.orders.values().next().unwrap().clone();
    let many = u32::try_from(2 * OWN_ORDERS_LOOKED_AT).unwrap() + 7;
    for number in 1..many {
        let mut order = Order::clone(&first);
        order.id.0[..4].copy_from_slice(&number.to_be_bytes());
        order.placed_at = order.placed_at.plus_ms(-i64::from(number));
        order.note = Sealed(b"ring twice".to_vec());
        script.city.orders.insert(order.id, Arc::new(order));
    }
    let with_words = |script: &Script| {
        let orders = script.city.orders.values();
        orders.filter(|order| order.note != Sealed::default()).count()
    };
    script.line("12:00:02  erase   alice password argon2");
    assert_eq!(with_words(&script), OWN_ORDERS_LOOKED_AT + 7);
    for left in [7, 0] {
        let due = |it: &&Deadline| matches!(it.due, Due::ErasureGoesOn(of, _) if of == id);
        let deadline = *script.city.deadlines.iter().find(due).unwrap();
        let fired = Command::FireDeadline(deadline);
        script.propose(script.city.at, Actor::System, fired);
        assert_eq!(with_words(&script), left);
    }
    assert!(!script.city.deadlines.iter().any(|it| matches!(it.due, Due::ErasureGoesOn(..))));
    for order in script.city.orders.values() {
        assert_eq!(order.destination.as_ref().unwrap().position.lat_e7 % 100_000, 0);
    }
}

#[test]
fn hash_of_an_erased_contact_is_deleted_after_a_year() {
    let mut script = crate::script::Script::new();
    script.run(
        "12:00 open r1
        12:00 place o1 at r1 by alice cash pickup: 2 ramen
        12:00 accept o1 by r1
        12:00 start o1 by r1
        12:00 cancel o1 by alice
        12:00 erase alice password argon2
        12:00 erase r1 password argon2
        8771:59 due -",
    );
    assert_eq!(script.city.erased_contacts.len(), 1, "only of somebody who was charged");
    script.run("8772:00 due -");
    assert!(script.city.erased_contacts.is_empty());
}

#[test]
fn hash_of_a_door_cannot_be_computed_without_the_state_in_new_and_upgraded_cities() {
    use crate::city::City;
    let mut upgraded = Script::of_level(crate::Level::FIVE);
    let raise = crate::level::RaiseLevel { to: crate::Level::SIX };
    upgraded.propose(upgraded.city.at, crate::Actor::System, crate::Command::RaiseLevel(raise));
    for script in [Script::new(), upgraded] {
        let city = script.city.city.as_deref().unwrap();
        let public = City { door_secret: None, ..city.clone() };
        assert_ne!(TraceKey::door(city, city.centre), TraceKey::door(&public, city.centre));
    }
}
