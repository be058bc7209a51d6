//! Tests `fdnode serve --domain` against Pebble.

use super::pebble::Pebble;
use crate::http::Api;
use crate::served::process::ServedNode;
use std::net::SocketAddr;

const DOMAIN: &str = "food.example.test";

#[tokio::test(flavor = "multi_thread")]
async fn domain_is_added_to_a_local_city_and_the_terminal_explains_a_missing_certificate() {
    let Some(pebble) = Pebble::start(3_600).await else { return };
    let mut node = ServedNode::new();
    node.start(&[]).await;
    // The node does not listen there.
    pebble.resolve(DOMAIN, "127.0.0.2").await;
    let (ca, port) = (pebble.own_certificate(), pebble.check_port.to_string());
    let authority = ["--acme-directory", &pebble.directory, "--acme-ca", ca.to_str().unwrap()];
    let options = ["--domain", DOMAIN, "--listen", "127.0.0.1", "--acme-port", &port];
    node.start(&[&options[..], &authority].concat()).await;
    node.printed("No certificate yet: ").await;
    pebble.resolve(DOMAIN, "127.0.0.1").await;
    node.printed("has its certificate").await;

    node.start(&[]).await;
    let url = format!("https://{DOMAIN}:{}", node.ports[0]);
    assert!(node.link().await.starts_with(&format!("{url}/desk/#first=")));
    let browser = pebble.browser().resolve(DOMAIN, SocketAddr::from(([127, 0, 0, 1], 0)));
    let api = Api::new(browser.build().unwrap(), url);
    assert_eq!(api.get("/desk/").await.status, 200);
    api.post("/v1/first-operator", node.claim_request().await).await.ok(200);

    node.start(&["--desk-host", "desk.example.test"]).await;
    node.printed(&format!("Your desk: https://desk.example.test:{}/desk/", node.ports[0])).await;
    assert_eq!(api.get("/desk/").await.status, 404);
}
