//! Tests a node whose system lets it open fewer files and connections than it has clients, and
//! one whose own file is replaced.

use crate::city::{FOUNDER, FOUNDER_PASSWORD, PATIENCE, own_ports, until};
use crate::http::{Api, http, send};
use futures_util::future::join_all;
use serde_json::json;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::timeout;

/// Number of files and connections that the node may open, a common default of systems.
const FILES: u32 = 1_024;
/// Number of clients that connect at once. More than the limit allows.
const PHONES: usize = 2_000;
/// Timeout of a client for connecting. A node that has room for it is much faster.
const CONNECT_WITHIN: Duration = Duration::from_secs(3);

/// A node in its own process, as the only one of its city.
struct Program(Child);

impl Drop for Program {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Writes the configuration of a node, and returns its path.
fn write_config(dir: &Path, ports: &[u16]) -> PathBuf {
    let (http, raft) = (ports[0], ports[1]);
    std::fs::write(dir.join("key"), "A".repeat(43) + "=").unwrap();
    std::fs::write(dir.join("password"), FOUNDER_PASSWORD).unwrap();
    let text = format!(
        "{}
        [node]
        id = 1
        http_listen = \"127.0.0.1:{http}\"
        raft_listen = \"127.0.0.1:{raft}\"
        [cluster]
        bootstrap = true
        members = [{{ id = 1, raft = \"127.0.0.1:{raft}\", http = \"127.0.0.1:{http}\" }}]
        [tls]
        plain_on_loopback = true
        [secrets]
        city_key = \"key\"
        founder_login = \"{FOUNDER}\"
        founder_password_file = \"password\"
        ",
        cluster_config::SAMPLE_CITY
    );
    std::fs::write(dir.join("node.toml"), text).unwrap();
    dir.join("node.toml")
}

/// Creates the command that starts a node under a limit of `ulimit`, such as `-n 1024`.
fn command(dir: &Path, ports: &[u16], limit: &str) -> Command {
    let mut command = Command::new("sh");
    command.args(["-c", "ulimit $0 && exec \"$@\"", limit]);
    command.arg(env!("CARGO_BIN_EXE_fdnode")).arg("--config").arg(write_config(dir, ports));
    command.stdin(Stdio::null());
    command
}

/// Waits until the founder can log in.
async fn founder_at(url: &str) -> Api {
    let founder = Api::new(http(), url.to_owned());
    let token = until("the founder can log in", async || {
        let body = json!({"login": FOUNDER, "password": FOUNDER_PASSWORD});
        let request = founder.request(reqwest::Method::POST, "/login").json(&body);
        let answer = request.send().await.ok()?.json::<serde_json::Value>().await.ok()?;
        Some(answer["access_token"].as_str()?.to_owned())
    })
    .await;
    founder.with(&token)
}

#[tokio::test(flavor = "multi_thread")]
async fn node_converts_pictures_after_its_program_was_replaced_on_disk() {
    let dir = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let ((_kept, ports), file) = (own_ports(), dir.path().join("fdnode"));
    std::fs::hard_link(env!("CARGO_BIN_EXE_fdnode"), &file).unwrap();
    let mut node = Command::new(&file);
    node.arg("--config").arg(write_config(dir.path(), &ports)).stderr(Stdio::null());
    let _program = Program(node.spawn().unwrap());
    let founder = founder_at(&format!("http://127.0.0.1:{}", ports[0])).await;
    std::fs::remove_file(&file).unwrap();
    std::fs::write(&file, "another version").unwrap();

    let mut png = std::io::Cursor::new(Vec::new());
    image::RgbImage::new(8, 8).write_to(&mut png, image::ImageFormat::Png).unwrap();
    let upload = founder.request(reqwest::Method::POST, "/v1/images").body(png.into_inner());
    send(upload.header("content-type", "image/png")).await.ok(201);
}

#[tokio::test(flavor = "multi_thread")]
async fn node_survives_more_clients_than_connections_it_may_open() {
    let open = api::server::raise_open_files();
    assert!(open > PHONES as u64 + 200, "this machine allows a test {open} files");
    let (dir, (_kept, ports)) = (tempfile::tempdir().unwrap(), own_ports());
    let mut node = command(dir.path(), &ports, &format!("-n {FILES}"));
    let mut program = Program(node.stderr(Stdio::null()).spawn().unwrap());
    let url = format!("http://127.0.0.1:{}", ports[0]);
    let founder = founder_at(&url).await;

    // All clients connect at once. Those that find no room time out.
    let connect = || timeout(CONNECT_WITHIN, TcpStream::connect(("127.0.0.1", ports[0])));
    let phones = join_all((0..PHONES).map(|_| connect())).await;
    let phones: Vec<_> = phones.into_iter().filter_map(|phone| phone.ok()?.ok()).collect();
    assert!(phones.len() > PHONES / 4, "{} phones are connected", phones.len());
    // The node can still write files, and it answers connected clients.
    let snapshot = founder.post("/v1/admin/cluster/snapshot", json!({})).await;
    assert!(snapshot.status < 300, "{}", snapshot.text());
    assert!(program.0.try_wait().unwrap().is_none(), "the node has ended");
    drop(phones);
    Api::new(http(), url).get("/health").await.ok(200);
}

#[tokio::test(flavor = "multi_thread")]
async fn node_raises_its_soft_limit_of_open_files_and_answers_2000_connections() {
    let open = api::server::raise_open_files();
    assert!(open > 2 * PHONES as u64, "this machine allows a test {open} files");
    let (dir, (_kept, ports)) = (tempfile::tempdir().unwrap(), own_ports());
    let mut node = command(dir.path(), &ports, &format!("-Sn {FILES}"));
    let _program = Program(node.stderr(Stdio::null()).spawn().unwrap());
    let connect = || TcpStream::connect(("127.0.0.1", ports[0]));
    until("the node listens", async || connect().await.ok()).await;

    let mut phones = Vec::new();
    for number in 0..PHONES {
        let (mut phone, mut status) = (connect().await.unwrap(), [0; 12]);
        phone.write_all(b"GET /health HTTP/1.1\r\nhost: fd\r\n\r\n").await.unwrap();
        let answered = timeout(PATIENCE, phone.read_exact(&mut status)).await;
        assert!(answered.is_ok_and(|read| read.is_ok()), "no answer for connection {number}");
        assert_eq!(&status, b"HTTP/1.1 200", "connection {number}");
        phones.push(phone);
    }
    // The first connection is still open, so the node has not closed it to make room.
    let mut rest = [0; 4_096];
    while let Ok(length) = phones[0].try_read(&mut rest) {
        assert!(length > 0, "the first connection was closed");
    }
}

#[test]
fn node_with_a_too_low_limit_of_open_files_does_not_start_and_says_what_to_do() {
    let (dir, (_kept, ports)) = (tempfile::tempdir().unwrap(), own_ports());
    let ended = command(dir.path(), &ports, "-n 200").stderr(Stdio::piped()).output().unwrap();
    let said = String::from_utf8_lossy(&ended.stderr).into_owned();
    assert!(!ended.status.success());
    assert!(said.contains("this process can open only 200 files, but needs "), "{said}");
    assert!(said.contains("LimitNOFILE"), "{said}");
    assert!(!dir.path().join("data").exists(), "nothing was begun");
}
