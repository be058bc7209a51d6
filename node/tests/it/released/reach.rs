//! Tests that the story reaches each rule. A released log guards only the rules that it reaches.

use super::story::CommandHistory;
use domain::script::without_rules;
use domain::{Level, Proposal, Rule};

/// Rules that only nodes ask for, or only the founding and the rise of the level, which come before
/// the story.
const OF_NODES: [Rule; 8] = [
    Rule::MailAfterSms,
    Rule::OrderAllergies,
    Rule::SealedDoorPoints,
    Rule::GuardedTime,
    Rule::Corrections,
    Rule::AlcoholAnswers,
    Rule::EncryptedStorage,
    Rule::SecretDoorHashes,
];

#[test]
fn each_rule_from_level_four_on_decides_an_entry_of_the_story() {
    let CommandHistory { entries, founded: mut city, .. } = CommandHistory::in_memory();
    let mut left = Vec::from_iter(Rule::ALL.iter().copied().filter(|it| it.level() >= Level::FOUR));
    for (at, actor, command) in entries {
        let stamp = city.next_stamp(at);
        let proposal = Proposal { actor, request_id: format!("req-{}", stamp.index), command };
        let without = |rules: &[Rule]| {
            without_rules(rules, || domain::apply(&city, &stamp, proposal.clone()).unwrap())
        };
        let outcome = without(&[]);
        if without(&left) != outcome {
            left.retain(|rule| without(&[*rule]) == outcome);
        }
        city.commit(&stamp, &outcome);
    }
    assert_eq!(left, OF_NODES, "add a command to the story whose outcome needs each further rule");
}
