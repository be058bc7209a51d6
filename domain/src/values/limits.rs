//! Limits on sizes, counts and durations.

use crate::time::{DAY_MS, MINUTE_MS, SECOND_MS};

/// Maximum number of lines in one basket.
pub const BASKET_LINES: usize = 100;
/// Maximum quantity of one dish in a line.
pub const LINE_QUANTITY: u32 = 99;
/// Maximum number of options chosen on one line.
pub const LINE_OPTIONS: usize = 50;
/// Maximum number of dishes on one menu.
pub const MENU_DISHES: usize = 5_000;
/// Maximum number of option groups on one menu.
pub const MENU_GROUPS: usize = 2_000;
/// Maximum number of categories on one menu.
pub const MENU_CATEGORIES: usize = 500;
/// Maximum number of option groups on one dish.
pub const DISH_GROUPS: usize = 50;
/// Maximum number of options in one group.
pub const GROUP_OPTIONS: usize = 100;
/// Maximum number of characters of a name or title.
pub const NAME_LETTERS: usize = 200;
/// Maximum number of characters of a restaurant's description in lists.
pub const ABOUT_LETTERS: usize = 500;
/// Maximum number of characters of a description, note or review.
pub const TEXT_LETTERS: usize = 2_000;
/// Maximum number of bytes of an encrypted value.
pub const SEALED_BYTES: usize = 8_192;
/// Bytes of an encrypted reason as text. Enough for [`TEXT_LETTERS`] letters of four bytes.
pub const SEALED_REASON_BYTES: usize = 11_000;
/// Maximum number of cuisines of one restaurant.
pub const CUISINES: usize = 12;
/// Maximum number of opening ranges in one weekday.
pub const RANGES_PER_DAY: usize = 6;
/// The highest price, fee, tip or total, in minor units. Sums of a basket cannot overflow.
pub const AMOUNT: i64 = 100_000_000;
/// Largest amount of a tax payment or of a hand-in of cash.
pub const BOOKED_AMOUNT: i64 = 1_000_000_000_000;
/// Payouts in one run.
pub const RUN_PAYOUTS: usize = 2_000;
/// Length of a payout run's reason, which banks show to the recipients.
pub const REFERENCE_LETTERS: usize = 100;
/// Commission invoices in one log entry.
pub const INVOICES_AT_ONCE: usize = 100;
/// Time after a login in which its owner may change where payouts go.
pub const FRESH_LOGIN_MS: i64 = 15 * MINUTE_MS;
/// Time for which payouts wait after their destination has changed.
pub const PAYOUT_HOLD_MS: i64 = 2 * DAY_MS;
/// Maximum number of restaurants at which one person can have a role.
pub const STAFF_OF: usize = 100;
/// Maximum number of entries whose events one command can delete from the feed.
pub const FEED_TRIM_ENTRIES: u64 = 100_000;
/// Maximum number of steps kept on an order's timeline.
pub const TIMELINE_STEPS: usize = 100;
/// Number of times that a kitchen can delay an order.
pub const DELAYS: u32 = 3;
/// Longest time by which a kitchen can delay an order at once.
pub const DELAY_MS: i64 = 30 * MINUTE_MS;
/// Earliest time from now that a kitchen can promise.
pub const READY_SOONEST_MS: i64 = MINUTE_MS;
/// Latest time from now that a kitchen can promise.
pub const READY_LATEST_MS: i64 = 180 * MINUTE_MS;
/// Number of deliveries that a courier may carry at once, unless the city sets another.
pub const COURIER_CAPACITY: u32 = 2;
/// The largest delivery radius, in metres.
pub const DELIVERY_RADIUS_M: u32 = 50_000;
/// Maximum time that the clock of a courier's phone may be ahead of the leader's timestamp in the
/// log.
pub const CLOCK_AHEAD_MS: i64 = 5 * MINUTE_MS;
/// Lead of the city's time over the clock above which it is reported, and can be set back.
pub const TIME_AHEAD_MS: i64 = MINUTE_MS / 2;
/// Distance from the last trusted time above which the city's time has jumped.
pub const TIME_JUMP_MS: i64 = 45 * MINUTE_MS;
/// Largest jump of the city's time that needs no operator.
pub const TIME_LARGE_JUMP_MS: i64 = DAY_MS;
/// Number of setbacks of its time that a city remembers.
pub const TIME_SETBACKS: usize = 32;
/// Maximum age of a delivery step that a phone reports after it was offline.
pub const CLOCK_BEHIND_MS: i64 = 12 * 60 * MINUTE_MS;
/// Time after an order's end in which it can be rated.
pub const RATE_WITHIN_MS: i64 = 30 * DAY_MS;
/// Time in which a rating can be changed.
pub const RATING_EDIT_MS: i64 = 7 * DAY_MS;
/// Wrong passwords for one login within [`LOGIN_WINDOW_MS`] before further attempts are rejected.
pub const LOGIN_TRIES: usize = 10;
/// Maximum number of wrong passwords for one login from all IP networks together. [`LOGIN_TRIES`]
/// is then the limit for each single network.
pub const LOGIN_TRIES_OF_ALL: usize = 30;
/// Period in which wrong passwords are counted.
pub const LOGIN_WINDOW_MS: i64 = MINUTE_MS;
/// An hour allows as many wrong passwords as this number of such periods.
pub const LOGIN_WINDOWS_AN_HOUR: usize = 4;
/// Maximum number of a person's passkeys and authenticator apps.
pub const FACTORS: u16 = 10;
/// Maximum number of changes of a person's contacts and second factors in 24 hours.
pub const LOGIN_CHANGES_A_DAY: usize = 15;
/// Maximum size of a stored passkey in bytes.
pub const FACTOR_BYTES: usize = 8 << 10;
/// Number of recovery codes that a person gets at once.
pub const RECOVERY_CODES: usize = 10;
/// Numbers of wrong second factors, each with its period, after which codes of apps are refused.
pub const WRONG_FACTORS: [(usize, i64); 2] = [(5, 15 * MINUTE_MS), (20, DAY_MS)];
/// Maximum number of one person's logins that can be between their two factors at once.
pub const CHECKED_SESSIONS: usize = 4;
/// Time in which a password of `fdnode recover` must be used for the first time.
pub const RECOVERY_PASSWORD_MS: i64 = 15 * MINUTE_MS;
/// Time without use after which a short session, such as one of the desk, ends.
pub const SHORT_SESSION_MS: i64 = DAY_MS;
/// Maximum number of one-time codes for one purpose that are sent to one login in an hour.
pub const CODES_AN_HOUR: usize = 5;
/// Maximum number of one-time codes for one login in an hour from all IP networks together.
/// [`CODES_AN_HOUR`] is then the limit for each single network.
pub const CODES_AN_HOUR_OF_ALL: usize = 15;
/// Number of equal shares of the hourly limit for one-time codes to unverified contacts. One IP
/// network can use one share.
pub const STRANGERS_SHARES: usize = 5;
/// Validity of a one-time code.
pub const CODE_MS: i64 = 5 * MINUTE_MS;
/// Wrong guesses after which a one-time code is invalid.
pub const CODE_TRIES: u8 = 5;
/// Storage time of login attempts. No rule looks back further.
pub const ATTEMPTS_KEPT_MS: i64 = 60 * MINUTE_MS;
/// Storage time of a used or expired quote.
pub const QUOTE_TOMBSTONE_MS: i64 = DAY_MS;
/// Allowed range of the time that a courier has to answer an offer.
pub const OFFER_MS: std::ops::RangeInclusive<i64> = 15 * SECOND_MS..=120 * SECOND_MS;
/// Maximum number of open sessions of one account. One more ends the oldest.
pub const SESSIONS: usize = 50;
/// Maximum number of an account's sessions, including ended ones, that are read to find those to
/// delete when a new one opens.
pub const SESSIONS_LOOKED_AT: usize = 200;
/// Number of sessions from other cities that an account remembers, so that an ended one stays so.
pub const ADMITTED_SESSIONS: usize = 2 * SESSIONS;
/// Maximum number of other cities that one person can visit.
pub const VISITED_CITIES: u16 = 1_000;
/// The longest duration of a session.
pub const SESSION_MS: i64 = 180 * DAY_MS;
/// Time in which a replaced refresh token gets the same successor again.
pub const REFRESH_GRACE_MS: i64 = 30 * SECOND_MS;
/// Range of the waiting times that a city can set.
pub const RULE_MS: std::ops::RangeInclusive<i64> = 10 * SECOND_MS..=DAY_MS;
/// Maximum number of characters of a language tag.
pub const LOCALE_LETTERS: usize = 35;
/// Maximum number of translations of one text.
pub const LANGUAGES: usize = 20;
/// Number of a person's newest orders that are searched for open ones.
pub const OWN_ORDERS_LOOKED_AT: usize = 200;
/// Maximum number of saved addresses of one person.
pub const SAVED_ADDRESSES: usize = 20;
/// Maximum number of favourite restaurants and dishes of one person.
pub const FAVOURITES: usize = 200;
/// Maximum number of saved payment methods of one person.
pub const SAVED_PAYMENT_METHODS: usize = 10;
/// Maximum number of apps of one person that are registered for notifications.
pub const DEVICES: usize = 10;
/// Maximum length of each list in one command that records which notifications were sent or failed.
pub const NOTICE_BATCH: usize = 1_000;
/// Storage time of an undeliverable notification, so that operators can see it.
pub const NOTICE_KEPT_MS: i64 = 30 * DAY_MS;
/// Time after which a provider is asked for a message whose request got no answer.
pub const NOTICE_ANSWER_MS: i64 = 20 * SECOND_MS;
/// Number of commands to begin a paid message whose repeats are recognised.
pub const RECENT_SENDINGS: usize = 128;
/// Maximum number of host names with a certificate for HTTPS.
pub const CERTIFICATE_HOSTS: usize = 32;
/// Maximum length of a certificate chain in PEM form.
pub const CERTIFICATE_LETTERS: usize = 32_768;
/// Maximum length of the name of an uploaded OpenStreetMap extract.
pub const MAP_NAME_LETTERS: usize = 255;
/// Maximum size of one piece of an uploaded map.
pub const MAP_PIECE_BYTES: usize = 256 << 10;
/// Maximum number of pieces of an uploaded map with its roads.
pub const MAP_PIECES: u32 = 1_024;
/// Maximum number of people at a restaurant or the platform who are notified of one event.
pub const NOTICE_PEOPLE: usize = 100;
/// Unanswered orders in a row after which a restaurant is paused.
pub const UNANSWERED: u32 = 3;
/// Duration of the pause after too many unanswered orders.
pub const UNANSWERED_PAUSE_MS: i64 = 30 * MINUTE_MS;
/// Time that a courier waits at the door before the customer counts as absent.
pub const ABSENT_WAIT_MS: i64 = 8 * MINUTE_MS;
/// Maximum number of characters of a payment token, or of the gateway's id of a payment.
pub const TOKEN_LETTERS: usize = 500;
/// Maximum number of characters of the URL at which a customer confirms a payment.
pub const URL_LETTERS: usize = 2_000;
/// Maximum number of reports from the payment gateway that arrived out of order and are stored
/// until the payment can apply them.
pub const WAITING_FACTS: usize = 20;
/// Maximum number of payment attempts for one order.
pub const ORDER_ATTEMPTS: usize = 10;
/// Maximum number of tips for one order.
pub const ORDER_TIPS: usize = 5;
/// Time that a capture, void or refund can take before operators are alerted.
pub const STUCK_MS: i64 = 60 * MINUTE_MS;
/// Time until operators are alerted again, about once a day.
pub const STUCK_AGAIN_MS: i64 = 23 * 60 * MINUTE_MS;
/// Storage time of a gateway's webhook call, used to recognise repeats.
pub const INBOX_MS: i64 = 60 * DAY_MS;
/// Maximum number of closings and special opening days of one restaurant.
pub const DATED_HOURS: usize = 200;
/// Maximum number of days of one closing or special opening.
pub const DATED_DAYS: i64 = 366;
/// Days that a past closing is stored.
pub const DATED_KEPT_DAYS: i64 = 31;
/// Longest time before closing at which a kitchen can stop taking orders, in minutes.
pub const LAST_ORDER_MINUTES: u16 = 240;
/// Maximum number of holidays of a city.
pub const HOLIDAYS: usize = 400;
/// Maximum number of zones of a city.
pub const ZONES: usize = 200;
/// Maximum number of corners of a polygon.
pub const POLYGON_CORNERS: usize = 500;
/// Maximum number of peak times of a city.
pub const PEAKS: usize = 50;
/// The highest factor by which a peak time raises the delivery fee, in millionths.
pub const PEAK_MILLIONTHS: i64 = 2_000_000;
/// Highest weight of a field in a search score, in millionths.
pub const SEARCH_WEIGHT_MILLIONTHS: i64 = 100_000_000;
/// Highest allowed value of `half_score_m`, the distance in metres at which a search score is
/// halved.
pub const SEARCH_HALF_SCORE_M: i64 = 1_000_000;
/// Maximum number of tax classes of a city.
pub const TAX_CLASSES: usize = 20;
/// Maximum number of prices of one dish for certain hours or kinds of fulfilment.
pub const DISH_PRICES: usize = 10;
/// Highest energy of one dish, in kilocalories.
pub const DISH_CALORIES: i64 = 50_000;
/// Highest minimum age of a dish, in years.
pub const MINIMUM_AGE: i64 = 99;
/// Minimum age for alcohol where neither the dish nor the city has one, in years.
pub const ALCOHOL_AGE: u8 = 18;
/// Maximum number of new images in one change of a menu. Each is read to check that it exists.
pub const MENU_NEW_IMAGES: usize = 200;
/// Maximum number of items in one change of the stock.
pub const STOCK_LINES: usize = 500;
/// The largest quantity in stock.
pub const STOCK_QUANTITY: u32 = 1_000_000;
/// Latest local hour at which the day of reports can begin.
pub const DAY_START_HOUR: u8 = 12;
/// Local minute of the day at which sold-out dishes return.
pub const STOCK_RESET_MINUTE: u16 = 5 * 60;
/// Length of a time slot.
pub const SLOT_MS: i64 = 15 * MINUTE_MS;
/// The largest capacity of a time slot, in orders or dishes.
pub const SLOT_CAPACITY: u32 = 100_000;
/// Number of time slots that are searched for the next free ones: two days of a kitchen that never
/// closes.
pub const SLOTS_LOOKED_AT: usize = 192;
/// Range of how far ahead an order can be scheduled.
pub const SCHEDULED_MS: std::ops::RangeInclusive<i64> = 30 * MINUTE_MS..=6 * DAY_MS;
/// Time before the planned start (`kitchen_at`) from which a kitchen can start a scheduled order.
pub const START_EARLY_MS: i64 = 30 * MINUTE_MS;
/// Time in which a kitchen must answer a scheduled order. Counts only while the kitchen is open.
pub const SCHEDULED_ACCEPT_MS: i64 = 30 * MINUTE_MS;
/// Upper limit of a forecast delivery or pickup time, in milliseconds after the order is placed.
pub const FORECAST_MS: i64 = 8 * 60 * MINUTE_MS;
/// Time for which food is kept for pickup after the promised time.
pub const NO_SHOW_MS: i64 = 30 * MINUTE_MS;
/// Maximum number of attempts to enter a PIN.
pub const PIN_TRIES: u32 = 5;
/// Time after which operators are alerted that ready food has no courier.
pub const COURIER_MISSING_MS: i64 = 15 * MINUTE_MS;
/// Time that a courier has to arrive at the kitchen: 10 minutes, plus a flat 15 for the ride,
/// because the replicated state has no courier positions.
pub const NO_PROGRESS_MS: i64 = (10 + 15) * MINUTE_MS;
/// Time without a position or a step after which a courier counts as silent.
pub const COURIER_SILENT_MS: i64 = 3 * MINUTE_MS;
/// Age of the last position up to which an idle courier gets offers by push.
pub const COURIER_PUSHED_MS: i64 = 10 * MINUTE_MS;
/// Distance from the door in metres within which a courier counts as being there.
pub const NEAR_DOOR_M: u32 = 150;
/// Attempts to reach a customer before they count as absent.
pub const CONTACTS_BEFORE_ABSENT: usize = 2;
/// Maximum number of attempts to reach a customer that one delivery stores.
pub const CONTACTS: usize = 50;
/// Maximum number of report ids that one delivery stores to recognise repeats from a courier's
/// phone that was offline.
pub const HEARD_EVENTS: usize = 50;
/// Maximum number of reports of an offline phone in one request.
pub const BATCH_EVENTS: usize = 100;
/// Allowed range of the time that a kitchen in busy mode adds to each order.
pub const BUSY_MS: std::ops::RangeInclusive<i64> = MINUTE_MS..=120 * MINUTE_MS;
/// Maximum time from now at which a pause, busy mode or temporary stock state can end.
pub const UNTIL_MS: i64 = 31 * DAY_MS;
/// Time after an order's end in which a claim can be made.
pub const CLAIM_WITHIN_MS: i64 = 2 * DAY_MS;
/// Maximum number of photos of one claim.
pub const CLAIM_PHOTOS: usize = 8;
/// Maximum number of claims about one order.
pub const ORDER_CLAIMS: usize = 10;
/// Maximum number of refunds of one order.
pub const ORDER_REFUNDS: usize = 50;
/// Highest share of a delivery's pay that a city can let refunds take from its courier.
pub const COURIER_LOSS_MILLIONTHS: i64 = 10_000_000;
/// Highest share of an order's price that a city can allow as tips.
pub const TIP_LIMIT_MILLIONTHS: i64 = 100_000_000;
/// Time for a courier's way to the kitchen that does not count as their delay.
pub const APPROACH_MS: i64 = 15 * MINUTE_MS;
/// Delay after the promised time from which an order counts as late.
pub const LATE_MS: i64 = 20 * MINUTE_MS;
/// Maximum time from now at which a planned change of the city's terms can take effect.
pub const TERMS_AHEAD_MS: i64 = 366 * DAY_MS;
/// Allowed number of characters of a coupon code.
pub const CODE_LETTERS: std::ops::RangeInclusive<usize> = 3..=40;
/// Maximum number of webhooks of the city.
pub const WEBHOOKS_OF_CITY: usize = 50;
/// Maximum number of webhooks of one restaurant.
pub const WEBHOOKS_OF_RESTAURANT: usize = 10;
/// Maximum number of event patterns of one webhook.
pub const WEBHOOK_TYPES: usize = 50;
/// Maximum number of characters of an event pattern.
pub const WEBHOOK_TYPE_LETTERS: usize = 60;
/// Maximum number of delivery attempts that a webhook's log stores.
pub const WEBHOOK_ATTEMPTS: usize = 100;
/// Maximum number of events that a webhook can retry at once.
pub const WEBHOOK_AGAIN: usize = 100;
/// Maximum number of API keys of the city or of one restaurant.
pub const KEYS_OF_OWNER: usize = 20;
/// Maximum number of characters of an API key's label.
pub const KEY_LABEL_LETTERS: usize = 100;
/// Time for which a replaced API key stays valid.
pub const KEY_OVERLAP_MS: i64 = DAY_MS;
/// Maximum number of people with a role at the platform.
pub const OPERATORS: usize = 200;
/// Maximum number of people shown to an operator in one search.
pub const PEOPLE_FOUND: usize = 100;
/// Time within which a second operator must confirm the request to give somebody an operator role.
pub const ROLE_WISH_MS: i64 = DAY_MS;
/// Time for which webhook calls are still signed with the old secret after it was replaced.
pub const WEBHOOK_ROTATION_MS: i64 = DAY_MS;
/// Time for which a webhook can fail before it is disabled.
pub const WEBHOOK_SUCCESS_WITHIN_MS: i64 = 5 * DAY_MS;
/// Random variation of a retry delay, in thousandths.
pub const WEBHOOK_SPREAD_PERMILLE: i64 = 100;
/// The longest delay that a webhook's receiver can request.
pub const WEBHOOK_RETRY_AFTER_MS: i64 = DAY_MS;
/// Maximum number of restaurants that one coupon may name.
pub const COUPON_RESTAURANTS: usize = 1_000;
/// Maximum number of a restaurant's own coupons that have not ended, and of the operators' offers
/// without a code.
pub const OWN_COUPONS_RUNNING: u32 = 20;
/// Maximum number of codes that a restaurant can take for its own coupons, ended ones included.
pub const OWN_COUPON_CODES: usize = 500;
/// Maximum number of bytes of one image in all its sizes.
pub const IMAGE_BYTES: usize = 2 << 20;
/// Maximum number of bytes that customers and people who wait for approval can upload in a day:
/// images, menus, quotes and orders.
pub const BYTES_A_DAY: u64 = 24 << 20;
/// Maximum number of bytes that a courier can upload in a day.
pub const BYTES_A_DAY_OF_COURIER: u64 = 200 << 20;
/// Maximum number of bytes that staff of an approved restaurant can upload in a day.
pub const BYTES_A_DAY_OF_STAFF: u64 = 1 << 30;
/// Maximum number of images that customers and people who wait for approval can upload in a day.
pub const PICTURES_A_DAY: i64 = 40;
/// Maximum number of images that a courier can upload in a day: one or two at every door.
pub const PICTURES_A_DAY_OF_COURIER: i64 = 400;
/// Maximum number of images that restaurant staff and operators can upload in a day.
pub const PICTURES_A_DAY_OF_STAFF: i64 = 2_000;
/// Number of sizes in which each image is stored.
pub const IMAGE_WIDTHS: usize = 3;
/// Maximum number of orders that a ban affects, newest first. Depending on the ban, they are
/// cancelled or their ratings no longer count.
pub const BAN_ORDERS: usize = 500;
/// Maximum number of people in the fraud history of a device, card or address.
pub const TRACE_LINKS: usize = 12;
/// Maximum number of devices, cards and addresses in a person's fraud history.
pub const TRACE_MARKS: usize = 12;
/// Maximum number of order totals in a person's fraud history.
pub const TRACE_TOTALS: usize = 15;
/// Maximum number of deliveries in a person's fraud history.
pub const TRACE_COURIERS: usize = 20;
/// Maximum number of fraud rules of a city.
pub const FRAUD_RULES: usize = 100;
/// Highest points of one fraud rule, and of a threshold.
pub const FRAUD_POINTS: u32 = 1_000;
/// Range of how long an order can wait for a fraud review.
pub const REVIEW_MS: std::ops::RangeInclusive<i64> = MINUTE_MS..=60 * MINUTE_MS;
/// Period in which denied orders of one person create a single fraud case.
pub const DENIED_CASE_MS: i64 = 60 * MINUTE_MS;
/// Time after a successful appeal in which the fraud rules do not apply to the customer.
pub const FRAUD_PASS_MS: i64 = DAY_MS;
/// Days that a quality score covers, including today.
pub const QUALITY_DAYS: i64 = 84;
/// Orders that a restaurant or courier needs before they have a score.
pub const QUALITY_ORDERS: i64 = 20;
/// Score below which a restaurant or courier is warned.
pub const QUALITY_WARNING: u32 = 600;
/// Score below which a restaurant or courier is limited to fewer orders.
pub const QUALITY_LIMIT: u32 = 450;
/// Score below which a restaurant or courier is paused.
pub const QUALITY_PAUSE: u32 = 300;
/// Default duration of a pause for low quality.
pub const QUALITY_PAUSE_MS: i64 = 7 * DAY_MS;
/// Time after an operator has lifted a quality measure in which a low score causes no new one.
pub const QUALITY_TRUST_MS: i64 = 7 * DAY_MS;
/// Time that a courier must wait at the restaurant, after the food was promised, before the delay
/// counts against the restaurant's quality score.
pub const QUALITY_WAIT_MS: i64 = 5 * MINUTE_MS;
/// A late delivery counts against the courier's quality score if it exceeds both the promised time
/// and the usual travel time by more than this.
pub const QUALITY_LATE_MS: i64 = 10 * MINUTE_MS;
/// Maximum number of orders per time slot for a restaurant under the quality measure `limit`, if it
/// has set no capacity itself.
pub const LIMITED_ORDERS: u32 = 2;
/// Maximum number of deliveries at once for a courier who is under the quality measure `limit`.
pub const LIMITED_CARRIES: u32 = 1;
/// Maximum number of dishes in one rating.
pub const RATED_DISHES: usize = 100;
/// Maximum size of the encrypted trail of an order.
pub const TRAIL_BYTES: usize = 1_024;
/// Time after the end of an order at which its trail is deleted.
pub const TRAIL_KEPT_MS: i64 = 30 * DAY_MS;

/// Maximum number of blocks in a batch of cold storage.
pub const COLD_BLOCKS: usize = 1_024;
/// Maximum number of ids, ledger entries and their owners that one block names.
pub const COLD_BLOCK_KEYS: usize = 20_000;
/// Maximum number of orders that one command puts on the waiting list of cold storage.
pub const COLD_WAITING: usize = 10_000;
/// Shortest time for which a batch of cold storage is kept, whatever the configuration says.
pub const COLD_KEPT_MS: i64 = 365 * crate::time::DAY_MS;
/// Maximum number of pictures that one command dates or deletes.
pub const PICTURES_AT_ONCE: usize = 16;
/// Number of a person's newest orders that are searched for one that needs a picture.
pub const PICTURE_ORDERS: usize = 1_000;

/// Default of the uncollected pay that one run gives one payee, in euro cents.
pub const UNCOLLECTED_ALLOWANCE: i64 = 5_000;
/// Allowances that a restaurant may owe for cash refunds, and a courier hold at feature level 4.
pub const TRUSTED_CASH_ALLOWANCES: i64 = 10;
/// Number of rows of a payee's uncollected pay above which feature level 4 only sums orders.
pub const UNCOLLECTED_ROWS: usize = 100;
/// Periods of paid debts, between forgiven ones, that a balance remembers at feature level 4.
pub const PAID_SPANS: usize = 16;
/// Time for which a removed owner or operator is warned of new bank accounts, and for which such an
/// operator counts for the rule of two.
pub const RECENTLY_REMOVED_MS: i64 = 7 * DAY_MS;
/// Maximum number of appointed staff and recently removed owners of a restaurant.
pub const TEAM_MEMBERS: usize = 250;
/// Maximum number of former companies of a restaurant.
pub const FORMER_COMPANIES: usize = 20;
/// Number of former companies from which only operators can enter another sale.
pub const FORMER_COMPANIES_BY_STAFF: usize = 3;
/// Maximum number of unconfirmed accounts to which an appointment is traced back.
pub const APPOINTERS: usize = 8;
/// Time after an erasure for which the contact keeps its debt and its used coupons.
pub const ERASED_CONTACT_MS: i64 = 365 * DAY_MS;
/// Maximum number of erased accounts whose coupons count for a contact.
pub const EARLIER_ACCOUNTS: usize = 32;

/// Distance in metres by which a door can move at the same price.
pub const FREE_MOVE_M: i64 = 300;
/// Most corrections of one order.
pub const ORDER_CORRECTIONS: usize = 40;
/// Corrections of an order after which its customer needs the desk.
pub const CUSTOMER_CORRECTIONS: usize = 12;
/// Number of times that "ready", "at the door" or a receipt can be taken back without the desk.
pub const STEPS_BACK: usize = 3;
/// Time after "delivered" in which the desk can send the courier on.
pub const REOPEN_MS: i64 = 180 * MINUTE_MS;
/// Time after "delivered" in which the desk can correct it otherwise.
pub const CORRECT_DELIVERED_MS: i64 = 7 * DAY_MS;
/// Most messages of each party in one order.
pub const ORDER_MESSAGES: u32 = 20;
/// Longest message in an order.
pub const MESSAGE_LETTERS: usize = 300;
/// Most present and planned disruptions.
pub const DISRUPTIONS: usize = 50;
/// Longest disruption.
pub const DISRUPTION_MS: i64 = 31 * DAY_MS;
/// Most minutes that a disruption adds.
pub const EXTRA_MINUTES: i64 = 120;
/// Time for which a voucher is valid.
pub const VOUCHER_MS: i64 = 90 * DAY_MS;
/// Most recent vouchers of one person.
pub const VOUCHERS: usize = 100;
/// Most adjustments of one payee between two statements.
pub const OPEN_ADJUSTMENTS: usize = 100;
/// Longest reason of an adjustment.
pub const ADJUSTMENT_LETTERS: usize = 140;

/// Time from an order until its guest's data and key are erased.
pub const GUEST_KEPT_MS: i64 = 30 * DAY_MS;
/// Couriers that one shop can have hired at once.
pub const OPEN_HIRES: usize = 200;
/// Portions of a delivery on request.
pub const HIRE_PORTIONS: i64 = 999;
/// Telephone orders with text messages that a kitchen can enter in 24 hours.
pub const DAILY_CALLS: usize = 100;
/// Telephone orders with text messages to one number that a kitchen can enter in 24 hours.
pub const DAILY_CALLS_OF_NUMBER: usize = 3;
/// Slugs that one restaurant's page can ever have.
pub const PAGE_SLUGS: usize = 10;

/// Time in which operators answer a request for a review, a report, or a proposal to withhold pay.
pub const DECISION_ANSWER_MS: i64 = 14 * DAY_MS;
/// Reports of content on one day, from one confirmed account or from one network.
pub const REPORTS_A_DAY: usize = 10;
/// Reports on one day from all people without a confirmed account.
pub const UNNAMED_REPORTS_A_DAY: usize = 200;
