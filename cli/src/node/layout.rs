//! Judges which losses of nodes and regions a city survives, for `fdctl doctor`.

use crate::city::NodeHealth;
use crate::output::{or_dash, table};
use api::admin::{Health, Member};
use std::collections::BTreeSet;

/// A passed check, or a problem with its remedy.
type Finding = Result<String, String>;

/// Role and region of a node. For a silent node, they are what the others remember.
struct Placement<'a> {
    id: u64,
    standby: bool,
    region: Option<&'a str>,
    works: bool,
}

impl<'a> Placement<'a> {
    fn of(node: &'a NodeHealth, all: &[&'a Health]) -> Self {
        let seen = || all.iter().flat_map(|it| &it.members).filter(|it| it.id == node.id);
        let (standby, region) = match &node.health {
            Some(own) => (own.standby || seen().any(|it| it.standby), own.region.as_deref()),
            None => (seen().any(|it| it.standby), seen().find_map(|it| it.region.as_deref())),
        };
        let works = node.health.as_ref().is_some_and(|it| it.ready || it.stands_by());
        Self { id: node.id, standby, region, works }
    }
}

/// Returns a table of regions and round trips, after an empty line. Empty for a city without
/// regions, whose scripts expect one table however busy its machines are.
pub(crate) fn distances(members: &[Member]) -> String {
    if members.iter().all(|it| it.region.is_none()) {
        return String::new();
    }
    let rows = members.iter().map(|it| {
        let round_trip = it.round_trip_ms.map(|ms| format!("{ms} ms"));
        [it.id.to_string(), or_dash(it.region.as_deref()), or_dash(round_trip)]
    });
    format!("\n{}", table(["node", "region", "round trip"], rows))
}

/// Checks the number of voters and their regions.
pub(crate) fn findings(nodes: &[NodeHealth]) -> Vec<Finding> {
    let healths: Vec<_> = nodes.iter().filter_map(|node| node.health.as_ref()).collect();
    let incarnations = || healths.iter().filter(|it| it.city.is_some() && it.applied > 0);
    if let Some(newest) = incarnations().max_by_key(|it| it.incarnation)
        && incarnations().any(|it| it.incarnation < newest.incarnation)
    {
        let id = newest.node_id;
        return vec![Err(format!("it runs twice: stop the nodes from before node {id} took over"))];
    }
    let all: Vec<_> = nodes.iter().map(|node| Placement::of(node, &healths)).collect();
    let voters: Vec<_> = all.iter().filter(|it| !it.standby).collect();
    let timers_fit = !healths.iter().any(|it| it.timers_too_short);
    let mut found = Vec::from_iter(loss_of_nodes(&voters, timers_fit));
    if !voters.iter().any(|it| it.works) {
        let standby = healths.iter().find(|it| it.standby);
        found.extend(standby.map(|it| {
            Err(format!(
                "no voter works. If their region is lost, take over at standby {}: see `fdnode \
                 restore --help`",
                it.node_id
            ))
        }));
        return found;
    }
    let regions: BTreeSet<_> = all.iter().filter_map(|it| it.region).collect();
    if voters.iter().all(|it| it.region.is_none()) {
        return found;
    }
    if let Some(Placement { id, .. }) = all.iter().find(|it| it.region.is_none()) {
        found.push(Err(format!("the region of node {id} is unknown: start it with `node.region`")));
        return found;
    }
    found.extend(regions.iter().filter_map(|region| loss_of_region(region, &all, timers_fit)));
    let wanted: BTreeSet<_> = healths.iter().flat_map(|it| &it.leader_regions).collect();
    for region in wanted.into_iter().filter(|region| !regions.contains(region.as_str())) {
        found.push(Err(format!("no node is in region {region}: correct `raft.leader_regions`")));
    }
    found
}

/// `None` while a voter does not work, which has a finding of its own.
fn loss_of_nodes(voters: &[&Placement<'_>], timers_fit: bool) -> Option<Finding> {
    let problem = match voters.len() {
        0 => return None,
        1 => {
            let risk = "one node: the city stops while its server is down, and a lost disk loses \
                all that is not in the backup. Three servers survive the loss of one";
            return voters[0].works.then(|| Ok(risk.to_owned()));
        }
        even if even % 2 == 0 => {
            format!("{even} nodes survive no more failures than {}: add or remove one", even - 1)
        }
        _ if !timers_fit => {
            "the nodes are too far apart for their timers, so one failure can stop \
            the city: set the values below"
                .to_owned()
        }
        odd => {
            let promise = format!("{odd} nodes survive the loss of {}", odd / 2);
            return voters.iter().all(|it| it.works).then_some(Ok(promise));
        }
    };
    Some(Err(problem))
}

/// `None` for a region without voters, and if the timers allow no promise.
fn loss_of_region(region: &str, all: &[Placement<'_>], timers_fit: bool) -> Option<Finding> {
    let voters = || all.iter().filter(|it| !it.standby);
    let inside = voters().filter(|it| it.region == Some(region)).count();
    let left = || all.iter().filter(|it| it.works && it.region != Some(region));
    if inside == 0 {
        return None;
    }
    if left().filter(|it| !it.standby).count() * 2 > voters().count() {
        return timers_fit.then(|| Ok(format!("goes on by itself if region {region} is lost")));
    }
    let stops = format!("the loss of region {region} stops the city");
    Some(match left().find(|it| it.standby) {
        _ if inside * 2 < voters().count() => Err(format!("{stops} until all voters work again")),
        Some(standby) => Ok(format!("{stops} until you take over at standby {}", standby.id)),
        None => Err(format!(
            "{stops}: spread the voters over three regions, or run a standby in another one \
             (`fdctl node add --standby`)"
        )),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    /// Judges nodes in the regions with these letters. A capital is a standby.
    fn judged(regions: &str, change_last: impl Fn(&mut Health)) -> String {
        let node = |(id, letter): (u64, char)| {
            let (standby, region) = (letter.is_uppercase(), Some(letter.to_lowercase().collect()));
            let health = Health { ready: !standby, standby, region, ..Health::default() };
            NodeHealth { id, http_addr: String::new(), health: Some(health), https_problem: None }
        };
        let mut nodes: Vec<_> = (1..).zip(regions.chars()).map(node).collect();
        change_last(nodes.last_mut().unwrap().health.as_mut().unwrap());
        findings(&nodes).iter().map(|it| format!("{it:?}")).collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn round_trips_are_shown_only_with_regions() {
        let slow = r#"{"id":2,"raft_addr":"","http_addr":"","voter":true,"round_trip_ms":15}"#;
        let mut members: [Member; 1] = [serde_json::from_str(slow).unwrap()];
        assert_eq!(distances(&members), "");
        members[0].region = Some("west".to_owned());
        assert!(distances(&members).contains("15 ms"));
    }

    #[test]
    fn standby_counts_for_no_majority_and_covers_only_other_regions() {
        expect![[r#"
            Ok("3 nodes survive the loss of 1")
            Ok("the loss of region a stops the city until you take over at standby 4")"#]]
        .assert_eq(&judged("aaaB", |_| {}));
        for layout in ["aaaA", "aab", "aaabc"] {
            assert!(judged(layout, |_| {}).contains("Err(\"the loss of region a"), "{layout}");
        }
        assert!(!judged("aabbc", |_| {}).contains("Err"));
    }

    #[test]
    fn nothing_is_promised_with_short_timers_or_a_failed_voter() {
        assert!(!judged("abc", |it| it.timers_too_short = true).contains("Ok"));
        let failed = judged("abc", |it| it.ready = false);
        assert!(!failed.contains("survive") && failed.contains("region b stops"), "{failed}");
        let misspelled = judged("abc", |it| it.leader_regions = vec!["d".to_owned()]);
        assert!(misspelled.contains("no node is in region d"), "{misspelled}");
    }
}
