//! Reasons for failed payments that do not come from a bank. The texts are stored.

/// The amount is below the gateway's minimum.
pub const AMOUNT_TOO_SMALL: &str = "amount_too_small";
/// The gateway does not know the card, or may not use it again.
pub const CARD_UNUSABLE: &str = "card_unusable";
/// The gateway has cancelled the payment by itself.
pub const CANCELED: &str = "canceled";

/// A payment cannot be cancelled, because the money was taken.
pub const ALREADY_CAPTURED: &str = "captured";

/// Whether the reason comes from the bank, and so says something about the card.
pub(super) fn is_by_the_bank(reason: &str) -> bool {
    ![AMOUNT_TOO_SMALL, CARD_UNUSABLE, CANCELED].contains(&reason)
}
