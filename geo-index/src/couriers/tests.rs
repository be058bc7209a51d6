use super::*;
use proptest::prelude::*;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};

fn porto() -> Area {
    Area::around(Position { lat_e7: 411_496_000, lng_e7: -86_110_000 }, 20_000.0).unwrap()
}

/// Returns the position about this many metres east and north of the centre.
fn near(east_m: i32, north_m: i32) -> Position {
    let centre = porto().centre();
    Position { lat_e7: centre.lat_e7 + north_m * 90, lng_e7: centre.lng_e7 + east_m * 119 }
}

fn courier(n: u32) -> CourierId {
    let mut bytes = [0; 16];
    bytes[12..].copy_from_slice(&n.to_be_bytes());
    CourierId(bytes)
}

fn ping(n: u32, seq: u16, at_ms: i64, position: Position) -> Ping {
    Ping {
        courier: courier(n),
        stamp: Stamp { conn: 1, seq },
        at: Timestamp(at_ms),
        position,
        speed_mps: Some(4.5),
        heading_deg: Some(270),
    }
}

fn who(seen: &[NearbyCourier]) -> Vec<u32> {
    seen.iter().map(|s| u32::from_be_bytes(s.courier.0[12..].try_into().unwrap())).collect()
}

const NOW: Timestamp = Timestamp(1_000_000);

#[test]
fn newest_position_is_kept_whatever_the_order_of_arrival() {
    let couriers = Couriers::new(porto());
    let all = |conn, seq, at_ms| {
        let stamp = Stamp { conn, seq };
        couriers.moved(&Ping { stamp, ..ping(1, 0, at_ms, near(i32::from(seq), 0)) }).unwrap()
    };
    assert_eq!(all(1, 5, 1_000), PingOutcome::Newest);
    assert_eq!(all(1, 5, 1_000), PingOutcome::Stale, "a repeat");
    assert_eq!(all(1, 4, 1_500), PingOutcome::Stale, "overtaken on the way");
    assert_eq!(all(2, 0, 1_200), PingOutcome::Newest, "a new connection takes over");
    assert_eq!(all(1, 9, 1_300), PingOutcome::Stale, "the old connection is over");
    assert_eq!(all(1, 0, 1_200 + OFFLINE_MS), PingOutcome::Stale);
    assert_eq!(
        all(1, 0, 1_201 + OFFLINE_MS),
        PingOutcome::Newest,
        "a new phone, after a long silence"
    );
    assert_eq!(all(9, 9, 1_000), PingOutcome::Stale, "collected before the silence");
    let seen = couriers.get(courier(1), Timestamp(5_000 + OFFLINE_MS)).unwrap();
    assert_eq!((seen.position, seen.age_ms), (near(0, 0), 3_799));
    assert_eq!((seen.speed_mps, seen.heading_deg), (Some(4.5), Some(270)));
}

#[test]
fn position_outside_the_city_is_rejected() {
    let couriers = Couriers::new(porto());
    couriers.moved(&ping(1, 1, 0, near(0, 0))).unwrap();
    for far in [near(21_000, 0), near(0, -21_000), Position { lat_e7: 0, lng_e7: 0 }] {
        assert_eq!(couriers.moved(&ping(1, 2, 0, far)), Err(GeoError::OutsideCity));
    }
    assert_eq!(couriers.get(courier(1), NOW).unwrap().position, near(0, 0));
    assert_eq!(couriers.len(), 1);
}

#[test]
fn forgotten_courier_is_not_found_until_a_new_position_arrives() {
    let couriers = Couriers::new(porto());
    couriers.moved(&ping(1, 7, 0, near(10, 0))).unwrap();
    couriers.rebuild();
    couriers.forget(courier(1));
    couriers.forget(courier(99));
    let somewhere = |couriers: &Couriers| {
        let nearest = couriers.nearest(near(0, 0), 5, NOW, |_| true);
        assert_eq!(nearest, couriers.nearest_within(near(0, 0), MAX_NEAREST, 500.0, NOW, |_| true));
        assert_eq!(nearest.len(), usize::from(couriers.get(courier(1), NOW).is_some()));
        nearest.len()
    };
    assert_eq!(somewhere(&couriers), 0);
    assert_eq!(couriers.moved(&ping(1, 6, 0, near(10, 0))), Ok(PingOutcome::Stale));
    assert_eq!(somewhere(&couriers), 0, "a late ping does not bring anyone back");
    assert_eq!(couriers.moved(&ping(1, 8, 0, near(20, 0))), Ok(PingOutcome::Newest));
    assert_eq!(somewhere(&couriers), 1);
    couriers.forget(courier(1));
    assert_eq!(couriers.rebuild(), RebuildReport { couriers: 0, strays_before: 0 });
    assert_eq!(couriers.moved(&ping(1, 9, 0, near(5_000, 0))), Ok(PingOutcome::Newest));
    assert_eq!(who(&couriers.nearest(near(0, 0), 5, NOW, |_| true)), [1], "not in the tree");
}

#[test]
fn searches_return_only_couriers_that_the_filter_accepts() {
    let couriers = Couriers::new(porto());
    for n in 1..=6 {
        let at_ms = NOW.0 - i64::from(n) * 4_000;
        couriers.moved(&ping(n, 1, at_ms, near(n as i32 * 100, 0))).unwrap();
    }
    couriers.rebuild();
    let fresh = |seen: &NearbyCourier| seen.age_ms <= 15_000;
    assert_eq!(who(&couriers.nearest(near(600, 0), 2, NOW, fresh)), [3, 2]);
    assert_eq!(who(&couriers.nearest_within(near(600, 0), MAX_NEAREST, 450.0, NOW, fresh)), [3, 2]);
    assert_eq!(who(&couriers.nearest(near(600, 0), 2, NOW, |_| true)), [6, 5]);
    assert_eq!(couriers.nearest(near(0, 0), 0, NOW, |_| true), []);
    assert_eq!(couriers.nearest_within(near(0, 0), MAX_NEAREST, f64::NAN, NOW, |_| true), []);
    assert_eq!(couriers.nearest(near(0, 0), usize::MAX, NOW, |_| true).len(), 6);
}

#[test]
fn rebuild_reports_how_many_couriers_had_moved_far_from_their_position_in_the_tree() {
    let couriers = Couriers::new(porto());
    for n in 0..300 {
        couriers.moved(&ping(n, 1, 0, near(n as i32, 0))).unwrap();
    }
    assert_eq!(couriers.rebuild(), RebuildReport { couriers: 300, strays_before: 300 });
    for n in 0..4 {
        couriers.moved(&ping(n, 2, 0, near(1_000, 0))).unwrap();
    }
    assert_eq!(couriers.rebuild(), RebuildReport { couriers: 300, strays_before: 4 });
}

#[test]
fn position_with_the_same_stamp_counts_if_the_courier_has_moved() {
    let couriers = Couriers::new(porto());
    let moved = |at_ms, east_m| couriers.moved(&ping(1, 1, at_ms, near(east_m, 0))).unwrap();
    assert_eq!([moved(5, 0), moved(5, 10)], [PingOutcome::Newest; 2]);
    assert_eq!([moved(6, 10), moved(4, 20)], [PingOutcome::Stale; 2]);
    couriers.forget(courier(1));
    assert_eq!(moved(5, 10), PingOutcome::Stale, "a repeat does not bring the courier back");
}

#[test]
fn only_the_newest_position_from_an_app_is_passed_on_and_only_once() {
    let couriers = Couriers::new(porto());
    let store = |ping: Ping, origin| {
        couriers.store(couriers.slot(ping.courier).unwrap(), &ping, origin).unwrap();
        ping
    };
    let mut expected = Vec::new();
    for n in 0..200 {
        if n % 3 == 0 {
            store(ping(n, 1, 0, near(0, 0)), PingOrigin::Peer);
        } else {
            store(ping(n, 1, 0, near(0, 0)), PingOrigin::App);
            expected.push(store(ping(n, 2, 0, near(5, 0)), PingOrigin::App));
        }
    }
    couriers.forget(expected.remove(0).courier);
    assert_eq!(couriers.take_unsent().collect::<Vec<_>>(), expected);
    store(ping(2, 1, 0, near(9, 0)), PingOrigin::App);
    assert_eq!(couriers.take_unsent().count(), 0, "a stale position is no news");
    let origins: Vec<_> = couriers.positions(0..4).map(|(_, origin)| origin).collect();
    assert_eq!(origins, [PingOrigin::Peer, PingOrigin::App, PingOrigin::Peer]);
    assert_eq!(couriers.positions(190..usize::MAX).count(), 10);
}

#[test]
fn rebuild_is_due_early_if_many_couriers_have_left_their_place_in_the_tree() {
    let couriers = Couriers::new(porto());
    let due = |since_ms| {
        couriers.is_rebuild_due(Duration::from_millis(since_ms), Duration::from_millis(50))
    };
    assert_eq!([due(200), due(2_000)], [false, true]);
    for n in 0..MANY_STRAYS as u32 {
        couriers.moved(&ping(n, 1, 0, near(0, 0))).unwrap();
    }
    assert_eq!([due(199), due(200)], [false, true]);
    couriers.rebuild();
    assert_eq!((couriers.strays(), due(200)), (0, false));
}

/// One random action in a test.
#[derive(Clone, Debug)]
enum IndexAction {
    Moved { n: u32, to: (i32, i32) },
    Drifted { n: u32, by: (i32, i32) },
    Forgotten { n: u32 },
    Rebuilt,
    Asked { at: (i32, i32), count: usize, radius: f64 },
}

fn step() -> impl Strategy<Value = IndexAction> {
    let place = || (-3_000..3_000i32, -3_000..3_000i32);
    prop_oneof![
        3 => (0..60u32, place()).prop_map(|(n, to)| IndexAction::Moved { n, to }),
        6 => (0..60u32, (-50..50i32, -50..50i32))
            .prop_map(|(n, by)| IndexAction::Drifted { n, by }),
        1 => (0..60u32).prop_map(|n| IndexAction::Forgotten { n }),
        1 => Just(IndexAction::Rebuilt),
        3 => (place(), 0..12usize, 0.0..3_000.0f64)
            .prop_map(|(at, count, radius)| IndexAction::Asked { at, count, radius }),
    ]
}

/// Compares each kind of search with a check of all couriers.
fn compare(
    couriers: &Couriers,
    truth: &BTreeMap<u32, (i32, i32)>,
    (at, count, radius): ((i32, i32), usize, f64),
) -> Result<(), TestCaseError> {
    let at = near(at.0, at.1);
    let origin = porto().metres(at);
    let mut all: Vec<(f64, u32)> = truth
        .iter()
        .map(|(n, (x, y))| (f64::from(plane_distance(origin, porto().metres(near(*x, *y)))), *n))
        .collect();
    all.sort_by(|a, b| a.0.total_cmp(&b.0).then(a.1.cmp(&b.1)));
    let third = |n: u32| !n.is_multiple_of(3);
    let counts = |seen: &NearbyCourier| third(who(&[*seen])[0]);
    let nearest: Vec<u32> = all.iter().map(|(_, n)| *n).filter(|n| third(*n)).take(count).collect();
    prop_assert_eq!(who(&couriers.nearest(at, count, NOW, counts)), nearest);
    let inside: Vec<u32> =
        all.iter().filter(|(m, n)| *m <= radius && third(*n)).map(|(_, n)| *n).collect();
    let limited = couriers.nearest_within(at, count, radius, NOW, counts);
    prop_assert_eq!(who(&limited), &inside[..count.min(inside.len())]);
    prop_assert_eq!(who(&couriers.nearest_within(at, MAX_NEAREST, radius, NOW, counts)), inside);
    Ok(())
}

proptest! {
    #[test]
    fn searches_return_the_same_as_brute_force(steps in prop::collection::vec(step(), 1..300)) {
        let couriers = Couriers::new(porto());
        let mut truth: BTreeMap<u32, (i32, i32)> = BTreeMap::new();
        for (time, step) in (0u16..).zip(steps) {
            let go = |n: u32, (x, y): (i32, i32)| {
                let ping = ping(n, time, i64::from(time) * 500, near(x, y));
                assert_eq!(couriers.moved(&ping), Ok(PingOutcome::Newest));
                (x, y)
            };
            match step {
                IndexAction::Moved { n, to } => {
                    truth.insert(n, go(n, to));
                }
                IndexAction::Drifted { n, by } => {
                    // New and forgotten couriers start at the centre.
                    let from = truth.get(&n).copied().unwrap_or_default();
                    truth.insert(n, go(n, (from.0 + by.0, from.1 + by.1)));
                }
                IndexAction::Forgotten { n } => {
                    couriers.forget(courier(n));
                    truth.remove(&n);
                }
                IndexAction::Rebuilt => {
                    couriers.rebuild();
                }
                IndexAction::Asked { at, count, radius } => {
                    compare(&couriers, &truth, (at, count, radius))?;
                }
            }
        }
        compare(&couriers, &truth, ((0, 0), 10, 2_000.0))?;
    }
}

#[test]
fn no_new_position_is_lost_during_rebuilds() {
    const WALKERS: u32 = 3;
    const STEPS: u16 = 4_000;
    let couriers = Couriers::new(porto());
    let done = AtomicBool::new(false);
    std::thread::scope(|scope| {
        let (couriers, done) = (&couriers, &done);
        scope.spawn(move || {
            while !done.load(Ordering::Relaxed) {
                couriers.rebuild();
            }
        });
        let walkers: Vec<_> = (0..WALKERS)
            .map(|n| {
                scope.spawn(move || {
                    for step in 1..=STEPS {
                        // Each step is farther than the allowed drift, so every courier is a stray.
                        let x = i32::from(step % 100) * 150 - 7_500;
                        let here = near(x, n as i32 * 1_000);
                        couriers.moved(&ping(n, step, 0, here)).unwrap();
                        let seen = couriers.nearest_within(here, MAX_NEAREST, 1.0, NOW, |_| true);
                        assert_eq!(who(&seen), [n], "step {step}");
                        let seen = couriers.nearest(here, 1, NOW, |_| true);
                        assert_eq!(who(&seen), [n], "step {step}");
                    }
                })
            })
            .collect();
        // The rebuilding thread must end even if another thread panicked.
        let found = walkers.into_iter().map(|walker| walker.join()).collect::<Vec<_>>();
        done.store(true, Ordering::Relaxed);
        assert!(found.into_iter().all(|walker| walker.is_ok()));
    });
}
