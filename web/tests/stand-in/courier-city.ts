/**
 * Fake server for one courier, with offers, rules for steps, and earnings. Tests can read what the
 * app has sent.
 */

import type {
  Assigned,
  BatchEvent,
  Courier,
  CourierStatus,
  Notifications,
  Offer,
  PositionReport,
  Problem,
  TimelineStep,
  WaitingPlace,
} from "../../src/core/schema.ts";
import {
  assignedOf,
  earningsOf,
  inMinutes,
  kitchenOf,
  offerOf,
  orderOf,
  qualityOf,
  START,
  waitingPlaceOf,
} from "./deliveries.ts";
import { directionsOf, planOf } from "./routes.ts";
import { type Part, refuse, type Stream } from "./server.ts";
import { shiftsPart } from "./shifts.ts";
import { vehicleChoices } from "./vehicles.ts";
import { nothingWaits } from "./waiting.ts";

type Told = Parameters<Stream["tell"]>[0]["type"];

const PIN = "4711";
const CODE = "0815";
const STATES: CourierStatus[] = ["at_store", "picked_up", "at_door", "failed", "returning"];
const LAST: CourierStatus[] = ["delivered", "returned", "dropped"];

export const courierCity = (more: Partial<Courier> = {}) => {
  const courier: Courier = {
    courier_id: "cou_1",
    account_id: "courier@marisol.example",
    vehicle: "bicycle",
    approved: true,
    online: false,
    auto_accept: false,
    carrying: [],
    ...more,
  };
  let offers: Offer[] = [];
  let deliveries: Assigned[] = [];
  let wait_at: WaitingPlace | undefined;
  let notifications: Notifications = { channels: {} };
  const ready = new Set<string>();
  const timelines = new Map<string, TimelineStep[]>();
  const heard = new Map<string, Problem | undefined>();
  const streams = new Set<Stream>();
  /** Reports from the app, in the order in which they arrived. */
  const said: string[] = [];
  const positions: PositionReport[] = [];
  /** Number of positions in each request. */
  const rides: number[] = [];
  const waiting = new Set<() => void>();
  let brought = 0;
  let tries = 5;

  const heardOf = () => {
    for (const look of waiting) look();
  };
  const tell = (type: Told, data: object = {}) => {
    for (const stream of streams) stream.tell({ type, data });
  };
  const held = (order_id: string) => deliveries.find((one) => one.order_id === order_id);
  const put = (next: Assigned) => {
    deliveries = deliveries.map((one) => (one.order_id === next.order_id ? next : one));
  };

  /** Checks a step. Returns the error if it is rejected. */
  const judge = ({ order_id, status, proof, reason }: BatchEvent): Problem | undefined => {
    const delivery = held(order_id);
    if (!delivery) return refuse(409, "not_yours").problem;
    const { state } = delivery;
    if (status === "picked_up" && !ready.has(order_id) && proof?.code !== CODE) {
      return refuse(409, "out_of_order", { state }).problem;
    }
    if (status === "delivered" && delivery.proof?.includes("pin") && proof?.pin !== PIN) {
      tries -= 1;
      return refuse(409, "pin_wrong", { tries_left: tries }).problem;
    }
    if (status === "returned" && proof?.code !== CODE) {
      return refuse(409, "pin_wrong", { tries_left: 4 }).problem;
    }
    if (status === "failed" && !reason) return refuse(422, "field_invalid").problem;
    if (LAST.includes(status)) {
      deliveries = deliveries.filter((one) => one !== delivery);
      if (status === "delivered") brought += 1;
    } else if (STATES.includes(status)) {
      put({ ...assignedOf(order_id, status as Assigned["state"]), fence: delivery.fence });
    }
    tell(`delivery.${status}` as Told, { order_id });
    return undefined;
  };

  const batch = (event: BatchEvent) => {
    if (!heard.has(event.event_id)) {
      const problem = judge(event);
      heard.set(event.event_id, problem);
      said.push(`${event.status}${problem ? ` ${problem.code}` : ""}`);
      heardOf();
    }
    const problem = heard.get(event.event_id);
    return { event_id: event.event_id, status: problem?.status ?? 200, problem };
  };

  const part: Part = {
    ...shiftsPart(() => courier),
    ...nothingWaits,
    "GET /v1/me": ({ account }) => {
      if (!account) throw refuse(401, "token_missing");
      const courier_id = account === courier.account_id ? courier.courier_id : undefined;
      return { account_id: account, contact: account, name: "Marta", restaurants: [], courier_id };
    },
    "GET /v1/restaurants/{id}": ({ path }) => kitchenOf(path.id),
    "POST /v1/delivery/signup": ({ account: account_id, body }) =>
      Object.assign(courier, body, { account_id, approved: false }),
    "POST /v1/delivery/{id}/reapply": ({ body }) => {
      Object.assign(courier, body, { rejection: undefined });
      return { index: 1 };
    },
    "PUT /v1/delivery/{id}/online": ({ body }) => {
      if (!courier.approved) throw refuse(409, "courier_not_ready");
      courier.online = body.online;
      courier.vehicle = body.vehicle ?? courier.vehicle;
      tell(body.online ? "courier.went_online" : "courier.went_offline");
      return { index: 1 };
    },
    "GET /v1/delivery/assignments": () => {
      offers = offers.filter(({ expires_at }) => Date.parse(expires_at) > Date.now());
      const { courier_id, online, shift_until, next_shift, is_employed } = courier;
      return {
        courier_id,
        online,
        shift_until,
        next_shift,
        is_employed,
        offers,
        deliveries,
        wait_at,
      };
    },
    "GET /v1/delivery/{id}/route": () => {
      const [from, stops] = [positions.at(-1)?.point ?? START, planOf(deliveries)];
      const directions = directionsOf([from, ...stops.map(({ point }) => point)]);
      return { courier_id: courier.courier_id, from, stops, directions };
    },
    "GET /v1/nav/route/{vehicle}/{coordinates}": ({ path }) => {
      const pairs = decodeURIComponent(path.coordinates).split(";");
      const numbers = pairs.map((pair) => pair.split(",").map(Number));
      return directionsOf(numbers.map(([lng = 0, lat = 0]) => ({ lat, lng })));
    },
    "PUT /v1/delivery/{id}/rules": ({ body }) => {
      courier.auto_accept = body.auto_accept;
      return { index: 1 };
    },
    "GET /v1/delivery/{id}/vehicles": vehicleChoices,
    "GET /v1/delivery/{id}": () => courier,
    "GET /v1/order/{order_id}": ({ path: { order_id } }) => ({
      ...orderOf(order_id, ready.has(order_id) ? "ready" : "preparing"),
      timeline: timelines.get(order_id) ?? [],
    }),
    "PATCH /v1/delivery/{id}/order/{order_id}/status": ({ path: { order_id }, body }) => {
      const offer = offers.find((one) => one.order_id === order_id);
      if (!offer) throw refuse(409, "offer_closed");
      offers = offers.filter((one) => one !== offer);
      if (body.status === "accepted") {
        deliveries = [...deliveries, { ...assignedOf(order_id), fence: offer.fence }];
      }
      said.push(body.status);
      return { index: 1 };
    },
    "POST /v1/delivery/{id}/batch": ({ body }) => ({ results: body.events.map(batch) }),
    "POST /v1/delivery/{id}/order/{order_id}/proof": ({ query, body }) => {
      said.push(`${query.kind} ${body.type || "picture"}`);
      return { index: 1, hash: "5d41402abc4b2a76b9719d911017c592" };
    },
    "POST /v1/delivery/{id}/order/{order_id}/contact": () => {
      said.push("contact");
      return { index: 1 };
    },
    "POST /v1/delivery/{id}/positions": ({ body }) => {
      positions.push(...body.positions);
      rides.push(body.positions.length);
      heardOf();
      return { taken: body.positions.length, stale: 0 };
    },
    "GET /v1/delivery/{id}/earnings": ({ query }) =>
      (query.format === "csv" ? "at,what,amount\n" : earningsOf(brought)) as ReturnType<
        typeof earningsOf
      >,
    "GET /v1/delivery/{id}/quality": () => qualityOf(915),
    "GET /v1/me/notifications": () => notifications,
    "PUT /v1/me/notifications": ({ body }) => {
      notifications = body;
      return notifications;
    },
    "GET /v1/delivery/{id}/stream": (_, stream) => {
      streams.add(stream);
      stream.onClose(() => streams.delete(stream));
    },
  };

  return {
    part,
    said,
    positions,
    rides,
    /** Waits until the app has sent certain reports. */
    until: (isSo: () => boolean): Promise<void> =>
      new Promise((resolve) => {
        const look = () => {
          if (!isSo()) return;
          waiting.delete(look);
          resolve();
        };
        waiting.add(look);
        look();
      }),
    /** Sets the state of an order: the courier came to the door this number of minutes ago. */
    standAtDoor: (order_id: string, minutes: number) => {
      deliveries = [...deliveries, assignedOf(order_id, "at_door")];
      timelines.set(order_id, [{ at: inMinutes(-minutes), what: "delivery.at_door" }]);
    },
    /** Offers a delivery to the courier. */
    offer: (order_id: string, seconds?: number) => {
      offers = [...offers, offerOf(order_id, seconds)];
      tell("delivery.offered", { order_id });
    },
    /** Ends the open offer for an order. */
    withdraw: (order_id: string) => {
      offers = offers.filter((one) => one.order_id !== order_id);
      tell("offer.withdrawn", { order_id });
    },
    /** Assigns a delivery without an offer, in exchange for another one if that is named. */
    assign: (order_id: string, instead?: string) => {
      deliveries = [...deliveries.filter((one) => one.order_id !== instead), assignedOf(order_id)];
      if (instead) tell("delivery.unassigned", { order_id: instead });
      tell("delivery.assigned", { order_id });
    },
    /** Suggests waiting near the restaurant of an order. There is no event for this. */
    suggest: (order_id: string) => {
      wait_at = waitingPlaceOf(order_id);
    },
    /** Marks the food of an order as ready. */
    callReady: (order_id: string) => {
      ready.add(order_id);
      tell("order.ready", { order_id });
    },
    /** Sends a state in the open streams, as a server does without an event. */
    stream: (state: object) => {
      for (const stream of streams) stream.state(state);
    },
    /** Ends the open streams. The next ones do not repeat the events in between. */
    endStreams: () => {
      for (const stream of streams) stream.close();
      streams.clear();
    },
    /** Assigns the delivery to another courier, as an operator could. */
    takeAway: (order_id: string) => {
      deliveries = deliveries.filter((one) => one.order_id !== order_id);
      tell("delivery.unassigned", { order_id });
    },
    reject: (reason: string) => {
      courier.rejection = reason;
      tell("courier.rejected");
    },
    approve: () => {
      courier.approved = true;
      tell("courier.approved");
    },
    isOnline: () => courier.online,
  };
};
