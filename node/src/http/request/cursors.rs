//! Cursors for lists whose order changes while somebody reads them.

use super::error::{ApiError, ApiResult};
use api::codes::Code;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use domain::ids::RestaurantId;
use domain::time::Timestamp;
use node_derived::lists::door::{ListPosition, Rank};
use search::Section;
use std::collections::BTreeSet;

/// Most results that the cursor of a search remembers. The cursor must fit into the request line.
const SHOWN_MOST: usize = 1_000;
/// Length in bytes of a cursor for a list of restaurants.
const RANKED_BYTES: usize = 45;

pub(super) fn wrong() -> ApiError {
    ApiError::field(Code::ParamInvalid, "cursor", "must be a cursor from this list")
}

/// Query parameter `?cursor=`: the place in a list of restaurants at which the next page begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ListCursor {
    /// Number of rows to skip, as older clients send it.
    Rows(usize),
    /// The next page begins after the restaurant at this place in the list.
    At(ListPosition),
}

impl ListCursor {
    /// Parses the cursor of a list of restaurants.
    ///
    /// # Errors
    /// `param_invalid` if the text is no cursor.
    pub(crate) fn parse(text: &str) -> ApiResult<Self> {
        if let Ok(rows) = text.parse() {
            return Ok(Self::Rows(rows));
        }
        let bytes = URL_SAFE_NO_PAD.decode(text).map_err(|_| wrong())?;
        let bytes: [u8; RANKED_BYTES] = bytes.try_into().map_err(|_| wrong())?;
        let (index, rest) = bytes.split_first_chunk().ok_or_else(wrong)?;
        let (at, rest) = rest.split_first_chunk().ok_or_else(wrong)?;
        let (by, rest) = rest.split_first_chunk().ok_or_else(wrong)?;
        let (distance_m, rest) = rest.split_first_chunk().ok_or_else(wrong)?;
        let (id, closed) = rest.split_first_chunk().ok_or_else(wrong)?;
        let after = Rank {
            closed: closed == [1],
            by: i64::from_be_bytes(*by),
            distance_m: u32::from_be_bytes(*distance_m),
            id: RestaurantId(*id),
        };
        let (index, at) = (u64::from_be_bytes(*index), Timestamp(i64::from_be_bytes(*at)));
        Ok(Self::At(ListPosition { index, at, after: Some(after) }))
    }
}

/// Creates the cursor that continues after this row of a list of restaurants.
pub(crate) fn behind(reader: &ListPosition, last: &Rank) -> String {
    let Rank { closed, by, distance_m, id } = last;
    let mut bytes = Vec::with_capacity(RANKED_BYTES);
    bytes.extend(reader.index.to_be_bytes());
    bytes.extend(reader.at.0.to_be_bytes());
    bytes.extend(by.to_be_bytes());
    bytes.extend(distance_m.to_be_bytes());
    bytes.extend(id.0);
    bytes.push((*closed).into());
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Short hash that tells restaurants apart within one search.
type ShortHash = [u8; 5];

/// Results that a search has shown so far. Scores change with every menu, so a position in the list
/// would skip and repeat results.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ShownResults {
    restaurants: BTreeSet<ShortHash>,
    dishes: BTreeSet<ShortHash>,
}

impl ShownResults {
    /// Parses the cursor of a search into the results that earlier pages have shown.
    ///
    /// # Errors
    /// `param_invalid` if the text is no cursor.
    pub(crate) fn parse(text: &str) -> ApiResult<Self> {
        let bytes = URL_SAFE_NO_PAD.decode(text).map_err(|_| wrong())?;
        let (count, marks) = bytes.split_first_chunk().ok_or_else(wrong)?;
        let (marks, rest) = marks.as_chunks();
        let count = usize::from(u16::from_be_bytes(*count));
        let (restaurants, dishes) = marks.split_at_checked(count).ok_or_else(wrong)?;
        if !rest.is_empty() || marks.is_empty() {
            return Err(wrong());
        }
        let set = |marks: &[ShortHash]| marks.iter().copied().collect();
        Ok(Self { restaurants: set(restaurants), dishes: set(dishes) })
    }

    /// Whether earlier pages already showed this restaurant in a section of the search results:
    /// among the restaurants, or with its best dish among the dishes.
    pub(crate) fn has(&self, section: Section, id: RestaurantId) -> bool {
        match section {
            Section::Restaurants => self.restaurants.contains(&mark(id)),
            Section::Dishes => self.dishes.contains(&mark(id)),
        }
    }

    /// Records that a restaurant was shown in a section.
    pub(crate) fn add(&mut self, section: Section, id: RestaurantId) {
        let marks = match section {
            Section::Restaurants => &mut self.restaurants,
            Section::Dishes => &mut self.dishes,
        };
        marks.insert(mark(id));
    }

    /// Encodes the search results shown so far as the cursor for the next page. `None` if there are
    /// none, or too many for a cursor.
    pub(crate) fn cursor(&self) -> Option<String> {
        let Self { restaurants, dishes } = self;
        let count = u16::try_from(restaurants.len()).ok()?;
        let fits = (1..=SHOWN_MOST).contains(&(restaurants.len() + dishes.len()));
        let mut bytes = count.to_be_bytes().to_vec();
        restaurants.iter().chain(dishes).for_each(|mark| bytes.extend(mark));
        fits.then(|| URL_SAFE_NO_PAD.encode(bytes))
    }
}

/// Hashes a restaurant's id to 40 bits. Cutting the id off would not do, since imported ids may
/// differ in only a few bits.
fn mark(id: RestaurantId) -> ShortHash {
    const MIX: u128 = 0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835;
    let number = u128::from_be_bytes(id.0);
    let mixed = (number ^ (number >> 64)).wrapping_mul(MIX).to_be_bytes();
    std::array::from_fn(|place| mixed[place])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(number: u128) -> RestaurantId {
        RestaurantId(number.to_be_bytes())
    }

    #[test]
    fn list_cursor_parses_back_to_the_same_position() {
        let last = Rank { closed: true, by: -436, distance_m: 1_204, id: id(7) };
        let reader = ListPosition { index: 42, at: Timestamp(1_767_225_600_000), after: None };
        let text = behind(&reader, &last);
        let expected = ListPosition { after: Some(last), ..reader };
        assert_eq!(ListCursor::parse(&text).unwrap(), ListCursor::At(expected));
        assert_eq!(ListCursor::parse("40").unwrap(), ListCursor::Rows(40), "of an older program");
        for wrong in ["", "x", "-1", "AAAA", &text[1..], &format!("{text}AA")] {
            assert!(ListCursor::parse(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn search_cursor_parses_back_to_the_same_results() {
        let mut shown = ShownResults::default();
        assert_eq!(shown.cursor(), None, "nothing was shown");
        for number in 0..300 {
            shown.add(Section::Restaurants, id(number));
            shown.add(Section::Dishes, id(number << 64));
        }
        let again = ShownResults::parse(&shown.cursor().unwrap()).unwrap();
        assert_eq!(again, shown);
        assert_eq!((shown.restaurants.len(), shown.dishes.len()), (300, 300), "all are told apart");
        assert!(again.has(Section::Restaurants, id(299)) && !again.has(Section::Dishes, id(299)));
        assert!(!again.has(Section::Restaurants, id(300)));
        for number in 300..1_000 {
            shown.add(Section::Dishes, id(number));
        }
        assert_eq!(shown.cursor(), None, "a head of a request has no room for more");
        for wrong in ["", "x", "AA", "AAAA", "AAFFFF", "20"] {
            assert!(ShownResults::parse(wrong).is_err(), "{wrong}");
        }
    }
}
