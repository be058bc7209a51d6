//! Tests readers of the event feed with random sequences of new events, reads, interruptions and
//! overflows. A reader must receive each event that it may see once and in order, and must never
//! report a position that it has not reached.

use super::{EventFilter, FeedFollower, LiveEvent, LiveHub, tell};
use domain::account::CloseSession;
use domain::ids::{AccountId, CityNumber, OrderId, RestaurantId, SessionId};
use domain::time::Timestamp;
use domain::{Actor, Command, Cursor, Event, Outcome, Proposal, Stamp, Verdict, Viewer};
use futures_util::FutureExt;
use node_process::facts::CityFacts;
use node_process::metrics::Metrics;
use proptest::prelude::*;
use std::sync::Arc;
use storage::{Reader, Writer};
use tempfile::TempDir;
use tokio_util::sync::CancellationToken;

/// More events than a stream of one person may be behind, so that it must read them from the
/// database.
const OVERFLOW: u64 = super::SOME_EVENTS as u64 + 16;

/// One step of a random test sequence.
#[derive(Clone, Copy, Debug)]
enum Move {
    /// Applies a log entry that causes this number of events.
    Apply(u8),
    /// Applies more events than a stream may be behind, and sends each to the streams.
    Flood,
    /// Sends the applied events to the streams.
    HandOver,
    /// Replaces the log with a snapshot, so that events which were not sent yet are never sent.
    Interrupt,
    /// Reads up to this number of events without waiting.
    Take(u8),
    /// Waits for an event and stops waiting at once.
    Wait,
    /// Checks the position in the event feed that the subscriber claims to have reached.
    Pass,
}

struct TestFeed {
    writer: Writer,
    reader: Reader,
    facts: Arc<CityFacts>,
    live: LiveHub,
    index: u64,
    told: Cursor,
    all: Vec<(Cursor, Event)>,
    _dir: TempDir,
}

impl TestFeed {
    fn new() -> Self {
        let dir = tempfile::tempdir().unwrap();
        let settings = storage::Settings {
            block_cache_bytes: 1 << 20,
            cached_records: 100,
            ..storage::Settings::for_tests()
        };
        let (writer, reader) = storage::open(dir.path(), &settings).unwrap();
        let facts = CityFacts {
            city_number: CityNumber(1),
            slug: "marisol".to_owned(),
            currency: "EUR".to_owned(),
            time_zone: "UTC".to_owned(),
            language: "en".to_owned(),
            test_only: Vec::new(),
            shares_address: false,
            takes_cards: true,
            public_urls: Vec::new(),
            public_address: std::sync::Arc::default(),
            own_url: String::new(),
            boundary: None,
        };
        let live = LiveHub::new(CancellationToken::new(), Metrics::new());
        let facts = Arc::new(facts);
        let (index, told, all) = (0, Cursor::after_entry(0), Vec::new());
        Self { writer, reader, facts, live, index, told, all, _dir: dir }
    }

    fn apply(&mut self, events: u8) {
        self.index += 1;
        let stamp = Stamp::newest(self.index, Timestamp(self.index as i64));
        let events = (0..events).map(|number| {
            let kind = (self.index as u8).wrapping_add(number);
            let (id, restaurant_id) = ([kind % 3; 16], RestaurantId([7; 16]));
            let event = match kind % 5 {
                0 | 1 => Event::OrderCompleted { order_id: OrderId(id), restaurant_id },
                _ => Event::AccountSignedUp { account_id: AccountId(id) },
            };
            self.all.push((Cursor { index: self.index, number: number.into() }, event.clone()));
            event
        });
        let verdict = Verdict::Yes { changed: true, index: self.index };
        let outcome = Outcome { verdict, writes: Vec::new(), events: events.collect() };
        let command = Command::CloseSession(CloseSession { session_id: SessionId([1; 16]) });
        let proposal = Proposal { actor: Actor::System, request_id: String::new(), command };
        let mut batch = self.writer.begin();
        batch.record(&stamp, b"", &proposal, outcome).unwrap();
        batch.commit().unwrap();
    }

    fn hand_over(&mut self) {
        let Self { reader, facts, live, index, told, .. } = self;
        *told = tell(reader, facts, live, || *index, *told).unwrap();
    }

    fn moves(
        &mut self,
        what: Move,
        follow: &mut FeedFollower,
        heard: &mut Vec<Cursor>,
        which: &EventFilter,
    ) {
        match what {
            Move::Apply(events) => self.apply(events),
            Move::Flood => {
                for _ in 0..OVERFLOW {
                    self.apply(1);
                    self.hand_over();
                }
            }
            Move::HandOver => self.hand_over(),
            Move::Interrupt => {
                self.live.interrupt(self.index);
                self.told = Cursor::after_entry(self.index);
            }
            Move::Take(most) => {
                for _ in 0..most {
                    let Some(told) = follow.try_next().unwrap() else { break };
                    heard.push(told.cursor);
                }
            }
            Move::Wait => {
                // A future that is dropped while waiting must not lose an event.
                if let Some(told) = follow.next().now_or_never() {
                    heard.push(told.unwrap().cursor);
                }
            }
            Move::Pass => {
                let passed = follow.passed();
                let until: Vec<_> =
                    self.wanted(which).into_iter().filter(|cursor| *cursor <= passed).collect();
                assert_eq!(*heard, until, "passed {passed}");
            }
        }
    }

    fn wanted(&self, which: &EventFilter) -> Vec<Cursor> {
        let of = self.all.iter().filter(|(_, event)| match which.viewer {
            Viewer::Person(account_id, _) => *event == Event::AccountSignedUp { account_id },
            Viewer::Operator => which.order.is_none() || which.order == event.order_id(),
            Viewer::Restaurant(_) | Viewer::Kitchen(_) | Viewer::Courier(_) => false,
        });
        of.map(|(cursor, _)| *cursor).collect()
    }
}

fn some_move() -> impl Strategy<Value = Move> {
    prop_oneof![
        4 => (0..4u8).prop_map(Move::Apply),
        1 => Just(Move::Flood),
        3 => Just(Move::HandOver),
        1 => Just(Move::Interrupt),
        3 => (0..9u8).prop_map(Move::Take),
        2 => Just(Move::Wait),
        3 => Just(Move::Pass),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 96, ..ProptestConfig::default() })]

    #[test]
    fn reader_receives_each_event_once_and_in_order(
        before in 0..40u8,
        moves in prop::collection::vec(some_move(), 0..40),
        which in prop::sample::select(vec![
            EventFilter::all_for(Viewer::Operator),
            EventFilter::all_for(Viewer::Person(AccountId([1; 16]), None)),
            EventFilter::of_order(Viewer::Operator, OrderId([1; 16])),
        ]),
    ) {
        let mut world = TestFeed::new();
        (0..before).for_each(|_| world.apply(2));
        world.hand_over();
        let (TestFeed { live, reader, facts, .. }, start) = (&world, Cursor::after_entry(0));
        let mut follow = FeedFollower::new(live, reader, facts, which.clone(), start);
        let mut heard = Vec::new();
        for what in moves {
            world.moves(what, &mut follow, &mut heard, &which);
        }
        world.hand_over();
        while follow.is_behind() || heard.len() < world.wanted(&which).len() {
            let told: Option<Arc<LiveEvent>> = follow.try_next().unwrap();
            let Some(told) = told else {
                let all = heard.len() == world.wanted(&which).len();
                prop_assert!(follow.is_behind() || all, "heard no more than {heard:?}");
                continue;
            };
            heard.push(told.cursor);
        }
        prop_assert_eq!(&heard, &world.wanted(&which));
        // Live events that were also read from the stored feed must not remain pending.
        prop_assert!(follow.try_next().unwrap().is_none());
        prop_assert_eq!(follow.passed(), Cursor::after_entry(world.index));
    }
}
