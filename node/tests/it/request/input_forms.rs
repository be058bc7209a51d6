//! Tests values in the various forms in which people type them and programs save them. Nodes must
//! understand them, or reject them with their place and the likely reason.

use crate::city::{CitySetup, TestCity};
use crate::http::{HttpResponse, send};
use crate::people::{PASSWORD, menu, point, profile};
use api::codes::Code;
use domain::ids::{CityNumber, RestaurantId};
use reqwest::Method;
use serde_json::{Value, json};

const BULK: &str = "/v1/admin/bulk";
const TRIAL: &str = "/v1/admin/bulk?dry_run=true";

/// Returns the first invalid field of an error and the reason, as `/name: reason`.
fn mistake(problem: &Value) -> String {
    let error = &problem["errors"][0];
    let text = |member: &str| error[member].as_str().unwrap_or_else(|| panic!("{problem}"));
    format!("{}: {}", text("pointer"), text("detail"))
}

fn told(answer: &HttpResponse) -> String {
    assert_eq!(answer.status, 422, "{}", answer.text());
    mistake(&answer.json())
}

fn id(name: &str) -> String {
    RestaurantId::derive(CityNumber(1), &[name.as_bytes()]).to_string()
}

/// Body of an import that contains a restaurant and its menu.
fn item(profile: &Value, menu: &Value) -> Value {
    json!({"op": "put_restaurant_with_menu", "restaurant_id": id(profile["name"].as_str().unwrap()),
        "profile": profile, "menu": menu})
}

fn with(body: &Value, member: &str, value: Value) -> Value {
    let mut body = body.clone();
    body[member] = value;
    body
}

#[tokio::test(flavor = "multi_thread")]
async fn phone_or_mail_address_has_one_account_however_it_is_written() {
    let city = TestCity::start().await;
    let nobody = city.at(2);
    let who = |name: &str, member: &str, typed: &str| json!({"name": name, member: typed, "password": PASSWORD});
    let cases: [(&str, &str, &[&str]); 3] = [
        (
            "phone",
            "612 345 678",
            &[
                "+34612345678",
                "0034612345678",
                "612.345.678",
                "+34\u{a0}612\u{a0}345\u{a0}678",
                "\u{202a}+34 612-345-678\u{202c}",
            ],
        ),
        ("phone", "+44 (0)20 7946 0001", &["+442079460001", "+4402079460001", "0044 20 7946 0001"]),
        (
            "email",
            "\u{202a}Ana.Typed@example.org\u{202c}",
            &["ana.typed@example.org", "mailto:ana.typed@example.org"],
        ),
    ];
    for (member, first, others) in cases {
        let joined = nobody.post("/signup", who("Ana", member, first)).await.ok(201);
        for typed in others {
            let login = json!({"login": typed, "password": PASSWORD});
            let found = nobody.post("/login", login).await.ok(200);
            assert_eq!(found["account_id"], joined["account_id"], "{typed:?}");
            let again = nobody.post("/signup", who("Eva", member, typed)).await;
            assert_eq!(again.code(), Code::ContactTaken, "{typed:?}");
        }
    }
    for (member, typed, why) in [
        ("email", "ana@example.org,bob@example.org", "enter a valid e-mail address"),
        ("email", "ana@@example.org", "enter a valid e-mail address"),
        ("phone", "600", "enter a valid phone number"),
        ("phone", "+999 123 456 789", "enter a valid phone number"),
    ] {
        let refused = told(&nobody.post("/signup", who("Ana", member, typed)).await);
        assert!(refused.starts_with(&format!("/{member}: {why}")), "{typed}: {refused}");
    }
    // The error is about the phone number and not about the password.
    let login = json!({"login": "60012345", "password": PASSWORD});
    let refused = told(&nobody.post("/login", login).await);
    assert!(refused.starts_with("/login: enter a valid phone number"), "{refused}");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn coordinates_may_be_an_object_or_an_array_and_must_lie_in_the_city() {
    let files = vec![("boundary.geojson", cluster_config::SAMPLE_BOUNDARY.to_owned())];
    let mut city = TestCity::prepare(&CitySetup { files, ..CitySetup::default() });
    city.set_boundary("boundary.geojson");
    city.start_all().await;
    let founder = city.founder().await;
    let operator = city.by(1, &founder);
    let (there, swapped) = ((43.55, -5.92), (-5.92, 43.55));
    let kitchen = |at: Value| with(&profile("Casa Prueba"), "position", at);

    let items = [point(swapped), point((43.55, 5.92)), json!([-5.92, 43.55])];
    let items = items.map(|at| item(&kitchen(at), &menu()));
    let done = operator.post(BULK, json!({"items": items})).await.ok(207);
    let results = &done["results"];
    let at = |place: usize| format!("/items/{place}/profile/position: is outside of the city: ");
    assert_eq!(mistake(&results[0]["problem"]), at(0) + "are lat and lng swapped?");
    assert_eq!(mistake(&results[1]["problem"]), at(1) + "is a minus sign missing?");
    let path = format!("/v1/restaurants/{}?after={}", id("Casa Prueba"), results[2]["index"]);
    assert_eq!(operator.get(&path).await.ok(200)["position"], point(there), "as GeoJSON says");

    let ana = city.somebody().await;
    let home = json!({"label": "Home", "point": point(swapped), "lines": "Calle Luna 7"});
    let refused = told(&city.by(3, &ana).post("/v1/me/addresses", home).await);
    assert_eq!(refused, "/point: is outside of the city: are lat and lng swapped?");

    // A village 30 km away is outside of the boundary.
    let village = point((43.28, -5.92));
    let home = json!({"label": "Home", "point": village, "lines": "Calle Luna 7"});
    let refused = told(&city.by(3, &ana).post("/v1/me/addresses", home).await);
    assert_eq!(refused, "/point: is outside of the city");
    let refused = told(&city.by(3, &ana).post("/v1/restaurant", kitchen(village.clone())).await);
    assert_eq!(refused, "/position: is outside of the city");
    let done = operator.post(BULK, json!({"items": [item(&kitchen(village), &menu())]})).await;
    let refused = mistake(&done.ok(207)["results"][0]["problem"]);
    assert_eq!(refused, "/items/0/profile/position: is outside of the city");

    let zone = |corners: Value| json!({"zones": [{"name": "Centro", "area": corners}]});
    let put = async |zones: &Value| {
        let request = operator.request(Method::PUT, "/v1/admin/zones").header("if-match", "\"0\"");
        send(request.json(zones)).await
    };
    let corners = [[-5.93, 43.54], [-5.93, 43.56], [-5.9, 43.56], [-5.9, 43.54]];
    let wrong = zone(json!(corners.map(|[lng, lat]| json!({"lat": lng, "lng": lat}))));
    let refused = told(&put(&wrong).await);
    assert_eq!(refused, "/zones/0/area/0: is outside of the city: are lat and lng swapped?");
    put(&zone(json!(corners))).await.ok(200);
    let shown = operator.get("/v1/admin/zones").await.ok(200);
    assert_eq!(shown["now"]["zones"][0]["area"][0], point((43.54, -5.93)));
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn restaurant_is_imported_with_its_menu_or_not_at_all() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let operator = city.by(1, &founder);
    let mut wrong = menu();
    wrong["dishes"][1]["price"] = json!(-1);
    let empty = json!({"categories": [], "dishes": []});
    let items = [("Whole", menu()), ("Wrong", wrong), ("Empty", empty)];
    let items = items.map(|(name, menu)| item(&profile(name), &menu));
    for (path, changes) in [(TRIAL, false), (BULK, true)] {
        let done = operator.post(path, json!({"items": items})).await.ok(207);
        let statuses: Vec<_> = (0..3).map(|place| &done["results"][place]["status"]).collect();
        assert_eq!(statuses, [200, 422, 422], "{path}: {done}");
        let problem = |place: usize| mistake(&done["results"][place]["problem"]);
        assert!(problem(1).starts_with("/items/1/menu/dishes/1/price: "), "{}", problem(1));
        assert!(problem(2).starts_with("/items/2/menu/dishes: "), "{}", problem(2));
        let status = async |name: &str| {
            let index = done["results"][0]["index"].as_u64().unwrap_or(0);
            operator.get(&format!("/v1/restaurants/{}?after={index}", id(name))).await.status
        };
        assert_eq!(status("Whole").await, if changes { 200 } else { 404 }, "{path}");
        assert_eq!((status("Wrong").await, status("Empty").await), (404, 404), "{path}");
    }

    // Neither part of an item is saved if the other one is wrong, and later items still are.
    let changed = |pointer: &str, value: Value| {
        let mut menu = menu();
        *menu.pointer_mut(pointer).unwrap() = value;
        menu
    };
    let items = [
        item(&profile("No dish"), &changed("/categories/0/dishes/1", json!("soup"))),
        item(&profile("No group"), &changed("/dishes/0/option_groups/0", json!("size"))),
        item(&profile("Twice"), &changed("/dishes/1/ref", json!("ramen"))),
        item(&with(&profile("Far"), "position", point((48.85, 2.35))), &menu()),
        item(
            &with(&profile("Whole"), "position", point((43.56, -5.91))),
            &changed("/dishes/0/price", json!(-1)),
        ),
        item(&profile("Last"), &menu()),
    ];
    let statuses = |done: &Value| -> Vec<Value> {
        done["results"].as_array().unwrap().iter().map(|it| it["status"].clone()).collect()
    };
    let tried = operator.post(TRIAL, json!({"items": items})).await.ok(207);
    let done = operator.post(BULK, json!({"items": items})).await.ok(207);
    assert_eq!(statuses(&done), [422, 422, 422, 422, 422, 200], "{done}");
    assert_eq!(statuses(&tried), statuses(&done), "{tried}");
    let shown = async |name: &str| {
        let index = &done["results"][5]["index"];
        operator.get(&format!("/v1/restaurants/{}?after={index}", id(name))).await
    };
    for name in ["No dish", "No group", "Twice", "Far"] {
        assert_eq!(shown(name).await.status, 404, "{name}");
    }
    assert_eq!(shown("Whole").await.ok(200)["position"], profile("Whole")["position"]);
    shown("Last").await.ok(200);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn price_change_from_a_cash_register_keeps_the_other_values_of_a_dish() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let staff = city.by(2, &kitchen.staff);
    let post = format!("/restaurant/{}/menu", kitchen.id);
    let own = format!("/v1/restaurant/{}/menu", kitchen.id);
    let ramen = async || {
        let menu = staff.get(&own).await.ok(200);
        let dishes = menu["dishes"].as_array().unwrap().clone();
        dishes.into_iter().find(|dish| dish["ref"] == "ramen").unwrap()
    };
    let allergens = json!({"ref": "ramen", "allergens": ["gluten"], "calories": 780});
    staff.post(&post, allergens).await.ok(200);
    let before = ramen().await;

    // Price lists can contain fractions, and ids of tills can look like card numbers.
    staff.post(&post, json!({"ref": "ramen", "price": 1300.0})).await.ok(200);
    let after = ramen().await;
    assert_eq!(after["price"]["amount"], 1300);
    for member in ["title", "allergens", "calories", "option_group_ids"] {
        assert!(!before[member].is_null(), "{before}");
        assert_eq!(after[member], before[member], "{member}");
    }
    let till = json!({"ref": "43729076789455", "title": {"es": "Sopa"}, "price": 900});
    staff.post(&post, till).await.ok(201);

    // Values are removed only if they are named.
    let bare = json!({"ref": "ramen", "allergens": [], "calories": null});
    staff.post(&post, bare).await.ok(200);
    let after = ramen().await;
    assert_eq!((after.get("calories"), after.get("allergens")), (None, None));
    assert_eq!(after["option_group_ids"], before["option_group_ids"]);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn price_of_one_option_keeps_the_other_options_unless_the_whole_group_is_sent() {
    let city = TestCity::start().await;
    let kitchen = city.kitchen(&city.founder().await, "Casa Marisol").await;
    let staff = city.by(2, &kitchen.staff);
    let after = async |group: serde_json::Value| {
        let body = json!({"dishes": [], "option_groups": [group]});
        staff.post(&format!("/restaurant/{}/menu", kitchen.id), body).await.ok(200);
        let menu = staff.get(&format!("/v1/restaurant/{}/menu", kitchen.id)).await.ok(200);
        let mut groups = menu["option_groups"].as_array().unwrap().iter();
        let cups =
            groups.find(|group| group["title"]["en"] == "Cup").unwrap()["options"].as_array();
        let shown = |it: &serde_json::Value| {
            format!("{} {}", it["title"]["en"].as_str().unwrap(), it["price"]["amount"])
        };
        cups.unwrap().iter().map(shown).collect::<Vec<_>>()
    };
    let option =
        |name: &str, price: i64| json!({"ref": name, "title": {"en": name}, "price": price});
    let whole =
        |options| json!({"ref": "cup", "title": {"en": "Cup"}, "max": 1, "options": options});
    let both = json!([option("small", 50), option("large", 200)]);
    assert_eq!(after(whole(both)).await, ["small 50", "large 200"]);

    let dearer = json!({"ref": "cup", "options": [{"ref": "large", "price": 250}]});
    assert_eq!(after(dearer).await, ["small 50", "large 250"]);
    let added = json!({"ref": "cup", "options": [option("huge", 400)]});
    assert_eq!(after(added).await, ["small 50", "large 250", "huge 400"]);
    assert_eq!(after(whole(json!([{"ref": "large"}]))).await, ["large 250"]);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn names_must_be_one_line_of_visible_text() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let operator = city.by(1, &founder);
    for (name, why) in [
        ("\u{1b}[31mROJO\u{1b}[0m\u{1b}]0;titulo\u{7}", "contains a control character"),
        ("Casa\0Prueba", "contains a control character"),
        ("Casa\nPrueba", "must be one line"),
        (" ", "must contain visible letters"),
        ("\u{200b}", "must contain visible letters"),
    ] {
        let items = json!({"items": [item(&profile(name), &menu())]});
        let answer = operator.post(BULK, items).await;
        let problem = match answer.status {
            207 => answer.json()["results"][0]["problem"].clone(),
            _ => answer.json(),
        };
        let refused = mistake(&problem);
        let expected = format!("/items/0/profile/name: {why}");
        assert!(refused.starts_with(&expected), "{name:?}: {refused}");
        let signup = json!({"name": name, "phone": "+34612345679", "password": PASSWORD});
        let refused = told(&city.at(2).post("/signup", signup).await);
        assert!(refused.starts_with(&format!("/name: {why}")), "{name:?}: {refused}");
    }
    // Notes can have several lines, and a body can begin with a byte order mark.
    let ana = city.somebody().await;
    let home = json!({"label": "Home", "point": point((43.55, -5.92)), "lines": "Calle Luna 7",
        "door_note": "ring twice\nthen wait"});
    let marked = format!("\u{feff}{home}");
    let own = city.by(3, &ana);
    let request = own.request(Method::POST, "/v1/me/addresses").body(marked);
    send(request.header("content-type", "application/json")).await.ok(201);
    city.end().await;
}
