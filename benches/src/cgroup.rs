//! A cgroup that caps the memory of a measured program and its children, without swap.

use std::ffi::OsString;
use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};

/// A cgroup, which is removed when this value is dropped after the end of its processes.
#[derive(Debug)]
pub(crate) struct MemoryCap(PathBuf);

impl MemoryCap {
    /// Creates the cgroup below that of this process. Version 2 allows none below a cgroup with
    /// processes, so there it is a sibling.
    pub(crate) fn new(bytes: u64) -> Result<Self> {
        let own = fs::read_to_string("/proc/self/cgroup")?;
        let after = |mark| own.lines().find_map(|line| Some(line.split_once(mark)?.1));
        let (parent, limit, (swap, swap_bytes)) = if let Some(group) = after(":memory:") {
            let swap = ("memory.memsw.limit_in_bytes", bytes);
            (format!("/memory{group}"), "memory.limit_in_bytes", swap)
        } else {
            let group = after("0::").and_then(|group| group.rsplit_once('/'));
            (group.context("no cgroups")?.0.to_owned(), "memory.max", ("memory.swap.max", 0))
        };
        let dir = format!("/sys/fs/cgroup{parent}/fdload-{}", std::process::id());
        fs::create_dir(&dir).with_context(|| format!("cannot create {dir}: run this as root"))?;
        let cap = Self(dir.into());
        fs::write(cap.0.join(limit), bytes.to_string()).context(limit)?;
        let has_swap = fs::read_to_string("/proc/swaps").is_ok_and(|it| it.lines().count() > 1);
        let is_capped = fs::write(cap.0.join(swap), swap_bytes.to_string()).is_ok();
        ensure!(is_capped || !has_swap, "this kernel cannot cap swap: turn swap off");
        Ok(cap)
    }

    /// Returns the words that start the command after them in this cgroup.
    pub(crate) fn prefix(&self) -> [OsString; 4] {
        let enter = r#"echo $$ > "$0" && exec "$@""#;
        ["sh".into(), "-c".into(), enter.into(), self.0.join("cgroup.procs").into()]
    }

    /// Anonymous memory of all processes. The kernel can take back the rest, which caches files.
    pub(crate) fn anonymous_bytes(&self) -> Option<u64> {
        self.figure("memory.stat", "anon ").or_else(|| self.figure("memory.stat", "rss "))
    }

    /// Number of processes that the kernel has killed for lack of memory.
    pub(crate) fn kills(&self) -> Option<u64> {
        ["memory.events", "memory.oom_control"].iter().find_map(|it| self.figure(it, "oom_kill "))
    }

    fn figure(&self, file: &str, name: &str) -> Option<u64> {
        crate::usage::figure(&self.0.join(file), name)
    }
}

impl Drop for MemoryCap {
    fn drop(&mut self) {
        if let Err(error) = fs::remove_dir(&self.0) {
            eprintln!("remove {} with rmdir: {error}", self.0.display());
        }
    }
}
