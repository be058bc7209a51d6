//! Description of everything that other programs rely on, such as the API and the command line. The
//! released one is in `released/contract`.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use serde_json::Value;

use super::programs::Programs;
use super::{json, lists, metrics};
use crate::run;

const FOLDER: &str = "released/contract";

#[derive(Debug, PartialEq)]
pub(crate) struct Contract {
    pub(crate) openapi: Value,
    pub(crate) fdctl: Value,
    pub(crate) metrics: Value,
    pub(crate) codes: Value,
    pub(crate) events: Value,
    /// Columns of the open tables in cold storage, each with its type.
    pub(crate) columns: Value,
    /// Full text of the reference configuration file of a node.
    pub(crate) node: String,
    /// Full text of the reference configuration file of the directory service, which lists the
    /// cities.
    pub(crate) directory: String,
    /// Full text of `docs/api/tour.md`, the introductory tour with its commands.
    tour: String,
}

impl Contract {
    /// Reads the API, command line and other interfaces of the newest release.
    pub(crate) fn released() -> Result<Self> {
        let text = |name: &str| text(&format!("{FOLDER}/{name}"));
        let json = |name: &str| {
            serde_json::from_str(&text(name)?)
                .with_context(|| format!("{FOLDER}/{name} is no JSON"))
        };
        Ok(Self {
            openapi: json("openapi.json")?,
            fdctl: json("fdctl.json")?,
            metrics: json("metrics.json")?,
            codes: json("error-codes.json")?,
            events: json("events.json")?,
            columns: json("cold-columns.json")?,
            node: text("node.toml")?,
            directory: text("directory.toml")?,
            tour: text("tour.md")?,
        })
    }

    /// Collects the current API, command line and other interfaces from the sources and the built
    /// programs.
    pub(crate) fn today(programs: &Programs) -> Result<Self> {
        let node = programs.json("fdnode", &["--contract"])?;
        let directory = programs.json("fddirectory", &["--contract"])?;
        let exposed = [&node["metrics"], &directory["metrics"]].map(Value::as_str);
        let [Some(of_node), Some(of_directory)] = exposed else {
            anyhow::bail!("a program told nothing of its metrics");
        };
        Ok(Self {
            openapi: json::promises(&node["openapi"]),
            fdctl: programs.json("fdctl", &["command-tree"])?,
            metrics: metrics::read(&format!("{of_node}{of_directory}")),
            codes: lists::codes(&text("api/src/codes.rs")?),
            events: lists::events(&text("domain/src/machine/event.rs")?),
            columns: lists::columns(&text("api/src/cluster/cold/tables.txt")?),
            node: text("cluster-config/reference.toml")?,
            directory: text("cluster-config/directory.toml")?,
            tour: text("docs/api/tour.md")?,
        })
    }

    /// Stores these interfaces in `released/contract`, as the released ones.
    pub(crate) fn write(&self) -> Result<()> {
        let files = [
            ("openapi.json", json::text(&self.openapi)),
            ("fdctl.json", json::text(&self.fdctl)),
            ("metrics.json", json::text(&self.metrics)),
            ("error-codes.json", json::text(&self.codes)),
            ("events.json", json::text(&self.events)),
            ("cold-columns.json", json::text(&self.columns)),
            ("node.toml", self.node.clone()),
            ("directory.toml", self.directory.clone()),
            ("tour.md", self.tour.clone()),
        ];
        let folder = run::root()?.join(FOLDER);
        fs::create_dir_all(&folder).with_context(|| folder.display().to_string())?;
        for (name, text) in files {
            write(&folder.join(name), &text)?;
        }
        Ok(())
    }
}

/// Reads a text file of the repository.
pub(crate) fn text(path: &str) -> Result<String> {
    let path = run::root()?.join(path);
    fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))
}

pub(crate) fn write(path: &Path, text: &str) -> Result<()> {
    fs::write(path, text).with_context(|| format!("cannot write {}", path.display()))
}
