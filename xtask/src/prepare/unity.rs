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

use crate::run;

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
const LARGE: UnitSize = UnitSize { sources: 80, bytes: 4_000_000_000 };
/// Maximum number of cores that large units keep busy.
const CORES_FOR_LARGE: usize = 2;
/// File with the memory limit of a container in bytes, or `max`.
const CONTAINER_LIMIT: &str = "/sys/fs/cgroup/memory.max";

/// Source files that are compiled with one level of optimization.
#[derive(Debug)]
pub(crate) struct Part {
    /// Flag of the compiler, such as `-O2`.
    pub(crate) optimization: &'static str,
    pub(crate) sources: Vec<PathBuf>,
}

impl Part {
    /// Divides the sources into units of about equal length, with at most `most` files each.
    fn units(&self, most: usize) -> impl Iterator<Item = Unit<'_>> {
        let count = self.sources.len().div_ceil(most).max(1);
        let chunks = self.sources.chunks(self.sources.len().div_ceil(count).max(1));
        chunks.map(|sources| Unit { optimization: self.optimization, sources })
    }
}

/// Source files that are compiled together.
#[derive(Clone, Copy, Debug)]
struct Unit<'a> {
    optimization: &'static str,
    sources: &'a [PathBuf],
}

#[derive(Debug)]
pub(crate) struct Build<'a> {
    pub(crate) compiler: &'a str,
    pub(crate) flags: &'a [String],
    /// Folder for the compiled objects and generated files. The caller removes it.
    pub(crate) folder: &'a Path,
}

impl Build<'_> {
    /// Compiles the source files in groups and packs the objects into the library `archive`.
    /// The most optimized part must come first.
    pub(crate) fn archive(&self, parts: &[Part], archive: &Path) -> Result<()> {
        let started = Instant::now();
        let cores = thread::available_parallelism().map_or(1, usize::from);
        let meminfo = fs::read_to_string("/proc/meminfo").unwrap_or_default();
        let limit = fs::read_to_string(CONTAINER_LIMIT).unwrap_or_default();
        let (size, jobs) = plan(cores, available_bytes(&meminfo, &limit));
        let units: Vec<_> = parts.iter().flat_map(|part| part.units(size.sources)).collect();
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
        // Puts the optimized objects first, whichever thread was faster.
        objects.sort();
        self.pack(&objects, archive)
    }

    /// Links the objects into one and makes a library of it.
    ///
    /// Many objects contain the same inline function or template, and a linker keeps the copy that
    /// it reads first. Here that is the optimized one. From a library with several objects, a
    /// linker could read an unoptimized one first.
    fn pack(&self, objects: &[PathBuf], archive: &Path) -> Result<()> {
        let all = self.folder.join("all.o");
        let mut link = rust_lld().unwrap_or_else(|| Command::new("ld"));
        let status = link.arg("-r").args(objects).arg("-o").arg(&all).status();
        if !status.context("cannot run the linker")?.success() {
            bail!("the linker cannot join the objects");
        }
        let status = Command::new("ar").arg("crs").arg(archive).arg(&all).status();
        if !status.context("cannot run `ar`")?.success() {
            bail!("`ar` failed");
        }
        Ok(())
    }

    /// Compiles a group of source files together. If they conflict, they are compiled one by one.
    fn unit(&self, index: usize, unit: Unit<'_>) -> Result<Vec<PathBuf>> {
        let compile = |source: &Path, object: &Path, errors: Stdio| -> Result<bool> {
            let mut command = Command::new(self.compiler);
            command.arg(unit.optimization).args(self.flags).stderr(errors);
            let status = command.arg("-c").arg(source).arg("-o").arg(object).status();
            Ok(status.with_context(|| format!("cannot run {}", self.compiler))?.success())
        };
        let file = self.folder.join(format!("unit-{index:02}.cc"));
        let include = |source: &PathBuf| format!("#include \"{}\"\n", source.display());
        fs::write(&file, unit.sources.iter().map(include).collect::<String>())?;
        let object = file.with_extension("o");
        if compile(&file, &object, Stdio::null())? {
            return Ok(vec![object]);
        }
        eprintln!("xtask: unit {index} does not compile as one, taking its files one by one");
        let mut objects = Vec::new();
        for (number, source) in unit.sources.iter().enumerate() {
            let object = self.folder.join(format!("unit-{index:02}-{number:02}.o"));
            if !compile(source, &object, Stdio::inherit())? {
                bail!("{} does not compile", source.display());
            }
            objects.push(object);
        }
        Ok(objects)
    }
}

/// Returns the linker that comes with Rust, if it is there. It takes one second for RocksDB, and
/// GNU ld takes forty.
fn rust_lld() -> Option<Command> {
    let libraries = run::output("rustc", &["--print", "target-libdir"]).ok()?;
    let path = Path::new(libraries.trim()).with_file_name("bin").join("rust-lld");
    let flavor = ["-flavor", "gnu"];
    let mut linker = Command::new(&path);
    linker.args(flavor);
    run::works(path.to_str()?, &[&flavor[..], &["--version"]].concat()).then_some(linker)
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
    fn sources_are_divided_into_units_of_about_equal_length() {
        let lengths = |files: usize| {
            let part = Part { optimization: "-O2", sources: vec![PathBuf::new(); files] };
            part.units(30).map(|unit| unit.sources.len()).collect::<Vec<_>>()
        };
        assert_eq!(lengths(31), [16, 15]);
        assert_eq!(lengths(60), [30, 30]);
        assert!(lengths(0).is_empty());
    }

    #[test]
    fn program_gets_the_optimized_copy_of_a_function_that_both_parts_contain() {
        let folder = std::env::temp_dir().join(format!("xtask-parts-{}", std::process::id()));
        fs::create_dir_all(&folder).expect("a writable temporary folder");
        let write = |name: &str, text: &str| {
            fs::write(folder.join(name), text).expect("a writable temporary folder");
            folder.join(name)
        };
        let shared = "#ifndef __OPTIMIZE__\n#define __OPTIMIZE__ 0\n#endif\n\
                      [[gnu::used]] inline int optimized() { return __OPTIMIZE__; }\n";
        let calling = format!("{shared}int rare() {{ return optimized(); }}\n");
        let parts = [
            Part { optimization: "-O2", sources: vec![write("frequent.cc", shared)] },
            Part { optimization: "-O0", sources: vec![write("rare.cc", &calling)] },
        ];
        let (archive, program) = (folder.join("libx.a"), folder.join("program"));
        let build = Build { compiler: "c++", flags: &[], folder: &folder };
        build.archive(&parts, &archive).expect("both files compile");
        let main = write("main.cc", "int rare();\nint main() { return rare(); }\n");
        let linked = Command::new("c++").args([&main, &archive]).arg("-o").arg(&program).status();
        assert!(linked.expect("c++ runs").success());
        assert_eq!(Command::new(&program).status().expect("it runs").code(), Some(1));
        fs::remove_dir_all(&folder).expect("a writable temporary folder");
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
        let part = Part { optimization: "-O0", sources: sources.into() };
        build.archive(&[part], &archive).expect("both files compile alone");
        assert!(archive.is_file());
        assert!(folder.join("unit-00-01.o").is_file());
        fs::remove_dir_all(&folder).expect("a writable temporary folder");
    }
}
