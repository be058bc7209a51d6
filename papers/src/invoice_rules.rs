//! Adds what a country's rules demand of an invoice between businesses, or says what is missing.

use crate::party::{Address, InvoiceParty, address_scheme, is_digits, is_email, plain, vat_id};
use domain::city::Seller;
use domain::country::InvoiceRules;
use domain::paper::{Paper, PaperSubject};

/// Rates in millionths that French platforms accept (BR-FR-16).
const FRENCH_RATES: [i64; 15] = [
    0, 9_000, 10_500, 17_500, 21_000, 55_000, 70_000, 85_000, 92_000, 96_000, 100_000, 130_000,
    196_000, 200_000, 206_000,
];

/// Notes that French law demands, each with the code of its subject. They state the terms that hold
/// where the parties have agreed on none (Code de commerce, L441-10 and D441-5).
const FRENCH_NOTES: [(&str, &str); 3] = [
    ("PMD", "Pénalités de retard : taux de refinancement de la BCE majoré de 10 points."),
    ("PMT", "Indemnité forfaitaire pour frais de recouvrement en cas de retard : 40 €."),
    ("AAB", "Pas d’escompte pour paiement anticipé."),
];

/// Present details of a business. They complete a paper, which never changes.
#[derive(Clone, Debug, Default)]
pub struct BusinessDetails {
    /// Postal address, of which only the postcode and the town are used.
    pub address: String,
    /// VAT id, and other numbers from which an electronic address may follow.
    pub numbers: Vec<String>,
    pub email: String,
    pub phone: String,
}

/// Present details of the company, and of the restaurant that a paper names.
#[derive(Clone, Debug, Default)]
pub struct InvoiceDetails {
    pub company: BusinessDetails,
    pub restaurant: BusinessDetails,
}

/// Reason why there is no XML file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct XmlLack {
    /// Name of the missing detail. `None` if the paper has no structured form at all.
    pub why: Option<&'static str>,
    /// Explanation with the remedy.
    pub advice: &'static str,
}

impl From<&'static str> for XmlLack {
    fn from(advice: &'static str) -> Self {
        Self { why: None, advice }
    }
}

const fn lack(why: &'static str, advice: &'static str) -> XmlLack {
    XmlLack { why: Some(why), advice }
}

/// Errors for a missing postcode, and for a missing electronic address.
type Lacks = [XmlLack; 2];

const OF_COMPANY: Lacks = [
    lack("company_address", "an operator must add postcode and town to the company's address"),
    lack("company_number", "an operator must correct the company's VAT ID"),
];
const OF_RESTAURANT: Lacks = [
    lack("restaurant_postcode", "the restaurant must enter its postcode in its tax details"),
    lack(
        "restaurant_number",
        "the restaurant must correct the VAT ID in its profile; without one, its tax details need \
         an e-mail address in Germany, and the SIREN as register number in France",
    ),
];
const OF_CUSTOMER: Lacks = [
    lack("buyer_address", "change the name on the receipt, and give street, postcode and town"),
    lack("buyer_number", "change the name on the receipt, and give a valid VAT ID or none"),
];
const SUPPORT: XmlLack =
    lack("support", "an operator must enter both the phone number and the e-mail of support");
const RATE: XmlLack = lack(
    "rate",
    "France accepts only euros and its own tax rates: get the PDF, and have an operator correct \
     the rates for later papers",
);

/// Returns the notes that the law wants on a paper, each with the code of its subject.
pub(crate) fn legal_notes(paper: &Paper) -> &'static [(&'static str, &'static str)] {
    let is_french = paper.customs().and_then(|it| it.invoice_rules) == Some(InvoiceRules::French);
    if is_french && crate::lack_of_ubl(paper).is_none() { &FRENCH_NOTES } else { &[] }
}

/// Completes both parties, and returns the rules that the file then follows.
///
/// The rules bind a country's own businesses. So a foreign seller, a buyer without a tax number,
/// and a foreign buyer who cannot meet them get a file by EN 16931 alone.
pub(crate) fn complete(
    paper: &Paper,
    details: &InvoiceDetails,
    seller: &mut InvoiceParty,
    buyer: &mut InvoiceParty,
) -> Result<Option<InvoiceRules>, XmlLack> {
    let country = paper.customs().filter(|it| it.code == seller.country);
    let Some(rules) = country.and_then(|it| it.invoice_rules).filter(|_| !buyer.number.is_empty())
    else {
        return Ok(None);
    };
    let (company, restaurant) =
        ((&details.company, OF_COMPANY), (&details.restaurant, OF_RESTAURANT));
    let customer = (&BusinessDetails::default(), OF_CUSTOMER);
    let of_buyer = if let PaperSubject::Month(_) = paper.subject { restaurant } else { customer };
    match buyer.complete(rules, &seller.country, of_buyer) {
        Err(_) if buyer.country != seller.country => return Ok(None),
        done => done?,
    }
    let of_seller = if paper.seller == Seller::Platform { company } else { restaurant };
    match rules {
        // The company issues the restaurants' papers too, and answers questions about them.
        InvoiceRules::XRechnung => {
            let BusinessDetails { phone, email, .. } = details.company.clone();
            if phone.is_empty() || !is_email(&email) {
                return Err(SUPPORT);
            }
            let name = if paper.seller == Seller::Platform { &seller.name } else { &paper.partner };
            seller.contact = Some([name.clone(), phone, email]);
        }
        InvoiceRules::French => {
            let is_known = |rate: Option<i64>| FRENCH_RATES.contains(&rate.unwrap_or(0));
            if paper.currency.as_str() != "EUR" || !paper.taxes().into_keys().all(is_known) {
                return Err(RATE);
            }
        }
        InvoiceRules::Peppol => {}
    }
    // The address of support may be the company's electronic address, so it is asked for first.
    seller.complete(rules, &seller.country.clone(), of_seller)?;
    Ok(Some(rules))
}

impl InvoiceParty {
    fn complete(
        &mut self,
        rules: InvoiceRules,
        home: &str,
        (present, [no_postcode, no_endpoint]): (&BusinessDetails, Lacks),
    ) -> Result<(), XmlLack> {
        let is_at_home = self.country == home;
        let find = |typed: &String| {
            let (id, digits) = (vat_id(typed, &self.country), plain(typed));
            match (self.country.as_str(), id) {
                ("FR", Some(id)) if id.starts_with("FR") && is_digits(&id[4..]) => {
                    Some(("0225", id[4..].to_owned()))
                }
                // A SIRET begins with the SIREN.
                ("FR", _) if matches!(digits.len(), 9 | 14) && is_digits(&digits) => {
                    Some(("0225", digits[..9].to_owned()))
                }
                ("FR", _) => None,
                ("BE", Some(id)) if id.starts_with("BE") => Some(("0208", id[2..].to_owned())),
                (_, id) => id.and_then(|id| Some((address_scheme(&id)?, id))),
            }
        };
        // A VAT id with a typing error gives way to its correction.
        if self.vat_id.is_none() && plain(&self.number).starts_with(&self.country) {
            self.vat_id = present.numbers.iter().find_map(|typed| vat_id(typed, &self.country));
        }
        let by_mail = rules == InvoiceRules::XRechnung && is_email(&present.email);
        let found = std::iter::once(&self.number).chain(&present.numbers).find_map(find);
        let (scheme, value) =
            found.or_else(|| by_mail.then(|| ("EM", present.email.clone()))).ok_or(no_endpoint)?;
        if self.address.postcode.is_empty() {
            let Address { postcode, town, .. } = Address::of(&present.address);
            let street = self.address.street.trim_end_matches(&format!(", {town}")).to_owned();
            self.address = Address { street, postcode, town, rest: String::new() };
        }
        let needs_postcode = rules == InvoiceRules::XRechnung || (is_at_home && home == "NL");
        if needs_postcode && self.address.postcode.is_empty() {
            return Err(no_postcode);
        }
        self.registration = match scheme {
            "0225" => Some(("0002", value.clone())),
            "0208" => Some(("0208", value.clone())),
            _ => None,
        };
        self.endpoint = Some((scheme, value));
        Ok(())
    }
}
