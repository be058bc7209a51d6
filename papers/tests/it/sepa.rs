//! Tests of SEPA files that need no schema.

use crate::samples::{sepa_file, transfers};
use domain::money::Money;
use expect_test::expect;
use papers::Error;

#[test]
fn file_has_the_elements_that_banks_require() {
    expect![[r#"
        <?xml version="1.0" encoding="UTF-8"?>
        <Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09">
          <CstmrCdtTrfInitn>
            <GrpHdr>
              <MsgId>run-1</MsgId>
              <CreDtTm>2026-03-02T08:15:00.000Z</CreDtTm>
              <NbOfTxs>2</NbOfTxs>
              <CtrlSum>1234.57</CtrlSum>
              <InitgPty>
                <Nm>Pedal S.L.</Nm>
              </InitgPty>
            </GrpHdr>
            <PmtInf>
              <PmtInfId>run-1</PmtInfId>
              <PmtMtd>TRF</PmtMtd>
              <NbOfTxs>2</NbOfTxs>
              <CtrlSum>1234.57</CtrlSum>
              <PmtTpInf>
                <SvcLvl>
                  <Cd>SEPA</Cd>
                </SvcLvl>
              </PmtTpInf>
              <ReqdExctnDt>
                <Dt>2026-03-03</Dt>
              </ReqdExctnDt>
              <Dbtr>
                <Nm>Pedal S.L.</Nm>
              </Dbtr>
              <DbtrAcct>
                <Id>
                  <IBAN>ES9121000418450200051332</IBAN>
                </Id>
              </DbtrAcct>
              <DbtrAgt>
                <FinInstnId>
                  <Othr>
                    <Id>NOTPROVIDED</Id>
                  </Othr>
                </FinInstnId>
              </DbtrAgt>
              <ChrgBr>SLEV</ChrgBr>
              <CdtTrfTxInf>
                <PmtId>
                  <EndToEndId>pot-1</EndToEndId>
                </PmtId>
                <Amt>
                  <InstdAmt Ccy="EUR">1234.56</InstdAmt>
                </Amt>
                <Cdtr>
                  <Nm>Lodz + Syn</Nm>
                </Cdtr>
                <CdtrAcct>
                  <Id>
                    <IBAN>PL61109010140000071219812874</IBAN>
                  </Id>
                </CdtrAcct>
                <RmtInf>
                  <Ustrd>Week 9 d&apos;ete</Ustrd>
                </RmtInf>
              </CdtTrfTxInf>
              <CdtTrfTxInf>
                <PmtId>
                  <EndToEndId>pot-2</EndToEndId>
                </PmtId>
                <Amt>
                  <InstdAmt Ccy="EUR">0.01</InstdAmt>
                </Amt>
                <CdtrAgt>
                  <FinInstnId>
                    <BICFI>COBADEFFXXX</BICFI>
                  </FinInstnId>
                </CdtrAgt>
                <Cdtr>
                  <Nm>Jorg Weiss</Nm>
                </Cdtr>
                <CdtrAcct>
                  <Id>
                    <IBAN>DE89370400440532013000</IBAN>
                  </Id>
                </CdtrAcct>
              </CdtTrfTxInf>
            </PmtInf>
          </CstmrCdtTrfInitn>
        </Document>
    "#]]
    .assert_eq(&sepa_file(&transfers(), None).unwrap());
}

#[test]
fn amounts_outside_the_range_of_sepa_are_refused() {
    for (cents, is_allowed) in
        [(-1, false), (0, false), (1, true), (99_999_999_999, true), (100_000_000_000, false)]
    {
        let mut transfers = transfers();
        transfers[1].amount = Money(cents);
        let error = Error::Amount { id: "pot_2".into(), amount: Money(cents) };
        assert_eq!(sepa_file(&transfers, None).err(), (!is_allowed).then_some(error));
    }
}

#[test]
fn file_without_transfers_or_without_a_holder_is_refused() {
    assert_eq!(sepa_file(&[], None), Err(Error::Empty));
    let mut transfers = transfers();
    transfers[0].creditor.holder = "🍕".into();
    let error = Error::Unwritable { id: "pot_1".into(), field: "holder" };
    assert_eq!(sepa_file(&transfers, None), Err(error));
}

#[test]
fn next_bank_day_passes_weekends_and_holidays() {
    for pair in [
        "2026-03-05 2026-03-06",
        "2026-03-06 2026-03-09",
        "2026-04-02 2026-04-07",
        "2027-03-25 2027-03-30",
        "2038-04-22 2038-04-27",
        "2026-04-30 2026-05-04",
        "2025-12-24 2025-12-29",
        "2026-12-31 2027-01-04",
    ] {
        let (day, next) = pair.split_once(' ').unwrap();
        assert_eq!(papers::next_bank_day(day.parse().unwrap()).to_string(), next);
    }
}
