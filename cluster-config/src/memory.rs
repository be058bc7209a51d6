//! The memory budget of a node, from which its caches, buffers and child processes get their sizes.

use crate::sections::{Node, Storage};
use std::path::Path;
use std::sync::LazyLock;

/// Allowed budgets, in MiB. A smaller machine gets the sizes of the smallest one.
pub(crate) const BUDGET_MIB: std::ops::RangeInclusive<u64> = 256..=1 << 24;
/// Budget from which everything has its full size, in MiB. A machine of 2 GB reports about this.
const FULL_MIB: u64 = 1_792;
/// Largest factor by which the cache of records grows in a larger budget. It then holds the open
/// orders, couriers and menus of the largest city.
const MORE_RECORDS: u64 = 3;
/// Part of the budget for what has no limit of its own, such as code and stacks, in MiB.
const FIXED_MIB: u64 = 192;

/// Memory that a node and its child processes may use together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemoryBudget {
    mib: u64,
}

impl MemoryBudget {
    /// Smallest budget in which everything has its full size.
    pub const FULL: Self = Self { mib: FULL_MIB };

    /// Creates a budget of this size, or of the nearest allowed one.
    pub fn of_mib(mib: u64) -> Self {
        Self { mib: mib.clamp(*BUDGET_MIB.start(), *BUDGET_MIB.end()) }
    }

    /// Returns the memory of the machine, or the limit of this process's cgroup if that is lower.
    /// It is [`Self::FULL`] where neither can be read.
    pub fn of_machine() -> Self {
        static BYTES: LazyLock<Option<u64>> =
            LazyLock::new(|| machine_bytes(|path| std::fs::read_to_string(path).ok()));
        BYTES.map_or(Self::FULL, |bytes| Self::of_mib(bytes >> 20))
    }

    /// Size of the budget in MiB.
    pub fn mib(self) -> u64 {
        self.mib
    }

    /// Returns true if caches and buffers have less than their full sizes.
    pub fn is_small(self) -> bool {
        self.mib < FULL_MIB
    }

    /// Reduces the full size of a cache, buffer or pool to this budget: a fifth at 512 MiB, and at
    /// least 1.
    pub fn scaled(self, full: usize) -> usize {
        let share = self.mib.min(FULL_MIB) - FIXED_MIB;
        let scaled = (full as u64).saturating_mul(share) / (FULL_MIB - FIXED_MIB);
        usize::try_from(scaled).unwrap_or(full).max(1)
    }

    /// Bytes that a child process may allocate: half of the budget.
    pub fn child_bytes(self) -> u64 {
        (self.mib << 20) / 2
    }
}

impl Node {
    /// Returns `memory_mib`, or the [memory of the machine](MemoryBudget::of_machine) without it.
    pub fn memory(&self) -> MemoryBudget {
        self.memory_mib.map_or_else(MemoryBudget::of_machine, MemoryBudget::of_mib)
    }
}

impl Storage {
    /// Fits the sizes that have their defaults to a budget. Generated files list all defaults,
    /// so only another value is an operator's choice.
    pub fn within(&self, budget: MemoryBudget) -> Self {
        let full = Self::default();
        let size = |given, full| if given == full { budget.scaled(full) } else { given };
        let is_chosen = self.cached_records != full.cached_records;
        let times = if is_chosen { 1 } else { (budget.mib / FULL_MIB).clamp(1, MORE_RECORDS) };
        Self {
            block_cache_mib: size(self.block_cache_mib, full.block_cache_mib),
            cached_records: size(self.cached_records, full.cached_records) * times as usize,
        }
    }
}

/// Finds the lowest of the machine's memory and the limits of this cgroup and its ancestors. In a
/// container, the root is the container's own cgroup.
fn machine_bytes(read: impl Fn(&Path) -> Option<String>) -> Option<u64> {
    let number = |text: &str| text.split_whitespace().next()?.parse::<u64>().ok();
    let total = read(Path::new("/proc/meminfo"))
        .and_then(|text| Some(number(text.split_once("MemTotal:")?.1)? << 10));
    let mut limits = Vec::from_iter(total);
    for line in read(Path::new("/proc/self/cgroup")).unwrap_or_default().lines() {
        let (root, group, files) = match line.splitn(3, ':').collect::<Vec<_>>()[..] {
            [_, "", group] => ("/sys/fs/cgroup", group, &["memory.max", "memory.high"][..]),
            [_, "memory", group] => {
                ("/sys/fs/cgroup/memory", group, &["memory.limit_in_bytes"][..])
            }
            _ => continue,
        };
        for group in Path::new(group.trim_start_matches('/')).ancestors() {
            let folder = Path::new(root).join(group);
            limits.extend(files.iter().filter_map(|file| number(&read(&folder.join(file))?)));
        }
    }
    limits.into_iter().min()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bytes(cgroup: &str, limits: &[(&str, &str)]) -> Option<u64> {
        let own = [("/proc/meminfo", "MemTotal:  4 kB\n"), ("/proc/self/cgroup", cgroup)];
        machine_bytes(|path| {
            let mut files = own.iter().chain(limits);
            Some(files.find(|it| Path::new("/sys/fs/cgroup").join(it.0) == path)?.1.to_owned())
        })
    }

    #[test]
    fn lowest_limit_of_machine_and_cgroups_counts() {
        assert_eq!(bytes("0::/a/b\n", &[("a/b/memory.max", "max\n")]), Some(4_096));
        let nested = [("a/b/memory.max", "900\n"), ("a/memory.high", "700\n")];
        assert_eq!(bytes("0::/a/b\n", &nested), Some(700));
        let container = [("memory/memory.limit_in_bytes", "500\n")];
        assert_eq!(bytes("4:memory:/docker/1\n0::/\n", &container), Some(500));
        assert_eq!(machine_bytes(|_| None), None);
    }

    #[test]
    fn budget_reduces_default_sizes_and_keeps_chosen_ones() {
        let budgets = [0, 512, 1_792, u64::MAX].map(MemoryBudget::of_mib);
        let given = Storage { cached_records: 70_000, ..Storage::default() };
        assert_eq!(budgets.map(|it| given.within(it).block_cache_mib), [3, 19, 96, 96]);
        assert_eq!(budgets.map(|it| given.within(it).cached_records), [70_000; 4]);
        let usual = budgets.map(|it| Storage::default().within(it).cached_records);
        assert_eq!(usual, [4_000, 20_000, 100_000, 300_000]);
    }
}
