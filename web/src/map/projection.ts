/** Converts positions to points of the Mercator projection, which all web maps use. */

import { unitFor } from "../core/format.ts";

export type Place = { lat: number; lng: number };
/**
 * Point of the projection. It is 0, 0 in the north-western corner of the world, and 1, 1 in the
 * south-eastern one.
 */
export type Spot = readonly [x: number, y: number];

/** Width of the whole world in pixels at zoom 0. */
export const SIDE = 256;
const EARTH_M = 40_075_017;

export const spotOf = ({ lat, lng }: Place): Spot => {
  const sine = Math.sin((lat * Math.PI) / 180);
  return [(lng + 180) / 360, 0.5 - Math.log((1 + sine) / (1 - sine)) / (4 * Math.PI)];
};

export const placeOf = ([x, y]: Spot): Place => {
  const lat = (Math.atan(Math.sinh((0.5 - y) * 2 * Math.PI)) * 180) / Math.PI;
  return { lat, lng: x * 360 - 180 };
};

/** Number of metres for one pixel at this latitude and zoom. */
export const metresPerPixel = (y: number, zoom: number): number => {
  const { lat } = placeOf([0, y]);
  return (EARTH_M * Math.cos((lat * Math.PI) / 180)) / (SIDE * 2 ** zoom);
};

/** Distance between two positions in metres, as a straight line. */
export const metresBetween = (a: Place, b: Place): number => {
  const [from, to] = [spotOf(a), spotOf(b)];
  const metres = metresPerPixel((from[1] + to[1]) / 2, 0) * SIDE;
  return Math.hypot(from[0] - to[0], from[1] - to[1]) * metres;
};

/** Finds a length for the scale of the map: the longest of 1, 2 and 5 with zeros that fits. */
export const scaleOf = (
  y: number,
  zoom: number,
  widest = 110,
): { metres: number; width: number } => {
  const pixel = metresPerPixel(y, zoom);
  const [, size] = unitFor(pixel * widest);
  const zeros = size * 10 ** Math.floor(Math.log10((pixel * widest) / size));
  const metres = ([5, 2, 1].find((step) => step * zeros <= pixel * widest) ?? 1) * zeros;
  return { metres, width: metres / pixel };
};
