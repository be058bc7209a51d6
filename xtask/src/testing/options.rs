//! Command line of `cargo xtask test`.

use std::num::NonZeroUsize;
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::build::LINTS;
use crate::metadata::Target;

pub(super) const USAGE: &str = "\
usage: cargo xtask test [options] [words]

Runs the quick tests whose names contain one of the words, or all quick tests.
If the words name only slow tests, these run.

  --slow          run the slow tests instead, after setting up the programs that they need
  -p PACKAGE      build and run only the tests of this package
  --lib           only the unit tests of libraries
  --test NAME     only this program of integration tests, such as `it`
  --skip WORD     leave out tests whose names contain this word
  --ignored       also run tests that are marked with #[ignore]
  --list          print the names of the tests instead of running them
  --no-run        only build
  --no-capture    also show the output of tests that pass
  --lints         run clippy first
  --release       use the release profile
  -j N            run N tests at once; by default two more than there are cores
  --timeout S     end a test after S seconds; by default 600
";

/// Time after which a test is ended. `.config/nextest.toml` has the same limit.
const TIMEOUT: Duration = Duration::from_secs(600);

/// Options as [`USAGE`] explains them.
#[derive(Debug, Default)]
pub(super) struct TestOptions<'a> {
    pub(super) words: Vec<&'a str>,
    pub(super) slow: bool,
    pub(super) packages: Vec<&'a str>,
    lib: bool,
    programs: Vec<&'a str>,
    left_out: Vec<&'a str>,
    pub(super) ignored: bool,
    pub(super) list: bool,
    pub(super) no_run: bool,
    pub(super) show_output: bool,
    pub(super) lints: bool,
    pub(super) release: bool,
    pub(super) jobs: usize,
    pub(super) timeout: Duration,
}

impl<'a> TestOptions<'a> {
    pub(super) fn parse(args: &[&'a str]) -> Result<Self> {
        // Tests of a city often wait, so more of them run than there are cores.
        let jobs = std::thread::available_parallelism().map_or(1, usize::from) + 2;
        let mut options = Self { jobs, timeout: TIMEOUT, ..Self::default() };
        let mut args = args.iter().flat_map(|arg| arg.splitn(2, '='));
        while let Some(arg) = args.next() {
            let mut value = || args.next().with_context(|| format!("`{arg}` needs a value"));
            let number = |text: &str| {
                let number = text.parse().map(NonZeroUsize::get).ok();
                number.with_context(|| format!("`{arg}` needs a number above 0, not `{text}`"))
            };
            match arg {
                "--slow" => options.slow = true,
                "-p" | "--package" => options.packages.push(value()?),
                "--lib" => options.lib = true,
                "--test" => options.programs.push(value()?),
                "--skip" => options.left_out.push(value()?),
                "--ignored" => options.ignored = true,
                "--list" => options.list = true,
                "--no-run" => options.no_run = true,
                "--no-capture" | "--nocapture" => options.show_output = true,
                LINTS => options.lints = true,
                "-r" | "--release" => options.release = true,
                "-j" | "--jobs" | "--test-threads" => options.jobs = number(value()?)?,
                "--timeout" => options.timeout = Duration::from_secs(number(value()?)? as u64),
                // Words of `cargo test` that change nothing here.
                "--" | "--no-fail-fast" | "--workspace" => {}
                _ if arg.starts_with('-') => bail!("no option `{arg}`\n\n{USAGE}"),
                _ => options.words.push(arg),
            }
        }
        Ok(options)
    }

    /// Whether all test programs of the workspace are asked for.
    pub(super) fn wants_all_targets(&self) -> bool {
        self.packages.is_empty() && !self.lib && self.programs.is_empty()
    }

    pub(super) fn wants_target(&self, target: &Target) -> bool {
        let by_kind = (!self.lib && self.programs.is_empty())
            || (self.lib && target.kind == "lib")
            || (target.kind == "test" && self.programs.contains(&&*target.name));
        by_kind && (self.packages.is_empty() || self.packages.contains(&&*target.package))
    }

    pub(super) fn wants_test(&self, name: &str) -> bool {
        let has_one_of = |words: &[&str]| words.iter().any(|word| name.contains(word));
        (self.words.is_empty() || has_one_of(&self.words)) && !has_one_of(&self.left_out)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::Test;

    #[test]
    fn options_choose_programs_and_tests() {
        let args = ["--package=node", "--test", "it", "order", "--skip", "cancel"];
        let options = TestOptions::parse(&args).unwrap();
        let wants = |package, kind| options.wants_target(&Test::sample(package, kind, "").target);
        assert!(wants("node", "test") && !wants("node", "lib") && !wants("raft", "test"));
        assert!(options.wants_test("orders::placed"));
        assert!(!options.wants_test("orders::cancelled") && !options.wants_test("menus::saved"));
    }

    #[test]
    fn unknown_option_and_bad_value_are_rejected() {
        for args in [&["--fast"][..], &["-p"], &["-j", "0"], &["--timeout", "soon"]] {
            assert!(TestOptions::parse(args).is_err(), "{args:?}");
        }
    }
}
