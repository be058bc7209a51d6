//! Finds what has happened after a restored moment: erasures, which the restore repeats, and other
//! changes, which it undoes and lists.

use super::erasures::{Erasures, HistoryEnd};
use super::later_money::{LaterMoney, LaterState};
use super::replay;
use crate::cold::{Places, attach_reader};
use archive::{Archive, Histories, History, Writer};
use domain::audit::{AuditEntry, AuditVerdict};
use domain::ids::AccountId;
use domain::sealed::SEALED_REASON;
use domain::time::Timestamp;
use node_people::vault::Vault;
use raft::{Replay, ReplayLimit};
use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;
use storage::CityView;

const MONEY: &str = "Money that has moved. Do not pay it a second time";
/// Commands that are listed one by one, under their headings. All others are counted.
const LISTED: [(&str, &[&str]); 4] = [
    (
        MONEY,
        &[
            "make_payout",
            "make_payout_run",
            "download_payout_file",
            "settle_payout_run",
            "settle_payout",
            "hand_in_cash",
            "hand_over_refund",
            "pay_tax",
            "adjust_pay",
            "correct_delivered",
            "give_voucher",
            "settle_difference",
            "refund_order",
            "answer_claim",
            "settle_claim",
            "clear_debt",
        ],
    ),
    (
        "Bans and approvals",
        &[
            "ban_account",
            "unban_account",
            "impose_ban",
            "lift_ban",
            "take_measure",
            "decide_fraud_case",
            "approve_courier",
            "approve_restaurant",
        ],
    ),
    (
        "Access. Revoked keys, roles and logins work again",
        &[
            "make_key",
            "revoke_key",
            "grant_role",
            "take_role",
            "grant_staff",
            "close_all_sessions",
            "add_second_factor",
            "drop_second_factor",
            "reset_second_factor",
            "return_account",
            "require_second_factor",
            "set_recovery_codes",
            "set_contact",
            "drop_contact",
            "recover_account",
            "put_webhook",
            "change_webhook",
            "rotate_webhook",
            "drop_webhook",
            "drop_payment_method",
            "set_bank_account",
            "set_connect_account",
            "set_setup",
        ],
    ),
    (
        "Terms and menus, with their prices and allergens",
        &[
            "set_terms",
            "set_company",
            "set_commission",
            "put_coupon",
            "put_fraud_rules",
            "put_menu",
            "edit_menu",
        ],
    ),
];

/// Changes that a restored state does not have.
#[derive(Debug, Default)]
pub(super) struct LaterChanges {
    pub(super) erasures: Erasures,
    /// People of the restored state who have changed or reset their password.
    passwords: BTreeSet<AccountId>,
    /// Commands of [`LISTED`] and others that have moved money, by their log index.
    listed: BTreeMap<u64, AuditEntry>,
    money: LaterMoney,
    /// Numbers of all other commands, by name.
    counts: BTreeMap<String, u64>,
    /// Last log index that was read. Incarnations share their older entries.
    read: u64,
    /// Parts of the backup that could not be read.
    unread: Vec<String>,
    /// Changes in the other current histories, whose log indexes stand for other entries.
    rivals: Vec<(Writer, Self)>,
}

/// The restored state that later ones are compared with.
pub(super) struct RestoredMoment<'a> {
    pub(super) state: &'a Replay,
    pub(super) history: &'a History,
    /// History that the operator has chosen. `history` is that one, or one from before its restore.
    pub(super) chosen: &'a History,
    pub(super) currency: &'a str,
    /// Places of cold storage, which may have a part of the later audit chain.
    pub(super) cold: Option<Arc<Places>>,
    /// Temporary folder for one later state.
    pub(super) scratch: &'a Path,
    pub(super) storage: &'a storage::Settings,
}

impl RestoredMoment<'_> {
    /// Returns the end of a history with this last state. `None` unless it is the real one: the
    /// chosen one among the current ones, or else the only current one.
    pub(super) async fn real_end(
        &self,
        archive: &Archive,
        (found, of): (&Histories, &History),
        last: &Replay,
    ) -> anyhow::Result<Option<HistoryEnd>> {
        let current = found.current();
        if !current.contains(&of) || current.len() > 1 && !of.has(self.chosen.writer()) {
            return Ok(None);
        }
        // The city's clock may have been ahead.
        let at = Timestamp(last.at_ms()?.min(archive.written_ms(of).await?));
        Ok(Some(HistoryEnd { incarnation: of.incarnation(), at }))
    }
}

impl LaterChanges {
    /// Compares with the last state of a history, as far as it can be read: damage there must not
    /// prevent the restore. Older incarnations must come first.
    pub(super) async fn add(
        &mut self,
        archive: &Archive,
        (found, of): (&Histories, &History),
        then: &RestoredMoment<'_>,
    ) {
        let current = found.current();
        if current.len() < 2 || !current.contains(&of) || of == then.history {
            return self.compare(archive, (found, of), then).await;
        }
        let mut rival = Self { erasures: std::mem::take(&mut self.erasures), ..Self::default() };
        rival.compare(archive, (found, of), then).await;
        self.erasures = std::mem::take(&mut rival.erasures);
        self.rivals.push((of.writer(), rival));
    }

    async fn compare(
        &mut self,
        archive: &Archive,
        (found, of): (&Histories, &History),
        then: &RestoredMoment<'_>,
    ) {
        // An earlier restore has undone and listed the rest of older incarnations.
        let is_undone = of.writer() == then.history.writer()
            || found.current().contains(&of)
            || of.incarnation() >= then.history.incarnation() && !of.is_dismissed();
        let mut reached = None;
        let compared = Box::pin(async {
            let (_, last) =
                replay::before(archive, (found, of), ReplayLimit::End, then.scratch, then.storage)
                    .await?;
            let replayed = replay::go_on(archive, of, &last, ReplayLimit::End).await;
            if let Some(places) = &then.cold {
                attach_reader(places, &last.reader(), None)?;
            }
            let real = then.real_end(archive, (found, of), &last).await?;
            let (later, restored) = (last.reader().view(), then.state.reader().view());
            self.erasures.add(&restored, &later, real)?;
            if is_undone {
                self.compare_passwords(&restored, &later)?;
                let from = first_difference(&restored, &later, then.state.applied())?;
                if let Err(error) = self.read_commands(&later, from, then.currency) {
                    self.unread.push(format!("Later changes cannot all be listed: {error:#}"));
                }
            }
            reached = Some(Timestamp(last.at_ms()?));
            replayed
        });
        if let Err(error) = replay::in_scratch(then.scratch, compared).await {
            let after = reached.map(|at| format!(" after {at}")).unwrap_or_default();
            self.not_read(&format!("history {}{after}", of.writer()), &error);
        }
    }

    /// Notes that the changes in a part of the backup are unknown.
    pub(super) fn not_read(&mut self, part: &str, error: &anyhow::Error) {
        self.unread.push(format!(
            "Changes in {part} are unknown, so check the erasures of that time by hand: {error:#}"
        ));
    }

    fn compare_passwords(&mut self, restored: &CityView, later: &CityView) -> anyhow::Result<()> {
        for account in later.accounts() {
            let account = account?;
            let is_changed = restored.account(account.id)?.is_some_and(|old| {
                old.is_anybody()
                    && old.created_index == account.created_index
                    && old.revision < account.revision
                    && old.password != account.password
            });
            if is_changed && account.is_anybody() {
                self.passwords.insert(account.id);
            }
        }
        Ok(())
    }

    fn read_commands(&mut self, later: &CityView, from: u64, currency: &str) -> anyhow::Result<()> {
        let mut subjects = BTreeSet::new();
        later.look_through_audit(from.max(self.read + 1), usize::MAX, |entry| {
            self.read = entry.index;
            if entry.verdict != AuditVerdict::Yes {
                return true;
            }
            subjects.extend(entry.subject.clone());
            if LISTED.iter().any(|(_, names)| names.contains(&entry.command.as_str())) {
                self.listed.insert(entry.index, entry.clone());
            } else {
                *self.counts.entry(entry.command.clone()).or_default() += 1;
            }
            true
        })?;
        self.money.read(&LaterState { view: later, from, currency }, &subjects)?;
        // Cancellations, claims and the gateway make refunds, too.
        for index in self.money.parts.keys() {
            self.listed.extend(later.audit(*index)?.map(|entry| (*index, entry)));
        }
        Ok(())
    }

    /// Decrypts the reasons of listed changes. Those whose key is missing or erased are left out.
    pub(super) fn open_reasons(&mut self, vault: impl FnOnce() -> anyhow::Result<Vault>) {
        let vault = LazyCell::new(vault);
        let of_rivals = self.rivals.iter_mut().flat_map(|(_, it)| it.listed.values_mut());
        for entry in self.listed.values_mut().chain(of_rivals) {
            if let Some(sealed) = entry.reason.take_if(|it| it.starts_with(SEALED_REASON)) {
                let text = vault.as_ref().ok().map(|vault| vault.open_reason(&sealed));
                entry.reason = text.filter(|text| !text.is_empty());
            }
        }
    }

    /// Describes the changes that the restore undoes, as lines.
    pub(super) fn in_words(&self) -> Vec<String> {
        let mut lines = Vec::new();
        let mut section = |heading: &str, rows: Vec<String>| {
            lines.extend((!rows.is_empty()).then(|| format!("  {heading}:")));
            lines.extend(rows.iter().map(|row| format!("    {row}")));
        };
        for (heading, names) in LISTED {
            let rows = self.listed.values().filter_map(|entry| {
                let parts = self.money.parts.get(&entry.index).filter(|_| heading == MONEY);
                let below = parts.into_iter().flat_map(BTreeMap::values);
                (parts.is_some() || names.contains(&entry.command.as_str()))
                    .then(|| below.fold(self.line(entry), |line, part| line + "\n      " + part))
            });
            section(heading, rows.collect());
        }
        let erased = self.erasures.to_repeat();
        let people = self.passwords.difference(&erased).map(|id| format!("password of {id}"));
        section("Changed passwords. The old ones work again: tell these people", people.collect());
        let orders = self.money.orders.values().cloned().collect();
        section("Lost orders. Settle them with their restaurants and customers", orders);
        let counts = self.counts.iter().map(|(name, count)| format!("{name}: {count}"));
        section("Numbers of other commands", counts.collect());
        if !lines.is_empty() {
            let what = "This restore undoes these later changes. Save the list, and repeat what is \
                still needed before you open the city.";
            lines.insert(0, what.to_owned());
        }
        let spared =
            Vec::from_iter(self.erasures.only_elsewhere().into_iter().map(|id| id.to_string()));
        if !spared.is_empty() {
            lines.push(format!(
                "These people were erased in another history, such as a copy's, but not in the \
                 real one, so they stay. Erase those who have asked for it: {}",
                spared.join(", ")
            ));
        }
        lines.extend(self.unread.iter().cloned());
        for (name, rival) in &self.rivals {
            lines.push(format!("History {name} was not chosen."));
            lines.extend(rival.in_words());
        }
        lines
    }

    fn line(&self, entry: &AuditEntry) -> String {
        let mut words = vec![entry.at.to_string(), entry.command.clone()];
        words.extend(entry.subject.clone());
        words.extend(self.money.amounts.get(&entry.index).cloned());
        // Quoted, so that a reason cannot look like another line.
        words.extend(entry.reason.as_ref().map(|reason| format!("{reason:?}")));
        words.join(" ")
    }
}

/// Returns the log index from which the audit chain of `later` has entries that `restored` lacks.
/// Each entry contains the hash of the one before, so all entries before an equal one are equal.
/// `restored` ends at the log index `end`. Entries in cold storage count as equal.
fn first_difference(restored: &CityView, later: &CityView, end: u64) -> anyhow::Result<u64> {
    let moved = later.cold_progress()?.audit_upto;
    if moved > end {
        return Ok(end + 1);
    }
    let moved = moved.max(restored.cold_progress()?.audit_upto);
    let (mut low, mut high) = (if moved > 0 { moved + 1 } else { 0 }, u64::MAX);
    while low < high {
        let middle = u64::midpoint(low, high);
        match later.audit_range(middle, 1)?.first() {
            Some(entry) if restored.audit(entry.index)?.as_ref() == Some(entry) => low = middle + 1,
            Some(_) | None => high = middle,
        }
    }
    Ok(low)
}
