/**
 * Map with pins, which are buttons or icons. The text beside the map always contains the same
 * information.
 */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { distance } from "../core/format.ts";
import { shared } from "../core/texts/shared-later/index.ts";
import { pointsOf } from "../map/areas.ts";
import { CityMap, type Room } from "../map/city-map.ts";
import type { Place } from "../map/projection.ts";
import { type Ground, ground } from "../map/tiles.ts";
import { Icon, type IconName } from "./icon.tsx";
import "./map-view.css";

export type Pin = {
  /** Name that identifies the pin. It must not change when the pin moves. */
  name: string;
  at: Place;
  /** Text for screen readers. */
  label: string;
  icon?: IconName;
  /** Short text that replaces the icon, such as the number of a stop. */
  mark?: string;
  /** Appearance of the pin. `dot` is small, for many couriers on one map. */
  kind?: "plain" | "good" | "warm" | "bad" | "dot" | "dot free" | "dot silent";
  onPress?: () => void;
  /** Whether a list beside the map contains the same entry. The Tab key then skips the pin. */
  inList?: boolean;
  /**
   * Called when the user moves the pin by hand or with the arrow keys. Without it the pin is fixed.
   */
  onMove?: (to: Place) => void;
};

/** Part of the city, for example a delivery zone. */
export type Area = { name: string; corners: Place[]; chosen?: boolean };

type MapView = {
  label: string;
  pins: Pin[];
  /**
   * Positions that are visible at first, and after the pins have changed. By default these are all
   * pins.
   */
  fit?: Place[];
  /** Space at the edges that is covered by other elements. */
  room?: Partial<Room>;
  line?: Place[];
  areas?: Area[];
  /** Tiles that replace those of the city. */
  ground?: Ground;
  /** Called when the user clicks a position on the map. */
  onPlace?: (at: Place) => void;
  /** Whether the map is fixed. Touching it then scrolls the page. */
  still?: boolean;
  /** Called after the user has moved the map, with the position in its middle. */
  onMove?: (middle: Place) => void;
  /** Elements above the map, such as a search field. */
  children?: ComponentChildren;
};

/** A touch that moves by less than this number of pixels counts as a click. */
const STILL_PX = 5;
const ROOM: Room = { top: 64, right: 88, bottom: 56, left: 48 };

export const MapView = (props: MapView) => {
  const { label, pins, line, room, still, areas = [], onPlace, children } = props;
  const host = useRef<HTMLDivElement>(null);
  const map = useRef<CityMap | null>(null);
  const isMoved = useRef(false);
  const cover = useRef<SVGGElement>(null);
  const pressed = useRef({ x: 0, y: 0 });
  const onMove = useRef(props.onMove);
  onMove.current = props.onMove;
  const scale = useSignal({ metres: 0, width: 0 });
  const own = props.ground ?? ground.value;

  useEffect(() => {
    if (!host.current) return;
    const showScale = (metres: number, width: number) => {
      scale.value = { metres, width };
    };
    const made = new CityMap(host.current, own, showScale);
    map.current = made;
    isMoved.current = false;
    if (!still) {
      made.letMove((middle) => {
        isMoved.current = true;
        onMove.current?.(middle);
      });
    }
    return () => made.close();
  }, [own, still, scale]);

  const fit = props.fit ?? pins.map(({ at }) => at);
  // The positions are compared as text, so that equal ones do not count as a change.
  const toFit = JSON.stringify(fit);
  useEffect(() => {
    if (!isMoved.current) map.current?.fit(JSON.parse(toFit), { ...ROOM, ...room });
  }, [toFit, own, room]);
  const toDraw = JSON.stringify(line ?? []);
  useEffect(() => map.current?.line(JSON.parse(toDraw)), [toDraw, own]);
  useEffect(() => {
    const elements = host.current?.querySelectorAll<HTMLElement>(".pin") ?? [];
    map.current?.pin(
      [...elements].flatMap((element, place) => {
        const at = pins[place]?.at;
        return at ? [{ element, at, byHand: pins[place]?.onMove !== undefined }] : [];
      }),
    );
  });
  const around = areas[0]?.corners[0];
  useEffect(() => {
    if (cover.current && around) map.current?.cover(cover.current, around);
  });

  const placeAt = (x: number, y: number) => {
    const corner = host.current?.getBoundingClientRect();
    return map.current?.placeAt(x - (corner?.left ?? 0), y - (corner?.top ?? 0));
  };
  const press = (event: MouseEvent) => {
    const { x, y } = pressed.current;
    const isStill = Math.hypot(event.clientX - x, event.clientY - y) < STILL_PX;
    const at = placeAt(event.clientX, event.clientY);
    const isGround = event.target instanceof Element && !event.target.closest("button");
    // The second click of a double click zooms in.
    if (at && isStill && isGround && event.detail < 2) onPlace?.(at);
  };

  const zoom = (by: number) => () => map.current?.zoomBy(by);
  return (
    <section class={still ? "map still" : "map"} aria-label={label}>
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: what is pressed here has a field or button too */}
      <div
        ref={host}
        class={onPlace ? "ground pressed" : "ground"}
        tabIndex={still ? undefined : 0}
        role="group"
        aria-label={shared("map_keys")}
        onPointerDown={({ clientX: x, clientY: y }) => {
          pressed.current = { x, y };
        }}
        onClick={onPlace && press}
      >
        {around && (
          <svg class="areas" aria-hidden="true">
            <g ref={cover}>
              {areas.map(({ name, corners, chosen }) => (
                <polygon
                  key={name}
                  points={pointsOf(corners, around)}
                  class={chosen ? "chosen" : undefined}
                />
              ))}
            </g>
          </svg>
        )}
        {pins.map((pin) => (
          <PinSign key={pin.name} {...pin} placeAt={placeAt} />
        ))}
      </div>
      <p class="scale number" aria-hidden="true" style={{ width: `${scale.value.width}px` }}>
        {distance(scale.value.metres)}
      </p>
      {own && <p class="credit">{own.attribution}</p>}
      {!still && (
        <div class="zoom">
          <button type="button" aria-label={shared("zoom_in")} onClick={zoom(1)}>
            <Icon name="add" />
          </button>
          <button type="button" aria-label={shared("zoom_out")} onClick={zoom(-1)}>
            <Icon name="less" />
          </button>
        </div>
      )}
      {children}
    </section>
  );
};

const STEPS: Record<string, [x: number, y: number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};
/** Distance in pixels for one press of an arrow key. With Shift it is one pixel. */
const STEP_PX = 12;

type Placed = { placeAt: (x: number, y: number) => Place | undefined };

/** Event handlers of a pin that can be moved by hand or with the arrow keys. */
const moves = ({ onMove, placeAt }: Pin & Placed) => {
  if (!onMove) return undefined;
  const move = (x: number, y: number) => {
    const to = placeAt(x, y);
    if (to) onMove(to);
  };
  return {
    onPointerDown: ({ currentTarget, pointerId }: { currentTarget: Element; pointerId: number }) =>
      currentTarget.setPointerCapture(pointerId),
    onPointerMove: (event: PointerEvent & { currentTarget: Element }) => {
      const isHeld = event.currentTarget.hasPointerCapture(event.pointerId);
      if (isHeld) move(event.clientX, event.clientY);
    },
    onKeyDown: (event: KeyboardEvent & { currentTarget: Element }) => {
      const step = STEPS[event.key];
      if (!step) return;
      event.preventDefault();
      const { left, top, width, height } = event.currentTarget.getBoundingClientRect();
      const pixels = event.shiftKey ? 1 : STEP_PX;
      move(left + width / 2 + step[0] * pixels, top + height / 2 + step[1] * pixels);
    },
  };
};

const PinSign = (pin: Pin & Placed) => {
  const { label, icon, mark, kind = "plain", onPress, onMove, inList } = pin;
  const sign = mark ?? (icon && !kind.startsWith("dot") ? <Icon name={icon} /> : null);
  return (
    <div class="pin">
      {onPress || onMove ? (
        <button
          type="button"
          class={`sign ${kind}`}
          aria-label={label}
          title={label}
          tabIndex={inList ? -1 : undefined}
          onClick={onPress}
          {...moves(pin)}
        >
          {sign}
        </button>
      ) : (
        <span class={`sign ${kind}`} role="img" aria-label={label}>
          {sign}
        </span>
      )}
    </div>
  );
};
