//! Tests that the city of a released version moves nothing by itself, and can be moved.

use super::folder::{Folder, ReleasedNode};
use super::{people, write};
use crate::city::until;
use crate::cold::{COLD, history, move_all};
use crate::http::Api;
use archive::cold::{Cell, read_table};
use domain::account::Account;
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};

/// Folder of cold storage, beside the node's configuration.
pub(super) const PLACE: &str = "history";
/// Table of the configuration that names [`PLACE`].
pub(super) const TABLE: &str = "[cold]\nto = \"history\"\n";

/// Creates [`PLACE`] with the mark of the story's city. That city would not mark a place itself,
/// because its log already has batches. So a new city of the same name does.
pub(super) async fn create_marked_place(dir: &Path) {
    let new = tempfile::tempdir().unwrap();
    write::lay_out(new.path());
    let (config, mark) = (new.path().join("node.toml"), Path::new(PLACE).join("city"));
    fs::write(&config, fs::read_to_string(&config).unwrap() + TABLE).unwrap();
    [dir, new.path()].iter().for_each(|dir| fs::create_dir(dir.join(PLACE)).unwrap());
    let opened = ReleasedNode::start(new, node_process::clock::now().0, &people::founder()).await;
    let desk = opened.by(&json!("founder"));
    past_is_counted(desk).await;
    move_all(desk).await;
    fs::copy(opened.stop().await.path().join(&mark), dir.join(&mark)).unwrap();
}

async fn past_is_counted(desk: &Api) {
    let report = "/v1/admin/report?from=2026-01-01&to=2026-12-31";
    let is_counted = async || (desk.get(report).await.ok(200)["is_complete"] == true).then_some(());
    until("the past is counted", is_counted).await;
}

/// Returns the erased accounts whose orders the leader will change again.
fn incomplete_erasures(data: &Path) -> Vec<Account> {
    let (_writer, reader) = storage::open(data, &storage::Settings::for_tests()).unwrap();
    let view = reader.view();
    let all = view.accounts().map(|it| Account::clone(&it.unwrap()));
    all.filter(|it| it.erased.is_some_and(|erasure| !erasure.is_full)).collect()
}

async fn erasures_are_completed(desk: &Api, accounts: &[Account]) {
    until("the old erasures are completed", async || {
        let page = desk.get("/v1/admin/audit/find?command=erase_again&limit=200").await.ok(200);
        let is_completed = |account: &Account| {
            let mut entries = page["data"].as_array().unwrap().iter();
            entries.any(|it| {
                it["subject"] == account.id.to_string()
                    && it["index"].as_u64() > Some(account.revision)
            })
        };
        accounts.iter().all(is_completed).then_some(())
    })
    .await;
}

/// Compares the commission and pay of completed orders with what their payees got in the ledger.
fn check_booked_columns(place: &Path, ledger: &Value) {
    let columns = &api::cold::TABLES.iter().find(|it| it.name == "orders").unwrap().columns;
    let list = |folder: PathBuf| fs::read_dir(folder).unwrap().map(|it| it.unwrap().path());
    let files = Vec::from_iter(list(place.join("tables/orders")).flat_map(list));
    let mut all = [0, 0];
    for row in files.iter().flat_map(|it| read_table("", fs::read(it).unwrap().into()).unwrap()) {
        let cell = |name: &str| &row[columns.iter().position(|it| it.0 == name).unwrap()];
        let Cell::Text(id) = cell("order_id") else { panic!("{row:?}") };
        let sum = |holder: &str, kind: &str| -> i64 {
            let entries = ledger.as_array().unwrap().iter();
            let is_end = |what: &Value| what == "order_ended" || what == "end_reversed";
            let ends = entries.filter(|it| it["order_id"] == *id && is_end(&it["what"]));
            ends.flat_map(|it| it["postings"].as_array().unwrap())
                .filter(|it| {
                    it["kind"] == kind && it["holder"].as_str().unwrap().starts_with(holder)
                })
                .map(|it| it["amount"]["amount"].as_i64().unwrap())
                .sum()
        };
        if *cell("state") == Cell::Text("completed".to_owned()) {
            let commission = sum("res_", "commission");
            let pay = -sum("cou_", "delivery_base") - sum("cou_", "distance");
            assert_eq!(*cell("commission"), Cell::Number(commission), "{id}");
            assert_eq!(*cell("courier_pay"), Cell::Number(pay), "{id}");
            all = [all[0] + commission, all[1] + pay];
        }
    }
    assert!(all.iter().all(|sum| *sum > 0), "{all:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn released_cities_show_the_same_orders_after_they_have_moved() {
    for folder in Folder::all() {
        let dir = folder.unpack();
        let config = dir.path().join("node.toml");
        let text = fs::read_to_string(&config).unwrap() + "\n[upgrade]\nsoak_s = 0\n";
        fs::write(&config, &text).unwrap();
        let opened = folder.start_in(dir).await;
        let desk = opened.by(&json!("founder"));
        past_is_counted(desk).await;
        assert_eq!(desk.get(COLD).await.ok(200)["bytes"], 0);
        let audit = desk.get("/v1/admin/audit?limit=200").await.ok(200);

        let dir = opened.stop().await;
        if folder.level < 3 {
            fs::create_dir(dir.path().join(PLACE)).unwrap();
        } else {
            create_marked_place(dir.path()).await;
        }
        fs::write(&config, text + TABLE).unwrap();
        let incomplete = incomplete_erasures(&dir.path().join("data"));
        let opened = folder.start_in(dir).await;
        let desk = opened.by(&json!("founder"));
        erasures_are_completed(desk, &incomplete).await;
        let before = history(desk).await;
        let stored = move_all(desk).await["stored"].take();
        assert!(stored["orders"].as_u64() > Some(5) && stored["ledger_entries"].as_u64() > Some(5));
        assert!(stored["pictures"].as_u64() > Some(0), "{}: {stored}", folder.name);
        assert_eq!(history(desk).await, before, "{}", folder.name);
        let moved = desk.get("/v1/admin/audit?limit=200").await.ok(200);
        assert!(moved.as_array().unwrap().starts_with(audit.as_array().unwrap()));
        check_booked_columns(&opened.stop().await.path().join(PLACE), &before[1]);
    }
}
