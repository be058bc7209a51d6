//! Collects the health of all nodes of a city. These requests carry no token, so they may go to any
//! address that a directory or a node names.

use super::NodeHealth;
use crate::cities::{ListedCity, NODE_HEADER, check_nodes_are_of};
use crate::connection::GlobalOptions;
use crate::exit::UnknownOutcome;
use crate::members::ONE_NODE;
use api::admin::Health;
use api::client::{ApiCall, CallError, Client};
use futures_util::future::join_all;
use serde_json::Value;
use std::collections::BTreeMap;

/// Beginning of the reason why a node that runs cannot be asked.
pub(crate) const HTTPS_FAILS: &str = "HTTPS fails";

/// Answer of a URL to a health request.
enum HealthReply {
    Node(Box<Health>),
    /// The answer is not from a node, but from a directory, a proxy or another server.
    Another,
    /// No answer, with the last error.
    Nobody(String),
}

impl HealthReply {
    fn health(self) -> Option<Health> {
        match self {
            Self::Node(health) => Some(*health),
            Self::Another | Self::Nobody(_) => None,
        }
    }

    /// Describes why HTTPS fails at a node that runs.
    fn https_problem(&self) -> Option<String> {
        let Self::Nobody(why) = self else { return None };
        let is_of_tls = why.contains("certificate") || why.contains("fatal alert");
        let advice = "A node without a certificate says why on port 80. For an authority of your \
                      own, set SSL_CERT_FILE";
        is_of_tls.then(|| format!("{HTTPS_FAILS} ({why}). {advice}"))
    }

    fn of_node_at(self, url: &str) -> Option<NodeHealth> {
        let http_addr = url.split_once("://").map_or(url, |(_, at)| at).to_owned();
        let health = self.health()?;
        Some(NodeHealth {
            id: health.node_id,
            http_addr,
            health: Some(health),
            https_problem: None,
        })
    }
}

async fn ask(client: Client) -> HealthReply {
    match client.with_deadline(ONE_NODE).send::<_, Value>(ApiCall::get("/health")).await {
        Ok(done) => {
            serde_json::from_value(done.value).map_or(HealthReply::Another, HealthReply::Node)
        }
        Err(CallError::NotDone { last } | CallError::Unknown { last, .. }) => {
            HealthReply::Nobody(last)
        }
        Err(CallError::Refused(_) | CallError::Unreadable(_) | CallError::Redirected { .. }) => {
            HealthReply::Another
        }
    }
}

async fn ask_at(url: &str) -> HealthReply {
    match Client::new(vec![url.to_owned()]) {
        Ok(client) => ask(client).await,
        Err(error) => HealthReply::Nobody(error.to_string()),
    }
}

/// Returns the health of all nodes that can be found through `--url`. Empty if a node is ready but
/// none lists the cluster's members; the caller must then log in to get them.
///
/// # Errors
/// If nothing answers, or the city of `--city` is not there.
pub(crate) async fn node_health(global: &GlobalOptions) -> anyhow::Result<Vec<NodeHealth>> {
    let mut known =
        if global.chosen_city().is_some() { Vec::new() } else { at_urls(global).await? };
    if !known.is_empty() {
        check_nodes_are_of(global.named_city().as_deref(), global).await?;
    } else if let Some(chosen) = global.choose_city().await? {
        known = through_directory(&chosen.city, global).await?;
    }
    let healths = || known.iter().filter_map(|node| node.health.as_ref());
    let members = healths().flat_map(|health| &health.members);
    let members: BTreeMap<_, _> = members.map(|it| (it.id, it.http_addr.clone())).collect();
    if members.is_empty() && !healths().any(|health| health.ready) {
        // The city is not founded yet, or these nodes have lost their disks.
        return Ok(known);
    }
    Ok(of_members(members, &known, global).await)
}

async fn at_urls(global: &GlobalOptions) -> Result<Vec<NodeHealth>, UnknownOutcome> {
    let urls = global.urls();
    let said = join_all(urls.iter().map(|url| ask_at(url))).await;
    if said.iter().all(|said| matches!(said, HealthReply::Nobody(_))) {
        let why = said.iter().find_map(HealthReply::https_problem).map(|it| format!(": {it}"));
        let why = why.unwrap_or_default();
        return Err(UnknownOutcome(format!("no answer from {}{why}", urls.join(", "))));
    }
    Ok(urls.iter().zip(said).filter_map(|(url, said)| said.of_node_at(url)).collect())
}

/// Asks through the directory, which reaches private addresses and knows the city's authority.
async fn through_directory(
    city: &ListedCity,
    global: &GlobalOptions,
) -> anyhow::Result<Vec<NodeHealth>> {
    let directory = global.client_at(global.urls())?;
    let of_node = async |url: &str| {
        match ask(directory.clone().with_header(NODE_HEADER, url)).await {
            // A directory of an earlier release answers for itself.
            HealthReply::Another => ask_at(url).await.of_node_at(url),
            said @ (HealthReply::Node(_) | HealthReply::Nobody(_)) => said.of_node_at(url),
        }
    };
    let nodes = city.reachable_nodes()?;
    Ok(join_all(nodes.iter().map(|node| of_node(&node.url))).await.into_iter().flatten().collect())
}

/// Returns the health of each member. Those that are not in `known` are asked at their addresses.
pub(super) async fn of_members(
    members: BTreeMap<u64, String>,
    known: &[NodeHealth],
    global: &GlobalOptions,
) -> Vec<NodeHealth> {
    let is_https = match global.chosen_city() {
        Some(chosen) => chosen.city.nodes.iter().any(|node| node.url.starts_with("https://")),
        None => global.urls().iter().any(|url| url.starts_with("https://")),
    };
    let scheme = if is_https { "https" } else { "http" };
    let of_member = async |(id, http_addr): (u64, String)| {
        let said = match known.iter().find(|node| node.id == id).and_then(|it| it.health.clone()) {
            Some(health) => HealthReply::Node(Box::new(health)),
            None => ask_at(&format!("{scheme}://{http_addr}")).await,
        };
        let https_problem = said.https_problem();
        // Members on several machines can have the same address on loopback.
        let health = said.health().filter(|it| it.node_id == id);
        NodeHealth { id, http_addr, https_problem, health }
    };
    join_all(members.into_iter().map(&of_member)).await
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{Read, Write};
    use std::net::TcpListener;

    /// The TLS record by which a server without a certificate refuses a client.
    const ACCESS_DENIED: [u8; 7] = [21, 3, 3, 0, 2, 2, 49];

    #[tokio::test]
    async fn node_without_a_certificate_is_told_apart_from_one_that_is_down() {
        let [runs, down] = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
        let urls = [&runs, &down].map(|it| format!("https://{}", it.local_addr().unwrap()));
        drop(down);
        std::thread::spawn(move || {
            for mut stream in runs.incoming().flatten() {
                let _ = stream.read(&mut [0; 4_096]).and_then(|_| stream.write_all(&ACCESS_DENIED));
            }
        });
        let (refused, silent) = tokio::join!(ask_at(&urls[0]), ask_at(&urls[1]));
        assert!(refused.https_problem().unwrap().contains("port 80"));
        assert_eq!(silent.https_problem(), None);
    }
}
