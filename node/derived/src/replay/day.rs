//! Turns one past day into a scenario of the simulator, and counts what came of it.

use super::habits::{CityHabits, RoadSeconds};
use super::past::PastOrder;
use super::{Player, Weeks};
use dispatch::planner::{PlaceId, Travel};
use dispatch::simulation::{self, Conditions, Scenario, StatedTimes};
use domain::calendar::LocalDate;
use domain::courier::{Courier, Shift, Vehicle};
use domain::ids::CourierId;
use domain::position::Position;
use domain::time::{DAY_MS, HOUR_MS, MINUTE_MS, Timestamp};
use domain::working::WeeklyShifts;
use parking_lot::Mutex;
use std::collections::{BTreeMap, HashMap};
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

/// Longest travel time in seconds, which prevents overflows.
const LONGEST_RIDE_S: u32 = 86_400;

/// Couriers of a replay, each with the times at which they have worked.
pub(super) struct Staff {
    pub(super) couriers: BTreeMap<CourierId, (Arc<Courier>, Vec<Shift>)>,
    pub(super) now: Timestamp,
}

impl Staff {
    /// Returns false if most deliveries lie outside of the recorded shifts, as before an upgrade.
    pub(super) fn has_shifts_for(&self, orders: &[PastOrder]) -> bool {
        let trips = || orders.iter().filter_map(|order| order.trip);
        let recorded = trips().filter(|trip| {
            let mut worked = self.couriers.get(&trip.courier_id).into_iter().flat_map(|it| &it.1);
            worked.any(|it| (it.from..=it.until).contains(&trip.picked_up))
        });
        2 * recorded.count() >= trips().count()
    }

    /// Cost of an hour today, in minor units. `None` for a courier who is paid for each delivery.
    pub(super) fn hourly_cost(&self, id: CourierId) -> Option<i64> {
        Some(self.couriers.get(&id)?.0.hourly_cost(self.now)?.0)
    }
}

/// Result of one day, played or real.
#[derive(Clone, Debug)]
pub(super) struct DayOutcome {
    /// Time of each order's hand-over. `None` if it found no courier.
    pub(super) doors: Vec<Option<Timestamp>>,
    /// Times at work within the day.
    pub(super) worked: Vec<Shift>,
    /// First planned arrival of each order, in minutes of the scenario. Empty for the real day.
    pub(super) planned: Vec<Option<i32>>,
    /// In minor units.
    pub(super) cost: f64,
}

/// Places of a day, with the travel times that were needed so far.
struct DayRoads {
    /// Restaurants, doors, and last the place at which all shifts start.
    positions: Vec<Position>,
    road_s: Arc<RoadSeconds>,
    known: Mutex<HashMap<(usize, usize, u8), i32>>,
}

impl DayRoads {
    fn number(&self, place: PlaceId) -> usize {
        (place.0 as usize).min(self.positions.len() - 1)
    }
}

impl Travel for DayRoads {
    fn seconds(&self, from: PlaceId, to: PlaceId, vehicle: Vehicle) -> i32 {
        let (from, to) = (self.number(from), self.number(to));
        let (start, end) = (self.positions[from], self.positions[to]);
        let measure = || if start == end { 0 } else { (self.road_s)(start, end, vehicle) };
        let mut known = self.known.lock();
        *known
            .entry((from, to, vehicle as u8))
            .or_insert_with(|| measure().min(LONGEST_RIDE_S) as i32)
    }

    fn position(&self, place: PlaceId) -> Option<Position> {
        Some(self.positions[self.number(place)])
    }
}

/// Orders of one past day.
pub(super) struct PastDay<'a> {
    pub(super) span: Range<Timestamp>,
    /// In the order of the scenario.
    pub(super) orders: Vec<&'a PastOrder>,
    /// Time from the first order until the last could have left. It starts at minute 0.
    busy: Range<Timestamp>,
    /// Has no shifts yet.
    scenario: Scenario,
}

fn minutes(from: Timestamp, to: Timestamp) -> i32 {
    (to.ms_since(from) + MINUTE_MS / 2).div_euclid(MINUTE_MS) as i32
}

impl<'a> PastDay<'a> {
    /// Prepares a day with at least one order.
    pub(super) fn new(
        span: Range<Timestamp>,
        orders: &'a [PastOrder],
        habits: &CityHabits,
        road_s: Arc<RoadSeconds>,
    ) -> Self {
        let mut orders: Vec<&PastOrder> = orders.iter().collect();
        orders.sort_by_key(|order| order.known_at);
        let end = orders.iter().map(|it| it.given_up).max().unwrap_or(span.end);
        let busy = orders[0].known_at..end.min(span.end.plus_ms(DAY_MS / 2)).plus_ms(HOUR_MS);
        let (mut counters, minute) = (Vec::new(), |at| minutes(busy.start, at));
        let simulated = |order: &&PastOrder| {
            let counter = (order.restaurant_id, order.pickup);
            let restaurant = counters.iter().position(|it| *it == counter).unwrap_or_else(|| {
                counters.push(counter);
                counters.len() - 1
            });
            let [ready, promised, given_up] =
                [order.stated_ready, order.promised, order.given_up].map(minute);
            simulation::Order {
                placed: minute(order.known_at),
                restaurant,
                ready: minute(order.ready.plus_ms(habits.collect_ms)),
                size: order.size,
                stated: Some(StatedTimes { ready, promised, given_up, planned: None }),
            }
        };
        let simulated = orders.iter().map(simulated).collect();
        let middle = |of: fn(Position) -> i32| {
            let mut all: Vec<i32> = orders.iter().map(|order| of(order.pickup)).collect();
            *all.select_nth_unstable(orders.len() / 2).1
        };
        let home = Position { lat_e7: middle(|it| it.lat_e7), lng_e7: middle(|it| it.lng_e7) };
        let positions = counters.iter().map(|it| it.1).chain(orders.iter().map(|it| it.drop));
        let positions = positions.chain([home]).collect();
        let scenario = Scenario {
            restaurants: counters.len(),
            orders: simulated,
            shifts: Vec::new(),
            travel: Arc::new(DayRoads { positions, road_s, known: Mutex::default() }),
            habits: habits.stops,
        };
        Self { span, orders, busy, scenario }
    }

    pub(super) fn date(&self) -> LocalDate {
        self.orders[0].date
    }

    /// Shifts that touch the day or its orders: those of `weeks`, and of all others as they were.
    pub(super) fn shifts(&self, player: &Player<'_>, weeks: &Weeks) -> Vec<(CourierId, Shift)> {
        let (from, to) = (self.span.start.min(self.busy.start), self.span.end.max(self.busy.end));
        let mut all = Vec::new();
        for (id, (_, worked)) in &player.staff.couriers {
            let planned = weeks.get(id).map(|week| {
                let rota = WeeklyShifts { week: week.clone(), days_off: Vec::new() };
                rota.beginning(from.plus_ms(-DAY_MS)..to, player.zone)
            });
            let shifts = planned.as_ref().unwrap_or(worked).iter();
            all.extend(shifts.filter(|it| it.from < to && from < it.until).map(|it| (*id, *it)));
        }
        all
    }

    /// Counts what has really happened.
    pub(super) fn real(&self, player: &Player<'_>) -> DayOutcome {
        let ends = self.orders.iter().map(|it| it.trip.map(|trip| (trip.courier_id, trip.ended)));
        self.outcome(player, &self.shifts(player, &Weeks::new()), ends.collect())
    }

    /// Plays the day. `None` if the replay's time reaches `limit` first. New orders are
    /// promised as much later than `before` as they are planned later.
    pub(super) fn play(
        &self,
        player: &Player<'_>,
        weeks: &Weeks,
        (world, before): (&Conditions, Option<&DayOutcome>),
        limit: Duration,
    ) -> Option<DayOutcome> {
        let (mut shifts, mut scenario) = (self.shifts(player, weeks), self.scenario.clone());
        let is_useful = |it: &Shift| it.from < self.busy.end && self.busy.start < it.until;
        shifts.sort_by_key(|(_, shift)| !is_useful(shift));
        for (id, shift) in shifts.iter().take_while(|(_, shift)| is_useful(shift)) {
            scenario.shifts.push(simulation::Shift {
                on: minutes(self.busy.start, shift.from),
                off: minutes(self.busy.start, shift.until.min(self.busy.end)),
                vehicle: player.staff.couriers[id].0.vehicle,
                pace_permille: player.habits.pace_permille(*id),
            });
        }
        let planned = before.iter().flat_map(|it| &it.planned).zip(&self.orders);
        for (order, (planned, past)) in scenario.orders.iter_mut().zip(planned) {
            order.stated.iter_mut().for_each(|it| it.planned = past.waits_from.and(*planned));
        }
        let played = simulation::play(&scenario, world, |round| {
            round();
            player.has_time(limit)
        })?;
        let mut ends = Vec::new();
        for trip in played.delivered {
            ends.push(trip.map(|trip| {
                let door = self.busy.start.plus_ms(i64::from(trip.door) * MINUTE_MS);
                let (id, shift) = &mut shifts[trip.courier];
                shift.until = shift.until.max(door);
                (*id, door)
            }));
        }
        Some(DayOutcome { planned: played.planned, ..self.outcome(player, &shifts, ends) })
    }

    fn outcome(
        &self,
        player: &Player<'_>,
        shifts: &[(CourierId, Shift)],
        ends: Vec<Option<(CourierId, Timestamp)>>,
    ) -> DayOutcome {
        let (mut cost, mut worked) = (0.0, Vec::new());
        for (id, shift) in shifts {
            let (from, until) = (shift.from.max(self.span.start), shift.until.min(self.span.end));
            if from < until {
                let hours = until.ms_since(from) as f64 / HOUR_MS as f64;
                cost += hours * player.staff.hourly_cost(*id).unwrap_or(0) as f64;
                worked.push(Shift { from, until });
            }
        }
        for (order, end) in self.orders.iter().zip(&ends) {
            if end.is_some_and(|(id, _)| player.staff.hourly_cost(id).is_none()) {
                cost += order.pay.0 as f64;
            }
        }
        let doors = ends.iter().map(|end| end.map(|it| it.1)).collect();
        DayOutcome { doors, worked, planned: Vec::new(), cost }
    }

    /// Counts the orders that are late even by the promises that the tried shifts lead to.
    pub(super) fn late_by_new_promises(&self, [unchanged, tried]: &[DayOutcome; 2]) -> usize {
        let is_late = |(number, order): &(usize, &&PastOrder)| {
            let plans =
                order.waits_from.and(unchanged.planned[*number]).zip(tried.planned[*number]);
            let later = plans.map_or(0, |(before, now)| i64::from(now - before));
            tried.doors[*number].is_none_or(|at| at > order.promised.plus_ms(later * MINUTE_MS))
        };
        self.orders.iter().enumerate().filter(is_late).count()
    }

    /// Lists the orders that came after their promise, or not at all.
    pub(super) fn late(&self, outcome: &DayOutcome) -> Vec<&'a PastOrder> {
        let all = self.orders.iter().zip(&outcome.doors);
        all.filter(|(it, door)| door.is_none_or(|at| at > it.promised)).map(|it| *it.0).collect()
    }
}
