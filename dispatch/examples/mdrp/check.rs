//! Checks a solution by its files alone. It shares no code with the simulation or the planner, so
//! that it can find their errors.

use std::collections::BTreeMap;

/// Order of a benchmark instance, with its delivery as the checked solution states it.
#[derive(Clone, Debug)]
pub struct Order {
    pub placed: i64,
    pub ready: i64,
    /// Travel time from the restaurant to the customer, in whole minutes.
    pub direct: i64,
    /// Minute of pickup, minute of delivery and courier. `None` if the order was not delivered.
    pub delivered: Option<(i64, i64, String)>,
    restaurant: String,
}

/// Solution that follows all rules.
#[derive(Clone, Debug)]
pub struct ValidSolution {
    pub orders: Vec<Order>,
    /// Working time of each courier, in minutes.
    pub shifts: BTreeMap<String, i64>,
    /// End of the last shift.
    pub closes: i64,
    pub bundles: usize,
    pub target: i64,
    pub longest: i64,
    pub pay_per_order: f64,
    pub pay_per_hour: f64,
}

struct Bundle {
    pickup: i64,
    orders: Vec<String>,
}

type TextTable = Vec<Vec<String>>;

struct InstanceFacts {
    orders: BTreeMap<String, Order>,
    places: BTreeMap<String, [f64; 2]>,
    /// Start and end of each courier's shift.
    shifts: BTreeMap<String, [i64; 2]>,
    metres_per_minute: f64,
}

/// Checks that a solution follows the rules of the benchmark. `instance` is the content of the four
/// input files, and `texts` that of the three solution files.
pub fn check(instance: &[String; 4], texts: [&str; 3]) -> Result<ValidSolution, String> {
    let [kitchens, orders, couriers, parameters] =
        instance.each_ref().map(|text| table(text, Some('\t')));
    let parameter = |at: usize| number(&parameters, 0, at);
    let mut facts = InstanceFacts {
        orders: BTreeMap::new(),
        places: BTreeMap::new(),
        shifts: BTreeMap::new(),
        metres_per_minute: parameter(0)?,
    };
    facts.read(&kitchens, &orders, &couriers)?;
    let [assignments, orders, moves] = texts.map(|text| table(text, None));
    let bundles = facts.bundles(&assignments)?;
    facts.deliveries(&orders)?;
    let mut by_courier: BTreeMap<&str, Vec<&Vec<String>>> = BTreeMap::new();
    for row in &moves {
        by_courier.entry(cell(row, 0)?).or_default().push(row);
    }
    let mut carried = 0;
    for (courier, bundles) in &bundles {
        let moves = by_courier.remove(courier.as_str()).unwrap_or_default();
        carried += facts.follow(courier, bundles, &moves)?;
    }
    for (courier, moves) in by_courier {
        facts.follow(courier, &[], &moves)?;
    }
    let delivered = facts.orders.values().filter(|order| order.delivered.is_some()).count();
    if delivered != carried {
        return Err(format!("{delivered} orders are listed as delivered, {carried} were carried"));
    }
    Ok(ValidSolution {
        orders: facts.orders.into_values().collect(),
        closes: facts.shifts.values().map(|[_, off]| *off).max().unwrap_or(0),
        shifts: facts.shifts.into_iter().map(|(id, [on, off])| (id, off - on)).collect(),
        bundles: bundles.values().map(Vec::len).sum(),
        target: parameter(3)? as i64,
        longest: parameter(4)? as i64,
        pay_per_order: parameter(5)?,
        pay_per_hour: parameter(6)?,
    })
}

impl InstanceFacts {
    fn read(
        &mut self,
        kitchens: &TextTable,
        orders: &TextTable,
        couriers: &TextTable,
    ) -> Result<(), String> {
        for table in [kitchens, orders, couriers] {
            for (row, cells) in table.iter().enumerate() {
                let place = [number(table, row, 1)?, number(table, row, 2)?];
                self.places.insert(cell(cells, 0)?.to_owned(), place);
            }
        }
        for (row, cells) in orders.iter().enumerate() {
            let (id, restaurant) = (cell(cells, 0)?, cell(cells, 4)?);
            let order = Order {
                placed: number(orders, row, 3)? as i64,
                ready: number(orders, row, 5)? as i64,
                direct: self.leg(restaurant, id)?,
                delivered: None,
                restaurant: restaurant.to_owned(),
            };
            self.orders.insert(id.to_owned(), order);
        }
        for (row, cells) in couriers.iter().enumerate() {
            let shift = [number(couriers, row, 3)? as i64, number(couriers, row, 4)? as i64];
            self.shifts.insert(cell(cells, 0)?.to_owned(), shift);
        }
        Ok(())
    }

    /// Returns the bundles of each courier, which are orders that are picked up together. Checks
    /// that each order is known, ready and delivered once, and that the orders of a bundle are from
    /// one restaurant.
    fn bundles(&self, table: &TextTable) -> Result<BTreeMap<String, Vec<Bundle>>, String> {
        let mut bundles: BTreeMap<String, Vec<Bundle>> = BTreeMap::new();
        let mut seen = std::collections::BTreeSet::new();
        for (row, cells) in table.iter().enumerate() {
            let (assigned, pickup) = (number(table, row, 0)? as i64, number(table, row, 1)? as i64);
            let (courier, ids) = (cell(cells, 2)?, &cells[3..]);
            let mut restaurants = std::collections::BTreeSet::new();
            for id in ids {
                let order = self.orders.get(id).ok_or(format!("order {id} is unknown"))?;
                restaurants.insert(&order.restaurant);
                if !seen.insert(id) {
                    return Err(format!("order {id} is assigned twice"));
                }
                if assigned < order.placed || pickup < order.ready || pickup < assigned {
                    return Err(format!("order {id} is picked up at {pickup}, too early"));
                }
            }
            if restaurants.len() != 1 {
                return Err(format!("the bundle {ids:?} is not of one restaurant"));
            }
            let bundle = Bundle { pickup, orders: ids.to_vec() };
            bundles.entry(courier.to_owned()).or_default().push(bundle);
        }
        for bundles in bundles.values_mut() {
            bundles.sort_by_key(|bundle| bundle.pickup);
        }
        Ok(bundles)
    }

    fn deliveries(&mut self, table: &TextTable) -> Result<(), String> {
        for (row, cells) in table.iter().enumerate() {
            let id = cell(cells, 0)?;
            let order = self.orders.get_mut(id).ok_or(format!("order {id} is unknown"))?;
            let times = [number(table, row, 4)? as i64, number(table, row, 5)? as i64];
            order.delivered = Some((times[0], times[1], cell(cells, 6)?.to_owned()));
        }
        Ok(())
    }

    /// Checks all trips and deliveries of one courier. Returns the number of delivered orders.
    fn follow(
        &self,
        courier: &str,
        bundles: &[Bundle],
        moves: &[&Vec<String>],
    ) -> Result<usize, String> {
        let [on, off] = *self.shifts.get(courier).ok_or(format!("{courier} is unknown"))?;
        let (mut place, mut since, mut free) = (courier, on, on);
        let (mut bundles, mut brought) = (bundles.iter(), 0);
        let mut bag: std::collections::VecDeque<&str> = Default::default();
        let mut pickup = 0;
        for cells in moves {
            let departure = cell(cells, 1)?.parse::<i64>().map_err(|e| e.to_string())?;
            let from = if cell(cells, 2)? == "0" { courier } else { cell(cells, 2)? };
            let to = cell(cells, 3)?;
            let wrong = |what: &str| Err(format!("{courier} to {to} at {departure}: {what}"));
            if from != place || departure < free {
                return wrong("is elsewhere or busy then");
            }
            let arrival = departure + self.leg(from, to)?;
            let Some(order) = self.orders.get(to) else {
                if !bag.is_empty() {
                    return wrong("still carries orders");
                }
                (place, since, free) = (to, arrival, arrival);
                continue;
            };
            if bag.is_empty() {
                let Some(bundle) = bundles.next() else { return wrong("carries nothing") };
                bag = bundle.orders.iter().map(String::as_str).collect();
                pickup = bundle.pickup;
                if order.restaurant != place || pickup < since + 2 || pickup + 2 > departure {
                    return wrong("was not at the restaurant for the pick-up");
                }
                if pickup > off {
                    return wrong("picked up after the shift");
                }
            }
            if bag.pop_front() != Some(to) {
                return wrong("is not the next door");
            }
            if order.delivered != Some((pickup, arrival + 2, courier.to_owned())) {
                return wrong("the list of orders says something else");
            }
            brought += 1;
            (place, since, free) = (to, arrival, arrival + 4);
        }
        if !bag.is_empty() || bundles.next().is_some() {
            return Err(format!("{courier} has not brought all that they picked up"));
        }
        Ok(brought)
    }

    /// Travel time in whole minutes, rounded up.
    fn leg(&self, from: &str, to: &str) -> Result<i64, String> {
        let place = |id: &str| self.places.get(id).ok_or(format!("place {id} is unknown"));
        let ([x, y], [to_x, to_y]) = (place(from)?, place(to)?);
        Ok(((x - to_x).hypot(y - to_y) / self.metres_per_minute).ceil() as i64)
    }
}

fn table(text: &str, separator: Option<char>) -> TextTable {
    let split = |line: &str| -> Vec<String> {
        match separator {
            Some(separator) => line.split(separator).map(|cell| cell.trim().to_owned()).collect(),
            None => line.split_whitespace().map(str::to_owned).collect(),
        }
    };
    text.lines().filter(|line| !line.trim().is_empty()).skip(1).map(split).collect()
}

fn cell(row: &[String], at: usize) -> Result<&str, String> {
    row.get(at).map(String::as_str).ok_or(format!("{row:?} has no column {}", at + 1))
}

fn number(table: &TextTable, row: usize, at: usize) -> Result<f64, String> {
    let row = table.get(row).ok_or("a table is empty")?;
    let text = cell(row, at)?;
    text.parse().map_err(|_| format!("{text} is no number, in {row:?}"))
}
