//! Notifications that wait to be sent, or could not be sent. Key: kind, notification id. Lists:
//!
//! - due notifications, in the queue of their channel: kind, time, notification id
//! - of the city, newest first: kind, state and padding to the length of an id, time in reverse
//!   order, notification id

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record};
use crate::row::{KeyReader, RowKey};
use domain::ids::NoticeId;
use domain::notice::{Channel, Notice, NoticeState, SendingState};
use domain::time::Timestamp;

/// Returns the start of the keys of the city's notifications in one state.
pub(crate) fn of_city(state: NoticeState) -> RowKey {
    RowKey::new(KeyKind::NoticeOfCity).byte(state_byte(state)).bytes(&[0; 15])
}

/// Returns the start of the keys in a channel's queue.
pub(crate) fn queue(channel: Channel) -> KeyKind {
    match channel {
        Channel::Push => KeyKind::PushDue,
        Channel::Sms => KeyKind::SmsDue,
        Channel::Email => KeyKind::EmailDue,
        Channel::Voice => KeyKind::VoiceDue,
    }
}

/// Returns the first key after all notifications that are due at this time.
pub(crate) fn behind(channel: Channel, until: Timestamp) -> Option<Vec<u8>> {
    RowKey::new(queue(channel)).time(until).behind()
}

/// Returns the notification id in a key of the queue of due notifications.
pub(crate) fn due(row: &[u8]) -> Option<NoticeId> {
    let mut parts = KeyReader(row.get(1..)?);
    parts.time()?;
    Some(NoticeId(parts.array()?))
}

/// Returns the number of a state in stored keys. It must never change.
fn state_byte(state: NoticeState) -> u8 {
    match state {
        NoticeState::Waiting => 1,
        NoticeState::Failed => 2,
    }
}

impl Record for Notice {
    type Key = NoticeId;
    const COLUMN: Column = Column::Orders;
    const INDEXED: bool = true;

    fn row(key: NoticeId) -> RowKey {
        RowKey::new(KeyKind::Notice).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        // A message that the provider has accepted no longer waits for this city.
        if self.sending != Some(SendingState::Accepted) {
            let list = of_city(self.state()).time_backwards(self.at).bytes(&self.id.0);
            into.push(IndexRow::new(Column::Index, list));
        }
        if let Some(next_at) = self.next_at {
            let row = RowKey::new(queue(self.channel)).time(next_at).bytes(&self.id.0);
            into.push(IndexRow::new(Column::Queues, row));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_notification_do_not_change() {
        expect_test::expect![[r#"
            \01\01\8b\a2id\c4\10nnnnnnnnnnnnnnnn\a5event\82\a5index*\a6number\01\a2at3\a4kind
            \abrefund_done\a5about\84\a8order_id\c4\10oooooooooooooooo\adrestaurant_id\c4\10r
            rrrrrrrrrrrrrrr\a6amount\cd\05F\a6moment4\a2to\81\a6device\92\c4\10aaaaaaaaaaaaaa
            aa\c4\10vvvvvvvvvvvvvvvv\a7channel\a4push\a5tries\02\a7next_at5\a5error\a9no answ
            er\a8revision+
        "#]]
        .assert_eq(&round_trip(&samples::notice()));
    }

    #[test]
    fn queue_key_contains_the_notification_id() {
        let notice = samples::notice();
        let mut rows = Vec::new();
        notice.index(&mut rows);
        assert_eq!(due(rows[1].row.as_ref()), Some(notice.id));
    }
}
