/** Reserves room for recommended dishes on the first page. The second script has their cards. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { answer } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import type { Point, Recommendations } from "../../core/schema.ts";
import { avoided } from "../../screens/dishes/avoid.ts";
import { FromLater } from "../from-later.tsx";
import { wish } from "../wish.ts";
import "./room.css";

const WAIT_MS = 700;

/** Hides the content after it for a moment, so that an answer does not move it under a finger. */
export const Awaited = () => {
  const isLate = useSignal(false);
  useEffect(() => {
    const timer = setTimeout(() => {
      isLate.value = true;
    }, WAIT_MS);
    return () => clearTimeout(timer);
  }, []);
  return isLate.value ? null : <div class="shelf-awaited" hidden />;
};

/** Parameters that limit recommendations to the dishes that the customer can eat and order. */
export const dishQuery = () => {
  const { allergens, diets } = avoided();
  const { fulfilment, at } = wish();
  return {
    fulfilment,
    at,
    without: allergens.join() || undefined,
    diet: diets.join() || undefined,
  };
};

export const ForYou = ({ point }: { point: Point }) => {
  const query = { ...point, ...dishQuery() };
  const { value, error } = useContent<Recommendations>(`for-you/${JSON.stringify(query)}`, () =>
    answer("GET /v1/recommendations", { query }),
  );
  if (!value) return error ? null : <Awaited />;
  if (value.data.length === 0) return null;
  return (
    <div class="shelf-room">
      <FromLater>{({ HomeShelf }) => <HomeShelf dishes={value.data} />}</FromLater>
    </div>
  );
};
