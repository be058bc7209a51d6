//! `fdctl zone`, `fees`, `tax`, `holiday` and `settings`: rules for the whole city. Each section is
//! replaced as a whole, if it still has the version that was read before.

use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::files;
use anyhow::Context;
use api::terms::{
    DispatchTerms, Fees, Holidays, SearchWeights, Taxes, TermsPut, TermsSection, Zones,
};
use domain::calendar::LocalDate;
use serde::Serialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use std::path::{Path, PathBuf};

const HOLIDAYS: &str = "/v1/admin/holidays";

/// List or replace delivery zones
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Zone {
    /// List the delivery zones that apply now, and those planned for later, as JSON
    List,
    /// Replace all delivery zones with those in a JSON file
    Put(File),
}

/// One section of the city's terms
#[derive(Debug, clap::Subcommand)]
pub(crate) enum SectionCommand {
    /// Show the values that apply now, and those planned for later, as JSON
    Show,
    /// Replace all values with those in a JSON file, such as the edited output of `show`
    Put(File),
}

/// Show or replace the city's tax rates
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Tax {
    #[command(flatten)]
    Section(SectionCommand),
    /// Show the usual rates of the city's country, as JSON for `put`
    Suggest,
}

/// Manage the city's holidays
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Holiday {
    /// List the city's holidays, and changes planned for later
    List,
    /// Add a holiday, on which restaurants can have other opening hours
    Add {
        /// Date of the holiday, such as 2026-12-24
        date: LocalDate,
    },
    /// Remove a day from the city's holidays
    Remove {
        /// Date of the holiday, such as 2026-12-24
        date: LocalDate,
    },
}

/// The arguments of `put`.
#[derive(Debug, clap::Args)]
pub(crate) struct File {
    /// JSON file, such as the edited output of `show` or `list`; - reads stdin
    file: PathBuf,
    /// Change nothing: show what the newest orders would cost with the new values
    #[arg(long)]
    dry_run: bool,
}

/// Runs a command of `fdctl zone`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn zone(command: Zone, global: &GlobalOptions) -> anyhow::Result<Exit> {
    const PATH: &str = "/v1/admin/zones";
    match command {
        Zone::List => show::<Zones>(global, PATH).await,
        Zone::Put(file) => put::<Zones>(global, PATH, &file).await,
    }
}

/// Runs a command of `fdctl fees`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn fees(command: SectionCommand, global: &GlobalOptions) -> anyhow::Result<Exit> {
    const PATH: &str = "/v1/admin/fees";
    match command {
        SectionCommand::Show => show::<Fees>(global, PATH).await,
        SectionCommand::Put(file) => put::<Fees>(global, PATH, &file).await,
    }
}

/// Runs a command of `fdctl tax`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn tax(command: Tax, global: &GlobalOptions) -> anyhow::Result<Exit> {
    const PATH: &str = "/v1/admin/taxes";
    match command {
        Tax::Section(SectionCommand::Show) => show::<Taxes>(global, PATH).await,
        Tax::Section(SectionCommand::Put(file)) => put::<Taxes>(global, PATH, &file).await,
        Tax::Suggest => {
            let city = CityClient::open(global).await?;
            let list: api::company::OpeningChecklist = city.get("/v1/opening", &[]).await?;
            let unknown = "fd knows no rates for this place: edit the output of `fdctl tax show`";
            let usual = list.usual_taxes.context(unknown)?;
            global.output().document(&usual.taxes)?;
            eprintln!(
                "usual in {} on {}: check them, then run `fdctl tax suggest | fdctl tax put -`",
                usual.country, usual.as_of
            );
            Ok(Exit::Yes)
        }
    }
}

/// Shows or replaces the section of the terms at `path`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn section<T: Serialize + DeserializeOwned>(
    path: &str,
    command: SectionCommand,
    global: &GlobalOptions,
) -> anyhow::Result<Exit> {
    match command {
        SectionCommand::Show => show::<T>(global, path).await,
        SectionCommand::Put(file) => put::<T>(global, path, &file).await,
    }
}

/// Runs a command of `fdctl dispatch`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn dispatch(
    command: SectionCommand,
    global: &GlobalOptions,
) -> anyhow::Result<Exit> {
    const PATH: &str = "/v1/admin/dispatch";
    match command {
        SectionCommand::Show => show::<DispatchTerms>(global, PATH).await,
        SectionCommand::Put(file) => {
            let (parts, version) = parts::<DispatchTerms>(&file.file)?;
            save(global, PATH, &file, parts, version).await
        }
    }
}

/// Runs a command of `fdctl search weights`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn search_weights(
    command: SectionCommand,
    global: &GlobalOptions,
) -> anyhow::Result<Exit> {
    const PATH: &str = "/v1/admin/search/weights";
    match command {
        SectionCommand::Show => show::<SearchWeights>(global, PATH).await,
        SectionCommand::Put(file) => put::<SearchWeights>(global, PATH, &file).await,
    }
}

/// Runs a command of `fdctl holiday`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn holiday(command: Holiday, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let (date, added) = match command {
        Holiday::List => return show::<Holidays>(global, HOLIDAYS).await,
        Holiday::Add { date } => (date, true),
        Holiday::Remove { date } => (date, false),
    };
    let city = CityClient::open(global).await?;
    let seen: TermsSection<Holidays> = city.get(HOLIDAYS, &[]).await?;
    anyhow::ensure!(seen.next.is_none(), "another change is already planned and would be lost");
    let mut holidays = seen.now;
    if added {
        holidays.holidays.insert(date);
    } else {
        holidays.holidays.remove(&date);
    }
    let done: TermsPut = city.put_for(HOLIDAYS, &[], &holidays, seen.version).await?;
    eprintln!("the city has {} holidays (version {})", holidays.holidays.len(), done.version);
    Ok(Exit::Yes)
}

async fn show<T: Serialize + DeserializeOwned>(
    global: &GlobalOptions,
    path: &str,
) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let section: TermsSection<T> = city.get(path, &[]).await?;
    // Prints JSON for people too, because the output can be edited and saved again.
    global.output().document(&section)?;
    Ok(Exit::Yes)
}

/// Saves a file whatever its `version` is, because scripts restore old files this way.
async fn put<T: Serialize + DeserializeOwned>(
    global: &GlobalOptions,
    path: &str,
    file: &File,
) -> anyhow::Result<Exit> {
    let (parts, _) = parts::<T>(&file.file)?;
    save(global, path, file, parts, None).await
}

/// Saves the parts of a file. With `based_on`, it changes only that version of the city's terms.
async fn save<T: Serialize + DeserializeOwned>(
    global: &GlobalOptions,
    path: &str,
    file: &File,
    parts: Vec<T>,
    based_on: Option<u64>,
) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let seen: TermsSection<T> = city.get(path, &[]).await?;
    check_version(&seen, &parts, based_on)?;
    let query = |dry_run: bool| [("dry_run", dry_run.to_string())];
    let mut version = seen.version;
    if let ([_, planned], false) = (parts.as_slice(), file.dry_run) {
        // Validates the planned section first. If the city rejects it, nothing of the file must be
        // saved.
        let _: TermsPut = city.put_for(path, &query(true), planned, version).await?;
    }
    for part in &parts {
        let done: TermsPut = city.put_for(path, &query(file.dry_run), part, version).await?;
        if file.dry_run {
            global.output().document(&done)?;
        } else {
            version = done.version;
        }
    }
    if !file.dry_run {
        eprintln!("done (version {version})");
    }
    Ok(Exit::Yes)
}

/// Rejects a file of another version, unless the city has its values already.
fn check_version<T: Serialize>(
    seen: &TermsSection<T>,
    parts: &[T],
    based_on: Option<u64>,
) -> anyhow::Result<()> {
    let Some(old) = based_on.filter(|version| *version != seen.version) else { return Ok(()) };
    let current: Vec<&T> = std::iter::once(&seen.now).chain(&seen.next).collect();
    anyhow::ensure!(
        serde_json::to_value(current)? == serde_json::to_value(parts)?,
        "the file has version {old}, but the city has version {new}: edit a new output of `show`, \
         or set `version` to {new} to overwrite the city's values",
        new = seen.version
    );
    Ok(())
}

/// Reads a file with one section of the city's terms, such as the fees. Returns the versions to
/// save, in order: a single one, or the current and the planned one if the file is the output of
/// `show --json`. Such a file also has a version number.
fn parts<T: DeserializeOwned>(file: &Path) -> anyhow::Result<(Vec<T>, Option<u64>)> {
    let text = files::text(file)?;
    serde_json::from_str::<IgnoredAny>(&text)
        .with_context(|| format!("{} does not have the expected format", file.display()))?;
    if !files::has(&text, &["version", "now"]) {
        let section = files::shaped(file, &text)?;
        anyhow::ensure!(
            !files::is_empty(&text),
            "{} names no values, so it would remove all of them: change the output of \
             `show --json` instead",
            file.display()
        );
        return Ok((vec![section], None));
    }
    let TermsSection { now, next, version, .. } = files::shaped(file, &text)?;
    Ok((std::iter::once(now).chain(next).collect(), Some(version)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn json_printed_by_the_show_command_is_accepted_by_the_put_command() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("fees.json");
        let services = |value: serde_json::Value| {
            std::fs::write(&file, value.to_string()).unwrap();
            let parts: Vec<Fees> = parts(&file).unwrap().0;
            parts.iter().map(|fees| fees.service).collect::<Vec<_>>()
        };
        let later = json!({"service": 120, "effective_from": "2027-01-01T00:00:00.000Z"});
        assert_eq!(services(json!({"service": 99})), [99]);
        assert_eq!(services(json!({"version": 3, "now": {"service": 99}})), [99]);
        assert_eq!(
            services(json!({"version": 3, "now": {"service": 99}, "next": later})),
            [99, 120]
        );
    }

    #[test]
    fn file_of_an_older_version_may_only_repeat_the_current_values() {
        let seen: TermsSection<u8> =
            serde_json::from_value(json!({"version": 4, "now": 1})).unwrap();
        assert!(check_version(&seen, &[2], Some(3)).is_err());
        for (value, based_on) in [(1, Some(3)), (2, Some(4)), (2, None)] {
            check_version(&seen, &[value], based_on).unwrap();
        }
    }

    #[test]
    fn missing_comma_is_reported_with_its_line() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), "{\"version\": 3\n\"now\": {}}").unwrap();
        let said = format!("{:#}", parts::<Fees>(file.path()).unwrap_err());
        assert!(said.contains("expected `,`") && said.contains("line 2"), "{said}");
    }

    #[test]
    fn empty_file_is_rejected_as_new_fees_of_the_city() {
        let file = tempfile::NamedTempFile::new().unwrap();
        for text in ["[]", "{}", " { }\r\n", "null", ""] {
            std::fs::write(file.path(), text).unwrap();
            assert!(parts::<Fees>(file.path()).is_err(), "{text}");
        }
    }
}
