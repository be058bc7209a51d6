//! Checks that this node has the same secrets as its city. With different ones it would seem ready,
//! but nobody could log in there, and other nodes could not decrypt its data.
//!
//! Two secrets are checked by decrypting stored data: `secrets.city_key` with the first operator's
//! contact, and `secrets.vault_keys` with the encryption keys of people. A node without data checks
//! them as soon as it has received some. Other secrets, such as the keys that sign tokens, are
//! compared with those of the other nodes.

use crate::tokens::Tokens;
use crate::vault::{CityKeys, PeerTopic, People, Vault};
use anyhow::bail;
use raft::CityHandle;
use serde::{Deserialize, Serialize};
use std::time::Duration;
use storage::{CityView, Reader};

/// Maximum number of accounts that are read to check `secrets.city_key` if the first operator was
/// erased.
const LOOKED_AT: usize = 1_000;
/// Timeout for another node's answer about its keys.
const WITHIN: Duration = Duration::from_secs(2);
/// First and longest delay between two comparisons with the keys of the other nodes. Nodes of the
/// first release log a line for each request, so the delay grows.
const AGAIN: std::ops::RangeInclusive<Duration> =
    Duration::from_millis(500)..=Duration::from_secs(120);
/// Delay between two comparisons while this node's secrets differ, because they may be corrected at
/// the other nodes.
const AGAIN_IN_DOUBT: Duration = Duration::from_secs(5);

const CITY_KEY: &str = "secrets.city_key is not the key of this city: data encrypted with the \
    city's key cannot be decrypted. Nothing was changed. Copy the key from a working node, then \
    start again";
const VAULT_KEYS: &str = "secrets.vault_keys does not contain the key that encrypts the keys of \
    personal data on this node. Nothing was changed. Add the removed key again at the end of the \
    list, then start again";

/// Checks at the start that the configured secrets can decrypt the data on this node's disk.
///
/// # Errors
/// If a secret is wrong. The error names it.
pub fn before_start(keys: &CityKeys, people: &People, reader: &Reader) -> anyhow::Result<()> {
    match found(&Vault::new(keys.clone(), people.clone()), &reader.view())? {
        KeyCheck::Wrong(why) => bail!(why),
        KeyCheck::Right | KeyCheck::NoCity => Ok(()),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum KeyCheck {
    Right,
    Wrong(&'static str),
    /// The node has no data to compare with yet.
    NoCity,
}

fn found(vault: &Vault, view: &CityView) -> anyhow::Result<KeyCheck> {
    let Some(city) = view.city()? else { return Ok(KeyCheck::NoCity) };
    let founder = view.account(city.founder)?.filter(|founder| !founder.contact.0.is_empty());
    let is_right = match founder {
        Some(founder) => vault.open(founder.id, &founder.contact).is_some(),
        None => finds_people(vault, view)?,
    };
    if !is_right {
        return Ok(KeyCheck::Wrong(CITY_KEY));
    }
    Ok(match vault.people().opens_its_file(view)? {
        Some(false) => KeyCheck::Wrong(VAULT_KEYS),
        Some(true) | None => KeyCheck::Right,
    })
}

/// Whether the city's key gives an account's contact the same keyed hash as the one that is stored.
/// True if no contact can be decrypted, since then nothing proves the key wrong.
fn finds_people(vault: &Vault, view: &CityView) -> anyhow::Result<bool> {
    for account in view.accounts().take(LOOKED_AT) {
        let account = account?;
        // A visitor's contact may have passed to another account too.
        if !account.is_resident() || account.is_unlisted() {
            continue;
        }
        if let Some(contact) = vault.open(account.id, &account.contact) {
            return Ok(vault.lookup(&contact) == account.login);
        }
    }
    Ok(true)
}

/// Ids of the secret keys of a node, for comparing them with those of another node. They reveal
/// nothing about the keys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyNames {
    /// Id of a key that is derived from `secrets.city_key`.
    city: String,
    /// Ids of the keys in `secrets.vault_keys`. The first one encrypts.
    vault: Vec<[u8; 8]>,
    /// Ids of the keys in `secrets.token_keys`. The first one signs.
    tokens: Vec<String>,
}

impl KeyNames {
    pub fn of(vault: &Vault, tokens: &Tokens) -> Self {
        Self {
            city: tokens.name_of_heads().to_owned(),
            vault: vault.people().wrapped_by().collect(),
            tokens: tokens.names().map(str::to_owned).collect(),
        }
    }

    /// Names of the secrets that do not fit those of another node. The lists of keys may differ
    /// while a key is being replaced, as long as each node has the other's first key.
    fn apart_from(&self, other: &Self) -> Vec<&'static str> {
        fn meet<T: PartialEq>(one: &[T], other: &[T]) -> bool {
            let takes = |all: &[T], first: Option<&T>| first.is_some_and(|it| all.contains(it));
            takes(one, other.first()) && takes(other, one.first())
        }
        [
            ("secrets.city_key", self.city == other.city),
            ("secrets.vault_keys", meet(&self.vault, &other.vault)),
            ("secrets.token_keys", meet(&self.tokens, &other.tokens)),
        ]
        .into_iter()
        .filter_map(|(secret, fits)| (!fits).then_some(secret))
        .collect()
    }
}

/// Checks the secrets with the stored data as soon as there is some, and compares them with those
/// of the other nodes regularly.
pub async fn run(city: &CityHandle, reader: &Reader, vault: &Vault, tokens: &Tokens) {
    if let Err(error) = once_founded(city, reader, vault).await {
        return tracing::error!(%error, "the secrets of this node cannot be checked");
    }
    let mut pause = *AGAIN.start();
    loop {
        compare(city, vault, tokens).await;
        let in_doubt = vault.doubt().is_some();
        tokio::time::sleep(if in_doubt { AGAIN_IN_DOUBT } else { pause }).await;
        pause = (pause * 2).min(*AGAIN.end());
    }
}

/// Waits for the first data of the city, and stops the node if that data was encrypted with other
/// secrets.
async fn once_founded(city: &CityHandle, reader: &Reader, vault: &Vault) -> anyhow::Result<()> {
    let mut applied = city.applied_watch();
    loop {
        match found(vault, &reader.view())? {
            KeyCheck::NoCity => applied.changed().await?,
            KeyCheck::Right => return Ok(()),
            KeyCheck::Wrong(why) => {
                tracing::error!("{why}");
                city.stop_for(why.to_owned());
                return Ok(());
            }
        }
    }
}

/// Compares the keys with those of the other nodes. A node whose keys differ from those of a
/// majority reports that it is not ready.
async fn compare(city: &CityHandle, vault: &Vault, tokens: &Tokens) {
    let (own, status) = (KeyNames::of(vault, tokens), city.status());
    let voters = status.members.iter().filter(|it| it.voter).count();
    let others = status
        .members
        .iter()
        .filter(|it| it.voter)
        .map(|it| it.member.id)
        .filter(|id| *id != status.node_id);
    let asked = others.map(async |id| {
        let names = vault.ask_about(city, id, PeerTopic::Keys, WITHIN).await?;
        Some((id, serde_json::from_slice::<KeyNames>(&names).ok()?))
    });
    let said: Vec<_> = futures_util::future::join_all(asked).await.into_iter().flatten().collect();
    let mut doubt = None;
    for secret in ["secrets.city_key", "secrets.vault_keys", "secrets.token_keys"] {
        let apart = said.iter().filter(|(_, names)| own.apart_from(names).contains(&secret));
        let apart: Vec<_> = apart.map(|(id, _)| id.to_string()).collect();
        if apart.len() > voters / 2 {
            let ids = apart.join(", ");
            doubt = Some(format!(
                "{secret} differs from that of nodes {ids}: copy it from them to this node, \
                 then restart this node"
            ));
            break;
        }
    }
    if vault.set_doubt(doubt.clone()) {
        match doubt {
            Some(why) => tracing::error!("{why}"),
            None => tracing::info!("this node has the same secrets as the others"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(city: &str, vault: &[u8], tokens: &[&str]) -> KeyNames {
        KeyNames {
            city: city.to_owned(),
            vault: vault.iter().map(|key| [*key; 8]).collect(),
            tokens: tokens.iter().map(|&key| key.to_owned()).collect(),
        }
    }

    #[test]
    fn secret_key_can_be_replaced_on_one_node_after_another() {
        let steps: [&[&str]; 4] = [&["old"], &["old", "new"], &["new", "old"], &["new"]];
        for pair in steps.windows(2) {
            let [before, after] = [pair[0], pair[1]].map(|tokens| names("a", &[1], tokens));
            assert_eq!(before.apart_from(&after), [] as [&str; 0], "{pair:?}");
            assert_eq!(after.apart_from(&before), [] as [&str; 0], "{pair:?}");
        }
        let (one, other) = (names("a", &[1], &["old"]), names("b", &[2, 1], &["new"]));
        let all = ["secrets.city_key", "secrets.vault_keys", "secrets.token_keys"];
        assert_eq!(one.apart_from(&other), all);
    }
}
