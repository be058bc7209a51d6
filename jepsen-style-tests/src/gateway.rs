//! External payment gateway: a real `fdsandbox` process with its own journal. It can inject errors
//! and be killed.

use crate::cluster::{Cluster, GATEWAY_SECRET_FILE, READY_WITHIN, until};
use crate::evidence::{Charge, TransferEvidence};
use crate::process::Process;
use crate::programs::built;
use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::net::TcpListener;
use std::path::Path;
use std::time::Duration;

/// Timeout for an answer of the gateway.
const ANSWER_WITHIN: Duration = Duration::from_secs(5);
/// Ports for the gateway, outside the range of the nodes.
const PORTS: std::ops::Range<u16> = 23_000..24_000;

/// Process of the gateway.
#[derive(Debug)]
pub struct Gateway {
    process: Process,
    http: reqwest::Client,
    url: String,
    faults: Value,
    webhook_urls: Vec<String>,
}

/// Finds a free port for the gateway.
///
/// # Errors
/// If no port is free.
pub fn free_port() -> Result<u16> {
    let first = std::process::id() as usize % PORTS.len();
    let mut tried = PORTS.cycle().skip(first).take(PORTS.len());
    let free = tried.find(|port| TcpListener::bind(("127.0.0.1", *port)).is_ok());
    free.context("there is no free port")
}

impl Gateway {
    /// Starts the gateway for a cluster whose configuration contains this port.
    ///
    /// # Errors
    /// If the program is not built or does not answer in time.
    pub async fn start(dir: &Path, port: u16, seed: u64, cluster: &Cluster) -> Result<Self> {
        let secret = dir.join(GATEWAY_SECRET_FILE);
        let listen = format!("127.0.0.1:{port}");
        let words = ["--listen", &listen, "--seed", &seed.to_string()].map(Into::into);
        let paths = [("--dir", dir.join("gateway")), ("--webhook-secret-file", secret)];
        let paths = paths.into_iter().flat_map(|(name, path)| [name.into(), path.into_os_string()]);
        let args = words.into_iter().chain(paths).collect();
        let process = Process::new(built("fdsandbox")?, args, dir.join("gateway.log"));
        let http = reqwest::Client::builder().timeout(ANSWER_WITHIN).no_proxy().build()?;
        let doors = cluster.doors().read().expect("nobody panics with the doors in hand").clone();
        let webhook_urls = doors.iter().map(|(_, url)| format!("{url}/v1/gateway/sandbox"));
        let mut gateway = Self {
            process,
            http,
            url: format!("http://{listen}"),
            faults: json!({}),
            webhook_urls: webhook_urls.collect(),
        };
        gateway.rise().await?;
        Ok(gateway)
    }

    /// Sets the errors that the gateway injects. They also apply after a restart.
    ///
    /// # Errors
    /// If the gateway rejects the settings.
    pub async fn misbehave(&mut self, faults: Value) -> Result<()> {
        self.faults = faults;
        let settings = json!({"faults": self.faults, "webhook_urls": self.webhook_urls});
        let put = self.http.put(format!("{}/settings", self.url)).json(&settings);
        let status = put.send().await?.status();
        ensure!(status.is_success(), "the gateway does not take its settings: {status}");
        Ok(())
    }

    /// Number of injected errors since the start, by kind.
    ///
    /// # Errors
    /// If the gateway does not answer.
    pub async fn misdeeds(&self) -> Result<BTreeMap<String, u64>> {
        let asked = self.http.get(format!("{}/misdeeds", self.url)).send().await?;
        Ok(asked.error_for_status()?.json().await?)
    }

    /// Kills the gateway with SIGKILL and waits until it has ended.
    ///
    /// # Errors
    /// If the gateway is not running.
    pub async fn kill(&mut self) -> Result<()> {
        self.process.kill()?;
        self.process.buried().await.context("the gateway")
    }

    /// Restarts the gateway with the data on its disk.
    ///
    /// # Errors
    /// If the gateway does not start.
    pub async fn rise(&mut self) -> Result<()> {
        self.process.start()?;
        let (http, health) = (self.http.clone(), format!("{}/health", self.url));
        until(READY_WITHIN, "the gateway", async || {
            http.get(&health).send().await.ok().filter(|answer| answer.status().is_success())
        })
        .await?;
        self.misbehave(self.faults.clone()).await
    }

    /// Keys of all messages that the gateway accepted, in order.
    ///
    /// # Errors
    /// If the gateway does not answer.
    pub async fn message_keys(&self) -> Result<Vec<String>> {
        #[derive(Deserialize)]
        struct Message {
            key: String,
        }
        #[derive(Deserialize)]
        struct Page {
            data: Vec<Message>,
            has_more: bool,
        }
        let mut keys: Vec<String> = Vec::new();
        loop {
            let asked = self.http.get(format!("{}/messages?after={}", self.url, keys.len()));
            let page: Page = asked.send().await?.json().await?;
            keys.extend(page.data.into_iter().map(|message| message.key));
            if !page.has_more {
                return Ok(keys);
            }
        }
    }

    /// All transfers that the gateway has made. No errors are injected into this request.
    ///
    /// # Errors
    /// If the gateway does not answer.
    pub async fn transfers(&self) -> Result<Vec<TransferEvidence>> {
        let asked = self.http.get(format!("{}/transfers", self.url)).send().await?;
        Ok(asked.error_for_status()?.json().await?)
    }

    /// Whole journal of the gateway. No errors are injected into this request.
    ///
    /// # Errors
    /// If the gateway does not answer.
    pub async fn journal(&self) -> Result<Vec<Charge>> {
        #[derive(Deserialize)]
        struct Page {
            data: Vec<Charge>,
            has_more: bool,
        }
        let (mut charges, mut after): (Vec<Charge>, u64) = (Vec::new(), 0);
        loop {
            let asked = self.http.get(format!("{}/journal?after={after}", self.url));
            let page: Page = asked.send().await?.json().await?;
            after = page.data.last().map_or(after, |charge| charge.changed);
            charges.extend(page.data);
            if !page.has_more {
                return Ok(charges);
            }
        }
    }
}
