/** Warns if the city's map puts an address somewhere else than its pin. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { distance } from "../../core/format.ts";
import type { Point } from "../../core/schema.ts";
import { t } from "../../core/texts/address/index.ts";
import { metresBetween } from "../../map/projection.ts";
import { Button } from "../../ui/forms/button.tsx";
import { city } from "../city.ts";
import { names } from "./typed-rest.ts";
import "./places.css";

const REST_MS = 400;
/** Distance up to which a pin can be a side entrance of the same house. */
const SAME_HOUSE_M = 100;

type Mismatch = { text: string; right?: Point };

const mismatchOf = async (lines: string, point: Point, signal: AbortSignal) => {
  const { data } = await call("GET /v1/places", {
    query: { q: lines, limit: 5, ...point },
    signal,
  });
  const away = ({ position }: { position: Point }) => metresBetween(position, point);
  const [house] = data
    .filter((it) => it.kind === "address" && names(lines, it.label, "house"))
    .sort((a, b) => away(a) - away(b));
  if (house) {
    const text = t("pin_far", { distance: distance(away(house)), place: house.label });
    return away(house) > SAME_HOUSE_M ? { text, right: house.position } : undefined;
  }
  // The search understands short forms and typing errors.
  if (data[0] && away(data[0]) <= SAME_HOUSE_M) return undefined;
  const near = (await call("GET /v1/places/near", { query: point, signal })).data;
  const street = data[0]?.label ?? "";
  if (near.some((it) => [lines, street].some((text) => names(text, it.label, "street"))))
    return undefined;
  if (near[0]) return { text: t("pin_elsewhere", { place: near[0].label }) };
  return data[0] && { text: t("pin_far", { distance: distance(away(data[0])), place: street }) };
};

type PinWarning = { lines: string; point: Point; onMove: (to: Point) => void };

export const PinWarning = ({ lines, point, onMove }: PinWarning) => {
  const found = useSignal<Mismatch | undefined>();
  const hasMap = Boolean(city().value?.map);
  useEffect(() => {
    const end = new AbortController();
    const timer = setTimeout(async () => {
      const asks = hasMap && lines.trim();
      const mismatch = asks && (await mismatchOf(lines, point, end.signal).catch(() => undefined));
      if (!end.signal.aborted) found.value = mismatch || undefined;
    }, REST_MS);
    return () => {
      clearTimeout(timer);
      end.abort();
    };
  }, [lines, point.lat, point.lng, hasMap]);
  if (!found.value) return null;
  const { text, right } = found.value;
  return (
    <div class="pin-warning side wrap" role="alert">
      <p>{text}</p>
      {right && <Button onPress={() => onMove(right)}>{t("move_pin")}</Button>}
    </div>
  );
};
