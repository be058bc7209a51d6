//! Flags and sources for compiling RocksDB, the same as in the build script of librocksdb-sys.
//!
//! They were copied by hand from `build.rs`, for `bindgen-runtime` + `lz4` on Linux, so they are
//! valid for one version only. Any other version is built by the crate itself, until somebody has
//! compared the two and changed `WRITTEN_FOR`.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};

use super::rarely_run::RARELY_RUN;
use super::unity::Part;

/// Version of librocksdb-sys whose `build.rs` the constants below repeat.
pub(crate) const WRITTEN_FOR: &str = "0.19.0+11.8.1";

/// Features for which the constants below are valid. Other features need other defines.
const FEATURES: &[&str] = &["bindgen-runtime", "lz4", "static"];

/// Parts of RocksDB that fd never uses, a quarter of the work. Functions of the C interface refer
/// to them, but the linker drops these functions (`--gc-sections`, set by rustc). If a part is
/// needed later, the linker reports "undefined symbol", and its line must be removed here.
const UNUSED: &[&str] = &[
    "test_util/transaction_test_util.cc",
    "tools/",
    "utilities/agg_merge/",
    "utilities/backup/",
    "utilities/blob_db/",
    "utilities/cache_dump_load",
    "utilities/cassandra/",
    "utilities/debug.cc",
    "utilities/env_mirror",
    "utilities/fault_injection_",
    "utilities/leveldb_options/",
    "utilities/memory/",
    "utilities/option_change_migration/",
    "utilities/options/",
    "utilities/persistent_cache/",
    "utilities/secondary_index/",
    "utilities/simulator_cache/",
    "utilities/sorted_run_builder/",
    "utilities/transactions/",
];

/// The only source file in a folder of `UNUSED` that is needed, for compactions.
const USED: &str = "utilities/transactions/snapshot_checker.cc";

/// Level of optimization, as in the crate's own build.
const OPTIMIZED: &str = "-O2";
/// Level of optimization that takes the least time to compile.
const QUICK_TO_COMPILE: &str = "-O0";

/// Flags for the compiler. `-g` is not among them, because debug information would make the library
/// thirty times as large.
const FLAGS: &[&str] =
    &["-fPIC", "-ffunction-sections", "-fdata-sections", "-w", "-std=c++20", "-include", "cstdint"];

const DEFINES: &[&str] = &[
    "LZ4=1",
    "NDEBUG=1",
    "HAVE_ALIGNED_NEW",
    "HAVE_UINT128_EXTENSION",
    "OS_LINUX",
    "ROCKSDB_PLATFORM_POSIX",
    "ROCKSDB_LIB_IO_POSIX",
    "ROCKSDB_SCHED_GETCPU_PRESENT",
    "ROCKSDB_AUXV_GETAUXVAL_PRESENT",
    "ROCKSDB_FALLOCATE_PRESENT",
    "ROCKSDB_RANGESYNC_PRESENT",
];

/// Include folders in the crate, in the order of its build script.
const INCLUDES: &[&str] =
    &["rocksdb/include", "rocksdb", "rocksdb/third-party/gtest-1.8.1/fused-src"];

/// Variant of the library.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Variant {
    /// The sources in [`RARELY_RUN`] are not optimized. For debug builds.
    QuickToCompile,
    /// All sources are optimized. For packages and measurements.
    FullyOptimized,
}

impl Variant {
    /// Level of optimization for the sources in [`RARELY_RUN`].
    fn of_rarely_run(self) -> &'static str {
        match self {
            Self::QuickToCompile => QUICK_TO_COMPILE,
            Self::FullyOptimized => OPTIMIZED,
        }
    }
}

/// Unpacked sources of librocksdb-sys on this machine.
#[derive(Debug)]
pub(crate) struct Sources {
    pub(crate) version: String,
    pub(crate) features: Vec<String>,
    pub(crate) rocksdb: PathBuf,
    pub(crate) lz4: PathBuf,
}

impl Sources {
    /// Checks that these flags and sources are valid for the version and its features.
    ///
    /// # Errors
    /// With the reason, if they are not known to be valid.
    pub(crate) fn check(&self) -> Result<()> {
        if self.version != WRITTEN_FOR {
            bail!("librocksdb-sys {} is not the {WRITTEN_FOR} known here", self.version);
        }
        // `lz4-sys` is the implicit feature of an optional dependency that `lz4` activates.
        let unknown = |name: &&String| name.as_str() != "lz4-sys" && !known_feature(name);
        if let Some(name) = self.features.iter().find(unknown) {
            bail!("feature `{name}` of librocksdb-sys is not known here");
        }
        if !self.features.iter().any(|name| name == "lz4") {
            bail!("feature `lz4` of librocksdb-sys is off, the known build has it on");
        }
        if !cfg!(all(target_os = "linux", target_pointer_width = "64")) {
            bail!("the known build is for 64-bit Linux");
        }
        Ok(())
    }

    /// Flags that affect the result, without paths of this machine.
    pub(crate) fn portable_flags() -> Vec<String> {
        let mut flags: Vec<String> = FLAGS.iter().map(|&flag| flag.to_owned()).collect();
        flags.extend(cpu_flags(&fs::read_to_string("/proc/cpuinfo").unwrap_or_default()));
        flags.extend(DEFINES.iter().map(|define| format!("-D{define}")));
        flags
    }

    /// Everything that affects the content of the library, for the name of its folder in the cache.
    pub(crate) fn contents(variant: Variant) -> Vec<String> {
        let mut contents = Self::portable_flags();
        let lists = [UNUSED, &[OPTIMIZED, variant.of_rarely_run()], RARELY_RUN];
        contents.extend(lists.concat().into_iter().map(str::to_owned));
        contents
    }

    /// All flags for the compiler, including the paths of headers.
    pub(crate) fn flags(&self) -> Vec<String> {
        let mut flags = Self::portable_flags();
        let below = INCLUDES.iter().map(|folder| self.rocksdb.join(folder));
        let include = below.chain([self.lz4.join("liblz4/lib"), self.rocksdb.clone()]);
        flags.extend(include.map(|folder| format!("-I{}", folder.display())));
        flags
    }

    /// Source files that fd needs: the optimized ones, then those that are rarely run.
    pub(crate) fn parts(&self, variant: Variant) -> Result<[Part; 2]> {
        let list = self.rocksdb.join("rocksdb_lib_sources.txt");
        let list =
            fs::read_to_string(&list).with_context(|| format!("cannot read {}", list.display()))?;
        Ok(parts(&self.rocksdb, &list, variant))
    }
}

fn known_feature(name: &str) -> bool {
    FEATURES.contains(&name) || name == "default"
}

fn parts(root: &Path, list: &str, variant: Variant) -> [Part; 2] {
    let listed = list.lines().map(str::trim).filter(|line| !line.is_empty());
    let (rare, frequent): (Vec<&str>, _) = listed
        // The crate contains its own generated version of this file.
        .filter(|source| *source != "util/build_version.cc" && is_used(source))
        .partition(|source| RARELY_RUN.iter().any(|rare| source.starts_with(rare)));
    let path = |source: &str| root.join("rocksdb").join(source);
    let rare = rare.into_iter().map(path).chain([root.join("build_version.cc")]);
    [
        Part { optimization: OPTIMIZED, sources: frequent.into_iter().map(path).collect() },
        Part { optimization: variant.of_rarely_run(), sources: rare.collect() },
    ]
}

fn is_used(source: &str) -> bool {
    source == USED || !UNUSED.iter().any(|unused| source.starts_with(unused))
}

/// Flags for calculating checksums in hardware, if the processor supports it. Every read of a block
/// calculates one.
fn cpu_flags(cpuinfo: &str) -> Vec<String> {
    let has = |name: &str| {
        let features = |line: &&str| line.starts_with("flags") || line.starts_with("Features");
        let line = cpuinfo.lines().find(features).unwrap_or_default();
        line.split_whitespace().any(|feature| feature == name)
    };
    let flags: &[&str] = if cfg!(target_arch = "x86_64") && has("sse4_2") && has("pclmulqdq") {
        &["-msse4.2", "-mpclmul"]
    } else if cfg!(target_arch = "aarch64") && has("crc32") && has("aes") {
        &["-march=armv8-a+crc+aes+crypto"]
    } else {
        &[]
    };
    flags.iter().map(|&flag| flag.to_owned()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn used_files(root: &Path, list: &str) -> Vec<PathBuf> {
        parts(root, list, Variant::QuickToCompile)
            .into_iter()
            .flat_map(|part| part.sources)
            .collect()
    }

    #[test]
    fn optimized_sources_come_first_and_include_those_that_are_not_listed() {
        let list = "db/blob/blob_source.cc\ndb/memtable.cc\ndb/new_feature.cc\n";
        let [first, second] = parts(Path::new("/c"), list, Variant::QuickToCompile);
        let path = |source| Path::new("/c/rocksdb/db").join(source);
        assert_eq!((first.optimization, second.optimization), (OPTIMIZED, QUICK_TO_COMPILE));
        assert_eq!(first.sources, ["memtable.cc", "new_feature.cc"].map(path));
        assert_eq!(second.sources[0], path("blob/blob_source.cc"));
    }

    #[test]
    fn library_for_releases_is_fully_optimized_and_cached_separately() {
        let parts = parts(Path::new("/c"), "db/flush_job.cc\n", Variant::FullyOptimized);
        assert!(parts.iter().all(|part| part.optimization == OPTIMIZED));
        assert_ne!(
            Sources::contents(Variant::FullyOptimized),
            Sources::contents(Variant::QuickToCompile)
        );
    }

    #[test]
    fn build_version_cc_is_taken_from_the_crate_and_not_from_the_rocksdb_sources() {
        let list = "cache/cache.cc\nutil/build_version.cc\n\n  util/crc32c.cc\n";
        let files = used_files(Path::new("/c"), list);
        let expected = ["/c/rocksdb/cache/cache.cc", "/c/rocksdb/util/crc32c.cc"];
        let expected = expected.into_iter().chain(["/c/build_version.cc"]).map(PathBuf::from);
        assert_eq!(files, expected.collect::<Vec<_>>());
    }

    #[test]
    fn unused_parts_of_rocksdb_are_not_compiled() {
        let list = "db/c.cc\nutilities/blob_db/blob_db.cc\nutilities/transactions/x.cc\n";
        let files = used_files(Path::new("/c"), &format!("{list}{USED}\n"));
        let expected = ["rocksdb/db/c.cc", &format!("rocksdb/{USED}"), "build_version.cc"];
        assert_eq!(files, expected.map(|source| Path::new("/c").join(source)));
    }

    #[test]
    fn unknown_version_or_feature_of_the_crate_is_rejected() {
        let sources = |version: &str, features: &[&str]| Sources {
            version: version.to_owned(),
            features: features.iter().map(|&name| name.to_owned()).collect(),
            rocksdb: PathBuf::new(),
            lz4: PathBuf::new(),
        };
        assert!(sources("0.20.0+12", &["lz4"]).check().is_err());
        assert!(sources(WRITTEN_FOR, &["lz4", "zstd"]).check().is_err());
        assert!(sources(WRITTEN_FOR, &["bindgen-runtime"]).check().is_err());
    }

    #[test]
    #[cfg(target_arch = "x86_64")]
    fn hardware_checksums_need_support_by_the_processor() {
        assert_eq!(cpu_flags("flags : fpu sse4_2 pclmulqdq"), ["-msse4.2", "-mpclmul"]);
        assert!(cpu_flags("flags : fpu sse4_2").is_empty());
        assert!(cpu_flags("").is_empty());
    }
}
