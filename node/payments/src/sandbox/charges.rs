//! Converts between Stripe's objects and the short form of a charge. Tests read that form at
//! `/journal`, and journals of release 0.4 and earlier contain it.

use super::stripe::{DISPUTES, INTENTS, REFUNDS, StripeImitation, TRANSFERS};
use serde_json::{Value, json};

/// States of a charge, each with the status of its payment intent.
const STATES: [(&str, &str); 6] = [
    ("pending", "processing"),
    ("action_required", "requires_action"),
    ("declined", "requires_payment_method"),
    ("authorized", "requires_capture"),
    ("captured", "succeeded"),
    ("voided", "canceled"),
];

impl StripeImitation {
    /// Describes a payment intent. `changed` is its place in the list, from 1 on.
    pub(super) fn charge(&self, intent: &Value, changed: usize) -> Value {
        let refunds = self.all(REFUNDS).iter().filter(|it| it["payment_intent"] == intent["id"]);
        let refunds = refunds.map(|it| {
            json!({"reference": it["metadata"]["refund_id"].as_str().unwrap_or_default(),
                "amount": it["amount"], "done": it["status"] != "failed"})
        });
        let (kind, page) =
            (&intent["payment_method_types"][0], &intent["next_action"]["redirect_to_url"]);
        let redirect = json!({"at_once": intent["capture_method"] == "automatic",
            "return_url": page["return_url"]});
        json!({"id": intent["id"], "changed": changed, "amount": intent["amount"],
            "reference": intent["metadata"]["payment_id"].as_str().unwrap_or_default(),
            "token": if kind == "card" { &intent["payment_method"] } else { kind },
            "currency": intent["currency"].as_str().map(str::to_uppercase), "url": page["url"],
            "mark": intent["metadata"]["city"],
            "state": STATES.iter().find(|it| intent["status"] == it.1).map_or("pending", |it| it.0),
            "captured": intent["amount_received"], "refunds": Value::from_iter(refunds),
            "redirect": (kind != "card").then_some(redirect)})
    }

    /// Takes over a charge from an old journal, with its refunds and its dispute.
    pub(super) fn restore_charge(&mut self, charge: &Value) {
        let (id, redirect) = (charge["id"].as_str().unwrap_or_default(), &charge["redirect"]);
        let (created, mut refunded) = (charge["created_ms"].as_i64().unwrap_or(0) / 1_000, 0);
        for (place, refund) in charge["refunds"].as_array().into_iter().flatten().enumerate() {
            let is_done = refund["done"] == true;
            refunded += refund["amount"].as_i64().filter(|_| is_done).unwrap_or(0);
            let refund = json!({"id": format!("re_{id}_{place}"), "created": created,
                "payment_intent": id, "amount": refund["amount"],
                "metadata": {"refund_id": refund["reference"]},
                "status": if is_done { "succeeded" } else { "failed" }});
            self.put(REFUNDS, refund);
        }
        let dispute = &charge["dispute"];
        if let Some(amount) = dispute["amount"].as_i64() {
            let won = dispute["won"].as_bool();
            let moved = [-amount].into_iter().chain((won == Some(true)).then_some(amount));
            let dispute = json!({"id": dispute["id"], "created": created, "payment_intent": id,
                "status": won.map_or("needs_response", |won| if won { "won" } else { "lost" }),
                "balance_transactions": Value::from_iter(moved.map(|it| json!({"amount": it}))),
                "amount": amount});
            self.put(DISPUTES, dispute);
        }
        let kind = if redirect.is_null() { json!("card") } else { charge["token"].clone() };
        let intent = json!({"id": id, "object": "payment_intent", "created": created,
            "status": STATES.iter().find(|it| charge["state"] == it.0).map(|it| it.1),
            "amount": charge["amount"], "amount_capturable": charge["amount"],
            "amount_received": charge["captured"], "currency": charge["currency"],
            "payment_method": charge["token"], "payment_method_types": [kind],
            "capture_method": if redirect["at_once"] == true { "automatic" } else { "manual" },
            "metadata": {"payment_id": charge["reference"], "city": charge["mark"]},
            "last_payment_error": {"code": charge["reason"]},
            "next_action": {"type": "redirect_to_url",
                "redirect_to_url": {"url": charge["url"], "return_url": redirect["return_url"]}},
            "latest_charge": {"id": id, "amount_captured": charge["captured"],
                "amount_refunded": refunded, "disputed": !dispute.is_null()}});
        self.put(INTENTS, intent);
    }

    /// Takes over a transfer from a line of an old journal.
    pub(super) fn restore_transfer(&mut self, line: u64, transfer: &Value) {
        self.put(
            TRANSFERS,
            json!({"id": format!("tr_{line}"), "amount": transfer["amount"],
            "destination": transfer["destination"], "transfer_group": transfer["reference"],
            "metadata": {"city": transfer["mark"]}}),
        );
    }
}

/// Describes a transfer.
pub(super) fn transfer(it: &Value) -> Value {
    json!({"reference": it["transfer_group"], "destination": it["destination"],
        "amount": it["amount"], "mark": it["metadata"]["city"]})
}
