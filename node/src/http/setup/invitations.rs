//! Lets operators invite further servers.

use crate::growing::token::{JoinToken, authority_of, hash};
use crate::growing::{self, addresses};
use crate::http::AppState;
use crate::http::invited::{Invitation, Invitations, Inviter};
use crate::http::middleware::frame::Key;
use crate::http::request::auth::{Caller, FullAccess, Operator};
use crate::http::request::body::KeyedJson;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::fresh::FreshOperator;
use crate::http::request::writing::{Log, WriteResult};
use api::codes::Code;
use api::setup::invitations::{InviteServerRequest, ServerInvitation, ServerInvitations};
use axum::extract::{Path, State};
use axum::http::StatusCode;
use cluster_config::Config;
use data_encoding::HEXLOWER;
use domain::Rejection;
use domain::time::{SECOND_MS, Timestamp};
use raft::Member;
use std::time::Duration;

/// Usual and longest time for which an invitation can be used.
const VALID_S: (u32, u32) = (3_600, 86_400);
/// Maximum number of stored invitations.
const INVITATIONS: usize = 32;
/// Attempts to change the list while others change it too.
const ATTEMPTS: usize = 8;
/// Timeout for the newest state.
const CURRENT_WITHIN: Duration = Duration::from_secs(5);

/// List the invitations for new servers
#[utoipa::path(get, path = "/cluster/invitations", tag = "admin",
    responses((status = 200, body = ServerInvitations, description = "Without their lines")))]
pub(super) async fn list_server_invitations(
    State(parts): State<AppState>,
    _: Operator<FullAccess>,
) -> ApiResult<axum::Json<ServerInvitations>> {
    let (list, config) = (newest(&parts).await?, parts.setup.current());
    let Config { backup, cold, .. } = &*config;
    let places = [&backup.place, &backup.vault, &cold.place, &cold.copy];
    let places = places.into_iter().filter_map(|place| place.to.clone());
    let open = list.all.iter().filter(|it| it.used_by.is_none());
    let shown = |it: &Invitation| ServerInvitation {
        id: it.id,
        expires_at: it.expires_at.into(),
        line: None,
    };
    Ok(axum::Json(ServerInvitations {
        refusal: authority(&config).err().map(str::to_owned),
        single: parts.city.members().len() == 1,
        address: addresses::suggested(&addresses::own(&config, &parts.city).map_err(failed)?),
        port: config.node.raft_listen.port(),
        domain: addresses::domain_of(&config),
        folders: places.filter(|to| !to.starts_with("s3://")).collect(),
        open: open.map(shown).collect(),
        waiting: list.waiting,
    }))
}

/// Invite one more server
///
/// Needs a fresh login. A city of one node begins to listen for other servers at `address`.
#[utoipa::path(post, path = "/cluster/invitations", tag = "admin",
    params(("Idempotency-Key" = Option<String>, Header,
        description = "Any unique text; a retry with the same key returns the open invitation")),
    request_body = InviteServerRequest,
    responses((status = 201, body = ServerInvitation, description = "With its line")))]
pub(super) async fn invite_server(
    State(parts): State<AppState>,
    operator: FreshOperator,
    log: Log,
    KeyedJson { body, key, request }: KeyedJson<InviteServerRequest>,
) -> ApiResult<(StatusCode, WriteResult, axum::Json<ServerInvitation>)> {
    let (config, city) = (parts.setup.file(), &parts.city);
    let authority = authority(config).map_err(|why| ApiError::because(Code::Forbidden, why))?;
    let valid_s = body.valid_s.unwrap_or(VALID_S.0);
    if !(1..=VALID_S.1).contains(&valid_s) {
        let rule = format!("must be from 1 to {}", VALID_S.1);
        return Err(ApiError::field(Code::FieldInvalid, "/valid_s", rule));
    }
    let own = addresses::own(config, city).map_err(failed)?;
    let wrong = |why: &str| ApiError::field(Code::FieldInvalid, "/address", why);
    let raft_addr = chosen_address(&parts, &own, body.address).map_err(wrong)?;
    let (moves, key) = (raft_addr != own.raft_addr, Key::or_drawn(key, &parts.vault)?.text);
    let asked = format!("{} {} {key}", operator.caller.session_id(), HEXLOWER.encode(&request.0));
    // Each invitation has a new id, so the same key never revives a line that has ended.
    let secret_of = |id: u64| -> [u8; 16] {
        let signed = parts.vault.sign("server invitation", &format!("{id} {asked}"));
        std::array::from_fn(|at| signed.0[at])
    };
    let mut expires_at = Timestamp(parts.clock.now().0 + i64::from(valid_s) * SECOND_MS);
    let mut id = 0;
    let add = |list: &mut Invitations| {
        let mut open = list.all.iter().filter(|it| it.used_by.is_none());
        if let Some(earlier) = open.find(|it| it.secret_hash == hash(&secret_of(it.id))) {
            (id, expires_at) = (earlier.id, earlier.expires_at);
            return Ok(());
        }
        list.all.retain(|_| !moves);
        if list.all.len() >= INVITATIONS {
            return Err(ApiError::because(Code::Forbidden, "too many invitations: revoke one"));
        }
        let by = Inviter::of(&parts.reader.view(), operator.caller.account_id())?;
        let by = Some(by.ok_or_else(|| ApiError::new(Code::Forbidden))?);
        id = list.version + 1;
        let secret_hash = hash(&secret_of(id));
        list.all.push(Invitation { id, secret_hash, expires_at, used_by: None, by });
        Ok(())
    };
    let written = change(&parts, &log, &operator.caller, add).await?;
    if moves {
        let at = addresses::listener(config.node.raft_listen, &raft_addr);
        city.listen_at(at).await.map_err(|why| wrong(&format!("cannot listen on {at}: {why}")))?;
        let http_addr = config.node.http_advertise.clone();
        city.change_addresses(Member { id: own.id, raft_addr: raft_addr.clone(), http_addr })
            .await?;
    }
    let others = city.members().into_iter().filter(|(it, votes)| *votes && it.id != own.id);
    let addresses = [raft_addr].into_iter().chain(others.map(|(it, _)| it.raft_addr)).collect();
    let token = JoinToken { authority, secret: secret_of(id), addresses }.text();
    let line = Some(format!("fdnode serve {} --join {token}", config.city.slug));
    let invitation = ServerInvitation { id, expires_at: expires_at.into(), line };
    Ok((StatusCode::CREATED, written, axum::Json(invitation)))
}

/// Revoke an invitation for a server
///
/// Succeeds if it has ended already. If a server has used it, remove that node instead.
#[utoipa::path(delete, path = "/cluster/invitations/{id}", tag = "admin",
    params(("id" = u64, Path, description = "Number of the invitation")),
    responses((status = 200, description = "Its line no longer works")))]
pub(super) async fn revoke_server_invitation(
    State(parts): State<AppState>,
    operator: Operator<FullAccess>,
    log: Log,
    Path(id): Path<String>,
) -> ApiResult<(WriteResult, StatusCode)> {
    let remove = |list: &mut Invitations| {
        let id = id.parse::<u64>().ok().filter(|id| (1..=list.version).contains(id));
        let id = id.ok_or_else(|| ApiError::because(Code::NodeUnknown, "no such invitation"))?;
        let found = list.all.iter().position(|it| it.id == id);
        let Some((node, at)) = found.and_then(|at| list.all.remove(at).used_by) else {
            return Ok(());
        };
        let what = format!("node {node} at {at} has already used it: remove that node");
        Err(ApiError::because(Code::Forbidden, what))
    };
    Ok((change(&parts, &log, &operator.caller, remove).await?, StatusCode::OK))
}

/// Returns the hash of the city's authority, or the reason why this node cannot invite.
fn authority(config: &Config) -> Result<[u8; 32], &'static str> {
    if !growing::is_allowed(config) {
        return Err("a new server gets the city's keys, which this node's file does not allow: \
                    set setup.download_keys = true on all nodes, or use `fdctl node add`");
    }
    let has_key = config.tls.ca.as_ref().is_some_and(|ca| ca.with_file_name("ca-key.pem").exists());
    let missing = "a new server needs a certificate: put ca-key.pem beside tls.ca on all nodes, or \
                   use `fdctl node add`";
    authority_of(config).filter(|_| has_key).ok_or(missing)
}

/// Returns the address at which new servers shall reach this node.
fn chosen_address(
    parts: &AppState,
    own: &Member,
    typed: Option<String>,
) -> Result<String, &'static str> {
    let (config, members) = (parts.setup.file(), parts.city.members());
    let host = typed.as_deref().map(addresses::host).transpose()?;
    let has_it =
        |host: &str| members.iter().any(|(it, _)| addresses::host_of(&it.raft_addr) == host);
    if members.len() > 1 {
        let fixed = "cannot change once the city has several nodes: leave it out";
        return host.as_deref().is_none_or(has_it).then(|| own.raft_addr.clone()).ok_or(fixed);
    }
    let unknown = "required, since this server does not know how others reach it";
    let host = host.or_else(|| addresses::suggested(own)).ok_or(unknown)?;
    if Some(&host) == addresses::domain_of(config).as_ref() {
        return Err("the city's name will lead to all servers: use the IP address of this one");
    }
    let port = config.node.raft_listen.port();
    Ok(if has_it(&host) { own.raft_addr.clone() } else { format!("{host}:{port}") })
}

async fn newest(parts: &AppState) -> ApiResult<Invitations> {
    parts.city.read_barrier(CURRENT_WITHIN).await?;
    Invitations::read(parts).map_err(failed)
}

async fn change(
    parts: &AppState,
    log: &Log,
    caller: &Caller,
    mut edit: impl FnMut(&mut Invitations) -> ApiResult<()>,
) -> ApiResult<WriteResult> {
    for _ in 0..ATTEMPTS {
        let mut list = newest(parts).await?;
        edit(&mut list)?;
        let decided = log.decide(caller.actor(), list.command(parts).map_err(failed)?).await?;
        if !matches!(decided, Err(Rejection::VersionChanged { .. })) {
            return Ok(decided?);
        }
    }
    Err(ApiError::new(Code::Shedding))
}

fn failed(error: anyhow::Error) -> ApiError {
    ApiError::internal("handling invitations for servers", &*error)
}
