//! Tests reloading and stopping.

use crate::fakes::{FakeNode, RARELY, SOON, TestDirectory, city, text_of, write};
use axum::body::Body;
use hyper_util::rt::TokioIo;
use std::process::Stdio;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, BufReader};
use tokio::process::Command;
use tokio::time::timeout;

#[tokio::test]
async fn reload_keeps_health_and_waiting_requests_and_forgets_removed_cities() {
    let (one, two) = (FakeNode::start("one", 1), FakeNode::start("two", 2));
    let (first, second) = (city(1, &[&one]), city(2, &[&two]));
    let directory = TestDirectory::start(&[RARELY, &first]).await;
    let (held, ()) = tokio::join!(directory.ask("POST /held"), async {
        one.holds.notified().await;
        one.set("frozen", true);
        directory.reload(&[RARELY, &second, &first]).await.unwrap();
        directory.until(&one, "ready").await;
        assert_eq!(directory.ask("GET /v1/orders").await, "two?");
        directory.reload(&[RARELY, &second]).await.unwrap();
        one.release.notify_one();
    });
    assert_eq!(held, "one?");
    assert_eq!(directory.ask("GET /v1/orders|fd-city: alba").await, "no_city");
    assert!(!directory.ask("GET /metrics").await.contains(&one.url));
}

#[tokio::test]
async fn wrong_file_is_refused_with_its_cause_while_the_last_good_one_goes_on() {
    let (one, two) = (FakeNode::start("one", 1), FakeNode::start("two", 2));
    let good = city(1, &[&one]) + &city(2, &[&two]);
    let directory = TestDirectory::start(&[RARELY, &good]).await;
    for (wrong, label, cause) in [
        (String::new(), "file", "cities: at least one"),
        (format!("{good}[["), "file", "line 20"),
        (good.replace("number = 2", "number = 1"), "file", "cities[1].number: another city"),
        (good.replace("berna", "alba"), "file", "cities[1].slug: another city"),
        (good.replace("2.geojson", "directory.toml"), "boundary", "not valid GeoJSON"),
        (format!("{good}ca = \"1.geojson\""), "certificate", "has no certificate in PEM form"),
        (format!("certificate = \"a\"\nkey = \"b\"\n{good}"), "certificate", "No such file"),
        (city(1, &[&two]), "nodes", "belongs to the city berna"),
        (good.replace("number = 2", "number = 3"), "nodes", "not to berna with number 3"),
    ] {
        directory.reload(&[RARELY, &wrong]).await.unwrap_err();
        let ready = directory.ask("GET /ready").await;
        assert!(ready.contains("\"ready\":true") && ready.contains(cause), "{ready}");
        let metric = format!("fddirectory_reload_refused{{cause=\"{label}\"}} 1");
        assert!(directory.ask("GET /metrics").await.contains(&metric), "{cause}");
        assert_eq!(directory.ask("GET /v1/orders?city=berna").await, "two");
    }
    std::fs::remove_file(directory.dir.path().join("2.geojson")).unwrap();
    assert!(directory.ask("GET /v1/cities/berna/boundary").await.contains("Polygon"));

    let moved = write(directory.dir.path(), 1, &format!("{RARELY}{good}"));
    directory.reloader.reload(&moved).await.unwrap();
    assert!(directory.ask("GET /ready").await.contains("`listen` has changed"));
    directory.reload(&[RARELY, &good]).await.unwrap();
    assert_eq!(directory.ask("GET /ready").await, r#"{"ready":true}"#);
    assert!(!directory.ask("GET /metrics").await.contains("reload_refused{"));
}

#[tokio::test]
async fn stop_closes_port_streams_sockets_and_polls_while_a_request_finishes() {
    let (one, two) = (FakeNode::start("one", 1), FakeNode::start("two", 2));
    let directory = TestDirectory::start(&[RARELY, &city(1, &[&one]), &city(2, &[&two])]).await;
    let stream = directory.send("GET /stream", Body::empty()).await;
    let socket = directory.send("GET /socket|connection: upgrade|upgrade: echo", Body::empty());
    let mut socket = TokioIo::new(hyper::upgrade::on(socket.await).await.unwrap());
    let poll = directory.ask("GET /held?wait_s=30&city=2");
    let (held, polled, ()) = tokio::join!(directory.ask("POST /held"), poll, async {
        tokio::join!(one.holds.notified(), two.holds.notified());
        directory.stop.cancel();
        assert_eq!(text_of(stream).await, "");
        timeout(SOON, socket.read_u8()).await.unwrap().unwrap_err();
        api::server::listen(directory.at).expect("the port is free for a successor");
        one.release.notify_one();
    });
    assert_eq!((held.as_str(), polled.as_str()), ("one?", "no_node"));
    timeout(SOON / 4, directory.serving).await.unwrap().unwrap();
}

#[tokio::test]
async fn program_reads_its_file_again_on_sighup_and_logs_the_result() {
    let (dir, one) = (tempfile::tempdir().unwrap(), FakeNode::start("one", 1));
    let good = city(1, &[&one]);
    let mut command = Command::new(env!("CARGO_BIN_EXE_fddirectory"));
    command.arg("--config").arg(write(dir.path(), 0, &good));
    let mut program = command.stderr(Stdio::piped()).kill_on_drop(true).spawn().unwrap();
    let mut log = BufReader::new(program.stderr.take().unwrap()).lines();
    let mut logged = async |text: &str| loop {
        let line = timeout(SOON, log.next_line()).await.unwrap().unwrap().unwrap();
        assert!(!line.contains('\x1b'), "colours outside a terminal: {line:?}");
        if line.contains(text) {
            break;
        }
    };
    logged("ready for requests").await;
    for (text, line) in [(good.repeat(2), "another city has the same"), (good, "was reloaded")] {
        write(dir.path(), 0, &text);
        let signal = format!("kill -HUP {}", program.id().unwrap());
        assert!(Command::new("sh").args(["-c", &signal]).status().await.unwrap().success());
        logged(line).await;
    }
}
