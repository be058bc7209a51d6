//! Release that a node runs.

use super::Cluster;
use crate::programs::built;
use anyhow::{Context, Result};
use std::path::{Path, PathBuf};
use std::process::Command;

/// A release of `fdnode`: its program and the highest feature level that it supports.
#[derive(Clone, Debug)]
pub struct Release {
    /// Path of the program.
    pub fdnode: PathBuf,
    /// Value of the setting `upgrade.newest_level`, which caps the feature level so that a program
    /// behaves like an older release. `None` for no cap.
    pub newest_level: Option<u32>,
}

impl Release {
    /// The release that was built last.
    ///
    /// # Errors
    /// If no program is built.
    pub fn built(newest_level: Option<u32>) -> Result<Self> {
        Ok(Self { fdnode: built("fdnode")?, newest_level })
    }
}

impl Cluster {
    /// Sets the release for the next start of a node, as in an upgrade.
    ///
    /// # Errors
    /// If the node does not exist or its configuration cannot be written.
    pub fn set_release(&mut self, id: u64, release: &Release) -> Result<()> {
        let file = self.dir.join(format!("node{id}.toml"));
        let node = self.node(id)?;
        node.process.set_program(release.fdnode.clone());
        node.config.upgrade.newest_level = release.newest_level;
        let text = node.config.to_toml();
        self.write_config(&file, &text)
    }

    /// Writes the configuration of a node. In a city that began with an older release, it has only
    /// the keys of that release, as an operator's file does.
    pub(super) fn write_config(&self, file: &Path, text: &str) -> Result<()> {
        let write =
            |text: &str| std::fs::write(file, text).with_context(|| file.display().to_string());
        if !self.setup.older_release {
            return write(text);
        }
        // With one wrong key, a node names all unknown keys and does not start.
        write(&format!("no_such_key = 1\n{text}"))?;
        let output = Command::new(&self.fdnode).arg("--config").arg(file).output();
        let output = output.with_context(|| self.fdnode.display().to_string())?;
        write(&without_unknown_keys(text, &String::from_utf8_lossy(&output.stderr)))
    }
}

/// Removes from a configuration the keys and tables that a node's errors call unknown.
fn without_unknown_keys(text: &str, errors: &str) -> String {
    let errors = errors.lines().filter_map(|line| line.strip_suffix(": unknown key"));
    let unknown: Vec<_> = errors.filter_map(|line| line.rsplit(' ').next()).collect();
    let mut table = String::new();
    // A written configuration has each value on one line.
    let is_known = |line: &&str| {
        if line.starts_with('[') {
            line.trim_matches(['[', ']', '\n']).clone_into(&mut table);
        }
        let path = format!("{table}.{}.", line.split_once(" = ").map_or("", |(key, _)| key));
        !unknown.iter().any(|key| path.starts_with(&format!("{key}.")))
    };
    text.split_inclusive('\n').filter(is_known).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn older_release_gets_only_the_keys_that_it_knows() {
        let text = "[secrets]\ncity_key = \"a\"\ncold_keys = [\"b\"]\n[pictures]\nkeep_days = 2\n";
        let errors = "fdnode: /a b/node1.toml: line 1: no_such_key: unknown key\n\
                      line 4: secrets.cold_keys: unknown key\nline 5: pictures: unknown key\n";
        assert_eq!(without_unknown_keys(text, errors), "[secrets]\ncity_key = \"a\"\n");
    }
}
