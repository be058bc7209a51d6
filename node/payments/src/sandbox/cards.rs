//! Starts of the tokens of test cards, and of the ids of test accounts. All other tokens pay.

/// A connected account that needs no onboarding.
pub const TEST_ACCOUNT: &str = "test_";
/// The bank declines.
pub const DECLINED_TOKENS: &str = "tok_declined";
/// The card can be charged, but not refunded.
pub const UNREFUNDABLE_TOKENS: &str = "tok_norefund";
/// The card is authorized, but its capture fails.
pub const UNCAPTURABLE_TOKENS: &str = "tok_nocapture";
/// The customer must confirm on the bank's page.
pub const CONFIRMED_TOKENS: &str = "tok_3ds";
/// The bank answers some seconds after the request.
pub const LATE_TOKENS: &str = "tok_late";
