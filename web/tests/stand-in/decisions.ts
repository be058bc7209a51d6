/** Made-up decisions about people, and the settings that the apps explain. */

import type { DecisionTask, DecisionView } from "../../src/core/schema.ts";
import type { Part } from "./server.ts";

const euros = (amount: number) => ({ amount, currency: "EUR" });
const limits = { orders: 2, portions: 16, to_restaurant_m: 12_000, to_door_m: 10_000 };
const pageOf = <T>(data: T[]) => ({ data, has_more: false });

/** A proposed quarantine, and appeals against withheld pay and a ban. */
export const waitingTasks = (): DecisionTask[] => {
  const [at, answer_by] = ["2026-03-02T19:00:00Z", "2036-03-16T19:00:00Z"];
  const open = { at, answer_by, applies: true, can_ask_review: false, lowers_score: false };
  const appeal = { ...open, state: "in_review", automatic: false } as const;
  const courier = { subject: "cou_1", subject_name: "Marta Suárez", can_reverse: true };
  const pay = { kind: "pay", amount: euros(392), cause: "refund", order_number: "K7P2" } as const;
  return [
    {
      ...courier,
      score: 140,
      decision: {
        ...open,
        decision_id: "dec_2",
        kind: "quarantine",
        state: "proposed",
        automatic: true,
      },
    },
    {
      ...courier,
      order_id: "ord_1",
      decided_by: "Rui Pires",
      remark: "La foto muestra la tapa abierta",
      decision: {
        ...appeal,
        ...pay,
        decision_id: "dec_3",
        request: "La tapa venía abierta de la cocina.",
      },
    },
    {
      subject: "res_1",
      subject_name: "Ramen del Puerto",
      can_reverse: true,
      decided_by: "Rui Pires",
      remark: "Inspección del lunes",
      decision: {
        ...appeal,
        decision_id: "dec_4",
        kind: "restaurant_ban",
        explanation: "La licencia ha caducado.",
        request: "La nueva es de ayer.",
      },
    },
  ];
};

export const decisionsPart = (): Part => {
  const decision: DecisionView = {
    decision_id: "dec_1",
    kind: "pay",
    state: "made",
    at: "2026-03-02T19:00:00Z",
    automatic: false,
    applies: true,
    can_ask_review: true,
    lowers_score: true,
    amount: euros(420),
    cause: "late",
    order_number: "K7P2",
  };
  const ask = ({ body }: { body: { text: string } }) =>
    Object.assign(decision, { state: "in_review", can_ask_review: false, request: body.text });
  const task = { decision, can_reverse: true };
  return {
    "GET /v1/me/decisions": () => pageOf([decision]),
    "POST /v1/me/decisions/{id}/review": ask,
    "GET /v1/decisions/{id}/{secret}": () => decision,
    "POST /v1/decisions/{id}/{secret}/review": ask,
    "POST /v1/reports": () => ({ decision_id: "dec_1", url: "/app/d/dec_1/secret" }),
    "GET /v1/admin/decisions": () => pageOf(decision.state === "in_review" ? [task] : []),
    "POST /v1/admin/decisions/{id}/settle": ({ body }) => {
      Object.assign(decision, body);
      return task;
    },
    "DELETE /v1/admin/couriers/{id}/quarantine": () => ({ index: 1 }),
    "GET /v1/delivery/{id}/choices": () => pageOf([]),
    "GET /v1/city/rules": () => ({
      rating_millionths: 400_000,
      half_score_m: 5_000,
      name_millionths: 3_000_000,
      cuisine_millionths: 2_000_000,
      description_millionths: 1_000_000,
      rate_within_days: 30,
      is_planned: true,
      vehicles: {
        refuse_without_courier: false,
        road_fees: false,
        foot: limits,
        bicycle: limits,
        scooter: limits,
        car: limits,
      },
      offer_ms: 30_000,
      courier_base: euros(300),
      courier_per_km: euros(60),
      callout_fee: euros(300),
      courier_loss_millionths: 1_000_000,
      detects_arrivals: true,
      proposes_quarantine: false,
      trail_days: 30,
      score_days: 84,
      warning_points: 600,
      limit_points: 450,
      pause_points: 300,
      answer_days: 14,
    }),
  };
};
