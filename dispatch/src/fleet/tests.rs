//! Tests a fleet against the real rules of a city in memory.

mod few_couriers;

use super::*;
use crate::{Weights, metres_between};
use domain::courier::Vehicle;
use domain::delivery::ChoiceVerdict;
use domain::script::Script;
use domain::{Actor, Verdict};

/// Position of every restaurant in scripts.
const KITCHEN: Position = Position { lat_e7: 411_500_000, lng_e7: -86_100_000 };

fn timing() -> Timing {
    Timing::new(1, |from, to, vehicle| {
        (Weights::default().travel_ms(metres_between(from, to), vehicle) / SECOND_MS) as u32
    })
}

/// City with the restaurant `r1`, whose food takes 15 minutes, and a leader who plans.
struct Town {
    script: Script,
    fleet: Fleet,
    level: Level,
    positions: BTreeMap<CourierId, Position>,
}

impl Town {
    /// Each courier stands this many metres south of the restaurant.
    fn new(level: Level, couriers: &[(&str, i32)]) -> Self {
        let (script, fleet) = (Script::of_level(level), Fleet::new(1, timing()));
        let mut town = Self { script, fleet, level, positions: BTreeMap::new() };
        town.run("11:00:00 open r1 auto");
        for (name, south_m) in couriers {
            town.run(&format!("11:00:00 courier {name}"));
            town.put(name, *south_m);
        }
        town
    }

    fn put(&mut self, name: &str, south_m: i32) {
        let position = Position { lat_e7: KITCHEN.lat_e7 - south_m * 90, ..KITCHEN };
        self.positions.insert(self.script.courier_id(name), position);
    }

    fn run(&mut self, lines: &str) {
        let answers = self.script.run(lines);
        assert!(!answers.contains(" no "), "{answers}");
    }

    fn order(&mut self, clock: &str, name: &str, door: i32) {
        self.run(&format!("{clock} place {name} at r1 by of_{name} cash door {door}: 1 ramen"));
    }

    fn job(&self, id: &DeliveryId) -> Job {
        let delivery = Arc::clone(&self.script.city.deliveries[id]);
        let order = &self.script.city.orders[&delivery.order_id];
        let ready = ReadyTime::at(delivery.ready_at);
        Job { delivery, placed_at: order.placed_at, ready, promised_by: order.promised.to }
    }

    /// Runs a planning round and applies its commands, which must all be accepted. Returns each as
    /// its name followed by `order-courier` for every delivery that it changed.
    fn round(&mut self, clock: &str) -> Vec<String> {
        let now: Timestamp = format!("2026-03-02T{clock}Z").parse().unwrap();
        let city = &self.script.city;
        let open = city.deliveries.values().filter(|it| it.status == DeliveryStatus::Unassigned);
        let couriers = city.couriers.values().map(|record| CourierWork {
            record: Arc::clone(record),
            seen: self.positions.get(&record.id).map(|position| (*position, now)),
            is_woken_by_push: false,
            jobs: record.carrying.iter().chain(&record.offered).map(|id| self.job(id)).collect(),
        });
        let (open, couriers) = (open.map(|it| self.job(&it.id)).collect(), couriers.collect());
        let terms = DispatchTerms::at(city, now).unwrap();
        let snapshot = FleetSnapshot { now, level: self.level, terms, open, couriers };
        let commands = self.fleet.plan(snapshot, timing(), || true);
        commands.into_iter().map(|command| self.apply(now, command)).collect()
    }

    fn apply(&mut self, now: Timestamp, command: Command) -> String {
        let name = command.name();
        let verdict = self.script.propose(now, Actor::System, command).verdict;
        let Verdict::Yes { index, .. } = verdict else { panic!("{name}: {verdict:?}") };
        let named = |id: String| self.script.named(&id).unwrap_or("nobody").to_owned();
        let changed = self.script.city.deliveries.values().filter(|it| it.revision == index);
        let pairs = changed.map(|delivery| {
            let courier = delivery.status.busy_with().map(|id| id.to_string()).unwrap_or_default();
            format!("{}-{}", named(delivery.order_id.to_string()), named(courier))
        });
        let mut pairs: Vec<String> = pairs.collect();
        pairs.sort();
        format!("{name} {}", pairs.join(" "))
    }

    fn delivery(&mut self, order: &str) -> Job {
        let id = DeliveryId::of(self.script.order_id(order));
        self.job(&id)
    }
}

const NOTHING: [&str; 0] = [];

#[test]
fn offer_is_made_when_the_courier_must_leave_and_records_the_compared_couriers() {
    let mut town = Town::new(Level::TWO, &[("carl", 500), ("cora", 4_000)]);
    town.order("12:00:00", "o1", 0);
    assert_eq!(town.round("12:00:01"), NOTHING);
    let planned = town.fleet.plans(None).map(|plan| plan.stops.len()).sum::<usize>();
    assert_eq!((planned, town.round("12:08:00")), (2, vec![]));
    assert_eq!(town.round("12:10:00"), ["offer_planned_delivery o1-carl"]);
    let choice = town.delivery("o1").delivery.choice.clone().unwrap();
    let verdicts: Vec<_> = choice.candidates.iter().map(|it| it.verdict).collect();
    assert_eq!(verdicts, [ChoiceVerdict::Chosen, ChoiceVerdict::Dearer]);
    town.run("12:10:05 decline o1 by carl");
    assert_eq!(town.round("12:10:05"), ["offer_planned_delivery o1-cora"]);
}

#[test]
fn second_order_of_a_trip_is_offered_or_with_auto_accept_assigned_directly() {
    for (level, by_rule, [first, second]) in [
        (Level::ONE, false, ["offer_delivery", "offer_delivery"]),
        (Level::TWO, false, ["offer_planned_delivery", "offer_planned_delivery"]),
        (Level::TWO, true, ["offer_planned_delivery", "join_delivery"]),
    ] {
        let mut town = Town::new(level, &[("carl", 500)]);
        if by_rule {
            town.run("11:00:00 auto carl on by carl");
        }
        town.order("12:00:00", "o1", 0);
        town.order("12:00:00", "o2", -20);
        assert_eq!(town.round("12:11:00"), [format!("{first} o1-carl")]);
        assert_eq!(town.round("12:11:01"), NOTHING, "one offer at a time");
        town.run("12:11:02 take o1 by carl");
        assert_eq!(town.round("12:11:03"), [format!("{second} o2-carl")]);
        town.order("12:11:04", "o3", 0);
        town.run("12:11:04 ready o3 by r1");
        assert_eq!(town.round("12:11:05"), NOTHING, "no room for a third");
    }
}

#[test]
fn offer_is_withdrawn_for_a_much_nearer_courier_only_if_recent_and_not_by_an_operator() {
    for (by_operator, clock, withdrawn) in
        [(false, "12:10:01", true), (false, "12:10:20", false), (true, "12:10:01", false)]
    {
        let mut town = Town::new(Level::TWO, &[("carl", 5_000)]);
        town.order("12:00:00", "o1", 0);
        if by_operator {
            town.run("12:10:00 offer o1 to carl by op");
        } else {
            assert_eq!(town.round("12:10:00"), ["offer_planned_delivery o1-carl"]);
        }
        town.run("12:10:00 courier cora");
        town.put("cora", 100);
        let expected = if withdrawn { vec!["withdraw_offer o1-nobody"] } else { vec![] };
        assert_eq!(town.round(clock), expected);
    }
}

#[test]
fn waiting_courier_swaps_orders_with_another_to_get_ready_food_if_both_auto_accept() {
    let mut town = Town::new(Level::TWO, &[("carl", 0), ("cora", 340)]);
    town.order("12:00:00", "o1", 0);
    town.order("12:00:00", "o2", 0);
    town.run(
        "12:00:01 offer o1 to carl
         12:00:01 offer o2 to cora
         12:00:02 take o1 by carl
         12:00:02 take o2 by cora
         12:00:03 at_store o1 by carl
         12:00:03 auto carl on by carl
         12:04:00 ready o2 by r1",
    );
    assert_eq!(town.round("12:04:01"), NOTHING);
    town.run("12:04:02 auto cora on by cora");
    assert_eq!(town.round("12:04:03"), ["swap_deliveries o1-cora o2-carl"]);
    assert_eq!(town.round("12:04:04"), NOTHING);
}

#[test]
fn next_order_goes_to_a_farther_courier_if_the_nearest_is_stuck_at_a_customer() {
    let mut town = Town::new(Level::TWO, &[("carl", 0), ("cora", 2_000)]);
    town.order("12:00:00", "o1", 0);
    town.order("12:00:00", "o2", 0);
    town.run(
        "12:00:01 offer o1 to carl
         12:00:02 take o1 by carl
         12:00:03 ready o1 by r1
         12:00:04 pick_up o1 by carl
         12:03:00 at_door o1 by carl
         12:03:00 ready o2 by r1",
    );
    assert_eq!(town.round("12:04:00"), NOTHING, "carl is about to be free");
    assert_eq!(town.round("12:20:00"), ["offer_planned_delivery o2-cora"]);
}

#[test]
fn next_order_goes_to_a_farther_courier_if_the_nearest_is_overdue_with_a_pickup() {
    for step in ["", "12:01:00 at_store o1 by carl"] {
        let mut town = Town::new(Level::TWO, &[("carl", 0), ("cora", 3_000)]);
        town.run("11:00:00 open r2 auto");
        town.order("12:00:00", "o1", 0);
        town.run("12:00:00 place o2 at r2 by bob cash: 1 ramen");
        town.run(&format!("12:00:01 offer o1 to carl\n12:00:02 take o1 by carl\n{step}"));
        assert_eq!(town.round("12:14:00"), NOTHING, "carl is expected to be faster");
        assert_eq!(town.round("12:30:00"), ["offer_planned_delivery o2-cora"]);
    }
}

#[test]
fn idle_courier_is_asked_to_wait_at_the_restaurant_of_the_next_trip() {
    let mut town = Town::new(Level::TWO, &[("carl", 900)]);
    assert_eq!(town.round("11:59:59"), NOTHING);
    town.order("12:00:00", "o1", 0);
    assert_eq!(town.round("12:00:01"), NOTHING);
    let suggestion = town.fleet.suggestions()[&town.script.courier_id("carl")];
    assert_eq!(suggestion.restaurant, town.script.restaurant_id("r1"));
}

#[test]
fn itinerary_picks_up_both_orders_and_then_delivers_to_the_nearer_customer_first() {
    let mut town = Town::new(Level::TWO, &[("carl", 0)]);
    town.order("12:00:00", "far", -60);
    town.order("12:00:00", "near", 0);
    town.run(
        "12:14:00 offer far to carl
         12:14:00 take far by carl
         12:14:00 offer near to carl
         12:14:00 take near by carl",
    );
    let stops = |town: &mut Town| {
        let jobs = [town.delivery("far"), town.delivery("near")];
        let from = (KITCHEN, Vehicle::Bicycle);
        let route = itinerary(&jobs.each_ref(), from, town.script.city.at, &timing());
        assert!(route.stops.is_sorted_by_key(|stop| stop.at));
        let line = |stop: &TimedStop| {
            let order = town.script.named(&stop.delivery.order_id.to_string()).unwrap();
            format!("{}{order}", if stop.is_pickup { "+" } else { "-" })
        };
        route.stops.iter().map(line).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(stops(&mut town), "+far +near -near -far");
    town.run("12:14:30 ready far by r1\n12:14:30 pick_up far by carl");
    assert_eq!(stops(&mut town), "+near -near -far");
}
