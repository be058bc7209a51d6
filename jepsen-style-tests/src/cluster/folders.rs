//! Operations on the data folders of stopped nodes: delete, copy and restore.

use super::Cluster;
use crate::ports::{RAFT_PORTS, free_row_but};
use crate::process::Process;
use crate::programs::built;
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::Path;

/// Folder with the encryption keys of personal data. It is kept when the other data is deleted.
const VAULT: &str = "vault";

impl Cluster {
    /// Deletes the data of a killed node and starts it with the same id. `bootstrap` is written to
    /// its configuration.
    ///
    /// # Errors
    /// If the node is running or its files cannot be changed.
    pub fn lose_disk(&mut self, id: u64, bootstrap: bool) -> Result<()> {
        let file = self.dir.join(format!("node{id}.toml"));
        let node = self.node(id)?;
        ensure!(!node.process.runs(), "node {id} runs: it would write on");
        for entry in fs::read_dir(&node.config.node.data_dir)? {
            let path = entry?.path();
            match path.is_dir() {
                true if path.ends_with(VAULT) => {}
                true => fs::remove_dir_all(path)?,
                false => fs::remove_file(path)?,
            }
        }
        node.config.cluster.bootstrap = bootstrap;
        fs::write(&file, node.config.to_toml()).with_context(|| file.display().to_string())
    }

    /// Deletes the whole data folder of a killed node, the keys of people included. `bootstrap` is
    /// written to its configuration.
    ///
    /// # Errors
    /// If the node runs, or the files cannot be changed.
    pub fn lose_folder(&mut self, id: u64, bootstrap: bool) -> Result<()> {
        self.lose_disk(id, bootstrap)?;
        fs::remove_dir_all(self.data_dir(id)?).context("removing a data folder")
    }

    /// Runs `fdctl backup restore` for a node without data.
    ///
    /// # Errors
    /// If the command fails.
    pub async fn restore_from_backup(&self, id: u64) -> Result<()> {
        let file = self.dir.join(format!("node{id}.toml"));
        let mut command = tokio::process::Command::new(built("fdctl")?);
        command.args(["backup", "restore", "--config"]).arg(file).kill_on_drop(true);
        let output = command.output().await.context("cannot run fdctl")?;
        let said = String::from_utf8_lossy(&output.stderr);
        ensure!(output.status.success(), "fdctl backup restore: {}\n{said}", output.status);
        Ok(())
    }

    /// Runs `fdnode restore` on the data folder of a killed node.
    ///
    /// # Errors
    /// If the command fails.
    pub async fn restore(&self, id: u64) -> Result<()> {
        let mut command = tokio::process::Command::new(&self.fdnode);
        let node = self.nodes.get(&id).with_context(|| format!("there is no node {id}"))?;
        command.args(["restore", "--from-node"]).arg(&node.config.node.data_dir);
        command.arg("--city-key").arg(node.config.secrets.city_key.to_string()).kill_on_drop(true);
        let output = command.output().await.context("cannot run fdnode")?;
        let said = String::from_utf8_lossy(&output.stderr);
        ensure!(output.status.success(), "fdnode restore: {}\n{said}", output.status);
        Ok(())
    }

    /// Whether the log of a node contains this text.
    pub fn has_said(&self, id: u64, words: &str) -> bool {
        fs::read_to_string(self.log_file(id)).is_ok_and(|log| log.contains(words))
    }

    /// Copies the data folders of all nodes to `to`, with configurations for other ports. No node
    /// may be running.
    ///
    /// # Errors
    /// If a node is running or the files cannot be copied.
    pub fn copy_to(&self, to: &Path) -> Result<()> {
        let base_port = free_row_but(Some(self.base_port))?;
        let port = |id: u64| u16::try_from(id).map(|id| base_port + id);
        for (id, node) in &self.nodes {
            ensure!(!node.process.runs(), "node {id} runs: it would write on");
            let mut config = node.config.clone();
            let data = to.join(format!("data{id}"));
            copy(&config.node.data_dir, &data)?;
            config.node.data_dir = data;
            for member in &mut config.cluster.members {
                member.http = format!("127.0.0.1:{}", port(member.id)?);
                member.raft = format!("127.0.0.1:{}", port(member.id)? + RAFT_PORTS);
            }
            config.node.http_listen.set_port(port(*id)?);
            config.node.http_advertise = config.node.http_listen.to_string();
            config.node.raft_listen.set_port(port(*id)? + RAFT_PORTS);
            config.node.raft_advertise = config.node.raft_listen.to_string();
            fs::write(to.join(format!("node{id}.toml")), config.to_toml())?;
        }
        Ok(())
    }

    /// Starts a node on its copied data folder and waits until it exits by itself. Returns the end
    /// of its output.
    ///
    /// # Errors
    /// If the copy cannot be started or does not end.
    pub async fn try_copy(&self, at: &Path, id: u64) -> Result<String> {
        let file = at.join(format!("node{id}.toml"));
        let args = vec!["--config".into(), file.into_os_string()];
        let log = at.join(format!("node{id}.log"));
        let mut process = Process::new(self.fdnode.clone(), args, log);
        process.start()?;
        let ended = tokio::time::timeout(super::READY_WITHIN, process.ended()).await;
        let ended = ended.with_context(|| format!("the copy of node {id} runs"))??;
        ensure!(!ended.status.success(), "the copy of node {id} ended without an error");
        Ok(process.last_words())
    }
}

fn copy(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let (path, name) = entry.map(|entry| (entry.path(), entry.file_name()))?;
        match path.is_dir() {
            true => copy(&path, &to.join(name))?,
            false => drop(fs::copy(&path, to.join(name))?),
        }
    }
    Ok(())
}
