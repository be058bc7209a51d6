//! Runs a real S3 server on loopback: MinIO or SeaweedFS.

use std::io::{BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

const STARTS_WITHIN: Duration = Duration::from_secs(60);
const USER: &str = "fd-test";
const SECRET: &str = "fd-test-secret";
/// Servers in the process of SeaweedFS. Each has a port for HTTP and one for gRPC.
const SEAWEED_SERVERS: [&str; 4] = ["s3", "filer", "master", "volume"];

/// Program that serves S3. They share no code.
#[derive(Clone, Copy, Debug)]
pub enum S3Program {
    /// MinIO.
    Minio,
    /// SeaweedFS. A start with several buckets takes 15 seconds.
    SeaweedFs,
}

/// A running server. It is killed when this is dropped.
#[derive(Debug)]
pub struct S3Server {
    process: Child,
    port: u16,
    /// Files that the process creates outside its folder.
    sockets: Vec<PathBuf>,
}

impl S3Server {
    /// Credentials of the server, as in `~/.aws/credentials`.
    pub const CREDENTIALS: &str =
        "[default]\naws_access_key_id = fd-test\naws_secret_access_key = fd-test-secret\n";

    /// Starts MinIO with these empty buckets, which keeps its files in `dir`. Skips the test and
    /// returns `None` if the program is missing.
    ///
    /// # Panics
    /// If the server does not start.
    pub fn start(dir: &Path, buckets: &[&str]) -> Option<Self> {
        Self::start_with_secret(dir, buckets, SECRET)
    }

    /// Starts a server like [`Self::start`], with this program.
    ///
    /// # Panics
    /// If the server does not start.
    pub fn start_as(program: S3Program, dir: &Path, buckets: &[&str]) -> Option<Self> {
        match program {
            S3Program::Minio => Self::start(dir, buckets),
            S3Program::SeaweedFs => Self::start_seaweedfs(dir, buckets),
        }
    }

    /// Starts MinIO like [`Self::start`], with another secret access key.
    ///
    /// # Panics
    /// If the server does not start.
    pub fn start_with_secret(dir: &Path, buckets: &[&str], secret: &str) -> Option<Self> {
        let mut command = Command::new(crate::installed_file("minio", "bin/minio")?);
        for bucket in buckets {
            std::fs::create_dir_all(dir.join("data").join(bucket)).expect("the folder is writable");
        }
        let [port] = free_ports();
        command.args(["server", "--quiet", "--address", &format!("127.0.0.1:{port}")]);
        command.arg("--certs-dir").arg(dir.join("certs")).arg(dir.join("data"));
        command.env("MINIO_ROOT_USER", USER).env("MINIO_ROOT_PASSWORD", secret);
        // Without these it would look for updates, and open a second port.
        command.env("MINIO_UPDATE", "off").env("MINIO_BROWSER", "off");
        let server = Self::spawn(&mut command, port, Vec::new());
        repeat_until_accepted(port, "GET /minio/health/cluster");
        Some(server)
    }

    fn start_seaweedfs(dir: &Path, buckets: &[&str]) -> Option<Self> {
        let mut command = Command::new(crate::installed_file("seaweedfs", "bin/weed")?);
        std::fs::create_dir_all(dir).expect("the folder is writable");
        command.current_dir(dir).args(["-logtostderr", "server", "-s3", "-dir=."]);
        command.args(["-ip=127.0.0.1", "-s3.port.iceberg=0", "-master.telemetry=false"]);
        command.args(["-filer.localSocket=filer.sock", "-s3.localSocket=s3.sock"]);
        // It needs no election, no reserve on the disk, and one volume for each bucket.
        command.args(["-master.peers=none", "-volume.minFreeSpace=0"]);
        command.env("WEED_MASTER_VOLUME_GROWTH_COPY_1", "1");
        // Without these it would accept every request.
        command.env("AWS_ACCESS_KEY_ID", USER).env("AWS_SECRET_ACCESS_KEY", SECRET);
        let (ports, mut sockets) = (free_ports::<8>(), Vec::new());
        let [s3, filer, master, _volume, grpc_ports @ ..] = ports;
        for ((name, http), grpc) in SEAWEED_SERVERS.into_iter().zip(ports).zip(grpc_ports) {
            command.arg(format!("-{name}.port={http}")).arg(format!("-{name}.port.grpc={grpc}"));
            sockets.push(PathBuf::from(format!("/tmp/seaweedfs-{name}-grpc-{grpc}.sock")));
        }
        let server = Self::spawn(&mut command, s3, sockets);
        repeat_until_accepted(s3, "GET /healthz");
        for bucket in buckets {
            repeat_until_accepted(filer, &format!("POST /buckets/{bucket}/"));
            // Writes would hang until the bucket has its volume.
            repeat_until_accepted(master, &format!("GET /dir/assign?collection={bucket}"));
        }
        Some(server)
    }

    fn spawn(command: &mut Command, port: u16, sockets: Vec<PathBuf>) -> Self {
        let process = command.stdout(Stdio::null()).spawn().expect("the S3 server starts");
        Self { process, port, sockets }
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
        for socket in &self.sockets {
            let _ = std::fs::remove_file(socket);
        }
    }
}

/// Returns distinct ports that are free now.
fn free_ports<const N: usize>() -> [u16; N] {
    let listeners = [(); N].map(|()| TcpListener::bind("127.0.0.1:0").expect("a port is free"));
    listeners.map(|listener| listener.local_addr().expect("it is bound").port())
}

/// Sends a request, given as its method and path, until the answer is a success.
fn repeat_until_accepted(port: u16, request: &str) {
    let is_accepted = || -> std::io::Result<bool> {
        let (mut stream, mut status) = (TcpStream::connect(("127.0.0.1", port))?, String::new());
        stream.write_all(format!("{request} HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n").as_bytes())?;
        BufReader::new(stream).read_line(&mut status)?;
        Ok(status.split(' ').nth(1).is_some_and(|code| code.starts_with('2')))
    };
    let began = Instant::now();
    while !is_accepted().unwrap_or(false) {
        assert!(began.elapsed() < STARTS_WITHIN, "the S3 server does not accept `{request}`");
        std::thread::sleep(Duration::from_millis(50));
    }
}
