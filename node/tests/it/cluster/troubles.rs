//! Tests that each trouble of a city gives one task, one message, a daily reminder and a last
//! message, and stops the heartbeat meanwhile.

use super::backup::{BACKUP, make_base, place};
use super::backup_losses::{backed_up, files, metric};
use crate::city::{CitySetup, FOUNDER, FOUNDER_PASSWORD, TestCity, until};
use crate::clock::TestClock;
use crate::fake_stripe::{Bank, FakeStripe};
use crate::fdctl::fdctl;
use crate::http::{Api, send};
use crate::money::placed;
use crate::receiver::{Receiver, ReceiverReply};
use crate::relay::{Relay, TOKEN};
use api::codes::Code;
use reqwest::Method;
use serde_json::{Value, json};
use std::fs;
use std::process::Command;
use std::time::Duration;

const MINUTE: Duration = Duration::from_secs(60);
const HOUR: Duration = Duration::from_secs(3_600);
const DAY: Duration = Duration::from_secs(86_400);
const HEARTBEAT: &str = "/v1/admin/services/heartbeat";
const PING: &str = "/api/push/hush?status=up&ping=";

/// A city with a provider of messages and a heartbeat service.
struct Watched {
    city: TestCity,
    clock: TestClock,
    relay: Relay,
    heartbeat: Receiver,
    /// Client of node 1, without a login.
    api: Api,
    /// Channel and contact on which messages are counted.
    inbox: (&'static str, String),
}

impl Watched {
    async fn prepare(mut setup: CitySetup) -> Self {
        let (relay, heartbeat) = (Relay::start().await, Receiver::start().await);
        setup.tables += &relay.tables();
        setup.files.push(("token", TOKEN.to_owned()));
        let city = TestCity::prepare(&setup);
        let city = if setup.has_three_nodes { city } else { city.only_first() };
        let (api, inbox) = (city.at(1), ("email", FOUNDER.to_owned()));
        Self { city, clock: setup.clock, relay, heartbeat, api, inbox }
    }

    async fn start(setup: CitySetup) -> Self {
        let mut it = Self::prepare(setup).await;
        it.city.start_all().await;
        it.enter_heartbeat().await;
        it
    }

    async fn enter_heartbeat(&self) {
        let settings = json!({"ping_url": self.heartbeat.url(PING)});
        self.desk().await.put(HEARTBEAT, settings).await.ok(200);
        until("the heartbeat begins", async || self.beats().await.then_some(())).await;
    }

    /// Logs in anew, since days pass.
    async fn desk(&self) -> Api {
        until("the founder logs in", async || {
            let login = json!({"login": FOUNDER, "password": FOUNDER_PASSWORD});
            let answer = self.api.post("/login", login).await.json();
            Some(self.api.with(answer["access_token"].as_str()?))
        })
        .await
    }

    /// Lets the nodes look, and returns whether one has called the heartbeat service.
    async fn beats(&self) -> bool {
        let before = self.heartbeat.got().len();
        self.city.run_rounds().await;
        self.heartbeat.got().len() > before
    }

    /// Lets time pass, and returns the first line of each message so far about this trouble.
    async fn messages_after(&self, time: Duration, title: &str) -> Vec<String> {
        self.clock.forward(time);
        self.city.run_rounds().await;
        let own = self.relay.taken().into_iter().filter(|it| {
            (it.channel.as_str(), &it.to) == (self.inbox.0, &self.inbox.1)
                && it.text.contains(title)
        });
        own.map(|it| it.text.lines().next().unwrap().replace(title, "#")).collect()
    }

    /// Waits until the overview has exactly these troubles, and returns them.
    async fn tasks(&self, kinds: &[&str]) -> Vec<Value> {
        let desk = self.desk().await;
        until(&format!("the troubles are {kinds:?}"), async || {
            self.city.run_rounds().await;
            let mut tasks =
                desk.get("/v1/admin/overview").await.json()["needs"].as_array()?.clone();
            tasks.retain(|it| it["advice"].is_string());
            tasks.iter().map(|it| &it["kind"]).eq(kinds).then_some(tasks)
        })
        .await
    }

    /// Checks task, message, reminder and heartbeat of a trouble that has begun. Returns its task.
    async fn lasts(&self, kind: &str, detail: &str) -> Value {
        let task = self.tasks(&[kind]).await.remove(0);
        let text = |name: &str| task[name].as_str().unwrap();
        let (title, first) = (text("title"), "# (marisol)");
        assert!(text("detail").contains(detail), "{task}");
        assert!(!self.beats().await);
        assert_eq!(self.messages_after(2 * MINUTE, title).await, [first]);
        if self.inbox.0 == "email" {
            let mail = self.relay.told("email", FOUNDER, title).await.text;
            for part in ["\nSince 20", text("advice"), detail, "/desk/"] {
                assert!(mail.contains(part), "{part} is not in {mail}");
            }
        }
        assert_eq!(self.messages_after(23 * HOUR, title).await, [first]);
        assert_eq!(self.messages_after(HOUR, title).await, [first, "Still open: # (marisol)"]);
        assert_eq!(self.tasks(&[kind]).await[0]["since"], task["since"]);
        assert!(!self.beats().await);
        task
    }

    /// Checks the end of a trouble whose cause is gone.
    async fn ends(self, task: &Value) {
        let title = task["title"].as_str().unwrap();
        self.tasks(&[]).await;
        until("the heartbeat goes on", async || self.beats().await.then_some(())).await;
        for pause in [2 * MINUTE, 25 * HOUR] {
            assert_eq!(self.messages_after(pause, title).await[2..], ["Solved: # (marisol)"]);
        }
        self.city.end().await;
    }

    async fn test_message(&self, channel: &str, to: &str) -> bool {
        let test = json!({"channel": channel, "to": to});
        self.desk().await.post("/v1/admin/notices/test", test).await.ok(200)["sent"] == true
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn failing_backup_is_reported_and_keeps_its_dates_across_a_restart() {
    let (places, setup) = place();
    let mut it = Watched::start(setup).await;
    let founder = it.city.founder().await;
    let index = backed_up(&it.city, &founder).await;
    let [store, away] = ["backup", "away"].map(|name| places.path().join(name));
    fs::rename(&store, &away).unwrap();
    fs::write(&store, "no folder").unwrap();
    let task = it.lasts("backup_fails", "is not backed up").await;
    let request = it.desk().await.request(Method::GET, "/v1/admin/overview");
    let translated = send(request.header("Accept-Language", "nl, pt-PT;q=0.8")).await.text();
    assert!(translated.contains("As novas encomendas não têm cópia"), "{translated}");

    it.city.stop_all().await;
    it.city.start_all().await;
    assert_eq!(it.tasks(&["backup_fails"]).await[0]["since"], task["since"]);
    let desk = it.desk().await;
    let failing =
        async || Some(desk.get(BACKUP).await.ok(200)).filter(|it| it["problem"].is_string());
    let status = until("the backup fails again", failing).await;
    let time = |at: &Value| at.as_str().unwrap().parse::<domain::time::Timestamp>().unwrap();
    assert!(time(&task["since"]).ms_since(time(&status["shipped_at"])).abs() < 60_000, "{status}");
    assert!(status["shipped"].as_u64() >= Some(index), "{status}");
    fs::remove_file(&store).unwrap();
    fs::rename(&away, &store).unwrap();
    it.ends(&task).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn weekly_proof_finds_a_damaged_backup_and_replaces_it() {
    let (places, mut setup) = place();
    setup.tables += "base_every_h = 168\n";
    let it = Watched::start(setup).await;
    let status = async || it.desk().await.get(BACKUP).await.ok(200);
    let title = "The test restore has failed";
    assert!(it.messages_after(6 * DAY, title).await.is_empty());
    assert!(status().await["tested_at"].is_null());
    make_base(&it.city, 1, &it.city.founder().await).await;
    it.messages_after(DAY, title).await;
    let first = status().await;
    assert!(first["tested_at"].is_string() && first["test_problem"].is_null(), "{first}");

    it.clock.forward(5 * DAY);
    let founder = it.city.founder().await;
    make_base(&it.city, 1, &founder).await;
    it.city.somebody().await;
    backed_up(&it.city, &founder).await;
    let is_log = |path: &&std::path::PathBuf| path.parent().unwrap().ends_with("log");
    let all = files(&places.path().join("backup"));
    let segment = all.iter().find(|it| is_log(it) && !it.to_str().unwrap().contains("receipts"));
    let segments = files(segment.unwrap().parent().unwrap());
    let damaged = &segments[segments.len() - 1];
    let mut bytes = fs::read(damaged).unwrap();
    *bytes.last_mut().unwrap() ^= 1;
    it.city.somebody().await;
    backed_up(&it.city, &founder).await;
    fs::write(damaged, bytes).unwrap();
    it.messages_after(2 * DAY, title).await;
    let task = it.tasks(&["backup_proof"]).await.remove(0);
    assert!(task["detail"].as_str().unwrap().contains("damaged"), "{task}");
    assert_eq!(it.messages_after(2 * MINUTE, title).await, ["# (marisol)"]);
    assert!(!it.beats().await);
    let refused = fdctl(&it.city, &it.city.founder().await, "backup status").await.unwrap_err();
    assert!(refused.contains("the test restore has failed"), "{refused}");
    // The second new copy of the state leaves the damaged log behind.
    for minutes in [10, 20] {
        // Copies of the state at the same entry would count as one.
        it.city.somebody().await;
        it.messages_after(minutes * MINUTE, title).await;
    }
    it.tasks(&[]).await;
    assert_eq!(it.messages_after(2 * MINUTE, title).await[1..], ["Solved: # (marisol)"]);
    it.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn proof_that_the_node_does_not_survive_is_reported_and_not_repeated_at_once() {
    let (_places, setup) = place();
    let mut it = Watched::start(setup).await;
    it.clock.forward(7 * DAY);
    let file = it.city.config(1).node.data_dir.join("troubles");
    let has_begun =
        async || fs::read_to_string(&file).ok().filter(|it| it.contains("proving\":true"));
    tokio::select! {
        () = it.city.run_rounds() => panic!("no proof has begun"),
        _ = until("the proof begins", has_begun) => {}
    }
    it.city.kill_node(1).await;
    it.city.start_all().await;
    let task = it.tasks(&["backup_proof"]).await.remove(0);
    assert!(task["detail"].as_str().unwrap().contains("the node stopped meanwhile"), "{task}");
    it.clock.forward(10 * MINUTE);
    it.tasks(&[]).await;
    it.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn missing_server_is_reported_once_although_the_leader_changes() {
    let mut it = Watched::start(CitySetup::default().on_three_nodes()).await;
    it.city.make_leader(1, &it.city.founder().await).await;
    it.city.kill_node(3).await;
    it.city.run_rounds().await;
    it.clock.forward(MINUTE);
    let task = it.lasts("server_missing", "node 3: does not answer").await;
    it.city.make_leader(2, &it.city.founder().await).await;
    it.city.start_node(3).await;
    it.ends(&task).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn last_server_reports_that_the_others_are_missing_and_calls_no_heartbeat() {
    let mut it = Watched::start(CitySetup::default().on_three_nodes()).await;
    it.city.make_leader(1, &it.city.founder().await).await;
    it.city.kill_node(2).await;
    it.city.kill_node(1).await;
    let is_cut_off = async || it.city.log(3).status().cut_off();
    until("the last node misses its leader", is_cut_off).await;
    assert!(!it.beats().await);
    assert_eq!(it.messages_after(2 * MINUTE, "A server is missing").await, ["# (marisol)"]);
    it.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn time_that_is_ahead_is_reported_until_it_is_set_back() {
    let it = Watched::start(CitySetup::default()).await;
    it.clock.forward(5 * DAY);
    it.desk().await;
    it.clock.back(5 * DAY);
    let task = it.lasts("time_in_doubt", "is ahead of the clock").await;
    it.desk().await.post("/v1/admin/cluster/time/set-back", json!({})).await.ok(200);
    it.ends(&task).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn failing_text_messages_are_reported_until_one_is_sent() {
    let mut it = Watched::start(CitySetup::default()).await;
    it.relay.set_down("sms", true);
    for _ in 0..3 {
        assert!(!it.test_message("sms", "+34600000001").await);
    }
    let task = it.lasts("sms_fails", "sms messages fail").await;
    it.relay.set_down("sms", false);
    it.city.stop_all().await;
    it.city.start_all().await;
    it.tasks(&["sms_fails"]).await;
    assert!(it.test_message("sms", "+34600000001").await);
    it.ends(&task).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn failing_mail_is_reported_by_text_message() {
    let mut it = Watched::start(CitySetup::default()).await;
    let (ben, role) = (it.city.somebody().await, json!({"role": "operator", "reason": "a test"}));
    it.desk().await.put(&format!("/v1/admin/roles/{}", ben.account_id), role).await.ok(200);
    it.inbox = ("sms", ben.login);
    it.relay.set_down("email", true);
    for _ in 0..3 {
        assert!(!it.test_message("email", FOUNDER).await);
    }
    let task = it.lasts("mail_fails", "email messages fail").await;
    it.relay.set_down("email", false);
    assert!(it.test_message("email", FOUNDER).await);
    it.ends(&task).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn payment_that_the_gateway_keeps_failing_is_reported() {
    let stripe = FakeStripe::start().await;
    let (tables, files) = (stripe.tables(), stripe.files());
    let it = Watched::start(CitySetup { tables, files, ..CitySetup::default() }).await;
    let kitchen = it.city.kitchen(&it.city.founder().await, "Casa Marisol").await;
    let ana = it.city.somebody().await;
    let id = placed(&it.city, &kitchen, &ana, &stripe.card(Bank::Pays), "authorized").await;
    stripe.set_outage(Some("/cancel"));
    let reason = json!({"reason": "customer_changed_mind"});
    it.city.by(1, &ana).post(&format!("/v1/order/{id}/cancel"), reason).await.ok(200);
    let retries = async || metric(&it.city, 1, "fd_gateway_retries_total").await;
    until("the request has failed", async || (retries().await > 0).then_some(())).await;
    it.tasks(&[]).await;
    it.clock.forward(MINUTE);
    let task = it.lasts("payments_stuck", "status 503").await;
    stripe.set_outage(None);
    it.ends(&task).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn certificate_from_files_is_reported_a_month_before_its_end() {
    let mut it = Watched::prepare(CitySetup::default()).await;
    let key = rcgen::KeyPair::generate().unwrap();
    let now = Duration::from_millis(it.clock.now_ms().try_into().unwrap());
    let [ending, renewed] = [31, 300].map(|days| {
        let mut params = rcgen::CertificateParams::new(["127.0.0.1".to_owned()]).unwrap();
        params.not_after = rcgen::date_time_ymd(1970, 1, 1) + now + days * DAY;
        params.self_signed(&key).unwrap().pem()
    });
    let trusted =
        [&ending, &renewed].map(|it| reqwest::Certificate::from_pem(it.as_bytes()).unwrap());
    let browser = reqwest::Client::builder().no_proxy().tls_certs_only(trusted).build().unwrap();
    it.api = Api::new(browser, it.city.url(1).replace("http:", "https:"));
    let [certificate, key_file] = ["https.pem", "https.key"].map(|name| it.city.dir().join(name));
    fs::write(&certificate, ending).unwrap();
    fs::write(&key_file, key.serialize_pem()).unwrap();
    it.city.configure(|config| {
        (config.http.certificate, config.http.key) =
            (Some(certificate.clone()), Some(key_file.clone()));
    });
    it.city.try_start_node(1).await.unwrap();
    it.enter_heartbeat().await;
    it.clock.forward(2 * DAY);
    let task = it.lasts("certificate_ends", "the certificate for HTTPS ends").await;
    it.city.stop_all().await;
    fs::write(&certificate, renewed).unwrap();
    it.city.try_start_node(1).await.unwrap();
    it.ends(&task).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn heartbeat_address_is_tried_kept_secret_and_not_called_by_a_killed_node() {
    let mut it = Watched::start(CitySetup::default()).await;
    let desk = it.desk().await;
    for wrong in ["hc-ping.com/hush", "ftp://127.0.0.1/hush", "http://a@127.0.0.1/hush"] {
        assert_eq!(
            desk.put(HEARTBEAT, json!({"ping_url": wrong})).await.code(),
            Code::FieldInvalid
        );
    }
    it.heartbeat.answers(ReceiverReply::Status(404));
    let refused = desk.put(HEARTBEAT, json!({"ping_url": it.heartbeat.url("/other")})).await;
    assert!(refused.text().contains("the heartbeat service answers 404"), "{}", refused.text());
    // A failed call is shown, but stops no later one.
    assert!(it.beats().await && it.beats().await);
    assert_eq!(it.heartbeat.got().pop().unwrap().path, "/api/push/hush");
    let list = desk.get("/v1/admin/services").await.text();
    assert!(list.contains("answers 404") && !list.contains("hush"), "{list}");
    it.city.kill_node(1).await;
    assert!(!it.beats().await);
}

/// Tests that mount a small disk.
mod counterparts {
    use super::*;

    /// Unmounts a folder when it is dropped.
    struct Mounted(std::path::PathBuf);

    impl Drop for Mounted {
        fn drop(&mut self) {
            let _ = Command::new("umount").arg("--lazy").arg(&self.0).status();
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn filling_disk_is_reported_before_and_while_it_is_full() {
        let mut it = Watched::prepare(CitySetup::default()).await;
        let disk = Mounted(it.city.dir().join("disk"));
        fs::create_dir(&disk.0).unwrap();
        let mut mount = Command::new("mount");
        mount.args(["-t", "tmpfs", "-o", "size=600m", "tmpfs"]).arg(&disk.0);
        if !mount.status().is_ok_and(|it| it.success()) {
            return test_needs::skip("mounting a disk needs root");
        }
        it.city.configure(|config| config.node.data_dir = disk.0.join("data"));
        it.city.start_all().await;
        it.enter_heartbeat().await;
        let fill_until_free = |name: &str, free_mib: usize| {
            let stat = Command::new("stat").args(["-f", "-c", "%a %S"]).arg(&disk.0).output();
            let stat = String::from_utf8(stat.unwrap().stdout).unwrap();
            let free: usize =
                stat.split_whitespace().map(|it| it.parse::<usize>().unwrap()).product();
            fs::write(disk.0.join(name), vec![1; free - (free_mib << 20)]).unwrap();
        };
        fill_until_free("first", 90);
        let task = it.lasts("disk_filling", "is filling up").await;
        fill_until_free("second", 40);
        until("the node refuses writes", async || it.city.log(1).status().problems().pop()).await;
        it.clock.forward(DAY);
        it.city.run_rounds().await;
        it.relay.told("email", FOUNDER, "is almost full").await;
        ["first", "second"]
            .into_iter()
            .for_each(|name| fs::remove_file(disk.0.join(name)).unwrap());
        it.tasks(&[]).await;
        let all = it.messages_after(2 * MINUTE, task["title"].as_str().unwrap()).await;
        assert_eq!(all[3..], ["Solved: # (marisol)"]);
        it.city.end().await;
    }
}
