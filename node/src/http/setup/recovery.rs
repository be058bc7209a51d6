//! Hands out the recovery file, proves that a saved one restores the city, and replaces its keys.

use super::replacing;
use crate::backup::proof::{
    self, PROOF_WITHIN_S, ProofAttempt, ProofContext, ProofFolder, RecoveryRecord,
};
use crate::backup::recovery_file::{
    RecoveryFile, WrongFile, fingerprint, is_bucket, outside_secret,
};
use crate::http::AppState;
use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::fresh::FreshOperator;
use crate::http::request::next_level::waiting_for_level;
use crate::http::request::reading::Reads;
use crate::http::request::writing::{Log, WriteResult};
use crate::setup::store;
use api::codes::Code;
use api::problem::Problem;
use api::setup::recovery::{RecoveryDownload, RecoveryStatus};
use api::wire::{Confirmation, Time};
use axum::extract::State;
use bytes::Bytes;
use cluster_config::entered::EnteredBackup;
use cluster_config::{CityFolder, Config, read_text};
use domain::city::Operate;
use domain::setup::SetupPart;
use node_process::clock;
use std::io::ErrorKind;
use std::path::Path;

const PART: SetupPart = SetupPart::KeysProof;
const NOT_ALLOWED: &str = "this node hands out no keys: copy its `secrets` folder yourself, or \
    set `setup.download_keys = true` in its file";
const NO_BACKUP: &str = "set up the backup first, with a place for the keys of people";
const UNPROVED: &str = "save the recovery file and prove it, in the desk or with `fdctl backup \
    download-keys FILE` and `fdctl backup prove FILE`";

/// Get the state of the recovery file
#[utoipa::path(get, path = "/recovery", tag = "admin",
    responses((status = 200, body = RecoveryStatus, description = "The state")))]
pub(super) async fn show_recovery(
    State(parts): State<AppState>,
    _: Operator,
    reads: Reads,
) -> ApiResult<axum::Json<RecoveryStatus>> {
    reads.newest().await?;
    status(&parts).map(axum::Json)
}

/// Download the recovery file
///
/// It has all keys of the city, and the place and credentials of its backup. This needs a fresh
/// login and `setup.download_keys` in the node's file, and is recorded in the audit chain.
#[utoipa::path(post, path = "/recovery/file", tag = "admin",
    responses((status = 200, body = RecoveryDownload, description = "The file"),
        (status = 422, body = Problem, description = "The city has no backup")))]
pub(super) async fn download_keys(
    State(parts): State<AppState>,
    operator: FreshOperator,
    log: Log,
    reads: Reads,
) -> ApiResult<axum::Json<RecoveryDownload>> {
    let index = reads.newest().await?.index;
    require_offered(&parts)?;
    let (config, now) = (parts.setup.file(), clock::now());
    let folder = CityFolder::of(config).map_err(|it| ApiError::internal("reading keys", &it))?;
    let folders = config.setup.folders.clone();
    let file = RecoveryFile { folder, backup: entered_backup(&parts), folders, index };
    let text = file.to_text(&config.city.name, now);
    let text = text.map_err(|it| ApiError::internal("writing the recovery file", &it))?;
    log.note(&operator.caller, Operate::DownloadKeys).await?;
    let minute: String = now.to_string().replace('T', "-").split(':').take(2).collect();
    let name = format!("{}-recovery-{minute}.txt", config.city.slug);
    Ok(axum::Json(RecoveryDownload { name, text }))
}

/// Replace the city's keys
///
/// Older recovery files and the folders of removed servers then give no access. All operators are
/// logged out, links that were sent stop working, and the nodes restart within seconds. Download a
/// new recovery file at once: when the backup is encrypted again, only that can restore it. This
/// needs a fresh login, and all nodes must run with `fdnode serve`.
#[utoipa::path(post, path = "/recovery/replace-keys", tag = "admin",
    responses((status = 200, body = Confirmation, description = "The nodes change to new keys"),
        (status = 422, body = Problem, description = "A node is away, or cannot change its keys")))]
pub(super) async fn replace_keys(
    State(parts): State<AppState>,
    operator: FreshOperator,
    log: Log,
    reads: Reads,
) -> ApiResult<(WriteResult, axum::Json<Confirmation>)> {
    if parts.city.levels()?.city < SetupPart::Keys.since() {
        return Err(waiting_for_level(&parts.city));
    }
    let version = reads.newest().await?.view.setup(SetupPart::Keys)?.map_or(0, |it| it.version);
    let id = Box::pin(replacing::prepare(&parts)).await.map_err(|why| {
        ApiError::because(Code::ServiceRefused, format!("no key was replaced: {why:#}"))
    })?;
    let command = store::command(&parts.vault, SetupPart::Keys, version, Some(&id));
    let command = command.map_err(|it| ApiError::internal("naming new keys", it.as_ref()))?;
    let done = log.propose(operator.caller.actor(), command).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Prove a saved recovery file
///
/// The body is the file. The node restores a copy from it and the backup, checks it and deletes it.
/// `GET /v1/admin/recovery` has the result. While this node runs a proof, it starts no second one.
#[utoipa::path(post, path = "/recovery/proof", tag = "admin",
    request_body(content = Vec<u8>, content_type = "application/octet-stream"),
    responses((status = 200, body = RecoveryStatus, description = "Started"),
        (status = 422, body = Problem, description = "Wrong file, no backup, or a closed city")))]
pub(super) async fn prove_keys(
    State(parts): State<AppState>,
    operator: Operator<FullAccess>,
    log: Log,
    reads: Reads,
    body: Bytes,
) -> ApiResult<axum::Json<RecoveryStatus>> {
    let is_closed = reads.newest().await?.view.city()?.is_some_and(|city| city.is_closed());
    require_offered(&parts)?;
    let of = own_fingerprint(&parts);
    let file = accept(&parts, &body, &of).map_err(|WrongFile { cause, text }| {
        ApiError::because(Code::FieldInvalid, text).with("cause", cause.into())
    })?;
    if is_closed {
        let why = "open the city first: until then its backup holds the city before the restore";
        return Err(ApiError::because(Code::ServiceRefused, why).with("cause", "closed".into()));
    }
    let before = status(&parts)?;
    let scratch = match ProofFolder::take(parts.setup.file()) {
        Ok(scratch) => scratch,
        Err(_) if before.state == "running" => return Ok(axum::Json(before)),
        Err(error) if error.kind() == ErrorKind::AlreadyExists => {
            return Err(ApiError::because(Code::Shedding, "another proof is running"));
        }
        Err(error) => return Err(ApiError::internal("making the folder of a proof", &error)),
    };
    let version = parts.reader.view().setup(PART)?.map_or(0, |it| it.version);
    let (node, at) = (parts.setup.file().node.id, clock::now());
    let record = move |result| {
        let proof = Some(ProofAttempt { of: of.clone(), node, at, result });
        RecoveryRecord { proof, restored: None }
    };
    let begin = store::command(&parts.vault, PART, version, Some(&record(None)));
    let begin = begin.map_err(|it| ApiError::internal("sealing a proof", it.as_ref()))?;
    let index = log.propose(operator.caller.actor(), begin).await?.index;
    reads.after_write(index).await?;
    // A new copy of the state and of all keys mends gaps in the backup.
    if before.state == "failed" || parts.backup.known().base.is_none() {
        parts.backup.want_base();
    }
    let (started, threads) = (status(&parts)?, parts.long_reads.clone());
    threads.start(Box::pin(async move {
        let context = ProofContext {
            city: parts.city.clone(),
            backup: parts.backup.clone(),
            troubles: parts.troubles.clone(),
            config: parts.setup.current(),
            cold: parts.setup.entered().cold,
        };
        let ended = record(Some(proof::run(context, Some(file), index, &scratch).await));
        let written = store::write(&parts.city, &parts.vault, PART, version + 1, Some(&ended));
        if let Err(error) = written.await {
            tracing::warn!(%error, "the result of the recovery file's proof is not recorded");
        }
    }));
    Ok(axum::Json(started))
}

/// Accepts only a file with the city's own places, so that a proof contacts no other.
fn accept(parts: &AppState, body: &[u8], own: &str) -> Result<(RecoveryFile, Config), WrongFile> {
    let (file, config) = RecoveryFile::parse(body.to_vec())?;
    if !file.is_of(parts.setup.file()) {
        return Err(WrongFile::FOREIGN);
    }
    let read = |path: &Path| file.folder.file(path.to_str()?).map(str::to_owned);
    let is_current = fingerprint(&config, file.backup.as_ref(), &read) == own;
    if is_current { Ok((file, config)) } else { Err(WrongFile::OUTDATED) }
}

fn entered_backup(parts: &AppState) -> Option<EnteredBackup> {
    let is_used = parts.setup.file().keys_that_set(SetupPart::Backup).is_empty();
    parts.setup.entered().backup.filter(|_| is_used)
}

fn own_fingerprint(parts: &AppState) -> String {
    fingerprint(parts.setup.file(), entered_backup(parts).as_ref(), &|it| read_text(it).ok())
}

/// Returns the reason why this node hands out no keys. `None` if it does.
fn prohibition(file: &Config) -> Option<&'static str> {
    if file.setup.download_keys { outside_secret(file) } else { Some(NOT_ALLOWED) }
}

fn require_offered(parts: &AppState) -> ApiResult<()> {
    if let Some(why) = prohibition(parts.setup.file()) {
        return Err(ApiError::because(Code::Forbidden, why));
    }
    let has_backup = parts.setup.current().backup.vault.to.is_some();
    if has_backup { Ok(()) } else { Err(ApiError::because(Code::ServiceRefused, NO_BACKUP)) }
}

/// Returns whether the checklist's step is done, and an advice that anybody may read. `None` if
/// this node hands out no keys.
pub(crate) fn keys_step(parts: &AppState) -> ApiResult<Option<(bool, &'static str)>> {
    if prohibition(parts.setup.file()).is_some() {
        return Ok(None);
    }
    Ok(Some((status(parts)?.state == "proved", UNPROVED)))
}

fn status(parts: &AppState) -> ApiResult<RecoveryStatus> {
    let config = parts.setup.current();
    // A proof may begin or end while the record is read, so its folder is looked for twice.
    let has_folder = || ProofFolder::path(&config).exists();
    let (had_folder, view) = (has_folder(), parts.reader.view());
    let record = store::read::<RecoveryRecord>(&view, &parts.vault, PART);
    let record = record.map_err(|it| ApiError::internal("reading the proof", it.as_ref()))?;
    let RecoveryRecord { proof, restored } = record.value.unwrap_or_default();
    let is_running = |it: &ProofAttempt| match it.node == config.node.id {
        true => had_folder || has_folder(),
        false => clock::now().0 - it.at.0 < i64::from(PROOF_WITHIN_S) * 1_000,
    };
    let (state, advice) = match (prohibition(parts.setup.file()), &proof) {
        (Some(why), _) => ("not_allowed", Some(why)),
        _ if config.backup.vault.to.is_none() => ("no_backup", Some(NO_BACKUP)),
        (_, None) => ("unproved", Some(UNPROVED)),
        (_, Some(it)) => match &it.result {
            _ if it.of != own_fingerprint(parts) => ("outdated", Some(WrongFile::OUTDATED.text)),
            Some(Ok(())) => ("proved", None),
            Some(Err(why)) => ("failed", Some(why.as_str())),
            None if is_running(it) => ("running", Some("wait for the end of the test restore")),
            None => ("failed", Some("the test restore was interrupted: start it again")),
        },
    };
    let kept = view.city()?.and_then(|it| it.restored).filter(|it| it.closed).map(|it| it.kept);
    let places = [&config.backup.place.to, &config.backup.vault.to];
    Ok(RecoveryStatus {
        state: state.to_owned(),
        advice: advice.map(str::to_owned),
        tried_at: proof.as_ref().map(|it| Time(it.at)),
        in_folder: places.into_iter().flatten().any(|to| !is_bucket(to)),
        one_server: parts.city.status().members.iter().filter(|it| it.voter).count() == 1,
        restored_to: restored.filter(|(index, _)| Some(*index) == kept).map(|(_, at)| Time(at)),
        rehearsal: crate::backup::is_rehearsal(&parts.setup.file().node.data_dir),
    })
}
