//! `fdctl city status`: the leader, the progress of each node, and problems to fix.
//!
//! Without a leader nobody can log in. The command therefore first asks every node for its health,
//! which needs no login. It shows only that if no node is ready, or if a node has a problem and the
//! login fails.

use super::health::{node_health, of_members};
use crate::cities::{CityResult, each_city, exit_of, failures};
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{or_dash, table};
use api::admin::{ClusterStatus, Health};
use api::texts::shown_lines;
use serde::Serialize;
use std::collections::BTreeSet;

/// The cluster as its leader sees it, and the health of each node.
#[derive(Serialize)]
struct Status {
    /// Status of the cluster. `None` if no node is ready, or if the login failed.
    #[serde(flatten)]
    cluster: Option<ClusterStatus>,
    health: Vec<NodeHealth>,
}

#[derive(Serialize)]
pub(crate) struct NodeHealth {
    pub(crate) id: u64,
    pub(crate) http_addr: String,
    /// Health report of the node. `None` if the node does not answer.
    pub(crate) health: Option<Health>,
    /// Reason why a node that runs cannot be asked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) https_problem: Option<String>,
}

impl NodeHealth {
    fn is_ready(&self) -> bool {
        self.health.as_ref().is_some_and(|health| health.ready)
    }

    fn is_well(&self) -> bool {
        self.health
            .as_ref()
            .is_some_and(|it| (it.ready || it.stands_by()) && it.warnings.is_empty())
    }
}

/// Exits with code 1 if there is no leader, or a node is not ready or has a warning, so that
/// scripts can react.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(super) async fn status(global: &GlobalOptions) -> anyhow::Result<Exit> {
    let status = read(global).await?;
    global.output().value(&status, || shown(&status))?;
    Ok(if status.is_well() { Exit::Yes } else { Exit::No })
}

/// Prints one row for each city, and the problems of all nodes.
///
/// # Errors
/// If the list of cities cannot be read.
pub(super) async fn of_all_cities(global: &GlobalOptions) -> anyhow::Result<Exit> {
    let cities = each_city(global, read).await?;
    let row = |city: &CityResult<Status>| {
        let Some(status) = &city.result else { return city.empty_row() };
        let (cluster, nodes) = (status.cluster.as_ref(), &status.health);
        let ready = nodes.iter().filter(|node| node.is_ready()).count();
        let state = match ready {
            0 => "not ready",
            _ if cluster.is_some_and(|cluster| cluster.closed) => "closed",
            _ if status.is_well() => "ready",
            _ => "has problems",
        };
        [
            city.city.clone(),
            state.to_owned(),
            format!("{ready} of {}", nodes.len()),
            or_dash(cluster.and_then(|cluster| cluster.leader_id)),
            or_dash(cluster.and_then(|cluster| cluster.level)),
        ]
    };
    let problems = cities.iter().filter_map(|CityResult { city, result, .. }| {
        Some(to_see_to(&result.as_ref()?.health).replace("\nnode ", &format!("\n{city}, node ")))
    });
    let rows = table(["city", "state", "nodes ready", "leader", "level"], cities.iter().map(row));
    global.output().value(&cities, || rows + &problems.collect::<String>() + &failures(&cities))?;
    Ok(exit_of(&cities, Status::is_well))
}

impl Status {
    fn is_well(&self) -> bool {
        let is_led = self.cluster.as_ref().is_some_and(|cluster| cluster.leader_id.is_some());
        is_led && self.health.iter().all(NodeHealth::is_well)
    }
}

async fn read(global: &GlobalOptions) -> anyhow::Result<Status> {
    let health = node_health(global).await?;
    let answers = health.iter().any(|node| node.health.is_some());
    if answers && !health.iter().any(NodeHealth::is_ready) {
        return Ok(Status { cluster: None, health });
    }
    match with_login(global, &health).await {
        Err(error) if answers && !health.iter().all(NodeHealth::is_well) => {
            eprintln!("{}", shown_lines(&format!("{error:#}")));
            Ok(Status { cluster: None, health })
        }
        done => done,
    }
}

/// Logs in, and requests the status of the cluster and the health of its members.
async fn with_login(global: &GlobalOptions, known: &[NodeHealth]) -> anyhow::Result<Status> {
    let cluster = CityClient::open(global).await?.cluster().await?;
    let members = cluster.members.iter().map(|member| (member.id, member.http_addr.clone()));
    let health = of_members(members.collect(), known, global).await;
    Ok(Status { health, cluster: Some(cluster) })
}

const CLOSED: &str = "\nThe city was restored and takes no orders until `fdctl city open`.";

fn shown(status: &Status) -> String {
    let Status { cluster, health } = status;
    let head = match cluster {
        None if health.iter().any(NodeHealth::is_ready) => {
            "The city's status could not be read: name a ready node in --url. The state of each:"
                .to_owned()
        }
        None => "No node is ready. The state of each:".to_owned(),
        Some(cluster) => format!(
            "{} (city {}): {}, term {}, applied {}, level {}, {} couriers on the map{}",
            cluster.city,
            cluster.city_number,
            cluster
                .leader_id
                .map_or_else(|| "no leader".to_owned(), |id| format!("node {id} leads")),
            cluster.term,
            cluster.applied,
            or_dash(cluster.level),
            cluster.couriers,
            if cluster.closed { CLOSED } else { "" },
        ),
    };
    let rows = health.iter().map(|node| {
        let said = node.health.as_ref();
        let seen = cluster.as_ref().map(|cluster| (cluster.leader_id, &cluster.members));
        let seen = seen.map(|(leader, members)| {
            (leader == Some(node.id), members.iter().find(|member| member.id == node.id))
        });
        let role = match seen {
            None => "-",
            Some((true, _)) => "leader",
            Some((false, member)) if member.is_some_and(|member| member.voter) => "voter",
            Some((false, _)) => "learner",
        };
        let word = match said.map(|health| health.ready) {
            None => "does not answer",
            Some(true) => "ready",
            Some(false) if said.is_some_and(Health::stands_by) => "standby",
            Some(false) => "not ready",
        };
        [
            node.id.to_string(),
            role.to_owned(),
            node.http_addr.clone(),
            or_dash(said.map(|health| health.applied)),
            or_dash(seen.and_then(|(_, member)| member?.lag)),
            word.to_owned(),
        ]
    });
    let table = table(["node", "role", "http", "applied", "lag", "health"], rows);
    let distances = crate::node::layout::distances(cluster.as_ref().map_or(&[], |it| &it.members));
    format!("{head}\n\n{table}{distances}{}{}", for_tests(health), to_see_to(health))
}

/// Lists settings of the nodes that are for tests only. They warn that the city is not for real
/// orders.
fn for_tests(health: &[NodeHealth]) -> String {
    let of_nodes = health.iter().filter_map(|node| node.health.as_ref());
    let found: BTreeSet<&String> = of_nodes.flat_map(|health| &health.test_only).collect();
    let lines: String = found.iter().map(|what| format!("for tests only: {what}\n")).collect();
    if lines.is_empty() { lines } else { format!("\n{lines}") }
}

/// One line for each problem that an operator should fix.
fn to_see_to(health: &[NodeHealth]) -> String {
    let mut lines = String::new();
    for NodeHealth { id, health, .. } in health {
        let said = health.iter().flat_map(|health| health.missing.iter().chain(&health.warnings));
        for what in said.filter(|what| *what != Health::STANDBY) {
            lines.push_str(&format!("\nnode {id}: {what}"));
        }
    }
    if lines.is_empty() { lines } else { lines + "\n" }
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    fn node(id: u64, health: Option<(bool, &[&str], &[&str])>) -> NodeHealth {
        let words = |words: &[&str]| words.iter().map(|&word| word.to_owned()).collect();
        let health = health.map(|(ready, missing, warnings)| Health {
            ready,
            node_id: id,
            leader_id: None,
            applied: 40 + id,
            confirmed: None,
            search: "ready".to_owned(),
            missing: words(missing),
            test_only: Vec::new(),
            warnings: words(warnings),
            without_backup: None,
            ..Health::default()
        });
        NodeHealth { id, http_addr: format!("10.0.0.{id}:8080"), health, https_problem: None }
    }

    #[test]
    fn status_without_a_majority_shows_each_node() {
        let health = vec![
            node(1, Some((false, &["the city has no leader"], &["a warning"]))),
            node(2, None),
            node(3, None),
        ];
        expect![[r#"
            No node is ready. The state of each:

            NODE  ROLE  HTTP           APPLIED  LAG  HEALTH
            1     -     10.0.0.1:8080  41       -    not ready
            2     -     10.0.0.2:8080  -        -    does not answer
            3     -     10.0.0.3:8080  -        -    does not answer

            node 1: the city has no leader
            node 1: a warning
        "#]]
        .assert_eq(&shown(&Status { cluster: None, health }));
    }

    #[test]
    fn test_only_settings_are_listed_once() {
        let node = |id: u64, test_only: &[&str]| {
            let mut node = node(id, Some((true, &[], &[])));
            let test_only = test_only.iter().map(|what| (*what).to_owned()).collect();
            node.health.iter_mut().for_each(|health| health.test_only.clone_from(&test_only));
            node
        };
        let cards = "test cards are taken as paid";
        assert_eq!(for_tests(&[node(1, &[]), node(2, &[])]), "");
        let said = for_tests(&[node(1, &[cards]), node(2, &[cards, "no message is sent"])]);
        let expected = "\nfor tests only: no message is sent\n\
                        for tests only: test cards are taken as paid\n";
        assert_eq!(said, expected);
    }
}
