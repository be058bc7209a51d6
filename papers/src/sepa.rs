//! Writes SEPA credit transfers as `pain.001.001.09`: in euros, and without addresses.

use crate::bank_text::{self, NAME_LETTERS, TEXT_LETTERS};
use crate::xml::Xml;
use crate::{BankDetails, Error};
use domain::calendar::LocalDate;
use domain::money::Money;
use domain::time::Timestamp;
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

    let mut xml = Xml::new("Document", &[("xmlns", NAMESPACE)]);
    xml.open("CstmrCdtTrfInitn").open("GrpHdr");
    xml.text("MsgId", &id).text("CreDtTm", &file.created_at.to_string());
    xml.text("NbOfTxs", &count).text("CtrlSum", &sum);
    let initiator = file.debtor.initiator_id.as_deref().unwrap_or_default();
    xml.open("InitgPty")
        .text("Nm", &holder)
        .optional("Id/OrgId/Othr/Id", initiator)
        .close()
        .close();
    xml.open("PmtInf").text("PmtInfId", &id).text("PmtMtd", "TRF");
    xml.text("NbOfTxs", &count).text("CtrlSum", &sum).text("PmtTpInf/SvcLvl/Cd", "SEPA");
    xml.text("ReqdExctnDt/Dt", &file.execution_date.to_string());
    xml.open("Dbtr").text("Nm", &holder).optional("Id/OrgId/Othr/Id", initiator).close();
    xml.text("DbtrAcct/Id/IBAN", &file.debtor.iban);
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
    xml.open("Amt")
        .text_with("InstdAmt", &[("Ccy", EURO)], &transfer.amount.in_units(EURO))
        .close();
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

/// Returns the first day after this one on which banks settle SEPA transfers.
pub fn next_bank_day(after: LocalDate) -> LocalDate {
    let is_open = |day: &LocalDate| {
        day.weekday() < 5
            && !["01-01", "05-01", "12-25", "12-26"].iter().any(|it| day.to_string().ends_with(it))
            && easter(day.year()).is_none_or(|sunday| ![-2, 1].contains(&day.days_since(sunday)))
    };
    (1..7).filter_map(|days| after.plus_days(days)).find(is_open).unwrap_or(after)
}

/// Computes Easter Sunday: the first one after the church's full moon of spring.
fn easter(year: i16) -> Option<LocalDate> {
    let (cycle, century) = (i64::from(year % 19), i64::from(year / 100));
    let age = (19 * cycle + 15 + (3 * century + 3) / 4 - (8 * century + 13) / 25) % 30;
    let moon = format!("{year}-03-21")
        .parse::<LocalDate>()
        .ok()?
        .plus_days(age - (age + cycle / 11) / 29)?;
    (1..=7).filter_map(|days| moon.plus_days(days)).find(|day| day.weekday() == 6)
}
