//! Lets gettext judge the files for translators, and reads an order's papers in a pack's language.

use super::Business;
use super::counterparts::output;
use crate::city::{CitySetup, TestCity, until};
use crate::people::{PASSWORD, person};
use crate::site::languages::{pseudo, translated, upload};
use serde_json::json;
use std::collections::BTreeSet;

#[tokio::test(flavor = "multi_thread")]
async fn gettext_accepts_the_template_and_the_files_of_languages() {
    let Some(msgfmt) = test_needs::program("msgfmt") else { return };
    let city = TestCity::start().await;
    let operator = city.by(1, &city.founder().await);
    for tag in ["pl", "ar", "ja"] {
        upload(&operator, tag, translated(&operator, tag, pseudo).await).await.ok(200);
    }
    for name in ["template", "it", "nl", "de", "pl", "ar", "ja"] {
        let file = operator.get(&format!("/v1/admin/languages/{name}")).await;
        assert!(file.text().matches("msgctxt").count() > 4_000, "{name}");
        output(&msgfmt, &["--check", "-o", "/dev/null"], &file.body, &[]);
    }
    city.end().await;
}

/// Lists the words with a small Latin letter, apart from links and ids.
fn latin_words(text: &str) -> BTreeSet<&str> {
    let parts = text.split_whitespace().filter(|it| !it.contains(['/', '_', '@']));
    let words = parts.flat_map(|part| part.split(|it: char| !it.is_alphabetic()));
    words.filter(|word| word.contains(|it: char| it.is_ascii_lowercase())).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn order_in_a_pseudo_language_has_no_built_in_word_and_its_receipt_never_changes() {
    let Some(pdftotext) = test_needs::program("pdftotext") else { return };
    let mut city = TestCity::prepare(&CitySetup::default()).only_first();
    city.configure(|config| config.city.language = "qps".to_owned());
    city.start_node(1).await;
    let founder = city.founder().await;
    let ana = json!({"name": "Ana", "email": "ana@example.org", "password": PASSWORD});
    let ana = person(&city.at(1).post("/signup", ana).await.ok(201), "ana@example.org");
    let business = Business::open(&city, &founder, ana).await;
    let (desk, at) = (&business.desk, business.restaurant(&city, &founder, "Casa").await);
    let sell = async || business.sell(&at, &[(super::DISHES[0].0, 1)], json!({})).await;
    let pdf = async |id: &str| desk.get(&format!("/v1/order/{id}/receipt.pdf")).await.body;
    let words = |pdf: &[u8]| output(&pdftotext, &["-raw"], pdf, &["-"]);
    upload(desk, "qps", translated(desk, "qps", pseudo).await).await.ok(200);
    let old = business.get("/v1/admin/notices/unsent").await["messages"].take();

    business.by(&business.customer).patch("/v1/me", json!({"locale": "qps"})).await.ok(200);
    desk.patch("/v1/me", json!({"locale": "qps"})).await.ok(200);
    let code = json!({"login": "+34600000009", "purpose": "sign_up"});
    business.node.post("/v1/otp", code).await.ok(202);
    let first = sell().await;
    let receipt = pdf(&first).await;
    let mut all = until("a code, a confirmation and the link to the receipt", async || {
        let sent = business.get("/v1/admin/notices/unsent").await;
        let sent =
            super::rows(&sent["messages"]).iter().filter(|it| !super::rows(&old).contains(it));
        let texts = sent.map(|it| {
            format!(
                "{} {} {} ",
                it["channel"].to_string().to_uppercase(),
                super::text(&it["title"]),
                super::text(&it["text"])
            )
        });
        Some(texts.collect::<String>())
            .filter(|all| ["SMS", "1 × ", "/rate"].iter().all(|it| all.contains(it)))
    })
    .await;
    all += &words(&receipt);
    let route = business.get("/v1/nav/route/car/-5.919,43.55;-5.915,43.55?steps=true").await;
    for step in super::rows(&route["routes"][0]["legs"][0]["steps"]) {
        all += super::text(&step["maneuver"]["instruction"]);
    }
    // These are the names that the test has given to people, places and dishes.
    expect_test::expect!["Calle Casa Marisol Puerto del meal"]
        .assert_eq(&Vec::from_iter(latin_words(&all)).join(" "));

    let thai = |entry: &mut node_outbound::languages::po::Entry| match &*entry.name {
        "paper.TOTAL" => entry.forms[0] = "รวม".into(),
        "paper.DATE" => entry.forms[0] = "Giorno".into(),
        _ => {}
    };
    upload(desk, "qps", translated(desk, "qps", thai).await).await.ok(200);
    let second = words(&pdf(&sell().await).await);
    assert!(
        second.contains("Giorno") && second.contains("Total"),
        "the font has no Thai: {second}"
    );
    assert_eq!(pdf(&first).await, receipt);
    city.end().await;
}
