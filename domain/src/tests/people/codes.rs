//! Limits for one-time codes and wrong passwords.

use crate::account::{
    AttemptCommand, CodeAction, CodePurpose, CountWrongPassword, OpenSession, SendCode, SignUp,
    UnverifiedLimit, UseCode,
};
use crate::deadline::{Deadline, Due};
use crate::ids::SessionId;
use crate::script::{Script, digest};
use crate::sealed::{Digest, Sealed};
use crate::time::{MINUTE_MS, Timestamp};
use crate::{Actor, Command, Level, Rejection, Verdict};

struct CodeLogin {
    script: Script,
    login: Digest,
    /// Hash of the IP network that the person's requests come from. `None` if limits are not
    /// counted per network.
    from: Option<Digest>,
    /// Hourly limit for one-time codes sent to unverified contacts.
    to_strangers: Option<UnverifiedLimit>,
    /// Number of sessions requested so far.
    asked: u8,
}

impl CodeLogin {
    /// Creates a person. They have an account if `known` is true.
    fn of(name: &str, known: bool) -> (Self, SignUp) {
        let mut script = Script::new();
        script.run("11:00:00 open r1");
        let wish = script.sign_up_of(name);
        if known {
            let at = script.city.at;
            script.propose(at, Actor::Anyone, Command::SignUp(wish.clone()));
        }
        (Self { script, login: wish.login, from: None, to_strangers: None, asked: 0 }, wish)
    }

    fn tries(&mut self, after_ms: i64, wish: AttemptCommand) -> Verdict {
        let at = self.script.city.at.plus_ms(after_ms);
        let command = Command::Attempt(Box::new(wish));
        self.script.propose(at, Actor::Anyone, command).verdict
    }

    fn send(&mut self, after_ms: i64, purpose: CodePurpose, code: &str) -> Verdict {
        let Self { login, from, to_strangers, .. } = *self;
        let wish =
            SendCode { login, purpose, code: digest(code), from, to_strangers, request: None };
        self.tries(after_ms, AttemptCommand::SendCode(wish))
    }

    /// Enters a code. Returns whether it opened a session, or the rejection.
    fn say(&mut self, after_ms: i64, code: &str, wish: CodeAction) -> Result<bool, Rejection> {
        self.asked += 1;
        let session_id = SessionId([self.asked; 16]);
        let wish = UseCode {
            login: self.login,
            code: digest(code),
            wish,
            session_id,
            refresh: digest("refresh"),
            device: Sealed::default(),
            from: self.from,
        };
        match self.tries(after_ms, AttemptCommand::UseCode(wish)) {
            Verdict::Yes { .. } => Ok(self.script.city.sessions.contains_key(&session_id)),
            Verdict::No(why) => Err(why),
        }
    }
}

fn is_yes(verdict: &Verdict) -> bool {
    matches!(verdict, Verdict::Yes { changed: true, .. })
}

#[test]
fn code_works_once_for_its_purpose_within_five_minutes() {
    let (mut door, alice) = CodeLogin::of("alice", true);
    assert_eq!(
        door.say(0, "1", CodeAction::LogIn),
        Err(Rejection::CodeWrong),
        "none was asked for"
    );
    assert!(is_yes(&door.send(0, CodePurpose::LogIn, "1")));
    let reset = CodeAction::Reset("argon3".to_owned());
    assert_eq!(door.say(0, "1", reset), Err(Rejection::CodeWrong), "for something else");
    assert_eq!(door.script.city.accounts[&alice.account_id].verified_at, None);
    assert_eq!(door.say(5 * MINUTE_MS - 1, "1", CodeAction::LogIn), Ok(true));
    assert!(door.script.city.accounts[&alice.account_id].verified_at.is_some());
    assert_eq!(door.say(0, "1", CodeAction::LogIn), Err(Rejection::CodeWrong), "used");
    door.send(0, CodePurpose::LogIn, "2");
    door.send(0, CodePurpose::LogIn, "3");
    assert_eq!(door.say(0, "2", CodeAction::LogIn), Ok(false), "the newest one counts");
    assert_eq!(door.say(5 * MINUTE_MS, "3", CodeAction::LogIn), Err(Rejection::CodeWrong), "old");
}

#[test]
fn one_time_code_is_invalid_after_five_wrong_guesses() {
    let (mut door, _) = CodeLogin::of("alice", true);
    door.send(0, CodePurpose::LogIn, "right");
    for _ in 0..5 {
        assert_eq!(door.say(0, "wrong", CodeAction::LogIn), Ok(false), "counted");
    }
    assert_eq!(door.say(0, "right", CodeAction::LogIn), Err(Rejection::CodeWrong));
}

#[test]
fn sixth_code_within_an_hour_is_rejected() {
    for known in [true, false] {
        let (mut door, _) = CodeLogin::of("alice", known);
        let first = door.script.city.at;
        for minutes in 0..5 {
            let after = i64::from(minutes > 0) * 10 * MINUTE_MS;
            assert!(is_yes(&door.send(after, CodePurpose::LogIn, "1")));
        }
        let until = first.plus_ms(60 * MINUTE_MS);
        let refused = door.send(0, CodePurpose::LogIn, "1");
        assert_eq!(refused, Verdict::No(Rejection::TooOften { until }));
        assert!(is_yes(&door.send(20 * MINUTE_MS, CodePurpose::LogIn, "1")), "the first is past");
        if !known {
            assert_eq!(door.say(0, "1", CodeAction::LogIn), Err(Rejection::CodeWrong), "nobody");
        }
    }
}

#[test]
fn account_created_with_a_code_has_a_verified_contact() {
    let (mut door, wish) = CodeLogin::of("zoe", false);
    door.send(0, CodePurpose::SignUp, "1");
    let sign_up = CodeAction::SignUp(Box::new(SignUp { password: String::new(), ..wish.clone() }));
    assert_eq!(door.say(0, "9", sign_up.clone()), Ok(false));
    assert_eq!(door.script.city.accounts.get(&wish.account_id), None, "not by a guess");
    assert_eq!(door.say(0, "1", sign_up.clone()), Ok(true));
    let account = &door.script.city.accounts[&wish.account_id];
    assert_eq!((account.password.as_str(), account.verified_at), ("", Some(door.script.city.at)));
    door.send(0, CodePurpose::SignUp, "2");
    assert_eq!(door.say(0, "2", sign_up), Err(Rejection::ContactTaken));
}

#[test]
fn password_reset_ends_all_other_sessions() {
    let (mut door, alice) = CodeLogin::of("alice", true);
    door.script.run("11:00:01 login alice session s1 token t1");
    door.send(0, CodePurpose::Reset, "1");
    assert_eq!(door.say(0, "1", CodeAction::Reset("argon3".to_owned())), Ok(true));
    let account = &door.script.city.accounts[&alice.account_id];
    assert_eq!((account.password.as_str(), account.epoch), ("argon3", 1));
    let (s1, session) = (door.script.session_id("s1"), SessionId([door.asked; 16]));
    assert_eq!(door.script.city.sessions[&session].epoch, 1, "this one goes on");
    assert!(!door.script.city.sessions.contains_key(&s1), "that one does not");
}

#[test]
fn login_is_locked_after_ten_wrong_passwords_until_a_code_is_used() {
    let (mut door, _) = CodeLogin::of("alice", true);
    let wrong = |door: &mut CodeLogin, after_ms| {
        let wish = CountWrongPassword { login: door.login, from: door.from };
        door.tries(after_ms, AttemptCommand::CountWrongPassword(wish))
    };
    let first = door.script.city.at;
    for _ in 0..10 {
        assert!(is_yes(&wrong(&mut door, 0)));
    }
    let until = first.plus_ms(MINUTE_MS);
    assert_eq!(wrong(&mut door, 0), Verdict::No(Rejection::TooOften { until }));
    let attempts = &door.script.city.attempts[&door.login];
    assert_eq!(attempts.locked_until(first.plus_ms(1)), Some(until));
    assert_eq!(attempts.locked_until(until), None);
    door.send(0, CodePurpose::LogIn, "1");
    assert_eq!(door.say(0, "1", CodeAction::LogIn), Ok(true));
    assert!(door.script.city.attempts[&door.login].wrong.is_empty());
}

/// A node checks many passwords concurrently and counts the wrong ones afterwards, so a correct
/// guess can arrive after the limit was reached.
#[test]
fn correct_password_is_rejected_after_too_many_wrong_ones() {
    for (level, is_bounded) in [(Level::ONE, false), (Level::TWO, true)] {
        let mut script = Script::of_level(level);
        let login = script.sign_up_of("alice").login;
        script.run("11:00 login alice session s0 token t0");
        for _ in 0..39 {
            let wrong =
                AttemptCommand::CountWrongPassword(CountWrongPassword { login, from: None });
            script.propose(script.city.at, Actor::Anyone, Command::Attempt(Box::new(wrong)));
        }
        for line in [
            "11:00 login alice session s1 token t1",
            "11:00 password alice to argon3",
            "11:00 erase alice password argon2",
        ] {
            let said = script.clone().line(line);
            assert_eq!(said.contains("no  TooOften"), is_bounded, "level {level}: {said}");
            let later = script.clone().line(&line.replace("11:00", "11:01"));
            assert!(later.contains(" yes "), "level {level}: {later}");
        }
        let repeat = script.line("11:00 login alice session s0 token t0");
        assert!(repeat.contains("yes (unchanged)"), "level {level}: {repeat}");
        // Somebody who knows the password is told about the ban.
        script.run("11:00 ban alice for spam");
        let said = script.line("11:00 login alice session s1 token t1");
        assert_eq!(said.contains("no  TooOften"), is_bounded, "level {level}: {said}");
        assert_eq!(said.contains("no  Banned"), !is_bounded, "level {level}: {said}");
    }
}

#[test]
fn wrong_passwords_from_another_network_do_not_lock_the_owner() {
    let mut script = Script::new();
    let login = script.sign_up_of("alice").login;
    script.run("11:00 signup alice");
    for _ in 0..10 {
        let from = Some(digest("elsewhere"));
        let wrong = AttemptCommand::CountWrongPassword(CountWrongPassword { login, from });
        let counted =
            script.propose(script.city.at, Actor::Anyone, Command::Attempt(Box::new(wrong)));
        assert!(is_yes(&counted.verdict));
    }
    for line in ["11:00 password alice to argon3", "11:00 erase alice password argon2"] {
        let at_home = script.clone().line(&format!("{line} at home"));
        assert!(at_home.contains(" yes "), "{at_home}");
        let elsewhere = script.clone().line(&format!("{line} at elsewhere"));
        assert!(elsewhere.contains("no  TooOften"), "{elsewhere}");
    }
}

#[test]
fn sign_up_clears_earlier_wrong_passwords() {
    let (mut door, wish) = CodeLogin::of("zoe", false);
    for _ in 0..10 {
        let wrong = AttemptCommand::CountWrongPassword(CountWrongPassword {
            login: wish.login,
            from: None,
        });
        assert!(is_yes(&door.tries(0, wrong)));
    }
    let said = door.script.run("11:00:00 signup zoe\n11:00:00 login zoe session s1 token t1");
    assert!(said.contains("SessionOpened"), "{said}");
}

#[test]
fn login_attempts_are_deleted_after_an_hour() {
    let (mut door, _) = CodeLogin::of("alice", false);
    door.send(0, CodePurpose::LogIn, "1");
    let look = |door: &mut CodeLogin, at: Timestamp| {
        let deadline = Deadline { due_at: at, due: Due::AttemptsGone(door.login) };
        door.script.propose(at, Actor::System, Command::FireDeadline(deadline)).verdict
    };
    door.send(40 * MINUTE_MS, CodePurpose::LogIn, "2");
    let first = door.script.city.attempts[&door.login].look_at;
    assert!(is_yes(&look(&mut door, first)));
    assert_eq!(door.script.city.attempts[&door.login].asked_for.len(), 1);
    let next = door.script.city.attempts[&door.login].look_at;
    assert!(is_yes(&look(&mut door, next)));
    assert!(door.script.city.attempts.is_empty());
    assert!(!door.script.city.deadlines.iter().any(|it| matches!(it.due, Due::AttemptsGone(_))));
}

#[test]
fn first_login_by_code_ends_the_sessions_opened_before_the_contact_was_verified() {
    let (mut door, alice) = CodeLogin::of("alice", true);
    door.script.run("11:00:01 login alice session squatter token t1");
    door.send(0, CodePurpose::LogIn, "1");
    assert_eq!(door.say(0, "1", CodeAction::LogIn), Ok(true));
    let account = door.script.city.accounts[&alice.account_id].clone();
    assert_eq!((account.password.as_str(), account.epoch), ("", 1));
    assert_eq!(account.request, Digest([0; 32]), "the request that signed up is no repeat");
    let own = SessionId([door.asked; 16]);
    assert_eq!(door.script.city.sessions[&own].epoch, 1);
    let squatter = door.script.session_id("squatter");
    assert!(!door.script.city.sessions.contains_key(&squatter));
    let again = door.script.propose(door.script.city.at, Actor::Anyone, Command::SignUp(alice));
    assert_eq!(again.verdict, Verdict::No(Rejection::ContactTaken));
    // A password set with a code stays valid when the person logs in with codes later.
    door.send(0, CodePurpose::Reset, "2");
    assert_eq!(door.say(0, "2", CodeAction::Reset("argon3".to_owned())), Ok(true));
    door.send(0, CodePurpose::LogIn, "3");
    assert_eq!(door.say(0, "3", CodeAction::LogIn), Ok(true));
    let account = &door.script.city.accounts[&account.id];
    assert_eq!((account.password.as_str(), account.epoch), ("argon3", 2));
}

#[test]
fn login_by_code_to_a_verified_account_keeps_its_password_and_sessions() {
    let (mut door, wish) = CodeLogin::of("zoe", false);
    door.send(0, CodePurpose::SignUp, "1");
    let sign_up = CodeAction::SignUp(Box::new(SignUp { password: String::new(), ..wish.clone() }));
    assert_eq!(door.say(0, "1", sign_up), Ok(true));
    door.send(0, CodePurpose::LogIn, "2");
    assert_eq!(door.say(0, "2", CodeAction::LogIn), Ok(true));
    assert_eq!(door.script.city.accounts[&wish.account_id].epoch, 0);
    assert_eq!(door.script.city.sessions.len(), 2);
}

#[test]
fn code_for_another_purpose_leaves_earlier_codes_valid() {
    let (mut door, _) = CodeLogin::of("alice", true);
    door.send(0, CodePurpose::Reset, "1");
    door.send(0, CodePurpose::LogIn, "2");
    door.send(0, CodePurpose::SignUp, "3");
    for _ in 0..5 {
        assert_eq!(door.say(0, "wrong", CodeAction::LogIn), Ok(false), "counted");
    }
    assert_eq!(door.say(0, "2", CodeAction::LogIn), Err(Rejection::CodeWrong));
    assert_eq!(door.say(0, "1", CodeAction::Reset("argon3".to_owned())), Ok(true));
    assert_eq!(door.script.city.attempts[&door.login].others.len(), 1, "the last one waits");
}

/// The limit is five codes an hour for each purpose and each network.
#[test]
fn codes_requested_from_another_ip_network_do_not_block_the_account_owner() {
    let (home, stranger) = (Some(digest("home")), Some(digest("stranger")));
    let purposes = [CodePurpose::SignUp, CodePurpose::Reset, CodePurpose::LogIn];
    for (networks, refused_after) in [((None, None), 2), ((home, stranger), 3)] {
        let (mut door, _) = CodeLogin::of("alice", true);
        for purpose in purposes.into_iter().take(refused_after) {
            door.from = networks.1;
            for _ in 0..5 {
                assert!(is_yes(&door.send(0, purpose, "theirs")), "{purpose:?}");
            }
            let sixth = door.send(0, purpose, "theirs");
            assert!(matches!(sixth, Verdict::No(Rejection::TooOften { .. })), "{purpose:?}");
            door.from = networks.0;
            assert!(is_yes(&door.send(0, CodePurpose::LogIn, "mine")), "after {purpose:?}");
        }
        assert_eq!(door.say(0, "mine", CodeAction::LogIn), Ok(true));
    }
}

#[test]
fn wrong_codes_from_another_network_do_not_block_the_owner() {
    let (mut door, alice) = CodeLogin::of("alice", true);
    let (home, stranger) = (Some(digest("home")), Some(digest("stranger")));
    door.from = home;
    assert!(is_yes(&door.send(0, CodePurpose::LogIn, "mine")));
    door.from = stranger;
    for _ in 0..5 {
        assert_eq!(door.say(0, "a guess", CodeAction::LogIn), Ok(false), "counted");
    }
    assert_eq!(door.say(0, "mine", CodeAction::LogIn), Err(Rejection::CodeWrong), "no sixth try");
    door.from = home;
    assert_eq!(door.say(0, "a slip", CodeAction::LogIn), Ok(false));
    assert_eq!(door.say(0, "mine", CodeAction::LogIn), Ok(true));
    assert_eq!(door.say(0, "mine", CodeAction::LogIn), Err(Rejection::CodeWrong), "good once");

    door.send(0, CodePurpose::Reset, "new");
    assert_eq!(door.say(0, "new", CodeAction::Reset("argon3".to_owned())), Ok(true));
    door.from = stranger;
    for tried in 0..11 {
        let wrong = CountWrongPassword { login: door.login, from: door.from };
        let counted = door.tries(0, AttemptCommand::CountWrongPassword(wrong));
        assert_eq!(is_yes(&counted), tried < 10, "{tried}");
    }
    let at = door.script.city.at;
    let mut log_in = |from: Option<Digest>, number: u8| {
        let wish = OpenSession {
            session_id: SessionId([number; 16]),
            account_id: alice.account_id,
            password: digest("argon3"),
            refresh: digest("refresh"),
            device: Sealed::default(),
            from,
        };
        door.script.propose(at, Actor::Anyone, Command::OpenSession(wish)).verdict
    };
    assert!(matches!(log_in(stranger, 200), Verdict::No(Rejection::TooOften { .. })));
    assert!(is_yes(&log_in(home, 201)));
}

#[test]
fn one_time_code_requested_from_one_ip_network_works_from_another() {
    let (mut door, _) = CodeLogin::of("alice", true);
    door.from = Some(digest("home"));
    door.send(0, CodePurpose::LogIn, "mine");
    door.from = Some(digest("on the way"));
    assert_eq!(door.say(0, "mine", CodeAction::LogIn), Ok(true));
    door.from = Some(digest("home"));
    let again = door.say(0, "mine", CodeAction::LogIn);
    assert_eq!(again, Err(Rejection::CodeWrong), "good once, wherever");
}

/// Verified contacts are not limited.
#[test]
fn codes_to_unverified_contacts_are_limited_per_hour() {
    let (mut door, _) = CodeLogin::of("alice", true);
    let eve = door.script.sign_up_of("eve");
    let (alice, first) = (door.login, door.script.city.at);
    door.script.propose(first, Actor::Anyone, Command::SignUp(eve.clone()));
    let ask_from = |name: &str| {
        let network = digest(&format!("the network of {name}"));
        Some(UnverifiedLimit { most: 3, network })
    };
    door.to_strangers = ask_from("alice");
    assert!(is_yes(&door.send(0, CodePurpose::LogIn, "1")), "nobody has shown whose it is");
    assert_eq!(door.say(0, "1", CodeAction::LogIn), Ok(true));
    for name in ["bob", "carol"] {
        (door.login, door.to_strangers) = (digest(name), ask_from(name));
        assert!(is_yes(&door.send(0, CodePurpose::SignUp, "1")), "{name}");
    }

    door.to_strangers = ask_from("dave");
    let refused = Verdict::No(Rejection::TooOften { until: first.plus_ms(60 * MINUTE_MS) });
    for login in [digest("dave"), eve.login, alice] {
        door.login = login;
        assert_eq!(door.send(0, CodePurpose::SignUp, "2"), refused, "with an account or without");
    }
    assert!(is_yes(&door.send(0, CodePurpose::LogIn, "3")));
    assert_eq!(door.say(0, "3", CodeAction::LogIn), Ok(true), "alice comes back");
    door.login = eve.login;
    assert!(
        is_yes(&door.send(0, CodePurpose::LogIn, "4")),
        "nobody learns that eve has an account"
    );
    assert_eq!(door.say(0, "4", CodeAction::LogIn), Err(Rejection::CodeWrong), "it was not sent");

    door.login = digest("dave");
    assert!(is_yes(&door.send(60 * MINUTE_MS, CodePurpose::SignUp, "5")), "an hour later");
}

#[test]
fn one_ip_network_may_use_only_part_of_the_code_limit_for_unverified_contacts() {
    let (mut door, _) = CodeLogin::of("zoe", false);
    let network = digest("stranger");
    door.to_strangers = Some(UnverifiedLimit { most: 10, network });
    for (name, is_sent) in [("a", true), ("b", true), ("c", false)] {
        door.login = digest(name);
        let verdict = door.send(MINUTE_MS, CodePurpose::SignUp, "1");
        assert_eq!(is_yes(&verdict), is_sent, "{name}: {verdict:?}");
    }
    door.to_strangers = Some(UnverifiedLimit { most: 10, network: digest("home") });
    assert!(is_yes(&door.send(0, CodePurpose::SignUp, "1")), "from elsewhere");
    door.to_strangers = Some(UnverifiedLimit { most: 10, network });
    door.login = digest("d");
    assert!(is_yes(&door.send(59 * MINUTE_MS, CodePurpose::SignUp, "1")), "the first is past");
}
