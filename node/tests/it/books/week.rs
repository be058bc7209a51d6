//! Plays the week in which Madrid changes to summer time, and compares reports, papers, payouts and
//! ledger with the amounts of `model.rs`.

mod corrections;
mod kinds;

use super::model::{Expected, Sale};
use super::{Business, IBANS, Restaurant, cents, rows, text};
use crate::city::{CitySetup, until};
use crate::clock::TestClock;
use crate::fake_stripe::{Bank, FakeStripe};
use crate::few_couriers::town::{Town, lasting};
use jiff::ToSpan;
use jiff::civil::{Date, Weekday, date};
use jiff::tz::Offset;
use node_process::clock;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Prices and rates of the dishes, as the model needs them.
const MENU: [(&str, i64, i64); 3] = [("meal", 1_100, 10), ("wine", 1_210, 21), ("bread", 1_000, 0)];

struct Week<'a> {
    town: &'a Town,
    stripe: &'a FakeStripe,
    business: Business,
    /// The first has a connected account, the second a bank account and a commission of 15 %.
    restaurants: [Restaurant; 2],
    monday: Date,
    /// Local date of the clock.
    today: String,
    restaurant_sells: bool,
    expected: Expected,
    sold: Vec<(String, Sale)>,
    /// Shops that end the week in debt.
    debtors: Vec<String>,
}

/// Returns the Monday before the next last Sunday of March.
fn next_monday() -> Date {
    let now = Offset::UTC.to_datetime(jiff::Timestamp::from_millisecond(clock::now().0).unwrap());
    let sunday = date(now.year() + 1, 3, 1).nth_weekday_of_month(-1, Weekday::Sunday).unwrap();
    sunday - 6.days()
}

/// Returns the time in UTC of an hour and minute of a day.
fn utc_ms(day: Date, hour: i64, minute: i64) -> i64 {
    let midnight = Offset::UTC.to_timestamp(day.into()).unwrap().as_millisecond();
    midnight + (hour * 60 + minute) * 60_000
}

impl Week<'_> {
    /// Moves the clock to a local time. Days count from Monday, and clocks change on day 6.
    async fn at(&mut self, day: i64, hour: i64, minute: i64) {
        let ahead = if (day, hour) >= (6, 3) { 2 } else { 1 };
        let date = self.monday + day.days();
        self.town.step((utc_ms(date, hour - ahead, minute) - clock::now().0) / 1_000).await;
        self.today = date.to_string();
    }

    /// Completes the next order. Its number decides restaurant, dishes, payment, coupon and tip.
    async fn sell(&mut self) {
        let number = self.sold.len();
        let at = &self.restaurants[number % 2];
        let coupon =
            [(4, "CITY", true), (5, "OWN", false)].into_iter().find(|it| it.0 == number % 7);
        let lines = (0..if coupon.is_some() { 1 } else { 1 + number % 3 })
            .map(|line| (MENU[(number / 2 + line) % 3], 1 + (number + line) as i64 % 4));
        let lines: Vec<_> = lines.collect();
        let sale = Sale {
            restaurant: at.kitchen.id.clone(),
            restaurant_sells: self.restaurant_sells,
            commission_percent: [20, 15][number % 2],
            lines: lines
                .iter()
                .map(|((_, price, percent), count)| (price * count, *percent))
                .collect(),
            coupon: coupon.map_or((0, false), |(_, _, by_platform)| (277, by_platform)),
            is_pickup: number % 5 == 3,
            is_cash: number % 5 == 1 || number == 8,
            tip: [0, 0, 150, 99][number % 4],
            moved: (0, 0),
            own: (false, false),
        };
        let mut more = json!({"tip": sale.tip, "expected_total": sale.total()});
        more["fulfilment"] = json!(if sale.is_pickup { "pickup" } else { "delivery" });
        if !sale.is_cash {
            more["payment"] = json!({"method": "card", "token": self.stripe.card(Bank::Pays)});
        }
        if let Some((_, code, _)) = coupon {
            more["coupon_code"] = json!(code);
        }
        let basket: Vec<_> = lines.iter().map(|((name, ..), count)| (*name, *count)).collect();
        let id = self.business.sell(at, &basket, more).await;
        self.expected.sell(&self.today, &sale);
        self.sold.push((id, sale));
    }

    /// Sells dishes of two tax rates with the restaurant's offer on Thursday, or with the
    /// platform's on Friday. On Friday the restaurant then refunds one of them.
    async fn sell_two_for_one(&mut self, day: i64) {
        let (weekday, payer) =
            if day == 3 { ("thursday", "restaurant") } else { ("friday", "platform") };
        self.at(day, 15, 30).await;
        let (business, at) = (&self.business, &self.restaurants[1]);
        let offer = json!({"code": weekday, "gives": {"percent": {"millionths": 1_000_000}},
            "automatic": true, "every_nth_item": 2, "hours": {weekday: ["15:00-16:00"]},
            "payer": payer, "budget": 5_000, "restaurants": [at.kitchen.id]});
        business.desk.post("/v1/admin/coupons", offer).await.ok(201);
        let card = json!({"payment": {"method": "card", "token": self.stripe.card(Bank::Pays)}});
        let id = business.sell(at, &[("meal", 1), ("wine", 1)], card).await;
        let sale = Sale {
            restaurant: at.kitchen.id.clone(),
            restaurant_sells: true,
            commission_percent: 15,
            lines: vec![(1_100, 10), (1_210, 21)],
            coupon: (1_100, payer == "platform"),
            ..Sale::default()
        };
        self.expected.sell(&self.today, &sale);
        if payer == "platform" {
            let lines = json!([{"line": 0, "quantity": 1}]);
            business.refund(&id, json!({"lines": lines, "fault": "restaurant"})).await;
            self.expected.refund(&self.today, &sale, true);
        }
    }

    /// Refunds the first line of an order.
    async fn refund(&mut self, number: usize, fault: &str) {
        let (id, sale) = &self.sold[number];
        let lines = json!([{"line": 0, "quantity": 1 + number % 4}]);
        self.business.refund(id, json!({"lines": lines, "fault": fault})).await;
        self.expected.refund(&self.today, sale, fault == "restaurant");
    }

    async fn tip(&mut self) {
        let payment = json!({"method": "card", "token": self.stripe.card(Bank::Pays)});
        let tip = json!({"amount": 333, "to": "courier", "payment": payment});
        let path = format!("/v1/order/{}/tip", self.sold.last().unwrap().0);
        self.business.by(&self.business.customer).post_keyed(&path, "tip", &tip).await.ok(201);
        self.business.settled().await;
        self.expected.tip_courier(&self.today, 333);
    }

    async fn lose_dispute(&mut self, number: usize) {
        let (id, sale) = &self.sold[number];
        self.stripe.dispute(id, "lost", &[-sale.total()]);
        until("the dispute is lost", async || {
            let order = self.business.get(&format!("/v1/order/{id}")).await;
            (order["payment_state"] == "lost").then_some(())
        })
        .await;
        self.expected.lose_dispute(&self.today, sale);
    }

    async fn play(&mut self) {
        for day in 0..6 {
            for (hour, minute) in [(0, 10), (13, 0), (23, 50)] {
                self.at(day, hour, minute).await;
                self.sell().await;
                if hour == 13 && (3..5).contains(&day) {
                    Box::pin(self.sell_two_for_one(day)).await;
                }
            }
            Box::pin(self.other_kinds(day)).await;
            match day {
                0 => self.business.set_seller("restaurant").await,
                1 => self.refund(2, "restaurant").await,
                2 => self.refund(6, "platform").await,
                3 => self.refund(8, "restaurant").await,
                4 => self.tip().await,
                _ => self.lose_dispute(9).await,
            }
            self.restaurant_sells = true;
            Box::pin(self.correct(day)).await;
        }
        for (hour, minute) in [(0, 10), (1, 50), (3, 10), (23, 50)] {
            self.at(6, hour, minute).await;
            self.sell().await;
        }
        self.refund(17, "restaurant").await;
    }

    /// Pays out through a day, and checks the run against the amounts that were due then.
    async fn pay(&self, query: &str, due: &BTreeMap<String, i64>, cash: i64) {
        let (business, before) = (&self.business, self.stripe.transfers().len());
        let path = business.run(query).await;
        let of = |number: usize| due[&self.restaurants[number].kitchen.id];
        let run = business.get(&path).await;
        let in_file = of(1) + due["courier"] - cash;
        assert_eq!(cents(&run["total"]), of(0) + in_file, "{run}");
        let file = business.file(&path, &path, false).await.text();
        let sum = format!("<CtrlSum>{}.{:02}</CtrlSum>", in_file / 100, in_file % 100);
        assert!(file.contains(&sum), "{sum} is not in {file}");
        business.desk.post(&format!("{path}/paid"), json!({})).await.ok(200);
        let is_done = async || Some(business.get(&path).await).filter(|run| run["open"] == 0);
        let run = until("the transfer is made", is_done).await;
        assert_eq!(self.stripe.transfers()[before..], [of(0)]);
        let statements = business.get("/v1/admin/papers?kind=statement").await;
        for payout in rows(&run["payouts"]) {
            let is_own = |it: &&Value| it["paper_id"] == payout["statement_id"];
            assert_eq!(
                rows(&statements["data"]).iter().find(is_own).unwrap()["total"],
                payout["amount"]
            );
            assert_eq!(cents(&payout["other"]), 0, "every cent has a purpose: {payout}");
        }
    }

    async fn check_report(&self) {
        let period = format!("from={}&to={}", self.monday, self.monday + 7.days());
        let report = self.business.get(&format!("/v1/admin/report?{period}")).await;
        let table =
            self.business.desk.get(&format!("/v1/admin/report?{period}&format=csv")).await.text();
        let table: Vec<Vec<&str>> = table.lines().map(|line| line.split(',').collect()).collect();
        let kinds = self
            .business
            .desk
            .get(&format!("/v1/admin/report?{period}&format=csv&table=kinds"))
            .await
            .text();
        let kinds: Vec<Vec<&str>> = kinds.lines().map(|line| line.split(',').collect()).collect();
        for ((date, name), amount) in &self.expected.days {
            let day = rows(&report["days"]).iter().find(|day| day["date"] == **date).unwrap();
            let of_kind = day["figures"]["kinds"].get(name);
            let table = if of_kind.is_some() { &kinds } else { &table };
            let figure =
                day["figures"].get(name).or(of_kind).unwrap_or(&day["figures"]["platform"][name]);
            assert_eq!(figure.as_i64().unwrap_or_else(|| cents(figure)), *amount, "{date} {name}");
            let column = table[0].iter().position(|head| head == name).unwrap();
            let cell = table.iter().find(|row| row[0] == date).unwrap()[column];
            assert_eq!(cell.replace('.', "").parse(), Ok(*amount), "{date} {name} in the CSV");
        }
        let row = |it: &Value| {
            let (seller, item) = (text(&it["seller"]).to_owned(), text(&it["item"]).to_owned());
            let percent = it["millionths"].as_i64().unwrap() / 10_000;
            ((seller, item, percent), (cents(&it["net"]), cents(&it["tax"])))
        };
        assert_eq!(
            BTreeMap::from_iter(rows(&report["taxes"]).iter().map(row)),
            self.expected.taxes
        );
        let sales = rows(&report["restaurants"]).iter().map(|it| cents(&it["figures"]["sales"]));
        assert_eq!(sales.sum::<i64>(), self.expected.total("sales"));
    }

    /// Checks receipts, credit notes and commission invoices by seller and rate.
    async fn check_papers(&self) {
        let mut all = Vec::new();
        for kind in ["receipt", "credit_note", "commission_invoice"] {
            let page = self.business.get(&format!("/v1/admin/papers?limit=100&kind={kind}")).await;
            assert_eq!(page["has_more"], false);
            all.extend_from_slice(rows(&page["data"]));
        }
        let (mut billed, mut invoices) = (BTreeMap::<_, (i64, i64)>::new(), BTreeMap::new());
        for paper in &all {
            if paper["kind"] == "commission_invoice" {
                invoices.insert(text(&paper["restaurant_id"]).to_owned(), cents(&paper["total"]));
            }
            for row in rows(&paper["taxes"]) {
                let Some(rate) = row["millionths"].as_i64() else { continue };
                let sum = billed.entry((text(&paper["seller"]), rate / 10_000)).or_default();
                *sum = (sum.0 + cents(&row["net"]), sum.1 + cents(&row["tax"]));
            }
        }
        let mut due = BTreeMap::<_, (i64, i64)>::new();
        for ((seller, _, percent), (net, tax)) in &self.expected.taxes {
            let sum = due.entry((seller.as_str(), *percent)).or_default();
            *sum = (sum.0 + net, sum.1 + tax);
        }
        assert_eq!((billed, &invoices), (due, &self.expected.invoices));
    }

    async fn check_ledger(&self) {
        let (business, taxes) = (&self.business, self.expected.taxes.iter());
        let tax: i64 = taxes.filter(|(key, _)| key.0 == "platform").map(|(_, it)| it.1).sum();
        let body = json!({"amount": tax, "reason": "March"});
        let paid = business.desk.post_keyed("/v1/admin/tax-payments", "tax", &body).await.ok(201);
        assert_eq!(cents(&paid["left"]), 0);
        assert_eq!(-business.balance("platform").await, self.expected.total("margin"));
        for row in rows(&business.get("/v1/admin/balances").await["data"]) {
            let keeps_money = ["gateway", "bank", "till", "platform", "refunds_owed"];
            assert!(
                keeps_money.contains(&text(&row["holder"])) || cents(&row["amount"]) == 0,
                "{row}"
            );
        }
        // Sunday has 23 hours.
        let sunday = self.monday + 6.days();
        let [from, to] = [-1, 22].map(|hour| domain::time::Timestamp(utc_ms(sunday, hour, 0)));
        let entries = business.get(&format!("/v1/admin/ledger?from={from}&to={to}")).await;
        let ended = rows(&entries["data"]).iter().filter(|entry| entry["what"] == "order_ended");
        assert_eq!(ended.count(), 4);
    }
}

/// Sets up the accounts, the coupons and the platform as the first seller.
async fn open<'a>(town: &'a Town, stripe: &'a FakeStripe, monday: Date) -> Week<'a> {
    let (city, founder) = (&town.city, &town.founder);
    let mut business = Business::open(city, founder, town.customer.clone()).await;
    business.courier.person = lasting(city, business.courier.person);
    business.set_seller("platform").await;
    let first = business.restaurant(city, founder, "Connected").await;
    let second = business.restaurant(city, founder, "By file").await;
    business.connect(&first, || stripe.activate_accounts()).await;
    let owners = ["company", &second.kitchen.id, &business.courier.courier_id];
    for (owner, iban) in owners.into_iter().zip(IBANS) {
        business.set_bank(owner, "Holder", iban).await.ok(200);
    }
    let path = format!("/v1/admin/restaurant/{}/commission", second.kitchen.id);
    business.desk.put(&path, json!({"commission_millionths": 150_000})).await.ok(200);
    for (code, payer) in [("CITY", "platform"), ("OWN", "restaurant")] {
        let coupon = json!({"code": code, "gives": {"fixed": {"amount": 277}}, "payer": payer,
            "per_person": 100, "restaurants": [first.kitchen.id, second.kitchen.id]});
        business.desk.post("/v1/admin/coupons", coupon).await.ok(201);
    }
    let (restaurants, (today, expected, sold)) = ([first, second], Default::default());
    Week {
        town,
        stripe,
        business,
        restaurants,
        monday,
        today,
        restaurant_sells: false,
        debtors: Vec::new(),
        expected,
        sold,
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn reports_papers_payouts_and_ledger_of_a_week_agree_to_the_cent() {
    let monday = next_monday();
    TestClock::default().forward_to(utc_ms(monday, -12, 0));
    let stripe = FakeStripe::start().await;
    let setup = CitySetup { tables: stripe.tables(), files: stripe.files(), ..Default::default() };
    let town = Town::open(setup, 1).await;
    let mut week = open(&town, &stripe, monday).await;
    Box::pin(week.play()).await;
    let due = std::mem::take(&mut week.expected.payable);
    week.at(7, 0, 10).await;
    for _ in 0..4 {
        week.sell().await;
    }
    // The courier hands in all cash but 10.00, which is set off.
    let cash = week.expected.cash - 1_000;
    let path = format!("/v1/admin/courier/{}/cash", week.business.courier.courier_id);
    week.business.desk.post_keyed(&path, "cash", &json!({"amount": cash})).await.ok(201);
    week.pay(&format!("through={}", monday + 6.days()), &due, 1_000).await;
    week.pay("", &week.expected.payable, 0).await;
    week.check_report().await;
    week.at(16, 9, 0).await;
    week.check_papers().await;
    week.collect_debts(&due).await;
    week.check_ledger().await;
    week.business.check_sellers(monday.year()).await;
    drop(week);
    town.city.end().await;
}
