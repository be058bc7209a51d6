//! Tests whole orders in a browser whose network and storage fail.

use super::apps::{add_markup, stories_of};
use super::browser::{MARKUP, run_stories, web_folder};
use crate::city::TestCity;

/// Runs `npm run network` in `web/`. `FD_SEED` repeats the losses of an earlier run.
#[tokio::test(flavor = "multi_thread")]
async fn people_use_the_apps() {
    let Some(web) = web_folder().await else { return };
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, &format!("Casa Marisol {MARKUP}")).await;
    let (courier, customer) = (city.courier(&founder).await, city.somebody().await);
    add_markup(&city, &founder, &kitchen, [&courier.person, &customer]).await;
    let mut stories = stories_of(&city, [&kitchen.staff, &courier.person, &customer]);
    stories.args(["run", "network"]).current_dir(&web);
    run_stories(stories).await;
    city.end().await;
}
