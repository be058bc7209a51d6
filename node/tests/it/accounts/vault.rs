//! Tests the erasure of personal data on three nodes: after a person is erased, nobody can decrypt
//! their data anywhere.

use crate::city::{CitySetup, TestCity, until};
use crate::orders::after_order::charged;
use crate::people::{DOOR, PASSWORD, TestPerson, point};
use api::codes::Code;
use cluster_config::KeySource;
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};

/// Size of one entry in a node's file of encryption keys, in bytes.
const SLOT: usize = 128;
/// Byte range of the encrypted key within one entry of a node's file of encryption keys.
const WRAPPED: std::ops::Range<usize> = 32..92;

/// Unique words that the test saves as personal data, and then searches for in all files.
const CANARIES: [&str; 4] =
    ["Quetzalina", "quetzalina@canary.example", "Casa Canaria", "bell Kano"];
/// Unique words in data that a person has saved: a new name, an address with its label, lines and
/// note, and a card's token and brand.
const KEPT: [&str; 6] =
    ["Cotingalina", "Nido Hoatzin", "Calle Tucaneta", "knock Jabiru", "tok_motmot", "Trogoncard"];

/// Returns all files in a folder that contain these bytes. In the folder of a test city, it also
/// decrypts rows with the city's key.
pub(crate) fn holding(dir: &Path, bytes: &[u8]) -> Vec<PathBuf> {
    assert!(dir.is_dir(), "{}", dir.display());
    let secret = node_process::secrets::city_key(&KeySource::File(dir.join("key")));
    let key = dir.join("key").exists().then(|| storage::Key::of_city(&secret.unwrap()));
    let has = |content: &Vec<u8>| content.windows(bytes.len()).any(|some| some == bytes);
    let (mut found, mut todo) = (Vec::new(), vec![dir.to_owned()]);
    while let Some(dir) = todo.pop() {
        let entries = fs::read_dir(&dir);
        // A running node may have deleted the folder meanwhile.
        if entries.is_err() && !dir.exists() {
            continue;
        }
        for entry in entries.unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                todo.push(path);
            } else if let Ok(file) = fs::read(&path)
                && (has(&file)
                    || key.as_ref().is_some_and(|it| it.values_in(&file).iter().any(has)))
            {
                found.push(path);
            }
        }
    }
    found.sort();
    found
}

fn vault(city: &TestCity, node: usize) -> PathBuf {
    city.dir().join(format!("node-{node}/vault/keys"))
}

/// Copies all data of a node except its file of encryption keys, as a backup does.
fn back_up(city: &TestCity, node: usize) {
    fn copy(from: &Path, to: &Path) {
        fs::create_dir_all(to).unwrap();
        for entry in fs::read_dir(from).unwrap() {
            let (path, to) = (entry.as_ref().unwrap().path(), to.join(entry.unwrap().file_name()));
            if path.is_dir() && !path.ends_with("vault") {
                copy(&path, &to);
            } else if path.is_file() {
                fs::copy(&path, &to).unwrap();
            }
        }
    }
    let from = city.dir().join(format!("node-{node}"));
    copy(&from, &city.dir().join(format!("backup-{node}")));
}

/// Returns the key that was added last to a node's file of encryption keys, in its encrypted form.
fn newest_key(city: &TestCity, node: usize) -> Vec<u8> {
    let file = fs::read(vault(city, node)).unwrap();
    file.as_chunks::<SLOT>().0.last().unwrap()[WRAPPED].to_vec()
}

async fn snapshots(city: &TestCity, founder: &TestPerson) {
    for node in city.running() {
        // A new node may not know the operator's session yet.
        until("a snapshot is made", async || {
            let made = city.by(node, founder).post("/v1/admin/cluster/snapshot", json!({})).await;
            (made.status == 200).then_some(())
        })
        .await;
    }
}

/// Repeats an erasure as an operator until its receipt lists all nodes. A receipt leaves out nodes
/// that answer much later than the majority.
async fn erased_everywhere(city: &TestCity, founder: &TestPerson, account_id: &str) -> Value {
    let path = format!("/v1/admin/people/{account_id}/erase");
    until("all nodes confirm that the key is destroyed", async || {
        let proof = city.by(2, founder).post(&path, json!({"reason": "a letter"})).await.ok(200);
        (proof["destroyed_at"] == json!([1, 2, 3])).then_some(proof)
    })
    .await
}

/// A customer with data in many places, who will be erased.
pub(crate) struct CustomerToErase {
    pub(crate) id: String,
    pub(crate) token: String,
    pub(crate) order: String,
    /// Index of the log entry that last changed the customer's name.
    named: u64,
    /// Encryption key of the customer, in the encrypted form in which nodes store it.
    pub(crate) key: Vec<u8>,
}

pub(crate) async fn somebody_with_words(city: &TestCity, founder: &TestPerson) -> CustomerToErase {
    let kitchen = city.kitchen(founder, "Ramen Bar").await;
    let [name, email, lines, door_note] = CANARIES;
    let signup = json!({"name": name, "email": email, "password": PASSWORD});
    let signed_up = city.at(2).post("/signup", signup).await.ok(201);
    let text = |it: &Value, name: &str| it[name].as_str().unwrap().to_owned();
    let (id, token) = (text(&signed_up, "account_id"), text(&signed_up, "access_token"));
    let key = newest_key(city, 2);
    let basket = json!({
        "restaurant_id": kitchen.id,
        "basket": [{"dish_id": kitchen.ramen, "quantity": 1, "note": door_note}],
        "address": {"point": point(DOOR), "lines": lines, "door_note": door_note},
        "note": door_note,
        "payment": {"method": "card", "token": "tok_visa"},
    });
    let placed = city.at(3).with(&token).post("/order", basket).await.ok(201);
    let [new_name, label, lines, door_note, card, brand] = KEPT;
    let own = city.at(1).with(&token);
    let named = own.patch("/v1/me", json!({"name": new_name})).await;
    named.ok(200);
    let address = json!({"label": label, "point": point(DOOR), "lines": lines,
        "door_note": door_note});
    own.post("/v1/me/addresses", address).await.ok(201);
    let card = json!({"method": "card", "token": card, "brand": brand});
    own.post("/v1/me/payment-methods", card).await.ok(201);
    let order = format!("/v1/order/{}", text(&placed, "order_id"));
    CustomerToErase { id, token, order, named: named.index(), key }
}

/// Checks that the person can read their data at every node, that no file contains it unencrypted,
/// and that only the files for encryption keys contain the person's key.
async fn is_readable(city: &TestCity, it: &CustomerToErase) {
    let [_, email, lines, door_note] = CANARIES;
    let [name, _, kept_lines, kept_note, _, brand] = KEPT;
    for node in 1..=3 {
        let own = city.at(node).with(&it.token);
        let me = own.get(&format!("/v1/me?after={}", it.named)).await.ok(200);
        assert_eq!(me["name"], name, "node {node}");
        assert_eq!(own.get(&it.order).await.ok(200)["address"]["lines"], lines, "node {node}");
    }
    let archive = city.at(1).with(&it.token).post("/v1/me/export", json!({})).await.ok(200);
    assert_eq!(archive["account"]["contact"], email);
    assert_eq!(archive["orders"][0]["address"]["door_note"], door_note);
    assert_eq!(archive["account"]["name"], name);
    assert_eq!(archive["addresses"][0]["lines"], kept_lines);
    assert_eq!(archive["addresses"][0]["door_note"], kept_note);
    assert_eq!(archive["payment_methods"][0]["brand"], brand);
    let vaults: Vec<_> = (1..=3).map(|node| vault(city, node)).collect();
    assert_eq!(holding(city.dir(), &it.key), vaults);
}

pub(crate) fn is_in_clear_nowhere(dir: &Path) {
    for words in CANARIES.into_iter().chain(KEPT) {
        assert_eq!(holding(dir, words.as_bytes()), [] as [PathBuf; 0], "{words}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn data_of_an_erased_person_cannot_be_decrypted() {
    let mut city = TestCity::start_three().await;
    let founder = city.founder().await;
    let it = somebody_with_words(&city, &founder).await;
    // From here on, the state, its snapshots and a backup contain the encrypted data.
    snapshots(&city, &founder).await;
    city.stop_node(3).await;
    back_up(&city, 3);
    city.start_node(3).await;
    is_readable(&city, &it).await;
    is_in_clear_nowhere(city.dir());

    let (own, leave) = (city.at(1).with(&it.token), json!({"password": PASSWORD}));
    assert_eq!(own.delete("/v1/me", leave.clone()).await.code(), Code::OrdersOpen);
    let cancel = json!({"reason": "customer_changed_mind"});
    own.post(&format!("{}/cancel", it.order), cancel).await.ok(200);
    let wrong = own.delete("/v1/me", json!({"password": "not my password"})).await;
    assert_eq!(wrong.code(), Code::CredentialsWrong);

    // One node is stopped. A majority is sufficient, and the answer lists it.
    city.stop_node(3).await;
    let proof = city.at(1).with(&it.token).delete("/v1/me", leave.clone()).await.ok(200);
    assert_eq!(proof["destroyed_at"], json!([1, 2]));
    assert_eq!(proof["audit"]["command"], "erase_person");
    assert_eq!(proof["audit"]["subject"], it.id);
    assert_eq!(holding(city.dir(), &it.key), [vault(&city, 3)]);
    let again = city.at(2).with(&it.token).delete("/v1/me", leave).await;
    assert_eq!(again.code(), Code::TokenExpired);

    // The node destroys the key as soon as it has applied the entry.
    city.start_node(3).await;
    until("node 3 has destroyed the key", async || {
        holding(city.dir(), &it.key).is_empty().then_some(())
    })
    .await;
    let founder = city.founder().await;
    let proof_again = erased_everywhere(&city, &founder, &it.id).await;
    assert_eq!(proof_again["audit"], proof["audit"]);
    snapshots(&city, &founder).await;
    for node in 1..=3 {
        let order = city.by(node, &founder).get(&it.order).await.ok(200);
        assert_eq!((&order["address"], &order["note"]), (&Value::Null, &Value::Null));
        assert_eq!(order["state"], "cancelled", "what the books need stays");
        city.stop_node(node).await;
        city.start_node(node).await;
    }
    assert_eq!(holding(city.dir(), &it.key), [] as [PathBuf; 0]);
    is_in_clear_nowhere(city.dir());
    city.end().await;
}

/// Texts of ratings and appeals against bans can be read by others, but are encrypted with their
/// author's key too.
#[tokio::test(flavor = "multi_thread")]
async fn ratings_and_appeals_are_erased_with_their_author() {
    const REVIEW: &str = "my aunt Jacana liked it";
    const APPEAL: &str = "it was my cousin Caracara";
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Ramen Bar").await;
    let ana = city.somebody().await;
    let order = charged(&city, &kitchen, &ana).await;
    let rate = json!({"restaurant": {"stars": 4}, "text": REVIEW});
    let path = format!("/v1/rate/order/{order}");
    city.by(1, &ana).post(&path, rate.clone()).await.ok(201);
    let before = city.by(1, &ana).post(&path, rate.clone()).await;
    assert_eq!(city.by(2, &ana).post(&path, rate).await.index(), before.index(), "a repeat");
    let reviews = format!("/v1/restaurants/{}/reviews?read=linearizable", kitchen.id);
    for node in 1..=3 {
        let shown = until("the key is there", async || {
            let shown = city.at(node).get(&reviews).await.ok(200);
            shown["data"][0]["text"].as_str().map(str::to_owned)
        });
        assert_eq!(shown.await, REVIEW, "node {node}");
    }
    let archive = city.by(2, &ana).post("/v1/me/export", json!({})).await.ok(200);
    assert_eq!(archive["ratings"][0]["text"], REVIEW);

    let bans = "/v1/admin/bans";
    let ban = json!({"account_id": ana.account_id, "reason": "a test"});
    city.by(1, &founder).post(bans, ban.clone()).await.ok(200);
    let note = json!({"subject": ana.account_id, "note": APPEAL});
    let noted = city.by(2, &founder).patch(bans, note.clone()).await;
    let again = city.by(3, &founder).patch(bans, note).await;
    assert_eq!((noted.status, again.index()), (200, noted.index()), "a repeat");
    let held = city.by(3, &founder).get(bans).await.ok(200);
    assert_eq!(held["data"][0]["appeal"], APPEAL);
    city.by(1, &founder).delete(bans, ban).await.ok(200);
    snapshots(&city, &founder).await;
    for words in [REVIEW, APPEAL] {
        assert_eq!(holding(city.dir(), words.as_bytes()), [] as [PathBuf; 0], "{words}");
    }

    let back = city.log_in_again(&ana).await;
    let leave = json!({"password": PASSWORD});
    city.at(1).with(&back).delete("/v1/me", leave).await.ok(200);
    let shown = city.at(2).get(&reviews).await.ok(200);
    assert_eq!((&shown["data"][0]["stars"], &shown["data"][0]["text"]), (&json!(4), &Value::Null));
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn person_who_returns_after_erasure_gets_a_new_account() {
    let city = TestCity::start_three().await;
    let signup = json!({"name": "Ana", "phone": "+34611000111", "password": PASSWORD});
    let first = city.at(1).post("/signup", signup.clone()).await.ok(201);
    let own = city.at(3).with(first["access_token"].as_str().unwrap());
    let proof = own.delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    assert!(proof["destroyed_at"].as_array().unwrap().len() >= 2, "a majority: {proof}");
    erased_everywhere(&city, &city.founder().await, first["account_id"].as_str().unwrap()).await;
    let login = json!({"login": "+34611000111", "password": PASSWORD});
    assert_eq!(city.at(2).post("/login", login.clone()).await.code(), Code::CredentialsWrong);
    let after = proof["index"].as_u64().unwrap();
    let second = format!("/signup?after={after}");
    let second = city.at(3).post(&second, signup).await.ok(201);
    assert_ne!(second["account_id"], first["account_id"]);
    let token = second["access_token"].as_str().unwrap();
    assert_eq!(city.at(1).with(token).get("/v1/me").await.ok(200)["name"], "Ana");
    city.at(1).post("/login", login).await.ok(200);

    // Other people cannot erase or export the data.
    let stranger = city.somebody().await;
    for what in ["erase", "export"] {
        let route = format!("/v1/admin/people/{}/{what}", second["account_id"].as_str().unwrap());
        let refused = city.by(1, &stranger).post(&route, json!({"reason": "curious"})).await;
        assert_eq!(refused.code(), Code::Forbidden);
    }
    city.end().await;
}

/// A node that has lost its file of encryption keys gets them from the others. Then a new key is
/// configured in `secrets.vault_keys`, and after a restart the file is encrypted with it.
#[tokio::test(flavor = "multi_thread")]
async fn lost_encryption_keys_are_restored_from_other_nodes() {
    let setup = CitySetup {
        files: vec![("new", "C".repeat(42) + "E=")],
        secrets: "vault_keys = [\"city\", \"new\"]".to_owned(),
        ..CitySetup::default()
    };
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    let ana = city.somebody().await;
    assert_eq!(city.by(1, &ana).get("/v1/me").await.ok(200)["name"], "Ana");
    let key = newest_key(&city, 1);
    city.stop_node(2).await;
    fs::remove_file(vault(&city, 2)).unwrap();
    city.start_node(2).await;
    // The node may refuse while the key is on its way, but never answers without the name.
    let me = until("node 2 answers", async || {
        Some(city.by(2, &ana).get("/v1/me").await).filter(|it| it.status != 503)
    })
    .await;
    assert_eq!(me.ok(200)["name"], "Ana");

    for node in 1..=3 {
        city.stop_node(node).await;
        city.set_secrets(node, |secrets| secrets.vault_keys.reverse());
        city.start_node(node).await;
        assert_eq!(city.by(node, &ana).get("/v1/me").await.ok(200)["name"], "Ana");
    }
    assert_eq!(holding(city.dir(), &key), [] as [PathBuf; 0], "the old wrapping is overwritten");
    for node in 1..=3 {
        city.stop_node(node).await;
        city.set_secrets(node, |secrets| drop(secrets.vault_keys.pop()));
        city.start_node(node).await;
        assert_eq!(city.by(node, &ana).get("/v1/me").await.ok(200)["name"], "Ana");
    }
    city.end().await;
}
