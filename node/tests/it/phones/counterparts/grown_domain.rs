//! Tests against Pebble that servers which join a city with a domain get names and certificates.

use super::pebble::Pebble;
use crate::city::until;
use crate::http::Api;
use crate::served::invitations::invite;
use crate::served::process::ServedNode;
use serde_json::json;
use std::net::SocketAddr;

const DOMAIN: &str = "food.example.test";

#[tokio::test(flavor = "multi_thread")]
async fn joined_servers_get_certificates_and_apps_learn_their_names() {
    let Some(pebble) = Pebble::start(3_600).await else { return };
    let mut nodes = [(); 3].map(|()| ServedNode::new());
    let hosts = ["", "node1.", "node2.", "node3."].map(|name| format!("{name}{DOMAIN}"));
    let (mut browser, mut urls) = (pebble.browser(), Vec::new());
    for (host, node) in hosts.iter().zip([0, 0, 1, 2]) {
        pebble.resolve(host, "127.0.0.1").await;
        browser = browser.resolve(host, SocketAddr::from(([127, 0, 0, 1], 0)));
        urls.push(format!("https://{host}:{}", nodes[node].ports[0]));
    }
    let browser = browser.build().unwrap();
    let (ca, port) = (pebble.own_certificate(), pebble.check_port.to_string());
    let authority = ["--acme-directory", &pebble.directory, "--acme-ca", ca.to_str().unwrap()];
    let options = ["--domain", DOMAIN, "--listen", "127.0.0.1", "--acme-port", &port];
    nodes[0].start(&[&options[..], &authority].concat()).await;
    let api = Api::new(browser.clone(), urls[0].clone());
    until("the city serves HTTPS", async || api.try_get("/health").await).await;
    let login = api.post("/v1/first-operator", nodes[0].claim_request().await).await.ok(200);
    let desk = api.with(login["access_token"].as_str().unwrap());
    for node in &mut nodes[1..] {
        let (token, _) = invite(&desk, json!({"address": "127.0.0.1"})).await;
        let port = node.ports[2].to_string();
        node.start(&["--join", &token, "--acme-port", &port]).await;
    }

    let lists_all = async |url: &String| {
        let api = Api::new(browser.clone(), url.clone());
        let ask =
            async || api.try_get("/v1/city").await.filter(|it| it.json()["nodes"] == json!(urls));
        until(&format!("{url} lists all nodes"), ask).await;
        let request = browser.get(format!("{url}/v1/city")).header("Origin", &urls[3]);
        assert_eq!(request.send().await.unwrap().headers()["access-control-allow-origin"], urls[3]);
    };
    for url in &urls {
        lists_all(url).await;
    }
    for (node, url) in nodes.iter_mut().zip(&urls[1..]) {
        node.start(&[]).await;
        lists_all(url).await;
    }
}
