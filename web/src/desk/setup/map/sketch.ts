/** Shapes for the choice of a boundary, before the city has a map. */

import type { MapSurvey } from "../../../core/schema.ts";
import { type Place, spotOf } from "../../../map/projection.ts";
import { Ground, type Label, UNITS } from "../../../map/tiles.ts";
import { rounded } from "../../city/corners.ts";

const METRES_PER_DEGREE = 111_320;

export const placeAt = ([lng = 0, lat = 0]: number[]): Place => ({ lat, lng });

export const circle = ({ lat, lng }: Place, metres: number, corners: number): Place[] =>
  Array.from({ length: corners }, (_, corner) => {
    const [turn, degrees] = [(corner / corners) * 2 * Math.PI, metres / METRES_PER_DEGREE];
    const east = (degrees * Math.cos(turn)) / Math.cos((lat * Math.PI) / 180);
    return rounded({ lat: lat + degrees * Math.sin(turn), lng: lng + east });
  });

/** Draws the roads, waters and towns of an extract as tiles. */
export const sketchOf = ({ roads, waters, towns }: MapSurvey): Ground => {
  const load = async (level: number, column: number, row: number) => {
    const own = (point: number[]): [number, number] => {
      const [[x, y], tiles] = [spotOf(placeAt(point)), 2 ** level];
      return [Math.round((x * tiles - column) * UNITS), Math.round((y * tiles - row) * UNITS)];
    };
    const path = (lines: number[][][]) => lines.map((it) => `M${it.map(own).join(" ")}`).join("");
    const names = towns.map(
      ({ name, at }, place): Label => [name, 0, ...own(at), 0, UNITS - place],
    );
    // Waters are lines here, so they get the style of rails.
    return { r2: path(roads), t: path(waters), l: names };
  };
  return new Ground({ levels: [10], attribution: "© OpenStreetMap contributors", load });
};
