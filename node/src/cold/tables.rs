//! Fills the open tables. `api/src/cluster/cold/tables.txt` lists their columns. Nothing that a
//! person has typed gets in, except the titles of dishes and restaurants.

use anyhow::ensure;
use api::cold::{CATALOG, ColdTable, ColumnKind, TABLES};
use api::timeline::TimelineStep;
use archive::cold::{Cell, ColumnType, read_table, write_table};
use domain::audit::AuditEntry;
use domain::claim::ClaimStatus;
use domain::cold::ColdCase;
use domain::ids::{AccountId, ClaimId, CourierId, DeliveryId, OrderId, PaymentId, RestaurantId};
use domain::ledger::{Holder, LedgerEntry, LedgerKind, PostingKind};
use domain::money::Money;
use domain::order::{Order, OrderStatus, OrderTiming};
use domain::payment::{Method, Purpose};
use domain::time::Timestamp;
use serde::Serialize;
use storage::{CityView, ColdRows};

/// Distances are rounded to this many metres, so that they do not give the door away.
const DISTANCE_STEP_M: u32 = 500;
/// Beginnings of the audit subjects that are shown. Others are sessions, devices and cards.
const SUBJECTS: [&str; 7] = [
    AccountId::PREFIX,
    ClaimId::PREFIX,
    CourierId::PREFIX,
    DeliveryId::PREFIX,
    OrderId::PREFIX,
    PaymentId::PREFIX,
    RestaurantId::PREFIX,
];

type Filler = fn(&TableContext, &ColdCase, &mut TableRows) -> anyhow::Result<()>;

const OF_ORDERS: [(&str, Filler); 7] = [
    ("orders", TableContext::order),
    ("order_lines", TableContext::lines),
    ("order_steps", TableContext::steps),
    ("payments", TableContext::payments),
    ("deliveries", TableContext::delivery),
    ("refunds", TableContext::refunds),
    ("claims", TableContext::claims),
];

/// Rows of one table.
pub(super) struct TableRows {
    table: &'static ColdTable,
    rows: Vec<Vec<Cell>>,
}

impl TableRows {
    pub(super) fn new(name: &str) -> Self {
        let table = TABLES.iter().find(|table| table.name == name);
        Self { table: table.expect("tables.txt has this table"), rows: Vec::new() }
    }

    pub(super) fn name(&self) -> &'static str {
        self.table.name
    }

    pub(super) fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    /// Adds a row. Its cells must be the columns of the table, in their order.
    fn add(&mut self, city: &str, batch: u64, cells: Vec<(&str, Cell)>) -> anyhow::Result<()> {
        let columns = self.table.columns.iter().skip(2).map(|(name, _)| name);
        ensure!(columns.eq(cells.iter().map(|(name, _)| name)), "a row does not fit its table");
        let first = [text(city), number(batch)].into_iter();
        self.rows.push(first.chain(cells.into_iter().map(|(_, cell)| cell)).collect());
        Ok(())
    }

    /// Encodes the table, and checks that it decodes to the same rows.
    pub(super) fn encode(&self) -> anyhow::Result<Vec<u8>> {
        let of_file = |(name, kind): &(&'static str, ColumnKind)| match kind {
            ColumnKind::Number => (*name, ColumnType::Number),
            ColumnKind::Text => (*name, ColumnType::Text),
            ColumnKind::Time => (*name, ColumnType::Time),
            ColumnKind::Flag => (*name, ColumnType::Flag),
        };
        let bytes =
            write_table(&Vec::from_iter(self.table.columns.iter().map(of_file)), &self.rows)?;
        let is_same = read_table(self.name(), bytes.clone().into())? == self.rows;
        ensure!(is_same, "a table does not decode to its rows: report this to the developers");
        Ok(bytes)
    }
}

fn text(value: impl ToString) -> Cell {
    Cell::Text(value.to_string())
}

fn number(value: impl TryInto<i64>) -> Cell {
    value.try_into().map_or(Cell::Null, Cell::Number)
}

fn money(amount: Money) -> Cell {
    Cell::Number(amount.0)
}

fn time(at: Timestamp) -> Cell {
    Cell::Number(at.0)
}

/// Returns the name that the API has for a state or kind.
fn word(value: impl Serialize) -> Cell {
    or_null(serde_json::to_value(value).ok().and_then(|it| it.as_str().map(text)))
}

fn or_null(cell: Option<Cell>) -> Cell {
    cell.unwrap_or(Cell::Null)
}

/// Facts that all rows of a batch share, and the view that its records come from.
pub(super) struct TableContext {
    pub(super) view: CityView,
    pub(super) city: String,
    pub(super) currency: String,
    pub(super) batch: u64,
}

impl TableContext {
    /// Returns the tables one by one, so that only one is in memory.
    pub(super) fn tables_of(
        &self,
        blocks: &[ColdRows],
    ) -> impl Iterator<Item = anyhow::Result<TableRows>> {
        let of_orders = OF_ORDERS.into_iter().map(move |(name, fill)| {
            filled(name, blocks.iter().flat_map(|it| &it.cases), |it, rows| fill(self, it, rows))
        });
        let postings = std::iter::once_with(move || {
            let entries = blocks.iter().flat_map(|it| &it.ledger);
            filled("postings", entries, |entry, rows| self.postings(entry, rows))
        });
        let audit = std::iter::once_with(move || {
            filled("audit", blocks.iter().flat_map(|it| &it.audit), |it, rows| self.audit(it, rows))
        });
        of_orders.chain(postings).chain(audit)
    }

    fn add(&self, rows: &mut TableRows, cells: Vec<(&str, Cell)>) -> anyhow::Result<()> {
        rows.add(&self.city, self.batch, cells)
    }

    /// Returns the commission and the courier's pay that an order's end has booked. Orders from
    /// below level 3, and those that the customer does not pay, have them only in the ledger.
    fn booked(&self, order: &Order) -> anyhow::Result<Option<(Money, Money)>> {
        if let Some(settlement) = order.settlement {
            return Ok(Some((settlement.commission, settlement.courier_pay)));
        }
        let entries = self.view.ledger_of_order(order.id)?;
        Ok(entries.iter().rfind(|entry| entry.what == LedgerKind::OrderEnded).map(|end| {
            let cost = |kind: PostingKind| -> i64 {
                let own = end.postings.iter().filter(|it| it.holder == Holder::Platform);
                own.filter(|it| it.kind == kind).map(|it| it.amount.0).sum()
            };
            let pay = cost(PostingKind::DeliveryBase) + cost(PostingKind::Distance);
            (Money(-cost(PostingKind::Commission)), Money(pay))
        }))
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "only two ends have a reason")]
    fn order(&self, case: &ColdCase, rows: &mut TableRows) -> anyhow::Result<()> {
        let (order, receipt) = (&case.order, &case.order.receipt);
        let restaurant = self.view.restaurant(order.restaurant_id)?;
        let reason = match order.status {
            OrderStatus::Rejected { reason } => text(reason.name()),
            OrderStatus::Cancelled { reason, .. } => text(reason.name()),
            _ => Cell::Null,
        };
        let (commission, courier_pay) = self.booked(order)?.unzip();
        let door = order.destination.as_ref().map(|it| it.position);
        let distance_m =
            (order.distance_m + DISTANCE_STEP_M / 2) / DISTANCE_STEP_M * DISTANCE_STEP_M;
        let other_fees = receipt.service_fee.0 + receipt.small_order_fee.0 + receipt.bag_fee.0;
        let cells = vec![
            ("order_id", text(order.id)),
            ("customer_id", text(order.customer_id)),
            ("restaurant_id", text(order.restaurant_id)),
            ("restaurant_title", or_null(restaurant.map(|it| text(&it.profile.name)))),
            ("fulfilment", word(order.fulfilment)),
            ("state", word(order.status.state())),
            ("end_reason", reason),
            ("fault", word(order.bill.and_then(|bill| bill.fault))),
            ("scheduled", Cell::Flag(order.when != OrderTiming::Asap)),
            ("currency", text(&self.currency)),
            (
                "dishes",
                money(if order.is_courier_request() { Money::ZERO } else { receipt.dishes }),
            ),
            ("discount", number(receipt.discount.0 + receipt.delivery_discount.0)),
            ("delivery_fee", money(receipt.delivery_fee)),
            ("other_fees", number(other_fees)),
            ("tax", number(receipt.tax_included.0 + receipt.tax_added.0)),
            ("tip", money(receipt.tip)),
            ("total", money(receipt.total)),
            ("customer_pays", or_null(order.bill.map(|bill| money(bill.customer_pays)))),
            ("commission", or_null(commission.map(money))),
            ("courier_pay", or_null(courier_pay.map(money))),
            ("distance_m", or_null(door.map(|_| number(distance_m)))),
            ("door_lat_e7", or_null(door.map(|it| number(it.lat_e7)))),
            ("door_lng_e7", or_null(door.map(|it| number(it.lng_e7)))),
            ("placed_at", time(order.placed_at)),
            ("promised_by", time(order.promised.to)),
            ("ended_at", or_null(order.ended_at.map(time))),
            ("source", word(order.kind.source)),
            ("delivered_by", word(order.delivered_by())),
            (
                "courier_fee",
                or_null(order.bill.and_then(|it| Some(money(order.hire_charge(&it)?.gross())))),
            ),
        ];
        self.add(rows, cells)
    }

    fn lines(&self, case: &ColdCase, rows: &mut TableRows) -> anyhow::Result<()> {
        case.order.receipt.lines.iter().enumerate().try_for_each(|(place, line)| {
            let cells = vec![
                ("order_id", text(case.order.id)),
                ("line", number(place)),
                ("dish_id", text(line.dish_id)),
                ("title", text(&line.title)),
                ("quantity", number(line.quantity)),
                ("currency", text(&self.currency)),
                ("unit_price", money(line.unit)),
                ("total", money(line.total)),
                ("discount", money(line.discount)),
                ("tax", money(line.tax)),
                ("tax_millionths", number(line.tax_millionths)),
            ];
            self.add(rows, cells)
        })
    }

    fn steps(&self, case: &ColdCase, rows: &mut TableRows) -> anyhow::Result<()> {
        case.order.timeline.iter().enumerate().try_for_each(|(place, step)| {
            let cells = vec![
                ("order_id", text(case.order.id)),
                ("step", number(place)),
                ("what", text(TimelineStep::name(step.what))),
                ("happened_at", time(step.occurred_at.unwrap_or(step.at))),
            ];
            self.add(rows, cells)
        })
    }

    fn payments(&self, case: &ColdCase, rows: &mut TableRows) -> anyhow::Result<()> {
        case.payments.iter().try_for_each(|payment| {
            let method = match payment.method {
                Method::Card { .. } | Method::SingleUse { .. } => "card",
                Method::Wallet { .. } => "wallet",
                Method::Local(ref local) => &local.kind,
                Method::Cash => "cash",
            };
            let cells = vec![
                ("order_id", text(case.order.id)),
                ("payment_id", text(payment.id)),
                ("purpose", text(if payment.purpose == Purpose::Order { "order" } else { "tip" })),
                ("method", text(method)),
                ("state", word(payment.status)),
                ("currency", text(&self.currency)),
                ("amount", money(payment.amount)),
                ("to_capture", money(payment.to_capture)),
                ("refunded", money(payment.refunded)),
                ("disputed", or_null(payment.dispute.as_ref().map(|it| money(it.amount)))),
                ("created_at", time(payment.created_at)),
            ];
            self.add(rows, cells)
        })
    }

    fn delivery(&self, case: &ColdCase, rows: &mut TableRows) -> anyhow::Result<()> {
        case.delivery.iter().try_for_each(|delivery| {
            let cells = vec![
                ("order_id", text(case.order.id)),
                ("delivery_id", text(delivery.id)),
                ("courier_id", or_null(delivery.status.holder().map(text))),
                ("state", word(delivery.status.state())),
                ("has_photo", Cell::Flag(delivery.proven.photo.is_some())),
                ("assigned_at", or_null(delivery.assigned_at.map(time))),
                ("at_store_at", or_null(delivery.at_store_at.map(time))),
                ("at_door_at", or_null(delivery.at_door_at.map(time))),
            ];
            self.add(rows, cells)
        })
    }

    fn refunds(&self, case: &ColdCase, rows: &mut TableRows) -> anyhow::Result<()> {
        case.refunds.iter().try_for_each(|refund| {
            let cells = vec![
                ("order_id", text(case.order.id)),
                ("refund_id", text(refund.id)),
                ("payment_id", text(refund.payment_id)),
                ("state", word(refund.status)),
                ("fault", word(refund.fault)),
                ("currency", text(&self.currency)),
                ("amount", money(refund.amount)),
                ("made_at", time(refund.made_at)),
            ];
            self.add(rows, cells)
        })
    }

    fn claims(&self, case: &ColdCase, rows: &mut TableRows) -> anyhow::Result<()> {
        case.claims(&self.view)?.iter().try_for_each(|claim| {
            let refunded = match claim.status {
                ClaimStatus::Settled { amount, .. } => amount,
                ClaimStatus::Open { .. } | ClaimStatus::Contested | ClaimStatus::Refused => {
                    Money::ZERO
                }
            };
            let cells = vec![
                ("order_id", text(case.order.id)),
                ("claim_id", text(claim.id)),
                ("kind", word(claim.kind)),
                ("state", word(claim.status.state())),
                ("currency", text(&self.currency)),
                ("asked", money(claim.asked)),
                ("refunded", money(refunded)),
                ("made_at", time(claim.made_at)),
            ];
            self.add(rows, cells)
        })
    }

    fn postings(&self, entry: &LedgerEntry, rows: &mut TableRows) -> anyhow::Result<()> {
        entry.postings.iter().try_for_each(|posting| {
            let cells = vec![
                ("log_index", number(entry.index)),
                ("entry", number(entry.number)),
                ("entry_kind", word(entry.what)),
                ("order_id", or_null(entry.order_id.map(text))),
                ("payment_id", or_null(entry.payment_id.map(text))),
                ("holder", text(posting.holder)),
                ("kind", word(posting.kind)),
                ("currency", text(&self.currency)),
                ("amount", money(posting.amount)),
                ("booked_at", time(entry.at)),
            ];
            self.add(rows, cells)
        })
    }

    fn audit(&self, entry: &AuditEntry, rows: &mut TableRows) -> anyhow::Result<()> {
        let shown = api::audit::AuditEntry::from(entry);
        let is_allowed = |subject: &String| {
            domain::ids::is_id(subject) && SUBJECTS.iter().any(|it| subject.starts_with(it))
        };
        let cells = vec![
            ("log_index", number(entry.index)),
            ("actor", text(shown.actor)),
            ("command", text(shown.command)),
            ("subject", or_null(shown.subject.filter(is_allowed).map(text))),
            ("verdict", text(shown.verdict)),
            ("logged_at", time(entry.at)),
        ];
        self.add(rows, cells)
    }

    /// Lists the batches that count, under the name of the catalog's file. Its first row has the
    /// batch 0, so that a catalog without batches is still seen as the newest.
    pub(super) fn catalog(&self, path: &str) -> anyhow::Result<TableRows> {
        let mut rows = TableRows::new(CATALOG);
        let mut add = |batch, [kind, day, records, last_index]: [Cell; 4]| {
            let cells = vec![
                ("catalog_name", text(path)),
                ("kind", kind),
                ("batch_day", day),
                ("records", records),
                ("last_index", last_index),
            ];
            rows.add(&self.city, batch, cells)
        };
        add(0, [const { Cell::Null }; 4])?;
        for batch in self.view.cold_batches(0) {
            let batch = batch?;
            let Some(last) = batch.blocks.last().filter(|_| !batch.tables.is_empty()) else {
                continue;
            };
            let (kind, last_index) = (text(batch.kind.name()), number(last.last_index));
            add(batch.id, [kind, text(batch.day), number(batch.rows), last_index])?;
        }
        Ok(rows)
    }
}

fn filled<'a, T: 'a>(
    name: &str,
    mut records: impl Iterator<Item = &'a T>,
    fill: impl Fn(&T, &mut TableRows) -> anyhow::Result<()>,
) -> anyhow::Result<TableRows> {
    let mut rows = TableRows::new(name);
    records.try_for_each(|record| fill(record, &mut rows))?;
    Ok(rows)
}
