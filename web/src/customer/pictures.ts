/** Addresses of a photo in all its widths, as properties of `Picture`. */

import { addressOf } from "../core/api/nodes.ts";
import type { Picture } from "../core/schema.ts";

export const photoOf = (picture: Picture | null | undefined) => ({
  src: picture?.urls[0] && addressOf(picture.urls[0].url),
  srcset: picture?.urls.map(({ url, width }) => `${addressOf(url)} ${width}w`).join(", "),
});
