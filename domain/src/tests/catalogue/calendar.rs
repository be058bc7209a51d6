//! Opening hours, time slots and capacity.

use crate::calendar::LocalDate;
use crate::city::{CityTerms, ScheduledValue};
use crate::order::Fulfilment;
use crate::rejection::Rejection;
use crate::restaurant::{Restaurant, UnavailableReason};
use crate::script::{Script, check};
use crate::slot::{SlotQuery, free_slots};
use crate::time::{DAY_MS, MINUTE_MS, Timestamp};
use crate::{Verdict, money::Money};
use expect_test::expect;
use std::collections::BTreeSet;
use std::sync::Arc;

fn moment(text: &str) -> Timestamp {
    text.parse().unwrap()
}

/// Formats a moment for a script.
fn clock(at: Timestamp) -> String {
    let seconds = at.ms_since(moment("2026-03-02T00:00:00Z")) / 1_000;
    format!("{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60)
}

fn set_zone(script: &mut Script, time_zone: &str) {
    let mut city = Arc::unwrap_or_clone(script.city.city.clone().unwrap());
    city.time_zone = time_zone.to_owned();
    script.city.city = Some(Arc::new(city));
}

fn set_holidays(script: &mut Script, days: &[&str]) {
    let city = script.city.city.clone().unwrap();
    let mut terms = CityTerms::founding(&city);
    terms.holidays = ScheduledValue::just(days.iter().map(|day| day.parse().unwrap()).collect());
    script.city.terms = Some(Arc::new(terms));
}

fn restaurant(script: &mut Script, name: &str) -> Arc<Restaurant> {
    let id = script.restaurant_id(name);
    script.city.restaurants[&id].clone()
}

/// Checks that the restaurant list, a quote and an order agree on whether the restaurant is open at
/// this moment. If it is closed, returns when it opens next.
fn told_at(script: &Script, at: Timestamp, how: &str) -> Result<(), Option<Timestamp>> {
    let mut script = script.clone();
    let founded = script.city.city.clone().unwrap();
    let terms = crate::city::terms_of(&script.city, &founded).unwrap();
    let kitchen = restaurant(&mut script, "r1");
    let fulfilment = if how == "pickup" { Fulfilment::Pickup } else { Fulfilment::Delivery };
    let zone = &founded.time_zone;
    let shown = match kitchen.taking_orders(at, fulfilment, zone, terms.holidays.at(at)) {
        Ok(()) => Ok(()),
        Err(UnavailableReason::Closed { next_open }) => Err(next_open),
        Err(other) => panic!("{other:?}"),
    };
    for line in ["quote q1 at r1 by alice", "place o1 at r1 by alice"] {
        script.line(&format!("{} {line} {how}: 1 ramen", clock(at)));
        let said = match &script.outcomes.last().unwrap().verdict {
            Verdict::Yes { .. } => Ok(()),
            Verdict::No(Rejection::RestaurantClosed { next_open }) => Err(*next_open),
            Verdict::No(other) => panic!("{other:?}"),
        };
        assert_eq!(said, shown, "{line} at {at}");
    }
    shown
}

/// Lists the times at which the restaurant starts and stops taking orders. Checks every minute, and
/// the second before each change.
fn stretches(script: &Script, from: &str, to: &str, how: &str) -> String {
    let (mut at, end) = (moment(from), moment(to));
    let mut told = String::new();
    let mut before = None;
    while at < end {
        let now = told_at(script, at, how);
        if before.is_some_and(|before| before != now.is_ok()) {
            told += &format!("{} {at}\n", if now.is_ok() { "opens " } else { "closes" });
            let last = at.plus_ms(-1_000);
            assert_eq!(told_at(script, last, how).is_ok(), now.is_err(), "a second before {at}");
        }
        if let Err(next) = now {
            assert!(next.is_some_and(|next| next > at), "at {at} it says {next:?}");
        }
        before = Some(now.is_ok());
        at = at.plus_ms(15 * MINUTE_MS);
    }
    told
}

#[test]
fn restaurant_list_quote_and_order_agree_on_opening_hours_across_daylight_saving_changes() {
    let nights = [
        ("Europe/Lisbon", "2026-03-28T12:00:00Z", "2026-03-30T12:00:00Z"),
        ("Europe/Lisbon", "2026-10-24T12:00:00Z", "2026-10-26T12:00:00Z"),
        ("Europe/Berlin", "2026-03-28T12:00:00Z", "2026-03-29T12:00:00Z"),
        ("Europe/Berlin", "2026-10-24T12:00:00Z", "2026-10-25T12:00:00Z"),
    ];
    let mut told = String::new();
    for (zone, from, to) in nights {
        let mut script = Script::new();
        set_zone(&mut script, zone);
        script.run("09:00 open r1 from 18:00 to 02:00");
        told += &format!("{zone}\n{}", stretches(&script, from, to, ""));
    }
    expect![[r#"
        Europe/Lisbon
        opens  2026-03-28T18:00:00.000Z
        closes 2026-03-29T01:00:00.000Z
        opens  2026-03-29T17:00:00.000Z
        closes 2026-03-30T01:00:00.000Z
        Europe/Lisbon
        opens  2026-10-24T17:00:00.000Z
        closes 2026-10-25T02:00:00.000Z
        opens  2026-10-25T18:00:00.000Z
        closes 2026-10-26T02:00:00.000Z
        Europe/Berlin
        opens  2026-03-28T17:00:00.000Z
        closes 2026-03-29T01:00:00.000Z
        Europe/Berlin
        opens  2026-10-24T16:00:00.000Z
        closes 2026-10-25T01:00:00.000Z
    "#]]
    .assert_eq(&told);
}

#[test]
fn closed_date_cancels_only_the_opening_hours_that_begin_on_that_date() {
    let mut script = Script::new();
    script.run(
        "
        09:00 open    r1 from 18:00 to 02:00
        09:00 closing c1 at r1 on 2026-03-28
        ",
    );
    // The opening from Friday evening continues past midnight, the one on Saturday is cancelled.
    expect![[r#"
        opens  2026-03-27T18:00:00.000Z
        closes 2026-03-28T02:00:00.000Z
        opens  2026-03-29T17:00:00.000Z
        closes 2026-03-30T01:00:00.000Z
    "#]]
    .assert_eq(&stretches(&script, "2026-03-27T12:00:00Z", "2026-03-30T12:00:00Z", ""));
}

#[test]
fn order_after_closing_is_rejected_with_and_without_a_quote() {
    check(expect![[r#"
        09:00:00  open    r1 from 10:00 to 22:00                => yes
        21:58:00  quote   q1 at r1 by alice: 1 ramen            => yes QuoteMade q1 r1
        22:00:00  place   o1 from q1 by alice                   => no  RestaurantClosed next_open=34:00:00
        22:00:00  place   o1 at r1 by alice: 1 ramen            => no  RestaurantClosed next_open=34:00:00
        22:00:00  quote   q2 at r1 by alice: 1 ramen            => no  RestaurantClosed next_open=34:00:00
        22:00:00  place   o2 at r1 by bob pickup: 1 ramen       => no  RestaurantClosed next_open=34:00:00
        22:01:00  closing c1 at r1 on 2026-03-03                => yes HoursChanged r1
        22:02:00  place   o1 from q1 by alice                   => no  RestaurantClosed next_open=58:00:00
        22:02:00  quote   q2 at r1 by alice: 1 ramen            => no  RestaurantClosed next_open=58:00:00
        22:02:00  place   o1 at r1 by alice slot 34:00: 1 ramen => no  RestaurantClosed next_open=58:00:00
        22:02:00  place   o1 at r1 by alice slot 58:30: 1 ramen => yes OrderPending o1 total=1598
    "#]]);
}

#[test]
fn closed_date_covers_the_whole_day_on_a_daylight_saving_change() {
    let mut script = Script::new();
    script.run(
        "
        09:00 open    r1
        09:00 closing c1 at r1 on 2026-03-29
        ",
    );
    // Open around the clock except for one date, which has 23 hours.
    expect![[r#"
        closes 2026-03-29T00:00:00.000Z
        opens  2026-03-29T23:00:00.000Z
    "#]]
    .assert_eq(&stretches(&script, "2026-03-28T12:00:00Z", "2026-03-31T12:00:00Z", ""));
    script.run("10:00 hours r1: 11:00-14:00, 18:00-22:00");
    expect![[r#"
        opens  2026-03-28T11:00:00.000Z
        closes 2026-03-28T14:00:00.000Z
        opens  2026-03-28T18:00:00.000Z
        closes 2026-03-28T22:00:00.000Z
        opens  2026-03-30T10:00:00.000Z
        closes 2026-03-30T13:00:00.000Z
        opens  2026-03-30T17:00:00.000Z
        closes 2026-03-30T21:00:00.000Z
    "#]]
    .assert_eq(&stretches(&script, "2026-03-28T08:00:00Z", "2026-03-30T22:30:00Z", ""));
}

/// Free pickup slots from now on, as times of day.
fn free(script: &mut Script, at: &str) -> Vec<String> {
    let now = moment(at);
    let kitchen = restaurant(script, "r1");
    let founded = script.city.city.clone().unwrap();
    let terms = crate::city::terms_of(&script.city, &founded).unwrap();
    let sought = SlotQuery {
        door: None,
        fulfilment: Fulfilment::Pickup,
        way_ms: 0,
        dishes: 1,
        money: Money(1),
        now,
        from: now,
        to: now.plus_ms(DAY_MS / 2),
        at_most: 1_000,
        looks: 1_000,
    };
    let free = free_slots(&script.city, &founded, &terms, &kitchen, &sought).unwrap();
    free.into_iter().map(|at| at.to_string()[11..16].to_owned()).collect()
}

#[test]
fn first_free_slot_follows_the_opening_or_the_present_by_the_preparation_time() {
    let mut script = Script::new();
    script.run("09:00 open r1 auto\n 09:00 hours r1: 11:00-12:00, 18:00-19:00");
    let both = ["11:15", "11:30", "11:45", "18:15", "18:30", "18:45"];
    assert_eq!(free(&mut script, "2026-03-02T10:30:00Z"), both);
    assert_eq!(free(&mut script, "2026-03-02T11:04:00Z"), [&["11:45"], &both[3..]].concat());
    script.run("11:04 busy r1 minutes 30 until 18:15");
    // The busy kitchen needs 45 minutes, so 11:45 and 18:15 are too soon.
    assert_eq!(free(&mut script, "2026-03-02T11:04:00Z"), both[4..]);
    script.check(expect![[r#"
        11:05:00  place   o1 at r1 by alice cash: 1 ramen            => yes OrderPending o1 total=1598
                                                                        OrderPlaced o1 accept_by=11:10:00
                                                                        OrderAccepted o1 ready_at=11:50:00
                                                                        DeliveryOpened o1
        11:05:00  place   o2 at r1 by alice cash pickup slot 11:45: 1 ramen => no  SlotFull next=18:30:00 18:45:00 35:15:00
        18:00:00  place   o3 at r1 by alice cash: 1 ramen            => yes OrderPending o3 total=1598
                                                                        OrderPlaced o3 accept_by=18:05:00
                                                                        OrderAccepted o3 ready_at=18:45:00
                                                                        DeliveryOpened o3
        18:15:00  due     -                                          => yes CourierMissing o1
                                                                        yes OrderCancelled o1 reason=NoCourier fault=Platform
                                                                        DeliveryCancelled o1
                                                                        yes AvailabilityChanged r1 mode=Open until=None
        18:15:00  place   o4 at r1 by alice cash: 1 ramen            => yes OrderPending o4 total=1598
                                                                        OrderPlaced o4 accept_by=18:20:00
                                                                        OrderAccepted o4 ready_at=18:30:00
                                                                        DeliveryOpened o4
    "#]]);
}

#[test]
fn orders_are_taken_only_within_holiday_and_pickup_hours_and_until_last_order_time() {
    let mut script = Script::new();
    set_holidays(&mut script, &["2026-03-03"]);
    script.run(
        "
        00:00 open  r1
        00:00 hours r1 pickup 12:00-13:00 holidays 12:00-14:00 last 30: 10:00-22:00
        ",
    );
    let days = ("2026-03-02T08:00:00Z", "2026-03-04T23:00:00Z");
    expect![[r#"
        opens  2026-03-02T10:00:00.000Z
        closes 2026-03-02T21:30:00.000Z
        opens  2026-03-03T12:00:00.000Z
        closes 2026-03-03T13:30:00.000Z
        opens  2026-03-04T10:00:00.000Z
        closes 2026-03-04T21:30:00.000Z
    "#]]
    .assert_eq(&stretches(&script, days.0, days.1, ""));
    expect![[r#"
        opens  2026-03-02T12:00:00.000Z
        closes 2026-03-02T12:30:00.000Z
        opens  2026-03-03T12:00:00.000Z
        closes 2026-03-03T13:30:00.000Z
        opens  2026-03-04T12:00:00.000Z
        closes 2026-03-04T12:30:00.000Z
    "#]]
    .assert_eq(&stretches(&script, days.0, days.1, "pickup"));
    script.run("00:00 hours r1 holidays none: 10:00-22:00");
    expect![[r#"
        opens  2026-03-02T10:00:00.000Z
        closes 2026-03-02T22:00:00.000Z
        opens  2026-03-04T10:00:00.000Z
        closes 2026-03-04T22:00:00.000Z
    "#]]
    .assert_eq(&stretches(&script, days.0, days.1, ""));
}

#[test]
fn changing_opening_hours_requires_a_manager() {
    check(expect![[r#"
        09:00:00  put      r1 by bob                                 => yes RestaurantPut r1
                                                                        StaffGranted r1 bob
        09:00:00  approve  r1                                        => yes RestaurantApproved r1
        09:00:00  grant    ann at r1 kitchen                         => yes StaffGranted r1 ann
        09:00:00  grant    mia at r1 manager                         => yes StaffGranted r1 mia
        10:00:00  hours    r1 by ann: 11:00-14:00                    => no  Forbidden
        10:00:00  hours    r1 by eve: 11:00-14:00                    => no  Forbidden
        10:00:00  hours    r7 by op: 11:00-14:00                     => no  RestaurantUnknown
        10:00:00  hours    r1 by mia last 15 pickup 11:00-12:00 holidays none: 11:00-14:00 => yes HoursChanged r1
        10:00:00  again                                              => yes (unchanged)
        10:00:00  hours    r1 by mia: 24:00-14:00                    => no  FieldInvalid /hours/0/0/from: a number from 0 to 1439
        10:00:00  hours    r1 by mia pickup 11:00-25:00: 11:00-14:00 => no  FieldInvalid /pickup_hours/0/0/to: a number from 0 to 1440
        10:00:00  hours    r1 by mia last 241: 11:00-14:00           => no  FieldInvalid /last_order_minutes: a number from 0 to 240
        10:00:00  hours    r1 by mia: 1:00-2:00, 3:00-4:00, 5:00-6:00, 7:00-8:00, 9:00-10:00, 11:00-12:00, 13:00-14:00 => no  FieldInvalid /hours/0: from 0 to 6 of them
        10:00:00  closing  c1 at r1 by ann on 2026-03-05             => no  Forbidden
        10:00:00  closing  c1 at r1 by mia on 2026-03-05             => yes HoursChanged r1
        10:00:00  again                                              => yes (unchanged)
        10:00:00  closing  c1 at r1 by mia on 2026-03-06 to 2026-03-08 for Easter => yes HoursChanged r1
        10:00:00  closing  c2 at r1 by mia on 2026-03-06 to 2026-03-05 => no  FieldInvalid /to: from the first day on, at most 366 days in all
        10:00:00  closing  c2 at r1 by mia on 2026-03-06 to 2027-03-07 => no  FieldInvalid /to: from the first day on, at most 366 days in all
        10:00:00  closing  c2 at r1 by mia on 2026-03-01             => no  FieldInvalid /to: today or a later day
        10:00:00  closing  c2 at r1 by mia on 2026-03-09: 11:00-24:01 => no  FieldInvalid /ranges/0/to: a number from 0 to 1440
        10:00:00  reopen   c1 at r1 by ann                           => no  Forbidden
        10:00:00  reopen   c1 at r1 by mia                           => yes HoursChanged r1
        10:00:00  again                                              => yes (unchanged)
        10:00:00  capacity r1 by ann orders 10                       => no  Forbidden
        10:00:00  capacity r1 by mia orders 10 dishes 40 money 90000 => yes CapacityChanged r1
        10:00:00  again                                              => yes (unchanged)
        10:00:00  capacity r1 by mia orders 100001                   => no  FieldInvalid /orders: a number from 0 to 100000
        10:00:00  capacity r1 by mia money -1                        => no  FieldInvalid /money: an amount from 0 to 100000000
        10:00:00  capacity r1 by mia none                            => yes CapacityChanged r1
        10:00:00  capacity r1 by mia                                 => yes (unchanged)
    "#]]);
}

#[test]
fn profile_update_that_omits_pickup_and_holiday_hours_keeps_them() {
    let mut script = Script::new();
    script.run(
        "
        09:00 open  r1
        09:00 hours r1 pickup 12:00-13:00 holidays none last 30: 10:00-22:00
        09:01 put   r1 from 09:00 to 21:00 fee 100
        ",
    );
    let profile = restaurant(&mut script, "r1").profile.clone();
    assert_eq!(profile.hours.0[0][0].from, 540);
    assert_eq!(profile.pickup_hours.unwrap().0[0][0].from, 720);
    assert_eq!((profile.holiday_hours, profile.last_order_minutes), (Some(Vec::new()), 30));
    assert!(script.line("09:02 put r1 from 09:00 to 21:00 fee 100").contains("unchanged"));
}

#[test]
fn restaurant_has_at_most_200_closed_periods_and_old_ones_are_deleted() {
    let mut script = Script::new();
    script.run("09:00 open r1");
    for day in 0..200 {
        let date: LocalDate = "2026-03-02".parse().unwrap();
        let date = date.plus_days(day).unwrap();
        let told = script.line(&format!("09:00 closing c{day} at r1 on {date}"));
        assert!(told.contains("yes"), "{told}");
    }
    let told = script.line("09:00 closing c200 at r1 on 2027-03-02");
    assert!(told.contains("no  FieldInvalid /from: at most 200"), "{told}");
    // The first two ended more than a month ago.
    let told = script.line(
        &format!("{} closing c200 at r1 on 2027-03-02", 33 * 24 + 9)
            .replace(" closing", ":00 closing"),
    );
    assert!(told.contains("yes"), "{told}");
    let kept = &restaurant(&mut script, "r1").dated_hours;
    assert_eq!((kept.len(), kept[0].from.to_string()), (199, "2026-03-04".to_owned()));
    assert_eq!(kept[198].from.to_string(), "2027-03-02");
}

#[test]
fn kitchen_is_notified_when_a_scheduled_order_is_placed_and_when_cooking_must_start() {
    let mut script = Script::new();
    script.check(expect![[r#"
        09:00:00  open    r1 from 10:00 to 22:00                     => yes
        12:00:00  place   o1 at r1 by alice cash slot 43:00: 1 ramen => yes OrderPending o1 total=1598
                                                                        OrderPlaced o1 accept_by=12:30:00
        12:10:00  accept  o1 by r1                                   => yes OrderAccepted o1 ready_at=42:52:00
        12:10:00  show    o1                                         => Accepted; CashDue 1598 of 1598; Waiting by nobody, fence 0
        12:11:00  start   o1 by r1                                   => no  TooEarly from=42:07:00
        42:36:59  due     -
        42:37:00  due     -                                          => yes OrderKitchenDue o1
                                                                        DeliveryOpened o1
        42:37:00  show    o1                                         => Accepted; CashDue 1598 of 1598; Unassigned by nobody, fence 0
        42:38:00  start   o1 by r1                                   => yes OrderStarted o1
    "#]]);
}

#[test]
fn slot_with_capacity_ten_accepts_ten_of_100_orders() {
    let mut script = Script::new();
    script.run("09:00 open r1 from 10:00 to 20:00\n09:00 capacity r1 orders 10");
    let slot = "slot 19:30";
    let mut yes = 0;
    for buyer in 0..100 {
        let line = format!("12:00 place o{buyer} at r1 by buyer{buyer} cash {slot}: 1 ramen");
        let told = script.line(&line);
        match &script.outcomes.last().unwrap().verdict {
            Verdict::Yes { .. } => yes += 1,
            Verdict::No(Rejection::SlotFull { next }) => {
                // 19:45, and the next two on the following day.
                let next: Vec<String> = next.iter().map(|at| at.to_string()).collect();
                let named = ["03-02T19:45", "03-03T10:30", "03-03T10:45"];
                let named = named.map(|at| format!("2026-{at}:00.000Z"));
                assert_eq!(next, named);
            }
            Verdict::No(other) => panic!("{other:?}: {told}"),
        }
    }
    assert_eq!(yes, 10);
    let slots: BTreeSet<u32> = script.city.slots.values().map(|slot| slot.orders).collect();
    assert_eq!(slots, BTreeSet::from([10]));
    // A cancelled order makes room for another one.
    script.check(expect![[r#"
        12:01:00  cancel o3 by buyer3                               => yes OrderCancelled o3 reason=CustomerChangedMind fault=Customer
                                                                       DeliveryCancelled o3
        12:01:00  place  p1 at r1 by carol cash slot 19:30: 1 ramen => yes OrderPending p1 total=1598
                                                                       OrderPlaced p1 accept_by=12:31:00
        12:01:00  place  p2 at r1 by dave cash slot 19:30: 1 ramen  => no  SlotFull next=19:45:00 34:30:00 34:45:00
    "#]]);
}

#[test]
fn immediate_order_uses_capacity_of_the_slot_in_which_it_is_ready() {
    check(expect![[r#"
        09:00:00  open     r1 auto                         => yes
        09:00:00  capacity r1 dishes 5                     => yes CapacityChanged r1
        12:00:00  place    o1 at r1 by alice cash: 4 ramen => yes OrderPending o1 total=5198
                                                              OrderPlaced o1 accept_by=12:05:00
                                                              OrderAccepted o1 ready_at=12:15:00
                                                              DeliveryOpened o1
        12:01:00  place    o2 at r1 by bob cash: 2 ramen   => no  SlotFull next=12:45:00 13:00:00 13:15:00
        12:01:00  place    o2 at r1 by bob cash: 1 ramen   => yes OrderPending o2 total=1598
                                                              OrderPlaced o2 accept_by=12:06:00
                                                              OrderAccepted o2 ready_at=12:16:00
                                                              DeliveryOpened o2
        12:15:00  place    o3 at r1 by bob cash: 9 ramen   => yes OrderPending o3 total=11198
                                                              OrderPlaced o3 accept_by=12:20:00
                                                              OrderAccepted o3 ready_at=12:30:00
                                                              DeliveryOpened o3
        12:15:00  place    o4 at r1 by bob cash: 1 ramen   => no  SlotFull next=12:45:00 13:00:00 13:15:00
    "#]]);
}

#[test]
fn scheduled_order_must_be_answered_within_30_minutes_while_restaurant_is_open() {
    check(expect![[r#"
        09:00:00  open    r1 from 10:00 to 22:00                     => yes
        12:00:00  place   o1 at r1 by alice cash slot 20:00: 1 ramen => yes OrderPending o1 total=1598
                                                                        OrderPlaced o1 accept_by=12:30:00
        12:00:00  place   o2 at r1 by alice cash slot 12:30: 1 ramen => yes OrderPending o2 total=1598
                                                                        OrderPlaced o2 accept_by=12:07:00
        21:50:00  place   o3 at r1 by alice cash slot 44:00: 1 ramen => yes OrderPending o3 total=1598
                                                                        OrderPlaced o3 accept_by=34:20:00
        23:00:00  place   o4 at r1 by alice cash slot 34:30: 1 ramen => yes OrderPending o4 total=1598
                                                                        OrderPlaced o4 accept_by=34:07:00
        23:00:00  closing c1 at r1 on 2026-03-03                     => yes HoursChanged r1
        23:01:00  place   o5 at r1 by alice cash slot 68:00: 1 ramen => yes OrderPending o5 total=1598
                                                                        OrderPlaced o5 accept_by=58:30:00
        23:02:00  place   o6 at r1 by alice cash slot 23:31: 1 ramen => no  FieldInvalid /when/slot: a full quarter of an hour, such as 18:15
        23:02:00  place   o6 at r1 by alice cash slot 23:30: 1 ramen => no  FieldInvalid /when/slot: from 30 minutes to 6 days ahead
        23:02:00  place   o6 at r1 by alice cash slot 167:15: 1 ramen => no  FieldInvalid /when/slot: from 30 minutes to 6 days ahead
    "#]]);
}
