//! Rules of level 3 for Web Push, paid messages, tracker apps and certificates.

use super::Scene;
use crate::released::scene::{SAME, YES};
use domain::city::{Certificates, HostCertificate, IssuedCertificate};
use domain::ids::{DeviceId, NoticeId};
use domain::limits::{CERTIFICATE_HOSTS, CERTIFICATE_LETTERS};
use domain::notice::*;
use domain::script::NUMBER;
use domain::sealed::{Digest, Sealed};
use domain::time::Timestamp;
use domain::tracking::{SetTrackerKey, TrackingCommand};
use domain::{Command, Cursor};

const CHANGED: &str = "VersionChanged";

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["courier pat-pocket", "courier sam-pocket"]);
    let (device_id, token) = (DeviceId([9; 16]), Sealed(vec![9]));
    let device = PutDevice { device_id, token, app: Some(PushApp::Courier) };
    scene.send("pat-pocket", about(NoticeCommand::PutDevice(device)), YES);
    trackers(scene);
    paid_messages(scene);
    certificates(scene);
}

fn about(wish: NoticeCommand) -> Command {
    Command::Notice(Box::new(wish))
}

fn trackers(scene: &mut Scene<'_>) {
    let account_id = scene.script.account_id("pat-pocket");
    let courier_id = scene.script.city.accounts[&account_id].courier.unwrap();
    let set = |key: Option<u8>| {
        let wish = SetTrackerKey { courier_id, digest: key.map(|key| Digest([key; 32])) };
        Command::Tracking(Box::new(TrackingCommand::SetTrackerKey(wish)))
    };
    scene.send("sam-pocket", set(Some(1)), "Forbidden");
    for (key, expected) in [(Some(1), YES), (Some(1), SAME), (None, YES), (None, SAME)] {
        scene.send("pat-pocket", set(key), expected);
    }
    scene.send("pat-pocket", set(Some(2)), YES);
}

fn paid_messages(scene: &mut Scene<'_>) {
    let (at, to) =
        (scene.script.city.at, Recipient::Account(scene.script.account_id("pat-pocket")));
    let from = scene.script.city.notified.as_ref().map_or(Cursor::START, |it| it.through);
    let event = Cursor { index: from.index + 1, number: 0 };
    let id = NoticeId::of(NUMBER, event, to, Channel::Sms);
    let notice = Notice {
        id,
        event,
        at,
        kind: NoticeKind::CourierAtDoor,
        about: NoticeDetails::default(),
        to,
        channel: Channel::Sms,
        tries: 0,
        next_at: Some(at),
        error: None,
        sending: None,
        repeated: false,
        revision: 0,
    };
    let record = |from, keep, tried| {
        let (forget, gone) = (Vec::new(), Vec::new());
        about(NoticeCommand::Record(RecordNotices { from, to: event, keep, tried, forget, gone }))
    };
    let result = |tries, result| record(event, Vec::new(), vec![TriedNotice { id, tries, result }]);
    let begin = |nonce, tries: Option<u32>| {
        let attempt = tries.map(|tries| NoticeAttempt { id, tries });
        about(NoticeCommand::Begin(BeginSending { nonce, attempt, daily_limit: 3 }))
    };
    let (later, error) = (at.plus_ms(60_000), || "500".to_owned());
    scene.send("op", begin(1, None), "Forbidden");
    for (command, expected) in [
        (begin(1, Some(0)), "NoticeUnknown"),
        (record(from, vec![notice], Vec::new()), YES),
        (result(0, TryResult::Accepted { until: later }), SAME),
        (begin(1, Some(0)), YES),
        (begin(1, Some(0)), SAME),
        (begin(2, Some(0)), CHANGED),
        (result(0, TryResult::Later { next_at: at, error: error() }), YES),
        // An attempt after a clear refusal is not counted.
        (begin(3, Some(1)), YES),
        (result(1, TryResult::Unknown { next_at: later, error: error() }), YES),
        (result(1, TryResult::Unknown { next_at: later, error: error() }), SAME),
        (result(1, TryResult::Missing), YES),
        (begin(4, Some(1)), CHANGED),
        (begin(4, Some(2)), YES),
        (result(2, TryResult::Accepted { until: later }), YES),
        (result(2, TryResult::Missing), SAME),
        (result(2, TryResult::Later { next_at: at, error: error() }), SAME),
        (result(2, TryResult::GivenUp { error: error() }), YES),
        (result(2, TryResult::Accepted { until: later }), SAME),
        (begin(5, None), YES),
        (begin(6, None), "TooOften"),
    ] {
        scene.send("system", command, expected);
    }
}

fn certificates(scene: &mut Scene<'_>) {
    let store = |revision, hosts: usize, letters: usize| {
        let issued = IssuedCertificate {
            chain: "a".repeat(letters),
            key: Sealed(vec![1]),
            directory: "https://ca.example".to_owned(),
            renew_at: Timestamp(1),
            expires_at: Timestamp(2),
        };
        let host = HostCertificate { issued: Some(issued), ..HostCertificate::default() };
        let hosts = (0..hosts).map(|it| (format!("n{it}.example"), host.clone())).collect();
        Command::StoreCertificates(Box::new(Certificates { account: None, hosts, revision }))
    };
    scene.send("op", store(0, 1, 1), "Forbidden");
    scene.send("system", store(0, CERTIFICATE_HOSTS + 1, 1), "FieldInvalid");
    scene.send("system", store(0, 1, CERTIFICATE_LETTERS + 1), "FieldInvalid");
    scene.send("system", store(0, 1, CERTIFICATE_LETTERS), YES);
    let revision = scene.script.city.index;
    scene.send("system", store(0, 1, CERTIFICATE_LETTERS), SAME);
    scene.send("system", store(0, CERTIFICATE_HOSTS, 1), CHANGED);
    scene.send("system", store(revision, CERTIFICATE_HOSTS, 1), YES);
}
