//! Tests papers and payouts with real processes: while leaders are killed, and through a restore.

use crate::root;
use anyhow::{Context, Result, ensure};
use jepsen_style_tests::books;
use jepsen_style_tests::buyers::{Market, OrderCourse};
use jepsen_style_tests::check::payouts;
use jepsen_style_tests::cluster::{ClusterSetup, READY_WITHIN, until};
use jepsen_style_tests::drill::GatewayRun;
use jepsen_style_tests::evidence::Balances;
use jepsen_style_tests::http::Request;
use serde_json::{Value, json};
use std::sync::Arc;
use tokio::task::JoinSet;

/// Number of orders that are under way at once.
const AT_ONCE: usize = 25;

async fn get(run: &GatewayRun, path: &str) -> Result<Value> {
    run.nodes.ask(&Request::get(path, &run.shop.operator)).await
}

async fn post(run: &GatewayRun, path: &str, key: &str, body: Value) -> Result<Value> {
    run.nodes.ask(&Request::post(path, &run.shop.operator, key, body)).await
}

/// Lets restaurants sell, and be paid through the gateway.
async fn open(run: &GatewayRun) -> Result<()> {
    let version = get(run, "/v1/admin/selling").await?["version"].as_u64().context("a version")?;
    let selling = json!({"seller": "restaurant", "cash": true});
    let put = Request::put("/v1/admin/selling", &run.shop.operator, selling).if_version(version);
    run.nodes.ask(&put).await?;
    for menu in &run.shop.menus {
        let path = format!("/v1/restaurant/{}/payout-account/connect", menu.restaurant_id);
        post(run, &path, "connect", json!({})).await?;
    }
    Ok(())
}

/// Starts customers who complete these numbers of orders.
fn buy(run: &mut GatewayRun, round: usize, each: usize) -> JoinSet<Result<()>> {
    let mut buyers = JoinSet::new();
    for buyer in 0..AT_ONCE {
        let (shop, asker) = (Arc::clone(&run.shop), run.nodes.asker.clone());
        let market = Market { shop, doors: run.cluster.doors(), asker, scene: None };
        let mut random = run.random.fork();
        buyers.spawn(async move {
            for order in 0..each {
                let course = [OrderCourse::Fetched, OrderCourse::Refunded][usize::from(order == 1)];
                market.order(&format!("{round}-{buyer}-{order}"), course, random.fork()).await?;
            }
            Ok(())
        });
    }
    buyers
}

async fn finish(buyers: JoinSet<Result<()>>) -> Result<()> {
    buyers.join_all().await.into_iter().collect()
}

/// Pays out all balances, unless a refund changes them after the preview.
async fn pay(run: &GatewayRun, key: &str) -> Result<bool> {
    let seen = get(run, "/v1/admin/payout-preview").await?;
    let total = &seen["total"]["amount"];
    let body = json!({"through": seen["through"], "upto": seen["upto"], "total": total});
    match post(run, "/v1/admin/payout-runs", key, body).await {
        Err(error) if *total == 0 || error.to_string().contains("version_changed") => Ok(false),
        made => made.map(|_| true),
    }
}

/// Waits for all transfers and refunds, and checks the books against the gateway.
async fn checked_books(run: &GatewayRun) -> Result<Balances> {
    until(READY_WITHIN, "all money to come to rest", async || {
        let open = get(run, "/v1/admin/payments/unsettled").await.ok()?;
        let payouts = get(run, "/v1/admin/payouts").await.ok()?;
        for stopped in payouts["data"].as_array()?.iter().filter(|it| it["problem"] == "restored") {
            let path = format!("/v1/admin/payouts/{}/retry", stopped["payout_id"].as_str()?);
            post(run, &path, "retry", json!({})).await.ok()?;
        }
        let is_paid = payouts["data"].as_array()?.iter().all(|it| it["state"] == "paid");
        (is_paid && open["data"] == json!([])).then_some(())
    })
    .await?;
    let books = books::read(&async |path| get(run, &path).await, 0).await?;
    let wrong = payouts::check(&books, &run.gateway.transfers().await?);
    ensure!(wrong.is_empty(), "{wrong:#?}");
    Ok(books)
}

#[tokio::test]
async fn thousand_orders_with_killed_leaders_have_papers_without_gaps_and_are_paid_once()
-> Result<()> {
    let mut run = GatewayRun::begin("papers", root(), false).await?;
    open(&run).await?;
    for round in 0..4 {
        let buyers = buy(&mut run, round, 10);
        let before = get(&run, "/v1/admin/report").await?["total"]["orders"].as_i64();
        until(READY_WITHIN, "more orders", async || {
            let now = get(&run, "/v1/admin/report").await.ok()?["total"]["orders"].as_i64();
            (now > before.map(|orders| orders + 40)).then_some(())
        })
        .await?;
        pay(&run, &format!("run-{round}")).await?;
        let leader = run.cluster.leader().await?;
        run.cluster.kill(leader).await?;
        run.cluster.restart(leader)?;
        finish(buyers).await?;
        run.cluster.wait_ready(leader).await?;
    }
    checked_books(&run).await?;
    ensure!(pay(&run, "last").await?, "the last run is refused");
    let books = checked_books(&run).await?;
    let balance = |prefix: &str| -> i64 {
        let of_prefix = books.accounts.iter().filter(|(holder, _)| holder.starts_with(prefix));
        of_prefix.map(|(_, amount)| amount).sum()
    };
    ensure!(balance("res_") == 0, "restaurants are owed {}", -balance("res_"));
    let ask = async |path: String| get(&run, &path).await;
    let receipts = books::rows(&ask, "/v1/admin/papers?kind=receipt").await?;
    let notes = books::rows(&ask, "/v1/admin/papers?kind=credit_note").await?;
    let of_food = receipts.iter().filter(|paper| paper["seller"] == "restaurant").count();
    ensure!(of_food == 1_000 && notes.len() >= 100, "{of_food} receipts, {} notes", notes.len());
    let amounts = receipts.iter().chain(&notes).flat_map(|it| [&it["total"], &it["tip"]]);
    let billed: i64 = amounts.filter_map(|money| money["amount"].as_i64()).sum();
    let sent: i64 = books.payouts.iter().map(|payout| payout.amount).sum();
    ensure!(billed == balance("gateway") + sent, "papers: {billed}, sent: {sent}, {books:?}");
    Ok(())
}

/// All disks are lost at the moment when the gateway has made the first transfer of a run.
#[tokio::test]
async fn restored_city_pays_nobody_twice() -> Result<()> {
    let setup = ClusterSetup { backup: true, ..ClusterSetup::default() };
    let mut run = GatewayRun::begin_as("payouts", root(), setup).await?;
    open(&run).await?;
    finish(buy(&mut run, 0, 1)).await?;
    until(READY_WITHIN, "a full backup", async || {
        for url in &run.nodes.urls {
            let status = Request::get("/v1/admin/cluster/backup", &run.shop.operator);
            let one =
                jepsen_style_tests::drill::Nodes { urls: vec![url.clone()], ..run.nodes.clone() };
            if !one.ask(&status).await.ok()?["base"].is_null() {
                return Some(());
            }
        }
        None
    })
    .await?;
    run.gateway.misbehave(json!({"lost": 500})).await?;
    ensure!(pay(&run, "week").await?, "the run is refused");
    let is_sent = async || run.gateway.transfers().await.ok().filter(|sent| !sent.is_empty());
    until(READY_WITHIN, "a transfer", is_sent).await?;
    let nodes = run.cluster.ids();
    run.cluster.kill_together(&nodes).await?;
    run.gateway.misbehave(json!({})).await?;
    for id in &nodes {
        run.cluster.lose_folder(*id, *id == nodes[0])?;
    }
    run.cluster.restore_from_backup(nodes[0]).await?;
    nodes.iter().try_for_each(|id| run.cluster.restart(*id))?;
    for id in &nodes {
        run.cluster.wait_ready(*id).await?;
    }
    post(&run, "/v1/admin/cluster/open", "open", json!({})).await?;
    ensure!(!pay(&run, "again").await?, "the restored city has balances to pay");
    let books = checked_books(&run).await?;
    ensure!(!books.payouts.is_empty(), "the restored city has no payouts");
    Ok(())
}
