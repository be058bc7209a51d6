//! Finds columns whose headings name a language, such as `Produto_PT` or `English name`.

use super::Columns;
use super::guess::{ColumnSample, hint};
use super::layout::kind_of;
use crate::corrections::Role;
use crate::words::list;
use std::cmp::Reverse;
use std::ops::RangeInclusive;

/// Scripts with the language that most menus in them have. Japanese also uses Chinese letters.
const SCRIPTS: [(RangeInclusive<char>, &str); 9] = [
    ('\u{370}'..='\u{3ff}', "el"),
    ('\u{400}'..='\u{4ff}', "ru"),
    ('\u{590}'..='\u{5ff}', "he"),
    ('\u{600}'..='\u{6ff}', "ar"),
    ('\u{900}'..='\u{97f}', "hi"),
    ('\u{e00}'..='\u{e7f}', "th"),
    ('\u{3040}'..='\u{30ff}', "ja"),
    ('\u{ac00}'..='\u{d7af}', "ko"),
    ('\u{4e00}'..='\u{9fff}', "zh"),
];

/// Returns the tag of the language that a normalized word names.
fn language(word: &str) -> Option<&'static str> {
    // `Item ID` and `Item No` are neither Indonesian nor Norwegian.
    let mut all = list("languages").0.keys().filter(|_| !matches!(word, "id" | "no"));
    all.find(|names| names.split(' ').any(|name| name == word))?.split(' ').next()
}

/// Guesses the language of a column by its script. `None` if most cells are in Latin letters.
pub(super) fn by_script(sample: &ColumnSample) -> Option<&'static str> {
    let has = |range: &RangeInclusive<char>, cell: &str| cell.contains(|c| range.contains(&c));
    let script = SCRIPTS.iter().find(|(range, _)| sample.cells.iter().any(|it| has(range, it)));
    let is_other = sample.mostly(|cell| SCRIPTS.iter().any(|(range, _)| has(range, cell)));
    script.filter(|_| is_other).map(|(_, tag)| *tag)
}

/// Splits a heading into its language and the other words.
fn split(heading: &str) -> Option<(String, String)> {
    match heading.split(' ').collect::<Vec<_>>().as_slice() {
        [rest @ .., tag, region] if list("regional").has(&format!("{tag} {region}")) => {
            Some((format!("{tag}-{}", region.to_uppercase()), rest.join(" ")))
        }
        [rest @ .., word] | [word, rest @ ..] if language(word).is_some() => {
            Some((language(word)?.to_owned(), rest.join(" ")))
        }
        _ => None,
    }
}

/// Returns the role of a column whose heading is only a language: that of the texts to its left.
/// It has the names if no other column does, or if it is the only one in its language.
fn translated(columns: &Columns, samples: &[ColumnSample], own: &ColumnSample) -> Option<Role> {
    let has = |role| samples.iter().any(|it| columns.role(it.at) == Some(role));
    let role = |it: &ColumnSample| match columns.role(it.at) {
        Some(Role::Ignore) => it.hint.filter(|role| !has(*role)),
        role => role,
    };
    let has_names = samples.iter().any(|it| role(it) == Some(Role::Name));
    let left = samples.iter().find(|it| it.at + 1 == own.at).and_then(role);
    let is_single = samples.iter().filter(|it| it.words == own.words).count() == 1;
    left.filter(|role| has_names && Role::TEXTS.contains(role))
        .or((is_single || !has_names).then_some(Role::Name))
}

/// Gives each column of texts the language of its heading.
pub(super) fn find(columns: &mut Columns, samples: &[ColumnSample]) {
    for sample in samples.iter().filter(|it| it.is_text) {
        let Some((tag, rest)) = split(&sample.words) else { continue };
        let role = if rest.is_empty() { translated(columns, samples, sample) } else { hint(&rest) };
        let Some(role) = role.filter(|role| Role::TEXTS.contains(role)) else { continue };
        let is_open = [Some(role), Some(Role::Ignore)].contains(&columns.role(sample.at));
        if is_open && !columns.texts.values().any(|text| *text == (role, tag.clone())) {
            columns.assign(sample.at, role, Some(tag));
            columns.guessed.insert(sample.at);
        }
    }
    // A known heading may have lost against one with a language, as `Name` against `Item EN`.
    for role in Role::TEXTS {
        let lacks = kind_of(role).and_then(|kind| columns.get(kind)).is_none();
        let is_plain =
            |it: &&ColumnSample| it.is_text && it.hint == Some(role) && split(&it.words).is_none();
        let plain = samples.iter().filter(is_plain).find(|it| {
            let is_translation = |other: &ColumnSample| {
                let is_next = other.at == it.at + 1;
                split(&other.words)
                    .is_some_and(|(_, rest)| rest == it.words || (rest.is_empty() && is_next))
            };
            !columns.is_read(it.at)
                && (list(role.name()).has(&it.words) || samples.iter().any(is_translation))
        });
        if let Some(plain) = plain.filter(|_| lacks && !columns.texts.is_empty()) {
            columns.assign(plain.at, role, None);
        }
    }
}

/// Chooses for each kind of text the column by which rows are read: the fullest, and among equals
/// that in the file's language.
pub(super) fn choose_main(columns: &mut Columns, samples: &[ColumnSample], language: &str) {
    let sample = |at: usize| samples.iter().find(|it| it.at == at);
    let filled = |at| sample(at).map_or(0, |it| it.cells.len());
    for (_, tag) in columns.texts.values_mut() {
        if language.split('-').next() == Some(tag) {
            language.clone_into(tag);
        }
    }
    for role in Role::TEXTS {
        let is_translated = columns.texts.values().any(|(own, _)| *own == role);
        let Some(kind) = kind_of(role).filter(|_| is_translated) else { continue };
        let having = |columns: &Columns, tag: &str| {
            columns.texts.iter().find(|(_, it)| it.0 == role && it.1 == tag).map(|(at, _)| *at)
        };
        if let Some(plain) = columns.of.remove(&kind) {
            let rival = having(columns, language).filter(|_| !columns.chosen.contains(&plain));
            let letters =
                || sample(plain).into_iter().flat_map(|it| &it.cells).flat_map(|it| it.chars());
            let script = SCRIPTS.iter().find(|(range, tag)| {
                having(columns, tag).is_none() && letters().any(|it| range.contains(&it))
            });
            match (rival, script) {
                (Some(_), Some((_, tag))) => {
                    columns.assign(plain, role, Some((*tag).to_owned()));
                    columns.guessed.insert(plain);
                }
                (Some(rival), None) if filled(rival) >= filled(plain) => {}
                _ => columns.assign(plain, role, Some(language.to_owned())),
            }
            if rival.is_some() && script.is_none() {
                columns.without_language.push(plain);
            }
        }
        let all = columns.texts.iter().filter(|(_, (own, _))| *own == role);
        let main = all.max_by_key(|(at, (_, tag))| (filled(**at), tag == language, Reverse(**at)));
        columns.of.extend(main.map(|(at, _)| (kind, *at)));
    }
}
