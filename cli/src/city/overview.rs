//! `fdctl city overview`: counts of current orders and couriers, and tasks for operators.

use crate::cities::{CityResult, each_city, exit_of, failures};
use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{facts, name, or_dash, table};
use api::overview::{AttentionItem, Overview, OverviewCounts};

/// Prints the number of open orders, and the tasks for operators.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(super) async fn overview(global: &GlobalOptions) -> anyhow::Result<Exit> {
    let overview = read(global).await?;
    global.output().value(&overview, || shown(&overview))?;
    Ok(Exit::Yes)
}

async fn read(global: &GlobalOptions) -> anyhow::Result<Overview> {
    Ok(CityClient::open(global).await?.get("/v1/admin/overview", &[]).await?)
}

/// Prints one row of counts for each city.
///
/// # Errors
/// If the list of cities cannot be read.
pub(super) async fn of_all_cities(global: &GlobalOptions) -> anyhow::Result<Exit> {
    let cities = each_city(global, read).await?;
    let row = |city: &CityResult<Overview>| match &city.result {
        None => city.empty_row(),
        Some(Overview { counts, needs }) => [
            city.city.clone(),
            format!("{} open, {} late", counts.open_orders, counts.late_orders),
            format!("{} on shift", counts.couriers_online),
            format!("{} open", counts.restaurants_open),
            (counts.couriers_unapproved + counts.restaurants_unapproved).to_string(),
            needs.len().to_string(),
        ],
    };
    let names = ["city", "orders", "couriers", "restaurants", "to approve", "tasks"];
    global.output().value(&cities, || table(names, cities.iter().map(row)) + &failures(&cities))?;
    Ok(exit_of(&cities, |_| true))
}

fn shown(overview: &Overview) -> String {
    let Overview { counts, needs } = overview;
    let names = ["since", "what", "order", "restaurant", "about", "detail"];
    format!("{}\n{}", facts(counted(counts)), table(names, needs.iter().map(row)))
}

fn counted(counts: &OverviewCounts) -> Vec<(&'static str, String)> {
    let OverviewCounts {
        open_orders,
        late_orders,
        couriers_online,
        couriers_free,
        couriers_free_unreachable,
        couriers_unreachable,
        couriers_unapproved,
        restaurants_open,
        restaurants_unapproved,
        claims,
        fraud_cases,
        reported_reviews,
        decisions,
        failed_notices,
    } = counts;
    let couriers_free = couriers_free - couriers_free_unreachable;
    let unreachable = match couriers_unreachable {
        0 => String::new(),
        count => format!(", {count} on shift cannot be reached"),
    };
    vec![
        ("orders", format!("{open_orders} open, {late_orders} late")),
        (
            "couriers",
            format!(
                "{couriers_online} on shift, {couriers_free} free, {couriers_unapproved} to \
                 approve{unreachable}"
            ),
        ),
        ("restaurants", format!("{restaurants_open} open, {restaurants_unapproved} to approve")),
        ("claims", format!("{claims} to decide")),
        ("fraud", format!("{fraud_cases} to review")),
        ("reviews", format!("{reported_reviews} reported")),
        ("appeals", format!("{decisions} to answer; see `fdctl decision list`")),
        ("messages", format!("{failed_notices} not sent")),
    ]
}

fn row(need: &AttentionItem) -> [String; 6] {
    let about = [
        need.claim_id.map(|id| id.to_string()),
        need.case_id.map(|id| id.to_string()),
        need.notice_id.map(|id| id.to_string()),
        need.order_id.map(|id| id.to_string()),
    ];
    let detail = match (&need.advice, &need.detail) {
        (Some(advice), Some(found)) => Some(format!("{advice} ({})", found.replace('\n', "; "))),
        (_, detail) => detail.clone(),
    };
    [
        local(need.since),
        name(&need.kind),
        or_dash(need.number.as_ref()),
        or_dash(need.restaurant_name.as_ref()),
        or_dash(about.into_iter().flatten().next()),
        or_dash(detail),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    #[test]
    fn overview_shows_counts_and_open_tasks() {
        let overview: Overview = serde_json::from_value(serde_json::json!({
            "counts": {
                "open_orders": 214, "late_orders": 3, "couriers_online": 61, "couriers_free": 12,
                "couriers_unapproved": 2, "restaurants_open": 305, "restaurants_unapproved": 0,
                "claims": 1, "fraud_cases": 0, "failed_notices": 0,
            },
            "needs": [{
                "kind": "delivery_failed", "since": "2026-03-01T19:00:00.000Z",
                "order_id": domain::ids::OrderId([2; 16]), "number": "40G2",
                "restaurant_name": "Ramen Bar", "title": "Food could not be handed over",
                "detail": "refused",
            }, {
                "kind": "disk_filling", "since": "2026-03-01T18:00:00.000Z", "title": "A disk",
                "detail": "one\ntwo", "advice": "Enlarge it.",
            }],
        }))
        .unwrap();
        let shown = shown(&overview);
        let (counts, needs) = shown.split_once("\n\n").unwrap();
        expect![[r#"
            orders      214 open, 3 late
            couriers    61 on shift, 12 free, 2 to approve
            restaurants 305 open, 0 to approve
            claims      1 to decide
            fraud       0 to review
            reviews     0 reported
            appeals     0 to answer; see `fdctl decision list`
            messages    0 not sent
        "#]]
        .assert_eq(&format!("{counts}\n"));
        assert!(needs.contains("Enlarge it. (one; two)"), "{needs}");
        for part in ["delivery_failed", "40G2", "Ramen Bar", "ord_02081040g2", "refused"] {
            assert!(needs.contains(part), "{part}: {needs}");
        }
    }
}
