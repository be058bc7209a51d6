/** Answers of the fake server about push devices, the channels for messages, and tracker keys. */

import type { City, DeviceRequest, Routes } from "../../src/core/schema.ts";
import { cityPart } from "./city.ts";
import { type Part, refuse } from "./server.ts";

export const CHANNELS: Routes["GET /v1/admin/notices/channels"]["answer"] = {
  channels: [
    { channel: "push", providers: ["web_push"] },
    { channel: "sms", providers: ["twilio"], problem: "401: Authenticate (Twilio error 20003)" },
    { channel: "email", providers: ["smtp"] },
    { channel: "voice", providers: [] },
  ],
  twilio: { sent_today: 37, daily_limit: 500, countries: ["ES", "PT"] },
};
export const SMS_REASON = "21608: The number is unverified. Trial accounts cannot send to it.";
export const TRACKER_KEY = "k7Qm2xVb9RfT4wLs8ZpN3a";

/** Made-up public key of a city, with the length of a P-256 point. */
export const pushKeyOf = (slug: string): string =>
  Buffer.concat([Buffer.of(4), Buffer.alloc(64, `${slug}\xff\xfe`, "latin1")]).toString(
    "base64url",
  );

/** Adds a key for push to the city of another part. */
export const withPushKey = (part = cityPart()): Part => ({
  "GET /v1/city": (ask) => {
    const city = part["GET /v1/city"]?.(ask) as City;
    return { ...city, push_key: pushKeyOf(city.slug) };
  },
});

/** Creates the answers. Tests read and change `state`. */
export const reach = () => {
  const state = {
    /** Each registration, in the order of arrival. */
    registered: [] as (DeviceRequest & { account: string; city?: unknown })[],
    deleted: [] as string[],
    tested: [] as string[],
    receipts: [] as { id: string; receipt: string; city: unknown; account: string }[],
    /** Number of receipts that fail before one is taken. */
    failingReceipts: 0,
    tracker: { active: false } as Routes["GET /v1/delivery/{id}/tracker"]["answer"],
  };
  const part: Part = {
    "POST /v1/me/devices": ({ body, account, headers }) => {
      state.registered.push({ ...body, account, city: headers["fd-city"] });
      return { device_id: "dev_1", renewed_at: new Date().toISOString(), this_login: true };
    },
    "DELETE /v1/me/devices/{device_id}": ({ path }) => void state.deleted.push(path.device_id),
    "POST /v1/me/devices/{device_id}/test": ({ path }) => {
      state.tested.push(path.device_id);
      return { sent: true, provider: "web_push" };
    },
    "POST /v1/notices/{id}/received": ({ path: { id }, body: { receipt }, headers, account }) => {
      if (state.failingReceipts-- > 0) throw refuse(503, "no_leader");
      state.receipts.push({ id, receipt, city: headers["fd-city"], account });
      return undefined;
    },
    "GET /v1/admin/notices/channels": () => CHANNELS,
    "POST /v1/admin/notices/test": ({ body: { channel, to } }) => {
      if (channel === "push") return { sent: true, provider: "web_push" };
      if (channel === "email") return { sent: true, provider: "smtp" };
      if (to?.startsWith("+")) return { sent: false, provider: "twilio", reason: SMS_REASON };
      throw refuse(422, "field_invalid", { errors: [{ pointer: "/to", detail: "no number" }] });
    },
    "GET /v1/delivery/{id}/tracker": () => state.tracker,
    "POST /v1/delivery/{id}/tracker": () => {
      state.tracker = { active: true, made_at: new Date().toISOString() };
      return { key: TRACKER_KEY };
    },
    "DELETE /v1/delivery/{id}/tracker": () => {
      state.tracker = { active: false };
      return undefined;
    },
  };
  return { state, part };
};
