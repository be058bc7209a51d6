//! Commands for the log that the domain's language for test scenarios cannot express: those that
//! nodes propose themselves, one-time codes, and messages.

use domain::account::{
    AttemptCommand, CodeAction, CodePurpose, CountWrongPassword, FindPeople, OpenSession, SendCode,
    UseCode,
};
use domain::city::TrimFeed;
use domain::courier::{ApproveCourier, SignUpCourier, Vehicle};
use domain::ids::{DeviceId, NoticeId};
use domain::notice::{
    AlertPhone, Channel, DropDevice, Notice, NoticeCommand, NoticeDetails, NoticeKind, PutDevice,
    Recipient, RecordNotices, RetryNotice, SetAlertPhone, SetPreferences, Topic, TriedNotice,
    TryResult,
};
use domain::payment::{DifferenceKind, RecordDifference};
use domain::script::{NUMBER, Script, digest};
use domain::sealed::Sealed;
use domain::time::{MINUTE_MS, Timestamp};
use domain::{AccessCommand, Actor, Command, Cursor, Verdict};
use std::collections::{BTreeMap, BTreeSet};

/// Number of log entries whose events are deleted.
const TRIMMED: u64 = 60;

struct CommandWriter<'a> {
    script: &'a mut Script,
    at: Timestamp,
}

impl CommandWriter<'_> {
    /// Adds a command that the city must accept and that must change its data.
    fn tell(&mut self, actor: &Actor, command: Command) {
        self.at = self.at.plus_ms(1_000);
        let verdict = self.script.propose(self.at, actor.clone(), command.clone()).verdict;
        assert!(matches!(verdict, Verdict::Yes { changed: true, .. }), "{command:?}: {verdict:?}");
    }

    fn person(&mut self, name: &str) -> Actor {
        let account_id = self.script.account_id(name);
        let epoch = self.script.city.accounts[&account_id].epoch;
        Actor::Account { account_id, session_id: Some(self.script.session_id(name)), epoch }
    }

    fn attempt(&mut self, wish: AttemptCommand) {
        self.tell(&Actor::Anyone, Command::Attempt(Box::new(wish)));
    }

    fn notice(&mut self, actor: &Actor, wish: NoticeCommand) {
        self.tell(actor, Command::Notice(Box::new(wish)));
    }
}

pub(super) fn tell(script: &mut Script) {
    let at = script.city.at;
    let mut teller = CommandWriter { script, at };
    codes(&mut teller);
    courier(&mut teller);
    wishes(&mut teller);
    messages(&mut teller);
    for (kind, ours) in [(DifferenceKind::OnlyTheirs, ""), (DifferenceKind::Status, "captured")] {
        let wish = RecordDifference {
            gateway_ref: "ch_77".to_owned(),
            payment_id: None,
            kind,
            ours: ours.to_owned(),
            theirs: "voided".to_owned(),
        };
        teller.tell(&Actor::System, Command::RecordDifference(wish));
    }
    teller.tell(&Actor::System, Command::TrimFeed(TrimFeed { upto: TRIMMED }));
}

/// Adds commands with one-time codes: a customer registers, sets a new password, and logs in.
fn codes(teller: &mut CommandWriter<'_>) {
    let sign_up = teller.script.sign_up_of("zoe");
    let login = sign_up.login;
    teller.attempt(AttemptCommand::CountWrongPassword(CountWrongPassword { login, from: None }));
    let reset = CodeAction::Reset("argon3".to_owned());
    let wishes = [
        (CodePurpose::SignUp, CodeAction::SignUp(Box::new(sign_up.clone())), "by code"),
        (CodePurpose::LogIn, CodeAction::LogIn, "in a hurry"),
        (CodePurpose::Reset, reset, "zoe"),
    ];
    for (purpose, wish, session) in wishes {
        let code = digest(session);
        teller.attempt(AttemptCommand::SendCode(SendCode {
            login,
            purpose,
            code,
            from: None,
            to_strangers: None,
            request: None,
        }));
        let use_code = UseCode {
            login,
            code,
            wish,
            session_id: teller.script.session_id(session),
            refresh: digest("refresh"),
            device: Sealed(b"a phone".to_vec()),
            from: None,
        };
        teller.attempt(AttemptCommand::UseCode(use_code));
    }
    let op = OpenSession {
        session_id: teller.script.session_id("op"),
        account_id: teller.script.account_id("op"),
        password: digest("argon2"),
        refresh: digest("refresh"),
        device: Sealed::default(),
        from: None,
    };
    teller.tell(&Actor::Anyone, Command::OpenSession(op));
}

/// Adds commands by which a customer applies as a courier and an operator approves her.
fn courier(teller: &mut CommandWriter<'_>) {
    let (zoe, op) = (teller.person("zoe"), teller.person("op"));
    let (courier_id, account_id) =
        (teller.script.courier_id("zoe"), teller.script.account_id("zoe"));
    let wish = SignUpCourier { courier_id, account_id, vehicle: Vehicle::Bicycle };
    teller.tell(&zoe, Command::SignUpCourier(wish));
    teller.tell(&op, Command::ApproveCourier(ApproveCourier { courier_id }));
}

/// Adds commands that set a person's preferences for messages and a restaurant's phone number, and
/// that record an operator's search for people.
fn wishes(teller: &mut CommandWriter<'_>) {
    let (zoe, op) = (teller.person("zoe"), teller.person("op"));
    let channels = BTreeMap::from([(Topic::Orders, BTreeSet::from([Channel::Push]))]);
    let prefer = SetPreferences { language: Some("pt".to_owned()), channels, quiet: None };
    teller.notice(&zoe, NoticeCommand::Prefer(prefer));
    for device in [1, 2] {
        let (device_id, token) = (DeviceId([device; 16]), Sealed(vec![device]));
        teller.notice(&zoe, NoticeCommand::PutDevice(PutDevice { device_id, token, app: None }));
    }
    let device_id = DeviceId([1; 16]);
    teller.notice(&zoe, NoticeCommand::DropDevice(DropDevice { device_id }));
    let restaurant_id = *teller.script.city.restaurants.keys().next().expect("a kitchen");
    let phone = Some(AlertPhone { number: Sealed(b"1".to_vec()), digest: digest("1") });
    teller.notice(&op, NoticeCommand::Phone(SetAlertPhone { restaurant_id, phone }));
    let found = vec![teller.script.account_id("zoe")];
    let look = AccessCommand::Find(FindPeople { asked: digest("zoe"), found });
    teller.tell(&op, Command::Access(Box::new(look)));
}

/// Adds commands about messages that wait, are dropped, are retried, and are deleted.
fn messages(teller: &mut CommandWriter<'_>) {
    let to = Recipient::Account(teller.script.account_id("zoe"));
    let notice = |number: u32, at: Timestamp, waits: bool| {
        let event = Cursor { index: 3, number };
        Notice {
            id: NoticeId::of(NUMBER, event, to, Channel::Sms),
            event,
            at,
            kind: NoticeKind::OrderCancelled,
            about: NoticeDetails::default(),
            to,
            channel: Channel::Sms,
            tries: 1,
            next_at: waits.then(|| at.plus_ms(30 * 24 * 60 * MINUTE_MS)),
            error: None,
            sending: None,
            repeated: false,
            revision: 0,
        }
    };
    let (waits, failed, gone) =
        (notice(0, teller.at, true), notice(1, teller.at, false), notice(2, teller.at, true));
    let through = teller.script.city.notified.as_ref().map_or(Cursor::START, |it| it.through);
    let step = Cursor { index: through.index + 4, number: 0 };
    let none = RecordNotices {
        from: step,
        to: step,
        keep: Vec::new(),
        tried: Vec::new(),
        forget: Vec::new(),
        gone: Vec::new(),
    };
    let keep = vec![waits, failed.clone(), gone.clone()];
    let first = RecordNotices { from: through, keep, ..none.clone() };
    teller.notice(&Actor::System, NoticeCommand::Record(first));
    let given_up = TryResult::GivenUp { error: "no such number".to_owned() };
    let tried = vec![TriedNotice { id: gone.id, tries: 1, result: given_up }];
    teller.notice(&Actor::System, NoticeCommand::Record(RecordNotices { tried, ..none }));
    let op = teller.person("op");
    teller.notice(&op, NoticeCommand::Retry(RetryNotice { notice_id: failed.id }));
}
