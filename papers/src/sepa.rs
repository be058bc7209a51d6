//! Writes SEPA credit transfers as `pain.001.001.09`: in euros, and without addresses.

use crate::bank_text::{self, NAME_LETTERS, TEXT_LETTERS};
use crate::{BankDetails, Error};
use domain::calendar::LocalDate;
use domain::money::Money;
use domain::time::Timestamp;
use quick_xml::Writer;
use quick_xml::events::{BytesDecl, BytesEnd, BytesStart, BytesText, Event};
use std::ops::RangeInclusive;

const NAMESPACE: &str = "urn:iso:std:iso:20022:tech:xsd:pain.001.001.09";
const EURO: &str = "EUR";
/// Amounts that one transfer may have, in cents.
const AMOUNTS: RangeInclusive<i64> = 1..=99_999_999_999;

/// Transfers from one account on one day.
#[derive(Clone, Debug)]
pub struct SepaFile<'a> {
    /// Id by which the bank recognises a file that it already has.
    pub id: String,
    pub created_at: Timestamp,
    /// Day on which the bank is asked to pay.
    pub execution_date: LocalDate,
    /// Account that pays.
    pub debtor: &'a BankDetails,
    pub transfers: &'a [SepaTransfer],
}

/// One payment in a [`SepaFile`].
#[derive(Clone, Debug)]
pub struct SepaTransfer {
    /// Id that reaches the payee, and comes back with a returned transfer.
    pub id: String,
    /// Amount in euro cents.
    pub amount: Money,
    /// Account that is paid.
    pub creditor: BankDetails,
    /// Text on the payee's bank statement. It may be empty.
    pub text: String,
}

/// Writes the file for the bank. Ids, names and texts are transliterated and cut to the banks'
/// limits. The caller checks [`BankDetails::is_sepa`].
///
/// # Errors
/// [`Error::Empty`], [`Error::Amount`] or [`Error::Unwritable`].
pub fn sepa(file: &SepaFile<'_>) -> Result<Vec<u8>, Error> {
    if file.transfers.is_empty() {
        return Err(Error::Empty);
    }
    if let Some(wrong) = file.transfers.iter().find(|it| !AMOUNTS.contains(&it.amount.0)) {
        return Err(Error::Amount { id: wrong.id.clone(), amount: wrong.amount });
    }
    let (id, holder) = id_and_holder(&file.id, file.debtor)?;
    let count = file.transfers.len().to_string();
    let sum = file.transfers.iter().map(|it| it.amount).sum::<Money>().in_units(EURO);

    let mut xml = Xml::new();
    xml.open("CstmrCdtTrfInitn").open("GrpHdr");
    xml.text("MsgId", &id).text("CreDtTm", &file.created_at.to_string());
    xml.text("NbOfTxs", &count).text("CtrlSum", &sum).text("InitgPty/Nm", &holder).close();
    xml.open("PmtInf").text("PmtInfId", &id).text("PmtMtd", "TRF");
    xml.text("NbOfTxs", &count).text("CtrlSum", &sum).text("PmtTpInf/SvcLvl/Cd", "SEPA");
    xml.text("ReqdExctnDt/Dt", &file.execution_date.to_string());
    xml.text("Dbtr/Nm", &holder).text("DbtrAcct/Id/IBAN", &file.debtor.iban);
    match &file.debtor.bic {
        Some(bic) => xml.text("DbtrAgt/FinInstnId/BICFI", bic),
        None => xml.text("DbtrAgt/FinInstnId/Othr/Id", "NOTPROVIDED"),
    };
    xml.text("ChrgBr", "SLEV");
    for transfer in file.transfers {
        write_transfer(&mut xml, transfer)?;
    }
    Ok(xml.finish())
}

fn write_transfer(xml: &mut Xml, transfer: &SepaTransfer) -> Result<(), Error> {
    let (id, holder) = id_and_holder(&transfer.id, &transfer.creditor)?;
    xml.open("CdtTrfTxInf").text("PmtId/EndToEndId", &id);
    xml.open("Amt").open_with("InstdAmt", &[("Ccy", EURO)]);
    xml.write(Event::Text(BytesText::new(&transfer.amount.in_units(EURO)))).close().close();
    if let Some(bic) = &transfer.creditor.bic {
        xml.text("CdtrAgt/FinInstnId/BICFI", bic);
    }
    xml.text("Cdtr/Nm", &holder).text("CdtrAcct/Id/IBAN", &transfer.creditor.iban);
    let text = bank_text::text(&transfer.text, TEXT_LETTERS);
    if !text.is_empty() {
        xml.text("RmtInf/Ustrd", &text);
    }
    xml.close();
    Ok(())
}

fn id_and_holder(id: &str, account: &BankDetails) -> Result<(String, String), Error> {
    let filled = |field, text: String| {
        if text.is_empty() { Err(Error::Unwritable { id: id.to_owned(), field }) } else { Ok(text) }
    };
    let holder = bank_text::text(&account.holder, NAME_LETTERS);
    Ok((filled("id", bank_text::id(id))?, filled("holder", holder)?))
}

/// A document, with the names of the elements that are not closed yet.
struct Xml {
    writer: Writer<Vec<u8>>,
    open: Vec<&'static str>,
}

impl Xml {
    fn new() -> Self {
        let mut xml = Self { writer: Writer::new_with_indent(Vec::new(), b' ', 2), open: vec![] };
        xml.write(Event::Decl(BytesDecl::new("1.0", Some("UTF-8"), None)));
        xml.open_with("Document", &[("xmlns", NAMESPACE)]);
        xml
    }

    fn write(&mut self, event: Event<'_>) -> &mut Self {
        self.writer.write_event(event).expect("writing to memory cannot fail");
        self
    }

    fn open(&mut self, name: &'static str) -> &mut Self {
        self.open_with(name, &[])
    }

    fn open_with(&mut self, name: &'static str, attributes: &[(&str, &str)]) -> &mut Self {
        self.open.push(name);
        self.write(Event::Start(BytesStart::new(name).with_attributes(attributes.iter().copied())))
    }

    fn close(&mut self) -> &mut Self {
        let name = self.open.pop().expect("only open elements are closed");
        self.write(Event::End(BytesEnd::new(name)))
    }

    /// Writes a text inside nested elements, whose names are separated by `/`.
    fn text(&mut self, path: &'static str, text: &str) -> &mut Self {
        match path.split_once('/') {
            Some((outer, inner)) => self.open(outer).text(inner, text).close(),
            None => self.open(path).write(Event::Text(BytesText::new(text))).close(),
        }
    }

    fn finish(mut self) -> Vec<u8> {
        while !self.open.is_empty() {
            self.close();
        }
        let mut bytes = self.writer.into_inner();
        bytes.push(b'\n');
        bytes
    }
}
