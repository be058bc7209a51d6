//! Dishes from a list, whose vocabulary is larger than that of the made-up menus.
//!
//! `dishes.tsv.gz` has the 8,789 food names of the USDA National Nutrient Database for Standard
//! Reference, Release 28 (US Department of Agriculture, 2015), which are in the public domain. A
//! name's first two parts are the title, and the others the description.

use std::io::Read;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use domain::limits::NAME_LETTERS;
use flate2::read::GzDecoder;

use crate::bench::town::{SampleRestaurant, Search, typo};
use crate::random::Random;

/// Fewest letters of a word that somebody searches for.
const SHORTEST_WORD: usize = 4;

/// Titles and descriptions, in lower case and without punctuation. Each dish has a word to search.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct DishList(Vec<[String; 2]>);

impl DishList {
    pub(super) fn built_in() -> Result<Self> {
        let mut text = Vec::new();
        GzDecoder::new(&include_bytes!("dishes.tsv.gz")[..]).read_to_end(&mut text)?;
        Self::parse(&text)
    }

    pub(super) fn read(file: &Path) -> Result<Self> {
        let list = || Self::parse(&std::fs::read(file)?);
        let list = list().with_context(|| format!("--dishes {}", file.display()))?;
        eprintln!("{} dishes of {} have a word to search for", list.0.len(), file.display());
        Ok(list)
    }

    fn parse(bytes: &[u8]) -> Result<Self> {
        let text = str::from_utf8(bytes).ok().filter(|text| !text.contains('\0'));
        let text = text.context("the file has another encoding: save it as UTF-8")?;
        let lines = text.split(['\r', '\n']).map(|it| it.split_once('\t').unwrap_or((it, "")));
        let dishes = lines.map(|(title, description)| [title, description].map(only_words));
        let dishes = Vec::from_iter(dishes.filter(|it| !it[0].is_empty() && !words(it).is_empty()));
        ensure!(
            !dishes.is_empty(),
            "no dish found: give each line a title, and a word of at least {SHORTEST_WORD} \
             letters from a to z"
        );
        Ok(Self(dishes))
    }

    /// Replaces the texts of all menus with random dishes.
    pub(super) fn fill(&self, houses: &mut [SampleRestaurant]) {
        let mut random = Random::new(14);
        for dish in houses.iter_mut().flat_map(|house| &mut house.dishes) {
            [dish.title, dish.description] = self.0[random.below(self.0.len())].clone();
        }
    }

    /// Replaces the text of each search with two words: of one dish, or of two if `is_odd`. Each
    /// word is mistyped with this chance.
    pub(super) fn reword(&self, searches: &mut [Search], is_odd: bool, typo_percent: u32) {
        let (all, mut random) = (Vec::from_iter(self.0.iter().map(words)), Random::new(15));
        for search in searches {
            let one = &all[random.below(all.len())];
            let other = if is_odd { &all[random.below(all.len())] } else { one };
            let mut meant = vec![one[random.below(one.len())]];
            let rest = Vec::from_iter(other.iter().copied().filter(|word| *word != meant[0]));
            meant.extend(random.pick(&rest));
            let typed = meant.iter().map(|&word| match random.chance(typo_percent) {
                true => typo(word.to_owned(), &mut random),
                false => word.to_owned(),
            });
            (search.typed, search.meant) = (Vec::from_iter(typed).join(" "), meant.join(" "));
        }
    }
}

/// Removes what the engines would divide into words in different ways, and cuts a long text.
fn only_words(text: &str) -> String {
    let text: String = text.to_lowercase().chars().take(NAME_LETTERS).collect();
    let words = text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
    Vec::from_iter(words).join(" ")
}

fn words(dish: &[String; 2]) -> Vec<&str> {
    let all = dish.iter().flat_map(|text| text.split(' '));
    all.filter(|it| it.len() >= SHORTEST_WORD && it.bytes().all(|b| b.is_ascii_lowercase()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bench::town;
    use api::wire::Point;

    const DISHES: &[u8] = b"lamb stew\twith barley\napple crumble";

    #[test]
    fn file_from_a_spreadsheet_has_the_same_dishes_and_an_unusable_one_is_rejected() {
        let saved = "\u{feff}Lamb stew\t\"with: barley\"\r\n\t\r\nApple-crumble\t\r\n7 up\r\n";
        assert_eq!(DishList::parse(saved.as_bytes()).unwrap(), DishList::parse(DISHES).unwrap());
        for (bytes, why) in [(&b"\n"[..], "no dish"), (b"caf\xe9", "UTF-8"), (b"a\0b\0", "UTF-8")] {
            assert!(DishList::parse(bytes).unwrap_err().to_string().contains(why), "{bytes:?}");
        }
    }

    #[test]
    fn only_odd_searches_combine_the_words_of_two_dishes() {
        for is_odd in [false, true] {
            let mut searches = town::searches(Point { lat: 43.55, lng: -5.92 }, 200);
            DishList::parse(DISHES).unwrap().reword(&mut searches, is_odd, 50);
            assert_eq!(searches.iter().any(|it| it.meant == "lamb crumble"), is_odd);
            assert!(searches.iter().any(|it| it.typed != it.meant));
            assert!(searches.iter().all(|it| it.meant.contains(' ')));
        }
    }
}
