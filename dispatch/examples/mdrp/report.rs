//! Statistics of the benchmark, and the table that compares them.

use crate::check::ValidSolution;
use crate::published::{CREDIT, OPTIMA, OTHERS};
use crate::stopwatch::{self, Tick};
use std::collections::BTreeMap;

const COLUMNS: [&str; 8] =
    ["undeliv%", "to door", "p90", "overage", "to pickup", "p90", "cost", "bundle"];
/// Names of the columns in JSON.
const KEYS: [&str; 8] = [
    "undelivered_percent",
    "click_to_door",
    "click_to_door_p90",
    "overage",
    "ready_to_pickup",
    "ready_to_pickup_p90",
    "cost_per_order",
    "orders_per_bundle",
];
/// Codes that make up the name of a public instance after its day number, as in `0r50t75s1p100`:
/// the possible values for size, travel speed, shifts and preparation time.
const CLASSES: [&[&str]; 4] =
    [&["o100", "o50", "r50"], &["t100", "t75"], &["s1", "s2"], &["p100", "p125"]];

/// Simulated and checked instance.
pub struct InstanceResult {
    pub name: String,
    pub figures: Figures,
    pub ticks: Vec<Tick>,
}

/// Statistics of one simulated day, or the mean of several days. The first column is the percentage
/// of undelivered orders. The others are in minutes, except for the last two.
#[derive(Clone, Copy, Debug, Default)]
pub struct Figures {
    pub columns: [f64; 8],
    /// Ideal values for comparison: the statistics if each order were picked up as soon as it is
    /// ready, and only orders that are ready after the last shift stayed undelivered.
    pub floor: [f64; 8],
    /// Number of orders that took longer than the benchmark's maximum.
    pub too_long: usize,
}

impl Figures {
    pub fn of(day: &ValidSolution) -> Self {
        let delivered = day.orders.iter().filter_map(|order| {
            order.delivered.as_ref().map(|(pickup, door, _)| {
                [door - order.placed, pickup - order.ready].map(|minutes| minutes as f64)
            })
        });
        let (to_door, to_pickup): (Vec<_>, Vec<_>) =
            delivered.map(|[door, pickup]| (door, pickup)).unzip();
        let target = day.target as f64;
        let overage = |times: &[f64]| {
            mean(&times.iter().map(|minutes| (minutes - target).max(0.0)).collect::<Vec<_>>())
        };
        let at_best: Vec<f64> = day
            .orders
            .iter()
            .map(|order| (order.ready - order.placed + order.direct + 4) as f64)
            .collect();
        let (all, done) = (day.orders.len() as f64, to_door.len() as f64);
        let hours = |minutes: &i64| *minutes as f64 / 60.0 * day.pay_per_hour;
        let pay: f64 = day
            .shifts
            .iter()
            .map(|(id, minutes)| {
                let theirs = day.orders.iter().filter_map(|order| order.delivered.as_ref());
                let orders = theirs.filter(|(.., courier)| courier == id).count();
                hours(minutes).max(orders as f64 * day.pay_per_order)
            })
            .sum();
        let guaranteed: f64 = day.shifts.values().map(hours).sum();
        Self {
            columns: [
                (all - done) / all * 100.0,
                mean(&to_door),
                quantile(&to_door, 0.9),
                overage(&to_door),
                mean(&to_pickup),
                quantile(&to_pickup, 0.9),
                pay / done.max(1.0),
                done / day.bundles.max(1) as f64,
            ],
            floor: [
                day.orders.iter().filter(|it| it.ready > day.closes).count() as f64 / all * 100.0,
                mean(&at_best),
                quantile(&at_best, 0.9),
                overage(&at_best),
                0.0,
                0.0,
                day.pay_per_order.max(guaranteed / all),
                1.0,
            ],
            too_long: to_door.iter().filter(|minutes| **minutes > day.longest as f64).count(),
        }
    }

    /// Mean of several days. Each day has the same weight.
    fn mean<'a>(days: impl IntoIterator<Item = &'a InstanceResult>) -> Self {
        let days: Vec<Self> = days.into_iter().map(|day| day.figures).collect();
        let over = |of: fn(&Self) -> &[f64; 8]| {
            std::array::from_fn(|at| mean(&days.iter().map(|day| of(day)[at]).collect::<Vec<_>>()))
        };
        Self {
            columns: over(|day| &day.columns),
            floor: over(|day| &day.floor),
            too_long: days.iter().map(|day| day.too_long).sum(),
        }
    }
}

/// Formats all results as a table. If `quiet`, it has only our means.
pub fn table(days: &[InstanceResult], quiet: bool, seconds: f64) -> String {
    let all = Figures::mean(days);
    let numbers = |name: &str, values: [f64; 8]| row(name, values.map(|it| format!("{it:.3}")));
    let mut text = row("", COLUMNS);
    if !quiet {
        text.extend(days.iter().map(|day| numbers(&day.name, day.figures.columns)));
        text += "\n";
        for (class, figures) in classes(days) {
            text += &numbers(&format!("class {class}"), figures.columns);
        }
        for (heading, methods) in OTHERS {
            text += &format!("\n{heading}\n");
            text.extend(methods.iter().map(|(name, cells)| row(name, cells.split(' '))));
        }
        text += &format!("\n{CREDIT}\n{}", row("", COLUMNS));
    }
    text += &numbers("this planner", all.columns);
    text += &numbers("floor", all.floor);
    text += &numbers("gap", std::array::from_fn(|at| all.columns[at] - all.floor[at]));
    if let Some((count, ours, theirs)) = against_optima(days) {
        text += &format!(
            "to door on {count} instances with an offline optimum: {ours:.2}, against {theirs:.2} \
             (Yildiz and Savelsbergh 2018)\n"
        );
    }
    text + &format!(
        "{} instances, all feasible, {seconds:.0} s; {} orders took longer than the maximum\n\
         tick: {}\n",
        days.len(),
        all.too_long,
        stopwatch::summary(&ticks(days)),
    )
}

/// Formats all results as one JSON object.
pub fn json(days: &[InstanceResult], seconds: f64) -> String {
    let all = Figures::mean(days);
    let columns = |values: [f64; 8]| object(KEYS.into_iter().zip(values.map(|it| it.to_string())));
    let [wall, processor] = stopwatch::spread(&ticks(days)).map(|times| {
        object(["p50", "p99", "worst"].into_iter().zip(times.map(|ms| ms.to_string())))
    });
    let instances = days.iter().map(|day| (day.name.as_str(), columns(day.figures.columns)));
    let classes = classes(days).into_iter().map(|(class, it)| (class, columns(it.columns)));
    let optima = against_optima(days).map_or("null".to_owned(), |(count, ours, theirs)| {
        format!(r#"{{"instances":{count},"ours":{ours},"optimum":{theirs}}}"#)
    });
    let fields = [
        ("feasible", true.to_string()),
        ("mean", columns(all.columns)),
        ("floor", columns(all.floor)),
        ("orders_over_maximum", all.too_long.to_string()),
        ("offline_optima", optima),
        ("wall_s", seconds.to_string()),
        ("tick_ms", wall),
        ("tick_processor_ms", processor),
        ("classes", object(classes)),
        ("instances", object(instances)),
    ];
    object(fields) + "\n"
}

/// Formats a JSON object from its keys and its formatted values.
fn object<'a>(fields: impl IntoIterator<Item = (&'a str, String)>) -> String {
    let escaped = |letter: char| match letter {
        '"' | '\\' | '\0'..' ' => format!("\\u{:04x}", u32::from(letter)),
        _ => letter.to_string(),
    };
    let fields = fields.into_iter().map(|(key, value)| {
        format!("\"{}\":{value}", key.chars().map(escaped).collect::<String>())
    });
    format!("{{{}}}", fields.collect::<Vec<_>>().join(","))
}

fn ticks(days: &[InstanceResult]) -> Vec<Tick> {
    days.iter().flat_map(|day| day.ticks.iter().copied()).collect()
}

/// Mean statistics for each class of instances, such as `r50`, which is read from their names.
/// Instances that are not named like the public ones are left out.
fn classes(days: &[InstanceResult]) -> Vec<(&'static str, Figures)> {
    let parts = |name: &str| -> Option<Vec<&'static str>> {
        let mut rest = name.trim_start_matches(|letter: char| letter.is_ascii_digit());
        let parts = CLASSES.iter().map(|choices| {
            let part = choices.iter().find(|part| rest.starts_with(**part))?;
            rest = &rest[part.len()..];
            Some(*part)
        });
        parts.collect()
    };
    let mut members: BTreeMap<&str, Vec<&InstanceResult>> = BTreeMap::new();
    for day in days {
        for part in parts(&day.name).unwrap_or_default() {
            members.entry(part).or_default().push(day);
        }
    }
    let classes = CLASSES.into_iter().flatten();
    classes.filter_map(|class| Some((*class, Figures::mean(members.remove(class)?)))).collect()
}

/// Compares our results with published optima. Returns the number of instances that have one, our
/// mean minutes from order to delivery on them, and the optimal mean. `None` if no instance has
/// one.
fn against_optima(days: &[InstanceResult]) -> Option<(usize, f64, f64)> {
    let both = OPTIMA.iter().filter_map(|(name, optimum)| {
        Some((days.iter().find(|day| day.name == *name)?.figures.columns[1], *optimum))
    });
    let (ours, theirs): (Vec<f64>, Vec<f64>) = both.unzip();
    (!ours.is_empty()).then(|| (ours.len(), mean(&ours), mean(&theirs)))
}

/// Formats one row of a table.
fn row(name: &str, cells: impl IntoIterator<Item = impl std::fmt::Display>) -> String {
    let cells: String = cells.into_iter().map(|cell| format!(" {cell:>9}")).collect();
    format!("{name:<27}{cells}\n")
}

fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.len().max(1) as f64
}

/// Quantile of the values, with linear interpolation.
pub fn quantile(values: &[f64], share: f64) -> f64 {
    let mut values = values.to_vec();
    values.sort_by(f64::total_cmp);
    let Some(last) = values.len().checked_sub(1) else { return 0.0 };
    let at = last as f64 * share;
    let (low, high) = (values[at as usize], values[(at as usize + 1).min(last)]);
    low + (high - low) * at.fract()
}
