//! Claims about orders. Key: kind, claim id. An order contains the ids of its claims. Lists, newest
//! first:
//!
//! - of a restaurant: kind, restaurant id, state, time in reverse order, claim id
//! - of a customer: kind, customer id, time in reverse order, claim id
//! - of the city: kind, state and padding to the length of an id, time in reverse order, claim id

use crate::column::{Column, KeyKind};
use crate::engine::DecryptedRows;
use crate::query::corrupt_row;
use crate::record::{IndexRow, Record, tail};
use crate::row::RowKey;
use domain::Unreadable;
use domain::claim::{Claim, ClaimState};
use domain::ids::{AccountId, ClaimId, RestaurantId};

/// Returns the start of the keys of a restaurant's claims in one state.
pub(crate) fn of_restaurant(id: RestaurantId, state: ClaimState) -> RowKey {
    RowKey::new(KeyKind::ClaimOfRestaurant).bytes(&id.0).byte(state_byte(state))
}

/// Returns the start of the keys of a customer's claims.
pub(crate) fn of_customer(id: AccountId) -> RowKey {
    RowKey::new(KeyKind::ClaimOfCustomer).bytes(&id.0)
}

/// Returns the start of the keys of the city's claims in one state.
pub(crate) fn of_city(state: ClaimState) -> RowKey {
    RowKey::new(KeyKind::ClaimOfCity).byte(state_byte(state)).bytes(&[0; 15])
}

/// Reads the ids in the rows of a list.
pub(crate) fn ids(rows: DecryptedRows<'_>) -> Result<Vec<ClaimId>, Unreadable> {
    rows.map(|row| {
        let (key, _) = row?;
        Ok(ClaimId(tail(&key).ok_or_else(|| corrupt_row(&key))?.1))
    })
    .collect()
}

/// Returns the number of a state in stored keys. It must never change.
fn state_byte(state: ClaimState) -> u8 {
    match state {
        ClaimState::Open => 1,
        ClaimState::Contested => 2,
        ClaimState::Settled => 3,
        ClaimState::Refused => 4,
    }
}

impl Record for Claim {
    type Key = ClaimId;
    const COLUMN: Column = Column::Orders;
    const INDEXED: bool = true;

    fn row(key: ClaimId) -> RowKey {
        RowKey::new(KeyKind::Claim).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let state = self.status.state();
        for list in [
            of_restaurant(self.restaurant_id, state),
            of_customer(self.customer_id),
            of_city(state),
        ] {
            let row = list.time_backwards(self.made_at).bytes(&self.id.0);
            into.push(IndexRow::new(Column::Index, row));
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_claim_do_not_change() {
        expect_test::expect![[r#"
            \01\01\de\00\10\a2id\c4\10mmmmmmmmmmmmmmmm\a8order_id\c4\10oooooooooooooooo\abcus
            tomer_id\c4\10aaaaaaaaaaaaaaaa\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\a4kind\a7mis
            sing\a5lines\91\82\a4line\00\a8quantity\01\a6photos\91\d9 abababababababababababa
            babababab\a4text\c4\04text\a5asked\cd\05F\a6status\81\a7settled\83\a6amount\cd\05
            F\a5fault\aarestaurant\a9refund_id\c4\10ffffffffffffffff\a6answer\a5sorry\a8decis
            ion\b1seen on the photo\a7made_at\cd\01,\aamade_index$\a7request\c4 qqqqqqqqqqqqq
            qqqqqqqqqqqqqqqqqqq\a8revision%
        "#]]
        .assert_eq(&round_trip(&samples::claim()));
    }
}
