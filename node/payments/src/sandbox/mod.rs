//! `fdsandbox`: an imitation of Stripe for tests, in a process of its own. It moves no money,
//! accepts test cards and can simulate faults.
//!
//! It stores every change on disk, so that tests can compare its payments with the city's after a
//! crash. It also receives messages (text messages, mails, pushes) for tests.

mod bank;
pub mod cards;
mod charges;
mod faults;
mod http;
mod journal;
pub mod stripe;
mod webhook_sender;

pub use faults::Faults;

use anyhow::Context;
use bank::Bank;
use faults::FaultInjector;
use journal::Journal;
use parking_lot::Mutex;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use webhook_sender::WebhookSender;

/// Settings of a simulated payment gateway.
#[derive(Clone, Debug)]
pub struct SandboxSetup {
    /// Address to listen on. With port 0 the system chooses a port.
    pub listen: SocketAddr,
    /// Folder in which all changes are stored. It continues with the data of an earlier run.
    pub dir: PathBuf,
    /// Bearer token that callers must send. `None` accepts everybody.
    pub key: Option<String>,
    /// Secret that signs webhooks.
    pub webhook_secret: Vec<u8>,
    /// URLs of the city's nodes that receive webhooks. Each webhook is sent to one of them, and to
    /// the next one if that fails.
    pub webhook_urls: Vec<String>,
    /// Seed for random faults. The same seed causes the same faults.
    pub seed: u64,
    /// Fault rates at the start.
    pub faults: Faults,
}

/// State that all handlers share.
#[derive(Clone)]
struct SandboxState {
    bank: Arc<Mutex<Bank>>,
    journal: Journal,
    fates: Arc<FaultInjector>,
    postman: WebhookSender,
    key: Option<Arc<str>>,
}

/// A running simulated payment gateway.
#[derive(Debug)]
pub struct Sandbox {
    /// Address on which the sandbox listens.
    pub address: SocketAddr,
    serving: tokio::task::JoinHandle<()>,
    stop: CancellationToken,
}

impl Sandbox {
    /// Restores the charges of an earlier run and starts the HTTP server.
    ///
    /// # Errors
    /// If the journal cannot be read or written, or the address is in use.
    pub async fn start(setup: SandboxSetup) -> anyhow::Result<Self> {
        let (journal, lines) = Journal::open(&setup.dir)?;
        let listener = TcpListener::bind(setup.listen).await;
        let listener = listener.with_context(|| format!("listening on {}", setup.listen))?;
        let address = listener.local_addr()?;
        let bank = Bank::replay(lines, format!("http://{address}/confirm"));
        let fates = Arc::new(FaultInjector::new(setup.seed, setup.faults));
        let stop = CancellationToken::new();
        let postman =
            WebhookSender::new(setup.webhook_secret, setup.webhook_urls, Arc::clone(&fates))?;
        let parts = SandboxState {
            bank: Arc::new(Mutex::new(bank)),
            journal,
            fates,
            postman,
            key: setup.key.map(Arc::from),
        };
        tokio::spawn(http::late_approvals(parts.clone(), stop.clone()));
        let router = http::router(parts);
        let served =
            axum::serve(listener, router).with_graceful_shutdown(stop.clone().cancelled_owned());
        let serving = tokio::spawn(async move {
            if let Err(error) = served.await {
                tracing::error!(%error, "serving has ended");
            }
        });
        Ok(Self { address, serving, stop })
    }

    /// Stops the server after the running requests.
    pub async fn stop(self) {
        self.stop.cancel();
        // A panic in the server was already printed.
        let _ = self.serving.await;
    }
}
