//! Rules of level 3 for bans, logouts and erasures in several cities, with late and repeated
//! messages.

use super::Scene;
use super::visits::{HOME, admit, login};
use crate::released::scene::{SAME, YES};
use domain::Command;
use domain::account::visit::{
    AccountAtHome, FollowHome, HomeFacts, HomeState, LogOutAtHome, LogoutOfAll, Logouts,
    RecordVisit, RevocationCommand, VisitCommand,
};
use domain::account::{BanAccount, UnbanAccount};
use domain::city::LastRestore;
use domain::ids::{AccountId, CityNumber};
use domain::moderation::Ban;
use domain::script::{NUMBER, digest};

const GUEST: &str = "revoked-guest";

pub(super) fn tell(scene: &mut Scene<'_>) {
    at_home(scene);
    in_a_visited_city(scene);
    // The story has restored the city before.
    for expected in [YES, SAME] {
        let all = RevocationCommand::ReadAll { own: NUMBER, others: vec![HOME] };
        scene.send("system", all.into(), expected);
    }
    scene.send("system", RevocationCommand::ReadVisitors { own: NUMBER, home: HOME }.into(), YES);
}

fn ban(account_id: AccountId) -> Command {
    let reason = "fraud".to_owned();
    Command::BanAccount(BanAccount { account_id, reason, until: None, cancel_open: false })
}

fn unban(account_id: AccountId) -> Command {
    Command::UnbanAccount(UnbanAccount { account_id, reason: "appeal".to_owned() })
}

fn at_home(scene: &mut Scene<'_>) {
    scene.lines(&["signup traveller"]);
    let (account_id, city) = (scene.script.account_id("traveller"), CityNumber(78));
    let all = Some(LogoutOfAll { epoch: 0, at: scene.script.city.at });
    let logouts = Logouts { logins: Vec::new(), all };
    let logout =
        Command::from(RevocationCommand::LogOut(LogOutAtHome { account_id, city, logouts }));
    scene.send("system", logout.clone(), SAME);
    scene.send("system", VisitCommand::Record(RecordVisit { account_id, city }).into(), YES);
    assert!(!scene.script.city.revocations.contains_key(&(city, account_id)));
    let confirm = |revision| RevocationCommand::Confirm { city, account_id, revision }.into();
    let mut revision = 0;
    for (by, change) in
        [("system", logout.clone()), ("op", ban(account_id)), ("op", unban(account_id))]
    {
        scene.send(by, change, YES);
        // The confirmation of the change before must not delete this one's record.
        scene.send("system", confirm(revision), SAME);
        revision = scene.script.city.revocations[&(city, account_id)].revision;
    }
    scene.send("system", logout, SAME);
    for (by, expected) in [("op", "Forbidden"), ("system", YES), ("system", SAME)] {
        scene.send(by, confirm(revision), expected);
    }
}

fn in_a_visited_city(scene: &mut Scene<'_>) {
    scene.send("system", admit(GUEST, 0, None), YES);
    let (home_id, at) = (AccountId::derive(HOME, &[GUEST.as_bytes()]), scene.script.city.at);
    assert!(scene.script.city.revocations.contains_key(&(NUMBER, home_id)));
    let account_id = scene.script.city.visitors[&home_id].account_id;
    let facts = |revision, epoch, is_banned: bool| {
        let reason = "chargebacks".to_owned();
        let ban = Ban { reason, at, until: None, by: None, cancel_open: false, appeal: None };
        let (ban, name) = (is_banned.then_some(ban), digest(GUEST));
        let account = AccountAtHome {
            epoch,
            ban,
            verified: false,
            name,
            locale: None,
            taken_over: false,
            second_factor: false,
            factors: Vec::new(),
            contacts_index: None,
        };
        HomeFacts::only(HomeState::Present(Box::new(account)), revision)
    };
    let follow = |facts| {
        let wish = FollowHome {
            account_id,
            home_id,
            facts,
            name: None,
            logouts: Logouts::default(),
            contact: None,
        };
        Command::from(RevocationCommand::Follow(Box::new(wish)))
    };
    let restored = Some(LastRestore { kept: 35, from: 1 << 32, closed: false, at: None });
    for (by, command, expected, is_banned) in [
        ("system", follow(facts(20, 1, true)), YES, true),
        ("system", follow(facts(20, 1, true)), SAME, true),
        ("system", follow(facts(10, 0, false)), SAME, true),
        ("op", unban(account_id), "FieldInvalid", true),
        ("op", ban(account_id), YES, true),
        ("system", follow(facts(30, 1, false)), YES, true),
        ("op", unban(account_id), YES, false),
        ("system", follow(facts(20, 1, true)), SAME, false),
        // A login that is newer than the facts shows that they are outdated.
        ("system", admit(GUEST, 3, None), YES, false),
        ("system", follow(facts(40, 2, true)), SAME, false),
        (
            "system",
            follow(HomeFacts { ended: vec![login(GUEST, 3)], ..facts(50, 4, true) }),
            YES,
            true,
        ),
        // The home has lost the ban in a restore. Its former nodes no longer count.
        ("system", follow(HomeFacts { restored, ..facts(30, 1, false) }), YES, true),
        ("op", unban(account_id), YES, false),
        ("system", follow(facts(60, 5, true)), SAME, false),
        ("system", follow(HomeFacts::only(HomeState::Erased, 70)), YES, false),
        ("system", follow(facts(1 << 33, 6, true)), SAME, false),
    ] {
        scene.send(by, command, expected);
        assert_eq!(scene.script.city.accounts[&account_id].ban.is_some(), is_banned);
    }
    assert!(!scene.script.city.accounts[&account_id].is_anybody());
}
