/** Search for an address by its first letters, or by the position of the device. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { CallError } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { hasCities, otherCity, startIn } from "../../core/cities.ts";
import type { PlaceFound } from "../../core/schema.ts";
import { t } from "../../core/texts/customer/index.ts";
import { city } from "../../screens/city.ts";
import { cityAt, positionOfDevice } from "../../screens/find-city.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { FromLater } from "../from-later.tsx";
import type { Door } from "../wish.ts";
import { typedRest } from "./typed-rest.ts";

const REST_MS = 200;
const LEAST_LETTERS = 3;
const LIMIT = 6;

const doorAt = (place: PlaceFound, typed: string): Door => ({
  street: place.label,
  point: place.position,
  lacksNumber: place.kind === "street" || undefined,
  unit: typedRest(typed, place) || undefined,
});

/** Addresses for the current text. Answers for earlier texts are ignored. */
const usePlaces = () => {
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
      problem.value = error instanceof CallError ? explain(error).text : t("position_unknown");
    }
  };
  return { found, problem, ask };
};

export const PlaceSearch = ({ onChoose }: { onChoose: (door: Door) => void }) => {
  const text = useText();
  const { found, problem, ask } = usePlaces();
  /** Text that the results are for. Empty if they are for the position of the device. */
  const typed = useRef("");
  const hasMap = Boolean(city().value?.map);
  const street = text.value.trim();
  const search = (q: string) => {
    typed.current = q;
    if (!hasMap || q.trim().length < LEAST_LETTERS) {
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
  const locate = () =>
    ask(async (signal) => {
      typed.current = "";
      const query = await positionOfDevice();
      const there = hasCities() && (await cityAt(query));
      if (there && otherCity(there.number)) {
        location.assign(startIn(there.slug));
        return undefined;
      }
      const { data } = await call("GET /v1/places/near", { query, signal });
      // If the city has no address search, customers write their address before they pay.
      if (data.length === 0) onChoose({ street, point: query, lacksNumber: !/\d/.test(street) });
      return data.slice(0, 3);
    });
  const places = found.value;
  return (
    <div class="stack">
      <Field
        label={t("address")}
        icon="place"
        type="search"
        autocomplete="street-address"
        placeholder={t("address_example")}
        value={text}
        onInput={search}
        problem={problem.value}
      />
      {places && (
        <div role="status" class="stack">
          {places.length === 0 && <p class="soft">{t("address_unknown")}</p>}
        </div>
      )}
      {places && places.length > 0 && (
        <Rows>
          {places.map((place) => (
            <Row
              key={`${place.label}${place.detail}${place.position.lat}`}
              picture={<Icon name="place" />}
              title={<bdi>{place.label}</bdi>}
              detail={place.detail && <bdi>{place.detail}</bdi>}
              onPress={() => onChoose(doorAt(place, typed.current))}
            />
          ))}
        </Rows>
      )}
      {!places?.length && (
        <Button icon="map" onPress={locate}>
          {t("use_position")}
        </Button>
      )}
      {!hasMap && street.length >= LEAST_LETTERS && (
        <FromLater>
          {({ WithoutMap }) => <WithoutMap street={street} onChoose={onChoose} />}
        </FromLater>
      )}
    </div>
  );
};
