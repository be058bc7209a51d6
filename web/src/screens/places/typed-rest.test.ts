/** Tests which part of a typed address is kept beside the chosen result. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { isSameHouse, typedRest, withTypedRest } from "./typed-rest.ts";

test("floors and numbers that the result lacks are kept", () => {
  for (const [typed, kind, label, expected] of [
    ["Avda. de la Paz 41, 2º", "street", "Avenida de la Paz", "41, 2º"],
    ["Lindenstr.77b", "street", "Lindenstraße", "77b"],
    ["Flat 3, 77 High St", "street", "High Street", "Flat 3, 77"],
    ["Rua 31 de Janeiro 31", "street", "Rua 31 de Janeiro", "31"],
    ["Rua 31 de Janeiro", "street", "Rua 31 de Janeiro", ""],
    ["Rua do Sol, 2º Esq, 4050-162 Porto", "street", "Rua do Sol", ""],
    ["Rua do Sol, nº 3, 3 Dto, 4050-162 Porto", "address", "Rua do Sol 3", "3 Dto"],
    ["R. do Sol 12 r/c", "address", "Rua do Sol 12", "r/c"],
    ["Rua da Lada 16", "address", "Rua da Lada 14-16", "16"],
    ["5 bd St-Michel, 75005 Paris", "address", "5 Boulevard Saint-Michel", ""],
    ["santa catrina 5", "address", "Rua de Santa Catarina 5", ""],
    ["cal", "address", "Calle del Faro 12", ""],
  ] as const)
    assert.equal(typedRest(typed, { kind, label, detail: "Porto, Paris" }), expected, typed);
});

test("floor outlasts the choice of a suggestion, wherever it was typed", () => {
  for (const floor of [
    "2º esq",
    "3. OG links",
    "apt 4B",
    "r/c",
    "Hinterhaus",
    "bajo",
    "piso 2",
    "3º centro",
  ]) {
    for (const kind of ["address", "street"] as const) {
      const place = {
        kind,
        label: kind === "street" ? "Rua das Flores" : "Rua das Flores 12",
        detail: "Centro, Porto",
      };
      for (const typed of [
        `rua das flores 12, ${floor}`,
        `R. Flores 12 ${floor}`,
        `${floor}, Rua das Flores 12`,
        `${floor} Rua das Flores 12`,
        `Rua das Flores, ${floor}`,
      ]) {
        const lines = withTypedRest(typed, place);
        assert.ok(lines.startsWith(place.label) && lines.includes(floor), `${typed}: ${lines}`);
      }
    }
  }
  const street = { kind: "street", label: "Rua 31 de Janeiro", detail: "" } as const;
  assert.equal(withTypedRest("31 de janeiro, 12a", street), "Rua 31 de Janeiro 12a");
  assert.equal(withTypedRest("31 de jan", street), "Rua 31 de Janeiro");
});

test("another street or number is another house, and another floor is not", () => {
  for (const text of ["Calle Mayor 52", "calle mayor 52, 3A", "Calle Mayor, 52 3A"])
    assert.ok(isSameHouse("Calle Mayor 52, 2B", text), text);
  for (const text of ["Calle Mayor 5", "Calle Mayor 520, 2B", "Calle del Faro 52, 2B", "Calle"])
    assert.ok(!isSameHouse("Calle Mayor 52, 2B", text), text);
});
