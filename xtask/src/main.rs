//! `cargo xtask`: all automation of the project. `USAGE` lists the commands.
//!
//! This program has only small dependencies, so that it compiles in seconds and can prepare the
//! machine before the rest is built.

mod build;
mod chaos;
mod ci;
mod commands;
mod compat;
mod debian;
mod fuzz;
mod metadata;
mod old_programs;
mod optimize;
mod package;
mod peers;
mod prepare;
mod release;
mod run;
mod simulate;
mod skips;
mod started;
mod testing;
mod tidy;
mod web;

use std::process::ExitCode;

use anyhow::{Result, bail};

use crate::build::Profile;

const USAGE: &str = "\
usage: cargo xtask <command>

  demo [args]       build and run a demo city on this machine until Ctrl-C
  test [args]       run the quick tests, or with --slow all the others; see `--help`
  build [--check]   build the release programs, with a fully optimized RocksDB;
                    with --check only see that they compile
  check             check format, project rules and licences, without a build
  lint              run clippy on all code
  ci [--all]        run what CI runs for the changed files, or everything; see `--help`
  fix [--bless]     apply automatic fixes and format; with --bless also update expected texts
  bench <name>      measure a running city; `criterion` measures single functions,
                    `mdrp` the planner of deliveries
  chaos [args]      inject faults into a city of real processes and check its guarantees;
                    `upgrade --from` takes a folder of older programs, or a git commit
  compat [--built]  check that API, fdctl, configuration and metrics fit the newest release
  simulate [args]   run simulated cities that a seed makes repeatable; see `--help`;
                    with --lints also clippy, with --no-run only the build,
                    with --optimized a build that takes longer and runs faster
  fuzz [target]     run libFuzzer on menus, addresses, trackers, positions and json, or on one;
                    `--seconds N` for each instead of 600; `fuzz <target> <file>` repeats an input
  tidy              check the project rules
  release           write data of this version into `released/`, to test later versions with it
  package           build an archive and a Debian package, with their checksums
                    `--programs DIR` packs programs that are built already
  prepare           check this machine and build RocksDB into the user's cache
  web [--check]     lint, check, test and build the web apps; needs Node 26 or newer
                    `--check sources`, `stories`, `bundle` or `timed` runs one part of the check
  peers             set up other programs that slow tests need; starts no service

`bench <name> --optimized` and `package --optimized` build a faster node. They compile it twice
more, with a training run in between, which takes up to an hour.
";

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match dispatch(&args) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("xtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn dispatch(args: &[&str]) -> Result<()> {
    match args {
        ["demo", rest @ ..] => commands::demo(rest),
        ["test", rest @ ..] => testing::test(rest),
        ["build"] => commands::build(),
        ["build", "--check"] => build::check_programs(&prepare::prepare()?),
        ["check"] => commands::check(),
        ["ci", rest @ ..] => ci::ci(rest),
        ["lint"] => commands::lint(),
        ["fix", rest @ ..] => commands::fix(rest),
        ["bench", rest @ ..] => commands::bench(rest),
        ["chaos", rest @ ..] => chaos::chaos(rest),
        ["compat", rest @ ..] => compat::compat(rest),
        ["simulate", rest @ ..] => simulate::simulate(rest),
        ["fuzz", rest @ ..] => fuzz::fuzz(rest),
        ["tidy"] => tidy::run(),
        ["prepare"] => prepare::prepare().map(|_| ()),
        ["package"] => package::package(Profile::Release),
        ["package", build::OPTIMIZED] => package::package(Profile::Optimized),
        ["package", "--programs", folder] => package::pack(folder.as_ref()),
        ["release", rest @ ..] => release::release(rest),
        ["web", rest @ ..] => web::web(rest),
        ["peers"] => peers::install_all(),
        [] | ["help" | "--help" | "-h"] => {
            eprint!("{USAGE}");
            Ok(())
        }
        [command, ..] => {
            eprint!("{USAGE}");
            bail!("no command `{command}` with these arguments")
        }
    }
}
