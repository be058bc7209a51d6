/**
 * One order whose kitchen, courier and customer have closed their apps. Running nodes push to
 * `web-push-testing`, and Chromium delivers what that has decrypted. `closed_apps.rs` moves the order.
 */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { logIn, press, shows, status } from "../city/people.ts";
import { eventually, openPushDevice, pushTo, type Subscription } from "../push.ts";

const given = (name: string) => process.env[name] ?? assert.fail(`set ${name}`);
const [NODE, SERVICE] = [given("FD_NODE"), given("FD_PUSH_SERVICE")];

const askService = async <T>(path: string, body: object): Promise<T> => {
  const headers = { "Content-Type": "application/json" };
  const answer = await fetch(SERVICE + path, {
    method: "POST",
    headers,
    body: JSON.stringify(body),
  });
  return ((await answer.json()) as { data: T }).data;
};

/** Logs in to an app, turns notifications on, and closes the page. */
const putInPocket = async (t: TestContext, path: string, login: string) => {
  const city = (await (await fetch(`${NODE}/v1/city`)).json()) as { push_key: string };
  const { clientHash, endpoint, keys } = await askService<Subscription & { clientHash: string }>(
    "/subscribe",
    { userVisibleOnly: "true", applicationServerKey: city.push_key },
  );
  const look = { viewport: { width: 390, height: 844 } };
  const { device, close } = await openPushDevice(look, { endpoint, keys });
  t.after(close);
  const open = async (address: string) => {
    const page = await device.newPage();
    await page.goto(NODE + address);
    return page;
  };
  const page = await open(path);
  await press(page, "Log in");
  await logIn(page, { login, password: given("FD_PASSWORD") });
  await press(page, "Turn on notifications");
  await shows(page, "This device gets notifications");
  await page.close();
  const worker = await pushTo(device, `${NODE}/${path.split("/")[1]}/`);

  /** Waits for a message, delivers it twice, and taps it. Returns it and the page that opens. */
  return async (kind: string) => {
    const text = await eventually(async () => {
      const all = await askService<{ messages?: string[] }>("/get-notifications", { clientHash });
      return all.messages?.find((one) => JSON.parse(one).kind === kind);
    });
    await worker.deliver(text);
    await worker.deliver(text);
    const [shown, ...others] = await worker.until((all) => all.length > 0);
    assert.deepEqual(others, []);
    assert.ok(shown);
    const { opened } = await worker.tap(shown.tag);
    assert.ok(opened, "no page of the app was open");
    return { shown, page: await open(opened) };
  };
};

test("an order reaches three closed apps, and a tap opens each", async (t) => {
  const tellsKitchen = await putInPocket(t, "/kitchen/", given("FD_KITCHEN"));
  const tellsCourier = await putInPocket(t, "/courier/", given("FD_COURIER"));
  const tellsCustomer = await putInPocket(t, "/app/me", given("FD_CUSTOMER"));

  const kitchen = await tellsKitchen("kitchen_new");
  assert.equal(kitchen.shown.title, given("FD_RESTAURANT"));
  await press(kitchen.page, "Start the shift");
  await press(kitchen.page, "10 min Accept");
  await press(kitchen.page, "Ready");
  await kitchen.page.getByRole("region", { name: "Ready" }).getByRole("article").waitFor();
  await kitchen.page.close();

  const courier = await tellsCourier("courier_offer");
  assert.ok(courier.shown.requireInteraction);
  await press(courier.page, "Accept");
  await courier.page.getByRole("button", { name: "Accept" }).waitFor({ state: "detached" });
  await courier.page.close();

  const customer = await tellsCustomer("courier_at_door");
  await shows(status(customer.page), "at your door");
});
