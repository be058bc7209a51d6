//! Tests nodes and programs with a backup that the test reads or changes through `archive`.

use super::backup::{fdnode, make_base, place};
use crate::city::{TestCity, until};
use archive::{Archive, Destination, Keys};
use serde_json::json;
use std::sync::Arc;

/// Opens the backup of a city whose configuration names a folder.
fn backup_of(city: &TestCity) -> Archive {
    let to = city.config(1).backup.place.to.clone().unwrap();
    let keys = Arc::new(Keys::new(&[Keys::of_city(&[0; 32])]));
    Archive::open(&Destination { to, ..Destination::default() }, keys, "0.5.0").unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_gets_a_format_that_release_0_4_refuses_once_the_city_has_level_5() {
    let (_place, setup) = place();
    let mut city = TestCity::prepare(&setup).only_first();
    city.set_newest_level(1, Some(4));
    city.start_all().await;
    let (archive, founder) = (backup_of(&city), city.founder().await);
    make_base(&city, 1, &founder).await;
    assert_eq!(archive.format().await.unwrap(), 1, "the city can still go back");
    city.stop_all().await;

    city.set_newest_level(1, None);
    city.start_all().await;
    let desk = city.by(1, &founder);
    until("the city has level 5", async || {
        let answer = desk.post("/v1/admin/cluster/level/raise", json!({"to": 5})).await;
        (answer.status == 200).then_some(())
    })
    .await;
    make_base(&city, 1, &founder).await;
    assert_eq!(archive.format().await.unwrap(), 2);
    fdnode(city.config(1), &["backup", "verify"]).unwrap();
    city.end().await;
}
