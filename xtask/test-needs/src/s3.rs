//! Runs MinIO, a real S3 server, on loopback.

use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

const STARTS_WITHIN: Duration = Duration::from_secs(60);

/// A running server. It is killed when this is dropped.
#[derive(Debug)]
pub struct S3Server {
    process: Child,
    port: u16,
}

impl S3Server {
    /// Credentials of the server, as in `~/.aws/credentials`.
    pub const CREDENTIALS: &str =
        "[default]\naws_access_key_id = fd-test\naws_secret_access_key = fd-test-secret\n";

    /// Starts a server with these empty buckets, which keeps its files in `dir`. Skips the test and
    /// returns `None` if the program is missing.
    ///
    /// # Panics
    /// If the server does not start.
    pub fn start(dir: &Path, buckets: &[&str]) -> Option<Self> {
        Self::start_with_secret(dir, buckets, "fd-test-secret")
    }

    /// Starts a server like [`Self::start`], with another secret access key.
    ///
    /// # Panics
    /// If the server does not start.
    pub fn start_with_secret(dir: &Path, buckets: &[&str], secret: &str) -> Option<Self> {
        let program = crate::installed_file("minio", "bin/minio")?;
        for bucket in buckets {
            std::fs::create_dir_all(dir.join("data").join(bucket)).expect("the folder is writable");
        }
        let free = TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr());
        let port = free.expect("a port is free").port();
        let mut command = Command::new(program);
        command.args(["server", "--quiet", "--address", &format!("127.0.0.1:{port}")]);
        command.arg("--certs-dir").arg(dir.join("certs")).arg(dir.join("data"));
        command.env("MINIO_ROOT_USER", "fd-test").env("MINIO_ROOT_PASSWORD", secret);
        // Without these it would look for updates, and open a second port.
        command.env("MINIO_UPDATE", "off").env("MINIO_BROWSER", "off");
        let process = command.stdout(Stdio::null()).spawn().expect("MinIO starts");
        let (server, began) = (Self { process, port }, Instant::now());
        while !server.is_ready().unwrap_or(false) {
            assert!(began.elapsed() < STARTS_WITHIN, "MinIO is not ready");
            std::thread::sleep(Duration::from_millis(50));
        }
        Some(server)
    }

    fn is_ready(&self) -> std::io::Result<bool> {
        let mut stream = TcpStream::connect(("127.0.0.1", self.port))?;
        stream.write_all(b"GET /minio/health/cluster HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n")?;
        let mut answer = String::new();
        stream.read_to_string(&mut answer)?;
        Ok(answer.split(' ').nth(1) == Some("200"))
    }

    /// URL of the server.
    pub fn endpoint(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }
}

impl Drop for S3Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
