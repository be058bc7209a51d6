//! Binary frames of couriers and fleets, and the message with positions between nodes.

use api::pings::{self, Ack, Frame, Status};
use domain::ids::CourierId;
use domain::position::Position;
use domain::time::Timestamp;
use geo_index::message::{DeviceState, Layout, PositionsMessage, WireDevice};
use geo_index::{Area, Ping, Stamp, haversine_m};

const CENTRE: Position = Position { lat_e7: 435_500_000, lng_e7: -59_200_000 };
const NOW: Timestamp = Timestamp(1_798_670_405_000);

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let (mut track, mut batch, position) = (Vec::new(), Vec::new(), CENTRE);
    let (speed_mps, heading_deg) = (Some(4.5), Some(270));
    let motion = pings::Motion::new(speed_mps, heading_deg);
    pings::encode_track(&mut track, 7, motion, &[pings::TrackPoint { time_ms: 9, position }; 3]);
    let of_fleet = pings::FleetPosition { courier: 5, age_ms: 300, position, motion };
    pings::encode_batch(&mut batch, 7, &[of_fleet; 2]);
    let (courier, stamp) = (CourierId([7; 16]), Stamp::of_time(0, NOW));
    let ping = Ping { courier, stamp, at: NOW, position, speed_mps, heading_deg };
    let device = DeviceState { mock_location: true, accuracy_m: Some(9), tracker_at: Some(NOW) };
    let [fields, packed] = [Layout::Fields, Layout::Packed].map(|layout| {
        let devices = vec![(courier, device).into()];
        PositionsMessage { devices, ..message_of(layout, ping) }.to_bytes()
    });
    let (status, ack) = (Status::default().encode(), Ack::default().encode());
    vec![track, batch, status.into(), ack.into(), fields, packed]
}

pub(crate) fn check(bytes: &[u8]) -> bool {
    let frame = Frame::decode(bytes).map(|frame| check_frame(frame, bytes.len()));
    PositionsMessage::from_bytes(bytes.to_vec().into()).map(check_message).or(frame.ok()).is_some()
}

/// Checks that a frame says the same, in as many bytes, after it was encoded again.
fn check_frame(frame: Frame<'_>, length: usize) {
    let mut bytes = Vec::new();
    match frame {
        Frame::Track(track) => {
            let points: Vec<_> = track.points().inspect(|it| check_place(it.position)).collect();
            assert_eq!(points.last().map(|it| it.time_ms), Some(track.last_time_ms()));
            pings::encode_track(&mut bytes, track.seq, track.motion, &points);
        }
        Frame::Batch(batch) => {
            pings::encode_batch(&mut bytes, batch.seq, &Vec::from_iter(batch.positions()));
        }
        Frame::Status(status) => bytes.extend(status.encode()),
        Frame::Ack(ack) => bytes.extend(ack.encode()),
    }
    assert_eq!(bytes.len(), length);
    match (frame, Frame::decode(&bytes)) {
        // A step beyond the range of coordinates is shortened, so the bytes may differ.
        (Frame::Track(first), Ok(Frame::Track(again))) => {
            assert!(first.points().eq(again.points()))
        }
        (_, again) => assert_eq!(again, Ok(frame)),
    }
}

/// Checks that a node can pass on what it has heard, in both layouts.
fn check_message(message: PositionsMessage) {
    for device in message.devices.iter().filter_map(WireDevice::read) {
        assert_eq!(WireDevice::from(device).read(), Some(device));
    }
    // Only ages that fit 32 bits can be packed.
    let kept =
        |it: Ping| (it.courier, it.stamp, it.position, NOW.ms_since(it.at).clamp(0, 1 << 30));
    for ping in message.pings() {
        check_place(ping.position);
        for layout in [Layout::Fields, Layout::Packed] {
            let again = PositionsMessage::from_bytes(message_of(layout, ping).to_bytes().into());
            assert!(again.is_some_and(|it| it.pings().map(kept).eq([kept(ping)])), "{ping:?}");
        }
    }
}

/// Checks the only guard for binary coordinates: a city contains nothing far away or out of range.
fn check_place(place: Position) {
    if Area::around(CENTRE, 10_000.0).expect("the area is valid").contains(place) {
        assert!(haversine_m(CENTRE, place) < 15_000.0 && place.lng().abs() <= 180.0, "{place:?}");
    }
}

fn message_of(layout: Layout, ping: Ping) -> PositionsMessage {
    let mut message = PositionsMessage::default();
    message.put_positions(layout, NOW, [ping].into_iter());
    message
}
