/** Search for addresses on the city's map. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { CallError } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import type { PlaceFound } from "../../core/schema.ts";
import { Icon } from "../../ui/icon.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { city } from "../city.ts";

const REST_MS = 200;
export const LEAST_LETTERS = 3;
const LIMIT = 6;

/** Addresses for the current text. Answers for earlier texts are ignored. */
export const usePlaces = (otherProblem?: string) => {
  const found = useSignal<PlaceFound[] | undefined>();
  const problem = useSignal<string | undefined>();
  const asked = useRef<AbortController | undefined>(undefined);
  const ask = async (places: (signal: AbortSignal) => Promise<PlaceFound[] | undefined>) => {
    asked.current?.abort();
    const asking = new AbortController();
    asked.current = asking;
    const { signal } = asking;
    problem.value = undefined;
    try {
      const answer = await places(signal);
      if (!signal.aborted) found.value = answer;
    } catch (error) {
      if (signal.aborted) return;
      found.value = undefined;
      problem.value = error instanceof CallError ? explain(error).text : otherProblem;
    }
  };
  const search = (q: string) => {
    if (!city().value?.map || q.trim().length < LEAST_LETTERS) {
      asked.current?.abort();
      found.value = undefined;
      return;
    }
    const near = city().value?.centre;
    void ask(async (signal) => {
      await new Promise((resolve) => setTimeout(resolve, REST_MS));
      signal.throwIfAborted();
      const query = { q: q.trim(), limit: LIMIT, ...near };
      return (await call("GET /v1/places", { query, signal })).data;
    });
  };
  return { found, problem, ask, search };
};

export const PlaceRows = ({
  places,
  onChoose,
}: {
  places?: PlaceFound[];
  onChoose: (place: PlaceFound) => void;
}) =>
  places?.length ? (
    <Rows>
      {places.map((place) => (
        <Row
          key={`${place.label}${place.detail}${place.position.lat}`}
          picture={<Icon name="place" />}
          title={<bdi>{place.label}</bdi>}
          detail={place.detail && <bdi>{place.detail}</bdi>}
          onPress={() => onChoose(place)}
        />
      ))}
    </Rows>
  ) : null;
