//! One day of the benchmark, and its travel times.

use crate::files::{InstanceFiles, Row};
use dispatch::planner::{PlaceId, Travel};
use dispatch::simulation::{Habits, Order, Scenario, Shift};
use domain::courier::Vehicle;
use domain::position::Position;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Time from the street to the counter or door, in minutes. The way back to the street takes as
/// long.
pub const HALF_SERVICE: i32 = 2;
/// Length of the equator in metres.
const EQUATOR_M: f64 = 40_030_229.0;

/// One day of the benchmark. Places are numbered: first restaurants, then customers, then the start
/// positions of couriers.
#[derive(Clone, Debug)]
pub struct Instance {
    pub restaurants: Vec<String>,
    /// Orders, sorted by the time at which they were placed.
    pub orders: Vec<Order>,
    pub order_ids: Vec<String>,
    pub shifts: Vec<Shift>,
    pub courier_ids: Vec<String>,
    pub points: Vec<[f64; 2]>,
    pub metres_per_minute: f64,
    pub target: i32,
    pub pay_per_order: f64,
    pub pay_per_hour: f64,
    /// Travel time in minutes from each place to each restaurant, as a flat table with one row for
    /// each place.
    to_restaurants: Vec<u16>,
}

impl Instance {
    pub fn parse(files: &InstanceFiles) -> Result<Self, String> {
        let [restaurants, orders, couriers, parameters] = files.tables()?;
        let by_id: BTreeMap<&str, usize> =
            restaurants.iter().enumerate().map(|(at, row)| (row.cells[0], at)).collect();
        let mut points = restaurants.iter().map(Row::point).collect::<Result<Vec<_>, _>>()?;
        let mut doors = Vec::new();
        for row in &orders {
            let restaurant = by_id.get(row.cells[4]).copied();
            let restaurant =
                restaurant.ok_or_else(|| row.mistake(4, "is not in restaurants.txt"))?;
            let (id, placed) = (row.cells[0].to_owned(), row.minute(3, 0)?);
            let ready = row.minute(5, placed)?;
            let order = Order { placed, restaurant, ready, size: 1, stated: None };
            doors.push((order, row.point()?, id));
        }
        doors.sort_by_key(|(order, ..)| order.placed);
        points.extend(doors.iter().map(|(_, point, _)| *point));
        let mut shifts = Vec::new();
        for row in &couriers {
            let on = row.minute(3, 0)?;
            // The benchmark's 19 to 26 km/h in a straight line need a motor.
            let vehicle = Vehicle::Scooter;
            shifts.push(Shift { on, off: row.minute(4, on)?, vehicle, pace_permille: 1_000 });
            points.push(row.point()?);
        }
        let row = &parameters[0];
        for service in [1, 2] {
            if row.minute(service, 0)? != 2 * HALF_SERVICE {
                return Err(row.mistake(service, "must be 4, as in all public instances"));
            }
        }
        row.minute(4, 0)?;
        let mut instance = Self {
            restaurants: restaurants.iter().map(|row| row.cells[0].to_owned()).collect(),
            orders: doors.iter().map(|(order, ..)| *order).collect(),
            order_ids: doors.into_iter().map(|(.., id)| id).collect(),
            courier_ids: couriers.iter().map(|row| row.cells[0].to_owned()).collect(),
            shifts,
            points,
            metres_per_minute: row.number(0, 1.0..=1e5)?,
            target: row.minute(3, 0)?,
            pay_per_order: row.number(5, 0.0..=1e6)?,
            pay_per_hour: row.number(6, 0.0..=1e6)?,
            to_restaurants: Vec::new(),
        };
        let places = |count: usize| (0..count as u32).map(PlaceId);
        let pairs = places(instance.points.len())
            .flat_map(|from| places(restaurants.len()).map(move |to| (from, to)));
        instance.to_restaurants = pairs.map(|(from, to)| instance.measure(from, to)).collect();
        Ok(instance)
    }

    pub fn door(&self, order: usize) -> PlaceId {
        PlaceId((self.restaurants.len() + order) as u32)
    }

    pub fn scenario(&self) -> Scenario {
        let [walk_in_s, hand_over_s, door_in_s, door_out_s] = [HALF_SERVICE as u32 * 60; 4];
        Scenario {
            restaurants: self.restaurants.len(),
            orders: self.orders.clone(),
            shifts: self.shifts.clone(),
            travel: Arc::new(self.clone()),
            habits: Habits { walk_in_s, hand_over_s, door_in_s, door_out_s, spread_permille: 0 },
        }
    }

    /// Name of a place in the solution files.
    pub fn name(&self, place: PlaceId) -> &str {
        let at = place.0 as usize;
        match self.restaurants.get(at) {
            Some(id) => id,
            None => self.order_ids.get(at - self.restaurants.len()).map_or("0", String::as_str),
        }
    }

    /// Travel time in whole minutes, rounded up as the benchmark requires.
    #[inline]
    pub fn minutes(&self, from: PlaceId, to: PlaceId) -> i32 {
        let count = self.restaurants.len();
        match to.0 as usize {
            at if at < count => self.to_restaurants[from.0 as usize * count + at],
            _ => self.measure(from, to),
        }
        .into()
    }

    fn measure(&self, from: PlaceId, to: PlaceId) -> u16 {
        let [[x, y], [to_x, to_y]] = [from, to].map(|place| self.points[place.0 as usize]);
        let metres = ((to_x - x) * (to_x - x) + (to_y - y) * (to_y - y)).sqrt();
        (metres / self.metres_per_minute).ceil() as u16
    }
}

impl Travel for Instance {
    #[inline]
    fn seconds(&self, from: PlaceId, to: PlaceId, _: Vehicle) -> i32 {
        self.minutes(from, to) * 60
    }

    /// Converts the x and y of a place, in metres, to a latitude and longitude near the equator.
    fn position(&self, place: PlaceId) -> Option<Position> {
        let (point, origin) = (self.points[place.0 as usize], self.points[0]);
        let units = |axis: usize| ((point[axis] - origin[axis]) / EQUATOR_M * 3.6e9) as i32;
        let [lng_e7, lat_e7] = [0, 1].map(units);
        Some(Position { lat_e7, lng_e7 })
    }

    fn top_speed_m_per_h(&self, _: Vehicle) -> i64 {
        (self.metres_per_minute * 60.0).ceil() as i64
    }
}
