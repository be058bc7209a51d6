//! Tests a backup in a bucket. `cargo xtask test --slow -p archive` installs the server and runs
//! the test.
#![allow(clippy::unwrap_used)] // tests may panic

use archive::{Archive, BaseBackup, Depth, Destination, Keys, Owner, Segment};
use std::net::TcpListener;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

/// Timeout for the start of the server.
const STARTS_WITHIN: Duration = Duration::from_secs(30);

/// The server. It is killed at the end of the test.
struct Server {
    process: Child,
    port: u16,
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn program() -> Option<PathBuf> {
    let named = std::env::var_os("FD_MOTO_SERVER").map(PathBuf::from);
    named.or_else(|| test_needs::python_program("moto", "moto_server"))
}

/// Starts a server with an empty bucket.
async fn server(program: PathBuf, bucket: &str) -> Server {
    let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
    let mut command = Command::new(program);
    command.args(["-H", "127.0.0.1", "-p", &port.to_string()]);
    let process = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn();
    let server = Server { process: process.expect("moto starts"), port };
    let made = async {
        let mut ticks = tokio::time::interval(Duration::from_millis(100));
        loop {
            ticks.tick().await;
            let Ok(mut stream) = TcpStream::connect(("127.0.0.1", port)).await else { continue };
            let request = format!(
                "PUT /{bucket} HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nContent-Length: 0\r\n\
                 Connection: close\r\n\r\n"
            );
            stream.write_all(request.as_bytes()).await.unwrap();
            let mut answer = String::new();
            stream.read_to_string(&mut answer).await.unwrap();
            assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");
            return;
        }
    };
    tokio::time::timeout(STARTS_WITHIN, made).await.expect("the server starts");
    server
}

#[tokio::test]
async fn backup_written_to_an_s3_bucket_is_complete() {
    let Some(program) = program() else { return };
    let server = server(program, "fd-backup").await;
    let at = Destination {
        to: "s3://fd-backup/cities/marisol".into(),
        endpoint: Some(format!("http://127.0.0.1:{}", server.port)),
        region: None,
        credentials: Some("[default]\naws_access_key_id = a\naws_secret_access_key = b\n".into()),
    };
    let archive = Archive::open(&at, Arc::new(Keys::new(&[[1; 32]])), "0.2.0").unwrap();
    let owner = Owner { city: "marisol".into(), number: 1 };
    archive.claim(&owner).await.unwrap();
    archive.claim(&owner).await.unwrap();

    let segment = |first, previous| Segment {
        first,
        times_ms: None,
        previous,
        entries: vec![vec![1], vec![2]],
    };
    let hash = archive.put_segment(0, segment(1, None)).await.unwrap();
    assert!(hash.is_some());
    assert_eq!(archive.put_segment(0, segment(1, None)).await.unwrap(), None, "it was replaced");
    archive.put_segment(0, segment(3, hash)).await.unwrap().unwrap();
    assert_eq!(archive.segments(0, Some(1)).await.unwrap(), [3]);

    let dir = tempfile::tempdir().unwrap();
    std::fs::write(dir.path().join("CURRENT"), b"1").unwrap();
    let base = BaseBackup {
        index: 2,
        at_ms: 0,
        made_ms: 0,
        level: 2,
        node: 1,
        state_hash: String::new(),
        files: Vec::new(),
    };
    archive.put_base(0, base, dir.path(), &["CURRENT".to_owned()]).await.unwrap();
    let found = archive.verify(Depth::Bytes).await.unwrap();
    assert_eq!((found.problems.len(), found.spans[0].last_index), (0, 4), "{found:?}");
    archive.mark_open(0).await.unwrap();
    archive.prune(30).await.unwrap();
    assert_eq!(archive.incarnations().await.unwrap(), [0]);
}
