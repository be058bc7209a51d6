//! Reads from a command line which cities its ids name, and whether it changes anything.

use crate::exit::WrongLine;
use clap::ArgMatches;
use clap::parser::ValueSource;
use domain::ids::{AccountId, is_id};
use std::collections::BTreeMap;

/// Last words of commands that change nothing unless they take an id. Every other command counts as
/// a change, so that a new one cannot reach a city that nobody named.
const READING: &str = "applications balances doctor explain export find hash head hours level list \
    outbox overview payouts plans show sql stats status tail unsettled verify";
/// Arguments with free text. An id in them says nothing about the city.
const FREE_TEXT: [&str; 6] = ["answer", "explanation", "key", "name", "note", "reason"];
/// Commands that take the id of a visitor's home account for their account in the named city.
const FOR_VISITORS: [&str; 5] =
    ["role add", "role remove", "ban add", "ban remove", "account find"];
/// Commands that take `--all-cities`.
const FOR_ALL: [&str; 5] = ["city list", "city status", "city overview", "doctor", "account find"];

/// Facts of a command line that decide its city.
#[derive(Clone, Debug, Default)]
pub(crate) struct Intent {
    /// One id for each city number that the arguments contain.
    pub(super) ids: BTreeMap<u16, String>,
    /// Values of `--lat` and `--lng`.
    pub(super) place: Option<(f64, f64)>,
    pub(super) only_reads: bool,
}

impl Intent {
    /// Reads a parsed command line.
    ///
    /// # Errors
    /// If `--all-cities` or `--city` does not fit the rest of it.
    pub(crate) fn of(line: &ArgMatches) -> Result<Self, WrongLine> {
        let (mut words, mut args) = (Vec::new(), line);
        while let Some((word, below)) = args.subcommand() {
            words.push(word);
            args = below;
        }
        let command = words.join(" ");
        check_options(&command, args)?;
        let names = args.ids().map(clap::Id::as_str).filter(|name| !FREE_TEXT.contains(name));
        let values = names.filter_map(|name| args.get_raw(name)).flatten();
        let ids = values.filter_map(|value| value.to_str());
        let names_city = args.get_raw("global-city").into_iter().flatten().any(|it| !it.is_empty());
        let may_visit = names_city && FOR_VISITORS.contains(&command.as_str());
        let ids = ids.filter(|id| !(may_visit && id.starts_with(AccountId::PREFIX)));
        let ids = ids.filter_map(|id| Some((city_of(id)?, id.to_owned()))).collect();
        let degrees = |name| args.try_get_one::<f64>(name).ok().flatten().copied();
        let only_reads = READING.split(' ').any(|verb| words.last() == Some(&verb))
            || matches!(args.try_get_one::<bool>("dry_run"), Ok(Some(true)))
            || (command == "fraud rules" && !args.contains_id("file"));
        Ok(Self { ids, place: degrees("lat").zip(degrees("lng")), only_reads })
    }
}

fn check_options(command: &str, args: &ArgMatches) -> Result<(), WrongLine> {
    let is_typed = |name| args.value_source(name) == Some(ValueSource::CommandLine);
    let is_for_all = is_typed("global-all-cities");
    let mistake = if is_for_all && !FOR_ALL.contains(&command) {
        format!("--all-cities works only with {}: name one city with --city", FOR_ALL.join(", "))
    } else if is_for_all && (is_typed("global-city") || is_typed("global-after")) {
        "--city and --after are about one city: leave them out, or --all-cities".to_owned()
    } else if command == "config init" && is_typed("global-city") {
        "--city chooses a city that exists: name a new one with --name".to_owned()
    } else {
        return Ok(());
    };
    Err(WrongLine(mistake))
}

/// Returns the city number in an id of any kind. `None` if the text is no id.
fn city_of(text: &str) -> Option<u16> {
    let (_, letters) = text.split_once('_').filter(|_| is_id(text))?;
    let id: AccountId = format!("{}{letters}", AccountId::PREFIX).parse().ok()?;
    Some(id.city().0)
}
