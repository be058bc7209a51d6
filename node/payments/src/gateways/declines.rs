//! Converts a gateway's reasons for declined payments to the few reasons that customers may see.
//! Others, such as a stolen card, could warn a thief, so only operators see them.

/// Reason that customers see instead of every reason that they must not see.
const DECLINED: &str = "card_declined";

/// Reasons that customers may see, each with other names that gateways use for it.
const PUBLIC: [(&str, &[&str]); 10] = [
    ("insufficient_funds", &["no_funds"]),
    ("expired_card", &["card_expired", "invalid_expiry_month", "invalid_expiry_year"]),
    ("incorrect_number", &["invalid_number"]),
    ("incorrect_cvc", &["invalid_cvc"]),
    (
        "authentication_required",
        &[
            "authentication_not_handled",
            "mobile_device_authentication_required",
            "not_confirmed",
            "payment_intent_authentication_failure",
        ],
    ),
    (
        "card_not_supported",
        &["currency_not_supported", "transaction_not_allowed", "service_not_allowed"],
    ),
    (
        "try_again",
        &[
            "approve_with_id",
            "issuer_not_available",
            "processing_error",
            "reenter_transaction",
            "try_again_later",
        ],
    ),
    (
        "not_completed",
        &["payment_intent_payment_attempt_expired", "payment_method_customer_decline"],
    ),
    ("amount_too_small", &[]),
    ("card_unusable", &[]),
];

/// Converts a gateway's reason for a declined payment to one that customers may see.
pub fn public_word(reason: &str) -> &'static str {
    let found = PUBLIC.iter().find(|(word, others)| *word == reason || others.contains(&reason));
    found.map_or(DECLINED, |(word, _)| word)
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::payment::decline::{AMOUNT_TOO_SMALL, CARD_UNUSABLE};

    #[test]
    fn customers_see_only_public_decline_reasons() {
        let told = [
            ("insufficient_funds", "insufficient_funds"),
            ("card_expired", "expired_card"),
            ("processing_error", "try_again"),
            ("payment_intent_authentication_failure", "authentication_required"),
            ("not_confirmed", "authentication_required"),
            (AMOUNT_TOO_SMALL, "amount_too_small"),
            (CARD_UNUSABLE, "card_unusable"),
        ];
        for (reason, word) in told {
            assert_eq!(public_word(reason), word);
        }
        let secret =
            ["lost_card", "stolen_card", "fraudulent", "merchant_blacklist", "pickup_card"];
        for reason in secret.into_iter().chain(["do_not_honor", "a word of next year", ""]) {
            assert_eq!(public_word(reason), "card_declined", "{reason}");
        }
    }
}
