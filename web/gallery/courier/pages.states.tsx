import type { ErrorCode } from "../../src/core/schema.ts";
import { Refused } from "../../src/courier/delivery/refused.tsx";
import { Apply } from "../../src/courier/join/apply.tsx";
import { Me } from "../../src/courier/me/me.tsx";
import { Messages } from "../../src/courier/news/messages.tsx";
import type { Item } from "../../src/courier/news/news.ts";
import { Pay, PeriodBar } from "../../src/courier/pay/pay.tsx";
import { PayoutsPage } from "../../src/courier/pay/payouts.tsx";
import { Screen } from "../../src/courier/screen.tsx";
import type { Said, Waiting } from "../../src/courier/work/outbox.ts";
import { earningsOf, inMinutes, qualityOf } from "../../tests/stand-in/deliveries.ts";
import type { States } from "../states.ts";

const nothing = async () => undefined;

const pay = (days: number) => (
  <Screen title="Earnings">
    <PeriodBar unit="day" back={0} name="today" onTurn={() => {}} />
    <Pay
      earnings={earningsOf(days)}
      lacksAccount={days === 0}
      table={{ name: "", read: nothing }}
    />
  </Screen>
);
const item = (kind: Item["kind"], minutes: number, more: Partial<Item> = {}): Item => ({
  id: `${kind}.${minutes}`,
  kind,
  at: inMinutes(-minutes),
  number: "K7P2",
  ...more,
});
const me = (more: Partial<Parameters<typeof Me>[0]>) => (
  <Screen title="Account">
    <Me onNotifications={nothing} autoAccept onAutoAccept={nothing} onLogOut={nothing} {...more} />
  </Screen>
);
const refused = (code: ErrorCode, status: string, number: string, more = {}): Waiting => ({
  key: number,
  owner: "acc_1",
  at: 0,
  work: { kind: "step", order_id: number, fence: 1, number, status, occurred_at: "" } as Said,
  refused: { type: "", title: code, status: 409, code, retryable: false, ...more },
});

const states: States = {
  title: "Courier pages",
  alone: true,
  touch: "large",
  states: {
    payouts: () => (
      <Screen title="Payouts" back={{ href: "#back" }}>
        <PayoutsPage />
      </Screen>
    ),
    apply: () => (
      <Screen title="Become a courier" menu="none" back={{ href: "#back" }}>
        <Apply />
      </Screen>
    ),
    pay: () => pay(9),
    "pay, nothing yet": () => pay(0),
    messages: () => (
      <Screen title="Messages">
        <Messages
          items={[
            item("ready", 1),
            item("swapped", 3, { other: "W4XN" }),
            item("joined", 9, { other: "R9TD" }),
            item("withdrawn", 15),
            item("tipped", 22, { amount: { amount: 200, currency: "EUR" } }),
            item("delayed", 48, { until: Date.now() }),
            item("unassigned", 130),
            item("paid_out", 1_600, { amount: { amount: 21_430, currency: "EUR" } }),
            item("measured", 3_000),
          ]}
        />
      </Screen>
    ),
    "no messages": () => (
      <Screen title="Messages">
        <Messages items={[]} />
      </Screen>
    ),
    me: () => me({ quality: qualityOf(915), notifications: { channels: {} } }),
    "me, paused": () => me({ quality: qualityOf(410, "pause") }),
    refused: () => (
      <Screen title="Shift">
        <Refused
          onAgain={nothing}
          onDismiss={nothing}
          entries={[
            refused("out_of_order", "picked_up", "K7P2", { state: "at_store" }),
            refused("out_of_order", "delivered", "K7P2", { state: "at_store" }),
            refused("not_yours", "at_door", "R9TD"),
          ]}
        />
      </Screen>
    ),
  },
};
export default states;
