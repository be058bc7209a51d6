/** Tests in a browser how an owner registers a restaurant and changes its profile. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type {
  City,
  Profile,
  Restaurant,
  RestaurantSetup,
  Workplace,
} from "../../src/core/schema.ts";
import { cityPart } from "../stand-in/city.ts";
import { madeRestaurant } from "../stand-in/kitchen/house.ts";
import type { Part } from "../stand-in/server.ts";
import { openApps, skip } from "./opened.ts";

/** A city without a map, which rejects the first application. */
const strictCity = () => {
  const place: Restaurant = { ...madeRestaurant(), approved: false };
  const setup: RestaurantSetup = { capacity: {}, invitations: [], rejection: "No <b>VAT</b> ID" };
  const restaurants: Workplace[] = [];
  const sent: Profile[] = [];
  const companies: unknown[] = [];
  const part: Part = {
    "GET /v1/city": (...asked) => ({
      ...(cityPart()["GET /v1/city"]?.(...asked) as City),
      map: null,
    }),
    "GET /v1/me": ({ account = "" }) => ({ account_id: account, contact: account, restaurants }),
    "GET /v1/restaurants/{id}": () => place,
    "GET /v1/restaurant/{id}/setup": () => setup,
    "POST /v1/restaurant": ({ body }) => {
      sent.push(body);
      restaurants.push({ restaurant_id: "res_1", name: body.name, role: "owner" });
      return { restaurant_id: "res_1" };
    },
    "PUT /v1/restaurant/{id}": ({ body }) => ({ index: sent.push(body) }),
    "PUT /v1/restaurant/{id}/company": ({ body }) => {
      companies.push(body);
      return { owner: "res_1", can_connect: false, has_own_commission: false };
    },
    "POST /v1/restaurant/{id}/reapply": () => {
      setup.rejection = undefined;
      return { index: 1 };
    },
  };
  return { place, sent, companies, part };
};

test("owner registers without a map, mends the profile and is approved", { skip }, async (t) => {
  const { place, sent, companies, part } = strictCity();
  const page = await (await openApps(t, [part])).open("/kitchen/");
  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  await press("Register your restaurant");
  await page.getByLabel("Mobile number or e-mail").fill("lola@marisol.example");
  await press("Send code");
  await page.getByLabel(/Six-digit code/).fill("123456");
  await page.getByLabel(/Six-digit code/).press("Enter");
  await page.getByLabel("Name of the restaurant").fill("Casa Lola");
  await page.getByLabel("Street and number").fill("Calle Mayor 1");
  await press("Register");
  await page.locator("[aria-invalid]:focus").fill("43,55; -5,92");
  await press("Register");
  await page.getByText("No <b>VAT</b> ID").waitFor();
  assert.deepEqual(
    sent.map(({ position }) => position),
    [{ lat: 43.55, lng: -5.92 }],
  );

  await page.getByRole("link", { name: /^Profile/ }).click();
  await page.getByLabel("VAT ID").fill("ESB12345678");
  place.hours = { monday: ["09:00-10:00"] };
  place.vat_id = "ESB12345678";
  await press("Save");
  await page.getByText("Saved.").first().waitFor();
  assert.equal(sent[1]?.vat_id, "ESB12345678");
  assert.deepEqual(sent[1]?.hours, place.hours, "hours that were changed meanwhile are kept");

  await page.getByLabel("Legal name").fill("Berg S.A.");
  await page.getByLabel("VAT ID").fill("ESA87654321");
  await press("Save");
  await page
    .locator("[aria-invalid]:focus")
    .getByLabel(/Another company takes over/)
    .check();
  assert.equal(sent.length, 2, "nothing is saved without a reason");
  await Promise.all([page.waitForResponse(/\/company/), press("Save")]);
  assert.deepEqual(companies, [{ legal_name: "Berg S.A.", vat_id: "ESA87654321", sold: true }]);

  await page.getByRole("link", { name: "Next steps" }).click();
  await press("Apply again");
  await page.getByText("Waiting for approval").waitFor();
  place.approved = true;
  await page.getByRole("button", { name: "Start the shift" }).waitFor();
});
