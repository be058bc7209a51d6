import assert from "node:assert/strict";
import { test } from "node:test";
import { assignedOf, ORDER_IDS, offerOf, SISTER_ID } from "../../../tests/stand-in/deliveries.ts";
import type { Offer } from "../../core/schema.ts";
import { unaskedIn } from "./unasked.ts";

const [ramen = "", bodega = ""] = ORDER_IDS;
const work = (ids: string[], offers: Offer[] = []) => {
  const deliveries = ids.map((id) => assignedOf(id));
  return { courier_id: "cou_1", online: true, offers, deliveries };
};
const changes = (...both: Parameters<typeof unaskedIn>) =>
  unaskedIn(...both).map(({ kind, delivery, other }) => [kind, delivery.order_id, other.order_id]);

test("new delivery from the same restaurant is an addition, or an exchange if one is gone", () => {
  const before = work([bodega, ramen]);
  assert.deepEqual(changes(before, work([ramen, SISTER_ID])), [["joined", SISTER_ID, ramen]]);
  assert.deepEqual(changes(before, work([bodega, SISTER_ID])), [["swapped", SISTER_ID, ramen]]);
});

test("accepted offer and delivery from another restaurant are no additions", () => {
  assert.deepEqual(changes(work([ramen], [offerOf(SISTER_ID)]), work([ramen, SISTER_ID])), []);
  assert.deepEqual(changes(work([ramen]), work([ramen, bodega])), []);
});
