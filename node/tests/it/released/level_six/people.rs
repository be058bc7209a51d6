//! Accounts that are set aside and returned, at level 6.

use crate::released::logins::send_code;
use crate::released::scene::{SAME, Scene, YES};
use domain::account::security::{OwnContact, ReturnAccount, SecurityCommand};
use domain::account::visit::{ReleaseContact, VisitCommand};
use domain::account::{CodePurpose, SignUp, successor_of};
use domain::script::digest;
use domain::sealed::{Digest, Sealed};
use domain::{Actor, Command};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["signup mistyped", "signup neighbour"]);
    let first = scene.script.sign_up_of("mistyped");
    let account_id = first.account_id;
    let own_login = first.login;
    let give = |login: Digest| -> Command {
        let contact = OwnContact { login, contact: Sealed(vec![1; 40]) };
        let reason = "knew the last order".to_owned();
        SecurityCommand::Return(ReturnAccount { account_id, contact, reason }).into()
    };
    scene.send("op", give(digest("another contact")), "FieldInvalid");

    let purpose = CodePurpose::LogIn;
    scene.send("anyone", send_code("mistyped", purpose, None, None), YES);
    let owner = SignUp { account_id: successor_of(account_id), password: String::new(), ..first };
    let release = ReleaseContact { owner, purpose, code: digest("mistyped"), from: None };
    scene.send("system", VisitCommand::Release(Box::new(release)).into(), YES);

    scene.send("neighbour", give(own_login), "Forbidden");
    let taken = scene.script.sign_up_of("neighbour").login;
    scene.send("op", give(own_login), "LoginNotFresh");
    scene.line("login op session op-return token a", YES);
    let operator_id = scene.script.account_id("op");
    let session_id = Some(scene.script.session_id("op-return"));
    let epoch = scene.script.city.accounts[&operator_id].epoch;
    let fresh = Actor::Account { account_id: operator_id, session_id, epoch };
    for (login, expected) in [(taken, "ContactTaken"), (own_login, YES), (own_login, SAME)] {
        scene.send_as(fresh.clone(), give(login), expected);
    }
}
