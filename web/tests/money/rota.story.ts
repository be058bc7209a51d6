/** An operator plans a week, and closes the month's hours. `FD_TODAY` is the node's date. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, describe } from "node:test";
import type { Page } from "playwright-core";
import { momentOf } from "../../src/core/time/local.ts";
import { plusDays } from "../../src/core/time/periods.ts";
import { DAYS, dayName } from "../../src/core/time/week.ts";
import { Devices, skip, told, toldCity } from "../city/devices.ts";
import { inTurn } from "../city/in-turn.ts";
import { openDesk, press, shows } from "../city/people.ts";

describe("a week of three employees and a freelancer", { skip }, () => {
  const devices = new Devices();
  const story = inTurn(devices);
  const city = toldCity();
  const [node = ""] = city.nodes;
  let desk: Page;
  const sheet = () => desk.getByRole("dialog");
  const row = (name: string) =>
    desk.getByRole("table", { name: "Shifts of each week" }).getByRole("row", { name });
  const gaps = () => desk.getByRole("cell", { name: "missing" });
  const enter = async (name: string, shifts: string) => {
    await row(name).getByRole("button").click();
    await sheet().getByRole("textbox", { name: "Monday" }).fill(shifts);
    for (const day of DAYS.slice(1)) await press(desk, new RegExp(`^${dayName(day, "en")}: As on`));
    await press(desk, "Put into the draft");
  };

  before(async () => {
    desk = await openDesk(devices, node, city.operator, {
      viewport: { width: 1440, height: 1500 },
    });
  });
  after(async () => {
    await devices.close();
    assert.deepEqual(devices.complaints, []);
  });

  story("the operator gives Ben and Cleo an hourly cost", async () => {
    for (const name of ["Ben", "Cleo"]) {
      await desk.goto(`${node}/desk/people/couriers`);
      await desk.getByRole("link", { name }).first().click();
      await press(desk, "Set the hourly cost");
      await sheet().getByLabel("Cost of an hour").fill("16.50");
      await desk.keyboard.press("Enter");
      await shows(desk, "€16.50 an hour");
    }
    await devices.draw();
  });

  story("enters a week, sees a gap at nine in the evening, and closes it", async () => {
    await desk.goto(`${node}/desk/plans/hours`);
    await enter("Ana", "12-18");
    await shows(row("Ana"), "Employed", "42:00 h");
    const evening = gaps().and(desk.getByRole("row", { name: /^21:00/ }).locator("td"));
    await evening.first().waitFor();
    await devices.draw();
    for (const name of ["Ben", "Cleo", "Dario", "Ana"]) await enter(name, "17-24");
    await shows(row("Dario"), "Freelance", "49:00 h");
    await evening.first().waitFor({ state: "detached" });
  });

  story("tries two rotas on last week, and saves the first", async () => {
    await press(desk, "Try this rota");
    await shows(desk, "Trial 1: ", "Really happened", "Customers do not react");
    for (const name of ["Ben", "Cleo"]) await enter(name, "17-18");
    await press(desk, "Try this rota");
    await shows(desk, "Trial 2: ");
    const hours = desk.getByRole("row", { name: "Hours of couriers" }).getByRole("cell");
    const [, , second = 0, first = 0] = (await hours.allTextContents()).map(Number);
    assert.ok(second > 0 && second < first, `${second} hours against ${first}`);
    await devices.draw();
    await press(desk, "Put into the draft: Trial 1");
    await press(desk, "Save the rota");
    await shows(desk, "The rota is saved.");
    await desk.reload();
    for (const name of ["Ana", "Ben", "Cleo", "Dario"]) await shows(row(name), "49:00 h");
  });

  story("follows the task to Ana's forgotten end, and corrects it", async () => {
    await desk.goto(`${node}/desk/`);
    await desk.getByRole("link", { name: "A shift was not ended", exact: true }).click();
    await shows(desk, "The file is not final");
    await desk.locator("li", { hasText: "End forgotten?" }).getByText("Correct").click();
    await sheet().getByLabel("Until").first().fill("23:00");
    await sheet().getByLabel("Reason").fill("Went home at eleven");
    await devices.draw();
    await press(desk, "Correct the shift");
    await shows(desk, "Reason: Went home at eleven");
    await desk.getByText("The file is not final").waitFor({ state: "detached" });
  });

  story("downloads the month's hours", async () => {
    const [file] = await Promise.all([desk.waitForEvent("download"), press(desk, "Download CSV")]);
    const lines = readFileSync(await file.path(), "utf8")
      .trim()
      .split(/\r?\n/);
    const [head = [], ...rows] = lines.map((line) => line.split(","));
    const shifts = rows.map((cells) => Object.fromEntries(head.map((it, at) => [it, cells[at]])));
    const yesterday = plusDays(told("FD_TODAY"), -1);
    const own = shifts.find(({ name, date }) => name?.startsWith("Ana") && date === yesterday);
    const end = Date.parse(momentOf(yesterday, "23:00", "Europe/Madrid"));
    assert.deepEqual(
      [Date.parse(own?.end ?? ""), own?.status, own?.reason],
      [end, "corrected", "Went home at eleven"],
    );
    const minutes = (end - Date.parse(own?.start ?? "")) / 60_000 - Number(own?.break_minutes);
    assert.ok(Math.abs(Number(own?.hours) * 60 - minutes) <= 1, lines.join("\n"));
  });
});
