//! Lets a city live for days and years, and measures what stays on its node.

use super::crowd::Crowd;
use super::{COLD, Shop, all_rows, files_in, folders};
use crate::city::{CitySetup, until};
use crate::clock::TestClock;
use crate::cluster::backup::place;
use api::codes::Code;
use serde_json::json;
use std::path::Path;
use std::time::{Duration, Instant};

const DAY: Duration = Duration::from_secs(86_400);
const ORDERS_A_DAY: usize = 100;
/// Library of Debian's package `faketime`, which gives a real process the clock of the city.
const FAKETIME: &str = "/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1";

/// A city of one node whose days pass quickly.
struct Years {
    shop: Shop,
    crowd: Crowd,
    clock: TestClock,
}

impl Years {
    /// Founds a city with these restaurants, customers and couriers.
    async fn begin(setup: CitySetup, people: [usize; 3], photo_bytes: usize) -> Self {
        let clock = setup.clock.clone();
        let shop = Shop::open(setup, 1).await;
        Self { crowd: Crowd::gather(&shop, people, photo_bytes).await, shop, clock }
    }

    async fn live(&mut self, days: usize) {
        for _ in 0..days {
            self.crowd.orders(&self.shop, ORDERS_A_DAY).await;
            self.pass(DAY).await;
        }
    }

    /// Moves the clock, and lets the tasks do what is due.
    async fn pass(&mut self, time: Duration) {
        self.clock.forward(time);
        self.shop.city.run_rounds().await;
        self.shop.founder = self.shop.city.founder().await;
    }

    /// Returns the size of the compacted state.
    async fn state_bytes(&mut self) -> u64 {
        // tidy: allow(sleep) old events are deleted every five seconds, with nothing to wait for
        tokio::time::sleep(Duration::from_secs(6)).await;
        self.shop.city.stop_all().await;
        let data = self.shop.city.config(1).node.data_dir.clone();
        let open = async || storage::open(&data, &storage::Settings::for_tests()).ok();
        let (writer, reader) = until("the data folder is free", open).await;
        writer.flush().unwrap();
        reader.compaction_steps().iter().for_each(|step| reader.compact(step));
        let bytes = reader.state_bytes();
        drop((writer, reader));
        self.shop.city.start_all().await;
        bytes
    }

    /// Prints the start time and memory of a real `fdnode`, and the time of a first full backup.
    async fn measure(&mut self, name: &str) {
        let state_mb = self.state_bytes().await as f64 / 1e6;
        self.shop.city.stop_all().await;
        let ((backup, _), mut config) = (place(), self.shop.city.config(1).clone());
        let file = self.shop.city.dir().join("measured.toml");
        for has_backup in [false, false, true] {
            config.backup.place.to =
                has_backup.then(|| backup.path().join("backup").display().to_string());
            std::fs::write(&file, config.to_toml()).unwrap();
            let (began, city) = (Instant::now(), &self.shop.city);
            let mut node = tokio::process::Command::new(env!("CARGO_BIN_EXE_fdnode"));
            node.arg("--config").arg(&file).stderr(std::process::Stdio::null()).kill_on_drop(true);
            let ahead_s = self.clock.ahead_ms() / 1_000 + 1;
            node.env("LD_PRELOAD", FAKETIME).env("FAKETIME", format!("+{ahead_s}"));
            let mut node = node.env("FAKETIME_DONT_FAKE_MONOTONIC", "1").spawn().unwrap();
            until("it is ready", async || {
                city.at(1).try_get("/ready").await.filter(|it| it.status == 200)
            })
            .await;
            let ready_s = began.elapsed().as_secs_f64();
            if has_backup {
                let base = async || {
                    let files = files_in(&backup.path().join("backup"));
                    files.into_iter().find(|it| it.parent().is_some_and(|it| it.ends_with("base")))
                };
                until("the state is backed up", base).await;
                eprintln!("{name}: full backup {:.1} s", began.elapsed().as_secs_f64() - ready_s);
            } else {
                // tidy: allow(sleep) memory is measured after the work of a start has ended
                tokio::time::sleep(Duration::from_secs(15)).await;
                let status =
                    std::fs::read_to_string(format!("/proc/{}/status", node.id().unwrap()))
                        .unwrap();
                let memory = status.lines().find(|line| line.starts_with("RssAnon")).unwrap();
                eprintln!("{name}: state {state_mb:.0} MB, ready in {ready_s:.2} s, {memory}");
            }
            node.kill().await.unwrap();
        }
    }
}

/// Returns the size of all files but the pictures.
fn record_bytes(place: &Path) -> u64 {
    let files =
        files_in(place).into_iter().filter(|path| !path.starts_with(place.join("pictures")));
    files.map(|path| path.metadata().unwrap().len()).sum()
}

#[tokio::test(flavor = "multi_thread")]
async fn days_move_by_themselves_and_are_forgotten_after_their_years() {
    let (places, mut setup) = folders();
    setup.tables += "after_days = 2\npictures_after_days = 1\nkeep_years = 1\n";
    let mut years = Years::begin(setup, [3, 50, 10], 100).await;
    years.live(4).await;
    let status = years.shop.desk().get(COLD).await.ok(200);
    assert_eq!([&status["stored"]["orders"], &status["stored"]["pictures"]], [200, 30], "{status}");
    let first = all_rows(&years.shop.desk(), "/v1/admin/orders?limit=100").await.pop().unwrap();
    years.pass(DAY * 3).await;
    let bytes = record_bytes(&places.path().join("to")) / 400;
    assert!(bytes <= 4_000, "{bytes} bytes for each order");

    years.pass(DAY * 380).await;
    let desk = years.shop.desk();
    let stored = desk.get(COLD).await.ok(200)["stored"].take();
    assert_eq!(["orders", "papers", "ledger_entries", "pictures"].map(|it| &stored[it]), [0; 4]);
    assert_eq!(years.shop.history().await, json!([[], []]));
    assert!(all_rows(&desk, "/v1/admin/ledger?holder=platform").await.is_empty());
    let gone = desk.get(&format!("/v1/order/{}", first["order_id"].as_str().unwrap())).await;
    assert_eq!(gone.code(), Code::OrderUnknown);
    years.shop.fdctl(&["audit", "verify"]).await.unwrap();
    years.shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "measures for minutes, with --release"]
async fn state_of_400_days_grows_by_at_most_500_bytes_an_order() {
    let (places, mut setup) = folders();
    setup.tables += "[pictures]\nkeep_private_days = 200\n";
    let (mut years, began) = (Years::begin(setup, [10, 400, 20], 20_000).await, Instant::now());
    years.live(250).await;
    let before = years.state_bytes().await;
    years.live(150).await;
    let growth = (years.state_bytes().await - before) / (150 * ORDERS_A_DAY as u64);
    let orders = years.shop.desk().get(COLD).await.ok(200)["stored"]["orders"].as_u64().unwrap();
    let cold = record_bytes(&places.path().join("to")) / orders;
    eprintln!(
        "state: {growth} bytes an order; files: {cold} for each of {orders}; {:?}",
        began.elapsed()
    );
    assert!(growth <= 500 && cold <= 4_000);
    years.shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "measures for minutes, with --release"]
async fn node_with_ten_times_its_history_in_cold_storage_is_measured() {
    assert!(Path::new(FAKETIME).exists(), "install the package faketime");
    let (places, _) = folders();
    let mut years = Years::begin(CitySetup::default(), [10, 400, 20], 100_000).await;
    years.live(495).await;
    years.measure("without cold storage").await;
    years
        .shop
        .city
        .configure(|it| it.cold.place.to = Some(places.path().join("to").display().to_string()));
    let began = Instant::now();
    years.shop.city.start_all().await;
    years.pass(Duration::ZERO).await;
    let orders = years.shop.desk().get(COLD).await.ok(200)["stored"]["orders"].as_u64().unwrap();
    eprintln!(
        "{orders} orders moved, {:.0} a second",
        orders as f64 / began.elapsed().as_secs_f64()
    );
    assert!(orders >= 44_900);
    years.measure("with cold storage").await;
}
