//! Hours of couriers, by month and courier, and checks, by their subject. Indexes list those that
//! need an operator.

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record};
use crate::row::RowKey;
use crate::{CityView, Error};
use domain::calendar::LocalDate;
use domain::ids::CourierId;
use domain::quality::QualitySubject;
use domain::working::{Checks, MonthHours};

fn on_day(kind: KeyKind, day: LocalDate) -> RowKey {
    RowKey::new(kind).number(day.days_since(LocalDate::EPOCH).cast_unsigned())
}

fn about(key: RowKey, of: QualitySubject) -> RowKey {
    match of {
        QualitySubject::Restaurant(id) => key.byte(0).bytes(&id.0),
        QualitySubject::Courier(id) => key.byte(1).bytes(&id.0),
    }
}

impl Record for MonthHours {
    type Key = (LocalDate, CourierId);
    const COLUMN: Column = Column::Accounts;
    const INDEXED: bool = true;

    fn row((month, courier_id): Self::Key) -> RowKey {
        on_day(KeyKind::MonthHours, month).bytes(&courier_id.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        if self.shifts.iter().any(|shift| shift.needs_check) {
            let row = on_day(KeyKind::HoursToCheck, self.month).bytes(&self.courier_id.0);
            let value = Self::row((self.month, self.courier_id));
            into.push(IndexRow { column: Column::Index, row, value });
        }
    }
}

impl Record for Checks {
    type Key = QualitySubject;
    const COLUMN: Column = Column::Accounts;
    const INDEXED: bool = true;

    fn row(of: QualitySubject) -> RowKey {
        about(RowKey::new(KeyKind::Checks), of)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        into.extend(self.valid_until.values().min().map(|first| IndexRow {
            column: Column::Index,
            row: about(on_day(KeyKind::CheckByExpiry, *first), self.of),
            value: Self::row(self.of),
        }));
    }
}

impl CityView {
    /// Returns up to `most` months with a shift that needs a check, oldest first.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn hours_to_check(&self, most: usize) -> Result<Vec<MonthHours>, Error> {
        let list = RowKey::new(KeyKind::HoursToCheck);
        self.referred_to(list, list.behind(), most)
    }

    /// Returns up to `most` checks with a document whose last day is not after this one.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn checks_ending_by(&self, day: LocalDate, most: usize) -> Result<Vec<Checks>, Error> {
        let list = KeyKind::CheckByExpiry;
        self.referred_to(RowKey::new(list), on_day(list, day).behind(), most)
    }

    /// Reads the records whose keys are the values of an index.
    fn referred_to<R: Record>(
        &self,
        from: RowKey,
        to: Option<Vec<u8>>,
        most: usize,
    ) -> Result<Vec<R>, Error> {
        let mut found = Vec::new();
        for row in self.rows(Column::Index, from, to).take(most) {
            let key = RowKey::empty().bytes(&row?.1);
            for record in self.rows(R::COLUMN, key, key.behind()) {
                found.push(R::of_bytes(&record?.1)?);
            }
        }
        Ok(found)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{round_trip, samples};
    use domain::calendar::Range;
    use domain::courier::{Courier, Shift};
    use domain::ids::AccountId;
    use domain::money::Money;
    use domain::time::Timestamp;
    use domain::working::*;

    #[test]
    fn golden_bytes_of_hours_checks_and_an_employee_do_not_change() {
        let (courier_id, day) = (CourierId([b'c'; 16]), "2027-01-01".parse().unwrap());
        let [from, until, at] = [1, 2, 3].map(Timestamp);
        let times = ShiftTimes { from, until, breaks: vec![Shift { from, until }] };
        let (by, reason, recorded) = (AccountId([b'a'; 16]), Default::default(), None);
        let shifts = vec![WorkedShift {
            times,
            last_delivery_at: Some(at),
            is_doubtful: true,
            needs_check: false,
            correction: Some(Box::new(HoursCorrection { by, at, reason, recorded })),
        }];
        let valid_until = [(CheckKind::WorkPermit, day)].into();
        let mut rota = Rota { version: 4, announced_until: at, ..Rota::default() };
        rota.shifts.week.0[0].push(Range { from: 5, to: 6 });
        rota.shifts.days_off.push((day, day));
        let courier = Courier {
            costs: vec![HourlyCost { since: at, cost: Some(Money(7)) }],
            at_work: Some(AtWork { since: at, last_delivery_at: None }),
            rota: Some(Box::new(rota)),
            ban: None,
            measure: None,
            ..samples::courier()
        };
        let bytes = [
            round_trip(&MonthHours { month: day, courier_id, shifts }),
            round_trip(&Checks { of: QualitySubject::Courier(courier_id), valid_until }),
            round_trip(&courier),
        ];
        expect_test::expect![[r#"
            \01\01\83\a5month\aa2027-01-01\aacourier_id\c4\10cccccccccccccccc\a6shifts\91\85\a5
            times\83\a4from\01\a5until\02\a6breaks\91\82\a4from\01\a5until\02\b0last_delivery
            _at\03\abis_doubtful\c3\abneeds_check\c2\aacorrection\84\a2by\c4\10aaaaaaaaaaaaaa
            aa\a2at\03\a6reason\c4\00\a8recorded\c0
            \01\01\82\a2of\81\a7Courier\c4\10cccccccccccccccc\abvalid_until\81\abwork_permit\aa
            2027-01-01
            \01\01\de\00\10\a2id\c4\10cccccccccccccccc\aaaccount_id\c4\10aaaaaaaaaaaaaaaa\a7v
            ehicle\a7bicycle\a8approved\c3\a6online\c3\a8carrying\91\c4\10dddddddddddddddd\a7
            offered\c4\10eeeeeeeeeeeeeeee\aarating_sum\09\acrating_count\02\a7tallies\83\a4ca
            re\82\a3sum\09\a5count\02\a6manner\82\a3sum\08\a5count\02\a5speed\82\a3sum\07\a5c
            ount\02\a3ban\c0\a7measure\c0\a8revision(\a5costs\91\82\a5since\03\a4cost\07\a7at
            _work\82\a5since\03\b0last_delivery_at\c0\a4rota\84\a6shifts\82\a4week\97\91\82\a4
            from\05\a2to\06\90\90\90\90\90\90\a8days_off\91\92\aa2027-01-01\aa2027-01-01\a7ve
            rsion\04\afannounced_until\03\a9renews_at\c0
        "#]]
        .assert_eq(&bytes.concat());
    }
}
