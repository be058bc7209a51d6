//! Records operations on nodes and payments that no other command records.
//!
//! The command changes no state. Before the operation runs, it checks the operator's role and adds
//! their request to the audit chain.

use crate::account::OperatorRole;
use crate::authority::require_operator;
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::ids::PaymentId;
use crate::level::Level;
use crate::outcome::{Changes, Outcome, Stop};
use crate::view::View;
use serde::{Deserialize, Serialize};

commands! {
    /// Records an operation on a node or payment that is about to run outside the replicated state.
    /// Requires the full operator role, but support staff may query the payment gateway again.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum Operate {
        /// Adds a node to the cluster.
        AddNode {
            /// Id of the node.
            id: u64,
            /// Address for other nodes.
            raft_addr: String,
            /// Address for apps.
            http_addr: String,
        } = "add_node", login Fresh, since Level::TWO,
            about Some(format!("node {id} at {raft_addr} and {http_addr}"))
            => OperatorRole::Operator;
        /// Removes a node from the cluster.
        RemoveNode {
            /// Id of the node.
            id: u64,
        } = "remove_node", login Any, since Level::TWO, about Some(format!("node {id}"))
            => OperatorRole::Operator;
        /// Makes another node the leader.
        TransferLeader {
            /// The new leader. `None` for the node with the most complete log.
            to: Option<u64>,
        } = "transfer_leader", login Any, since Level::TWO, about to.map(|id| format!("node {id}"))
            => OperatorRole::Operator;
        /// Makes a node write a snapshot.
        MakeSnapshot {
            /// Id of the node.
            id: u64,
        } = "make_snapshot", login Any, since Level::TWO, about Some(format!("node {id}"))
            => OperatorRole::Operator;
        /// Rebuilds the search index of a node.
        RebuildSearch {
            /// Id of the node.
            id: u64,
        } = "rebuild_search", login Any, since Level::TWO, about Some(format!("node {id}"))
            => OperatorRole::Operator;
        /// Stops the city's feature level from rising automatically.
        HoldLevel = "hold_level", login Any, since Level::TWO => OperatorRole::Operator;
        /// Lets the city's feature level rise automatically again.
        ReleaseLevel = "release_level", login Any, since Level::TWO => OperatorRole::Operator;
        /// Makes the city's own history the only current one in the backup.
        KeepHistory = "keep_history", login Any, since Level::FIVE => OperatorRole::Operator;
        /// Compares the payment records with the gateway's now.
        ComparePayments = "compare_payments", login Any, since Level::TWO => OperatorRole::Support;
        /// Asks the gateway about a payment again.
        AskGateway { payment_id: PaymentId } = "ask_gateway", login Any, since Level::TWO,
            about text(payment_id) => OperatorRole::Support;
        /// Hands out the recovery file, which contains the city's keys.
        DownloadKeys = "download_keys", login Any, since Level::FOUR => OperatorRole::Operator;
    }

    /// The node with its addresses, or the payment, for the audit chain.
    pub fn subject(&self) -> Option<String>;
    pub(crate) fn reason(&self) -> Option<&str>;
    fn into_role() -> OperatorRole;
}

impl Operate {
    /// Role that the operation requires.
    pub fn at_least(&self) -> OperatorRole {
        self.clone().into_role()
    }
}

pub(crate) fn operate(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: &Operate,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, command.at_least())?;
    Ok(Changes::new(stamp).yes())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::Script;
    use crate::{Command, Level, Verdict};

    fn every() -> [Operate; 9] {
        let at = |port: u16| format!("10.0.0.4:{port}");
        [
            Operate::AddNode { id: 4, raft_addr: at(9084), http_addr: at(8084) },
            Operate::RemoveNode { id: 2 },
            Operate::TransferLeader { to: None },
            Operate::MakeSnapshot { id: 1 },
            Operate::HoldLevel,
            Operate::ReleaseLevel,
            Operate::ComparePayments,
            Operate::AskGateway { payment_id: PaymentId([7; 16]) },
            Operate::RebuildSearch { id: 3 },
        ]
    }

    fn verdict(script: &mut Script, who: &str, wish: Operate) -> Verdict {
        let actor =
            Actor::Account { account_id: script.account_id(who), session_id: None, epoch: 0 };
        script.propose(script.city.at, actor, Command::Operate(wish)).verdict
    }

    #[test]
    fn node_operations_need_operator_role_and_payment_operations_need_support_role() {
        let mut script = Script::new();
        script.run("10:00 role sue support\n10:00 role kim auditor\n10:00 signup alice");
        for wish in every() {
            let name = wish.name();
            let by = |script: &mut Script, who| {
                matches!(verdict(script, who, wish.clone()), Verdict::Yes { changed: true, .. })
            };
            assert!(by(&mut script, "op"), "{name}");
            assert_eq!(by(&mut script, "sue"), wish.at_least() == OperatorRole::Support, "{name}");
            assert!(!by(&mut script, "kim") && !by(&mut script, "alice"), "{name}");
        }
    }

    #[test]
    fn audit_entry_of_a_node_operation_names_the_node_and_its_addresses() {
        let subjects = every().map(|wish| wish.subject().unwrap_or_default());
        assert_eq!(subjects[0], "node 4 at 10.0.0.4:9084 and 10.0.0.4:8084");
        assert_eq!(subjects[1..5], ["node 2", "", "node 1", ""]);
        assert_eq!(subjects[8], "node 3");
        assert!(every().iter().all(|wish| Command::Operate(wish.clone()).since() == Level::TWO));
    }
}
