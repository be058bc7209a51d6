/**
 * Logins of the fake server. Every name is accepted, the password "wrong" is rejected, and the code
 * is always 123456.
 */

import type { Me } from "../../src/core/schema.ts";
import { type Part, refuse } from "./server.ts";

const TOKEN_S = 600;
export const CODE = "123456";

/**
 * Roles by the beginning of the email address. For example, `kitchen@marisol.example` works in a
 * restaurant.
 */
const ROLES: Record<string, Partial<Me>> = {
  kitchen: { restaurants: [{ restaurant_id: "res_1", name: "Ramen del Puerto", role: "manager" }] },
  courier: { courier_id: "cou_1" },
  operator: { operator: "operator" },
  support: { operator: "support" },
};

export const peoplePart = (): Part => {
  const names = new Map<string, string>();
  const filters = new Map<string, Me["food_filter"]>();
  const tokens = (account_id: string) => ({
    account_id,
    access_token: `access-${account_id}`,
    refresh_token: `refresh-${account_id}`,
    expires_in: TOKEN_S,
  });
  const idOf = (login: string) => login.trim().toLowerCase();
  return {
    "POST /v1/login": ({ body }) => {
      if (body.password === "wrong") throw refuse(401, "credentials_wrong");
      return tokens(idOf(body.login));
    },
    "POST /v1/signup": ({ body }) => {
      const account = idOf(body.email ?? body.phone ?? "");
      names.set(account, body.name);
      return tokens(account);
    },
    "POST /v1/otp": () => undefined,
    "GET /v1/login/channels": () => ({ sms: true, email: true, test_mode: false }),
    "POST /v1/login/otp": ({ body }) => ({ login: idOf(body.login) }),
    "POST /v1/login/otp/verify": ({ body }) => {
      if (body.code !== CODE) throw refuse(401, "code_wrong");
      const account = idOf(body.login);
      if (body.name) names.set(account, body.name);
      const isKnown = names.has(account) || account.endsWith("@marisol.example");
      const session = isKnown ? tokens(account) : undefined;
      return { needs_name: !isKnown, needs_password: false, session };
    },
    "POST /v1/password/reset": ({ body }) => {
      if (body.code !== CODE) throw refuse(401, "code_wrong");
      return tokens(idOf(body.login));
    },
    "POST /v1/token/refresh": ({ body }) => tokens(body.refresh_token.replace("refresh-", "")),
    "POST /v1/logout": () => undefined,
    "POST /v1/logout/all": () => undefined,
    "POST /v1/me/short-session": () => undefined,
    "GET /v1/me/login": ({ account = "" }) => ({
      contacts: [account],
      verified: true,
      factors: [],
      recovery_codes_left: 0,
    }),
    "GET /v1/me/integrations": () => ({ keys: [], webhooks: [] }),
    "GET /v1/me": ({ account }) => {
      if (!account) throw refuse(401, "token_missing");
      const [role = ""] = account.split("@");
      const name = names.get(account) ?? "Ana";
      return {
        account_id: account,
        contact: account,
        name,
        phone: "+34600000001",
        chosen_phone: "+34600000001",
        restaurants: [],
        food_filter: filters.get(account),
        ...ROLES[role],
      };
    },
    "PATCH /v1/me": ({ account = "", body }) => {
      if (body.food_filter) filters.set(account, body.food_filter);
      return { account_id: account, restaurants: [] };
    },
  };
};
