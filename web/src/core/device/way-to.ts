/** Links to the map app of the device. */

import type { Stop } from "../schema.ts";

/** Place to which somebody goes. */
export type Goal = Pick<Stop, "point" | "label">;

/** Link that opens the phone's own map app with the way to a stop. */
export const wayTo = ({ point: { lat, lng }, label }: Goal, agent: string): string => {
  const place = `${lat},${lng}`;
  // Apple devices do not support `geo:` links.
  if (/iPhone|iPad|Macintosh/.test(agent)) return `maps:?daddr=${place}`;
  return `geo:${place}?q=${place}(${encodeURIComponent(label ?? "")})`;
};
