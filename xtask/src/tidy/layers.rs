//! Checks the layers of the architecture: a crate can depend only on lower layers, and not on
//! crates of its own layer.
//!
//! A new dependency between two crates of the workspace fails until it is declared here, where
//! reviewers see it. Dev-dependencies are not restricted.

use crate::metadata::Dependency;

/// Stands for all crates, for a crate that may depend on any other.
const ALL: &[&str] = &["*"];

/// All crates of the workspace, with the ones on which they may depend.
const LAYERS: &[(&str, &[&str])] = &[
    // Business rules.
    ("domain", &[]),
    // Independent components.
    ("api", &["domain"]),
    ("archive", &[]),
    ("city-map", &["domain"]),
    ("cluster-config", &["domain"]),
    ("dispatch", &["domain"]),
    ("geo-index", &["domain"]),
    ("menu-files", &["domain"]),
    ("papers", &["domain"]),
    ("roads", &["domain"]),
    ("search", &["domain"]),
    ("storage", &["domain"]),
    // Replication.
    ("raft", &["domain", "storage"]),
    // Parts of a node.
    ("node-process", &["api", "cluster-config", "domain", "geo-index", "raft", "roads"]),
    ("node-people", &["api", "domain", "node-process", "raft", "storage"]),
    ("node-payments", &["cluster-config", "domain", "node-process", "raft", "storage"]),
    (
        "node-outbound",
        &["api", "cluster-config", "domain", "node-people", "node-process", "storage"],
    ),
    (
        "node-live",
        &[
            "api",
            "cluster-config",
            "domain",
            "geo-index",
            "node-people",
            "node-process",
            "raft",
            "roads",
            "storage",
        ],
    ),
    (
        "node-derived",
        &[
            "api",
            "city-map",
            "cluster-config",
            "dispatch",
            "domain",
            "geo-index",
            "node-live",
            "node-people",
            "node-process",
            "raft",
            "search",
            "storage",
        ],
    ),
    (
        "node-leader",
        &[
            "api",
            "cluster-config",
            "dispatch",
            "domain",
            "geo-index",
            "node-derived",
            "node-live",
            "node-outbound",
            "node-payments",
            "node-people",
            "node-process",
            "raft",
            "storage",
        ],
    ),
    // Programs.
    (
        "node",
        &[
            "api",
            "archive",
            "city-map",
            "cluster-config",
            "dispatch",
            "domain",
            "geo-index",
            "menu-files",
            "node-derived",
            "node-leader",
            "node-live",
            "node-outbound",
            "node-payments",
            "node-people",
            "node-process",
            "papers",
            "raft",
            "roads",
            "search",
            "storage",
        ],
    ),
    ("directory", &["api", "cluster-config", "domain", "geo-index"]),
    // Tools, which use the system from outside.
    ("cli", &["api", "city-map", "cluster-config", "domain", "roads"]),
    // Only its simulation links the tested crates, behind a feature.
    ("jepsen-style-tests", &["api", "cluster-config", "domain", "raft", "storage"]),
    ("benches", ALL),
    ("xtask", &[]),
    ("fuzz", &["api", "city-map", "domain", "geo-index", "menu-files", "search"]),
    ("test-features", &[]),
    ("test-needs", &[]),
];

pub(crate) fn check(members: &[(String, Vec<Dependency>)]) -> Vec<String> {
    let mut violations = Vec::new();
    for (member, dependencies) in members {
        let Some((_, allowed)) = LAYERS.iter().find(|(name, _)| name == member) else {
            violations.push(format!("crate `{member}` has no row in the layer table"));
            continue;
        };
        if *allowed == ALL {
            continue;
        }
        let ours = |name: &str| members.iter().any(|(member, _)| member == name);
        let edges = dependencies.iter().filter(|dependency| !dependency.dev);
        let upward =
            edges.filter(|edge| ours(&edge.name) && !allowed.contains(&edge.name.as_str()));
        violations.extend(upward.map(|edge| {
            let to = &edge.name;
            format!("`{member}` may not depend on `{to}`: layer table, xtask/src/tidy/layers.rs")
        }));
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::*;

    fn member(name: &str, normal: &[&str], dev: &[&str]) -> (String, Vec<Dependency>) {
        let edges = |names: &[&str], dev| {
            let edge = move |name: &&str| Dependency { name: (*name).to_owned(), dev };
            names.iter().map(edge).collect::<Vec<_>>()
        };
        (name.to_owned(), [edges(normal, false), edges(dev, true)].concat())
    }

    #[test]
    fn undeclared_dependency_is_found_unless_only_tests_use_it() {
        let members = [
            member("storage", &["domain", "serde"], &["search"]),
            member("search", &["storage"], &[]),
        ];
        let violations = check(&members);
        assert_eq!(violations.len(), 1);
        assert!(violations[0].starts_with("`search` may not depend on `storage`"));
    }

    #[test]
    fn crate_missing_from_the_list_of_layers_is_reported() {
        assert_eq!(check(&[member("billing", &[], &[])]).len(), 1);
    }

    #[test]
    fn list_of_layers_allows_dependencies_only_on_lower_layers() {
        for (row, (name, allowed)) in LAYERS.iter().enumerate() {
            for to in allowed.iter().filter(|to| **to != "*") {
                let below = LAYERS.iter().position(|(name, _)| name == to);
                assert!(below.is_some_and(|below| below < row), "{name} -> {to}");
            }
        }
    }
}
