/** Channels by which the city sends codes. */

import { answer } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import type { LoginChannels } from "../../core/schema.ts";
import { shared } from "../../core/texts/shared-later/index.ts";

/** Loads the channels. Until they are known, both are offered. */
export const useChannels = (): LoginChannels =>
  useContent<LoginChannels>("login-channels", () =>
    answer("GET /v1/login/channels", { anonymous: true }),
  ).value ?? { sms: true, email: true, test_mode: false };

/** Tells the user that a channel is missing. `undefined` if the city has both. */
export const limitOf = ({ sms, email }: LoginChannels): string | undefined => {
  if (sms) return email ? undefined : shared("only_sms");
  return shared(email ? "only_email" : "no_codes");
};

/** Explains why no code can reach this contact. `undefined` if one can. */
export const whyNoCode = (channels: LoginChannels, contact: string): string | undefined =>
  channels[contact.includes("@") ? "email" : "sms"] ? undefined : limitOf(channels);
