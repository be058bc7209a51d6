//! Bank details as people type them, checked and normalised.

use crate::bank_text::{self, NAME_LETTERS};
use crate::iban;
use domain::country::Country;
use serde::{Deserialize, Serialize};
use std::fmt;

/// Number of characters that a masked IBAN shows at its end.
const SHOWN_LETTERS: usize = 4;

/// A bank account. `Debug` masks the IBAN.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BankDetails {
    /// Name under which the bank keeps the account.
    pub holder: String,
    /// IBAN in capitals, without spaces.
    pub iban: String,
    /// BIC in capitals. `None` if none was given: SEPA does not need it.
    pub bic: Option<String>,
    /// Id by which the bank knows the sender of SEPA files.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub initiator_id: Option<String>,
}

/// A mistake in bank details. It never contains the IBAN.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BankProblem {
    /// `holder`, `iban`, `bic` or `initiator_id`.
    pub field: &'static str,
    /// The mistake and the way to correct it, in lower case and without a full stop.
    pub cause: String,
}

impl BankDetails {
    /// Checks and normalises typed details. IBAN and BIC may have spaces, dashes and small letters,
    /// and the IBAN may begin with "IBAN". An empty BIC counts as none.
    ///
    /// # Errors
    /// The first mistake, in the order of the arguments.
    pub fn parse(holder: &str, iban: &str, bic: Option<&str>) -> Result<Self, BankProblem> {
        let problem = |field| move |cause| BankProblem { field, cause };
        Ok(Self {
            holder: parse_holder(holder).map_err(problem("holder"))?,
            iban: iban::parse(&compact(iban)).map_err(problem("iban"))?,
            bic: parse_bic(bic.unwrap_or_default()).map_err(problem("bic"))?,
            initiator_id: None,
        })
    }

    /// Adds the sender's id. A Spanish tax number gets the usual suffix `000` if it has none.
    ///
    /// # Errors
    /// If the id has another form than banks take.
    pub fn sent_by(self, typed: &str) -> Result<Self, BankProblem> {
        let (mut id, is_spanish) = (compact(typed), self.iban.starts_with("ES"));
        if is_spanish {
            id = id.trim_start_matches("ES").to_owned();
            id += if id.len() == 9 { "000" } else { "" };
        }
        let cause = if is_spanish && ![0, 12].contains(&id.len()) {
            "enter the NIF of 9 characters, and the 3 digits after it if the bank has given some"
        } else if id.len() > 35 || !id.bytes().all(|it| it.is_ascii_alphanumeric()) {
            "enter up to 35 letters and digits, as the bank has given them"
        } else {
            return Ok(Self { initiator_id: Some(id).filter(|it| !it.is_empty()), ..self });
        };
        Err(BankProblem { field: "initiator_id", cause: cause.to_owned() })
    }

    /// Returns the country and the last four characters of the IBAN, such as `ES…1332`.
    pub fn masked_iban(&self) -> String {
        let letters: Vec<char> = self.iban.chars().collect();
        if letters.len() <= 2 * SHOWN_LETTERS {
            return "…".to_owned();
        }
        letters[..2].iter().chain(&['…']).chain(&letters[letters.len() - SHOWN_LETTERS..]).collect()
    }

    /// Returns whether the BIC is missing for a SEPA country outside the European Economic Area.
    pub fn lacks_bic(&self) -> bool {
        self.bic.is_none() && self.country().is_some_and(|it| it.is_sepa && !it.is_eea)
    }

    /// Returns whether the IBAN's country takes part in SEPA.
    pub fn is_sepa(&self) -> bool {
        self.country().is_some_and(|it| it.is_sepa)
    }

    fn country(&self) -> Option<&'static Country> {
        Country::of(self.iban.get(..2)?)
    }
}

impl fmt::Debug for BankDetails {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("BankDetails")
            .field("holder", &self.holder)
            .field("iban", &self.masked_iban())
            .field("bic", &self.bic)
            .finish()
    }
}

/// Removes spaces, dashes, and the invisible characters that come along with copied text, and
/// writes the rest in capitals.
fn compact(typed: &str) -> String {
    let is_filler = |letter: char| {
        letter.is_whitespace()
            || matches!(letter, '-' | '\u{AD}' | '\u{2212}' | '\u{FEFF}')
            || matches!(letter, '\u{200B}'..='\u{2015}' | '\u{202A}'..='\u{202E}')
            || matches!(letter, '\u{2060}'..='\u{2069}')
    };
    typed.chars().filter(|it| !is_filler(*it)).map(|it| it.to_ascii_uppercase()).collect()
}

fn parse_holder(typed: &str) -> Result<String, String> {
    let holder = typed.split_whitespace().collect::<Vec<_>>().join(" ");
    let length = holder.chars().count();
    if length == 0 {
        Err("the holder is missing: enter the name under which the bank keeps the account".into())
    } else if length > NAME_LETTERS {
        Err(format!("the name has {length} characters, and banks take {NAME_LETTERS}: shorten it"))
    } else if holder.contains(char::is_control) {
        Err("the name contains a control character: type it instead of pasting it".into())
    } else if !bank_text::text(&holder, NAME_LETTERS).contains(char::is_alphanumeric) {
        Err("the name has no letter that banks accept: write it in Latin letters".into())
    } else {
        Ok(holder)
    }
}

fn parse_bic(typed: &str) -> Result<Option<String>, String> {
    let bic = compact(typed);
    let cause = match bic.chars().count() {
        0 => return Ok(None),
        8 | 11 if !bic.chars().all(|it| it.is_ascii_alphanumeric()) => {
            "a BIC has only the letters A to Z and digits".to_owned()
        }
        8 | 11 if !bic[4..6].chars().all(|it| it.is_ascii_alphabetic()) => {
            "characters 5 and 6 of a BIC are the letters of its country".to_owned()
        }
        8 | 11 => return Ok(Some(bic)),
        length => format!("a BIC has 8 or 11 characters, and this one has {length}"),
    };
    Err(format!("{cause}: correct it, or leave it empty"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;
    use proptest::prelude::*;

    const IBAN: &str = "ES9121000418450200051332";

    #[test]
    fn typed_and_pasted_forms_of_an_iban_are_normalised() {
        for typed in [
            "es91 2100 0418 4502 0005 1332",
            "IBAN ES91-2100-0418-4502-0005-1332",
            " iban: ES91\u{A0}2100\u{202F}0418\u{2009}4502\t0005–1332\r\n",
            "IBAN : \u{202A}ES9121000418450200051332\u{202C}\u{200B}",
        ] {
            let details = BankDetails::parse(" Ana \n Núñez ", typed, Some("caix es bb")).unwrap();
            assert_eq!(details.iban, IBAN);
            assert_eq!((&*details.holder, details.bic.as_deref()), ("Ana Núñez", Some("CAIXESBB")));
        }
    }

    #[test]
    fn empty_bic_counts_as_none() {
        assert_eq!(BankDetails::parse("Ana", IBAN, Some(" ")).unwrap().bic, None);
    }

    #[test]
    fn mistakes_in_holder_and_bic_are_named() {
        let long = "ł".repeat(71);
        let holders = [" ", &long, "A\0B", "🍕 ***"].map(|holder| (holder, ""));
        let bics = ["CAIXESB", "CAIX3SBB", "CAIÑESBB"].map(|bic| (&long[2..], bic));
        let mut all = String::new();
        for (holder, bic) in holders.into_iter().chain(bics) {
            let problem = BankDetails::parse(holder, IBAN, Some(bic)).unwrap_err();
            all += &format!("{}: {}\n", problem.field, problem.cause);
        }
        expect![[r#"
            holder: the holder is missing: enter the name under which the bank keeps the account
            holder: the name has 71 characters, and banks take 70: shorten it
            holder: the name contains a control character: type it instead of pasting it
            holder: the name has no letter that banks accept: write it in Latin letters
            bic: a BIC has 8 or 11 characters, and this one has 7: correct it, or leave it empty
            bic: characters 5 and 6 of a BIC are the letters of its country: correct it, or leave it empty
            bic: a BIC has only the letters A to Z and digits: correct it, or leave it empty
        "#]].assert_eq(&all);
    }

    #[test]
    fn debug_shows_only_the_masked_iban() {
        let shown = format!("{:?}", BankDetails::parse("Ana", IBAN, None).unwrap());
        assert_eq!(shown, r#"BankDetails { holder: "Ana", iban: "ES…1332", bic: None }"#);
    }

    #[test]
    fn sepa_includes_switzerland_but_not_turkey_or_the_faroes() {
        let is_sepa = |iban| BankDetails::parse("Ana", iban, None).unwrap().is_sepa();
        assert!(is_sepa(IBAN) && is_sepa("CH9300762011623852957"));
        assert!(!is_sepa("TR330006100519786457841326") && !is_sepa("FO6264600001631634"));
    }

    proptest! {
        #[test]
        fn any_text_is_refused_or_gives_details_that_parse_again(
            holder in ".{0,80}",
            iban in prop_oneof![Just(IBAN.to_owned()), ".{0,40}", "ES.{22}"],
            bic in prop_oneof!["", ".{8}", "[a-z]{8}"],
        ) {
            if let Ok(it) = BankDetails::parse(&holder, &iban, Some(&bic)) {
                let again = BankDetails::parse(&it.holder, &it.iban, it.bic.as_deref());
                prop_assert_eq!(again, Ok(it));
            }
        }
    }
}
