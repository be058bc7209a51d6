//! Compares dish recommendations with the most popular dishes on one restaurant's order history.
//!
//! ```text
//! cargo run --release --example recommendations -- orders.csv
//! ```

use anyhow::{Context, Result, ensure};
use clap::Parser;
use node_derived::recommendations::{BASKET_DEPTH, model};
use std::collections::HashMap;
use std::io::Write;
use std::path::PathBuf;

/// Hides each dish of the last fifth of the orders, and counts how often three suggestions have it
#[derive(Debug, Parser)]
struct CommandLine {
    /// CSV file with a header and the two columns order,dish; oldest order first
    file: PathBuf,
    /// Learn from at most this many orders before the last fifth
    #[arg(long, default_value_t = BASKET_DEPTH)]
    learn: usize,
}

fn main() -> Result<()> {
    let CommandLine { file, learn } = CommandLine::parse();
    let text =
        std::fs::read_to_string(&file).with_context(|| format!("reading {}", file.display()))?;
    let (mut places, mut dishes) = (HashMap::new(), HashMap::new());
    let mut orders: Vec<Vec<u32>> = Vec::new();
    for line in text.lines().skip(1).filter(|line| !line.is_empty()) {
        let (order, dish) =
            line.split_once(',').with_context(|| format!("no comma in {line:?}"))?;
        let next = dishes.len() as u32;
        let dish = *dishes.entry(dish).or_insert(next);
        let place = *places.entry(order).or_insert(orders.len());
        orders.resize(places.len(), Vec::new());
        if !orders[place].contains(&dish) {
            orders[place].push(dish);
        }
    }
    let orders: Vec<&[u32]> = orders.iter().map(Vec::as_slice).collect();
    let (past, later) = orders.split_at(orders.len() * 4 / 5);
    let past = &past[past.len().saturating_sub(learn)..];
    let hits = model::count_hits(past, later, dishes.len());
    ensure!(hits.trials > 0, "the last fifth of the file needs an order with two dishes");
    let percent = |count| 100.0 * f64::from(count) / f64::from(hits.trials);
    let mut out = std::io::stdout();
    writeln!(out, "{} orders learnt, {} dishes hidden", past.len(), hits.trials)?;
    writeln!(out, "recommended  {:.1} %", percent(hits.recommended))?;
    writeln!(out, "most popular {:.1} %", percent(hits.popular))?;
    Ok(())
}
