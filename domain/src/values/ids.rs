//! Ids: 16 bytes that start with the number of the city. Their text has a prefix that names the
//! kind.
//!
//! Ids are never random inside the log. They are derived from the person and their request key, so
//! the same request sent to two nodes gets the same id.

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use sha2::{Digest, Sha256};
use std::fmt;
use std::str::FromStr;

/// Number of a city: the first two bytes of every id, so that any node knows where the id belongs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct CityNumber(pub u16);

impl fmt::Display for CityNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// Reason why a text is not a valid id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IdError {
    /// The prefix is missing or belongs to another kind.
    #[error("an id of this kind starts with {0}")]
    Prefix(&'static str),
    /// The part after the prefix is not 26 characters of Crockford's base 32.
    #[error("an id has 26 letters or digits behind its prefix")]
    Letters,
}

/// Crockford's base 32 in lower case, without i, l, o and u.
const LETTERS: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";

/// Value of each byte as one of [`LETTERS`], in either case. `None` for all other bytes.
const DIGITS: [Option<u8>; 256] = {
    let (mut digits, mut digit) = ([None; 256], 0);
    while digit < LETTERS.len() {
        digits[LETTERS[digit] as usize] = Some(digit as u8);
        digits[LETTERS[digit].to_ascii_uppercase() as usize] = Some(digit as u8);
        digit += 1;
    }
    digits
};

fn letters_of(bytes: [u8; 16]) -> [u8; 26] {
    // 26 characters have 130 bits and an id 128, so the two highest bits are zero.
    let mut number = u128::from_be_bytes(bytes);
    let mut out = [0; 26];
    for letter in out.iter_mut().rev() {
        *letter = LETTERS[(number & 31) as usize];
        number >>= 5;
    }
    out
}

fn bytes_of(letters: &[u8]) -> Result<[u8; 16], IdError> {
    if letters.len() != 26 {
        return Err(IdError::Letters);
    }
    let mut number: u128 = 0;
    for (place, letter) in letters.iter().enumerate() {
        let digit = u128::from(DIGITS[usize::from(*letter)].ok_or(IdError::Letters)?);
        if place == 0 && digit > 7 {
            return Err(IdError::Letters);
        }
        number = (number << 5) | digit;
    }
    Ok(number.to_be_bytes())
}

/// Derives the bytes of an id: the city, then 14 bytes of a hash over the length-prefixed parts.
///
/// `kind` makes ids of different kinds differ even if their parts are equal.
pub fn derive_bytes(city: CityNumber, kind: &str, parts: &[&[u8]]) -> [u8; 16] {
    let mut hash = Sha256::new();
    hash.update(b"fd1");
    for part in std::iter::once(kind.as_bytes()).chain(parts.iter().copied()) {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    let digest = hash.finalize();
    let mut bytes = [0; 16];
    bytes[..2].copy_from_slice(&city.0.to_be_bytes());
    bytes[2..].copy_from_slice(&digest[..14]);
    bytes
}

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident $prefix:literal;)*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(pub [u8; 16]);

        impl $name {
            /// Prefix of the text form.
            pub const PREFIX: &'static str = $prefix;

            /// Derives an id. The same parts always give the same id.
            pub fn derive(city: CityNumber, parts: &[&[u8]]) -> Self {
                Self(derive_bytes(city, $prefix, parts))
            }

            /// Number of the city that the id belongs to.
            pub fn city(&self) -> CityNumber {
                CityNumber(u16::from_be_bytes([self.0[0], self.0[1]]))
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                let letters = letters_of(self.0);
                f.write_str($prefix)?;
                f.write_str(std::str::from_utf8(&letters).map_err(|_| fmt::Error)?)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(self, f)
            }
        }

        impl FromStr for $name {
            type Err = IdError;
            fn from_str(text: &str) -> Result<Self, IdError> {
                let letters = text.strip_prefix($prefix).ok_or(IdError::Prefix($prefix))?;
                bytes_of(letters.as_bytes()).map(Self)
            }
        }

        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                match to.is_human_readable() {
                    true => to.collect_str(self),
                    false => to.serialize_bytes(&self.0),
                }
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                if from.is_human_readable() {
                    let text = std::borrow::Cow::<'de, str>::deserialize(from)?;
                    return text.parse().map_err(de::Error::custom);
                }
                from.deserialize_bytes(SixteenBytes).map(Self)
            }
        }
    )*

        /// Prefixes of all kinds.
        const PREFIXES: &[&str] = &[$($prefix),*];
    };
}

/// Whether the text is a valid id of any kind.
pub fn is_id(text: &str) -> bool {
    let letters = PREFIXES.iter().find_map(|prefix| text.strip_prefix(prefix));
    letters.is_some_and(|letters| bytes_of(letters.as_bytes()).is_ok())
}

/// Reads the stored form of an id.
struct SixteenBytes;

impl de::Visitor<'_> for SixteenBytes {
    type Value = [u8; 16];

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("16 bytes")
    }

    fn visit_bytes<E: de::Error>(self, bytes: &[u8]) -> Result<[u8; 16], E> {
        bytes.try_into().map_err(|_| E::invalid_length(bytes.len(), &self))
    }
}

ids! {
    /// Id of a person's account.
    AccountId "acc_";
    /// Id of a restaurant.
    RestaurantId "res_";
    /// Id of a dish on a menu.
    DishId "dsh_";
    /// Id of a group of options for a dish.
    OptionGroupId "ogr_";
    /// Id of an option within a group.
    OptionId "opt_";
    /// Id of a category of a menu.
    CategoryId "cat_";
    /// Id of a price quote for a basket.
    QuoteId "quo_";
    /// Id of an order.
    OrderId "ord_";
    /// Id of a payment attempt or tip.
    PaymentId "pay_";
    /// Id of a refund.
    RefundId "ref_";
    /// Id of a payout of earnings.
    PayoutId "pot_";
    /// Id of a payout run.
    RunId "run_";
    /// Id of a receipt, credit note, invoice or statement.
    PaperId "doc_";
    /// Id of a hand-in of cash or a payment of tax.
    BookingId "bkg_";
    /// Id of a pause, of extra minutes, or of a line for customers.
    DisruptionId "dis_";
    /// Id of an order's delivery.
    DeliveryId "dlv_";
    /// Id of an offer of a delivery to a courier.
    OfferId "off_";
    /// Id of a courier.
    CourierId "cou_";
    /// Id of a login session on a device.
    SessionId "ses_";
    /// Id of a rating of an order.
    RatingId "rat_";
    /// Id of a restaurant's closing days or special opening hours.
    ClosingId "cls_";
    /// Id of a coupon.
    CouponId "cpn_";
    /// Id of a delivery zone.
    ZoneId "zon_";
    /// Id of a claim about an order.
    ClaimId "clm_";
    /// Id of an app registered for notifications.
    DeviceId "dev_";
    /// Id of a saved address.
    AddressId "adr_";
    /// Id of a saved payment method.
    PaymentMethodId "pme_";
    /// Id of a notification to a person.
    NoticeId "ntc_";
    /// Id of a webhook.
    WebhookId "whk_";
    /// Id of an API key.
    ApiKeyId "key_";
    /// Keyed hash that identifies a customer's device.
    DeviceMark "dmk_";
    /// Keyed hash that identifies a payment card or wallet.
    CardMark "cmk_";
    /// Keyed hash that identifies an address, rounded to some metres.
    AddressMark "amk_";
    /// Id of a fraud case.
    CaseId "fcs_";
    /// Id of a decision about a person, or of a report.
    DecisionId "dec_";
    /// Id of a standing delivery.
    StandingId "std_";
}

impl CouponId {
    /// Derives the id of a coupon from its code. Ignores case and surrounding whitespace.
    pub fn of(city: CityNumber, code: &str) -> Self {
        Self::derive(city, &[code.trim().to_uppercase().as_bytes()])
    }
}

impl PaymentId {
    /// Derives the id of a payment attempt. `attempt` counts from 1.
    pub fn of(order_id: OrderId, attempt: u32) -> Self {
        Self::derive(order_id.city(), &[&order_id.0, &attempt.to_be_bytes()])
    }
}

/// Length of an order number.
const NUMBER_LETTERS: usize = 4;

impl OrderId {
    /// Short order number for people, such as "K7P2": the end of the id, which differs most.
    pub fn number(self) -> String {
        let letters = letters_of(self.0).map(|letter| char::from(letter).to_ascii_uppercase());
        letters[letters.len() - NUMBER_LETTERS..].iter().collect()
    }

    /// Normalises an order number typed by a person. `None` if it is not valid. Ids contain no O, I
    /// and L, so these are read as digits.
    pub fn read_number(text: &str) -> Option<String> {
        let letters = text.trim().trim_start_matches('#').chars();
        let number: String = letters
            .map(|letter| match letter.to_ascii_uppercase() {
                'O' => '0',
                'I' | 'L' => '1',
                letter => letter,
            })
            .collect();
        let is_known = |letter: u8| LETTERS.contains(&letter.to_ascii_lowercase());
        (number.len() == NUMBER_LETTERS && number.bytes().all(is_known)).then_some(number)
    }
}

impl DeliveryId {
    /// Derives the id of an order's delivery.
    pub fn of(order_id: OrderId) -> Self {
        Self::derive(order_id.city(), &[&order_id.0])
    }
}

impl OfferId {
    /// Derives the id of an offer from its delivery and its fencing number.
    pub fn of(delivery_id: DeliveryId, fence: u32) -> Self {
        Self::derive(delivery_id.city(), &[&delivery_id.0, &fence.to_be_bytes()])
    }
}

impl RefundId {
    /// Derives the id of a claim's refund.
    pub fn of(claim_id: ClaimId) -> Self {
        Self::derive(claim_id.city(), &[&claim_id.0])
    }

    /// Derives the id of the refund that returns a payment which was captured although the customer
    /// did not owe it.
    pub fn of_unowed(payment_id: PaymentId) -> Self {
        Self::derive(payment_id.city(), &[&payment_id.0])
    }

    /// Ids of all such refunds. A payment at once has a second one if its order's end is corrected.
    pub(crate) fn all_unowed(payment_id: PaymentId) -> [Self; 2] {
        let first = Self::of_unowed(payment_id);
        [first, Self::derive(payment_id.city(), &[b"again", &first.0])]
    }
}

impl CaseId {
    /// Derives the id of an order's fraud case.
    pub fn of(order_id: OrderId) -> Self {
        Self::derive(order_id.city(), &[&order_id.0])
    }
}

impl RatingId {
    /// Derives the id of an order's rating.
    pub fn of(order_id: OrderId) -> Self {
        Self::derive(order_id.city(), &[&order_id.0])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn id_survives_formatting_and_parsing() {
        let id = OrderId::derive(CityNumber(7), &[b"acc", b"key-1"]);
        let text = id.to_string();
        assert_eq!(text.len(), 4 + 26);
        assert_eq!(text.parse::<OrderId>(), Ok(id));
        assert_eq!(text.to_uppercase().replace("ORD_", "ord_").parse::<OrderId>(), Ok(id));
        assert_eq!(id.city(), CityNumber(7));
        assert_eq!(text.parse::<QuoteId>(), Err(IdError::Prefix("quo_")));
        assert_eq!("ord_123".parse::<OrderId>(), Err(IdError::Letters));
        assert_eq!(format!("ord_{}", "z".repeat(26)).parse::<OrderId>(), Err(IdError::Letters));
    }

    #[test]
    fn short_order_number_is_the_last_characters_of_the_order_id() {
        let id: OrderId = "ord_0004hnq5w1k60vy4q8d3j2m7zc".parse().unwrap();
        assert_eq!(id.number(), "M7ZC");
        for typed in ["M7ZC", " #m7zc "] {
            assert_eq!(OrderId::read_number(typed), Some(id.number()), "{typed}");
        }
        assert_eq!(OrderId::read_number("oil2"), Some("0112".to_owned()));
        for none in ["", "M7Z", "M7ZCC", "M7ZU", "M7Z\u{e9}"] {
            assert_eq!(OrderId::read_number(none), None, "{none}");
        }
    }

    #[test]
    fn derived_ids_differ_by_id_type_and_by_the_boundaries_between_input_parts() {
        let city = CityNumber(1);
        assert_ne!(OrderId::derive(city, &[b"ab", b"c"]), OrderId::derive(city, &[b"a", b"bc"]));
        assert_ne!(
            OrderId::derive(city, &[b"a"]).0,
            QuoteId::derive(city, &[b"a"]).0,
            "the kind is part of the name"
        );
    }
}
