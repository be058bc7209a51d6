//! Tests that the city of a released version moves nothing by itself, and can be moved.

use super::folder::{Folder, ReleasedNode};
use super::{people, write};
use crate::city::until;
use crate::cold::{COLD, history, move_all};
use crate::http::Api;
use serde_json::json;
use std::fs;
use std::path::Path;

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
        let opened = folder.start_in(dir).await;
        let desk = opened.by(&json!("founder"));
        let before = history(desk).await;
        let stored = move_all(desk).await["stored"].take();
        assert!(stored["orders"].as_u64() > Some(5) && stored["ledger_entries"].as_u64() > Some(5));
        assert!(stored["pictures"].as_u64() > Some(0), "{}: {stored}", folder.name);
        assert_eq!(history(desk).await, before, "{}", folder.name);
        let moved = desk.get("/v1/admin/audit?limit=200").await.ok(200);
        assert!(moved.as_array().unwrap().starts_with(audit.as_array().unwrap()));
        opened.stop().await;
    }
}
