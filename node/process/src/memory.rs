//! The memory budget of this process, and the settings of its allocators.

use cluster_config::MemoryBudget;
use parking_lot::Mutex;
use std::os::unix::process::CommandExt;
use std::process::Command;

/// Variable with the milliseconds for which mimalloc keeps freed memory. Only further work ends
/// that time, so an idle node keeps the memory unless it is 0.
const PURGE_DELAY: &str = "MIMALLOC_PURGE_DELAY";
/// Variables with which mimalloc, and glibc for RocksDB, return freed memory at once and use no
/// huge pages.
const LEAN: [(&str, &str); 3] =
    [(PURGE_DELAY, "0"), ("MIMALLOC_ALLOW_THP", "0"), ("MALLOC_MMAP_THRESHOLD_", "131072")];

static BUDGET: Mutex<Option<MemoryBudget>> = Mutex::new(None);

/// Sets the budget for all parts that are created from now on.
pub fn set_budget(budget: MemoryBudget) {
    *BUDGET.lock() = Some(budget);
}

/// Returns the node's budget, or the machine's memory in a process without a node.
pub fn budget() -> MemoryBudget {
    BUDGET.lock().unwrap_or_else(MemoryBudget::of_machine)
}

/// Returns true if freed memory goes back to the system at once.
pub fn is_lean() -> bool {
    std::env::var_os(PURGE_DELAY).is_some_and(|delay| delay == "0")
}

/// Starts this program again in the same process, with allocators that return freed memory at once.
/// They read their variables before `main`, and safe Rust cannot set them later. Does nothing if
/// `MIMALLOC_PURGE_DELAY` is set.
///
/// # Errors
/// If the program cannot be started. Signals are reset by then, so the process must end.
pub fn restart_lean() -> std::io::Result<()> {
    let (None, Ok(program)) = (std::env::var_os(PURGE_DELAY), std::env::current_exe()) else {
        return Ok(());
    };
    let unset = LEAN.into_iter().filter(|(name, _)| std::env::var_os(name).is_none());
    let mut words = std::env::args_os();
    Err(Command::new(program).arg0(words.next().unwrap_or_default()).args(words).envs(unset).exec())
}
