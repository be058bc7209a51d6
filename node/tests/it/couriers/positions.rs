//! Tests how positions of couriers reach the nodes: as binary frames of apps, as batches of fleets,
//! and from other nodes.

use crate::city::{CitySetup, TestCity, until};
use crate::clock::TestClock;
use crate::live::Socket;
use crate::people::{TestCourier, point};
use api::codes::Code;
use api::pings::{
    Ack, FRAME_BURST, FRAMES_A_SECOND, FleetPosition, HELLO_COURIERS, Motion, Status, TrackPoint,
    encode_batch, encode_track,
};
use domain::ids::{CityNumber, CourierId};
use domain::position::Position;
use domain::time::Timestamp;
use serde_json::{Value, json};
use std::time::Instant;

const OWN: &str = "/v1/delivery/me/live";
const FLEET: &str = "/v1/fleet/live";
const OUTSIDE: Position = Position { lat_e7: 0, lng_e7: 0 };

/// Returns a position in the test city, about this many metres north of the restaurant.
fn north(metres: i32) -> Position {
    Position { lat_e7: 435_500_000 + metres * 90, lng_e7: -59_200_000 }
}

fn json_of(position: Position) -> Value {
    point((position.lat(), position.lng()))
}

fn track(seq: u16, points: &[(u32, Position)]) -> Vec<u8> {
    let point = |&(time_ms, position): &(u32, Position)| TrackPoint { time_ms, position };
    let (points, mut bytes) = (points.iter().map(point).collect::<Vec<_>>(), Vec::new());
    assert_eq!(encode_track(&mut bytes, seq, Motion::UNKNOWN, &points), points.len());
    bytes
}

/// Encodes a batch from the numbers of couriers and their positions.
fn batch(seq: u16, positions: &[(u32, Position)]) -> Vec<u8> {
    let fresh = |&(courier, position): &(u32, Position)| FleetPosition {
        courier,
        age_ms: 0,
        position,
        motion: Motion::UNKNOWN,
    };
    let mut bytes = Vec::new();
    encode_batch(&mut bytes, seq, &positions.iter().map(fresh).collect::<Vec<_>>());
    bytes
}

/// Opens a courier's socket with the subprotocol, and reads the first message.
async fn app(city: &TestCity, node: usize, courier: &TestCourier) -> Socket {
    let mut socket = Socket::open_for_pings(city, node, &courier.person.token, OWN).await;
    assert!(socket.next().await);
    assert_eq!(socket.last["courier_id"], courier.courier_id);
    socket
}

/// Asks for an ack, and returns the first one that covers the track with this number.
async fn totals(socket: &mut Socket, seq: u16) -> Ack {
    socket.send_bytes(Status::default().encode().to_vec()).await;
    loop {
        let ack = socket.ack().await;
        if ack.seq == seq {
            return ack;
        }
    }
}

/// Skips messages until the next error, and returns its code.
async fn next_error(socket: &mut Socket) -> Value {
    loop {
        assert!(socket.next().await, "an open socket");
        if let Some(code) = socket.last.get("code") {
            return code.clone();
        }
    }
}

async fn is_shown_everywhere(city: &TestCity, courier: &TestCourier, position: Position) {
    for node in city.running() {
        until("a node shows the courier's position", async || {
            let shown = city.by(node, &courier.person).get("/v1/delivery/me").await.ok(200);
            (shown["position"] == json_of(position)).then_some(())
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn binary_and_json_positions_reach_every_node_and_return_to_a_restarted_one() {
    let mut city = TestCity::start_three().await;
    let courier = city.courier(&city.founder().await).await;
    let mut socket = app(&city, 3, &courier).await;
    socket.send_bytes(track(1, &[(0, north(0)), (500, north(3))])).await;
    socket.send_bytes(track(2, &[(1_000, OUTSIDE)])).await;
    assert_eq!(totals(&mut socket, 2).await, Ack { seq: 2, taken: 2, stale: 0, refused: 1 });
    is_shown_everywhere(&city, &courier, north(3)).await;
    let metrics = city.at(3).get("/metrics").await.text();
    assert!(metrics.contains("fd_positions_received_total{result=\"taken\"} 2\n"), "{metrics}");

    // A phone's clock that is ahead must not make later positions seem older.
    let ahead = Timestamp(TestClock::default().now_ms() + 240_000).to_string();
    let report = json!({"point": json_of(north(5)), "accuracy_m": 8.5, "occurred_at": ahead});
    let body = json!({"positions": [report]});
    let answer = city.by(1, &courier.person).post("/v1/delivery/me/positions", body).await;
    assert_eq!(answer.ok(200), json!({"taken": 1, "stale": 0}));
    is_shown_everywhere(&city, &courier, north(5)).await;
    socket.say(json!({"point": json_of(north(7))})).await;
    is_shown_everywhere(&city, &courier, north(7)).await;

    // Only node 3 had this position from the app, so the others send it only when asked.
    drop(socket);
    city.stop_node(3).await;
    city.start_node(3).await;
    is_shown_everywhere(&city, &courier, north(7)).await;
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn courier_socket_reports_bad_frames_limits_their_rate_and_closes_after_a_flood() {
    let city = TestCity::start().await;
    let courier = city.courier(&city.founder().await).await;
    let began = Instant::now();
    let mut socket = app(&city, 1, &courier).await;
    let cut = track(1, &[(0, north(0))])[..17].to_vec();
    for wrong in [Vec::new(), vec![9; 18], cut, batch(1, &[(0, north(0))])] {
        socket.send_bytes(wrong).await;
        assert_eq!(next_error(&mut socket).await, "body_malformed");
    }
    for seq in 1..=100 {
        socket.send_bytes(track(seq, &[(seq.into(), north(0))])).await;
    }
    let Ack { taken, stale, refused, .. } = totals(&mut socket, 100).await;
    assert_eq!(taken + stale + refused, 100);
    let allowed = FRAME_BURST + FRAMES_A_SECOND * (began.elapsed().as_secs() as u32 + 1);
    assert!((1..=allowed).contains(&(taken + stale)), "{taken} + {stale} of {allowed}");
    until("the node closes the socket of a flooding app", async || {
        for _ in 0..500 {
            if !socket.try_send_bytes(track(0, &[(0, north(0))])).await {
                return Some(());
            }
        }
        None
    })
    .await;
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn fleet_moves_only_named_couriers_in_good_standing_until_its_key_is_revoked() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let (ana, ben) = (city.courier(&founder).await, city.courier(&founder).await);
    let new_key = json!({"label": "fleet", "scopes": [], "fleet": true});
    let made = city.by(1, &founder).post("/v1/keys", new_key).await.ok(201);
    assert_eq!((&made["key"]["fleet"], &made["key"]["scopes"]), (&json!(true), &json!([])));
    let key = made["bearer"].as_str().unwrap();
    let mut socket = Socket::open_for_pings(&city, 2, key, FLEET).await;

    let unknown = CourierId::derive(CityNumber(1), &[b"unknown"]).to_string();
    socket.say(json!({"couriers": vec![&unknown; HELLO_COURIERS + 1]})).await;
    assert_eq!(next_error(&mut socket).await, "field_invalid");
    socket.send_bytes(track(1, &[(0, north(0))])).await;
    assert_eq!(next_error(&mut socket).await, "body_malformed");
    for (hello, numbers) in [
        (json!([ana.courier_id, unknown]), json!({"first": 0, "count": 2, "refused": [unknown]})),
        (json!([ben.courier_id]), json!({"first": 2, "count": 1, "refused": []})),
    ] {
        socket.say(json!({"couriers": hello})).await;
        assert!(socket.next().await);
        assert_eq!(socket.last, numbers);
    }
    let valid = [(0, north(10)), (2, north(20)), (2, north(20))];
    let invalid = [(1, north(0)), (3, north(0)), (0, OUTSIDE)];
    socket.send_bytes(batch(7, &[valid, invalid].concat())).await;
    assert_eq!(socket.ack().await, Ack { seq: 7, taken: 2, stale: 1, refused: 3 });
    is_shown_everywhere(&city, &ana, north(10)).await;
    is_shown_everywhere(&city, &ben, north(20)).await;

    let erase = format!("/v1/admin/people/{}/erase", ben.person.account_id);
    city.by(1, &ben.person).put("/v1/delivery/me/online", json!({"online": false})).await.ok(200);
    city.by(1, &founder).post(&erase, json!({"reason": "asked by letter"})).await.ok(200);
    until("positions of the erased courier are refused", async || {
        socket.send_bytes(batch(8, &[(2, north(20))])).await;
        (socket.ack().await.refused > 3).then_some(())
    })
    .await;

    let revoke = format!("/v1/keys/{}", made["key"]["key_id"].as_str().unwrap());
    city.by(2, &founder).delete(&revoke, json!({})).await.ok(200);
    assert_eq!(next_error(&mut socket).await, "key_invalid");
    assert!(!socket.next().await, "the socket is closed");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn fleet_socket_needs_a_key_of_the_city_that_is_made_for_a_fleet() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let (by_founder, kitchen) = (city.by(1, &founder), city.kitchen(&founder, "Casa").await);
    let of_kitchen =
        json!({"label": "till", "scopes": [], "fleet": true, "restaurant_id": kitchen.id});
    assert_eq!(by_founder.post("/v1/keys", of_kitchen).await.code(), Code::FieldInvalid);
    let made = by_founder.post("/v1/keys", json!({"label": "feed", "scopes": ["events"]})).await;
    let other_scope = city.at(1).with(made.ok(201)["bearer"].as_str().unwrap());
    assert_eq!(other_scope.get(FLEET).await.code(), Code::ScopeMissing);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_at_the_first_feature_level_exchanges_positions_but_has_no_fleet_keys() {
    let tables = "[upgrade]\nnewest_level = 1".to_owned();
    let city = TestCity::start_as(&CitySetup { tables, ..CitySetup::default() }).await;
    let founder = city.founder().await;
    let courier = city.courier(&founder).await;
    let mut socket = app(&city, 2, &courier).await;
    socket.send_bytes(track(1, &[(0, north(4))])).await;
    is_shown_everywhere(&city, &courier, north(4)).await;
    let new_key = json!({"label": "fleet", "scopes": [], "fleet": true});
    assert_eq!(city.by(1, &founder).post("/v1/keys", new_key).await.code(), Code::FeatureWaits);
    city.end().await;
}
