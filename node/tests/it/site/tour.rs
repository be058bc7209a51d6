//! Runs the commands in `docs/api/tour.md`, an introduction for new users, as a reader would: with
//! bash, curl and three nodes.

use crate::cities::network::Network;
use crate::city::{FOUNDER, FOUNDER_PASSWORD, PATIENCE, TestCity};
use crate::http::{Api, send};
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, Method, StatusCode, Uri, header};
use expect_test::expect;
use tokio::process::Command;

const PAGE: &str = include_str!("../../../../docs/api/tour.md");
/// Folder whose subfolders have the introduction of each release. Its commands must still work.
const RELEASED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../released");

/// Routes that the introduction must contain, with exactly these paths.
const ROUTES: [&str; 13] = [
    "`POST /signup`",
    "`POST /login`",
    "`GET /restaurants?lat=..&lng=..&cuisine=..`",
    "`POST /order`",
    "`GET /order/{order_id}/status`",
    "`POST /rate/{restaurant_id}`",
    "`POST /restaurant/login`",
    "`POST /restaurant/{id}/menu`",
    "`GET /restaurant/{id}/orders`",
    "`PATCH /restaurant/{id}/order/{order_id}/status`",
    "`POST /delivery/login`",
    "`GET /delivery/assignments`",
    "`PATCH /delivery/{id}/order/{order_id}/status`",
];

#[test]
fn tour_page_contains_all_required_routes() {
    for route in ROUTES {
        assert!(PAGE.contains(route), "{route}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn commands_of_the_tour_page_work_with_three_nodes() {
    let Some((said, complained)) = taken(PAGE).await else { return };
    let said: Vec<_> = said.lines().map(without_ids).collect();
    expect![[r#"
        ana has signed up at one node and logged in at another
        on the menu: dsh_..
        Casa Tour <time>
        the same order at two nodes: ord_..
        authorized
        ord_..
        accepted
        off_..
        assigned
        ready
        completed
        5
        end of the tour"#]]
    .assert_eq(&said.join("\n"));
    assert_eq!(complained, "");
}

fn released_pages() -> std::collections::BTreeSet<String> {
    let files = std::fs::read_dir(RELEASED).unwrap().map(|it| it.unwrap().path().join("tour.md"));
    files.filter(|file| file.exists()).map(|it| std::fs::read_to_string(it).unwrap()).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn released_tour_works_through_a_directory_of_two_cities() {
    let Some(()) = tools().await else { return };
    for page in released_pages() {
        let network = Network::start(2).await;
        let urls = [(); 3].map(|()| network.url());
        let (said, complained) = run(&page, network.city(1), urls).await;
        assert!(said.ends_with("end of the tour\n"), "{said}");
        assert_eq!(complained, "");
        network.end().await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn commands_of_the_released_tour_page_still_work() {
    let mut pages = released_pages();
    pages.remove(PAGE); // The test above has already run it.
    assert!(!pages.is_empty(), "released/ holds no earlier tour");
    for page in pages {
        let Some((said, complained)) = taken(&page).await else { return };
        assert!(said.ends_with("end of the tour\n"), "{said}");
        assert_eq!(complained, "");
    }
}

/// Runs the commands of a page and returns their output and errors. `None` if a required tool is
/// missing.
async fn taken(page: &str) -> Option<(String, String)> {
    tools().await?;
    let city = TestCity::start_three().await;
    let front = |node| in_front_of(city.at(node));
    let output = run(page, &city, [front(1).await, front(2).await, front(3).await]).await;
    city.end().await;
    Some(output)
}

/// Skips the test and returns `None` if a tool of the tour is missing.
async fn tools() -> Option<()> {
    for tool in ["bash", "curl"] {
        if Command::new(tool).arg("--version").output().await.is_err() {
            test_needs::skip(format!("the tour needs {tool}, which is not installed"));
            return None;
        }
    }
    Some(())
}

async fn run(page: &str, city: &TestCity, urls: [String; 3]) -> (String, String) {
    let run = Command::new("bash")
        .args(["-eo", "pipefail", "-c", &script(page)])
        .envs(["N1", "N2", "N3"].into_iter().zip(urls))
        .env("FD_LOGIN", FOUNDER)
        .env("FD_PASSWORD", FOUNDER_PASSWORD)
        .env("no_proxy", "127.0.0.1")
        .current_dir(city.dir())
        .kill_on_drop(true)
        .output();
    let run = tokio::time::timeout(PATIENCE * 2, run).await.expect("a tour in time").unwrap();
    let said = String::from_utf8_lossy(&run.stdout).into_owned();
    let complained = String::from_utf8_lossy(&run.stderr).into_owned();
    assert!(run.status.success(), "{said}\n{complained}");
    (said, complained)
}

/// Starts a server that passes requests on to a node, and returns its address. A script is faster
/// than a reader, so its requests wait until the node has caught up, like those of other tests.
async fn in_front_of(node: Api) -> String {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let router = axum::Router::new().fallback(pass).with_state(node);
    tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
    url
}

async fn pass(
    State(node): State<Api>,
    method: Method,
    uri: Uri,
    mut headers: HeaderMap,
    body: Bytes,
) -> (StatusCode, Vec<u8>) {
    headers.remove(header::HOST);
    let answer = send(node.request(method, &uri.to_string()).headers(headers).body(body)).await;
    (StatusCode::from_u16(answer.status).unwrap(), answer.body)
}

/// Joins all code blocks of a page, in their order.
fn script(page: &str) -> String {
    let mut script = String::new();
    let mut inside = false;
    for line in page.lines() {
        match line {
            "```sh" => inside = true,
            "```" => inside = false,
            line if inside => script.extend([line, "\n"]),
            _ => {}
        }
    }
    script
}

/// Replaces ids and times in a line of output, because they differ each time.
fn without_ids(line: &str) -> String {
    let words = line.split(' ').map(|word| match word.split_once('_') {
        Some((prefix, rest)) if prefix.len() == 3 && rest.len() == 26 => format!("{prefix}_.."),
        _ if word.len() >= 10 && word.bytes().all(|b| b.is_ascii_digit()) => "<time>".to_owned(),
        _ => word.to_owned(),
    });
    words.collect::<Vec<_>>().join(" ")
}
