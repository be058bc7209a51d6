//! Receipts of push messages. A browser sends one back without a login, and so stops the text
//! message or e-mail that would follow.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use domain::Cursor;
use domain::ids::{AccountId, NoticeId};
use node_people::vault::CityKeys;

/// Names the event and the person that a push message was for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PushReceipt {
    pub event: Cursor,
    pub account_id: AccountId,
}

impl PushReceipt {
    /// Writes the receipt for the push message with this id. Only the city's nodes can make one.
    pub(super) fn text(self, keys: &CityKeys, push: NoticeId) -> String {
        let (index, number) = (self.event.index.to_be_bytes(), self.event.number.to_be_bytes());
        let content = [&index[..], &number, &self.account_id.0].concat();
        let proof = keys.digest(&[&b"push receipt"[..], &push.0, &content].concat());
        URL_SAFE_NO_PAD.encode([&content[..], &proof.0[..16]].concat())
    }

    /// Reads a receipt. `None` unless it was made for the push message with this id.
    pub fn read(keys: &CityKeys, push: NoticeId, text: &str) -> Option<Self> {
        let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
        let (index, rest) = bytes.split_first_chunk()?;
        let (number, rest) = rest.split_first_chunk()?;
        let event =
            Cursor { index: u64::from_be_bytes(*index), number: u32::from_be_bytes(*number) };
        let receipt = Self { event, account_id: AccountId(*rest.first_chunk()?) };
        // Keyed hashes are compared, so the time of the comparison reveals nothing.
        let expected = keys.digest(receipt.text(keys, push).as_bytes());
        (expected == keys.digest(text.as_bytes())).then_some(receipt)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn receipt_is_valid_only_for_its_message_and_city() {
        let (keys, push) = (CityKeys::new(&[1; 32]), NoticeId([2; 16]));
        let event = Cursor { index: 7, number: 1 };
        let receipt = PushReceipt { event, account_id: AccountId([3; 16]) };
        let text = receipt.text(&keys, push);
        assert_eq!(PushReceipt::read(&keys, push, &text), Some(receipt));
        assert_eq!(PushReceipt::read(&keys, NoticeId([4; 16]), &text), None);
        assert_eq!(PushReceipt::read(&CityKeys::new(&[5; 32]), push, &text), None);
        for wrong in ["", "!", &text[..40], &format!("B{}", &text[1..])] {
            assert_eq!(PushReceipt::read(&keys, push, wrong), None);
        }
    }
}
