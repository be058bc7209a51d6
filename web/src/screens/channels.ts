/** Ways in which the city can reach people. No screen offers or promises another one. */

import { city } from "./city.ts";

export const sends = (channel: "sms" | "voice" | "email" | "push"): boolean => {
  const known = city().value;
  return channel === "push" ? Boolean(known?.push_key) : !known?.lacks?.includes(channel);
};
