//! Webhooks of the city or of one restaurant. Key: kind, and the restaurant's id if there is one.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::webhook::{WebhookOwner, WebhooksOf};

impl Record for WebhooksOf {
    type Key = WebhookOwner;
    const COLUMN: Column = Column::Accounts;

    fn row(key: WebhookOwner) -> RowKey {
        let kind = RowKey::new(KeyKind::WebhooksOf);
        match key {
            WebhookOwner::City => kind,
            WebhookOwner::Restaurant(id) => kind.bytes(&id.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_list_of_webhooks_do_not_change() {
        expect_test::expect![[r#"
            \01\01\83\a5owner\a4city\a3ids\91\c4\10wwwwwwwwwwwwwwww\a8revision*
        "#]]
        .assert_eq(&round_trip(&samples::webhooks_of()));
    }
}
