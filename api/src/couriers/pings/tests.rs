use super::*;
use proptest::prelude::*;

fn point(time_ms: u32, lat_e7: i32, lng_e7: i32) -> TrackPoint {
    TrackPoint { time_ms, position: Position { lat_e7, lng_e7 } }
}

fn track_of(points: &[TrackPoint]) -> Vec<u8> {
    let mut bytes = Vec::new();
    encode_track(&mut bytes, 7, Motion::new(Some(4.5), Some(270)), points);
    bytes
}

fn batch_of(count: usize) -> Vec<u8> {
    let position = Position { lat_e7: 258, lng_e7: -2 };
    let one = FleetPosition { courier: 5, age_ms: 300, position, motion: Motion::UNKNOWN };
    let mut bytes = Vec::new();
    encode_batch(&mut bytes, 7, &vec![one; count]);
    bytes
}

#[test]
fn golden_bytes_of_position_frames_do_not_change() {
    assert_eq!(
        track_of(&[point(1_000, 258, -2), point(1_500, 257, 1)]),
        [1, 2, 7, 0, 232, 3, 0, 0, 2, 1, 0, 0, 254, 255, 255, 255, 9, 135, 25, 255, 255, 3, 0]
    );
    assert_eq!(
        batch_of(1),
        [2, 0, 7, 0, 5, 0, 0, 0, 44, 1, 2, 1, 0, 0, 254, 255, 255, 255, 255, 255]
    );
    let status = Status { mock_location: true, battery_percent: Some(80), accuracy_m: None };
    assert_eq!(status.encode(), [3, 1, 80, 255]);
    let ack = Ack { seq: 7, taken: 256, stale: 2, refused: 3 };
    assert_eq!(ack.encode(), [4, 0, 7, 0, 0, 1, 0, 0, 2, 0, 0, 0, 3, 0, 0, 0]);
}

#[test]
fn frame_of_unknown_type_or_wrong_length_is_rejected() {
    for unknown in [&[][..], &[0], &[5, 0, 0, 0], b"{}"] {
        assert_eq!(Frame::decode(unknown), Err(FrameError::Type));
    }
    let track = track_of(&[point(0, 0, 0), point(20, 1, 1)]);
    let (status, ack) = (Status::default().encode(), Ack::default().encode());
    for valid in [&track[..], &batch_of(2), &status, &ack] {
        assert!(Frame::decode(valid).is_ok());
        for wrong in [&valid[..1], &valid[..valid.len() - 1], &[valid, &[0]].concat()] {
            assert_eq!(Frame::decode(wrong), Err(FrameError::Length), "{wrong:?}");
        }
    }
    for count in [0, 1, 3] {
        let miscounted = [&[TRACK, count], &track[2..]].concat();
        assert_eq!(Frame::decode(&miscounted), Err(FrameError::Length));
    }
    assert_eq!(Ack::decode(&status), Err(FrameError::Type));
}

#[test]
fn frame_with_more_positions_than_the_limit_is_rejected() {
    let mut track = track_of(&[point(0, 0, 0); TRACK_POINTS + 1]);
    assert_eq!(usize::from(track[1]), TRACK_POINTS, "the encoder stops at the limit");
    track[1] += 1;
    track.extend([0; STEP]);
    assert_eq!(Frame::decode(&track), Err(FrameError::Length));
    let mut batch = batch_of(BATCH_POSITIONS + 1);
    assert!(Frame::decode(&batch).is_ok(), "the encoder stops at the limit");
    batch.extend([0; RECORD]);
    assert_eq!(Frame::decode(&batch), Err(FrameError::Length));
}

#[test]
fn invalid_speed_and_heading_become_unknown() {
    for speed in [f32::NAN, -1.0] {
        assert_eq!(Motion::new(Some(speed), Some(360)), Motion::UNKNOWN);
    }
    assert_eq!((Motion::UNKNOWN.speed_mps(), Motion::UNKNOWN.heading_deg()), (None, None));
    let fast = Motion::new(Some(1_000.0), Some(359));
    assert_eq!((fast.speed_mps(), fast.heading_deg()), (Some(127.0), Some(358)));
}

fn fleet_position() -> impl Strategy<Value = FleetPosition> {
    any::<(u32, u16, i32, i32, u8, u8)>().prop_map(
        |(courier, age_ms, lat_e7, lng_e7, speed, heading)| FleetPosition {
            courier,
            age_ms,
            position: Position { lat_e7, lng_e7 },
            motion: Motion { speed, heading },
        },
    )
}

proptest! {
    #[test]
    fn track_keeps_positions_exactly_and_times_within_20_ms(
        start in any::<(u32, i32, i32)>(),
        steps in prop::collection::vec((0..6_000u32, -36_000..36_000, -36_000..36_000), 0..80),
    ) {
        let mut points = vec![point(start.0, start.1, start.2)];
        for (ms, north, east) in steps {
            let TrackPoint { time_ms, position } = points[points.len() - 1];
            let lat = position.lat_e7.wrapping_add(north);
            let lng = position.lng_e7.wrapping_add(east);
            points.push(point(time_ms.wrapping_add(ms), lat, lng));
        }
        let mut decoded: Vec<TrackPoint> = Vec::new();
        while decoded.len() < points.len() {
            let bytes = track_of(&points[decoded.len()..]);
            let Ok(Frame::Track(track)) = Frame::decode(&bytes) else { panic!("{bytes:?}") };
            decoded.extend(track.points());
            prop_assert_eq!(track.last_time_ms(), decoded[decoded.len() - 1].time_ms);
        }
        prop_assert_eq!(decoded.len(), points.len());
        for (sent, read) in points.iter().zip(decoded) {
            prop_assert_eq!(sent.position, read.position);
            prop_assert!(sent.time_ms.wrapping_sub(read.time_ms) < STEP_MS);
        }
    }

    #[test]
    fn batch_is_decoded_to_the_positions_that_were_encoded(
        seq in any::<u16>(),
        positions in prop::collection::vec(fleet_position(), 0..40),
    ) {
        let mut bytes = Vec::new();
        prop_assert_eq!(encode_batch(&mut bytes, seq, &positions), positions.len());
        let Ok(Frame::Batch(batch)) = Frame::decode(&bytes) else { panic!("{bytes:?}") };
        prop_assert_eq!((batch.seq, batch.positions().collect::<Vec<_>>()), (seq, positions));
    }

    #[test]
    fn status_and_ack_are_decoded_to_what_was_encoded(
        mock_location in any::<bool>(),
        battery_percent in prop::option::of(0..=100u8),
        accuracy_m in prop::option::of(0..255u8),
        (seq, taken, stale, refused) in any::<(u16, u32, u32, u32)>(),
    ) {
        let status = Status { mock_location, battery_percent, accuracy_m };
        let ack = Ack { seq, taken, stale, refused };
        let (status_bytes, ack_bytes) = (status.encode(), ack.encode());
        prop_assert_eq!(Frame::decode(&status_bytes), Ok(Frame::Status(status)));
        prop_assert_eq!(Frame::decode(&ack_bytes), Ok(Frame::Ack(ack)));
    }

    #[test]
    fn random_bytes_are_rejected_or_yield_as_many_positions_as_their_length_says(
        kind in 0..6u8,
        count in 0..5u8,
        rest in prop::collection::vec(any::<u8>(), 0..40),
    ) {
        let bytes = [&[kind, count], &rest[..]].concat();
        let expected = match Frame::decode(&bytes) {
            Ok(Frame::Track(track)) => TRACK_HEAD + (track.points().count() - 1) * STEP,
            Ok(Frame::Batch(batch)) => BATCH_HEAD + batch.positions().count() * RECORD,
            Ok(Frame::Status(_)) => 4,
            Ok(Frame::Ack(_)) => 16,
            Err(error) => {
                prop_assert_eq!(error == FrameError::Type, !(TRACK..=ACK).contains(&kind));
                bytes.len()
            }
        };
        prop_assert_eq!(bytes.len(), expected);
    }
}
