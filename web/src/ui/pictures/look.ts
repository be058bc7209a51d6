/** Chooses the background and the layout of a drawing. */

import { hashOf, type Scene } from "./scenes.ts";

/** Start of the address of each file in `drawings`. The build copies them there. */
const DRAWINGS = "/assets/HASH/drawn-";
/** Numbers of the classes `tint-N`, `cloth-N` and `laid-N` in the styles. */
const [TINTS, CLOTHS, LAYOUTS] = [8, 4, 3];

/** Returns the classes of the frame, and the addresses of the files in it. */
export const drawnLook = (drawing: string | Scene, size: string) => {
  const { drawings, seed } =
    typeof drawing === "string" ? { drawings: [drawing], seed: drawing } : drawing;
  const one = (kind: string, count: number) => `${kind}-${hashOf(kind + seed) % count}`;
  const table = drawings.length > 1 ? `laid ${one("cloth", CLOTHS)} ${one("laid", LAYOUTS)}` : "";
  return {
    look: `picture drawn size-${size} ${one("tint", TINTS)} ${table}`,
    files: drawings.map((name) => `${DRAWINGS}${name}.svg`),
  };
};
