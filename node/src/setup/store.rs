//! Reads and writes the parts of the setup, which are JSON sealed with the city's key.

use anyhow::Context;
use domain::ids::AccountId;
use domain::setup::{SetSetup, SetupEntry, SetupPart};
use domain::{Actor, Command, Proposal, Rejection, Verdict};
use node_people::vault::CityKeys;
use raft::CityHandle;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::time::Duration;
use storage::CityView;

/// Longest wait for a write, including a change of leader.
const WRITTEN_WITHIN: Duration = Duration::from_secs(10);
/// Shortest time between two looks at the setup while entries arrive. An idle node does not look.
pub(super) const LOOK_PAUSE: Duration = Duration::from_millis(50);

/// Content of a part, with the version that a change must name.
#[derive(Clone, Debug)]
pub(crate) struct Versioned<T> {
    /// 0 if the part was never written.
    pub(crate) version: u64,
    /// `None` if the part was never written, or was removed.
    pub(crate) value: Option<T>,
}

/// Binds a sealed content to its part, so that it cannot be opened as anything else.
fn label(part: SetupPart) -> AccountId {
    let mut label = *b"fd setup part  0";
    label[15] = part as u8;
    AccountId(label)
}

/// Reads a part.
///
/// # Errors
/// If the database cannot be read, or as [`open`].
pub(crate) fn read<T: DeserializeOwned>(
    view: &CityView,
    keys: &CityKeys,
    part: SetupPart,
) -> anyhow::Result<Versioned<T>> {
    let Some(entry) = view.setup(part)? else { return Ok(Versioned { version: 0, value: None }) };
    Ok(Versioned { version: entry.version, value: open(keys, &entry)? })
}

/// Decrypts an entry. `None` if it was removed.
///
/// # Errors
/// If it was sealed with another key, or is no `T`.
pub(crate) fn open<T: DeserializeOwned>(
    keys: &CityKeys,
    entry: &SetupEntry,
) -> anyhow::Result<Option<T>> {
    let Some(sealed) = &entry.sealed else { return Ok(None) };
    let plain = keys.open_bytes_of_city(label(entry.part), sealed);
    let plain = plain.context("secrets.city_key does not open the stored settings")?;
    // The parser's error could quote a secret.
    let value = serde_json::from_slice(&plain).ok();
    value.map(Some).context("this release cannot read the stored settings")
}

/// Makes the command that replaces a part, or removes it with `None`. Handlers propose it in the
/// name of their caller.
///
/// # Errors
/// If the system provides no random bytes.
pub(crate) fn command<T: Serialize>(
    keys: &CityKeys,
    part: SetupPart,
    expected_version: u64,
    value: Option<&T>,
) -> anyhow::Result<Command> {
    let plain = value.map(serde_json::to_string).transpose()?;
    let sealed = plain.map(|it| keys.seal_for_city(label(part), &it)).transpose()?;
    Ok(Command::SetSetup(SetSetup { part, expected_version, sealed }))
}

/// Replaces or removes a part in the name of the system. Returns false if it has another version
/// than the expected one. In both cases the next [`read`] shows the newer content.
///
/// # Errors
/// If the city is below level 4, or if the result is unknown.
pub(crate) async fn write<T: Serialize>(
    city: &CityHandle,
    keys: &CityKeys,
    part: SetupPart,
    expected_version: u64,
    value: Option<&T>,
) -> anyhow::Result<bool> {
    let command = command(keys, part, expected_version, value)?;
    let proposal = Proposal { actor: Actor::System, request_id: "setup".to_owned(), command };
    let is_written = match city.propose(&proposal, WRITTEN_WITHIN).await?.verdict {
        Verdict::Yes { .. } => true,
        Verdict::No(Rejection::VersionChanged { .. }) => false,
        Verdict::No(why) => return Err(why.into()),
    };
    city.read_barrier(WRITTEN_WITHIN).await?;
    Ok(is_written)
}
