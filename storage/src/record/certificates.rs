//! Certificates for HTTPS, in one record. Key: kind.

use super::Record;
use crate::column::{Column, KeyKind};
use crate::row::RowKey;
use domain::city::Certificates;

impl Record for Certificates {
    type Key = ();
    const COLUMN: Column = Column::Accounts;

    fn row((): ()) -> RowKey {
        RowKey::new(KeyKind::Certificates)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::round_trip;
    use domain::city::*;
    use domain::sealed::Sealed;
    use domain::time::Timestamp;

    #[test]
    fn golden_bytes_of_certificates_do_not_change() {
        let (key, text) = (Sealed(b"key".to_vec()), str::to_owned);
        let issued = IssuedCertificate {
            chain: text("pem"),
            key: key.clone(),
            directory: text("ca"),
            renew_at: Timestamp(50),
            expires_at: Timestamp(60),
        };
        let order =
            CertificateOrder { url: text("url"), key: key.clone(), challenge: Some(text("a.b")) };
        let failure =
            CertificateFailure { count: 1, reason: text("dns"), next_try_at: Timestamp(55) };
        let host =
            HostCertificate { issued: Some(issued), order: Some(order), failure: Some(failure) };
        let all = Certificates {
            account: Some(AcmeAccount { directory: text("ca"), credentials: key }),
            hosts: [(text("a.example"), host)].into(),
            revision: 7,
        };
        expect_test::expect![[r#""#]].assert_eq(&round_trip(&all));
    }
}
