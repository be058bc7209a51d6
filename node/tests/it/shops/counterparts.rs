//! Reads a restaurant's page with extruct, and requests a courier with a generated client.

use crate::city::{CitySetup, TestCity, until};
use crate::few_couriers::town::Town;
use crate::people::profile;
use crate::receiver::Receiver;
use api::codes::Code;
use serde_json::{Value, json};
use std::path::Path;
use tokio::process::Command;

const EXTRUCT: &str = "
import extruct, json, lxml.html, sys
page = lxml.html.fromstring(sys.argv[1])
print(json.dumps([extruct.extract(sys.argv[1], syntaxes=['json-ld'])['json-ld'],
    [it.text for it in page.xpath('//title | //h1 | (//h2)[1] | //h3 | //li//p[@dir]')],
    len(page.xpath('//script | //img | //comment() | //@onerror'))]))
";

/// Generates a client from the node's document, without the routes that the test does not need.
const GENERATED: &str = "
import json, pathlib, re, subprocess, sys
document, url, key, shop, hook = sys.argv[1:]
api = json.loads(pathlib.Path(document).read_bytes())
api['paths'] = {k: v for k, v in api['paths'].items() if re.search('}/deliver|/webhooks$', k)}
pathlib.Path('api.json').write_text(json.dumps(api))
pathlib.Path('config.json').write_text(json.dumps({'post_hooks': []}))
subprocess.run([sys.executable, '-m', 'openapi_python_client', 'generate', '--meta=none',
    '--path=api.json', '--config=config.json', '--output-path=fd'], check=True, stdout=sys.stderr)

from fd import AuthenticatedClient, models as m
from fd.api.restaurants import (post_restaurant_delivery_quotes as quote,
    post_restaurant_deliveries as create, patch_restaurant_deliveries_by_id as change,
    post_restaurant_deliveries_cancel as cancel, get_restaurant_deliveries as every)
from fd.api.webhooks import post_v1_webhooks as subscribe
client = AuthenticatedClient(url, key, httpx_args={'trust_env': False})
assert subscribe.sync(client=client, body=m.NewWebhook(url=hook, restaurant_id=shop)).webhook_id
door = m.Address(point=m.Point(lat=43.556, lng=-5.912), lines='Calle Mayor 1')
offer = quote.sync(shop, client=client, body=m.DeliveryQuoteRequest(address=door))
made = create.sync(shop, client=client, body=m.NewDelivery(address=door, recipient='Ana',
    phone='+34611222333', quote_id=offer.quote_id, external_id='1042', cash_to_collect=900))
assert made.fee.amount == offer.fee.amount > 0 and offer.pickup_at < offer.arrival.to
change.sync(shop, made.order_id, client=client, body=m.DeliveryPatch(cash_to_collect=1200))
cancel.sync(shop, made.order_id, client=client)
[only] = every.sync(shop, client=client).data
print(json.dumps([only.state, only.cash_to_collect.amount, only.fee.amount]))
";

pub(crate) async fn run(python: &Path, script: &str, arguments: &[&str]) -> Value {
    let dir = tempfile::tempdir().unwrap();
    let ended = Command::new(python)
        .current_dir(&dir)
        .args(["-c", script])
        .args(arguments)
        .output()
        .await
        .unwrap();
    assert!(ended.status.success(), "{}", String::from_utf8_lossy(&ended.stderr));
    serde_json::from_slice(&ended.stdout).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn extruct_reads_the_page_in_which_owners_texts_stay_text() {
    let Some(python) = test_needs::python_program("extruct", "python") else { return };
    let text = "\"></title></script><!--<img src=x onerror=1> &amp; \\ Zoë 後門";
    let city = TestCity::start().await;
    let (founder, mut about) = (city.founder().await, profile(text));
    (about["description"], about["address"], about["hours"]) =
        (json!(text), json!(text), json!({"friday": ["18:00-02:00"]}));
    let id = city.kitchen_with(&founder, "Odd", about).await.id;
    let words = json!({"en": text});
    let menu = json!({"categories": [{"ref": "all", "title": words, "dishes": ["a", "b"]}],
        "dishes": [{"ref": "a", "title": words, "description": words, "price": 1250},
            {"ref": "b", "title": words, "price": 100, "hidden": true}]});
    let item = json!({"op": "put_menu", "restaurant_id": id, "menu": menu});
    city.by(1, &founder).post("/v1/admin/bulk", json!({"items": [item]})).await.ok(207);
    let read = run(&python, EXTRUCT, &[&city.at(1).get(&format!("/r/{id}")).await.text()]).await;
    assert_eq!([&read[1], &read[2]], [&Value::from_iter([text; 5]), &json!(2)]);
    let (data, dish) = (&read[0][0], "/hasMenu/hasMenuSection/0/hasMenuItem/0");
    for (place, name, expected) in [
        ("", "@type", "Restaurant"),
        ("", "name", text),
        ("", "description", text),
        ("/address", "streetAddress", text),
        ("/address", "addressLocality", "Marisol"),
        ("/address", "addressCountry", "ES"),
        (dish, "name", text),
        (dish, "offers/price", "12.50"),
        (dish, "offers/priceCurrency", "EUR"),
        ("/openingHoursSpecification/0", "dayOfWeek", "Friday"),
        ("/openingHoursSpecification/0", "closes", "02:00"),
    ] {
        assert_eq!(data.pointer(&format!("{place}/{name}")), Some(&json!(expected)));
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn generated_client_quotes_creates_changes_and_cancels_and_gets_webhooks() {
    let Some(python) = test_needs::python_program("openapi-client", "python") else { return };
    let setup = CitySetup {
        tables: "[webhooks]\nplain_on_loopback = true".to_owned(),
        ..CitySetup::default()
    };
    let (town, receiver) = (Town::open(setup, 1).await, Receiver::start().await);
    let key = async |deliveries: bool| {
        let body = json!({"label": "till", "restaurant_id": town.kitchen.id,
            "scopes": ["webhooks"], "deliveries": deliveries});
        town.desk().post("/v1/keys", body).await.ok(201)["bearer"].as_str().unwrap().to_owned()
    };
    let (with, without) = (key(true).await, key(false).await);
    for (key, route) in [(&with, "orders"), (&without, "deliveries")] {
        assert_eq!(
            town.city.at(1).with(key).get(&town.at_shop(route)).await.code(),
            Code::ScopeMissing
        );
    }
    // The node makes the document at low priority. On a busy machine that can take longer than the
    // deadline of a request, so it is read by a client that repeats requests.
    let document = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&document, town.city.at(1).get("/openapi.json").await.ok(200).to_string())
        .unwrap();
    let path = document.path().to_str().unwrap();
    let arguments = [path, town.city.url(1), &with, &town.kitchen.id, &receiver.url("/till")];
    assert_eq!(run(&python, GENERATED, &arguments).await, json!(["cancelled", 1200, 0]));
    for name in ["order.accepted", "delivery.opened", "order.changed", "order.cancelled"] {
        until(name, async || {
            receiver
                .got()
                .iter()
                .any(|it| it.event()["type"].as_str().unwrap().contains(name))
                .then_some(())
        })
        .await;
    }
    town.city.end().await;
}

/// Lists the windows of each rule in milliseconds. A time that the clocks skip follows the gap, and
/// a window that they repeat lasts to its second end.
const DATEUTIL: &str = "
import json, sys
from datetime import datetime, timedelta
from dateutil import rrule, tz
def moment(day, minute, zone, fold):
    at = (day + timedelta(minutes=minute)).replace(tzinfo=tz.gettz(zone), fold=fold)
    while not tz.datetime_exists(at): at += timedelta(minutes=1)
    return int(at.timestamp()) * 1000
def windows(zone, rule):
    dates, day = rrule.rruleset(), datetime.fromisoformat
    dates.rrule(rrule.rrule(rrule.WEEKLY, day(rule['first_day']), until=day(rule['last_day']),
        byweekday=rule['weekdays']))
    for skipped in rule['skipped']: dates.exdate(day(skipped))
    start, end = rule['window']['from'], rule['window']['to']
    for date in dates:
        begins = moment(date, start, zone, 0)
        yield [begins, max(moment(date, end + 1440 * (end <= start), zone, 1), begins + 900000)]
print(json.dumps([list(windows(*it)) for it in json.loads(sys.argv[1])]))
";

#[tokio::test(flavor = "multi_thread")]
async fn windows_of_standing_deliveries_equal_those_of_dateutil_for_a_year() {
    use domain::calendar::{LocalDate, Range};
    let Some(python) = test_needs::python_program("dateutil", "python") else { return };
    let date = |text: &str| text.parse::<LocalDate>().unwrap();
    let mut rules = Vec::new();
    for zone in ["Europe/Madrid", "Europe/Lisbon", "America/Santiago", "Australia/Lord_Howe"] {
        for (from, to) in [(420, 480), (120, 180), (90, 150), (1_410, 30), (0, 60)] {
            for weekdays in [&[0, 1, 2, 3, 4][..], &[5, 6]] {
                let rule = domain::shop::StandingSchedule {
                    weekdays: weekdays.iter().copied().collect(),
                    window: Range { from, to },
                    ready_minute: None,
                    first_day: Some(date("2024-01-03")),
                    last_day: Some(date("2025-01-05")),
                    skipped: ["2024-02-29", "2024-12-25", "2024-06-01"].map(date).into(),
                };
                rules.push((zone, rule));
            }
        }
    }
    let theirs = run(&python, DATEUTIL, &[&json!(rules).to_string()]).await;
    for (place, (zone, rule)) in rules.iter().enumerate() {
        let windows = rule.dates_from(date("2023-12-01")).map(|it| rule.window_on(it, zone));
        let ours = Vec::from_iter(windows.map(|it| [it.from.0, it.to.0]));
        assert!(ours.len() > 100);
        assert_eq!(json!(ours), theirs[place], "{zone} {rule:?}");
    }
}
