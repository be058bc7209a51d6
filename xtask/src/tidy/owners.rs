//! Checks that each external technology is used by one crate only. For example, only `storage` uses
//! RocksDB.
//!
//! This includes dev-dependencies, because a test that opens the database directly also depends on
//! its format.

use crate::metadata::Dependency;

/// External crates, each with the crates of the workspace that may use it. Crates that are not
/// listed can be used everywhere.
const OWNERS: &[(&str, &[&str])] = &[
    ("rocksdb", &["storage"]),
    ("rpds", &["storage"]),
    ("zstd", &["storage"]),
    ("rmp-serde", &["storage"]),
    ("tantivy", &["search"]),
    // For search, and for names in menu files, on maps and on papers.
    ("unicode-normalization", &["search", "menu-files", "cluster-config", "papers"]),
    ("calamine", &["menu-files"]),
    // `fuzz` packs mutated sheets into valid workbooks, with this and with `zip`.
    ("cfb", &["menu-files", "fuzz"]),
    ("chardetng", &["menu-files"]),
    ("csv", &["menu-files"]),
    ("encoding_rs", &["menu-files"]),
    // Nodes escape the texts of legal pages and link previews.
    ("htmlescape", &["menu-files", "node"]),
    // For reading workbooks, and for writing the files for banks.
    ("quick-xml", &["menu-files", "papers"]),
    ("zip", &["menu-files", "node", "fuzz"]),
    ("dejavu", &["papers"]),
    ("deunicode", &["papers"]),
    ("iban_validate", &["papers"]),
    ("miniz_oxide", &["papers"]),
    ("pdf-writer", &["papers"]),
    ("subsetter", &["papers"]),
    ("ttf-parser", &["papers"]),
    ("unicode-bidi", &["papers"]),
    ("rstar", &["geo-index"]),
    // For configuration, and for the synonyms of search.
    ("toml", &["cluster-config", "search"]),
    ("openraft", &["raft"]),
    ("openraft-rt-tokio", &["raft"]),
    // For two services: the log between replicas, and positions of couriers between nodes.
    ("tonic", &["raft"]),
    ("tonic-prost", &["raft"]),
    ("prost", &["raft", "geo-index"]),
    // `api` contains the server that both programs use.
    ("axum", &["api", "node", "node-live", "node-payments", "directory"]),
    // For HTTPS, and for machines that join a city.
    ("tokio-rustls", &["api", "raft"]),
    ("argon2", &["node-people"]),
    ("totp-rs", &["node-people"]),
    ("webauthn-rs", &["node-people"]),
    // For compressing the web apps.
    ("brotli", &["node"]),
    ("flate2", &["archive", "city-map", "node"]),
    ("image", &["node", "node-people"]),
    ("phonenumber", &["node-people"]),
    ("async-nats", &["node", "node-outbound"]),
    ("jsonwebtoken", &["node-people"]),
    ("object_store", &["archive"]),
    ("parquet", &["archive"]),
    ("tar", &["archive"]),
    (
        "ring",
        &[
            "archive",
            "node",
            "node-outbound",
            "node-payments",
            "node-people",
            "cli",
            "cluster-config",
            "storage",
        ],
    ),
    ("prometheus-client", &["node-process", "directory"]),
    ("utoipa", &["api", "node"]),
    // `api` contains the HTTP client. Tests of the node and the tools can use it directly.
    (
        "reqwest",
        &["api", "node", "node-outbound", "node-payments", "node-people", "jepsen-style-tests"],
    ),
    ("geojson", &["directory", "city-map", "cli", "cluster-config"]),
    ("osmpbf", &["city-map", "cli", "roads"]),
    ("geo", &["city-map"]),
    ("cch", &["roads"]),
    ("bincode", &["roads"]),
    ("opening-hours", &["cli"]),
    ("opening-hours-syntax", &["cli"]),
    // Creates certificates and their keys: for the nodes of a city, for ACME, and in tests.
    (
        "rcgen",
        &["api", "cluster-config", "directory", "raft", "node", "node-outbound", "node-people"],
    ),
    ("instant-acme", &["node-outbound"]),
    ("x509-parser", &["node-outbound"]),
    ("web-push-native", &["node-outbound"]),
    ("clap_complete", &["cli"]),
    ("comfy-table", &["cli"]),
    ("indicatif", &["cli"]),
    // For the simulation: the sockets of the log, and the test harness.
    ("turmoil", &["jepsen-style-tests", "raft"]),
    ("hdrhistogram", &["benches"]),
    ("tokio-postgres", &["benches"]),
    ("criterion", &["benches", "search", "storage"]),
    // Errors that contain only text are for programs, not for libraries.
    (
        "anyhow",
        &[
            "node",
            "node-derived",
            "node-live",
            "node-outbound",
            "node-payments",
            "node-people",
            "node-process",
            "directory",
            "cli",
            "jepsen-style-tests",
            "xtask",
        ],
    ),
];

/// External crates that the business rules may use. None of them does I/O. The test runner is part
/// of the feature `script`, which no program activates.
const DOMAIN_KNOWS: &[&str] = &["expect-test", "jiff", "serde", "sha2", "thiserror"];

pub(crate) fn check(members: &[(String, Vec<Dependency>)]) -> Vec<String> {
    let mut violations = Vec::new();
    for (member, dependencies) in members {
        for Dependency { name, dev } in dependencies {
            let owners = OWNERS.iter().find(|(owned, _)| owned == name).map(|(_, owners)| *owners);
            // `benches` can use everything, because it compares technologies.
            let owns = |owners: &[&str]| member == "benches" || owners.contains(&member.as_str());
            if let Some(owners) = owners.filter(|owners| !owns(owners)) {
                let owners = owners.join(", ");
                violations.push(format!("`{member}` may not use {name}: it belongs to {owners}"));
            }
            if member == "domain" && !dev && !DOMAIN_KNOWS.contains(&name.as_str()) {
                violations.push(format!("`domain` is pure and does not know {name}"));
            }
        }
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::*;

    fn uses(member: &str, name: &str, dev: bool) -> Vec<String> {
        check(&[(member.to_owned(), vec![Dependency { name: name.to_owned(), dev }])])
    }

    #[test]
    fn external_crate_is_allowed_only_in_the_crates_listed_for_it_even_in_tests() {
        assert!(uses("storage", "rocksdb", false).is_empty());
        assert_eq!(uses("node", "rocksdb", false).len(), 1);
        assert_eq!(uses("node", "rocksdb", true).len(), 1);
        assert!(uses("benches", "rocksdb", false).is_empty());
    }

    #[test]
    fn domain_may_depend_only_on_the_allowed_external_crates() {
        assert!(uses("domain", "serde", false).is_empty());
        assert_eq!(uses("domain", "tokio", false).len(), 1);
        assert!(uses("domain", "proptest", true).is_empty());
    }
}
