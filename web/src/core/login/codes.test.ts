import assert from "node:assert/strict";
import { test } from "node:test";
import { digitsOf } from "./send-code.ts";

test("code is found in untidy text, and never cut from a longer number", () => {
  const message = "082913 is your code. It is good for 5 minutes.";
  for (const typed of [" 082 913\n", "082–913", "０８２９１３", message]) {
    assert.equal(digitsOf(typed), "082913", typed);
  }
  for (const typed of ["", "08291", "0829134"]) assert.equal(digitsOf(typed), undefined, typed);
});
