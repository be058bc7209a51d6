//! Tests backup and cold storage with real S3 servers, and reads the tables with DuckDB.

use super::crowd::Crowd;
use super::{Shop, all_rows, folders, move_all, start_run};
use crate::city::{PATIENCE, until};
use crate::cluster::backup::{fdnode, make_base, shipped};
use crate::cluster::restores::keys_backed_up;
use crate::shops::{call, parcel};
use serde_json::{Value, json};
use std::path::Path;
use test_needs::{S3Program, S3Server};

/// Runs the views in the first argument, then prints the rows of each further one as JSON.
const DUCKDB: &str = "
import duckdb, json, sys
db = duckdb.connect(config={'autoinstall_known_extensions': False})
db.execute(sys.argv[1])
print(json.dumps([db.execute(query).fetchall() for query in sys.argv[2:]], default=str))";

async fn query(shop: &Shop, (python, place): (&Path, &Path), queries: &[&str]) -> Value {
    let views = shop.fdctl(&["cold", "sql", "--at", &place.display().to_string()]).await.unwrap();
    let mut command = tokio::process::Command::new(python);
    let ended = command.args(["-c", DUCKDB, &views]).args(queries).output().await.unwrap();
    assert!(ended.status.success(), "{}", String::from_utf8_lossy(&ended.stderr));
    serde_json::from_slice(&ended.stdout).unwrap()
}

/// Moves everything, and compares the tables with the API.
async fn tables_agree(shop: &Shop, duckdb: (&Path, &Path)) {
    move_all(&shop.desk()).await;
    let orders = all_rows(&shop.desk(), "/v1/admin/orders?limit=100").await;
    let cents = |money: &Value| money["amount"].as_i64().unwrap();
    let total: i64 = orders.iter().map(|order| cents(&order["receipt"]["total"])).sum();
    let refunds = orders.iter().filter_map(|it| it["refunds"].as_array()).flatten().count();
    let mut balances = all_rows(&shop.desk(), "/v1/admin/balances?limit=100").await;
    balances.sort_by_key(|it| it["holder"].to_string());
    let balances =
        Vec::from_iter(balances.iter().map(|it| json!([it["holder"], cents(&it["amount"])])));
    let queries = [
        "SELECT count(*), sum(total) FROM orders",
        "SELECT count(*) FROM refunds",
        "SELECT sum(amount) FROM postings",
        "SELECT holder, sum(amount) FROM postings GROUP BY holder ORDER BY holder",
        "SELECT count(*) - count(DISTINCT log_index) FROM audit",
    ];
    let expected = json!([[[orders.len(), total]], [[refunds]], [[0]], balances, [[0]]]);
    assert_eq!(query(shop, duckdb, &queries).await, expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn duckdb_gets_the_totals_of_the_api_after_a_crash_a_recall_and_a_restore_with_minio() {
    Box::pin(crash_recall_and_restore(S3Program::Minio)).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn duckdb_gets_the_totals_of_the_api_after_a_crash_a_recall_and_a_restore_with_seaweedfs() {
    Box::pin(crash_recall_and_restore(S3Program::SeaweedFs)).await;
}

async fn crash_recall_and_restore(program: S3Program) {
    let (dir, mut setup) = folders();
    let python = test_needs::python_program("duckdb", "python");
    let server =
        S3Server::start_as(program, &dir.path().join("s3"), &["history", "backup", "vault"]);
    let (Some(python), Some(server)) = (python, server) else { return };
    let reach = format!("endpoint = \"{}\", credentials_file = \"s3\"", server.endpoint());
    let (lines, copy) = (reach.replace(", ", "\n"), dir.path().join("copy"));
    setup.tables = format!(
        "[cold]\nto = \"s3://history/marisol\"\n{lines}\ncopy = {{ to = {copy:?} }}\n\
         [backup]\nto = \"s3://backup/marisol\"\n{lines}\nevery_s = 1\n\
         vault = {{ to = \"s3://vault/marisol\", {reach} }}\n"
    );
    setup.files = vec![("s3", S3Server::CREDENTIALS.to_owned())];
    let (mut shop, duckdb) = (Shop::open(setup, 1).await, (&*python, &*copy));
    let crowd = Crowd::gather(&shop, [2, 10, 5], 100).await;
    let id = shop.deliver(&shop.ana, "a", &shop.order_body()).await;
    crowd.orders(&shop, 40).await;

    // The node dies when the files of its orders are written, or soon after.
    start_run(&shop.desk()).await;
    let is_written =
        || std::fs::read_dir(copy.join("tables/order_lines")).is_ok_and(|it| it.count() > 1);
    until("orders are written", async || is_written().then_some(())).await;
    shop.city.kill_node(1).await;
    shop.city.start_node(1).await;
    tables_agree(&shop, duckdb).await;
    keys_backed_up(&shop.city, 1, &shop.founder).await;
    let then = make_base(&shop.city, 1, &shop.founder).await;
    shop.refund(&id, "a").await.ok(201);
    crowd.orders(&shop, 10).await;
    tables_agree(&shop, duckdb).await;
    let page = include_str!("../../../../docs/operate/history-queries.md");
    let examples: Vec<_> =
        page.split("```sql").skip(1).map(|it| it.split("```").next().unwrap()).collect();
    let results = query(&shop, duckdb, &examples).await;
    assert_eq!(results.as_array().unwrap().iter().filter(|rows| rows[0].is_array()).count(), 5);

    // The restored city knows neither the refund nor the later orders, whose files still exist.
    shipped(&shop.city, &shop.founder, shop.city.applied()).await;
    shop.city.stop_all().await;
    shop.city.lose_everything();
    fdnode(shop.city.config(1), &["restore", "--index", &then.to_string()]).unwrap();
    shop.city.start_all().await;
    shop.founder = shop.city.founder().await;
    shop.desk().post("/v1/admin/cluster/open", json!({})).await.ok(200);
    shop.city.log(1).read_barrier(PATIENCE).await.unwrap();
    tables_agree(&shop, duckdb).await;
    assert_eq!(all_rows(&shop.desk(), "/v1/admin/orders?limit=100").await.len(), 41);
    shop.fdctl(&["cold", "verify", "--full"]).await.unwrap();
    let config = shop.city.file(1).display().to_string();
    let pruned = shop.fdctl(&["cold", "prune", "--config", &config]).await.unwrap();
    assert!(pruned.starts_with("Deleted: 0 files"), "{pruned}");
    assert_eq!(shop.desk().get(&format!("/v1/order/{id}/proof/photo")).await.status, 200);
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn tables_tell_the_kinds_of_orders_apart_and_the_key_of_a_request_outlasts_the_move() {
    let Some(python) = test_needs::python_program("duckdb", "python") else { return };
    let (dir, setup) = folders();
    let shop = Shop::open(setup, 1).await;
    let (desk, at) =
        (shop.desk(), |rest: &str| format!("/v1/restaurant/{}/{rest}", shop.kitchen.id));
    let mut body = shop.order_body();
    for from_page in [false, true] {
        body["from_own_page"] = json!(from_page);
        shop.deliver(&shop.ana, &from_page.to_string(), &body).await;
    }
    let cook = shop.city.by(1, &shop.kitchen.staff);
    let till = parcel(json!({"external_id": "7"}));
    let request = async || cook.post_keyed(&at("deliveries"), "first", &till).await.ok(201);
    let id = request().await["order_id"].take();
    cook.post(&at(&format!("deliveries/{}/cancel", id.as_str().unwrap())), json!({})).await.ok(200);
    desk.patch(&at("shop"), json!({"delivered_by": "restaurant"})).await.ok(200);
    let own = cook.post(&at("phone-orders"), call(&shop.kitchen.ramen, json!({}))).await.ok(201);
    let path = at(&format!("order/{}/own-delivery", own["order_id"].as_str().unwrap()));
    cook.post(&path, json!({"status": "delivered"})).await.ok(200);
    let place = dir.path().join("to");
    tables_agree(&shop, (&python, &place)).await;
    let kinds = "SELECT concat_ws(' ', source, delivered_by, courier_fee) FROM orders ORDER BY 1";
    let expected = ["app city", "courier_request city 0", "own_page city", "phone restaurant"];
    assert_eq!(query(&shop, (&python, &place), &[kinds]).await[0], json!(expected.map(|it| [it])));
    assert_eq!(request().await["state"], "cancelled");
    shop.city.end().await;
}
