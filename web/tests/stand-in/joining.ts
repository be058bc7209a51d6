/** Answers of the fake server about applications and invitations. */

import type { RestaurantSetup } from "../../src/core/schema.ts";
import { idOf, restaurants } from "./desk/made.ts";
import type { Part } from "./server.ts";

const expires_at = "2127-01-14T12:00:00Z";

export const madeSetup = (): RestaurantSetup => ({
  capacity: { orders: 10 },
  invitations: [{ number: 7, hint: "ik…@example.org", role: "kitchen", expires_at }],
});

export const joiningPart = (): Part => {
  const setup = madeSetup();
  const owner = {
    account_id: idOf("acc", 3),
    name: "Lola",
    role: "owner",
    verified: true,
  } as const;
  return {
    "POST /v1/me/invitations/accept": () => ({ restaurants: [] }),
    "GET /v1/restaurant/{id}/setup": () => setup,
    "GET /v1/admin/applications": () => ({
      data: restaurants.slice(4, 5).map((place) => ({ ...place, dish_count: 42, owners: [owner] })),
    }),
    "POST /v1/restaurant/{id}/invitations": ({ body: { contact, role } }) => {
      setup.invitations.push({
        number: Date.now(),
        hint: `${contact.slice(0, 4)}…`,
        role,
        expires_at,
      });
      return { joined: false, sent: true, link: "/kitchen/" };
    },
    "DELETE /v1/restaurant/{id}/invitations/{number}": ({ path }) => {
      setup.invitations = setup.invitations.filter(({ number }) => `${number}` !== path.number);
      return { index: 1 };
    },
  };
};
