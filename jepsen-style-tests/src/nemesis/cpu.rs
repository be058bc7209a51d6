//! Limits the processor time of a node with a control group. The kernel enforces the quota and
//! counts the waits.

use crate::leftovers::name;
use crate::tools;
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

/// Root folder of the CPU control groups in cgroup version 1.
const VERSION_1: &str = "/sys/fs/cgroup/cpu";
const VERSION_2: &str = "/sys/fs/cgroup";
/// Period of the quota in microseconds.
const PERIOD_US: u64 = 100_000;

/// A control group with one process. Dropping it removes the limit.
#[derive(Debug)]
pub(crate) struct CpuLimit {
    group: PathBuf,
    pid: u32,
}

/// Whether this machine has the required permissions and control groups.
pub(crate) fn possible() -> Result<(), String> {
    tools::root()?;
    root().map(drop)
}

/// Returns the folder in which to create control groups, and whether it uses cgroup version 2.
fn root() -> Result<(PathBuf, bool), String> {
    let controllers = fs::read_to_string(Path::new(VERSION_2).join("cgroup.subtree_control"));
    if controllers.is_ok_and(|text| text.split_whitespace().any(|word| word == "cpu")) {
        return Ok((PathBuf::from(VERSION_2), true));
    }
    match Path::new(VERSION_1).join("cpu.cfs_quota_us").exists()
        || Path::new(VERSION_1).join("cgroup.procs").exists()
    {
        true => Ok((PathBuf::from(VERSION_1), false)),
        false => Err("there is no control group for processor time".to_owned()),
    }
}

impl CpuLimit {
    /// Limits a process to this percentage of one processor.
    pub(crate) fn begin(pid: u32, percent: u8) -> Result<Self> {
        let (root, second) = root().map_err(anyhow::Error::msg)?;
        let group = root.join(name(&format!("cpu{pid}")));
        fs::create_dir(&group).with_context(|| group.display().to_string())?;
        let starved = Self { group, pid };
        let quota = PERIOD_US * u64::from(percent.max(1)) / 100;
        if second {
            starved.write("cpu.max", &format!("{quota} {PERIOD_US}"))?;
        } else {
            starved.write("cpu.cfs_period_us", &PERIOD_US.to_string())?;
            starved.write("cpu.cfs_quota_us", &quota.to_string())?;
        }
        starved.write("cgroup.procs", &pid.to_string())?;
        Ok(starved)
    }

    /// Number of times that the process was paused because its quota was used up.
    pub(crate) fn throttled(&self) -> Result<u64> {
        let text = fs::read_to_string(self.group.join("cpu.stat"))?;
        let count = text.lines().find_map(|line| line.strip_prefix("nr_throttled "));
        count.context("the kernel counts it")?.trim().parse().context("a count")
    }

    fn write(&self, file: &str, text: &str) -> Result<()> {
        let file = self.group.join(file);
        fs::write(&file, text).with_context(|| file.display().to_string())
    }
}

impl Drop for CpuLimit {
    fn drop(&mut self) {
        // Moves the process to the parent group. This fails if the process has ended, which is
        // fine.
        if let Some(above) = self.group.parent() {
            fs::write(above.join("cgroup.procs"), self.pid.to_string()).unwrap_or_default();
        }
        // The next run removes a group that is not empty yet.
        fs::remove_dir(&self.group).unwrap_or_default();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::process::{Command, Stdio};

    #[tokio::test]
    async fn limited_process_is_throttled_until_the_limit_is_removed() {
        if let Err(why) = possible() {
            test_needs::skip(why);
            return;
        }
        let mut busy = Command::new("sh");
        busy.args(["-c", "while :; do :; done"]).stdin(Stdio::null());
        let mut busy = busy.spawn().expect("there is a shell");
        let starved = CpuLimit::begin(busy.id(), 5).expect("it is starved");
        let waits = crate::cluster::until(crate::cluster::READY_WITHIN, "it to wait", async || {
            starved.throttled().ok().filter(|count| *count > 0)
        });
        let waited = waits.await;
        let group = starved.group.clone();
        drop(starved);
        busy.kill().expect("it runs");
        busy.wait().expect("it ended");
        assert!(waited.is_ok() && !group.exists());
    }
}
