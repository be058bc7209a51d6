//! Tests the headers that protect answers in browsers and caches.

use crate::city::{CitySetup, FOUNDER, FOUNDER_PASSWORD, TestCity};
use serde_json::json;

#[tokio::test(flavor = "multi_thread")]
async fn logins_and_personal_answers_are_not_cached() {
    let city = TestCity::start().await;
    let login = json!({"login": FOUNDER, "password": FOUNDER_PASSWORD});
    let ana = city.by(1, &city.somebody().await);
    for answer in [
        city.at(1).post("/v1/login", login).await,
        ana.get("/v1/me").await,
        ana.get("/v1/me/export").await,
    ] {
        assert_eq!((answer.status, answer.header("cache-control")), (200, Some("no-store")));
        assert_eq!(answer.header("strict-transport-security"), None, "plain HTTP");
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn https_answers_tell_browsers_to_keep_to_https() {
    let key = rcgen::KeyPair::generate().unwrap();
    let names = rcgen::CertificateParams::new(["127.0.0.1".to_owned()]).unwrap();
    let pem = names.self_signed(&key).unwrap().pem();
    let trusted = reqwest::Certificate::from_pem(pem.as_bytes()).unwrap();
    let files = vec![("https.pem", pem), ("https.key", key.serialize_pem())];
    let mut city = TestCity::prepare(&CitySetup { files, ..CitySetup::default() }).only_first();
    let dir = city.dir().to_owned();
    city.configure(|config| {
        config.http.certificate = Some(dir.join("https.pem"));
        config.http.key = Some(dir.join("https.key"));
    });
    city.try_start_node(1).await.unwrap();
    let browser = reqwest::Client::builder().no_proxy().tls_certs_only([trusted]).build().unwrap();
    let url = city.url(1).replace("http:", "https:") + "/health";
    let answer = browser.get(url).send().await.unwrap();
    assert_eq!(answer.headers()["strict-transport-security"], "max-age=31536000");
    city.end().await;
}
