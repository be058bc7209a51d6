//! The message in which nodes send each other the positions of couriers, as Protocol Buffers.
//!
//! The first release knows only the field `positions`, and ignores the others.

use crate::{Ping, Stamp};
use bytes::Bytes;
use domain::ids::CourierId;
use domain::position::Position;
use domain::time::Timestamp;
use prost::Message;

/// Bytes of a packed position. Its little-endian fields are the courier's id (16), the stamp (2 and
/// 2), the age in milliseconds (4), latitude and longitude (4 each), the speed (4, NaN if unknown)
/// and the heading (2).
const RECORD: usize = 38;
/// Value of the heading in a packed position if it is unknown.
const NO_HEADING: u16 = u16::MAX;

/// Statement of a courier's device about the quality of its positions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DeviceState {
    /// True if an app on the device simulates the positions.
    pub mock_location: bool,
    /// Accuracy of the positions in metres. `None` if it is unknown.
    pub accuracy_m: Option<u8>,
    /// Time of the last position from a tracker app. `None` if the courier's own app has reported
    /// since.
    pub tracker_at: Option<Timestamp>,
}

/// Form of the positions in a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layout {
    /// One nested message for each position. Every release reads it.
    Fields,
    /// Records of fixed size, which need no allocation for each position. Nodes read them from
    /// feature level 2 on.
    Packed,
}

/// Message with courier positions from one node to the others.
#[derive(Clone, PartialEq, Message)]
pub struct PositionsMessage {
    /// Positions in the layout [`Layout::Fields`].
    #[prost(message, repeated, tag = "1")]
    pub positions: Vec<WirePosition>,
    /// Positions in the layout [`Layout::Packed`].
    #[prost(bytes = "bytes", tag = "2")]
    pub packed: Bytes,
    /// Time from which the ages of packed positions are counted.
    #[prost(sint64, tag = "3")]
    pub packed_at_ms: i64,
    #[prost(message, repeated, tag = "4")]
    pub devices: Vec<WireDevice>,
    /// True if the sender has just started, and wants all positions.
    #[prost(bool, tag = "5")]
    pub asks: bool,
    /// True if the sender is sending all its positions, because a node has asked.
    #[prost(bool, tag = "6")]
    pub answers: bool,
}

/// A position in the layout [`Layout::Fields`].
#[derive(Clone, PartialEq, Message)]
pub struct WirePosition {
    #[prost(bytes = "vec", tag = "1")]
    courier: Vec<u8>,
    #[prost(uint32, tag = "2")]
    conn: u32,
    #[prost(uint32, tag = "3")]
    seq: u32,
    #[prost(sint64, tag = "4")]
    at_ms: i64,
    #[prost(sfixed32, tag = "5")]
    lat_e7: i32,
    #[prost(sfixed32, tag = "6")]
    lng_e7: i32,
    #[prost(float, optional, tag = "7")]
    speed_mps: Option<f32>,
    #[prost(uint32, optional, tag = "8")]
    heading_deg: Option<u32>,
}

/// A courier's id with the fields of [`DeviceState`].
#[derive(Clone, PartialEq, Message)]
pub struct WireDevice {
    #[prost(bytes = "vec", tag = "1")]
    courier: Vec<u8>,
    #[prost(bool, tag = "2")]
    mock_location: bool,
    #[prost(uint32, optional, tag = "3")]
    accuracy_m: Option<u32>,
    #[prost(sint64, optional, tag = "4")]
    tracker_at_ms: Option<i64>,
}

impl PositionsMessage {
    /// Decodes a message. `None` if the bytes are malformed.
    pub fn from_bytes(bytes: Bytes) -> Option<Self> {
        Self::decode(bytes).ok()
    }

    /// Encodes the message.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.encode_to_vec()
    }

    /// Sets the positions of the message, and returns their number.
    pub fn put_positions(
        &mut self,
        layout: Layout,
        now: Timestamp,
        pings: impl Iterator<Item = Ping>,
    ) -> usize {
        match layout {
            Layout::Fields => {
                self.positions = pings.map(|ping| WirePosition::of(&ping)).collect();
                self.positions.len()
            }
            Layout::Packed => {
                let records: Vec<[u8; RECORD]> = pings.map(|ping| pack(&ping, now)).collect();
                let count = records.len();
                (self.packed, self.packed_at_ms) = (records.into_flattened().into(), now.0);
                count
            }
        }
    }

    /// Lists the valid positions of both layouts.
    pub fn pings(&self) -> impl Iterator<Item = Ping> {
        let (records, _) = self.packed.as_chunks::<RECORD>();
        let packed = records.iter().map(|record| unpack(record, Timestamp(self.packed_at_ms)));
        self.positions.iter().filter_map(WirePosition::ping).chain(packed)
    }
}

fn pack(ping: &Ping, now: Timestamp) -> [u8; RECORD] {
    let age_ms = now.ms_since(ping.at).clamp(i32::MIN.into(), i32::MAX.into()) as i32;
    let mut record = [0; RECORD];
    record[..16].copy_from_slice(&ping.courier.0);
    record[16..18].copy_from_slice(&ping.stamp.conn.to_le_bytes());
    record[18..20].copy_from_slice(&ping.stamp.seq.to_le_bytes());
    record[20..24].copy_from_slice(&age_ms.to_le_bytes());
    record[24..28].copy_from_slice(&ping.position.lat_e7.to_le_bytes());
    record[28..32].copy_from_slice(&ping.position.lng_e7.to_le_bytes());
    record[32..36].copy_from_slice(&ping.speed_mps.unwrap_or(f32::NAN).to_le_bytes());
    record[36..].copy_from_slice(&ping.heading_deg.unwrap_or(NO_HEADING).to_le_bytes());
    record
}

fn unpack(record: &[u8; RECORD], packed_at: Timestamp) -> Ping {
    fn field<const N: usize>(record: &[u8; RECORD], at: usize) -> [u8; N] {
        std::array::from_fn(|place| record[at + place])
    }
    let short = |at| u16::from_le_bytes(field(record, at));
    let long = |at| i32::from_le_bytes(field(record, at));
    Ping {
        courier: CourierId(field(record, 0)),
        stamp: Stamp { conn: short(16), seq: short(18) },
        at: packed_at.plus_ms(-i64::from(long(20))),
        position: Position { lat_e7: long(24), lng_e7: long(28) },
        speed_mps: Some(f32::from_le_bytes(field(record, 32))).filter(|speed| !speed.is_nan()),
        heading_deg: Some(short(36)).filter(|heading| *heading != NO_HEADING),
    }
}

impl WirePosition {
    fn of(ping: &Ping) -> Self {
        Self {
            courier: ping.courier.0.to_vec(),
            conn: u32::from(ping.stamp.conn),
            seq: u32::from(ping.stamp.seq),
            at_ms: ping.at.0,
            lat_e7: ping.position.lat_e7,
            lng_e7: ping.position.lng_e7,
            speed_mps: ping.speed_mps,
            heading_deg: ping.heading_deg.map(u32::from),
        }
    }

    fn ping(&self) -> Option<Ping> {
        Some(Ping {
            courier: CourierId(self.courier.as_slice().try_into().ok()?),
            stamp: Stamp {
                conn: u16::try_from(self.conn).ok()?,
                seq: u16::try_from(self.seq).ok()?,
            },
            at: Timestamp(self.at_ms),
            position: Position { lat_e7: self.lat_e7, lng_e7: self.lng_e7 },
            speed_mps: self.speed_mps,
            heading_deg: self.heading_deg.and_then(|deg| u16::try_from(deg).ok()),
        })
    }
}

impl From<(CourierId, DeviceState)> for WireDevice {
    fn from((courier, device): (CourierId, DeviceState)) -> Self {
        let accuracy_m = device.accuracy_m.map(u32::from);
        let (mock_location, tracker_at_ms) =
            (device.mock_location, device.tracker_at.map(|it| it.0));
        Self { courier: courier.0.to_vec(), mock_location, accuracy_m, tracker_at_ms }
    }
}

impl WireDevice {
    /// Returns the courier and the state of their device. `None` if the id is invalid.
    pub fn read(&self) -> Option<(CourierId, DeviceState)> {
        let courier = CourierId(self.courier.as_slice().try_into().ok()?);
        let accuracy_m = self.accuracy_m.map(|metres| u8::try_from(metres).unwrap_or(u8::MAX));
        let tracker_at = self.tracker_at_ms.map(Timestamp);
        Some((courier, DeviceState { mock_location: self.mock_location, accuracy_m, tracker_at }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const NOW: Timestamp = Timestamp(1_000);

    /// The whole message as the first release defines it.
    #[derive(Clone, PartialEq, Message)]
    struct FirstReleaseMessage {
        #[prost(message, repeated, tag = "1")]
        positions: Vec<WirePosition>,
    }

    fn sample() -> Ping {
        Ping {
            courier: CourierId([7; 16]),
            stamp: Stamp { conn: 1, seq: 2 },
            at: Timestamp(997),
            position: Position { lat_e7: 4, lng_e7: -5 },
            speed_mps: Some(2.0),
            heading_deg: Some(6),
        }
    }

    fn message_of(layout: Layout, pings: &[Ping]) -> PositionsMessage {
        let mut message = PositionsMessage::default();
        assert_eq!(message.put_positions(layout, NOW, pings.iter().copied()), pings.len());
        message
    }

    #[test]
    fn golden_bytes_of_positions_between_nodes_do_not_change() {
        let after_id = [
            16, 1, 24, 2, 32, 202, 15, 45, 4, 0, 0, 0, 53, 251, 255, 255, 255, 61, 0, 0, 0, 64, 64,
            6,
        ];
        let fields = [&[10, 42, 10, 16][..], &[7; 16], &after_id].concat();
        assert_eq!(message_of(Layout::Fields, &[sample()]).encode_to_vec(), fields);
        let after_id = [1, 0, 2, 0, 3, 0, 0, 0, 4, 0, 0, 0, 251, 255, 255, 255, 0, 0, 0, 64, 6, 0];
        let packed = [&[18, 38][..], &[7; 16], &after_id, &[24, 208, 15]].concat();
        assert_eq!(message_of(Layout::Packed, &[sample()]).encode_to_vec(), packed);
    }

    #[test]
    fn first_release_reads_the_positions_of_a_message_with_newer_fields() {
        let device = DeviceState { mock_location: true, accuracy_m: Some(9), tracker_at: None };
        let devices = vec![WireDevice::from((sample().courier, device))];
        assert_eq!(devices[0].read(), Some((sample().courier, device)));
        let message = message_of(Layout::Fields, &[sample()]);
        let bytes = PositionsMessage { asks: true, answers: true, devices, ..message };
        let read = FirstReleaseMessage::decode(&bytes.encode_to_vec()[..]).unwrap();
        assert_eq!(read.positions[0].ping(), Some(sample()));
    }

    #[test]
    fn incomplete_positions_in_a_message_are_ignored() {
        let mut message = message_of(Layout::Packed, &[sample(); 2]);
        message.packed.truncate(2 * RECORD - 1);
        message.positions.push(WirePosition { courier: vec![7], ..WirePosition::of(&sample()) });
        assert_eq!(message.pings().collect::<Vec<_>>(), [sample()]);
    }

    proptest! {
        #[test]
        fn position_arrives_unchanged_in_both_layouts(
            (id, conn, seq, age_ms) in any::<([u8; 16], u16, u16, i32)>(),
            (lat_e7, lng_e7) in any::<(i32, i32)>(),
            speed_mps in prop::option::of(0.0..1e6f32),
            heading_deg in prop::option::of(0..360u16),
        ) {
            let (courier, stamp) = (CourierId(id), Stamp { conn, seq });
            let (at, position) = (NOW.plus_ms(-i64::from(age_ms)), Position { lat_e7, lng_e7 });
            let pings = [Ping { courier, stamp, at, position, speed_mps, heading_deg }, sample()];
            for layout in [Layout::Fields, Layout::Packed] {
                let bytes = message_of(layout, &pings).encode_to_vec();
                let read = PositionsMessage::decode(&bytes[..]).unwrap();
                prop_assert_eq!(read.pings().collect::<Vec<_>>(), pings);
            }
        }
    }
}
