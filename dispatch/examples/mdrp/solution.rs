//! Formats a day as the three files that the public checker reads.

use crate::instance::Instance;
use dispatch::simulation::DayResults;
use std::fmt::Write;
use std::path::Path;

/// Contents of the three solution files of the benchmark.
#[derive(Clone, Debug)]
pub struct Solution {
    pub assignments: String,
    pub orders: String,
    pub couriers: String,
}

impl Solution {
    pub fn of(instance: &Instance, diary: &DayResults) -> Self {
        let mut assignments = "assignment_time pickup_time courier order_list\n".to_owned();
        for bundle in &diary.bundles {
            let ids = bundle.orders.iter().map(|order| instance.order_ids[*order].as_str());
            let ids = ids.collect::<Vec<_>>().join(" ");
            let courier = &instance.courier_ids[bundle.courier];
            line(&mut assignments, format_args!("{0} {0} {courier} {ids}", bundle.pickup));
        }
        let mut orders = "order placement_time restaurant ready_time pickup_time dropoff_time \
                          courier\n"
            .to_owned();
        let named = instance.orders.iter().zip(&instance.order_ids);
        for ((order, id), delivered) in named.zip(&diary.delivered) {
            if let Some(delivered) = delivered {
                let (placed, ready) = (order.placed, order.ready);
                let restaurant = &instance.restaurants[order.restaurant];
                let courier = &instance.courier_ids[delivered.courier];
                let (pickup, door) = (delivered.pickup, delivered.door);
                let row =
                    format_args!("{id} {placed} {restaurant} {ready} {pickup} {door} {courier}");
                line(&mut orders, row);
            }
        }
        let mut couriers = "courier dept_time origin destination\n".to_owned();
        for (id, moves) in instance.courier_ids.iter().zip(&diary.moves) {
            for (departure, from, to) in moves {
                let [from, to] = [from, to].map(|place| instance.name(*place));
                line(&mut couriers, format_args!("{id} {departure} {from} {to}"));
            }
        }
        Self { assignments, orders, couriers }
    }

    pub fn write(&self, folder: &Path) -> std::io::Result<()> {
        std::fs::create_dir_all(folder)?;
        std::fs::write(folder.join("solution_info_assignments.txt"), &self.assignments)?;
        std::fs::write(folder.join("solution_info_orders.txt"), &self.orders)?;
        std::fs::write(folder.join("solution_info_couriers.txt"), &self.couriers)
    }
}

fn line(text: &mut String, row: std::fmt::Arguments<'_>) {
    writeln!(text, "{row}").expect("a string takes any text");
}
