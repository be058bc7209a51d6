//! Tests in a real browser the way from an empty city to a delivered order.

use super::browser::{MARKUP, run_stories, web_folder};
use crate::city::{FOUNDER, FOUNDER_PASSWORD, TestCity};
use tokio::process::Command;

/// Runs `web/tests/launch`. Its name puts it among the tests that need a browser.
#[tokio::test(flavor = "multi_thread")]
async fn people_use_the_apps() {
    let Some(web) = web_folder().await else { return };
    let city = TestCity::start().await;
    let mut stories = Command::new("npm");
    stories
        .args(["run", "launch"])
        .current_dir(web)
        .env("FD_NODES", [1, 2, 3].map(|node| city.url(node)).join(","))
        .envs([("FD_OPERATOR", FOUNDER), ("FD_OPERATOR_PASSWORD", FOUNDER_PASSWORD)])
        .env("FD_MARKUP", MARKUP);
    run_stories(stories).await;
    city.end().await;
}
