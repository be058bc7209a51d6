import assert from "node:assert/strict";
import { test } from "node:test";
import { rewritten, write, written } from "./language.ts";

test("text in another language is shown, and a changed one gets the page's language", () => {
  assert.equal(written({ es: "Sopa" }), "Sopa");
  assert.deepEqual(rewritten({ es: "Sopa" }, " Broth "), { en: "Broth" });
  assert.deepEqual(rewritten({ es: "Sopa" }, "Sopa"), { es: "Sopa" });
  assert.deepEqual(rewritten({ es: "Sopa", en: "Soup" }, "Broth"), { es: "Sopa", en: "Broth" });
});

test("text in a chosen language is added, and the other languages are kept", () => {
  write("pt");
  assert.equal(written({ es: "Sopa" }), "");
  assert.deepEqual(rewritten({ es: "Sopa" }, "Sopa de peixe"), { es: "Sopa", pt: "Sopa de peixe" });
  assert.deepEqual(rewritten({ "pt-BR": "Sopa", es: "Sopa" }, ""), { es: "Sopa" });
});
