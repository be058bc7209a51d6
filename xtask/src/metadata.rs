//! Information about the workspace from `cargo metadata`.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use serde_json::Value;

use crate::run;

#[derive(Debug)]
pub(crate) struct Metadata(Value);

/// A dependency that a workspace member declares.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Dependency {
    pub(crate) name: String,
    pub(crate) dev: bool,
}

/// A library, program, test or example of a workspace member that can contain tests.
#[derive(Debug, Clone, Default)]
pub(crate) struct Target {
    pub(crate) package: String,
    /// `lib`, `bin`, `test` or `example`.
    pub(crate) kind: String,
    pub(crate) name: String,
    /// Path of its first source file.
    pub(crate) source: PathBuf,
    /// Folder of the package.
    pub(crate) folder: PathBuf,
}

impl Metadata {
    /// Reads the whole dependency graph, for the platform of this machine only. Dependencies of
    /// other platforms need not be downloaded.
    pub(crate) fn resolved() -> Result<Self> {
        let host = run::output("rustc", &["--print", "host-tuple"])?;
        Self::read(&["--filter-platform", host.trim()])
    }

    /// Reads the members and their declared dependencies. Needs no network.
    pub(crate) fn members_only() -> Result<Self> {
        Self::read(&["--no-deps"])
    }

    pub(crate) fn parse(text: &str) -> Result<Self> {
        Ok(Self(serde_json::from_str(text).context("cargo metadata printed no JSON")?))
    }

    fn read(more: &[&str]) -> Result<Self> {
        let args = [&["metadata", "--format-version", "1"], more].concat();
        Self::parse(&run::output(&run::cargo_path(), &args)?)
    }

    pub(crate) fn target_directory(&self) -> Result<PathBuf> {
        let path = self.0["target_directory"].as_str();
        path.map(PathBuf::from).context("cargo metadata names no target directory")
    }

    /// All members of the workspace, each with its declared dependencies.
    pub(crate) fn members(&self) -> Vec<(String, Vec<Dependency>)> {
        let packages = list(&self.0["packages"]).iter();
        let local = packages.filter(|package| package["source"].is_null());
        local.map(|package| (string(&package["name"]), dependencies(package))).collect()
    }

    /// Targets that `cargo test --workspace` builds. Needs the resolved graph.
    pub(crate) fn tested_targets(&self) -> Vec<Target> {
        let mut targets = Vec::new();
        for package in list(&self.0["packages"]).iter().filter(|it| it["source"].is_null()) {
            let features = self.features(&string(&package["name"]));
            let tested = |target: &&Value| {
                let required = list(&target["required-features"]);
                target["test"] == true && required.iter().all(|it| features.contains(&string(it)))
            };
            let mut folder = PathBuf::from(string(&package["manifest_path"]));
            folder.pop();
            targets.extend(list(&package["targets"]).iter().filter(tested).map(|target| Target {
                package: string(&package["name"]),
                kind: string(&target["kind"][0]),
                name: string(&target["name"]),
                source: string(&target["src_path"]).into(),
                folder: folder.clone(),
            }));
        }
        targets
    }

    /// Version of a package in the dependency graph, and the folder of its sources. `None` if it is
    /// not used.
    pub(crate) fn package(&self, name: &str) -> Result<Option<(String, PathBuf)>> {
        let mut found = list(&self.0["packages"]).iter().filter(|package| package["name"] == name);
        let Some(package) = found.next() else { return Ok(None) };
        if found.next().is_some() {
            bail!("more than one version of {name} in the graph");
        }
        let manifest = PathBuf::from(string(&package["manifest_path"]));
        let folder = manifest.parent().map(Path::to_owned).context("a manifest without folder")?;
        Ok(Some((string(&package["version"]), folder)))
    }

    /// Features of a package that are active in this workspace.
    pub(crate) fn features(&self, name: &str) -> Vec<String> {
        let packages = list(&self.0["packages"]);
        let id = packages.iter().find(|package| package["name"] == name).map(|found| &found["id"]);
        let nodes = list(&self.0["resolve"]["nodes"]);
        let node = nodes.iter().find(|node| Some(&node["id"]) == id);
        node.map(|node| list(&node["features"]).iter().map(string).collect()).unwrap_or_default()
    }
}

fn dependencies(package: &Value) -> Vec<Dependency> {
    let declared = list(&package["dependencies"]).iter();
    let read = |declared: &Value| Dependency {
        name: string(&declared["name"]),
        dev: declared["kind"] == "dev",
    };
    declared.map(read).collect()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map(Vec::as_slice).unwrap_or_default()
}

fn string(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    const GRAPH: &str = r#"{
        "target_directory": "/t",
        "packages": [
            {"id": "r", "name": "rock", "version": "1.0.0+8", "source": "registry",
             "manifest_path": "/c/rock/Cargo.toml", "dependencies": []},
            {"id": "s", "name": "storage", "version": "0.0.0", "source": null,
             "manifest_path": "/w/storage/Cargo.toml",
             "dependencies": [{"name": "rock", "kind": null}, {"name": "dice", "kind": "dev"}]}
        ],
        "resolve": {"nodes": [{"id": "r", "features": ["lz4"]}]}
    }"#;

    #[test]
    fn package_is_found_with_its_folder_and_features() {
        let metadata = Metadata::parse(GRAPH).expect("the fixture is JSON");
        let found = metadata.package("rock").expect("one version only");
        assert_eq!(found, Some(("1.0.0+8".to_owned(), PathBuf::from("/c/rock"))));
        assert_eq!(metadata.features("rock"), ["lz4"]);
        assert_eq!(metadata.package("absent").expect("no version at all"), None);
    }

    #[test]
    fn workspace_members_are_the_packages_without_a_registry() {
        let members = Metadata::parse(GRAPH).expect("the fixture is JSON").members();
        let dependency = |name: &str, dev| Dependency { name: name.to_owned(), dev };
        let declared = vec![dependency("rock", false), dependency("dice", true)];
        assert_eq!(members, [("storage".to_owned(), declared)]);
    }
}
