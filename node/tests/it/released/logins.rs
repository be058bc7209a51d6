//! Limits for passwords and one-time codes. From level 2 on they are counted by network and purpose.

use super::scene::{SAME, Scene, YES};
use domain::Command;
use domain::account::CodePurpose::{self, LogIn, Reset, SignUp};
use domain::account::{
    AttemptCommand, CodeAction, CountWrongPassword, SendCode, UnverifiedLimit, UseCode,
};
use domain::ids::SessionId;
use domain::script::{NUMBER, digest};
use domain::sealed::{Digest, Sealed};
use domain::time::{HOUR_MS, MINUTE_MS};

const TOO_OFTEN: &str = "TooOften";

pub(super) fn tell(scene: &mut Scene<'_>) {
    passwords(scene);
    requested_codes(scene);
    entered_codes(scene);
    strangers(scene);
}

fn login(name: &str) -> Digest {
    digest(&format!("{name}@example.org"))
}

pub(super) fn wrong_password(name: &str, from: Option<&str>) -> Command {
    let count = CountWrongPassword { login: login(name), from: from.map(digest) };
    Command::Attempt(Box::new(AttemptCommand::CountWrongPassword(count)))
}

/// Requests a code. The code is the name of the network, or of the person if there is none.
pub(super) fn send_code(
    name: &str,
    purpose: CodePurpose,
    from: Option<&str>,
    to_strangers: Option<UnverifiedLimit>,
) -> Command {
    let (login, code, from) = (login(name), digest(from.unwrap_or(name)), from.map(digest));
    let send = SendCode { login, purpose, code, from, to_strangers, request: None };
    Command::Attempt(Box::new(AttemptCommand::SendCode(send)))
}

pub(super) fn use_code(name: &str, from: Option<&str>, code: &str) -> Command {
    Command::Attempt(Box::new(AttemptCommand::UseCode(UseCode {
        login: login(name),
        code: digest(code),
        wish: CodeAction::LogIn,
        session_id: SessionId::derive(NUMBER, &[format!("{name} {from:?} {code}").as_bytes()]),
        refresh: digest("refresh"),
        device: Sealed::default(),
        from: from.map(digest),
    })))
}

/// Sends a command as often as it is allowed, and once more.
#[track_caller]
fn exhaust(scene: &mut Scene<'_>, command: Command, allowed: usize, then: &str) {
    for _ in 0..allowed {
        scene.send("anyone", command.clone(), YES);
    }
    scene.send("anyone", command, then);
}

fn passwords(scene: &mut Scene<'_>) {
    // Wrong passwords from before the sign-up do not count.
    exhaust(scene, wrong_password("paula", None), 10, TOO_OFTEN);
    scene.lines(&["signup paula", "login paula session p1 token a"]);
    exhaust(scene, wrong_password("paula", Some("cafe")), 10, TOO_OFTEN);
    scene.line("login paula session p1 token a", SAME);
    for line in [
        "login paula session p2 token a",
        "login paula session p2 token a from cafe",
        "password paula to argon3 at cafe",
        "erase paula password argon2 at cafe",
    ] {
        scene.line(line, TOO_OFTEN);
    }
    scene.line("login paula session p2 token a from home", YES);
    for network in ["train", "hotel"] {
        exhaust(scene, wrong_password("paula", Some(network)), 10, TOO_OFTEN);
    }
    scene.wait(MINUTE_MS - 1);
    scene.line("login paula session p3 token a from home", TOO_OFTEN);
    scene.wait(1);
    scene.line("login paula session p3 token a from cafe", YES);
    exhaust(scene, wrong_password("paula", Some("cafe")), 10, TOO_OFTEN);
    scene.lines(&["password paula to argon3 at home", "erase paula password argon3 at home"]);
}

fn requested_codes(scene: &mut Scene<'_>) {
    exhaust(scene, send_code("rita", Reset, None, None), 5, TOO_OFTEN);
    scene.wait(MINUTE_MS);
    for network in ["n1", "n2", "n3"] {
        exhaust(scene, send_code("rita", LogIn, Some(network), None), 5, TOO_OFTEN);
    }
    scene.wait(HOUR_MS - 1);
    scene.fire_deadlines();
    scene.send("anyone", send_code("rita", LogIn, Some("n4"), None), TOO_OFTEN);
    scene.wait(1);
    scene.send("anyone", send_code("rita", LogIn, Some("n4"), None), YES);
}

fn entered_codes(scene: &mut Scene<'_>) {
    scene.line("signup olga", YES);
    let request = |scene: &mut Scene<'_>, network| {
        scene.send("anyone", send_code("olga", LogIn, Some(network), None), YES);
    };
    // Guesses from another network do not use up the code.
    request(scene, "m1");
    exhaust(scene, use_code("olga", Some("m2"), "guess"), 5, "CodeWrong");
    scene.send("anyone", wrong_password("olga", Some("m1")), YES);
    scene.send("anyone", use_code("olga", Some("m1"), "m1"), YES);
    // Guesses from its own network do.
    request(scene, "m3");
    exhaust(scene, use_code("olga", Some("m3"), "guess"), 5, "CodeWrong");
    // The newest code works from any network, once.
    request(scene, "m4");
    scene.wait(5 * MINUTE_MS - 1);
    scene.send("anyone", use_code("olga", Some("m5"), "m4"), YES);
    scene.send("anyone", use_code("olga", Some("m4"), "m4"), "CodeWrong");
    request(scene, "m6");
    scene.wait(5 * MINUTE_MS);
    scene.send("anyone", use_code("olga", Some("m6"), "m6"), "CodeWrong");
}

/// Requests codes for contacts that nobody has verified. One network gets a fifth of them.
fn strangers(scene: &mut Scene<'_>) {
    let code = |name: &str, purpose, most, network: &str| {
        send_code(name, purpose, None, Some(UnverifiedLimit { most, network: digest(network) }))
    };
    exhaust(scene, code("s1", SignUp, 0, "x1"), 1, TOO_OFTEN);
    exhaust(scene, code("s2", SignUp, 10, "x2"), 2, TOO_OFTEN);
    exhaust(scene, code("s3", SignUp, 11, "x3"), 3, TOO_OFTEN);
    exhaust(scene, code("s4", SignUp, 7, "x4"), 1, TOO_OFTEN);
    // No request is refused, but the unverified account gets no code.
    for (name, guess) in [("early", "CodeWrong"), ("olga", YES), ("unknown", YES)] {
        scene.send("anyone", code(name, LogIn, 7, "x5"), YES);
        scene.send("anyone", use_code(name, None, "guess"), guess);
    }
    scene.wait(HOUR_MS - 1);
    scene.send("anyone", code("s5", SignUp, 7, "x2"), TOO_OFTEN);
    scene.wait(1);
    scene.send("anyone", code("s5", SignUp, 7, "x2"), YES);
}
