//! `fdnode serve DIR --join TOKEN`: makes this machine a member of a running city.

use super::welcome::say;
use super::{Serve, folder, load};
use crate::growing::addresses::{self, host_of};
use crate::growing::messages::{Admission, CheckedJoin, JoinAnswer, JoinQuestion};
use crate::growing::token::{JoinToken, authority_of, hash};
use anyhow::{Context, bail, ensure};
use api::version::VERSION;
use cluster_config::folder::{CA, new_config};
use cluster_config::{Acme, CityConfig, Config};
use ring::rand::SystemRandom;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tokio::io::AsyncWriteExt;
use tokio::net::TcpListener;

/// Number of attempts while the city cannot decide, and the pause between them.
const ATTEMPTS: (usize, Duration) = (10, Duration::from_secs(1));

/// Result of a step. The inner error is a reason that may pass, such as a change of leader.
type Attempt<T> = anyhow::Result<Result<T, String>>;

/// A machine on its way into the city.
struct Newcomer<'a> {
    serve: &'a Serve,
    token: JoinToken,
    question: JoinQuestion,
    /// Stands in for the configuration until the city sends it. Only its listeners count.
    draft: Config,
}

impl Serve {
    /// Returns the node's configuration file, after joining the city if the folder has none.
    pub(super) async fn join(&self, token: &str) -> anyhow::Result<PathBuf> {
        let damaged = "the text after --join is incomplete or mistyped: copy the whole line again";
        let token = JoinToken::parse(token).context(damaged)?;
        if let Some(file) = folder::node_file(&self.dir)? {
            check_joined(&file, &token)?;
            return Ok(file);
        }
        folder::require_empty(&self.dir)?;
        let (mut newcomer, mut reason) = (Newcomer::new(self, token)?, String::new());
        for _ in 0..ATTEMPTS.0 {
            match Box::pin(newcomer.attempt()).await? {
                Ok(file) => return Ok(file),
                Err(why) => reason = why,
            }
            tokio::time::sleep(ATTEMPTS.1).await;
        }
        bail!("the city cannot take a new node now ({reason}): run the line again later")
    }
}

/// Checks that a folder with a node belongs to the city of the token.
fn check_joined(file: &Path, token: &JoinToken) -> anyhow::Result<()> {
    let config = load(file)?;
    // A service keeps its line, also after the city's authority was replaced.
    let mut at_joining = config.clone();
    at_joining.tls.ca = Some(file.with_file_name(CA));
    ensure!(
        [&config, &at_joining].map(authority_of).contains(&Some(token.authority)),
        "{} belongs to another city, {}: name an empty or a new folder",
        file.display(),
        config.city.name
    );
    folder::require_data(&config)?;
    let id = config.node.id;
    say(&format!("This folder is node {id} already. A new node would need an empty folder."));
    Ok(())
}

impl<'a> Newcomer<'a> {
    fn new(serve: &'a Serve, token: JoinToken) -> anyhow::Result<Self> {
        let (machine, first) = (&serve.machine, &token.addresses[0]);
        let mut draft = new_config(CityConfig::sample(), String::new());
        let mut listen = addresses::listener(machine.addresses(&draft).raft_listen, first);
        if machine.raft_port.or(machine.port).is_none() {
            listen.set_port(first.rsplit(':').next().unwrap_or_default().parse()?);
        }
        draft.node.raft_listen = listen;
        let echo = ring::rand::generate::<[u8; 16]>(&SystemRandom::new()).ok();
        let chosen = Some(listen.ip()).filter(|ip| !ip.is_unspecified());
        let question = JoinQuestion {
            release: VERSION.to_owned(),
            secret: token.secret,
            host: serve.address.clone().or(chosen.map(|ip| ip.to_string())),
            raft_port: listen.port(),
            echo: echo.context("the system provides no random numbers")?.expose(),
            http_listen: None,
        };
        Ok(Self { serve, token, question, draft })
    }

    /// Checks the connections to all running voters, and only then asks the leader for admission.
    async fn attempt(&mut self) -> Attempt<PathBuf> {
        self.question.http_listen = None;
        let answer = self.ask(&self.token.addresses).await?;
        let JoinAnswer::Checked(city) = answer else { return postponed(answer) };
        self.question.host = Some(city.host.clone());
        for voter in city.voters.clone() {
            let answer = self.ask(&[voter]).await?;
            if !matches!(answer, JoinAnswer::Checked(_)) {
                return postponed(answer);
            }
        }
        self.choose_ports(&city)?;
        let answer = self.ask(std::slice::from_ref(&city.leader)).await?;
        let JoinAnswer::Admitted(admission) = answer else { return postponed(answer) };
        let id = admission.id;
        let file = self.write(admission)?;
        say(&advice(id, &city));
        Ok(Ok(file))
    }

    /// Serves apps as the city's node does, unless options differ, and tries the ports.
    fn choose_ports(&mut self, city: &CheckedJoin) -> anyhow::Result<()> {
        let (machine, theirs) = (&self.serve.machine, city.http_listen.ip());
        let is_general = theirs.is_loopback() || theirs.is_unspecified();
        // A city that listens on one interface only must not appear on all of this machine.
        let own = city.host.trim_matches(['[', ']']).parse().ok();
        let ip = machine.listen.or(is_general.then_some(theirs)).or(own);
        let ip =
            ip.context("add --listen with the IP address on which this machine serves apps")?;
        let listen = SocketAddr::new(ip, machine.port.unwrap_or(city.http_listen.port()));
        (self.draft.node.http_listen, self.question.http_listen) = (listen, Some(listen));
        self.draft.http.acme = city.domain.is_some().then(Acme::agreed);
        machine.apply(&mut self.draft);
        machine.check(&self.draft)
    }

    /// Writes the folder. The node adds `cluster.members` when it has received them.
    fn write(&self, admission: Admission) -> anyhow::Result<PathBuf> {
        let Admission { id, raft_addr, http_addr, folder } = admission;
        let addresses = cluster_config::NodeAddresses {
            http_listen: self.draft.node.http_listen,
            http_advertise: http_addr,
            raft_listen: self.draft.node.raft_listen,
            raft_advertise: raft_addr,
        };
        Ok(folder.write(&self.serve.dir, id, &addresses, Vec::new(), false)?)
    }

    /// Asks these nodes until one decides. Meanwhile this machine answers their calls back.
    async fn ask(&self, nodes: &[String]) -> anyhow::Result<JoinAnswer> {
        let at = self.draft.node.raft_listen;
        let listener = TcpListener::bind(at).await.with_context(|| {
            format!(
                "cannot listen on {at}. If a node runs here already, run the line on another \
                 machine, or choose another --port"
            )
        })?;
        let asking = self.first_answer(nodes);
        tokio::pin!(asking);
        loop {
            tokio::select! {
                answer = &mut asking => return answer,
                Ok((mut caller, _)) = listener.accept() => {
                    let _caller_reports_it = caller.write_all(&hash(&self.question.echo)).await;
                }
            }
        }
    }

    async fn first_answer(&self, nodes: &[String]) -> anyhow::Result<JoinAnswer> {
        let question = serde_json::to_vec(&self.question)?;
        let is_expected = |authority: &[u8]| hash(authority) == self.token.authority;
        let (mut later, mut failures) = (None, Vec::new());
        for node in nodes {
            match raft::ask_as_newcomer(node, &is_expected, &question).await {
                Ok(Some(answer)) => {
                    // The parser's error could quote a key.
                    let answer = serde_json::from_slice(&answer).ok();
                    let answer = answer.context("install the city's release of fdnode here")?;
                    if !matches!(answer, JoinAnswer::Later(_)) {
                        return Ok(answer);
                    }
                    later = Some(answer);
                }
                Ok(None) => failures.push(format!("another city answers at {node}")),
                Err(error) => failures.push(format!("cannot reach the city at {node} ({error})")),
            }
        }
        later.with_context(|| {
            format!(
                "{}. Check that the node runs and that this TCP port is open, and run the line \
                 again. If the address is wrong, get a new line with the right one",
                failures.join("; ")
            )
        })
    }
}

/// Handles an answer that does not lead on.
fn postponed<T>(answer: JoinAnswer) -> Attempt<T> {
    match answer {
        JoinAnswer::Later(why) => Ok(Err(why)),
        JoinAnswer::Refused(why) => bail!(why),
        JoinAnswer::Checked(_) | JoinAnswer::Admitted(_) => {
            bail!("the city has answered another question")
        }
    }
}

fn advice(id: u64, city: &CheckedJoin) -> String {
    let mut text = format!(
        "This machine has joined as node {id}, and copies the city's data. It gets a vote once \
         three\nservers have all data. City > Nodes in the desk shows the progress."
    );
    if city.voters.iter().any(|it| host_of(it) == city.host) {
        text += "\nAnother node runs on the same machine, so its failure stops both.";
    }
    if let Some(domain) = &city.domain {
        text += &format!(
            "\nIn DNS, let node{id}.{domain} lead to this machine, and add it to {domain}.\n\
             Open the ports 80 and {} for everybody.",
            city.http_listen.port()
        );
    }
    text
}
