//! Brings a moved order or paper back into the state, because a command needs it.

use super::{ColdCase, ColdId, ColdProgress, ColdWaiting, ListedStub};
use crate::account::erase_orders::drop_proofs;
use crate::entry::Stamp;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::paper::Paper;
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Replaces stubs with the records that a node has read from a batch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recall {
    pub batch: u64,
    pub unit: ColdUnit,
}

/// Records that move and come back together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ColdUnit {
    Order(Box<ColdCase>),
    Paper(Box<Paper>),
}

impl ColdUnit {
    /// Id of the order or paper.
    pub fn id(&self) -> ColdId {
        match self {
            Self::Order(case) => ColdId::Order(case.order.id),
            Self::Paper(paper) => ColdId::Paper(paper.id),
        }
    }
}

pub(super) fn recall(city: &impl View, stamp: &Stamp, command: Recall) -> Result<Outcome, Stop> {
    let Recall { batch, unit } = command;
    let id = unit.id();
    let stub = city.cold_stub(id)?.ok_or(Stop::Repeated(stamp.index))?;
    // The order may have come back, changed and moved again since the node read it.
    if stub.place.0 != batch {
        return Err(Rejection::NotDue.into());
    }
    let mut changes = Changes::new(stamp);
    match unit {
        ColdUnit::Order(mut case) => {
            if case.clear_if_erased(city)?
                && let Some(ListedStub::Order { customer_id, proofs, .. }) = &stub.listed
            {
                drop_proofs(city, &mut changes, *customer_id, proofs.clone())?;
            }
            case.ids().for_each(|id| changes.write(Write::DropColdStub(id)));
            let ColdCase { order, payments, delivery, refunds } = *case;
            changes.write(Write::Order(Arc::new(order)));
            payments.into_iter().for_each(|it| changes.write(Write::Payment(Arc::new(it))));
            delivery.into_iter().for_each(|it| changes.write(Write::Delivery(Arc::new(it))));
            refunds.into_iter().for_each(|it| changes.write(Write::Refund(Arc::new(it))));
        }
        ColdUnit::Paper(paper) => {
            changes.write(Write::DropColdStub(id));
            changes.write(Write::Paper(Arc::from(paper)));
        }
    }
    changes.write(Write::ColdWaiting(Arc::new(ColdWaiting { id, since: stamp.at })));
    let mut progress = ColdProgress::of(city)?;
    progress.recalls += 1;
    Ok(progress.save(changes))
}
