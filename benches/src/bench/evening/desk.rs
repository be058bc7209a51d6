//! An operator with the desk's first page open: its events, its overview and its map.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::{interval, sleep};

use super::stage::Stage;
use crate::http::HttpRequest;

/// Times between two loads of the overview in a busy city, and of the couriers on the map.
const OVERVIEW_EVERY: Duration = Duration::from_secs(3);
const MAP_EVERY: Duration = Duration::from_secs(8);

/// Works as one desk. Never returns.
pub(super) async fn work(stage: Arc<Stage>, number: usize) {
    let operator = &stage.shop.operator;
    sleep(OVERVIEW_EVERY.mul_f64(number as f64 * 0.618 % 1.0)).await;
    let events = async {
        loop {
            let mut events = stage.follow(operator, stage.node_of(number), "/v1/events").await;
            while async { events.as_mut()?.next().await }.await.is_some() {}
            sleep(OVERVIEW_EVERY).await;
        }
    };
    let poll = async |what, every, path: &str| {
        let (mut ticks, mut seen) = (interval(every), 0);
        loop {
            ticks.tick().await;
            let ask = HttpRequest::get(&format!("{path}after={seen}"));
            let answer = stage.ask(what, operator, ask).await;
            seen = answer.and_then(|it| it.index()).unwrap_or(seen);
        }
    };
    let map = match stage.has_old_apps() {
        true => "/v1/admin/couriers?all=true&",
        false => "/v1/admin/couriers?all=true&working=true&",
    };
    tokio::join!(
        events,
        poll("overview", OVERVIEW_EVERY, "/v1/admin/overview?"),
        poll("map", MAP_EVERY, map)
    );
}
