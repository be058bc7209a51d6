/** Tests of language packs: how the apps load and keep them, and the desk's page for them. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import type { LanguagePack } from "../../../src/core/schema.ts";
import { directory } from "../../stand-in/cities.ts";
import { cityPart } from "../../stand-in/city.ts";
import { BAD_LINES, languagesPart } from "../../stand-in/desk/languages.ts";
import { type Part, refuse } from "../../stand-in/server.ts";
import { logIn, openApps, skip } from "../opened.ts";

/** Opens a city with one small pack, which the test can change. */
const withPack = async (t: TestContext, first: Partial<LanguagePack>, locale: string) => {
  const pack = { tag: "he", version: "1", fallback: "de", ...first };
  const city = { pack, isOn: true, isLost: false, asked: [] as (string | undefined)[] };
  const part: Part = {
    "GET /v1/city": (ask) => {
      const plain = cityPart()["GET /v1/city"]?.(ask);
      assert.ok(plain);
      city.asked.push(ask.headers["accept-language"]);
      return { ...plain, packs: city.isOn ? [pack] : undefined };
    },
    "GET /v1/languages/{tag}/{app}": () => {
      if (city.isLost || !city.isOn) throw refuse(404, "language_unknown");
      const welcome = [`שלום ${pack.version} {city}`];
      const areas = { customer: { welcome }, courier: { welcome } };
      return { version: pack.version, plurals: "0".repeat(200), areas };
    },
  };
  return { city, ...(await openApps(t, [part], { locale })) };
};

const spokenOn = (page: Page) =>
  page.evaluate(() => `${document.documentElement.lang} ${document.documentElement.dir}`);

/** Runs in the page. Notes each language in which the app has shown something. */
const noteLanguages = () => {
  const seen = new Set<string>();
  Object.assign(window, { seen });
  new MutationObserver(() => {
    if (document.querySelector("main")) seen.add(document.documentElement.lang);
  }).observe(document, { childList: true, subtree: true });
};

test("pack is kept on the device, renewed, and left when it is off", { skip }, async (t) => {
  const { city, open, node, context } = await withPack(t, { right_to_left: true }, "he-IL");
  await context.addInitScript(noteLanguages);
  const page = await open("/courier/");
  await page.getByText("שלום 1").waitFor();
  await page.getByRole("button", { name: "Anmelden" }).waitFor();
  assert.equal(await spokenOn(page), "he rtl");
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);

  node.cut(true);
  await page.reload();
  await page.getByText("שלום 1").waitFor();
  assert.deepEqual(await page.evaluate("[...seen]"), ["he"]);

  city.pack.version = "2";
  node.cut(false);
  await page.getByText("שלום 2").waitFor();
  assert.equal(city.asked.at(-1), "he");

  city.isOn = false;
  await page.reload();
  await page.getByText("Reparta en Marisol").waitFor();
  assert.equal(await spokenOn(page), "es ltr");
});

test("pack that cannot be loaded leaves its fallback language", { skip }, async (t) => {
  const { city, open } = await withPack(t, { right_to_left: true }, "he");
  city.isLost = true;
  const page = await open("/app/");
  await page.getByRole("link", { name: "Bestellungen" }).waitFor();
  assert.equal(await spokenOn(page), "de ltr");
});

test("pack of a built-in language changes single texts", { skip }, async (t) => {
  const { open } = await withPack(t, { tag: "de" }, "de-AT");
  const page = await open("/app/");
  await page.getByText("שלום 1").waitFor();
  await page.getByRole("link", { name: "Bestellungen" }).waitFor();
});

test("two cities keep their packs of one language apart", { skip }, async (t) => {
  const { part } = directory();
  const packs: Part = {
    "GET /v1/city": (ask) => {
      const city = part["GET /v1/city"]?.(ask);
      assert.ok(city);
      return { ...city, nodes: [], packs: [{ tag: "it", version: city.slug, fallback: "en" }] };
    },
    "GET /v1/languages/{tag}/{app}": ({ headers }) => {
      const version = `${headers["fd-city"]}`;
      return { version, plurals: "", areas: { customer: { orders: [`Ordini ${version}`] } } };
    },
  };
  const { open, context } = await openApps(t, [packs, part], { locale: "it" });
  const visit = async () => {
    for (const slug of ["marisol", "ribera"]) {
      await (await open(`/app/?city=${slug}`)).getByText(`Ordini ${slug}`).waitFor();
    }
  };
  await visit();
  await context.route("**/v1/languages/**", (route) => route.abort());
  await visit();
});

test("user chooses a pack by its own name, also for messages", { skip }, async (t) => {
  const { open } = await withPack(t, { right_to_left: true }, "en-GB");
  const page = await open("/desk/account");
  await logIn(page, "operator@marisol.example");
  const saved = page.waitForRequest((it) => it.method() === "PATCH");
  await page.getByRole("radio", { name: "עברית" }).click();
  assert.deepEqual((await saved).postDataJSON(), { locale: "he" });
  await page.getByRole("button", { name: "Abmelden", exact: true }).waitFor();
  assert.equal(await spokenOn(page), "he rtl");
  await page.getByRole("radio", { name: "Français" }).click();
  await page.getByRole("button", { name: "Se déconnecter", exact: true }).waitFor();
  assert.equal(await spokenOn(page), "fr ltr");
});

test("operator switches a pack on, corrects an upload and deletes it", { skip }, async (t) => {
  const taking = languagesPart();
  const checking: Part = {
    "PUT /v1/admin/languages/{tag}": (ask) => {
      assert.equal(ask.body.type, "text/x-gettext-translation");
      const state = ask.body.size > 0 && taking["PUT /v1/admin/languages/{tag}"]?.(ask);
      if (state) return state;
      throw refuse(422, "invalid", {
        errors: BAD_LINES.map((detail) => ({ pointer: "", detail })),
      });
    },
  };
  const { open } = await openApps(t, [checking, taking]);
  const page = await open("/desk/city/languages");
  await logIn(page, "operator@marisol.example");
  const card = (name: string) => page.getByRole("region", { name });
  const sheet = page.getByRole("dialog");
  await card("Dutch").getByText("Translated by a language model").waitFor();
  await card("Dutch").getByRole("button", { name: "Switch on" }).click();
  await card("Dutch").getByText("On", { exact: true }).waitFor();
  await card("Polish").getByText("12 translations are not used").waitFor();

  await page.getByRole("button", { name: "Add a language" }).click();
  await sheet.getByLabel("Language code").fill("turkish");
  await sheet.getByText("Enter a code such as").waitFor();
  await sheet.getByLabel("Language code").fill("TR");
  const saved = page.waitForEvent("download");
  await sheet.getByRole("button", { name: "Download the texts" }).click();
  assert.equal((await saved).suggestedFilename(), "tr.po");
  const upload = async (text: string) => {
    const file = { name: "tr.po", mimeType: "", buffer: Buffer.from(text) };
    await sheet.getByLabel("Choose a PO file").setInputFiles(file);
    await sheet.getByRole("button", { name: "Upload", exact: true }).click();
  };
  await upload("");
  await sheet.getByText("Nothing was changed").waitFor();
  assert.deepEqual(await sheet.getByRole("listitem").allInnerTexts(), BAD_LINES);
  await upload('msgid ""');
  await card("Turkish").getByText("2 entries were left out").waitFor();

  await card("Turkish").getByRole("button", { name: "Switch off" }).click();
  await sheet.getByText("Your upload will be deleted").waitFor();
  await sheet.getByRole("button", { name: "Switch off" }).click();
  await card("Turkish").waitFor({ state: "detached" });
});
