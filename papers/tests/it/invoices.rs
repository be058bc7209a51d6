//! Tests what structured invoices make of typed details, and what they ask for.

use crate::samples::{kinds, party, receipt};
use domain::paper::{Paper, PaperParty, Recipient};
use papers::{BankDetails, BusinessDetails, InvoiceDetails, Sheet};

/// Moves a paper to a city of this country.
pub(crate) fn in_country(mut paper: Paper, country: &str) -> Paper {
    paper.issuer = match country {
        "DE" => party("Rad GmbH", "Ring 2\n04109 Leipzig", "DE 136 695 976"),
        "FR" => party("Vélo SAS", "2 quai Est\n69002 Lyon", "FR40303265045"),
        _ => party("Fiets BV", "Kaai 2\n9000 Gent", "BE 0403.019.261"),
    };
    for line in paper.lines.iter_mut().filter(|it| it.millionths == Some(210_000)) {
        (line.millionths, line.tax) = (Some(200_000), line.net.part(200_000).unwrap());
    }
    let recipient = Some(Recipient::Business(PaperParty::default()));
    Paper { country: Some(country.to_owned()), recipient, ..paper }
}

pub(crate) fn details() -> InvoiceDetails {
    let (phone, email) = ("+49341000000".to_owned(), "help@rad.example".to_owned());
    InvoiceDetails {
        company: BusinessDetails { phone, email, ..Default::default() },
        ..Default::default()
    }
}

/// Writes a paper. The error is the name of the missing detail.
pub(crate) fn xml(
    paper: &Paper,
    buyer: &PaperParty,
    details: &InvoiceDetails,
) -> Result<String, &'static str> {
    let bank = BankDetails::parse("Rad", "DE89370400440532013000", None).ok();
    let (bank, recipient) = (bank.filter(|_| paper.payable.is_some()), Some(buyer.clone()));
    let sheet = Sheet { paper, recipient, orders: Vec::new(), bank, wording: None };
    let bytes = papers::ubl(&sheet, Some("DE"), details).map_err(|it| it.why.unwrap())?;
    Ok(String::from_utf8(bytes).unwrap())
}

#[test]
fn vat_ids_get_their_official_form_and_other_numbers_are_none() {
    for (typed, country, expected) in [
        ("gr 094259216", "DE", Some("EL094259216")),
        ("094259216", "GR", Some("EL094259216")),
        ("123 456 788", "DE", Some("DE123456788")),
        ("B-12345674", "ES", Some("ESB12345674")),
        ("417.497.106", "BE", Some("BE0417497106")),
        ("CHE-116.281.710 MWST", "DE", Some("CHE116281710MWST")),
        ("RS 100003574", "DE", Some("RS100003574")),
        ("BE0417497107", "BE", None),
        ("30/123/45678", "DE", None),
        ("DE12345678", "DE", None),
        ("12-345/6789", "AT", None),
        ("FRRMRA80A01H501U", "IT", None),
        ("SC123456", "GB", None),
        ("12-3456789", "US", None),
        ("ß", "DE", None),
    ] {
        assert_eq!(papers::vat_id(typed, country).as_deref(), expected, "{typed}");
    }
}

#[test]
fn buyer_has_the_entered_country_or_that_of_the_vat_id() {
    let paper = in_country(receipt(), "DE");
    let greek = party("Elia", "Ermou 1, 10563 Athina", "GR094259216");
    let written = xml(&paper, &greek, &details()).unwrap();
    assert!(written.contains("ID>EL094259216<") && written.contains("Code>GR<"), "{written}");
    let american = PaperParty { country: Some("US".into()), ..party("Acme", "", "12-3456789") };
    let written = xml(&paper, &american, &details()).unwrap();
    assert!(written.contains("ID>12-3456789<") && written.contains("Code>US<"), "{written}");
    assert!(!written.contains("xrechnung"), "{written}");
}

#[test]
fn missing_detail_is_named_and_completes_the_paper_once_it_is_entered() {
    let (paper, mut known) = (in_country(kinds("de")[4].1.clone(), "DE"), details());
    let small = party("Imbiss", "Ring 9\nLeipzig", "231/123/45678");
    assert_eq!(xml(&paper, &small, &known), Err("restaurant_number"));
    known.restaurant.email = "post@imbiss.example".to_owned();
    assert_eq!(xml(&paper, &small, &known), Err("restaurant_postcode"));
    known.restaurant.address = "Imbiss\n04109 Leipzig".to_owned();
    let written = xml(&paper, &small, &known).unwrap();
    assert!(written.contains(">Ring 9<") && written.contains("\"EM\">post@"), "{written}");
    known.company.phone.clear();
    assert_eq!(xml(&paper, &small, &known), Err("support"));
    let lack = |paper: &Paper, number| xml(paper, &party("A", "Weg 1", number), &details()).err();
    let [german, french, belgian] = ["DE", "FR", "BE"].map(|it| in_country(receipt(), it));
    assert_eq!(lack(&german, "DE123456788"), Some("buyer_address"));
    assert_eq!(lack(&german, ""), None);
    assert_eq!(lack(&belgian, "BE0417497107"), Some("buyer_number"));
    assert_eq!(
        lack(&Paper { lines: receipt().lines, ..french.clone() }, "732829320"),
        Some("rate")
    );
    assert_eq!(
        lack(&Paper { issuer: party("V", "Lyon", "12"), ..french }, "732829320"),
        Some("company_number")
    );
}

#[test]
fn sellers_own_number_is_blamed_only_if_it_is_wrong_and_gives_way_to_its_correction() {
    let issued_by = |country, number| Paper {
        issuer: party("Rad", "Ring 1, 10119 Ort", number),
        seller: domain::city::Seller::Platform,
        ..in_country(receipt(), country)
    };
    let (buyer, mut known) = (party("A", "Weg 1, 10115 Ort", "DE123456788"), details());
    known.company.email.clear();
    assert_eq!(xml(&issued_by("DE", "12/345/67890"), &buyer, &known), Err("support"));
    known.company.numbers = vec!["BE0417497106".to_owned()];
    let buyer = party("A", "Weg 1, 9000 Gent", "BE0403170701");
    let written = xml(&issued_by("BE", "BE 0417.497.107"), &buyer, &known).unwrap();
    assert!(written.contains(">BE0417497106<") && !written.contains("107<"), "{written}");
}

#[test]
fn paper_that_follows_no_country_keeps_its_bytes() {
    use sha2::Digest;
    let (buyer, mut hash) =
        (party("Elia", "Ermou 1 10563 Athina", "GR094259216"), sha2::Sha256::new());
    for (_, paper) in crate::counterparts::invoices() {
        let paper = Paper { recipient: Some(Recipient::Business(buyer.clone())), ..paper };
        if papers::lack_of_ubl(&paper).is_none() {
            hash.update(xml(&paper, &buyer, &details()).unwrap());
        }
    }
    let start = hash.finalize()[..8].iter().fold(0, |all, byte| all << 8 | u64::from(*byte));
    assert_eq!(start, 14_675_468_341_154_800_676, "the files of the writer before these rules");
}

#[test]
fn reported_figures_are_whole_and_never_negative() {
    let figures = [[1_049, 1_050, 900, -1_000], [1, 2, 0, -1], [-300, 0, 0, 49], [0; 4]];
    let expected = [[10, 10, 0, 0], [1, 1, 0, 0], [0; 4], [0; 4]];
    assert_eq!(papers::dpi::whole_figures(figures, "EUR"), expected);
    assert_eq!(papers::dpi::whole_figures(figures, "JPY")[0], [1_049, 950, 0, 0]);
}
