//! Writes the yearly report on sellers (DAC7) by the OECD's DPI XML schema, version 1.

use crate::party::{Address, vat_id};
use crate::xml::Xml;
use domain::calendar::LocalDate;
use domain::money::decimals;
use domain::time::Timestamp;

/// Longest name or part of an address.
const LETTERS: usize = 200;
/// Elements of a seller's figures, in the order of the schema.
const FIGURES: [(&str, [&str; 4]); 4] = [
    ("Consideration", ["ConsQ1", "ConsQ2", "ConsQ3", "ConsQ4"]),
    ("NumberOfActivities", ["NumbQ1", "NumbQ2", "NumbQ3", "NumbQ4"]),
    ("Fees", ["FeesQ1", "FeesQ2", "FeesQ3", "FeesQ4"]),
    ("Taxes", ["TaxesQ1", "TaxesQ2", "TaxesQ3", "TaxesQ4"]),
];

/// The company, or a seller, as the tax office knows them.
#[derive(Clone, Debug)]
pub struct Taxpayer {
    pub name: TaxpayerName,
    pub address: String,
    /// ISO 3166 code of the address.
    pub residence: String,
    pub tax_number: String,
    /// ISO 3166 code of the country that has issued the tax number.
    pub issued_by: String,
    /// Number that was entered as the VAT id. It is left out if it is none.
    pub vat_id: String,
}

/// Name of a taxpayer, with what else identifies them.
#[derive(Clone, Debug)]
pub enum TaxpayerName {
    Person { first: String, last: String, born: LocalDate },
    Company { name: String, register_number: Option<String> },
}

/// A seller with the figures of a year.
#[derive(Clone, Debug)]
pub struct ReportedSeller {
    /// Id that is unique in the report, in letters, digits and underscores.
    pub id: String,
    pub taxpayer: Taxpayer,
    /// IBAN and its holder, or the id of an account at the payment provider without a holder.
    pub account: Option<(String, Option<String>)>,
    /// False for personal services.
    pub sells_goods: bool,
    /// Result of [`whole_figures`].
    pub figures: [[i64; 4]; 4],
}

/// Converts amount, count, fees and taxes, each by quarter, to the whole and positive numbers that
/// tax offices accept. A quarter in which refunds exceed the sales lowers the one before it.
pub fn whole_figures(mut figures: [[i64; 4]; 4], currency: &str) -> [[i64; 4]; 4] {
    let unit: i64 = std::iter::repeat_n(10, decimals(currency)).product();
    for (quarters, unit) in figures.iter_mut().zip([unit, 1, unit, unit]) {
        let mut carried = 0;
        for figure in quarters.iter_mut().rev() {
            let sum = *figure + carried;
            (*figure, carried) = ((sum.max(0) + unit / 2) / unit, sum.min(0));
        }
    }
    figures
}

/// The head of a report.
#[derive(Clone, Debug)]
pub struct SellerReport {
    pub year: i16,
    /// Number of the city. With the time, it makes the ids of a report unique.
    pub city: String,
    pub created_at: Timestamp,
    pub currency: String,
    pub company: Taxpayer,
    pub brand: String,
}

impl SellerReport {
    /// Returns the beginning of the file, which is the same whatever the sellers are.
    pub fn beginning(&self) -> String {
        let mut text = self.xml(&[]);
        text.truncate(text.find("<MessageTypeIndic>").unwrap_or(0));
        text
    }

    /// Writes the file. Without sellers it says that there is nothing to report.
    pub fn xml(&self, sellers: &[ReportedSeller]) -> String {
        let (country, year) = (&self.company.residence, self.year);
        let unique = format!("{}-{}", self.city, self.created_at.0);
        let spaces = [("xmlns", "urn:oecd:ties:dpi:v1"), ("xmlns:stf", "urn:oecd:ties:dpistf:v1")];
        let mut xml = Xml::new("DPI_OECD", &[spaces[0], spaces[1], ("version", "1.0")]);
        xml.open("MessageSpec").text("TransmittingCountry", country);
        xml.text("ReceivingCountry", country).text("MessageType", "DPI");
        xml.text("MessageRefId", &format!("{country}{year}{country}{unique}"));
        xml.text("MessageTypeIndic", if sellers.is_empty() { "DPI403" } else { "DPI401" });
        xml.text("ReportingPeriod", &format!("{year}-12-31"));
        xml.text("Timestamp", self.created_at.to_string().trim_end_matches('Z')).close();
        let end_record = |xml: &mut Xml, id: &str| {
            xml.open("DocSpec").text("stf:DocTypeIndic", "OECD1");
            xml.text("stf:DocRefId", &format!("{country}{year}{unique}-{id}")).close().close();
        };
        xml.open("DPIBody").open("PlatformOperator");
        self.company.write(&mut xml, Some(&self.brand));
        // The company is resident for tax purposes, and reports for itself.
        xml.text("Nexus", "RPONEX1").text("AssumedReporting", "false");
        end_record(&mut xml, "operator");
        for seller in sellers {
            seller.write(xml.open("ReportableSeller"), &self.currency);
            end_record(&mut xml, &seller.id);
        }
        String::from_utf8_lossy(&xml.finish()).into_owned()
    }
}

fn short(text: &str) -> String {
    text.chars().take(LETTERS).collect()
}

impl Taxpayer {
    /// Writes the details. Only the company has a brand.
    fn write(&self, xml: &mut Xml, brand: Option<&str>) {
        let issued_by = ("issuedBy", self.issued_by.as_str());
        xml.text("ResCountryCode", &self.residence);
        xml.text_with("TIN", &[issued_by], &self.tax_number);
        if let TaxpayerName::Company { register_number: Some(number), .. } = &self.name {
            xml.text_with("IN", &[("issuedBy", &self.residence), ("INType", "BRN")], number);
        }
        xml.optional("VAT", &vat_id(&self.vat_id, &self.residence).unwrap_or_default());
        let kind_of_address = match &self.name {
            TaxpayerName::Person { first, last, .. } => {
                xml.open("Name").text("FirstName", first).text("LastName", last).close();
                "OECD301"
            }
            TaxpayerName::Company { name, .. } => {
                xml.text("Name", &short(name));
                "OECD304"
            }
        };
        xml.optional("PlatformBusinessName", brand.unwrap_or_default());
        xml.open_with("Address", &[("legalAddressType", kind_of_address)]);
        xml.text("CountryCode", &self.residence);
        let Address { street, postcode, town, rest } = Address::of(&self.address);
        if postcode.is_empty() {
            xml.text("AddressFree", &short(&street));
        } else {
            xml.open("AddressFix").text("Street", &short(&street));
            xml.text("PostCode", &short(&postcode)).text("City", &short(&town));
            xml.optional("CountrySubentity", &short(&rest)).close();
        }
        xml.close();
        if let TaxpayerName::Person { born, .. } = &self.name {
            xml.text("BirthInfo/BirthDate", &born.to_string());
        }
    }
}

impl ReportedSeller {
    fn write(&self, xml: &mut Xml, currency: &str) {
        let (kind, identity) = match self.taxpayer.name {
            TaxpayerName::Person { .. } => ("IndividualSeller", "IndSellerID"),
            TaxpayerName::Company { .. } => ("EntitySeller", "EntSellerID"),
        };
        self.taxpayer.write(xml.open("Identity").open(kind).open("Standard").open(identity), None);
        xml.close();
        if let Some((account, holder)) = &self.account {
            let kind = if holder.is_some() { "IBAN" } else { "Other" };
            xml.open("FinancialIdentifier");
            xml.text_with("Identifier", &[("AccountNumberType", kind)], account);
            xml.optional("AccountHolderName", holder.as_deref().unwrap_or_default()).close();
        }
        xml.close().close().close().open("RelevantActivities");
        xml.open(if self.sells_goods { "SaleOfGoods" } else { "PersonalServices" });
        for ((group, names), quarters) in FIGURES.into_iter().zip(self.figures) {
            let unit = (group != "NumberOfActivities").then_some(("currCode", currency));
            xml.open(group);
            for (name, figure) in names.into_iter().zip(quarters) {
                xml.text_with(name, unit.as_slice(), &figure.to_string());
            }
            xml.close();
        }
        xml.close().close();
    }
}
