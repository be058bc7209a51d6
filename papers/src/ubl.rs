//! Writes invoices and credit notes by EN 16931, in the syntax UBL 2.1.

use crate::Sheet;
use crate::pdf::locale::Locale;
use crate::pdf::{heading, tables, words};
use crate::xml::Xml;
use domain::city::Seller;
use domain::money::Money;
use domain::paper::{Paper, PaperKind, PaperLine, PaperParty, PaperSubject};

const SCHEMA: &str = "urn:oasis:names:specification:ubl:schema:xsd";
/// First letters of European VAT ids.
const VAT_PREFIXES: &str = "AT BE BG CH CY CZ DE DK EE EL ES FI FR GB HR HU IE IS IT LI LT LU LV \
    MT NL NO PL PT RO SE SI SK XI";

/// Says why a paper has no structured form. `None` if it has one.
pub fn lack_of_ubl(paper: &Paper) -> Option<&'static str> {
    if paper.kind == PaperKind::Statement || paper.no_invoice.is_some() || paper.lines.is_empty() {
        Some("this paper is no tax invoice: get its PDF")
    } else if paper.recipient.is_none() {
        Some("a structured invoice names its buyer: add a name and an address to the receipt")
    } else if unit(paper) > 100 {
        Some("EN 16931 allows only two decimals, and this currency has more: get the PDF")
    } else {
        None
    }
}

/// Number of minor units in one unit of the paper's currency.
fn unit(paper: &Paper) -> i64 {
    Money(1)
        .in_units(paper.currency.as_str())
        .bytes()
        .filter(|it| *it == b'0')
        .map(|_| 10)
        .product()
}

/// Writes a paper. `country` is the city's, and holds for parties whose VAT id names none.
///
/// # Errors
/// The reason why the paper has no structured form, with the remedy.
pub fn ubl(sheet: &Sheet<'_>, country: Option<&str>) -> Result<Vec<u8>, &'static str> {
    let paper = sheet.paper;
    lack_of_ubl(paper).map_or(Ok(()), Err)?;
    let buyer = sheet.recipient.as_ref().ok_or("the buyer cannot be read")?;
    let country =
        country.or(vat_id(&paper.issuer).1).ok_or("the country is unknown: set city.country")?;
    let is_credit = paper.total() < Money::ZERO;
    let root = if is_credit { "CreditNote" } else { "Invoice" };
    let [own, cac, cbc] = [root, "CommonAggregateComponents", "CommonBasicComponents"]
        .map(|it| format!("{SCHEMA}:{it}-2"));
    let xml = Xml::new(root, &[("xmlns", &own), ("xmlns:cac", &cac), ("xmlns:cbc", &cbc)]);
    let mut invoice = Invoice { xml, paper, locale: Locale::of(paper), is_credit };
    invoice.heading();
    invoice.party("cac:AccountingSupplierParty", &paper.issuer, country, true);
    invoice.party("cac:AccountingCustomerParty", buyer, country, false);
    invoice.terms(sheet);
    invoice.totals();
    (1..).zip(&paper.lines).for_each(|(number, line)| invoice.line(number, line));
    Ok(invoice.xml.finish())
}

/// Returns a party's id without separators, and its country if it is a European VAT id.
fn vat_id(party: &PaperParty) -> (String, Option<&'static str>) {
    let id = party.vat_id.replace(|it: char| !it.is_ascii_alphanumeric(), "").to_ascii_uppercase();
    let prefix = VAT_PREFIXES
        .split(' ')
        .find(|it| id.starts_with(it) && (id.len() <= 14 || id.starts_with("CHE")));
    (
        id,
        prefix.map(|it| match it {
            "EL" => "GR",
            "XI" => "GB",
            _ => it,
        }),
    )
}

/// Divides an address into street, postcode, town and the rest. Without a postcode it stays whole.
fn address(text: &str) -> [String; 4] {
    let parts: Vec<_> =
        text.split(['\n', ',']).map(str::trim).filter(|it| !it.is_empty()).collect();
    for (place, part) in parts.iter().enumerate().skip(1).rev() {
        let Some((code, town)) = part
            .split_once(' ')
            .filter(|(code, _)| code.bytes().filter(u8::is_ascii_digit).count() >= 4)
        else {
            continue;
        };
        // Dutch postcodes end with two capitals.
        let (code, town) = match town.split_once(' ') {
            Some((end, town))
                if end.len() == 2
                    && code.len() == 4
                    && end.bytes().all(|it| it.is_ascii_uppercase()) =>
            {
                (format!("{code} {end}"), town)
            }
            Some(_) | None => (code.to_owned(), town),
        };
        return [parts[..place].join(", "), code, town.to_owned(), parts[place + 1..].join(", ")];
    }
    [parts.join(", "), String::new(), String::new(), String::new()]
}

struct Invoice<'a> {
    xml: Xml,
    paper: &'a Paper,
    locale: Locale,
    /// A credit note shows the paper's negative amounts as positive ones.
    is_credit: bool,
}

impl Invoice<'_> {
    fn signed(&self, amount: i64) -> i64 {
        if self.is_credit { -amount } else { amount }
    }

    fn amount(&mut self, name: &'static str, amount: i64) {
        let currency = self.paper.currency.as_str();
        self.xml.text_with(
            name,
            &[("currencyID", currency)],
            &Money(self.signed(amount)).in_units(currency),
        );
    }

    fn heading(&mut self) {
        let Self { xml, paper, locale, is_credit } = self;
        xml.text("cbc:CustomizationID", "urn:cen.eu:en16931:2017");
        xml.text("cbc:ID", &paper.number().unwrap_or_default())
            .text("cbc:IssueDate", &paper.date.to_string());
        if let Some(due) = &paper.payable {
            xml.text("cbc:DueDate", &due.by.to_string());
        }
        if *is_credit {
            xml.text("cbc:CreditNoteTypeCode", "381");
        } else {
            xml.text("cbc:InvoiceTypeCode", "380");
        }
        if paper.seller == Seller::Restaurant {
            // In a note, this sign encloses the code of its subject.
            xml.text(
                "cbc:Note",
                &locale.fill(words::ISSUED_BY, &[&paper.partner.replace('#', " ")]),
            );
        }
        let others = [(words::PAID_BY_PLATFORM, paper.paid_by_platform), (words::TIP, paper.tip)];
        for (label, amount) in others.into_iter().filter(|(_, amount)| !amount.is_zero()) {
            xml.text("cbc:Note", &format!("{}: {}", locale.word(label), locale.money(amount)));
        }
        xml.text("cbc:DocumentCurrencyCode", paper.currency.as_str());
        if let PaperSubject::Month(month) = paper.subject {
            xml.open("cac:InvoicePeriod").text("cbc:StartDate", &month.to_string());
            xml.text("cbc:EndDate", &month.month_end().to_string()).close();
        }
        if let PaperSubject::Order { order_id, .. } = paper.subject {
            xml.text("cac:OrderReference/cbc:ID", &order_id.to_string());
        }
        if let Some(original) = &paper.corrects {
            xml.open("cac:BillingReference").open("cac:InvoiceDocumentReference");
            xml.text("cbc:ID", &original.number).text("cbc:IssueDate", &original.date.to_string());
            xml.close().close();
        }
    }

    fn party(&mut self, role: &'static str, party: &PaperParty, country: &str, is_seller: bool) {
        let ([street, postcode, town, rest], (id, own)) = (address(&party.address), vat_id(party));
        let xml = self.xml.open(role).open("cac:Party").open("cac:PostalAddress");
        xml.optional("cbc:StreetName", &street).optional("cbc:CityName", &town);
        xml.optional("cbc:PostalZone", &postcode).optional("cbc:CountrySubentity", &rest);
        xml.text("cac:Country/cbc:IdentificationCode", own.unwrap_or(country)).close();
        // A national tax number is no VAT id, and only a seller's has a field of its own.
        let (scheme, id, national) = if own.is_some() {
            ("VAT", id.as_str(), "")
        } else {
            ("FC", party.vat_id.trim(), party.vat_id.trim())
        };
        if own.is_some() || is_seller {
            xml.open("cac:PartyTaxScheme")
                .text("cbc:CompanyID", id)
                .text("cac:TaxScheme/cbc:ID", scheme)
                .close();
        }
        xml.open("cac:PartyLegalEntity").text("cbc:RegistrationName", &party.name);
        xml.optional("cbc:CompanyID", national).close().close().close();
    }

    fn terms(&mut self, sheet: &Sheet<'_>) {
        let Self { xml, paper, locale, .. } = self;
        if let Some(bank) = &sheet.bank {
            // This code means a SEPA credit transfer.
            xml.open("cac:PaymentMeans").text("cbc:PaymentMeansCode", "58");
            xml.text("cbc:PaymentID", &paper.number().unwrap_or_default());
            xml.open("cac:PayeeFinancialAccount").text("cbc:ID", &bank.iban);
            xml.text("cbc:Name", &bank.holder).close().close();
        }
        if paper.payable.is_some() {
            xml.text(
                "cac:PaymentTerms/cbc:Note",
                &heading::payment_terms(sheet, *locale).join(" "),
            );
        } else if paper.kind == PaperKind::CommissionInvoice {
            let terms =
                if paper.may_be_owed { words::BOOKED_TO_BALANCE } else { words::ALREADY_DEDUCTED };
            xml.text("cac:PaymentTerms/cbc:Note", locale.word(terms));
        } else if let Some(day) =
            paper.supplied.or((paper.kind == PaperKind::Receipt).then_some(paper.date))
        {
            xml.text("cac:Delivery/cbc:ActualDeliveryDate", &day.to_string());
        }
    }

    fn category(&mut self, name: &'static str, rate: Option<i64>, exemption: &str) {
        let (code, rate) = rate.map_or(("E", 0), |rate| (if rate == 0 { "Z" } else { "S" }, rate));
        let xml = self
            .xml
            .open(name)
            .text("cbc:ID", code)
            .text("cbc:Percent", &crate::accountant::percent(rate));
        xml.optional("cbc:TaxExemptionReason", if code == "E" { exemption } else { "" });
        xml.text("cac:TaxScheme/cbc:ID", "VAT").close();
    }

    fn totals(&mut self) {
        // The tax is a sum of rounded amounts. The standard wants it within one unit of the tax on
        // the sum, so a larger difference becomes the invoice's rounding amount.
        let mut taxes = self.paper.taxes();
        for (rate, (net, tax)) in &mut taxes {
            let of_sum =
                Money(net.0.abs()).part(rate.unwrap_or(0)).unwrap_or_default().0 * net.0.signum();
            if (of_sum - tax.0).abs() >= unit(self.paper) {
                tax.0 = of_sum;
            }
        }
        let (net, tax) =
            taxes.values().fold((0, 0), |sum, (net, tax)| (sum.0 + net.0, sum.1 + tax.0));
        self.xml.open("cac:TaxTotal");
        self.amount("cbc:TaxAmount", tax);
        for (rate, (net, tax)) in taxes {
            self.xml.open("cac:TaxSubtotal");
            self.amount("cbc:TaxableAmount", net.0);
            self.amount("cbc:TaxAmount", tax.0);
            self.category("cac:TaxCategory", rate, self.locale.word(words::PLATFORM_SELLS));
            self.xml.close();
        }
        let total = self.paper.total().0;
        let owed = if self.paper.may_be_owed { total } else { 0 };
        let due = self.paper.payable.as_ref().map_or(owed, |it| it.amount.0);
        self.xml.close().open("cac:LegalMonetaryTotal");
        self.amount("cbc:LineExtensionAmount", net);
        self.amount("cbc:TaxExclusiveAmount", net);
        self.amount("cbc:TaxInclusiveAmount", net + tax);
        self.amount("cbc:PrepaidAmount", total - due);
        if total != net + tax {
            self.amount("cbc:PayableRoundingAmount", total - net - tax);
        }
        self.amount("cbc:PayableAmount", due);
        self.xml.close();
    }

    fn line(&mut self, number: u32, line: &PaperLine) {
        let (name, counted) = if self.is_credit {
            ("cac:CreditNoteLine", "cbc:CreditedQuantity")
        } else {
            ("cac:InvoiceLine", "cbc:InvoicedQuantity")
        };
        // A price is never negative, so the quantity has the sign.
        let (quantity, sign) =
            (i64::from(line.quantity.max(1)), if self.signed(line.net.0) < 0 { -1 } else { 1 });
        let pieces = [("unitCode", "C62")];
        self.xml.open(name).text("cbc:ID", &number.to_string()).text_with(
            counted,
            &pieces,
            &(sign * quantity).to_string(),
        );
        self.amount("cbc:LineExtensionAmount", line.net.0);
        self.xml.open("cac:Item").text("cbc:Name", tables::label(self.paper, line, self.locale));
        self.category("cac:ClassifiedTaxCategory", line.millionths, "");
        self.xml.close().open("cac:Price");
        self.amount("cbc:PriceAmount", sign * line.net.0);
        self.xml.text_with("cbc:BaseQuantity", &pieces, &quantity.to_string()).close().close();
    }
}
