//! Measures one search engine: its rate, its latency, and how much of what is relevant it finds.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use anyhow::{Result, bail};
use api::search::SearchAnswer;
use domain::ids::RestaurantId;

use crate::bench::search::Options;
use crate::bench::search::crowd::{Crowd, Reply, Target, first_replies};
use crate::bench::search::report::Row;
use crate::bench::search::task::{JUDGED, Recall, Task};

/// Parser of a search engine's answer. It takes the index of the search and the answer, and returns
/// the numbers of the restaurants found, best first.
pub(super) type Read<'a> = &'a dyn Fn(usize, &Reply) -> Result<Vec<usize>>;

/// Measures the searches of a task against one search engine, which must already hold all test
/// restaurants.
pub(super) async fn compare(
    options: &Options,
    task: &Task,
    name: String,
    target: &Target,
    read: Read<'_>,
) -> Result<Row> {
    eprintln!("{name}, {} s", 2 * options.seconds);
    let recall = recall(task, target, read).await?;
    let mut crowd = Crowd::open(target, options.connections).await?;
    let measured = crowd.measure(Duration::from_secs(options.seconds)).await?;
    Ok(Row { recall: Some(recall), ..Row::of(name, task.houses.len(), measured) })
}

/// Share of the relevant restaurants among the first results.
pub(super) async fn recall(task: &Task, target: &Target, read: Read<'_>) -> Result<Recall> {
    let replies = first_replies(target, JUDGED).await?;
    let found = replies.iter().enumerate().map(|(place, reply)| read(place, reply));
    Ok(task.recall(&found.collect::<Result<Vec<_>>>()?))
}

/// Returns the numbers of the restaurants in a node's search answer, taken alternately from its
/// lists of restaurants and of dishes. A restaurant that is not in `numbers` still takes up a rank,
/// but is never relevant.
pub(super) fn found_by_node(
    reply: &Reply,
    numbers: &HashMap<RestaurantId, usize>,
) -> Result<Vec<usize>> {
    let Reply::Http(answer) = reply else { bail!("a node speaks HTTP") };
    let answer: SearchAnswer = serde_json::from_slice(&answer.body)?;
    let restaurants: Vec<_> = answer.restaurants.iter().map(|it| it.restaurant_id).collect();
    let dishes: Vec<_> = answer.dishes.iter().map(|it| it.restaurant.restaurant_id).collect();
    let mut found: Vec<RestaurantId> = Vec::new();
    for place in 0..restaurants.len().max(dishes.len()) {
        found.extend(restaurants.get(place));
        found.extend(dishes.get(place));
    }
    let mut seen = HashSet::new();
    found.retain(|id| seen.insert(*id));
    Ok(found.iter().map(|id| numbers.get(id).copied().unwrap_or(usize::MAX)).collect())
}
