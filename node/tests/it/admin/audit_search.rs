//! Tests the search of the audit chain: its order, its period and its pages.

use crate::city::{CitySetup, TestCity};
use api::codes::Code;
use serde_json::{Value, json};

#[tokio::test(flavor = "multi_thread")]
async fn audit_search_gives_each_entry_of_a_period_once_in_either_order() {
    let city = TestCity::one_node_in("EUR", &CitySetup::default()).await;
    let founder = city.founder().await;
    let desk = city.by(1, &founder);
    // Each search for people is an entry. They fill more than one read of the storage.
    let entries = storage::PAGE + 10;
    for _ in 0..entries {
        desk.get("/v1/admin/accounts?q=nobody@example.org").await.ok(200);
    }
    let find = async |query: &str| {
        let (mut found, mut cursor) = (Vec::<Value>::new(), String::new());
        loop {
            let path = format!("/v1/admin/audit/find?command=find_people&{query}{cursor}");
            let page = desk.get(&path).await.ok(200);
            found.extend(page["data"].as_array().unwrap().iter().cloned());
            let Some(next) = page["next_cursor"].as_str() else { return found };
            cursor = format!("&cursor={next}");
        }
    };
    let all = find("limit=200").await;
    assert_eq!(all.len(), entries);
    assert!(all.is_sorted_by_key(|entry| entry["index"].as_u64()));
    assert!(find("limit=200&newest_first=true").await.iter().eq(all.iter().rev()));

    let at = |entry: &Value| entry["at"].as_str().unwrap().to_owned();
    let (past, future) = ("2001-01-01T00:00:00.000Z", "2201-01-01T00:00:00.000Z");
    let (early, late) = (at(&all[20]), at(&all[190]));
    let (early, late) = (early.as_str(), late.as_str());
    for (from, to) in [(early, late), (past, early), (late, future), (past, past), (late, late)] {
        let expected = || all.iter().filter(|entry| (from..to).contains(&at(entry).as_str()));
        let query = format!("limit=60&from={from}&to={to}");
        assert!(find(&query).await.iter().eq(expected()), "{query}");
        let query = format!("{query}&newest_first=true");
        assert!(find(&query).await.iter().eq(expected().rev()), "{query}");
    }
    let reversed = desk.get(&format!("/v1/admin/audit/find?from={future}&to={past}")).await;
    assert_eq!(reversed.code(), Code::ParamInvalid);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn list_of_roles_names_the_people_who_act_in_the_audit_chain() {
    let city = TestCity::one_node_in("EUR", &CitySetup::default()).await;
    let founder = city.founder().await;
    let desk = city.by(1, &founder);
    desk.patch("/v1/me", json!({"name": "Marta Silva"})).await.ok(200);
    assert_eq!(desk.get("/v1/admin/roles").await.ok(200)["data"][0]["name"], "Marta Silva");
    city.end().await;
}
