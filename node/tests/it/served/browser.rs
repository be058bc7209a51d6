//! Tests in a real browser the way from an empty folder to a paid order, and back from a lost disk.

use super::process::ServedNode;
use crate::city::{FOUNDER, FOUNDER_PASSWORD, until};
use crate::fake_stripe::{Bank, FakeStripe};
use crate::mail_server::MailServer;
use crate::site::browser::{MARKUP, run_stories, web_folder};
use crate::site::extract::{CENTRE, write_marisol};
use serde_json::json;
use test_needs::S3Server;
use tokio::process::Command;

/// Its name puts it among the tests that need a browser.
#[tokio::test(flavor = "multi_thread")]
async fn people_use_the_apps() {
    launch_in("chromium").await;
}

mod in_webkit {
    #[tokio::test(flavor = "multi_thread")]
    async fn people_use_the_apps() {
        if ["Xvfb", "xdotool"].iter().all(|program| test_needs::program(program).is_some()) {
            super::launch_in("webkit").await;
        }
    }
}

/// Prepares an empty server. With `FD_PACKAGE`, it is a new Debian system that installs that package
/// and runs the city under systemd.
fn empty_server() -> ServedNode {
    let mut node = ServedNode::new();
    if let Ok(package) = std::env::var("FD_PACKAGE") {
        let script = concat!(env!("CARGO_MANIFEST_DIR"), "/../ops/try-installed.sh");
        node.prefix = vec![script.to_owned(), package];
    }
    node
}

/// Runs `web/tests/launch/served.story.ts`, and restores its city on another server.
async fn launch_in(engine: &str) {
    let Some(web) = web_folder().await else { return };
    let outside = tempfile::tempdir().unwrap();
    let [buckets, extract, keys] = ["s3", "town.osm.pbf", "keys"].map(|it| outside.path().join(it));
    let Some(store) = S3Server::start(&buckets, &["backup"]) else { return };
    let Some(mail) = MailServer::start().await else { return };
    let stripe = FakeStripe::start().await;
    write_marisol(&extract);

    let mut node = empty_server();
    node.start(&["--name", "Vallemar", "--centre", "43.55,-5.92", "--language", "en"]).await;
    let link = node.link().await;
    let secrets = stripe.files();
    let told = json!({
        "link": link, "extract": extract, "keys": keys, "store": store.endpoint(),
        "mailPort": mail.port.to_string(), "mailbox": mail.printed.path(),
        "stripe": stripe.url, "stripeKey": secrets[0].1, "webhookSecret": secrets[1].1,
        "card": stripe.card(Bank::Pays),
    });
    let places = [3, 5].map(|house| {
        let street = format!("Calle del Faro {house}");
        let longitude = CENTRE.1 + f64::from(house) * 0.0005;
        json!({"street": street, "latitude": CENTRE.0, "longitude": longitude})
    });
    let mut stories = Command::new("node");
    stories
        .args(["--test-reporter=spec", "tests/launch/served.story.ts"])
        .current_dir(web)
        .env("FD_ENGINE", engine)
        .envs([("FD_SERVED", told.to_string()), ("FD_PLACES", json!(places).to_string())])
        .envs([("FD_OPERATOR", FOUNDER), ("FD_OPERATOR_PASSWORD", FOUNDER_PASSWORD)])
        .envs([("FD_NODES", link.split("/desk").next().unwrap()), ("FD_MARKUP", MARKUP)]);
    run_stories(stories).await;
    let is_taken = async || stripe.intents().pop().filter(|it| it["status"] == "succeeded");
    let taken = until("Stripe has taken the money", is_taken).await;

    drop(node);
    let mut node = empty_server();
    node.start(&["--restore", keys.to_str().unwrap()]).await;
    let desk = node.by(&node.log_in().await);
    let order = desk.get("/v1/admin/orders").await.ok(200)["data"][0].take();
    assert_eq!(order["delivery_state"], "delivered", "{order}");
    assert_eq!(order["receipt"]["total"]["amount"], taken["amount_received"]);
    let has_map =
        async || Some(desk.get("/v1/city").await.ok(200)).filter(|it| it["map"].is_object());
    assert_eq!(until("the map is back", has_map).await["payment"]["gateway"], "stripe");
}
