//! Tests that the city of a released version moves nothing by itself, and can be moved.

use super::folder::Folder;
use crate::city::until;
use crate::cold::{COLD, history, move_all};
use serde_json::json;

#[tokio::test(flavor = "multi_thread")]
async fn released_cities_show_the_same_orders_after_they_have_moved() {
    for folder in Folder::all() {
        let dir = folder.unpack();
        let config = dir.path().join("node.toml");
        let text = std::fs::read_to_string(&config).unwrap() + "\n[upgrade]\nsoak_s = 0\n";
        std::fs::write(&config, &text).unwrap();
        let opened = folder.start_in(dir).await;
        let desk = opened.by(&json!("founder"));
        let report = "/v1/admin/report?from=2026-01-01&to=2026-12-31";
        let is_counted =
            async || (desk.get(report).await.ok(200)["is_complete"] == true).then_some(());
        until("the past is counted", is_counted).await;
        assert_eq!(desk.get(COLD).await.ok(200)["bytes"], 0);
        let audit = desk.get("/v1/admin/audit?limit=200").await.ok(200);

        let dir = opened.stop().await;
        std::fs::create_dir(dir.path().join("history")).unwrap();
        std::fs::write(&config, text + "[cold]\nto = \"history\"\n").unwrap();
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
