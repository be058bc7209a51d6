//! `cargo xtask compat`: checks that programs for the newest release work with today's version.
//! `docs/develop/compatibility.md` contains the rules.

mod breaks;
mod command_line;
mod config;
mod contract;
mod json;
mod lists;
mod metrics;
mod openapi;
mod programs;
mod schema;
mod shape;

use anyhow::{Result, bail};

use crate::run;
use breaks::{ACCEPTED, ALLOWED, AcceptedValues, AllowedBreaks, Break, SortedBreaks};
use contract::{Contract, text, write};
use programs::Programs;

/// Builds the programs and compares them with the release. `--built` uses the programs of the last
/// test run instead. `--accept` stores today's API, command line and so on as the released ones.
pub(crate) fn compat(args: &[&str]) -> Result<()> {
    match args {
        [] => compare(&Programs::build()?),
        ["--built"] => compare(&Programs::built()?),
        ["--accept"] => accept(&Programs::build()?),
        _ => bail!("compat takes nothing, `--built`, or `--accept` when a release is made"),
    }
}

fn compare(programs: &Programs) -> Result<()> {
    let (released, today) = (Contract::released()?, Contract::today(programs)?);
    report(&found(&released, &today, programs)?)
}

/// Stores today's API, command line and so on as the released ones. All breaking changes must be
/// allowed first, because later versions are compared with them.
fn accept(programs: &Programs) -> Result<()> {
    let today = Contract::today(programs)?;
    report(&found(&Contract::released()?, &today, programs)?)?;
    today.write()?;
    // The allowed breaks are part of the new contract, so their lines are removed.
    let allowed = text(ALLOWED)?;
    let comments = allowed.lines().filter(|line| line.starts_with('#'));
    let comments: String = comments.flat_map(|line| [line, "\n"]).collect();
    write(&run::root()?.join(ALLOWED), &comments)?;
    eprintln!("xtask: released/contract is today's; commit it with the release");
    // The new reference configuration may have a placeholder that `config` must fill in.
    compare(programs)
}

fn found(released: &Contract, today: &Contract, programs: &Programs) -> Result<SortedBreaks> {
    let accepted = AcceptedValues::parse(&text(ACCEPTED)?)?;
    let mut found = openapi::breaks(&released.openapi, &today.openapi, &accepted);
    found.extend(command_line::breaks(&released.fdctl, &today.fdctl, &accepted));
    found.extend(config::other_defaults("node.toml", &released.node, &today.node));
    found.extend(config::other_defaults("directory.toml", &released.directory, &today.directory));
    let references = [("node.toml", &*released.node), ("directory.toml", &*released.directory)];
    found.extend(config::refused(&references, |path| programs.problems(path))?);
    found.extend(metrics::breaks(&released.metrics, &today.metrics));
    found.extend(lists::breaks_in_codes(&released.codes, &today.codes));
    found.extend(lists::breaks_in_events(&released.events, &today.events));
    found.extend(lists::breaks_in_columns(&released.columns, &today.columns));
    Ok(AllowedBreaks::parse(&text(ALLOWED)?)?.sort(found))
}

/// Prints one line for each breaking change. An unused line in `breaks.toml` is an error too,
/// because it would allow a later change by mistake.
fn report(SortedBreaks { open, lines }: &SortedBreaks) -> Result<()> {
    let mut unused = 0;
    for ((key, reason), allowed) in lines {
        if allowed.is_empty() {
            unused += 1;
            eprintln!("compat: {ALLOWED}: nothing is `{key}` any more (delete the line)");
        }
        for Break { place, what, .. } in allowed {
            eprintln!("compat: allowed: {place}: {what} (because: {reason})");
        }
    }
    for one in open {
        eprintln!("compat: {one}");
    }
    if let Some(first) = open.first() {
        let line = format!("\"{}\" = \"the reason\"", first.key());
        bail!(
            "{} breaks of what was released. Put them right, or allow one with a line in {ALLOWED} \
             and its reason, as in\n{line}",
            open.len()
        );
    }
    if unused > 0 {
        bail!("{unused} unused lines in {ALLOWED}");
    }
    eprintln!("xtask: what was written against the release works");
    Ok(())
}
