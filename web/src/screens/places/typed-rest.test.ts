/** Tests which part of a typed address is kept beside the chosen result. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { typedRest } from "./typed-rest.ts";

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
