//! Letters and numbers that stand for allergens and diets. They differ from menu to menu, so the
//! owner is asked once for each.

use crate::cells::Cell;
use crate::contents::{ALLERGENS, ContentsColumn, DIETS, allergen_list, diet_list, meanings};
use crate::text::{bare, lines, name_key, printable};
use crate::words::{is_blank, list};
use crate::{Corrections, FileCode, FileContents, allergen_names, diet_names};
use domain::limits::TEXT_LETTERS;
use domain::menu::{Allergen, Diet};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Maximum number of codes that are asked about.
pub(crate) const CODES: usize = 100;
/// Maximum length of an unknown word that is asked about. Longer texts are mistakes.
const CODE_LETTERS: usize = 30;

/// Allergens and diets that a code stands for. An additive has neither.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Meaning {
    text: String,
    allergens: BTreeSet<Allergen>,
    diets: BTreeSet<Diet>,
}

impl Meaning {
    /// Reads an answer such as `vegan`, `gluten+milk` or `nothing`.
    pub(crate) fn read(text: &str) -> Result<Self, String> {
        let mut all = Self { text: text.to_owned(), ..Self::default() };
        for word in text.split('+').map(bare).filter(|word| word != "nothing") {
            let (allergens, diets) = (meanings(&ALLERGENS, &word), meanings(&DIETS, &word));
            if allergens.is_empty() && diets.is_empty() {
                return Err(format!(
                    "{text:?} is no allergen or diet; write nothing, or one of: {}, {}",
                    allergen_names(&ALLERGENS.map(|(it, _)| it).into()),
                    diet_names(&DIETS.map(|(it, _)| it).into())
                ));
            }
            all.allergens.extend(allergens);
            all.diets.extend(diets);
        }
        Ok(all)
    }
}

/// A cell that lists codes, and perhaps known words.
#[derive(Debug, Default)]
pub(crate) struct CodedCell {
    /// Its known words, and those for the answered codes.
    pub(crate) words: Cell,
    /// Statements of codes that are in the other kind of column, such as nuts among diets.
    pub(crate) others: FileContents,
    pub(crate) codes: Vec<FileCode>,
}

/// Replaces the codes in a list of allergens or diets. `None` if the cell has no codes.
pub(crate) fn read(kind: &ContentsColumn, cell: &Cell, given: &Corrections) -> Option<CodedCell> {
    let is_diets = *kind == ContentsColumn::Diets;
    let is_list = is_diets || matches!(kind, ContentsColumn::Allergens | ContentsColumn::Traces);
    let text = match cell {
        Cell::Text(text) if is_list && text.len() <= TEXT_LETTERS && !is_blank(cell) => lines(text),
        // A workbook stores the list `1,10` as 1.1, so fractions stay mistakes.
        Cell::Number(number) if is_list && number.fract() == 0.0 => number.to_string(),
        Cell::Text(_) | Cell::Number(_) | Cell::Empty => return None,
        Cell::Date(_) | Cell::Formula | Cell::Error => return None,
    };
    let is_known = |entry: &str| {
        let is_no = ["no", "none"].iter().any(|words| list(words).has(&bare(entry)));
        if is_diets {
            diet_list(entry).is_ok() || (is_no && !entry.eq_ignore_ascii_case("n"))
        } else {
            allergen_list(entry).is_ok()
        }
    };
    let among = if is_diets { "diets" } else { "allergens" };
    let (mut found, mut words) = (CodedCell::default(), Vec::new());
    for entry in entries(&text, &is_known) {
        if is_known(entry) || entry.chars().count() > CODE_LETTERS || entry.contains('?') {
            words.push(entry.to_owned());
            continue;
        }
        let (code, key) = (printable(entry), name_key(entry));
        // `G` can be "gluten free" among diets and "gluten" among allergens.
        let general = given.codes.get(&key).filter(|it| is_diets || it.diets.is_empty());
        let meaning = given.codes.get(&format!("{among}:{key}")).or(general);
        match meaning {
            Some(meaning) if is_diets => {
                words.push(diet_names(&meaning.diets));
                found.others.traces.extend(&meaning.allergens);
            }
            Some(meaning) => {
                words.push(allergen_names(&meaning.allergens));
                found.others.diet.extend(meaning.diets.iter().map(|diet| (*diet, true)));
            }
            None => {}
        }
        let meaning = meaning.map(|meaning| meaning.text.clone());
        found.codes.push(FileCode { among: among.to_owned(), code, meaning, suggestion: None });
    }
    words.retain(|word| !word.is_empty());
    found.words = Cell::text(words.join(", "));
    (!found.codes.is_empty()).then_some(found)
}

/// Splits a list. Short codes need no commas, as in `A C G` or `(V)(GF)`.
fn entries<'a>(text: &'a str, is_known: &dyn Fn(&str) -> bool) -> Vec<&'a str> {
    let mut all = Vec::new();
    for entry in text.split([',', ';', '/', '|', '\n', '(', ')', '[', ']']) {
        let entry = entry.trim_matches([' ', '"', '\'']);
        // `1-3` may be a range, so only `1-3-7` is split.
        let has_dashes = entry.matches('-').count() > 1;
        let parts = entry.split(|c| " .+&".contains(c) || (c == '-' && has_dashes));
        let is_letters = parts.clone().all(|part| part.len() <= 1);
        if is_letters || (parts.clone().all(|part| part.len() <= 2) && !is_known(entry)) {
            all.extend(parts);
        } else {
            all.push(entry);
        }
    }
    all.retain(|entry| !entry.is_empty());
    all
}

/// Returns the diet that many menus abbreviate with this code.
pub(crate) fn usual_diet(code: &str) -> Option<&'static str> {
    match code.to_lowercase().as_str() {
        "v" => Some("vegetarian"),
        "vg" | "ve" | "vn" | "vgn" | "pb" => Some("vegan"),
        "df" | "lf" => Some("lactose_free"),
        _ => None,
    }
}

/// Sorts the codes, and suggests the EU's numbers or the letters of Germany or Austria.
pub(crate) fn suggest(codes: &mut [FileCode]) {
    codes.sort_by_key(|it| (it.among.clone(), it.code.parse::<u32>().ok(), name_key(&it.code)));
    let letters = codes.iter().filter(|it| it.among == "allergens" && it.code.len() == 1);
    let letters: String = letters.map(|it| it.code.to_lowercase()).collect();
    let alphabet = match (letters.contains(['i', 'j', 'k']), letters.contains(['o', 'p', 'r'])) {
        // Letters without an A are probably initials.
        _ if !letters.contains('a') => "",
        (true, false) => "abcdefghijklmn",
        (false, true) => "abcdefghlmnopr",
        _ => "abcdefgh",
    };
    for it in codes {
        let code = it.code.to_lowercase();
        let allergen = |at: Option<usize>| Some(ALLERGENS.get(at?)?.1);
        let usual = match code.parse::<usize>() {
            _ if it.among == "diets" => usual_diet(&code).or((code.len() > 2).then_some("nothing")),
            // Beside letters, numbers are additives.
            Ok(_) if !alphabet.is_empty() => Some("nothing"),
            Ok(number) => allergen(number.checked_sub(1)),
            Err(_) => allergen(alphabet.find(&code).filter(|_| code.len() == 1)),
        };
        it.suggestion = usual.map(str::to_owned);
    }
}
