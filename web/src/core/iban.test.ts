import assert from "node:assert/strict";
import { test } from "node:test";
import { ibanFault } from "./iban.ts";

test("valid IBAN is accepted with spaces and in lower case", () => {
  const valid = [
    "es91 2100 0418 4502 0005 1332",
    "DE89\u00a03704\u00a00044\u00a00532\u00a00130\u00a000",
    "FR1420041010050500013M02606",
    "IBAN: ES91-2100-0418-4502-0005-1332",
    "NO9386011117947",
    "MT84MALT011000012345MTLCAST001S",
  ];
  for (const iban of valid) assert.equal(ibanFault(iban), undefined, iban);
});

test("mistyped IBAN is refused with its cause", () => {
  assert.deepEqual(ibanFault("ES91 2100 0418 4502 0005 1323"), { fault: "check" });
  assert.deepEqual(ibanFault("ES91 2100 0418 4502 0005 133"), {
    fault: "length",
    country: "ES",
    wanted: 24,
    typed: 23,
  });
  for (const text of ["", "2100 0418", "ES91/2100"]) {
    assert.deepEqual(ibanFault(text), { fault: "shape" });
  }
});
