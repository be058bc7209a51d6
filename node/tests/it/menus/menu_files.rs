//! Tests the upload of menus as files: dry runs, imports, repeated imports, and rejected files.

use crate::city::TestCity;
use crate::http::{Api, HttpResponse, send};
use crate::people::TestKitchen;
use api::codes::Code;
use reqwest::Method;
use serde_json::{Value, json};

async fn upload(
    api: &Api,
    kitchen: &TestKitchen,
    query: &str,
    file: impl Into<Vec<u8>>,
) -> HttpResponse {
    let path = format!("/v1/restaurant/{}/menu/file?language=en{query}", kitchen.id);
    send(api.request(Method::POST, &path).body(file.into())).await
}

fn dish<'a>(menu: &'a Value, name: &str) -> &'a Value {
    let dishes = menu["dishes"].as_array().unwrap().iter();
    dishes.clone().find(|dish| dish["title"]["en"] == name).unwrap_or(&Value::Null)
}

fn counts(answer: &Value) -> [u64; 4] {
    ["added", "changed", "unchanged", "kept"].map(|name| answer[name].as_u64().unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn uploaded_menu_file_changes_the_dishes_that_it_lists_and_keeps_all_others() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let staff = city.by(2, &kitchen.staff);
    let own = format!("/v1/restaurant/{}/menu", kitchen.id);
    // A file as Excel writes it in Spain.
    let file = b"Carta;;\r\nCategor\xeda;Plato;Precio\r\nMains;Tonkotsu ramen;13,50 \x80\r\n\
        ;Jam\xf3n;12,50\r\nPostres;Flan;4\r\n";

    let tried = upload(&staff, &kitchen, "&dry_run=true", *file).await.ok(200);
    assert_eq!((counts(&tried), &tried["saved"]), ([2, 1, 0, 1], &json!(false)));
    assert_eq!(tried["dishes"][0]["cell"], "B3");
    assert_eq!(staff.get(&own).await.ok(200)["version"], 1, "only tried");

    let taken = upload(&staff, &kitchen, "", *file).await;
    let answer = taken.ok(200);
    assert_eq!((&answer["saved"], &answer["version"]), (&json!(true), &json!(2)));
    assert_eq!(taken.header("etag"), Some("\"2\""));
    let menu = staff.get(&own).await.ok(200);
    let ramen = dish(&menu, "Tonkotsu ramen");
    assert_eq!(
        (&ramen["price"]["amount"], &ramen["dish_id"]),
        (&json!(1350), &json!(kitchen.ramen))
    );
    assert_eq!(ramen["option_group_ids"].as_array().unwrap().len(), 1, "its question stays");
    assert_eq!(dish(&menu, "Jamón")["price"]["amount"], 1250);
    assert_eq!(dish(&menu, "Pork gyoza")["price"]["amount"], 590);
    let titles: Vec<&Value> =
        menu["categories"].as_array().unwrap().iter().map(|it| &it["title"]["en"]).collect();
    assert_eq!(titles, ["Mains", "Postres"]);

    // The same file at another node is a repeat. New prices change the existing dishes.
    let other = city.by(3, &kitchen.staff);
    let again = upload(&other, &kitchen, "", *file).await;
    assert_eq!(again.header("idempotency-replayed"), Some("true"));
    assert_eq!((counts(&again.ok(200)), &again.json()["version"]), ([0, 0, 3, 1], &json!(2)));
    let prices = "Name,Price\nFlan,4.50\n";
    assert_eq!(counts(&upload(&other, &kitchen, "", prices).await.ok(200)), [0, 1, 0, 3]);
    refused(&city, &kitchen, &own).await;
    city.end().await;
}

async fn refused(city: &TestCity, kitchen: &TestKitchen, own: &str) {
    let staff = city.by(1, &kitchen.staff);
    let before = staff.get(own).await.ok(200);
    let wrong = "Name,Price\nTea,2.00\nSoup,12. May\nStew,soon\n";
    let answer = upload(&staff, kitchen, "", wrong).await;
    assert_eq!(answer.code(), Code::FieldInvalid);
    let cells: Vec<Value> = answer.json()["errors"]
        .as_array()
        .unwrap()
        .iter()
        .map(|error| error["pointer"].clone())
        .collect();
    assert_eq!(cells, ["B3", "B4"]);
    assert_eq!(staff.get(own).await.ok(200), before, "nothing half");
    let some = upload(&staff, kitchen, "&leave_out=true", wrong).await.ok(200);
    assert_eq!((counts(&some)[0], some["problems"].as_array().unwrap().len()), (1, 2));

    // A dish without a price in the city's currency is hidden until somebody sets one. With
    // `currency`, the price of the file is used.
    let dollars = "Name,Price\nPie,9.50 USD\n";
    for (query, unpriced, price, hidden) in [("", 1, 0, true), ("&currency=USD", 0, 950, false)] {
        let taken = upload(&staff, kitchen, query, dollars).await.ok(200);
        assert_eq!(taken["unpriced"], unpriced, "{taken}");
        let menu = staff.get(own).await.ok(200);
        let pie = dish(&menu, "Pie");
        assert_eq!((&pie["price"]["amount"], &pie["hidden"]), (&json!(price), &json!(hidden)));
    }
    for (query, file, code) in [
        ("", b"%PDF-1.7".to_vec(), Code::MediaTypeUnsupported),
        ("", b"Soup,hot".to_vec(), Code::FieldInvalid),
        ("", Vec::new(), Code::FieldInvalid),
        ("", vec![b' '; (8 << 20) + 1], Code::TooLarge),
        ("&currency=dollars", b"Name,Price\nA,1".to_vec(), Code::ParamInvalid),
    ] {
        let answer = upload(&staff, kitchen, query, file).await;
        assert_eq!(answer.code(), code, "{query} {}", answer.text());
    }
    let path = format!("{own}/file");
    let form = staff.request(Method::POST, &path).header("content-type", "multipart/form-data");
    assert_eq!(send(form.body("--x")).await.code(), Code::MediaTypeUnsupported);

    let (founder, cook) = (city.founder().await, city.somebody().await);
    let grant = json!({"account_id": cook.account_id, "role": "kitchen"});
    let staff = format!("/v1/restaurant/{}/staff", kitchen.id);
    city.by(1, &founder).post(&staff, grant).await.ok(200);
    for (api, code) in [
        (city.by(1, &cook), Code::Forbidden),
        (city.by(1, &city.somebody().await), Code::Forbidden),
        (city.at(1), Code::TokenMissing),
    ] {
        assert_eq!(upload(&api, kitchen, "", "Name,Price\nTea,2.00\n").await.code(), code);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn small_file_with_a_huge_content_is_refused_and_the_next_file_is_read() {
    let city = TestCity::start().await;
    let kitchen = city.kitchen(&city.founder().await, "Casa Marisol").await;
    let staff = city.by(1, &kitchen.staff);
    // 64,000 copies of a cell of 32 kB.
    let refused = upload(&staff, &kitchen, "", include_bytes!("many_copies.ods")).await.ok(413);
    assert_eq!(refused["detail"], "reading the file takes too much memory or time");
    upload(&staff, &kitchen, "", "Name,Price\nFlan,4.50\n").await.ok(200);
    city.end().await;
}
