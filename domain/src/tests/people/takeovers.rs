//! Bank accounts, API keys and debts of an account that is taken over by a code.

use crate::account::security::{OwnContact, ReturnAccount, SecurityCommand};
use crate::account::visit::link::unlisted_login;
use crate::account::{
    AttemptCommand, CodeAction, CodePurpose, LostLogin, SendCode, Tab, UseCode, successor_of,
};
use crate::books::BooksCommand;
use crate::ids::SessionId;
use crate::ledger::Holder;
use crate::level::RaiseLevel;
use crate::money::Money;
use crate::payout::{BankAccount, SetBankAccount};
use crate::script::{NUMBER, Script, digest};
use crate::sealed::Sealed;
use crate::{Actor, Command, Level, Verdict};
use std::sync::Arc;

fn accept(script: &mut Script, actor: Actor, command: Command) {
    let verdict = script.propose(script.city.at.plus_ms(1), actor, command).verdict;
    assert!(matches!(verdict, Verdict::Yes { .. }), "{verdict:?}");
}

/// Logs in by a code and without the password.
fn log_in(script: &mut Script, name: &str) -> Actor {
    let (login, code) = (script.sign_up_of(name).login, digest(name));
    let session_id = SessionId::derive(NUMBER, &[name.as_bytes()]);
    let (purpose, wish, device) = (CodePurpose::LogIn, CodeAction::LogIn, Sealed::default());
    let send = SendCode { login, purpose, code, from: None, to_strangers: None, request: None };
    let enter = UseCode { login, code, wish, session_id, refresh: code, device, from: None };
    for step in [AttemptCommand::SendCode(send), AttemptCommand::UseCode(enter)] {
        accept(script, Actor::Anyone, Command::Attempt(Box::new(step)));
    }
    let account_id = script.account_id(name);
    let epoch = script.city.accounts[&account_id].epoch;
    Actor::Account { account_id, session_id: Some(session_id), epoch }
}

/// Opens a restaurant with the unconfirmed owner `ann`, and a bank account that `eve` has set.
fn with_bank(level: Level) -> Script {
    let mut script = Script::of_level(level);
    script.run("10:00 open r1\n10:00 grant eve at r1 owner");
    // A role from a login that is not fresh must be two days old.
    script.city.at = script.city.at.plus_ms(crate::limits::PAYOUT_HOLD_MS);
    let eve = log_in(&mut script, "eve");
    let owner = Holder::Restaurant(script.restaurant_id("r1"));
    let bank = BankAccount { sealed: Sealed::default(), digest: digest(""), number: digest("") };
    let wish = BooksCommand::SetBankAccount(SetBankAccount { owner, bank });
    accept(&mut script, eve, Command::Books(Box::new(wish)));
    play(&mut script, "grant ann at r1 owner by eve");
    script
}

/// Runs a line at the city's present time.
fn play(script: &mut Script, line: &str) {
    for (actor, command) in script.commands(&format!("10:00 {line}")).1 {
        accept(script, actor, command);
    }
}

fn keeps_bank(script: &mut Script, taken_over: &str) -> bool {
    log_in(script, taken_over);
    script.city.payees.values().any(|it| it.bank.is_some())
}

#[test]
fn takeover_removes_the_bank_account_of_an_owner_who_has_handed_the_restaurant_over() {
    let mut script = with_bank(Level::FOUR);
    assert!(keeps_bank(&mut script.clone(), "ann"), "a partner's account stays");
    play(&mut script, "grant eve at r1 by eve");
    assert!(!keeps_bank(&mut script, "ann"));
}

#[test]
fn bank_account_of_level_three_is_removed_only_with_an_owner_of_that_time() {
    let mut script = with_bank(Level::THREE);
    accept(&mut script, Actor::System, Command::RaiseLevel(RaiseLevel { to: Level::FOUR }));
    play(&mut script, "grant bob at r1 owner by eve");
    assert!(keeps_bank(&mut script, "bob"));
    assert!(!keeps_bank(&mut script, "ann"));
}

#[test]
fn takeover_of_an_operator_ends_their_keys_of_restaurants() {
    let mut script = Script::new();
    script.run("10:00 open r1\n10:00 role eve operator\n10:00 key k1 by eve for r1: stock");
    assert!(script.line("10:00 capacity r1 by k1 orders 5").contains("CapacityChanged"));
    log_in(&mut script, "eve");
    assert!(script.line("10:01 capacity r1 by k1 orders 6").contains("KeyInvalid"));
    script.line("10:01 key k2 by eve for r1: stock");
    assert!(script.line("10:01 capacity r1 by k2 orders 7").contains("CapacityChanged"));
}

#[test]
fn takeover_of_an_operator_ends_their_webhooks_of_restaurants_until_they_enable_them() {
    let mut script = Script::new();
    script.run("10:00 open r1\n10:00 role eve operator\n10:00 webhook w1 by eve for r1");
    assert!(script.line("10:00 endhook w1").contains("NotDue"));
    log_in(&mut script, "eve");
    assert!(script.line("10:01 endhook w1").contains("WebhookTurnedOff"));
    assert!(script.line("10:02 rehook w1 on by eve").contains("WebhookPut"));
    assert!(script.line("10:03 endhook w1").contains("NotDue"));
    let repeated = script.line("10:04 rehook w1 on by eve");
    assert!(!repeated.contains("WebhookPut"), "{repeated}");
}

#[test]
fn return_to_another_contact_frees_the_successor_of_debt_and_coupons() {
    let mut script = Script::new();
    script.run("10:00 signup ana");
    let account_id = script.account_id("ana");
    let ana = Arc::make_mut(script.city.accounts.get_mut(&account_id).unwrap());
    ana.lost_login = Some(Box::new(LostLogin { login: ana.login, at: ana.created_at }));
    ana.login = unlisted_login(account_id);
    let successor = successor_of(account_id);
    let tab = Tab {
        account_id: successor,
        charged_orders: 1,
        debt: Money::ZERO,
        revision: 1,
        earlier: vec![account_id],
        vouchers: Vec::new(),
        bound: vec![account_id],
    };
    script.city.tabs.insert(successor, Arc::new(tab));

    let contact = OwnContact { login: digest("the right one"), contact: Sealed(vec![1; 40]) };
    let command = ReturnAccount { account_id, contact, reason: "knew the order".to_owned() };
    let support = log_in(&mut script, "op");
    accept(&mut script, support, SecurityCommand::Return(command).into());
    let tab = &script.city.tabs[&successor];
    assert_eq!((&tab.earlier[..], &tab.bound[..]), (&[][..], &[][..]));
}
