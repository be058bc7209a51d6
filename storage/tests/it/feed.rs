//! Reads of the feed: events in order and without gaps, and an error for cursors that are too old.

use crate::city::TestStore;
use domain::ids::AccountId;
use domain::time::Timestamp;
use domain::{Event, View, Write};
use storage::{Cursor, Error};

fn event(number: u8) -> Event {
    Event::AccountSignedUp { account_id: AccountId([number; 16]) }
}

/// Creates a city with entries 1 to 6, which have 0, 1, 2, 0, 1 and 2 events.
fn city() -> TestStore {
    let mut city = TestStore::new();
    for index in 1..=6u8 {
        city.apply_with([], (0..(index - 1) % 3).map(|number| event(index * 10 + number)));
    }
    city
}

fn cursor(index: u64, number: u32) -> Cursor {
    Cursor { index, number }
}

#[test]
fn feed_pages_continue_without_gaps() {
    let city = city();
    let view = city.reader.view();
    let (mut after, mut text) = (Cursor::START, String::new());
    loop {
        let page = view.feed(after, 2).unwrap();
        if page.events.is_empty() {
            assert_eq!(page.next, after, "nothing new: ask again with the same cursor");
            break;
        }
        for told in &page.events {
            let Event::AccountSignedUp { account_id } = told.event else { unreachable!() };
            text += &format!("{} at {} {}\n", told.cursor, told.at.0, account_id.0[0]);
        }
        text += "--\n";
        after = page.next;
    }
    expect_test::expect![[r#"
        2.0 at 2000 20
        3.0 at 3000 30
        --
        3.1 at 3000 31
        5.0 at 5000 50
        --
        6.0 at 6000 60
        6.1 at 6000 61
        --
    "#]]
    .assert_eq(&text);
    let behind_entry = view.feed(Cursor::after_entry(3), 10).unwrap();
    assert_eq!(behind_entry.events[0].cursor, cursor(5, 0), "a bare index: after all of it");
}

/// A cursor before the start of the feed causes an error, so that a gap is always noticed.
#[test]
fn cursor_before_the_start_of_the_feed_is_an_error() {
    let mut city = city();
    city.apply([Write::TrimFeed(3)]);
    let check = |city: &TestStore| {
        let view = city.reader.view();
        assert_eq!(view.feed_oldest().unwrap(), Cursor::after_entry(3));
        for late in [Cursor::START, cursor(2, 0), Cursor::after_entry(2), cursor(3, 0)] {
            let Err(Error::BehindRetention { oldest }) = view.feed(late, 10) else {
                panic!("{late} is behind")
            };
            assert_eq!(oldest, Cursor::after_entry(3));
        }
        // No events are missing after the boundary itself, nor after positions without an event.
        for place in [Cursor::after_entry(3), cursor(4, 0), Cursor::after_entry(4)] {
            let page = view.feed(place, 10).unwrap();
            assert_eq!((page.events[0].cursor, page.events.len()), (cursor(5, 0), 3), "{place}");
        }
        let ahead = view.feed(cursor(99, 0), 10).unwrap();
        assert_eq!((ahead.events.len(), ahead.next), (0, cursor(99, 0)), "ahead is not behind");
    };
    check(&city);

    // A replica that received a snapshot instead of the log returns the same error.
    let snapshot = city.dir.path().join("snapshot");
    city.writer.checkpoint(&snapshot).unwrap();
    let other = TestStore::new();
    other.writer.install(&snapshot).unwrap();
    check(&other);
    city.writer.flush().unwrap();
    check(&city.reopen());
}

#[test]
fn feed_can_be_trimmed_twice_in_one_batch() {
    let mut city = city();
    let mut batch = city.writer.begin();
    city.record(&mut batch, [Write::TrimFeed(2)], []);
    assert_eq!(batch.feed_trimmed().unwrap(), 2);
    city.record(&mut batch, [Write::TrimFeed(5)], [event(80)]);
    assert_eq!(batch.feed_trimmed().unwrap(), 5);
    city.commit(batch);
    let view = city.reader.view();
    assert_eq!(view.feed_trimmed().unwrap(), 5);
    let places = view.feed(Cursor::after_entry(5), 10).unwrap().events;
    let places: Vec<_> = places.iter().map(|event| event.cursor.to_string()).collect();
    assert_eq!(places, ["6.0", "6.1", "8.0"]);
}

#[test]
fn feed_finds_the_last_log_entry_with_events_older_than_a_given_time() {
    let mut city = city();
    let older = |city: &TestStore, seconds: i64, most| {
        city.reader.view().feed_older_than(Timestamp(seconds * 1_000), most).unwrap()
    };
    let found = [0, 2, 3, 4, 6, 7].map(|seconds| older(&city, seconds, 100));
    assert_eq!(found, [None, None, Some(2), Some(3), Some(5), Some(6)]);
    assert_eq!(older(&city, 7, 2), Some(3), "no farther than it may look");
    city.apply([Write::TrimFeed(5)]);
    assert_eq!([older(&city, 6, 100), older(&city, 7, 100)], [None, Some(6)]);
}

/// A reopened store has no events in memory, so it shows what the database contains.
#[test]
fn pages_from_memory_equal_those_from_the_database() {
    let mut city = city();
    let old = city.reader.view();
    for index in 7..=90u8 {
        city.apply_with([], (0..index % 3).map(|number| event(index + number)));
        if index == 20 {
            city.apply([Write::TrimFeed(4)]);
        }
    }
    assert_eq!(old.feed(Cursor::after_entry(5), 100).unwrap().events.len(), 2, "no later events");
    drop(old);
    let pages = |city: &TestStore| {
        let view = city.reader.view();
        let places = (0..95).flat_map(|at| [cursor(at, 0), cursor(at, 1), Cursor::after_entry(at)]);
        let page = |after, limit| view.feed(after, limit).map_err(|error| error.to_string());
        places.flat_map(|after| [page(after, 3), page(after, 1_000)]).collect::<Vec<_>>()
    };
    let from_memory = pages(&city);
    city.writer.flush().unwrap();
    assert_eq!(from_memory, pages(&city.reopen()));
}
