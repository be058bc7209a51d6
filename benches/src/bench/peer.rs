//! Servers of other projects that benchmarks compare fd with. They listen only on this machine,
//! and end with the benchmark.

use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use jepsen_style_tests::process::{Launch, Process};
use tempfile::TempDir;

use crate::usage;

/// Time limit until a server answers after its start.
const UP_WITHIN: Duration = Duration::from_secs(60);
/// Interval between checks whether a server answers.
const ASK_EVERY: Duration = Duration::from_millis(100);

/// Finds an installed program in `PATH`.
///
/// # Errors
/// The program is not installed. The message names its Debian package.
pub(super) fn installed(program: &str, package: &str) -> Result<PathBuf> {
    let folders = std::env::var_os("PATH").unwrap_or_default();
    let mut paths = std::env::split_paths(&folders).map(|folder| folder.join(program));
    let path = paths.find(|path| path.is_file());
    path.with_context(|| format!("{program} is not installed; Debian's package is {package}"))
}

/// Returns different addresses on this machine whose ports are free at the moment.
pub(super) fn free_addresses(count: usize) -> Result<Vec<SocketAddr>> {
    let listeners = (0..count).map(|_| TcpListener::bind(("127.0.0.1", 0)));
    let listeners = listeners.collect::<Result<Vec<_>, _>>()?;
    Ok(listeners.iter().map(TcpListener::local_addr).collect::<Result<_, _>>()?)
}

/// Processes of one server, with a temporary folder for their data and logs.
#[derive(Debug)]
pub(super) struct PeerProcesses {
    program: PathBuf,
    processes: Vec<Process>,
    // Must be the last field: the folder is removed after the processes have been killed.
    folder: TempDir,
}

impl PeerProcesses {
    /// Creates the folder inside `data`, so that it is on the disk of the nodes. Without `data` it
    /// is in the system's temporary folder, like the nodes' data.
    pub(super) fn new(program: PathBuf, data: Option<&Path>) -> Result<Self> {
        let parent = data.map_or_else(std::env::temp_dir, Path::to_owned);
        let folder = tempfile::Builder::new().prefix("fd-peer-").tempdir_in(parent)?;
        Ok(Self { program, processes: Vec::new(), folder })
    }

    /// Folder for the server's data.
    pub(super) fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Starts one more process with these arguments.
    pub(super) fn start(&mut self, args: Vec<String>) -> Result<()> {
        let log = self.folder().join(format!("{}.log", self.processes.len() + 1));
        let args = args.into_iter().map(Into::into).collect();
        let mut process = Process::new(self.program.clone(), args, log).launched(Launch::leashed());
        process.start()?;
        self.processes.push(process);
        Ok(())
    }

    /// Repeats a first request until it succeeds, and returns its result.
    ///
    /// # Errors
    /// A process has ended, or [`UP_WITHIN`] has passed.
    pub(super) async fn wait_for<T>(&mut self, request: impl AsyncFn() -> Result<T>) -> Result<T> {
        let give_up = Instant::now() + UP_WITHIN;
        loop {
            let answer = request().await;
            self.check_alive()?;
            if answer.is_ok() || Instant::now() > give_up {
                let program = self.program.display();
                return answer.with_context(|| format!("{program} does not answer"));
            }
            tokio::time::sleep(ASK_EVERY).await;
        }
    }

    /// Checks that every process still runs.
    pub(super) fn check_alive(&mut self) -> Result<()> {
        let checked = self.processes.iter_mut().try_for_each(Process::check_alive);
        checked.with_context(|| self.program.display().to_string())
    }

    /// Processor seconds that all processes and their children have used so far.
    pub(super) fn cpu_s(&self) -> f64 {
        self.pids().filter_map(usage::family_cpu_s).sum()
    }

    /// Resident memory of all processes, in bytes.
    pub(super) fn memory_bytes(&self) -> u64 {
        self.pids().filter_map(usage::memory_bytes).sum()
    }

    /// Kills all processes and waits for their end. Their data is not needed any more.
    pub(super) async fn stop(&mut self) {
        for process in &mut self.processes {
            if process.kill().is_ok() {
                let _ = process.ended().await;
            }
        }
    }

    fn pids(&self) -> impl Iterator<Item = u32> {
        self.processes.iter().filter_map(|process| process.pid().ok())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_program_is_reported_with_its_debian_package() {
        let error = installed("no-such-server", "some-package").unwrap_err().to_string();
        assert_eq!(error, "no-such-server is not installed; Debian's package is some-package");
    }
}
