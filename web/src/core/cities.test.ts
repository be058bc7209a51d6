import assert from "node:assert/strict";
import { test } from "node:test";
import { cities, cityOfId, inCity, leavesCity, openCity } from "./cities.ts";
import { keepForCity, keptAs } from "./device/device.ts";

const id = (letters: string) => `ord_${letters.padEnd(26, "z")}`;

test("id names its city in the first two bytes", () => {
  const texts = [id("0004"), id("0007"), `/app/order/${id("000B")}/rate`, id("7zzz"), "ord_1"];
  assert.deepEqual(texts.map(cityOfId), [1, 1, 2, 65_535, undefined]);
});

test("addresses name their city only if there are several", () => {
  openCity.value = { slug: "marisol", number: 1, name: "Marisol" };
  cities.value = [openCity.value];
  assert.equal(inCity("/app/"), "/app/");
  cities.value = [openCity.value, { slug: "ribera", number: 2, name: "Ribera" }];
  assert.equal(inCity("/app/?q=soup"), "/app/?q=soup&city=marisol");
  assert.equal(inCity("/img/a.jpg?city=ribera"), "/img/a.jpg?city=ribera");
  const here = ["/app/", "/app/?city=1", "/app/?city=Marisol", `/desk/find?q=${id("0008")}`];
  assert.deepEqual(here.filter(leavesCity), []);
  const away = ["/app/?city=ribera", "/app/?city=", `/app/order/${id("0008")}?city=marisol`];
  assert.deepEqual(away.filter(leavesCity), away);
});

test("first city keeps the stored names of a city alone, and allergens hold in all", () => {
  keepForCity(2, 1);
  const names = [keptAs("login", 1), keptAs("login"), keptAs("avoid")];
  assert.deepEqual(names, ["fd.fd.login", "fd.fd@2.login", "fd.fd.avoid"]);
});
