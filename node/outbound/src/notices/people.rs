//! Determines who receives a message, with their phone number, mail address or device, and their
//! language.

mod decisions;
mod details;
mod fallback;
mod troubles;

use details::only_words;

pub use troubles::TroubleNews;

use super::placeholders::{Placeholders, filled};
use super::twilio::voice_of;
use super::{OutgoingMessage, Providers, PushDetails, PushReceipt, test_text};
use crate::languages::Wording;
use api::texts::one_line;
use domain::account::{Account, OperatorRole, StaffRole, recently_removed};
use domain::decision::Matter;
use domain::ids::{AccountId, DeliveryId, DeviceId, NoticeId, RestaurantId};
use domain::limits::{CONTACTS_BEFORE_ABSENT, NOTICE_PEOPLE, TEAM_MEMBERS};
use domain::notice::{
    Channel, Device, Notice, NoticeDetails, NoticeKind, NoticeReach, PlannedNotice, Preferences,
    Reachability, Recipient, RecipientGroup, choose_after_push, choose_channel, is_wanted,
    not_before,
};
use domain::order::{Order, OrderState, OrderTiming};
use domain::restaurant::Restaurant;
use domain::time::{MINUTE_MS, SECOND_MS, Timestamp};
use domain::{Cursor, Unreadable};
use node_people::contacts::{OrderContact, contacts_of, reached_at, takes_sms};
use node_people::vault::Vault;
use node_process::facts::CityFacts;
use std::collections::BTreeSet;
use std::sync::Arc;
use storage::CityView;

/// Time that a browser has to confirm an urgent push message, before another channel is used.
const RECEIPT_WITHIN_MS: i64 = 30 * SECOND_MS;

/// Finds the recipients of messages in the city's records, as of one moment.
#[derive(Debug)]
pub struct People<'a> {
    /// The city's records in the database.
    pub view: &'a CityView,
    /// Decrypts phone numbers, mail addresses and device tokens.
    pub vault: &'a Vault,
    /// Name, currency, time zone and language of the city.
    pub facts: &'a CityFacts,
    /// The present time.
    pub now: Timestamp,
    /// Tell which devices and numbers the city can reach.
    pub providers: &'a Providers,
}

/// An account with the person's choices of channels, languages and quiet hours.
struct Addressee {
    account: Arc<Account>,
    preferences: Arc<Preferences>,
}

impl People<'_> {
    /// Creates the messages about one event: one for each recipient, by the channel that they
    /// prefer. Messages that are not urgent are due only after the recipient's quiet hours.
    /// `offered` are the channels that the city can use, apart from Web Push.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub fn addressed(
        &self,
        event: Cursor,
        at: Timestamp,
        planned: &PlannedNotice,
        offered: &BTreeSet<Channel>,
    ) -> Result<Vec<Notice>, Unreadable> {
        let PlannedNotice { kind, whom, about } = *planned;
        if kind == NoticeKind::CourierCalling && !self.is_early_attempt(&about, at)? {
            return Ok(Vec::new());
        }
        let phone = self.order_phone(kind, &about)?.is_some();
        let by_order = Reachability { app: false, phone, mail: false };
        let mut all = Vec::new();
        let mut add = |to: Recipient, channel: Channel, next_at: Timestamp| {
            let id = NoticeId::of(self.facts.city_number, event, to, channel);
            let (next_at, error) = (Some(next_at), None);
            let (tries, revision) = (0, 0);
            all.push(Notice {
                id,
                event,
                at,
                kind,
                about,
                to,
                channel,
                tries,
                next_at,
                error,
                sending: None,
                repeated: false,
                revision,
            });
        };
        if let Some((restaurant_id, channel)) = self.by_house_phone(kind, whom, offered)? {
            add(Recipient::Restaurant(restaurant_id), channel, self.now);
            return Ok(all);
        }
        for person in self.people(planned)? {
            // An owner can add anybody by their id, and then cause messages with orders.
            let is_unasked = matches!(whom,
                RecipientGroup::Kitchen(id) | RecipientGroup::Deciders(id)
                if person.account.unasked.contains(&id));
            // Only a shop that operators have approved can cause these.
            let is_about_deal =
                matches!(kind, NoticeKind::StandingFailed | NoticeKind::InvoiceOverdue);
            let reaches_contact = (kind.is_warning() || !is_unasked)
                && (is_about_deal || self.may_write_to(&person.account, &about)?);
            let ways = self.sure_ways(person, planned, by_order, offered)?;
            for (to, channel, at) in ways {
                if reaches_contact || channel == Channel::Push {
                    add(to, channel, at);
                }
            }
        }
        Ok(all)
    }

    /// Returns whether a message may go to an account's contact. Anybody can sign up with another
    /// person's contact, or add them to a new restaurant whose name is an advertisement.
    fn may_write_to(
        &self,
        account: &Account,
        about: &NoticeDetails,
    ) -> Result<bool, storage::Error> {
        // A stranger can cause reports, rejections and refusals for fraud at will.
        let decision = self.decision(about)?;
        let is_decided = decision.is_some_and(|it| {
            !matches!(it.matter, Matter::Report { .. } | Matter::Application | Matter::Fraud(_))
        });
        if about.order_id.is_some() || is_decided {
            return Ok(true);
        }
        let is_known = account.verified_at.is_some() || account.operator.is_some();
        let is_stranger = |id: &_| account.agreed_staff().all(|(own, _)| own != id);
        Ok(match about.restaurant_id.filter(is_stranger) {
            Some(id) => is_known && self.view.restaurant(id)?.is_some_and(|it| it.approved),
            None => is_known,
        })
    }

    /// Chooses the recipient, channel and time of each message to one person. `by_order` says
    /// whether the order has a number of its own.
    fn ways_to(
        &self,
        Addressee { account, preferences }: &Addressee,
        kind: NoticeKind,
        by_order: Reachability,
        offered: &BTreeSet<Channel>,
    ) -> Result<Vec<(Recipient, Channel, Timestamp)>, Unreadable> {
        let mut devices = preferences.open_devices(self.view, account, self.now)?;
        devices.retain(|it| {
            it.shows(kind)
                && if it.app.is_some() {
                    self.providers.push_key().is_some()
                } else {
                    offered.contains(&Channel::Push)
                }
        });
        if devices.is_empty() && kind.reach() == NoticeReach::Apps {
            return Ok(Vec::new());
        }
        let mut offered: BTreeSet<_> = offered.iter().copied().chain([Channel::Push]).collect();
        if !by_order.phone && !kind.is_warning() && self.providers.twilio().is_some() {
            for contact in contacts_of(self.vault, account) {
                offered.retain(|channel| !self.refuses(*channel, &contact));
            }
        }
        let ear = self.ear(account, !devices.is_empty());
        let choose = |ear| choose_channel(kind, preferences, ear, &offered);
        let Some(channel) = choose(by_order).or_else(|| choose(ear)) else { return Ok(Vec::new()) };
        let then = not_before(kind, preferences, self.now, &self.facts.time_zone);
        if channel != Channel::Push {
            return Ok(vec![(Recipient::Account(account.id), channel, then)]);
        }
        let pushes = devices.iter().map(|it| (Recipient::Device(account.id, it.id), channel, then));
        if kind.is_warning() {
            let also = choose(Reachability { app: false, ..ear });
            let also = also.map(|next| (Recipient::Account(account.id), next, then));
            return Ok(pushes.chain(also).collect());
        }
        // Apps behind a relay send no receipts.
        let follows = choose_after_push(kind, preferences, ear, &offered)
            .filter(|_| devices.iter().all(|device| device.app.is_some()))
            .map(|next| (Recipient::Account(account.id), next, then.plus_ms(RECEIPT_WITHIN_MS)));
        Ok(pushes.chain(follows).collect())
    }

    /// Builds a message with its text and the recipient's contact, to be sent at once. `None` if
    /// the message is no longer needed or the recipient cannot be reached.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub fn letter(&self, notice: &Notice) -> Result<Option<OutgoingMessage>, Unreadable> {
        let order = match notice.about.order_id {
            Some(id) => self.view.order(id)?,
            None => None,
        };
        let is_late = self.now.ms_since(notice.at) >= RECEIPT_WITHIN_MS;
        let is_outdated = |order: &Arc<Order>| {
            !is_wanted(notice.kind, order) || (is_late && is_overtaken(notice.kind, order))
        };
        if order.as_ref().is_some_and(is_outdated) {
            return Ok(None);
        }
        let later = order.as_ref().and_then(|order| match order.when {
            OrderTiming::Slot { start } if start > self.now => Some(start),
            OrderTiming::Slot { .. } | OrderTiming::Asap => None,
        });
        let restaurant = match notice.about.restaurant_id {
            Some(id) => self.view.restaurant(id)?,
            None => None,
        };
        let Some((to, language, web_push)) = self.recipient(notice)? else { return Ok(None) };
        let is_mute = notice.channel == Channel::Voice && voice_of(language.tag()).is_none();
        let language = &if is_mute { language.base.into() } else { language };
        // The name becomes the subject of a mail, and old names may contain line breaks.
        let name = restaurant.map(|restaurant| one_line(&restaurant.profile.name));
        let name = name.map(|it| if notice.kind.has_guest_link() { only_words(&it) } else { it });
        let name = name.filter(|name| !name.is_empty());
        let title = name.clone().unwrap_or_else(|| self.facts.slug.clone());
        let blanks = self.blanks(&notice.about, name.unwrap_or_default(), later);
        let rates = super::rates::of(self.view, &notice.about)?;
        let decision = self.decision_title(notice, language)?.unwrap_or_default();
        let text =
            order.and_then(|it| self.chat_text(notice, &it, language)).unwrap_or_else(|| {
                filled(notice.kind, language, &Placeholders { rates, decision, ..blanks })
            });
        let life_ms = notice.useless_from().ms_since(self.now);
        let message =
            OutgoingMessage::new(notice.id, (notice.channel, to), (title, text), language, life_ms);
        Ok(Some(self.completed(notice, OutgoingMessage { web_push, ..message }, language)?))
    }

    /// Decrypts the contact of a message's recipient. `None` if they cannot be reached.
    fn recipient(
        &self,
        notice: &Notice,
    ) -> Result<Option<(String, Wording, Option<PushDetails>)>, Unreadable> {
        let order_phone = self.order_phone(notice.kind, &notice.about)?;
        let order_phone = order_phone.filter(|_| notice.channel == Channel::Sms);
        Ok(match notice.to {
            Recipient::Restaurant(id) => {
                let phone = self.view.restaurant(id)?.and_then(|it| self.house_phone(&it));
                let language = Wording::choose(self.view, self.facts, [])?;
                phone.map(|phone| (reached_at(phone), language, None))
            }
            Recipient::Account(id) => {
                let Some(person) = self.person(id)? else { return Ok(None) };
                let fits = |it: &String| it.contains('@') == (notice.channel == Channel::Email);
                let contact =
                    order_phone.or_else(|| contacts_of(self.vault, &person.account).find(fits));
                let language = self.language(&person)?;
                contact.map(|contact| (reached_at(contact), language, None))
            }
            Recipient::Device(id, device_id) => {
                let Some(person) = self.person(id)? else { return Ok(None) };
                let open = person.preferences.open_devices(self.view, &person.account, self.now)?;
                let (general, language) = (self.general_push_details()?, self.language(&person)?);
                open.into_iter().find(|device| device.id == device_id).and_then(|device| {
                    let details = device.app.map(|_| self.push_details(notice, id, general));
                    Some((self.vault.open(id, &device.token)?, language, details))
                })
            }
        })
    }

    fn general_push_details(&self) -> Result<PushDetails, storage::Error> {
        let support_email = self.view.company()?.unwrap_or_default().details.support_email.clone();
        Ok(PushDetails { support_email, ..PushDetails::default() })
    }

    fn push_details(
        &self,
        notice: &Notice,
        account_id: AccountId,
        general: PushDetails,
    ) -> PushDetails {
        let (kind, receipt) = (notice.kind, PushReceipt { event: notice.event, account_id });
        PushDetails {
            kind: kind.name(),
            urgent: kind.is_urgent(),
            order_id: notice.about.order_id,
            restaurant_id: notice.about.restaurant_id,
            receipt: kind.needs_receipt().then(|| receipt.text(self.vault, notice.id)),
            ..general
        }
    }

    /// Builds a test message for each device on which a person is logged in.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub fn push_tests(
        &self,
        id: AccountId,
        nonce: &[u8],
    ) -> Result<Vec<(DeviceId, OutgoingMessage)>, Unreadable> {
        let Some(person) = self.person(id)? else { return Ok(Vec::new()) };
        let (language, company) = (&self.language(&person)?, self.view.company()?);
        let general = self.general_push_details()?;
        let test = |device: Device| {
            let key = NoticeId::derive(self.facts.city_number, &[nonce, &device.id.0]);
            let to = (Channel::Push, self.vault.open(id, &device.token)?);
            let details = PushDetails { kind: "test", urgent: true, ..general.clone() };
            let letter = OutgoingMessage::new(key, to, test_text(language), language, MINUTE_MS);
            let letter = OutgoingMessage { web_push: device.app.map(|_| details), ..letter };
            Some((device.id, letter.signed(company.as_deref())))
        };
        let devices = person.preferences.open_devices(self.view, &person.account, self.now)?;
        Ok(devices.into_iter().filter_map(test).collect())
    }

    /// Checks that the courier's attempt at this time is one of those that the customer is told of.
    fn is_early_attempt(
        &self,
        about: &NoticeDetails,
        at: Timestamp,
    ) -> Result<bool, storage::Error> {
        let Some(order_id) = about.order_id else { return Ok(false) };
        let Some(delivery) = self.view.delivery(DeliveryId::of(order_id))? else {
            return Ok(false);
        };
        Ok(delivery.contacts.iter().take(CONTACTS_BEFORE_ABSENT).any(|attempt| *attempt == at))
    }

    /// Returns the number that was given for an order, if this kind of message goes there and a
    /// provider reaches it. Nobody has confirmed it, so only a waiting courier writes to it.
    fn order_phone(
        &self,
        kind: NoticeKind,
        about: &NoticeDetails,
    ) -> Result<Option<String>, storage::Error> {
        let Some(id) = about.order_id.filter(|_| kind.uses_order_phone()) else {
            return Ok(None);
        };
        let phone = self.view.order(id)?.and_then(|it| OrderContact::of(self.vault, &it).phone);
        let phone = phone.filter(|phone| takes_sms(phone) && !self.refuses(Channel::Sms, phone));
        Ok(phone.filter(|phone| self.providers.of_contact(Channel::Sms, phone).is_ok()))
    }

    /// Returns the channel to the restaurant's own phone, if it has one. The message is then not
    /// sent to the phones of its staff.
    fn by_house_phone(
        &self,
        kind: NoticeKind,
        whom: RecipientGroup,
        offered: &BTreeSet<Channel>,
    ) -> Result<Option<(RestaurantId, Channel)>, storage::Error> {
        let RecipientGroup::Kitchen(id) = whom else { return Ok(None) };
        let channel = match kind.reach() {
            NoticeReach::Sms => Channel::Sms,
            NoticeReach::Call => Channel::Voice,
            NoticeReach::Apps | NoticeReach::Person | NoticeReach::Document => return Ok(None),
        };
        let phone = self.view.restaurant(id)?.and_then(|it| self.house_phone(&it));
        let phone = phone.filter(|phone| !self.refuses(channel, phone));
        Ok(phone.filter(|_| offered.contains(&channel)).map(|_| (id, channel)))
    }

    fn house_phone(&self, restaurant: &Restaurant) -> Option<String> {
        let phone = restaurant.alert_phone.as_ref()?;
        self.vault.open(house(restaurant.id), &phone.number)
    }

    fn people(
        &self,
        &PlannedNotice { kind, whom, about }: &PlannedNotice,
    ) -> Result<Vec<Addressee>, storage::Error> {
        let ids = match whom {
            RecipientGroup::Customer(id) | RecipientGroup::Person(id) => vec![id],
            RecipientGroup::Courier(id) => {
                self.view.courier(id)?.map(|courier| courier.account_id).into_iter().collect()
            }
            RecipientGroup::Kitchen(id) | RecipientGroup::Deciders(id) => {
                // New staff must not push the owners out of a warning.
                self.view.staff_of(
                    id,
                    NOTICE_PEOPLE + if kind.is_warning() { TEAM_MEMBERS } else { 0 },
                )?
            }
            RecipientGroup::Operators => self.view.operators(NOTICE_PEOPLE)?,
        };
        let mut people = Vec::with_capacity(ids.len());
        for id in ids {
            people.extend(self.person(id)?);
        }
        match whom {
            RecipientGroup::Customer(_)
            | RecipientGroup::Person(_)
            | RecipientGroup::Courier(_) => {}
            RecipientGroup::Operators => {
                people.retain(|it| it.account.operator >= Some(OperatorRole::Support));
            }
            RecipientGroup::Kitchen(id) => {
                // Push messages go to all staff. Text messages and calls go only to those with the
                // highest role.
                let loud = matches!(kind.reach(), NoticeReach::Sms | NoticeReach::Call);
                let role = |it: &Addressee| it.account.staff.get(&id).copied();
                let agreed = people.iter().filter(|it| !it.account.unasked.contains(&id));
                let highest = agreed.filter_map(role).max().filter(|_| loud);
                people.retain(|it| role(it) >= highest);
            }
            RecipientGroup::Deciders(id) => {
                let manager = Some(&StaffRole::Manager);
                people.retain(|it| it.account.staff.get(&id) >= manager);
            }
        }
        if kind.is_warning() {
            // A ban must not silence the warning either.
            self.add_removed(whom, &mut people)?;
            return Ok(people);
        }
        people.retain(|it| {
            !it.account.is_banned_at(self.now)
                || matches!(whom, RecipientGroup::Customer(_))
                || about.decision_id.is_some()
        });
        Ok(people)
    }

    /// Adds the owners or operators who have recently lost their role.
    fn add_removed(
        &self,
        whom: RecipientGroup,
        people: &mut Vec<Addressee>,
    ) -> Result<(), storage::Error> {
        let removed = match whom {
            RecipientGroup::Kitchen(id) | RecipientGroup::Deciders(id) => {
                self.view.team(id)?.map(|it| it.removed.clone())
            }
            RecipientGroup::Operators => self.view.roster()?.map(|it| {
                let both = it.removed.iter().chain(&it.resigned);
                both.map(|(id, at)| (*id, *at)).collect()
            }),
            RecipientGroup::Customer(_)
            | RecipientGroup::Person(_)
            | RecipientGroup::Courier(_) => None,
        };
        for id in recently_removed(&removed.unwrap_or_default(), self.now) {
            if people.iter().all(|it| it.account.id != id) {
                people.extend(self.person(id)?);
            }
        }
        Ok(())
    }

    fn person(&self, id: AccountId) -> Result<Option<Addressee>, storage::Error> {
        let Some(account) = self.view.account(id)? else { return Ok(None) };
        let preferences = self.view.preferences(id)?;
        let preferences = preferences.unwrap_or_else(|| Arc::new(Preferences::usual(id)));
        Ok(Some(Addressee { account, preferences }))
    }

    fn ear(&self, account: &Account, app: bool) -> Reachability {
        let (mails, others): (Vec<_>, Vec<_>) =
            contacts_of(self.vault, account).partition(|it| it.contains('@'));
        Reachability {
            app,
            phone: others.iter().any(|it| it.starts_with('+')),
            mail: !mails.is_empty(),
        }
    }

    fn language(&self, person: &Addressee) -> Result<Wording, storage::Error> {
        let tags = [&person.preferences.language, &person.account.locale];
        Wording::choose(self.view, self.facts, tags.into_iter().flatten().map(String::as_str))
    }
}

/// Returns whether the person has done what a message asks of them.
fn is_overtaken(kind: NoticeKind, order: &Order) -> bool {
    let state = order.status.state();
    match [NoticeKind::CourierAtDoor, NoticeKind::OrderReady].contains(&kind) {
        true => state.is_terminal(),
        false => kind == NoticeKind::PaymentAction && state != OrderState::Pending,
    }
}

/// Id with which a restaurant's own phone number is encrypted. The number belongs to no person, so
/// it remains when an account is erased.
pub fn house(id: RestaurantId) -> AccountId {
    AccountId(id.0)
}
