//! Answers machines that call with an invitation.

use super::WITHIN;
use crate::growing::messages::{Admission, CheckedJoin, JoinAnswer, JoinQuestion};
use crate::growing::token::hash;
use crate::growing::{addresses, listed};
use crate::http::AppState;
use crate::http::invited::Invitations;
use crate::places::Exposure;
use anyhow::{Context, ensure};
use api::version::VERSION;
use cluster_config::{CityFolder, Config};
use domain::{Actor, Proposal, Verdict};
use futures_util::StreamExt;
use raft::Member;
use std::net::{IpAddr, SocketAddr};
use tokio::io::AsyncReadExt;
use tokio::net::TcpStream;
use tokio::sync::Mutex;
use tokio_stream::wrappers::ReceiverStream;

/// Maximum number of calls that are handled at once.
const AT_ONCE: usize = 32;
const NEW_LINE: &str = "get a new line in the desk (City > Nodes) or with `fdctl node invite`";

/// Ends a call with a reason that repeating it cannot change, unless the condition holds.
macro_rules! require {
    ($condition:expr, $($message:tt)+) => {
        if !$condition {
            return Err(anyhow::Error::msg(JoinRefusal(format!($($message)+))));
        }
    };
}

#[derive(Debug)]
struct JoinRefusal(String);

impl std::fmt::Display for JoinRefusal {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.0)
    }
}

pub(super) async fn run(parts: &AppState) {
    // Ids must enter the log in ascending order, so one machine is admitted at a time.
    let turn = Mutex::new(());
    let calls = ReceiverStream::new(parts.city.newcomers());
    calls.for_each_concurrent(AT_ONCE, |stream| take_call(parts, &turn, stream)).await;
}

async fn take_call(parts: &AppState, turn: &Mutex<()>, stream: TcpStream) {
    let Ok(call) = parts.city.hear_newcomer(stream).await else { return };
    let Ok(question) = serde_json::from_slice(&call.question) else {
        // A member that has missed a replacement of the keys only asks for this node's authority.
        return drop(call.answer(&[]).await);
    };
    let answer = Box::pin(decide(parts, turn, call.from, question)).await;
    let answer = answer.unwrap_or_else(|error| match error.downcast() {
        Ok(JoinRefusal(why)) => JoinAnswer::Refused(why),
        Err(error) => JoinAnswer::Later(format!("{error:#}")),
    });
    if let Err(error) = call.answer(&serde_json::to_vec(&answer).unwrap_or_default()).await {
        tracing::debug!(%error, "a machine that wants to join has not read its answer");
    }
}

async fn decide(
    parts: &AppState,
    turn: &Mutex<()>,
    from: IpAddr,
    question: JoinQuestion,
) -> anyhow::Result<JoinAnswer> {
    let host = question.host.clone().unwrap_or_else(|| from.to_string());
    let host = addresses::host(&host).map_err(anyhow::Error::msg)?;
    let address = format!("{host}:{}", question.raft_port);
    find_invitation(parts, &question, &address).await?;
    require!(
        question.release == VERSION,
        "the city runs fdnode {VERSION}, and this is {}: install the city's release here",
        question.release
    );
    let config = parts.setup.file();
    let own = addresses::own(config, &parts.city)?;
    require!(
        addresses::is_local(&own.raft_addr) == addresses::is_local(&address),
        "only one of {} and {address} can be reached from other machines: give another --address",
        own.raft_addr
    );
    let is_spread = addresses::host_of(&own.raft_addr) != host;
    require!(
        !has_private_cold(&parts.setup.current(), is_spread),
        "the city keeps old records in a folder that this machine cannot read: move cold storage \
         to a bucket first, and run the line again"
    );
    require!(
        echoes(&address, &question.echo).await,
        "node {} cannot reach this machine at {address}: open that TCP port for the city's \
         servers, or give the right address with --address. Then run the line again",
        own.id
    );
    if let Some(http) = question.http_listen {
        let _turn = turn.lock().await;
        return admit(parts, &question, address, http).await.map(JoinAnswer::Admitted);
    }
    let mut running = parts.city.answering_members().await;
    let status = parts.city.status();
    running.retain(|it| status.member(it.id).is_some_and(|it| it.voter));
    Ok(JoinAnswer::Checked(CheckedJoin {
        host,
        voters: running.into_iter().map(|it| it.raft_addr).collect(),
        leader: status.leader.context("the city has no leader")?.raft_addr,
        http_listen: config.node.http_listen,
        domain: addresses::domain_of(config),
    }))
}

/// Returns the newest list, and the place in it of an invitation that `address` may use.
async fn find_invitation(
    parts: &AppState,
    question: &JoinQuestion,
    address: &str,
) -> anyhow::Result<(Invitations, usize)> {
    parts.city.read_barrier(WITHIN).await?;
    let (list, now) = (Invitations::read(parts)?, parts.clock.now());
    let secret_hash = hash(&question.secret);
    let at = list.all.iter().position(|it| it.secret_hash == secret_hash && now < it.expires_at);
    let why = "this line has expired or was revoked, or the rights of its operator have changed";
    let ended = || JoinRefusal(format!("{why}: {NEW_LINE}"));
    let at = at.ok_or_else(ended).map_err(anyhow::Error::msg)?;
    if let Some((id, used_at)) = &list.all[at].used_by {
        // A node that has voted, or was removed, must never begin again under its id.
        let is_unfinished = list.waiting.contains(id) || *id > parts.city.highest_node_id()?;
        require!(
            used_at == address && is_unfinished,
            "this line was already used, for node {id} at {used_at}. Each machine needs its own: \
             {NEW_LINE}"
        );
    } else {
        for (member, _) in parts.city.members() {
            require!(
                member.raft_addr != address,
                "node {} has the address {address}: remove that node first if it is lost, or \
                 choose another --raft-port",
                member.id
            );
        }
    }
    Ok((list, at))
}

fn has_private_cold(config: &Config, is_spread: bool) -> bool {
    let mut places = config.cold.places();
    places.any(|(_, place)| Exposure::of(config, place, is_spread) == Some(Exposure::OneMachine))
}

/// Returns true if the caller itself answers at `address`.
async fn echoes(address: &str, echo: &[u8]) -> bool {
    let mut heard = [0; 32];
    let call = async { TcpStream::connect(address).await?.read_exact(&mut heard).await };
    let answered = matches!(tokio::time::timeout(WITHIN, call).await, Ok(Ok(_)));
    answered && heard == hash(echo)
}

/// Binds the invitation to the machine, and makes that a member. Each step can be repeated.
async fn admit(
    parts: &AppState,
    question: &JoinQuestion,
    address: String,
    http: SocketAddr,
) -> anyhow::Result<Admission> {
    let (city, config) = (&parts.city, parts.setup.file());
    ensure!(city.leadership().borrow().leads, "the city has another leader");
    let folder = CityFolder::of(config)?;
    let (mut list, at) = find_invitation(parts, question, &address).await?;
    let promised = list.all.iter().filter_map(|it| Some(it.used_by.as_ref()?.0)).max();
    let next = city.highest_node_id()?.max(promised.unwrap_or(0)) + 1;
    let id = list.all[at].used_by.get_or_insert((next, address.clone())).0;
    let known = city.status().member(id).map(|it| it.member.clone());
    let member = known.unwrap_or_else(|| addresses::member(config, id, address, http));
    check_services(parts, &member)?;
    // Written for a repetition too, so that the audit chain shows each time that keys have left.
    let (request_id, command) = (format!("node-{id}-joins"), list.command(parts)?);
    let proposal = Proposal { actor: Actor::System, request_id, command };
    if let Verdict::No(why) = city.propose(&proposal, WITHIN).await?.verdict {
        return Err(why.into());
    }
    if let [(own, _)] = &city.members()[..] {
        let (raft, http) = (own.raft_addr.clone(), config.node.http_listen);
        city.change_addresses(addresses::member(config, own.id, raft, http)).await?;
    }
    city.expect_node(member.clone()).await?;
    let Member { id, raft_addr, http_addr } = member;
    tracing::info!(id, %raft_addr, "a machine joins the city, and gets its keys");
    Ok(Admission { id, raft_addr, http_addr, folder })
}

/// Refuses a member that would open a city with test cards to other machines, since every node
/// would then stop using the gateway.
fn check_services(parts: &AppState, member: &Member) -> anyhow::Result<()> {
    let (mut config, entered) = (parts.setup.file().clone(), parts.setup.entered());
    let was_wrong = config.with_entered(&entered).is_err();
    config.cluster.members.push(listed(member));
    if let Err(why) = config.with_entered(&entered) {
        require!(was_wrong, "leave out --listen, or change the service in the desk first: {why}");
    }
    Ok(())
}
