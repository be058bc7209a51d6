//! Workload A: registers that are read, written and changed by compare-and-set.
//!
//! The register is the minimum basket value of a coupon. An operator writes it, either
//! unconditionally or for an expected version (`If-Match`), and `?read=linearizable` reads it. Each
//! value is written only once, so that a compare-and-set by version is also one by value. A key is
//! replaced before it has more operations than the check can handle.

use super::ClientSpawner;
use super::worker::{CallResult, Op, Worker};
use crate::http::Request;
use anyhow::{Context, Result, bail};
use serde_json::{Value, json};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

/// Number of clients that write, and of those that only read.
pub(super) const PEOPLE: usize = 12;
/// Interval between two operations of a client.
const PACE: Duration = Duration::from_millis(40);
/// A client that only reads does so at one in this many turns. Busy clients get stuck at a failed
/// leader before the next one has written anything, so only rare ones can see a stale value there.
const READER_TURNS: usize = 60;
/// Number of registers that the clients use at a time.
const KEYS: usize = 4;
/// Maximum number of operations on one register, so that the linearizability check can handle them.
const OPERATIONS: u64 = 1_900;
const UNKNOWN: u64 = 25;

/// A single value that clients read and write. It is stored in a coupon.
#[derive(Clone, Debug)]
struct Register {
    key: String,
    coupon_id: String,
}

/// One of the registers in use, with its counts of operations and of unknown results.
#[derive(Debug, Default)]
struct RegisterSlot {
    register: Option<Register>,
    operations: u64,
    unknown: u64,
    /// Next value to write. Each value is used only once.
    next: u64,
    /// Last value that was read, with its version.
    seen: Option<(Value, u64)>,
}

#[derive(Debug, Default)]
struct RegisterBoard {
    slots: [RegisterSlot; KEYS],
    made: u64,
}

pub(super) fn let_in(crowd: &mut ClientSpawner<'_>, people: usize) {
    let board = Arc::new(Mutex::new(RegisterBoard::default()));
    for _ in 0..people {
        let worker = crowd.worker(PACE);
        crowd.people.spawn(Client { worker, board: Arc::clone(&board) }.run());
    }
    for _ in 0..people {
        let worker = crowd.worker(PACE);
        crowd.people.spawn(Client { worker, board: Arc::clone(&board) }.only_read());
    }
}

struct Client {
    worker: Worker,
    board: Arc<Mutex<RegisterBoard>>,
}

impl Client {
    async fn run(mut self) -> Result<()> {
        while self.worker.goes_on().await {
            let slot = self.worker.random.below(KEYS);
            let Some(register) = self.register(slot).await? else { continue };
            match self.worker.random.below(10) {
                0..4 => self.read(slot, &register).await,
                4..7 => self.write(slot, &register).await,
                _ => self.compare_and_set(slot, &register).await,
            }
        }
        Ok(())
    }

    async fn only_read(mut self) -> Result<()> {
        while self.worker.goes_on().await {
            if self.worker.random.below(READER_TURNS) > 0 {
                continue;
            }
            let slot = self.worker.random.below(KEYS);
            let Some(register) = self.register(slot).await? else { continue };
            self.read(slot, &register).await;
        }
        Ok(())
    }

    fn board(&self) -> MutexGuard<'_, RegisterBoard> {
        self.board.lock().expect("nobody panics with the board in hand")
    }

    /// Returns the register in use at index `slot`, or a new one if that has reached its limit of
    /// operations. `None` if the workload ends first.
    async fn register(&mut self, slot: usize) -> Result<Option<Register>> {
        let number = {
            let mut board = self.board();
            let used = &mut board.slots[slot];
            let fresh = used.operations < OPERATIONS && used.unknown < UNKNOWN;
            if let Some(register) = used.register.as_ref().filter(|_| fresh) {
                let register = register.clone();
                used.operations += 1;
                return Ok(Some(register));
            }
            board.made += 1;
            board.made
        };
        let key = format!("coupon-{number}");
        let body = json!({"code": format!("R{}-{number}", self.worker.scene.seed),
            "gives": {"fixed": {"amount": 100}}, "minimum": 0});
        let operator = self.worker.scene.shop.operator.clone();
        let make = Request::post("/v1/admin/coupons", &operator, &key, body);
        let made = match self.worker.prepare(&make).await {
            None => return Ok(None),
            Some(Ok(made)) => made,
            Some(Err(why)) => bail!("a coupon is not made: {why}"),
        };
        let coupon_id = made["coupon_id"].as_str().context("a coupon has an id")?.to_owned();
        let register = Register { key, coupon_id };
        let mut board = self.board();
        // Another client may have created a register at the same time. That one stays unused.
        board.slots[slot] = RegisterSlot {
            register: Some(register.clone()),
            operations: 1,
            ..RegisterSlot::default()
        };
        Ok(Some(register))
    }

    fn request(&self, register: &Register, change: Option<Value>) -> Request {
        let path = format!("/v1/admin/coupons/{}", register.coupon_id);
        let operator = &self.worker.scene.shop.operator;
        match change {
            Some(minimum) => Request::patch(path, operator, json!({"minimum": minimum})),
            None => Request::get(path + "?read=linearizable", operator),
        }
    }

    async fn read(&mut self, slot: usize, register: &Register) {
        let request = self.request(register, None);
        self.ask(slot, register, "read", Value::Null, &request).await;
    }

    async fn write(&mut self, slot: usize, register: &Register) {
        let value = self.next(slot);
        let request = self.request(register, Some(value.clone()));
        self.ask(slot, register, "write", value, &request).await;
    }

    async fn compare_and_set(&mut self, slot: usize, register: &Register) {
        let seen = self.board().slots[slot].seen.clone();
        let Some((old, version)) = seen else { return self.read(slot, register).await };
        let new = self.next(slot);
        let request = self.request(register, Some(new.clone())).if_version(version);
        self.ask(slot, register, "cas", json!([old, new]), &request).await;
    }

    fn next(&self, slot: usize) -> Value {
        let next = &mut self.board().slots[slot].next;
        *next += 1;
        json!(*next)
    }

    async fn ask(&mut self, slot: usize, at: &Register, f: &str, value: Value, request: &Request) {
        let asked = value.clone();
        let show = |body: &Value| if f == "read" { shown(body) } else { asked.clone() };
        let op = Op { f, key: Some(&at.key), value, request };
        let heard = self.worker.ask(op, show).await;
        let mut board = self.board();
        let slot = &mut board.slots[slot];
        if slot.register.as_ref().is_none_or(|register| register.key != at.key) {
            return;
        }
        match heard {
            CallResult::Yes { body } => {
                slot.seen = body["version"].as_u64().map(|version| (shown(&body), version));
            }
            CallResult::Unknown => slot.unknown += 1,
            CallResult::No { .. } => {}
        }
    }
}

/// Reads a register's value from the field `minimum` of the coupon that stores it. Null before the
/// first write.
fn shown(coupon: &Value) -> Value {
    match coupon["minimum"].as_u64() {
        None | Some(0) => Value::Null,
        Some(value) => json!(value),
    }
}
