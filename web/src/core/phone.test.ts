import assert from "node:assert/strict";
import { test } from "node:test";
import { spacedPhone } from "./phone.ts";

test("phone number is grouped after its country code", () => {
  for (const shown of [
    "+351 912 345 678",
    "+34 600 000 001",
    "+1 202 555 0100",
    "+49 89 1234567",
    "+49 171 1234567",
    "+49 221 123456",
    "+33 6 12 34 56 78",
    "+44 2079460000",
    "a1234567@x.example",
  ]) {
    assert.equal(spacedPhone(shown.replaceAll(" ", "")), shown);
  }
});
