//! Plays random lives of a city, with the slips of its operator. After each step, a backup that fd
//! calls good must restore exactly the city's orders and a customer whom each copy of the city has
//! erased. Any other must give the operator a task. `FD_SEED` chooses other lives.

use super::backup::{BACKUP, fdnode, make_base};
use super::backup_losses::{backed_up, warnings};
use super::buckets::{OURS, Objects, store};
use crate::city::{CitySetup, TestCity, until};
use crate::people::{TestKitchen, order, profile};
use crate::served::recovery::{download, machine_with, prove};
use bytes::Bytes;
use cluster_config::{BackupLocation, KeySource};
use data_encoding::BASE64;
use parking_lot::Mutex;
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng, SeedableRng};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

/// Kinds of the tasks about the backup in the overview.
const FAILS: &str = "backup_fails";
const HISTORY: &str = "backup_history";
const PROOF: &str = "backup_proof";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    /// All files of the state are damaged, and the operator follows the advice of `verify`.
    Damage,
    Stop,
    Kill,
    /// Starts a copy of the folder once, and then the original while the store is away.
    Copy,
    /// The folder from the last stop, or from the founding, is put back.
    PutBack,
    /// A restore beside the living city is opened, and then deleted.
    Rehearsal,
    /// The disk is lost while the store is away, and with it the last order.
    Restore,
    NewKey,
    NewPlace,
    StoreAway,
    /// A copy of the folder runs at the same time as the original.
    Twin,
}

const STEPS: [Step; 10] = [
    Step::Stop,
    Step::Kill,
    Step::Copy,
    Step::PutBack,
    Step::Rehearsal,
    Step::Restore,
    Step::NewKey,
    Step::NewPlace,
    Step::StoreAway,
    Step::Twin,
];

/// A bucket behind a relay that can be switched off.
struct Bucket {
    name: &'static str,
    /// Content of the imitation, which locks each object. `None` for a real server.
    objects: Option<Arc<Mutex<Objects>>>,
    endpoint: String,
    credentials: &'static str,
    is_up: watch::Sender<bool>,
}

impl Bucket {
    async fn at(endpoint: &str, credentials: &'static str) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let (own, (is_up, state)) = (listener.local_addr().unwrap(), watch::channel(true));
        let server = endpoint.trim_start_matches("http://").to_owned();
        tokio::spawn(async move {
            while let Ok((mut near, _)) = listener.accept().await {
                let (mut far, mut state) = (TcpStream::connect(&server).await?, state.clone());
                near.set_nodelay(true).and(far.set_nodelay(true))?;
                tokio::spawn(async move {
                    tokio::select! {
                        biased;
                        _ = state.wait_for(|is_up| !is_up) => {}
                        _ = tokio::io::copy_bidirectional(&mut near, &mut far) => {}
                    }
                });
            }
            std::io::Result::Ok(())
        });
        let endpoint = format!("http://{own}");
        Self { name: "fd-backup", objects: None, endpoint, credentials, is_up }
    }
}

struct Life {
    city: TestCity,
    /// `None` for a backup in a folder.
    bucket: Option<Bucket>,
    /// The orders that this city has acknowledged, and those of all its copies too.
    orders: BTreeSet<String>,
    all_orders: BTreeSet<String>,
    /// Orders in the saved folder.
    saved: BTreeSet<String>,
    /// An order that only the other history has. `None` while the operator need not choose.
    rival_order: Option<String>,
    /// Account of the customer who is erased only on copies.
    regular: String,
    /// Number for the next place or key.
    next: u8,
}

/// Lets a new customer order, and returns the order's id.
async fn place_order(city: &TestCity, kitchen: &TestKitchen) -> String {
    let placed = city.by(1, &city.somebody().await).post("/v1/order", order(kitchen, 1)).await;
    placed.ok(201)["order_id"].as_str().unwrap().to_owned()
}

async fn open(city: &TestCity) {
    city.by(1, &city.founder().await).post("/v1/admin/cluster/open", json!({})).await.ok(200);
}

fn copy_folder(from: &Path, to: &Path) {
    drop(fs::remove_dir_all(to));
    assert!(Command::new("cp").arg("-a").args([from, to]).status().unwrap().success());
}

impl Life {
    fn path(&self, name: &str) -> PathBuf {
        self.city.dir().join(name)
    }

    fn data(&self) -> PathBuf {
        self.city.config(1).node.data_dir.clone()
    }

    fn place(&self, name: &str) -> BackupLocation {
        let name = format!("{name}-{}", self.next);
        let Some(bucket) = &self.bucket else {
            let folder = self.path("store").join(name);
            fs::create_dir_all(&folder).unwrap();
            return BackupLocation { to: Some(folder.display().to_string()), ..Default::default() };
        };
        fs::write(self.path("credentials"), bucket.credentials).unwrap();
        BackupLocation {
            to: Some(format!("s3://{}/{name}", bucket.name)),
            endpoint: Some(bucket.endpoint.clone()),
            credentials_file: Some(self.path("credentials")),
            ..Default::default()
        }
    }

    fn use_new_place(&mut self) {
        self.next += 1;
        let places = (self.place("backup"), self.place("keys"));
        self.city.set_backup(|backup| (backup.place, backup.vault) = places.clone());
    }

    /// Gives the stopped city a new first key for its backup.
    fn add_key(&mut self) {
        self.next += 1;
        let file = self.path(&format!("key-{}", self.next));
        fs::write(&file, BASE64.encode(&[self.next; 32])).unwrap();
        self.city.set_secrets(1, |it| it.backup_keys.insert(0, KeySource::File(file)));
    }

    fn set_store(&self, is_up: bool) {
        // A link, since a running write would create a moved folder again.
        let (link, disk) = (self.path("store"), self.path("disk"));
        match &self.bucket {
            Some(bucket) => drop(bucket.is_up.send_replace(is_up)),
            None if is_up => std::os::unix::fs::symlink(disk, link).unwrap(),
            None => fs::remove_file(link).unwrap(),
        }
    }

    async fn order(&mut self, kitchen: &TestKitchen) {
        let id = place_order(&self.city, kitchen).await;
        self.orders.insert(id.clone());
        self.all_orders.insert(id);
    }

    fn note_rival(&mut self, order: String) {
        self.all_orders.insert(order.clone());
        self.rival_order = Some(order);
    }

    /// Waits until this is the operator's only task about the backup. `None` waits for no task.
    async fn task(&self, kind: Option<&str>) {
        let desk = self.city.by(1, &self.city.founder().await);
        // An overview costs more than a status.
        let mut ticks = tokio::time::interval(Duration::from_millis(200));
        until(&format!("the task about the backup is {kind:?}"), async || {
            ticks.tick().await;
            let overview = desk.get("/v1/admin/overview").await.ok(200);
            let all = overview["needs"].as_array().unwrap().iter();
            let kinds = all.filter_map(|it| it["kind"].as_str());
            let kinds = kinds.filter(|it| [FAILS, HISTORY, PROOF].contains(it));
            (BTreeSet::from_iter(kinds) == BTreeSet::from_iter(kind)).then_some(())
        })
        .await;
    }

    /// Waits for a state of the backup.
    async fn status(&self, what: &str, is_wanted: impl Fn(&Value) -> bool) -> Value {
        let desk = self.city.by(1, &self.city.founder().await);
        until(what, async || Some(desk.get(BACKUP).await.ok(200)).filter(&is_wanted)).await
    }

    async fn take(&mut self, step: Step, kitchen: &TestKitchen) {
        match step {
            Step::Kill => {
                self.order(kitchen).await;
                self.city.kill_node(1).await;
            }
            Step::Damage => return self.damage_and_mend().await,
            Step::Rehearsal => return self.rehearse(kitchen).await,
            Step::StoreAway => {
                self.set_store(false);
                self.order(kitchen).await;
                let status = self.status("the store is missed", |it| it["problem"].is_string());
                assert!(status.await["shipped"].as_u64() < Some(self.city.applied()));
                assert!(warnings(&self.city, 1).await.contains("not backed up"));
                self.task(Some(FAILS)).await;
                return self.set_store(true);
            }
            Step::Copy => return self.run_copy_before(kitchen).await,
            Step::Twin => return self.run_copy_beside(kitchen).await,
            Step::Restore => {
                self.set_store(false);
                self.all_orders.insert(place_order(&self.city, kitchen).await);
                self.city.kill_node(1).await;
                self.set_store(true);
                fs::remove_dir_all(self.data()).unwrap();
                fdnode(self.city.config(1), &["restore"]).unwrap();
            }
            Step::Stop | Step::PutBack | Step::NewKey | Step::NewPlace => {
                self.city.stop_all().await;
                self.while_stopped(step).await;
            }
        }
        self.city.start_all().await;
        if step == Step::Restore {
            open(&self.city).await;
        }
    }

    async fn while_stopped(&mut self, step: Step) {
        match step {
            Step::Stop => {
                copy_folder(&self.data(), &self.path("saved"));
                self.saved = self.orders.clone();
            }
            Step::PutBack => {
                copy_folder(&self.path("saved"), &self.data());
                // The folder has always missed an order.
                self.note_rival(self.orders.difference(&self.saved).next().unwrap().clone());
                self.orders = self.saved.clone();
            }
            Step::NewKey => {
                self.add_key();
                self.city.start_all().await;
                if self.bucket.as_ref().is_some_and(|it| it.objects.is_some()) {
                    let is_locked = |it: &Value| it.to_string().contains("until their locks end");
                    let status = self.status("the old key must stay", is_locked).await;
                    assert_eq!(status["needs_older_keys"], true);
                    return self.city.stop_all().await;
                }
                self.status("the old key can go", |it| it["needs_older_keys"] == false).await;
                self.city.stop_all().await;
                self.city.set_secrets(1, |it| it.backup_keys.truncate(1));
                assert_eq!(self.restored(&[]).expect("the old key is not needed").0, self.orders);
            }
            Step::NewPlace => self.use_new_place(),
            Step::Damage
            | Step::Kill
            | Step::Copy
            | Step::Rehearsal
            | Step::Restore
            | Step::StoreAway
            | Step::Twin => unreachable!("the node is not stopped"),
        }
    }

    /// Changes the last byte of each part of a file, and returns their names.
    fn damage_files(&self) -> Vec<String> {
        let damaged = |bytes: &[u8]| {
            let mut bytes = bytes.to_vec();
            *bytes.last_mut().unwrap() ^= 1;
            bytes
        };
        let mut names = Vec::new();
        if let Some(objects) = self.bucket.as_ref().and_then(|it| it.objects.as_ref()) {
            for (path, (bytes, _)) in objects.lock().iter_mut() {
                if let Some((_, name)) = path.split_once("/files/") {
                    *bytes = Bytes::from(damaged(bytes));
                    names.push(name.to_owned());
                }
            }
            return names;
        }
        let place = Path::new(self.city.config(1).backup.place.to.as_ref().unwrap());
        for file in fs::read_dir(place.join("files")).unwrap().map(Result::unwrap) {
            fs::write(file.path(), damaged(&fs::read(file.path()).unwrap())).unwrap();
            names.push(file.file_name().into_string().unwrap());
        }
        names
    }

    async fn damage_and_mend(&self) {
        let founder = self.city.founder().await;
        make_base(&self.city, 1, &founder).await;
        let names = self.damage_files();
        let told = fdnode(self.city.config(1), &["backup", "verify", "--full"]).unwrap_err();
        assert!(names.len() > 3 && names.iter().all(|name| told.contains(name)), "{told}");
        assert!(told.contains("`fdctl backup create`"), "{told}");
        make_base(&self.city, 1, &founder).await;
    }

    /// Lets a copy of the city take an order, and erase the regular customer.
    async fn use_copy(&self, copy: &TestCity, kitchen: &TestKitchen) -> String {
        let desk = copy.by(1, &copy.founder().await);
        let erase = format!("/v1/admin/people/{}/erase", self.regular);
        desk.post(&erase, json!({"reason": "a trial"})).await.ok(200);
        place_order(copy, kitchen).await
    }

    async fn run_copy_before(&mut self, kitchen: &TestKitchen) {
        self.city.stop_all().await;
        copy_folder(&self.data(), &self.path("original"));
        self.city.start_all().await;
        let order = self.use_copy(&self.city, kitchen).await;
        self.note_rival(order);
        let end = make_base(&self.city, 1, &self.city.founder().await).await;
        self.city.stop_all().await;
        copy_folder(&self.path("original"), &self.data());
        // The original overtakes the copy before it reads the backup. It then has entries with the
        // same terms and indexes, and only their commands differ.
        self.set_store(false);
        self.city.start_all().await;
        while self.city.applied() <= end {
            self.order(kitchen).await;
        }
        self.set_store(true);
    }

    async fn run_copy_beside(&mut self, kitchen: &TestKitchen) {
        self.city.stop_all().await;
        let mut twin = TestCity::prepare(&CitySetup::default()).only_first();
        twin.configure(|config| {
            let own = std::mem::replace(config, self.city.config(1).clone()).node;
            (config.node.http_listen, config.node.raft_listen) = (own.http_listen, own.raft_listen);
            config.node.data_dir = own.data_dir;
        });
        copy_folder(&self.data(), &twin.config(1).node.data_dir);
        // A copy starts only while the original does not answer.
        twin.start_all().await;
        self.city.start_all().await;
        self.order(kitchen).await;
        self.note_rival(self.use_copy(&twin, kitchen).await);
        backed_up(&twin, &twin.founder().await).await;
        let is_warned = async || warnings(&twin, 1).await.contains("another copy of this city");
        until("the copy sees the original", async || is_warned().await.then_some(())).await;
        twin.stop_all().await;
    }

    async fn rehearse(&mut self, kitchen: &TestKitchen) {
        let (mut laptop, real) =
            (TestCity::prepare(&CitySetup::default()).only_first(), self.city.config(1).clone());
        laptop.set_backup(|backup| backup.clone_from(&real.backup));
        laptop.set_secrets(1, |secrets| secrets.backup_keys = real.secrets.backup_keys);
        fdnode(laptop.config(1), &["restore"]).unwrap();
        laptop.start_all().await;
        open(&laptop).await;
        self.note_rival(self.use_copy(&laptop, kitchen).await);
        make_base(&laptop, 1, &laptop.founder().await).await;
        laptop.stop_all().await;
    }

    /// Restores into a new folder. Returns the orders there, and the output.
    fn restored(&self, options: &[&str]) -> Result<(BTreeSet<String>, String), String> {
        let to = self.path("restored");
        drop(fs::remove_dir_all(&to));
        let words = [&["restore", "--to", to.to_str().unwrap()], options].concat();
        let told = fdnode(self.city.config(1), &words)?;
        Ok((self.orders_in(&to, &told), told))
    }

    /// Returns the orders in a restored data folder, and checks that the regular customer lives.
    fn orders_in(&self, data: &Path, told: &str) -> BTreeSet<String> {
        let (_writer, reader) = storage::open(data, &storage::Settings::for_tests()).unwrap();
        let regular = reader.view().account(self.regular.parse().unwrap()).unwrap();
        assert!(regular.is_some_and(|it| it.is_anybody()), "a living customer is erased: {told}");
        let exists = |id: &&String| reader.view().order(id.parse().unwrap()).unwrap().is_some();
        self.all_orders.iter().filter(exists).cloned().collect()
    }

    /// Checks the promise after one more order.
    async fn check(&mut self, kitchen: &TestKitchen) {
        self.order(kitchen).await;
        let index = backed_up(&self.city, &self.city.founder().await).await;
        let is_good = |it: &Value| {
            it["problem"].is_null() && it["base"].is_u64() && it["shipped"].as_u64() >= Some(index)
        };
        let has_verdict = |it: &Value| is_good(it) || to_keep(it).is_some();
        let status = self.status("fd has a verdict", has_verdict).await;
        let (own, rival_order) = (to_keep(&status), self.rival_order.take());
        if let Some(own) = &own {
            assert!(warnings(&self.city, 1).await.contains("another copy of this city"));
            let asked = self.restored(&[]).unwrap_err();
            assert!(asked.contains(own) && asked.contains("--history"), "{asked}");
            assert!(fdnode(self.city.config(1), &["backup", "verify"]).is_err());
            // Problems of uploads would come first in this text.
            let is_complete = |it: &Value| {
                let problem = it["problem"].as_str().unwrap_or_default();
                it["base"].is_u64() && problem.starts_with("another copy")
            };
            self.status("all is uploaded", is_complete).await;
            let (orders, told) = self.restored(&["--history", own]).unwrap();
            assert_eq!(orders, self.orders);
            let (_, undone) = told.split_once(" was not chosen.").expect(&told);
            assert!(rival_order.as_ref().is_some_and(|id| undone.contains(id)), "{told}");
            self.task(Some(HISTORY)).await;
            fdnode(self.city.config(1), &["backup", "keep", own]).unwrap();
            self.status("the backup is good again", is_good).await;
        }
        // The overview follows the status a little later, so the restore does not wait for it.
        assert_eq!(self.restored(&[]).unwrap().0, self.orders, "{status}");
        self.task(None).await;
        assert_eq!(own.is_some(), rival_order.is_some(), "the operator had to choose: {status}");
    }
}

/// Returns the history that a status advises to keep.
fn to_keep(status: &Value) -> Option<String> {
    let (_, rest) = status["problem"].as_str()?.split_once("fdctl backup keep ")?;
    rest.split(' ').next().map(str::to_owned)
}

/// Returns the steps in the order of a seed, or of `FD_SEED`.
fn shuffled<T>(seed: u64, mut steps: Vec<T>) -> (u64, Vec<T>) {
    let seed = std::env::var("FD_SEED").map_or(seed, |it| it.parse().unwrap());
    let mut dice = Pcg64::seed_from_u64(seed);
    steps.sort_by_cached_key(|_| dice.next_u64());
    (seed, steps)
}

/// Founds a city with a backup, a restaurant and the regular customer.
async fn begin(bucket: Option<Bucket>, has_recovery_file: bool) -> (Life, TestKitchen) {
    let setup = CitySetup { tables: "[backup]\nevery_s = 1".to_owned(), ..CitySetup::default() };
    let (city, none) = (TestCity::prepare(&setup).only_first(), BTreeSet::new);
    let (orders, all_orders, saved) = (none(), none(), none());
    let mut life = Life {
        city,
        bucket,
        orders,
        all_orders,
        saved,
        rival_order: None,
        regular: String::new(),
        next: 0,
    };
    fs::create_dir(life.path("disk")).unwrap();
    life.set_store(true);
    life.use_new_place();
    life.city.configure(|config| config.setup.download_keys = has_recovery_file);
    life.city.start_all().await;
    // On a slow machine, three unanswered orders would expire and pause the restaurant.
    let mut accepting = profile("Ramen Bar");
    accepting["auto_accept"] = json!(true);
    let kitchen = life.city.kitchen_with(&life.city.founder().await, "Ramen Bar", accepting).await;
    life.regular = life.city.somebody().await.account_id;
    (life, kitchen)
}

/// Takes every kind of step this many times, in random order.
async fn play(seed: u64, rounds: usize, bucket: Option<Bucket>) {
    let (seed, steps) = shuffled(seed, STEPS.repeat(rounds));
    let can_damage = bucket.as_ref().is_none_or(|it| it.objects.is_some());
    let (mut life, kitchen) = begin(bucket, false).await;
    // A folder from before the damage would go back to the moments that are lost.
    for step in can_damage.then_some(Step::Damage).into_iter().chain([Step::Stop]).chain(steps) {
        eprintln!("seed {seed}: {step:?}");
        Box::pin(life.take(step, &kitchen)).await;
        Box::pin(life.check(&kitchen)).await;
    }
    fdnode(life.city.config(1), &["backup", "prune"]).unwrap();
    life.city.stop_all().await;
    fdnode(life.city.config(1), &["backup", "verify", "--full"]).unwrap();
    fdnode(life.city.config(1), &["backup", "drill"]).unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn good_backup_in_a_folder_restores_exactly_the_orders_of_the_city() {
    Box::pin(play(1, 1, None)).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn good_backup_in_a_store_that_locks_objects_restores_exactly_the_orders_of_the_city() {
    Box::pin(play(2, 1, Some(locking_bucket().await))).await;
}

async fn locking_bucket() -> Bucket {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let bucket = Bucket::at(&listener.local_addr().unwrap().to_string(), OURS).await;
    let objects = Arc::default();
    let routes = axum::Router::new().fallback(store).with_state(Arc::clone(&objects));
    tokio::spawn(async { axum::serve(listener, routes).await });
    Bucket { name: "r2", objects: Some(objects), ..bucket }
}

/// Lives in which nothing but the operator's last recovery file is left for the restore.
mod with_a_recovery_file {
    use super::*;

    #[derive(Clone, Copy, Debug)]
    enum FileStep {
        Other(Step),
        NewKeyWithoutDownload,
        NewKeyAndDownload,
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn last_downloaded_file_restores_every_order_and_person_from_a_folder() {
        Box::pin(play_with_file(4, None)).await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn last_downloaded_file_restores_every_order_and_person_from_a_store_that_locks() {
        Box::pin(play_with_file(5, Some(locking_bucket().await))).await;
    }

    async fn play_with_file(seed: u64, bucket: Option<Bucket>) {
        let others = [Step::Kill, Step::Copy, Step::Twin].map(FileStep::Other);
        let of_keys = [FileStep::NewKeyWithoutDownload, FileStep::NewKeyAndDownload];
        let (seed, steps) = shuffled(seed, [&others[..], &of_keys].concat());
        let (mut life, kitchen) = begin(bucket, true).await;
        let mut file = life.save_file().await;
        let mut is_current = true;
        for step in [FileStep::Other(Step::Damage)].into_iter().chain(steps) {
            eprintln!("seed {seed}: {step:?}");
            match step {
                FileStep::Other(step) => Box::pin(life.take(step, &kitchen)).await,
                FileStep::NewKeyWithoutDownload => {
                    life.restart_with_new_key().await;
                    is_current = false;
                }
                FileStep::NewKeyAndDownload => {
                    life.restart_with_new_key().await;
                    file = life.save_file().await;
                    is_current = true;
                }
            }
            Box::pin(life.check_file(&kitchen, &file, is_current)).await;
        }
    }

    impl Life {
        async fn save_file(&self) -> String {
            let desk = self.city.by(1, &self.city.founder().await);
            let file = download(&desk).await;
            prove(&desk, &file).await;
            file
        }

        async fn restart_with_new_key(&mut self) {
            self.city.stop_all().await;
            self.add_key();
            self.city.start_all().await;
        }

        /// Checks that fd says "good" exactly if the file is current. An outdated file must still
        /// restore the orders, since nothing may be encrypted again before the next is proven.
        async fn check_file(&mut self, kitchen: &TestKitchen, file: &str, is_current: bool) {
            self.order(kitchen).await;
            let founder = self.city.founder().await;
            if self.rival_order.take().is_some() {
                backed_up(&self.city, &founder).await;
                let status = self.status("fd asks for a choice", |it| to_keep(it).is_some()).await;
                fdnode(self.city.config(1), &["backup", "keep", &to_keep(&status).unwrap()])
                    .unwrap();
                self.status("the choice is seen", |it| to_keep(it).is_none()).await;
            }
            make_base(&self.city, 1, &founder).await;
            backed_up(&self.city, &founder).await;
            let status = async || crate::fdctl::fdctl(&self.city, &founder, "backup status").await;
            if is_current {
                until("the backup is called good", async || status().await.ok()).await;
            } else {
                status().await.expect_err("the file is outdated");
            }
            let mut machine = machine_with(file);
            machine.spawn(&["--restore", "keys.txt", "--rehearse", "--no-start"]);
            let told = machine.printed("Nothing was started").await;
            assert!(machine.ended().await, "{told}");
            assert_eq!(self.orders_in(&machine.dir.join("data/node1"), &told), self.orders);
        }
    }
}

mod counterparts {
    use super::*;
    use test_needs::{S3Program, S3Server};

    #[tokio::test(flavor = "multi_thread")]
    async fn good_backup_in_minio_restores_exactly_the_orders_of_the_city() {
        Box::pin(play_with(S3Program::Minio)).await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn good_backup_in_seaweedfs_restores_exactly_the_orders_of_the_city() {
        Box::pin(play_with(S3Program::SeaweedFs)).await;
    }

    async fn play_with(program: S3Program) {
        let files = tempfile::tempdir().unwrap();
        let Some(server) = S3Server::start_as(program, files.path(), &["fd-backup"]) else {
            return;
        };
        let bucket = Bucket::at(&server.endpoint(), S3Server::CREDENTIALS).await;
        Box::pin(play(3, 2, Some(bucket))).await;
    }
}
