//! Stock of dishes and options: staff see it, and set it line by line.

use super::menu_input::MenuIds;
use crate::http::middleware::frame::Key;
use crate::http::request::auth::{Staff, StockKeys};
use crate::http::request::body::KeyedJson;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::headers::KEY;
use crate::http::request::reading::{FdIndex, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::stock as shape;
use axum::extract::State;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use domain::ids::CityNumber;
use domain::limits::STOCK_LINES;
use domain::stock::{SetStock, Stock, StockChange, StockExpiry, StockTarget};
use domain::time::Timestamp;
use domain::{Command, Rejection};
use node_derived::lists::cards::shown;
use node_people::vault::Vault;
use node_process::clock;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use storage::MenuGraph;

/// Maximum number of attempts to write a stock update. If the menu has changed in the meantime and
/// one line is rejected, the other lines are tried again.
const TRIES: usize = 5;

/// List the stock of a restaurant's dishes and options
#[utoipa::path(get, path = "/restaurant/{id}/stock", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    responses((status = 200, body = shape::StockList,
        description = "The stock of dishes, then of options")))]
pub(super) async fn show(staff: Staff<StockKeys>, reads: Reads) -> ApiResult<impl IntoResponse> {
    let read = reads.current().await?;
    let stocks = read.view.stock_of_restaurant(staff.restaurant_id)?;
    let stocks: BTreeMap<StockTarget, Arc<Stock>> =
        stocks.into_iter().map(|stock| (stock.target, stock)).collect();
    let mut lines = Vec::new();
    if let Some(graph) = read.view.menu_graph(staff.restaurant_id)? {
        let at = clock::now();
        for dish in &graph.dishes {
            let found = stocks.get(&StockTarget::Dish(dish.id));
            lines.push(shape::StockLine {
                dish_id: Some(dish.id),
                own_ref: dish.own_ref.clone(),
                ..line(found, at, dish.title.clone())
            });
        }
        for option in graph.option_groups.iter().flat_map(|group| &group.options) {
            let found = stocks.get(&StockTarget::Option(option.id));
            let line = line(found, at, option.title.clone());
            lines.push(shape::StockLine { option_id: Some(option.id), ..line });
        }
    }
    Ok((FdIndex(read.index), axum::Json(shape::StockList { lines })))
}

fn line(
    found: Option<&Arc<Stock>>,
    at: Timestamp,
    title: api::menus::LocalizedText,
) -> shape::StockLine {
    shape::StockLine {
        dish_id: None,
        option_id: None,
        own_ref: None,
        title,
        stock: found.map(|found| shown(found, at)).unwrap_or_default(),
        reserved: found.map_or(0, |found| found.reserved),
        sold: found.map_or(0, |found| found.sold),
    }
}

/// Change the stock of a restaurant's dishes and options
///
/// Lines that are not sent stay as they are. Each line has a result of its own: unknown dishes are
/// reported, and the others are changed. With an Idempotency-Key a repeated request does not undo
/// sales made in between.
#[utoipa::path(patch, path = "/restaurant/{id}/stock", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("Idempotency-Key" = Option<String>, Header,
            description = "Any unique text; the same key is executed only once")),
    request_body = shape::StockPatch,
    responses((status = 207, body = shape::StockResults, description = "One result for each line",
            example = json!({"results": [{"status": 200}, {"status": 404, "code": "dish_unknown",
                "detail": "dish or option not found on the menu"}]}))))]
pub(super) async fn patch(
    State(city): State<CityNumber>,
    State(vault): State<Vault>,
    staff: Staff<StockKeys>,
    log: Log,
    reads: Reads,
    KeyedJson { body, key, request }: KeyedJson<shape::StockPatch>,
) -> ApiResult<Response> {
    if body.lines.is_empty() || body.lines.len() > STOCK_LINES {
        let rule = format!("must have 1 to {STOCK_LINES} lines");
        return Err(ApiError::field(Code::FieldInvalid, "/lines", rule));
    }
    let key = Key::or_drawn(key, &vault)?;
    let mut told = staff.caller.account_id().0.to_vec();
    told.extend_from_slice(key.text.as_bytes());
    told.extend_from_slice(&request.0);
    let request = Some(vault.digest(&told));

    let read = reads.newest().await?;
    let graph = read.view.menu_graph(staff.restaurant_id)?;
    let known = StockTargets::of(MenuIds { city, id: staff.restaurant_id }, graph.as_ref());
    let mut results = vec![good(); body.lines.len()];
    let mut wishes: Vec<(usize, StockChange)> = Vec::new();
    let mut seen = BTreeSet::new();
    for (place, line) in body.lines.iter().enumerate() {
        match known.wish(line).and_then(|wish| each_once(&mut seen, wish)) {
            Ok(wish) => wishes.push((place, wish)),
            Err(result) => results[place] = result,
        }
    }
    let mut index = FdIndex(read.index);
    for _ in 0..TRIES {
        if wishes.is_empty() {
            break;
        }
        let changes = wishes.iter().map(|(_, wish)| *wish).collect();
        let wish = SetStock { restaurant_id: staff.restaurant_id, changes, request };
        match log.decide(staff.caller.actor(), Command::SetStock(wish)).await? {
            Ok(done) => {
                index = FdIndex(done.index);
                wishes.clear();
            }
            Err(why) => leave_out(why, &mut wishes, &mut results)?,
        }
    }
    for (place, _) in wishes {
        results[place] = bad(Code::VersionChanged, "the menu is being changed: try again");
    }
    let answer = axum::Json(shape::StockResults { results });
    Ok((StatusCode::MULTI_STATUS, index, [(KEY, key.text)], answer).into_response())
}

/// Records the error of a rejected line of a stock update, and removes that line from the command.
fn leave_out(
    why: Rejection,
    wishes: &mut Vec<(usize, StockChange)>,
    results: &mut [shape::StockResult],
) -> ApiResult<()> {
    let place = line_of(&why).filter(|place| *place < wishes.len());
    let (Some(place), Rejection::FieldInvalid { field, rule }) = (place, &why) else {
        return Err(why.into());
    };
    let (line, _) = wishes.remove(place);
    let member = field.splitn(4, '/').nth(3);
    results[line] = match member {
        Some(member) => bad(Code::FieldInvalid, &format!("{member}: {rule}")),
        None => bad(Code::DishUnknown, rule),
    };
    Ok(())
}

/// Index of the line of a stock update that a rejection refers to.
fn line_of(why: &Rejection) -> Option<usize> {
    let Rejection::FieldInvalid { field, .. } = why else { return None };
    field.strip_prefix("/lines/")?.split('/').next()?.parse().ok()
}

/// Dishes and options of the menu whose stock an update may set.
struct StockTargets {
    parts: MenuIds,
    targets: BTreeSet<StockTarget>,
}

impl StockTargets {
    fn of(parts: MenuIds, graph: Option<&MenuGraph>) -> Self {
        let mut targets = BTreeSet::new();
        if let Some(graph) = graph {
            targets.extend(graph.dishes.iter().map(|dish| StockTarget::Dish(dish.id)));
            let options = graph.option_groups.iter().flat_map(|group| &group.options);
            targets.extend(options.map(|option| StockTarget::Option(option.id)));
        }
        Self { parts, targets }
    }

    fn wish(&self, line: &shape::StockChange) -> Result<StockChange, shape::StockResult> {
        let unknown = || bad(Code::DishUnknown, "dish or option not found on the menu");
        let target = match (&line.dish_id, &line.option_id, &line.own_ref) {
            (Some(id), None, None) => id.parse().map(StockTarget::Dish).ok(),
            (None, Some(id), None) => id.parse().map(StockTarget::Option).ok(),
            (None, None, Some(own_ref)) => Some(StockTarget::Dish(self.parts.dish_id(own_ref))),
            _ => {
                let rule = "send exactly one of dish_id, option_id and ref";
                return Err(bad(Code::FieldInvalid, rule));
            }
        };
        let target = target.filter(|target| self.targets.contains(target)).ok_or_else(unknown)?;
        let until =
            match line.until.as_deref() {
                None => None,
                Some("next_reset") => Some(StockExpiry::NextReset),
                Some(moment) => Some(StockExpiry::At(moment.parse().map_err(|_| {
                    bad(Code::FieldInvalid, "until: must be a time or next_reset")
                })?)),
            };
        Ok(StockChange { target, supply: line.state, quantity: line.quantity, until })
    }
}

fn each_once(
    seen: &mut BTreeSet<StockTarget>,
    wish: StockChange,
) -> Result<StockChange, shape::StockResult> {
    if seen.insert(wish.target) {
        return Ok(wish);
    }
    Err(bad(Code::FieldInvalid, "each dish or option can be listed only once"))
}

fn good() -> shape::StockResult {
    shape::StockResult { status: 200, code: None, detail: None }
}

fn bad(code: Code, detail: &str) -> shape::StockResult {
    shape::StockResult {
        status: code.status(),
        code: Some(code.as_str().to_owned()),
        detail: Some(detail.to_owned()),
    }
}
