//! Compiles many sources together in a few large translation units (a unity build).
//!
//! The compiler spends most of the time for a file on headers, which other files need too. Units of
//! thirty files take a quarter of the processor time, and larger ones less.

use std::fs;
use std::io::{IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;
use std::time::Instant;

use anyhow::{Context, Result, bail};

/// Size of a translation unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct UnitSize {
    /// Number of source files that are compiled together.
    sources: usize,
    /// Maximum memory that the compiler needs for them, with a reserve.
    bytes: u64,
}

/// Ten units for RocksDB, for machines with many cores or little memory.
const SMALL: UnitSize = UnitSize { sources: 30, bytes: 2_000_000_000 };
/// Four units for RocksDB, which take less processor time than ten.
const LARGE: UnitSize = UnitSize { sources: 75, bytes: 4_000_000_000 };
/// Maximum number of cores that large units keep busy.
const CORES_FOR_LARGE: usize = 2;
/// File with the memory limit of a container in bytes, or `max`.
const CONTAINER_LIMIT: &str = "/sys/fs/cgroup/memory.max";

#[derive(Debug)]
pub(crate) struct Build<'a> {
    pub(crate) compiler: &'a str,
    pub(crate) flags: &'a [String],
    /// Folder for the compiled objects and generated files. The caller removes it.
    pub(crate) folder: &'a Path,
}

impl Build<'_> {
    /// Compiles the source files in groups and packs the objects into the library `archive`.
    pub(crate) fn archive(&self, sources: &[PathBuf], archive: &Path) -> Result<()> {
        let started = Instant::now();
        let cores = thread::available_parallelism().map_or(1, usize::from);
        let meminfo = fs::read_to_string("/proc/meminfo").unwrap_or_default();
        let limit = fs::read_to_string(CONTAINER_LIMIT).unwrap_or_default();
        let (size, jobs) = plan(cores, available_bytes(&meminfo, &limit));
        let units: Vec<_> = sources.chunks(size.sources).collect();
        let (next, done) = (AtomicUsize::new(0), AtomicUsize::new(0));
        let worker = || -> Result<Vec<PathBuf>> {
            let mut objects = Vec::new();
            while let Some(index) = claim(&next, units.len()) {
                objects.extend(self.unit(index, units[index])?);
                let done = done.fetch_add(1, Ordering::Relaxed) + 1;
                progress(done, units.len(), started);
            }
            Ok(objects)
        };
        let mut objects = Vec::new();
        thread::scope(|scope| -> Result<()> {
            let workers: Vec<_> = (0..jobs).map(|_| scope.spawn(worker)).collect();
            for worker in workers {
                let Ok(compiled) = worker.join() else { bail!("a build thread panicked") };
                objects.extend(compiled?);
            }
            Ok(())
        })?;
        // Sorted, so that the same sources result in the same archive, whichever thread was faster.
        objects.sort();
        let status = Command::new("ar").arg("crs").arg(archive).args(&objects).status();
        if !status.context("cannot run `ar`")?.success() {
            bail!("`ar` failed");
        }
        Ok(())
    }

    /// Compiles a group of source files together. If they conflict, they are compiled one by one.
    fn unit(&self, index: usize, sources: &[PathBuf]) -> Result<Vec<PathBuf>> {
        let unit = self.folder.join(format!("unit-{index:02}.cc"));
        let include = |source: &PathBuf| format!("#include \"{}\"\n", source.display());
        fs::write(&unit, sources.iter().map(include).collect::<String>())?;
        let object = unit.with_extension("o");
        if self.compile(&unit, &object, Stdio::null())? {
            return Ok(vec![object]);
        }
        eprintln!("xtask: unit {index} does not compile as one, taking its files one by one");
        let mut objects = Vec::new();
        for (number, source) in sources.iter().enumerate() {
            let object = self.folder.join(format!("unit-{index:02}-{number:02}.o"));
            if !self.compile(source, &object, Stdio::inherit())? {
                bail!("{} does not compile", source.display());
            }
            objects.push(object);
        }
        Ok(objects)
    }

    fn compile(&self, source: &Path, object: &Path, errors: Stdio) -> Result<bool> {
        let mut command = Command::new(self.compiler);
        command.args(self.flags).arg("-c").arg(source).arg("-o").arg(object).stderr(errors);
        let status = command.status().with_context(|| format!("cannot run {}", self.compiler))?;
        Ok(status.success())
    }
}

fn claim(next: &AtomicUsize, len: usize) -> Option<usize> {
    let index = next.fetch_add(1, Ordering::Relaxed);
    (index < len).then_some(index)
}

/// Chooses the size of the units and the number of parallel compilers: one for each core, or fewer
/// if there is not enough memory.
fn plan(cores: usize, available_bytes: Option<u64>) -> (UnitSize, usize) {
    let fitting = |size: UnitSize| usize::try_from(available_bytes? / size.bytes).ok();
    if cores <= CORES_FOR_LARGE && fitting(LARGE).is_some_and(|jobs| jobs >= cores) {
        return (LARGE, cores);
    }
    (SMALL, fitting(SMALL).unwrap_or(cores).clamp(1, cores))
}

/// Returns the free memory of the machine, or the limit of the container if that is lower.
fn available_bytes(meminfo: &str, limit: &str) -> Option<u64> {
    let line = meminfo.lines().find_map(|line| line.strip_prefix("MemAvailable:"))?;
    let kib: u64 = line.trim().strip_suffix("kB")?.trim().parse().ok()?;
    Some(limit.trim().parse().unwrap_or(u64::MAX).min(kib * 1024))
}

/// Shows the progress: in one line that is updated on a terminal, or in separate lines of a log.
fn progress(done: usize, of: usize, started: Instant) {
    let seconds = started.elapsed().as_secs();
    let line = format!("xtask: RocksDB {done}/{of} units, {}:{:02}", seconds / 60, seconds % 60);
    let mut stderr = std::io::stderr().lock();
    let end = if done == of { "\n" } else { "" };
    // Errors are ignored, because the progress is not essential.
    if stderr.is_terminal() {
        let _ = write!(stderr, "\r{line}{end}").and_then(|()| stderr.flush());
    } else {
        let _ = writeln!(stderr, "{line}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn available_memory_is_counted_in_bytes_up_to_the_limit_of_the_container() {
        let meminfo = "MemTotal:  16 kB\nMemAvailable:    2048 kB\n";
        assert_eq!(available_bytes(meminfo, "max\n"), Some(2048 * 1024));
        assert_eq!(available_bytes(meminfo, "4096\n"), Some(4096));
        assert_eq!(available_bytes("MemTotal: 16 kB\n", ""), None);
    }

    #[test]
    fn units_are_large_only_with_few_cores_and_enough_memory() {
        let gigabytes = |count: u64| Some(count * 1_000_000_000);
        assert_eq!(plan(2, gigabytes(8)), (LARGE, 2));
        assert_eq!(plan(2, gigabytes(7)), (SMALL, 2));
        assert_eq!(plan(8, gigabytes(64)), (SMALL, 8));
        assert_eq!(plan(8, gigabytes(7)), (SMALL, 3));
        assert_eq!(plan(2, gigabytes(1)), (SMALL, 1));
        assert_eq!(plan(2, None), (SMALL, 2));
    }

    #[test]
    fn every_group_of_sources_is_compiled_by_one_thread_only() {
        let next = AtomicUsize::new(0);
        assert_eq!([(); 3].map(|()| claim(&next, 2)), [Some(0), Some(1), None]);
    }

    #[test]
    fn conflicting_sources_are_compiled_one_by_one() {
        let folder = std::env::temp_dir().join(format!("xtask-unity-{}", std::process::id()));
        fs::create_dir_all(&folder).expect("a writable temporary folder");
        let sources = ["a", "b"].map(|name| {
            let path = folder.join(name).with_extension("cc");
            let text = format!("static int same = 1;\nint {name}() {{ return same; }}\n");
            fs::write(&path, text).expect("a writable temporary folder");
            path
        });
        let archive = folder.join("libx.a");
        let build = Build { compiler: "c++", flags: &["-w".to_owned()], folder: &folder };
        build.archive(&sources, &archive).expect("both files compile alone");
        assert!(archive.is_file());
        assert!(folder.join("unit-00-01.o").is_file());
        fs::remove_dir_all(&folder).expect("a writable temporary folder");
    }
}
