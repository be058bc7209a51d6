//! Tests cities whose only clock jumps: what waits, what is reported, and the way back.

use super::{COLD, Shop, all_rows, folders, text};
use crate::city::{CitySetup, until};
use crate::clock::TestClock;
use crate::cluster::backup::{fdnode, place};
use crate::orders::walks::state_is;
use crate::people::{DOOR, KITCHEN, point};
use crate::receiver::{Receiver, ReceiverReply};
use api::codes::Code;
use domain::time::{DAY_MS, Timestamp};
use serde_json::{Value, json};
use std::time::Duration;

const HOUR: Duration = Duration::from_secs(3_600);
const YEAR: Duration = Duration::from_secs(366 * 86_400);
const SET_BACK: &str = "/v1/admin/cluster/time/set-back";
const CONFIRM: &str = "/v1/admin/cluster/time/confirm";

/// Opens a shop whose nodes treat the test's clock as that of a machine.
async fn open(mut setup: CitySetup, nodes: usize) -> (Shop, TestClock) {
    setup.clock = setup.clock.like_a_machine();
    setup.tables += "[pictures]\nkeep_private_days = 3\n";
    let shop = Shop::open(setup.clone(), nodes).await;
    until("the time is noted", async || shop.city.log(1).trusted_time()).await;
    (shop, setup.clock)
}

fn moment(time: &Value) -> i64 {
    text(time).parse::<Timestamp>().unwrap().0
}

impl Shop {
    /// Waits until all nodes follow the moved clock, lets the tasks work, and logs in again.
    async fn follow(&mut self, clock: &TestClock) {
        let follows = |node| (self.city.log(node).times_ms().1 - clock.now_ms()).abs() < 5_000;
        let all_follow = async || self.city.running().into_iter().all(follows).then_some(());
        until("the nodes follow the clock", all_follow).await;
        self.city.ready().await;
        self.city.run_rounds().await;
        self.founder = self.city.founder().await;
    }

    async fn time(&self) -> Value {
        self.desk().get("/v1/admin/cluster").await.ok(200)["time"].take()
    }

    async fn warns_of(&self, words: &str) -> bool {
        self.city.at(1).get("/ready").await.ok(200)["warnings"].to_string().contains(words)
    }

    async fn place_order(&self, key: &str) -> String {
        let own = self.by(&self.ana);
        let id = own.post_keyed("/order", key, &self.order_body()).await.ok(201)["order_id"].take();
        state_is(&own, text(&id), "placed").await;
        text(&id).to_owned()
    }

    /// Sends a position to one node until another shows it.
    async fn courier_is_seen_at(&self, place: (f64, f64)) {
        let body = json!({"positions": [{"point": point(place)}]});
        until(&format!("the courier is at {place:?}"), async || {
            let own = self.by(&self.courier.person);
            own.post("/v1/delivery/me/positions", body.clone()).await.ok(200);
            let all = self.city.by(2, &self.founder).get("/v1/admin/couriers").await.ok(200);
            (all["data"][0]["position"] == point(place)).then_some(())
        })
        .await;
    }

    /// Returns the status of an order's photo, and the number of invoices.
    async fn photo_and_invoices(&self, id: &str) -> (u16, usize) {
        let photo = self.desk().get(&format!("/v1/order/{id}/proof/photo")).await;
        let invoices = all_rows(&self.desk(), "/v1/admin/papers?kind=commission_invoice").await;
        (photo.status, invoices.len())
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn start_a_year_ahead_deletes_nothing_and_is_set_back_with_all_orders() {
    let (_places, setup) = folders();
    let (mut shop, clock) = open(setup, 1).await;
    let delivered = shop.deliver(&shop.ana, "before", &shop.order_body()).await;
    let waiting = shop.place_order("waiting").await;
    shop.city.stop_all().await;
    clock.forward(YEAR);
    shop.city.start_all().await;
    shop.follow(&clock).await;
    assert!(shop.warns_of("city time confirm").await);
    assert_eq!(shop.desk().post(SET_BACK, json!({})).await.code(), Code::TimeInDoubt);
    assert_eq!(shop.desk().post(&format!("{COLD}/run"), json!({})).await.code(), Code::TimeInDoubt);

    shop.city.stop_all().await;
    clock.back(YEAR);
    shop.city.start_all().await;
    shop.follow(&clock).await;
    let metrics = shop.city.at(1).get("/metrics").await.text();
    assert!(metrics.contains("\nfd_city_time_ahead_seconds 31622"), "{metrics}");
    assert!(metrics.contains("\nfd_city_time_unconfirmed 1"), "{metrics}");
    let config = shop.city.file(1).display().to_string();
    for words in [&["doctor"][..], &["city", "status"], &["cold", "prune", "--config", &config]] {
        let (Ok(said) | Err(said)) = shop.fdctl(words).await;
        assert!(said.contains("time is ahead"), "{words:?}: {said}");
    }
    assert_eq!(shop.desk().post(CONFIRM, json!({})).await.code(), Code::TimeInDoubt);
    // By the city's time the old login has ended. It counts again afterwards.
    let newcomer = shop.city.somebody().await;
    let ana = std::mem::replace(&mut shop.ana, newcomer);
    let ahead = shop.place_order("ahead").await;
    shop.ana = ana;
    for _ in 0..2 {
        let said = shop.fdctl(&["city", "time", "set-back"]).await.unwrap();
        assert!(said.contains(&ahead) && !said.contains("warning"), "{said}");
    }

    shop.city.stop_all().await;
    shop.city.start_all().await;
    shop.follow(&clock).await;
    assert!(!shop.warns_of("city's time").await);
    assert_eq!(shop.photo_and_invoices(&delivered).await, (200, 0));
    assert_eq!(shop.desk().get(COLD).await.ok(200)["stored"]["orders"], 0);
    for id in [waiting, ahead] {
        state_is(&shop.desk(), &id, "placed").await;
    }
    let since = Timestamp(clock.now_ms());
    let audit = shop.desk().get(&format!("/v1/admin/audit/find?from={since}")).await.ok(200);
    assert!(!audit.to_string().contains("set_time_back"), "{audit}");
    shop.deliver(&shop.ana, "after", &shop.order_body()).await;
    let receipts = all_rows(&shop.desk(), "/v1/admin/papers?kind=receipt").await;
    let newest = receipts.iter().map(|it| moment(&it["issued_at"])).max().unwrap();
    assert!((since.0 - 1_000..=clock.now_ms()).contains(&newest), "{receipts:?}");
    shop.fdctl(&["audit", "verify"]).await.unwrap();
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn three_running_nodes_two_hours_ahead_are_set_back_among_other_writes() {
    let (mut shop, clock) = open(CitySetup::default(), 3).await;
    let waiting = shop.place_order("waiting").await;
    clock.forward(2 * HOUR);
    shop.follow(&clock).await;
    shop.courier_is_seen_at(KITCHEN).await;
    clock.back(2 * HOUR);
    shop.follow(&clock).await;
    assert!(shop.warns_of("city time set-back").await);

    let desk = shop.city.by(shop.city.leader().await % 3 + 1, &shop.founder).at_once();
    let writes = futures_util::future::join_all((0..4).map(async |_| {
        for _ in 0..5 {
            desk.put("/v1/admin/cluster/level/hold", json!({"hold": false})).await.ok(200);
        }
    }));
    tokio::join!(writes, desk.post(SET_BACK, json!({}))).1.ok(200);
    shop.hashes_agree().await;
    for node in 1..=3 {
        assert!((shop.city.log(node).now_ms() - clock.now_ms()).abs() < 5_000, "node {node}");
    }
    state_is(&shop.by(&shop.ana), &waiting, "placed").await;
    shop.courier_is_seen_at(DOOR).await;
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn server_that_was_off_takes_orders_and_needs_a_confirmation_only_after_days() {
    let (mut shop, clock) = open(CitySetup::default(), 1).await;
    let delivered = shop.deliver(&shop.ana, "before", &shop.order_body()).await;
    for (hours, waits) in [(10, false), (40 * 24, true)] {
        let overdue = shop.place_order(&format!("overdue-{hours}")).await;
        shop.city.stop_all().await;
        clock.forward(hours * HOUR);
        shop.city.start_all().await;
        shop.follow(&clock).await;
        shop.ana = shop.city.somebody().await;
        shop.kitchen = shop.city.kitchen(&shop.founder, &format!("Casa {hours}")).await;
        shop.place_order("at-once").await;
        clock.forward(Duration::from_secs(61));
        shop.follow(&clock).await;
        state_is(&shop.desk(), &overdue, "expired").await;
        assert_eq!(shop.time().await["deletions_wait"], waits);
        assert_eq!(shop.warns_of("city's time").await, waits);
    }
    assert_eq!(shop.photo_and_invoices(&delivered).await.0, 200);
    shop.fdctl(&["city", "time", "confirm"]).await.unwrap();
    let is_done = async || (shop.photo_and_invoices(&delivered).await == (404, 1)).then_some(());
    until("the photo is deleted and the month invoiced", is_done).await;

    // Now the clock is behind, or the confirmation was a mistake.
    clock.back(40 * 24 * HOUR);
    shop.follow(&clock).await;
    assert!(shop.fdctl(&["city", "time", "set-back"]).await.unwrap_err().contains("--force"));
    shop.fdctl(&["city", "time", "set-back", "--force"]).await.unwrap();
    assert_eq!(shop.time().await["ahead"], false);
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_is_not_pruned_until_a_jump_is_confirmed() {
    // The command reads the machine's clock, so the city jumps to the present.
    let (_backup, setup) = place();
    setup.clock.back(YEAR);
    let (mut shop, clock) = open(setup, 1).await;
    clock.forward(YEAR);
    shop.follow(&clock).await;
    shop.fdctl(&["backup", "create"]).await.unwrap();
    let said = fdnode(shop.city.config(1), &["backup", "prune"]).unwrap_err();
    assert!(said.contains("fdctl city time"), "{said}");
    shop.desk().post(CONFIRM, json!({})).await.ok(200);
    shop.fdctl(&["backup", "create"]).await.unwrap();
    fdnode(shop.city.config(1), &["backup", "prune"]).unwrap();
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn payouts_wait_for_a_setback_and_go_on_after_it_like_webhooks() {
    let tables = "[webhooks]\nplain_on_loopback = true\n".to_owned();
    let (mut shop, clock) = open(CitySetup { tables, ..CitySetup::default() }, 1).await;
    // No midnight passes during the test.
    clock.forward_to((clock.now_ms() / DAY_MS + 1) * DAY_MS + DAY_MS / 2);
    let day = |ago: i64| Timestamp(clock.now_ms() - ago * DAY_MS).to_string()[..10].to_owned();
    for change in [TestClock::forward, TestClock::back] {
        change(&clock, YEAR);
        shop.follow(&clock).await;
        let run = json!({"through": day(0), "upto": 1, "total": 1, "reason": "week 1"});
        let run = shop.desk().post_keyed("/v1/admin/payout-runs", "run", &run).await;
        let bank = json!({"holder": "City", "iban": "DE89370400440532013000"});
        let bank = shop.desk().put("/v1/admin/payout-accounts/company", bank).await;
        assert_eq!([run.code(), bank.code()], [Code::TimeInDoubt; 2]);
    }
    let (desk, receiver) = (shop.desk(), Receiver::start().await);
    receiver.answers(ReceiverReply::After(503, "600".to_owned()));
    let hook = desk.post("/v1/webhooks", json!({"url": receiver.url("/")})).await.ok(201);
    let hook = format!("/v1/webhooks/{}", text(&hook["webhook_id"]));
    shop.ana = shop.city.somebody().await;
    shop.kitchen = shop.city.kitchen(&shop.founder, "Casa Nueva").await;
    shop.courier = shop.city.courier(&shop.founder).await;
    shop.deliver(&shop.ana, "ahead", &shop.order_body()).await;
    until("it fails", async || desk.get(&hook).await.ok(200)["failing"]["attempts"].as_u64()).await;
    receiver.answers(ReceiverReply::Status(204));
    desk.post(SET_BACK, json!({})).await.ok(200);
    receiver.has(3).await;

    let pays = async |ago| {
        let path = format!("/v1/admin/payout-preview?by_hand=true&through={}", day(ago));
        desk.get(&path).await.ok(200)["total"].take()
    };
    let nothing = pays(1).await;
    assert_ne!(pays(0).await, nothing);
    shop.deliver(&shop.ana, "after", &shop.order_body()).await;
    assert_eq!(pays(1).await, nothing);
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn short_jump_ends_no_order_and_an_unconfirmed_one_no_ban() {
    let (mut shop, clock) = open(CitySetup::default(), 1).await;
    let waiting = shop.place_order("waiting").await;
    for change in [TestClock::forward, TestClock::back] {
        change(&clock, HOUR / 3);
        shop.follow(&clock).await;
        state_is(&shop.desk(), &waiting, "placed").await;
    }
    let (eve, end) = (shop.city.somebody().await, Timestamp(clock.now_ms() + DAY_MS).to_string());
    let ban = json!({"account_id": eve.account_id, "reason": "threats", "expires_at": end});
    shop.desk().post("/v1/admin/bans", ban).await.ok(200);
    for jump in [YEAR, Duration::from_secs(61)] {
        clock.forward(jump);
        shop.follow(&clock).await;
    }
    state_is(&shop.desk(), &waiting, "expired").await;
    let said = shop.fdctl(&["city", "open"]).await.unwrap();
    assert!(said.contains("fdctl city time confirm"), "{said}");
    clock.back(YEAR);
    shop.follow(&clock).await;
    shop.desk().post(SET_BACK, json!({})).await.ok(200);
    let bans = shop.desk().get("/v1/admin/bans").await.text();
    assert!(bans.contains("threats"), "{bans}");
    assert_eq!(shop.by(&shop.ana).get("/v1/me").await.status, 401, "the session has ended");
    shop.city.end().await;
}
