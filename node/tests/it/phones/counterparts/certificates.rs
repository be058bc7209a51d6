//! Tests that a city orders and renews its certificates for HTTPS.

use super::pebble::Pebble;
use crate::city::{CitySetup, FOUNDER, FOUNDER_PASSWORD, PATIENCE, TestCity, until};
use crate::people::PASSWORD;
use reqwest::redirect::Policy;
use reqwest::tls::TlsInfo;
use reqwest::{Client, Response};
use rustix::process::Signal;
use serde_json::{Value, json};
use std::net::SocketAddr;

const ISSUED: &str = "Issued certificate serial";
const DESK: &str = "desk.fd.test";

/// A city whose node N is at `nodeN.fd.test`, with its plain port at 127.0.0.N.
struct PublicCity {
    city: TestCity,
    pebble: Pebble,
}

impl PublicCity {
    async fn prepare(pebble: Pebble, directory: &str) -> Self {
        let mut city = TestCity::prepare(&CitySetup::default());
        let mut urls = Vec::new();
        for (node, host) in
            (1..=3).map(|it| (it, format!("node{it}.fd.test"))).chain([(3, DESK.into())])
        {
            pebble.resolve(&host, &format!("127.0.0.{node}")).await;
            urls.push(format!("https://{host}:{}", city.config(node).node.http_listen.port()));
        }
        city.configure(|config| {
            (config.http.public_urls, config.http.desk_host) =
                (urls[..3].to_vec(), Some(DESK.into()));
            config.http.acme = Some(cluster_config::Acme {
                contact: Some("ops@fd.test".to_owned()),
                directory: directory.to_owned(),
                ca: Some(pebble.own_certificate()),
                listen: format!("127.0.0.{}:{}", config.node.id, pebble.check_port).parse().ok(),
                ..cluster_config::Acme::agreed()
            });
        });
        Self { city, pebble }
    }

    /// Creates a client without a TLS session, which would hide a new certificate.
    fn browser(&self, host: &str) -> Client {
        let nodes = SocketAddr::from(([127, 0, 0, 1], 0));
        self.pebble.browser().tls_info(true).resolve(host, nodes).build().unwrap()
    }

    async fn start(&mut self) {
        for node in 1..=3 {
            self.city.try_start_node(node).await.unwrap();
        }
    }

    fn url(&self, node: usize, host: &str, path: &str) -> String {
        format!("https://{host}:{}{path}", self.city.config(node).node.http_listen.port())
    }

    /// Waits until a node serves a host name with a valid certificate.
    async fn health(&self, node: usize, host: &str) -> Response {
        let browser = self.browser(host);
        let ask = async || browser.get(self.url(node, host, "/health")).send().await.ok();
        until(&format!("node {node} serves {host}"), ask).await
    }

    async fn serves_all_hosts(&self) {
        for node in 1..=3 {
            for host in ["node1.fd.test", "node2.fd.test", "node3.fd.test", DESK] {
                assert_eq!(self.health(node, host).await.status(), 200);
            }
        }
    }

    async fn plain(&self, node: usize, host: &str, path: &str) -> Response {
        let client = self.pebble.browser().redirect(Policy::none()).build().unwrap();
        let url = format!("http://127.0.0.{node}:{}{path}", self.pebble.check_port);
        client.get(url).header("host", host).send().await.unwrap()
    }
}

fn certificate(answer: &Response) -> Vec<u8> {
    answer.extensions().get::<TlsInfo>().unwrap().peer_certificate().unwrap().to_vec()
}

#[tokio::test(flavor = "multi_thread")]
async fn three_new_nodes_serve_https_and_a_wrong_name_blocks_no_other() {
    let Some(pebble) = Pebble::start(86_400).await else { return };
    let directory = pebble.directory.clone();
    let mut public = PublicCity::prepare(pebble, &directory).await;
    public.pebble.resolve("node1.fd.test", "127.0.0.9").await;
    public.start().await;
    let warning = until("the wrong name is reported", async || {
        let health: Value = public.health(2, DESK).await.json().await.unwrap();
        let mut warnings = health["warnings"].as_array()?.iter().filter_map(Value::as_str);
        let of_first = "node1.fd.test has no certificate for HTTPS: ";
        warnings.find(|it| it.starts_with(of_first)).map(str::to_owned)
    })
    .await;
    assert!(warning.contains("connection refused"), "{warning}");
    let page = public.plain(2, "node1.fd.test", "/").await;
    assert_eq!(page.status(), 503);
    assert!(page.text().await.unwrap().contains("connection refused"));
    public.pebble.resolve("node1.fd.test", "127.0.0.1").await;
    public.serves_all_hosts().await;
    assert_eq!(public.pebble.count(ISSUED), 4);

    for (host, origin) in [("NODE2.fd.test:80", 2), ("other.example", 1)] {
        let answer = public.plain(3, host, "/app/?city=marisol").await;
        let target = public.url(origin, &format!("node{origin}.fd.test"), "/app/?city=marisol");
        assert_eq!(
            (answer.status().as_u16(), &answer.headers()["location"]),
            (308, &target.parse().unwrap())
        );
    }
    assert_eq!(public.plain(1, DESK, "/.well-known/acme-challenge/none").await.status(), 404);

    let before = certificate(&public.health(2, "node2.fd.test").await);
    public.city.stop_all().await;
    // These nodes share a process, whose end would otherwise free their ports.
    let port = public.city.config(2).node.raft_listen;
    until("the port is free", async || std::net::TcpListener::bind(port).ok().map(drop)).await;
    public.city.try_start_node(2).await.unwrap();
    assert_eq!(certificate(&public.health(2, "node2.fd.test").await), before, "without a leader");
    public.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn leader_killed_at_any_step_causes_no_second_certificate() {
    let Some(pebble) = Pebble::start(86_400).await else { return };
    let (directory, mut log) = (pebble.directory.clone(), pebble.log.clone());
    let mut public = PublicCity::prepare(pebble, &directory).await;
    public.start().await;
    // The authority logs each request when it arrives, before the leader can store the answer.
    for step in ["sign-me-up", "order-plz", "authZ", "chalZ", "finalize-order", "certZ"] {
        let request = format!("POST /{step}");
        let arrives = log.wait_for(|log| log.contains(&request));
        let has_arrived = tokio::time::timeout(PATIENCE, arrives).await.is_ok();
        assert!(has_arrived, "no {step} in {}", *log.borrow());
        // Otherwise the next leader could take all steps while the killed node starts.
        public.pebble.signal(Signal::STOP);
        let leader = until("a leader", async || public.city.leading()).await;
        public.city.kill_node(leader).await;
        public.city.try_start_node(leader).await.unwrap();
        public.pebble.signal(Signal::CONT);
    }
    public.serves_all_hosts().await;
    assert_eq!(public.pebble.count(ISSUED), 4, "{}", *public.pebble.log.borrow());
    public.city.end().await;
}

/// Opens a stream, waits for the next certificate, and reads a later event from the same stream.
async fn stream_survives_a_renewal(mut public: PublicCity) {
    public.start().await;
    let host = "node1.fd.test";
    let browser = public.browser(host);
    public.health(1, host).await;
    let token = until("the founder logs in", async || {
        let login = json!({"login": FOUNDER, "password": FOUNDER_PASSWORD});
        let answer = browser.post(public.url(1, host, "/login")).json(&login).send().await.ok()?;
        answer.json::<Value>().await.ok()?["access_token"].as_str().map(str::to_owned)
    })
    .await;
    let stream = browser.get(public.url(1, host, "/v1/events/stream")).bearer_auth(token);
    let mut stream = stream.send().await.unwrap().error_for_status().unwrap();
    let first = certificate(&stream);
    let is_new = async || (certificate(&public.health(1, host).await) != first).then_some(());
    until("the certificate is renewed", is_new).await;

    let ana = json!({"name": "Ana", "phone": "+34600123456", "password": PASSWORD});
    let ana = browser.post(public.url(1, host, "/signup")).json(&ana).send().await.unwrap();
    let ana = ana.json::<Value>().await.unwrap()["account_id"].as_str().unwrap().to_owned();
    let mut read = String::new();
    while !read.contains(&ana) {
        let chunk = tokio::time::timeout(PATIENCE, stream.chunk()).await.unwrap().unwrap();
        read += &String::from_utf8_lossy(&chunk.expect("the stream is open"));
    }
    public.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn certificate_is_renewed_before_its_end_and_streams_survive() {
    let Some(pebble) = Pebble::start(36).await else { return };
    let directory = pebble.directory.clone();
    stream_survives_a_renewal(PublicCity::prepare(pebble, &directory).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn certificate_is_renewed_early_if_the_authority_asks_for_it() {
    let Some(pebble) = Pebble::start(600).await else { return };
    let directory = pebble.directory_that_urges_renewal().await;
    stream_survives_a_renewal(PublicCity::prepare(pebble, &directory).await).await;
}
