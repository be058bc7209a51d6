/**
 * Map of the city on a canvas. The painted part is larger than the visible one, so that the picture
 * can be moved without painting. It is painted again after a movement or when an edge comes near.
 */

import { listen } from "./gestures.ts";
import { type Inks, inksOf, paint } from "./painter.ts";
import {
  metresPerPixel,
  type Place,
  placeOf,
  SIDE,
  type Spot,
  scaleOf,
  spotOf,
} from "./projection.ts";
import type { Ground } from "./tiles.ts";

/** Width of the invisible border that is also painted, relative to the shorter side of the map. */
const EDGE = 0.3;
const REST_MS = 90;
const LEAST_ZOOM = 10;
const MOST_ZOOM = 18;
/** Zoom level for a single position. It shows the street around it. */
const CLOSE_ZOOM = 16;

const clamp = (value: number, least: number, most: number) =>
  Math.min(most, Math.max(least, value));

export type Room = { top: number; right: number; bottom: number; left: number };

export class CityMap {
  readonly #host: HTMLElement;
  readonly #ground: Ground | undefined;
  readonly #canvas = document.createElement("canvas");
  readonly #end = new AbortController();
  readonly #onScale: (metres: number, width: number) => void;
  readonly #sizes: ResizeObserver;
  #inks: Inks;
  #x = 0;
  #y = 0;
  #zoom = 15;
  #width = 0;
  #height = 0;
  #edge = 0;
  #painted = { x: 0, y: 0, zoom: 15 };
  #frame: number | undefined;
  #rest: ReturnType<typeof setTimeout> | undefined;
  #route: Spot[] = [];
  #pins: { element: HTMLElement; spot: Spot }[] = [];
  #cover: { element: SVGElement; spot: Spot } | undefined;
  #fitted: { places: Place[]; room: Room } | undefined;

  /** Creates the map in an element. `onScale` is called with the length of the scale line. */
  constructor(
    host: HTMLElement,
    ground: Ground | undefined,
    onScale: (metres: number, width: number) => void,
  ) {
    this.#host = host;
    this.#onScale = onScale;
    this.#ground = ground;
    ground?.listen(() => this.#draw(), this.#end.signal);
    this.#canvas.setAttribute("aria-hidden", "true");
    // The first painting gives it its size and place. Shown before, it would jump.
    this.#canvas.hidden = true;
    host.prepend(this.#canvas);
    this.#inks = inksOf(host);
    const restyle = () => {
      this.#inks = inksOf(host);
      this.#draw();
    };
    const { signal } = this.#end;
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", restyle, { signal });
    this.#sizes = new ResizeObserver(() => this.#resize());
    this.#sizes.observe(host);
    this.#resize();
  }

  /**
   * Lets users move the map. After a movement it no longer follows the pins. `onMove` is called
   * with the position in its middle.
   */
  letMove(onMove?: (middle: Place) => void) {
    const moved = () => {
      this.#fitted = undefined;
      onMove?.(placeOf([this.#x, this.#y]));
    };
    const move = (x: number, y: number) => {
      this.#move(x, y);
      moved();
    };
    const zoom = (by: number, x?: number, y?: number) => {
      this.zoomBy(by, x, y);
      moved();
    };
    listen(this.#host, { move, zoom }, this.#end.signal);
  }

  /** Shows all of these positions, with some space at the edges. */
  fit(places: Place[], room: Room) {
    this.#fitted = { places, room };
    const spots = places.map(spotOf);
    if (spots.length === 0 || this.#width === 0) return;
    const xs = spots.map(([x]) => x);
    const ys = spots.map(([, y]) => y);
    const [left, right] = [Math.min(...xs), Math.max(...xs)];
    const [top, bottom] = [Math.min(...ys), Math.max(...ys)];
    const wide = Math.max(this.#width - room.left - room.right, 40) / Math.max(right - left, 1e-9);
    const high = Math.max(this.#height - room.top - room.bottom, 40) / Math.max(bottom - top, 1e-9);
    this.#zoom = clamp(Math.log2(Math.min(wide, high) / SIDE), LEAST_ZOOM, CLOSE_ZOOM);
    const world = SIDE * 2 ** this.#zoom;
    this.#x = (left + right) / 2 + (room.right - room.left) / 2 / world;
    this.#y = (top + bottom) / 2 + (room.bottom - room.top) / 2 / world;
    this.#draw();
  }

  /**
   * Places elements of the page at positions on the map. They move smoothly, unless the user moves
   * them by hand.
   */
  pin(pins: { element: HTMLElement; at: Place; byHand?: boolean }[]) {
    const known = new Set(this.#pins.map(({ element }) => element));
    this.#pins = pins.map(({ element, at }) => ({ element, spot: spotOf(at) }));
    for (const { element, byHand } of pins) {
      const glides = known.has(element) && !byHand;
      element.style.transition = glides ? "transform 1s linear" : "none";
    }
    this.#place();
  }

  /** Places shapes above the map. `areas.ts` has created them relative to this position. */
  cover(element: SVGElement, around: Place) {
    this.#cover = { element, spot: spotOf(around) };
    this.#place();
  }

  /** Position on the map at a point of the element. */
  placeAt(x: number, y: number): Place {
    const world = SIDE * 2 ** this.#zoom;
    const spot = [
      this.#x + (x - this.#width / 2) / world,
      this.#y + (y - this.#height / 2) / world,
    ];
    return placeOf(spot as unknown as Spot);
  }

  /** Draws a line along these positions. */
  line(places: Place[]) {
    this.#route = places.map(spotOf);
    this.#draw();
  }

  /**
   * Changes the zoom. The given point of the element stays where it is. By default this is its
   * middle.
   */
  zoomBy(by: number, x = this.#width / 2, y = this.#height / 2) {
    const before = SIDE * 2 ** this.#zoom;
    this.#zoom = clamp(this.#zoom + by, LEAST_ZOOM, MOST_ZOOM);
    const after = SIDE * 2 ** this.#zoom;
    this.#x += (x - this.#width / 2) * (1 / before - 1 / after);
    this.#y += (y - this.#height / 2) * (1 / before - 1 / after);
    this.#shift();
  }

  /** Removes all event listeners. The element can be used for another map. */
  close() {
    this.#end.abort();
    this.#sizes.disconnect();
    clearTimeout(this.#rest);
    if (this.#frame !== undefined) cancelAnimationFrame(this.#frame);
    this.#canvas.remove();
  }

  #move(x: number, y: number) {
    const world = SIDE * 2 ** this.#zoom;
    this.#x -= x / world;
    this.#y = clamp(this.#y - y / world, 0, 1);
    this.#shift();
  }

  #resize() {
    this.#width = this.#host.clientWidth;
    this.#height = this.#host.clientHeight;
    this.#edge = Math.round(Math.min(this.#width, this.#height) * EDGE);
    if (this.#fitted) this.fit(this.#fitted.places, this.#fitted.room);
    this.#draw();
  }

  #draw() {
    this.#frame ??= requestAnimationFrame(() => {
      this.#frame = undefined;
      this.#paint();
      this.#place("none");
    });
  }

  /** Moves and scales the picture that is already painted. */
  #shift() {
    const world = SIDE * 2 ** this.#zoom;
    const scale = 2 ** (this.#zoom - this.#painted.zoom);
    const x = (this.#painted.x - this.#x) * world;
    const y = (this.#painted.y - this.#y) * world;
    this.#canvas.style.transform = `translate(${x}px, ${y}px) scale(${scale})`;
    this.#place("none");
    clearTimeout(this.#rest);
    const isNearEdge = Math.max(Math.abs(x), Math.abs(y)) > this.#edge * 0.9;
    if (isNearEdge || scale < 0.8 || scale > 2.5) this.#draw();
    else this.#rest = setTimeout(() => this.#draw(), REST_MS);
  }

  #place(glide?: "none") {
    const world = SIDE * 2 ** this.#zoom;
    for (const { element, spot } of this.#pins) {
      const x = (spot[0] - this.#x) * world + this.#width / 2;
      const y = (spot[1] - this.#y) * world + this.#height / 2;
      if (glide) element.style.transition = glide;
      element.style.transform = `translate(${x}px, ${y}px)`;
    }
    if (!this.#cover) return;
    const { element, spot } = this.#cover;
    const x = (spot[0] - this.#x) * world + this.#width / 2;
    const y = (spot[1] - this.#y) * world + this.#height / 2;
    element.style.transform = `translate(${x}px, ${y}px) scale(${world})`;
  }

  #paint() {
    const sharp = Math.min(devicePixelRatio, 2);
    const width = this.#width + 2 * this.#edge;
    const height = this.#height + 2 * this.#edge;
    const context = this.#canvas.getContext("2d", { alpha: false });
    if (!context || this.#width === 0) return;
    this.#canvas.hidden = false;
    this.#canvas.width = width * sharp;
    this.#canvas.height = height * sharp;
    const { style } = this.#canvas;
    style.width = `${width}px`;
    style.height = `${height}px`;
    style.inset = `${-this.#edge}px auto auto ${-this.#edge}px`;
    style.transform = "";
    this.#painted = { x: this.#x, y: this.#y, zoom: this.#zoom };
    context.setTransform(sharp, 0, 0, sharp, 0, 0);
    context.fillStyle = this.#inks.land;
    context.fillRect(0, 0, width, height);
    const view = { ...this.#painted, width, height };
    // Until the first position is known, the map is at the corner of the world, which has no tiles.
    if (this.#x === 0 && this.#y === 0) return;
    if (this.#ground) paint(context, view, this.#ground, this.#inks);
    else this.#rule(context, width, height);
    this.#drawRoute(context, width, height);
    const { metres, width: line } = scaleOf(this.#y, this.#zoom);
    this.#onScale(metres, line);
  }

  /** Paints a grid if there is no map. Its lines are as far apart as the scale is long. */
  #rule(context: CanvasRenderingContext2D, width: number, height: number) {
    const step = scaleOf(this.#y, this.#zoom).metres / metresPerPixel(this.#y, this.#zoom);
    const world = SIDE * 2 ** this.#zoom;
    context.strokeStyle = this.#inks.edge;
    context.lineWidth = 0.5;
    context.beginPath();
    for (let x = -((this.#x * world - width / 2) % step); x < width; x += step) {
      context.moveTo(x, 0);
      context.lineTo(x, height);
    }
    for (let y = -((this.#y * world - height / 2) % step); y < height; y += step) {
      context.moveTo(0, y);
      context.lineTo(width, y);
    }
    context.stroke();
  }

  #drawRoute(context: CanvasRenderingContext2D, width: number, height: number) {
    const world = SIDE * 2 ** this.#zoom;
    context.beginPath();
    for (const [x, y] of this.#route) {
      context.lineTo((x - this.#x) * world + width / 2, (y - this.#y) * world + height / 2);
    }
    context.lineCap = "round";
    context.lineJoin = "round";
    for (const [ink, wide] of [
      [this.#inks.halo, 8],
      [this.#inks.route, 5],
    ] as const) {
      context.strokeStyle = ink;
      context.lineWidth = wide;
      context.stroke();
    }
  }
}
