//! Runs Pebble, the certificate authority for tests by Let's Encrypt, and its name server.

use crate::city::{own_ports, until};
use api::server::{CertificateFiles, ConnectionLimiter, Https, Limits, serve};
use axum::routing::get;
use reqwest::{Certificate, Client, ClientBuilder};
use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use std::path::PathBuf;
use std::process::Stdio;
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

pub(super) struct Pebble {
    pub(super) directory: String,
    /// Port to which the authority sends its checks, in place of 80.
    pub(super) check_port: u16,
    /// Everything that the authority has logged.
    pub(super) log: watch::Receiver<String>,
    /// Root of the certificates that it issues.
    root: Certificate,
    names_url: String,
    dir: TempDir,
    /// The authority and its name server.
    children: [Child; 2],
    _ports: std::net::TcpListener,
}

impl Pebble {
    /// Starts an authority whose certificates last this long. Skips the test if it is missing.
    pub(super) async fn start(valid_s: u32) -> Option<Self> {
        let programs =
            (test_needs::program("pebble")?, test_needs::program("pebble-challtestsrv")?);
        let (dir, (kept, ports)) = (TempDir::new().unwrap(), own_ports());
        let at = |place: usize| format!("127.0.0.1:{}", ports[place]);
        let own = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
        let config = json!({"pebble": {"listenAddress": at(0), "managementListenAddress": at(1),
            "certificate": "own.pem", "privateKey": "key.pem", "httpPort": ports[2],
            "tlsPort": ports[5], "certificateValidityPeriod": valid_s}});
        let files = [own.cert.pem(), own.signing_key.serialize_pem(), config.to_string()];
        for (name, text) in ["own.pem", "key.pem", "config.json"].into_iter().zip(files) {
            std::fs::write(dir.path().join(name), text).unwrap();
        }
        let mut names = Command::new(programs.1);
        names.args(["-dns01", &at(3), "-management", &at(4), "-defaultIPv6", ""]);
        names.args(["-http01", "", "-https01", "", "-tlsalpn01", ""]).stdout(Stdio::null());
        let mut pebble = Command::new(programs.0);
        pebble.args(["-config", "config.json", "-dnsserver", &at(3)]).env("PEBBLE_VA_NOSLEEP", "1");
        pebble.current_dir(dir.path()).stdout(Stdio::piped());
        let mut children = [pebble, names].map(|mut it| it.kill_on_drop(true).spawn().unwrap());
        let mut lines = BufReader::new(children[0].stdout.take().unwrap()).lines();
        let (logged, log) = watch::channel(String::new());
        tokio::spawn(async move {
            while let Ok(Some(line)) = lines.next_line().await {
                logged.send_modify(|log| *log += &format!("{line}\n"));
            }
        });
        let client = trusting(Certificate::from_der(own.cert.der()).unwrap()).build().unwrap();
        let root = until("Pebble answers", async || {
            let answer = client.get(format!("https://{}/roots/0", at(1))).send().await.ok()?;
            Certificate::from_pem(&answer.bytes().await.ok()?).ok()
        })
        .await;
        let (directory, names_url) =
            (format!("https://{}/dir", at(0)), format!("http://{}", at(4)));
        Some(Self {
            directory,
            check_port: ports[2],
            log,
            root,
            names_url,
            dir,
            children,
            _ports: kept,
        })
    }

    /// Sends a signal to the authority, to pause it or to let it go on.
    pub(super) fn signal(&self, signal: Signal) {
        let id = self.children[0].id().unwrap().try_into().unwrap();
        kill_process(Pid::from_raw(id).unwrap(), signal).unwrap();
    }

    /// File with the certificate of the authority's own server.
    pub(super) fn own_certificate(&self) -> PathBuf {
        self.dir.path().join("own.pem")
    }

    /// Starts a client that trusts only the issued certificates.
    pub(super) fn browser(&self) -> ClientBuilder {
        trusting(self.root.clone())
    }

    /// Points a host name at an address.
    pub(super) async fn resolve(&self, host: &str, address: &str) {
        let (client, body) = (crate::http::http(), json!({"host": host, "addresses": [address]}));
        for step in ["clear-a", "add-a"] {
            let request = || client.post(format!("{}/{step}", self.names_url)).json(&body).send();
            until("the name server answers", async || request().await.ok()).await;
        }
    }

    /// Number of times that the log contains a text.
    pub(super) fn count(&self, text: &str) -> usize {
        self.log.borrow().matches(text).count()
    }

    /// Serves a directory that adds renewal information (RFC 9773), which Pebble 2.4 lacks. It asks
    /// to renew every certificate at once. Returns its URL.
    pub(super) async fn directory_that_urges_renewal(&self) -> String {
        let own = Certificate::from_pem(&std::fs::read(self.own_certificate()).unwrap()).unwrap();
        let answer = trusting(own).build().unwrap().get(&self.directory).send().await.unwrap();
        let mut directory: Value = answer.json().await.unwrap();
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("https://{}", listener.local_addr().unwrap());
        directory["renewalInfo"] = json!(format!("{url}/renewal"));
        let window = json!({"start": "2020-01-01T00:00:00Z", "end": "2020-01-02T00:00:00Z"});
        let renewal = ([("retry-after", "21600")], axum::Json(json!({"suggestedWindow": window})));
        let router = axum::Router::new()
            .route("/dir", get(async || axum::Json(directory)))
            .route("/renewal/{id}", get(async || renewal));
        let (certificate, key) = (self.own_certificate(), self.dir.path().join("key.pem"));
        let https = Https::open(CertificateFiles { certificate, key }).unwrap();
        let limits = Limits { connections: 99, per_address: 99, loopback: false, proxies: vec![] };
        let (room, stop) = (ConnectionLimiter::new(limits), CancellationToken::new());
        tokio::spawn(serve(listener, Some(https), router, room, stop));
        format!("{url}/dir")
    }
}

fn trusting(root: Certificate) -> ClientBuilder {
    api::tls::install_provider();
    Client::builder().no_proxy().user_agent("fd-tests").tls_certs_only([root])
}
