//! Tests publishing the event feed to a real broker of the kind NATS. The broker is killed,
//! restarted and emptied, and the leader changes.

use crate::city::{CitySetup, TestCity, own_ports, until};
use async_nats::jetstream;
use serde_json::Value;
use std::net::TcpListener;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

/// A NATS broker on this machine. Its files are kept after it is killed.
struct Broker {
    program: PathBuf,
    dir: PathBuf,
    port: u16,
    child: Option<Child>,
    _ports: TcpListener,
}

impl Broker {
    /// Starts the broker. `None` if NATS is not installed.
    async fn start(dir: PathBuf) -> Option<Self> {
        let program = test_needs::program("nats-server")?;
        let (kept, ports) = own_ports();
        let mut broker = Self { program, dir, port: ports[0], child: None, _ports: kept };
        broker.run().await;
        Some(broker)
    }

    async fn run(&mut self) {
        let port = self.port.to_string();
        let mut command = Command::new(&self.program);
        command.args(["-a", "127.0.0.1", "-p", &port, "-js", "-sd"]).arg(&self.dir);
        self.child = Some(command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap());
        until("the broker answers", async || async_nats::connect(self.url()).await.ok()).await;
    }

    fn url(&self) -> String {
        format!("nats://127.0.0.1:{}", self.port)
    }

    fn kill(&mut self) {
        if let Some(mut child) = self.child.take() {
            child.kill().unwrap();
            child.wait().unwrap();
        }
    }

    async fn jetstream(&self) -> jetstream::Context {
        jetstream::new(async_nats::connect(self.url()).await.unwrap())
    }
}

impl Drop for Broker {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Checks that the broker's stream contains each event of the event feed once and in the same
/// order. Returns their number.
async fn stream_is_the_feed(city: &TestCity, broker: &Broker, token: &str) -> usize {
    let node = city.running()[0];
    let page = city.at(node).with(token).get("/v1/events").await.ok(200);
    let events = page["events"].as_array().unwrap().clone();
    let stream = until("the stream has what the feed has", async || {
        let stream = broker.jetstream().await.get_stream("marisol").await.ok()?;
        let last = stream.get_info().await.ok()?.state.last_sequence;
        (last as usize >= events.len()).then_some(stream)
    })
    .await;
    for (sequence, event) in (1..).zip(&events) {
        let message = stream.get_raw_message(sequence).await.unwrap();
        let told: Value = serde_json::from_slice(&message.payload).unwrap();
        assert_eq!(&told, event, "message {sequence}");
        let kind = event["type"].as_str().unwrap();
        assert_eq!(message.subject.as_str(), format!("city.{kind}"));
        let id = message.headers.get("Nats-Msg-Id").unwrap().as_str();
        assert_eq!(id, format!("{}-{}", event["city"], event["id"].as_str().unwrap()));
    }
    events.len()
}

/// The broker was unavailable for longer than the city keeps events. It then gets a message about
/// the events that are missing.
#[tokio::test(flavor = "multi_thread")]
async fn events_deleted_before_publishing_are_reported_to_the_broker() {
    let dir = tempfile::tempdir().unwrap();
    let Some(mut broker) = Broker::start(dir.path().to_owned()).await else { return };
    let tables = tables(&broker) + "\n[feed]\nkeep_days = 1";
    let setup = CitySetup { tables, ..CitySetup::default() };
    let city = TestCity::start_as(&setup.on_three_nodes()).await;
    let founder = city.founder().await;
    let first = stream_is_the_feed(&city, &broker, &founder.token).await as u64;
    broker.kill();
    city.somebody().await;
    setup.clock.forward(std::time::Duration::from_secs(2 * 24 * 3_600));
    let by_founder = city.by(1, &founder);
    let late = until("the feed is trimmed", async || {
        let late = by_founder.get("/v1/events?after=0").await;
        (late.status == 410).then_some(late)
    })
    .await;
    let oldest = late.json()["oldest"].clone();
    city.somebody().await;
    broker.run().await;
    let page = by_founder.get(&format!("/v1/events?after={}", oldest.as_str().unwrap())).await;
    let events = page.ok(200)["events"].as_array().unwrap().clone();
    let stream = broker.jetstream().await.get_stream("marisol").await.unwrap();
    let (gap, after) = until("the stream goes on", async || {
        let last = stream.get_info().await.ok()?.state.last_sequence;
        let mut messages = Vec::new();
        for sequence in first + 1..=last {
            let message = stream.get_raw_message(sequence).await.unwrap();
            messages.push(serde_json::from_slice::<Value>(&message.payload).unwrap());
        }
        let gap = messages.iter().position(|message| message["type"] == "gap")?;
        let after = messages.split_off(gap + 1);
        (after.len() >= events.len()).then(|| (messages[gap].clone(), after))
    })
    .await;
    assert_eq!(gap["oldest"], oldest);
    assert_eq!(after, events);
    city.end().await;
}

/// From a NATS stream that deletes events once they are read, the node could not find out which
/// events were published already, and would publish all of them again.
#[tokio::test(flavor = "multi_thread")]
async fn nats_stream_that_deletes_events_after_reading_is_rejected() {
    let dir = tempfile::tempdir().unwrap();
    let Some(broker) = Broker::start(dir.path().to_owned()).await else { return };
    let forgetful = jetstream::stream::Config {
        name: "marisol".to_owned(),
        subjects: vec!["city.>".to_owned()],
        retention: jetstream::stream::RetentionPolicy::WorkQueue,
        ..Default::default()
    };
    broker.jetstream().await.create_stream(forgetful).await.unwrap();
    let city = TestCity::start_as(
        &CitySetup { tables: tables(&broker), ..CitySetup::default() }.on_three_nodes(),
    )
    .await;
    city.somebody().await;
    until("the leader has refused it twice", async || {
        let metrics = city.at(city.leader().await).get("/metrics").await.text();
        let failures = metrics.lines().find_map(|it| it.strip_prefix("fd_sink_failures_total "))?;
        (failures.parse::<u64>().unwrap() >= 2).then_some(())
    })
    .await;
    let stream = broker.jetstream().await.get_stream("marisol").await.unwrap();
    assert_eq!(stream.get_info().await.unwrap().state.last_sequence, 0);
    city.end().await;
}

/// TOML sections for the configuration of nodes that use this broker.
fn tables(broker: &Broker) -> String {
    let url = broker.url();
    format!(
        "[sinks.nats]\nenabled = true\nurl = \"{url}\"\nstream = \"marisol\"\n\
         subject_prefix = \"city\""
    )
}

#[tokio::test(flavor = "multi_thread")]
async fn nats_stream_contains_the_same_events_as_the_feed_after_failures() {
    let dir = tempfile::tempdir().unwrap();
    let Some(mut broker) = Broker::start(dir.path().to_owned()).await else { return };
    let tables = tables(&broker);
    let mut city =
        TestCity::start_as(&CitySetup { tables, ..CitySetup::default() }.on_three_nodes()).await;
    let founder = city.founder().await;
    city.kitchen(&founder, "Casa Marisol").await;
    let first = stream_is_the_feed(&city, &broker, &founder.token).await;

    // The broker is killed in the middle and returns with its data.
    for round in 0..10 {
        if round == 5 {
            broker.kill();
        }
        city.somebody().await;
    }
    broker.run().await;
    let second = stream_is_the_feed(&city, &broker, &founder.token).await;
    assert!(second >= first + 10);

    // The leader stops while many events are being published.
    let people = async {
        for _ in 0..10 {
            city.somebody().await;
        }
    };
    people.await;
    let leader = city.leader().await;
    city.stop_node(leader).await;
    let next = city.leader().await;
    city.at(next).with(&founder.token).get("/v1/me").await.ok(200);
    let third = stream_is_the_feed(&city, &broker, &founder.token).await;
    assert!(third >= second + 10);

    // A broker that has lost its files gets all events again.
    broker.kill();
    std::fs::remove_dir_all(&broker.dir).unwrap();
    broker.run().await;
    let login =
        serde_json::json!({"login": founder.login, "password": crate::city::FOUNDER_PASSWORD});
    city.at(next).post("/login", login).await.ok(200);
    let fourth = stream_is_the_feed(&city, &broker, &founder.token).await;
    assert!(fourth > third);
    city.end().await;
}
