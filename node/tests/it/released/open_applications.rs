//! The limit of level 4 on restaurants that wait for approval.

use super::scene::{SAME, Scene, YES};
use domain::joining::{JoinCommand, OPEN_APPLICATIONS, RejectRestaurant};
use domain::sealed::Sealed;
use domain::{AccessCommand, Command};

pub(super) fn tell(scene: &mut Scene<'_>) {
    for number in 1..=OPEN_APPLICATIONS {
        scene.line(&format!("put r{number}-chain by chain-owner"), YES);
    }
    scene.line("put r1-chain by chain-owner", SAME);
    scene.line("put r1-branch by chain-owner", "LimitReached");

    let join = |command| Command::Access(Box::new(AccessCommand::Join(command)));
    let restaurant_id = scene.script.restaurant_id("r1-chain");
    let reject = RejectRestaurant { restaurant_id, reason: Sealed(vec![1; 40]) };
    scene.send("op", join(JoinCommand::RejectRestaurant(reject)), YES);
    scene.line("put r1-branch by chain-owner", YES);
    let reapply = join(JoinCommand::ReapplyRestaurant { restaurant_id });
    scene.send("chain-owner", reapply.clone(), "LimitReached");
    scene.line("approve r1-branch", YES);
    scene.send("chain-owner", reapply, YES);
}
