/** End of the story: people read the sales of the order, and get their money and papers. */

import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { loginOf } from "../city/devices.ts";
import type { Phone } from "./phone.ts";
import {
  managing,
  operating,
  order,
  papers,
  paying,
  payouts,
  periods,
  reports,
  riding,
  shared,
} from "./texts.ts";

export type People = Record<"desk" | "owner" | "courier" | "guest", Phone>;

const IBANS = {
  company: "DE89370400440532013000",
  owner: "PT50000201231234567890154",
  courier: "ES9121000418450200051332",
};
/**
 * Dishes of 11.50 with 13 % and 2.46 with 23 % are 12.18 without VAT. The commission is 20 % of
 * that, and has 23 % VAT.
 */
const [MENU_PRICE, COMMISSION, COMMISSION_TAX, EARNED] = ["13.96", "2.44", "0.56", "10.96"];

/** Waits for amounts, with the decimal sign of any language. */
const seesAmounts = async ({ top }: Phone, ...amounts: string[]) => {
  for (const amount of amounts) {
    await top.getByText(new RegExp(amount)).filter({ visible: true }).first().waitFor();
  }
};
const assertPdf = (content: string) => assert.equal(content.slice(0, 5), "%PDF-");
const openTab = (person: Phone, name: string) => person.tap(person.top.getByRole("tab", { name }));
const openPart = (desk: Phone, name: string) =>
  desk.tap(desk.page.locator(".parts").getByRole("link", { name }));
const openFinances = async (owner: Phone, query = "") => {
  await owner.page.goto(new URL(`/kitchen/manage${query}`, owner.page.url()).href);
  await owner.open(managing("way_sales"));
};

const choosePeriod = ({ page }: Phone, name: string) =>
  page.getByRole("combobox", { name: periods("period") }).selectOption(name);

/** Moves the city's clock a day ahead, and the time that these people's apps read from answers. */
const passNight = async (...people: Phone[]) => {
  await once(connect(Number(process.env.FD_NIGHT_PORT), "127.0.0.1").resume(), "close");
  for (const { page } of people) {
    await page.addInitScript(`{
      const get = Headers.prototype.get;
      Headers.prototype.get = function (name) {
        const value = get.call(this, name);
        const isDate = value && name.toLowerCase() === "date";
        return isDate ? new Date(Date.parse(value) + 86400000).toUTCString() : value;
      };
    }`);
    await page.reload();
  }
};

const readYesterday = async (person: Phone) => {
  await choosePeriod(person, "today");
  await person.sees(reports("nothing"));
  await choosePeriod(person, "yesterday");
  await person.page.locator(".key-figures").waitFor();
};

const enterAccount = async (person: Phone, holder: string, iban: string) => {
  await person.fill({ [payouts("holder")]: holder, IBAN: iban });
  await person.finish(payouts("save"));
  await person.sees(`…${iban.slice(-4)}`);
};

export const readSales = async ({ desk, owner, guest }: People, restaurant: string) => {
  await guest.page.goBack();
  assertPdf(await guest.download(papers("get_receipt")));
  await guest.sees(order("same_again"));
  await passNight(desk, owner);
  // The desk's login has ended after a day without use, and the owner's goes on.
  const { login, password } = loginOf("FD_OPERATOR", "FD_OPERATOR_PASSWORD");
  await desk.fill({ [shared("contact")]: login, [shared("password")]: password });
  await desk.finish(shared("log_in"));
  await openFinances(owner);
  await readYesterday(owner);
  await seesAmounts(owner, MENU_PRICE, EARNED);
  assert.equal(await owner.page.getByText(reports("profit_about")).count(), 0);
  await openPart(desk, paying("reports"));
  await readYesterday(desk);
  await desk.page.getByRole("link", { name: restaurant }).waitFor();
  await desk.sees(reports("owed_restaurant"), reports("owed_platform"));
  await seesAmounts(desk, EARNED, COMMISSION);
  const table = await desk.download(`${periods("csv")}: ${reports("restaurants")}`);
  assert.ok(table.includes(EARNED), table);
};

export const enterAccounts = async ({ desk, owner, courier }: People) => {
  await openFinances(owner);
  await openTab(owner, payouts("payouts"));
  await owner.press(payouts("add_account"));
  await owner.fill({ IBAN: IBANS.owner.replace("154", "145") });
  await owner.press(payouts("save"));
  await owner.sees(payouts("iban_check"));
  await enterAccount(owner, "Inês Gonçalves", IBANS.owner.toLowerCase().replace(/^..../, "$& "));
  await courier.tap(
    courier.page.getByRole("navigation").getByRole("link", { name: riding("pay") }),
  );
  await courier.open(payouts("payouts_and_account"));
  await courier.press(payouts("add_account"));
  await enterAccount(courier, "João Araújo", IBANS.courier);
  await desk.open(operating("money"));
  await openPart(desk, payouts("payouts"));
  await desk.press(paying("add_company_account"));
  await enterAccount(desk, "Já Vai, Lda.", IBANS.company);
};

export const payOut = async ({ desk }: People) => {
  await openPart(desk, payouts("payouts"));
  await desk.sees(paying("recipients", { count: 2 }));
  const [start = ""] = paying("pay_out", { amount: "|" }).split("|").filter(Boolean);
  await desk.tap(desk.page.locator("button.main", { hasText: start }));
  await desk.fill({ [paying("reference")]: "Semana 1" });
  await desk.finish(start);
  const file = await desk.download(paying("get_file"));
  for (const part of [...Object.values(IBANS), `>${EARNED}<`, "Semana 1"]) {
    assert.ok(file.includes(part), `${part} is missing in ${file}`);
  }
  await desk.press(paying("mark_paid"));
  await desk.finish(paying("mark_paid"));
  await desk.page.locator(".run-steps").waitFor({ state: "detached" });
  await desk.sees(payouts("paid"));
};

export const followOrder = async ({ owner, courier }: People, dish: string) => {
  await openTab(owner, managing("way_earnings"));
  await choosePeriod(owner, "other");
  const before = new Date(Date.now() - 2 * 86_400_000).toISOString().slice(0, 10);
  await owner.fill({ [periods("from")]: before });
  await owner.tap(owner.page.locator("button.row").first());
  await owner.sees(dish, payouts("part_commission_tax"), managing("sells_restaurant"));
  await seesAmounts(owner, MENU_PRICE, COMMISSION, COMMISSION_TAX, EARNED);
  assertPdf(await owner.download(payouts("get_statement")));
  await courier.page.reload();
  await courier.open(payouts("paid"));
  assertPdf(await courier.download(payouts("get_statement")));
};

/** `rival` owns another restaurant, and follows a link to that of `owner`. */
export const seeNothing = async ({ owner }: People, rival: Phone) => {
  const asked = owner.page.waitForRequest(/\/payout-account/);
  await owner.page.goto(new URL("/kitchen/payouts", owner.page.url()).href);
  const [id = ""] = /res_\w+/.exec((await asked).url()) ?? [];
  await openFinances(rival, `?restaurant=${id}`);
  await rival.sees(reports("nothing"));
  await openTab(rival, papers("papers"));
  await rival.sees(papers("nothing"));
  const own = rival.page.waitForRequest(/\/v1\/.*\/payouts/);
  await openTab(rival, payouts("payouts"));
  await rival.sees(payouts("no_payouts"), payouts("no_account"));
  const { authorization = "" } = await (await own).allHeaders();
  for (const part of ["report", "papers", "payouts", "payout-account", "earnings"]) {
    const address = new URL(`/v1/restaurant/${id}/${part}`, rival.page.url());
    const { status } = await fetch(address, { headers: { authorization } });
    assert.ok(status === 403 || status === 404, `${part} answers ${status}`);
  }
};
