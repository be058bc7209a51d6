//! Finds the numbered columns in which tills and shops write variations, such as `Option 1 name`
//! and `Valor da opção 1`.

use super::Heading;
use crate::words::list;

/// Columns of numbered options.
#[derive(Debug, Default)]
pub(super) struct OptionColumns {
    /// Column with the title of the first option, such as "Size".
    pub(super) question: Option<usize>,
    /// Columns whose values together name a variation.
    pub(super) values: Vec<usize>,
}

/// Finds the columns whose headings have a word of the list `noun` and a number.
pub(super) fn by_words(headings: &[Heading], noun: &str) -> OptionColumns {
    let mut found = OptionColumns::default();
    for (column, heading) in headings.iter().enumerate() {
        let text = heading.name.replace(|c: char| c.is_ascii_digit(), " one ");
        let is_number = |word: &&str| ["one", "two", "three"].contains(word);
        let (numbers, words): (Vec<_>, Vec<_>) = text.split_whitespace().partition(is_number);
        let (nouns, mut rest): (Vec<_>, Vec<_>) =
            words.into_iter().partition(|word| list(noun).has(word));
        rest.retain(|word| !list("option fillers").has(word));
        match rest.as_slice() {
            _ if numbers.is_empty() || nouns.is_empty() => {}
            [word] if list("option name").has(word) => {
                found.question = found.question.or(Some(column))
            }
            [word] if list("option value").has(word) => found.values.push(column),
            [] if found.question.is_some() => found.values.push(column),
            _ => {}
        }
    }
    found
}

/// Finds Loyverse's three pairs of name and value by their numbers, which works in any language.
pub(super) fn by_numbers(headings: &[Heading]) -> Option<OptionColumns> {
    let first = headings.windows(6).position(|six| {
        six.iter().zip("112233".chars()).all(|(heading, number)| heading.name.contains(number))
    })?;
    Some(OptionColumns { question: Some(first), values: vec![first + 1, first + 3, first + 5] })
}
