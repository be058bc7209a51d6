//! `fdctl audit`: shows, exports and verifies the audit chain.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::{Listing, RowLimit};
use crate::output::{Columns, Output, Printer, or_dash};
use crate::word;
use anyhow::{Context, ensure};
use api::audit::{AuditEntry, SignedHead, hex};
use domain::audit::{AuditEntry as ChainEntry, ChainBroken, GENESIS};
use domain::sealed::Digest;
use domain::time::Timestamp;
use indicatif::{ProgressBar, ProgressStyle};
use serde::Serialize;
use std::fs::File;
use std::io::{BufRead, BufReader, BufWriter, Write};
use std::path::{Path, PathBuf};

const AUDIT: &str = "/v1/admin/audit";
const FIND: &str = "/v1/admin/audit/find";
const HEAD: &str = "/v1/admin/audit/head";
/// Entries per request.
const PAGE: usize = 200;

/// Search, export and verify the audit chain of all changes
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List the entries of the audit chain, oldest first
    Show {
        /// Log index (position in the city's log) of the first entry
        #[arg(long, default_value_t = 0)]
        from: u64,
        /// Maximum number of entries; all if omitted
        #[arg(long)]
        limit: Option<usize>,
    },
    /// Search the audit chain by person, affected record, command or period
    Find {
        /// Only entries by this actor: an account (acc_..), system, or anyone for sign-ups and
        /// logins
        #[arg(long, value_parser = word::actor)]
        actor: Option<String>,
        /// Only entries about the record with this id, such as ord_..
        #[arg(long, value_parser = word::subject)]
        subject: Option<String>,
        /// Only entries with this command, such as place_order or erase_person
        #[arg(long, value_parser = word::command)]
        command: Option<String>,
        /// Only entries from this time on, such as 2026-03-01T18:30:00Z
        #[arg(long)]
        since: Option<Timestamp>,
        /// Only entries before this time, such as 2026-03-02T00:00:00+01:00
        #[arg(long)]
        until: Option<Timestamp>,
        /// Begin with the newest entry instead of the oldest
        #[arg(long)]
        newest_first: bool,
        #[command(flatten)]
        listing: Listing,
    },
    /// Print a signed hash of the audit chain; store it outside of the city once a day, to prove
    /// later that the chain was not changed
    Head,
    /// Export the audit chain to a file, one entry per line
    Export {
        /// File to create
        file: PathBuf,
        /// Log index (position in the city's log) of the first entry
        #[arg(long, default_value_t = 0)]
        from: u64,
    },
    /// Verify all hashes of the city's audit chain or of an exported file; exit code 1 if it is
    /// broken
    Verify {
        /// File written by `fdctl audit export`, instead of the city's chain
        #[arg(long)]
        file: Option<PathBuf>,
        /// Log index (position in the city's log) of the first entry, which is trusted
        #[arg(long, default_value_t = 0)]
        from: u64,
        /// Hash that the chain must contain, as printed by an earlier `verify`
        #[arg(long, value_name = "HASH")]
        through: Option<String>,
    },
}

/// Runs a command of `fdctl audit`.
///
/// # Errors
/// If the request is rejected, no node answers, or a file cannot be read or written.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    match command {
        Command::Show { from, limit } => {
            show(&CityClient::open(global).await?, global.output(), from, limit).await
        }
        Command::Find { actor, subject, command, since, until, newest_first, listing } => {
            let city = CityClient::open(global).await?;
            let asked = [
                ("actor", actor),
                ("subject", subject),
                ("command", command),
                ("from", since.map(|at| at.to_string())),
                ("to", until.map(|at| at.to_string())),
                ("newest_first", newest_first.then(|| "true".to_owned())),
            ];
            let asked = asked.into_iter().filter_map(|(name, text)| Some((name, text?)));
            let asked: Vec<_> = asked.collect();
            listing.print(&city, global.output(), FIND, &asked, &COLUMNS).await
        }
        Command::Head => {
            let head: SignedHead = CityClient::open(global).await?.get(HEAD, &[]).await?;
            global.output().value(&head, || format!("{}\n", head.signed))?;
            Ok(Exit::Yes)
        }
        Command::Export { file, from } => {
            let city = CityClient::open(global).await?;
            let written = export(&city, &file, from).await?;
            eprintln!("{written} entries in {}", file.display());
            Ok(Exit::Yes)
        }
        Command::Verify { file, from, through } => {
            let mut chain = Chain::new(from, through);
            match file {
                Some(file) => of_file(&mut chain, &file)?,
                None => of_city(&mut chain, &CityClient::open(global).await?).await?,
            }
            told(global.output(), &chain)
        }
    }
}

async fn show(
    city: &CityClient,
    output: Output,
    from: u64,
    limit: Option<usize>,
) -> anyhow::Result<Exit> {
    let (mut pages, mut left) = (Pages { city, next: from }, RowLimit::of(limit));
    let mut printer = Printer::new(output, &COLUMNS);
    while let Some(rows) = left.page(PAGE) {
        let page = pages.next(rows).await?;
        if !printer.add(&page)? {
            return Ok(Exit::Yes);
        }
        left.take(page.len());
        if page.is_empty() {
            break;
        }
    }
    printer.end()?;
    if left.page(PAGE).is_none() && !pages.next(1).await?.is_empty() {
        left.tell_of_more();
    }
    Ok(Exit::Yes)
}

/// Reads the chain page by page.
struct Pages<'a> {
    city: &'a CityClient,
    next: u64,
}

impl Pages<'_> {
    async fn next(&mut self, most: usize) -> anyhow::Result<Vec<AuditEntry>> {
        let query = [("from", self.next.to_string()), ("limit", most.clamp(1, PAGE).to_string())];
        let page: Vec<AuditEntry> = self.city.get(AUDIT, &query).await?;
        if let Some(last) = page.last() {
            ensure!(last.index >= self.next, "the city's answer does not match the request");
            self.next = last.index + 1;
        }
        Ok(page)
    }
}

/// Verifies a chain entry by entry.
struct Chain {
    from: u64,
    entries: u64,
    head: Digest,
    /// Hash from `--through` that the audit chain must contain. `None` if none was given, or once
    /// an entry with this hash was seen.
    awaited: Option<String>,
    broken: Option<ChainBroken>,
}

impl Chain {
    fn new(from: u64, awaited: Option<String>) -> Self {
        Self { from, entries: 0, head: GENESIS, awaited, broken: None }
    }

    /// Checks the next entry of the audit chain, and returns whether the chain is still valid. An
    /// entry that cannot be parsed counts as tampered with.
    fn add(&mut self, shown: &AuditEntry) -> bool {
        let holds = ChainEntry::try_from(shown).ok().filter(|entry| {
            let first = self.entries == 0 && self.from > 0;
            entry.follows(if first { entry.prev } else { self.head }).is_ok()
        });
        match holds {
            Some(entry) => {
                self.head = entry.hash;
                self.entries += 1;
                self.awaited = self.awaited.take().filter(|hash| *hash != shown.hash);
            }
            None => self.broken = Some(ChainBroken { index: shown.index }),
        }
        self.broken.is_none()
    }
}

async fn of_city(chain: &mut Chain, city: &CityClient) -> anyhow::Result<()> {
    let (mut pages, bar) = (Pages { city, next: chain.from }, bar());
    loop {
        let page = pages.next(PAGE).await?;
        if let Some(first) = page.first().filter(|it| chain.from == 0 && it.prev != hex(&GENESIS))
            && chain.entries == 0
        {
            // The oldest entries are missing by right if cold storage has forgotten them.
            let cold = city.get::<api::cold::ColdStatus>(crate::cold::STATUS, &[]).await;
            let forgotten = cold.map_or(0, |status| status.audit_forgotten);
            chain.from = if (1..first.index).contains(&forgotten) { forgotten + 1 } else { 0 };
        }
        if page.is_empty() || !page.iter().all(|entry| chain.add(entry)) {
            break;
        }
        bar.set_position(chain.entries);
    }
    bar.finish_and_clear();
    Ok(())
}

fn of_file(chain: &mut Chain, file: &Path) -> anyhow::Result<()> {
    let opened = File::open(file).with_context(|| format!("{}", file.display()))?;
    let bar = bar();
    for (number, line) in BufReader::new(opened).lines().enumerate() {
        let place = || format!("{}, line {}", file.display(), number + 1);
        let entry: AuditEntry =
            serde_json::from_str(&line.with_context(place)?).with_context(|| {
                format!("{} is not an audit entry: it was changed or is incomplete", place())
            })?;
        // An exported file can begin in the middle of the chain. Its first entry shows the start.
        if chain.entries == 0 && entry.prev != hex(&GENESIS) {
            chain.from = entry.index;
        }
        if !chain.add(&entry) {
            break;
        }
        bar.set_position(chain.entries);
    }
    bar.finish_and_clear();
    Ok(())
}

async fn export(city: &CityClient, file: &Path, from: u64) -> anyhow::Result<u64> {
    // Fails if the file exists: an archive must never be overwritten.
    let made = File::create_new(file).with_context(|| format!("{}", file.display()))?;
    let (mut out, mut pages, bar) = (BufWriter::new(made), Pages { city, next: from }, bar());
    let mut written = 0;
    loop {
        let page = pages.next(PAGE).await?;
        if page.is_empty() {
            break;
        }
        for entry in &page {
            serde_json::to_writer(&mut out, entry)?;
            out.write_all(b"\n")?;
        }
        written += page.len() as u64;
        bar.set_position(written);
    }
    bar.finish_and_clear();
    out.into_inner()?.sync_all()?;
    Ok(written)
}

fn bar() -> ProgressBar {
    let style = ProgressStyle::with_template("{pos} entries, {per_sec}");
    ProgressBar::new_spinner().with_style(style.expect("the template is right"))
}

/// Result of `verify` for a valid chain.
#[derive(Serialize)]
struct ValidChain {
    from: u64,
    entries: u64,
    head: String,
}

fn told(output: Output, chain: &Chain) -> anyhow::Result<Exit> {
    if let Some(ChainBroken { index }) = chain.broken {
        eprintln!("BROKEN at log index {index}: the {} entries before it are valid", chain.entries);
        return Ok(Exit::No);
    }
    if let Some(hash) = &chain.awaited {
        eprintln!(
            "BROKEN: {} entries are valid, but none of them has the hash {hash}",
            chain.entries
        );
        return Ok(Exit::No);
    }
    // An empty file, or a start beyond the head, proves nothing.
    if chain.entries == 0 {
        eprintln!("NOTHING to verify: there is no entry from log index {} on", chain.from);
        return Ok(Exit::No);
    }
    let held = ValidChain { from: chain.from, entries: chain.entries, head: hex(&chain.head) };
    output.value(&held, || format!("{}\n", held.head))?;
    eprintln!("{} entries are valid, from log index {} on", chain.entries, chain.from);
    Ok(Exit::Yes)
}

const COLUMNS: Columns<AuditEntry, 7> = Columns {
    names: ["index", "at", "who", "what", "about", "verdict", "why"],
    lines: |entry| vec![line(entry)],
};

fn line(entry: &AuditEntry) -> [String; 7] {
    [
        entry.index.to_string(),
        local(entry.at),
        entry.actor.clone(),
        entry.command.clone(),
        or_dash(entry.subject.as_deref()),
        entry.verdict.clone(),
        or_dash(entry.reason_text.as_deref().or(entry.reason.as_deref())),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::Actor;
    use domain::audit::AuditVerdict;

    fn lines() -> Vec<String> {
        let mut prev = GENESIS;
        let entry = |index: u64| {
            let entry = ChainEntry {
                index,
                at: Timestamp(1_772_452_800_000),
                actor: Actor::System,
                command: "place_order".to_owned(),
                subject: Some("ord_x".to_owned()),
                reason: None,
                request_id: format!("r{index}"),
                verdict: AuditVerdict::Yes,
                proposal: Digest([index as u8; 32]),
                prev,
                hash: GENESIS,
            }
            .sealed();
            prev = entry.hash;
            serde_json::to_string(&AuditEntry::from(&entry)).unwrap()
        };
        (3..9).map(entry).collect()
    }

    fn holds(text: &str, through: Option<String>) -> bool {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), text).unwrap();
        let mut chain = Chain::new(0, through);
        of_file(&mut chain, file.path())
            .is_ok_and(|()| told(Output::new(true), &chain).is_ok_and(|exit| exit == Exit::Yes))
    }

    #[test]
    fn changing_any_byte_of_an_export_fails_verification() {
        let lines = lines();
        let text = lines.join("\n");
        assert!(holds(&text, None));
        let hash = |line: &str| serde_json::from_str::<AuditEntry>(line).unwrap().hash;
        assert!(holds(&text, Some(hash(&lines[4]))));
        assert!(!holds(&lines[..4].join("\n"), Some(hash(&lines[4]))), "the end was cut off");
        assert!(holds(&lines[2..].join("\n"), None), "a part that begins later");
        assert!(!holds("", None), "nothing proves nothing");
        assert!(!holds(&[&lines[..2], &lines[3..]].concat().join("\n"), None), "one is missing");
        for place in 0..text.len() {
            let mut changed = text.clone().into_bytes();
            changed[place] ^= 1;
            let changed = String::from_utf8(changed).unwrap();
            assert!(!holds(&changed, None), "byte {place}: {changed}");
        }
    }
}
