//! Certificates for HTTPS, in one record. Key: kind.

use crate::column::{Column, KeyKind};
use crate::record::Record;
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
        expect_test::expect![[r#"
            \01\01\83\a7account\82\a9directory\a2ca\abcredentials\c4\03key\a5hosts\81\a9a.exa
            mple\83\a6issued\85\a5chain\a3pem\a3key\c4\03key\a9directory\a2ca\a8renew_at2\aae
            xpires_at<\a5order\83\a3url\a3url\a3key\c4\03key\a9challenge\a3a.b\a7failure\83\a5
            count\01\a6reason\a3dns\abnext_try_at7\a8revision\07
        "#]]
        .assert_eq(&round_trip(&all));
    }
}
