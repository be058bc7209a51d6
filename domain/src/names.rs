//! Names of the commands that are nested in enums of their own. The names of all other commands are
//! in `command.rs`.

use crate::access::AccessCommand;
use crate::account::visit::{RevocationCommand, VisitCommand};
use crate::account::{AttemptCommand, BelongingsChange, ChangeBelongings, OwnCommand};
use crate::books::BooksCommand;
use crate::city::{Operate, RestoreCommand};
use crate::cold::ColdCommand;
use crate::command::Command;
use crate::company::CompanyCommand;
use crate::delivery::DispatchCommand;
use crate::fraud::FraudCommand;
use crate::joining::JoinCommand;
use crate::key::KeyCommand;
use crate::moderation::ModerationCommand;
use crate::notice::NoticeCommand;
use crate::restaurant::HoursCommand;
use crate::role::RoleCommand;
use crate::tracking::TrackingCommand;
use crate::webhook::WebhookCommand;

macro_rules! names {
    ($($of:ident { $($known:ident $name:literal;)* $([$($asked:ident)+])? })+) => {
        $(impl $of {
            /// Name for logs, metrics and the audit chain.
            pub fn name(&self) -> &'static str {
                match self {
                    $(Self::$known { .. } => $name,)*
                    $($(Self::$asked(command) => command.name(),)+)?
                }
            }
        })+

        const NAMES: &[&str] = &[$($($name,)*)+];
    };
}

names! {
    OwnCommand {
        CloseAllSessions "close_all_sessions";
        SetPassword "set_password";
        Erase "erase_person";
        Export "export_person";
        Profile "change_profile";
        [Belongings]
    }
    BelongingsChange {
        AddAddress "add_address";
        ChangeAddress "change_address";
        DropAddress "drop_address";
        SetFavourite "set_favourite";
        AddPaymentMethod "add_payment_method";
        PreferPaymentMethod "prefer_payment_method";
        DropPaymentMethod "drop_payment_method";
    }
    AttemptCommand {
        CountWrongPassword "count_wrong_password";
        SendCode "send_code";
        UseCode "use_code";
    }
    AccessCommand {
        Staff "grant_staff";
        Find "find_people";
        ShowContact "show_contact";
        [Key Role Join Visit]
    }
    VisitCommand {
        Record "record_visit";
        Admit "admit_visitor";
        Exchange "exchange_token";
        Release "release_contact";
        [Revocation]
    }
    RevocationCommand {
        Confirm "confirm_revocation";
        Follow "follow_home";
        LogOut "log_out_at_home";
        ReadAll "read_all_visitors";
        ReadVisitors "read_visitors";
    }
    JoinCommand {
        RejectRestaurant "reject_restaurant";
        ReapplyRestaurant "reapply_restaurant";
        RejectCourier "reject_courier";
        ReapplyCourier "reapply_courier";
        Invite "invite_staff";
        WithdrawInvitation "withdraw_invitation";
        AcceptInvitation "accept_invitation";
        ConfirmMenu "confirm_menu";
    }
    KeyCommand { Make "make_key"; Revoke "revoke_key"; }
    RoleCommand { Grant "grant_role"; Take "take_role"; }
    HoursCommand {
        Set "set_hours";
        PutDated "put_dated_hours";
        DropDated "drop_dated_hours";
    }
    WebhookCommand {
        Put "put_webhook";
        Change "change_webhook";
        Rotate "rotate_webhook";
        Drop "drop_webhook";
        Replay "replay_webhook";
        Record "record_deliveries";
        End "end_webhook";
    }
    NoticeCommand {
        Prefer "set_preferences";
        PutDevice "put_device";
        DropDevice "drop_device";
        Phone "set_alert_phone";
        Record "record_notices";
        Retry "retry_notice";
        Begin "begin_sending";
    }
    ModerationCommand {
        Impose "impose_ban";
        Lift "lift_ban";
        Appeal "note_appeal";
        Measure "take_measure";
        ReportReview "report_review";
        ModerateReview "moderate_review";
    }
    BooksCommand {
        SetCommission "set_commission";
        SetBankAccount "set_bank_account";
        SetConnectAccount "set_connect_account";
        ConfirmConnectAccount "confirm_connect_account";
        MakeRun "make_payout_run";
        ReleaseRun "release_payout_run";
        DownloadFile "download_payout_file";
        SettleRun "settle_payout_run";
        SettlePayout "settle_payout";
        RecordTransfer "record_transfer";
        RetryTransfer "retry_transfer";
        HandInCash "hand_in_cash";
        PayTax "pay_tax";
        HandOverRefund "hand_over_refund";
        CountPast "count_past";
        IssueInvoices "issue_invoices";
    }
    ColdCommand {
        Request "request_cold_run";
        Begin "begin_cold_batch";
        Record "record_cold_batch";
        Move "move_cold_block";
        Abandon "abandon_cold_batch";
        Pass "pass_cold_window";
        Recall "recall_cold_record";
        Forget "forget_cold_block";
        DatePictures "date_pictures";
        DropPictures "drop_pictures";
        Note "note_cold_storage";
    }
    CompanyCommand { Set "set_company"; Confirm "confirm_opening_step"; }
    FraudCommand { PutRules "put_fraud_rules"; Decide "decide_fraud_case"; }
    Operate {
        AddNode "add_node";
        RemoveNode "remove_node";
        TransferLeader "transfer_leader";
        MakeSnapshot "make_snapshot";
        RebuildSearch "rebuild_search";
        HoldLevel "hold_level";
        ReleaseLevel "release_level";
        ComparePayments "compare_payments";
        AskGateway "ask_gateway";
    }
    DispatchCommand {
        Offer "offer_planned_delivery";
        Join "join_delivery";
        Withdraw "withdraw_offer";
        Swap "swap_deliveries";
        Rescue "rescue_delivery";
        Take "take_delivery";
        Release "release_courier";
        Extend "extend_pickup_deadline";
        AskAgain "ask_courier_again";
        ReportMissing "report_missing_courier";
        Rules "set_courier_rules";
        Shift "set_courier_shift";
    }
    TrackingCommand {
        Arrive "record_arrival";
        StoreTrail "store_trail";
        ReadTrail "read_trail";
        Quarantine "set_quarantine";
        SetTrackerKey "set_tracker_key";
    }
    RestoreCommand {
        Begin "restore_city";
        EraseAgain "erase_again";
        Open "open_city";
        ReplaceLostKey "replace_lost_key";
        RecoverContact "recover_contact";
    }
}

impl ChangeBelongings {
    /// Name of the command for logs, metrics and the audit chain. It is taken from the contained
    /// change, such as adding an address.
    pub fn name(&self) -> &'static str {
        self.change.name()
    }
}

impl Command {
    /// Names of all commands in the audit chain.
    pub fn names() -> impl Iterator<Item = &'static str> {
        Self::OUTER_NAMES.iter().chain(NAMES).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn command_names_are_unique() {
        let mut seen = std::collections::BTreeSet::new();
        for name in Command::names() {
            assert!(seen.insert(name), "{name} stands twice");
            assert!(name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_'), "{name}");
        }
        for name in ["place_order", "erase_person", "drop_address", "grant_role", "lift_ban"] {
            assert!(seen.contains(name), "{name}");
        }
    }
}
