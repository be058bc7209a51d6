//! Tests what is left of an erased person for somebody who has the disks and all keys of the city.

use super::{Shop, all_rows, folders, move_all, text};
use crate::city::{TestCity, until};
use crate::clock::TestClock;
use crate::marks::Marks;
use crate::people::{DOOR, PASSWORD, TestPerson};
use domain::position::Position;
use serde_json::json;
use std::collections::BTreeSet;
use std::time::Duration;

/// Texts that are stored without the person's key, and must go with the records.
const TEXTS: [(&str, &str); 3] = [
    ("card", "tok_marked_card"),
    ("answer", "marked: the sauce has peanuts"),
    ("reply", "marked: sorry about your rash"),
];
/// Texts that are encrypted with the person's key.
const SEALED: &str = "marked reason or note";
/// Time after which two cleanups have run.
const HALF_OF_STATED_TIME: Duration = Duration::from_secs(11 * 24 * 3_600);

impl Shop {
    /// Delivers an order with a claim, its answer and decision, a refund, and a rating with a reply.
    async fn order_with_texts(&self, key: &str) -> String {
        let [token, answer, reply] = TEXTS.map(|(_, text)| text);
        let own = self.by(&self.ana);
        let staff = self.by(&self.kitchen.staff);
        let kitchen = format!("/v1/restaurant/{}", self.kitchen.id);
        let mut body = self.order_body();
        body["payment"]["token"] = json!(token);
        body["basket"][0]["note"] = json!(SEALED);
        let id = self.deliver(&self.ana, key, &body).await;

        let lines = json!([{"line": 0, "quantity": 1}]);
        let claim = json!({"kind": "allergy", "lines": lines, "text": SEALED});
        let claim = own.post_keyed(&format!("/v1/order/{id}/claims"), key, &claim).await.ok(201);
        let claim_id = text(&claim["claim_id"]);
        let contested = json!({"accept": false, "text": answer});
        staff.post(&format!("{kitchen}/claims/{claim_id}/answer"), contested).await.ok(200);
        let decision = json!({"amount": 100, "fault": "platform", "reason": SEALED});
        let settle = format!("/v1/admin/claims/{claim_id}/settle");
        self.desk().post_keyed(&settle, key, &decision).await.ok(200);

        let rating = json!({"restaurant": {"stars": 2}, "text": SEALED});
        let rating = own.post(&format!("/v1/rate/order/{id}"), rating).await.ok(201);
        let path = format!("{kitchen}/reviews/{}/reply", text(&rating["rating_id"]));
        staff.post(&path, json!({"text": reply})).await.ok(200);
        self.settled().await;
        id
    }

    async fn erase(&self, person: &TestPerson) {
        self.by(person).delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    }

    /// Returns the names of the marks in the files of all nodes, which are stopped meanwhile.
    async fn marks_with_key(&mut self) -> BTreeSet<String> {
        let mut marks = Marks::default();
        TEXTS.iter().for_each(|(name, text)| marks.add(name, text.as_bytes()));
        marks.add("sealed", SEALED.as_bytes());
        marks.add_field("door", "lat_e7", &Position::from_degrees(DOOR.0, DOOR.1).unwrap().lat_e7);
        marks.add_field("allergy", "kind", &"allergy");
        self.city.stop_all().await;
        let found = marks.found_in(self.city.dir(), Some(&storage::Settings::for_tests().key));
        self.city.start_all().await;
        found.into_keys().collect()
    }

    async fn clean_up_after(&self, time: Duration) {
        TestClock::default().forward(time);
        for node in self.city.running() {
            let log = self.city.log(node);
            until("the cleanup succeeds", async || log.clean_up().await.ok()).await;
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn erased_person_leaves_log_state_and_snapshots_within_the_stated_time() {
    let (_places, setup) = folders();
    let mut shop = Shop::open(setup, 3).await;
    shop.clean_up_after(Duration::ZERO).await;
    let moved = shop.order_with_texts("moved").await;
    move_all(&shop.desk()).await;
    let recent = shop.order_with_texts("recent").await;
    let export = format!("/v1/admin/people/{}/export", shop.ana.account_id);
    shop.desk().post(&export, json!({"reason": SEALED})).await.ok(200);
    shop.desk().post("/v1/admin/cluster/snapshot", json!({})).await.ok(200);
    let audit = "/v1/admin/audit?limit=200";
    assert!(shop.desk().get(audit).await.text().contains(SEALED));

    shop.erase(&shop.ana).await;
    let all = BTreeSet::from(["allergy", "answer", "card", "door", "reply"].map(str::to_owned));
    assert_eq!(shop.marks_with_key().await, all, "the log still has the commands");
    for _ in 0..2 {
        shop.clean_up_after(HALF_OF_STATED_TIME).await;
    }
    assert_eq!(shop.marks_with_key().await, BTreeSet::new());

    shop.founder = shop.city.founder().await;
    let desk = shop.desk();
    assert!(!desk.get(audit).await.text().contains(SEALED));
    let claims = all_rows(&desk, "/v1/admin/claims?state=open,contested,settled,refused").await;
    assert_eq!(claims, [] as [serde_json::Value; 0]);
    for id in [moved, recent] {
        let order = desk.get(&format!("/v1/order/{id}")).await.ok(200);
        assert_eq!(order["state"], "completed");
        shop.refund(&id, &id).await.ok(201);
    }
    let reviews = desk.get(&format!("/v1/restaurants/{}/reviews", shop.kitchen.id)).await.ok(200);
    assert_eq!(reviews["rating_count"], 2, "the stars stay");
    shop.hashes_agree().await;
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn cleanup_keeps_the_log_for_a_lagging_backup_until_it_is_three_days_late() {
    const DAY: Duration = Duration::from_secs(24 * 3_600);
    let city = TestCity::start().await;
    city.founder().await;
    let log = city.log(1);
    let has_first_entry = async || log.logged(1, 1).await.unwrap().unwrap().first == 1;
    log.clean_up().await.unwrap();
    log.keep_log_from(1);
    TestClock::default().forward(11 * DAY);
    let refusal = until("the cleanup is due", async || log.clean_up().await.err()).await;
    assert!(refusal.to_string().contains("the backup has not fetched"), "{refusal}");
    assert!(has_first_entry().await);
    assert_eq!(log.cleanup_warning(), None);

    TestClock::default().forward(3 * DAY);
    until("the cleanup succeeds", async || log.clean_up().await.ok()).await;
    assert!(!has_first_entry().await);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn erasure_of_the_last_release_loses_its_claims_after_the_upgrade() {
    let (_places, mut setup) = folders();
    setup.tables += "[upgrade]\nnewest_level = 5\nsoak_s = 0\n";
    let mut shop = Shop::open(setup, 1).await;
    shop.order_with_texts("old").await;
    shop.erase(&shop.ana).await;
    let settled = "/v1/admin/claims?state=settled";
    assert_eq!(all_rows(&shop.desk(), settled).await.len(), 1);
    shop.city.stop_all().await;
    shop.city.set_newest_level(1, None);
    shop.city.start_all().await;
    until("the claim is gone", async || {
        all_rows(&shop.desk(), settled).await.is_empty().then_some(())
    })
    .await;
    shop.city.end().await;
}
