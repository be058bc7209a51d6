/**
 * Positions that could not be sent yet. They always fit into one request: if there are too many,
 * some of the older ones are removed.
 */

import type { PositionReport } from "../../core/schema.ts";

/** Maximum number of positions in one request. */
const MOST = 100;

export class Track {
  #points: PositionReport[];

  constructor(points: PositionReport[] = []) {
    this.#points = points;
  }

  /** Positions that wait to be sent, the oldest first. */
  get points(): PositionReport[] {
    return this.#points;
  }

  add(point: PositionReport) {
    this.#points = [...this.#points, point];
    if (this.#points.length <= MOST) return;
    this.#points = this.#points.filter((_, at) => at >= MOST / 2 || at % 2 === 0);
  }

  /** Removes positions that the server has received. */
  forget(sent: PositionReport[]) {
    this.#points = this.#points.filter((point) => !sent.includes(point));
  }
}
