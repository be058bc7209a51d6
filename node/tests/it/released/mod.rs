//! Tests that this version can open the data of released ones and continue with it.
//!
//! Each folder of `released/` was written by the version in its name. `raft` compares the state
//! at many entries of its log (`raft/src/recovery/checkpoint/released.rs`). Here a whole node starts with
//! the data. `docs/develop/compatibility.md` explains what to do if this test fails.

mod backup;
mod books;
mod boundaries;
mod cold;
mod corrections;
mod decisions;
mod encryption;
mod fallbacks;
mod folder;
mod level_five;
mod level_four;
mod level_six;
mod level_three;
mod level_two;
mod local_payments;
mod login_security;
mod logins;
mod open_applications;
mod people;
mod rare_cases;
mod reach;
mod restrictions;
mod scene;
mod shops;
mod story;
mod unscripted;
mod uploaded_map;
mod write;

use crate::http::send;
use folder::{Folder, ReleasedNode};
use reqwest::Method;
use serde_json::Value;

const HELP: &str =
    "a program written for a released version would break: see docs/develop/compatibility.md";

/// Values that were wrong in the answers of a released version and are corrected now: its level,
/// the route, the field, and the reason why it has another value.
const CORRECTED: [(u32, &str, &str, &str); 12] = [
    (1, "/v1/restaurants?", "delivery_fee", "it was the restaurant's own, not the one of a quote"),
    (1, "/v1/search?", "delivery_fee", "the same"),
    (1, "/v1/search?", "dishes", "the dish with exactly this name was not the first one"),
    (1, "/v1/restaurants?", "next_cursor", "it counted rows, which move; a number is still taken"),
    (2, "/v1/admin/overview", "couriers_unapproved", "an erased courier waited for ever"),
    (2, "/v1/admin/overview", "couriers_free", "couriers who get no offers counted as free"),
    (3, "/v1/admin/overview", "couriers_free", "the same"),
    (4, "/v1/admin/overview", "couriers_free", "the same"),
    (3, "/v1/admin/overview", "couriers_free_unreachable", "the same"),
    (4, "/v1/admin/overview", "couriers_free_unreachable", "the same"),
    (2, "/v1/admin/quality", "orders", "it was counted by a clock months after that of the log"),
    (2, "/v1/admin/quality", "parts", "the same"),
];

#[tokio::test(flavor = "multi_thread")]
async fn data_of_every_released_version_opens_and_accepts_orders() {
    let folders = Folder::all();
    assert!(!folders.is_empty(), "released/ holds no folder");
    for folder in folders {
        let opened = folder.open().await;
        same_answers(&folder, &opened).await;
        // The second start uses data that this version has written.
        let opened = opened.restart().await;
        same_answers(&folder, &opened).await;
        takes_an_order(&folder, &opened).await;
        opened.stop().await;
    }
}

/// A released program stops at a command that it does not know. So a city at its level must never
/// accept one.
#[test]
fn new_command_does_not_belong_to_a_released_level() {
    let newest = Folder::all().pop().unwrap();
    let released = newest.expected["commands"].as_array().unwrap();
    let story = story::CommandHistory::in_memory();
    for name in write::command_names() {
        if released.iter().any(|it| *it == name) {
            continue;
        }
        let uses = story.entries.iter().filter(|(_, _, command)| command.name() == name);
        let Some(level) = uses.map(|(_, _, command)| command.since()).min() else {
            panic!("use the new command `{name}` in the story of the open level, in this folder");
        };
        assert!(
            level.0 > newest.level,
            "`{name}` is new, but level {level} is released: give its row the open level"
        );
    }
}

async fn same_answers(folder: &Folder, opened: &ReleasedNode) {
    let mut wrong = Vec::new();
    for asked in folder.expected["answers"].as_array().unwrap() {
        let path = asked["path"].as_str().unwrap();
        let answer = opened.by(&asked["by"]).get(path).await;
        let found = serde_json::from_slice(&answer.body).unwrap_or(Value::Null);
        let corrected = CORRECTED
            .iter()
            .filter(|(level, of, ..)| *level == folder.level && path.starts_with(of));
        let corrected: Vec<_> = corrected.map(|(_, _, member, _)| *member).collect();
        let lost = lost(&asked["answer"], &found, "", &corrected);
        wrong.extend(lost.map(|lost| format!("GET {path}, status {}: {lost}", answer.status)));
    }
    assert!(wrong.is_empty(), "{}:\n{}\n{HELP}", folder.name, wrong.join("\n"));
}

/// First field of the old answer that is missing in the new one or has another value there. `None`
/// if there is none. New fields, and those in `corrected`, are ignored.
fn lost(old: &Value, new: &Value, at: &str, corrected: &[&str]) -> Option<String> {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => old.iter().find_map(|(name, old)| {
            let new = new.get(name).unwrap_or(&Value::Null);
            lost(old, new, &format!("{at}/{name}"), corrected)
        }),
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            let pairs = old.iter().zip(new).enumerate();
            pairs
                .map(|(place, (old, new))| lost(old, new, &format!("{at}/{place}"), corrected))
                .find_map(|it| it)
        }
        _ if old == new => None,
        _ if !new.is_null() && at.split('/').any(|member| corrected.contains(&member)) => None,
        _ => Some(format!("{at} is {new} instead of {old}")),
    }
}

/// Places an order that the released version accepted. This version must accept it too.
async fn takes_an_order(folder: &Folder, opened: &ReleasedNode) {
    let order = &folder.expected["order"];
    let api = opened.by(&order["by"]);
    let path = order["path"].as_str().unwrap();
    let request = api.request(Method::POST, path).header("Idempotency-Key", "after the restart");
    let placed = send(request.json(&order["body"])).await.ok(201);
    let path = format!("/v1/order/{}", placed["order_id"].as_str().unwrap());
    assert_eq!(api.get(&path).await.ok(200)["order_id"], placed["order_id"], "{}", folder.name);
}
