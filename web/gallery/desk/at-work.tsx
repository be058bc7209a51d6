/** Shows a page inside the frame of the app for operators, for a user with a given role. */

import type { ComponentChild } from "preact";
import { contentOf } from "../../src/core/api/store.ts";
import { nameDevice, small } from "../../src/core/device/device.ts";
import { startSession } from "../../src/core/login/session.ts";
import type { Courier, RestaurantSummary } from "../../src/core/schema.ts";
import type { Role } from "../../src/desk/rights.ts";
import { Shell, type Way } from "../../src/ui/layout/shell.tsx";
import { couriers, restaurants } from "../../tests/stand-in/desk/made.ts";
import "../../src/desk/desk.css";

const WAYS: Way[] = [
  { text: "Overview", href: "#now", icon: "clock", count: 11 },
  { text: "Orders", href: "#orders", icon: "receipt" },
  { text: "Plans", href: "#plans", icon: "map" },
  { text: "Decisions", href: "#queues", icon: "list", count: 17 },
  { text: "People", href: "#people", icon: "people" },
  { text: "Finances", href: "#money", icon: "chart", count: 2 },
  { text: "City", href: "#city", icon: "city" },
];

export const SIZE = { width: 1_440, height: 900 };

/** Logs in with this role, because the app shows only the buttons that the role may use. */
export const logIn = (operator: Role) => {
  nameDevice("gallery");
  const account_id = "acc_gallery";
  small.write("login", { account_id, access: "a", refresh: "r", ends_at: Date.now() + 3_600_000 });
  small.write("me", { account_id, restaurants: [], operator });
  startSession();
  contentOf<RestaurantSummary[]>("restaurants").set(restaurants);
  contentOf<{ data: Courier[] }>("couriers").set({ data: couriers });
};

type Page = { title: string; open: number; full?: boolean; over?: ComponentChild };

export const atWork = (role: Role, page: Page, child: () => ComponentChild) => {
  logIn(role);
  const ways = WAYS.map((way, at) => ({ ...way, open: at === page.open }));
  return (
    <Shell {...page} app="Marisol" ways={ways} menu="side" connection="on">
      {child()}
    </Shell>
  );
};
