//! Rules of level 3 for applications, invitations and invented menus.

use super::Scene;
use crate::released::scene::{SAME, YES};
use domain::account::{AttemptCommand, CodeAction, CodePurpose, SendCode, StaffRole, UseCode};
use domain::courier::{ApproveCourier, SignUpCourier, Vehicle};
use domain::joining::{
    INVITATIONS, InviteStaff, JoinCommand, ReapplyCourier, RejectCourier, RejectRestaurant,
};
use domain::script::digest;
use domain::sealed::Sealed;
use domain::{AccessCommand, Command};

pub(super) fn tell(scene: &mut Scene<'_>) {
    restaurant_applies(scene);
    staff_is_invited(scene);
    sample_ends(scene);
    courier_applies(scene);
}

#[track_caller]
fn join(scene: &mut Scene<'_>, by: &str, command: &JoinCommand, expected: &str) {
    scene.send(by, Command::Access(Box::new(AccessCommand::Join(command.clone()))), expected);
}

fn put_sample(scene: &mut Scene<'_>) {
    scene.edited("put r1-joins by joiner", YES, |command| {
        let Command::PutRestaurant(put) = command else { panic!("{command:?}") };
        put.profile.sample = true;
        put.profile.phone = Some("+351222000000".to_owned());
        put.profile.legal_name = Some("Tasca, Lda.".to_owned());
        put.profile.vat_id = Some("PT501234567".to_owned());
    });
}

fn restaurant_applies(scene: &mut Scene<'_>) {
    put_sample(scene);
    let restaurant_id = scene.script.restaurant_id("r1-joins");
    let reason = Sealed(vec![1; 40]);
    let reject = JoinCommand::RejectRestaurant(RejectRestaurant { restaurant_id, reason });
    let reapply = JoinCommand::ReapplyRestaurant { restaurant_id };
    invite(scene, "joiner", "invitee", "FieldInvalid");
    join(scene, "joiner", &reject, "Forbidden");
    join(scene, "op", &reject, YES);
    join(scene, "op", &reject, SAME);
    join(scene, "invitee", &reapply, "Forbidden");
    join(scene, "joiner", &reapply, YES);
    join(scene, "joiner", &reapply, SAME);
    scene.line("approve r1-joins", YES);
    join(scene, "op", &reject, "FieldInvalid");
}

#[track_caller]
fn invite(scene: &mut Scene<'_>, by: &str, name: &str, expected: &str) {
    let wish = InviteStaff {
        restaurant_id: scene.script.restaurant_id("r1-joins"),
        login: digest(&format!("{name}@example.org")),
        hint: Sealed(vec![2; 40]),
        role: StaffRole::Manager,
    };
    join(scene, by, &JoinCommand::Invite(wish), expected);
}

fn confirm_contact(scene: &mut Scene<'_>, name: &str) {
    let (login, code) = (digest(&format!("{name}@example.org")), digest("123456"));
    let send = SendCode {
        login,
        purpose: CodePurpose::SignUp,
        code,
        from: None,
        to_strangers: None,
        request: None,
    };
    let redeem = UseCode {
        login,
        code,
        wish: CodeAction::SignUp(Box::new(scene.script.sign_up_of(name))),
        session_id: scene.script.session_id(&format!("session-{name}")),
        refresh: digest(name),
        device: Sealed::default(),
        from: None,
    };
    for command in [AttemptCommand::SendCode(send), AttemptCommand::UseCode(redeem)] {
        scene.send("anyone", Command::Attempt(Box::new(command)), YES);
    }
}

fn staff_is_invited(scene: &mut Scene<'_>) {
    let restaurant_id = scene.script.restaurant_id("r1-joins");
    let accept = JoinCommand::AcceptInvitation { restaurant_id };
    invite(scene, "joiner", "newcomer-1", YES);
    invite(scene, "joiner", "newcomer-1", SAME);
    confirm_contact(scene, "newcomer-1");
    join(scene, "newcomer-1", &accept, YES);
    join(scene, "newcomer-1", &accept, SAME);
    invite(scene, "newcomer-1", "invitee", "Forbidden");
    confirm_contact(scene, "newcomer-2");
    invite(scene, "op", "newcomer-2", YES);
    join(scene, "newcomer-2", &accept, SAME);
    invite(scene, "op", "invitee", YES);
    join(scene, "invitee", &accept, "Forbidden");
    for n in 1..=INVITATIONS {
        let expected = if n < INVITATIONS { YES } else { "FieldInvalid" };
        invite(scene, "joiner", &format!("cook-{n}"), expected);
    }
    let number = scene.script.city.restaurants[&restaurant_id].invitations[0].number;
    let withdraw = JoinCommand::WithdrawInvitation { restaurant_id, number };
    join(scene, "newcomer-1", &withdraw, "Forbidden");
    join(scene, "joiner", &withdraw, YES);
    join(scene, "joiner", &withdraw, SAME);
}

fn sample_ends(scene: &mut Scene<'_>) {
    let restaurant_id = scene.script.restaurant_id("r1-joins");
    let confirm = |version| JoinCommand::ConfirmMenu { restaurant_id, version };
    scene.line("menu r1-joins by op", YES);
    join(scene, "invitee", &confirm(1), "Forbidden");
    join(scene, "joiner", &confirm(0), "VersionChanged");
    join(scene, "joiner", &confirm(1), YES);
    put_sample(scene);
    scene.edited("menu r1-joins by joiner", YES, |command| {
        let Command::PutMenu(put) = command else { panic!("{command:?}") };
        (put.categories, put.dishes, put.option_groups) = Default::default();
    });
    join(scene, "joiner", &confirm(2), SAME);
}

fn courier_applies(scene: &mut Scene<'_>) {
    let courier_id = scene.script.courier_id("c-joins");
    let account_id = scene.script.account_id("invitee");
    let sign_up = SignUpCourier { courier_id, account_id, vehicle: Vehicle::Foot };
    scene.send("invitee", Command::SignUpCourier(sign_up), YES);
    let reject =
        JoinCommand::RejectCourier(RejectCourier { courier_id, reason: Sealed(vec![1; 40]) });
    let reapply = JoinCommand::ReapplyCourier(ReapplyCourier { courier_id, vehicle: Vehicle::Car });
    join(scene, "joiner", &reject, "Forbidden");
    join(scene, "op", &reject, YES);
    join(scene, "op", &reject, SAME);
    join(scene, "joiner", &reapply, "Forbidden");
    join(scene, "invitee", &reapply, YES);
    join(scene, "invitee", &reapply, SAME);
    scene.send("op", Command::ApproveCourier(ApproveCourier { courier_id }), YES);
    join(scene, "op", &reject, "FieldInvalid");
}
