import type { LoginWays } from "../src/core/schema.ts";
import { ContactList } from "../src/screens/security/contacts.tsx";
import { FactorList } from "../src/screens/security/factors.tsx";
import type { States } from "./states.ts";

const used_at = "2026-10-02T18:30:00Z";
const first: LoginWays = {
  contacts: ["ana@example.org"],
  verified: false,
  factors: [],
  recovery_codes_left: 0,
};
const full: LoginWays = {
  contacts: ["ana@example.org", "+351912345678"],
  verified: true,
  factors: [
    { factor_id: 1, kind: "passkey", name: "Office laptop", used_at },
    { factor_id: 2, kind: "authenticator", name: "", used_at },
  ],
  recovery_codes_left: 9,
};

const states: States = {
  title: "Security",
  states: {
    "unconfirmed contact": () => <ContactList ways={first} />,
    "two contacts": () => <ContactList ways={full} />,
    "no second factor": () => <FactorList ways={first} />,
    "two factors": () => <FactorList ways={full} />,
  },
};
export default states;
