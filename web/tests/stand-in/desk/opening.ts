/** Answers of the fake server about the company and the opening checklist. */

import type { Company, CompanyWithTexts, OpeningChecklist } from "../../../src/core/schema.ts";
import { type Part, refuse } from "../server.ts";

export const STEP_NAMES =
  "company support legal taxes fees payments messages map backup restaurant courier".split(" ");

export const company: Company = {
  version: 1,
  brand: "Marisol Eats",
  colour: "",
  legal_name: "Marisol Reparto S.L.",
  address: "Calle del Puerto 1\n33400 Marisol",
  vat_id: "ESB12345674",
  support_phone: "+34911000000",
  support_email: "help@marisol.example",
  legal: ["terms", "privacy"],
};

export const checklistOf = (left: string[]): OpeningChecklist => ({
  public_url: "https://marisol.example",
  steps: STEP_NAMES.map((step) => ({
    step,
    done: !left.includes(step),
    test_only: left.includes(step) && ["payments", "messages"].includes(step),
    required: false,
    in_health: false,
    lacks: left.includes(step) && step === "legal" ? ["imprint"] : [],
  })),
});

/** A test changes `saved` to act as another operator. */
export const openingPart = (
  open: string[] = [],
  saved: CompanyWithTexts = { company, legal: {} },
): Part => {
  let left = open;
  return {
    "GET /v1/opening": () => checklistOf(left),
    "POST /v1/admin/opening/confirm": ({ body }) => {
      left = left.filter((step) => step !== body.step);
      return checklistOf(left);
    },
    "GET /v1/company": () => saved,
    "PATCH /v1/admin/company": ({ body: { legal, logo: _, ...details }, headers }) => {
      const { version } = saved.company;
      if (headers["if-match"] !== `"${version}"`) throw refuse(412, "version_changed");
      saved.company = { ...saved.company, ...(details as Partial<Company>), version: version + 1 };
      saved.legal = { ...saved.legal, ...legal };
      return saved;
    },
    "GET /v1/admin/notices/unsent": () => {
      const code = { hint: "…001", title: "Your code", text: "123456 is your code." };
      return { messages: [{ ...code, at: new Date().toISOString(), channel: "sms" }] };
    },
  };
};
