//! Tests the event feed: everybody gets the events that they may see, and no event is lost.

use crate::city::{CitySetup, TestCity, until};
use crate::http::HttpResponse;
use crate::live::{Socket, Stream, feed_of};
use crate::orders::walks::{kitchen_says, state_is};
use crate::people::{KITCHEN, TestKitchen, TestPerson, order};
use api::codes::Code;
use serde_json::{Value, json};

async fn placed(
    city: &TestCity,
    node: usize,
    kitchen: &TestKitchen,
    by: &TestPerson,
) -> (String, u64) {
    let placed = city.by(node, by).post("/order", order(kitchen, 1)).await;
    let id = placed.ok(201)["order_id"].as_str().unwrap().to_owned();
    (id, placed.index())
}

fn ids(events: &[Value]) -> Vec<&str> {
    events.iter().map(|event| event["id"].as_str().unwrap()).collect()
}

/// Places and delivers an order. Checks for each of its events who gets it.
#[tokio::test(flavor = "multi_thread")]
async fn everybody_gets_only_the_events_that_concern_them() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let other = city.kitchen(&founder, "Noodle Bar").await;
    let (ana, eve) = (city.somebody().await, city.somebody().await);
    let (courier, idle) = (city.courier(&founder).await, city.courier(&founder).await);
    let riding = city.rides(1, &courier, KITCHEN);
    let mut phone = crate::live::Phone::open(&city, 2, &courier).await;

    let start = city.by(1, &founder).get("/v1/events?limit=1").await.ok(200)["head"].clone();
    let (id, _) = placed(&city, 1, &kitchen, &ana).await;
    state_is(&city.by(1, &ana), &id, "placed").await;
    kitchen_says(&city, 2, &kitchen, &id, json!({"status": "accepted"})).await.ok(200);
    let fence = phone.offered(&id).await["fence"].clone();
    let path = format!("/delivery/{}/order/{id}/status", courier.courier_id);
    let taken = json!({"status": "accepted", "fence": fence});
    city.by(3, &courier.person).patch(&path, taken).await.ok(200);
    // The courier also gets the event that the food is ready.
    for status in ["preparing", "ready"] {
        kitchen_says(&city, 1, &kitchen, &id, json!({"status": status})).await.ok(200);
    }
    drop(riding);

    let query = format!("&after={start}");
    let all = city.by(2, &founder).get(&format!("/v1/events?after={start}")).await.ok(200);
    let all = all["events"].as_array().unwrap().clone();
    let of_kitchen =
        |kitchen: &TestKitchen| format!("/v1/events?restaurant_id={}{query}", kitchen.id);
    let mut heard = Vec::new();
    for (who, person, path) in [
        ("customer", &ana, format!("/v1/events?{query}")),
        ("restaurant", &kitchen.staff, of_kitchen(&kitchen)),
        ("courier", &courier.person, format!("/v1/events?{query}")),
        ("NOBODY", &eve, format!("/v1/events?{query}")),
        ("NOBODY", &idle.person, format!("/v1/events?{query}")),
        ("NOBODY", &other.staff, of_kitchen(&other)),
    ] {
        let page = city.by(3, person).get(&path).await.ok(200);
        // The cursor of a reader who gets no events also moves forward.
        let next: domain::Cursor = page["next"].as_str().unwrap().parse().unwrap();
        let last: domain::Cursor = all.last().unwrap()["id"].as_str().unwrap().parse().unwrap();
        assert!(next >= last, "{who} stands at {next}");
        let events = page["events"].as_array().unwrap();
        assert!(events.iter().all(|event| all.contains(event)), "{who} heard something else");
        heard.push((who, ids(events).into_iter().map(str::to_owned).collect::<Vec<_>>()));
    }
    let mut table = String::new();
    for event in &all {
        let kind = event["type"].as_str().unwrap();
        let by = heard.iter().filter(|(_, ids)| ids.iter().any(|id| *id == event["id"]));
        let by: Vec<_> = by.map(|(who, _)| *who).collect();
        table += format!("{kind:<22}{}\n", by.join(" ")).replace(" \n", "\n").as_str();
    }
    expect_test::expect![[r#"
        order.pending         customer
        payment.authorized    customer
        order.placed          customer restaurant
        order.accepted        customer restaurant
        delivery.opened       customer restaurant
        delivery.offered      courier
        delivery.assigned     customer restaurant courier
        order.started         customer restaurant
        order.ready           customer restaurant courier
    "#]]
    .assert_eq(&table);
    let stranger = city.by(1, &eve).get(&of_kitchen(&kitchen)).await;
    assert_eq!(stranger.code(), Code::Forbidden);
    city.end().await;
}

/// A subscriber of the event feed reconnects to another node and gets each event once, in order.
#[tokio::test(flavor = "multi_thread")]
async fn event_subscriber_continues_at_another_node_without_gaps() {
    let mut city = TestCity::start_three().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let (ana, eve) = (city.somebody().await, city.somebody().await);
    let path = "/v1/events/stream?types=order.*";
    let mut all = Stream::open_after(&city.by(1, &founder), path, "0").await;
    let mut own = Stream::open_after(&city.by(2, &ana), "/v1/events/stream", "0").await;
    let (first, _) = placed(&city, 3, &kitchen, &ana).await;
    let mut told = all.until_event("order.placed").await;
    let mut hers = own.until_event("order.placed").await;
    assert_eq!(told.last().unwrap().data["subject"], first);

    // The subscribers are disconnected while others order, and their node stops.
    let (all_id, own_id) = (all.last_id.clone(), own.last_id.clone());
    drop((all, own));
    for by in [&eve, &ana, &eve] {
        placed(&city, 2, &kitchen, by).await;
    }
    city.stop_node(1).await;
    city.leader().await;
    let mut all = Stream::open_after(&city.by(3, &founder), path, &all_id).await;
    let mut own = Stream::open_after(&city.by(3, &ana), "/v1/events/stream", &own_id).await;
    let (last, _) = placed(&city, 2, &kitchen, &ana).await;
    let is_last = |frame: &crate::live::Frame| {
        frame.event == "order.placed" && frame.data["subject"] == *last
    };
    for (stream, frames) in [(&mut all, &mut told), (&mut own, &mut hers)] {
        while !frames.last().is_some_and(is_last) {
            frames.push(stream.next().await);
        }
    }

    // The received events are the same as in the feed of every node.
    let upto = told.last().unwrap().place();
    for node in [2, 3] {
        for (api, query, frames) in
            [(city.by(node, &founder), "&types=order.*", &told), (city.by(node, &ana), "", &hers)]
        {
            let feed = feed_of(&api, query).await;
            let place = |event: &Value| {
                let at: domain::Cursor = event["id"].as_str().unwrap().parse().unwrap();
                (at.index, at.number)
            };
            let feed: Vec<_> = feed.into_iter().filter(|event| place(event) <= upto).collect();
            let frames: Vec<_> = frames.iter().map(|frame| frame.data.clone()).collect();
            assert_eq!(feed, frames, "node {node} {query}");
        }
    }
    // The cursor of a reader who gets few events moves forward with the others.
    let mut none = Stream::open(&city.by(2, &eve), "/v1/events/stream?types=payment.failed").await;
    none.last_id = "0".to_owned();
    none.until_passed(upto.0).await;
    city.end().await;
}

/// An event stream continues after the token that opened it has expired. It ends if the person is
/// banned or logs out, or if the node stops.
#[tokio::test(flavor = "multi_thread")]
async fn event_stream_ends_after_a_ban_a_logout_or_the_stop_of_its_node() {
    let mut city = TestCity::start_three().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let (ana, eve) = (city.somebody().await, city.somebody().await);
    let (id, _) = placed(&city, 1, &kitchen, &ana).await;
    let path = format!("/v1/order/{id}/stream");
    let mut banned = Stream::open(&city.by(2, &ana), &path).await;
    banned.until_event("order.placed").await;
    let mut left = Stream::open(&city.by(3, &eve), "/v1/events/stream").await;
    let board = format!("/v1/restaurant/{}/live", kitchen.id);
    let mut socket = Socket::open(&city, 2, &kitchen.staff, &board).await;

    let ban = json!({"account_id": ana.account_id, "reason": "abuse"});
    city.by(1, &founder).post("/v1/admin/bans", ban).await.ok(200);
    let end = banned.until_event("end").await.pop().unwrap();
    assert_eq!((end.data["code"].as_str(), end.id.as_str()), (Some("banned"), ""));
    assert!(banned.next_or_end().await.is_none());

    city.by(1, &eve).post("/v1/logout", json!({})).await;
    let end = left.until_event("end").await.pop().unwrap();
    assert_eq!(end.data["code"], "token_expired");
    assert!(left.next_or_end().await.is_none());

    let mut all = Stream::open(&city.by(2, &founder), "/v1/events/stream").await;
    city.stop_node(2).await;
    while socket.next().await {}
    while all.next_or_end().await.is_some() {}
    city.end().await;
}

/// Two tablets of a restaurant ring for a new order, until somebody has seen the order on one of
/// them.
#[tokio::test(flavor = "multi_thread")]
async fn both_tablets_of_a_restaurant_stop_ringing_when_a_new_order_is_seen_on_one() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let ana = city.somebody().await;
    let board = format!("/v1/restaurant/{}/live", kitchen.id);
    let mut one = Socket::open(&city, 1, &kitchen.staff, &board).await;
    let mut two = Socket::open(&city, 2, &kitchen.staff, &board).await;
    let (id, index) = placed(&city, 3, &kitchen, &ana).await;
    for tablet in [&mut one, &mut two] {
        assert_eq!(tablet.until("order.placed").await["subject"], id);
    }
    let rang = one.last["id"].as_str().unwrap().to_owned();
    two.say(json!({"seen": "ord_00400000000000000000000000"})).await;
    while two.last["code"] != "order_unknown" {
        assert!(two.next().await);
    }
    two.say(json!({"seen": id})).await;
    assert_eq!(two.until("seen").await["order_id"], id);
    assert_eq!(one.until("order.seen").await["data"]["order_id"], id);

    // A third tablet and one that reconnects get the same information.
    let path = format!("{board}?after={}", index - 1);
    let mut late = Socket::open(&city, 3, &kitchen.staff, &path).await;
    assert_eq!(late.until("order.placed").await["id"], *rang);
    late.until("order.seen").await;
    let mut back = Socket::open(&city, 3, &kitchen.staff, &format!("{board}?after={rang}")).await;
    assert!(back.next().await);
    assert_eq!(back.last["type"], "order.seen", "what was told is not told again");

    let live = format!("/v1/order/{id}/live");
    let mut story = Socket::open(&city, 1, &ana, &live).await;
    assert!(story.next().await);
    assert_eq!(
        (&story.last["type"], &story.last["subject"]),
        (&json!("order.pending"), &json!(id))
    );
    story.until("order.placed").await;
    city.end().await;
}

/// A request for events that waits (long poll) is answered as soon as there are new ones. It may
/// begin after a position that this node has not reached yet.
#[tokio::test(flavor = "multi_thread")]
async fn waiting_request_for_events_is_answered_as_soon_as_there_are_some() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let ana = city.somebody().await;
    let head = city.by(1, &ana).get("/v1/events").await.ok(200)["head"].as_u64().unwrap();
    let api = city.by(3, &ana);
    let waits = tokio::spawn(async move {
        api.get(&format!("/v1/events?after={head}&wait_s=25&types=order.placed")).await
    });
    let (id, _) = placed(&city, 1, &kitchen, &ana).await;
    let told: HttpResponse = waits.await.unwrap();
    let events = told.ok(200)["events"].clone();
    assert_eq!((&events[0]["type"], &events[0]["subject"]), (&json!("order.placed"), &json!(id)));
    let place = |text: &Value| text.as_str().unwrap().parse::<domain::Cursor>().unwrap();
    assert!(place(&told.json()["next"]) >= place(&events[0]["id"]));

    // A cursor that is ahead of this node does not count as too old.
    let ahead = city.by(2, &ana).get("/v1/events?after=1000000000.3&wait_s=1").await.ok(200);
    assert_eq!((&ahead["events"], &ahead["next"]), (&json!([]), &json!("1000000000.3")));
    let mut own = Stream::open_after(&city.by(2, &ana), "/v1/events/stream", "").await;
    // A person can have 64 streams at one node.
    let mut streams = Vec::new();
    let refused = until("there are too many", async || {
        let request = city.by(2, &ana).request(reqwest::Method::GET, "/v1/events/stream");
        let response = request.send().await.unwrap();
        if response.status() == 200 {
            streams.push(response);
            return None;
        }
        Some((response.status().as_u16(), response.headers().contains_key("retry-after")))
    })
    .await;
    assert_eq!((refused, streams.len()), ((429, true), 63));
    drop(streams);
    placed(&city, 1, &kitchen, &ana).await;
    own.until_event("order.placed").await;
    city.end().await;
}

/// Every node rejects a position in the event feed whose events were already deleted, even a node
/// that was stopped meanwhile. The answer contains the oldest position that is left and how to
/// continue.
#[tokio::test(flavor = "multi_thread")]
async fn feed_cursor_whose_events_were_already_deleted_is_rejected() {
    let setup = CitySetup { tables: "[feed]\nkeep_days = 1\n".to_owned(), ..CitySetup::default() };
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let ana = city.somebody().await;
    let (old, index) = placed(&city, 1, &kitchen, &ana).await;
    let early = index - 1;
    // An old event that arrived after the feed was trimmed would be deleted by a second step.
    state_is(&city.by(1, &ana), &old, "placed").await;
    let mut open = Stream::open(&city.by(2, &ana), "/v1/events/stream").await;
    setup.clock.forward(std::time::Duration::from_secs(2 * 24 * 3_600));

    let late = format!("/v1/events?after={early}");
    let mut oldest = Vec::new();
    for node in 1..=3 {
        let told = until("the feed is trimmed", async || {
            let answer = city.by(node, &ana).get(&late).await;
            (answer.status == 410).then_some(answer)
        })
        .await;
        assert_eq!(told.code(), Code::CursorExpired);
        let body = told.json();
        assert_eq!(body["links"], json!(["/v1/orders", "/v1/me"]));
        assert!(body["head"].as_str().unwrap().parse::<u64>().unwrap() >= early);
        oldest.push(body["oldest"].as_str().unwrap().parse::<u64>().unwrap());
    }
    assert_eq!((oldest[0], oldest[1]), (oldest[1], oldest[2]), "each forgets the same");
    let oldest = oldest[0];
    assert!(oldest > early);
    // Checks the exact limit: nothing is missing after the last event of the last deleted entry.
    let status =
        async |after: &str| city.by(3, &ana).get(&format!("/v1/events?after={after}")).await.status;
    for (after, expected) in [
        (format!("{oldest}"), 200),
        (format!("{oldest}.0"), 410),
        (format!("{}", oldest - 1), 410),
        (format!("{}.0", oldest + 1), 200),
        (format!("{}", oldest + 1), 200),
        ("0".to_owned(), 410),
    ] {
        assert_eq!(status(&after).await, expected, "{after} of {oldest}");
    }
    let whole = city.by(1, &founder).get("/v1/events").await.ok(200);
    assert_eq!(whole["oldest"], oldest.to_string());

    // A connected subscriber misses nothing. A new stream with an old cursor gets `resync` with the
    // position to continue from.
    let (id, _) = placed(&city, 1, &kitchen, &ana).await;
    while open.until_event("order.placed").await.last().unwrap().data["subject"] != *id {}
    let path = "/v1/events/stream";
    let mut stale = Stream::open_after(&city.by(3, &ana), path, &early.to_string()).await;
    let resync = stale.next().await;
    assert_eq!((&*resync.event, &resync.data["code"]), ("resync", &json!("cursor_expired")));
    assert_eq!(resync.data["oldest"], oldest.to_string());
    assert_eq!(resync.data["head"], resync.id);
    assert!(stale.next_or_end().await.is_none());
    let mut again = Stream::open_after(&city.by(3, &ana), path, &stale.last_id).await;
    let (id, _) = placed(&city, 2, &kitchen, &ana).await;
    assert_eq!(again.until_event("order.placed").await.last().unwrap().data["subject"], id);

    let away = city.leader().await % 3 + 1;
    city.stop_node(away).await;
    city.start_node(away).await;
    let told = city.by(away, &ana).get(&late).await;
    assert_eq!(
        (told.code(), &told.json()["oldest"]),
        (Code::CursorExpired, &json!(oldest.to_string()))
    );
    city.end().await;
}

/// `docs/reference/events.md` must list the same events as the source code.
#[test]
fn documentation_of_events_lists_the_same_events_as_the_source_code() {
    let mut page = "# Events

What the change feed, the streams and the webhooks tell, and whom; operators are told everything.
Written by `UPDATE_EXPECT=1` from the table in `domain/src/machine/event.rs`. New kinds are added, none is
ever changed: ignore those that you do not know. A restaurant's managers and owners hear all that
the restaurant is told; others who work there hear nothing of payouts, keys and webhooks.

The shape of the data of each type is the schema `EventData` at `/openapi.json`. Moments are
milliseconds since 1970 there, and amounts minor units of the city's currency.

| type | told to | data |
|---|---|---|
"
    .to_owned();
    for kind in domain::Event::KINDS {
        let told = kind.told.iter().map(|party| match party {
            domain::Party::Customer => "customer",
            domain::Party::Restaurant => "restaurant",
            domain::Party::Courier => "courier",
            domain::Party::Account => "account",
        });
        let told: Vec<_> = told.collect();
        let told = if told.is_empty() { "operators only".to_owned() } else { told.join(", ") };
        let data: Vec<_> = kind.fields.iter().map(|it| format!("`{}`", it.name)).collect();
        page += &format!("| `{}` | {told} | {} |\n", kind.name, data.join(", "));
    }
    expect_test::expect_file!["../../../../docs/reference/events.md"].assert_eq(&page);
}
