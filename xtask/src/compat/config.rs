//! Compares configurations, so that a file for the release starts today's program and has the same
//! meaning.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context, Result};

use super::breaks::Break;
use super::contract::write;

/// Reads all keys and their defaults from a reference configuration. A key that is commented out
/// has no default.
fn keys(reference: &str) -> BTreeMap<String, Option<String>> {
    let mut table = String::new();
    let mut keys = BTreeMap::new();
    for line in reference.lines().map(str::trim) {
        if let Some(name) = line.strip_prefix('[').and_then(|line| line.strip_suffix(']')) {
            table = format!("{name}.");
        } else if let Some((key, value)) = setting(line) {
            let default = (!line.starts_with('#')).then(|| value.to_owned());
            keys.insert(format!("{table}{key}"), default);
        }
    }
    keys
}

/// Reads the key and value of a line, even if it is commented out. `None` for other text.
fn setting(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.trim_start_matches('#').split_once('=')?;
    let (key, value) = (key.trim(), value.trim());
    let is_key = !key.is_empty() && key.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'_');
    let is_value = value.starts_with(|c: char| c.is_ascii_digit() || "\"[{-".contains(c))
        || ["true", "false"].contains(&value);
    (is_key && is_value).then_some((key, value))
}

/// Finds keys whose default has changed. It cannot find removed keys, because the program may still
/// accept a key that the reference no longer contains.
pub(crate) fn other_defaults(file: &str, released: &str, today: &str) -> Vec<Break> {
    let now = keys(today);
    let mut found = Vec::new();
    for (key, before) in keys(released) {
        let (Some(before), Some(now)) = (before, now.get(&key)) else { continue };
        if now.as_ref() != Some(&before) {
            let now = now.as_deref().unwrap_or("none").replace('"', "");
            let what = format!("has the default {now}, was {}", before.replace('"', ""));
            found.push(Break::new(format!("{file} {key}"), what, "keep the released default"));
        }
    }
    found
}

/// Replacements that turn a reference configuration into one in which every key is set. They fill
/// empty lists, and change values that other keys depend on.
const WITH_EVERYTHING: [(&str, &str); 10] = [
    (
        "members = []",
        concat!(
            "members = [{ id = 1, raft = \"node-1.example.net:9080\", ",
            "http = \"node-1.example.net:8080\" }]"
        ),
    ),
    ("dial = []", "dial = [{ id = 2, raft = \"node-2.example.net:9080\" }]"),
    ("cities = []", ""),
    // Ordered certificates exclude those from files.
    ("contact = \"ops@example.net\"", ""),
    ("ca = \"acme-ca.pem\"", ""),
    ("listen = \"0.0.0.0:80\"", ""),
    ("public_key = \"pk_live_...\"", "public_key = \"pk_live_example\""),
    // A node that is reachable from other machines needs a real gateway and a message service.
    ("gateway = \"embedded\"", "gateway = \"stripe\""),
    ("adapter = \"embedded\"", "adapter = \"http\""),
    (
        "email_url = \"https://mail.example.net/messages\"",
        "email_url = \"smtps://fd@mail.example.net\"",
    ),
];

/// Example city for a directory's configuration. It comes last, because keys after it would belong
/// to the table `[[cities]]`.
const CITY: &str = r#"
[[cities]]
slug = "marisol"
number = 1
name = "Marisol"
currency = "EUR"
time_zone = "Europe/Madrid"
boundary = "marisol.geojson"
nodes = ["http://node-1.example.net:8080"]
"#;

/// Converts a reference configuration to one in which every key is set.
fn filled(reference: &str) -> String {
    let line = |line: &str| match setting(line.trim()) {
        Some((key, value)) => {
            let line = format!("{key} = {value}");
            let other = WITH_EVERYTHING.iter().find(|(known, _)| *known == line);
            format!("{}\n", other.map_or(&*line, |(_, other)| other))
        }
        None => format!("{line}\n"),
    };
    let city = if reference.contains("\ncities = []") { CITY } else { "" };
    reference.lines().map(line).chain([city.to_owned()]).collect()
}

/// Lets today's program check the released configurations, with every key set. Each mistake that it
/// finds is returned as a breaking change.
pub(crate) fn refused(
    references: &[(&str, &str)],
    problems: impl Fn(&Path) -> Result<Vec<String>>,
) -> Result<Vec<Break>> {
    let folder = std::env::temp_dir().join(format!("xtask-compat-{}", std::process::id()));
    std::fs::create_dir_all(&folder).with_context(|| folder.display().to_string())?;
    let mut found = Vec::new();
    for (file, reference) in references {
        let path = folder.join(file);
        write(&path, &filled(reference))?;
        // Ignores missing files, because the files in the reference do not exist.
        let problems = problems(&path)?.into_iter();
        let missing = [" not found", "No such file"];
        let is_missing = |problem: &String| missing.iter().any(|what| problem.contains(what));
        for problem in problems.filter(|problem| !is_missing(problem)) {
            found.push(Break::new(*file, problem, "accept it again"));
        }
    }
    std::fs::remove_dir_all(&folder).with_context(|| folder.display().to_string())?;
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    const REFERENCE: &str = "# Who.\n[node]\n\n# Required. As in a = b.\n#id = 1\n\n\
        # Where.\ndir = \"data\"\n\n[node.limits]\n# most = 5\nleast = 2\n";

    #[test]
    fn keys_and_defaults_are_read_from_the_reference_configuration() {
        let default = |value: &str| Some(value.to_owned());
        let expected = [
            ("node.dir", default("\"data\"")),
            ("node.id", None),
            ("node.limits.least", default("2")),
            ("node.limits.most", None),
        ];
        let expected = expected.map(|(key, default)| (key.to_owned(), default));
        assert_eq!(keys(REFERENCE).into_iter().collect::<Vec<_>>(), expected);
    }

    #[test]
    fn changed_default_is_a_breaking_change() {
        let today = REFERENCE.replace("least = 2", "least = 3");
        let found = other_defaults("node.toml", REFERENCE, &today);
        let keys: Vec<_> = found.iter().map(Break::key).collect();
        assert_eq!(keys, ["node.toml node.limits.least: has the default 3, was 2"]);
        assert!(other_defaults("node.toml", REFERENCE, REFERENCE).is_empty());
    }

    #[test]
    fn removed_key_is_a_breaking_change() {
        let problems = |path: &Path| {
            let text = std::fs::read_to_string(path)?;
            assert!(text.contains("\nid = 1\n"), "the whole file is checked");
            Ok(vec!["line 3: node.dir: unknown key".to_owned(), "file x not found".to_owned()])
        };
        let found = refused(&[("node.toml", REFERENCE)], problems).expect("a temporary folder");
        let keys: Vec<_> = found.iter().map(Break::key).collect();
        assert_eq!(keys, ["node.toml: line 3: node.dir: unknown key"]);
    }

    #[test]
    fn filling_the_reference_configuration_uncomments_every_key() {
        let filled = filled(REFERENCE);
        assert!(filled.contains("\nid = 1\n") && filled.contains("\nmost = 5\n"));
        assert!(filled.contains("# Required. As in a = b.\n"));
    }
}
